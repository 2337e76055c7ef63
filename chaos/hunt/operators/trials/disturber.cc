#include "chaos/hunt/operators/trials/disturber.h"

#include <algorithm>

#include "reference/client/object_key.h"

namespace kp::chaos::operators {
namespace {

using api::Obj;
using api::Value;

constexpr char kFinalizer[] = "kubeproof.test/stuck";
constexpr char kUnready[] = "kubeproof.test/unready";
constexpr Duration kTimeToShow = 10s;
constexpr Duration kCheckPeriod = 20ms;

Value PatchOfMetadata(const char* field, const Value& value) { return Obj({{"metadata", Obj({{field, value}})}}); }

// The oracle recognizes the edited values by the word "edited".
Value EditOf(const Value& object) {
  const Value& spec = object["spec"];
  if (object["kind"] == Value("ConfigMap") && !object["data"].empty())
    return Obj({{"data", Obj({{object["data"].members()[0].key.text(), "edited"}})}});
  if (object["kind"] == Value("Service") && !spec["selector"].empty())
    return Obj({{"spec", Obj({{"selector", Obj({{spec["selector"].members()[0].key.text(), "edited"}})}})}});
  const Value& containers = spec["template"]["spec"]["containers"];
  if (containers.empty()) return {};
  const Value patch = Value::EmptyObject().With({"spec", "template", "spec", "containers"},
                                                containers.WithItem(0, containers[0].With("image", "edited")));
  return spec["replicas"].is_int() ? patch.With({"spec", "replicas"}, spec["replicas"].AsInt() + 1) : patch;
}

}  // namespace

bool CanBeEdited(std::string_view resource, const Fields& fields) {
  const bool is_workload = resource == "deployments" || resource == "statefulsets" || resource == "daemonsets";
  const std::string part = resource == "configmaps" ? "data." : "spec.selector.";
  const auto next = fields.lower_bound(part);
  return is_workload || ((resource == "configmaps" || resource == "services") && !fields.contains("immutable") &&
                         next != fields.end() && next->first.starts_with(part));
}

Status AddUnavailableApi(HuntCluster& cluster) {
  const Value api = Obj({{"apiVersion", "apiregistration.k8s.io/v1"},
                         {"kind", "APIService"},
                         {"metadata", Obj({{"name", "v1.unavailable.kubeproof.test"}})},
                         {"spec", Obj({{"group", "unavailable.kubeproof.test"},
                                       {"version", "v1"},
                                       {"groupPriorityMinimum", 100},
                                       {"versionPriority", 100},
                                       {"service", Obj({{"namespace", "kube-system"}, {"name", "unavailable"}})}})}});
  if (Status applied = cluster.world().Apply(api); !applied.ok()) return applied;
  for (const Time end = cluster.env().Now() + kTimeToShow; cluster.env().Now() < end; cluster.Wait(kCheckPeriod)) {
    if (cluster.world().Get(api)["status"]["conditions"][0]["status"] == Value("False")) return Status::Ok();
  }
  return {Code::kUnavailable, "the API server does not report a missing aggregated API as unavailable"};
}

std::string Disturber::KeyOf(const Value& object) const {
  const Result<client::ObjectRef> ref = cluster_.world().RefTo(object);
  return ref.ok() ? reference_.GeneralKey(operators::KeyOf(ref->resource.plural, object)) : "";
}

Value Disturber::Find(const std::string& target) const {
  std::vector<Value> objects = cluster_.mirror().Created();
  if (target.starts_with("pods/")) objects.clear();
  for (const auto& [place, pod] : cluster_.mirror().All("pods")) {
    if (IsRunning(pod) && !cluster_.mirror().IsForeign(pod))
      objects.push_back(pod.With("apiVersion", "v1").With("kind", "Pod"));
  }
  const auto found = std::ranges::find(objects, target, [this](const Value& each) { return TargetOfKey(KeyOf(each)); });
  return found == objects.end() ? Value() : *found;
}

Status Disturber::Hold(const Value& object) {
  const Value& own = object["metadata"]["finalizers"];
  object_ = object;
  undo_ = PatchOfMetadata("finalizers", Value::EmptyArray());
  return cluster_.world().Merge(
      object, PatchOfMetadata("finalizers", (own.empty() ? Value::EmptyArray() : own).Append(kFinalizer)));
}

std::string Disturber::Begin(const TimedApiFault& planned) {
  const Value object = object_ = Find(planned.target);
  if (object.is_null()) return "";
  fixtures::Applier& world = cluster_.world();
  const Disturbance kind = planned.disturbance;
  Status status = kind == Disturbance::kStuckDeletion ? Hold(object) : Status::Ok();
  if (kind == Disturbance::kEditObject) {
    status = world.Merge(object, EditOf(object));
  } else if (kind == Disturbance::kFailPod) {
    // The kubelet then ends the pod with the phase Failed, as it does in an eviction.
    status = world.Merge(object, Obj({{"spec", Obj({{"activeDeadlineSeconds", 1}})}}));
  } else if (kind == Disturbance::kUnreadyPod) {
    undo_ = PatchOfMetadata("annotations", Obj({{kUnready, Value()}}));
    status = world.Merge(object, PatchOfMetadata("annotations", Obj({{kUnready, "true"}})));
  } else if (status.ok()) {
    status = world.Delete(object);
  }
  const Result<client::ObjectRef> ref = world.RefTo(object);
  if (!status.ok() || !ref.ok()) return "";
  const Value& meta = object["metadata"];
  for (const Time end = cluster_.env().Now() + kTimeToShow; cluster_.env().Now() < end; cluster_.Wait(kCheckPeriod)) {
    const Value& now = cluster_.mirror().Get(ref->resource.plural, client::MakeKey(ref->ns, ref->name));
    const bool shows = ref->resource.plural == "pods" ? !IsRunning(now) || now["metadata"]["uid"] != meta["uid"]
                                                      : now["metadata"]["resourceVersion"] != meta["resourceVersion"];
    if (shows) return KeyOf(object);
  }
  return "";
}

void Disturber::HoldDependent() {
  const std::vector<Value> objects = cluster_.mirror().Created();
  // A workload is the one that takes long, if there is any.
  const auto held = std::ranges::max_element(objects, {}, [](const Value& each) {
    return std::pair(each["metadata"]["ownerReferences"][0]["blockOwnerDeletion"].AsBool(),
                     each["spec"].Has("template") || each["spec"].Has("containers"));
  });
  if (held != objects.end()) (void)Hold(*held);  // without it, the deletion is merely quick
}

void Disturber::End() {
  const Value now = cluster_.world().Get(object_);
  Value patch = std::exchange(undo_, {});
  if (now.is_null()) return;
  if (patch["metadata"].Has("finalizers")) {
    std::vector<Value> others;
    std::ranges::remove_copy(now["metadata"]["finalizers"].items(), std::back_inserter(others), Value(kFinalizer));
    patch = PatchOfMetadata("finalizers", Value::Array(std::move(others)));
  }
  (void)cluster_.world().Merge(object_, patch);  // the object may be gone by now
}

}  // namespace kp::chaos::operators
