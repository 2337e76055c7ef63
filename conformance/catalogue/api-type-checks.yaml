# Behaviours that a bug of the upstream controller manager or scheduler has broken.

- id: api/policy/checks-types-of-a-schema-with-any-properties
  level: must
  source: ["UP:WH-17", "https://github.com/kubernetes/kubernetes/issues/135145"]
  since: "1.30"
  given: a CRD whose schema has an object with additionalProperties true
  when: a ValidatingAdmissionPolicy for its custom resources is created
  then: the policy gets status.typeChecking, without a warning
  needs: [alone, disruption]  # it crashes the controller manager of some releases
  runs_on: [sim, process]
