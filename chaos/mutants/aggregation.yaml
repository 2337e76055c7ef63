- name: aggregator-drops-the-query
  breaks: servers behind the API server see no selectors and limits
  by: [api/aggregation/passes-requests-on]
  in: reference/apiserver/aggregation/extension_proxy.cc
  replace: .target = call->request.target,
  with: .target = call->request.path,
- name: aggregator-names-nobody
  breaks: extension servers take every user for the API server itself
  by: [api/aggregation/names-the-user]
  in: reference/apiserver/aggregation/extension_proxy.cc
  replace: SpeakFor(call->user, request.headers);
- name: aggregator-has-no-certificate
  breaks: extension servers cannot know that it is the API server who names the user
  by: [api/aggregation/names-the-user, api/aggregation/passes-requests-on]
  in: reference/apiserver/aggregation/extension_servers.cc
  replace: tls.insecure = api.IsInsecure();
  with: tls.certificate_pem = tls.key_pem = "";
- name: aggregator-holds-streams-back
  breaks: a watch on an extension server tells of nothing until it ends
  by: [api/aggregation/passes-a-stream-on-as-it-comes]
  in: reference/apiserver/aggregation/extension_proxy.cc
  replace: if (!is_redirect_) Pass(bytes);
  with: if (!is_redirect_ && bytes.empty()) Pass(bytes);
- name: aggregator-answers-upgrades-itself
  breaks: exec and the like do not work on extension servers
  by: [api/aggregation/passes-upgrades-on]
  in: reference/apiserver/aggregation/extension_proxy.cc
  replace: if (IsUpgrade(call->request)) {
  with: if (false) {
- name: aggregator-looks-at-no-endpoints
  breaks: an APIService without a server has the wrong reason
  by: [api/aggregation/says-why-it-is-unavailable]
  in: reference/apiserver/aggregation/availability.cc
  before: const std::string name = (*port)["name"].str();
  insert: return std::nullopt;
- name: aggregator-asks-once
  breaks: an extension server that comes back is never found again
  by: [api/aggregation/an-unavailable-one-harms-itself-alone]
  in: reference/apiserver/aggregation/extension_apis.cc
  replace: 'check.timer.Start(is_asked_soon ? check.retry : kAgain, [this, name] { Wake(name); });'
- name: aggregator-verifies-nobody
  breaks: whoever answers at a Service's address receives the requests of all users
  by: [api/aggregation/verifies-the-server-behind]
  in: reference/apiserver/aggregation/extension_servers.cc
  replace: tls.insecure = api.IsInsecure();
  with: tls.insecure = true;
- name: discovery-leaves-extensions-out
  breaks: kubectl does not know the resources of extension servers
  by: [api/aggregation/is-in-all-documents]
  in: reference/apiserver/aggregation/directory.cc
  replace: entries[api.serves] = DiscoveryOf(api);
  with: continue;
- name: openapi-leaves-extensions-out
  breaks: kubectl explain does not know the resources of extension servers
  by: [api/aggregation/is-in-all-documents]
  in: reference/apiserver/aggregation/merged_openapi.cc
  replace: paths.push_back({path.key, Renamed(path.value, names)});
  with: continue;
- name: groups-are-in-reverse-order
  breaks: clients prefer the least important of two groups with the same resource
  by: [api/aggregation/priorities-give-the-order]
  in: reference/apiserver/aggregation/api_order.cc
  replace: 'return place != other ? place > other : group < b.serves.group;'
  with: 'return place != other ? place < other : group < b.serves.group;'
- name: own-apis-do-not-return
  breaks: a custom kind whose APIService was deleted is in no list any more
  by: [api/aggregation/lists-what-the-server-has-itself]
  in: reference/apiserver/aggregation/own_apis.cc
  replace: if (!is_right) Settle(name, wanted, [] {});
  with: if (!is_right && wanted.is_null()) Settle(name, wanted, [] {});
- name: own-metrics-come-first
  breaks: a metrics-server that a user installs is never asked
  by: [api/aggregation/a-metrics-server-takes-the-place-of-the-own-one]
  in: reference/apiserver/aggregation/aggregator.cc
  replace: if (name.empty()) return false;
  with: if (name.empty() || name == "v1beta1.metrics.k8s.io") return false;
- name: namespaces-leave-aggregated-objects
  breaks: a deleted namespace leaves its objects of aggregated APIs
  by: [namespaces/delete/takes-objects-of-aggregated-apis]
  in: reference/controllers/namespace.cc
  function: DeleteAggregated
  insert: return;
- name: aggregated-owners-are-unknown
  breaks: an object stays when its owner in an aggregated API is deleted
  by: [gc/owner/may-be-in-an-aggregated-api]
  in: reference/controllers/garbage_collector.cc
  replace: if (!resource) resource = AggregatedResourceOf(view, object, reference, plan);
- name: aggregated-objects-are-not-collected
  breaks: an object of an aggregated API stays when its owner is deleted
  by: [gc/delete/takes-dependents-in-aggregated-apis]
  in: reference/controllers/framework/aggregated_discovery.cc
  replace: found_(each.resource);
- name: gc-waits-for-unavailable-apis
  breaks: one unavailable API blocks all deletions in the foreground
  by: [gc/delete/goes-on-without-an-aggregated-api]
  in: reference/controllers/garbage_collector.cc
  replace: if (IsUnavailable(ApiServiceOf(view, other))) continue;
- name: gc-waits-for-removed-apis
  breaks: an owner waits for dependents in an API that was removed
  by: [gc/delete/goes-on-without-an-aggregated-api]
  in: reference/controllers/garbage_collector.cc
  replace: '|| IsWithdrawn(view, resource)'
