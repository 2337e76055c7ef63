#include "reference/addons/federation/member.h"

#include "reference/api/codecs/json.h"
#include "reference/api/views/metadata.h"
#include "reference/client/refusal.h"
#include "reference/client/resources.h"

namespace kp::federation {

using api::ApiResult;
using api::ApiStatus;
using api::MetadataView;
using api::Obj;
using api::Value;

namespace {

bool HasSameOwner(const Value& a, const Value& b) {
  return MetadataView(a).Annotation(kOwnerAnnotation) == MetadataView(b).Annotation(kOwnerAnnotation);
}

// By an APIResourceList; "" for a kind that it does not have, or only without namespaces.
std::string PluralOf(const Value& kind, const Value& discovery) {
  for (const Value& resource : discovery["resources"].items()) {
    const bool is_subresource = resource["name"].AsString().find('/') != std::string_view::npos;
    if (resource["kind"] == kind && resource["namespaced"].AsBool() && !is_subresource) return resource["name"].str();
  }
  return "";
}

}  // namespace

void Member::Find(const Value& object, const client::ObjectDone& done, const std::function<void(const Found&)>& then) {
  const std::string api_version = object["apiVersion"].str();
  const size_t slash = api_version.find('/');
  const bool is_core = slash == std::string::npos;
  const client::Resource resource{is_core ? "" : api_version.substr(0, slash),
                                  api_version.substr(is_core ? 0 : slash + 1), "", true};
  auto on_discovery = [this, object, done, then, ref = client::RefTo(resource, object)](
                          const ApiResult<transport::HttpResponse>& answer) mutable {
    if (!answer.ok()) return done(answer.error());
    if (answer->status == 404) return then({ref, {}});
    if (answer->status != 200) return done(client::RefusalOf(*answer));
    const Result<Value> discovery = api::ParseJson(answer->body);
    if (!discovery.ok()) return done(client::Unreachable(discovery.status()));
    ref.resource.plural = PluralOf(object["kind"], *discovery);
    if (ref.resource.plural.empty()) return then({ref, {}});
    client_->Get(ref, alive_.Wrap([ref, done, then](const ApiResult<Value>& present) {
      if (!present.ok() && !present.error().IsNotFound()) return done(present);
      then({ref, present.ok() ? *present : Value()});
    }));
  };
  client_->Raw("GET", (is_core ? "/api/" : "/apis/") + api_version, "", "application/json", "",
               alive_.Wrap(std::move(on_discovery)));
}

void Member::Place(const Value& object, const client::ObjectDone& done) {
  Find(object, done, [this, object, done](const Found& found) {
    if (found.ref.resource.plural.empty()) {
      return done(ApiStatus::BadRequest("the cluster has no kind " + object["kind"].str() + " with namespaces in " +
                                        object["apiVersion"].str()));
    }
    if (!found.present.is_null()) {
      if (!HasSameOwner(found.present, object)) return done(ApiStatus(409, "Conflict", "another object has this name"));
      // With its UID, so that nothing is taken over that replaces it meanwhile.
      return Apply(found.ref, object.With({"metadata", "uid"}, MetadataView(found.present).Uid()), done);
    }
    // Mostly it is there. If it is not and cannot be made, the error of the object says so.
    client_->Create(
        {client::kNamespaces, "", "", ""}, Obj({{"metadata", Obj({{"name", found.ref.ns}})}}), {},
        alive_.Wrap([this, ref = found.ref, object, done](const ApiResult<Value>&) { Apply(ref, object, done); }));
  });
}

void Member::Apply(const client::ObjectRef& ref, const Value& object, const client::ObjectDone& done) {
  client_->Patch(ref, client::PatchType::kApply, object, {.field_manager = "kubeproof-federation", .force = true},
                 done);
}

void Member::Remove(const Value& object, const client::ObjectDone& done) {
  Find(object, done, [this, object, done](const Found& found) {
    if (found.present.is_null() || !HasSameOwner(found.present, object)) return done(Value());
    const client::DeleteOptions options{.propagation = client::Propagation::kBackground,
                                        .precondition_uid = std::string(MetadataView(found.present).Uid())};
    client_->Delete(found.ref, options, [done](const ApiResult<Value>& answer) {
      if (!answer.ok() && !answer.error().IsNotFound()) return done(answer);
      done(answer.ok() && MetadataView(*answer).IsBeingDeleted() ? *answer : Value());
    });
  });
}

}  // namespace kp::federation
