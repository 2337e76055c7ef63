- name: scheduler-explains-once
  breaks: why a pod waits is never told when the answer is lost
  by: [scheduling/explain/what-is-lost-is-told-again]
  in: reference/scheduler/scheduler_writes.cc
  replace: if (!result.ok() && result.error().code() >= 500) Retry(key);
- name: scheduler-ignores-node-selector
  breaks: a pod lands on a node that it does not select
  by:
    - scheduling/selector/wants-all-labels
    - scheduling/affinity/operators-of-required-terms
    - scheduling/affinity/terms-are-alternatives
  in: reference/scheduler/node_affinity.cc
  replace: if (api::AllowsNode(labels_, required_, node.node)) return {};
  with: return {};
- name: scheduler-ignores-requests
  breaks: a node takes more than it has
  by:
    - scheduling/fit/fills-a-node-to-the-brim-and-no-further
    - scheduling/fit/counts-memory-and-number-of-pods
    - scheduling/fit/limits-stand-in-for-requests
  in: reference/scheduler/node_resources.cc
  before: check(requests_.milli_cpu
  insert: return reasons;
- name: scheduler-most-allocated
  breaks: pods are packed instead of spread
  by: [scheduling/score/spreads-over-the-least-allocated]
  in: reference/scheduler/allocation.cc
  replace: 'return used > all ? 0 : Quotient((all - used) * kMaxScore, all);'
  with: return Quotient(std::min(used, all) * kMaxScore, all);
- name: scheduler-never-retries
  breaks: an unschedulable pod stays pending for ever
  by:
    - manifests/roadmap/mended-they-work
    - scheduling/retry/when-a-node-changes
    - scheduling/retry/when-a-node-joins
    - scheduling/retry/when-a-pod-goes
  in: reference/scheduler/scheduler_events.cc
  function: Scheduler::Changed
  insert: return;
- name: scheduler-shares-host-ports
  breaks: a node gets two pods with the same host port
  by: [scheduling/fit/gives-a-host-port-to-one-pod]
  in: reference/api/policy/host_port.cc
  replace: if (a.port != b.port || a.protocol != b.protocol) return false;
  with: return false;
- name: scheduler-ignores-taints
  breaks: a pod lands on a node whose taint it does not tolerate
  by: [scheduling/taints/keep-away-what-does-not-tolerate-them, properties/scheduling/node-selection]
  in: reference/scheduler/taint_toleration.cc
  replace: if (Tolerated(tolerations_, taint)) continue;
  with: continue;
- name: scheduler-takes-all-pods
  breaks: pods of other schedulers are placed too
  by: [scheduling/assign/leaves-pods-of-another-scheduler]
  changes:
    - in: reference/scheduler/scheduler_events.cc
      function: Scheduler::IsOurs
      insert: return !object.is_null() && PodView(object).NodeName().empty();
    - in: reference/scheduler/scheduler.cc
      function: Scheduler::DeskOf
      insert: return *desks_.begin()->second;
- name: scheduler-forgets-waiting-pods
  breaks: pods that were there before the scheduler started are not placed
  by: [scheduling/restart/no-pod-is-lost-or-moved]
  in: reference/scheduler/scheduler_events.cc
  before: queue_.Add(std::make_shared<const PodInfo>(now), env_.Now());
  insert: if (!watches_->pods.synced()) return;
- name: scheduler-ignores-gates
  breaks: a node is looked for while a pod has gates
  by: [scheduling/gates/hold-a-pod-back]
  in: reference/scheduler/scheduler_events.cc
  replace: if (!pod.SchedulingGates().empty()) return false;
- name: scheduler-is-silent
  breaks: no event tells of a placement
  by: [scheduling/assign/picks-up-pods-without-node]
  in: reference/scheduler/scheduler_writes.cc
  replace: DeskOf(*pod).recorder.Record(pod->pod, "Normal", "Scheduled", "Successfully assigned " + pod->key + " to " + node);
- name: scheduler-uses-cordoned-nodes
  breaks: unschedulable nodes get pods
  by: [scheduling/unschedulable/node-gets-no-pod]
  in: reference/scheduler/taint_toleration.cc
  replace: if (!node.unschedulable) return {};
  with: return {};
- name: scheduler-ignores-preferences
  breaks: preferred affinity scores nothing
  by: [scheduling/score/prefers-nodes-of-preferred-affinity]
  in: reference/scheduler/node_affinity.cc
  replace: if (api::MatchesNodeTerm(term["preference"], node.node)) sum += term["weight"].AsInt();
- name: scheduler-ignores-priority
  breaks: waiting pods are placed by age alone
  by: [scheduling/queue/higher-priority-first]
  in: reference/scheduler/queue.cc
  replace: -int64_t{entry.pod->priority}
  with: '0'
- name: scheduler-counts-no-nodes
  breaks: a reason that many nodes have is told of one
  by: [scheduling/fit/counts-nodes-by-reason]
  in: reference/scheduler/cycle.cc
  replace: feasible.counts[reason] += nodes;
  with: feasible.counts[reason] = 1;
- name: scheduler-gives-bound-room-away
  breaks: a node is filled twice when the answer to a binding is lost
  by: [scheduling/assign/a-binding-without-an-answer-keeps-its-room]
  in: reference/scheduler/scheduler_writes.cc
  replace: if (code >= 500 || code == 409)
  with: if (false)
- name: scheduler-forgets-failed-bindings
  breaks: a pod whose binding failed is never placed
  by: [scheduling/assign/a-lost-binding-is-made-again]
  in: reference/scheduler/scheduler_writes.cc
  replace: if (!is_assumed()) return;
  with: return;
- name: scheduler-ignores-anti-affinity
  breaks: pods land beside those they avoid
  by: [scheduling/neighbours/pods-that-avoid-each-other-take-a-node-each]
  in: reference/scheduler/inter_pod_affinity.cc
  before: if (std::ranges::any_of(unwanted_, is_near))
  insert: return {};
- name: scheduler-forgets-what-others-avoid
  breaks: pods land beside those that avoid them
  by: [scheduling/neighbours/a-pod-is-kept-away-by-those-that-avoid-it]
  in: reference/scheduler/inter_pod_affinity.cc
  replace: if (!cluster.Matches(demand.term, pod)) continue;
  with: continue;
- name: scheduler-ignores-pod-affinity
  breaks: pods land far from those they must be near
  by: [scheduling/neighbours/a-pod-waits-for-those-it-wants-near]
  in: reference/scheduler/inter_pod_affinity.cc
  function: IsNearWanted
  insert: return true;
- name: scheduler-expects-no-neighbours
  breaks: a pod that waits for another does not notice when that comes
  by: [scheduling/neighbours/a-pod-waits-for-those-it-wants-near]
  in: reference/scheduler/scheduler_events.cc
  replace: if (was_there && same_labels && same_stay && PodView(old).Spec() == PodView(now).Spec()) return;
  with: return;
- name: scheduler-begins-no-group
  breaks: pods that want to be near their own kind are never placed
  by: [scheduling/neighbours/the-first-of-a-group-has-nobody-to-join]
  in: reference/scheduler/inter_pod_affinity.cc
  replace: may_be_first_ = IsWanted(pod_.ns, pod_.labels);
- name: scheduler-selects-no-namespaces
  breaks: namespaceSelector has no effect
  by: [scheduling/neighbours/namespaces-are-selected-by-label]
  in: reference/scheduler/cluster_state.cc
  replace: if (term.further_namespaces.selects_nothing()) return names;
  with: return names;
- name: scheduler-has-no-favourite-neighbours
  breaks: preferred podAffinity scores nothing
  by: [scheduling/neighbours/preferred-ones-decide-among-nodes]
  in: reference/scheduler/inter_pod_affinity.cc
  function: NeighbourScore
  insert: return;
- name: scheduler-ignores-spread-constraints
  breaks: DoNotSchedule has no effect
  by: [scheduling/spread/keeps-zones-even]
  in: reference/scheduler/pod_topology_spread.cc
  before: for (const Limit& limit
  insert: return {};
- name: scheduler-needs-no-domains
  breaks: minDomains has no effect
  by: [scheduling/spread/waits-for-a-zone-that-may-have-more, properties/scheduling/topology-spread]
  in: reference/scheduler/pod_topology_spread.cc
  replace: enough &&
- name: scheduler-spreads-over-all-nodes
  breaks: zones that a pod cannot go to count as empty
  by: [scheduling/spread/counts-only-nodes-that-the-pod-may-use]
  in: reference/scheduler/pod_topology_spread.cc
  function: IsIncluded
  insert: return true;
- name: scheduler-spreads-only-by-force
  breaks: ScheduleAnyway has no effect
  by: [scheduling/spread/a-wish-decides-among-nodes]
  in: reference/scheduler/pod_topology_spread.cc
  function: Normalize
  insert: scores.assign(scores.size(), 0); return;
- name: scheduler-ignores-claims
  breaks: a pod is scheduled before its claims are bound
  by: [storage/claim/holds-its-pod-back-until-it-is-bound]
  in: reference/scheduler/volume_binding.cc
  function: PrepareFilter
  insert: return nullptr;
- name: scheduler-ignores-where-volumes-are
  breaks: a pod goes where its volume cannot be reached
  by: [storage/volume/takes-its-pods-to-its-node]
  in: reference/scheduler/volume_binding.cc
  replace: if (!required.is_null()) places_.push_back(required);
- name: scheduler-shares-claims-of-one-pod
  breaks: ReadWriteOncePod claims are shared
  by: [storage/claim/of-one-pod-is-not-shared]
  in: reference/scheduler/volume_restrictions.cc
  replace: if (users_ > 0) return {kInUse};
- name: scheduler-piles-up-replicas
  breaks: all replicas of a controller go to the emptiest node
  by: [scheduling/spread/replicas-go-to-different-nodes, properties/scheduling/default-spread]
  in: reference/scheduler/default_spread.cc
  function: ScoreDefaultSpread
  insert: return nullptr;
- name: scheduler-knows-no-images
  breaks: it does not matter which node has an image
  by: [scheduling/score/prefers-nodes-that-have-the-image]
  in: reference/scheduler/image_locality.cc
  function: PrepareScore
  insert: return nullptr;
- name: scheduler-ignores-init-containers
  breaks: what init containers and sidecars ask for is given away
  by: [scheduling/fit/counts-init-containers-and-sidecars]
  in: reference/scheduler/pod_info.cc
  replace: asked.AddInit(own.asked, container.IsSidecar());
- name: scheduler-asks-containers-alone
  breaks: what a pod needs as a whole is given away
  by: [scheduling/fit/takes-a-pod-at-its-word]
  in: reference/scheduler/pod_info.cc
  replace: if (own.Has("cpu")) total.milli_cpu = whole.milli_cpu;
- name: scheduler-takes-sidecars-for-init-containers
  breaks: a sidecar's room is given away once the other containers run
  by: [scheduling/fit/counts-init-containers-and-sidecars, properties/scheduling/fit]
  in: reference/scheduler/pod_info.cc
  replace: if (!sidecar) return;
  with: return;
- name: scheduler-shares-the-host-ports-of-sidecars
  breaks: a node gets two pods with one host port where a sidecar has it
  by: [scheduling/fit/minds-the-host-ports-of-sidecars]
  in: reference/api/policy/host_port.cc
  replace: if (container["restartPolicy"].AsString() == "Always") add(container);
- name: scheduler-keeps-the-room-of-ended-pods
  breaks: pods that have ended take room until they are deleted
  by: [scheduling/retry/when-a-pod-ends]
  in: reference/scheduler/pod_info.cc
  replace: '&& !pod.HasEnded()'
