#include "reference/controllers/framework/guard.h"

#include <algorithm>

#include "reference/controllers/framework/collected_resources.h"

namespace kp::controllers {
namespace {

using api::MetadataView;
using api::Value;
using Answer = api::ApiResult<Value>;

bool Holds(const ObjectIsAbsent& guard, const Answer& answer) {
  if (!answer.ok()) return answer.error().code() == 404;
  return !guard.uid.empty() && MetadataView(*answer).Uid() != guard.uid;
}

bool Holds(const ObjectExists& guard, const Answer& answer) {
  return answer.ok() && MetadataView(*answer).Uid() == guard.uid;
}

bool Holds(const ObjectIsUnchanged& guard, const Answer& answer) {
  return answer.ok() && MetadataView(*answer).ResourceVersion() == guard.resource_version;
}

// A server of an older release does not know the resource, so there are no such objects.
bool LacksResource(const Answer& answer) { return answer.error().code() == 404; }

bool Holds(const HasNoDependents& guard, const Answer& answer) {
  if (!answer.ok()) return LacksResource(answer);
  return std::ranges::none_of((*answer)["items"].items(), [&](const Value& item) {
    return std::ranges::any_of(MetadataView(item).OwnerReferences(), [&](const api::OwnerReference& owner) {
      return owner.uid == guard.owner && (guard.which == Dependents::kAll || owner.block_owner_deletion);
    });
  });
}

bool Holds(const HoldsOnly& guard, const Answer& answer) {
  if (!answer.ok()) return LacksResource(answer);
  return std::ranges::all_of((*answer)["items"].items(), [&](const Value& item) {
    const MetadataView object(item);
    return guard.known.contains(std::string(object.Uid())) ||
           guard.known.contains(std::string(object.ResourceVersion()));
  });
}

bool Holds(const DefinesOnly& guard, const Answer& answer) {
  if (!answer.ok()) return LacksResource(answer);
  return std::ranges::all_of((*answer)["items"].items(), [&](const Value& definition) {
    const auto resource = ResourceOfDefinition(definition);
    return !resource || guard.known.contains(resource->QualifiedName());
  });
}

bool Holds(const UserMay& guard, const Answer& answer) {
  return answer.ok() && (*answer)["status"]["allowed"].AsBool() == guard.allowed;
}

std::string_view Objection(const ObjectIsAbsent&) { return " exists"; }
std::string_view Objection(const ObjectExists&) { return " is gone"; }
std::string_view Objection(const ObjectIsUnchanged&) { return " has changed"; }
std::string_view Objection(const HasNoDependents&) { return " holds a dependent"; }
std::string_view Objection(const HoldsOnly&) { return " holds an unknown object"; }
std::string_view Objection(const DefinesOnly&) { return " defines an unknown kind"; }
std::string_view Objection(const UserMay&) { return " answered otherwise"; }

}  // namespace

void Ask(client::KubeClient& client, const Guard& guard, client::ObjectDone done) {
  const client::ObjectRef& ref = RefOf(guard);
  if (const auto* question = std::get_if<UserMay>(&guard)) {
    return client.Create(ref, question->review, {}, std::move(done));
  }
  ref.name.empty() ? client.List(ref, {}, std::move(done)) : client.Get(ref, std::move(done));
}

const client::ObjectRef& RefOf(const Guard& guard) {
  return std::visit([](const auto& each) -> const client::ObjectRef& { return each.ref; }, guard);
}

bool IsConfirmed(const Guard& guard, const Answer& answer) {
  return std::visit([&](const auto& each) { return Holds(each, answer); }, guard);
}

std::string ObjectionOf(const Guard& guard) {
  const std::string_view objection = std::visit([](const auto& each) { return Objection(each); }, guard);
  return client::PathOf(RefOf(guard)) + std::string(objection);
}

}  // namespace kp::controllers
