# Pods: admission, binding, life and end.

- id: pods/defaults/of-the-pod
  level: must
  source: [UP:POD-01, UP:POD-DEFAULTS, UP:ADMIT-PRIORITY]
  given: a pod with only the required fields
  when: it is created
  then: restart policy, DNS policy, grace period, scheduler, service account, priority and other fields have their documented defaults
  runs_on: [sim, process, remote]

- id: pods/defaults/of-containers
  level: must
  source: [UP:POD-03, UP:CONTAINER-DEFAULTS]
  given: containers with only the required fields
  when: the pod is created
  then: the pull policy depends on the tag; ports, probes, termination messages and volumes have their documented defaults
  runs_on: [sim, process, remote]

- id: pods/admission/annotated-profiles-become-fields
  level: must
  source: [UP:POD-APPARMOR, UP:POD-APPARMOR-SKEW]
  since: "1.30"
  given: a pod with an AppArmor profile in an annotation
  when: it is created
  then: its container has the profile as a field
  runs_on: [sim, process, remote]

- id: pods/admission/tolerates-lost-nodes-for-five-minutes
  level: must
  source: [UP:POD-02, RM-2.9-01, UP:ADMIT-TOLERATIONS]
  given: a pod without tolerations
  when: it is created
  then: it tolerates the taints not-ready and unreachable for 300 s; tolerations that a pod sets itself are kept
  runs_on: [sim, process, remote]

- id: pods/admission/priority-comes-from-a-class
  level: must
  source: [UP:SCH-05, UP:ADMIT-PRIORITY]
  given: pods with a system priority class, with a missing class and with a priority of their own
  when: they are created
  then: the first gets the priority of its class, the others get 403
  runs_on: [sim, process, remote]

- id: pods/admission/mounts-a-token-of-its-account
  level: must
  source: [UP:POD-02, UP:ADMIT-ACCOUNT]
  given: a pod that does not opt out of a service account token
  when: it is created
  then: a projected volume with token, ca.crt and namespace is mounted in every container
  runs_on: [sim, process, remote]

- id: pods/resources/requests-default-to-limits
  level: must
  source: [UP:POD-04, RM-1.3-03, UP:POD-REQUESTS]
  given: a container with limits and only some requests
  when: the pod is created
  then: each missing request is set to the limit
  runs_on: [sim, process, remote]

- id: pods/resources/request-above-limit-is-refused
  level: must
  source: [UP:POD-04, RM-1.1-03, UP:RESOURCE-RULES]
  given: no pod
  when: a pod whose request exceeds its limit is created
  then: 422 that names the request, and nothing is stored
  runs_on: [sim, process, remote]

- id: pods/resources/storage-has-a-limit
  level: must
  source: [UP:POD-04, UP:KUBELET-STORAGE]
  given: containers with limits for ephemeral-storage
  when: one exceeds its limit, once alone in its pod and once next to a container with a large limit
  then: both pods are evicted; the message names the total limit of the pod, or the container
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/resources/class-of-service
  level: must
  source: [UP:POD-07, UP:POD-QOS, RM-2.8-03]
  maps_to:
    - "[sig-node] Pods Extended Pods Set QOS Class should be set on Pods with matching resource requests and limits for memory and cpu"
  given: containers with and without requests and limits
  when: the pods are created
  then: status.qosClass is Guaranteed, Burstable or BestEffort, according to the documented rules
  runs_on: [sim, process, remote]

- id: pods/update/image-may-change-others-may-not
  level: must
  source: [UP:POD-06, UP:POD-UPDATE]
  maps_to:
    - "[sig-api-machinery] ResourceQuota should create a ResourceQuota and capture the life of a pod."
    - "[sig-node] Pods should run through the lifecycle of Pods and PodStatus"
  given: a pod
  when: its image is changed, then other fields of its spec
  then: the image changes; the other changes get 422 and have no effect
  runs_on: [sim, process, remote]

- id: pods/update/deadline-may-only-shrink
  level: must
  source: [UP:POD-06, UP:POD-22, UP:POD-UPDATE]
  maps_to:
    - "[sig-node] Pods should allow activeDeadlineSeconds to be updated [NodeConformance]"
  given: a pod with activeDeadlineSeconds
  when: the value is lowered, then raised
  then: lowering succeeds, raising gets 422
  runs_on: [sim, process, remote]

- id: pods/update/gates-may-only-go
  level: must
  source: [UP:POD-06, UP:POD-UPDATE]
  since: "1.27"
  given: a pod with scheduling gates
  when: gates are removed and added, and its nodeSelector changes
  then: gates cannot be added; as long as one is left, labels can be added to the nodeSelector, but nothing else in it can change
  runs_on: [sim, process, remote]

- id: pods/binding/sets-the-node-once
  level: must
  source: [UP:POD-08, RM-1.3-11, UP:POD-BINDING]
  given: a pod without a node
  when: it is bound twice
  then: the first binding sets nodeName and PodScheduled; the second gets 409
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/binding/wants-a-node-as-target
  level: must
  source: [UP:POD-08, RM-1.1-03, UP:POD-BINDING-CREATE]
  given: a pod without a node
  when: a binding whose target is not a node, or for a missing pod, is sent
  then: an error that names the field, or 404; the pod does not change
  runs_on: [sim, process, remote]

- id: pods/binding/by-the-collection-brings-no-zone
  level: should
  source: [UP:POD-ZONE, UP:ADMIT-TOPOLOGY]
  since: "1.35"
  given: a node with a zone label
  when: one pod is bound through its own binding subresource, another through the collection of bindings
  then: only the first gets the zone label
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: pods/binding/node-name-at-creation-needs-no-scheduler
  level: must
  source: [UP:POD-08, RM-1.3-01, UP:KUBELET-STATUS]
  given: a pod with a nodeName and an unknown schedulerName
  when: it is created
  then: it runs on that node
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/binding/by-patch-of-the-node-name
  level: must
  source: [RM-1.3-12]
  given: a pod without a node (Kubernetes itself requires the binding subresource)
  when: spec.nodeName is patched twice
  then: the first patch binds the pod; the second is rejected
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
  profile: roadmap

- id: pods/status/of-a-running-pod
  level: must
  source: [UP:POD-10, UP:POD-12, RM-2.2-02, UP:KUBELET-STATUS]
  maps_to:
    - "[sig-node] Pods should get a host IP [NodeConformance]"
  given: a node
  when: a pod runs on it
  then: its status has the phase, the addresses of host and pod, the start time, and state and ID of the container
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/conditions
  level: must
  source: [UP:POD-11, RM-2.2-02, UP:KUBELET-READY]
  given: a running pod and a finished one
  when: their conditions are read
  then: all are True for the running pod; the finished pod is not ready, with the reason PodCompleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/addresses-differ
  level: must
  source: [RM-2.2-01]
  given: a node
  when: three pods run
  then: each has its own address
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/comes-step-by-step
  level: must
  source: [RM-2.9-04, RM-6-01]
  given: a watch of pods
  when: a pod is created
  then: the watch shows it without a node, then with one, then running and ready, and no step is taken back
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/shows-where-it-stopped
  level: must
  source: [RM-3.3-04]
  given: a cluster without a scheduler, and later a node without its kubelet
  when: a pod is created
  then: it is Pending without a node; later it is Pending with a node, and has no status of its containers
  needs: [nodes>=1, alone, faults]
  runs_on: [sim, process]

- id: pods/host-port/leads-to-the-pod
  level: must
  source: [UP:POD-05, UP:KUBELET-SANDBOX]
  given: a pod with a hostPort
  when: another pod connects to that port of the node
  then: the first pod answers
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/host-port/is-at-one-address-when-asked
  level: must
  source: [UP:POD-05, UP:KUBELET-SANDBOX]
  maps_to:
    - "[sig-network] HostPort validates that there is no conflict between pods with same hostPort but different hostIP and protocol [LinuxOnly]"
  given: a pod with a hostPort and a hostIP that is not the address of its node
  when: another pod connects to that port at the node's address
  then: the connection fails
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sharing/processes-of-a-pod
  level: must
  source: [UP:POD-37, UP:KUBELET-NAMESPACES]
  given: two pods with two containers each, one pod with shareProcessNamespace
  when: a container looks for the process of the other container
  then: it finds the process only in that pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sharing/processes-of-the-node
  level: must
  source: [UP:POD-38, UP:KUBELET-NAMESPACES]
  given: a running pod
  when: a pod with hostPID on the same node looks for its process
  then: it finds the process
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sharing/not-with-pod-and-node-at-once
  level: must
  source: [UP:POD-37, UP:POD-38, UP:POD-RULES]
  given: no pod
  when: one with both hostPID and shareProcessNamespace is created
  then: 422 that names the field
  runs_on: [sim, process, remote]

- id: pods/sharing/memory-of-a-pod
  level: must
  source: [UP:POD-39, UP:KUBELET-NAMESPACES]
  given: a container that has written to /dev/shm
  when: another container of the same pod reads there
  then: it finds the file
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sharing/memory-of-the-node
  level: must
  source: [UP:POD-38, UP:KUBELET-NAMESPACES]
  given: a pod with hostIPC that has written to /dev/shm
  when: pods with and without hostIPC on the same node read there
  then: only the pod with hostIPC finds the file
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/is-told-once-the-api-is-back
  level: must
  source: [RM-6-01, UP:KUBELET-RESTORES]
  given: a running pod
  when: it finishes while the API server is down
  then: its phase is Succeeded once the API server is back
  needs: [nodes>=1, alone, faults]
  runs_on: [sim, process]

- id: pods/status/is-restored
  level: must
  source: [UP:POD-11, UP:KUBELET-RESTORES]
  given: a ready pod
  when: another client sets it to not ready
  then: its node reports it as ready again within half a minute
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/phase/succeeded-when-all-exit-with-zero
  level: must
  source: [UP:POD-10, RM-2.2-02, UP:KUBELET-PHASE]
  given: a pod with the restart policy Never
  when: all its containers exit with 0
  then: its phase is Succeeded, and stays so
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/phase/failed-when-one-fails
  level: must
  source: [UP:POD-10, RM-2.2-02, UP:KUBELET-PHASE]
  maps_to:
    - "[sig-node] Container Runtime blackbox test when starting a container that exits should run with the expected status [NodeConformance]"
  given: a pod with the restart policy Never
  when: one of its containers exits with 3
  then: its phase is Failed, and stays so; the exit code is reported
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/phase/running-while-one-runs
  level: must
  source: [UP:POD-10, UP:KUBELET-PHASE]
  given: a pod with two containers and the restart policy Never
  when: one container fails
  then: the pod stays Running, and is not ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/always-restarts-what-ended
  level: must
  source: [UP:POD-13, RM-2.1-02, UP:KUBELET-RESTART]
  maps_to:
    - "[sig-node] Container Runtime blackbox test when starting a container that exits should run with the expected status [NodeConformance]"
  given: a pod with the restart policy Always
  when: its container exits with 0
  then: it restarts, and restartCount increases
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/on-failure-restarts-failures-alone
  level: must
  source: [UP:POD-13, RM-2.1-02, UP:KUBELET-RESTART]
  maps_to:
    - "[sig-node] Container Runtime blackbox test when starting a container that exits should run with the expected status [NodeConformance]"
  given: pods with the restart policy OnFailure
  when: "one exits with 0, one with 3"
  then: the first pod succeeds; the container of the second restarts
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/keeps-the-last-state
  level: must
  source: [UP:POD-12, RM-2.2-03, UP:KUBELET-STATES]
  maps_to:
    - "[sig-node] Kubelet when scheduling a busybox command that always fails in a pod should be possible to delete [NodeConformance]"
    - "[sig-node] Kubelet when scheduling a busybox command that always fails in a pod should have an terminated reason [NodeConformance]"
  given: a pod with two containers
  when: one fails and restarts
  then: its lastState has the exit code; the other container is not affected
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/waits-longer-each-time
  level: must
  source: [UP:POD-13, RM-2.1-02, UP:KUBELET-BACKOFF]
  given: a container that fails repeatedly
  when: it restarts
  then: the delay starts at 10 s and doubles each time, the container waits with CrashLoopBackOff, and the phase stays Running
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/restart/a-wait-is-told-in-an-event
  level: should
  source: [UP:POD-13, UP:KUBELET-BACKOFF, RM-3.3-05]
  since: "1.26"
  given: a container that fails immediately
  when: it waits for its restart
  then: an event about the pod gives the reason and names the container
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/run-one-by-one-before-the-others
  level: must
  source: [UP:POD-14, RM-2.1-14, UP:KUBELET-INIT, UP:KUBELET-INITIALIZED]
  maps_to:
    - "[sig-node] InitContainer should invoke init containers on a RestartAlways pod [NodeConformance]"
    - "[sig-node] InitContainer should invoke init containers on a RestartNever pod [NodeConformance]"
  given: a pod with two init containers
  when: it starts
  then: the second starts after the first has finished, and the other containers after the second
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/failure-fails-a-pod-that-never-restarts
  level: must
  source: [UP:POD-14, UP:KUBELET-PHASE]
  maps_to:
    - "[sig-node] InitContainer should not start app containers and fail the pod if init containers fail on a RestartNever pod [NodeConformance]"
  given: a pod with the restart policy Never
  when: its init container fails
  then: the pod fails, and no other container has run
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/failure-is-retried-else
  level: must
  source: [UP:POD-14, UP:KUBELET-INIT, UP:KUBELET-PHASE]
  maps_to:
    - "[sig-node] InitContainer should not start app containers if init containers fail on a RestartAlways pod [NodeConformance]"
  given: a pod with another restart policy
  when: its init container fails
  then: the init container restarts; the pod stays Pending
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/success-is-told-after-a-failure
  level: must
  source: [UP:POD-14, UP:POD-12, UP:KUBELET-STATES]
  given: an init container that fails in its first run
  when: "it succeeds, and the pod runs"
  then: its state is Completed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/failure-ends-sidecars
  level: must
  source: [UP:POD-14, UP:POD-15, UP:KUBELET-TERMINAL]
  since: "1.29"
  given: a pod with the restart policy Never and a sidecar
  when: an init container after the sidecar fails
  then: the pod fails, and the sidecar stops
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sidecar/holds-no-restart-back
  level: must
  source: [UP:POD-15, UP:POD-13, UP:KUBELET-INIT]
  since: "1.29"
  given: a pod whose sidecar crashes repeatedly
  when: another container exits while the sidecar is down
  then: it restarts without waiting for the sidecar
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/start/waits-for-the-post-start-hook
  level: must
  source: [UP:POD-21, UP:KUBELET-START]
  given: a container with a slow postStart hook
  when: it starts
  then: it is neither running nor ready before the hook has finished
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/that-cannot-be-pulled
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  given: an image that does not exist
  when: a pod uses it
  then: it stays Pending and waits with ImagePullBackOff, and an event reports the failure
  needs: [nodes>=1, simulated-runtime]
  runs_on: [sim, process, remote]

- id: pods/image/a-good-one-mends-it
  level: must
  source: [UP:POD-12, UP:POD-06, RM-2.1-05, UP:KUBELET-IMAGE]
  given: a pod whose image cannot be pulled
  when: its image is changed to an available one
  then: the pod runs
  needs: [nodes>=1, simulated-runtime, fast-time]
  runs_on: [sim, process, remote]

- id: pods/image/trouble-delays-no-restart
  level: must
  source: [UP:POD-13, UP:POD-12, UP:KUBELET-BACKOFF]
  given: a container whose image could not be pulled at first
  when: it then runs and fails
  then: its first restart is immediate
  needs: [nodes>=1, simulated-runtime, fast-time]
  runs_on: [sim, process, remote]

- id: pods/image/never-pulled
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  given: a node without the image
  when: a pod uses it with the pull policy Never
  then: it waits with ErrImageNeverPull
  needs: [nodes>=1, simulated-runtime]
  runs_on: [sim, process, remote]

- id: pods/deadline/ends-the-pod
  level: must
  source: [UP:POD-22, UP:KUBELET-DEADLINE]
  maps_to:
    - "[sig-node] Pods should allow activeDeadlineSeconds to be updated [NodeConformance]"
  given: a pod with activeDeadlineSeconds
  when: it runs longer
  then: it fails with the reason DeadlineExceeded, and its containers are stopped
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deadline/is-told-once-nothing-runs
  level: must
  source: [UP:POD-22, UP:POD-10, UP:KUBELET-TERMINAL]
  given: a pod with activeDeadlineSeconds that ignores SIGTERM
  when: it runs longer
  then: its phase is Failed only after its containers have stopped
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/readiness-failure-keeps-it-unready
  level: must
  source: [UP:POD-17, RM-2.1-06, UP:KUBELET-PROBE, UP:KUBELET-READY]
  maps_to:
    - "[sig-node] Probing container with readiness probe that fails should never be ready and never restart [NodeConformance]"
  given: a container with a failing readiness probe
  when: it runs
  then: the pod is Running but not ready, and does not restart
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/readiness-success-makes-it-ready
  level: must
  source: [UP:POD-17, RM-2.1-06, UP:KUBELET-PROBE]
  maps_to:
    - "[sig-node] Probing container with readiness probe should not be ready before initial delay and never restart [NodeConformance]"
  given: a container with a successful readiness probe and an initial delay
  when: it runs
  then: the pod becomes ready after the delay
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/readiness-gates-need-their-condition
  level: must
  source: [UP:POD-17, UP:POD-11, UP:KUBELET-READY]
  given: a pod with a readiness gate
  when: its containers are ready, and later another client sets the gate's condition
  then: it only becomes ready then, and the condition is kept
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/liveness-failure-restarts
  level: must
  source: [UP:POD-16, RM-2.1-06, UP:KUBELET-PROBE, UP:KUBELET-ACTIONS]
  maps_to:
    - "[sig-node] Probing container should *not* be restarted with a exec \"cat /tmp/health\" liveness probe [NodeConformance]"
    - "[sig-node] Probing container should be restarted with a exec \"cat /tmp/health\" liveness probe [NodeConformance]"
  given: a container with a failing liveness probe, and one with a successful probe
  when: they run
  then: only the first restarts, and events give the reason
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/liveness-asks-in-each-way
  level: must
  source: ["UP:POD-16", "UP:POD-18"]
  maps_to:
    - "[sig-node] Probing container should *not* be restarted with a /healthz http liveness probe [NodeConformance]"
    - "[sig-node] Probing container should *not* be restarted with a tcp:8080 liveness probe [NodeConformance]"
    - "[sig-node] Probing container should be restarted with a /healthz http liveness probe [NodeConformance]"
    - "[sig-node] Probing container should be restarted with a GRPC liveness probe [NodeConformance]"
    - "[sig-node] Probing container should have monotonically increasing restart count [NodeConformance]"
  given: "pods whose liveness probes use HTTP, TCP and gRPC"
  when: "some of them fail"
  then: "the containers of these are restarted, again and again, and no others"
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/liveness-failure-ends-a-pod-that-never-restarts
  level: must
  source: [UP:POD-16, UP:POD-12, UP:KUBELET-ACTIONS, UP:KUBELET-KILL]
  given: a pod with the restart policy Never that ignores SIGTERM
  when: its liveness probe fails
  then: it is killed after its grace period, and fails with exit code 137
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/startup-holds-the-others-back
  level: must
  source: [UP:POD-16, RM-2.1-06, UP:KUBELET-PROBE]
  given: a container whose startup probe has not succeeded yet, and whose liveness probe would fail
  when: it runs
  then: it is neither started nor ready, and does not restart
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/startup-failure-restarts
  level: must
  source: [UP:POD-16, RM-2.1-06, UP:KUBELET-ACTIONS]
  given: a container whose startup probe fails too often
  when: it runs
  then: it restarts
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/redirects-are-followed-on-the-same-host
  level: must
  source: [UP:POD-17, "CL-10"]
  given: two pods whose readiness probes are redirected, one to a missing page on the same host, the other to another host
  when: they run
  then: the first is not ready; the second is, and an event ProbeWarning gives the reason
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/success-threshold-of-liveness-is-one
  level: must
  source: [UP:POD-16, RM-1.1-03, UP:PROBE-RULES]
  given: a liveness or startup probe with a successThreshold other than 1
  when: the pod is created
  then: 422 that names the field
  runs_on: [sim, process, remote]

- id: pods/deletion/waits-for-the-grace-period
  level: must
  source: [UP:POD-19, UP:POD-20, RM-2.1-14, UP:KUBELET-KILL, UP:POD-GRACE]
  maps_to:
    - "[sig-node] Pods should be submitted and removed [NodeConformance]"
  given: a running pod that ignores SIGTERM
  when: it is deleted with a grace period
  then: deletionTimestamp is set immediately; the object is gone after the period
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/ends-when-the-containers-have
  level: must
  source: [UP:POD-20, UP:KUBELET-KILL]
  maps_to:
    - "[sig-node] Pods should be submitted and removed [NodeConformance]"
  given: a running pod that exits on SIGTERM
  when: it is deleted with a long grace period
  then: it is gone as soon as its containers have stopped
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/a-later-one-can-only-shorten
  level: must
  source: [UP:POD-19, UP:GRACE]
  given: a pod that is being deleted
  when: it is deleted again, with a longer and with a shorter grace period
  then: only the shorter one changes its deletionGracePeriodSeconds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/a-shorter-period-ends-the-pod-sooner
  level: should
  source: [UP:POD-19, UP:GRACE]
  given: a pod that ignores SIGTERM and is being deleted with a long grace period
  when: it is deleted again with a short one
  then: it is gone after the short one
  needs: [nodes>=1]
  runs_on: [sim, process]

- id: pods/deletion/without-grace-is-at-once
  level: must
  source: [UP:POD-19, UP:GRACE]
  given: a running pod
  when: it is deleted with grace period 0
  then: the object is gone immediately
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/of-a-pod-without-node-is-at-once
  level: must
  source: [UP:POD-19, UP:POD-GRACE]
  given: a pod without a node
  when: it is deleted
  then: the object is gone immediately
  runs_on: [sim, process, remote]

- id: pods/deletion/of-an-ended-pod-is-at-once
  level: must
  source: [UP:POD-19, UP:POD-GRACE]
  given: a pod with the phase Succeeded
  when: it is deleted
  then: the object is gone immediately
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/runs-the-pre-stop-hook-first
  level: must
  source: [UP:POD-20, UP:POD-21, RM-2.1-14, UP:KUBELET-KILL]
  given: a running pod with a preStop hook
  when: it is deleted
  then: its container keeps running until the hook has finished
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/tells-the-end-before-the-object-goes
  level: must
  source: [UP:POD-20, UP:KUBELET-PHASE, UP:KUBELET-TERMINAL]
  since: "1.27"
  given: a running pod
  when: it is deleted
  then: the last state of the object has the exit code and a final phase
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/variables-refer-to-earlier-ones
  level: must
  source: [UP:POD-23, UP:POD-26, UP:KUBELET-ENV]
  maps_to:
    - "[sig-node] Variable Expansion should allow composing env vars into new env vars [NodeConformance]"
  given: environment variables with $(NAME), $$(NAME) and an unknown name
  when: the program starts
  then: references to earlier variables are replaced, the other two stay as they are; its termination message is in the status
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/from-config-maps-and-secrets
  level: must
  source: [UP:CM-05, UP:SEC-07, UP:KUBELET-ENV]
  given: environment variables from all entries of a ConfigMap and from one entry of a Secret
  when: the program starts
  then: it has all of them, with the prefix and decoded
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/from-a-file-of-an-init-container
  level: must
  source: [UP:ENV-FILE, UP:KUBELET-ENV]
  since: "1.35"
  given: an environment variable with a fileKeyRef, and an init container that writes the file to an emptyDir
  when: the program starts
  then: the variable has the value in the file
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/waits-for-what-it-refers-to
  level: must
  source: [UP:CM-06, UP:POD-12, UP:POD-23, UP:KUBELET-ENV]
  given: an environment variable from a ConfigMap that does not exist
  when: the pod is scheduled
  then: its container waits with CreateContainerConfigError, and starts once the ConfigMap exists
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/environment/optional-references-may-be-absent
  level: must
  source: [UP:CM-06, UP:SEC-07, UP:KUBELET-ENV]
  given: an optional reference to a missing Secret
  when: the pod is scheduled
  then: the program starts without the variable
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/shows-fields-and-resources
  level: must
  source: [UP:POD-25, UP:KUBELET-ENV]
  given: environment variables that refer to fields of the pod and to limits
  when: the program starts
  then: it has the name, a label and the limits, rounded up to the requested unit
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/show-config-maps
  level: must
  source: [UP:CM-03, UP:VOLUME-CONFIGMAP]
  given: a volume with one entry of a ConfigMap at another path
  when: the program reads it
  then: that file exists, and no other
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/show-secrets-decoded
  level: must
  source: [UP:SEC-06, UP:VOLUME-SECRET]
  given: a volume from a Secret
  when: the program reads it
  then: its files contain the decoded values
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/project-several-sources
  level: must
  source: [UP:POD-25, UP:CM-03, UP:VOLUME-PROJECTED]
  given: a projected volume with a ConfigMap and a field of the pod
  when: the program reads it
  then: both are in the same folder
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/security/what-must-not-be-root-waits
  level: must
  source: [UP:POD-32, UP:KUBELET-ROOT]
  given: a node
  when: a container with runAsNonRoot would run as root
  then: it never runs, and waits with CreateContainerConfigError
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/ephemeral/runs-once-beside-the-others
  level: must
  source: [UP:POD-28, UP:KUBELET-ACTIONS]
  since: "1.25"
  maps_to:
    - "[sig-node] Ephemeral Containers should update the ephemeral containers in an existing pod [NodeConformance]"
    - "[sig-node] Ephemeral Containers will start an ephemeral container in an existing pod [NodeConformance]"
  given: a running pod with the restart policy Always
  when: an ephemeral container is added, and exits
  then: its exit code is reported, it does not restart, and the pod keeps running
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/exec/tells-output-and-exit-code
  level: must
  source: [UP:POD-30, RM-2.1-13]
  given: a running container
  when: a command runs in it through pods/exec
  then: the client receives its output and its exit code
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/exec/passes-input-until-its-end
  level: must
  source: [UP:POD-30]
  since: "1.30"
  given: a running container
  when: a command that reads standard input to the end receives some text
  then: it reads all of it, and exits
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/exec/needs-a-container-of-the-pod
  level: must
  source: [UP:POD-30, UP:POD-EXEC]
  given: a pod with two containers
  when: a command is sent without the name of a container, or with an unknown name
  then: the request is rejected with the reason
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/exec/needs-permission-of-its-own
  level: must
  source: [UP:POD-30]
  given: a user who may only get pods
  when: the user requests to run a command
  then: the request is forbidden
  needs: [nodes>=1, identities]
  runs_on: [sim, process, remote]

- id: pods/metrics/tell-what-each-container-uses
  level: should
  source: [RM-2.1-08]
  given: a running pod with two containers
  when: its metrics are read from metrics.k8s.io
  then: each container has its CPU and memory usage
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process, remote]

- id: pods/events/are-listed-as-they-happened
  level: should
  source: [UP:POD-40, UP:EV-09]
  given: a container that has just started
  when: the events about its pod are listed
  then: "they are, in this order: image present, container created, container started"
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/events/are-told-again-when-they-were-lost
  level: should
  source: [UP:POD-09]
  given: a kubelet whose requests get lost
  when: it starts a container
  then: the event is recorded once the connection works again
  needs: [faults]
  runs_on: [sim]

- id: pods/init/run-again-in-a-new-sandbox
  level: must
  source: [UP:POD-14, "UP:SANDBOX", RM-2.1-10]
  given: a running pod whose init container has finished
  when: its node loses all running containers
  then: the init container runs again, then the other containers
  needs: [nodes>=1, faults, simulated-runtime]
  runs_on: [sim, process]

- id: pods/deletion/while-its-node-was-away
  level: must
  source: [UP:POD-20]
  given: a node whose kubelet is down
  when: a pod there is deleted, another one is created, and the kubelet restarts
  then: the first is gone, the second runs
  needs: [nodes>=1, faults]
  runs_on: [sim, process]

- id: pods/deletion/of-a-pod-recreated-while-the-watch-was-lost
  level: must
  source: [UP:POD-20, KC-RELIST]
  given: a running pod
  when: it is deleted and another pod that finishes is created with the same name while the kubelet is paused, and its watch has expired when it resumes
  then: the new pod runs until it finishes
  needs: [nodes>=1, store, faults]
  runs_on: [sim, process]

- id: pods/probes/reach-ports-by-number-and-by-name
  level: must
  source: [UP:POD-17, "UP:PROBE-PORT", "UP:POD-18"]
  given: a container that listens on a named port
  when: pods have HTTP and TCP probes, by the number and by the name of the port
  then: all become ready; a pod whose probe uses a port without a listener does not
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
