// What holds for each kind, said once for all of them.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/kinds.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/validation/rules.h"

namespace kp::conformance {

using client::PatchType;

namespace {

const client::DeleteOptions kAtOnce{.propagation = client::Propagation::kBackground, .grace_period_seconds = 0};

std::string MarkOf(const KindSample& sample) { return sample.object.At({"metadata", "labels", "kp"}).str(); }

void ForEachKind(Context& t, const std::function<void(const KindSample&)>& check) {
  for (const KindSample& sample : KindSamples(t)) {
    t.Step(sample.object["kind"].str());
    try {
      check(sample);
    } catch (TestEnd& end) {
      end.message = sample.object["kind"].str() + ": " + end.message;
      throw;
    }
  }
}

void Remove(Context& t, const KindSample& sample) {
  t.MustDelete(sample.resource, NameOf(sample.object), kAtOnce);
  t.EventuallyGone(sample.resource, NameOf(sample.object));
}

Value Annotated(std::string_view value) { return Obj({{"metadata", Obj({{"annotations", Obj({{"k", value}})}})}}); }

}  // namespace

BEHAVIOUR("api/kind/each-is-kept-until-it-is-deleted") {
  t.Cite("35b83b42be 518ebf6a20 9291c55f3f a60b7c1487 b49e46abbd b571275d3a eaced53544 fa0b534e96");
  ForEachKind(t, [&](const KindSample& sample) {
    const std::string name = NameOf(sample.object);
    const Value made = t.MustCreate(sample.resource, sample.object);
    t.ExpectEq(made["kind"], sample.object["kind"], "kind");
    t.ExpectEq(UidOf(t.MustGet(sample.resource, name)), UidOf(made), "get");
    t.ExpectEq(NamesOf(t.MustList(sample.resource, {.label_selector = "kp=" + MarkOf(sample)})), name, "list");
    t.Eventually("an update of the latest version is taken", [&] {
      const Value latest = t.MustGet(sample.resource, name);
      return t.Update(sample.resource, latest.With({"metadata", "annotations", "k"}, "1")).ok();
    });
    t.ExpectEq(t.MustGet(sample.resource, name).At({"metadata", "annotations", "k"}), "1", "update");
    Remove(t, sample);
  });
}

BEHAVIOUR("api/kind/each-is-patched-and-applied") {
  ForEachKind(t, [&](const KindSample& sample) {
    const std::string name = NameOf(sample.object);
    const auto apply = [&](const char* manager, const char* value) {
      const Value wanted = sample.object.With({"metadata", "annotations"}, Obj({{"k", value}}));
      return t.Patch(sample.resource, name, PatchType::kApply, wanted, "", {.field_manager = manager});
    };
    const Value made = t.Must(apply("one", "1"), "apply creates it");
    t.ExpectEq(made.At({"metadata", "annotations", "k"}), "1", "apply");
    t.ExpectError(apply("two", "2"), 409, "Conflict", "one");
    for (const PatchType type : {PatchType::kMerge, PatchType::kStrategic}) {
      const std::string value = type == PatchType::kMerge ? "3" : "4";
      const Value patched = t.MustPatch(sample.resource, name, type, Annotated(value));
      t.ExpectEq(patched.At({"metadata", "annotations", "k"}), value, "patch");
    }
    Remove(t, sample);
  });
}

BEHAVIOUR("api/kind/each-is-watched-and-deleted-as-a-collection") {
  ForEachKind(t, [&](const KindSample& sample) {
    const std::string version = VersionOf(t.Must(t.List(sample.resource), "list"));
    const client::WatchOptions since{.label_selector = "kp=" + MarkOf(sample), .resource_version = version};
    auto watch = t.Watch(sample.resource, since);
    t.MustCreate(sample.resource, sample.object);
    const std::string query = "?propagationPolicy=Background&gracePeriodSeconds=0&labelSelector=kp%3D";
    MustSend(t, "DELETE", PathTo(t, sample.resource) + query + MarkOf(sample), 200);
    t.EventuallyGone(sample.resource, NameOf(sample.object));
    t.Eventually("the watch tells that it came and went", [&] {
      if (watch->ended()) watch = t.Watch(sample.resource, since);
      const std::vector<WatchRecord>& events = watch->events();
      return events.size() >= 2 && events.front().type == client::EventType::kAdded &&
             events.back().type == client::EventType::kDeleted;
    });
  });
}

BEHAVIOUR("api/kind/each-keeps-its-status-apart") {
  ForEachKind(t, [&](const KindSample& sample) {
    if (sample.status.is_null()) return;
    const std::string name = NameOf(sample.object);
    const std::string field(sample.status.members()[0].key.text());
    const Value& wanted = sample.status[field];
    const Value made = t.MustCreate(sample.resource, sample.object.With("status", sample.status));
    // Source: the feature gate ServiceCIDRStatusFieldWiping.
    if (sample.resource == client::kServiceCIDRs && !IsSince(t, 36)) return Remove(t, sample);
    t.Expect(made["status"][field] != wanted, "a new object does not bring its " + field + " along");
    const Value patch = Obj({{"status", sample.status}, {"spec", Value()}});
    const Value answer = t.Must(t.Patch(sample.resource, name, PatchType::kMerge, patch, "status"), "patch of status");
    t.Expect(!answer["status"][field].empty(), field + " is written");
    t.ExpectEq(answer["spec"], made["spec"], "spec after a write of the status");
    const Value other = Annotated("1").With("status", Value());
    t.Eventually("a write of the object leaves " + field, [&] {
      t.Must(t.Patch(sample.resource, name, PatchType::kMerge, patch, "status"), "patch of status");
      return !t.MustPatch(sample.resource, name, PatchType::kMerge, other)["status"][field].empty();
    });
    Remove(t, sample);
  });
}

}  // namespace kp::conformance
