// Who owns which fields: every write takes those that it changes, and a configuration that is applied on the server
// claims all that it names, gives up those it no longer names, and meets a conflict where another writer has one with
// another value.
//
// Source: k8s.io/apimachinery/pkg/util/managedfields.
#pragma once

#include <functional>
#include <string>

#include "reference/api/api_status.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/apply/other_versions.h"
#include "reference/base/time.h"

namespace kp::apiserver {

// Who writes, and where.
struct FieldWriter {
  std::string manager;      // fieldManager of the query, or the first part of the user agent
  std::string subresource;  // "" for the object itself
  const api::Kind* kind = nullptr;
  WallTime now;
  Convert convert = nullptr;  // null: all managers count as those of this version
};

struct Applied {
  api::Value object;    // not yet defaulted and validated
  api::Value managers;  // its metadata.managedFields
};

// `managers` may be null: nobody owns anything.
api::Value WithManagers(const api::Value& object, const api::Value& managers);

// Decodes what was put together, as the body of an update.
using Decode = std::function<api::ApiResult<api::Value>(const api::Value&)>;

// `live` is null for a new object. 409 with a cause for each field that another writer has, unless `force`; 500 for a
// configuration that the kind's schema does not know.
api::ApiResult<Applied> ApplyConfiguration(const FieldWriter& writer, const api::Value& live,
                                           const api::Value& configuration, bool force, const Decode& decode);

// The managers after any other write. `live` is null for a new object, `requested` what the client wants, with
// defaults, before the server has its say. `sent` is the managedFields of the request's own object, which may change
// them; [{}] ends the tracking until the next apply. An object without managers gets none: an old one, or such a one.
api::Value TrackUpdate(const FieldWriter& writer, const api::Value& live, const api::Value& requested,
                       const api::Value& sent);

}  // namespace kp::apiserver
