// Source: kubernetes pkg/apis/certificates/validation, ValidateClusterTrustBundle; plugin/pkg/admission/certificates.
#include "reference/apiserver/kinds/certificates/signer_name.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"
#include "reference/wire/signing_request.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxBytes = 1024 * 1024;

ApiResult<Value> AdmitCreate(const HookContext& context, const Value& object) {
  const std::string signer = object["spec"]["signerName"].str();
  if (signer.empty() || MayActForSigner(context, "attest", signer)) return object;
  return ApiStatus::Forbidden("certificates.k8s.io", "clustertrustbundles", object["metadata"]["name"].AsString(),
                              "user not permitted to attest for signerName " + Quote(signer));
}

// Finalizers and owners are free to all that may write.
ApiResult<Value> AdmitUpdate(const HookContext& context, const Value& object, const Value& old) {
  const Value& now = object["metadata"];
  const Value& before = old["metadata"];
  const bool same =
      object["spec"] == old["spec"] && now["labels"] == before["labels"] && now["annotations"] == before["annotations"];
  return same ? ApiResult<Value>(object) : AdmitCreate(context, object);
}

std::string PrefixOf(std::string_view signer) {
  std::string prefix(signer);
  for (char& c : prefix) c = c == '/' ? ':' : c;
  return prefix + ":";
}

api::NameErrors CheckName(std::string_view name, const std::string& signer) {
  if (signer.empty()) {
    if (name.find(':') == std::string_view::npos) return api::CheckDns1123Subdomain(name);
    return {"ClusterTrustBundle without signer name must not have \":\" in its name"};
  }
  const std::string prefix = PrefixOf(signer);
  if (name.starts_with(prefix)) return api::CheckDns1123Subdomain(name.substr(prefix.size()));
  return {"ClusterTrustBundle for signerName " + signer + " must be named with prefix " + prefix};
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked name = Checked(object["metadata"], "metadata", causes)["name"];
  name.Invalid(CheckName(name.text(), spec["signerName"].value().str()));
  if (!spec["signerName"].empty()) CheckSignerName(spec["signerName"]);
  const Checked bundle = spec["trustBundle"];
  if (bundle.text().size() > kMaxBytes) {
    bundle.TooLong(kMaxBytes);
  } else if (!bundle.empty()) {
    const Value hidden("<value omitted>");
    bundle.Holding(hidden).Invalid(wire::ProblemsOfRoots(bundle.text()));
  }
  return causes;
}

}  // namespace

KindHooks ClusterTrustBundleHooks() {
  return {.admit_create = AdmitCreate,
          .admit_update = AdmitUpdate,
          .check_name = api::CheckPathSegment,
          .validate = Validate};
}

}  // namespace kp::apiserver
