// Watches: every change once and in order, from where the client says.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::PatchType;

namespace {

constexpr const char* kMine = "kp=watch";
constexpr std::string_view kInitialEnd = "k8s.io/initial-events-end";

Value Labelled(std::string_view name) { return WithLabels(ConfigMap(name), Obj({{"kp", "watch"}})); }

Value OfData(std::string_view value) { return Obj({{"data", Obj({{"k", value}})}}); }

Value OfLabel(const Value& value) { return Obj({{"metadata", Obj({{"labels", Obj({{"kp", value}})}})}}); }

std::string ListVersion(Context& t) {
  return t.Must(t.List(kConfigMaps), "list").At({"metadata", "resourceVersion"}).str();
}

std::string_view TypeName(client::EventType type) {
  switch (type) {
    case client::EventType::kAdded: return "ADDED";
    case client::EventType::kModified: return "MODIFIED";
    case client::EventType::kDeleted: return "DELETED";
    case client::EventType::kBookmark: return "BOOKMARK";
    case client::EventType::kError: return "ERROR";
  }
  return "";
}

// A watch that is opened again from its start when it breaks off; from the same version it then shows the
// same events.
class Stream {
 public:
  Stream(Context& t, client::WatchOptions options) : t_(t), options_(std::move(options)) { Open(); }

  std::vector<WatchRecord> Changes() {
    if (watch_->ended() && watch_->end_status().code() >= 400 && !client::IsUnreachable(watch_->end_status())) {
      t_.Fail("the watch was refused: " + watch_->end_status().ToString());
    }
    if (watch_->ended()) Open();
    return watch_->events();
  }

  std::vector<WatchRecord> Await(size_t count) {
    t_.Eventually("the watch shows " + std::to_string(count) + " changes", [&] { return Changes().size() >= count; });
    return Changes();
  }

  // "ADDED a, DELETED a".
  std::string Text() { return Join(Texts(), ", "); }

  // The same sorted: what is there when a watch starts is told in any order.
  std::string Sorted() {
    std::vector<std::string> texts = Texts();
    std::ranges::sort(texts);
    return Join(texts, ", ");
  }

  const std::vector<WatchRecord>& raw() const { return watch_->events_with_bookmarks(); }

 private:
  void Open() { watch_ = t_.Watch(kConfigMaps, options_); }

  std::vector<std::string> Texts() {
    std::vector<std::string> texts;
    for (const WatchRecord& event : Changes()) {
      texts.push_back(std::string(TypeName(event.type)) + " " + NameOf(event.object));
    }
    return texts;
  }

  Context& t_;
  client::WatchOptions options_;
  std::unique_ptr<Watcher> watch_;
};

}  // namespace

BEHAVIOUR("api/watch/delivers-each-change-once-in-order") {
  Stream stream(t, {.label_selector = kMine, .resource_version = ListVersion(t)});
  Stream second(t, {.label_selector = kMine, .resource_version = ListVersion(t)});
  std::vector<std::string> versions;
  versions.push_back(VersionOf(t.MustCreate(kConfigMaps, Labelled("a"))));
  t.Cite("bd750ac35a");
  for (int i = 0; i < 20; ++i) {
    versions.push_back(VersionOf(t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData(std::to_string(i)))));
  }
  t.EndCitation();
  versions.push_back(VersionOf(t.MustCreate(kConfigMaps, Labelled("b"))));
  t.MustDelete(kConfigMaps, "a");
  t.Cite("322fa58b38 7cc6e4b473 80aa9d1a45 8e29698582 b86b6189e7 e33d06584f e87d58b9f8");
  std::vector<WatchRecord> changes = stream.Await(versions.size() + 1);
  std::string expected = "ADDED a";
  for (int i = 0; i < 20; ++i) expected += ", MODIFIED a";
  t.ExpectEq(stream.Text(), expected + ", ADDED b, DELETED a", "the changes");
  t.Cite(
      "1ceb4837dc 322fa58b38 50471e135b 7cc6e4b473 80aa9d1a45 8e29698582 b86b6189e7 bcedd8573a e33d06584f e87d58b9f8");
  for (size_t i = 0; i < versions.size(); ++i) t.ExpectEq(VersionOf(changes[i].object), versions[i], "a version");
  t.Cite("25bd420131 97669b1e8c b86b6189e7 d06c1312e3 fbd46e0589");
  t.ExpectEq(changes.back().object.At({"data", "k"}), "19", "the deleted object's last state");
  t.EndCitation();
  t.Expect(ParseInt(VersionOf(changes.back().object)).value_or(0) > ParseInt(versions.back()).value_or(0),
           "DELETED carries the version of the delete");
  t.Step("nothing follows, and a second watcher saw the same");
  second.Await(versions.size() + 1);
  t.ExpectEq(second.Text(), stream.Text(), "the changes in the second watch");
  t.Always(
      "no further event", [&] { return stream.Changes().size() == versions.size() + 1; }, 500ms);
}

BEHAVIOUR("api/watch/resumes-from-any-version") {
  std::vector<std::string> versions = {VersionOf(t.MustCreate(kConfigMaps, Labelled("a")))};
  for (int i = 0; i < 5; ++i) {
    versions.push_back(VersionOf(t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData(std::to_string(i)))));
  }
  t.Cite("06c254a5da 07b990eb29 0ec8532f4d 7a7f776c43 7cc6e4b473 807909f627 8e29698582 903a442b31 d8217abf3d");
  for (size_t from = 0; from + 1 < versions.size(); ++from) {
    Stream stream(t, {.label_selector = kMine, .resource_version = versions[from]});
    std::vector<WatchRecord> changes = stream.Await(versions.size() - 1 - from);
    t.ExpectEq(changes.size(), versions.size() - 1 - from, "changes after version " + versions[from]);
    for (size_t i = 0; i < changes.size(); ++i) {
      t.Expect(changes[i].type == client::EventType::kModified, "it is MODIFIED");
      t.ExpectEq(VersionOf(changes[i].object), versions[from + 1 + i], "its version");
    }
  }
}

BEHAVIOUR("api/watch/without-version-starts-with-what-is-there") {
  t.MustCreate(kConfigMaps, Labelled("a"));
  t.MustCreate(kConfigMaps, Labelled("b"));
  Stream stream(t, {.label_selector = kMine});
  t.Cite("037c8e9072 4869a7a8d1 a12c41b9c5");
  stream.Await(2);
  t.ExpectEq(stream.Sorted(), "ADDED a, ADDED b", "the existing objects");
  t.EndCitation();
  t.MustCreate(kConfigMaps, Labelled("c"));
  t.Cite("0f8fef5179");
  stream.Await(3);
  t.ExpectEq(stream.Sorted(), "ADDED a, ADDED b, ADDED c", "with the new object");
}

BEHAVIOUR("api/watch/bookmark-ends-the-initial-events") {
  t.MustCreate(kConfigMaps, Labelled("a"));
  Value last = t.MustCreate(kConfigMaps, Labelled("b"));
  Stream stream(t, {.label_selector = kMine, .send_initial_events = true});
  auto ended = [&] {
    stream.Changes();
    return !stream.raw().empty() && stream.raw().back().type == client::EventType::kBookmark;
  };
  t.Cite("c0e68cc7a3");
  t.Eventually("a bookmark after the initial events", ended);
  t.ExpectEq(stream.Sorted(), "ADDED a, ADDED b", "before the bookmark");
  const Value& bookmark = stream.raw().back().object;
  t.ExpectEq(bookmark["kind"], "ConfigMap", "the bookmark's kind");
  t.ExpectEq(bookmark.At({"metadata", "annotations", kInitialEnd}), "true", "the annotation initial-events-end");
  t.Cite("399ac6fa9c");
  t.Expect(ParseInt(VersionOf(bookmark)).value_or(0) >= ParseInt(VersionOf(last)).value_or(1),
           "the bookmark's version covers what was sent: " + VersionOf(bookmark));
  t.Step("go on from the bookmark");
  Stream next(t, {.label_selector = kMine, .resource_version = VersionOf(bookmark)});
  t.MustCreate(kConfigMaps, Labelled("c"));
  next.Await(1);
  t.ExpectEq(next.Text(), "ADDED c", "after the bookmark");
}

BEHAVIOUR("api/watch/initial-events-need-bookmarks-and-a-match") {
  std::string path = PathTo(t, kConfigMaps) + "?watch=true&timeoutSeconds=1&sendInitialEvents=true";
  for (const char* rest : {"", "&allowWatchBookmarks=true"}) {
    api::ApiStatus refused = api::ApiStatus::FromValue(MustSend(t, "GET", path + rest, 422).body);
    t.ExpectEq(refused.reason(), "Invalid", "the reason");
    ExpectCause(t, refused, "resourceVersionMatch", "FieldValueForbidden");
    t.ExpectEq(refused.causes().size(), size_t{1}, "the causes");
  }
  // Bookmarks are asked for apart.
  MustSend(t, "GET", path + "&resourceVersionMatch=NotOlderThan", 200);
}

BEHAVIOUR("api/watch/selector-shows-comers-and-goers") {
  Stream stream(t, {.label_selector = kMine, .resource_version = ListVersion(t)});
  t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "0"}})));
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfLabel("watch"));
  Value in = t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("1"));
  Value out = t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfLabel(nullptr).With("data", Obj({{"k", "2"}})));
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("3"));
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfLabel("watch"));
  t.MustDelete(kConfigMaps, "a");
  std::vector<WatchRecord> changes = stream.Await(5);
  t.ExpectEq(stream.Text(), "ADDED a, MODIFIED a, DELETED a, ADDED a, DELETED a", "the changes");
  t.ExpectEq(VersionOf(changes[1].object), VersionOf(in), "the version of MODIFIED");
  t.ExpectEq(VersionOf(changes[2].object), VersionOf(out), "the version of the DELETED event");
  t.ExpectEq(changes[2].object.At({"data", "k"}), "1", "it has the object's last matching state");
}

BEHAVIOUR("api/watch/of-one-object-by-field-selector") {
  Stream stream(t, {.field_selector = "metadata.name=b", .resource_version = ListVersion(t)});
  t.MustCreate(kConfigMaps, ConfigMap("a"));
  t.MustCreate(kConfigMaps, ConfigMap("b"));
  t.MustDelete(kConfigMaps, "a");
  t.MustDelete(kConfigMaps, "b");
  stream.Await(2);
  t.ExpectEq(stream.Text(), "ADDED b, DELETED b", "the changes");
}

BEHAVIOUR("api/watch/of-one-namespace-or-of-all") {
  const std::string other = NameOf(t.MustCreate(client::kNamespaces, Named(t.UniqueName("kp-other"))));
  const std::string mark = t.UniqueName("mark");
  const std::string version = ListVersion(t);
  const Value object = WithLabels(ConfigMap("a"), Obj({{"kp", mark}}));
  t.Cite("1593917364 367b813e3c 9edfadb004 be1e5e594a d76e6eb92f f0d0d449a8");
  t.Must(t.CreateAt({kConfigMaps, other, "", ""}, object), "create there");
  t.MustCreate(kConfigMaps, object);
  t.EndCitation();
  const auto told = [&](const std::string& path) {
    const std::string query = "?watch=true&timeoutSeconds=3&labelSelector=kp%3D" + mark + "&resourceVersion=" + version;
    std::vector<std::string> namespaces;
    const Exchange answer = MustSend(t, "GET", path + query, 200);
    for (std::string_view line : Split(answer.text, '\n')) {
      if (!line.empty()) namespaces.push_back((*api::ParseJson(line))["object"]["metadata"]["namespace"].str());
    }
    return Join(namespaces, ", ");
  };
  t.Cite("822ee3c5e8 d76e6eb92f");
  t.ExpectEq(told(PathTo(t, kConfigMaps)), t.ns(), "the namespaces in the watch of one namespace");
  t.Cite("d76e6eb92f");
  t.ExpectEq(told("/api/v1/configmaps"), other + ", " + t.ns(),
             "the namespaces in the watch of all, in the order of changes");
}

BEHAVIOUR("api/watch/ends-in-order-after-its-time") {
  std::string version = ListVersion(t);
  t.MustCreate(kConfigMaps, Labelled("a"));
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, OfData("1"));
  std::string query = "?watch=true&timeoutSeconds=3&labelSelector=kp%3Dwatch&resourceVersion=" + version;
  t.Cite("0bc3042a53 29734a9efb");
  Exchange answer = MustSend(t, "GET", PathTo(t, kConfigMaps) + query, 200);
  t.Expect(answer.headers.Get("content-type").starts_with("application/json"), "the stream is application/json");
  std::string types;
  for (std::string_view line : Split(answer.text, '\n')) {
    if (line.empty()) continue;
    Result<Value> event = api::ParseJson(line);
    t.Expect(event.ok(), "a line is one JSON document: " + std::string(line));
    t.ExpectEq((*event)["object"]["kind"], "ConfigMap", "the kind of the object in an event");
    types += (*event)["type"].str() + " ";
  }
  t.ExpectEq(types, "ADDED MODIFIED ", "the events, one a line");
}

BEHAVIOUR("api/watch/version-that-is-no-number-is-refused") {
  // Upstream's code for it is not documented, and has been 400, 422 and 500.
  t.Once([&] {
    for (const char* query : {"?watch=true&timeoutSeconds=1&resourceVersion=x", "?resourceVersion=x"}) {
      Exchange answer = Send(t, "GET", PathTo(t, kConfigMaps) + query);
      t.Expect(answer.status >= 400, "the request is refused: " + answer.text);
      t.ExpectEq(answer.body["kind"], "Status", "the answer");
    }
  });
}

BEHAVIOUR("api/watch/as-server-sent-events") {
  std::string version = ListVersion(t);
  t.MustCreate(kConfigMaps, Labelled("a"));
  std::string query = "?watch=true&timeoutSeconds=1&labelSelector=kp%3Dwatch&resourceVersion=" + version;
  Exchange answer = MustSend(t, "GET", PathTo(t, kConfigMaps) + query, 200, {.accept = "text/event-stream"});
  t.Expect(answer.headers.Get("content-type").starts_with("text/event-stream"), "the stream is text/event-stream");
  size_t data = answer.text.find("data: ");
  t.Expect(data != std::string::npos, "there is a data line: " + answer.text);
  std::string line = answer.text.substr(data + 6, answer.text.find('\n', data) - data - 6);
  Result<Value> event = api::ParseJson(line);
  t.Expect(event.ok(), "its data is JSON: " + line);
  t.ExpectEq((*event)["type"], "ADDED", "the event's type");
  t.ExpectEq(NameOf((*event)["object"]), "a", "the event's object");
  t.Expect(answer.text.find("\n\n", data) != std::string::npos, "a blank line ends the event");
}

}  // namespace kp::conformance
