// POST: creates an object. It is read, admitted, validated and stored, in the order of this file.
//
// Server-side apply joins at CreateObject when there is no object that it could change.
#include "reference/apiserver/rest/create.h"

#include <memory>
#include <vector>

#include "reference/api/custom_schema.h"
#include "reference/api/object_rules.h"
#include "reference/api/views/metadata.h"
#include "reference/apiserver/admission/privileged.h"
#include "reference/apiserver/apply/field_managers.h"
#include "reference/apiserver/auth/node_restriction.h"
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"
#include "reference/apiserver/kinds/feature_gates.h"
#include "reference/apiserver/kinds/gated_values.h"
#include "reference/apiserver/rest/body.h"
#include "reference/apiserver/rest/metadata_rules.h"
#include "reference/apiserver/rest/owner_references.h"
#include "reference/apiserver/rest/rest.h"
#include "reference/apiserver/rest/write_steps.h"
#include "reference/apiserver/webhooks/in_turn.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::MetadataView;
using api::Value;

namespace {

// Upstream tries a generated name 8 times.
constexpr int kGenerateAttempts = 8;

// What becomes of one object, once it is read.
class Creation : public std::enable_shared_from_this<Creation> {
 public:
  Creation(Backend& backend, SharedCall call, Value wanted);
  void FetchReferences();

 private:
  void Build();
  void Store(Value object);
  void OnStored(const ApiResult<Outcome>& stored);
  void AnswerTaken(const ApiStatus& taken);

  Backend& backend_;
  const SharedCall call_;
  const Value wanted_;                 // as the client sent it
  const bool generated_;               // the server chooses the name
  std::vector<ObjectKey> references_;  // other objects that admission reads
  ObjectKey key_;
  int attempts_ = 0;
};

}  // namespace

void CreateResource(Backend& backend, const SharedCall& call) {
  ApiResult<Value> object = ReadObject(*call, backend.registry, *call->kind);
  if (object.ok()) object = WithAddress(*call, *object);
  if (!object.ok()) return call->Answer(object.error());
  CreateObject(backend, call, WithEachOwnerOnce(*object, false, call->warnings));
}

void CreateObject(Backend& backend, const SharedCall& call, const Value& wanted) {
  const auto creation = std::make_shared<Creation>(backend, call, wanted);
  WithNamespace(backend, call, [creation] { creation->FetchReferences(); });
}

void WithNamespace(Backend& backend, const SharedCall& call, std::function<void()> then) {
  // The path of a namespace names itself.
  const std::string ns = call->kind->namespaced ? call->info.ns : "";
  if (ns.empty()) return then();
  const auto judge = [call, then = std::move(then)](const Value& found) {
    if (!MetadataView(found).IsBeingDeleted()) return then();
    const std::string name(MetadataView(found).Name());
    call->Answer(
        ApiStatus::Forbidden(call->kind->gvk.group, call->kind->plural, call->info.name,
                             "unable to create new content in namespace " + name + " because it is being terminated")
            .WithCause({"NamespaceTerminating", "metadata.namespace", "namespace " + name + " is being terminated"}));
  };
  static const api::Kind& kind = api::BuiltinKind("", "v1", "Namespace");
  if (const WatchCache::Entry* entry = backend.storage.Cache(kind).Find(ns)) return judge(entry->object);
  // One that was just made may be missing in the cache.
  backend.storage.Get({&kind, "", ns}, backend.alive.Wrap([call, judge](const ApiResult<Value>& found) {
    if (!found.ok()) return call->Answer(found.error());
    judge(*found);
  }));
}

Creation::Creation(Backend& backend, SharedCall call, Value wanted)
    : backend_(backend),
      call_(std::move(call)),
      wanted_(std::move(wanted)),
      generated_(MetadataView(wanted_).Name().empty() && !MetadataView(wanted_).GenerateName().empty()) {
  const KindHooks& hooks = HooksOf(*call_->kind);
  if (hooks.references) references_ = hooks.references(wanted_);
  if (call_->reviews == nullptr) call_->reviews = backend_.ReviewsOf(*call_);
  if (call_->reviews != nullptr && generated_) call_->reviews->HideName();
}

// Admission finds other objects in the caches, or among those that were read here because the caches lack them.
void Creation::FetchReferences() {
  std::erase_if(references_, [this](const ObjectKey& key) {
    return backend_.storage.Cache(*key.kind).Find(key.CacheKey()) != nullptr;
  });
  if (references_.empty()) return Build();
  const ObjectKey next = references_.front();
  references_.erase(references_.begin());
  backend_.storage.Get(next, backend_.alive.Wrap([self = shared_from_this(), next](const ApiResult<Value>& found) {
    if (found.ok()) self->call_->fetched[next.StoreKey()] = *found;
    self->FetchReferences();
  }));
}

void Creation::Build() {
  const ApiResult<Value> built =
      NewObject(backend_, call_, generated_ ? GenerateName(wanted_, backend_.random) : wanted_);
  const bool waits = !built.ok() && call_->reviews != nullptr &&
                     call_->reviews->WaitFor(backend_.alive.Wrap([self = shared_from_this()] { self->Build(); }));
  if (waits) return;
  if (!built.ok()) return call_->Answer(built.error());
  ++attempts_;
  Store(*built);
}

ApiResult<Value> NewObject(Backend& backend, const SharedCall& call, const Value& wanted) {
  const HookContext context = backend.ContextOf(call);
  if (IsApply(*call)) return BuildNew(context, *call->kind, wanted);
  const auto managers = [&](const Value& built) {
    const Value requested = Requested(*call->kind, {}, wanted, built, Value());
    const FieldWriter writer = WriterOf(*call, backend.env.Wall());
    return TrackUpdate(writer, Value(), requested, wanted["metadata"]["managedFields"]);
  };
  return BuildNew(context, *call->kind, wanted, managers);
}

namespace {

// What the server makes of `object` before anybody else is asked.
ApiResult<Value> AdmittedNew(const HookContext& context, const api::Kind& kind, const Value& object) {
  const KindHooks& hooks = HooksOf(kind);
  Value built = StampNew(kind, WithoutGatedValues(kind, object, Value()), *context.random, context.now);
  if (context.admission != nullptr) built = WithoutDisabledFields(kind, context.admission->feature_gates, built, {});
  if (kind.HasStatus() && !hooks.created_with_status) built = api::KeepStatus(kind, built, Value());
  if (hooks.prepare_create) built = hooks.prepare_create(context, built);
  built = WithDefaults(kind, built);
  return hooks.admit_create ? hooks.admit_create(context, built) : built;
}

// A Job gets labels and a selector from its UID and name, and both are chosen again after a mutation.
Value WithoutGeneratedLabels(Value job, const Value& sent) {
  if (job["spec"]["manualSelector"].AsBool()) return job;
  for (const char* key :
       {"batch.kubernetes.io/controller-uid", "controller-uid", "batch.kubernetes.io/job-name", "job-name"}) {
    if (!sent["metadata"]["labels"].Has(key)) job = job.Without({"metadata", "labels", key});
    if (!sent["spec"]["selector"]["matchLabels"].Has(key)) job = job.Without({"spec", "selector", "matchLabels", key});
    if (!sent["spec"]["template"]["metadata"]["labels"].Has(key)) {
      job = job.Without({"spec", "template", "metadata", "labels", key});
    }
  }
  return job;
}

// What policies and webhooks see that may change it: what only the server writes is still missing.
Value WithoutServersPart(const HookContext& context, const api::Kind& kind, const Value& built, const Value& sent) {
  Value meta = built["metadata"];
  for (const char* field : {"uid", "creationTimestamp", "generation"}) meta = meta.Without(field);
  const bool hides_name = context.reviews != nullptr && context.reviews->hides_name();
  Value seen = built.With("metadata", hides_name ? meta.Without("name") : meta);
  if (kind.gvk.group == "batch" && kind.gvk.kind == "Job") seen = WithoutGeneratedLabels(seen, sent);
  return kind.HasStatus() ? api::KeepStatus(kind, seen, sent) : seen;
}

// The defaults of pod-level resources must also cover the containers that a webhook adds.
Value WithoutPodLevelDefaults(const HookContext& context, const api::Kind& kind, const Value& built,
                              const Value& sent) {
  const Value& resources = sent["spec"]["resources"];
  const bool is_pod = kind.gvk.group.empty() && kind.gvk.kind == "Pod";
  if (!is_pod || resources.is_null() || context.release < kFirstToCompletePodResources) return built;
  return built.With({"spec", "resources"}, resources);
}

// `built` after policies and webhooks that change objects, and what the server makes of that.
ApiResult<Value> MutatedNew(const HookContext& context, const api::Kind& kind, const Value& sent, const Value& built) {
  const auto seen = [context, &kind, sent](const Value& object) {
    return WithoutServersPart(context, kind, object, sent);
  };
  const auto readmit = [context, &kind, seen](const Value& object) -> ApiResult<Value> {
    const ApiResult<Value> admitted = AdmittedNew(context, kind, object);
    if (!admitted.ok()) return admitted;
    return seen(WithoutPodLevelDefaults(context, kind, *admitted, object));
  };
  const Value before = seen(WithoutPodLevelDefaults(context, kind, built, sent));
  const ApiResult<Value> mutated = MutateInTurn({context, kind, "CREATE", before, Value(), ""}, readmit);
  if (!mutated.ok()) return mutated;
  if (*mutated == before) return built;
  const Value& name = (*mutated)["metadata"]["name"];
  return AdmittedNew(context, kind,
                     name.empty() ? mutated->With({"metadata", "name"}, built["metadata"]["name"]) : *mutated);
}

}  // namespace

ApiResult<Value> BuildNew(const HookContext& context, const api::Kind& kind, const Value& object,
                          const ManagersOf& managers) {
  if (ApiStatus status = RestrictNodeCreate(context, kind, object); !status.ok()) return status;
  if (const api::CustomMessage* custom = api::CustomMessageOf(kind); custom != nullptr && custom->is_ending) {
    return ApiStatus::Forbidden(kind.gvk.group, kind.plural, MetadataView(object).Name(),
                                "create not allowed while custom resource definition is terminating");
  }
  ApiResult<Value> built = AdmittedNew(context, kind, object);
  if (!built.ok()) return built;
  if (managers) built = WithManagers(*built, managers(*built));
  if (MayMutate(context)) built = MutatedNew(context, kind, object, *built);
  if (!built.ok()) return built;
  api::FieldCauses causes = CheckObject(kind, *built, context.release);
  if (causes.empty()) causes = CheckPrivileged(context, kind, *built);
  if (!causes.empty()) return Invalid(kind, *built, std::move(causes));
  built = ValidateInTurn({context, kind, "CREATE", *built, Value(), ""});
  if (built.ok()) Warn(context, kind, *built, Value());
  return built;
}

void Creation::Store(Value object) {
  const Value& version = wanted_["metadata"]["resourceVersion"];
  if (call_->dry_run() && !version.empty()) object = object.With({"metadata", "resourceVersion"}, version);
  // Only the store refuses it, after all that a dry run does.
  if (!call_->dry_run() && call_->info.verb == "create" && ParseInt(version.AsString()).value_or(0) > 0) {
    return call_->Answer({500, "", "resourceVersion should not be set on objects to be created"});
  }
  const MetadataView metadata(object);
  key_ = {call_->kind, std::string(metadata.Namespace()), std::string(metadata.Name())};
  backend_.storage.Create(
      key_, object, {.dry_run = call_->dry_run()},
      backend_.alive.Wrap([self = shared_from_this()](const ApiResult<Outcome>& stored) { self->OnStored(stored); }));
}

void Creation::OnStored(const ApiResult<Outcome>& stored) {
  const api::Kind& kind = *call_->kind;
  if (stored.ok()) return call_->AnswerObject(201, kind, stored->object, backend_.env.Wall());
  if (!stored.error().IsAlreadyExists()) return call_->Answer(stored.error());
  if (generated_ && attempts_ < kGenerateAttempts) {
    if (call_->reviews != nullptr) call_->reviews->ForgetValidation();
    return Build();
  }
  // Somebody made it while an apply was about to.
  if (call_->info.verb == "patch") return ApplyResource(backend_, call_);
  // A prefix beside the name makes it a generated one, for the answer.
  const bool prefixed = !MetadataView(wanted_).GenerateName().empty();
  AnswerTaken(prefixed ? ApiStatus::GenerateNameConflict(kind.gvk.group, kind.plural, key_.name) : stored.error());
}

// A client that meets an object which is about to go may try again.
void Creation::AnswerTaken(const ApiStatus& taken) {
  backend_.storage.Get(key_, backend_.alive.Wrap([call = call_, taken](const ApiResult<Value>& there) {
    if (!there.ok() || !MetadataView(*there).IsBeingDeleted()) return call->Answer(taken);
    call->Answer(ApiStatus(409, taken.reason(), "object is being deleted: " + taken.message())
                     .WithDetails(taken.group(), taken.kind(), taken.name())
                     .WithRetryAfter(taken.retry_after_seconds()));
  }));
}

}  // namespace kp::apiserver
