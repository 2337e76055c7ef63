# Enforcement of container resource limits.

- id: pods/limits/memory-ends-a-container
  level: must
  source: [RM-2.1-11, UP:POD-12]
  given: a pod with two containers, one of which has a memory limit
  when: that container allocates more memory than its limit
  then: it is terminated with the reason OOMKilled and exit code 137, and the other container keeps running
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
