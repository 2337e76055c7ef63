// The options of a deletion, for single objects, collections and evictions.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPodDisruptionBudgets;
using client::kPods;
using client::PatchType;
using things::Parsed;

namespace {

enum class DeletionMethod : unsigned char { kObject, kCollection, kEviction };

// Returns the HTTP status, with 200 for any success.
int DeletePodBy(Context& t, DeletionMethod method, const std::string& name, std::string_view options) {
  Value body = Parsed(options).With("apiVersion", "v1").With("kind", "DeleteOptions");
  std::string target =
      PathTo(t, kPods) + (method == DeletionMethod::kCollection ? "?fieldSelector=metadata.name%3D" : "/") + name;
  const bool evicts = method == DeletionMethod::kEviction;
  if (evicts) {
    body = Named(name).With("apiVersion", "policy/v1").With("kind", "Eviction").With("deleteOptions", Parsed(options));
    target += "/eviction";
  }
  int status = 0;
  t.Once([&] {
    status =
        Send(t, evicts ? "POST" : "DELETE", target, {.content_type = "application/json", .body = api::ToJson(body)})
            .status;
  });
  return status / 100 == 2 ? 200 : status;
}

}  // namespace

BEHAVIOUR("api/delete/options-apply-to-collections-and-evictions") {
  const std::string node = BareNode(t);
  t.MustCreate(kPods, IdlePod("bystander"));
  for (const auto& each : {std::pair("object", DeletionMethod::kObject),
                           {"collection", DeletionMethod::kCollection},
                           {"eviction", DeletionMethod::kEviction}}) {
    const std::string name = each.first;
    t.MustCreate(kPods, PodFor(name, node).With({"spec", "nodeName"}, node));
    const auto expect = [&](const char* options, int status, const Value& grace) {
      t.Step(name + ": " + options);
      t.ExpectEq(DeletePodBy(t, each.second, name, options), status, "the status");
      t.ExpectEq(t.MustGet(kPods, name)["metadata"]["deletionGracePeriodSeconds"], grace, "the grace period");
    };
    t.Cite("ba4b946cbf");
    expect("{gracePeriodSeconds: 0, dryRun: [All]}", 200, Value());
    t.Cite("fdcee7ec51");
    expect("{preconditions: {resourceVersion: '1'}}", 409, Value());
    expect("{gracePeriodSeconds: 6000}", 200, 6000);
    t.EndCitation();
    const Value deadline = t.MustGet(kPods, name)["metadata"]["deletionTimestamp"];
    expect("{gracePeriodSeconds: 9000}", 200, 6000);
    expect("{}", 200, 6000);
    t.Cite("8f41ade9bc");
    expect("{gracePeriodSeconds: 5000}", 200, 5000);
    t.ExpectEq(SecondsBetween(t.MustGet(kPods, name)["metadata"]["deletionTimestamp"], deadline), 1000,
               "the change of the deadline");
    t.Cite("31ee7aa1ad 46e05daa36");
    t.ExpectEq(DeletePodBy(t, each.second, name, "{gracePeriodSeconds: 0}"), 200, "the status of a forced deletion");
    t.ExpectError(t.Get(kPods, name), 404, "NotFound");
    t.EndCitation();
  }
  t.Expect(!IsGoing(t, "bystander"), "the other pod is not deleted");
}

BEHAVIOUR("api/delete/propagation-replaces-only-its-own-finalizers") {
  struct Case {
    const char* before;
    const char* query;
    const char* after;
  };
  for (const Case& each : std::initializer_list<Case>{{"orphan", "", "orphan"},
                                                      {"foregroundDeletion", "", "foregroundDeletion"},
                                                      {"orphan", "&propagationPolicy=Foreground", "foregroundDeletion"},
                                                      {"foregroundDeletion", "&propagationPolicy=Orphan", "orphan"},
                                                      {"foregroundDeletion", "&propagationPolicy=Background", nullptr},
                                                      {"foregroundDeletion", "&orphanDependents=true", "orphan"},
                                                      {"orphan", "&orphanDependents=false", nullptr}}) {
    const std::string name = "map-" + t.random().NameSuffix(5);
    const Value own = Arr({"kubeproof.test/hold"});
    t.MustCreate(kConfigMaps, ConfigMap(name).With({"metadata", "finalizers"}, own.Append(each.before)));
    // A dry run keeps the garbage collector from removing its finalizer.
    const Exchange deleted = Send(t, "DELETE", PathTo(t, kConfigMaps, name) + "?dryRun=All" + each.query);
    t.MustPatch(kConfigMaps, name, PatchType::kMerge, Parsed("{metadata: {finalizers: null}}"));
    t.ExpectEq(deleted.body["metadata"]["finalizers"], each.after == nullptr ? own : own.Append(each.after),
               std::string("the finalizers after ") + each.before + each.query);
  }
}

BEHAVIOUR("api/delete/waits-for-all-finalizers-and-the-grace-period") {
  const std::string node = BareNode(t);
  const Value both = Arr({"kubeproof.test/a", "kubeproof.test/b"});
  const auto keep = [&](const client::Resource& resource, const Value& finalizers) {
    t.Once([&] {
      t.MustPatch(resource, "a", PatchType::kMerge, Obj({}).With({"metadata", "finalizers"}, finalizers));
    });
  };
  t.MustCreate(
      client::kDeployments,
      Deployment("a", 0, Obj({{"app", "a"}})).With({"spec", "paused"}, true).With({"metadata", "finalizers"}, both));
  for (int round = 0; round < 2; ++round) t.MustDelete(client::kDeployments, "a");
  keep(client::kDeployments, Arr({both[0]}));
  const Value held = t.MustGet(client::kDeployments, "a");
  keep(client::kDeployments, Value());
  t.ExpectEq(held["metadata"]["generation"], 2, "the generation after two deletions");
  t.ExpectError(t.Get(client::kDeployments, "a"), 404, "NotFound");
  t.Step("a pod loses its finalizers during its grace period");
  t.MustCreate(kPods, PodFor("a", node).With({"spec", "nodeName"}, node).With({"metadata", "finalizers"}, both));
  t.MustDelete(kPods, "a", {.grace_period_seconds = 600});
  keep(kPods, Value());
  t.Expect(IsTerminating(t.MustGet(kPods, "a")), "the pod is still terminating");
  t.MustDelete(kPods, "a", {.grace_period_seconds = 0});
}

BEHAVIOUR("api/delete/eviction-checks-only-budgets-that-select-the-pod") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("a", Obj({{"app", "web"}})));
  AwaitReadyPod(t, "a");
  const std::string other = NameOf(t.MustCreate(client::kNamespaces, Named(t.UniqueName("kp-other"))));
  const Value budget = Named("b").With({"spec", "minAvailable"}, 5).With({"spec", "selector"}, Obj({}));
  t.Must(t.CreateAt({kPodDisruptionBudgets, other, "", ""}, budget), "create a budget in another namespace");
  t.MustCreate(kPodDisruptionBudgets, budget);
  for (const auto& [selector, status] : {std::pair("{}", 429),
                                         {"null", 200},
                                         {"{matchExpressions: [{key: app, operator: In, values: [db, web]}]}", 429},
                                         {"{matchExpressions: [{key: app, operator: NotIn, values: [web]}]}", 200}}) {
    t.MustPatch(kPodDisruptionBudgets, "b", PatchType::kMerge, Obj({}).With({"spec", "selector"}, Parsed(selector)));
    t.EventuallyObject(kPodDisruptionBudgets, "b", "its status is current", [](const Value& now) {
      return now["status"]["observedGeneration"] == now["metadata"]["generation"];
    });
    t.ExpectEq(DeletePodBy(t, DeletionMethod::kEviction, "a", "{dryRun: [All]}"), status, selector);
  }
}

}  // namespace kp::conformance
