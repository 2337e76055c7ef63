# Bugs that a model wrote without seeing any test, one in each of the source files that a seeded shuffle drew.
- name: blind-01
  breaks: "a CertificateSigningRequest whose signerName has more than one slash is accepted"
  by: [validation/certificates/signer-names]
  in: reference/apiserver/kinds/certificates/signer_name.cc
  replace: "if (parts.size() != 2) {"
  with: "if (parts.size() < 2) {"
- name: blind-02
  breaks: "a ResourceSlice is accepted although a device has more than 32 attributes and capacities together"
  by: [validation/resourceslices/limits]
  in: reference/apiserver/kinds/resource/device_amounts.cc
  replace: "if (attributes.size() + capacities.size() > kMaxProperties) {"
  with: "if (attributes.size() > kMaxProperties) {"
- name: blind-03
  breaks: "pods with a privileged container are refused as disallowed by cluster policy although the cluster allows them"
  by: [pods/standards/can-warn-only]
  in: reference/apiserver/admission/privileged.cc
  replace: "context.admission == nullptr || context.admission->allow_privileged"
  with: "context.admission == nullptr || !context.admission->allow_privileged"
- name: blind-04
  breaks: "a PodCertificateRequest with maxExpirationSeconds of exactly 3600 is refused"
  by: [pods/certificates/are-renewed]
  in: reference/apiserver/kinds/certificates/pod_certificate.cc
  replace: "seconds.number() >= kMinSeconds"
  with: "seconds.number() > kMinSeconds"
- name: blind-05
  breaks: "the admission plugins that can be disabled do not run, so pods get no service account token, and Pod Security and webhooks are ignored"
  by: [auth/node/reads-what-its-pods-use]
  in: reference/apiserver/admission/settings.cc
  replace: "std::ranges::find(disabled, plugin) == disabled.end()"
  with: "std::ranges::find(disabled, plugin) != disabled.end()"
- name: blind-06
  breaks: "a proxy request to a pod that names no port goes to the last declared container port instead of the first"
  by: [services/proxy/reaches-each-port]
  in: reference/apiserver/nodes/http_proxy.cc
  replace: "if (port.empty()) port = std::to_string(listed[\"containerPort\"].AsInt());"
  with: "if (wanted.port.empty()) port = std::to_string(listed[\"containerPort\"].AsInt());"
- name: blind-07
  breaks: "an APIService is reported unavailable with ServicePortError when the port of its Service differs from the targetPort"
  by: [api/aggregation/says-why-it-is-unavailable]
  in: reference/apiserver/aggregation/availability.cc
  replace: "each[\"port\"].AsInt() == api.ServicePort()"
  with: "each[\"targetPort\"].AsInt() == api.ServicePort()"
- name: blind-08
  breaks: "an object that is created with the same owner reference twice keeps both, and no warning is sent"
  by: [api/request/owners-that-stand-twice-become-one]
  in: reference/apiserver/rest/create.cc
  replace: "CreateObject(backend, call, WithEachOwnerOnce(*object, false, call->warnings));"
  with: "CreateObject(backend, call, *object);"
- name: blind-09
  breaks: "a HorizontalPodAutoscaler with a target averageUtilization of 0 is accepted"
  by: [validation/autoscalers/targets]
  in: reference/apiserver/kinds/autoscaling/autoscaler_metrics.cc
  replace: "utilization.number() < 1"
  with: "utilization.number() < 0"
- name: blind-10
  breaks: "a custom resource read through a conversion webhook shows old labels and annotations, or the metadata of another object with the same content"
  by: [api/conversion/fails-with-its-webhook]
  in: reference/apiserver/custom/conversion.cc
  replace: "api::ToJson(object.Without({\"metadata\", \"resourceVersion\"}))"
  with: "api::ToJson(object.Without(\"metadata\"))"
- name: blind-11
  breaks: "a mutating webhook with reinvocationPolicy IfNeeded is not called again after a later webhook has changed the object"
  by: [api/webhook/is-asked-again-after-changes]
  in: reference/apiserver/webhooks/mutating_webhooks.cc
  replace: "changed_ = true; again_for_.merge(std::exchange(asked_, {}));"
  with: "changed_ = true;"
- name: blind-12
  breaks: "a toleration with tolerationSeconds is accepted although its effect is empty or PreferNoSchedule"
  by: [validation/pods/tolerations]
  in: reference/apiserver/kinds/core/pod/pod_tolerations.cc
  replace: "toleration[\"effect\"].text() != \"NoExecute\""
  with: "toleration[\"effect\"].text() == \"NoSchedule\""
- name: blind-13
  breaks: "server-side apply misses conflicts with a manager that wrote another version of a custom resource with a conversion webhook"
  by: [api/conversion/managers-conflict-across-versions]
  in: reference/apiserver/custom/write_conversions.cc
  replace: "api::ToJson(typed)"
  with: "api::ToJson(typed[\"metadata\"][\"name\"])"
- name: blind-14
  breaks: "a DeviceTaintRule that selects one pool taints the devices of the other pools too"
  by: [scheduling/devices/rules-taint-only-what-they-select]
  in: reference/api/policy/device_taints.cc
  replace: "fits(\"driver\", device.driver) && fits(\"pool\", device.pool) &&"
  with: "fits(\"driver\", device.driver) &&"
- name: blind-15
  breaks: "times with microseconds, such as the renewTime of a Lease, lose their fraction when they are sent as protobuf"
  by: [api/forms/times-of-all-years-survive-each-encoding]
  in: reference/api/codecs/protobuf_codec.cc
  replace: "Instant(type, bytes.empty(), numbers[1], numbers[2])"
  with: "Instant(type, bytes.empty(), numbers[1], 0)"
- name: blind-16
  breaks: "the CEL function matches is true only if the pattern covers the whole string"
  by: [api/custom/rules-have-the-documented-functions]
  in: reference/cel/library/regex.cc
  replace: "re2::RE2::PartialMatch("
  with: "re2::RE2::FullMatch("
- name: blind-17
  breaks: "a pod on a node with several NoExecute taints is evicted after the longest of its tolerations instead of the shortest"
  by: [pods/eviction/the-least-tolerated-of-several-taints-decides]
  in: reference/controllers/taint_eviction.cc
  replace: "shortest = std::min(shortest.value_or(time), time);"
  with: "shortest = std::max(shortest.value_or(time), time);"
- name: blind-18
  breaks: "pods on a node that has stopped reporting stay Ready"
  by: [nodes/failure/pods-become-unready-after-a-controller-restart]
  in: reference/controllers/node_lifecycle.cc
  replace: "if (ready.IsAbsent() || ready.IsTrue()) return plan;"
  with: "if (ready.Status() != \"False\") return plan;"
- name: blind-19
  breaks: "a deleted ServiceCIDR stays Terminating although another ServiceCIDR covers all its addresses in use"
  by: [services/address/a-range-that-another-covers-can-be-deleted]
  in: reference/controllers/service_cidr.cc
  replace: "std::ranges::count_if(ranges, holds) == 1"
  with: "std::ranges::count_if(ranges, holds) >= 1"
- name: blind-20
  breaks: "a silent node gets the NoExecute taint not-ready instead of unreachable, and a node that reports not ready gets unreachable"
  by: [nodes/failure/pods-of-a-silent-node-are-evicted]
  in: reference/controllers/nodes/node_taints.cc
  replace: "ready == \"False\" ? kNotReady : kUnreachable"
  with: "ready == \"False\" ? kUnreachable : kNotReady"
- name: blind-21
  breaks: "terminating pods are listed in the notReadyAddresses of Endpoints instead of being left out"
  by: [services/endpoints/leave-out-terminating-pods]
  in: reference/controllers/endpoints.cc
  replace: "if (entry.terminating && !entry.ready) continue;"
- name: blind-22
  breaks: "a pod is evicted at once for a NoExecute device taint that its claim tolerates without a time limit"
  by: [scheduling/devices/tolerations-delay-or-prevent-eviction]
  in: reference/controllers/device_taint_eviction.cc
  replace: "if (!toleration.Has(\"tolerationSeconds\")) return std::nullopt;"
- name: blind-23
  breaks: "type errors in the messageExpression of a ValidatingAdmissionPolicy give no warning in its status"
  by: [api/policy/checks-the-types-of-message-expressions]
  in: reference/controllers/policy_type_check.cc
  replace: "for (const std::string field : {\"expression\", \"messageExpression\"}) {"
  with: "for (const std::string field : {\"expression\"}) {"
- name: blind-24
  breaks: "a request to the kubelet client signer is approved automatically although its subject or usages are not those of a node"
  by: [auth/certificates/only-what-fits-a-kubelet-is-approved]
  in: reference/controllers/certificate_approval.cc
  replace: "if (!names.ok() || !ObjectionTo(kKubeletClientSigner, *names, request.Usages()).empty()) return plan;"
  with: "if (!names.ok()) return plan;"
- name: blind-25
  breaks: "a Job without completions goes on starting new pods after one of its pods has succeeded"
  by: [batch/job/one-success-is-enough-without-a-number]
  in: reference/controllers/job/sync.cc
  replace: "return progress_.succeeded > 0 ? static_cast<int64_t>(active_.size()) : job_.Parallelism();"
  with: "return job_.Parallelism();"
- name: blind-28
  breaks: "the status of a node does not list the images that it has"
  by: [nodes/images/are-told-with-the-node]
  in: reference/kubelet/node_reporter.cc
  replace: "if (!images_.empty()) status = status.With(\"images\", images_);"
- name: blind-30
  breaks: "the variable for a named port of a Service has the name of the port unchanged, such as WEB_SERVICE_PORT_http, instead of in capitals"
  by: [pods/environment/names-services]
  in: reference/kubelet/pods/service_environment.cc
  replace: "InCapitals(port.Name())"
  with: "std::string(port.Name())"
- name: blind-31
  breaks: "under node pressure, among pods of equal priority the one that exceeds its request the least is evicted first"
  by: [nodes/pressure/of-equals-the-largest-goes-first]
  in: reference/kubelet/eviction/victims.cc
  replace: "PodView(pod.pod).Priority(), -excess};"
  with: "PodView(pod.pod).Priority(), excess};"
- name: blind-32
  breaks: "all scores count the same, so a preferred node affinity can outweigh a PreferNoSchedule taint"
  by: [scheduling/score/a-taint-outweighs-a-preferred-affinity]
  in: reference/scheduler/cycle.cc
  replace: "raw[i] *= scorer.weight;"
  with: "raw[i] *= 1;"
- name: blind-33
  breaks: "a pod that waits for a node with some label is not tried again when a node gets that label"
  by: [scheduling/neighbours/pods-change-domain-with-their-node]
  in: reference/scheduler/scheduler_events.cc
  replace: "old.Spec() == now.Spec() && old.Labels() == now.Labels() && old.Allocatable() == now.Allocatable()"
  with: "old.Spec() == now.Spec() && old.Allocatable() == now.Allocatable()"
- name: blind-34
  breaks: "the PodScheduled condition of a waiting pod keeps its first message when the cause has changed"
  by: [scheduling/preemption/nobody-else-while-victims-end]
  in: reference/scheduler/scheduler_writes.cc
  replace: "known.Reason() == reason && known.Message() == message &&"
  with: "known.Reason() == reason &&"
- name: blind-35
  breaks: "pod affinity and anti-affinity count only some of the matching pods when these have different sets of labels"
  by: [scheduling/preemption/evicts-no-pod-in-vain]
  in: reference/scheduler/domains.cc
  replace: "sum += part->In(domain);"
  with: "sum = part->In(domain);"
- name: blind-39
  breaks: "traffic to a cluster IP follows externalTrafficPolicy instead of internalTrafficPolicy"
  by: [services/traffic/can-stay-on-the-node]
  in: reference/proxy/rules.cc
  replace: "const bool local_inside = service.InternalTrafficPolicy() == \"Local\";"
  with: "const bool local_inside = service.ExternalTrafficPolicy() == \"Local\";"
- name: blind-40
  breaks: "names of Services do not resolve when the query has capital letters"
  by: [services/dns/ignores-the-case-of-names]
  in: reference/addons/dns/zone.cc
  replace: "Name name = question.name.Lower();"
  with: "Name name = question.name;"
