# The Pod Security Standards.

- id: "PSS:LEVELS"
  words: Three levels, privileged, baseline and restricted, say which fields of a pod may have which values.
  page: "https://kubernetes.io/docs/concepts/security/pod-security-standards/"
- id: "PSS:LABELS"
  words: Labels of a namespace name a level and a version for each of the modes enforce, audit and warn.
  page: "https://kubernetes.io/docs/concepts/security/pod-security-admission/#pod-security-admission-labels-for-namespaces"
- id: "PSS:TEMPLATES"
  words: Workloads that violate a standard only cause a warning, but their pods are rejected.
  page: "https://kubernetes.io/docs/concepts/security/pod-security-admission/#workload-resources-and-pod-templates"
- id: "PSS:UPDATES"
  words: A pod update is evaluated if it changes an image or adds a container.
  page: "https://github.com/kubernetes/pod-security-admission/blob/v0.37.3/admission/admission.go (isSignificantPodUpdate)"
- id: "RM-8-01"
  words: "Pod Security Standards, security contexts, RBAC and the audit log."
  page: "roadmap 8"
