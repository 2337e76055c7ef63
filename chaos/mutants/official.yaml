- name: proxy-knows-one-port
  breaks: the proxy subresource of a pod leads to its first port, whichever is asked for
  by: [services/proxy/reaches-each-port]
  in: reference/apiserver/nodes/http_proxy.cc
  replace: std::string port = wanted.port;
  with: std::string port;
- name: quota-ignores-devices
  breaks: a ResourceClaim is not charged for its devices
  by: [config/quota/counts-devices-by-their-class]
  in: reference/api/policy/quota_use.cc
  replace: if (resource == kDeviceClaims) AddDevices(object, use);
- name: released-claim-keeps-the-state-of-its-devices
  breaks: a claim cannot be released once its driver has reported the state of a device
  by: [scheduling/devices/an-allocated-claim-is-protected-until-its-release]
  in: reference/controllers/resource_claims.cc
  replace: if (unused) now = now.Without("devices");
- name: scheduler-waits-for-a-waived-claim
  breaks: a pod waits for a claim although its status says that it needs none
  by: [scheduling/devices/a-status-without-a-name-waives-a-claim]
  in: reference/scheduler/devices/device_claims.cc
  replace: IsWaived(pod, wanted))
  with: IsWaived(pod, wanted) && pod.IsAbsent())
- name: selector-error-excludes-only-its-node
  breaks: a pod is scheduled although the selector of its claim fails on another node
  by: [scheduling/devices/an-error-on-one-node-keeps-a-pod-from-all]
  in: reference/scheduler/cycle.cc
  replace: if (const auto problem = filters.CurrentProblem()) return Nowhere(*problem);
- name: claim-status-needs-one-right
  breaks: whoever may write the status of a ResourceClaim may allocate it and report the devices of any driver
  by: [auth/devices/each-part-of-a-claim-status-has-its-right]
  in: reference/apiserver/kinds/resource/device_claim_rights.cc
  replace: return causes;
  with: return {};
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
- name: selector-reads-no-status
  breaks: field selectors see no value in the status of an object
  by: [api/selector/fields-of-pods, api/selector/fields-of-other-kinds, api/selector/fields-of-replicasets,
       properties/api/field-selectors]
  in: reference/apiserver/rest/selection.cc
  replace: if (field.label != label) continue;
  with: if (field.label != label || label.starts_with("status.")) continue;
- name: selector-prefers-the-reporter
  breaks: the field selector source reads reportingComponent even if the event has a source
  by: [api/selector/fields-of-events]
  in: reference/apiserver/rest/selection.cc
  replace: '&& value.empty() &&'
  with: '&&'
- name: selector-knows-no-reporter
  breaks: the field selector source misses events that have only a reportingComponent
  by: [api/selector/source-of-an-event-defaults-to-its-reporter]
  in: reference/apiserver/rest/selection.cc
  replace: return object["reportingComponent"].AsString();
  with: return "";
- name: distant-times-are-cut
  breaks: a time before 1677 or after 2262 is moved to that limit
  by: [api/forms/times-of-all-years-survive-each-encoding, api/forms/times-of-all-years-are-returned-in-utc]
  in: reference/api/codecs/api_time.cc
  replace: '*time == WallTime::max() || *time == WallTime::min()'
  with: "false"
- name: apply-overlooks-duplicate-keys
  breaks: server-side apply accepts duplicate keys silently, whatever fieldValidation says
  by: [api/write/duplicate-fields-are-found-in-each-form, api/custom/duplicate-fields-are-found-where-unknown-ones-are-kept]
  in: reference/apiserver/rest/configuration.cc
  function: ApiStatus CheckConfigurationKeys(
  insert: if (!call.request.body.empty()) return {};
- name: strict-errors-ignore-the-order-of-the-request
  breaks: duplicate fields are reported before all unknown ones
  by: [api/write/strict-validation-reports-fields-in-the-order-of-the-request]
  in: reference/apiserver/rest/strict_errors.cc
  replace: unknown.size() + duplicates.size() < 2
  with: "true"
- name: json-patch-misses-empty-fields
  breaks: a JSON patch cannot refer to an empty field, such as the status of a new object
  by: [api/kind/each-takes-json-patches-of-what-it-shows]
  in: reference/apiserver/rest/object_patch.cc
  replace: api::AsTyped(kind, current)
  with: current
- name: token-lacks-the-uid-of-the-node
  breaks: the token of a pod has only the name of its node
  by: [auth/token/of-a-pod-names-its-node]
  in: reference/apiserver/endpoints/token_request.cc
  replace: with_pod.With("node", node_)
  with: with_pod.With("node", node_.Without("uid"))
- name: token-outlives-its-node
  breaks: a token that is bound to a Node stays valid after the Node is deleted
  by: [auth/token/bound-to-a-node-dies-with-it]
  in: reference/apiserver/auth/authn.cc
  replace: need("Node", "", part["node"]);
  with: "{}"
- name: kubelet-erases-extended-resources
  breaks: the kubelet removes the extended resources that others have added to its node
  by: [nodes/extended-resources/are-advertised-and-consumed, nodes/extended-resources/are-freed-by-preemption]
  in: reference/kubelet/node_status.cc
  replace: capacity.is_object()
  with: "false"
- name: kubelet-overcommits-extended-resources
  breaks: the kubelet admits a pod although an extended resource is used up
  by: [nodes/extended-resources/are-checked-by-the-kubelet]
  in: reference/kubelet/pods/admission.cc
  replace: if (!own.contains(name))
  with: if (name.empty())
- name: logs-end-every-line
  breaks: a line that a container has not ended gets a line end in its log
  by: [pods/logs/add-no-line-end]
  in: reference/kubelet/server/log_text.cc
  replace: if (ends) out += '\n';
  with: out += '\n';
# With `conform --messages any`, no behaviour may fail for this one. Text that a test supplies has no spaces.
- name: messages-are-reworded
  breaks: each error, warning, condition and event has other words, as it may in a later release
  by: [api/object/stale-update-conflicts-and-changes-nothing]
  changes:
    - in: reference/api/api_status.cc
      replace: members.push_back({Key(key), Value(text)});
      with: |-
        {
          std::string other(text);
          for (char& c : other) c = c == ' ' && key == "message" ? '_' : c;
          members.push_back({Key(key), Value(other)});
        }
    - in: reference/apiserver/rest/call.cc
      replace: headers.Add("warning", WarningHeader(shown));
      with: |-
        std::string other(shown);
        std::ranges::replace(other, ' ', '_');
        headers.Add("warning", WarningHeader(other));
    - in: reference/apiserver/rest/write_steps.cc
      function: ApiResult<Value> WithAddress(
      insert: |-
        const auto reworded = [](const auto& self, const Value& value) -> Value {
          std::vector<Value> items;
          for (const Value& item : value.items()) items.push_back(self(self, item));
          Value made = items.empty() ? value : Value::Array(std::move(items));
          for (const api::Member& member : value.members()) {
            const std::string_view key = member.key.text();
            std::string other = member.value.str();
            for (char& c : other) c = c == ' ' ? '_' : c;
            if (key == "terminated" || key == "spec" || key == "metadata") continue;
            made = made.With(key, key == "message" || key == "note" ? Value(other) : self(self, member.value));
          }
          return made;
        };
        // The namespace controller writes its conditions until it reads them back unchanged.
        if (call.user.name != "kubernetes-admin" && object["kind"] != Value("Namespace")) {
          const Value other = reworded(reworded, object);
          if (other != object) return WithAddress(call, other);
        }
- name: kubelet-reports-a-half-replaced-container
  breaks: a pod is not ready between the containers of its old and its new image
  by: [pods/image/a-new-one-leaves-the-pod-ready]
  in: reference/kubelet/runner/pod_status_writer.cc
  replace: 'if (pod_.worker.IsReplacingContainer()) return;'
- name: custom-metadata-has-no-description
  breaks: the published schema of a custom resource does not describe its metadata
  by: [api/custom/published-schemas-describe-type-and-metadata]
  in: reference/api/openapi/custom_kind_schema.cc
  replace: 'metadata.With("description", "Standard object''s metadata.")'
  with: 'metadata'
- name: mutations-may-have-any-type
  breaks: a mutation is accepted although its expression cannot yield a patch
  by: [api/policy/mutations-must-have-their-type]
  in: reference/apiserver/admission/policy_program.cc
  replace: 'type.ToString() == wanted'
  with: '!wanted.empty()'
- name: ended-pods-use-their-claims
  breaks: a claim never becomes Unused while a pod that has ended refers to it
  by: [storage/claim/says-whether-it-is-unused]
  in: reference/controllers/storage_protection.cc
  replace: '!pod.HasEnded() &&'
- name: revisions-lack-empty-fields
  breaks: a ControllerRevision lacks the empty fields of its template, so kubectl takes the two for different
  by: [apps/statefulset/returns-to-an-old-revision, apps/daemonset/returns-to-an-old-revision]
  in: reference/controllers/framework/revisions.cc
  replace: 'PatchTo(AsWrittenByGo(owner.Template()))'
  with: 'PatchTo(owner.Template())'
- name: kubelet-counts-a-restart-too-soon
  breaks: restartCount rises although the next container has not been created
  by: [pods/restart/count-rises-with-the-next-container]
  in: reference/kubelet/pods/container_status.cc
  replace: 'state.restarts - 1'
  with: 'state.restarts'
- name: kubelet-reports-no-rss
  breaks: the summary of a kubelet lacks rssBytes
  by: [pods/usage/is-in-the-kubelets-summary]
  in: reference/kubelet/server/stats.cc
  replace: '"rssBytes"'
  with: '"rss"'
- name: kubelet-takes-no-selector-for-the-empty-one
  breaks: a projection without a label selector gets all trust bundles of the signer
  by: [pods/trust-bundles/no-selector-differs-from-the-empty-one]
  in: reference/kubelet/sources/trust_bundles.cc
  replace: 'FromLabelSelector(source["labelSelector"])'
  with: 'FromLabelSelector(source.Has("labelSelector") ? source["labelSelector"] : Value::EmptyObject())'
- name: scheduler-ignores-held-pod-level-requests
  breaks: the resources of a pod as a whole are given away before a resize has released them
  by: [scheduling/fit/counts-old-pod-level-requests-until-a-resize-is-done]
  in: reference/scheduler/pod_info.cc
  replace: 'api::HeldPodLevelRequests(pod)'
  with: 'view.Requests()'
- name: statefulset-keeps-the-templates-subdomain
  breaks: the pods of a StatefulSet without serviceName have the subdomain of the template
  by: [apps/statefulset/replaces-the-hostname-and-the-subdomain]
  in: reference/controllers/statefulset/identity.cc
  replace: '.Without("subdomain")'
