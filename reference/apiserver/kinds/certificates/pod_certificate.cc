// PodCertificateRequests. Source: kubernetes pkg/apis/certificates/validation, ValidatePodCertificateRequestCreate,
// ValidatePodCertificateRequestStatusUpdate; pkg/registry/certificates/podcertificaterequest/strategy.go.
#include <algorithm>

#include "reference/apiserver/kinds/certificates/signer_name.h"
#include "reference/apiserver/kinds/domain_path.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"
#include "reference/wire/signing_request.h"

namespace kp::apiserver {

using api::ApiStatus;
using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxUidBytes = 128;
constexpr int64_t kMinSeconds = 3600;
constexpr int64_t kMaxSeconds = 91 * 24 * 3600;
constexpr int64_t kMaxOwnSeconds = 24 * 3600;  // of the signers of Kubernetes
constexpr int64_t kMaxRequestBytes = 10 * 1024;
constexpr int64_t kMaxChainBytes = 100 * 1024;
constexpr Duration kMaxSkew = 5min;
constexpr Duration kRefreshMargin = 10min;

void CheckWho(const Checked& spec) {
  for (const char* field : {"podName", "serviceAccountName", "nodeName"}) {
    if (!spec[field].empty()) spec[field].Invalid(api::CheckDns1123Subdomain(spec[field].text()));
  }
  for (const char* field : {"podUID", "serviceAccountUID", "nodeUID"}) {
    if (spec[field].size() > kMaxUidBytes || spec[field].text().size() > kMaxUidBytes)
      spec[field].TooLong(kMaxUidBytes);
  }
}

void CheckSeconds(const Checked& seconds, std::string_view signer) {
  const std::string_view domain = signer.substr(0, signer.find('/'));
  const bool own = domain == "kubernetes.io" || domain.ends_with(".kubernetes.io");
  const int64_t most = own ? kMaxOwnSeconds : kMaxSeconds;
  if (seconds.number() >= kMinSeconds && seconds.number() <= most) return;
  seconds.Invalid("must be in the range [" + std::to_string(kMinSeconds) + ", " + std::to_string(most) + "]");
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  if (!spec["signerName"].empty()) CheckSignerName(spec["signerName"]);
  CheckWho(spec);
  CheckUserAnnotations(spec["unverifiedUserAnnotations"]);
  CheckSeconds(spec["maxExpirationSeconds"], spec["signerName"].text());
  const Checked request = spec["stubPKCS10Request"];
  const std::string der = Base64Decode(request.text()).value_or("");
  if (der.size() > kMaxRequestBytes) {
    request.TooLong(kMaxRequestBytes);
  } else if (const Status signed_by_key = wire::CheckSignedRequest(der); !request.empty() && !signed_by_key.ok()) {
    request.InvalidAsWhole(signed_by_key.message());
  }
  return causes;
}

// "Issued", "Denied" or "Failed"; "" while nothing is decided.
std::string DecisionOf(const Value& object) {
  const Value& conditions = object["status"]["conditions"];
  return conditions.empty() ? "" : conditions[0]["type"].str();
}

void CheckConditions(const Checked& conditions) {
  const std::vector<std::string> known = {"Denied", "Failed", "Issued"};
  size_t count = 0;
  for (const Checked& condition : conditions) {
    const Checked type = condition["type"];
    if (std::ranges::find(known, type.text()) == known.end()) {
      type.NotSupported(known);
      continue;
    }
    if (++count > 1) type.Invalid("There may be at most one condition with type \"Issued\", \"Denied\", or \"Failed\"");
    if (condition["status"].text() != "True") condition["status"].NotSupported({"True"});
  }
}

WallTime TimeOf(const Checked& time) {
  const Result<WallTime> parsed = ParseRfc3339(time.text());
  return parsed.ok() ? *parsed : WallTime();
}

bool CheckTimesGiven(const Checked& status) {
  constexpr std::string_view kConsistent = "must be present and consistent with the issued certificate";
  if (!status["notBefore"].is_set()) status["notBefore"].Required(kConsistent);
  if (!status["notAfter"].is_set()) status["notAfter"].Required(kConsistent);
  if (!status["beginRefreshAt"].is_set()) {
    status["beginRefreshAt"].Required("must be present and in the range [notbefore+10min, notafter-10min]");
  }
  return status["notBefore"].is_set() && status["notAfter"].is_set() && status["beginRefreshAt"].is_set();
}

void CheckTimes(const Checked& status, const wire::Validity& validity, int64_t max_seconds) {
  const Checked chain = status["certificateChain"];
  const Checked refresh = status["beginRefreshAt"];
  const Duration lifetime = validity.until - validity.from;
  const Value shown(FormatDuration(lifetime));
  if (TimeOf(status["notBefore"]) != validity.from) {
    status["notBefore"].Invalid("must be set to the NotBefore time encoded in the leaf certificate");
  } else if (TimeOf(status["notAfter"]) != validity.until) {
    status["notAfter"].Invalid("must be set to the NotAfter time encoded in the leaf certificate");
  } else if (lifetime < 1h) {
    chain.Holding(shown).Invalid("leaf certificate lifetime must be >= 1 hour");
  } else if (lifetime > std::chrono::seconds(max_seconds)) {
    chain.Holding(shown).Invalid("leaf certificate lifetime must be <= spec.maxExpirationSeconds (" +
                                 std::to_string(max_seconds) + ")");
  } else if (TimeOf(refresh) < validity.from + kRefreshMargin) {
    refresh.Invalid("must be at least 10 minutes after status.notBefore");
  } else if (TimeOf(refresh) > validity.until - kRefreshMargin) {
    refresh.Invalid("must be at least 10 minutes before status.notAfter");
  }
}

void CheckIssued(const Checked& status, const Value& spec) {
  const Checked chain = status["certificateChain"];
  if (chain.text().size() > kMaxChainBytes) return chain.TooLong(kMaxChainBytes);
  const std::string request = Base64Decode(spec["stubPKCS10Request"].AsString()).value_or("");
  const Result<wire::Validity> validity = wire::CheckIssued(chain.text(), request);
  if (!validity.ok()) return chain.Invalid(validity.status().message());
  if (CheckTimesGiven(status)) CheckTimes(status, *validity, spec["maxExpirationSeconds"].AsInt());
}

FieldCauses ValidateStatus(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked status(object["status"], "status", causes);
  CheckConditions(status["conditions"]);
  if (!causes.empty()) return causes;
  const std::string decision = DecisionOf(object);
  const bool same = object["status"] == old["status"];
  if (!DecisionOf(old).empty()) {
    if (!same) status.InvalidAsWhole("immutable after PodCertificateRequest is issued, denied, or failed");
  } else if (decision == "Issued") {
    CheckIssued(status, old["spec"]);
  } else if (decision.empty()) {
    if (!same) {
      status.InvalidAsWhole("status is immutable unless transitioning to \"Issued\", \"Denied\", or \"Failed\"");
    }
  } else if (!object["status"].Without("conditions").empty()) {
    status.InvalidAsWhole(
        "non-condition status fields must be empty when denying or failing the PodCertificateRequest");
  }
  return causes;
}

// Only signers write certificates, and only fresh ones.
ApiStatus AdmitStatus(const HookContext& context, const Value& object, const Value& old) {
  const Value& meta = object["metadata"];
  const std::string signer = old["spec"]["signerName"].str();
  FieldCauses causes;
  if (object["status"]["certificateChain"] == old["status"]["certificateChain"]) return {};
  const Checked begin = Checked(object["status"], "status", causes)["notBefore"];
  const Duration skew = TimeOf(begin) - context.now;
  if (!MayActForSigner(context, "sign", signer)) {
    const std::string user = context.user == nullptr ? "" : context.user->name;
    Checked(old["spec"], "spec", causes)["signerName"].Forbidden(
        "User " + Quote(user) + " is not permitted to \"sign\" for signer " + Quote(signer));
  } else if (begin.is_set() && (skew >= kMaxSkew || skew <= -kMaxSkew)) {
    begin.Invalid("must be set to within 5 minutes of kube-apiserver's current time");
  }
  if (causes.empty()) return {};
  return ApiStatus::Invalid("certificates.k8s.io", "PodCertificateRequest", meta["name"].AsString(), causes);
}

}  // namespace

KindHooks PodCertificateRequestHooks() {
  return {.admit_status = AdmitStatus,
          .validate = Validate,
          .validate_status = ValidateStatus,
          .validate_ignores_status = true,
          .version_required = true};
}

}  // namespace kp::apiserver
