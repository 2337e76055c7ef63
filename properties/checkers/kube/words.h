// The words of histories over the Kubernetes API. The key is the object, "pods/default/web-0" ("nodes/a" without a
// namespace), or the collection, "pods/default" or "pods".
//
//   create, update, patch   OBJECT              -> OBJECT as it was stored
//   delete                  null                -> OBJECT, a Status or null
//   get                     null                -> OBJECT
//   list                    {"resourceVersion": R}  -> {"resourceVersion": R, "items": [OBJECT, ...]}
//   watch                   {"resourceVersion": R}  -> {"events": [{"type": "ADDED", "object": OBJECT}, ...],
//   "expired": true} run                     {"uid": U, "node": N}   a pod's containers, from their start to their end;
//   told by the node
//
// The input of a get, a list or a watch may also have the options resourceVersion, resourceVersionMatch, limit,
// allowWatchBookmarks and sendInitialEvents, and the selectors {"labels": {KEY: VALUE}} and {"name": NAME}. That of a
// delete may have the preconditions uid and resourceVersion. A list in several pages is one operation, whose output
// also has "pages": [{"resourceVersion": R, "items": COUNT, "continue": true, "remainingItemCount": COUNT}, ...]. A
// request that the object's state has caused to be refused returns {"reason": R}, with NotFound, AlreadyExists or
// Conflict.
//
// "expired" stands for 410 Gone, as an answer or as an ERROR event. Versions are compared as numbers, which the
// reference allows to the storage and to nobody else: a judge may know more than a client.
#pragma once

#include "properties/checkers/store/log.h"

namespace kp::checkers::kube {

using store::Change;
using store::Log;

int64_t VersionOf(const api::Value& object);  // metadata.resourceVersion; 0 without one
std::string KeyOf(std::string_view collection,
                  const api::Value& object);        // the collection's resource, namespace and name
std::string_view ResourceOf(std::string_view key);  // "pods"

int64_t NumberOf(const api::Value& version);  // 0 unless it is a string of digits

// Of the input of a list or a watch.
inline bool HasSelector(const api::Value& input) { return !input["labels"].empty() || !input["name"].empty(); }
bool Selects(const api::Value& input, const api::Value& object);
// Whether the watch begins with ADDED events for the objects that exist.
bool BeginsWithState(const api::Value& input);
bool EndsInitialEvents(const api::Value& event);

// Each version of each object that anybody saw; finished.
Log ReadLog(const std::vector<Operation>& operations);

}  // namespace kp::checkers::kube
