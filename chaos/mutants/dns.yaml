- name: dns-names-unready-pods
  breaks: a headless Service stands for unready pods too
  by: [services/dns/headless-is-its-ready-pods]
  in: reference/addons/dns/service_records.cc
  replace: if (!endpoint.Ready()) continue;
- name: dns-keeps-old-endpoints
  breaks: the name of a headless Service stands for the pods that it had at first
  by: [services/dns/headless-is-its-ready-pods]
  in: reference/addons/dns/cluster_names.cc
  replace: Refresh(after);
  with: if (before != after) Refresh(after);
- name: dns-knows-every-name
  breaks: a name that nobody has is said to be there without records
  by:
    - services/dns/tells-missing-names-from-missing-records
    - services/dns/resolves-a-service
    - services/dns/pods-have-names
  in: reference/addons/dns/zone.cc
  replace: answer.rcode = Rcode::kNameError;
- name: dns-names-no-ports
  breaks: ports have no SRV records
  by: [services/dns/names-ports]
  in: reference/addons/dns/service_records.cc
  replace: if (name.empty()) return;
  with: return;
- name: dns-knows-no-addresses
  breaks: the address of a Service does not lead to its name
  by: [services/dns/names-addresses]
  in: reference/addons/dns/service_records.cc
  replace: records.push_back({ReverseName(address), Type::kPtr, kTtl, name.wire()});
- name: dns-ignores-host-names
  breaks: pods of a headless Service are known by their address alone
  by: [services/dns/headless-pods-have-names]
  in: reference/addons/dns/service_records.cc
  replace: if (!endpoint.Hostname().empty()) return Lower(endpoint.Hostname());
- name: dns-drops-external-names
  breaks: a Service of type ExternalName has no name
  by: [services/dns/external-name-is-an-alias, services/traffic/follows-the-type-of-its-service]
  in: reference/addons/dns/service_records.cc
  replace: if (target.ok()) records.push_back({name, Type::kCname, kTtl, target->wire()});
- name: dns-names-no-pods
  breaks: the names that spell pod addresses are missing
  by: [services/dns/pods-have-names]
  in: reference/addons/dns/zone.cc
  function: FindPod
  insert: return false;
- name: dns-tells-no-version
  breaks: the version of the schema is empty
  by: [services/dns/tells-its-version]
  in: reference/addons/dns/zone.cc
  replace: TextData(kSchemaVersion)
  with: TextData("")
