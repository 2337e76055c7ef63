// Managers of one custom object may write in several versions of its kind, and a conversion may move fields between
// them. So each manager's fields are looked at in its own version.
// Source: sigs.k8s.io/structured-merge-diff, merge/update.go.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "reference/api/api_status.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"

namespace kp::apiserver {

// An object of the kind `from` as one of the kind `to`.
using Convert =
    std::function<api::ApiResult<api::Value>(const api::Value& object, const api::Kind& from, const api::Kind& to)>;

// The version of `kind` with this apiVersion; `kind` itself if it is built in, or if there is no such version.
const api::Kind& KindInVersion(const api::Kind& kind, const std::string& api_version);

// Sets of fields, by the apiVersion of their managers.
using FieldsByVersion = std::map<std::string, api::Value>;

// What an applier no longer names.
struct GivenUp {
  const api::Kind& version;
  api::Value fields;
};

// `object` without the fields of `given_up`, but for those that are owned in some version.
api::ApiResult<api::Value> RemoveFieldsInAllVersions(const api::Kind& kind, const api::Value& object,
                                                     const GivenUp& given_up, const FieldsByVersion& owned,
                                                     const Convert& convert);

}  // namespace kp::apiserver
