# Devices that pods claim.
- name: devices-are-given-twice
  breaks: a device that a claim has is given to another one
  by: [scheduling/devices/are-for-one-claim-at-a-time]
  in: reference/scheduler/devices/device_claims.cc
  replace: offer.taken.merge(DevicesOf(claim["status"]["allocation"]));
- name: scheduler-attempts-pods-without-their-claims
  breaks: a pod whose ResourceClaim is missing is reported as unschedulable
  by: [scheduling/devices/a-missing-claim-delays-the-first-attempt]
  in: reference/scheduler/scheduler.cc
  replace: 'pod.devices->lacks_claim'
  with: 'false'
- name: devices-do-not-bind-pods-to-nodes
  breaks: a pod may run where its devices are not
  by: [scheduling/devices/decide-where-a-pod-runs]
  in: reference/scheduler/devices/device_pools.cc
  replace: return place["nodeName"] == node["metadata"]["name"];
  with: return true;
- name: device-claims-are-never-released
  breaks: a claim keeps its devices when nobody uses it any more
  by: [scheduling/devices/are-for-one-claim-at-a-time]
  in: reference/controllers/resource_claims.cc
  replace: if (unused) now = now.Without("allocation");
- name: device-claims-are-not-told
  breaks: the status of a pod does not name the claims that were made for it
  by: [scheduling/devices/templates-make-a-claim-for-each-pod]
  in: reference/controllers/resource_claims.cc
  replace: if (names != before) plan.writes.push_back(Tell(pod, names));
- name: devices-meet-every-condition
  breaks: a claim gets any device of its class
  by: [scheduling/devices/are-chosen-by-conditions]
  in: reference/cel/devices.cc
  replace: return result.IsTrue();
  with: return true;
- name: device-conditions-are-not-checked
  breaks: a claim may have a condition that can never be evaluated
  by: [scheduling/devices/are-chosen-by-conditions]
  in: reference/apiserver/kinds/resource/device_rules.cc
  replace: '!known.ok()'
  with: 'false'
- name: device-taint-rules-add-nothing
  breaks: devices that a DeviceTaintRule selects stay without its taint
  by: [scheduling/devices/rules-taint-them]
  in: reference/api/policy/device_taints.cc
  function: Value WithTaintsOf
  insert: return slice;
- name: device-taints-evict-nobody
  breaks: a pod keeps running with a device that has a NoExecute taint
  by: [scheduling/devices/rules-taint-them]
  in: reference/controllers/device_taint_eviction.cc
  function: bool Evicts
  insert: return false;
