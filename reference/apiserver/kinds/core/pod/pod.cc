// Pods: what admission adds, what an update may change, how a deletion waits.
#include <algorithm>
#include <optional>

#include "reference/api/names.h"
#include "reference/api/policy/qos_class.h"
#include "reference/api/recent_results.h"
#include "reference/api/views/conditions.h"
#include "reference/apiserver/admission/settings.h"
#include "reference/apiserver/kinds/core/limits.h"
#include "reference/apiserver/kinds/core/pod/pod_affinity.h"
#include "reference/apiserver/kinds/core/pod/pod_annotations.h"
#include "reference/apiserver/kinds/core/pod/pod_binding.h"
#include "reference/apiserver/kinds/core/pod/pod_containers.h"
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"
#include "reference/apiserver/kinds/core/pod/pod_gates.h"
#include "reference/apiserver/kinds/core/pod/pod_priority.h"
#include "reference/apiserver/kinds/core/pod/pod_profiles.h"
#include "reference/apiserver/kinds/core/pod/pod_resize.h"
#include "reference/apiserver/kinds/core/pod/pod_resources.h"
#include "reference/apiserver/kinds/core/pod/pod_runtime.h"
#include "reference/apiserver/kinds/core/pod/pod_spec.h"
#include "reference/apiserver/kinds/core/pod/pod_update.h"
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::Value;

namespace {

constexpr const char* kTokenVolumePrefix = "kube-api-access-";
constexpr std::string_view kTokenPath = "/var/run/secrets/kubernetes.io/serviceaccount";

// Pods of one Deployment come with the same nodes in their spec (RecentParts), which then stay the same.
Value Defaults(const Value& object) {
  static auto& recent = *new api::RecentResults<6>();
  const Value& spec = object["spec"];
  const Value* known = spec.empty() ? nullptr : recent.Find(nullptr, spec);
  if (known != nullptr) return object.With("spec", *known);
  Value filled = DefaultOfPodOnly(DefaultPodSpec(spec));
  if (spec.Has("overhead")) filled = filled.With("overhead", spec["overhead"]);  // admission refuses an empty one
  if (spec["terminationGracePeriodSeconds"].AsInt() < 0) filled = filled.With("terminationGracePeriodSeconds", 1);
  if (!spec.empty()) recent.Keep(nullptr, spec, filled);
  return object.With("spec", filled);
}

Value PrepareCreate(const HookContext& context, const Value& object) {
  const Value pod = object.With("spec", WithOwnLabelsSelected(object["spec"], object["metadata"]["labels"]));
  return WithGatedCondition(WithAppArmorFields(context, pod).With({"status", "phase"}, "Pending"), context.now);
}

// A client that does not know the field leaves it out of the status, too.
// Source: kubernetes pkg/registry/core/pod/strategy.go, preserveOldObservedGeneration.
Value KeepGeneration(const Value& now, const Value& old) {
  constexpr std::string_view kField = "observedGeneration";
  return now.Has(kField) || !old.Has(kField) ? now : now.With(kField, old[kField]);
}

// podIP and the first of podIPs are one thing. Where they disagree, podIP counts: older clients know only that one.
Value WithAddressesInStep(const Value& object) {
  const Value& address = object["status"]["podIP"];
  const Value& first = object["status"]["podIPs"][0]["ip"];
  if (address == first) return object;
  if (!address.empty()) return object.With({"status", "podIPs"}, api::Arr({api::Obj({{"ip", address}})}));
  return first.empty() ? object : object.With({"status", "podIP"}, first);
}

Value PrepareStatus(const HookContext& /*context*/, const Value& sent, const Value& old) {
  Value object = WithAddressesInStep(sent);
  const Value& qos_class = old["status"]["qosClass"];
  if (object["status"]["qosClass"].empty() && !qos_class.empty())
    object = object.With({"status", "qosClass"}, qos_class);
  if (!old["status"].Has("observedGeneration")) return object;
  Value status = KeepGeneration(object["status"], old["status"]);
  for (size_t i = 0; i < status["conditions"].size(); ++i) {
    const Value condition = status["conditions"][i];
    const Value kept = KeepGeneration(condition, api::ConditionOf(old, condition["type"].AsString()));
    if (!kept.SameNode(condition)) status = status.With("conditions", status["conditions"].WithItem(i, kept));
  }
  return object.With("status", status);
}

// DefaultTolerationSeconds: a pod leaves a node that is not ready after five minutes.
Value FullTolerations(const Value& own) {
  Value tolerations = own;
  for (std::string_view key : {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}) {
    const bool tolerated = std::any_of(own.items().begin(), own.items().end(), [&](const Value& toleration) {
      const std::string_view effect = toleration["effect"].AsString();
      return (toleration["key"].AsString() == key || toleration["key"].empty()) &&
             (effect == "NoExecute" || effect.empty());
    });
    if (tolerated) continue;
    tolerations = tolerations.Append(
        api::Obj({{"key", key}, {"operator", "Exists"}, {"effect", "NoExecute"}, {"tolerationSeconds", 300}}));
  }
  return tolerations;
}

Value WithTolerations(const Value& spec) {
  static const auto& usual = *new Value(FullTolerations(Value()));
  const Value& own = spec["tolerations"];
  const Value tolerations = own.empty() ? usual : FullTolerations(own);
  return tolerations.empty() ? spec : spec.With("tolerations", tolerations);
}

// What defaulting and admission gave to the new pod need not be repeated. Neither need a field that the client does not
// know.
Value PrepareUpdate(const HookContext& context, const Value& object, const Value& old) {
  Value spec = object["spec"];
  if (spec == old["spec"] || !spec.is_object()) return object;
  for (std::string_view field : {"resources", "priority", "preemptionPolicy"}) {
    if (!spec.Has(field) && old["spec"].Has(field)) spec = spec.With(field, old["spec"][field]);
  }
  if (spec["overhead"].empty()) spec = spec.Without("overhead");
  if (spec["tolerations"] != old["spec"]["tolerations"]) spec = WithTolerations(spec);
  const bool same_containers =
      spec["containers"] == old["spec"]["containers"] && spec["initContainers"] == old["spec"]["initContainers"];
  if (!same_containers) spec = WithRequestsFromLimits(spec);
  if (spec["resources"] != old["spec"]["resources"] && context.release < kFirstToCompletePodResources)
    spec = WithPodLevelDefaults(spec, context.release);
  return object.With("spec", spec);
}

// What all volumes with a token hold: that, ca.crt and namespace.
Value TokenSources() {
  const Value token = api::Obj({{"serviceAccountToken", api::Obj({{"expirationSeconds", 3607}, {"path", "token"}})}});
  const Value ca =
      api::Obj({{"configMap", api::Obj({{"name", "kube-root-ca.crt"},
                                        {"items", api::Arr({api::Obj({{"key", "ca.crt"}, {"path", "ca.crt"}})})}})}});
  const Value ns_file = api::Obj(
      {{"path", "namespace"}, {"fieldRef", api::Obj({{"apiVersion", "v1"}, {"fieldPath", "metadata.namespace"}})}});
  const Value ns = api::Obj({{"downwardAPI", api::Obj({{"items", api::Arr({ns_file})}})}});
  return api::Obj({{"defaultMode", 420}, {"sources", api::Arr({token, ca, ns})}});
}

Value TokenVolume(const std::string& name) {
  static const auto& sources = *new Value(TokenSources());
  return api::Obj({{"name", name}, {"projected", sources}});
}

// A pod already has a token volume if it is a copy of another pod, or if it is admitted again after a webhook.
std::string TokenVolumeNameOf(const Value& spec) {
  for (const Value& volume : spec["volumes"].items()) {
    if (volume["name"].AsString().starts_with(kTokenVolumePrefix)) return volume["name"].str();
  }
  return "";
}

Value WithTokenMounted(const HookContext& context, const Value& spec) {
  const auto lacks = [](const Value& container) {
    const auto mounts = container["volumeMounts"].items();
    return std::none_of(mounts.begin(), mounts.end(),
                        [](const Value& mount) { return mount["mountPath"].AsString() == kTokenPath; });
  };
  const std::string existing = TokenVolumeNameOf(spec);
  const std::string name = existing.empty() ? kTokenVolumePrefix + context.random->NameSuffix(5) : existing;
  const Value mount = api::Obj({{"name", name}, {"readOnly", true}, {"mountPath", kTokenPath}});
  Value out = spec;
  bool used = false;
  for (std::string_view list : {"initContainers", "containers"}) {
    for (size_t i = 0; i < spec[list].size(); ++i) {
      const Value& container = spec[list][i];
      if (!lacks(container)) continue;
      used = true;
      out = out.With(list,
                     out[list].WithItem(i, container.With("volumeMounts", container["volumeMounts"].Append(mount))));
    }
  }
  return used && existing.empty() ? out.With("volumes", out["volumes"].Append(TokenVolume(name))) : out;
}

const api::Kind& ServiceAccountKind() {
  static const api::Kind& kind = api::BuiltinKind("", "v1", "ServiceAccount");
  return kind;
}

std::vector<ObjectKey> References(const Value& object) {
  const Value& spec = object["spec"];
  std::vector<ObjectKey> keys;
  if (const Value& account = spec["serviceAccountName"]; !account.empty()) {
    keys.push_back({&ServiceAccountKind(), object["metadata"]["namespace"].str(), account.str()});
  }
  if (const Value& runtime = spec["runtimeClassName"]; !runtime.empty()) keys.push_back(RuntimeClassKey(runtime));
  return keys;
}

// Kubernetes admits a pod before it generates the name, so its refusals have the prefix, and those of one owner are
// equal.
std::string_view NameAtAdmission(const Value& object) {
  constexpr size_t kSuffix = 5;
  const std::string_view name = object["metadata"]["name"].AsString();
  const std::string_view prefix = object["metadata"]["generateName"].AsString();
  const bool generated = !prefix.empty() && name.starts_with(prefix) && name.size() == prefix.size() + kSuffix;
  return generated ? prefix : name;
}

bool AdmitsAccounts(const HookContext& context) {
  return context.admission == nullptr || context.admission->Runs("ServiceAccount");
}

bool EnforcesMountableSecrets(const Value& account) {
  constexpr std::string_view kTrue[] = {"1", "t", "T", "true", "True", "TRUE"};
  const Value& annotation = account["metadata"]["annotations"]["kubernetes.io/enforce-mountable-secrets"];
  return std::ranges::count(kTrue, annotation.AsString()) > 0;
}

// Checks the Secrets that `spec`, which may be a part of the pod's spec, refers to. Projected volumes are exempt.
// Source: kubernetes plugin/pkg/admission/serviceaccount.
ApiStatus CheckMountableSecrets(const Value& account, const Value& pod, const Value& spec) {
  if (!EnforcesMountableSecrets(account)) return {};
  std::vector<std::string> unlisted;
  const auto check = [&](std::string_view list, const Value& name) {
    const auto matches = [&](const Value& reference) { return reference["name"] == name; };
    if (!name.is_null() && std::ranges::none_of(account[list].items(), matches)) unlisted.push_back(name.str());
  };
  for (const Value& volume : spec["volumes"].items()) check("secrets", volume["secret"]["secretName"]);
  for (std::string_view list : {"initContainers", "containers", "ephemeralContainers"}) {
    for (const Value& container : spec[list].items()) {
      for (const Value& each : container["env"].items()) check("secrets", each["valueFrom"]["secretKeyRef"]["name"]);
      for (const Value& each : container["envFrom"].items()) check("secrets", each["secretRef"]["name"]);
    }
  }
  for (const Value& secret : spec["imagePullSecrets"].items()) check("imagePullSecrets", secret["name"]);
  if (unlisted.empty()) return {};
  return ApiStatus::Forbidden("", "pods", NameAtAdmission(pod),
                              "service account " + account["metadata"]["name"].str() +
                                  " does not reference the secret " + Quote(unlisted.front()));
}

ApiStatus AdmitEphemeralContainers(const HookContext& context, const Value& pod) {
  if (!AdmitsAccounts(context)) return {};
  const Value& spec = pod["spec"];
  const Value account =
      context.Find({&ServiceAccountKind(), pod["metadata"]["namespace"].str(), spec["serviceAccountName"].str()});
  return CheckMountableSecrets(account, pod, api::Obj({{"ephemeralContainers", spec["ephemeralContainers"]}}));
}

ApiResult<Value> WithServiceAccount(const HookContext& context, const Value& object) {
  const Value& meta = object["metadata"];
  Value spec = object["spec"];
  const std::string name = spec["serviceAccountName"].empty() ? "default" : spec["serviceAccountName"].str();
  spec = spec.With("serviceAccountName", name).With("serviceAccount", name);
  const Value account = context.Find({&ServiceAccountKind(), meta["namespace"].str(), name});
  // The default account is made by a controller; a namespace that is younger than it can have pods.
  if (account.is_null() && name != "default") {
    return ApiStatus::Forbidden("", "pods", NameAtAdmission(object),
                                "error looking up service account " + meta["namespace"].str() + "/" + name +
                                    ": serviceaccount \"" + name + "\" not found");
  }
  if (ApiStatus status = CheckMountableSecrets(account, object, spec); !status.ok()) return status;
  const Value& pod_says = spec["automountServiceAccountToken"];
  const bool mount = pod_says.is_bool() ? pod_says.AsBool() : account["automountServiceAccountToken"].AsBool(true);
  if (mount) spec = WithTokenMounted(context, spec);
  if (spec["imagePullSecrets"].empty() && !account["imagePullSecrets"].empty()) {
    spec = spec.With("imagePullSecrets", account["imagePullSecrets"]);
  }
  return spec;
}

ApiResult<Value> AdmitCreate(const HookContext& context, const Value& object) {
  if (!object["spec"]["ephemeralContainers"].empty()) {
    return ApiStatus::Invalid("", "Pod", object["metadata"]["name"].AsString(),
                              {api::ForbiddenCause("spec.ephemeralContainers", "cannot be set on create")});
  }
  // A kubelet's static pod runs whatever is written here.
  const bool mirrors = object["metadata"]["annotations"].Has("kubernetes.io/config.mirror");
  const bool has_account = !mirrors && AdmitsAccounts(context);
  ApiResult<Value> spec = has_account ? WithServiceAccount(context, object) : ApiResult<Value>(object["spec"]);
  if (spec.ok()) spec = WithPriority(context, NameAtAdmission(object), *spec);
  if (spec.ok()) spec = WithRuntimeClass(context, NameAtAdmission(object), WithTolerations(*spec));
  if (!spec.ok()) return spec;
  const LimitRanges ranges = LimitRangesIn(context, object);
  const bool labels = context.release >= kFirstToLabelTopology;
  const Value placed = labels ? WithTopologyOf(*context.storage, object["spec"]["nodeName"], object) : object;
  Value sized = WithRequestsFromLimits(*spec);
  const bool defaults_last = context.release >= kFirstToCompletePodResources;
  if (!defaults_last) sized = WithPodLevelDefaults(sized, context.release);
  Value full = WithLimitDefaults(ranges, placed.With("spec", sized));
  if (ApiStatus status = CheckLimits(ranges, "pods", full); !status.ok()) return status;
  if (defaults_last && sized.Has("resources"))
    full = full.With("spec", WithPodLevelDefaults(full["spec"], context.release));
  return full.With({"status", "qosClass"}, api::QosClassOf(full["spec"]));
}

// The first node that an update sets is a binding, with its checks.
ApiResult<Value> AdmitUpdate(const HookContext& context, const Value& object, const Value& old) {
  const Value& node = object["spec"]["nodeName"];
  if (!old["spec"]["nodeName"].empty() || node.empty()) return object;
  if (WithField(object["spec"], old["spec"], "nodeName") != old["spec"]) return object;
  const Value binding = api::Obj({{"target", api::Obj({{"kind", "Node"}, {"name", node}})}});
  ApiResult<Value> bound = BindPod(old, binding, context.now);
  if (!bound.ok()) return bound;
  return object.With("spec", (*bound)["spec"]).With("status", (*bound)["status"]);
}

// What a template may say and a pod may not.
void CheckPodOnly(const Checked& spec) {
  for (const char* list : {"containers", "initContainers"}) {
    for (const Checked& container : spec[list]) {
      const std::string_view image = container["image"].text();
      if (!image.empty() && Trim(image) != image) {
        container["image"].Invalid("must not have leading or trailing whitespace");
      }
    }
  }
  if (!spec["nodeName"].empty() && !spec["schedulingGates"].empty()) {
    spec["nodeName"].Forbidden("cannot be set until all schedulingGates have been cleared");
  }
  for (const Checked& volume : spec["volumes"]) {
    if (!spec["serviceAccountName"].empty()) continue;
    for (const Checked& source : volume["projected"]["sources"]) {
      if (!source["serviceAccountToken"].is_set()) continue;
      source["serviceAccountToken"].Forbidden("must not be specified when serviceAccountName is not set");
    }
  }
}

FieldCauses Validate(const Value& object) {
  const Value& metadata = object["metadata"];
  FieldCauses causes = CheckPodSpec(object["spec"], "spec", metadata["name"].AsString());
  const Checked spec(object["spec"], "spec", causes);
  const Checked annotations(metadata["annotations"], "metadata.annotations", causes);
  CheckPodAnnotations(annotations, spec);
  CheckPodOnly(spec);
  return causes;
}

// Upstream's podStrategy.CheckGracefulDelete.
int64_t GraceSeconds(const Value& object, std::optional<int64_t> requested) {
  const std::string_view phase = object["status"]["phase"].AsString();
  if (object["spec"]["nodeName"].empty() || phase == "Failed" || phase == "Succeeded") return 0;
  const int64_t seconds = requested ? *requested : object["spec"]["terminationGracePeriodSeconds"].AsInt(30);
  return seconds < 0 ? 1 : seconds;
}

}  // namespace

KindHooks PodHooks() {
  return {.defaults = Defaults,
          .prepare_create = PrepareCreate,
          .prepare_update = PrepareUpdate,
          .prepare_status = PrepareStatus,
          .references = References,
          .admit_create = AdmitCreate,
          .admit_update = AdmitUpdate,
          .validate = Validate,
          .validate_update = CheckPodUpdate,
          .validate_status = CheckPodStatusUpdate,
          .warn = WarnOfPod,
          .parts = {{.subresource = "ephemeralcontainers",
                     .take = WithEphemeralContainersOf,
                     .admit = AdmitEphemeralContainers,
                     .validate = CheckEphemeralContainers},
                    {.subresource = "resize",
                     .take = WithResourcesOf,
                     .prepare = PrepareResize,
                     .admit = AdmitResize,
                     .validate = CheckResize}},
          .grace_seconds = GraceSeconds,
          .validate_ignores_status = true,
          .returns_deleted = true};
}

}  // namespace kp::apiserver
