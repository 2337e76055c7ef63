- name: proxy-knows-one-port
  breaks: the proxy subresource of a pod leads to its first port, whichever is asked for
  by: [services/proxy/reaches-each-port]
  in: reference/apiserver/nodes/http_proxy.cc
  replace: std::string port = wanted.port;
  with: std::string port;
- name: proxy-only-gets
  breaks: the proxy subresources pass every request on as a GET
  by: [services/proxy/passes-each-method-on]
  in: reference/apiserver/nodes/http_proxy.cc
  replace: .method = request.method
  with: .method = "GET"
- name: proxy-has-no-root
  breaks: a page without a path is served where its links lead elsewhere
  by: [services/proxy/passes-each-method-on]
  in: reference/apiserver/nodes/http_proxy.cc
  replace: if (LacksSlash(*call)) return SendToRoot(*call);
- name: proxy-leaves-links-alone
  breaks: links of pages lead past the proxy subresource that they came through
  by: [services/proxy/links-lead-through-it]
  in: reference/apiserver/nodes/page_links.cc
  function: std::string LinkThrough(
  insert: if (!link.empty()) return std::string(link);
- name: proxy-guesses-the-wrong-port
  breaks: pods that list no port are asked at another one than 80
  by: [apps/replicaset/each-replica-serves, apps/replicationcontroller/each-replica-serves]
  in: reference/apiserver/nodes/http_proxy.cc
  replace: 'wanted.tls ? "443" : "80"'
  with: 'wanted.tls ? "443" : "8080"'
- name: kubelet-forgets-post-start
  breaks: postStart hooks do not run
  by: [pods/hooks/run-after-the-start-and-before-the-end]
  in: reference/kubelet/pods/pod_worker.cc
  replace: state.post_start_due = !spec.PostStart().is_null();
  with: state.post_start_due = false;
- name: kubelet-covers-mounted-hosts
  breaks: a container finds the kubelet's /etc/hosts where it has mounted its own
  by: [pods/dns/hosts-file-is-managed-unless-mounted]
  in: reference/kubelet/runner/pod_volumes.cc
  replace: if (std::ranges::any_of(config.mounts, is_hosts)) return {};
  with: (void)is_hosts;
- name: apiserver-knows-no-inline-drivers
  breaks: a pod cannot name a storage driver as the source of a volume
  by: [pods/volumes/may-be-of-a-driver]
  in: reference/apiserver/kinds/core/pod/pod_volumes.cc
  replace: '"csi", "ephemeral"'
  with: '"ephemeral"'
- name: endpointslice-waits-for-pods
  breaks: a new Service has no endpoints before one of its pods changes
  by: [services/endpoints/of-many-services-come-in-seconds, api/kubectl/expose-leads-to-the-pods-of-a-controller]
  in: reference/controllers/endpointslice.cc
  replace: '{kServices, WakeItself},'
- name: apiserver-keeps-logs-from-sockets
  breaks: a WebSocket for a log is answered as a plain request
  by: [api/streams/logs-come-by-websocket]
  in: reference/apiserver/nodes/pod_logs.cc
  replace: if (wire::IsWebSocketRequest(call_->request.headers)) return OpenSocket();
- name: apiserver-prints-reviews
  breaks: reviews are served as tables
  by: [api/representation/reviews-have-no-table]
  in: reference/apiserver/rest/media.cc
  replace: '&& answer != Answer::kReview'
- name: scheduler-spares-the-least
  breaks: of the pods that could leave, the most important one does
  by: [scheduling/preemption/of-replicas-takes-the-least-and-once]
  in: reference/scheduler/preemption.cc
  replace: SortByImportance(lesser_);
- name: csr-approval-loses-annotations
  breaks: annotations that come with an approval are dropped
  by: [auth/certificates/approval-and-status-are-parts-of-it]
  in: reference/apiserver/kinds/certificates/signing_request.cc
  replace: sent.With("status", status), old
  with: old.With("status", status), old
- name: pod-keeps-its-image
  breaks: the image of a pod cannot be changed
  by: [api/kubectl/run-and-replace-a-pod]
  in: reference/apiserver/kinds/core/pod/pod_update.cc
  replace: WithOldImages(WithOldImages(object["spec"], before, "containers"), before, "initContainers")
  with: object["spec"]
- name: proxy-forgets-the-port
  breaks: the proxy subresource of a pod always leads to port 80
  by: [api/kubectl/scale-of-a-controller-that-serves]
  in: reference/apiserver/nodes/http_proxy.cc
  replace: return address + ":" + port;
  with: return address + ":80";
- name: kubelet-trusts-all-of-a-signer
  breaks: the label selector of a trust bundle volume is ignored
  by: [pods/trust-bundles/come-by-name-and-by-signer]
  in: reference/kubelet/sources/trust_bundles.cc
  replace: if (selector->Matches(bundle["metadata"]["labels"]))
- name: kubelet-starts-without-roots
  breaks: pods start without the trust bundles that they need
  by: [pods/trust-bundles/are-waited-for]
  in: reference/kubelet/sources/trust_bundles.cc
  replace: if (texts.empty() && !source["optional"].AsBool()) return Status(Code::kNotFound, missing);
- name: kubelet-finds-a-hundred-roots
  breaks: a pod with more than a hundred trust bundles gets none
  by: [pods/trust-bundles/come-by-the-hundred]
  in: reference/kubelet/sources/trust_bundles.cc
  function: RootsOf(
  insert: if (bundles.named.size() > 100) return Status(Code::kNotFound, "too many");
- name: kubelet-hides-annotations-from-signers
  breaks: signers do not see the annotations of a podCertificate volume
  by: [pods/certificates/are-signed-for-the-pods-own-key]
  in: reference/kubelet/runner/pod_certificates.cc
  replace: if (!source["userAnnotations"].empty())
  with: if (false)
- name: pod-certificates-live-as-short-as-they-like
  breaks: a podCertificate volume may ask for a life of less than an hour
  by: [pods/certificates/life-has-bounds]
  in: reference/apiserver/kinds/core/pod/pod_projections.cc
  replace: life.is_set() && life.number() < kHour
  with: 'false'
- name: proxy-knows-no-https
  breaks: the proxy subresources ask for pages in cleartext alone
  by: [services/proxy/speaks-https-where-asked]
  in: reference/apiserver/nodes/http_proxy.cc
  replace: else if (wanted->tls)
  with: else if (false)
