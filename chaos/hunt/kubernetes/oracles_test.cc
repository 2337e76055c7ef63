#include "chaos/hunt/kubernetes/oracles.h"

#include <gtest/gtest.h>

#include "chaos/hunt/kubernetes/finding.h"
#include "chaos/hunt/kubernetes/rules.h"
#include "chaos/hunt/kubernetes/trial.h"
#include "reference/api/codecs/yaml.h"

namespace kp::hunt {
namespace {

using Signatures = std::vector<std::string>;

// Applies the objects in turn, with increasing resource versions. An object's name is also its UID.
// The hunt's watches begin after the version 1.
Observation Seen(const std::vector<std::string>& objects) {
  Observation seen;
  for (const std::string& text : objects) {
    const api::Value object = *api::ParseYaml(text);
    seen.Apply({},
               object.With({"metadata", "uid"}, object["metadata"]["name"])
                   .With({"metadata", "resourceVersion"}, std::to_string(seen.changes.size() + 2)),
               false);
  }
  return seen;
}

Signatures SignaturesOf(const Symptoms& symptoms) {
  Signatures signatures;
  for (const Symptom& symptom : symptoms) {
    EXPECT_FALSE(IsUnknownRule(symptom.signature)) << symptom.signature;
    signatures.push_back(symptom.signature);
  }
  return signatures;
}

std::string OwnedPod(const std::string& status) {
  return "{kind: Pod, metadata: {name: pod, labels: {app: web}, ownerReferences: [{uid: owner, controller: true}]}, "
         "status: " +
         status + "}";
}

constexpr char kReadyStatus[] = "{phase: Running, podIP: 10.0.0.1, conditions: [{type: Ready, status: 'True'}]}";

TEST(Oracles, AReplicaSetNeedsItsPodsUnlessTheirCreationWasRefused) {
  const std::string set = "{kind: ReplicaSet, metadata: {name: owner}, status: {replicas: 1, readyReplicas: 1}, spec: ";
  EXPECT_EQ(SignaturesOf(UnfinishedWork(Seen({set + "{replicas: 1}}", OwnedPod(kReadyStatus)}))), Signatures());
  Observation seen = Seen({set + "{replicas: 2}}", OwnedPod(kReadyStatus)});
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures{"converges/ReplicaSet pods"});
  seen.refused_creations = {{"another owner", "pods"}, {"", "persistentvolumeclaims"}};
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures{"converges/ReplicaSet pods"});
  seen.refused_creations = {{"owner", "pods"}};
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures());
}

TEST(Oracles, EachKnownFindingHasARule) {
  for (const Reproducer& known : KnownFindings()) {
    SignaturesOf({known.symptom});
    SignaturesOf(known.companions);
  }
  for (const std::string typo :
       {"invariant/taints", "converges/Replicaset pods", "converges/Job status.replicas", "bystander/",
        "bystander/Role", "invariant/conditions of Node", "invariant/pods of DaemonSet",
        "final/Pod status.observedGeneration", "final/Pod", "history/kube-lease"})
    EXPECT_TRUE(IsUnknownRule(typo)) << typo;
}

TEST(Oracles, AnyOtherKnownSymptomIsKnownUnderEveryFault) {
  for (const Reproducer& known : KnownFindings()) {
    if (known.only_under_fault) continue;
    EXPECT_TRUE(IsKnownSymptom(known.symptom)) << known.name;
    EXPECT_TRUE(IsKnownSymptom(known.symptom, "crash")) << known.name;
    EXPECT_FALSE(IsKnownSymptom({known.symptom.signature + " and more", ""})) << known.name;
  }
}

TEST(Oracles, ACommonSignatureIsKnownOnlyUnderItsFault) {
  Reproducer leak{.symptom = {"converges/garbage", ""}, .trial = {}};
  for (const std::string fault : {"", "crash", "missed-events"}) {
    leak.trial.conditions.fault = fault;
    EXPECT_EQ(MatchKnown(leak) != nullptr, fault == "missed-events") << fault;
    EXPECT_EQ(IsKnownSymptom(leak.symptom, fault), fault == "missed-events") << fault;
  }
  EXPECT_FALSE(IsKnownSymptom({"converges/nothing known", ""}, "missed-events"));
}

TEST(Oracles, TheTimeOfAConditionMovesWithItsStatus) {
  const auto job = [](const std::string& status, const std::string& second, int times = 1) {
    std::string conditions;
    while (times-- > 0)
      conditions +=
          "{type: Suspended, status: '" + status + "', lastTransitionTime: '2026-01-01T00:00:" + second + "Z'},";
    return "{kind: Job, metadata: {name: a}, status: {conditions: [" + conditions + "]}}";
  };
  const auto judged = [&job](const std::string& next, Duration later, bool had_fault = false) {
    Observation seen = Seen({job("True", "00"), next});
    seen.changes.back().at += later;
    Exemptions exemptions;
    return SignaturesOf(WrongConditions(seen, had_fault, exemptions));
  };
  const Signatures wrong = {"invariant/condition times of Job"};
  EXPECT_EQ(judged(job("False", "10"), 10s), Signatures());
  EXPECT_EQ(judged(job("True", "00"), 10s), Signatures());
  EXPECT_EQ(judged(job("False", "00"), 500ms), Signatures());
  EXPECT_EQ(judged(job("False", "00"), 10s), wrong);
  EXPECT_EQ(judged(job("True", "10"), 10s), wrong);
  EXPECT_EQ(judged(job("True", "10"), 10s, /*had_fault=*/true), Signatures());
  EXPECT_EQ(judged(job("True", "00", 2), 10s, /*had_fault=*/true), Signatures{"invariant/conditions of Job"});
}

TEST(Oracles, AFreeVolumeMustBecomeAvailable) {
  const std::string volume = "{kind: PersistentVolume, metadata: {name: a}, status: {phase: ";
  EXPECT_EQ(SignaturesOf(UnfinishedWork(Seen({volume + "Available}}"}))), Signatures());
  EXPECT_EQ(SignaturesOf(UnfinishedWork(Seen({volume + "Pending}}"}))), Signatures{"converges/PersistentVolume phase"});
}

TEST(Oracles, APodMustNotGetTheNodeOfOneThatItAvoids) {
  const auto judged = [](const std::string& app) {
    const std::string pod = R"({kind: Pod, metadata: {name: b}, spec: {affinity: {podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname,
        labelSelector: {matchLabels: {app: web}}}]}})";
    Observation seen = Seen({"{kind: Pod, metadata: {name: a, labels: {app: " + app + "}}, spec: {nodeName: n-1}}",
                             pod + "}}", pod + ", nodeName: n-1}}"});
    seen.nodes["n-1"] =
        *api::ParseYaml("{metadata: {labels: {kubernetes.io/hostname: a}}, status: {allocatable: {pods: '9'}}}");
    Exemptions exemptions;
    return SignaturesOf(BrokenInvariants(seen, false, exemptions));
  };
  EXPECT_EQ(judged("other"), Signatures());
  EXPECT_EQ(judged("web"), Signatures{"invariant/anti-affinity"});
}

TEST(Oracles, AJobCountsEachPodOnce) {
  const auto judged = [](const std::string& status) {
    Exemptions exemptions;
    const std::string job = "{kind: Job, metadata: {name: owner}, status: " + status + "}";
    return SignaturesOf(ExceededLimits(Seen({job, OwnedPod("{phase: Succeeded}")}), false, exemptions));
  };
  EXPECT_EQ(judged("{succeeded: 1}"), Signatures());
  EXPECT_EQ(judged("{succeeded: 2}"), Signatures{"invariant/Job status.succeeded"});
  EXPECT_EQ(judged("{failed: 1}"), Signatures{"invariant/Job status.failed"});
}

TEST(Oracles, AStatefulSetWaitsForThePredecessorOfAPod) {
  const auto judged = [](const std::string& policy, const std::string& status) {
    std::string first = OwnedPod(status);
    std::string second = OwnedPod("{}");
    ReplaceIn(first, "name: pod", "name: owner-0");
    ReplaceIn(second, "name: pod", "name: owner-1");
    Exemptions exemptions;
    const std::string set = "{kind: StatefulSet, metadata: {name: owner}, spec: {podManagementPolicy: " + policy + "}}";
    return SignaturesOf(ExceededLimits(Seen({set, first, second}), false, exemptions));
  };
  EXPECT_EQ(judged("OrderedReady", kReadyStatus), Signatures());
  EXPECT_EQ(judged("Parallel", "{}"), Signatures());
  EXPECT_EQ(judged("OrderedReady", "{}"), Signatures{"invariant/order of StatefulSet"});
}

TEST(Oracles, APodThatWaitsForItsVolumeNeedsNoReason) {
  const auto judged = [](const std::string& phase) {
    return SignaturesOf(
        UnfinishedWork(Seen({"{kind: PersistentVolumeClaim, metadata: {name: data}, status: {phase: " + phase + "}}",
                             R"({kind: Pod, metadata: {name: a}, spec: {schedulerName: default-scheduler,
                  volumes: [{persistentVolumeClaim: {claimName: data}}]}})"})));
  };
  EXPECT_EQ(judged("Pending"), Signatures());
  EXPECT_EQ(judged("Bound"), Signatures{"converges/Pod scheduling"});
}

TEST(Oracles, TheSchedulerNeedNotRepeatAReasonThatItCouldNotWrite) {
  Observation seen = Seen({"{kind: Pod, metadata: {name: a}, spec: {schedulerName: default-scheduler}}"});
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures{"converges/Pod scheduling"});
  seen.scheduler_met_errors = true;
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures());
}

TEST(Oracles, APodThatWasCollectedIsNotReadyAlthoughItsConditionStays) {
  const std::string set = "{kind: StatefulSet, metadata: {name: owner}, spec: {replicas: 0}}";
  std::string pod = OwnedPod(kReadyStatus);
  EXPECT_TRUE(FindSymptom(UnfinishedWork(Seen({set, pod})), "converges/StatefulSet status.readyReplicas"));
  ReplaceIn(pod, "Running", "Failed");
  EXPECT_EQ(SignaturesOf(UnfinishedWork(Seen({set, pod}))), Signatures());
}

TEST(Oracles, AControllerMayHandAnObjectToItsOwnDependent) {
  const auto judged = [](const std::string& next) {
    const std::string claim =
        "{kind: PersistentVolumeClaim, metadata: {name: a, ownerReferences: [{controller: true, uid: ";
    Exemptions exemptions;
    return SignaturesOf(BrokenInvariants(
        Seen({OwnedPod("{}"), claim + "owner}]}}", claim + next + "}]}}", claim + "owner}]}}"}), false, exemptions));
  };
  EXPECT_EQ(judged("pod"), Signatures());
  EXPECT_EQ(judged("stranger"), Signatures{"invariant/ownership of PersistentVolumeClaim"});
}

TEST(Oracles, AStatefulSetWaitsWhileItsClaimIsBeingDeleted) {
  const auto judged = [](const std::string& claim) {
    return SignaturesOf(UnfinishedWork(
        Seen({"{kind: StatefulSet, metadata: {name: web}, spec: {replicas: 1}}",
              "{kind: PersistentVolumeClaim, metadata: {deletionTimestamp: '2026-01-01T00:00:00Z', name: " + claim +
                  "}}"})));
  };
  EXPECT_EQ(judged("data-web-0"), Signatures());
  EXPECT_EQ(judged("data-other-0"), Signatures{"converges/StatefulSet pods"});
}

TEST(Oracles, ASpecChangesWithItsGenerationExceptInAnUpgrade) {
  const std::string job = "{kind: Job, metadata: {name: a, generation: 1}, spec: ";
  Observation seen = Seen({job + "{suspend: true}}", job + "{suspend: false}}"});
  Exemptions exemptions;
  EXPECT_EQ(SignaturesOf(BrokenInvariants(seen, false, exemptions)), Signatures{"invariant/generation of Job"});
  seen.was_relisted = true;
  EXPECT_EQ(SignaturesOf(BrokenInvariants(seen, true, exemptions)), Signatures());
}

TEST(Oracles, ADependentWithoutItsOwnerIsGarbage) {
  EXPECT_EQ(SignaturesOf(UnfinishedWork(Seen({OwnedPod("{}")}))), Signatures{"converges/garbage"});
}

TEST(Oracles, EndpointsMustListTheReadyPods) {
  std::vector<std::string> objects = {
      "{kind: Service, metadata: {name: owner}, spec: {selector: {app: web}, ports: [{targetPort: 80}]}}",
      OwnedPod(kReadyStatus)};
  EXPECT_EQ(SignaturesOf(UnfinishedWork(Seen(objects))), Signatures{"converges/Service EndpointSlices"});
  objects.emplace_back(
      "{kind: EndpointSlice, metadata: {name: slice, ownerReferences: [{uid: owner, controller: true}]},"
      " ports: [{port: 80}], endpoints: [{addresses: [10.0.0.1], conditions: {ready: true}}]}");
  EXPECT_EQ(SignaturesOf(UnfinishedWork(Seen(objects))), Signatures{"converges/Service Endpoints"});
  objects.back() = "{kind: EndpointSlice, metadata: {name: slice, labels: {kubernetes.io/service-name: owner}}}";
  EXPECT_EQ(SignaturesOf(UnfinishedWork(Seen(objects))), Signatures());
}

TEST(Oracles, APodOfADeletedNodeNeedNotBeAnEndpoint) {
  std::string pod = OwnedPod(kReadyStatus);
  ReplaceIn(pod, "status: {phase", "spec: {nodeName: a}, status: {phase");
  Observation seen =
      Seen({"{kind: Service, metadata: {name: owner}, spec: {selector: {app: web}, ports: [{targetPort: 80}]}}", pod});
  seen.node_changes.emplace_back();
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures());
  seen.nodes["a"] = api::Value::EmptyObject();
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures{"converges/Service EndpointSlices"});
}

TEST(Oracles, NoPodOfAnUnreachableNodeStaysReady) {
  Observation seen = Seen({"{kind: Other, metadata: {name: owner}}", OwnedPod(kReadyStatus)});
  seen.node_is_silent = true;
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures());
  seen.nodes[""] = *api::ParseYaml("{status: {conditions: [{type: Ready, status: Unknown}]}}");
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures{"converges/Pod ready on a lost node"});
}

TEST(Oracles, RefusalsOfOneFieldAreGroupedByTheirReason) {
  const auto group = [](const std::string& reason) {
    return GroupOf({.signature = "refused/PUT jobs/status status.startTime",
                    .refusal = "It is invalid: Required value: " + reason});
  };
  EXPECT_NE(group("startTime is required for finished job"), group("startTime cannot be removed"));
  EXPECT_EQ(group("must be no more than 63 characters"), group("must be no more than 63 bytes"));
}

TEST(Oracles, InternalErrorsAreGroupedByTheirReason) {
  const auto group = [](const std::string& reason) {
    return GroupOf({.signature = "status-code/POST Internal error occurred",
                    .refusal = "Internal error occurred: failed to allocate " + reason});
  };
  EXPECT_NE(group("requested HealthCheck NodePort 1: not in the range"), group("a serviceIP: not in the range"));
  EXPECT_EQ(group("requested HealthCheck NodePort 1: not in the range"),
            group("requested HealthCheck NodePort 2: taken"));
}

Signatures Broken(const std::vector<std::string>& objects, bool had_fault = false) {
  Exemptions exemptions;
  return SignaturesOf(BrokenInvariants(Seen(objects), had_fault, exemptions));
}

TEST(Oracles, AnAddressBelongsToOneServiceAtATime) {
  const auto service = [](const std::string& name, const std::string& address) {
    return "{kind: Service, metadata: {name: " + name + "}, spec: {clusterIPs: [" + address + "]}}";
  };
  EXPECT_EQ(Broken({service("a", "10.0.0.1"), service("a", "None"), service("b", "10.0.0.1")}), Signatures());
  EXPECT_EQ(Broken({service("a", "10.0.0.1"), service("b", "10.0.0.1"), service("a", "None")}),
            Signatures{"invariant/exclusive address"});
}

TEST(Oracles, AControllerMustReleaseAPodBeforeAnotherAdoptsIt) {
  const std::string adopted = "{kind: Pod, metadata: {name: pod, ownerReferences: [{uid: other, controller: true}]}}";
  EXPECT_EQ(Broken({OwnedPod("{}"), "{kind: Pod, metadata: {name: pod}}", adopted}), Signatures());
  EXPECT_EQ(Broken({OwnedPod("{}"), adopted}), Signatures{"invariant/ownership of Pod"});
}

TEST(Oracles, OnlyAFaultExcusesMorePodsThanWereEverWanted) {
  const std::vector<std::string> objects = {"{kind: ReplicaSet, metadata: {name: owner}, spec: {replicas: 0}}",
                                            OwnedPod("{}")};
  EXPECT_EQ(Broken(objects), Signatures{"invariant/pods of ReplicaSet"});
  EXPECT_EQ(Broken(objects, /*had_fault=*/true), Signatures());
}

TEST(Oracles, TheCheckersSeeAPodThatChangesItsNode) {
  const auto objections = [](const std::string& second) {
    const std::string start = "{kind: Pod, metadata: {name: pod, namespace: a}, spec: {nodeName: ";
    Exemptions exemptions;
    return SignaturesOf(InvalidHistories(Seen({start + "one}}", start + second + "}, status: {a: b}}"}), exemptions));
  };
  EXPECT_EQ(objections("one"), Signatures());
  EXPECT_EQ(objections("two"), Signatures{"history/kube-binding"});
}

TEST(Oracles, SupportingControllersMustFinishTheirWork) {
  const std::map<std::string, std::string> unfinished = {
      {"PodDisruptionBudget status.currentHealthy", "spec: {selector: {}}, status: {currentHealthy: 1}"},
      {"ResourceQuota status.hard", "spec: {hard: {pods: '1'}}"},
      {"CronJob status.active", "status: {active: [{uid: gone}]}"},
      {"ResourceClaim reservation", "status: {reservedFor: [{uid: gone}]}"},
      {"Pod scheduling", "spec: {schedulerName: default-scheduler}"},
      {"Secret token", "type: kubernetes.io/service-account-token"}};
  for (const auto& [what, fields] : unfinished) {
    const std::string start = "{kind: " + what.substr(0, what.find(' ')) + ", metadata: {name: a}";
    Exemptions exemptions;
    EXPECT_EQ(SignaturesOf(UnfinishedSupport(Seen({start + "}"}), exemptions)), Signatures());
    EXPECT_EQ(SignaturesOf(UnfinishedSupport(Seen({start + ", " + fields + "}"}), exemptions)),
              Signatures{"converges/" + what});
  }
}

TEST(Oracles, AVolumeStaysAttachedWhileItsNodeUsesIt) {
  Observation seen = Seen({"{kind: PersistentVolume, metadata: {name: disk}, spec: {claimRef: {name: data}}}",
                           "{kind: VolumeAttachment, metadata: {name: a}, "
                           "spec: {nodeName: one, source: {persistentVolumeName: disk}}}"});
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures{"converges/VolumeAttachment detachment"});
  seen.nodes.emplace("one", *api::ParseYaml("{status: {volumesInUse: [disk]}}"));
  EXPECT_EQ(SignaturesOf(UnfinishedWork(seen)), Signatures());
}

TEST(Oracles, AFinishedPodStaysFinished) {
  const std::string running = OwnedPod("{phase: Running}");
  const std::string failed = OwnedPod("{phase: Failed}");
  EXPECT_EQ(SignaturesOf(ForbiddenChanges(Seen({running, failed}))), Signatures());
  EXPECT_EQ(SignaturesOf(ForbiddenChanges(Seen({failed, running}))), Signatures{"final/Pod status.phase"});
}

TEST(Oracles, AFinishedJobGetsNoPod) {
  const std::string job = "{kind: Job, metadata: {name: owner}}";
  const std::string done =
      "{kind: Job, metadata: {name: owner}, status: {conditions: [{type: Complete, status: 'True'}]}}";
  EXPECT_EQ(SignaturesOf(ForbiddenChanges(Seen({job, OwnedPod("{}"), done}))), Signatures());
  EXPECT_EQ(SignaturesOf(ForbiddenChanges(Seen({job, done, OwnedPod("{}")}))), Signatures{"final/Job pods"});
}

TEST(Oracles, ARefusalCountsWhenItIsRepeated) {
  Observation seen;
  seen.refusals["key"] = {"PUT jobs/status", *api::ParseYaml("{details: {causes: [{field: status.ready}]}}"), 2};
  EXPECT_EQ(SignaturesOf(RepeatedRefusals(seen, 3)), Signatures());
  EXPECT_EQ(SignaturesOf(RepeatedRefusals(seen, 2)), Signatures{"refused/PUT jobs/status status.ready"});
}

}  // namespace
}  // namespace kp::hunt
