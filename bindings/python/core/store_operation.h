// What tests do most with a store, in a short form. The JSON of etcd's gateway costs more time than the call itself.
//
//   ["get", KEY, REVISION, SERIALIZABLE]        one key, or all that start with PREFIX: a list of
//   ["list", PREFIX, REVISION, SERIALIZABLE]    [KEY, VALUE, CREATE_REVISION, MOD_REVISION, VERSION, LEASE]
//   ["put", KEY, VALUE, LEASE]                  the revision; null within a transaction
//   ["delete", KEY]                             how many keys there were
//   ["delete_all", PREFIX]
//   ["transaction", COMPARISONS, OPERATIONS, OPERATIONS]      [SUCCEEDED, REVISION, [RESULT...]]
//
// A comparison is [TARGET, RESULT, KEY, OPERAND], with etcd's names.
#pragma once

#include <string>
#include <string_view>

#include "bindings/python/core/session.h"
#include "reference/base/status.h"

namespace kp::python {

struct StoreRequest {
  std::string method;  // "/etcdserverpb.KV/Range"
  std::string message;
};

// Raises a TypeError for another form.
StoreRequest RequestOf(const Session& session, const api::Value& operation);

Result<api::Value> ResultOf(std::string_view method, const std::string& reply);

}  // namespace kp::python
