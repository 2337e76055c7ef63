# Resources that change while a pod runs, and volumes from images.
- name: resize-restarts-always
  breaks: each change of a container's resources restarts it
  by:
    - pods/resize/containers-run-on
    - pods/resize/containers-restart-that-ask-for-it
    - pods/resize/changes-running-containers
  in: reference/kubelet/pods/resize.cc
  replace: way = std::max(way, ResizeWay::kInPlace);
  with: way = ResizeWay::kRestart;
- name: resize-ignores-policies
  breaks: containers are never restarted for other resources
  by: [pods/resize/containers-restart-that-ask-for-it]
  in: reference/kubelet/pods/resize.cc
  replace: return ResizeWay::kRestart;
  with: return way;
- name: resize-ignores-the-nodes-size
  breaks: a container gets more than its node has
  by: [pods/resize/too-much-for-the-node-is-infeasible]
  changes:
    - in: reference/kubelet/pods/resize.cc
      before: if (alone) return ResizeTrouble
      insert: if (alone) return std::nullopt;
    - in: reference/apiserver/kinds/core/pod/pod_resize.cc
      replace: if (shortages.empty()) return {};
      with: return {};
- name: resize-ignores-other-pods
  breaks: a container gets what another pod has
  by: [pods/resize/waits-for-room]
  in: reference/kubelet/pods/resize.cc
  replace: wanted[name] + used[name]
  with: wanted[name]
- name: kubelet-hides-the-generation
  breaks: the status of a pod does not say which generation it is about
  by: [pods/resize/is-a-generation-of-the-pod, pods/update/counts-changes-of-the-spec]
  in: reference/kubelet/pods/pod_status.cc
  replace: seen > 0
  with: seen > 1000
- name: image-volumes-are-empty
  breaks: a volume from an image is an empty folder
  by: [pods/volumes/show-an-image]
  in: reference/kubelet/simulated/sim_runtime.cc
  replace: if (place.kind == VolumePlace::Kind::kImage) files_.Write(path + "/etc/passwd", kPasswords);
- name: image-volumes-need-no-image
  breaks: a container starts without the image of its volume
  by: [pods/volumes/wait-for-their-image]
  in: reference/kubelet/runner/container_starter.cc
  replace: if (images.empty()) return Mount(container, sources);
  with: return Mount(container, sources);
- name: resize-drops-pod-level-resources
  breaks: a resize of pod-level resources succeeds without changing them
  by: [pods/resize/pod-level-resources-are-applied]
  in: reference/apiserver/kinds/core/pod/pod_resize.cc
  replace: 'WithPodLevelOf(pod["spec"], other["spec"])'
  with: 'pod["spec"]'
- name: resize-may-remove-pod-level-limits
  breaks: a resize can remove a pod-level limit
  by: [pods/resize/pod-level-resources-are-validated]
  in: reference/apiserver/kinds/core/pod/pod_resize.cc
  replace: 'CheckKept(resources, before, "pod-level resource");'
- name: resize-gives-no-default-requests
  breaks: a limit that a resize adds gets no request
  by: [pods/resize/requests-default-to-new-limits]
  in: reference/apiserver/kinds/core/pod/pod_resize.cc
  replace: 'WithRequestsFromLimits(pod["spec"])'
  with: 'pod["spec"]'
- name: resize-ignores-inherited-limits
  breaks: a container keeps the pod-level limit that it started with
  by: [pods/resize/pod-level-resources-are-applied]
  in: reference/kubelet/runner/pod_resizer.cc
  replace: 'WithInheritedLimits(before, container.value())'
  with: 'WithInheritedLimits(worker.pod(), container.value())'
- name: resize-refuses-init-containers
  breaks: the resources of an init container cannot be changed
  by: [pods/resize/init-containers-run-on]
  in: reference/apiserver/kinds/older_rules.cc
  replace: 'kind.today != nullptr && kind.release < 36 && causes.empty()'
  with: 'causes.empty()'
- name: deferred-resizes-ignore-priority
  breaks: deferred resizes are accepted without regard to the pods' priority
  by: [pods/resize/deferred-ones-go-by-priority-and-age]
  in: reference/kubelet/pods/resize.cc
  replace: '-pod["spec"]["priority"].AsInt()'
  with: '0'
- name: pod-level-limits-have-no-default
  breaks: the containers' limits do not add up to a pod-level limit
  by: [pods/resources/pod-level-defaults-come-from-the-containers]
  in: reference/apiserver/kinds/core/pod/pod_defaults.cc
  replace: '!EachContainerLimits(spec, name)'
  with: 'true'
- name: pod-cgroup-has-no-limits
  breaks: each container may use the whole pod-level limit
  by: [pods/limits/pod-level-memory-is-shared]
  in: reference/kubelet/runner/pod_sandbox.cc
  replace: 'CgroupSettingsOf(TotalsOf(pod_.worker.pod()))'
  with: 'Resources()'
