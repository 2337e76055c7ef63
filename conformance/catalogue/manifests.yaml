# Manifests as people write them.

- id: manifests/roadmap/mistakes-are-named-and-nothing-is-stored
  level: must
  source: [RM-5-02, RM-1.1-03]
  given: the example manifests of the roadmap as printed there, with tabs, wrong indentation and misspelt fields
  when: they are sent
  then: each mistake is rejected with its line or field, and nothing is stored; manifests without a mistake are accepted
  profile: roadmap  # kube-apiserver names no column
  needs: [alone]
  runs_on: [sim, process]

- id: manifests/roadmap/mended-they-work
  level: must
  source: [RM-5-02, RM-5-01, RM-1.2-22]
  given: the same manifests with the mistakes corrected
  when: they are created
  then: pods run, claims are bound, Deployments are available
  needs: [alone, nodes>=1, simulated-runtime]
  runs_on: [sim, process]

- id: manifests/roadmap/pod-security-policies-name-their-successor
  level: must
  source: [RM-8-02]
  given: a PodSecurityPolicy, which Kubernetes removed in 1.25 (it answers a plain 404)
  when: it is created
  then: 404, with a message that names the labels of Pod Security admission
  runs_on: [sim, process]
  profile: roadmap
