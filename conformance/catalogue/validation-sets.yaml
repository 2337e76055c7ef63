# Validation of other workloads, PodDisruptionBudgets, Ingresses and NetworkPolicies.
# Most tests are tables of invalid objects, each with the field that the error must name, and of similar valid objects.

- id: validation/jobs/defaults
  level: must
  source: ["UP:JOB-01", "UP:JOB-02"]
  since: "1.31"
  given: "Jobs with only the required fields"
  when: "they are created"
  then: parallelism, completions, backoffLimit, completionMode, podReplacementPolicy, the selector and the template's labels have their documented defaults
  runs_on: [sim, process, remote]

- id: validation/jobs/fields
  level: must
  source: ["UP:JOB-03", "UP:JOB-16"]
  since: "1.33"
  given: Jobs with valid and invalid fields
  when: "they are created with dryRun"
  then: the template's restartPolicy cannot be Always, an Indexed Job must set completions, and podFailurePolicy rules must have a valid action and condition; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/jobs/changes
  level: must
  source: ["UP:JOB-04"]
  given: "a suspended Job"
  when: valid and invalid updates are sent with dryRun
  then: parallelism and the template's nodeSelector can be changed, but completions, completionMode, selector and other template fields cannot; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/jobs/status
  level: must
  source: ["UP:JOB-25"]
  since: "1.32"
  given: "a suspended Job"
  when: valid and invalid updates are sent to its status subresource with dryRun
  then: a Job cannot be both Complete and Failed, completionTime requires the Complete condition, and ready cannot exceed active; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/cronjobs/fields
  level: must
  source: ["UP:CJ-01", "UP:CJ-02"]
  since: "1.32"
  given: CronJobs with valid and invalid fields
  when: "they are created with dryRun"
  then: unset fields have their documented defaults, schedule and timeZone must be valid, and the name must not exceed 52 characters; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/statefulsets/fields
  level: must
  source: ["UP:STS-01", "UP:STS-22"]
  since: "1.27"
  given: StatefulSets with valid and invalid fields
  when: "they are created with dryRun"
  then: unset fields have their documented defaults, and podManagementPolicy, updateStrategy and the template must be valid; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/statefulsets/changes
  level: must
  source: ["UP:STS-02"]
  given: "a StatefulSet"
  when: valid and invalid updates are sent with dryRun
  then: replicas, template, updateStrategy and minReadySeconds can be changed, but serviceName, podManagementPolicy and volumeClaimTemplates cannot; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/daemonsets/fields
  level: must
  source: ["UP:DS-01"]
  since: "1.25"
  given: DaemonSets with valid and invalid fields
  when: they are created or updated with dryRun
  then: exactly one of maxSurge and maxUnavailable must be nonzero, and the selector must match the template and is immutable; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/replicationcontrollers/fields
  level: must
  source: ["UP:RC-01", "UP:RC-10"]
  given: ReplicationControllers with valid and invalid fields
  when: "they are created with dryRun"
  then: the selector and labels default to the template's labels, and the selector must match the template; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/budgets/fields
  level: must
  source: ["UP:PDB-01"]
  since: "1.27"
  given: PodDisruptionBudgets with valid and invalid fields
  when: "they are created with dryRun"
  then: minAvailable and maxUnavailable are mutually exclusive, and must be a non-negative integer or a percentage of at most 100%; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/ingresses/fields
  level: must
  source: ["UP:ING-01", "UP:ING-02", "UP:ING-03", "UP:ING-12"]
  given: Ingresses with valid and invalid fields
  when: "they are created with dryRun"
  then: an Ingress must have rules or a defaultBackend, and its hosts, paths and backends must be valid; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/ingressclasses/fields
  level: must
  source: ["UP:ING-06"]
  given: IngressClasses with valid and invalid fields
  when: "they are created with dryRun"
  then: controller must be a domain-prefixed path, and parameters must have a valid scope, with a namespace if the scope is Namespace; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/networkpolicies/fields
  level: must
  source: ["UP:NP-01", "UP:NP-02"]
  given: NetworkPolicies with valid and invalid fields
  when: "they are created with dryRun"
  then: policyTypes defaults according to the rules present, and peers, ipBlocks and ports must be valid; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]
