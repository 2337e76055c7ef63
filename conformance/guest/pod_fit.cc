#include "conformance/guest/pod_fit.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "fixtures/backends/cluster/own_images.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/api/quantity.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Quantity;
using api::Value;

constexpr const char* kContainerLists[] = {"initContainers", "containers"};
// Commands of the test image that listen on port 80 unless --port names another one.
constexpr std::string_view kServerCommands[] = {"http", "tcp", "udp", "grpc"};
constexpr int64_t kFirstUnprivilegedPort = 1024;

template <typename Predicate>
bool AnyContainer(const Value& spec, const Predicate& holds) {
  return std::ranges::any_of(kContainerLists,
                             [&](const char* list) { return std::ranges::any_of(spec[list].items(), holds); });
}

// Tests of validation send values of wrong types on purpose.
bool CanHaveMembers(const Value& value) { return value.is_null() || value.is_object(); }

Value WithMissingMembers(Value own, const Value& more) {
  if (!CanHaveMembers(own)) return own;
  for (const api::Member& member : more.members()) {
    if (!own.Has(member.key.text())) own = own.With(member.key.text(), member.value);
  }
  return own;
}

Value WithMissingItems(Value own, const Value& more) {
  if (!own.is_null() && !own.is_array()) return own;
  for (const Value& item : more.items()) {
    if (std::ranges::count(own.items(), item) == 0) own = own.Append(item);
  }
  return own;
}

Value WithUnlessNull(const Value& object, std::string_view key, const Value& value) {
  return value.is_null() ? object : object.With(key, value);
}

Value Patched(const Value& defaults, const Value& patch) {
  return patch.is_null() ? defaults : api::ApplyMergePatch(defaults, patch);
}

const Value& ContainerPatch(const FitOptions& options) { return options.patch["spec"]["containers"][0]; }

bool ListensOnLowPort(const Value& container) {
  bool listens = false;
  for (const Value& argument : container["args"].items()) {
    std::string_view word = argument.AsString();
    if (ConsumePrefix(word, "--port=") && ParseInt(word).value_or(0) >= kFirstUnprivilegedPort) return false;
    listens = listens || std::ranges::count(kServerCommands, word) > 0;
  }
  return listens;
}

bool AsksForRoot(const Value& pod_or_container) { return pod_or_container["securityContext"]["runAsUser"] == Value(0); }
bool IsForWindows(const Value& spec) { return spec["os"]["name"] == Value("windows"); }

Value PodSecurityContext(const Value& spec, const FitOptions& options) {
  const Value& own = spec["securityContext"];
  if (IsForWindows(spec)) return WithMissingMembers(own, Obj({{"runAsNonRoot", true}}));
  Value more = Obj({{"runAsNonRoot", true},
                    {"runAsUser", options.user},
                    {"runAsGroup", options.user},
                    {"seccompProfile", Obj({{"type", "RuntimeDefault"}})}});
  // A new disk belongs to root. Other pods get no fsGroup, because it changes the modes of the files in all volumes.
  const auto is_claim = [](const Value& each) { return each.Has("persistentVolumeClaim") || each.Has("ephemeral"); };
  if (std::ranges::any_of(spec["volumes"].items(), is_claim)) more = more.With("fsGroup", options.user);
  // A process that is not root cannot use NET_BIND_SERVICE. All levels of Pod Security allow this sysctl.
  if (AnyContainer(spec, ListensOnLowPort)) {
    more = more.With("sysctls", Arr({Obj({{"name", "net.ipv4.ip_unprivileged_port_start"}, {"value", "0"}})}));
  }
  if (options.omitted.Has(PodAspect::kSecurity)) more = Value::EmptyObject();
  more = Patched(more, options.patch["spec"]["securityContext"]);
  if (spec["hostNetwork"].AsBool()) more = more.Without("sysctls");
  const bool has_root = AsksForRoot(spec) || AnyContainer(spec, AsksForRoot) || more["runAsUser"] == Value(0) ||
                        AsksForRoot(ContainerPatch(options));
  const Value context = WithMissingMembers(own, has_root ? more.Without("runAsNonRoot") : more);
  return context.is_object() ? WithUnlessNull(context, "sysctls", WithMissingItems(own["sysctls"], more["sysctls"]))
                             : context;
}

// `spec` is the pod's as the test wrote it.
Value ContainerSecurityContext(const Value& container, const Value& spec, const FitOptions& options) {
  const Value& own = container["securityContext"];
  if (IsForWindows(spec)) return own;
  Value more = Obj({{"allowPrivilegeEscalation", false}, {"capabilities", Obj({{"drop", Arr({"ALL"})}})}});
  if (options.omitted.Has(PodAspect::kSecurity)) more = Value::EmptyObject();
  more = Patched(more, ContainerPatch(options)["securityContext"]);
  // The container's fields would override those that the test has set for the pod.
  for (const api::Member& field : spec["securityContext"].members()) more = more.Without(field.key.text());
  if (AsksForRoot(container) || AsksForRoot(spec)) more = more.Without("runAsNonRoot");
  // Validation rejects these together with allowPrivilegeEscalation: false.
  if (own["privileged"].AsBool() || !own["capabilities"]["add"].empty())
    more = more.Without("allowPrivilegeEscalation");
  return WithMissingMembers(own, more);
}

// Requests are small, so that the pods fit on busy nodes. Limits leave room for a container's start.
Value UsualResources(const FitOptions& options) {
  Value usual = Obj({{"requests", Obj({{"cpu", "5m"}, {"memory", "16Mi"}})},
                     {"limits", Obj({{"cpu", "500m"}, {"memory", "128Mi"}})}});
  for (const std::string& name : options.defaulted) usual = usual.Without({"requests", name}).Without({"limits", name});
  if (options.omitted.Has(PodAspect::kResources)) usual = Value::EmptyObject();
  const Value& patch = ContainerPatch(options)["resources"];
  usual = Patched(usual, patch);
  for (const char* name : {"cpu", "memory"}) {
    const Value request = usual["requests"][name];
    const Value limit = usual["limits"][name];
    if (limit.is_null() || Quantity::OrZero(request) <= Quantity::OrZero(limit)) continue;
    usual = patch["limits"].Has(name) ? usual.With({"requests", name}, limit) : usual.With({"limits", name}, request);
  }
  return usual;
}

Value Resources(const Value& container, const FitOptions& options) {
  Value own = container["resources"];
  if (!CanHaveMembers(own) || !CanHaveMembers(own["requests"]) || !CanHaveMembers(own["limits"])) return own;
  const Value usual = UsualResources(options);
  for (const auto& [name, aspect] : {std::pair("cpu", PodAspect::kCpu), std::pair("memory", PodAspect::kMemory),
                                     std::pair("ephemeral-storage", PodAspect::kEphemeralStorage)}) {
    // A limit without a request stands for both.
    if (options.left_alone.Has(aspect) || own["limits"].Has(name)) continue;
    const Value request = own["requests"].Has(name) ? own["requests"][name] : usual["requests"][name];
    const Value& limit = usual["limits"][name];
    if (!request.is_null()) own = own.With({"requests", name}, request);
    if (limit.is_null()) continue;
    own = own.With({"limits", name}, Quantity::OrZero(request) > Quantity::OrZero(limit) ? request : limit);
  }
  return own;
}

Value Fitted(Value container, const Value& spec, const FitOptions& options) {
  if (!container.is_object() || options.injected.contains(container["name"].str())) return container;
  // Tables of validation rules write one letter where any image will do.
  if (container["image"].AsString().size() == 1) {
    // The default for the tag "latest" is Always, and a failing pull makes a preloaded image unusable while it lasts.
    container =
        WithMissingMembers(container.With("image", options.image.name), Obj({{"imagePullPolicy", "IfNotPresent"}}));
  }
  container = WithoutPull(container, options);
  if (!options.left_alone.Has(PodAspect::kSecurity)) {
    container = WithUnlessNull(container, "securityContext", ContainerSecurityContext(container, spec, options));
  }
  // The containers' amounts could exceed those that the test has set for the whole pod.
  return spec.Has("resources") ? container : WithUnlessNull(container, "resources", Resources(container, options));
}

// Nodes that a test registers are not in the user's node pool, and the test decides what their pods tolerate.
bool IsForOwnNodes(const Value& spec, const FitOptions& options) {
  const auto is_own = [](const Value& toleration) {
    return toleration["key"].AsString().starts_with("kubeproof.test/");
  };
  const bool selects = spec.Has("nodeSelector") || spec.Has("nodeName") || spec["affinity"].Has("nodeAffinity");
  return std::ranges::any_of(spec["tolerations"].items(), is_own) || (options.has_own_nodes && selects);
}

Value WithScheduling(Value spec, const FitOptions& options) {
  if (options.left_alone.Has(PodAspect::kScheduling) || IsForOwnNodes(spec, options)) return spec;
  const Value& patch = options.patch["spec"];
  for (const char* field : {"nodeSelector", "affinity"}) {
    spec = WithUnlessNull(spec, field, WithMissingMembers(spec[field], patch[field]));
  }
  spec = WithUnlessNull(spec, "tolerations", WithMissingItems(spec["tolerations"], patch["tolerations"]));
  if (!spec.Has("priorityClassName") && !spec.Has("priority")) {
    spec = WithUnlessNull(spec, "priorityClassName", patch["priorityClassName"]);
  }
  const bool keeps_runtime =
      spec.Has("runtimeClassName") || spec.Has("overhead") || options.left_alone.Has(PodAspect::kResources);
  return keeps_runtime ? spec : WithUnlessNull(spec, "runtimeClassName", patch["runtimeClassName"]);
}

Value WithMetadata(Value pod, const FitOptions& options) {
  if (options.left_alone.Has(PodAspect::kMetadata) || !CanHaveMembers(pod["metadata"])) return pod;
  for (const api::Member& map : options.patch["metadata"].members()) {
    pod = pod.With({"metadata", map.key.text()}, WithMissingMembers(pod["metadata"][map.key.text()], map.value));
  }
  return pod;
}

}  // namespace

Value WithoutPull(const Value& container, const FitOptions& options) {
  if (!options.image.IsPreloaded() || !fixtures::IsOwnImage(container["image"].AsString())) return container;
  if (options.forces_pulls) return container.With("image", options.image.Repository() + ":latest");
  // Tests of validation send other policies, which no node gets.
  const Value& policy = container["imagePullPolicy"];
  const bool pulls =
      policy.is_null() || policy == Value("Always") || (policy == Value("IfNotPresent") && !options.has_image);
  return pulls ? container.With("imagePullPolicy", "Never") : container;
}

Value FitPod(const Value& pod, const FitOptions& options) {
  const Value& own = pod["spec"];
  if (own["containers"].items().empty()) return pod;
  Value spec = WithScheduling(own, options);
  if (options.image.IsPreloaded() && own.Has("volumes"))
    spec = spec.With("volumes", fixtures::WithoutOwnPulls(own["volumes"]));
  FitOptions of_containers = options;
  of_containers.has_image = own.Has("nodeName") && pod["metadata"]["annotations"].Has(kHasImage);
  // The nodes that tests register have no disk.
  if (IsForOwnNodes(own, options)) of_containers.left_alone.Add(PodAspect::kEphemeralStorage);
  for (const char* list : kContainerLists) {
    for (size_t i = 0; i < own[list].items().size(); ++i) {
      spec = spec.With(list, spec[list].WithItem(i, Fitted(own[list][i], own, of_containers)));
    }
  }
  if (!options.left_alone.Has(PodAspect::kSecurity)) {
    spec = WithUnlessNull(spec, "securityContext", PodSecurityContext(own, options));
  }
  if (!options.left_alone.Has(PodAspect::kPullSecrets)) {
    constexpr char kSecrets[] = "imagePullSecrets";
    spec = WithUnlessNull(spec, kSecrets, WithMissingItems(own[kSecrets], options.patch["spec"][kSecrets]));
  }
  return WithMetadata(pod.With("spec", spec), options);
}

Value FitContainer(const Value& container, const FitOptions& options) { return Fitted(container, {}, options); }

Value FitEphemeralContainer(const Value& container, const FitOptions& options) {
  FitOptions without_resources = options;
  without_resources.left_alone.Add(PodAspect::kResources);
  return FitContainer(container, without_resources);
}

}  // namespace kp::conformance
