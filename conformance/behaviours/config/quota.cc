// ResourceQuotas: what they refuse, and how they count.
#include "conformance/behaviour.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kDeployments;
using client::kPods;
using client::kResourceQuotas;
using client::kServices;
using client::PatchType;

namespace {

void AwaitUse(Context& t, const std::string& name, const Value& used) {
  t.EventuallyObject(kResourceQuotas, name, "it says " + api::ToJson(used) + " is used",
                     [&](const Value& quota) { return quota["status"]["used"] == used; });
}

Value Needing(const Value& container, const Value& requests, const Value& limits = Value()) {
  const Value needing = container.With({"resources", "requests"}, requests);
  return limits.is_null() ? needing : needing.With({"resources", "limits"}, limits);
}

// Admission reads quotas from a cache, which may still show an earlier usage than a GET does.
void CreateWithinQuota(Context& t, const client::Resource& resource, const Value& object) {
  Context::ApiResult made = Value();
  t.Eventually("the quota admits " + NameOf(object), [&] {
    made = t.Create(resource, object);
    return made.ok() || made.error().code() != 403;
  });
  t.Must(made, "create " + resource.plural + "/" + NameOf(object));
}

}  // namespace

BEHAVIOUR("config/quota/refuses-what-does-not-fit") {
  LimitUse(t, "few", Obj({{"services", "1"}}));
  t.MustCreate(kServices, HeadlessService("a"));
  AwaitUse(t, "few", Obj({{"services", "1"}}));
  t.Cite("4e86b843ef b745a2b318");
  t.ExpectError(t.Create(kServices, HeadlessService("b")), 403, "Forbidden",
                "services \"b\" is forbidden: exceeded quota: few, requested: services=1, used: services=1, "
                "limited: services=1");
  t.Cite("b745a2b318");
  t.ExpectError(t.Get(kServices, "b"), 404, "NotFound");
  t.EndCitation();
  AwaitUse(t, "few", Obj({{"services", "1"}}));
}

BEHAVIOUR("config/quota/counts-objects-of-any-kind") {
  LimitUse(t, "few", Obj({{"count/deployments.apps", "1"}, {"count/services", "1"}}));
  const Value labels = Obj({{"app", "a"}});
  t.Cite("9233be8416 b2f32d3000 f709cbaa43");
  t.MustCreate(kDeployments, Deployment("a", 0, labels));
  t.ExpectError(t.Create(kDeployments, Deployment("b", 0, labels)), 403, "Forbidden",
                "requested: count/deployments.apps=1, used: count/deployments.apps=1, limited: "
                "count/deployments.apps=1");
  t.EndCitation();
  t.MustCreate(kServices, HeadlessService("a"));
}

BEHAVIOUR("config/quota/containers-must-say-what-is-limited") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  NeedNoDefaultResources(t);
  LimitUse(t, "compute", Obj({{"limits.memory", "1Gi"}, {"requests.cpu", "1"}}));
  const Value pod = Pod("a");
  t.ExpectError(t.Create(kPods, pod), 403, "Forbidden",
                "failed quota: compute: must specify limits.memory for: c; requests.cpu for: c");
  const Value container = Needing(pod["spec"]["containers"][0], Obj({{"cpu", "100m"}}), Obj({{"memory", "64Mi"}}));
  t.MustCreate(kPods, pod.With({"spec", "containers"}, Arr({container})));
  AwaitUse(t, "compute", Obj({{"limits.memory", "64Mi"}, {"requests.cpu", "100m"}}));
}

BEHAVIOUR("config/quota/adds-up-what-containers-need") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  LimitUse(t, "compute", Obj({{"requests.cpu", "700m"}}));
  const Value one = Pod("a")["spec"]["containers"][0];
  const auto pod = [&](const char* name, const char* first) {
    const Value init = Needing(one.With("args", Arr({"exit", "0"})), Obj({{"cpu", first}}));
    return Pod(name)
        .With({"spec", "initContainers"}, Arr({init.With("name", "first")}))
        .With({"spec", "containers"},
              Arr({Needing(one, Obj({{"cpu", "100m"}})), Needing(one.With("name", "d"), Obj({{"cpu", "200m"}}))}));
  };
  t.Cite("9233be8416 a7597d60f5 b030c3dcf7 c446018e70");
  t.MustCreate(kPods, pod("a", "50m"));
  t.Cite("53b9c6e24d 9233be8416 a7597d60f5 b030c3dcf7 c446018e70");
  AwaitUse(t, "compute", Obj({{"requests.cpu", "300m"}}));
  t.Cite("9233be8416 a7597d60f5 b030c3dcf7 c446018e70");
  t.Step("an init container needs more than all the others together");
  t.ExpectError(t.Create(kPods, pod("b", "500m")), 403, "Forbidden",
                "requested: requests.cpu=500m, used: requests.cpu=300m, limited: requests.cpu=700m");
  t.MustCreate(kPods, pod("b", "400m"));
  AwaitUse(t, "compute", Obj({{"requests.cpu", "700m"}}));
}

BEHAVIOUR("config/quota/adds-sidecars-to-the-limits") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  LimitUse(t, "compute", Obj({{"limits.cpu", "1"}}));
  const Value one = Pod("a")["spec"]["containers"][0];
  const auto limited = [&](const char* name, const char* cpu) {
    return one.With("name", name).With({"resources", "limits"}, Obj({{"cpu", cpu}}));
  };
  t.MustCreate(kPods, Pod("a")
                          .With({"spec", "initContainers"}, Arr({limited("d", "300m").With("restartPolicy", "Always")}))
                          .With({"spec", "containers"}, Arr({limited("c", "500m")})));
  AwaitUse(t, "compute", Obj({{"limits.cpu", "800m"}}));
}

BEHAVIOUR("config/quota/takes-a-pod-at-its-word") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  LimitUse(t, "compute", Obj({{"requests.cpu", "700m"}}));
  const auto pod = [](const char* name, const char* cpu) {
    return Pod(name).With({"spec", "resources", "requests"}, Obj({{"cpu", cpu}}));
  };
  t.Step("its containers need not say anything");
  t.MustCreate(kPods, pod("a", "300m"));
  AwaitUse(t, "compute", Obj({{"requests.cpu", "300m"}}));
  t.ExpectError(t.Create(kPods, pod("b", "500m")), 403, "Forbidden",
                "requested: requests.cpu=500m, used: requests.cpu=300m, limited: requests.cpu=700m");
}

BEHAVIOUR("config/quota/holds-when-many-are-made-at-once") {
  constexpr size_t kRoom = 5;
  constexpr int kAsked = 20;
  LimitUse(t, "few", Obj({{"services", std::to_string(kRoom)}}));
  const auto left = std::make_shared<int>(kAsked);
  for (int i = 0; i < kAsked; ++i) {
    t.cluster().client().Create({kServices, t.ns(), "", ""}, HeadlessService("s" + std::to_string(i)), {},
                                [left](const auto&) { --*left; });
  }
  t.Eventually("all have an answer", [&] { return *left == 0; });
  const auto count = [&] { return t.MustList(kServices).size(); };
  t.Expect(count() <= kRoom, "no more than the quota allows: " + std::to_string(count()));
  // Who meets others at the quota too often may be refused though there is room.
  t.Eventually("the rest of the quota can be used", [&] {
    if (count() < kRoom) (void)t.Create(kServices, HeadlessService("s" + t.random().NameSuffix(8)));
    return count() == kRoom;
  });
  AwaitUse(t, "few", Obj({{"services", std::to_string(kRoom)}}));
  t.ExpectError(t.Create(kServices, HeadlessService("more")), 403, "Forbidden", "exceeded quota: few");
}

BEHAVIOUR("config/quota/has-room-again-for-what-is-gone") {
  LimitUse(t, "few", Obj({{"services", "1"}}));
  t.MustCreate(kServices, HeadlessService("a"));
  t.ExpectError(t.Create(kServices, HeadlessService("b")), 403, "Forbidden", "exceeded quota");
  t.MustDelete(kServices, "a");
  AwaitUse(t, "few", Obj({{"services", "0"}}));
  CreateWithinQuota(t, kServices, HeadlessService("b"));
}

BEHAVIOUR("config/quota/pods-that-ended-hold-nothing") {
  NeedPodsThatEnd(t);
  LimitUse(t, "few", Obj({{"count/pods", "2"}, {"pods", "1"}}));
  t.MustCreate(kPods, Pod("a", Value(), {"exit", "0"}).With({"spec", "restartPolicy"}, "Never"));
  t.EventuallyObject(kPods, "a", "it ended",
                     [](const Value& pod) { return pod["status"]["phase"].AsString() == "Succeeded"; });
  AwaitUse(t, "few", Obj({{"count/pods", "1"}, {"pods", "0"}}));
  CreateWithinQuota(t, kPods, Pod("b"));
}

BEHAVIOUR("config/quota/can-be-less-than-what-is-used") {
  LimitUse(t, "few", Obj({{"services", "3"}}));
  for (const char* name : {"a", "b"}) CreateCountableService(t, HeadlessService(name));
  t.MustPatch(kResourceQuotas, "few", PatchType::kMerge, Obj({{"spec", Obj({{"hard", Obj({{"services", "1"}})}})}}));
  t.Cite("8d1b63b5c9 9086599468");
  t.EventuallyObject(kResourceQuotas, "few", "the new limit takes effect",
                     [](const Value& quota) { return quota["status"]["hard"]["services"].AsString() == "1"; });
  t.ExpectEq(t.MustList(kServices).size(), 2, "existing objects stay");
  t.MustPatch(kServices, "a", PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"x", "y"}})}})}}));
  t.ExpectError(t.Create(kServices, HeadlessService("c")), 403, "Forbidden", "used: services=2, limited: services=1");
}

BEHAVIOUR("config/quota/all-of-several-must-have-room") {
  LimitUse(t, "a", Obj({{"services", "2"}}));
  LimitUse(t, "b", Obj({{"services", "1"}}));
  t.MustCreate(kServices, HeadlessService("a"));
  t.ExpectError(t.Create(kServices, HeadlessService("b")), 403, "Forbidden", "exceeded quota: b");
  AwaitUse(t, "a", Obj({{"services", "1"}}));
}

BEHAVIOUR("config/quota/scopes-choose-the-pods") {
  const Value terminating = Obj({{"scopes", Arr({"Terminating"})}});
  LimitUse(t, "jobs", Obj({{"pods", "1"}}), terminating);
  const auto job = [](const char* name) { return Pod(name).With({"spec", "activeDeadlineSeconds"}, 600); };
  t.MustCreate(kPods, Pod("a"));
  t.MustCreate(kPods, job("b"));
  t.ExpectError(t.Create(kPods, job("c")), 403, "Forbidden", "exceeded quota: jobs");
  t.Step("scopes stay, and go with limits of pods alone");
  const Value other = Obj({{"spec", Obj({{"scopes", Arr({"NotTerminating"})}})}});
  ExpectCause(t, t.MustFail(t.Patch(kResourceQuotas, "jobs", PatchType::kMerge, other), 422, "Invalid"), "spec.scopes",
              "FieldValueInvalid");
  t.Cite("26d79d06a1");
  const Value wrong = Named("wrong").With("spec", terminating.With("hard", Obj({{"services", "1"}})));
  ExpectCause(t, t.MustFail(t.Create(kResourceQuotas, wrong), 422, "Invalid"), "spec.scopes", "FieldValueInvalid");
}

BEHAVIOUR("config/quota/a-deadline-moves-a-pod-to-another-scope") {
  LimitUse(t, "jobs", Obj({{"pods", "1"}}), Obj({{"scopes", Arr({"Terminating"})}}));
  LimitUse(t, "servers", Obj({{"pods", "2"}}), Obj({{"scopes", Arr({"NotTerminating"})}}));
  // Nobody else writes these pods: Kubernetes charges a patch again when it meets a conflict.
  for (const char* name : {"a", "b"}) t.MustCreate(kPods, Pod(name).With({"spec", "schedulerName"}, "none"));
  AwaitUse(t, "servers", Obj({{"pods", "2"}}));
  const Value deadline = Obj({{"spec", Obj({{"activeDeadlineSeconds", 600}})}});
  t.MustPatch(kPods, "a", PatchType::kMerge, deadline);
  AwaitUse(t, "jobs", Obj({{"pods", "1"}}));
  AwaitUse(t, "servers", Obj({{"pods", "1"}}));
  t.ExpectError(t.Patch(kPods, "b", PatchType::kMerge, deadline), 403, "Forbidden", "exceeded quota: jobs");
}

BEHAVIOUR("config/quota/is-asked-when-objects-grow") {
  LimitUse(t, "ports", Obj({{"services.nodeports", "0"}}));
  t.MustCreate(kServices, Service("a", Obj({{"app", "a"}})));
  const Value outside = Obj({{"spec", Obj({{"type", "NodePort"}})}});
  t.ExpectError(t.Patch(kServices, "a", PatchType::kMerge, outside), 403, "Forbidden",
                "requested: services.nodeports=1, used: services.nodeports=0, limited: services.nodeports=0");
  t.MustPatch(kServices, "a", PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"x", "y"}})}})}}));
}

BEHAVIOUR("config/quota/limits-what-there-is") {
  const auto with = [](const char* limit, const char* amount) {
    return Named("a").With({"spec", "hard"}, Obj({{limit, amount}}));
  };
  ExpectCause(t, t.MustFail(t.Create(kResourceQuotas, with("podz", "1")), 422, "Invalid"), "spec.hard[podz]",
              "FieldValueInvalid");
  ExpectCause(t, t.MustFail(t.Create(kResourceQuotas, with("pods", "-1")), 422, "Invalid"), "spec.hard[pods]",
              "FieldValueInvalid");
  ExpectCause(t, t.MustFail(t.Create(kResourceQuotas, with("pods", "500m")), 422, "Invalid"), "spec.hard[pods]",
              "FieldValueInvalid");
  t.MustCreate(kResourceQuotas, with("requests.example.com/gpu", "1"));
}

BEHAVIOUR("apps/replicaset/says-why-it-has-no-pods") {
  LimitUse(t, "few", Obj({{"pods", "1"}}));
  const Value set = t.MustCreate(client::kReplicaSets, ReplicaSet("a", 2, Obj({{"app", "a"}})));
  t.EventuallyObject(client::kReplicaSets, "a", "its condition has the reason", [&](const Value& now) {
    const Value& failure = ConditionOf(now, "ReplicaFailure");
    return failure["status"].AsString() == "True" && failure["reason"].AsString() == "FailedCreate" &&
           t.Says(failure["message"].AsString(), "exceeded quota: few");
  });
  t.Eventually("there is an event", [&] { return !EventsAbout(t, set, "FailedCreate").empty(); });
  t.MustPatch(kResourceQuotas, "few", PatchType::kMerge, Obj({{"spec", Obj({{"hard", Obj({{"pods", "2"}})}})}}));
  t.EventuallyObject(kResourceQuotas, "few", "the quota allows two",
                     [](const Value& quota) { return quota["status"]["hard"]["pods"].AsString() == "2"; });
  // Each failure has doubled the time to the next try, up to a quarter of an hour; a change is looked at now.
  t.MustPatch(client::kReplicaSets, "a", PatchType::kMerge,
              Obj({{"metadata", Obj({{"labels", Obj({{"try", "again"}})}})}}));
  t.EventuallyObject(client::kReplicaSets, "a", "it has its pods, and the condition is gone", [](const Value& now) {
    return now["status"]["replicas"].AsInt() == 2 && ConditionOf(now, "ReplicaFailure").is_null();
  });
}

BEHAVIOUR("config/quota/counts-devices-by-their-class") {
  const std::string gold = "gold.deviceclass.resource.k8s.io/devices";
  const auto devices = [](const char* name, const char* of_class, int count) {
    return Obj({{"name", name}, {"deviceClassName", of_class}, {"count", count}});
  };
  const auto claim = [](const char* name, const char* form, const Value& wanted) {
    return Named(name).With({"spec", "devices", "requests"}, Arr({Obj({{"name", "r"}, {form, wanted}})}));
  };
  LimitUse(t, "few", Obj({{gold, "37"}}));
  const Value all = Obj({{"deviceClassName", "gold"}, {"allocationMode", "All"}});
  const Value alternatives = Arr({devices("a", "gold", 3), devices("b", "gold", 1), devices("c", "silver", 9)});
  const Value two = devices("", "gold", 2).Without("name");
  for (const auto& [object, used] : {std::pair(claim("two", "exactly", two), "2"),
                                     {claim("alternatives", "firstAvailable", alternatives), "5"},
                                     {claim("all", "exactly", all), "37"}}) {
    CreateWithinQuota(t, client::kResourceClaims, object);
    AwaitUse(t, "few", Obj({{gold, used}}));
  }
  t.ExpectError(t.Create(client::kResourceClaims, claim("more", "exactly", two)), 403, "Forbidden", "exceeded quota");
  t.MustDelete(client::kResourceClaims, "all");
  AwaitUse(t, "few", Obj({{gold, "5"}}));
}

}  // namespace kp::conformance
