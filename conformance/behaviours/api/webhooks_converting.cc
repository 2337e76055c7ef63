// Webhooks that convert custom objects between the versions of their kind. Those of the tests have `host: "a:1"` in v1,
// and `host: a`, `port: "1"` in v2. What v1 calls `admin`, v2 calls `owner`.
#include <exception>
#include <memory>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/api/webhooks.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/guest/conversion_end.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kCustomResourceDefinitions;

namespace {

constexpr char kFirst[] = "{type: object, properties: {host: {type: string}, admin: {type: string}}}";
constexpr char kSecond[] =
    "{type: object, properties: {host: {type: string}, port: {type: string}, owner: {type: string}}}";

Value InVersion(const Value& object, const std::string& api_version) {
  const std::string host = object["host"].str();
  Value same = object.With("apiVersion", api_version).Without("admin").Without("owner");
  const Value& person = object.Has("admin") ? object["admin"] : object["owner"];
  if (!person.is_null()) same = same.With(api_version.ends_with("/v1") ? "admin" : "owner", person);
  if (!object.Has("host")) return same;
  if (api_version.ends_with("/v1")) return same.With("host", host + ":" + object["port"].str()).Without("port");
  const size_t colon = host.find(':');
  return same.With("host", host.substr(0, colon)).With("port", host.substr(colon + 1));
}

WebhookAnswer Converted(const Value& question) {
  const Value& request = question["request"];
  Value objects = Value::EmptyArray();
  for (const Value& object : request["objects"].items()) {
    objects = objects.Append(InVersion(object, request["desiredAPIVersion"].str()));
  }
  return WebhookAnswer::Of(
      Obj({{"apiVersion", question["apiVersion"]},
           {"kind", question["kind"]},
           {"response",
            Obj({{"uid", request["uid"]}, {"result", Obj({{"status", "Success"}})}, {"convertedObjects", objects}})}}));
}

WebhookAnswer ConvertedAndLabelled(const Value& question) {
  Value objects = Value::EmptyArray();
  for (const Value& object : question["request"]["objects"].items()) {
    objects = objects.Append(object.With({"metadata", "labels", "converted"}, "yes"));
  }
  return Converted(question.With({"request", "objects"}, objects));
}

// Turns conversion off when a test ends early.
class Farewell {
 public:
  Farewell(Context& t, std::string definition) : t_(t), definition_(std::move(definition)) {}
  ~Farewell() {
    if (std::uncaught_exceptions() == 0) return;
    EndConversion(t_.cluster(), definition_);
  }

 private:
  Context& t_;
  const std::string definition_;
};

struct TwoVersions {
  client::Resource first;
  client::Resource second;
  std::string definition;
  std::unique_ptr<const Farewell> farewell;

  Value Object(std::string_view name, std::string_view host) const {
    return Named(name).With("apiVersion", first.GroupVersion()).With("kind", "Site").With("host", host);
  }
};

// Stored as v1.
TwoVersions Define(Context& t, const OwnWebhook& webhook) {
  const std::string group = t.UniqueName("g") + ".example.com";
  const auto version = [](std::string_view name, bool stored, const char* schema) {
    return Obj({{"name", name},
                {"served", true},
                {"storage", stored},
                {"schema", Obj({{"openAPIV3Schema", *api::ParseYaml(schema)}})}});
  };
  const Value server = webhook.ClientConfig("/convert");
  const Value conversion =
      Obj({{"strategy", "Webhook"},
           {"webhook", Obj({{"clientConfig", server}, {"conversionReviewVersions", Arr({"v1"})}})}});
  const Value spec = Obj({{"group", group},
                          {"scope", "Namespaced"},
                          {"names", Obj({{"plural", "sites"}, {"kind", "Site"}})},
                          {"versions", Arr({version("v1", true, kFirst), version("v2", false, kSecond)})},
                          {"conversion", conversion}});
  t.MustCreate(kCustomResourceDefinitions, Named("sites." + group)
                                               .With("apiVersion", "apiextensions.k8s.io/v1")
                                               .With("kind", "CustomResourceDefinition")
                                               .With("spec", spec));
  TwoVersions kind{{group, "v1", "sites", true},
                   {group, "v2", "sites", true},
                   "sites." + group,
                   std::make_unique<const Farewell>(t, "sites." + group)};
  t.Eventually("its objects are served", [&] { return t.List(kind.first).ok() && t.List(kind.second).ok(); });
  return kind;
}

// Without their webhook, nobody could read the objects to delete them.
void Leave(Context& t, const TwoVersions& kind) {
  t.MustDelete(kCustomResourceDefinitions, kind.definition);
  t.EventuallyGone(kCustomResourceDefinitions, kind.definition);
}

Context::ApiResult Apply(Context& t, const client::Resource& version, const std::string& manager, const Value& fields,
                         const client::WriteOptions& options = {}) {
  Value object = Named("a").With("apiVersion", version.GroupVersion()).With("kind", "Site");
  for (const api::Member& field : fields.members()) object = object.With(field.key.text(), field.value);
  return t.Patch(version, "a", client::PatchType::kApply, object, "",
                 {.field_manager = manager, .force = options.force});
}

// "manager v1: f:host", with those of each manager.
std::string OwnersOf(const Value& object) {
  std::set<std::string> owners;
  for (const Value& entry : object["metadata"]["managedFields"].items()) {
    std::string text = entry["manager"].str() + " " + api::GroupVersion::Parse(entry["apiVersion"].str()).version + ":";
    for (const api::Member& field : entry["fieldsV1"].members()) text += " " + std::string(field.key.text());
    owners.insert(text);
  }
  return Join(std::vector(owners.begin(), owners.end()), ", ");
}

}  // namespace

BEHAVIOUR("api/conversion/objects-have-all-versions") {
  const OwnWebhook webhook(t, Converted);
  const TwoVersions kind = Define(t, webhook);
  t.MustCreate(kind.first, kind.Object("a", "web:80"));
  t.Step("the other version");
  t.Cite("3e25a70efe 52e66730ac 8a0552ae4a ca2f4c2d1d f093ef75e0 fb851d545f fd6370ea7b");
  const Value read = t.MustGet(kind.second, "a");
  t.ExpectEq(read["apiVersion"], kind.second.GroupVersion(), "apiVersion");
  t.ExpectEq(read["host"], "web", "host");
  t.ExpectEq(read["port"], "80", "port");
  t.Cite("3e25a70efe 52e66730ac 8a0552ae4a fb851d545f fd6370ea7b");
  const Value& request = webhook.questions().back()["request"];
  t.ExpectEq(request["desiredAPIVersion"], kind.second.GroupVersion(), "the version that the webhook is asked for");
  t.Cite("3e25a70efe 52e66730ac fd6370ea7b");
  t.Step("a write in the other version");
  t.Cite("3e25a70efe 52e66730ac e614a416a4 fd6370ea7b");
  t.MustUpdate(kind.second, read.With("port", "81"));
  t.ExpectEq(t.MustGet(kind.first, "a")["host"], "web:81", "host in v1");
  t.Cite("52e66730ac fd6370ea7b");
  const Value other = kind.Object("b", "db").With("apiVersion", kind.second.GroupVersion()).With("port", "5432");
  t.ExpectEq(t.MustCreate(kind.second, other)["port"], "5432", "port of a new object");
  t.ExpectEq(t.MustGet(kind.first, "b")["host"], "db:5432", "host in v1");
  t.MustPatch(kind.second, "b", client::PatchType::kMerge, Obj({{"port", "1"}}));
  t.ExpectEq(t.MustGet(kind.first, "b")["host"], "db:1", "host after a patch");
  t.Step("a deletion in the other version");
  t.MustDelete(kind.second, "b");
  t.EventuallyGone(kind.first, "b");
  t.EndCitation();
  Leave(t, kind);
}

BEHAVIOUR("api/conversion/lists-mix-stored-versions") {
  const OwnWebhook webhook(t, ConvertedAndLabelled);
  const TwoVersions kind = Define(t, webhook);
  t.MustCreate(kind.first, kind.Object("a", "web:80"));
  t.Step("new objects are stored as v2");
  const Value change = Arr({Obj({{"op", "replace"}, {"path", "/spec/versions/0/storage"}, {"value", false}}),
                            Obj({{"op", "replace"}, {"path", "/spec/versions/1/storage"}, {"value", true}})});
  t.Cite("7d65fbb59d");
  t.MustPatch(kCustomResourceDefinitions, kind.definition, client::PatchType::kJson, change);
  t.ExpectEq(t.MustGet(kCustomResourceDefinitions, kind.definition)["status"]["storedVersions"], Arr({"v1", "v2"}),
             "storedVersions");
  t.MustCreate(kind.first, kind.Object("b", "db:5432"));
  const auto all = [&](const client::Resource& resource, std::string_view field) {
    std::string found;
    for (const Value& object : t.MustList(resource)) found += object[field].str() + " ";
    return found;
  };
  t.ExpectEq(all(kind.second, "port"), "80 5432 ", "ports in v2");
  t.ExpectEq(all(kind.first, "host"), "web:80 db:5432 ", "hosts in v1");
  t.EndCitation();
  t.Eventually("a list from the cache selects both objects by the label that the webhook adds", [&] {
    return t.MustList(kind.second, {.label_selector = "converted=yes", .resource_version = "0"}).size() == 2;
  });
  Leave(t, kind);
}

BEHAVIOUR("api/conversion/watches-tell-their-version") {
  const OwnWebhook webhook(t, Converted);
  const TwoVersions kind = Define(t, webhook);
  t.MustCreate(kind.first, kind.Object("a", "web:80"));
  t.Cite("e8d8dc93c6");
  const auto watcher = t.Watch(kind.second);
  t.Eventually("the object that was there", [&] { return !watcher->events().empty(); });
  t.ExpectEq(watcher->events()[0].object["port"], "80", "port");
  t.MustPatch(kind.first, "a", client::PatchType::kMerge, Obj({{"host", "web:81"}}));
  t.MustDelete(kind.first, "a");
  t.Eventually("a change and a deletion", [&] { return watcher->events().size() >= 3; });
  for (size_t i = 1; i < 3; ++i) {
    const Value object = watcher->events()[i].object;
    t.ExpectEq(object["apiVersion"], kind.second.GroupVersion(), "apiVersion");
    t.ExpectEq(object["port"], "81", "port");
  }
  t.EndCitation();
  Leave(t, kind);
}

BEHAVIOUR("api/conversion/managers-conflict-across-versions") {
  const OwnWebhook webhook(t, Converted);
  const TwoVersions kind = Define(t, webhook);
  t.Must(Apply(t, kind.first, "old", Obj({{"host", "web:80"}, {"admin", "ann"}})), "apply in v1");
  t.Step("another value for a field that has another name in v1");
  t.ExpectConflict(Apply(t, kind.second, "new", Obj({{"owner", "bob"}})), ".admin");
  const Value forced = t.Must(Apply(t, kind.second, "new", Obj({{"owner", "bob"}}), {.force = true}), "force it");
  t.Cite("517bbf0bc0 8fa8f74f4d");
  t.ExpectEq(OwnersOf(forced), "new v2: f:owner, old v1: f:host", "managers");
  t.Step("an update in v2 takes a field from its manager in v1");
  t.Must(t.Patch(kind.second, "a", client::PatchType::kMerge, Obj({{"port", "81"}}), "", {.field_manager = "edit"}),
         "patch in v2");
  t.ExpectEq(OwnersOf(t.MustGet(kind.first, "a")), "edit v2: f:port, new v2: f:owner", "managers");
  t.EndCitation();
  t.Step("a field with the same name that does not change in v2");
  t.Must(Apply(t, kind.second, "host", Obj({{"host", "web"}})), "share the host");
  const Context::ApiResult conflict = Apply(t, kind.first, "old", Obj({{"host", "web:82"}}));
  t.ExpectConflict(conflict, ".port", "with 1 conflict");
  t.ExpectEq(conflict.error().causes().size(), 1, "the number of conflicts");
  Leave(t, kind);
}

BEHAVIOUR("api/conversion/apply-removes-fields-across-versions") {
  const OwnWebhook webhook(t, Converted);
  const TwoVersions kind = Define(t, webhook);
  const Value site = Obj({{"host", "web:80"}});
  t.Must(Apply(t, kind.first, "one", site.With("admin", "ann")), "apply in v1");
  t.Must(Apply(t, kind.second, "two", Obj({{"owner", "ann"}})), "share a field in v2");
  t.ExpectEq(t.Must(Apply(t, kind.first, "one", site), "apply without it")["admin"], "ann", "the shared field");
  t.Step("its last manager moves to v1, and leaves it out");
  const Value left = t.Must(Apply(t, kind.first, "two", site), "apply in v1");
  t.Expect(!left.Has("admin"), "the field is removed");
  t.ExpectEq(OwnersOf(left), "one v1: f:host, two v1: f:host", "managers");
  Leave(t, kind);
}

BEHAVIOUR("api/conversion/fails-with-its-webhook") {
  enum class Mood : unsigned char { kFine, kRefuses, kRenames, kForgets };
  Mood mood = Mood::kFine;
  const OwnWebhook webhook(t, [&mood](const Value& question) {
    const Value fine = *api::ParseYaml(Converted(question).body);
    if (mood == Mood::kRefuses) {
      return WebhookAnswer::Of(
          fine.With({"response", "result"}, Obj({{"status", "Failure"}, {"message", "no-such-port"}})));
    }
    const Value& objects = fine["response"]["convertedObjects"];
    if (mood == Mood::kForgets) return WebhookAnswer::Of(fine.With({"response", "convertedObjects"}, Arr({})));
    if (mood == Mood::kRenames && !objects.empty()) {
      const Value renamed = objects[0].With({"metadata", "name"}, "other");
      return WebhookAnswer::Of(fine.With({"response", "convertedObjects"}, Arr({renamed})));
    }
    return WebhookAnswer::Of(fine);
  });
  const TwoVersions kind = Define(t, webhook);
  const auto fails = [&](Mood now, const std::string& name, std::string_view why) {
    mood = now;
    t.MustCreate(kind.first, kind.Object(name, "web:80"));
    api::ApiStatus failure;
    t.Once([&] { failure = t.MustFail(t.Get(kind.second, name), 500, "", why); });
    const std::string start = "conversion webhook for " + kind.first.GroupVersion() + ", Kind=Site ";
    t.ExpectSays(failure.message(), start);
    t.MustGet(kind.first, name);
    mood = Mood::kFine;
    t.MustGet(kind.second, name);
  };
  t.Cite("f093ef75e0");
  fails(Mood::kRefuses, "a", "failed: no-such-port");
  t.Cite("ca2f4c2d1d");
  fails(Mood::kForgets, "b", "returned 0 objects, expected 1");
  t.EndCitation();
  fails(Mood::kRenames, "c", "must have the same name: c != other");
  Leave(t, kind);
}

}  // namespace kp::conformance
