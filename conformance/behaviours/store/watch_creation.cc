// How a watch is created: its id, its range, and where it starts.
#include <set>

#include "conformance/behaviours/store/watches.h"

namespace kp::conformance {

BEHAVIOUR("store/watch/says-it-is-created-before-any-event") {
  Api api(t);
  const int64_t revision = api.Put("a", "1");
  Watches watches(api);
  pb::WatchCreateRequest create = WatchAllOf(api);
  create.set_start_revision(revision);
  watches.Create(create);
  const pb::WatchResponse first = watches.Next("the first reply");
  t.Expect(first.created() && first.events().empty(), "it only says that the watch is created");
  const pb::WatchResponse second = watches.Next("the second reply");
  t.Expect(!second.created() && second.events_size() == 1, "then comes the event");
}

BEHAVIOUR("store/watch/the-server-picks-an-id") {
  Api api(t);
  Watches watches(api);
  const int64_t first = watches.Open(WatchAllOf(api));
  const int64_t second = watches.Open(WatchAllOf(api));
  t.Expect(first >= 0 && second >= 0 && first != second, "two ids of its own");
}

BEHAVIOUR("store/watch/an-id-that-is-picked-is-free") {
  Api api(t);
  // One stream has to last through all of it.
  t.Once([&] {
    Watches watches(api);
    std::set<int64_t> ids;
    for (const int64_t given : {1, 2, 3, 0, 0}) {
      pb::WatchCreateRequest create = WatchAllOf(api);
      create.set_watch_id(given);
      t.Expect(ids.insert(watches.Open(create)).second, "an id of its own");
    }
    api.Put("a", "1");
    for (const int64_t id : ids) AwaitEvents(api, watches, id, 1);
  });
}

BEHAVIOUR("store/watch/takes-the-id-given") {
  Api api(t);
  Watches watches(api);
  pb::WatchCreateRequest create = WatchAllOf(api);
  create.set_watch_id(77);
  t.ExpectEq(watches.Open(create), 77, "watch id");
  api.Put("a", "1");
  AwaitEvents(api, watches, 77, 1);
}

BEHAVIOUR("store/watch/refuses-an-id-in-use") {
  Api api(t);
  Watches watches(api);
  pb::WatchCreateRequest create = WatchAllOf(api);
  create.set_watch_id(5);
  watches.Open(create);
  watches.Create(create);
  const pb::WatchResponse refused = watches.Next("an answer");
  t.Expect(refused.created() && refused.canceled(), "created and canceled at once");
  t.ExpectEq(refused.watch_id(), -1, "watch id");
  t.ExpectEq(refused.cancel_reason(), "mvcc: duplicate watch ID provided on the WatchStream", "reason");
  api.Put("a", "1");
  AwaitEvents(api, watches, 5, 1);
}

BEHAVIOUR("store/watch/refuses-an-empty-range") {
  Api api(t);
  Watches watches(api);
  pb::WatchCreateRequest create = WatchOf(api, "b");
  create.set_range_end(api.Key("a"));
  watches.Create(create);
  const pb::WatchResponse refused = watches.Next("an answer");
  t.Expect(refused.canceled() && refused.watch_id() == -1, "canceled, without an id");
  t.ExpectEq(refused.cancel_reason(), "mvcc: watcher range is empty", "reason");
}

BEHAVIOUR("store/watch/an-empty-key-means-the-first") {
  Api api(t);
  Watches watches(api);
  pb::WatchCreateRequest create;
  create.set_range_end(std::string(1, '\0'));
  const int64_t id = watches.Open(create);
  const int64_t revision = api.Put("a", "1");
  t.Eventually("the watch of all keys delivers the put", [&] {
    for (const mvccpb::Event& event : watches.EventsOf(id)) {
      if (event.kv().mod_revision() == revision && event.kv().key() == api.Key("a")) return true;
    }
    return watches.end().has_value();
  });
}

BEHAVIOUR("store/watch/from-a-revision-to-come-waits-for-it") {
  Api api(t);
  const int64_t now = api.Put("a", "0");
  Watches watches(api);
  pb::WatchCreateRequest create = WatchAllOf(api);
  create.set_start_revision(now + 3);
  const int64_t id = watches.Open(create);
  for (int i = 1; i <= 5; ++i) api.Put("a", std::to_string(i));
  AwaitEvents(api, watches, id, 3);
  t.ExpectEq(watches.EventsOf(id)[0].kv().mod_revision(), now + 3, "the first revision delivered");
}

BEHAVIOUR("store/watch/refuses-a-revision-below-zero") {
  Api api(t);
  api.Put("a", "1");
  Watches watches(api);
  pb::WatchCreateRequest create = WatchAllOf(api);
  create.set_start_revision(-1);
  watches.Create(create);
  const pb::WatchResponse refused = watches.Next("an answer");
  t.Expect(refused.canceled(), "canceled");
  t.ExpectEq(refused.cancel_reason(), std::string(kCompactedText), "reason");
}

BEHAVIOUR("store/watch/a-compacted-start-is-told") {
  Api api(t);
  const int64_t first = api.Put("a", "1");
  const int64_t second = api.Put("a", "2");
  api.Put("a", "3");
  Compact(api, second);
  Watches watches(api);
  pb::WatchCreateRequest create = WatchAllOf(api);
  create.set_start_revision(first);
  watches.Create(create);
  t.Expect(watches.Next("an answer").created(), "created first");
  const pb::WatchResponse ended = watches.Next("the end");
  t.Expect(ended.canceled() && ended.events().empty(), "then canceled, without events");
  t.ExpectEq(ended.compact_revision(), second, "compact_revision");
}

BEHAVIOUR("store/watch/may-start-at-the-compacted-revision") {
  Api api(t);
  api.Put("a", "1");
  const int64_t second = api.Put("a", "2");
  const int64_t third = api.Put("b", "3");
  Compact(api, second);
  Watches watches(api);
  pb::WatchCreateRequest create = WatchAllOf(api);
  create.set_start_revision(second);
  const int64_t id = watches.Open(create);
  AwaitEvents(api, watches, id, 2);
  t.ExpectEq(watches.EventsOf(id)[0].kv().mod_revision(), second, "the first revision delivered");
  t.ExpectEq(watches.EventsOf(id)[1].kv().mod_revision(), third, "the second");
}

BEHAVIOUR("store/watch/created-in-quick-succession-miss-nothing") {
  Api api(t);
  Watches watches(api);
  const int64_t from = api.Revision() + 1;
  pb::WatchCreateRequest create = WatchAllOf(api);
  create.set_start_revision(from);
  constexpr int kWatches = 30;
  for (int i = 1; i <= kWatches; ++i) {
    create.set_watch_id(i);
    watches.Create(create);
    api.Put("a", std::to_string(i));
  }
  // In one pause of the faults: the stream would not outlive thirty rounds of them.
  t.Once([&] {
    for (int i = 1; i <= kWatches; ++i) AwaitEvents(api, watches, i, kWatches);
  });
  for (int i = 1; i <= kWatches; ++i) {
    const auto events = watches.EventsOf(i);
    for (int j = 0; j < kWatches; ++j) {
      t.ExpectEq(events[static_cast<size_t>(j)].kv().value(), std::to_string(j + 1), "value in its order");
    }
  }
}

}  // namespace kp::conformance
