// A client of the Kubernetes API: objects as api::Value, one call per verb.
//
// Calls are not repeated here. Errors carry the server's Status; when no answer came it is Unreachable(), and
// a write may or may not have been carried out.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/value.h"
#include "reference/base/completion.h"
#include "reference/runtime/env.h"
#include "reference/transport/http.h"

namespace kp::client {

// A REST resource: group "" is the core group.
struct Resource {
  std::string group;
  std::string version;
  std::string plural;
  bool namespaced = true;

  auto operator<=>(const Resource&) const = default;
  bool operator==(const Resource& other) const {
    return plural == other.plural && group == other.group && version == other.version && namespaced == other.namespaced;
  }
  // "v1" or "apps/v1".
  std::string GroupVersion() const { return group.empty() ? version : group + "/" + version; }
  // "pods" or "deployments.apps", as messages and quotas name it.
  std::string QualifiedName() const { return group.empty() ? plural : plural + "." + group; }
};

// One object or collection. An empty name is the collection; an empty ns of a namespaced resource is all
// namespaces.
struct ObjectRef {
  Resource resource;
  std::string ns;
  std::string name;
  std::string subresource;
};

inline ObjectRef RefTo(const Resource& resource, const api::Value& object, std::string subresource = "") {
  const api::Value& metadata = object["metadata"];
  return {resource, metadata["namespace"].str(), metadata["name"].str(), std::move(subresource)};
}

enum class PatchType : unsigned char { kJson, kMerge, kStrategic, kApply };
enum class Propagation : unsigned char { kDefault, kBackground, kForeground, kOrphan };

struct ListOptions {
  std::string label_selector;
  std::string field_selector;
  std::string resource_version;
  std::string resource_version_match;
  int64_t limit = 0;
  std::string continue_token;
};

struct WatchOptions {
  std::string label_selector;
  std::string field_selector;
  std::string resource_version;
  bool allow_bookmarks = true;
  bool send_initial_events = false;
  int64_t timeout_seconds = 0;  // 0: the server's choice
  // The objects of events come as Received() gives them, which costs less than a call of it for each.
  bool received = false;
  // With `received`: the caller's copy of an object by its key, or null. The bundled API server then sends only the
  // fields that have changed, and no managedFields. See api/codecs/compact.h.
  std::function<const api::Value&(std::string_view key)> known = nullptr;
};

struct DeleteOptions {
  Propagation propagation = Propagation::kDefault;
  int64_t grace_period_seconds = -1;  // -1: not given
  std::string precondition_uid;
  std::string precondition_resource_version;
};

struct WriteOptions {
  bool dry_run = false;
  std::string field_manager;
  std::string field_validation;  // "", "Strict", "Warn", "Ignore"
  bool force = false;            // of an apply: take fields that others have
  // The caller reads only the name and the resourceVersion of the result, so the bundled API server sends no more.
  bool compact = false;
};

enum class EventType : unsigned char { kAdded, kModified, kDeleted, kBookmark, kError };

class KubeWatchHandler {
 public:
  virtual ~KubeWatchHandler() = default;
  virtual void OnEvent(EventType type, api::Value object) = 0;
  // The last call: OK at an orderly end; an error when the request was refused or the connection lost.
  virtual void OnEnd(const api::ApiStatus& status) = 0;
};

class KubeWatch {
 public:
  virtual ~KubeWatch() = default;  // cancels
};

struct KubeClientOptions {
  std::vector<std::string> servers;  // "127.0.0.1:6443"; tried in turn
  transport::TlsOptions tls;
  std::string bearer_token;
  std::string password;  // "jane:secret", where a server takes no token; for Basic authentication
  // Acts as somebody else by impersonation headers; the credentials need verb impersonate.
  std::string impersonate_user;
  std::string impersonate_uid;
  std::vector<std::string> impersonate_groups;
  std::vector<std::pair<std::string, std::string>> impersonate_extra;  // a key may have several values
  std::vector<std::pair<std::string, std::string>> headers;            // more of them, with each request
  std::string proxy;  // "http://user:password@proxy:3128", https or socks5; "": connections are direct
  std::string user_agent = "kubeproof";
  bool http2 = true;
  Duration timeout = 30s;
};

using ObjectDone = Completion<api::ApiResult<api::Value>>;

class KubeClient {
 public:
  static Result<std::unique_ptr<KubeClient>> Create(runtime::Env& env, const KubeClientOptions& options);
  virtual ~KubeClient() = default;

  virtual void Get(const ObjectRef& ref, ObjectDone done) = 0;
  virtual void List(const ObjectRef& ref, const ListOptions& options, ObjectDone done) = 0;
  virtual void Create(const ObjectRef& ref, const api::Value& object, const WriteOptions& options, ObjectDone done) = 0;
  virtual void Update(const ObjectRef& ref, const api::Value& object, const WriteOptions& options, ObjectDone done) = 0;
  virtual void Patch(const ObjectRef& ref, PatchType type, const api::Value& patch, const WriteOptions& options,
                     ObjectDone done) = 0;
  // The object as it is being deleted, or a Status.
  virtual void Delete(const ObjectRef& ref, const DeleteOptions& options, ObjectDone done) = 0;
  virtual std::unique_ptr<KubeWatch> Watch(const ObjectRef& ref, const WatchOptions& options,
                                           KubeWatchHandler* handler) = 0;
  // Any request: for discovery, /metrics and tests of the protocol. The answer is status, headers, body.
  virtual void Raw(const std::string& method, const std::string& target, const std::string& content_type,
                   const std::string& accept, std::string body,
                   Completion<api::ApiResult<transport::HttpResponse>> done) = 0;
};

// The error of a call that got no answer: code 599, which no server sends, and reason "Unreachable".
api::ApiStatus Unreachable(const Status& transport_error);
bool IsUnreachable(const api::ApiStatus& status);

// "/apis/apps/v1/namespaces/default/deployments/web/scale".
std::string PathOf(const ObjectRef& ref);

}  // namespace kp::client
