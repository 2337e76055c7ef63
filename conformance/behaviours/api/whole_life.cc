// What the official tests of an API do with an object of it, for all kinds.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/api/kinds.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance {

using client::PatchType;

namespace {

const client::DeleteOptions kAtOnce{.propagation = client::Propagation::kBackground, .grace_period_seconds = 0};

void ForEachSample(Context& t, const std::function<void(const KindSample&)>& check) {
  for (const KindSample& sample : AllKindSamples(t)) {
    const std::string kind = sample.resource.GroupVersion() + " " + sample.object["kind"].str();
    t.Step(kind);
    try {
      check(sample);
    } catch (TestEnd& end) {
      end.message = kind + ": " + end.message;
      throw;
    }
  }
}

std::string SelectorOf(const KindSample& sample) {
  return "kp=" + sample.object.At({"metadata", "labels", "kp"}).str();
}

// The verbs that the discovery document of its group has for a resource, or for a subresource: "a,b,c".
std::string VerbsOf(Context& t, const client::Resource& resource, const std::string& name) {
  const std::string path = resource.group.empty() ? "/api/" : "/apis/" + std::string(resource.group) + "/";
  const Exchange document = MustSend(t, "GET", path + std::string(resource.version), 200);
  std::string verbs;
  for (const Value& each : document.body["resources"].items()) {
    if (each["name"] != Value(name)) continue;
    for (const Value& verb : each["verbs"].items()) verbs += (verbs.empty() ? "" : ",") + verb.str();
  }
  return verbs;
}

// Whether the object has what was written. The server completes lists and objects.
bool Shows(const Value& object, const Value& status) {
  const api::Member& wanted = status.members()[0];
  const Value& there = object["status"][wanted.key.text()];
  if (wanted.value.is_object()) return !there.empty();
  if (!wanted.value.is_array()) return there == wanted.value;
  return std::ranges::any_of(there.items(), [&](const Value& item) { return item["type"] == wanted.value[0]["type"]; });
}

Value Annotated(std::string_view value) { return Obj({{"metadata", Obj({{"annotations", Obj({{"k", value}})}})}}); }

// Somebody else may write it meanwhile, and fields that a controller has added may have to stay, like collisionCount.
void Replace(Context& t, const KindSample& sample, std::string_view what, const api::Path& path, const Value& value,
             const std::string& subresource = "") {
  t.Eventually(what, [&] {
    const Value latest = t.MustGet(sample.resource, NameOf(sample.object));
    const Value whole = api::ApplyMergePatch(latest.At(path), value);
    return t.Update(sample.resource, latest.With(path, whole), subresource).ok();
  });
}

void ExpectWholeLife(Context& t, const KindSample& sample) {
  const client::Resource& resource = sample.resource;
  const std::string name = NameOf(sample.object);
  t.ExpectEq(VerbsOf(t, resource, std::string(resource.plural)),
             "create,delete,deletecollection,get,list,patch,update,watch", "verbs that discovery tells");
  const std::string version = VersionOf(t.Must(t.List(resource), "list"));
  const client::WatchOptions since{.label_selector = SelectorOf(sample), .resource_version = version};
  auto watch = t.Watch(resource, since);
  const Value made = t.MustCreate(resource, sample.object);
  t.ExpectEq(UidOf(t.MustGet(resource, name)), UidOf(made), "get");
  const Value everywhere = t.Must(t.ListAt({resource, "", "", ""}, {.label_selector = SelectorOf(sample)}), "list");
  t.ExpectEq(everywhere["items"].size(), size_t{1}, "objects with its label in the whole cluster");
  t.MustPatch(resource, name, PatchType::kMerge, Annotated("1"));
  t.ExpectEq(t.MustGet(resource, name).At({"metadata", "annotations", "k"}), "1", "patch");
  Replace(t, sample, "an update of the latest version is taken", {"metadata", "annotations", "k"}, "2");
  t.ExpectEq(t.MustGet(resource, name).At({"metadata", "annotations", "k"}), "2", "update");
  t.MustDelete(resource, name, kAtOnce);
  t.EventuallyGone(resource, name);
  t.MustCreate(resource, sample.object);
  const std::string query = "?propagationPolicy=Background&gracePeriodSeconds=0&labelSelector=kp%3D";
  MustSend(t, "DELETE", PathTo(t, resource) + query + SelectorOf(sample).substr(3), 200);
  t.EventuallyGone(resource, name);
  t.Eventually("the watch has told of its creation, its changes and its end", [&] {
    if (watch->ended()) watch = t.Watch(resource, since);
    const std::vector<WatchRecord>& events = watch->events();
    const auto has = [&](client::EventType type) {
      return std::ranges::any_of(events, [&](const WatchRecord& event) { return event.type == type; });
    };
    return has(client::EventType::kAdded) && has(client::EventType::kModified) && has(client::EventType::kDeleted);
  });
}

void ExpectWritableStatus(Context& t, const KindSample& sample) {
  if (sample.status.is_null()) return;
  const client::Resource& resource = sample.resource;
  const std::string name = NameOf(sample.object);
  t.ExpectEq(VerbsOf(t, resource, std::string(resource.plural) + "/status"), "get,patch,update",
             "verbs that discovery tells for the status");
  const Value made = t.MustCreate(resource, sample.object);
  t.ExpectEq(UidOf(t.Must(t.Get(resource, name, "status"), "get status")), UidOf(made), "the object that it is of");
  // Its controller may write its own view over it, so that a later read would not show it.
  const client::WatchOptions since{.label_selector = SelectorOf(sample), .resource_version = VersionOf(made)};
  auto watch = t.Watch(resource, since);
  Replace(t, sample, "an update of the latest status is taken", {"status"}, sample.status, "status");
  t.Eventually("others see the new status", [&] {
    if (watch->ended()) watch = t.Watch(resource, since);
    return std::ranges::any_of(watch->events(),
                               [&](const WatchRecord& event) { return Shows(event.object, sample.status); });
  });
  const Value patch = Obj({{"status", sample.status}});
  const Value patched = t.Must(t.Patch(resource, name, PatchType::kMerge, patch, "status"), "patch of status");
  t.Expect(Shows(patched, sample.status), "the patched status is answered");
  t.MustDelete(resource, name, kAtOnce);
  t.EventuallyGone(resource, name);
}

// Adds an operation that tests each value of the document that has no parts, also an empty object or list.
void AddTests(const Value& value, const std::string& path, std::vector<Value>& tests) {
  for (const api::Member& member : value.members()) {
    const std::string_view key = member.key.text();
    if (key.find_first_of("/~") == std::string_view::npos && key != "managedFields" && !member.value.is_null())
      AddTests(member.value, path + "/" + std::string(key), tests);
  }
  for (size_t i = 0; i < value.items().size(); ++i) AddTests(value[i], path + "/" + std::to_string(i), tests);
  if (value.members().empty() && value.items().empty())
    tests.push_back(Obj({{"op", "test"}, {"path", path}, {"value", value}}));
}

// A controller may change the object between the read and the patch.
void ExpectPatchedAsRead(Context& t, const KindSample& sample, const std::string& subresource, const Value& change) {
  t.Eventually("a JSON patch applies to the object as it is read", [&] {
    std::vector<Value> operations;
    AddTests(t.MustGet(sample.resource, NameOf(sample.object)), "", operations);
    operations.push_back(change);
    const auto patched = t.Patch(sample.resource, NameOf(sample.object), PatchType::kJson, Value::Array(operations),
                                 subresource, {.dry_run = true});
    if (!patched.ok()) t.Step(patched.error().ToString());
    return patched.ok();
  });
}

}  // namespace

BEHAVIOUR("api/kind/each-takes-json-patches-of-what-it-shows") {
  ForEachSample(t, [&](const KindSample& sample) {
    t.MustCreate(sample.resource, sample.object);
    ExpectPatchedAsRead(t, sample, "", Obj({{"op", "add"}, {"path", "/metadata/labels/patched"}, {"value", "yes"}}));
    if (!sample.status.is_null()) {
      const api::Member& field = sample.status.members()[0];
      const std::string path = "/status/" + std::string(field.key.text());
      ExpectPatchedAsRead(t, sample, "status", Obj({{"op", "add"}, {"path", path}, {"value", field.value}}));
    }
    t.MustDelete(sample.resource, NameOf(sample.object), kAtOnce);
  });
}

BEHAVIOUR("api/kind/each-has-a-whole-life") {
  t.Cite("06f8cc2f14");
  ForEachSample(t, [&](const KindSample& sample) {
    if (!IsClusterWide(sample)) ExpectWholeLife(t, sample);
  });
}

BEHAVIOUR("api/kind/each-status-is-read-and-written") {
  t.Cite("bd7f9ac1e9 d02de93c1a");
  ForEachSample(t, [&](const KindSample& sample) {
    if (!IsClusterWide(sample)) ExpectWritableStatus(t, sample);
  });
}

BEHAVIOUR("api/kind/nodes-and-address-ranges-have-a-whole-life") {
  ForEachSample(t, [&](const KindSample& sample) {
    if (!IsClusterWide(sample)) return;
    ExpectWholeLife(t, sample);
    ExpectWritableStatus(t, sample);
  });
}

}  // namespace kp::conformance
