#include "chaos/experiments/runner/node_break.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "chaos/agent/orders.h"
#include "chaos/experiments/runner/break_at_work.h"
#include "chaos/experiments/runner/kubelet_break.h"
#include "chaos/experiments/runner/simulated_break.h"
#include "chaos/experiments/runner/simulated_faults.h"
#include "reference/api/quantity.h"
#include "reference/api/selectors/selector.h"
#include "reference/base/strings.h"
#include "reference/client/informer.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::ApiResult;
using api::Value;

namespace {

constexpr Duration kAnswerTime = 20s;
constexpr Duration kToBegin = 15s;  // for agents
constexpr Duration kRetry = 500ms;
constexpr Duration kTolerance = 1s;
constexpr char kHowToInstall[] = "`kubeproof agent --manifest --image IMAGE` prints what installs them";

Status StatusOf(const api::ApiStatus& status) { return {Code::kUnavailable, status.message()}; }

// "containerd://3f2a..." without the runtime.
std::string IdOf(const Value& status) {
  const std::string id = status["containerID"].str();
  const size_t start = id.find("://");
  return start == std::string::npos ? "" : id.substr(start + 3);
}

std::string NameOfContainer(const Value& pod, const std::string& wanted) {
  return wanted == kFirstContainer ? pod["spec"]["containers"][0]["name"].str() : wanted;
}

std::vector<std::string> ContainersOf(const Value& pod, const std::string& wanted) {
  const std::string name = NameOfContainer(pod, wanted);
  std::vector<std::string> containers;
  for (const Value& status : pod["status"]["containerStatuses"].items()) {
    if (!name.empty() && status["name"].AsString() != name) continue;
    if (status["state"].Has("running") && !IdOf(status).empty()) containers.push_back(IdOf(status));
  }
  return containers;
}

// Of its containers that are hit, the least.
Result<int64_t> SizeFor(const NodeBreakPlan& plan, const Value& object) {
  const std::string resource = plan.fault.kind == NodeFaultKind::kMemory ? "memory" : "ephemeral-storage";
  int64_t whole = plan.on_nodes ? api::Quantity::OrZero(object["status"]["capacity"][resource]).Value() : INT64_MAX;
  for (const Value& container : object["spec"]["containers"].items()) {
    const std::string name = NameOfContainer(object, plan.container);
    if (!name.empty() && container["name"].AsString() != name) continue;
    whole = std::min(whole, api::Quantity::OrZero(container["resources"]["limits"][resource]).Value());
  }
  if (whole >= 100 && whole < INT64_MAX) return whole / 100 * plan.size_percent;
  return Status(Code::kFailedPrecondition, "size is a share of " + resource + ", and " +
                                               object["metadata"]["name"].str() + " has no " +
                                               (plan.on_nodes ? "capacity" : "limit") + " of it");
}

Result<Victims> Choose(const NodeBreakPlan& plan, const api::Selector& selector, const Safety& safety,
                       const Value& objects, Random& random) {
  std::vector<Value> able;
  for (const Value& object : objects.items()) {
    if (!selector.Matches(object["metadata"]["labels"]) || !IsNamedIn(plan.names, object)) continue;
    const bool is_over = !object["metadata"]["deletionTimestamp"].is_null();
    const bool is_safe = plan.of_control_plane ? safety.ProtectsComponent(object) : safety.Protects(object);
    if (!is_over && !is_safe && (plan.on_nodes || !ContainersOf(object, plan.container).empty()))
      able.push_back(object);
  }
  random.Shuffle(able);
  able.resize(plan.share.Of(able.size()));
  Victims victims;
  for (const Value& object : able) {
    victims.names.push_back(object["metadata"]["name"].str());
    const std::string node = plan.on_nodes ? victims.names.back() : object["spec"]["nodeName"].str();
    NodeFault& fault = victims.faults.try_emplace(node, plan.fault).first->second;
    if (plan.size_percent > 0) {
      const Result<int64_t> size = SizeFor(plan, object);
      if (!size.ok()) return size.status();
      fault.size = fault.size == 0 ? *size : std::min(fault.size, *size);  // a node has one fault for all its pods
    }
    if (plan.on_nodes) continue;
    for (std::string& id : ContainersOf(object, plan.container)) fault.containers.push_back(std::move(id));
  }
  std::ranges::sort(victims.names);
  return victims;
}

class NodeBreak : public BreakAtWork {
 public:
  NodeBreak(const ExperimentGround& ground, NodeBreakPlan plan, const Random& random)
      : env_(ground.cluster.env()),
        client_(ground.cluster.client()),
        radius_(ground.radius),
        plan_(std::move(plan)),
        random_(random),
        agents_(env_, client_, client::kLeases, {.ns = kAgentNamespace}),
        renewal_(env_),
        deadline_(env_) {
    order_.run = ground.run.empty() ? "none" : ground.run;
    order_.name = "fault-" + env_.random().NameSuffix(8);
    agents_.AddHandler([this](const Value&, const Value& agent) { OnAgent(agent); });
    agents_.Start();
  }

  void Begin(Duration lasts, Completion<Result<std::string>> done) override {
    plan_.fault.lasts = lasts;
    begun_ = std::move(done);
    if (!plan_.peers) return FindVictims();
    client_.List(plan_.peers->Collection(), {}, alive_.Wrap([this](const ApiResult<Value>& list) {
      if (!list.ok()) return Answer(StatusOf(list.error()));
      Random of_peers = random_.Fork("peers");
      const Result<std::string> addresses = plan_.peers->Draw((*list)["items"], of_peers);
      if (!addresses.ok()) return Answer(addresses);
      plan_.fault.peer = *addresses;
      FindVictims();
    }));
  }

  // Agents say then what it did. Until it has worked; without a renewal, the fault ends by itself as well.
  void End(std::function<void()> done) override {
    ended_ = std::move(done);
    cancelled_ = true;
    renewal_.Stop();
    Cancel();
  }

  std::optional<bool> had_effect() const override {
    return std::ranges::any_of(reports_, [](const auto& report) {
      return report.second.state != FaultState::kFailed && !report.second.text.empty();
    });
  }

  std::string effect() const override {
    std::vector<std::string> effects;
    for (const auto& [node, report] : reports_) {
      if (!report.text.empty()) effects.push_back(node + " " + report.text);
    }
    return Join(effects, ", ");
  }

  std::string problem() const override { return problem_; }

 private:
  void Answer(const Result<std::string>& what) {
    deadline_.Stop();
    if (begun_) std::exchange(begun_, nullptr)(what);
  }

  void FindVictims() {
    client_.List(CollectionOf(plan_), {}, alive_.Wrap([this](const ApiResult<Value>& list) {
      list.ok() ? Send((*list)["items"]) : Answer(StatusOf(list.error()));
    }));
  }

  void Send(const Value& objects) {
    const auto victims = TakeVictims(plan_, radius_, objects, random_);
    if (!victims.ok()) return Answer(victims.status());
    if (plan_.on_nodes) nodes_ = victims->names;
    order_.faults = victims->faults;
    due_ = env_.Now() + plan_.fault.lasts;
    names_ = Join(victims->names, ", ");
    if (plan_.peers) names_ += " with " + plan_.fault.peer;
    client_.Create(OrderRef(""), order_.ToObject(), {}, alive_.Wrap([this](const ApiResult<Value>& made) {
      if (!made.ok()) return GiveUp(StatusOf(made.error()));
      Renew();
      deadline_.Start(kToBegin, [this] { GiveUp(); });
      LookAtReports();
    }));
  }

  void Renew() {
    renewal_.Start(kRenewOrder, [this] {
      ++order_.renewals;
      client_.Patch(OrderRef(order_.name), client::PatchType::kMerge, RenewalOf(order_), {},
                    [](const ApiResult<Value>&) {});
      Renew();
    });
  }

  void OnAgent(const Value& agent) {
    const std::string node = agent["metadata"]["name"].str();
    const AgentReport report = ToAgentReport(agent);
    const auto own = report.faults.find(order_.name);
    if (own == report.faults.end()) return;
    reports_[node] = own->second;
    if (own->second.state == FaultState::kFailed) problem_ = node + ": " + own->second.text;
    // An agent ends a fault when its order is not renewed, as while the API server is paused.
    const bool is_early = own->second.state == FaultState::kOver && !cancelled_ && env_.Now() + kTolerance < due_;
    if (is_early) problem_ = node + " ended it early";
    LookAtReports();
  }

  void LookAtReports() {
    const auto all = [this](const auto& holds) {
      return std::ranges::all_of(order_.faults, [&](const auto& fault) {
        const auto report = reports_.find(fault.first);
        return report != reports_.end() && holds(report->second);
      });
    };
    if (begun_ && all([](const FaultReport& report) { return report.state != FaultState::kBeginning; })) TellBegin();
    if (ended_ && all([](const FaultReport& report) { return report.is_over(); })) Delete();
  }

  void TellBegin() {
    for (const auto& [node, report] : reports_) {
      if (report.state == FaultState::kFailed) return GiveUp(Status(Code::kUnavailable, node + ": " + report.text));
    }
    Answer(std::string(InfoOf(plan_.fault.kind).name) + " " + names_);
  }

  void GiveUp() {
    std::vector<std::string> silent;
    for (const auto& [node, fault] : order_.faults) {
      if (!reports_.contains(node)) silent.push_back(node);
    }
    GiveUp(Status(Code::kUnavailable, "no agent answers on " + Join(silent, ", ") + ": " + kHowToInstall));
  }

  // Some nodes may have begun.
  void GiveUp(const Status& why) {
    radius_.GiveBackNodes(std::exchange(nodes_, {}));
    renewal_.Stop();
    client_.Delete(OrderRef(order_.name), {}, [](const ApiResult<Value>&) {});
    Answer(why);
  }

  void Cancel() {
    client_.Patch(OrderRef(order_.name), client::PatchType::kMerge, EndOf(order_), {},
                  alive_.Wrap([this](const ApiResult<Value>& ended) {
                    const bool is_gone = !ended.ok() && ended.error().code() == 404;
                    if (ended.ok()) deadline_.Start(kForgetOrder, [this] { Forget(); });
                    if (ended.ok()) return LookAtReports();
                    if (is_gone) return Finish();
                    renewal_.Start(kRetry, [this] { Cancel(); });
                  }));
  }

  // An agent that is gone has nobody left who breaks anything, but nobody knows how long the fault has lasted.
  void Forget() {
    if (problem_.empty()) problem_ = "an agent has not confirmed its end";
    Delete();
  }

  void Delete() {
    client_.Delete(OrderRef(order_.name), {}, alive_.Wrap([this](const ApiResult<Value>&) { Finish(); }));
  }

  void Finish() {
    deadline_.Stop();
    radius_.GiveBackNodes(std::exchange(nodes_, {}));
    if (ended_) std::exchange(ended_, nullptr)();
  }

  runtime::Env& env_;
  client::KubeClient& client_;
  BlastRadius& radius_;
  NodeBreakPlan plan_;
  Random random_;
  Order order_;
  std::string names_;
  Time due_;  // no agent ends it before
  bool cancelled_ = false;
  std::string problem_;
  std::vector<std::string> nodes_;  // that count as broken
  client::Informer agents_;
  std::map<std::string, FaultReport> reports_;  // by node
  Completion<Result<std::string>> begun_;
  std::function<void()> ended_;
  runtime::Timer renewal_;
  runtime::Timer deadline_;
  Alive alive_;
};

// 0 for a size that is no share.
Result<int64_t> PercentOf(const Value& size, const NodeFaultInfo& info) {
  if (!size.AsString().ends_with('%')) return int64_t{0};
  const auto share = Share::Parse(size);
  if (!share.ok()) return Status(Code::kInvalidArgument, "size: expected a share from 1% to 100%");
  if (info.kind == NodeFaultKind::kMemory || info.kind == NodeFaultKind::kFullDisk) return share->count;
  return Status(Code::kInvalidArgument, "size: only that of memory and full-disk can be a share");
}

// The nodes of the bundled cluster have networks of their own, and share all else with their user.
Status CheckSparesThisMachine(const NodeBreakPlan& plan) {
  const NodeFaultInfo& info = InfoOf(plan.fault.kind);
  const bool of_network = info.mechanism.means == Means::kPacketRules || info.mechanism.means == Means::kPacketQueue;
  if (!plan.on_nodes || of_network || plan.fault.component == "kubelet") return Status::Ok();
  return {Code::kUnimplemented, std::string(info.name) + " of a node would hit this machine: select pods instead"};
}

}  // namespace

client::ObjectRef CollectionOf(const NodeBreakPlan& plan) {
  return plan.on_nodes ? client::ObjectRef{client::kNodes, "", "", ""}
                       : client::ObjectRef{client::kPods, plan.ns, "", ""};
}

Result<Victims> TakeVictims(const NodeBreakPlan& plan, BlastRadius& radius, const Value& objects, Random& random) {
  const auto selector = api::Selector::Parse(plan.selector);
  if (!selector.ok()) return selector.status();
  Result<Victims> victims = Choose(plan, *selector, radius.safety(), objects, random);
  if (!victims.ok()) return victims;
  if (victims->names.empty()) {
    const std::string what = plan.on_nodes ? "nodes" : "running pods in " + plan.ns;
    return Status(Code::kNotFound, "there are no " + what + (plan.selector.empty() ? "" : " with ") + plan.selector);
  }
  const Status allowed = plan.on_nodes ? radius.TakeNodes(victims->names, objects.size())
                                       : radius.TakePods(victims->names.size(), objects.size());
  return allowed.ok() ? victims : Result<Victims>(allowed);
}

Result<NodeBreakPlan> ParseNodeBreak(const Value& text, const NodeFaultInfo& info) {
  const Value& objects = text["objects"];
  const auto share = Share::Parse(text["count"]);
  if (!share.ok()) return Status(Code::kInvalidArgument, "count: " + share.status().message());
  const auto percent = PercentOf(text["size"], info);
  if (!percent.ok()) return percent.status();
  const auto size = api::Quantity::Of(text["size"].is_null() || *percent > 0 ? Value(0) : text["size"]);
  if (!size.ok()) return Status(Code::kInvalidArgument, "size: " + size.status().message());
  NodeBreakPlan plan{.on_nodes = objects["kind"].AsString() == "Node",
                     .ns = objects["namespace"].str(),
                     .selector = objects["selector"].str(),
                     .container = objects["container"].str(),
                     .share = *share,
                     .size_percent = *percent};
  if (plan.ns.empty()) plan.ns = "default";
  for (const Value& name : objects["names"].items()) plan.names.push_back(name.str());
  // How long it lasts is drawn later.
  auto fault = ReadNodeFault(text.Without("for").With("size", size->Value()));
  if (!fault.ok()) return fault.status();
  plan.fault = *std::move(fault);
  if (text["amount"].is_null()) plan.fault.amount = info.amount;
  if (text["probability"].is_null()) plan.fault.probability = info.probability;
  NodeFault tried = plan.fault;
  if (plan.size_percent > 0) tried.size = 1;
  if (text.Has("peers")) {
    if (text.Has("peer")) return Status(Code::kInvalidArgument, "use either peer or peers");
    auto peers = PeerChoice::Parse(text["peers"]);
    if (!peers.ok()) return peers.status();
    plan.peers = *std::move(peers);
    tried.peer = "0.0.0.0";
  }
  if (!plan.on_nodes) tried.containers = {"any"};
  if (!plan.on_nodes && !plan.fault.component.empty())
    return Status(Code::kInvalidArgument, "component: is one of a node: add kind: Node to objects");
  if (Status good = CheckNodeFault(tried); !good.ok()) return good;
  return plan;
}

std::optional<NodeBreakPlan> OnRealNodes(const FaultSpec& fault) {
  const NodeFaultInfo* info = FindNodeFault(fault.name());
  if (info == nullptr) return std::nullopt;
  NodeBreakPlan plan{.fault = {.kind = info->kind, .probability = fault.probability, .amount = fault.amount}};
  std::string_view target = fault.target;
  if (ConsumePrefix(target, "kubelet-")) {
    plan.on_nodes = true;
    plan.selector = "kubernetes.io/hostname=" + std::string(target);
    if ((info->mechanism.victims & kComponentOf) != 0) plan.fault.component = "kubelet";
  } else {
    const bool is_store = target == "store" || target == "one" || target == "any";
    if (!is_store && target != "apiserver" && target != "scheduler" && target != "controller-manager" &&
        target != "dns")
      return std::nullopt;
    plan.ns = "kube-system";
    plan.of_control_plane = true;
    plan.selector = "component=" + (is_store ? "etcd" : "kube-" + std::string(target));
    if (target == "dns") plan.selector = "k8s-app=kube-dns";
  }
  NodeFault tried = plan.fault;
  if (!plan.on_nodes) tried.containers = {"any"};
  return CheckNodeFault(tried).ok() ? std::optional(plan) : std::nullopt;
}

std::optional<FaultSpec> WithoutAgents(const NodeBreakPlan& plan, fixtures::Backend backend) {
  using enum NodeFaultKind;
  const NodeFault& fault = plan.fault;
  const NodeFaultKind kind = fault.kind;
  const bool of_kubelet = (kind == kKill || kind == kPause) && fault.component == "kubelet";
  const bool of_all_packets =
      fault.peer.empty() && !plan.peers && fault.port == 0 && fault.direction.empty() &&
      (kind == kPartition || kind == kLoss || ((kind == kDelay || kind == kJitter) && fault.probability == 0));
  const bool is_able = backend == fixtures::Backend::kSim ? of_kubelet || of_all_packets
                                                          : of_kubelet && backend == fixtures::Backend::kProcess;
  if (!plan.on_nodes || !is_able) return std::nullopt;
  FaultSpec spec{.kind = FindFault(InfoOf(kind).name, Scope::kProcess)->kind};
  spec.amount = fault.amount;
  spec.probability = fault.probability;
  return spec;
}

Status CheckNodeBreaks(std::vector<NodeBreakPlan> plans, fixtures::Cluster& cluster) {
  const fixtures::Backend backend = cluster.backend();
  std::erase_if(plans, [backend](const NodeBreakPlan& plan) { return WithoutAgents(plan, backend).has_value(); });
  if (plans.empty()) return Status::Ok();
  const std::string name(InfoOf(plans.front().fault.kind).name);
  const bool is_simulated = backend == fixtures::Backend::kSim;
  for (const NodeBreakPlan& plan : plans) {
    const Status able = is_simulated ? CheckSimulated(plan) : CheckSparesThisMachine(plan);
    if (!able.ok() && backend != fixtures::Backend::kRemote) return able;
  }
  if (is_simulated) return Status::Ok();
  const auto agents = std::make_shared<std::optional<ApiResult<Value>>>();
  cluster.client().List(AgentRef(""), {}, [agents](const ApiResult<Value>& list) { *agents = list; });
  cluster.Pump([agents] { return agents->has_value(); }, kAnswerTime);
  if (!agents->has_value()) return {Code::kUnavailable, "the API server does not answer"};
  if (!(*agents)->ok()) return StatusOf((*agents)->error());
  const Value list = ***agents;
  if (list["items"].empty())
    return {Code::kUnimplemented, name + " needs agents on the cluster's nodes: " + kHowToInstall};
  for (const Value& agent : list["items"].items()) {
    const AgentReport report = ToAgentReport(agent);
    for (const NodeBreakPlan& plan : plans) {
      const auto lack = report.lacks.find(std::string(InfoOf(plan.fault.kind).name));
      if (lack == report.lacks.end()) continue;
      return {Code::kUnimplemented, lack->first + " on " + agent["metadata"]["name"].str() + ": " + lack->second};
    }
  }
  return Status::Ok();
}

std::unique_ptr<BreakAtWork> MakeNodeBreak(const ExperimentGround& ground, const NodeBreakPlan& plan,
                                           const Random& random) {
  const std::optional<FaultSpec> of_kubelets = WithoutAgents(plan, ground.cluster.backend());
  if (of_kubelets) return MakeKubeletBreak(ground, plan, *of_kubelets, random);
  if (ground.cluster.backend() == fixtures::Backend::kSim) return MakeSimulatedBreak(ground, plan, random);
  return std::make_unique<NodeBreak>(ground, plan, random);
}

}  // namespace kp::chaos
