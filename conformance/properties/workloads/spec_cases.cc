#include "conformance/properties/workloads/spec_cases.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kValidName{
    "The name of a workload is a DNS subdomain. That of a StatefulSet is a DNS label, and that "
    "of a Job has at most 63 characters.",
    "concepts/workloads/controllers/job/#writing-a-job-spec",
    "549fde06ca f1a580a3c5 e128d13e99 88cf0a04d6 975bb49485 3c9f97cf9f"};
constexpr Rule kValidTemplate{
    "A workload needs a valid pod template, with a restart policy that suits it and labels that its selector matches.",
    "concepts/workloads/controllers/deployment/#pod-template",
    "39f2111417 f08cb780de f605a67c23 f7a59ff92b c3a86e87c4 aba4933cf7 afa7723915 729327f9df 9847e3871f 6c3884af4e "
    "440e6cc169 8042dc78fb 2600ba49ba 0da1a066d6 a55b8e30c7 bb4f701f98 5d2d3bb9f9"};
constexpr Rule kValidDeployment{
    "A Deployment has a known strategy that can advance, a deadline beyond minReadySeconds, and a fixed selector.",
    "concepts/workloads/controllers/deployment/#writing-a-deployment-spec",
    "12b744c0f8 caf27b1f4e aee4536002 fddc27b0ac bcb5b7086e 504cbba85d"};
constexpr Rule kValidStatefulSet{"A StatefulSet has known policies, and its maxUnavailable is not 0.",
                                 "reference/kubernetes-api/workload-resources/stateful-set-v1/#StatefulSetSpec",
                                 "6efa09567c a9fa19302f b6ecc38179 5084c2db59"};
constexpr Rule kValidJob{
    "The fields of a Job stay within their limits, and are combined and changed only as allowed.",
    "reference/kubernetes-api/workload-resources/job-v1/#JobSpec",
    "3b569628cb 3b8d1074ba f2b0e788ba f68ff967fc 75b9ce423d 83ee413a76 b3bac59885 80e295f910 63bbcd2d04 9169b4d2df "
    "b2d685cf09 82e5a7f836 0ea6a30636 dbf1c989bf d6af48dd46 c77390833b 052934c606 35fd490228 afd798fda9 dc5dafd62d "
    "5531fdceb8 40f25e50a8 e26c8449c3 bc3fdcee7c 84a2861dad c96c0ed289 3a60bd9647 f1be59db3d 7ea4618dd8 e44ebe3948 "
    "d11bea723c 18918624c5 4822131f9f"};
constexpr Rule kValidJobStatus{"The status of a Job is consistent, its counts do not fall, and its end is final.",
                               "reference/kubernetes-api/workload-resources/job-v1/#JobStatus",
                               "b7c5744bb3 ade16c775b 54e6c33d75 b538aa3bc7 897d3e35b0 06cfbd08d9 bf02211218 "
                               "95d2f09c52 4a54abe612 5c94026cb7 93594fedb6 e6ec6159d6 d40c609e69 e9481dc7a1"};
constexpr Rule kValidBudget{"A budget has at most one limit, which is a number or a percentage, and a known policy.",
                            "tasks/run-application/configure-pdb/#specifying-a-poddisruptionbudget",
                            "ac597c35e7 93ee4c6b0d b56d9d79dc 64ac77348b a3c2dfd30b"};
constexpr Rule kValidConditions{
    "Each condition of a budget has a type of its own, a known status, a reason and a time.",
    "reference/kubernetes-api/policy-resources/pod-disruption-budget-v1/#PodDisruptionBudgetStatus"};
constexpr Rule kValidCost{"A deletion cost is a 32-bit integer.",
                          "concepts/workloads/controllers/replicaset/#pod-deletion-cost", "fcb9b1571d b4015a1cd8"};
constexpr Rule kValidRevision{"The data of a ControllerRevision cannot change.",
                              "reference/kubernetes-api/workload-resources/controller-revision-v1/"};

constexpr SpecCases kCommonCases[] = {
    {kValidName, "Deployment ReplicaSet ReplicationController", R"(
at: metadata
valid: [{name: $T.a}, {name: $T-0}, {name: {letters: 253}}]
invalid: [{name: $T-A}, {name: $T_a}, {name: $T-}, {name: {letters: 254}}])"},
    {kValidName, "Job", R"(
at: metadata
valid: [{name: $T.a}, {name: {letters: 63}}]
invalid: [{name: $T-A}, {name: $T-}, {name: {letters: 64}}])"},
    {kValidName, "StatefulSet", R"(
at: metadata
valid: [{name: $T-0}, {name: {letters: 63}}]
invalid: [{name: $T.a}, {name: $T-A}, {name: {letters: 64}}])"},
    {kValidTemplate, "Deployment ReplicaSet StatefulSet ReplicationController", R"(
valid: [{}, {replicas: null}, {replicas: 2}, {template: {spec: {restartPolicy: Always}}}]
invalid:
- {template: null}
- {template: {spec: {restartPolicy: Never}}}
- {template: {spec: {restartPolicy: OnFailure}}}
- {template: {metadata: {labels: {trial: other}}}}
- {template: {metadata: {labels: null}}})"},
    {kValidTemplate, "Deployment ReplicaSet ReplicationController Job", R"(
valid: [{template: {metadata: {labels: {a: b}, annotations: {a: "b c"}}}}]
invalid:
- {template: {spec: {containers: null}}}
- {template: {spec: {dnsPolicy: Other}}}
- {template: {metadata: {labels: {a: "b c"}}}}
- {template: {metadata: {annotations: {"a b": c}}}})"},
    {kValidTemplate, "Deployment ReplicaSet StatefulSet", R"(
given: {template: {metadata: {labels: {a: b}}}}
valid:
- {selector: {matchExpressions: [{key: a, operator: In, values: [c, b]}, {key: c, operator: DoesNotExist}]}}
- {selector: {matchLabels: null, matchExpressions: [{key: trial, operator: In, values: [$T]}]}}
invalid:
- {selector: null}
- {selector: {matchLabels: {a: c}}}
- {selector: {matchExpressions: [{key: a, operator: Exists}, {key: a, operator: NotIn, values: [b]}]}}
- {selector: {matchExpressions: [{key: a, operator: In}]}})"},
    {kValidTemplate, "Deployment ReplicaSet StatefulSet ReplicationController", R"(
stored: true
valid: [{template: {metadata: {labels: {a: b}}}}, {minReadySeconds: 7}, {replicas: null}]
invalid: [{template: {metadata: {labels: {trial: other}}}}, {template: {spec: {restartPolicy: Never}}}])"},
    {kValidTemplate, "ReplicationController", "valid: [{selector: null}]"},
    {kValidTemplate, "Job", R"(
valid:
- {template: {spec: {restartPolicy: OnFailure}}}
- {manualSelector: false}
- {manualSelector: true, selector: {matchLabels: {trial: $T}}}
invalid:
- {template: null}
- {template: {spec: {restartPolicy: Always}}}
- {selector: {matchLabels: {trial: $T, a: b}}, template: {metadata: {labels: {a: b}}}}
- {manualSelector: true}
- {manualSelector: true, selector: {matchLabels: {trial: other}}})"},
    {kValidDeployment, "Deployment", R"(
valid:
- {strategy: {type: Recreate}}
- {strategy: {type: RollingUpdate}}
- {strategy: {rollingUpdate: {maxSurge: 0}}}
- {strategy: {rollingUpdate: {maxUnavailable: 0}}}
- {strategy: {rollingUpdate: {maxSurge: "200%", maxUnavailable: "100%"}}}
- {minReadySeconds: 599, paused: true}
- {minReadySeconds: 9, progressDeadlineSeconds: 10}
invalid:
- {strategy: {type: OnDelete}}
- {strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}}
- {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}}
- {strategy: {rollingUpdate: {maxSurge: "0%", maxUnavailable: 0}}}
- {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: "0%"}}}
- {strategy: {rollingUpdate: {maxSurge: one}}}
- {strategy: {rollingUpdate: {maxUnavailable: "1.5%"}}}
- {minReadySeconds: 10, progressDeadlineSeconds: 10}
- {minReadySeconds: 11, progressDeadlineSeconds: 10})"},
    {kValidDeployment, "Deployment", R"(
stored: true
given: {template: {metadata: {labels: {a: b}}}, strategy: {rollingUpdate: {maxSurge: 0}}}
valid: [{strategy: {type: Recreate, rollingUpdate: null}}, {strategy: null}, {progressDeadlineSeconds: 30}]
invalid:
- {selector: {matchLabels: {a: b}}}
- {selector: {matchExpressions: [{key: a, operator: Exists}]}}
- {strategy: {type: Recreate}}
- {strategy: {rollingUpdate: {maxUnavailable: 0}}}
- {minReadySeconds: 600})"},
    {kValidStatefulSet, "StatefulSet", R"(
valid:
- {podManagementPolicy: Parallel, ordinals: {start: 3}}
- {updateStrategy: {type: OnDelete}}
- {updateStrategy: {rollingUpdate: {partition: 9}}}
- {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}
- {persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}
invalid:
- {podManagementPolicy: parallel}
- {updateStrategy: {type: Recreated}}
- {persistentVolumeClaimRetentionPolicy: {whenDeleted: Recycle}}
- {persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Recycle}})"},
    // A server that does not have this field drops it.
    {kValidStatefulSet, "StatefulSet", R"(
at: maxUnavailable
valid: [1, 5, "1%", "100%"]
invalid: [0, "0%", one])"},
    {kValidBudget, "PodDisruptionBudget", R"(
valid:
- {minAvailable: 0}
- {minAvailable: "100%", unhealthyPodEvictionPolicy: AlwaysAllow}
- {maxUnavailable: 200, unhealthyPodEvictionPolicy: IfHealthyBudget}
- {maxUnavailable: "0%"}
invalid:
- {minAvailable: 1, maxUnavailable: 1}
- {minAvailable: 0, maxUnavailable: "50%"}
- {minAvailable: "50%", maxUnavailable: 0}
- {minAvailable: half}
- {maxUnavailable: half}
- {minAvailable: 1, unhealthyPodEvictionPolicy: Never}
- {minAvailable: 1, selector: {matchExpressions: [{key: a, operator: Exists, values: [b]}]}})"},
    {kValidBudget, "PodDisruptionBudget", R"(
stored: true
given: {minAvailable: 1}
valid: [{minAvailable: null, maxUnavailable: 1}, {selector: {matchLabels: {a: b}}}]
invalid: [{maxUnavailable: 1}, {minAvailable: half}, {unhealthyPodEvictionPolicy: Never}])"},
    {kValidConditions, "PodDisruptionBudget", R"(
at: conditions
stored: true
valid: [{type: kubeproof.test/C, status: Unknown}, {status: "False", message: any text, observedGeneration: 1}]
invalid:
- {type: null}
- {type: A}
- {type: "C c"}
- {status: null}
- {status: "true"}
- {reason: ""}
- {reason: two words}
- {lastTransitionTime: null})"},
    {kValidCost, "Pod", R"(
at: cost
valid: ["0", "-1", "2147483647", "-2147483648"]
invalid: ["2147483648", "-2147483649", "1.5", one, ""])"},
    {kValidCost, "Pod", "{at: cost, stored: true, valid: ['-7'], invalid: ['2147483648', one]}"},
    {kValidRevision, "ControllerRevision",
     "{at: object, stored: true, valid: [{metadata: {labels: {a: b}}}], invalid: [{data: {a: 2}}, {data: {b: 1}}]}"},
};

constexpr SpecCases kJobCases[] = {
    {kValidJob, "Job", R"(
valid:
- {}
- {parallelism: 0}
- {parallelism: 100001}
- {completions: 3, suspend: true, ttlSecondsAfterFinished: 0, activeDeadlineSeconds: 1}
- {completionMode: NonIndexed, podReplacementPolicy: Failed}
- {managedBy: a.kubeproof.test/b/c-d_e}
- {managedBy: kubeproof.test/aaaaaaaaaabbbbbbbbbbccccccccccddddddddddeeeeeeee}
invalid:
- {parallelism: -1}
- {completionMode: indexed, completions: 1}
- {activeDeadlineSeconds: -1}
- {podReplacementPolicy: Terminating}
- {backoffLimitPerIndex: 1, completions: 2}
- {maxFailedIndexes: 1, completions: 2}
- {successPolicy: {rules: [{succeededCount: 1}]}, completions: 2}
- {managedBy: kubeproof.test}
- {managedBy: kubeproof_test/a}
- {managedBy: "kubeproof.test/a b"}
- {managedBy: kubeproof.test/aaaaaaaaaabbbbbbbbbbccccccccccddddddddddeeeeeeeee}
accepted: {job-accepts-values-that-its-reference-forbids: [{activeDeadlineSeconds: 0}]})"},
    {kValidJob, "Job", R"(
given: {completionMode: Indexed, completions: 4, parallelism: 2}
valid:
- {parallelism: 100000}
- {completions: 100001}
- {backoffLimitPerIndex: 0}
- {backoffLimitPerIndex: 1, maxFailedIndexes: 4}
- {backoffLimitPerIndex: 1, completions: 100000}
- {backoffLimitPerIndex: 1, completions: 100000, maxFailedIndexes: 10001}
- {backoffLimitPerIndex: 1, completions: 100001, maxFailedIndexes: 10000}
- {successPolicy: {rules: {count: 20, of: {succeededCount: 1}}}}
- {backoffLimitPerIndex: 0, podFailurePolicy: {rules: [{action: FailIndex, onPodConditions: [{type: A}]}]}}
invalid:
- {completions: null}
- {parallelism: 100001}
- {maxFailedIndexes: 0}
- {backoffLimitPerIndex: 1, maxFailedIndexes: 5}
- {backoffLimitPerIndex: 1, completions: 100001}
- {backoffLimitPerIndex: 1, completions: 100001, maxFailedIndexes: 10001}
- {successPolicy: {rules: {count: 21, of: {succeededCount: 1}}}}
- {successPolicy: {}}
- {podFailurePolicy: {rules: [{action: FailIndex, onPodConditions: [{type: A}]}]}}
accepted:
  job-accepts-values-that-its-reference-forbids:
  - {backoffLimitPerIndex: 1, template: {spec: {restartPolicy: OnFailure}}})"},
    {kValidJob, "Job", R"(
given: {podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: A}]}]}}
valid:
- {podReplacementPolicy: Failed}
- {podFailurePolicy: {rules: {count: 20, of: {action: Count, onPodConditions: [{type: A}]}}}}
invalid:
- {podReplacementPolicy: TerminatingOrFailed}
- {template: {spec: {restartPolicy: OnFailure}}}
- {podFailurePolicy: {rules: {count: 21, of: {action: Count, onPodConditions: [{type: A}]}}}})"},
    {kValidJob, "Job", R"(
at: podFailurePolicy
valid:
- {action: FailJob, onExitCodes: {operator: In, values: [-1, 1, 300], containerName: c}}
- {action: Ignore, onExitCodes: {operator: NotIn, values: [0, 1], containerName: init}}
- {action: Count, onExitCodes: {operator: In, values: {upTo: 255}}}
- {action: Count, onPodConditions: [{type: A, status: "False"}, {type: B}, {type: C, status: Unknown}]}
- {action: Count, onPodConditions: {count: 20, of: {type: A}}}
invalid:
- {action: Count}
- {action: Count, onExitCodes: {operator: In, values: [1]}, onPodConditions: [{type: A}]}
- {onExitCodes: {operator: In, values: [1]}}
- {action: Retry, onExitCodes: {operator: In, values: [1]}}
- {action: FailIndex, onExitCodes: {operator: In, values: [1]}}
- {action: Count, onExitCodes: {values: [1]}}
- {action: Count, onExitCodes: {operator: Exists, values: [1]}}
- {action: Count, onExitCodes: {operator: NotIn, values: []}}
- {action: Count, onExitCodes: {operator: In, values: [0, 1]}}
- {action: Count, onExitCodes: {operator: In, values: [-1, 0]}}
- {action: Count, onExitCodes: {operator: In, values: [2, 1, 3]}}
- {action: Count, onExitCodes: {operator: NotIn, values: [1, 3, 2]}}
- {action: Count, onExitCodes: {operator: NotIn, values: [1, 2, 2]}}
- {action: Count, onExitCodes: {operator: In, values: {upTo: 256}}}
- {action: Count, onExitCodes: {operator: In, values: [1], containerName: ini}}
- {action: Count, onPodConditions: [{type: A}, {status: "True"}]}
- {action: Count, onPodConditions: {count: 21, of: {type: A}}})"},
    {kValidJob, "Job", R"(
at: successPolicy
given: {completionMode: Indexed, completions: 12}
valid: [{succeededCount: 12}, {succeededIndexes: "0,2-4,11", succeededCount: 5}, {succeededIndexes: "9-10"}]
invalid:
- {}
- {succeededCount: -1}
- {succeededIndexes: "12"}
- {succeededIndexes: "0,9-12"}
- {succeededIndexes: "-1"}
- {succeededIndexes: "1,1"}
- {succeededIndexes: "1-3,3-5"}
- {succeededIndexes: "3-1"}
- {succeededIndexes: "1-2-3"}
- {succeededIndexes: "1,a"}
accepted: {job-accepts-values-that-its-reference-forbids: [{succeededCount: 0}, {succeededIndexes: ""}]})"},
    {kValidJob, "Job", R"(
stored: true
given: {managedBy: kubeproof.test/none, completionMode: Indexed, completions: 3, parallelism: 3,
        backoffLimitPerIndex: 1, successPolicy: {rules: [{succeededCount: 1}]}}
valid: [{completions: 5, parallelism: 5}, {completions: 2, parallelism: 2}, {parallelism: 1}, {suspend: true}]
invalid:
- {completions: 5}
- {completions: 2, parallelism: 1}
- {parallelism: -1}
- {managedBy: kubeproof.test/other}
- {managedBy: null}
- {backoffLimitPerIndex: 2}
- {backoffLimitPerIndex: null}
- {successPolicy: {rules: [{succeededCount: 2}]}}
- {successPolicy: null}
- {template: {spec: {nodeSelector: {a: b}}}}
- {template: {metadata: {labels: {a: b}}}})"},
    {kValidJob, "Job", R"(
stored: true
given: {suspend: true, completions: 2, parallelism: 2}
valid:
- {template: {spec: {nodeSelector: {a: b}}}}
- {template: {spec: {tolerations: [{key: a, operator: Exists}]}}}
- {template: {spec: {schedulingGates: [{name: kubeproof.test/a}]}}}
- {template: {metadata: {labels: {a: b}}}}
- {template: {metadata: {annotations: {a: b}}}, suspend: false}
- template: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {
    nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}}}
- {ttlSecondsAfterFinished: 5}
invalid:
- {template: {spec: {schedulerName: other}}}
- {template: {spec: {restartPolicy: OnFailure}}}
- template: {spec: {affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a}]}}}}
- {completions: 3, parallelism: 3}
- {managedBy: kubeproof.test/none})"},
};

constexpr SpecCases kJobStatusCases[] = {
    {kValidJobStatus, "Job", R"(
at: status
given: {managedBy: kubeproof.test/none, completionMode: Indexed, completions: 12, backoffLimitPerIndex: 1}
status: {startTime: "2020-01-02T00:00:00Z", failed: 2, succeeded: 1, completedIndexes: "1", failedIndexes: "2"}
valid:
- {failed: 3, succeeded: 6, active: 2, ready: 2, completedIndexes: "1,3-5,7,11", failedIndexes: "2,6,8-10"}
- {conditions: [FailureTarget, Failed]}
- {conditions: [SuccessCriteriaMet, Complete], completionTime: "2020-01-02T00:00:00Z"}
invalid:
- {failed: 1}
- {succeeded: 0}
- {active: 1, ready: 2}
- {startTime: null}
- {startTime: "2020-01-03T00:00:00Z"}
- {completedIndexes: "3,1"}
- {completedIndexes: "1,a"}
- {completedIndexes: "1,12"}
- {failedIndexes: "4,2"}
- {failedIndexes: "0-2"}
- {completedIndexes: "1,3-5,9", failedIndexes: "2,7-9"}
- {completionTime: "2020-01-03T00:00:00Z"}
- {conditions: [SuccessCriteriaMet, Complete]}
- {conditions: [SuccessCriteriaMet, Complete], completionTime: "2020-01-01T00:00:00Z"}
- {conditions: [FailureTarget, Failed], completionTime: "2020-01-03T00:00:00Z"}
- {conditions: [FailureTarget, Failed], active: 1}
- {conditions: [FailureTarget, Failed], uncountedTerminatedPods: {failed: [a]}}
- {conditions: [FailureTarget, Failed], uncountedTerminatedPods: {succeeded: [a]}}
- {conditions: [FailureTarget, Failed], terminating: 1}
- {conditions: [FailureTarget, SuccessCriteriaMet, Complete], completionTime: "2020-01-03T00:00:00Z"}
- {conditions: [FailureTarget, Failed, SuccessCriteriaMet, Complete], completionTime: "2020-01-03T00:00:00Z"})"},
    {kValidJobStatus, "Job", R"(
at: status
given: {managedBy: kubeproof.test/none, completions: 3, suspend: true}
status: {startTime: "2020-01-02T00:00:00Z", conditions: [FailureTarget]}
valid: [{startTime: null}, {conditions: [FailureTarget, Failed]}]
invalid: [{completedIndexes: "1"}, {failedIndexes: "1"}, {conditions: null}, {conditions: [not FailureTarget]}])"},
    {kValidJobStatus, "Job", R"(
at: status
given: {managedBy: kubeproof.test/none, completionMode: Indexed, completions: 2, parallelism: 2}
status: {startTime: "2020-01-02T00:00:00Z", succeeded: 1, completedIndexes: "1", failed: 1}
valid: [{succeeded: 0, completedIndexes: null}]
invalid: [{failed: 0}, {failedIndexes: "0"}])"},
    {kValidJobStatus, "Job", R"(
at: status
given: {managedBy: kubeproof.test/none}
status: {startTime: "2020-01-02T00:00:00Z", conditions: [FailureTarget, Failed]}
invalid: [{conditions: [FailureTarget]}, {conditions: [FailureTarget, not Failed]}, {active: 1}])"},
    {kValidJobStatus, "Job", R"(
at: status
given: {managedBy: kubeproof.test/none}
status: {startTime: "2020-01-02T00:00:00Z", completionTime: "2020-01-04T00:00:00Z",
         conditions: [SuccessCriteriaMet, Complete]}
invalid:
- {completionTime: "2020-01-05T00:00:00Z"}
- {completionTime: null}
- {startTime: "2020-01-03T00:00:00Z"}
- {conditions: [SuccessCriteriaMet, not Complete], completionTime: null})"},
};

}  // namespace

const std::vector<SpecCases>& AllSpecCases() {
  static const auto* all = [] {
    auto* cases = new std::vector<SpecCases>(std::begin(kCommonCases), std::end(kCommonCases));
    cases->insert(cases->end(), std::begin(kJobCases), std::end(kJobCases));
    cases->insert(cases->end(), std::begin(kJobStatusCases), std::end(kJobStatusCases));
    return cases;
  }();
  return *all;
}

}  // namespace kp::conformance::workloads
