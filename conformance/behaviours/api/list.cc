// Lists: pages, versions, selectors.
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kLeases;
using client::kPods;
using client::PatchType;

namespace {

const std::string kMine = "kp=list";

Value Labelled(std::string_view name, const Value& labels = Value::EmptyObject()) {
  return WithLabels(ConfigMap(name), labels.With("kp", "list"));
}

std::string ListVersion(const Value& list) { return list.At({"metadata", "resourceVersion"}).str(); }

std::vector<Value> ItemsOf(const Value& list) {
  return std::vector<Value>(list["items"].items().begin(), list["items"].items().end());
}

std::string Selected(Context& t, const std::string& selector) {
  std::string names = NamesOf(t.MustList(kConfigMaps, {.label_selector = selector}));
  std::erase(names, ' ');
  return names;
}

}  // namespace

BEHAVIOUR("api/list/shows-every-acknowledged-write") {
  std::string expected;
  t.Cite("3df7740049 a12c41b9c5 b259ac17d3 eccd123918");
  for (char c = 'a'; c <= 'h'; ++c) {
    if (t.UnderFaults()) t.Sleep(500ms);  // until something has failed
    t.MustCreate(kConfigMaps, Labelled(std::string(1, c)));
    expected += c;
    t.ExpectEq(Selected(t, kMine), expected, "the list right after the create");
  }
  t.MustDelete(kConfigMaps, "a");
  t.ExpectEq(Selected(t, kMine), expected.substr(1), "the list right after the delete");
}

BEHAVIOUR("api/list/is-of-its-kind-and-namespace") {
  t.MustCreate(kConfigMaps, Labelled("a"));
  Value list = t.Must(t.List(kConfigMaps), "list");
  t.Cite("6b75fdf0c2");
  t.ExpectEq(list["kind"], "ConfigMapList", "the list's kind");
  t.EndCitation();
  t.ExpectEq(list["apiVersion"], "v1", "the list's version");
  t.Cite("4b4300eea9 50471e135b ae5af2d67a");
  t.Expect(ParseInt(ListVersion(list)).value_or(0) > 0, "the list has a resourceVersion");
  t.Cite("4b4300eea9 822ee3c5e8 eaced53544");
  for (const Value& item : ItemsOf(list)) t.ExpectEq(item.At({"metadata", "namespace"}), t.ns(), "namespace");
  t.EndCitation();
  Value everywhere = t.Must(t.ListAt({kConfigMaps, "", "", ""}, {.label_selector = kMine}), "list all namespaces");
  bool seen = false;
  for (const Value& item : ItemsOf(everywhere)) seen |= item.At({"metadata", "namespace"}).AsString() == t.ns();
  t.Expect(seen, "the list of all namespaces shows this one's object");
  t.Expect(t.Must(t.List(kLeases), "list of nothing")["items"].is_array(), "an empty list has items: []");
}

BEHAVIOUR("api/list/pages-show-one-state-of-the-store") {
  // Of a kind that no cluster puts into namespaces by itself.
  for (char c = 'a'; c <= 'g'; ++c) t.MustCreate(kLeases, Named("m-" + std::string(1, c)));
  Value whole = t.Must(t.List(kLeases), "list");
  size_t total = whole["items"].size();
  Value page = t.Must(t.List(kLeases, {.limit = 3}), "first page");
  std::string version = ListVersion(page);
  t.Step("write between the pages");
  t.MustDelete(kLeases, "m-g");
  t.MustCreate(kLeases, Named("m-f2"));
  std::vector<Value> seen = ItemsOf(page);
  t.Cite("08725fd791 4e92d356be 88d29f360e be9d78bfe0 d43346ec82 dd590e4e71 ecaabef2c2 f3c7216aac f55238bd77");
  for (int pages = 1; !page.At({"metadata", "continue"}).empty(); ++pages) {
    t.Expect(pages < 20, "the pages come to an end");
    t.ExpectEq(page["items"].size(), size_t{3}, "objects on a full page");
    t.Cite(
        "02f9246ef5 08725fd791 4e92d356be 88d29f360e a724137dc4 be9d78bfe0 d43346ec82 dd590e4e71 ecaabef2c2 f3c7216aac "
        "f55238bd77");
    t.ExpectEq(page.At({"metadata", "remainingItemCount"}), total - seen.size(), "remainingItemCount");
    t.Cite("08725fd791 4e92d356be 88d29f360e be9d78bfe0 d43346ec82 dd590e4e71 ecaabef2c2 f3c7216aac f55238bd77");
    std::string token = page.At({"metadata", "continue"}).str();
    page = t.Must(t.List(kLeases, {.limit = 3, .continue_token = token}), "next page");
    t.Cite(
        "08725fd791 471b4ee200 4e92d356be 88d29f360e be9d78bfe0 d43346ec82 db21ffe08f dd590e4e71 e33d06584f ecaabef2c2 "
        "f3c7216aac f55238bd77");
    t.ExpectEq(ListVersion(page), version, "resourceVersion of the next page");
    t.Cite("08725fd791 4e92d356be 88d29f360e be9d78bfe0 d43346ec82 dd590e4e71 ecaabef2c2 f3c7216aac f55238bd77");
    for (const Value& item : ItemsOf(page)) seen.push_back(item);
  }
  t.Expect(page.At({"metadata", "remainingItemCount"}).is_null(), "nothing remains after the last page");
  t.ExpectEq(NamesOf(seen), NamesOf(ItemsOf(whole)), "names over all pages");
}

BEHAVIOUR("api/list/invalid-continue-is-400") {
  t.ExpectError(t.List(kConfigMaps, {.limit = 1, .continue_token = "no-token"}), 400, "BadRequest");
}

BEHAVIOUR("api/list/exact-version-shows-the-past") {
  Value made = t.MustCreate(kConfigMaps, Labelled("a").With("data", Obj({{"k", "old"}})));
  t.MustPatch(kConfigMaps, "a", PatchType::kMerge, Obj({{"data", Obj({{"k", "new"}})}}));
  t.MustCreate(kConfigMaps, Labelled("b"));
  t.Cite("04c11c3fc3 07b990eb29 0ba1320006 7a7f776c43 cfe6ec3621 d634e50033");
  std::vector<Value> past = t.MustList(
      kConfigMaps, {.label_selector = kMine, .resource_version = VersionOf(made), .resource_version_match = "Exact"});
  t.ExpectEq(NamesOf(past), "a", "names at the version of the first create");
  t.ExpectEq(past[0].At({"data", "k"}), "old", "data at that version");
  t.Cite("0ba1320006 36c7231c77 61fae09705 cfe6ec3621");
  Value recent = t.Must(
      t.List(kConfigMaps,
             {.label_selector = kMine, .resource_version = VersionOf(made), .resource_version_match = "NotOlderThan"}),
      "list not older than the first create");
  t.Expect(ParseInt(ListVersion(recent)).value_or(0) >= ParseInt(VersionOf(made)).value_or(1),
           "the list is not older than asked: " + ListVersion(recent));
  t.EndCitation();
  t.MustList(kConfigMaps, {.resource_version = "0"});
}

BEHAVIOUR("api/list/version-of-the-future-is-504") {
  int64_t now = ParseInt(ListVersion(t.Must(t.List(kConfigMaps), "list"))).value_or(0);
  t.Cite("36c7231c77 9eccbeb1fd");
  t.Once([&] {
    auto answer = t.List(kConfigMaps, {.resource_version = std::to_string(now + 1'000'000)});
    api::ApiStatus status = t.MustFail(answer, 504, "Timeout", "Too large resource version");
    t.Expect(status.HasCause("ResourceVersionTooLarge"), "cause ResourceVersionTooLarge: " + status.ToString());
    // Only the watch cache suggests a delay, and --watch-cache=false turns it off.
    if (IsRemote(t) && status.retry_after_seconds() == 0) return;
    t.ExpectEq(status.retry_after_seconds(), 1, "retryAfterSeconds");
  });
}

BEHAVIOUR("api/list/impossible-versions-are-refused") {
  t.Cite("21542d90e7 d634e50033");
  ExpectCause(t, t.MustFail(t.List(kConfigMaps, {.resource_version_match = "Exact"}), 422, "Invalid"),
              "resourceVersionMatch", "FieldValueForbidden");
  t.EndCitation();
  ExpectCause(
      t, t.MustFail(t.List(kConfigMaps, {.resource_version = "5", .resource_version_match = "Newest"}), 422, "Invalid"),
      "resourceVersionMatch", "FieldValueNotSupported");
  t.Cite("d634e50033");
  ExpectCause(
      t, t.MustFail(t.List(kConfigMaps, {.resource_version = "0", .resource_version_match = "Exact"}), 422, "Invalid"),
      "resourceVersionMatch", "FieldValueForbidden");
}

BEHAVIOUR("api/selector/label-requirements") {
  t.MustCreate(kConfigMaps, Labelled("a", Obj({{"env", "prod"}, {"tier", "web"}})));
  t.MustCreate(kConfigMaps, Labelled("b", Obj({{"env", "prod"}})));
  t.MustCreate(kConfigMaps, Labelled("c", Obj({{"env", "test"}, {"tier", "db"}})));
  t.MustCreate(kConfigMaps, Labelled("d"));
  struct Row {
    const char* selector;
    const char* names;
  };
  t.Cite("93131786c6 9c78bf8c33 a3f0cb44c9");
  for (const Row& row : std::initializer_list<Row>{{"env=prod", "ab"},
                                                   {"env==prod", "ab"},
                                                   {"env!=prod", "cd"},
                                                   {"env in (prod,test)", "abc"},
                                                   {"env notin (prod)", "cd"},
                                                   {"tier", "ac"},
                                                   {"!tier", "bd"},
                                                   {"env=prod,!tier", "b"},
                                                   {"env=prod,env=test", ""}}) {
    t.ExpectEq(Selected(t, kMine + "," + row.selector), row.names, row.selector);
  }
  t.EndCitation();
  for (const char* wrong : {"env in prod", "=x", "a b", "env in (a", "kp=list,,"}) {
    t.ExpectError(t.List(kConfigMaps, {.label_selector = wrong}), 400, "BadRequest");
  }
}

BEHAVIOUR("api/selector/fields") {
  t.MustCreate(kConfigMaps, Labelled("a"));
  t.MustCreate(kConfigMaps, Labelled("b"));
  auto names = [&](const std::string& fields) {
    return NamesOf(t.MustList(kConfigMaps, {.label_selector = kMine, .field_selector = fields}));
  };
  t.ExpectEq(names("metadata.name=a"), "a", "metadata.name=a");
  t.ExpectEq(names("metadata.name!=a"), "b", "metadata.name!=a");
  t.ExpectEq(names("metadata.name=a,metadata.namespace=" + t.ns()), "a", "name and namespace");
  t.ExpectEq(names("metadata.namespace=elsewhere"), "", "another namespace");
  Value pod = Pod("p", Obj({{"kp", "list"}})).With({"spec", "nodeSelector"}, Obj({{"no", "node"}}));
  t.MustCreate(kPods, pod);
  auto pods = [&](const std::string& fields) { return NamesOf(t.MustList(kPods, {.field_selector = fields})); };
  t.ExpectEq(pods("status.phase=Pending,spec.restartPolicy=Always,spec.nodeName="), "p", "fields of pods");
  t.ExpectEq(pods("status.phase!=Pending"), "", "no other phase");
}

BEHAVIOUR("api/selector/unknown-field-is-400") {
  t.MustCreate(kConfigMaps, ConfigMap("a", Obj({{"k", "v"}})));
  t.ExpectError(t.List(kConfigMaps, {.field_selector = "data.k=v"}), 400, "BadRequest");
  t.ExpectError(t.List(kPods, {.field_selector = "spec.containers=x"}), 400, "BadRequest");
  t.ExpectError(t.List(kConfigMaps, {.field_selector = "metadata.name"}), 400, "BadRequest");
}

}  // namespace kp::conformance
