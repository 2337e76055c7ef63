# Example manifests, with and without typical mistakes.

- id: manifests/roadmap/mistakes-are-named-and-nothing-is-stored
  level: must
  source: [RM-5-02, RM-1.1-03]
  given: the roadmap's example manifests as printed, with tabs, wrong indentation and misspelled fields
  when: they are created with fieldValidation=Strict
  then: each invalid manifest is rejected with the line or field of its mistake, and is not stored; valid manifests are accepted
  profile: roadmap  # kube-apiserver names no column
  needs: [alone]
  runs_on: [sim, process]

- id: manifests/roadmap/mended-they-work
  level: must
  source: [RM-5-02, RM-5-01, RM-1.2-22]
  given: the roadmap's example manifests with their mistakes corrected
  when: they are created
  then: the pods run, the PersistentVolumeClaims are bound, and the Deployments are available
  needs: [alone, nodes>=1, simulated-runtime]
  runs_on: [sim, process]

- id: manifests/roadmap/pod-security-policies-name-their-successor
  level: must
  source: [RM-8-02]
  given: a PodSecurityPolicy, an API that was removed in Kubernetes 1.25 (Kubernetes itself returns a plain 404)
  when: it is created
  then: the API server returns 404 with a message that points to the Pod Security admission labels
  runs_on: [sim, process]
  profile: roadmap
