// Versions of the past: how far back the server remembers, and how watches learn of the present.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/forgotten_past.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::PatchType;

namespace {

Value OfData(std::string_view value) { return Obj({{"data", Obj({{"k", value}})}}); }

// By default, an API server compacts every five minutes, up to the revision that it saw five minutes before.
void AwaitCompaction(Context& t, const client::ListOptions& old) {
  for (int waited = 0; waited < 11 * 60; waited += 10) {
    if (!t.List(kConfigMaps, old).ok()) return;
    t.Sleep(10s);
  }
  t.NotApplicable(reports::Inferred(
      "etcd-compaction-interval",
      "the cluster keeps old versions for more than 11 minutes, as with another --etcd-compaction-interval"));
}

}  // namespace

BEHAVIOUR("api/list/forgotten-versions-are-410") {
  Value old = t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "1"}})));
  t.MustCreate(kConfigMaps, ConfigMap("b"));
  Value page = t.Must(t.List(kConfigMaps, {.limit = 1}), "first page");
  std::string token = page.At({"metadata", "continue"}).str();
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("2"));
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("3"));
  client::ListOptions exact{.resource_version = VersionOf(old), .resource_version_match = "Exact"};
  client::ListOptions next{.limit = 1, .continue_token = token};
  if (IsRemote(t)) {
    AwaitCompaction(t, next);
  } else {
    CompactStore(t);
  }
  t.Cite("9265be90ef b6e47d48d7");
  t.ExpectError(t.List(kConfigMaps, exact), 410, "Expired");
  t.EndCitation();
  t.Step("continue at a compacted resourceVersion");
  t.Cite("937cf57ef2");
  api::ApiStatus status = t.MustFail(t.List(kConfigMaps, next), 410, "Expired");
  t.EndCitation();
  t.Expect(!status.continue_token().empty(), "the response has a token to continue with");
  next.continue_token = status.continue_token();
  Value rest = t.Must(t.List(kConfigMaps, next), "continue with that token");
  t.Expect(rest["items"].size() == 1 && NameOf(rest["items"][0]) != NameOf(page["items"][0]),
           "it continues after the previous page");
}

BEHAVIOUR("api/watch/forgotten-version-is-410-in-the-stream") {
  Value old = t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "1"}})));
  for (const char* value : {"2", "3"}) t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData(value));
  ForgetThePast(t);
  auto watch = t.Watch(kConfigMaps, {.resource_version = VersionOf(old)});
  t.Cite("5fa9819f29 90bca04962");
  t.Eventually("the watch delivers an error", [&] { return !watch->events().empty(); });
  const WatchRecord& event = watch->events().front();
  t.Expect(event.type == client::EventType::kError, "the event is ERROR");
  api::ApiStatus status = api::ApiStatus::FromValue(event.object);
  t.ExpectEq(status.code(), 410, "its code");
  t.ExpectEq(status.reason(), "Expired", "its reason");
  t.EndCitation();
  t.Eventually("the stream ends", [&] { return watch->ended(); });
}

BEHAVIOUR("api/watch/bookmarks-cover-what-was-sent-and-no-more") {
  std::string version = VersionOf(t.Must(t.List(kConfigMaps), "list"));
  auto watch = t.Watch(kConfigMaps, {.resource_version = version});
  Value first = t.MustCreate(kConfigMaps, ConfigMap("a"));
  Value bookmark;
  const auto has_come = [&] {
    if (watch->ended()) watch = t.Watch(kConfigMaps, {.resource_version = version});
    for (const WatchRecord& event : watch->events_with_bookmarks()) {
      if (event.type == client::EventType::kBookmark) bookmark = event.object;
    }
    return !bookmark.is_null();
  };
  t.Cite("04ce63cb59 e98d505922");
  if (t.cluster().backend() == fixtures::Backend::kRemote) {
    for (int seconds = 0; !has_come() && seconds < 100; ++seconds) t.Sleep(1s);
    if (bookmark.is_null())
      t.NotApplicable(reports::Inferred(
          "watch-cache", "no bookmark arrived within 100 seconds, as with an API server that has no watch cache"));
  } else {
    t.Eventually("a bookmark comes", has_come, 120s);
  }
  t.Cite("04ce63cb59 b515fb8285 e98d505922");
  t.ExpectEq(bookmark["kind"], "ConfigMap", "the bookmark's kind");
  t.Cite("b515fb8285");
  t.Expect(NameOf(bookmark).empty() && !bookmark.Has("data"), "it carries nothing but its version");
  t.Cite("84d6f1d2c3");
  t.Expect(ParseInt(VersionOf(bookmark)).value_or(0) >= ParseInt(VersionOf(first)).value_or(1),
           "its version covers the change that was sent: " + VersionOf(bookmark));
  auto next = t.Watch(kConfigMaps, {.resource_version = VersionOf(bookmark)});
  t.MustCreate(kConfigMaps, ConfigMap("b"));
  t.Eventually("a watch from the bookmark delivers the next change", [&] {
    if (next->ended()) next = t.Watch(kConfigMaps, {.resource_version = VersionOf(bookmark)});
    return !next->events().empty() && NameOf(next->events()[0].object) == "b";
  });
}

}  // namespace kp::conformance
