#include "reference/apiserver/webhooks/webhooks.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "reference/api/custom_schema.h"
#include "reference/apiserver/admission/described.h"
#include "reference/apiserver/admission/policy_run.h"
#include "reference/apiserver/admission/request_match.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

constexpr std::string_view kConfigurationGroup = "admissionregistration.k8s.io";
// Source: RuntimeCELCostBudgetMatchConditions in k8s.io/apiserver/pkg/apis/cel.
constexpr uint64_t kConditionsBudget = 2'500'000;

// Source: ExcludeAdmissionWebhookVirtualResources in k8s.io/apiserver/pkg/features.
bool IsReview(const api::Kind& kind) {
  return kind.gvk.group == "authentication.k8s.io" || kind.gvk.group == "authorization.k8s.io";
}

// Whether all conditions hold. Of those that fail the answer is the failure, unless another one does not hold.
ApiResult<bool> DoHold(const Webhook& webhook, const AdmissionRequest& request, const api::Kind& as) {
  if (webhook.conditions.conditions.empty()) return true;
  // Only versions of a custom kind without a conversion webhook can be converted here.
  const api::CustomMessage* custom = api::CustomMessageOf(request.kind);
  const cel::Variables variables =
      VariablesOf(request, custom != nullptr && custom->versions == nullptr ? as : request.kind);
  uint64_t left = kConditionsBudget;
  std::vector<std::string> errors;
  for (const NamedProgram& condition : webhook.conditions.conditions) {
    const auto [holds, cost] = condition.program.Evaluate(variables, std::min(left, kMostCostOfExpression));
    left -= std::min(cost, left);
    if (holds.IsFalse()) return false;
    if (holds.is_error()) {
      errors.push_back("expression '" + condition.text + "' resulted in error: " + std::string(holds.text()));
    }
  }
  if (errors.empty()) return true;
  if (webhook.ignores_failure()) return false;
  return ApiStatus::Forbidden(request.kind.gvk.group, request.kind.plural, request.Name(),
                              errors.size() == 1 ? errors[0] : "[" + Join(errors, ", ") + "]");
}

}  // namespace

Webhooks::Webhooks(runtime::Env& env, Storage& storage, WebhookClient& client, Equivalents equivalents,
                   const AdmissionSettings& settings)
    : env_(env),
      storage_(storage),
      client_(client),
      equivalents_(std::move(equivalents)),
      random_(env.random().Fork("apiserver/reviews")) {
  mutating_.kind = &api::BuiltinKind(kConfigurationGroup, "v1", "MutatingWebhookConfiguration");
  validating_.kind = &api::BuiltinKind(kConfigurationGroup, "v1", "ValidatingWebhookConfiguration");
  mutating_.is_enabled = settings.Runs("MutatingAdmissionWebhook");
  validating_.is_enabled = settings.Runs("ValidatingAdmissionWebhook");
  for (Configurations* each : {&mutating_, &validating_}) {
    storage.Cache(*each->kind).AddObserver([each](const CacheEvent*) { each->list = nullptr; });
  }
}

const std::shared_ptr<const WebhookList>& Webhooks::ListOf(Configurations& configurations) {
  if (configurations.list != nullptr) return configurations.list;
  auto list = std::make_shared<WebhookList>();
  for (const auto& [name, entry] : storage_.Cache(*configurations.kind).objects()) {
    if (!configurations.is_enabled) break;
    size_t index = 0;
    for (const Value& spec : entry.object["webhooks"].items()) {
      list->push_back(std::make_shared<Webhook>(
          Webhook{.spec = spec,
                  .configuration = name,
                  .id = name + "/" + spec["name"].str() + "/" + std::to_string(index++),
                  .conditions = PolicyProgram::Compile(api::Obj({{"matchConditions", spec["matchConditions"]}}),
                                                       [](const std::string&, const std::string&) {})}));
    }
  }
  configurations.list = std::move(list);
  return configurations.list;
}

bool Webhooks::MayConcern(const api::Kind& kind) {
  if (ListOf(mutating_)->empty() && ListOf(validating_)->empty()) return false;
  return kind.gvk.group != kConfigurationGroup && !IsReview(kind);
}

ApiResult<const api::Kind*> Webhooks::Match(const Webhook& webhook, const AdmissionRequest& request) const {
  const Value& spec = webhook.spec;
  const api::Kind* none = nullptr;
  if (!IsNamespaceSelected(spec["namespaceSelector"], request)) return none;
  if (!IsObjectSelected(spec["objectSelector"], request)) return none;
  const auto has_rule = [&](const api::Kind& as) {
    return std::ranges::any_of(spec["rules"].items(), [&](const Value& rule) { return IsRuleFor(rule, request, as); });
  };
  const api::Kind* as = has_rule(request.kind) ? &request.kind : nullptr;
  if (as == nullptr && spec["matchPolicy"].AsString() == "Equivalent") {
    const std::vector<const api::Kind*> others = equivalents_(request.kind);
    const auto found = std::ranges::find_if(others, [&](const api::Kind* other) { return has_rule(*other); });
    if (found != others.end()) as = *found;
  }
  if (as == nullptr) return none;
  const ApiResult<bool> holds = DoHold(webhook, request, *as);
  if (!holds.ok()) return holds.error();
  return *holds ? as : none;
}

void Webhooks::WriteMetrics(metrics::Page& page) const {
  page.Counter("apiserver_admission_webhook_rejection_count", "Requests that were rejected because of a webhook.");
  for (const auto& [labels, count] : rejections_) page.Add(count, labels);
}

}  // namespace kp::apiserver
