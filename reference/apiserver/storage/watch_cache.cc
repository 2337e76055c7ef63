#include "reference/apiserver/storage/watch_cache.h"

#include <algorithm>

#include "reference/apiserver/storage/stored_object.h"
#include "reference/base/check.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr size_t kManyWatchers = 100;
constexpr size_t kMostBatchedChanges = 100;
constexpr Duration kBatchInterval = 10ms;

}  // namespace

WatchCache::WatchCache(runtime::Env& env, client::EtcdClient& store, WatchCacheOptions options)
    : env_(env), store_(store), options_(std::move(options)), retry_timer_(env), next_retry_(options_.retry) {}

WatchCache::~WatchCache() = default;

void WatchCache::Start() { List(); }

void WatchCache::WhenReady(runtime::Task done) {
  if (ready_) {
    env_.Post(std::move(done));
  } else {
    waiting_.push_back(std::move(done));
  }
}

CacheEntries::value_type* WatchCache::FindPlace(std::string_view key) const {
  const auto it = entries_.find(key);
  return it == entries_.end() ? nullptr : it->second;
}

const WatchCache::Entry* WatchCache::Find(std::string_view key) const {
  const CacheEntries::value_type* place = FindPlace(key);
  return place == nullptr ? nullptr : &place->second;
}

Result<Value> WatchCache::Decode(const client::EtcdKeyValue& kv) const {
  const Entry* entry = Find(std::string_view(kv.key).substr(options_.prefix.size()));
  if (entry && entry->revision == kv.mod_revision) return entry->object;
  return DecodeStored(kv);
}

void WatchCache::Expect(const std::string& key, std::string text, Value object) {
  expected_[key] = {std::move(text), std::move(object)};
}

Value WatchCache::Stored(const std::string& key, const Value& object, int64_t revision) {
  const Entry* entry = Find(key);
  if (entry != nullptr && entry->revision == revision) return entry->object;
  const Value stored = WithResourceVersion(object, revision);
  const auto expected = expected_.find(key);
  if (expected != expected_.end() && expected->second.object.SameNode(object)) expected->second.object = stored;
  return stored;
}

// Another server may have written to the key since: only the text is compared, whoever the writer was.
Result<Value> WatchCache::Arrived(const std::string& key, const client::EtcdKeyValue& kv) {
  const auto expected = expected_.extract(key);
  if (!expected || expected.mapped().text != kv.value) return DecodeStored(kv);
  return WithResourceVersion(expected.mapped().object, kv.mod_revision);
}

std::optional<std::vector<SharedEvent>> WatchCache::ChangesAfter(int64_t revision) const {
  if (!CanResume(revision)) return std::nullopt;
  const auto first = std::upper_bound(history_.begin(), history_.end(), revision,
                                      [](int64_t r, const SharedEvent& event) { return r < event->revision; });
  return std::vector<SharedEvent>(first, history_.end());
}

bool WatchCache::CanShow(int64_t revision) const {
  const bool has_all_changes = CanResume(revision) && (revision >= listed_ || !recalling());
  return has_all_changes && revision <= revision_ && unreadable_.empty() && revision >= last_unreadable_;
}

void WatchCache::ForEachChangeAfter(int64_t revision, const std::function<void(const CacheEvent&)>& visit) const {
  const auto is_later = [revision](const SharedEvent& event) { return event->revision > revision; };
  auto event = std::find_if_not(history_.rbegin(), history_.rend(), is_later).base();
  for (; event != history_.end(); ++event) visit(**event);
}

void WatchCache::Subscribe(CacheWatcher* watcher) { watchers_.push_back(watcher); }

void WatchCache::Unsubscribe(CacheWatcher* watcher) {
  const auto it = std::find(watchers_.begin(), watchers_.end(), watcher);
  if (it == watchers_.end()) return;
  if (publishing_) {
    *it = nullptr;  // the loop of TellWatchers sweeps
  } else {
    watchers_.erase(it);
  }
}

void WatchCache::List() {
  client::EtcdRange range{.key = options_.prefix, .range_end = client::PrefixEnd(options_.prefix)};
  store_.Range(range, alive_.Wrap([this](Result<client::EtcdRangeResult> listed) {
    if (!listed.ok()) {
      env_.Log(runtime::Severity::kWarning, "apiserver", "list " + options_.prefix + ": " + listed.status().ToString());
      return RetryLater(&WatchCache::List);
    }
    OnListed(*listed);
  }));
}

void WatchCache::OnListed(const client::EtcdRangeResult& listed) {
  next_retry_ = options_.retry;
  CacheEntries objects;
  unreadable_.clear();
  for (const client::EtcdKeyValue& kv : listed.kvs) {
    Result<Value> object = Decode(kv);
    if (!object.ok()) {
      env_.Log(runtime::Severity::kError, "apiserver", object.status().ToString());
      unreadable_.insert(kv.key.substr(options_.prefix.size()));
      continue;
    }
    objects.emplace(kv.key.substr(options_.prefix.size()), Entry{kv.mod_revision, std::move(*object)});
  }
  objects_ = std::move(objects);
  entries_.clear();
  for (CacheEntries::value_type& place : objects_) entries_.emplace(place.first, &place);
  index_.OnReplaced();
  expected_.clear();
  history_.clear();
  revision_ = listed_ = listed.revision;
  told_ = oldest_ = std::max<int64_t>(listed_ - static_cast<int64_t>(options_.history), 0);
  ready_ = true;
  std::vector<CacheWatcher*> ended = std::exchange(watchers_, {});
  for (const auto& observer : observers_) observer(nullptr);
  OpenWatch();
  progress_.OnRevision(revision_);
  for (CacheWatcher* watcher : ended) watcher->OnLost();
  for (runtime::Task& task : std::exchange(waiting_, {})) task();
}

void WatchCache::OpenWatch() {
  watch_ = store_.Watch({.key = options_.prefix,
                         .range_end = client::PrefixEnd(options_.prefix),
                         .start_revision = told_ + 1,
                         .prev_kv = recalling(),  // later on the previous state is in objects_
                         .progress_notify = true},
                        this);
  progress_.OnWatch(watch_.get());
}

void WatchCache::RetryLater(void (WatchCache::*step)()) {
  retry_timer_.Start(next_retry_, [this, step] { (this->*step)(); });
  next_retry_ = std::min(next_retry_ * 2, options_.retry_max);
}

void WatchCache::OnEnd(const Status& reason, int64_t compact_revision) {
  env_.Log(runtime::Severity::kInfo, "apiserver", "store watch of " + options_.prefix + " ended: " + reason.ToString());
  // Not destroyed here: this call comes from inside it.
  env_.Post([ended = std::shared_ptr<client::EtcdWatch>(std::move(watch_))] {});
  progress_.OnWatch(nullptr);
  const bool compacted = reason.code() == Code::kOutOfRange;
  if (compacted && recalling() && compact_revision > 0 && compact_revision <= listed_) {
    Forget(compact_revision);
    return RetryLater(&WatchCache::OpenWatch);
  }
  RetryLater(compacted ? &WatchCache::List : &WatchCache::OpenWatch);
}

void WatchCache::OnEvents(int64_t revision, const std::vector<client::EtcdEvent>& events) {
  next_retry_ = options_.retry;
  const bool recalled = recalling();
  // Watchers read a batch from the history, so it has to fit there.
  if (batch_timer_.pending() && batched_ + events.size() <= std::min(kMostBatchedChanges, options_.history)) {
    batched_ += events.size();
  } else {
    PublishBatch();
  }
  for (const client::EtcdEvent& event : events) {
    // A watch that was opened anew may repeat what is known.
    if (event.kv.mod_revision <= told_) continue;
    event.kv.mod_revision > listed_ ? Apply(event) : Recall(event);
  }
  if (!events.empty() && !batch_timer_.pending()) OpenBatch();
  // With events the header may be ahead of what was sent: only a notice without events speaks of all.
  told_ = std::max(told_, events.empty() ? revision : events.back().kv.mod_revision);
  revision_ = std::max(revision_, told_);
  progress_.OnRevision(revision_);
  if (!recalled || recalling() || !watch_) return;
  // From here on nobody needs the previous values. Not destroyed here: this call comes from inside it.
  env_.Post([ended = std::shared_ptr<client::EtcdWatch>(std::move(watch_))] {});
  OpenWatch();
}

void WatchCache::Apply(const client::EtcdEvent& change) {
  const std::string key = change.kv.key.substr(options_.prefix.size());
  auto event = std::make_shared<CacheEvent>();
  event->revision = change.kv.mod_revision;
  event->key = key;
  if (!unreadable_.empty() && unreadable_.erase(key) > 0) last_unreadable_ = event->revision;
  CacheEntries::value_type* place = FindPlace(key);
  Entry* const known = place == nullptr ? nullptr : &place->second;
  if (change.is_delete) {
    if (known == nullptr) return;
    event->type = ChangeType::kDeleted;
    event->previous = known->object;
    event->object = WithResourceVersion(known->object, event->revision);
    index_.BeforeErasing(*place);
    entries_.erase(key);
    objects_.erase(key);
    for (const auto& observer : observers_) observer(event.get());
    return Publish(std::move(event));
  }
  Result<Value> object = Arrived(key, change.kv);
  if (!object.ok()) {
    unreadable_.insert(key);
    return env_.Log(runtime::Severity::kError, "apiserver", object.status().ToString());
  }
  event->object = std::move(*object);
  event->type = known == nullptr ? ChangeType::kAdded : ChangeType::kModified;
  if (known != nullptr) {
    event->previous = std::exchange(*known, {event->revision, event->object}).object;
  } else {
    place = &*objects_.emplace(key, Entry{event->revision, event->object}).first;
    entries_.emplace(place->first, place);
  }
  index_.OnStored(*place, event->previous);
  for (const auto& observer : observers_) observer(event.get());
  Publish(std::move(event));
}

void WatchCache::Recall(const client::EtcdEvent& change) {
  auto event = std::make_shared<CacheEvent>();
  event->revision = change.kv.mod_revision;
  event->key = change.kv.key.substr(options_.prefix.size());
  const bool created = !change.is_delete && change.kv.version == 1;
  event->type = change.is_delete ? ChangeType::kDeleted : created ? ChangeType::kAdded : ChangeType::kModified;
  // The value before was compacted away: nothing earlier can be told in full either.
  if (!created && !change.previous) return Forget(event->revision);
  Result<Value> object = created ? Value() : DecodeStored(*change.previous);
  if (object.ok()) event->previous = *object;
  if (object.ok())
    object = change.is_delete ? WithResourceVersion(event->previous, event->revision) : Decode(change.kv);
  if (!object.ok()) {
    last_unreadable_ = std::max(last_unreadable_, event->revision);
    return env_.Log(runtime::Severity::kError, "apiserver", object.status().ToString());
  }
  event->object = std::move(*object);
  Publish(std::move(event));
}

void WatchCache::Forget(int64_t revision) {
  history_.clear();
  told_ = oldest_ = revision;
  for (CacheWatcher* watcher : std::exchange(watchers_, {})) watcher->OnLost();
}

template <typename Tell>
void WatchCache::TellWatchers(const Tell& tell) {
  publishing_ = true;
  // Watchers that subscribe meanwhile take the event from the history.
  const size_t count = watchers_.size();
  for (size_t i = 0; i < count; ++i) {
    if (watchers_[i]) tell(*watchers_[i]);
  }
  publishing_ = false;
  std::erase(watchers_, nullptr);
}

void WatchCache::Publish(std::shared_ptr<CacheEvent> event) {
  // Few watchers are this far behind, and the bytes take more memory than the objects.
  constexpr size_t kEncodedEvents = 1000;
  if (history_.size() >= kEncodedEvents) history_[history_.size() - kEncodedEvents]->encoded.clear();
  history_.push_back(event);
  while (history_.size() > options_.history) {
    oldest_ = history_.front()->revision;
    history_.pop_front();
  }
  if (batched_ == 0) TellWatchers([&](CacheWatcher& watcher) { watcher.OnChange(event); });
}

// The interval begins when the tasks that send the last changes have run.
void WatchCache::OpenBatch() {
  if (watchers_.size() < kManyWatchers) return;
  env_.Post(alive_.Wrap([this] {
    if (!batch_timer_.pending()) batch_timer_.Start(kBatchInterval, [this] { PublishBatch(); });
  }));
}

void WatchCache::PublishBatch() {
  if (std::exchange(batched_, 0) == 0) return;
  TellWatchers([](CacheWatcher& watcher) { watcher.OnBatch(); });
  OpenBatch();
}

void WatchCache::CheckInvariants() const {
  CHECK_LE(oldest_, told_);
  CHECK_LE(told_, revision_);
  int64_t last = oldest_;
  for (const SharedEvent& event : history_) {
    CHECK_LE(last, event->revision) << event->key;
    last = event->revision;
  }
  CHECK_EQ(entries_.size(), objects_.size());
  for (const auto& [key, entry] : objects_) {
    CHECK(Find(key) == &entry) << key;
    CHECK_LE(entry.revision, revision_) << key;
    CHECK_EQ(entry.revision, ResourceVersionOf(entry.object)) << key;
  }
}

}  // namespace kp::apiserver
