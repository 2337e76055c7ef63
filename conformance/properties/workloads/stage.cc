#include "conformance/properties/workloads/stage.h"

#include <algorithm>
#include <utility>

#include "conformance/behaviours/pods/reported_status.h"
#include "conformance/guest/refusal.h"
#include "conformance/known_deviations.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance::workloads {
namespace {

constexpr std::string_view kHold = "kubeproof.test/kubelet";

Value ReleasePatch() { return Obj({{"metadata", Obj({{"$deleteFromPrimitiveList/finalizers", Arr({kHold})}})}}); }

int64_t Hundredths(const Value& amount, int64_t total) {
  if (!amount.is_string()) return amount.AsInt() * 100;
  return ParseInt(Split(amount.AsString(), '%')[0]).value_or(0) * total;
}

}  // namespace

Stage::~Stage() {
  try {
    for (const std::string& name : held_) PatchPod(name, ReleasePatch());
  } catch (const TestEnd& end) {
    t_.Step("held pods are left to the clean-up of the run: " + end.message);
  }
}

const Objects& Stage::Follow(const client::Resource& resource, OnChange on_change) {
  const std::string selector = "trial=" + t_.prefix();
  const Value list = t_.Must(t_.List(resource, {selector}), "list " + resource.plural);
  kinds_.push_back({resource, std::move(on_change), t_.Watch(resource, {selector, "", VersionOf(list)})});
  return kinds_.back().objects;
}

bool Stage::PassOnChanges() {
  bool has_changed = false;
  for (Kind& kind : kinds_) {
    if (kind.watcher->ended()) t_.Discard("a watch has ended: " + kind.watcher->end_status().ToString());
    while (kind.next_event < kind.watcher->events().size()) {
      const WatchRecord event = kind.watcher->events()[kind.next_event++];
      if (event.type == client::EventType::kError) t_.Discard("a watch has ended with an error");
      const auto known = std::ranges::find(kind.objects, UidOf(event.object), UidOf);
      const Value before = known == kind.objects.end() ? Value() : *known;
      const Value after = event.type == client::EventType::kDeleted ? Value() : event.object;
      if (IsFinished(before) && event.object["status"]["phase"] != before["status"]["phase"]) {
        t_.Discard("the pod garbage collector has overwritten the phase of a pod");
      }
      if (kind.on_change) kind.on_change(before, after);
      has_changed = true;
      if (before.is_null() && !after.is_null()) kind.objects.push_back(after);
      if (!before.is_null()) *known = after;
      std::erase(kind.objects, Value());
    }
  }
  return has_changed;
}

// There is no order between watches. A list shows all that a controller has done before it wrote its status.
bool Stage::HasCaughtUp() {
  for (const Kind& kind : kinds_) {
    if (kind.resource != client::kPods && kind.resource != client::kReplicaSets) continue;
    const Objects listed = t_.MustList(kind.resource, {"trial=" + t_.prefix()});
    if (!std::ranges::is_permutation(listed, kind.objects, {}, VersionOf, VersionOf)) return false;
  }
  return true;
}

void Stage::Settle(FunctionRef<void()> expect) {
  std::optional<Violation> unmet;
  bool is_first = true;
  bool is_idle = settled_writes_ == t_.writes().size();
  try {
    t_.Eventually("the watches show the current objects", [&] {
      const bool has_changed = PassOnChanges();
      is_idle &= !has_changed;
      if (std::exchange(is_first, false) || has_changed) {
        unmet.reset();
        try {
          expect();
        } catch (const Violation& violation) {
          unmet = violation;
        }
      }
      return !unmet && (is_idle || HasCaughtUp());
    });
  } catch (const TestEnd& end) {
    if (!unmet || !end.IsTimeout()) throw;
    unmet->is_timeout = true;
    throw Violation(*unmet);
  }
  settled_writes_ = t_.writes().size();
}

void Stage::PatchPod(const std::string& name, const Value& patch, const std::string& subresource) {
  const Context::ApiResult result = t_.Patch(client::kPods, name, client::PatchType::kStrategic, patch, subresource);
  if (result.ok() || result.error().code() == 404 || result.error().code() == 409) return;
  t_.Must(result, "patch the pod " + name);
}

void Stage::Report(const Value& pod, std::string_view state, Value status) {
  if (pod.is_null()) return;
  t_.Step("report the pod " + NameOf(pod) + " as " + std::string(state));
  const Duration age = state == "ready" ? 0s : std::chrono::seconds(2 * kLongReadySeconds);
  const Value ready = Obj({{"type", "Ready"},
                           {"status", state == "ready" || state == "available" ? "True" : "False"},
                           {"lastTransitionTime", FormatRfc3339(t_.cluster().env().Wall() - age)}});
  status = status.With("conditions", status["conditions"].Append(ready));
  status = status.With("phase", state == "Pending" || state == "Succeeded" || state == "Failed" ? state : "Running");
  PatchPod(NameOf(pod), Obj({{"metadata", Obj({{"resourceVersion", VersionOf(pod)}})}, {"status", status}}), "status");
}

void Stage::Hold(const Value& pod) {
  if (pod.is_null()) return;
  t_.Step("hold the pod " + NameOf(pod) + " with a finalizer");
  held_.insert(NameOf(pod));
  PatchPod(NameOf(pod), Obj({{"metadata", Obj({{"resourceVersion", VersionOf(pod)}, {"finalizers", Arr({kHold})}})}}));
}

void Stage::Release(const Value& pod) {
  if (!held_.contains(NameOf(pod))) return;
  t_.Step("release the pod " + NameOf(pod));
  PatchPod(NameOf(pod), ReleasePatch());
  held_.erase(NameOf(pod));
}

void Stage::Delete(const Value& pod) {
  if (pod.is_null()) return;
  t_.Step("delete the pod " + NameOf(pod));
  deleted_.insert(UidOf(pod));
  const Context::ApiResult result = t_.Delete(client::kPods, NameOf(pod), {.precondition_uid = UidOf(pod)});
  if (!result.ok() && result.error().code() != 404 && result.error().code() != 409) t_.Must(result, "delete a pod");
}

Value Stage::Edit(const client::Resource& resource, const Value& object, const Value& patch) {
  t_.Step("patch " + resource.plural + "/" + NameOf(object) + " with " + api::ToJson(patch));
  return t_.MustPatch(resource, NameOf(object), client::PatchType::kMerge, patch);
}

void Stage::Note(const Rule& rule, std::string what, std::string actual, std::string expected,
                 std::string contradiction) {
  noted_ = t_.Met({rule, std::move(what), std::move(expected), std::move(actual), std::move(contradiction)});
}

void Stage::ExcuseSurplusPod() {
  if (t_.UnderFaults()) t_.Discard("a pod may have been created twice because of a fault");
}

void Stage::Finish() const {
  if (noted_) throw Violation(*noted_);
}

Value Workload(Trial& t, std::string_view kind, std::string_view stem, const Value& spec, const Value& labels) {
  const Value own = Obj({{"trial", t.prefix()}});
  const Value pod = WithLabels(PodTemplate(own), labels);
  Value all = spec.With("template", pod);
  if (kind == "ReplicationController") all = all.With("selector", pod["metadata"]["labels"]);
  if (kind != "Job" && kind != "ReplicationController") {
    all = all.With({"selector", "matchLabels"}, pod["metadata"]["labels"].Without("version"));
  }
  return WithUnscheduledPods(WithLabels(Named(t.Name(stem)), own).With("spec", all));
}

client::Resource ResourceOfKind(std::string_view kind) {
  if (kind == "Job") return client::kJobs;
  if (kind == "Deployment") return client::kDeployments;
  if (kind == "ReplicaSet") return client::kReplicaSets;
  if (kind == "StatefulSet") return client::kStatefulSets;
  if (kind == "ReplicationController") return client::kReplicationControllers;
  if (kind == "ControllerRevision") return client::kControllerRevisions;
  if (kind == "PodDisruptionBudget") return client::kPodDisruptionBudgets;
  CHECK(kind == "Pod") << kind;
  return client::kPods;
}

Value VersionPatch(const Value& version) {
  return Value().With({"spec", "template", "metadata", "labels", "version"}, version);
}

std::string StatusText(const Value& object, std::string_view count) {
  return std::to_string(object["status"][count].AsInt());
}

std::string LabelOf(const Value& object, std::string_view key) { return object["metadata"]["labels"][key].str(); }

std::string WrongField(const Value& actual, const Value& expected) {
  for (const api::Member& member : expected.members()) {
    const std::string inner = WrongField(actual[member.key.text()], member.value);
    if (inner != "none") return "." + std::string(member.key.text()) + inner;
  }
  if (expected.is_array() && actual.size() != expected.size()) return "[]";
  for (size_t i = 0; expected.is_array() && i < expected.size(); ++i) {
    const std::string inner = WrongField(actual[i], expected[i]);
    if (inner != "none") return "[" + std::to_string(i) + "]" + inner;
  }
  const bool is_omitted = actual.is_null() && (expected == Value(false) || expected == Value(0));
  if (expected.is_null() || expected.is_object() || expected.is_array() || is_omitted) return "none";
  return actual == expected ? "none" : "=" + api::ToJson(actual);
}

void ExpectColumns(Trial& t, const Rule& rule, const client::ObjectRef& ref,
                   FunctionRef<Value(const Value&)> expected) {
  const auto response =
      t.Raw("GET", client::PathOf(ref) + "?includeObject=Object", "", "application/json;as=Table;v=v1;g=meta.k8s.io");
  const Result<Value> table = api::ParseJson(response.ok() ? response->body : "");
  if (!table.ok() || !table->Has("rows")) return;  // A fault has taken the answer.
  const Value& row = (*table)["rows"][0];
  Value cells;
  for (size_t i = 0; i < row["cells"].size(); ++i) {
    const Value& cell = row["cells"][i];
    cells = cells.With((*table)["columnDefinitions"][i]["name"].AsString(),
                       cell.is_string() ? cell.str() : api::ToJson(cell));
  }
  t.Equal(rule, "the wrong column of " + ref.name, WrongField(cells, expected(row["object"])), "none");
}

std::string Evict(Trial& t, const Value& pod, const client::WriteOptions& options, const Value& delete_options) {
  Value eviction = Named(NameOf(pod)).With("apiVersion", "policy/v1").With("kind", "Eviction");
  if (!delete_options.is_null()) eviction = eviction.With("deleteOptions", delete_options);
  std::string answer = "allowed";
  t.Once([&] {
    const Context::ApiResult result = t.CreateAt({client::kPods, t.ns(), NameOf(pod), "eviction"}, eviction, options);
    if (result.ok()) return;
    const int code = result.error().code();
    if (code == 404 || (code != 429 && IsPassing(result.error()))) t.Discard(result.error().ToString());
    answer = "refused with " + std::to_string(code);
  });
  t.Saw(answer == "allowed" ? "allowed" : "refused");
  return answer;
}

bool IsFinished(const Value& pod) {
  const std::string_view phase = pod["status"]["phase"].AsString();
  return phase == "Succeeded" || phase == "Failed";
}

bool IsActive(const Value& pod) { return !IsFinished(pod) && !IsTerminating(pod); }
bool IsStopping(const Value& pod) { return !IsFinished(pod) && IsTerminating(pod); }

bool IsAvailable(const Value& pod, const Value& spec) {
  if (!IsActive(pod) || !IsReady(pod)) return false;
  if (spec["minReadySeconds"].AsInt() == 0) return true;
  const Result<WallTime> since = ParseRfc3339(api::ConditionOf(pod, "Ready")["lastTransitionTime"].AsString());
  const Result<WallTime> created = ParseRfc3339(pod["metadata"]["creationTimestamp"].AsString());
  return since.ok() && created.ok() && *since + std::chrono::seconds(kLongReadySeconds) < *created;
}

bool IsDeletion(const Value& before, const Value& after) {
  return !before.is_null() && !IsTerminating(before) && (after.is_null() || IsTerminating(after));
}

int64_t Count(const Objects& objects, Predicate test) { return std::ranges::count_if(objects, test); }

Value Choose(const Objects& objects, const Value& place, Predicate test) {
  Objects passed;
  std::ranges::copy_if(objects, std::back_inserter(passed), test);
  return passed.empty() ? Value() : passed[static_cast<size_t>(place.AsInt()) % passed.size()];
}

int64_t RoundedUp(const Value& amount, int64_t total) { return (Hundredths(amount, total) + 99) / 100; }
int64_t RoundedDown(const Value& amount, int64_t total) { return Hundredths(amount, total) / 100; }

std::set<std::string> KnownFailures(Context& t) {
  if (!HasStockApiserver(t)) return {};
  const auto response = t.Raw("GET", "/version");
  const Result<Value> body = api::ParseJson(response.ok() ? response->body : "");
  if (!body.ok()) t.Inconclusive("the server does not tell its version");
  std::set<std::string> ids;
  for (const auto& each : BuiltinDeviations((*body)["gitVersion"].AsString())) ids.insert(each.rule);
  return ids;
}

int Trials(Context& t, int simulated, int real) {
  return t.cluster().backend() == fixtures::Backend::kSim ? simulated : real;
}

}  // namespace kp::conformance::workloads
