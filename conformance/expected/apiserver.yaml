# Known bugs of the upstream API server; etcd.yaml explains the keys.
- id: batch/job/rests-while-suspended
  target: "1.32.0-1.32.9, 1.33.0-1.33.5, 1.34.0-1.34.1"
  seen: "1.32.3"
  reason: "the API server refuses the new start time of a resumed Job, so its status is never updated again"
  link: https://github.com/kubernetes/kubernetes/issues/134521
  expires: "2027-12-31"
- id: api/audit/watches-begin-and-end
  target: "1.30.0-1.30.3"
  seen: "1.30.3"
  reason: "with APIServingWithRoutine, a watch is recorded as complete before it is served"
  link: https://github.com/kubernetes/kubernetes/issues/126466
  expires: "2027-12-31"
