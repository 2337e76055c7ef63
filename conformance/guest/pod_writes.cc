#include "conformance/guest/pod_writes.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "conformance/guest/direct_call.h"
#include "conformance/guest/footprint.h"
#include "conformance/guest/namespace_level.h"
#include "conformance/guest/pod_rules.h"
#include "conformance/guest/refusal.h"
#include "fixtures/backends/cluster/pod_level.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;
using client::ObjectRef;
using client::PatchType;
using KeyPath = std::vector<std::string_view>;

// The path of the pod or the pod template in an object of the resource; nothing if it has none.
std::optional<KeyPath> PodPathOf(const client::Resource& resource) {
  if (resource == client::kPods) return KeyPath{};
  if (resource == client::kPodTemplates) return KeyPath{"template"};
  if (resource == client::kCronJobs) return KeyPath{"spec", "jobTemplate", "spec", "template"};
  for (const client::Resource& workload : {client::kDeployments, client::kReplicaSets, client::kStatefulSets,
                                           client::kDaemonSets, client::kJobs, client::kReplicationControllers}) {
    if (resource == workload) return KeyPath{"spec", "template"};
  }
  return std::nullopt;
}

Value ValueAt(Value object, const KeyPath& path) {
  for (const std::string_view key : path) object = object[key];
  return object;
}

Value WithValueAt(const Value& object, const KeyPath& path, const Value& value, size_t depth = 0) {
  if (depth == path.size()) return value;
  return object.With(path[depth], WithValueAt(object[path[depth]], path, value, depth + 1));
}

template <typename Change>
Value WithEachItem(Value list, const Change& change) {
  for (size_t i = 0; i < list.items().size(); ++i) list = list.WithItem(i, change(list[i]));
  return list;
}

// Nothing unless it is /api/v1 or /apis/GROUP/VERSION, followed by namespaces/NAMESPACE/RESOURCE and perhaps a name.
std::optional<ObjectRef> RefOfTarget(std::string_view target) {
  const std::vector<std::string_view> parts = Split(target.substr(0, target.find('?')), '/');
  const size_t scope = target.starts_with("/api/") ? 3 : 4;
  if (parts.size() < scope + 3 || parts.size() > scope + 4 || parts[scope] != "namespaces") return std::nullopt;
  const client::Resource resource{std::string(scope == 3 ? "" : parts[2]), std::string(parts[scope - 1]),
                                  std::string(parts[scope + 2])};
  return ObjectRef{resource, std::string(parts[scope + 1]), "", ""};
}

}  // namespace

FitOptions PodWrites::OptionsFor(const std::string& ns) {
  const auto [known, is_new] = options_.try_emplace(ns, t_.settings().fit_options());
  if (is_new) {
    const std::string path = "/api/v1/namespaces/" + ns;
    known->second.defaulted = DefaultedResources(ReadDirectly(t_.cluster(), path + "/limitranges"));
    // OpenShift admits only user IDs of the namespace's range, which has the form FIRST/COUNT.
    const std::string range =
        ReadDirectly(t_.cluster(), path)["metadata"]["annotations"]["openshift.io/sa.scc.uid-range"].str();
    known->second.user = ParseInt(range.substr(0, range.find_first_of("/-"))).value_or(known->second.user);
  }
  FitOptions options = known->second;
  options.left_alone = left_alone_;
  options.has_own_nodes = has_own_nodes_;
  return options;
}

void PodWrites::MakeRoomFor(const std::string& ns, const Value& pod) {
  const std::string level(fixtures::StrictestPodLevel(pod));
  if (level == "restricted" || left_alone_.Has(PodAspect::kNamespaceLevel) || admitting_.contains({ns, level})) return;
  const api::ApiResult<Value> tried = DryRunPod(t_.cluster(), ns, pod);
  if (tried.ok()) admitting_.emplace(ns, level);
  if (!ViolatesPodSecurity(tried)) return;
  const std::string need = "needs the Pod Security level " + level;
  if (t_.settings().namespace_labels.Has(kEnforceLabel)) {
    t_.NotApplicable({reports::Reason::kFixedPodSecurityLevel,
                      need + ", and --namespace-labels sets another: " + PolicyIn(tried.error().message())});
  }
  // Only an injected container can be the reason why the level that the pod itself needs is not enough.
  // text of: the API server
  if (tried.error().message().find("PodSecurity \"" + level) != std::string::npos) return;
  t_.Step("raise the Pod Security level of namespace " + ns + " to " + level);
  if (Footprint* footprint = t_.settings().footprint) footprint->Wrote("PATCH", "/api/v1/namespaces/" + ns, {});
  bool ignores_label = t_.settings().rules.ignores_level_label;
  const api::ApiStatus raised = RaiseNamespace(t_.cluster(), ns, level, pod, ignores_label);
  if (raised.ok()) return;
  if (!IsVerdict(raised)) t_.Inconclusive(need + ", and its namespace could not be labelled: " + raised.message());
  const std::string policy = PolicyIn(raised.message());
  t_.NotApplicable({reports::Reason::kPodSecurityLevel, need + ", which the cluster does not give to its namespace: " +
                                                            (policy.empty() ? raised.message() : policy)});
}

Value PodWrites::Object(const ObjectRef& ref, const Value& object, const client::WriteOptions& options) {
  if (ref.resource == client::kNodes && !options.dry_run) has_own_nodes_ = true;
  if (ref.subresource == "ephemeralcontainers") return WithEphemeralContainers(ref, object);
  const std::optional<KeyPath> path = PodPathOf(ref.resource);
  if (!path || !ref.subresource.empty() || ValueAt(object, *path)["spec"]["containers"].empty()) return object;
  // The spec of a stored pod is immutable.
  if (path->empty() && !object["metadata"]["uid"].empty()) return object;
  const Value pod = FitPod(ValueAt(object, *path), OptionsFor(ref.ns));
  // Pod Security only warns about templates, so they matter only if pods are created from them.
  if (path->empty() || (!options.dry_run && ref.resource != client::kPodTemplates)) MakeRoomFor(ref.ns, pod);
  return WithValueAt(object, *path, pod);
}

// `pod` is a Pod or a merge patch of one.
Value PodWrites::WithEphemeralContainers(const ObjectRef& ref, const Value& pod) {
  const Value& containers = pod["spec"]["ephemeralContainers"];
  if (!containers.is_array()) return pod;
  const auto fit = [&](const Value& container) { return FitEphemeralContainer(container, OptionsFor(ref.ns)); };
  return pod.With({"spec", "ephemeralContainers"}, WithEachItem(containers, fit));
}

Value PodWrites::MergePatch(const ObjectRef& ref, PatchType type, const Value& patch) {
  Value fitted = patch;
  for (const char* list : {"initContainers", "containers"}) {
    KeyPath path = PodPathOf(ref.resource).value_or(KeyPath());
    path.insert(path.end(), {"spec", list});
    const Value containers = ValueAt(patch, path);
    if (containers.items().empty()) continue;
    // A strategic merge patch also changes existing containers, which must keep the fields that they have.
    const auto is_replacement = [](const Value& item) { return item["$patch"] == Value("replace"); };
    const bool merges = type == PatchType::kStrategic && std::ranges::none_of(containers.items(), is_replacement);
    const Value existing = merges ? ValueAt(ReadDirectly(t_.cluster(), client::PathOf(ref)), path) : Value();
    const auto fit = [&](const Value& container) {
      const auto is_same = [&](const Value& other) { return other["name"] == container["name"]; };
      const bool is_new = !container.Has("$patch") && std::ranges::none_of(existing.items(), is_same);
      return is_new ? FitContainer(container, OptionsFor(ref.ns)) : WithoutPull(container, OptionsFor(ref.ns));
    };
    fitted = WithValueAt(fitted, path, WithEachItem(containers, fit));
  }
  return fitted;
}

Value PodWrites::JsonPatch(const ObjectRef& ref, const Value& patch) {
  return WithEachItem(patch, [&](const Value& operation) {
    if (operation["op"] != Value("add") && operation["op"] != Value("replace")) return operation;
    const std::string_view path = operation["path"].AsString();
    const auto is_list = [](std::string_view at) {
      return at.ends_with("/containers") || at.ends_with("/initContainers");
    };
    const auto fit = [&](const Value& container) { return FitContainer(container, OptionsFor(ref.ns)); };
    const Value& value = operation["value"];
    if (path.ends_with("/template")) return operation.With("value", FitPod(value, OptionsFor(ref.ns)));
    if (is_list(path)) return operation.With("value", WithEachItem(value, fit));
    return is_list(path.substr(0, path.rfind('/'))) ? operation.With("value", fit(value)) : operation;
  });
}

Value PodWrites::Patch(const ObjectRef& ref, PatchType type, const Value& patch, const client::WriteOptions& options) {
  if (type == PatchType::kApply) return Object(ref, patch, options);
  if (ref.resource == client::kPods) return WithEphemeralContainers(ref, patch);
  if (!PodPathOf(ref.resource) || !ref.subresource.empty()) return patch;
  return type == PatchType::kJson ? JsonPatch(ref, patch) : MergePatch(ref, type, patch);
}

std::string PodWrites::RawBody(const std::string& method, const std::string& target, const std::string& body) {
  const std::optional<ObjectRef> ref = RefOfTarget(target);
  if ((method != "POST" && method != "PUT") || !ref || !PodPathOf(ref->resource)) return body;
  const Result<Value> object = api::ParseJson(body);
  if (!object.ok()) return body;
  const client::WriteOptions options{.dry_run = target.find("dryRun=All") != std::string::npos};
  if (api::ToJson(*object) == body) return api::ToJson(Object(*ref, *object, options));
  if (ref->resource == client::kPods) MakeRoomFor(ref->ns, *object);
  return body;
}

}  // namespace kp::conformance
