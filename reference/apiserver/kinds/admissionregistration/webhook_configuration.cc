// Source: kubernetes pkg/apis/admissionregistration/validation, validateValidatingWebhookConfiguration.
#include "reference/apiserver/admission/policy_program.h"
#include "reference/apiserver/kinds/admissionregistration/admission_rules.h"
#include "reference/apiserver/kinds/admissionregistration/webhook_rules.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxSeconds = 30;

void CheckExpressions(const Checked& conditions) {
  for (const Checked& condition : conditions) {
    const Checked expression = condition["expression"];
    if (Trim(expression.text()).empty()) continue;
    PolicyProgram::Compile(api::Obj({{"matchConditions", api::Arr({condition.value()})}}),
                           [&expression](const std::string&, const std::string& why) { expression.Invalid(why); });
  }
}

void CheckName(const Checked& name) {
  if (name.empty()) return;
  const api::NameErrors errors = api::CheckDns1123Subdomain(name.text());
  if (!errors.empty()) return name.Invalid(Join(errors, ","));
  if (Split(name.text(), '.').size() < 3) {
    name.Invalid("should be a domain with at least three segments separated by dots");
  }
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  for (const Checked& hook : Checked(object["webhooks"], "webhooks", causes)) {
    CheckName(hook["name"]);
    for (const Checked& rule : hook["rules"]) CheckAdmissionRule(rule);
    CheckOneOf(hook["failurePolicy"], {"Fail", "Ignore"});
    CheckOneOf(hook["matchPolicy"], {"Equivalent", "Exact"});
    CheckOneOf(hook["sideEffects"], {"None", "NoneOnDryRun"});
    CheckOneOf(hook["reinvocationPolicy"], {"IfNeeded", "Never"});
    const Checked seconds = hook["timeoutSeconds"];
    if (seconds.is_set() && (seconds.number() < 1 || seconds.number() > kMaxSeconds)) {
      seconds.Invalid("the timeout value must be between 1 and 30 seconds");
    }
    CheckWebhookServer(hook["clientConfig"]);
    CheckMatchConditions(hook["matchConditions"]);
    CheckExpressions(hook["matchConditions"]);
    CheckReviewVersions(hook["admissionReviewVersions"]);
  }
  return causes;
}

}  // namespace

KindHooks WebhookConfigurationHooks() { return {.validate = Validate, .version_required = true}; }

}  // namespace kp::apiserver
