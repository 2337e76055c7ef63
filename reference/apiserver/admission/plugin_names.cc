// Source: kubernetes v1.37.0 pkg/kubeapiserver/options/plugins.go, AllOrderedPlugins.
#include "reference/apiserver/admission/plugin_names.h"

#include <algorithm>
#include <string_view>

#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

// What these do is done whether they are named or not.
constexpr std::string_view kBuiltInPlugins =
    "AlwaysAdmit CertificateApproval CertificateSigning CertificateSubjectRestriction ClusterTrustBundleAttest "
    "DefaultStorageClass DefaultTolerationSeconds LimitRanger MutatingAdmissionPolicy "
    "MutatingAdmissionWebhook NamespaceExists NamespaceLifecycle NodeRestriction PersistentVolumeClaimResize "
    "PodResizeValidator PodSecurity PodTopologyLabels Priority ResourceQuota RuntimeClass ServiceAccount "
    "StorageObjectInUseProtection TaintNodesByCondition ValidatingAdmissionPolicy ValidatingAdmissionWebhook";

// The last two are of releases before 1.31.
constexpr std::string_view kOtherPlugins =
    "AlwaysDeny AlwaysPullImages DefaultIngressClass DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration "
    "ImagePolicyWebhook "
    "LimitPodHardAntiAffinityTopology NamespaceAutoProvision NodeDeclaredFeatureValidator "
    "OwnerReferencesPermissionEnforcement PodGroupProtection PodNodeSelector PodTolerationRestriction "
    "PersistentVolumeLabel SecurityContextDeny";

bool Names(std::string_view plugins, std::string_view name) {
  return std::ranges::count(Split(plugins, ' '), name) > 0;
}

}  // namespace

Result<std::vector<std::string>> MissingPlugins(const std::vector<std::string>& enabled) {
  std::vector<std::string> missing;
  for (const std::string& name : enabled) {
    if (name.empty() || Names(kBuiltInPlugins, name)) continue;
    if (!Names(kOtherPlugins, name)) return Status(Code::kInvalidArgument, "plugin " + Quote(name) + " is unknown");
    missing.push_back(name);
  }
  return missing;
}

}  // namespace kp::apiserver
