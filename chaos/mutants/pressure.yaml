# Kubelets whose node runs out of memory or disk.
- name: kubelet-forgets-pressure-at-once
  breaks: the condition of a node ends with its cause
  by: [nodes/pressure/a-node-short-of-memory-says-so-for-a-while]
  in: reference/kubelet/eviction/pressure.cc
  replace: if (now - seen < options_.transition) pressures_.insert(pressure);
  with: if (now == seen) pressures_.insert(pressure);
- name: kubelet-evicts-without-regard-to-requests
  breaks: the largest pod is evicted, whatever it has asked for
  by: [nodes/pressure/who-keeps-to-its-requests-stays, nodes/pressure/of-equals-the-largest-goes-first]
  in: reference/kubelet/eviction/victims.cc
  function: Quantity RequestOf
  insert: return {};
- name: kubelet-evicts-without-regard-to-priority
  breaks: of pods that use too much the largest is evicted, however important it is
  by: [nodes/pressure/who-matters-less-goes-first]
  in: reference/kubelet/eviction/victims.cc
  replace: PodView(pod.pod).Priority(), -excess
  with: int64_t{0}, -excess
- name: kubelet-never-evicts-for-its-node
  breaks: no pod is evicted when its node runs out of memory or disk
  by: [nodes/pressure/budgets-do-not-count, nodes/pressure/without-disk-no-pod-comes]
  in: reference/kubelet/eviction/node_eviction.cc
  function: void NodeEviction::Evict
  insert: pods.clear();
- name: kubelet-under-pressure-takes-all
  breaks: a node takes every pod while it is short of memory or disk
  by: [nodes/pressure/without-memory-no-pod-comes-that-has-not-asked-for-any, nodes/pressure/without-disk-no-pod-comes]
  in: reference/kubelet/pods/admission.cc
  function: std::optional<Refusal> RefusalUnder
  insert: return std::nullopt;
- name: kubelet-knows-no-full-disk
  breaks: a node does not notice that its disk is full
  by: [nodes/pressure/a-deleted-file-takes-room-until-it-is-closed]
  in: reference/kubelet/eviction/pressure.cc
  function: bool IsExceeded
  insert: if (threshold.signal != Signal::kMemory) return false;
- name: kubelet-evicts-before-images-go
  breaks: pods are evicted from a full disk while images lie there that nothing uses
  by: [nodes/pressure/unused-images-go-before-pods]
  in: reference/kubelet/eviction/node_eviction.cc
  replace: if (!ConcernsImages(threshold.signal)) return ChooseVictim(threshold);
  with: if (threshold.grace == Duration(0)) return ChooseVictim(threshold);
- name: kubelet-limits-no-memory
  breaks: containers take more memory than their limits allow
  by: [pods/limits/memory-ends-a-container]
  in: reference/kubelet/pods/pod_totals.cc
  replace: settings.memory_bytes = Quantity::OrZero(resources["limits"]["memory"]).Value();
