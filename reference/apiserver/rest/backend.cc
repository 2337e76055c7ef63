#include "reference/apiserver/rest/backend.h"

#include <utility>

#include "reference/api/custom_schema.h"
#include "reference/apiserver/custom/write_conversions.h"

namespace kp::apiserver {

namespace {

// Source: requestTimeoutUpperBound in k8s.io/apiserver/pkg/endpoints/handlers.
constexpr Duration kLongestWrite = 34s;

}  // namespace

std::shared_ptr<Reviews> Backend::ReviewsOf(const Call& call) {
  if (!webhooks.MayConcern(*call.kind)) return nullptr;
  return std::make_shared<Reviews>(webhooks, env.Now() + kLongestWrite);
}

StoreOptions Backend::OptionsOf(const SharedCall& call) {
  if (call->reviews == nullptr) call->reviews = ReviewsOf(*call);
  StoreOptions options{.dry_run = call->dry_run()};
  if (call->reviews != nullptr || call->conversions != nullptr) {
    options.wait = [call](runtime::Task again) {
      if (call->conversions != nullptr && call->conversions->WaitFor(again)) return true;
      return call->reviews != nullptr && call->reviews->WaitFor(std::move(again));
    };
  }
  return options;
}

HookContext Backend::ContextOf(const SharedCall& call) {
  return {.now = env.Wall(),
          .user = &call->user,
          .random = &random,
          .storage = &storage,
          .policy = &policy,
          .use_rbac = authorizer.Uses("RBAC"),
          .release = registry.release(),
          .request = &call->info,
          .dry_run = call->dry_run(),
          .warnings = &call->warnings,
          .fetched = &call->fetched,
          .call = call.get(),
          .authorizer = &authorizer,
          .admission = &admission,
          .reviews = call->reviews.get(),
          .audit = call->audit.get()};
}

void Backend::Modify(const SharedCall& call, Decide decide, std::function<void(const api::ApiResult<Outcome>&)> then) {
  const api::CustomMessage* custom = api::CustomMessageOf(*call->kind);
  if (custom != nullptr && custom->siblings.size() > 1) call->conversions = std::make_shared<WriteConversions>();
  storage.Modify(KeyOf(*call), std::move(decide), OptionsOf(call), alive.Wrap(std::move(then)));
}

void Backend::Modify(const SharedCall& call, Decide decide) {
  Modify(call, std::move(decide), [this, call](const api::ApiResult<Outcome>& outcome) { Answer(call, outcome); });
}

void Backend::Answer(const SharedCall& call, const api::ApiResult<Outcome>& outcome) {
  if (!outcome.ok()) return call->Answer(outcome.error());
  call->AnswerObject(outcome->created ? 201 : 200, *call->kind, outcome->object, env.Wall());
}

ObjectKey KeyOf(const Call& call) { return {call.kind, call.kind->namespaced ? call.info.ns : "", call.info.name}; }

}  // namespace kp::apiserver
