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
