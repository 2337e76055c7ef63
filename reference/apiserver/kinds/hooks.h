// What the schema cannot say about a kind: its own defaults, admission, rules and ways to be deleted.
//
// Each kind's hooks are pure functions in a file of their own; a missing one does nothing. A new kind adds such a file,
// and a line to the table in hooks.cc.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/field_cause.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/auth/user.h"
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/storage/object_key.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/random.h"
#include "reference/base/time.h"

namespace kp::apiserver {

struct AdmissionSettings;
class AuditRecord;
class Authorizer;
class Call;
class RbacPolicy;
class Reviews;
class Storage;
struct RequestInfo;

// The world as a hook may see it.
struct HookContext {
  WallTime now;
  const User* user = nullptr;
  Random* random = nullptr;          // for uids and name suffixes
  const Storage* storage = nullptr;  // caches
  const RbacPolicy* policy = nullptr;
  bool use_rbac = false;
  int release = kNewestRelease;          // that is served
  const RequestInfo* request = nullptr;  // null for what the server does on its own account
  bool dry_run = false;
  std::vector<std::string>* warnings = nullptr;
  // Of KindHooks::references, those that the caches did not have yet, by their key in the store.
  const std::map<std::string, api::Value>* fetched = nullptr;
  const Call* call = nullptr;                    // null for what the server does on its own account
  const Authorizer* authorizer = nullptr;        // likewise
  const AdmissionSettings* admission = nullptr;  // null: no plugin that can be configured runs
  Reviews* reviews = nullptr;                    // what webhooks say of this write; null where there are none
  AuditRecord* audit = nullptr;                  // null: the request is not recorded

  // The object of this key, from the caches or from `fetched`; null when there is none.
  api::Value Find(const ObjectKey& key) const;
};

// The rules of a subresource through which a part of the object is written, like pods/resize. `status` is none of
// these.
struct PartHooks {
  std::string_view subresource;
  // `old` with that part of `sent`.
  api::Value (*take)(const api::Value& old, const api::Value& sent);
  // What the server owns of that part.
  api::Value (*prepare)(const HookContext& context, const api::Value& object, const api::Value& old) = nullptr;
  api::ApiStatus (*admit)(const HookContext& context, const api::Value& object) = nullptr;
  api::FieldCauses (*validate)(const api::Value& object, const api::Value& old) = nullptr;
};

struct KindHooks {
  // Defaults that depend on other fields; after those of the schema, at each write.
  api::Value (*defaults)(const api::Value& object) = nullptr;
  // What the server owns of a new object: its status above all.
  api::Value (*prepare_create)(const HookContext& context, const api::Value& object) = nullptr;
  api::Value (*prepare_update)(const HookContext& context, const api::Value& object, const api::Value& old) = nullptr;
  api::Value (*prepare_status)(const HookContext& context, const api::Value& object, const api::Value& old) = nullptr;
  // Objects that admit_create reads with HookContext::Find. They are read from the store where the caches lack them.
  std::vector<ObjectKey> (*references)(const api::Value& object) = nullptr;
  // May change the object or refuse it.
  api::ApiResult<api::Value> (*admit_create)(const HookContext& context, const api::Value& object) = nullptr;
  api::ApiResult<api::Value> (*admit_update)(const HookContext& context, const api::Value& object,
                                             const api::Value& old) = nullptr;
  api::ApiStatus (*admit_status)(const HookContext& context, const api::Value& object, const api::Value& old) = nullptr;
  api::ApiStatus (*admit_delete)(const HookContext& context, const api::Value& object) = nullptr;
  // What metadata.name must be.
  TextCheck check_name = api::CheckDns1123Subdomain;
  // Rules of any object. On an update, what the stored object breaks as well is let pass: it may be older than the
  // rule.
  api::FieldCauses (*validate)(const api::Value& object) = nullptr;
  // For writes to the object and to its status.
  api::FieldCauses (*validate_update)(const api::Value& object, const api::Value& old) = nullptr;
  api::FieldCauses (*validate_status)(const api::Value& object, const api::Value& old) = nullptr;
  // What its writer should know of an object that is accepted; `old` is null for a new one.
  std::vector<std::string> (*warn)(const api::Value& object, const api::Value& old) = nullptr;
  std::vector<PartHooks> parts = {};

  // Seconds that a deletion waits: the kind's answer to what the client asked for (nothing: the kind's
  // default). Kinds without are deleted at once.
  int64_t (*grace_seconds)(const api::Value& object, std::optional<int64_t> requested) = nullptr;
  // True while more than metadata.finalizers keeps the object from vanishing.
  bool (*held)(const api::Value& object) = nullptr;
  api::Value (*mark_deleting)(const api::Value& object) = nullptr;

  // Fields in which any value is accepted, whatever their schema says.
  std::vector<std::string_view> unvalidated = {};
  // `validate` looks at metadata and spec alone: a write of the status does without it.
  bool validate_ignores_status = false;
  // A new object may bring its status along.
  bool created_with_status = false;
  // A PUT of a missing object creates it.
  bool create_on_update = false;
  // A PUT needs metadata.resourceVersion.
  bool version_required = false;
  // A deletion answers the object that was there, not a Status.
  // Source: ReturnDeletedObject in pkg/registry/*/storage/storage.go.
  bool returns_deleted = false;
  // A deletion that does not say what happens to dependents leaves them behind.
  // Source: DefaultGarbageCollectionPolicy in pkg/registry/*/strategy.go.
  bool orphans_dependents = false;
  // A warning in the answer to such a deletion.
  std::string_view orphan_warning = {};
  // A field of the metadata whose changes make a new generation, as those of the spec do.
  std::string_view generation_covers = {};
  // Seconds after the last write when the store drops the object; 0: never.
  int64_t lifetime_seconds = 0;
  // A warning in every answer about a kind that is deprecated.
  // Source: k8s.io/apiserver/pkg/endpoints/deprecation, WarningMessage; APILifecycleDeprecated in k8s.io/api.
  std::string_view deprecation = {};
};

const KindHooks& HooksOf(const api::Kind& kind);

}  // namespace kp::apiserver
