# Pods: admission, binding, lifecycle and termination.

- id: pods/defaults/of-the-pod
  level: must
  source: [UP:POD-01, UP:POD-DEFAULTS, UP:ADMIT-PRIORITY]
  given: a pod with only the required fields
  when: it is created
  then: restartPolicy, dnsPolicy, terminationGracePeriodSeconds, schedulerName, serviceAccountName, priority and other fields have their documented defaults
  runs_on: [sim, process, remote]

- id: pods/defaults/of-containers
  level: must
  source: [UP:POD-03, UP:CONTAINER-DEFAULTS]
  given: a pod whose containers set only the required fields
  when: the pod is created
  then: imagePullPolicy is defaulted according to the image tag, and ports, probes, termination message settings and volumes have their documented defaults
  runs_on: [sim, process, remote]

- id: pods/admission/annotated-profiles-become-fields
  level: must
  source: [UP:POD-APPARMOR, UP:POD-APPARMOR-SKEW]
  since: "1.30"
  given: a pod that sets an AppArmor profile with the deprecated annotation
  when: it is created
  then: the profile is copied to the container's securityContext.appArmorProfile
  runs_on: [sim, process, remote]

- id: pods/admission/tolerates-lost-nodes-for-five-minutes
  level: must
  source: [UP:POD-02, RM-2.9-01, UP:ADMIT-TOLERATIONS]
  given: a pod without tolerations
  when: it is created
  then: it gets tolerations for the node.kubernetes.io/not-ready and node.kubernetes.io/unreachable taints with tolerationSeconds 300; a pod that already tolerates one of these taints keeps its own toleration
  runs_on: [sim, process, remote]

- id: pods/admission/priority-comes-from-a-class
  level: must
  source: [UP:SCH-05, UP:ADMIT-PRIORITY]
  basis: api-reference
  given: a pod with a system PriorityClass, a pod with a nonexistent PriorityClass, and a pod that sets spec.priority directly
  when: they are created
  then: the first pod gets the priority of its class, and the other two are rejected with 403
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
  given: a container with CPU and memory limits but only a CPU request
  when: the pod is created
  then: the memory request defaults to the memory limit, and the CPU request is unchanged
  runs_on: [sim, process, remote]

- id: pods/resources/request-above-limit-is-refused
  level: must
  source: [UP:POD-04, RM-1.1-03, UP:RESOURCE-RULES]
  given: a pod whose CPU request exceeds its CPU limit
  when: the pod is created
  then: the request is rejected with 422, the error names resources.requests, and the pod is not stored
  runs_on: [sim, process, remote]

- id: pods/resources/storage-has-a-limit
  level: must
  source: [UP:POD-04, UP:KUBELET-STORAGE]
  basis: implementation
  given: a container with an ephemeral-storage limit, alone in one pod and next to a container with a large limit in another pod
  when: the container exceeds its limit in both pods
  then: both pods are evicted; the message cites the pod's total limit for the first pod and the container's limit for the second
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
  when: its container image is updated, and then restartPolicy, terminationGracePeriodSeconds and hostname
  then: the image update succeeds; the other updates are rejected with 422 and leave the spec unchanged
  runs_on: [sim, process, remote]

- id: pods/update/deadline-may-only-shrink
  level: must
  source: [UP:POD-06, UP:POD-22, UP:POD-UPDATE]
  maps_to:
    - "[sig-node] Pods should allow activeDeadlineSeconds to be updated [NodeConformance]"
  given: a pod with activeDeadlineSeconds
  when: the value is decreased and then increased
  then: the decrease is accepted, and the increase is rejected with 422
  runs_on: [sim, process, remote]

- id: pods/update/gates-may-only-go
  level: must
  source: [UP:POD-06, UP:POD-UPDATE]
  since: "1.27"
  given: a pod with schedulingGates
  when: updates remove gates, add gates and change the nodeSelector
  then: gates can be removed but not added; the nodeSelector accepts only new entries, and only while at least one gate remains
  runs_on: [sim, process, remote]

- id: pods/binding/sets-the-node-once
  level: must
  source: [UP:POD-08, RM-1.3-11, UP:POD-BINDING]
  basis: implementation
  given: an unscheduled pod
  when: it is bound twice through the binding subresource
  then: the first binding sets spec.nodeName and the condition PodScheduled=True, and the second is rejected with 409
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/binding/wants-a-node-as-target
  level: must
  source: [UP:POD-08, RM-1.1-03, UP:POD-BINDING-CREATE]
  basis: implementation
  given: an unscheduled pod
  when: a Binding is created whose target is not a named Node, or whose pod does not exist
  then: the invalid target is rejected with an error that names the field, the nonexistent pod returns 404, and the pod stays unscheduled
  runs_on: [sim, process, remote]

- id: pods/binding/by-the-collection-brings-no-zone
  level: should
  source: [UP:POD-ZONE, UP:ADMIT-TOPOLOGY]
  since: "1.35"
  given: a node with the label topology.kubernetes.io/zone
  when: one pod is bound to it through the pods/binding subresource, and another through the bindings resource
  then: only the pod bound through the subresource gets the zone label
  needs: [registered-nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: pods/binding/node-name-at-creation-needs-no-scheduler
  level: must
  source: [UP:POD-08, RM-1.3-01, UP:KUBELET-STATUS]
  given: a pod with spec.nodeName and an unknown schedulerName
  when: it is created
  then: the pod runs on the named node
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/binding/by-patch-of-the-node-name
  level: must
  source: [RM-1.3-12]
  given: an unscheduled pod, in a cluster that allows binding by patch (upstream Kubernetes requires the binding subresource)
  when: spec.nodeName is patched twice
  then: the first patch binds the pod, and the second is rejected
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
  profile: roadmap

- id: pods/status/of-a-running-pod
  level: must
  source: [UP:POD-10, UP:POD-12, RM-2.2-02, UP:KUBELET-STATUS]
  basis: api-reference
  maps_to:
    - "[sig-node] Pods should get a host IP [NodeConformance]"
  given: a node
  when: a pod becomes ready on the node
  then: the pod's status reports the phase Running, hostIP, podIP and startTime, and the container's state and containerID
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/conditions
  level: must
  source: [UP:POD-11, RM-2.2-02, UP:KUBELET-READY]
  basis: implementation
  given: a ready pod and a Succeeded pod
  when: their conditions are read
  then: PodScheduled, Initialized, ContainersReady and Ready are True for the ready pod; ContainersReady and Ready are False with the reason PodCompleted for the Succeeded pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/addresses-differ
  level: must
  source: [RM-2.2-01, "https://kubernetes.io/docs/concepts/services-networking/"]
  given: a node
  when: three pods run on the node
  then: each pod has a different podIP
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/comes-step-by-step
  level: must
  source: [RM-2.9-04, RM-6-01]
  given: a watch on pods
  when: a pod is created
  then: the watch shows the pod first unscheduled, then bound to a node, then running and ready, and never returning to an earlier state
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/shows-where-it-stopped
  level: must
  source: [RM-3.3-04]
  given: a cluster in which first the scheduler and later a kubelet is down
  when: a pod is created during each outage
  then: the first pod stays Pending without a node; the second is bound to the node but stays Pending without container statuses
  needs: [nodes>=1, alone, faults]
  runs_on: [sim, process]

- id: pods/host-port/leads-to-the-pod
  level: must
  source: [UP:POD-05, UP:KUBELET-SANDBOX]
  given: a pod with a hostPort
  when: another pod connects to that port on the node's IP address
  then: the pod with the hostPort responds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/host-port/is-at-one-address-when-asked
  level: must
  source: [UP:POD-05, UP:KUBELET-SANDBOX]
  maps_to:
    - "[sig-network] HostPort validates that there is no conflict between pods with same hostPort but different hostIP and protocol [LinuxOnly]"
  given: a pod with a hostPort and a hostIP that is not its node's IP address
  when: another pod connects to that port on the node's IP address
  then: the connection fails
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sharing/processes-of-a-pod
  level: must
  source: [UP:POD-37, UP:KUBELET-NAMESPACES]
  given: two pods with two containers each, only one of which sets shareProcessNamespace
  when: in each pod, one container looks for the other container's process
  then: the process is visible only in the pod with shareProcessNamespace
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sharing/processes-of-the-node
  level: must
  source: [UP:POD-38, UP:KUBELET-NAMESPACES]
  given: a running pod
  when: a pod with hostPID on the same node looks for the first pod's process
  then: the process is visible
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sharing/not-with-pod-and-node-at-once
  level: must
  source: [UP:POD-37, UP:POD-38, UP:POD-RULES]
  basis: api-reference
  given: a pod that sets both hostPID and shareProcessNamespace
  when: the pod is created
  then: the request is rejected with 422, and the error names shareProcessNamespace
  runs_on: [sim, process, remote]

- id: pods/sharing/memory-of-a-pod
  level: must
  source: [UP:POD-39, UP:KUBELET-NAMESPACES]
  given: a container that has written a file to /dev/shm
  when: another container in the same pod reads the file
  then: it gets the content that the first container wrote
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sharing/memory-of-the-node
  level: must
  source: [UP:POD-38, UP:KUBELET-NAMESPACES]
  given: a pod with hostIPC that has written a file to /dev/shm
  when: pods with and without hostIPC on the same node read the file
  then: only the pod with hostIPC can read the file
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/status/is-told-once-the-api-is-back
  level: must
  source: [RM-6-01, UP:KUBELET-RESTORES]
  given: a running pod
  when: its container exits with code 0 while the API server is down
  then: the pod's phase becomes Succeeded after the API server is restarted
  needs: [nodes>=1, alone, faults]
  runs_on: [sim, process]

- id: pods/status/is-restored
  level: must
  source: [UP:POD-11, UP:KUBELET-RESTORES]
  basis: implementation
  given: a ready pod
  when: another client updates the pod's status to not ready
  then: the kubelet reports the pod as ready again within 30 seconds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/phase/succeeded-when-all-exit-with-zero
  level: must
  source: [UP:POD-10, RM-2.2-02, UP:KUBELET-PHASE]
  given: a pod with restartPolicy Never
  when: all of its containers exit with code 0
  then: the pod's phase becomes Succeeded and does not change again
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/phase/failed-when-one-fails
  level: must
  source: [UP:POD-10, RM-2.2-02, UP:KUBELET-PHASE]
  maps_to:
    - "[sig-node] Container Runtime blackbox test when starting a container that exits should run with the expected status [NodeConformance]"
  given: a pod with two containers and restartPolicy Never
  when: one container exits with code 0 and the other with code 3
  then: the pod's phase becomes Failed and does not change again, and the container status reports exit code 3
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/phase/running-while-one-runs
  level: must
  source: [UP:POD-10, UP:KUBELET-PHASE]
  given: a pod with two containers and restartPolicy Never
  when: one container fails while the other keeps running
  then: the pod's phase stays Running, and the pod is not ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/always-restarts-what-ended
  level: must
  source: [UP:POD-13, RM-2.1-02, UP:KUBELET-RESTART]
  maps_to:
    - "[sig-node] Container Runtime blackbox test when starting a container that exits should run with the expected status [NodeConformance]"
  given: a pod with restartPolicy Always
  when: its container exits with code 0
  then: the container is restarted, and its restartCount increases
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/on-failure-restarts-failures-alone
  level: must
  source: [UP:POD-13, RM-2.1-02, UP:KUBELET-RESTART]
  maps_to:
    - "[sig-node] Container Runtime blackbox test when starting a container that exits should run with the expected status [NodeConformance]"
  given: two pods with restartPolicy OnFailure
  when: the first pod's container exits with code 0 and the second pod's with code 3
  then: the first pod's phase becomes Succeeded, and the second pod's container is restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/keeps-the-last-state
  level: must
  source: [UP:POD-12, RM-2.2-03, UP:KUBELET-STATES]
  basis: api-reference
  maps_to:
    - "[sig-node] Kubelet when scheduling a busybox command that always fails in a pod should be possible to delete [NodeConformance]"
    - "[sig-node] Kubelet when scheduling a busybox command that always fails in a pod should have an terminated reason [NodeConformance]"
  given: a pod with two containers
  when: one container fails and is restarted
  then: its lastState.terminated reports the exit code, and the other container is not restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/restart/waits-longer-each-time
  level: must
  source: [UP:POD-13, RM-2.1-02, UP:KUBELET-BACKOFF]
  given: a container that fails repeatedly
  when: the kubelet restarts it several times
  then: the back-off delay starts at 10 seconds and doubles each time, the container is waiting with the reason CrashLoopBackOff, and the pod's phase stays Running
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/restart/a-wait-is-told-in-an-event
  level: should
  source: [UP:POD-13, UP:KUBELET-BACKOFF, RM-3.3-05]
  basis: implementation
  since: "1.26"
  given: a container that fails immediately
  when: the kubelet delays its restart
  then: a BackOff event for the pod names the container
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/run-one-by-one-before-the-others
  level: must
  source: [UP:POD-14, RM-2.1-14, UP:KUBELET-INIT, UP:KUBELET-INITIALIZED]
  maps_to:
    - "[sig-node] InitContainer should invoke init containers on a RestartAlways pod [NodeConformance]"
    - "[sig-node] InitContainer should invoke init containers on a RestartNever pod [NodeConformance]"
  given: a pod with two init containers
  when: the pod starts
  then: the second init container starts only after the first has completed, and the app container only after the second has completed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/failure-fails-a-pod-that-never-restarts
  level: must
  source: [UP:POD-14, UP:KUBELET-PHASE]
  maps_to:
    - "[sig-node] InitContainer should not start app containers and fail the pod if init containers fail on a RestartNever pod [NodeConformance]"
  given: a pod with two init containers and restartPolicy Never
  when: the first init container fails
  then: the pod's phase becomes Failed, and no other container is started
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/failure-is-retried-else
  level: must
  source: [UP:POD-14, UP:KUBELET-INIT, UP:KUBELET-PHASE]
  maps_to:
    - "[sig-node] InitContainer should not start app containers if init containers fail on a RestartAlways pod [NodeConformance]"
  given: a pod with restartPolicy Always
  when: its init container fails
  then: the init container is restarted, the pod stays Pending, and the app container is not started
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/success-is-told-after-a-failure
  level: must
  source: [UP:POD-14, UP:POD-12, UP:KUBELET-STATES]
  basis: implementation
  given: an init container that fails on its first run
  when: it succeeds after a restart, and the pod becomes ready
  then: the init container's state is terminated with the reason Completed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/init/failure-ends-sidecars
  level: must
  source: [UP:POD-14, UP:POD-15, UP:KUBELET-TERMINAL]
  since: "1.29"
  given: a pod with a sidecar and restartPolicy Never
  when: an init container listed after the sidecar fails
  then: the pod's phase becomes Failed, and the sidecar is terminated
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/sidecar/holds-no-restart-back
  level: must
  source: [UP:POD-15, UP:POD-13, UP:KUBELET-INIT]
  basis: implementation
  since: "1.29"
  given: a pod whose sidecar crashes repeatedly
  when: the app container exits while the sidecar is in back-off
  then: the app container is restarted without waiting for the sidecar
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/start/waits-for-the-post-start-hook
  level: must
  source: [UP:POD-21, UP:KUBELET-START]
  given: a container with a slow postStart hook
  when: the container starts
  then: it is not reported as running or ready until the hook has completed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/image/that-cannot-be-pulled
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  basis: implementation
  given: an image that does not exist
  when: a pod is created with that image
  then: the pod stays Pending, its container is waiting with the reason ImagePullBackOff, and a Failed event is recorded
  needs: [nodes>=1, simulated-runtime]
  runs_on: [sim, process, remote]

- id: pods/image/a-good-one-mends-it
  level: must
  source: [UP:POD-12, UP:POD-06, RM-2.1-05, UP:KUBELET-IMAGE]
  given: a pod whose image cannot be pulled
  when: the image is changed to one that can be pulled
  then: the pod becomes ready with the new image
  needs: [nodes>=1, simulated-runtime, fast-time]
  runs_on: [sim, process, remote]

- id: pods/image/trouble-delays-no-restart
  level: must
  source: [UP:POD-13, UP:POD-12, UP:KUBELET-BACKOFF]
  basis: implementation
  given: a container that was in ImagePullBackOff until its image was corrected
  when: the container runs and fails
  then: its first restart happens without a back-off delay
  needs: [nodes>=1, simulated-runtime, fast-time]
  runs_on: [sim, process, remote]

- id: pods/image/never-pulled
  level: must
  source: [UP:POD-12, RM-2.1-05, UP:KUBELET-IMAGE]
  basis: implementation
  given: an image that is not present on the node
  when: a pod uses the image with imagePullPolicy Never
  then: the pod stays Pending, and its container is waiting with the reason ErrImageNeverPull
  needs: [nodes>=1, simulated-runtime]
  runs_on: [sim, process, remote]

- id: pods/deadline/ends-the-pod
  level: must
  source: [UP:POD-22, UP:KUBELET-DEADLINE]
  basis: implementation
  maps_to:
    - "[sig-node] Pods should allow activeDeadlineSeconds to be updated [NodeConformance]"
  given: a pod with activeDeadlineSeconds
  when: the pod runs past the deadline
  then: the pod's phase becomes Failed with the reason DeadlineExceeded, and its containers are terminated
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deadline/is-told-once-nothing-runs
  level: must
  source: [UP:POD-22, UP:POD-10, UP:KUBELET-TERMINAL]
  given: a pod with activeDeadlineSeconds whose container ignores SIGTERM
  when: the pod runs past the deadline
  then: the pod's phase becomes Failed only after its container has been terminated
  needs: [registered-nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/readiness-failure-keeps-it-unready
  level: must
  source: [UP:POD-17, RM-2.1-06, UP:KUBELET-PROBE, UP:KUBELET-READY]
  maps_to:
    - "[sig-node] Probing container with readiness probe that fails should never be ready and never restart [NodeConformance]"
  given: a container with a failing readiness probe
  when: the container runs
  then: the pod is Running but not ready, and the container is not restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/readiness-success-makes-it-ready
  level: must
  source: [UP:POD-17, RM-2.1-06, UP:KUBELET-PROBE]
  maps_to:
    - "[sig-node] Probing container with readiness probe should not be ready before initial delay and never restart [NodeConformance]"
  given: a container with a passing readiness probe that sets initialDelaySeconds
  when: the container runs
  then: the pod becomes ready, but not before the initial delay has passed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/readiness-gates-need-their-condition
  level: must
  source: [UP:POD-17, UP:POD-11, UP:KUBELET-READY]
  given: a pod with a readiness gate
  when: its containers become ready, and another client later sets the gate's condition to True
  then: the pod becomes ready only after the condition is set, and the kubelet preserves the condition
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/liveness-failure-restarts
  level: must
  source: [UP:POD-16, RM-2.1-06, UP:KUBELET-PROBE, UP:KUBELET-ACTIONS]
  basis: implementation
  maps_to:
    - "[sig-node] Probing container should *not* be restarted with a exec \"cat /tmp/health\" liveness probe [NodeConformance]"
    - "[sig-node] Probing container should be restarted with a exec \"cat /tmp/health\" liveness probe [NodeConformance]"
  given: a container with a failing liveness probe, and a container with a passing one
  when: both containers run
  then: only the container with the failing probe is restarted, and Unhealthy and Killing events are recorded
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
  given: pods with httpGet, tcpSocket and grpc liveness probes
  when: some of the probes keep failing
  then: the containers with failing probes are restarted, and the others are not
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/liveness-failure-ends-a-pod-that-never-restarts
  level: must
  source: [UP:POD-16, UP:POD-12, UP:KUBELET-ACTIONS, UP:KUBELET-KILL]
  given: a pod with restartPolicy Never whose container ignores SIGTERM
  when: its liveness probe fails
  then: the container is killed after the grace period with exit code 137, and the pod's phase becomes Failed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/startup-holds-the-others-back
  level: must
  source: [UP:POD-16, RM-2.1-06, UP:KUBELET-PROBE]
  given: a container whose startup probe has not succeeded yet, and whose liveness probe would fail
  when: the container runs
  then: the container is reported as neither started nor ready, and is not restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/startup-failure-restarts
  level: must
  source: [UP:POD-16, RM-2.1-06, UP:KUBELET-ACTIONS]
  given: a container with a failing startup probe
  when: the probe reaches its failureThreshold
  then: the container is restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/redirects-are-followed-on-the-same-host
  level: must
  source: [UP:POD-17, "CL-10"]
  given: two pods whose HTTP readiness probes are redirected, the first to a 404 page on the same host and the second to another host
  when: the kubelet probes them
  then: the first pod is not ready; the second pod is ready and gets a ProbeWarning event
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/success-threshold-of-liveness-is-one
  level: must
  source: [UP:POD-16, RM-1.1-03, UP:PROBE-RULES]
  given: a liveness or startup probe with a successThreshold other than 1
  when: the pod is created
  then: the request is rejected with 422, and the error names the successThreshold field
  runs_on: [sim, process, remote]

- id: pods/deletion/waits-for-the-grace-period
  level: must
  source: [UP:POD-19, UP:POD-20, RM-2.1-14, UP:KUBELET-KILL, UP:POD-GRACE]
  maps_to:
    - "[sig-node] Pods should be submitted and removed [NodeConformance]"
  given: a running pod that ignores SIGTERM
  when: it is deleted with a grace period
  then: deletionTimestamp is set immediately, and the pod is removed only after the grace period
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/ends-when-the-containers-have
  level: must
  source: [UP:POD-20, UP:KUBELET-KILL]
  maps_to:
    - "[sig-node] Pods should be submitted and removed [NodeConformance]"
  given: a running pod that exits on SIGTERM
  when: it is deleted with a long grace period
  then: the pod is removed once its containers have terminated, before the grace period expires
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/a-later-one-can-only-shorten
  level: must
  source: [UP:POD-19, UP:GRACE]
  basis: api-reference
  given: a terminating pod
  when: it is deleted again, first with a longer and then with a shorter grace period
  then: only the shorter grace period changes deletionGracePeriodSeconds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/a-shorter-period-ends-the-pod-sooner
  level: should
  source: [UP:POD-19, UP:GRACE]
  basis: implementation
  given: a terminating pod that ignores SIGTERM and has a long grace period
  when: it is deleted again with a short grace period
  then: the pod is removed after the short grace period
  needs: [nodes>=1]
  runs_on: [sim, process]

- id: pods/deletion/without-grace-is-at-once
  level: must
  source: [UP:POD-19, UP:GRACE]
  given: a running pod
  when: it is deleted with gracePeriodSeconds 0
  then: the pod is removed from the API immediately
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/of-a-pod-without-node-is-at-once
  level: must
  source: [UP:POD-19, UP:POD-GRACE]
  basis: implementation
  given: an unscheduled pod
  when: it is deleted
  then: the pod is removed from the API immediately
  runs_on: [sim, process, remote]

- id: pods/deletion/of-an-ended-pod-is-at-once
  level: must
  source: [UP:POD-19, UP:POD-GRACE]
  basis: implementation
  given: a pod in the Succeeded phase
  when: it is deleted
  then: the pod is removed from the API immediately
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/runs-the-pre-stop-hook-first
  level: must
  source: [UP:POD-20, UP:POD-21, RM-2.1-14, UP:KUBELET-KILL]
  given: a running pod with a preStop hook
  when: it is deleted
  then: its container keeps running until the hook has completed
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/deletion/tells-the-end-before-the-object-goes
  level: must
  source: [UP:POD-20, UP:KUBELET-PHASE, UP:KUBELET-TERMINAL]
  since: "1.27"
  given: a running pod that ignores SIGTERM, and a watch on pods
  when: the pod is deleted
  then: the pod in the DELETED watch event has the phase Failed and the container's exit code 137
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/variables-refer-to-earlier-ones
  level: must
  source: [UP:POD-23, UP:POD-26, UP:KUBELET-ENV]
  maps_to:
    - "[sig-node] Variable Expansion should allow composing env vars into new env vars [NodeConformance]"
  given: an environment variable whose value contains $(NAME), $$(NAME) and a reference to a variable that is defined later
  when: the container starts
  then: the reference to the earlier variable is expanded, and the escaped reference and the reference to the later variable are not
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/from-config-maps-and-secrets
  level: must
  source: [UP:CM-05, UP:SEC-07, UP:KUBELET-ENV]
  given: a container with envFrom for a ConfigMap, with a prefix, and a secretKeyRef for one key of a Secret
  when: the container starts
  then: each ConfigMap key is set as a prefixed environment variable, and the Secret's value is set in decoded form
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/from-a-file-of-an-init-container
  level: must
  source: [UP:ENV-FILE, UP:KUBELET-ENV]
  since: "1.35"
  given: an environment variable with a fileKeyRef, and an init container that writes the referenced file to an emptyDir volume
  when: the app container starts
  then: the variable has the value from the file
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/waits-for-what-it-refers-to
  level: must
  source: [UP:CM-06, UP:POD-12, UP:POD-23, UP:KUBELET-ENV]
  basis: implementation
  given: a pod with an environment variable that references a nonexistent ConfigMap
  when: the pod is scheduled
  then: its container is waiting with the reason CreateContainerConfigError, and starts once the ConfigMap is created
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/environment/optional-references-may-be-absent
  level: must
  source: [UP:CM-06, UP:SEC-07, UP:KUBELET-ENV]
  given: a pod with an environment variable that has an optional secretKeyRef to a nonexistent Secret
  when: the pod is scheduled
  then: the container starts without the variable
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/shows-fields-and-resources
  level: must
  source: [UP:POD-25, UP:KUBELET-ENV]
  basis: implementation
  given: environment variables with a fieldRef to the pod's name and a label, and a resourceFieldRef to the container's limits
  when: the container starts
  then: the variables contain the name, the label value and the limits, rounded up to the divisor
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/show-config-maps
  level: must
  source: [UP:CM-03, UP:VOLUME-CONFIGMAP]
  given: a configMap volume whose items map one of two keys to a custom path
  when: a container reads from the volume
  then: the mapped key is available at that path, and the other key has no file
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/show-secrets-decoded
  level: must
  source: [UP:SEC-06, UP:VOLUME-SECRET]
  given: a secret volume
  when: a container reads from the volume
  then: the files contain the base64-decoded values
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/project-several-sources
  level: must
  source: [UP:POD-25, UP:CM-03, UP:VOLUME-PROJECTED]
  given: a projected volume with a configMap source and a downwardAPI source
  when: a container reads from the volume
  then: the files from both sources are in the same directory
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/security/what-must-not-be-root-waits
  level: must
  source: [UP:POD-32, UP:KUBELET-ROOT]
  basis: implementation
  given: a container with runAsNonRoot true and runAsUser 0
  when: the pod is created
  then: the container does not start and is waiting with the reason CreateContainerConfigError
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/ephemeral/runs-once-beside-the-others
  level: must
  source: [UP:POD-28, UP:KUBELET-ACTIONS]
  since: "1.25"
  maps_to:
    - "[sig-node] Ephemeral Containers should update the ephemeral containers in an existing pod [NodeConformance]"
    - "[sig-node] Ephemeral Containers will start an ephemeral container in an existing pod [NodeConformance]"
  given: a running pod with restartPolicy Always
  when: an ephemeral container is added and exits
  then: its exit code is reported in ephemeralContainerStatuses, it is not restarted, and the pod keeps running
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/exec/tells-output-and-exit-code
  level: must
  source: [UP:POD-30, RM-2.1-13]
  given: a running container
  when: a command is run in it through the exec subresource
  then: the client receives the command's output and exit code
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/exec/passes-input-until-its-end
  level: must
  source: [UP:POD-30]
  since: "1.30"
  given: a running container
  when: cat is run in it through the exec subresource, and the client sends text to stdin and closes the stream
  then: the command reads all of the text and exits with code 0
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/exec/needs-a-container-of-the-pod
  level: must
  source: [UP:POD-30, UP:POD-EXEC]
  basis: implementation
  given: a pod with two containers
  when: an exec request has no container name, or names a container that does not exist
  then: the request is rejected with 400 and a message that gives the reason
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/exec/needs-permission-of-its-own
  level: must
  source: [UP:POD-30]
  basis: implementation
  given: a user who is only allowed to get pods
  when: the user sends an exec request for a pod
  then: the request is rejected with 403, and the message names pods/exec
  needs: [nodes>=1, identities]
  runs_on: [sim, process, remote]

- id: pods/metrics/tell-what-each-container-uses
  level: should
  source: [RM-2.1-08]
  given: a running pod with two containers
  when: its PodMetrics are read from metrics.k8s.io
  then: CPU and memory usage are reported for each container
  needs: [nodes>=1, metrics-api]
  runs_on: [sim, process, remote]

- id: pods/events/are-listed-as-they-happened
  level: should
  source: [UP:POD-40, UP:EV-09]
  basis: implementation
  given: a container that has just started
  when: the events for its pod are listed
  then: the Pulled, Created and Started events are returned in that order
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/events/are-told-again-when-they-were-lost
  level: should
  source: [UP:POD-09]
  basis: implementation
  given: a kubelet whose requests to the API server are being dropped
  when: the kubelet starts a container
  then: the Pulled and Started events are recorded once connectivity is restored
  needs: [faults]
  runs_on: [sim]

- id: pods/init/run-again-in-a-new-sandbox
  level: must
  source: [UP:POD-14, "UP:SANDBOX", RM-2.1-10]
  given: a running pod whose init container has completed
  when: its node restarts and loses all running containers
  then: the init container runs again, followed by the app container
  needs: [nodes>=1, faults, simulated-runtime]
  runs_on: [sim, process]

- id: pods/deletion/while-its-node-was-away
  level: must
  source: [UP:POD-20]
  given: a node whose kubelet is down
  when: a pod on the node is deleted, a new pod is assigned to the node, and the kubelet is restarted
  then: the deleted pod is removed, and the new pod becomes ready
  needs: [nodes>=1, faults]
  runs_on: [sim, process]

- id: pods/deletion/of-a-pod-recreated-while-the-watch-was-lost
  level: must
  source: [UP:POD-20, KC-RELIST]
  given: a running pod
  when: while the kubelet is paused, the pod is deleted and recreated under the same name with a command that exits, and the kubelet's watch expires
  then: after resuming, the kubelet runs the new pod, whose phase becomes Succeeded
  needs: [nodes>=1, store, faults]
  runs_on: [sim, process]

- id: pods/probes/reach-ports-by-number-and-by-name
  level: must
  source: [UP:POD-17, "UP:PROBE-PORT", "UP:POD-18"]
  given: containers that listen on a named port
  when: httpGet and tcpSocket readiness probes refer to the port by number and by name
  then: all of these pods become ready, but a pod that probes a port with no listener does not
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

# Enforcement of container resource limits.

- id: pods/limits/memory-ends-a-container
  level: must
  source: [RM-2.1-11, UP:POD-12]
  given: a pod with two containers, one of which has a memory limit
  when: that container allocates more memory than its limit
  then: it is terminated with the reason OOMKilled and exit code 137, and the other container keeps running
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/update/removing-the-last-gate-may-only-narrow
  level: must
  source: [UP:POD-06, UP:POD-UPDATE]
  since: "1.27"
  given: a pod with one scheduling gate and a nodeSelector
  when: one update removes the gate and changes the nodeSelector
  then: the update is accepted only if it keeps all entries of the nodeSelector
  runs_on: [sim, process, remote]

- id: pods/probes/a-readiness-gate-can-close-again
  level: must
  source: [UP:POD-17, UP:KUBELET-READY]
  given: a ready pod with a readiness gate
  when: the gate's condition becomes Unknown or False
  then: the pod is no longer ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/probes/startup-success-is-not-readiness
  level: must
  source: [UP:POD-16, UP:KUBELET-PROBE]
  given: a container with a startup probe, and a readiness probe with a long initial delay
  when: the startup probe succeeds
  then: the container is reported as started, but not as ready
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
