// text of: the API server
#include "conformance/guest/refusal.h"

#include <algorithm>

#include "conformance/cases.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

// Sources: ToStatusErr of admission/plugin/webhook/errors, Validate of admission/plugin/policy/validating/dispatcher.go
// in k8s.io/apiserver, and Admission.Validate of k8s.io/pod-security-admission.
constexpr std::string_view kPolicies[] = {"admission webhook \"", "ValidatingAdmissionPolicy '",
                                          "violates PodSecurity"};

struct Plugin {
  std::string_view name;
  std::string_view words;  // with which its refusal begins
  bool follows_validation = false;
};

// Admission plugins that refuse nothing unless an administrator enables or configures them. Sources:
// plugin/pkg/admission of Kubernetes, and for the last two the API server of OpenShift.
constexpr Plugin kPlugins[] = {
    {"DenyServiceExternalIPs", "Use of external IPs is denied by admission control", true},
    {"ImagePolicyWebhook", "image policy webhook backend denied"},
    {"ImagePolicyWebhook", "one or more images rejected by webhook backend"},
    {"LimitPodHardAntiAffinityTopology", "affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey", true},
    {"PodNodeSelector", "pod node label selector conflicts with its namespace"},
    {"PodNodeSelector", "pod node label selector labels conflict with its namespace"},
    {"PodTolerationRestriction", "pod tolerations (possibly merged with namespace default tolerations) conflict"},
    {"ResourceQuota, with limitedResources", "insufficient quota to "},
    {"ExternalIPRanger", "spec.externalIPs: Forbidden: externalIPs have been disabled"},
    {"SecurityContextConstraint", "unable to validate against any security context constraint"},
};

// The name of the quota follows. Source: CheckRequest, admission/plugin/resourcequota/controller.go of
// k8s.io/apiserver.
constexpr std::string_view kQuotaRefusals[] = {"exceeded quota: ", "failed quota: "};
// These do not name the LimitRange. Source: plugin/pkg/admission/limitranger/admission.go.
constexpr std::string_view kLimitRefusals[] = {" usage per Container is ", " usage per Pod is ",
                                               " usage per PersistentVolumeClaim is ",
                                               " max limit to request ratio per "};

TestEnd EndOf(const reports::Lack& lack) { return {TestEnd::Kind::kInapplicable, lack.message, lack.reason}; }

}  // namespace

bool IsVerdict(const api::ApiStatus& status) {
  return !client::IsUnreachable(status) && status.code() < 500 && status.code() != 429;
}

bool IsPassing(const api::ApiStatus& status) {
  const int code = status.code();
  const auto is_said = [&](std::string_view words) { return status.message().find(words) != std::string::npos; };
  // A new quota refuses what it limits until its controller has counted.
  const bool waits_for_quota = code == 403 && is_said("status unknown for quota: ");
  return client::IsUnreachable(status) || code == 429 || code == 503 || code == 504 || waits_for_quota ||
         (code == 500 && (is_said("failed calling webhook") || is_said("etcdserver: ")));
}

bool IsOfOwnPolicy(const api::ApiStatus& refusal, std::string_view id, const std::string& mark) {
  const std::string policy = PolicyIn(refusal.message());
  // The webhooks of tests have names below example.com.
  const bool has_webhooks = id.starts_with("api/webhook/") || IsCase(id);
  const bool has_levels = id.starts_with("pods/standards/") || id == "properties/admission/pod-security" ||
                          id.starts_with("documented/pod-security");
  return policy.starts_with("ValidatingAdmissionPolicy '" + mark) ||
         (has_webhooks && policy.find(".example.com\" denied the request") != std::string::npos) ||
         (policy.starts_with("violates PodSecurity") && has_levels);
}

std::string PolicyIn(const std::string& message) {
  for (std::string_view words : kPolicies) {
    const size_t at = message.find(words);
    if (at != std::string::npos) return message.substr(at);
  }
  for (const Plugin& plugin : kPlugins) {
    const size_t at = message.find(plugin.words);
    if (at != std::string::npos) return "admission plugin " + std::string(plugin.name) + ": " + message.substr(at);
  }
  return "";
}

bool IsRefusalByKubernetes(std::string_view message) {
  const auto is_said = [&](std::string_view words) { return message.contains(words); };
  return is_said("violates PodSecurity") || std::ranges::any_of(kQuotaRefusals, is_said) ||
         std::ranges::any_of(kLimitRefusals, is_said);
}

bool IsRefusalAfterValidation(std::string_view message) {
  const auto is_said = [&](const Plugin& each) { return each.follows_validation && message.contains(each.words); };
  return IsRefusalByKubernetes(message) || message.contains("ValidatingAdmissionPolicy '") ||
         std::ranges::any_of(kPlugins, is_said);
}

bool ExceedsDefaultLimit(const Creation& creation) {
  for (const char* list : {"containers", "initContainers"}) {
    for (const api::Value& container : creation.sent["spec"][list].items()) {
      const api::Value& resources = container["resources"];
      for (const api::Member& request : resources["requests"].members()) {
        // Source: validateResourceRequirements, pkg/apis/core/validation/validation.go.
        const std::string words = "must be less than or equal to " + std::string(request.key.text()) + " limit";
        if (!resources["limits"].Has(request.key.text()) && creation.refusal.contains(words)) return true;
      }
    }
  }
  return false;
}

bool HasCreated(const std::vector<Creation>& own, const client::Resource& resource, std::string_view name) {
  return std::ranges::any_of(own, [&](const Creation& each) {
    return each.resource == resource && !each.dry_run &&
           (name.empty() || each.sent["metadata"]["name"].AsString() == name);
  });
}

api::Value PodTemplateOf(const Creation& creation) {
  if (creation.dry_run) return {};
  const api::Value& spec = creation.made["spec"];
  const api::Value& found = spec.Has("jobTemplate") ? spec["jobTemplate"]["spec"]["template"] : spec["template"];
  return found["spec"].Has("containers") ? found : api::Value();
}

std::string ForeignLimitIn(const std::string& message, const std::vector<Creation>& own) {
  for (std::string_view words : kQuotaRefusals) {
    const size_t at = message.find(words);
    if (at == std::string::npos) continue;
    const std::string_view rest = std::string_view(message).substr(at + words.size());
    return HasCreated(own, client::kResourceQuotas, rest.substr(0, rest.find_first_of(",:"))) ? "" : message.substr(at);
  }
  const auto is_said = [&](std::string_view words) { return message.find(words) != std::string::npos; };
  if (std::ranges::none_of(kLimitRefusals, is_said) || HasCreated(own, client::kLimitRanges)) return "";
  constexpr std::string_view kForbidden = " is forbidden: ";
  const size_t at = message.find(kForbidden);
  return "a LimitRange: " + (at == std::string::npos ? message : message.substr(at + kForbidden.size()));
}

std::string ForeignPolicyIn(const std::string& message, std::string_view id, const std::string& mark,
                            const std::vector<Creation>& own) {
  if (IsOfOwnPolicy(api::ApiStatus(403, "Forbidden", message), id, mark)) return "";
  const std::string policy = PolicyIn(message);
  return policy.empty() ? ForeignLimitIn(message, own) : policy;
}

std::optional<TestEnd> EndOfGuest(const api::ApiStatus& refusal, bool is_other) {
  using Kind = TestEnd::Kind;
  const std::string& message = refusal.message();
  if (const std::string policy = PolicyIn(message); !policy.empty()) {
    return EndOf(RejectedObjects(policy));
  }
  // Source: UpgradeAwareHandler.ServeHTTP, pkg/util/proxy/upgradeaware.go of k8s.io/apimachinery.
  if (message.find("Upgrade request required") != std::string::npos) {
    return TestEnd{Kind::kInapplicable, "a proxy in front of the API server does not support WebSockets"};
  }
  if (is_other) return std::nullopt;
  // The server took them when the test began.
  if (refusal.code() == 401) {
    return TestEnd{Kind::kInconclusive, "the credentials in the kubeconfig are no longer accepted: " + message};
  }
  // These come with status 422. Source: authz.go in pkg/registry/admissionregistration of Kubernetes.
  for (std::string_view words :
       {"permission on all objects of the referenced paramKind", "permission on the object referenced by paramRef"}) {
    if (message.find(words) == std::string::npos) continue;
    return EndOf(MissingPermission(" may not read the parameters of an admission policy"));
  }
  if (refusal.code() != 403) return std::nullopt;
  for (std::string_view lack : {" cannot ", " is attempting to grant "}) {
    const size_t at = message.find(lack);
    if (at == std::string::npos || Lower(message.substr(0, at)).find("user \"") == std::string::npos) continue;
    return EndOf(MissingPermission(message.substr(at)));
  }
  return std::nullopt;
}

}  // namespace kp::conformance
