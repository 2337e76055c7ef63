#include "conformance/properties/scheduling/stage.h"

#include <algorithm>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/scheduling/priority_class.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/base/strings.h"
#include "reports/version_range.h"

namespace kp::conformance::scheduling {
namespace {

using client::kPods;

constexpr char kStageLabel[] = "kubeproof.test/stage";
constexpr char kHostname[] = "kubernetes.io/hostname";
constexpr char kPlenty[] = "10000";
constexpr Rule kAnswer{"The scheduler either binds a pod or reports that it is unschedulable.",
                       "concepts/scheduling-eviction/kube-scheduler/#kube-scheduler-implementation"};

Value Replaced(const Value& value, const std::vector<std::pair<std::string, std::string>>& replacements) {
  std::string json = api::ToJson(value);
  for (const auto& [from, to] : replacements) {
    for (size_t at = json.find(from); at != std::string::npos; at = json.find(from, at + to.size())) {
      json.replace(at, from.size(), to);
    }
  }
  return *api::ParseJson(json);
}

// All nodes of a world have this resource, except the one with the index.
std::string ResourceOffNode(const World& world, size_t index) {
  return world.domain + "/not-on-" + std::to_string(index);
}

Value Register(Context& t, const World& world, Value node, size_t index, const WorldOptions& options) {
  node = node.With({"labels", world.domain + "/host"}, std::to_string(index));
  const std::string name = BareNode(t, {.cpu = "1000", .memory = "1000Gi", .pods = 1000, .labels = node["labels"]});
  for (const Value& taint : node["taints"].items()) AddTaint(t, name, taint);
  if (node["unschedulable"].AsBool()) {
    t.MustPatch(client::kNodes, name, client::PatchType::kMerge, Yaml("{spec: {unschedulable: true}}"));
  }
  Value amounts = Obj({{"ephemeral-storage", "1000Gi"}, {world.domain + "/node", kPlenty}});
  for (size_t i = 0; i < options.nodes.size(); ++i) {
    if (i != index) amounts = amounts.With(ResourceOffNode(world, i), kPlenty);
  }
  Value status = Value::EmptyObject();
  for (const char* list : {"capacity", "allocatable"}) {
    status = status.With(list, node.Has(list) ? api::ApplyMergePatch(amounts, node[list]) : amounts);
  }
  t.Must(t.Patch(client::kNodes, name, client::PatchType::kMerge, Obj({{"status", status}}), "status"),
         "set the resources of " + name);
  return node.With("name", name);
}

Value Tolerating(const Value& pod, std::string_view key) {
  const Value toleration = Obj({{"key", key}, {"operator", "Exists"}});
  return pod.With({"spec", "tolerations"}, pod["spec"]["tolerations"].Append(toleration));
}

using Judged = std::pair<size_t, Verdict>;  // with the index of a node

// The pairs of a better and a worse node that have no other node between them.
std::vector<std::pair<Judged, size_t>> ClosestPairs(const std::vector<Value>& nodes, const std::vector<Judged>& allowed,
                                                    const Preference& preference) {
  std::vector<std::pair<Judged, size_t>> pairs;
  if (!preference.outranks) return pairs;
  std::set<std::pair<size_t, size_t>> order;
  for (const Judged& better : allowed) {
    for (const Judged& worse : allowed) {
      if (better.first == worse.first || !preference.outranks(nodes[better.first], nodes[worse.first])) continue;
      order.emplace(better.first, worse.first);
      pairs.emplace_back(better, worse.first);
    }
  }
  std::erase_if(pairs, [&](const std::pair<Judged, size_t>& pair) {
    return std::ranges::any_of(allowed, [&](const Judged& middle) {
      return order.contains({pair.first.first, middle.first}) && order.contains({middle.first, pair.second});
    });
  });
  return pairs;
}

}  // namespace

bool IsUndisturbedSimulation(Context& t) {
  return t.cluster().backend() == fixtures::Backend::kSim && !t.UnderFaults();
}

bool IsBundledOr(Context& t, std::string_view releases) {
  const auto response = t.Raw("GET", "/version");
  const Result<Value> body = api::ParseJson(response.ok() ? response->body : "");
  const std::string version = body.ok() ? (*body)["gitVersion"].str() : "";
  return version.ends_with("+kubeproof") || reports::HasVersion(releases, version);
}

World::World(Context& t, const WorldOptions& options)
    : is_shared(options.lanes == 0), domain(t.UniqueName("w") + ".kubeproof.test") {
  if (!MayRegisterNodes(t)) t.NotApplicable({reports::Reason::kCapability, "needs disruption", "disruption"});
  (void)t.ns();
  if (!options.other_namespace.is_null()) {
    other_namespace = t.ns() + "-x";  // a look-alike
    t.MustCreate(client::kNamespaces, WithLabels(Named(other_namespace), options.other_namespace));
    t.Eventually("the second namespace has its default ServiceAccount", [&] {
      return t.GetAt({client::kServiceAccounts, other_namespace, "default", ""}).ok();
    });
  }
  priority_class = MustCreatePriorityClass(t, kLowestPriority);
  const Value described = Replaced(options.nodes, {{"$W", domain}});
  for (int lane = 0; lane < std::max(options.lanes, 1); ++lane) {
    nodes.emplace_back();
    for (size_t i = 0; i < described.size(); ++i) {
      const Value node = described[i].With({"labels", domain + "/lane"}, std::to_string(lane));
      nodes.back().push_back(Register(t, *this, node, i, options));
    }
  }
  // It comes last, so that a scheduler that knows it also knows the other nodes.
  aside = BareNode(t, {.cpu = "1000", .memory = "1000Gi", .pods = 1000});
  t.Must(
      t.Patch(client::kNodes, aside, client::PatchType::kMerge,
              Yaml("{status: {capacity: {ephemeral-storage: 1Ti}, allocatable: {ephemeral-storage: 1Ti}}}"), "status"),
      "set the resources of " + aside);
}

Stage::Stage(Trial& t, const World& world) : t_(t), world_(world), nodes_(world.nodes[world.is_shared ? 0 : t.lane()]) {
  strangers_ = ListStrangers();
  for (const Value& pod : strangers_) {
    if (pod["metadata"]["labels"].Has(kStageLabel)) t.Discard("a pod of an earlier trial could not be deleted");
  }
  watch_ = t.Watch(kPods, {.label_selector = std::string(kStageLabel) + "=" + t.prefix()});
}

std::vector<Value> Stage::ListStrangers() {
  std::vector<Value> strangers;
  if (world_.is_shared) return strangers;
  for (const Value& node : nodes_) {
    const client::ListOptions options{std::string(kStageLabel) + "!=" + t_.prefix(),
                                      "spec.nodeName=" + node["name"].str()};
    const Value list = t_.Must(t_.ListAt({kPods, "", "", ""}, options), "list the pods of a node");
    strangers.insert(strangers.end(), list["items"].items().begin(), list["items"].items().end());
  }
  return strangers;
}

Value Stage::Filled(const Value& value) const {
  std::vector<std::pair<std::string, std::string>> names = {
      {"$W", world_.domain}, {"$OTHER", world_.other_namespace}, {"$L", std::to_string(t_.lane())}};
  for (size_t i = 0; i < nodes_.size(); ++i) names.emplace_back("$" + std::to_string(i), nodes_[i]["name"].str());
  return Replaced(value, names);
}

Value Stage::Manifest(const Value& pod, const std::string& name) const {
  Value manifest = Pod(name, pod["labels"].With(kStageLabel, t_.prefix()))
                       .Without({"spec", "nodeSelector"})
                       .With({"spec", "priorityClassName"}, world_.priority_class)
                       .With({"spec", "automountServiceAccountToken"}, false);
  for (const api::Member& field : pod["spec"].members()) {
    manifest = manifest.With({"spec", field.key.text()}, field.value);
  }
  for (const std::string_view list : {"containers", "initContainers"}) {
    for (size_t i = 0; i < pod["spec"][list].size(); ++i) {
      const Value container = api::ApplyMergePatch(Container(list[0] + std::to_string(i)), pod["spec"][list][i]);
      manifest = manifest.With({"spec", list}, manifest["spec"][list].WithItem(i, container));
    }
  }
  // A node becomes unreachable if faults keep the test from renewing its Lease.
  for (const char* key : {kBare, "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}) {
    manifest = Tolerating(manifest, key);
  }
  if (pod.Has("node")) {
    for (const Value& taint : NodeOf(pod)["taints"].items()) manifest = Tolerating(manifest, taint["key"].AsString());
    return manifest.With({"spec", "nodeName"}, NodeOf(pod)["name"]);
  }
  if (world_.is_shared || pod["spec"].Has("nodeSelector")) return manifest;
  return manifest.With({"spec", "nodeSelector"}, Obj({{world_.domain + "/lane", std::to_string(t_.lane())}}));
}

Value Stage::Create(const Value& pod) {
  const std::string name = NextName();
  ++created_;
  const std::string ns = pod.Has("namespace") ? pod["namespace"].str() : t_.ns();
  const Value stored = t_.Must(t_.CreateAt({kPods, ns, "", ""}, Manifest(pod, name)), "create pods/" + name);
  return pod.With("name", name).With("namespace", ns).With("firstLabels", pod["labels"]).With("stored", stored);
}

void Stage::Populate(const Value& pods) {
  std::vector<std::string> names;
  for (const Value& pod : pods.items()) {
    pods_.push_back(Create(pod.Without("fate")));
    names.push_back(pods_.back()["name"].str());
  }
  for (size_t i = 0; i < names.size(); ++i) Meet(names[i], pods[i]["fate"]);
}

client::ObjectRef Stage::RefOf(const std::string& name) {
  const auto pod =
      std::ranges::find(pods_, std::string_view(name), [](const Value& each) { return each["name"].AsString(); });
  return {kPods, pod == pods_.end() ? t_.ns() : (*pod)["namespace"].str(), name, ""};
}

void Stage::PatchStatus(const std::string& name, const Value& status) {
  if (RefOf(name).ns == t_.ns()) {
    t_.Must(t_.Patch(kPods, name, client::PatchType::kStrategic, Obj({{"status", status}}), "status"),
            "patch the status of " + name);
    return;
  }
  const std::string target = client::PathOf(RefOf(name)) + "/status";
  const std::string patch = api::ToJson(Obj({{"status", status}}));
  const auto response = t_.Raw("PATCH", target, "application/strategic-merge-patch+json", "", patch);
  t_.Expect(response.ok() && response->status == 200, target + " can be patched");
}

void Stage::Meet(const std::string& name, const Value& fate) {
  if (fate.is_null()) return;
  const client::ObjectRef ref = RefOf(name);
  if (fate == Value("gone") || fate == Value("terminating")) {
    t_.Must(t_.DeleteAt(ref, {.grace_period_seconds = fate == Value("gone") ? 0 : -1}), "delete pods/" + name);
  } else {
    const Value patch =
        fate.is_object() ? Obj({{"metadata", Obj({{"labels", fate}})}}) : Obj({{"status", Obj({{"phase", fate}})}});
    const std::string target = client::PathOf(ref) + (fate.is_object() ? "" : "/status");
    const auto response = t_.Raw("PATCH", target, "application/merge-patch+json", "", api::ToJson(patch));
    t_.Expect(response.ok() && response->status == 200, target + " can be patched");
  }
  for (Value& pod : pods_) {
    if (pod["name"].AsString() != name) continue;
    pod = pod.With("fate", fate);
    if (fate.is_object()) pod = pod.With("labels", api::ApplyMergePatch(pod["labels"], fate));
  }
  std::erase_if(pods_, [](const Value& pod) { return pod["fate"] == Value("gone"); });
}

// The scheduler may handle pending pods ahead of those with a node. It cannot bind a pod before it has seen the pod
// that this one must be near.
void Stage::Sync(const Value& node_labels) {
  const Value flag = Obj({{"flag", NextName()}});
  Create(Obj({{"labels", flag}, {"spec", Obj({{"nodeName", world_.aside}})}}));
  const Value term = Obj({{"topologyKey", kHostname}, {"labelSelector", Obj({{"matchLabels", flag}})}});
  const Value spec =
      Obj({{"nodeSelector", node_labels.With(kHostname, world_.aside)}})
          .With({"affinity", "podAffinity", "requiredDuringSchedulingIgnoredDuringExecution"}, Arr({term}));
  const std::string name = Create(Obj({{"spec", spec}}))["name"].str();
  t_.Eventually("a pod is bound next to the pod that its affinity requires", [&] { return IsBound(Latest(name)); });
}

void Stage::SyncNodes() {
  const Value mark = Obj({{world_.domain + "/mark-" + std::to_string(t_.lane()), NextName()}});
  t_.MustPatch(client::kNodes, world_.aside, client::PatchType::kMerge, Value().With({"metadata", "labels"}, mark));
  Sync(mark);
}

Value Stage::Latest(const std::string& name) {
  if (const client::ObjectRef ref = RefOf(name); ref.ns != t_.ns()) return t_.Must(t_.GetAt(ref), "get pods/" + name);
  if (watch_->ended()) t_.Inconclusive("the watch of the pods has ended");
  const std::vector<WatchRecord>& events = watch_->events();
  const auto last = std::find_if(events.rbegin(), events.rend(), [&](const WatchRecord& event) {
    return event.object["metadata"]["name"].AsString() == name;
  });
  return last == events.rend() ? Value() : last->object;
}

std::string Stage::AwaitAnswer(const std::string& name) {
  Value pod;
  const auto state = [&]() -> Value {
    pod = Latest(name);
    const Value& condition = ConditionOf(pod, "PodScheduled");
    const bool is_refused = condition["status"] == Value("False") && condition["reason"] == Value("Unschedulable");
    return IsBound(pod) || is_refused ? "decided" : "undecided";
  };
  t_.Becomes(kAnswer, "the pod " + name, state, "decided");
  return IsBound(pod) ? pod["spec"]["nodeName"].str() : kNowhere;
}

void Stage::Admit(const Value& pod, const std::string& node) {
  for (size_t i = 0; i < nodes_.size(); ++i) {
    if (nodes_[i]["name"].AsString() == node) pods_.push_back(pod.With("node", i));
  }
}

std::string Stage::Ask(const Value& pod, const std::set<size_t>& asked, const Value& preferred,
                       const std::string& name) {
  Value spec = pod["spec"].Has("containers") ? pod["spec"] : pod["spec"].With("containers", Yaml("[{}]"));
  Value container = spec["containers"][0].With({"resources", "limits", world_.domain + "/node"}, "1");
  for (size_t i = 0; i < nodes_.size(); ++i) {
    if (!asked.contains(i)) container = container.With({"resources", "limits", ResourceOffNode(world_, i)}, "1");
  }
  spec = spec.With("containers", spec["containers"].WithItem(0, container));
  if (!preferred.empty()) {
    const api::Path path = {"affinity", "nodeAffinity", "preferredDuringSchedulingIgnoredDuringExecution"};
    const Value among = Obj({{"key", kHostname}, {"operator", "In"}, {"values", preferred}});
    const Value term = Obj({{"weight", 100}, {"preference", Obj({{"matchExpressions", Arr({among})}})}});
    spec = spec.With(path, spec.At(path).Append(term));
  }
  const Value created = Create(pod.With("spec", spec));
  std::string node = AwaitAnswer(name);
  Admit(created, node);
  // It could be bound later, when other pods have arrived.
  if (node == kNowhere) Meet(name, "gone");
  return node;
}

void Stage::Place(const Value& pod, FunctionRef<std::optional<Verdict>(const Value& node)> judge,
                  const Preference& preference) {
  const std::string name = NextName();
  const std::string what = "the node of the pod " + name;
  std::vector<Judged> allowed;
  std::vector<Judged> checked;
  Value forbidden;
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const std::optional<Verdict> verdict = judge(nodes_[i]);
    if (!verdict) continue;
    if (verdict->contradiction.empty()) {
      (verdict->is_allowed ? allowed : checked).emplace_back(i, *verdict);
      if (!verdict->is_allowed) forbidden = forbidden.Append(nodes_[i]["name"]);
    } else if (!deferred_) {
      const std::string node = Ask(pod, {i}, {}, name);
      const bool is_possible = node == kNowhere || node == nodes_[i]["name"].AsString();
      return Equal(verdict->rule, what, node, verdict->is_allowed ? nodes_[i]["name"] : kNowhere,
                   is_possible ? verdict->contradiction : "");
    }
  }
  const auto choice = static_cast<size_t>(pod["choice"].AsInt());
  const auto pairs = ClosestPairs(nodes_, allowed, preference);
  if (!pairs.empty()) {
    const auto& [better, worse] = pairs[choice % pairs.size()];
    checked.emplace_back(worse, Verdict{false, preference.rule});
    checked.push_back(better);
  } else if (!allowed.empty()) {
    checked.push_back(allowed[choice % allowed.size()]);
  }
  if (checked.empty()) return;
  std::set<size_t> asked;
  for (const auto& [index, verdict] : checked) asked.insert(index);
  const std::string node = Ask(pod, asked, forbidden, name);
  Rule rule = checked.back().second.rule;
  for (const auto& [index, verdict] : checked) {
    if (nodes_[index]["name"].AsString() == node) rule = verdict.rule;
  }
  t_.Equal(rule, what, node, allowed.empty() ? kNowhere : nodes_[checked.back().first]["name"]);
  t_.Saw(allowed.empty() ? "unschedulable" : "bound");
  if (!pairs.empty()) t_.Saw("preferred");
}

void Stage::Refuse(const Value& pod, const Rule& rule, std::string_view contradiction) {
  const std::string name = t_.Name("invalid");
  const Context::ApiResult result = t_.Create(kPods, Manifest(pod, name), {.dry_run = true});
  if (!result.ok() && result.error().code() != 422) t_.Must(result, "create pods/" + name);
  Equal(rule, "the pod " + name, result.ok() ? "accepted" : "rejected", "rejected", contradiction);
  t_.Saw("invalid");
}

void Stage::Equal(const Rule& rule, std::string_view what, const Value& actual, const Value& expected,
                  std::string_view contradiction) {
  try {
    t_.Equal(rule, what, actual, expected, contradiction);
  } catch (const Violation& violation) {
    if (contradiction.empty() || !t_.generation().tolerates_contradictions) throw;
    if (!deferred_) deferred_ = violation;
  }
}

void Stage::Run(FunctionRef<void()> check) {
  std::optional<Violation> failure;
  try {
    check();
  } catch (const Violation& violation) {
    failure = violation;
  }
  if (!failure) failure = deferred_;
  if (!failure) return;
  if (!std::ranges::equal(ListStrangers(), strangers_, {}, UidOf, UidOf)) {
    t_.Discard("other people's pods have come to the trial's nodes, or left them");
  }
  throw Violation(*failure);
}

void CheckOnStage(Context& t, const World& world, Model model,
                  const std::function<void(Trial&, Stage&, const Value& input)>& check) {
  if (!world.is_shared) model.at_once = static_cast<int>(world.nodes.size());
  model.check = [&](Trial& trial, const Value& input) {
    Stage stage(trial, world);
    stage.Run([&] { check(trial, stage, stage.Filled(input)); });
  };
  CheckModel(t, model);
}

bool HasFinished(const Value& pod) { return pod["fate"] == Value("Succeeded") || pod["fate"] == Value("Failed"); }

}  // namespace kp::conformance::scheduling
