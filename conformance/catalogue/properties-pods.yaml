# Models of pods. conformance/properties/README.md explains what a model is.

- id: properties/pods/environment
  level: must
  source: ["https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#environment-variables"]
  given: containers with any env and envFrom, and with references to variables in their values, commands and arguments
  when: their pod starts
  then: each container has the documented variables and arguments, or does not start if a required reference is missing
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
