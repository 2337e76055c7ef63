// How components learn what the API server stores: by one list of a resource, and a watch that reports each change from
// there on.
//
// When a user creates a Deployment, its ADDED event arrives in OnEvent of the controller manager's informer. Apply puts
// the object into the local copy and calls the handlers, which queue its key, "namespace/name"; the Deployment
// controller then decides by the copies alone. The ReplicaSet that it creates comes back here in the same way, and so
// do the pods, which the informers of the scheduler and of the kubelets receive, too.
#include "reference/client/informer.h"

#include <algorithm>

#include "reference/api/views/metadata.h"
#include "reference/client/received.h"

namespace kp::client {

using api::MetadataView;
using api::Value;

Informer::Informer(runtime::Env& env, KubeClient& client, Resource resource, InformerOptions options)
    : env_(env),
      client_(client),
      resource_(std::move(resource)),
      options_(std::move(options)),
      random_(env.random().Fork("informer/" + resource_.plural)),
      retry_(env) {}

Informer::~Informer() = default;

void Informer::Start() {
  // Version 0 asks for what the server has in memory: that is cheap, and the watch brings what is newer.
  List("0");
}

void Informer::List(std::string resource_version) {
  ++lists_;
  ListOptions list;
  list.label_selector = options_.label_selector;
  list.field_selector = options_.field_selector;
  list.resource_version = std::move(resource_version);
  client_.List({resource_, options_.ns, "", ""}, list,
               alive_.Wrap([this](const api::ApiResult<Value>& result) { OnList(result); }));
}

void Informer::OnList(const api::ApiResult<Value>& result) {
  relist_ = true;
  if (!result.ok()) {
    env_.Log(runtime::Severity::kDebug, "informer", resource_.plural + ": list: " + result.error().ToString());
    if (result.error().code() == 404) OnUnknown();
    return Retry();
  }
  const int64_t version = VersionOf(*result);
  // Another API server may lag behind the one that answered before: its list would show deleted objects again.
  if (version < version_) return Retry();
  relist_ = false;
  backoff_ = Duration(0);
  Objects listed;
  for (Value& object : ReceivedItems(*result)) {
    std::string key = KeyOf(object);
    listed.emplace(std::move(key), std::move(object));
  }
  Replace(std::move(listed));
  synced_ = true;
  Progressed(version);
  Watch();
}

// A server of an older release does not have the resource. Nobody can have made such objects there, so nobody has to
// wait for them; it may be replaced by a newer one.
void Informer::OnUnknown() {
  backoff_ = options_.max_backoff;
  if (std::exchange(synced_, true)) return;
  Progressed(version_);
}

// Applies the difference between the copy and a new list as if a watch had reported it.
void Informer::Replace(Objects listed) {
  std::vector<std::string> gone;
  for (const auto& [key, object] : objects_) {
    const auto now = listed.find(key);
    // An object that was recreated under its name is another one: handlers must see that the old one was deleted.
    const bool stays = now != listed.end() && MetadataView(now->second).Uid() == MetadataView(object).Uid();
    if (!stays) gone.push_back(key);
  }
  for (const std::string& key : gone) Apply(key, Value());
  for (const auto& [key, object] : listed) {
    const Value& known = Get(key);
    if (known.is_null() || VersionOf(known) != VersionOf(object)) Apply(key, object);
  }
}

void Informer::Watch() {
  WatchOptions watch;
  watch.label_selector = options_.label_selector;
  watch.field_selector = options_.field_selector;
  watch.resource_version = std::to_string(version_);
  // Spread, so that the watches of many clients do not end together.
  watch.timeout_seconds = random_.Between(300, 600);
  watch.received = true;
  if (compact_) watch.known = [this](std::string_view key) -> const Value& { return Get(key); };
  watch_ = client_.Watch({resource_, options_.ns, "", ""}, watch, this);
  for (auto& connection : connection_) connection(true);
}

void Informer::OnEvent(EventType type, Value object) {
  if (type == EventType::kError) {
    // Mostly 410: the server no longer has the changes since our version. A new list is right after any other error,
    // too.
    relist_ = true;
    // A newer server may send fields that this release cannot read in a delta.
    if (object.is_null()) compact_ = false;
    return;
  }
  backoff_ = Duration(0);
  const int64_t version = VersionOf(object);
  // A bookmark says that nothing else has changed up to its version.
  if (type != EventType::kBookmark) Apply(KeyOf(object), type == EventType::kDeleted ? Value() : object);
  Progressed(version);
}

// Changes the copy of one object and calls the handlers. `now` is null when it was deleted.
void Informer::Apply(const std::string& key, Value now) {
  const auto known = places_.find(key);
  const Value old = known == places_.end() ? Value() : known->second->second;
  if (old.is_null() && now.is_null()) return;
  // No component reads them, and an update without them leaves them as they are.
  now = now.Without({"metadata", "managedFields"});
  if (options_.trim != nullptr && !now.is_null()) now = options_.trim(now);
  if (now.is_null()) {
    objects_.erase(places_.extract(known).mapped());
  } else if (known != places_.end()) {
    known->second->second = now;
  } else {
    const auto place = objects_.emplace(key, now).first;
    places_.emplace(place->first, place);
  }
  for (auto& handler : handlers_) handler(old, now);
}

void Informer::Progressed(int64_t version) {
  version_ = std::max(version_, version);
  for (auto& progress : progress_) progress();
}

const Value& Informer::Get(std::string_view key) const {
  static const auto* null = new Value();
  const auto found = places_.find(key);
  return found == places_.end() ? *null : found->second->second;
}

void Informer::OnEnd(const api::ApiStatus& status) {
  watch_.reset();
  for (auto& connection : connection_) connection(false);
  if (!status.ok()) {
    env_.Log(runtime::Severity::kDebug, "informer", resource_.plural + ": watch: " + status.ToString());
    if (status.code() == 410) relist_ = true;
  }
  Retry();
}

// Lists or watches again after a while that doubles with each failure.
void Informer::Retry() {
  const Duration wait = backoff_ + Duration(random_.Below(static_cast<uint64_t>(options_.min_backoff.count())));
  backoff_ = std::min(std::max(backoff_ * 2, options_.min_backoff), options_.max_backoff);
  retry_.Start(wait, [this] {
    if (!relist_) return Watch();
    // After the first list only the newest will do: what is in the server's memory may be older than the copy.
    List(synced_ ? "" : "0");
  });
}

}  // namespace kp::client
