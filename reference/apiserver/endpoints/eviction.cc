// Eviction: a deletion that the pod's disruption budget must allow. POST pods/<name>/eviction.
// Source: kubernetes pkg/registry/core/pod/storage/eviction.go.
#include <memory>
#include <vector>

#include "reference/api/policy/disruption.h"
#include "reference/api/policy/disruption_budget.h"
#include "reference/api/views/pod.h"
#include "reference/apiserver/apply/field_managers.h"
#include "reference/apiserver/endpoints/endpoint.h"
#include "reference/apiserver/kinds/core/pod/pod_binding.h"
#include "reference/apiserver/kinds/core/pod/pod_eviction.h"
#include "reference/apiserver/rest/body.h"
#include "reference/apiserver/rest/object_delete.h"
#include "reference/apiserver/rest/part_admission.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::PodView;
using api::Value;

namespace {

const api::Kind& BudgetKind() { return api::BuiltinKind("policy", "v1", "PodDisruptionBudget"); }

class Eviction : public std::enable_shared_from_this<Eviction> {
 public:
  Eviction(Backend& backend, SharedCall call, DeleteOptions options)
      : backend_(backend), call_(std::move(call)), options_(std::move(options)) {}

  void Start() {
    DeleteIf(IgnoresBudgets, [self = shared_from_this()](const Value& pod) { self->AskBudgets(pod); });
  }

 private:
  using Test = std::function<bool(const Value& pod)>;
  using Next = std::function<void(const Value& pod)>;

  // Deletes the pod and answers the call. If `may_go` is not true of the pod by then, `otherwise` runs instead.
  void DeleteIf(const Test& may_go, const Next& otherwise) {
    const auto self = shared_from_this();
    const auto decide = [self, may_go](const Value& pod) -> ApiResult<Decision> {
      if (pod.is_null()) return ApiStatus::NotFound("", "pods", self->call_->info.name);
      return may_go(pod) ? self->Decide(pod) : Decision::Keep(pod);
    };
    backend_.Modify(call_, decide, [self, may_go, otherwise](const ApiResult<Outcome>& outcome) {
      if (!outcome.ok()) return self->call_->Answer(outcome.error());
      const PodView pod(outcome->object);
      if (outcome->deleted || pod.IsBeingDeleted()) return self->call_->Answer(ApiStatus::Success(201));
      if (!may_go(pod.object())) return otherwise(pod.object());
      // It has its condition now, and so another version than the client may have asked for.
      std::string& version = self->options_.preconditions.resource_version;
      if (!version.empty()) version = pod.ResourceVersion();
      self->DeleteIf(may_go, otherwise);
    });
  }

  // The condition that says why the pod goes is written with the mark of deletion. A pod that goes at once, or that has
  // its mark, gets the condition first, for those who watch it.
  ApiResult<Decision> Decide(const Value& pod) {
    const WallTime now = backend_.env.Wall();
    const Value condition = api::DisruptionTarget("EvictionByEvictionAPI", "Eviction API: evicting", now);
    const Value told = WithPodCondition(pod, condition, now);
    const ApiResult<Decision> decision = DecideDelete(backend_.ContextOf(call_), *call_->kind, options_, told);
    if (!decision.ok() || decision->action == Decision::Action::kWrite || options_.dry_run) return decision;
    return api::HasCondition(pod, "DisruptionTarget", "True") ? decision : Decision::Write(told);
  }

  void AskBudgets(const Value& pod) {
    Selection budgets;
    budgets.kind = &BudgetKind();
    budgets.ns = call_->info.ns;
    const auto self = shared_from_this();
    backend_.lister.List(budgets, {}, backend_.alive.Wrap([self, pod](const ApiResult<ListPage>& page) {
      if (!page.ok()) return self->call_->Answer(page.error());
      std::vector<Value> found;
      for (const Value& budget : page->items) {
        if (api::IsSelectedBy(budget, PodView(pod).Labels())) found.push_back(budget);
      }
      if (found.empty()) return self->Delete();
      if (found.size() == 1) return self->AskBudget(found[0], pod);
      self->call_->Answer(
          {500, "",
           "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."});
    }));
  }

  void AskBudget(const Value& budget, const Value& pod) {
    const std::string name = budget["metadata"]["name"].str();
    if (!MayGoUncounted(budget, pod)) return Count(name);
    const auto is_unready = [](const Value& now) { return !PodView(now).IsReady(); };
    DeleteIf(is_unready,
             [self = shared_from_this(), name](const Value&) { self->call_->Answer(StillProcessed(name)); });
  }

  // Takes the eviction off the budget, whose status then names the pod: until the disruption controller sees the pod
  // go, it does not count it as available.
  void Count(const std::string& budget) {
    const auto self = shared_from_this();
    const auto decide = [self](const Value& current) -> ApiResult<Decision> {
      if (current.is_null()) return Decision::Keep(current);  // a budget that was deleted holds nothing back
      const WallTime now = self->backend_.env.Wall();
      const ApiResult<Value> counted = WithEviction(current, self->call_->info.name, now);
      if (!counted.ok()) return counted.error();
      const FieldWriter server{.manager = "kube-apiserver", .subresource = "status", .kind = &BudgetKind(), .now = now};
      return Decision::Write(WithManagers(*counted, TrackUpdate(server, current, *counted, {})));
    };
    backend_.storage.Modify({&BudgetKind(), call_->info.ns, budget}, decide, {.dry_run = call_->dry_run()},
                            backend_.alive.Wrap([self](const ApiResult<Outcome>& outcome) {
                              if (!outcome.ok()) return self->call_->Answer(outcome.error());
                              self->Delete();
                            }));
  }

  void Delete() {
    DeleteIf([](const Value&) { return true; }, nullptr);
  }

  Backend& backend_;
  const SharedCall call_;
  DeleteOptions options_;
};

// The options within the eviction. The request may ask for a dry run, too.
ApiResult<DeleteOptions> OptionsOf(const Call& call, const Value& eviction) {
  Value options = eviction["deleteOptions"].is_null() ? Value::EmptyObject() : eviction["deleteOptions"];
  constexpr std::string_view kBreaking = "ignoreStoreReadErrorWithClusterBreakingPotential";
  if (options[kBreaking].AsBool()) {
    return ApiStatus::Invalid("policy", "Eviction", call.info.name,
                              {api::InvalidCause("deleteOptions." + std::string(kBreaking), true,
                                                 "can not be set for pod eviction, try after removing the option")});
  }
  const Value asked = call.request.HasQuery("dryRun") ? api::Arr({call.request.Query("dryRun")}) : Value();
  if (options["dryRun"].empty() && !asked.empty()) options = options.With("dryRun", asked);
  if (!asked.empty() && options["dryRun"] != asked) {
    std::string content;
    for (const Value& item : options["dryRun"].items()) content += (content.empty() ? "" : " ") + item.str();
    return ApiStatus(
        500, "", "Non-matching dry-run options in request and content: [" + asked[0].str() + "] and [" + content + "]");
  }
  return DeleteOptions::Parse(call.request, options);
}

}  // namespace

void EvictPod(Backend& backend, const SharedCall& call) {
  const ApiResult<Value> eviction = ReadObject(*call, backend.registry, api::BuiltinKind("policy", "v1", "Eviction"));
  if (!eviction.ok()) return call->Answer(eviction.error());
  if ((*eviction)["metadata"]["name"].AsString() != call->info.name) {
    return call->Answer(ApiStatus::BadRequest("name in URL does not match name in Eviction object"));
  }
  const ApiResult<DeleteOptions> options = OptionsOf(*call, *eviction);
  if (!options.ok()) return call->Answer(options.error());
  call->dry_run_by_options = options->dry_run;
  const auto evict = [&backend, call, options = *options](const Value&) {
    std::make_shared<Eviction>(backend, call, options)->Start();
  };
  AdmitPart(backend, call, {"CREATE", {"policy", "v1", "Eviction"}, *eviction}, evict);
}

}  // namespace kp::apiserver
