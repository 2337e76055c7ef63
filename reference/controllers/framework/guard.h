// What the server itself must confirm before a plan is carried out, since the local copies may lag behind.
#pragma once

#include <set>
#include <string>
#include <variant>

#include "reference/api/views/metadata.h"
#include "reference/client/kube.h"

namespace kp::controllers {

// There is no such object. With a uid, an object of this name with another uid counts as absent.
struct ObjectIsAbsent {
  client::ObjectRef ref;
  std::string uid = {};
};

// The object with this uid is still there.
struct ObjectExists {
  client::ObjectRef ref;
  std::string uid;
};

// It is still this version.
struct ObjectIsUnchanged {
  client::ObjectRef ref;
  std::string resource_version;
};

enum class Dependents : unsigned char { kAll, kBlocking };

// No object of the collection has an owner reference to `owner`; with kBlocking, none with blockOwnerDeletion.
struct HasNoDependents {
  client::ObjectRef ref;
  std::string owner;  // a uid
  Dependents which = Dependents::kAll;
};

// The collection holds nothing but objects with one of these uids or resourceVersions.
struct HoldsOnly {
  client::ObjectRef ref;
  std::set<std::string> known;
};

// No other kinds than these are defined by established CRDs.
struct DefinesOnly {
  std::set<std::string> known;  // the names of the CRDs
  client::ObjectRef ref = {{"apiextensions.k8s.io", "v1", "customresourcedefinitions", false}, "", "", ""};
};

// The answer to a SubjectAccessReview is this one.
struct UserMay {
  api::Value review;
  bool allowed = true;
  client::ObjectRef ref = {{"authorization.k8s.io", "v1", "subjectaccessreviews", false}, "", "", ""};
};

using Guard =
    std::variant<ObjectIsAbsent, ObjectExists, ObjectIsUnchanged, HasNoDependents, HoldsOnly, DefinesOnly, UserMay>;

// Asks the server.
void Ask(client::KubeClient& client, const Guard& guard, client::ObjectDone done);
// The object or collection that is asked for.
const client::ObjectRef& RefOf(const Guard& guard);
// Whether the server's answer confirms the guard.
bool IsConfirmed(const Guard& guard, const api::ApiResult<api::Value>& answer);
// "/api/v1/nodes/a exists": what is wrong when it does not.
std::string ObjectionOf(const Guard& guard);

}  // namespace kp::controllers
