- name: kubelet-leaves-a-foreign-status
  breaks: a status that others wrote to a node stays for minutes
  by: [nodes/heartbeat/status-is-restored]
  in: reference/kubelet/node_reporter.cc
  function: NodeReporter::OnNode
  insert: return;
- name: kubelet-failed-is-succeeded
  breaks: a pod whose container failed is Succeeded
  by: [pods/phase/failed-when-one-fails, pods/probes/liveness-failure-ends-a-pod-that-never-restarts]
  in: reference/kubelet/pods/pod_status.cc
  replace: 'tally.succeeded == tally.stopped ? "Succeeded" : "Failed"'
  with: '"Succeeded"'
- name: kubelet-ignores-restart-policy
  breaks: containers restart under restartPolicy Never
  by: [pods/restart/on-failure-restarts-failures-alone, pods/phase/succeeded-when-all-exit-with-zero]
  in: reference/kubelet/pods/restart_rules.cc
  before: const bool restarts =
  insert: return AfterExit::kRestart;
- name: kubelet-ignores-active-deadline
  breaks: activeDeadlineSeconds has no effect
  by: [pods/deadline/ends-the-pod]
  in: reference/kubelet/pods/pod_worker_end.cc
  before: state_.final_reason = "DeadlineExceeded";
  insert: return;
- name: kubelet-starts-before-init
  breaks: containers start before init containers are done
  by: [pods/init/run-one-by-one-before-the-others, pods/volumes/are-shared-by-all-containers, pods/files/in-scratch-volumes-keep-their-modes]
  in: reference/kubelet/pods/pod_worker.cc
  replace: state_.initialized ||
  with: true ||
- name: kubelet-skips-pre-stop
  breaks: preStop hooks do not run
  by: [pods/deletion/runs-the-pre-stop-hook-first, pods/hooks/run-after-the-start-and-before-the-end]
  in: reference/kubelet/pods/container_stop.cc
  replace: if (!hook.is_null() && grace > Duration(0))
  with: if (false)
- name: kubelet-kills-without-grace
  breaks: a deleted pod gets no grace period
  by: [pods/deletion/waits-for-the-grace-period]
  in: reference/kubelet/pods/pod_worker_end.cc
  replace: turn.clock.now + GraceOf()
  with: turn.clock.now
- name: kubelet-no-crash-backoff
  breaks: a crashing container restarts without back-off
  by: [pods/restart/waits-longer-each-time]
  in: reference/kubelet/pods/retry.cc
  replace: clock.now + container.backoff
  with: clock.now
- name: kubelet-waits-in-silence
  breaks: no event says that a container waits for its restart
  by: [pods/restart/a-wait-is-told-in-an-event]
  in: reference/kubelet/pods/pod_worker_restart.cc
  replace: if (!std::exchange(state.wait_told, true))
  with: if (false)
- name: kubelet-ignores-liveness
  breaks: a failing liveness probe restarts nothing
  by: [pods/probes/liveness-failure-restarts, pods/probes/liveness-asks-in-each-way, pods/probes/grpc-asks-for-health]
  in: reference/kubelet/pods/container_probes.cc
  replace: else if (failed) { state.unhealthy = kind; }
- name: kubelet-never-restarts
  breaks: containers that ended stay down
  by: [pods/restart/always-restarts-what-ended, pods/volumes/outlive-a-crashed-container]
  in: reference/kubelet/pods/restart_rules.cc
  before: const std::string_view policy =
  insert: return AfterExit::kNothing;
- name: kubelet-runs-without-image
  breaks: a failed pull is no hindrance
  by: [pods/image/that-cannot-be-pulled, pods/image/never-pulled, pods/image/with-an-impossible-name]
  in: reference/kubelet/runner/container_starter.cc
  function: ContainerStarter::OnImage
  replace: if (!status.ok())
  with: if (false)
- name: kubelet-mounts-as-late-as-it-pulls
  breaks: a volume that was not there at first is tried again after ten seconds
  by: [pods/volumes/are-tried-again-soon]
  in: reference/kubelet/pods/retry.cc
  before: container.retry_at = clock.now + container.mount_backoff;
  insert: container.mount_backoff = kMinBackoff;
- name: kubelet-hides-why-a-pull-failed
  breaks: a pod that waits for its image does not say why
  by: [pods/image/status-says-why-it-is-missing]
  in: reference/kubelet/pods/pod_worker.cc
  before: turn.Do(Action::Normal("BackOff", words).About(spec.Name()));
  insert: state.waiting_message = words;
- name: kubelet-always-pulls
  breaks: an image that is present is pulled again whatever the policy says
  by: [pods/image/present-is-not-pulled]
  in: reference/kubelet/pods/image_pull.cc
  replace: (asks ||
  with: (true ||
- name: kubelet-never-pulls-again
  breaks: pull policy Always is as IfNotPresent
  by: [pods/image/always-is-pulled-again]
  in: reference/kubelet/pods/image_pull.cc
  replace: (asks ||
  with: ((asks && !present) ||
- name: kubelet-ignores-readiness
  breaks: readiness probes decide nothing
  by: [pods/probes/readiness-failure-keeps-it-unready]
  in: reference/kubelet/pods/container_probes.cc
  changes:
    - replace: container.ReadinessProbe().is_null() &&
    - replace: state.ready = run.passed;
      with: state.ready = true;
- name: kubelet-ignores-startup
  breaks: startup probes hold nothing back
  by: [pods/probes/startup-holds-the-others-back, pods/probes/startup-failure-restarts]
  in: reference/kubelet/pods/container_probes.cc
  replace: state.started = container.StartupProbe().is_null();
  with: state.started = true;
- name: kubelet-ignores-initial-delay
  breaks: probes begin at once
  by: [pods/probes/readiness-success-makes-it-ready]
  in: reference/kubelet/pods/container_probes.cc
  before: if (fresh)
  insert: fresh = false;
- name: kubelet-waits-out-the-grace-period
  breaks: a pod whose containers have ended stays until its grace period is over
  by: [pods/deletion/ends-when-the-containers-have]
  in: reference/kubelet/pods/pod_worker_end.cc
  before: if (!AllStopped() || state_.holds_devices) return;
  insert: |-
    turn.WakeAt(*state_.stop_deadline);
    if (turn.clock.now < *state_.stop_deadline) return;
- name: kubelet-ignores-a-shorter-grace
  breaks: a second deletion does not hasten the end
  by: [pods/deletion/a-shorter-period-ends-the-pod-sooner]
  in: reference/kubelet/pods/container_stop.cc
  replace: '&& !sooner'
- name: kubelet-forgets-the-last-status
  breaks: the status of a pod that is being deleted is not told
  by: [pods/deletion/tells-the-end-before-the-object-goes]
  in: reference/kubelet/runner/pod_status_writer.cc
  function: PodStatusWriter::Write
  insert: if (pod_.worker.IsTerminating()) return;
- name: kubelet-completed-is-ready
  breaks: an ended pod counts as ready
  by: [pods/status/conditions]
  in: reference/kubelet/pods/pod_conditions.cc
  function: ContainersReady
  insert: if (phase == "Succeeded") return {};
- name: kubelet-ignores-readiness-gates
  breaks: a pod is ready whatever its gates say
  by: [pods/probes/readiness-gates-need-their-condition]
  in: reference/kubelet/pods/pod_conditions.cc
  after: if (!containers.holds) return containers;
  insert: return {};
- name: kubelet-tells-the-wrong-host
  breaks: hostIP is the pod's own address
  by: [pods/status/of-a-running-pod]
  in: reference/kubelet/pods/pod_status.cc
  replace: status.With("hostIP", host_ip).With("hostIPs", IpList(host_ips))
  with: status.With("hostIP", state.ip).With("hostIPs", api::Arr({Obj({{"ip", state.ip}})}))
- name: kubelet-keeps-processes-apart
  breaks: shareProcessNamespace has no effect
  by: [pods/sharing/processes-of-a-pod]
  in: reference/kubelet/pods/sandbox_config.cc
  replace: if (pod.Spec()["shareProcessNamespace"].AsBool()) config.processes = Processes::kPod;
- name: kubelet-hides-the-nodes-processes
  breaks: hostPID has no effect
  by: [pods/sharing/processes-of-the-node]
  in: reference/kubelet/pods/sandbox_config.cc
  replace: if (pod.HostPid()) config.processes = Processes::kNode;
- name: kubelet-hides-the-nodes-memory
  breaks: hostIPC has no effect
  by: [pods/sharing/memory-of-the-node]
  in: reference/kubelet/pods/sandbox_config.cc
  replace: config.host_ipc = pod.HostIpc();
- name: runtime-keeps-memory-apart
  breaks: each container has a /dev/shm of its own
  by: [pods/sharing/memory-of-a-pod]
  in: reference/kubelet/simulated/sim_runtime.cc
  replace: config.mounts.push_back({kSharedMemory, memory, "/dev/shm", "", false});
- name: runtime-gives-one-address-to-all
  breaks: all pods of a node have one address
  by: [pods/status/addresses-differ]
  in: reference/kubelet/runtime/pod_addresses.cc
  function: PodAddresses::Take
  insert: if (!subnets_.empty()) return At(subnets_[0], kFirst);
- name: kubelet-never-renews-its-lease
  breaks: the Lease of a node is written once
  by: [nodes/heartbeat/lease-is-renewed]
  in: reference/kubelet/node_reporter.cc
  before: return lease_timer_.Start(context_.options.lease_period
  insert: return;
- name: kubelet-calls-its-address-external
  breaks: a node has an ExternalIP that leads nowhere from outside
  by: [nodes/registration/has-no-external-address-by-itself]
  in: reference/kubelet/node_status.cc
  before: return Obj({{"addresses"
  insert: addresses.push_back(Obj({{"type", "ExternalIP"}, {"address", options.ip}}));
- name: kubelet-has-no-address
  breaks: a node tells no address
  by: [nodes/registration/tells-what-it-has]
  in: reference/kubelet/node_status.cc
  replace: '"InternalIP"'
  with: '"Hostname"'
- name: kubelet-does-not-tell-that-it-has-the-pod
  breaks: a pod that was made on its node is not told to be scheduled
  by: [pods/binding/node-name-at-creation-needs-no-scheduler]
  in: reference/kubelet/pods/pod_conditions.cc
  replace: conditions.Put("PodScheduled", {true, "", ""});
- name: kubelet-goes-on-after-a-failed-init
  breaks: a failed init container holds nothing back
  by: [pods/init/failure-is-retried-else]
  in: reference/kubelet/pods/pod_worker.cc
  replace: '&& state.exit->exit_code == 0'
- name: kubelet-fails-with-the-first
  breaks: a pod has failed as soon as one of its containers has
  by: [pods/phase/running-while-one-runs]
  in: reference/kubelet/pods/pod_status.cc
  before: if (tally.running > 0) return "Running";
  insert: if (tally.stopped > tally.succeeded && worker.view().RestartPolicy() == "Never") return "Failed";
- name: kubelet-forgets-the-former-run
  breaks: how a container ended before is not told
  by: [pods/restart/keeps-the-last-state]
  in: reference/kubelet/pods/container_status.cc
  before: if (last)
  insert: return status;
- name: kubelet-ignores-host-aliases
  breaks: the hosts file lacks what hostAliases says
  by: [pods/dns/knows-itself-and-its-host-aliases]
  in: reference/kubelet/pods/hosts_file.cc
  before: if (aliases.size() == 0)
  insert: return text;
- name: kubelet-brings-a-deleted-node-back
  breaks: a node that was deleted is there again at once
  by: [nodes/deletion/lasts-until-its-kubelet-starts-anew]
  in: reference/kubelet/node_reporter.cc
  function: NodeReporter::OnNode
  insert: if (node.is_null()) return Register();
- name: kubelet-repeats-ephemeral-containers
  breaks: a container that was added to look into a pod runs again and again
  by: [pods/ephemeral/runs-once-beside-the-others]
  in: reference/kubelet/pods/pod_worker_restart.cc
  replace: '|| Lists(pod_.EphemeralContainers(), spec)'
- name: kubelet-starts-what-cannot-be
  breaks: a container whose settings cannot be counts as started, and is restarted
  by: [pods/security/what-must-not-be-root-waits]
  in: reference/kubelet/runner/container_starter.cc
  replace: if (!described.ok())
  with: if (false)
- name: kubelet-tells-a-status-once
  breaks: a status that could not be told is not told again
  by: [pods/status/is-told-once-the-api-is-back]
  in: reference/kubelet/runner/pod_status_writer.cc
  before: if (!result.ok())
  insert: written_ = status;
- name: kubelet-leaves-a-foreign-pod-status
  breaks: a pod that others told to be unready stays so
  by: [pods/status/is-restored, pods/static/restore-their-status]
  in: reference/kubelet/runner/pod_status_writer.cc
  function: PodStatusWriter::OnServed
  insert: return false;
- name: kubelet-tells-the-end-early
  breaks: a pod counts as ended while its containers still run
  by: [pods/deadline/is-told-once-nothing-runs]
  in: reference/kubelet/pods/pod_status.cc
  replace: (!worker.AllStopped() || state.holds_devices)
  with: 'false'
- name: kubelet-repeats-init
  breaks: an init container that succeeded in the end is told to wait for a restart
  by: [pods/init/success-is-told-after-a-failure]
  in: reference/kubelet/pods/pod_worker_restart.cc
  replace: '!done &&'
- name: kubelet-restarts-as-late-as-it-pulls
  breaks: a container that crashes waits as long as its image was missing
  by: [pods/image/trouble-delays-no-restart]
  in: reference/kubelet/pods/retry.cc
  before: container.retry_at = clock.now + container.pull_backoff;
  insert: container.backoff = container.pull_backoff;
- name: kubelet-leaves-sidecars-of-a-failed-pod
  breaks: the sidecars of a pod that failed to start run on
  by: [pods/init/failure-ends-sidecars]
  in: reference/kubelet/pods/pod_worker_end.cc
  replace: if (state.phase == Phase::kExited && state.exit->exit_code != 0 && !WillRestart(spec, state)) return true;
  with: if (state.phase == Phase::kExited && state.exit->exit_code != 0 && !WillRestart(spec, state)) return AllStopped();
- name: kubelet-waits-for-sidecars-again
  breaks: a sidecar that is down freezes the other containers
  by: [pods/sidecar/holds-no-restart-back]
  in: reference/kubelet/pods/pod_worker.cc
  replace: state_.initialized ||
- name: kubelet-ignores-post-start
  breaks: a container is ready before its postStart hook is done
  by: [pods/start/waits-for-the-post-start-hook]
  in: reference/kubelet/pods/pod_worker.cc
  replace: if (!state.post_start_due) ShowUp(spec, state);
  with: ShowUp(spec, state);
- name: kubelet-failed-init-is-pending
  breaks: a pod whose init container failed for good stays Pending
  by: [pods/init/failure-fails-a-pod-that-never-restarts]
  in: reference/kubelet/pods/pod_status.cc
  replace: if (init == Init::kFailed) return "Failed";
- name: kubelet-keeps-the-first-spec
  breaks: changes of a running pod do not reach its node
  by: [pods/image/a-good-one-mends-it]
  in: reference/kubelet/runner/pod_runner.cc
  replace: resizer_.SetPod(next);
  with: resizer_.SetPod(next.With("spec", worker_.pod()["spec"]));
- name: kubelet-leaves-variables-alone
  breaks: $(NAME) in a variable stays as it is
  by: [pods/environment/variables-refer-to-earlier-ones, pods/volumes/show-a-part, pods/command/is-the-pods-or-the-images]
  in: reference/kubelet/pods/environment.cc
  function: Expand(
  insert: return std::string(text);
- name: kubelet-forgets-last-words
  breaks: the termination message is not told
  by: [pods/environment/variables-refer-to-earlier-ones]
  in: reference/kubelet/pods/pod_worker_end.cc
  replace: exit.exit_code, exit.reason, exit.message
  with: exit.exit_code, exit.reason, ""
- name: kubelet-drops-the-prefix
  breaks: variables from a whole ConfigMap have no prefix
  by: [pods/environment/from-config-maps-and-secrets, pods/environment/from-objects-in-each-way, properties/pods/environment]
  in: reference/kubelet/pods/environment.cc
  replace: std::string(source.Prefix()) + key
  with: key
- name: kubelet-leaves-secrets-encoded
  breaks: programs see Secrets in base64
  by: [pods/environment/from-config-maps-and-secrets, pods/volumes/show-secrets-decoded]
  in: reference/kubelet/sources/pod_sources.cc
  replace: 'kind == "secret" ? Base64Decode(text).value_or("") : text'
  with: text
- name: kubelet-starts-without-config
  breaks: a missing ConfigMap is taken for an empty one
  by: [pods/environment/waits-for-what-it-refers-to, pods/volumes/wait-for-what-they-are-made-from]
  in: reference/kubelet/sources/pod_sources.cc
  changes:
    - replace: if (reference["optional"].AsBool()) return entries;
      with: return entries;
    - replace: if (reference["optional"].AsBool()) return std::optional<std::string>();
      with: return std::optional<std::string>();
- name: kubelet-insists-on-optional-config
  breaks: a container waits for an optional reference
  by: [pods/environment/optional-references-may-be-absent]
  in: reference/kubelet/sources/pod_sources.cc
  changes:
    - replace: if (reference["optional"].AsBool()) return entries;
    - replace: if (reference["optional"].AsBool()) return std::optional<std::string>();
- name: kubelet-rounds-resources-down
  breaks: a tenth of a processor is shown as none
  by: [pods/environment/shows-fields-and-resources, pods/environment/shows-where-a-pod-runs]
  in: reference/kubelet/pods/downward_api.cc
  replace: amount.MilliValue() + divisor - 1
  with: amount.MilliValue()
- name: kubelet-ignores-items
  breaks: a volume shows all entries under their keys
  by: [pods/volumes/show-config-maps]
  in: reference/kubelet/volumes/volume_files.cc
  replace: const Value& items = source["items"];
  with: const Value items;
- name: kubelet-projects-one-source
  breaks: a projected volume holds its first source only
  by: [pods/volumes/project-several-sources]
  in: reference/kubelet/volumes/volume_files.cc
  function: AddProjected
  before: if (!added.ok())
  insert: return added;
- name: kubelet-mounts-everything-writable
  breaks: readOnly mounts can be written to
  by: [pods/volumes/refuse-writes-when-read-only]
  in: reference/kubelet/pods/container_config.cc
  replace: mount.ReadOnly() ||
- name: kubelet-writes-volumes-once
  breaks: files do not follow their ConfigMap
  by: [pods/volumes/follow-their-config-map, pods/files/follow-optional-sources]
  in: reference/kubelet/sources/source_watch.cc
  function: SourceWatch::WatchOne
  insert: return;
- name: kubelet-shows-old-labels
  breaks: files with the labels of a pod do not follow them
  by: [pods/volumes/follow-the-pods-labels, pods/files/follow-labels-and-annotations]
  in: reference/kubelet/volumes/volume_places.cc
  function: ShowsOtherFields
  insert: return false;
- name: kubelet-changes-files-one-by-one
  breaks: a reader sees old and new files side by side
  by: [pods/volumes/follow-their-config-map]
  in: reference/kubelet/simulated/sim_runtime.cc
  replace: files_.Write(folder + "/" + name, file);
  with: '{ files_.Write(folder + "/" + name, file); LookAgain(); }'
- name: kubelet-never-rotates-tokens
  breaks: a token in a volume expires
  by: [pods/volumes/renew-tokens]
  in: reference/kubelet/runner/pod_volumes.cc
  replace: rotate_.Start(use, [this] { Refresh(); });
- name: kubelet-ignores-size-limits
  breaks: an emptyDir grows beyond its sizeLimit
  by: [pods/volumes/evict-a-pod-that-exceeds-its-limit]
  in: reference/kubelet/pods/disk_limits.cc
  function: std::string ExceededVolume(
  insert: return "";
- name: kubelet-gives-no-devices
  breaks: volumeDevices has no effect
  by: [storage/volume/can-be-a-raw-device]
  in: reference/kubelet/pods/container_config.cc
  function: AddDevices
  insert: return Status::Ok();
- name: kubelet-mounts-devices
  breaks: a raw device is mounted as if it had files
  by: [storage/volume/can-be-a-raw-device]
  in: reference/kubelet/volumes/volume_places.cc
  function: CheckUse
  insert: return Status::Ok();
- name: kubelet-takes-any-host-path
  breaks: a hostPath of a type is mounted where nothing is
  by: [pods/volumes/check-the-type-of-host-paths]
  in: reference/kubelet/volumes/volume_places.cc
  function: WrongHostPath
  insert: return Status::Ok();
- name: kubelet-writes-to-read-only-many
  breaks: a ReadOnlyMany volume can be written to
  by: [storage/volume/read-only-many-refuses-writes]
  in: reference/kubelet/volumes/volume_places.cc
  function: IsForReadingOnly
  insert: return false;
- name: kubelet-keeps-volumes-with-pods
  breaks: the files of a volume go with the pod that wrote them
  by: [storage/volume/keeps-files-from-pod-to-pod]
  in: reference/kubelet/volumes/volume_places.cc
  before: place.kind = Kind::kKept;
  insert: return place;
- name: exec-hides-exit-codes
  breaks: a command that failed counts as a success
  by: [pods/exec/tells-output-and-exit-code]
  in: reference/kubelet/server/program_session.cc
  function: StatusOfExit
  insert: exit_code = 0;
- name: exec-never-ends-input
  breaks: a command waits for input when its client has no more
  by: [pods/exec/passes-input-until-its-end]
  in: reference/kubelet/server/program_session.cc
  replace: if (program_) program_->CloseInput();
- name: kubelet-searches-no-namespace
  breaks: a pod does not find the Services of its namespace by their short names
  by: [pods/dns/searches-its-namespace-first, services/dns/short-names-are-found-from-pods]
  in: reference/kubelet/pods/resolver_config.cc
  replace: std::string(pod.Namespace()) + ".svc." + domain, "svc." + domain, domain
  with: domain
- name: kubelet-ignores-the-dns-policy
  breaks: every pod resolves by the cluster, whatever its dnsPolicy says
  by: [pods/dns/none-has-what-the-pod-says, pods/dns/on-the-hosts-network-as-the-host]
  in: reference/kubelet/pods/resolver_config.cc
  replace: policy == "ClusterFirstWithHostNet" ||
  with: true ||
- name: kubelet-resolves-by-cluster-on-the-host
  breaks: a pod on the node's network resolves by the cluster
  by: [pods/dns/on-the-hosts-network-as-the-host]
  in: reference/kubelet/pods/resolver_config.cc
  replace: '&& !pod.HostNetwork()'
- name: manifests-are-read-once
  breaks: a changed manifest has no effect
  by: [pods/static/follow-their-files]
  in: reference/kubelet/sources/manifest_folder.cc
  replace: '&& known->second.text == *text'
- name: manifests-outlive-their-files
  breaks: the pod of a removed manifest runs on
  by: [pods/static/follow-their-files]
  in: reference/kubelet/sources/manifest_folder.cc
  replace: changed |= std::erase_if(files_, [&](const auto& file) { return !there.contains(file.first); }) > 0;
- name: a-broken-manifest-stops-all
  breaks: no static pod runs while one manifest is broken
  by: [pods/static/are-not-harmed-by-broken-files]
  in: reference/kubelet/sources/manifest_folder.cc
  before: if (!file.pod.is_null())
  insert: if (file.pod.is_null()) return events_.on_pods({});
- name: static-pods-name-objects
  breaks: static pods may refer to objects that nobody can read without an apiserver
  by: [pods/static/refer-to-nothing-in-the-api]
  in: reference/kubelet/sources/static_pod.cc
  before: if (NamesObjects(pod, Tokens::kRead))
  insert: return Status::Ok();
- name: static-pods-have-no-mirrors
  breaks: the API does not know of static pods
  by: [pods/static/run-from-files]
  in: reference/kubelet/static_pods.cc
  function: StaticPods::SyncMirror
  insert: return;
- name: static-pods-end-with-their-mirrors
  breaks: who deletes the mirror of a static pod ends the pod
  by: [pods/static/outlive-their-mirrors]
  in: reference/kubelet/static_pods.cc
  function: StaticPods::OnMirror
  insert: |-
    if (now.is_null()) {
      manifests_.erase(client::KeyOf(old));
      Sync();
    }
- name: static-pods-wait-for-the-api
  breaks: manifests are read only while there is an apiserver
  by: [pods/static/need-no-apiserver]
  in: reference/kubelet/static_pods.cc
  before: manifests_.clear();
  insert: if (watch_.pods().synced() && !watch_.pods().watching()) return;
- name: kubelet-hides-probe-warnings
  breaks: nothing tells that a probe was redirected to another host
  by: [pods/probes/redirects-are-followed-on-the-same-host]
  in: reference/kubelet/runner/container_handlers.cc
  replace: if (!result.warning.empty())
  with: if (false)
- name: kubelet-initializes-once
  breaks: init containers do not run again in a new sandbox
  by: [pods/init/run-again-in-a-new-sandbox]
  in: reference/kubelet/pods/pod_worker.cc
  before: ++state.restarts;
  insert: continue;
- name: kubelet-stops-all-sidecars-at-once
  breaks: a sidecar ends while what started after it still runs
  by: [pods/sidecar/ends-after-what-started-later]
  in: reference/kubelet/pods/pod_worker_end.cc
  replace: state.waits_its_turn = others_run && spec.IsSidecar();
- name: kubelet-does-not-ask-sidecars
  breaks: a pod is ready though its sidecar is not
  by: [pods/sidecar/must-be-ready-too]
  in: reference/kubelet/pods/pod_conditions.cc
  replace: '|| spec.IsSidecar()'
- name: kubelet-knows-no-names-of-ports
  breaks: probes of named ports fail
  by: [pods/probes/reach-ports-by-number-and-by-name]
  in: reference/kubelet/pods/container_config.cc
  function: Value WithPortNumber(
  insert: return handler;
- name: kubelet-leaves-pods-that-were-deleted-before-it-started
  breaks: a pod that was deleted while no kubelet ran is never gone
  by: [pods/deletion/while-its-node-was-away]
  in: reference/kubelet/node_pods.cc
  replace: if (ended && !terminating) return;
  with: if (ended || terminating) return;
- name: kubelet-gives-whole-logs
  breaks: the last lines of a log are all of it
  by: [pods/logs/are-what-a-container-wrote]
  in: reference/kubelet/server/log_text.cc
  replace: if (lines == 0) return begin;
  with: return uint64_t{0};
- name: kubelet-mixes-runs-up
  breaks: the log of the run before is that of the last one
  by: [pods/logs/of-the-run-before]
  in: reference/kubelet/pod_lookup.cc
  replace: if (prepared || (previous && waiting.is_null())) --attempt;
  with: if (prepared) --attempt;
- name: kubelet-ignores-sysctls
  breaks: kernel settings of a pod have no effect
  by: [pods/kernel/settings-are-the-pods-own]
  in: reference/kubelet/pods/sandbox_config.cc
  replace: config.sysctls = SysctlsOf(object);
- name: kubelet-takes-any-sysctl
  breaks: a pod may change any setting of the kernel
  by: [pods/kernel/settings-that-reach-others-are-refused]
  in: reference/kubelet/pods/sysctls.cc
  function: ForbiddenSysctl
  insert: return "";
- name: kubelet-shortens-full-host-names
  breaks: setHostnameAsFQDN has no effect
  by: [pods/kernel/host-name-can-be-the-full-one]
  in: reference/kubelet/pods/sandbox_config.cc
  replace: 'full ? FullHostnameOf(object, cluster_domain) : HostnameOf(object)'
  with: HostnameOf(object)
- name: kubelet-ends-sure-pods-early
  breaks: pods whose requests are their limits go first when memory runs out
  by: [pods/kernel/sure-pods-go-last-when-memory-runs-out]
  in: reference/kubelet/pods/oom_score.cc
  replace: if (qos == "Guaranteed") return kLast;
  with: if (qos == "Guaranteed") return kFirst;
- name: kubelet-keeps-files-from-their-group
  breaks: fsGroup does not open the files of a volume to their group
  by: [pods/volumes/belong-to-the-group-that-the-pod-says]
  in: reference/kubelet/runner/pod_volumes.cc
  replace: if (file.group) file.mode |= kReadableByGroup;
- name: kubelet-hides-logs-of-added-containers
  breaks: the log of an ephemeral container cannot be read
  by: [pods/logs/are-of-one-container]
  in: reference/kubelet/pod_lookup.cc
  function: ContainerStatusView StatusOfContainer(
  replace: kStatusLists
  with: '{std::string_view("initContainerStatuses"), std::string_view("containerStatuses")}'
- name: kubelet-has-logs-of-nothing
  breaks: a container that waits for its image has an empty log
  by: [pods/logs/need-a-container-that-has-started]
  in: reference/kubelet/pod_lookup.cc
  replace: if (!waiting.is_null() && !has_former)
  with: if (false)
- name: kubelet-takes-any-pod
  breaks: a pod runs on a node that has no room for it
  by: [nodes/admission/refuses-what-does-not-fit]
  in: reference/kubelet/pods/admission.cc
  replace: if (used[name] + requested->second <= capacity) continue;
  with: continue;
- name: kubelet-takes-pods-for-other-nodes
  breaks: a pod runs on a node that its selector does not allow
  by: [nodes/admission/refuses-what-is-for-other-nodes]
  in: reference/kubelet/pods/admission.cc
  replace: if (!api::AllowsNode(view.NodeSelector(), required, node)) {
  with: if (false) {
- name: kubelet-gives-host-ports-twice
  breaks: two pods of a node have the same host port
  by: [nodes/admission/gives-a-host-port-to-one-pod]
  in: reference/kubelet/pods/admission.cc
  replace: if (WantsTakenPort(pod, others)) {
  with: if (false) {
- name: kubelet-ignores-storage-limits
  breaks: a container writes more than its limit for ephemeral-storage
  by: [pods/resources/storage-has-a-limit]
  in: reference/kubelet/pods/disk_limits.cc
  replace: if (std::string volume = ExceededVolume(pod, use); !volume.empty()) return volume;
  with: return ExceededVolume(pod, use);
- name: kubelet-reads-no-files-for-variables
  breaks: a variable that comes from a file of an init container cannot be had
  by: [pods/environment/from-a-file-of-an-init-container]
  in: reference/kubelet/runner/pod_volumes.cc
  replace: if (text.ok()) all.volume_files[{volume, path}] = *text;
- name: kubelet-keeps-the-old-image
  breaks: a container whose image is changed runs on with the old one
  by: [pods/image/a-new-one-restarts-its-container, pods/image/a-new-one-restarts-sidecars-and-no-init-containers]
  in: reference/kubelet/pods/pod_worker.cc
  replace: state.needs_restart |= RestartsForImage(spec, state);
- name: kubelet-delays-a-new-image
  breaks: a container with a new image waits for the back-off of the old one
  by: [pods/image/a-new-one-ends-the-back-off]
  in: reference/kubelet/pods/pod_worker_restart.cc
  replace: '&& state.tried_image == spec.Image()'
- name: kubelet-ends-pods-without-the-api
  breaks: a kubelet whose watch of the API server ends fails its pods
  by: [pods/status/is-told-once-the-api-is-back]
  in: reference/kubelet/pod_watch.cc
  after: polls_ = !connected;
  insert: 'if (!connected) { for (const auto& [key, pod] : informer_.objects()) events_.on_pod(pod, pod.With({"spec", "activeDeadlineSeconds"}, 1)); }'
- name: kubelet-ignores-enable-service-links
  breaks: containers get the variables of Services although enableServiceLinks is false
  by: [pods/environment/names-services]
  in: reference/kubelet/pods/service_environment.cc
  replace: pod.Spec()["enableServiceLinks"].AsBool(true)
  with: "true"
- name: kubelet-hides-the-user
  breaks: a container's status lacks its user
  by: [pods/security/status-reports-the-user]
  in: reference/kubelet/pods/container_status.cc
  replace: '!state.user.is_null()'
  with: 'false'
- name: deleted-pods-stay-pending
  breaks: a pod that is deleted before it has started gets no terminal phase
  by: [pods/deletion/of-a-pod-that-cannot-start-ends-in-failed]
  in: reference/kubelet/pods/pod_status.cc
  replace: 'phase == "Pending" && worker.IsTerminating()'
  with: 'false'
- name: kubelet-lists-pods-for-health-checkers
  breaks: the permission for nodes/healthz also shows a kubelet's pods
  by: [monitoring/access/each-kubelet-path-has-its-subresource]
  in: reference/kubelet/server/server.cc
  replace: '{"pods", "proxy"}'
  with: '{"pods", "healthz", "proxy"}'
- name: kubelet-waits-for-an-absent-device-driver
  breaks: a pod whose DRA driver is absent stays Terminating
  by: [pods/deletion/does-not-wait-for-an-absent-device-driver]
  in: reference/kubelet/devices/device_claims.cc
  changes:
    - replace: failed.ok() && need_ == Need::kAlways
      with: 'false'
    - function: void DeviceClaims::AskToUnprepare
      replace: need_ == Need::kAlways
      with: 'true'
- name: kubelet-serves-no-node-logs
  breaks: /logs/ of a kubelet is not found
  by: [pods/logs/are-among-the-logs-of-their-node]
  in: reference/kubelet/server/server.cc
  replace: request.path.starts_with("/logs/")
  with: 'false'
- name: kubelet-counts-exits-without-their-code
  breaks: the metric of terminated containers has the exit code 0 for all
  by: [monitoring/kubelet/counts-terminated-containers]
  in: reference/kubelet/node_pods.cc
  replace: std::to_string(exit.exit_code)
  with: std::to_string(0)
