#include "reference/apiserver/storage/lister.h"

#include <algorithm>
#include <utility>

#include "reference/apiserver/custom/conversion.h"
#include "reference/apiserver/storage/cache_scan.h"
#include "reference/apiserver/storage/stored_object.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// Keys read at a time while a selector leaves few of them over.
constexpr int64_t kMinimalRead = 500;
// Keys read at a time for a list without a limit. All requests share the connection to the store, and would wait
// behind one response with all pods of a large cluster.
constexpr int64_t kPieceOfWhole = 2000;

// To read fewer objects than this costs less than to ask the store for the progress of the cache.
constexpr size_t kFewObjects = 16;
constexpr size_t kMostRemainders = 1000;

constexpr Duration kVersionPatience = 3s;
constexpr Duration kVersionPoll = 100ms;

// Kubernetes' cache says when to ask again, its store does not.
// Source: k8s.io/apiserver/pkg/storage/etcd3/store.go, listReadError.
ApiStatus TooLarge(bool of_one_state, int64_t asked, int64_t current) {
  ApiStatus status = ApiStatus::TooLargeResourceVersion(asked, current);
  return of_one_state ? std::move(status).WithRetryAfter(0) : status;
}

}  // namespace

struct Lister::Work {
  Selection selection;
  ListOptions options;
  Completion<ApiResult<ListPage>> done;
  std::string prefix;
  std::string key;              // where the next read starts
  std::string end;              // "": the key alone
  int64_t read_revision = 0;    // 0: the current one
  bool of_one_state = false;    // of one object at an exact version, which no cache of Kubernetes' has
  bool tries_cache = false;     // the next read only asks for the revision
  int64_t asked_revision = 0;   // read_revision before that read
  int64_t cached_revision = 0;  // of the cache, before that read
  ListPage page;
};

void Lister::ListOnceThere(const Selection& selection, const ListOptions& options,
                           Completion<ApiResult<ListPage>> done) {
  // Reading takes time, too, where the store has much to do.
  ListUntil(env_.Now() + kVersionPatience, selection, options, std::move(done));
}

void Lister::ListUntil(Time deadline, const Selection& selection, const ListOptions& options,
                       Completion<ApiResult<ListPage>> done) {
  List(selection, options, alive_.Wrap([=, this, done = std::move(done)](const ApiResult<ListPage>& page) {
    const bool early = !page.ok() && page.error().HasCause("ResourceVersionTooLarge");
    if (!early || env_.Now() >= deadline) return done(page);
    env_.After(kVersionPoll, alive_.Wrap([=, this] { ListUntil(deadline, selection, options, done); }));
  }));
}

bool Lister::IsCached(const Selection& selection, const ListOptions& options) const {
  if (options.from) return false;
  const WatchCache& cache = storage_.Cache(*selection.kind);
  return options.freshness == Freshness::kAny ||
         (options.freshness == Freshness::kNotOlderThan && options.limit == 0 && cache.revision() >= options.revision);
}

bool Lister::FromCache(const Selection& selection, const ListOptions& options, ListPage& page) const {
  WatchCache& cache = storage_.Cache(*selection.kind);
  if (!IsCached(selection, options)) return false;
  page.revision = cache.revision();
  if (const std::string one = selection.OneKey(); one.empty()) {
    page.items = Scan(cache, selection, {.revision = page.revision}).items;
  } else if (const CacheEntry* entry = cache.Find(one); entry != nullptr && selection.Matches(entry->object)) {
    page.items = {entry->object};
  }
  return true;
}

std::vector<Value> Lister::Cached(const Selection& selection, const ListOptions& options) const {
  std::vector<Value> objects;
  if (!IsCached(selection, options)) return objects;
  for (const auto& [key, entry] : storage_.Cache(*selection.kind).objects()) {
    if (key.starts_with(selection.KeyPrefix())) objects.push_back(entry.object);
  }
  return objects;
}

void Lister::List(const Selection& selection, const ListOptions& asked, Completion<ApiResult<ListPage>> done) {
  ListPage page;
  ListOptions options = asked;
  const std::string one = asked.from ? "" : selection.OneKey();
  if (!one.empty()) {  // which has no pages
    options.limit = 0;
    if (options.freshness == Freshness::kExact && options.exact_for_pages) options.freshness = Freshness::kNotOlderThan;
  }
  if (Conversion* conversion = ConversionOf(*selection.kind)) {
    const std::vector<Value> objects = Cached(selection, options);
    if (!conversion->Knows(*selection.kind, objects)) {
      return conversion->Learn(*selection.kind, objects,
                               alive_.Wrap([this, selection, asked, done](const ApiStatus& learnt) {
                                 learnt.ok() ? List(selection, asked, done) : done(learnt);
                               }));
    }
  }
  if (FromCache(selection, options, page)) return done(std::move(page));
  auto work = std::make_shared<Work>();
  *work = {.selection = selection, .options = options, .done = std::move(done)};
  work->of_one_state = !one.empty() && asked.freshness == Freshness::kExact;
  work->prefix = StoragePrefix(selection.kind->storage);
  work->key = work->prefix + selection.KeyPrefix();
  work->end = client::PrefixEnd(work->key);
  if (!one.empty()) {
    work->key = work->prefix + one;
    work->end.clear();
  }
  if (options.from) {
    work->key = std::max(work->key, work->prefix + options.from->start_key);
    work->read_revision = std::max<int64_t>(0, options.from->revision);
  }
  if (options.freshness == Freshness::kExact) work->read_revision = options.revision;
  const WatchCache& cache = storage_.Cache(*selection.kind);
  work->tries_cache = one.empty() && cache.objects().size() >= kFewObjects && ConversionOf(*selection.kind) == nullptr;
  work->asked_revision = work->read_revision;
  work->cached_revision = cache.revision();
  ReadMore(work);
}

void Lister::AwaitCache(const std::shared_ptr<Work>& work) {
  WatchCache& cache = storage_.Cache(*work->selection.kind);
  cache.AwaitRevision(work->page.revision, alive_.Wrap([this, work, &cache] {
    if (cache.CanShow(work->page.revision)) return PageFromCache(*work);
    work->page.revision = 0;
    work->read_revision = work->asked_revision;
    ReadMore(work);
  }));
}

void Lister::PageFromCache(Work& work) {
  WatchCache& cache = storage_.Cache(*work.selection.kind);
  const Selection& selection = work.selection;
  ListPage& page = work.page;
  const auto place = [&](const std::string& start) {
    return std::to_string(page.revision) + work.prefix + selection.ns + " " + start;
  };
  const std::string start = work.key.substr(work.prefix.size());
  const bool is_counted = work.options.limit > 0 && !selection.narrowed();
  std::optional<int64_t> total;  // from the start on
  if (const auto known = remainders_.extract(place(start))) total = known.mapped();
  if (start == selection.KeyPrefix() && page.revision == cache.revision()) total = cache.index().Count(start);
  ScannedObjects scanned = Scan(cache, selection, {page.revision, start, work.options.limit, is_counted && !total});
  page.items = std::move(scanned.items);
  if (!scanned.next.empty()) page.continue_token = ContinueToken{page.revision, scanned.next}.Encode();
  if (!scanned.next.empty() && is_counted) {
    page.remaining = total ? *total - work.options.limit : scanned.remaining;
    if (remainders_.size() >= kMostRemainders) remainders_.clear();
    remainders_[place(scanned.next)] = *page.remaining;
  }
  work.done(std::move(page));
}

void Lister::ReadMore(const std::shared_ptr<Work>& work) {
  client::EtcdRange range{.key = work->key, .range_end = work->end};
  range.revision = work->read_revision;
  if (work->tries_cache) {
    range.key = work->prefix;  // no object has this key
    range.range_end.clear();
  } else if (work->options.limit > 0) {
    range.limit = work->selection.narrowed() ? std::max(work->options.limit, kMinimalRead) : work->options.limit;
  } else if (!work->end.empty()) {
    range.limit = kPieceOfWhole;
  }
  storage_.store().Range(range, alive_.Wrap([this, work](Result<client::EtcdRangeResult> read) {
    if (read.ok()) return OnRead(work, *read);
    if (read.status().code() != Code::kOutOfRange) return work->done(StoreError(read.status()));
    if (read.status().message().find("future") != std::string::npos) {
      return work->done(TooLarge(work->of_one_state, work->read_revision, 0));
    }
    const bool is_whole = work->options.limit == 0 && work->options.freshness != Freshness::kExact;
    // The store was compacted between two pieces, and the client has not asked for that version.
    if (!work->options.from && is_whole) return List(work->selection, work->options, std::move(work->done));
    if (!work->options.from) {
      return work->done(ApiStatus::Expired("The resourceVersion for the provided list is too old."));
    }
    const ContinueToken inconsistent{-1, work->options.from->start_key};
    work->done(ApiStatus::Expired("The provided continue parameter is too old to display a consistent list result. "
                                  "You can start a new list without the continue parameter, or use the continue token "
                                  "in this response to retrieve the remainder of the results.")
                   .WithContinue(inconsistent.Encode()));
  }));
}

void Lister::OnRead(const std::shared_ptr<Work>& work, const client::EtcdRangeResult& read) {
  ListPage& page = work->page;
  const ListOptions& options = work->options;
  if (options.freshness == Freshness::kNotOlderThan && read.revision < options.revision) {
    return work->done(TooLarge(work->of_one_state, options.revision, read.revision));
  }
  if (page.revision == 0) page.revision = work->read_revision ? work->read_revision : read.revision;
  // All pages show one state of the store.
  work->read_revision = page.revision;
  if (std::exchange(work->tries_cache, false)) {
    // A store that is behind the cache was restored from a backup.
    return read.revision < work->cached_revision ? ReadMore(work) : AwaitCache(work);
  }
  const WatchCache& cache = storage_.Cache(*work->selection.kind);
  if (Conversion* conversion = ConversionOf(*work->selection.kind)) {
    std::vector<Value> objects;
    for (const client::EtcdKeyValue& kv : read.kvs) {
      if (const Result<Value> object = cache.Decode(kv); object.ok()) objects.push_back(*object);
    }
    if (!conversion->Knows(*work->selection.kind, objects)) {
      return conversion->Learn(*work->selection.kind, objects, alive_.Wrap([this, work, read](const ApiStatus& learnt) {
        learnt.ok() ? OnRead(work, read) : work->done(learnt);
      }));
    }
  }
  size_t used = 0;
  for (const client::EtcdKeyValue& kv : read.kvs) {
    if (options.limit > 0 && static_cast<int64_t>(page.items.size()) == options.limit) break;
    ++used;
    Result<Value> object = cache.Decode(kv);
    if (!object.ok()) return work->done(StoreError(object.status()));
    if (work->selection.Matches(*object)) page.items.push_back(std::move(*object));
  }
  if (used == read.kvs.size() && !read.more) return work->done(std::move(page));
  const std::string next = read.kvs[used - 1].key + '\0';

  if (options.limit == 0 || static_cast<int64_t>(page.items.size()) < options.limit) {
    work->key = next;
    return ReadMore(work);
  }
  page.continue_token = ContinueToken{page.revision, next.substr(work->prefix.size())}.Encode();
  if (!work->selection.narrowed()) page.remaining = read.count - static_cast<int64_t>(used);
  work->done(std::move(page));
}

}  // namespace kp::apiserver
