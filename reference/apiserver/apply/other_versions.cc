#include "reference/apiserver/apply/other_versions.h"

#include "reference/api/custom_schema.h"
#include "reference/apiserver/apply/field_set.h"
#include "reference/apiserver/apply/typed_fields.h"
#include "reference/apiserver/apply/typed_merge.h"

namespace kp::apiserver {

using api::ApiResult;
using api::Kind;
using api::Value;

const Kind& KindInVersion(const Kind& kind, const std::string& api_version) {
  const api::CustomMessage* custom = api::CustomMessageOf(kind);
  if (custom == nullptr) return kind;
  for (const Kind* sibling : custom->siblings) {
    if (sibling->api_version() == api_version) return *sibling;
  }
  return kind;
}

// The fields are removed in the version in which they were applied. Then each other version gets back what its managers
// own, and what is still missing after that goes.
ApiResult<Value> RemoveFieldsInAllVersions(const Kind& kind, const Value& object, const GivenUp& given_up,
                                           const FieldsByVersion& owned, const Convert& convert) {
  if (given_up.fields.is_null()) return object;
  const Kind& last = given_up.version;
  const auto kept_in = [&](const Kind& version) {
    const Value name = api::Obj({{"f:metadata", api::Obj({{"f:name", Value::EmptyObject()}})}});
    const auto found = owned.find(version.api_version());
    return found == owned.end() ? name : Union(name, found->second);
  };
  const ApiResult<Value> whole = convert(object, kind, last);
  if (!whole.ok()) return whole;
  ApiResult<Value> pruned = RemoveFields(*last.message, *whole, given_up.fields, kept_in(last));
  if (*pruned == *whole) return object;
  const Kind* at = &last;
  for (const auto& [api_version, fields] : owned) {
    const Kind& version = KindInVersion(kind, api_version);
    if (&version == &last) continue;
    const ApiResult<Value> all = convert(object, kind, version);
    if (!all.ok()) return all;
    pruned = convert(*pruned, *at, version);
    if (!pruned.ok()) return pruned;
    const api::Message& type = *version.message;
    pruned = RemoveFields(type, *all, FieldsOf(type, *all), Union(FieldsOf(type, *pruned), kept_in(version)));
    at = &version;
  }
  pruned = convert(*pruned, *at, last);
  if (!pruned.ok()) return pruned;
  const Value kept = Union(FieldsOf(*last.message, *pruned), kept_in(last));
  return convert(RemoveFields(*last.message, *whole, given_up.fields, kept), last, kind);
}

}  // namespace kp::apiserver
