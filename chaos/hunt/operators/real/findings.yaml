# For each operator, the sample that its hunt uses, and the findings of README.md. `shows` and
# `accepted` are patterns as for --accept, and `flags` reproduce the finding. `trials` are patterns for the scenarios
# and plans of further known findings, whose symptoms are too common to accept everywhere.
kuberay:
  sample: ray-cluster.sample.yaml
  # The other symptoms of pods-of-a-suspended-cluster.
  accepted: ["pods default/raycluster-kuberay-* exists, but should not", "rayclusters *: status.*, not nothing",
             "rayclusters *: status.conditions[HeadPodReady].", 'status.state is "ready", not "suspended"']
  trials:
  - "*:spec.suspend stale-reads@*"
  # It creates pods for the predecessor of a cluster. Kubernetes deletes them, and the operator then expects them until
  # its next resync, after five minutes.
  - "* stale-reads@3.*"
  findings:
  - id: pods-of-a-suspended-cluster
    shows: status.availableWorkerReplicas is 1, not nothing
    flags: [--scenario=ray-cluster.sample.yaml:spec.suspend, --plan=stale-reads@2.at-rest]
  - id: pods-of-a-renamed-group
    shows: pods *-text-worker-* still exists
    flags: [--generate, --scenario=ray-cluster.sample.yaml,
            '--change=RayCluster raycluster-kuberay spec.workerGroupSpecs[0].groupName: "text"']
  - id: stale-observed-generation
    shows: status.observedGeneration is an earlier one
    flags: [--scenario=ray-cluster.sample.yaml:spec.suspend, --plan=missed-events@3]
lws:
  sample: leaderworkerset_v1_leaderworkerset.yaml
  # The revision of surplus-revision is deleted by a later change, and shifts the numbers of the next ones.
  accepted: ["controllerrevisions * is needlessly deleted", "controllerrevisions * is missing"]
  findings:
  - id: webhook-panic
    shows: the operator panics*validateUpdateSubGroupPolicy
    flags: [--generate, --scenario=leaderworkerset_v1_leaderworkerset.yaml,
            '--change=LeaderWorkerSet leaderworkerset-sample spec.leaderWorkerTemplate.subGroupPolicy.subGroupPolicyType: "LeaderExcluded"']
  - id: surplus-revision
    shows: controllerrevisions * exists, but should not
    flags: [--scenario=leaderworkerset_v1_leaderworkerset.yaml, --plan=crash@1.create-controllerrevisions]
jobset: {sample: jobset.yaml, findings: []}
prometheus:
  sample: prometheus.yaml
  # Its documented permissions do not include watching Services, so only the next reconciliation restores one.
  accepted: ["prometheus-* is missing", "prometheuses *: status.", "services */prometheus-operated is not created again"]
  findings:
  - id: recreation-is-missed
    shows: statefulsets * is missing
    flags: [--scenario=prometheus.yaml, --plan=missed-events@3]
mpi: {sample: v2beta1/pi/pi.yaml, findings: []}
agent-sandbox:
  sample: manual-pdb/sandboxclaim.yaml
  findings:
  - id: network-policy-is-refused
    shows: networkpolicies/* is refused repeatedly
    flags: [--generate, --scenario=manual-pdb/sandboxtemplate.yaml,
            '--change=SandboxTemplate secure-template spec.networkPolicy.ingress[0].from[0]: {}']
dask:
  sample: simplecluster.yaml
  # The operator has no handler for a change of the scheduler, or for the deletion of its objects.
  accepted: ["deployments *-scheduler: spec.template.* stays", "deployments *-worker-* is missing", "is not created again"]
  findings:
  - id: workers-are-never-created
    shows: daskworkergroups * is missing
    flags: [--scenario=simplecluster.yaml, --plan=server-error@1.create-daskworkergroups]
rabbitmq:
  sample: base/rabbitmq_v1beta1_rabbitmqcluster.yaml
  # Sieve's issues 648, 758 and 782 are still in this release.
  accepted: ["statefulsets * is replaced", "statefulsets *: spec.replicas is 1, not 2", "spec.resources.requests.storage is"]
  findings:
  - id: annotation-stays
    shows: "services *: metadata.annotations.key is still"
    flags: [--generate, --fields=spec.service.annotations.key]
  - id: storage-class-is-ignored
    shows: storageClassName stays unset
    flags: [--generate, --fields=spec.persistence.storageClassName]
  - id: vault-injection-stays
    shows: vault.hashicorp.com/agent-inject is still
    flags: [--generate, --fields=spec.secretBackend.vault.role]
