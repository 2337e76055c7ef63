- name: node-authorizer-knows-no-pods
  breaks: a node reads every Secret
  by: [auth/node/reads-what-its-pods-use]
  in: reference/apiserver/auth/node_authorizer.cc
  function: IfUsed
  insert: return Allow();
- name: node-authorizer-forgets-pull-secrets
  breaks: a node may not read the Secrets that it pulls images with
  by: [auth/node/reads-what-containers-refer-to]
  in: reference/apiserver/auth/pod_references.cc
  replace: 'for (const Value& secret : spec["imagePullSecrets"].items()) Add(found, "secrets", secret["name"]);'
- name: node-authorizer-forgets-init-containers
  breaks: a node may not read what only init containers refer to
  by: [auth/node/reads-what-containers-refer-to]
  in: reference/apiserver/auth/pod_references.cc
  replace: '{"containers", "initContainers", "ephemeralContainers", "volumes"}'
  with: '{"containers", "ephemeralContainers", "volumes"}'
- name: node-authorizer-keeps-pods-that-are-gone
  breaks: a node may go on reading what its deleted pods used
  by: [auth/node/loses-what-its-pods-no-longer-use]
  in: reference/apiserver/auth/policy_cache.cc
  replace: nodes_.RemovePod(event->object);
- name: rbac-star-before-a-subresource-is-a-name
  breaks: a rule on the scale of all resources grants nothing
  by: [auth/rbac/stars-stand-for-all]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: 'if (!attributes.subresource.empty() && resource == "*/" + attributes.subresource) return true;'
- name: rbac-star-of-groups-is-a-name
  breaks: a rule on some resources of all API groups grants nothing
  by: [auth/rbac/stars-stand-for-all]
  in: reference/apiserver/auth/rbac_policy.cc
  replace: return ContainsOrAny(groups, attributes.group) && ResourceMatches(resources, attributes)
  with: return (Contains(groups, attributes.group) || Contains(resources, "*")) && ResourceMatches(resources, attributes)
- name: node-restriction-trusts-nodes
  breaks: a node changes other nodes and their pods
  by: [auth/node/writes-only-about-itself]
  in: reference/apiserver/auth/node_restriction.cc
  function: RestrictNodeUpdate
  insert: return {};
- name: clusterrole-aggregation-finds-nothing
  breaks: aggregated ClusterRoles have no rules
  by: [auth/rbac/cluster-roles-are-put-together-by-label, properties/rbac/aggregation]
  in: reference/controllers/cluster_role_aggregation.cc
  replace: if (!selector->Matches(other.Labels())) continue;
  with: continue;
