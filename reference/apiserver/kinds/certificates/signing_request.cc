// CertificateSigningRequests. Their writers say what they want; others approve and sign it.
// Source: kubernetes pkg/apis/certificates/validation; pkg/registry/certificates/certificates/strategy.go;
// plugin/pkg/admission/certificates.
#include "reference/wire/signing_request.h"

#include <algorithm>
#include <set>

#include "reference/api/object_rules.h"
#include "reference/apiserver/kinds/certificates/signer_name.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::Value;

namespace {

constexpr std::string_view kGroup = "certificates.k8s.io";
constexpr std::string_view kPlural = "certificatesigningrequests";
constexpr std::string_view kClientSigner = "kubernetes.io/kube-apiserver-client";
constexpr int64_t kMinSeconds = 600;

Value TextsOf(const std::vector<std::string>& texts) {
  Value list;
  for (const std::string& text : texts) list = list.Append(text);
  return list;
}

// A request is its writer's.
Value WithUser(const HookContext& context, const Value& object) {
  Value spec = object["spec"].Without("username").Without("uid").Without("groups").Without("extra");
  if (const User* user = context.user) {
    spec = spec.With("username", user->name);
    if (!user->uid.empty()) spec = spec.With("uid", user->uid);
    if (!user->groups.empty()) spec = spec.With("groups", TextsOf(user->groups));
    for (const auto& [key, values] : user->extra) spec = spec.With({"extra", key}, TextsOf(values));
  }
  return object.With("spec", spec);
}

Value KeepSpec(const HookContext&, const Value& object, const Value& old) { return object.With("spec", old["spec"]); }

ApiStatus Forbidden(const Value& object, const std::string& why) {
  return ApiStatus::Forbidden(kGroup, kPlural, object["metadata"]["name"].AsString(), why);
}

// Whoever holds such a certificate could not be stopped by any rule.
ApiResult<Value> RefuseMasters(const HookContext&, const Value& object) {
  const Value& spec = object["spec"];
  if (spec["signerName"].AsString() != kClientSigner) return object;
  const std::string pem = Base64Decode(spec["request"].AsString()).value_or("");
  const std::vector<std::string> groups = wire::OrganizationsOf(pem);
  if (std::ranges::find(groups, kMastersGroup) == groups.end()) return object;
  return Forbidden(object, "use of " + std::string(kClientSigner) + " signer with system:masters group is not allowed");
}

ApiStatus AdmitApproval(const HookContext& context, const Value& object) {
  const std::string signer = object["spec"]["signerName"].str();
  if (MayActForSigner(context, "approve", signer)) return {};
  return Forbidden(object, "user not permitted to approve requests with signerName " + Quote(signer));
}

ApiStatus AdmitSigning(const HookContext& context, const Value& object, const Value& old) {
  const Value& now = object["status"];
  const Value& before = old["status"];
  if (now["certificate"] == before["certificate"] && now["conditions"] == before["conditions"]) return {};
  const std::string signer = old["spec"]["signerName"].str();
  if (MayActForSigner(context, "sign", signer)) return {};
  return Forbidden(object, "user not permitted to sign requests with signerName " + Quote(signer));
}

Value ConditionsOf(const Value& object, std::string_view type) {
  Value found;
  for (const Value& condition : object["status"]["conditions"].items()) {
    if (condition["type"].AsString() == type) found = found.Append(condition);
  }
  return found;
}

// A decision that stands keeps the time when it was made.
Value TransitionOf(const Value& condition, const Value& old, const Value& now) {
  for (const Value& held : old["status"]["conditions"].items()) {
    const bool same = held["type"] == condition["type"] && held["status"] == condition["status"];
    if (same && !held["lastTransitionTime"].empty()) return held["lastTransitionTime"];
  }
  return now;
}

// Who signs cannot change what others have decided: it stays, as long as there are as many decisions as before.
Value WithDecisionsOf(const Value& old, Value object) {
  for (const char* type : {"Approved", "Denied"}) {
    const Value before = ConditionsOf(old, type);
    if (ConditionsOf(object, type).size() != before.size()) continue;
    size_t next = 0;
    const Value conditions = object["status"]["conditions"];
    for (size_t i = 0; i < conditions.size(); ++i) {
      if (conditions[i]["type"].AsString() != type) continue;
      const Value& now = object["status"]["conditions"];
      object = object.With({"status", "conditions"}, now.WithItem(i, before[next++]));
    }
  }
  return object;
}

Value WithTimes(const HookContext& context, const Value& object, const Value& old) {
  const Value now(FormatRfc3339(context.now));
  Value conditions = object["status"]["conditions"];
  for (size_t i = 0; i < conditions.size(); ++i) {
    Value condition = conditions[i];
    if (condition["lastUpdateTime"].empty()) condition = condition.With("lastUpdateTime", now);
    if (condition["lastTransitionTime"].empty()) {
      condition = condition.With("lastTransitionTime", TransitionOf(condition, old, now));
    }
    conditions = conditions.WithItem(i, condition);
  }
  return conditions.is_null() ? object : object.With({"status", "conditions"}, conditions);
}

Value PrepareStatus(const HookContext& context, const Value& object, const Value& old) {
  return WithTimes(context, WithDecisionsOf(old, object), old);
}

// Labels and annotations may come with a decision, as with a status.
Value WithConditionsOf(const Value& old, const Value& sent) {
  const Value& conditions = sent["status"]["conditions"];
  Value status = old["status"].is_null() ? Value::EmptyObject() : old["status"];
  status = conditions.empty() ? status.Without("conditions") : status.With("conditions", conditions);
  const api::Kind& kind = api::BuiltinKind(kGroup, "v1", "CertificateSigningRequest");
  return api::TakeStatus(kind, sent.With("status", status), old);
}

void CheckUsages(const Checked& usages) {
  static const auto* known = new std::vector<std::string>{"any",
                                                          "cert sign",
                                                          "client auth",
                                                          "code signing",
                                                          "content commitment",
                                                          "crl sign",
                                                          "data encipherment",
                                                          "decipher only",
                                                          "digital signature",
                                                          "email protection",
                                                          "encipher only",
                                                          "ipsec end system",
                                                          "ipsec tunnel",
                                                          "ipsec user",
                                                          "key agreement",
                                                          "key encipherment",
                                                          "microsoft sgc",
                                                          "netscape sgc",
                                                          "ocsp signing",
                                                          "s/mime",
                                                          "server auth",
                                                          "signing",
                                                          "timestamping"};
  if (usages.empty()) usages.Required();
  std::set<std::string_view> seen;
  for (const Checked& usage : usages) {
    if (std::ranges::find(*known, usage.text()) == known->end()) usage.NotSupported(*known);
    if (!seen.insert(usage.text()).second) usage.Duplicate();
  }
}

void CheckSpec(const Checked& spec) {
  const Checked request = spec["request"];
  const Status readable = wire::CheckSigningRequest(Base64Decode(request.text()).value_or(""));
  if (!request.empty() && !readable.ok()) request.InvalidAsWhole(readable.message());
  CheckUsages(spec["usages"]);
  const Checked signer = spec["signerName"];
  if (signer.text() == "kubernetes.io/legacy-unknown") {
    signer.Invalid("the legacy signerName is not allowed via this API version");
  } else if (!signer.empty()) {
    CheckSignerName(signer);
  }
  const Checked seconds = spec["expirationSeconds"];
  if (seconds.is_set() && seconds.number() < kMinSeconds) {
    seconds.Invalid("may not specify a duration less than 600 seconds (10 minutes)");
  }
}

bool IsDecision(std::string_view type) { return type == "Approved" || type == "Denied" || type == "Failed"; }

void CheckConditions(const Checked& conditions) {
  std::set<std::string_view> seen;
  for (const Checked& condition : conditions) {
    const Checked type = condition["type"];
    const Checked status = condition["status"];
    const bool known = status.text() == "True" || status.text() == "False" || status.text() == "Unknown";
    if (IsDecision(type.text()) && status.text() != "True" && !status.empty()) {
      status.NotSupported({"True"});
    } else if (!known && !status.empty()) {
      status.NotSupported({"False", "True", "Unknown"});
    }
    const std::string_view opposite = type.text() == "Approved" ? "Denied" : "Approved";
    if ((type.text() == "Approved" || type.text() == "Denied") && seen.count(opposite) != 0) {
      conditions.Holding(Value(R"({conditions[{"type": "Approved"}], conditions[{"type": "Denied"}]})"))
          .Invalid(
              R"(must specify at most one of: `conditions[{"type": "Approved"}]`, `conditions[{"type": "Denied"}]`)");
    }
    seen.insert(type.text());
  }
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  CheckSpec(Checked(object["spec"], "spec", causes));
  CheckConditions(Checked(object["status"], "status", causes)["conditions"]);
  return causes;
}

// What was decided stays decided.
void CheckKept(const Checked& conditions, const Value& object, const Value& old) {
  for (const char* type : {"Approved", "Denied", "Failed"}) {
    if (ConditionsOf(object, type).size() >= ConditionsOf(old, type).size()) continue;
    conditions.Forbidden("updates may not remove a condition of type " + Quote(type));
  }
}

FieldCauses ValidateApproval(const Value& object, const Value& old) {
  FieldCauses causes;
  CheckKept(Checked(object["status"], "status", causes)["conditions"], object, old);
  return causes;
}

void CheckCertificate(const Checked& certificate, const Value& old) {
  if (certificate.value() == old) return;
  if (!old.empty()) certificate.Forbidden("updates may not modify existing certificate content");
  const Status readable = wire::CheckCertificates(Base64Decode(certificate.text()).value_or(""));
  if (!certificate.empty() && !readable.ok()) {
    const Value hidden("<certificate data>");
    certificate.Holding(hidden).Invalid(readable.message());
  }
}

FieldCauses ValidateSigning(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked status(object["status"], "status", causes);
  CheckKept(status["conditions"], object, old);
  for (const char* type : {"Approved", "Denied"}) {
    const Value now = ConditionsOf(object, type);
    const Value before = ConditionsOf(old, type);
    if (now.size() < before.size() || now == before) continue;
    const std::string change = now.size() > before.size() ? "add" : "modify";
    status["conditions"].Forbidden("updates may not " + change + " a condition of type " + Quote(type));
  }
  CheckCertificate(status["certificate"], old["status"]["certificate"]);
  return causes;
}

}  // namespace

KindHooks CertificateSigningRequestHooks() {
  return {.prepare_create = WithUser,
          .prepare_update = KeepSpec,
          .prepare_status = PrepareStatus,
          .admit_create = RefuseMasters,
          .admit_status = AdmitSigning,
          .check_name = api::CheckPathSegment,
          .validate = Validate,
          .validate_status = ValidateSigning,
          .parts = {{.subresource = "approval",
                     .take = WithConditionsOf,
                     .prepare = WithTimes,
                     .admit = AdmitApproval,
                     .validate = ValidateApproval}}};
}

}  // namespace kp::apiserver
