#include "chaos/experiments/install/installation.h"

#include "chaos/agent/manifest.h"
#include "chaos/agent/orders.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "fixtures/backends/awaited_call.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/install/applier.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

Value WithPodOptions(const Value& daemon_set, const AgentPodOptions& options) {
  Value pod = daemon_set["spec"]["template"];
  if (!options.pull_policy.empty()) {
    const Value container = pod["spec"]["containers"][0].With("imagePullPolicy", options.pull_policy);
    pod = pod.With({"spec", "containers"}, api::Arr({container}));
  }
  if (!options.pull_secret.empty()) {
    pod = pod.With({"spec", "imagePullSecrets"}, api::Arr({api::Obj({{"name", options.pull_secret}})}));
  }
  if (!options.architecture.empty())
    pod = pod.With({"spec", "nodeSelector", "kubernetes.io/arch"}, options.architecture);
  if (!options.binary_digest.empty()) {
    pod = pod.With({"metadata", "annotations", "chaos.kubeproof/binary"}, options.binary_digest);
  }
  return daemon_set.With({"spec", "template"}, pod);
}

// The field appArmorProfile came with Kubernetes 1.30.
Value WithAppArmorAnnotation(const Value& daemon_set) {
  const Value& pod = daemon_set["spec"]["template"];
  const Value container = pod["spec"]["containers"][0].Without({"securityContext", "appArmorProfile"});
  return daemon_set.With(
      {"spec", "template"},
      pod.With({"spec", "containers"}, api::Arr({container}))
          .With({"metadata", "annotations", "container.apparmor.security.beta.kubernetes.io/agent"}, "unconfined"));
}

Status DeleteRole(fixtures::Cluster& cluster, const std::string& ns, const std::string& name) {
  for (const char* plural : {"rolebindings", "roles"}) {
    const Status deleted = DeleteObject(cluster, {{"rbac.authorization.k8s.io", "v1", plural}, ns, name, ""});
    if (!deleted.ok()) return deleted;
  }
  return Status::Ok();
}

}  // namespace

Status ApplyAgents(fixtures::Cluster& cluster, const std::string& manifest, const AgentPodOptions& options) {
  const auto objects = api::ParseYamlDocuments(manifest);
  if (!objects.ok()) return objects.status();
  fixtures::Applier applier(cluster);
  for (const Value& object : *objects) {
    const auto ref = applier.RefTo(object);
    if (!ref.ok()) return ref.status();
    const Value wanted = ref->resource == client::kDaemonSets ? WithPodOptions(object, options) : object;
    auto applied = applier.Apply(*ref, wanted, {}).Object();
    // text of: the API server
    if (!applied.ok() && applied.error().message().contains("appArmorProfile: field not declared"))
      applied = applier.Apply(*ref, WithAppArmorAnnotation(wanted), {}).Object();
    if (!applied.ok()) return {Code::kUnavailable, applied.error().message()};
  }
  return Status::Ok();
}

Result<AgentObjects> FetchAgentObjects(fixtures::Cluster& cluster) {
  const auto nodes = FetchList(cluster, client::kNodes, "");
  if (!nodes.ok()) return nodes.status();
  const auto daemon_set = FetchObject(cluster, AgentDaemonSetRef());
  if (!daemon_set.ok() && daemon_set.status().code() != Code::kNotFound) return daemon_set.status();
  const auto pods = FetchList(cluster, client::kPods, kAgentNamespace, {.label_selector = "app=kubeproof-agent"});
  const auto leases = FetchList(cluster, client::kLeases, kAgentNamespace);
  const auto events = FetchList(cluster, {"", "v1", "events"}, kAgentNamespace, {.field_selector = "type=Warning"});
  for (const auto* list : {&pods, &leases, &events}) {
    if (!list->ok()) return list->status();
  }
  return AgentObjects{*nodes, daemon_set.ok() ? *daemon_set : Value(), *pods, *leases, *events, cluster.env().Wall()};
}

Result<std::vector<NodeAgent>> InspectAgents(fixtures::Cluster& cluster) {
  const auto objects = FetchAgentObjects(cluster);
  if (!objects.ok()) return objects.status();
  return AgentsOf(*objects);
}

Status CheckMayInstall(fixtures::Cluster& cluster, const std::vector<std::string>& namespaces) {
  std::vector<client::ObjectRef> needed = {{client::kNamespaces, "", kAgentNamespace, ""}, AgentDaemonSetRef()};
  for (const std::string& ns : namespaces) {
    const auto found = FetchObject(cluster, {client::kNamespaces, "", ns, ""});
    if (found.status().code() == Code::kNotFound) return found.status();
    needed.push_back({{"rbac.authorization.k8s.io", "v1", "roles"}, ns, kPodReaderRole, ""});
  }
  for (const client::ObjectRef& ref : needed) {
    // The API server takes a namespace to be within itself.
    const Value attributes = api::Obj({{"verb", "patch"},
                                       {"group", ref.resource.group},
                                       {"resource", ref.resource.plural},
                                       {"namespace", ref.ns.empty() ? ref.name : ref.ns},
                                       {"name", ref.name}});
    const auto review =
        CreateObject(cluster, {{"authorization.k8s.io", "v1", "selfsubjectaccessreviews", false}, "", "", ""},
                     api::Obj({{"spec", api::Obj({{"resourceAttributes", attributes}})}}));
    if (!review.ok() || (*review)["status"]["allowed"].AsBool()) continue;
    return {Code::kPermissionDenied, "the installation needs a cluster administrator: you cannot patch " +
                                         ref.resource.QualifiedName() + "/" + ref.name +
                                         (ref.ns.empty() ? "" : " in the namespace " + ref.ns)};
  }
  return Status::Ok();
}

Status RevokeLimitedRights(fixtures::Cluster& cluster, const std::vector<std::string>& namespaces) {
  const client::ObjectRef role = {{"rbac.authorization.k8s.io", "v1", "roles"}, kAgentNamespace, kExperimenterRole, ""};
  if (namespaces.empty() && FetchObject(cluster, role).status().code() == Code::kNotFound) return Status::Ok();
  if (Status deleted = DeleteRole(cluster, kAgentNamespace, kExperimenterRole); !deleted.ok()) return deleted;
  for (const std::string& ns : namespaces) {
    if (Status deleted = DeleteRole(cluster, ns, kPodReaderRole); !deleted.ok()) return deleted;
  }
  return Status::Ok();
}

Status RetryStuckAgents(fixtures::Cluster& cluster, const std::vector<NodeAgent>& agents) {
  bool lacks_pod = false;
  for (const NodeAgent& agent : agents) {
    if (agent.obstacle == NodeAgent::Obstacle::kNone) continue;
    lacks_pod = lacks_pod || agent.pod.empty();
    if (agent.pod.empty()) continue;
    const Status deleted = DeleteObject(cluster, {client::kPods, kAgentNamespace, agent.pod, ""});
    if (!deleted.ok()) return deleted;
  }
  if (!lacks_pod) return Status::Ok();
  // Any change of the DaemonSet ends its controller's back-off.
  const Value patch =
      Value().With({"metadata", "annotations", "chaos.kubeproof/retried"}, FormatRfc3339Micro(cluster.env().Wall()));
  return PatchObject(cluster, AgentDaemonSetRef(), patch);
}

std::string LastLogLineOfAgent(fixtures::Cluster& cluster, const std::string& pod) {
  const std::string path =
      client::PathOf({client::kPods, kAgentNamespace, pod, "log"}) + "?container=agent&tailLines=1";
  const auto log = fixtures::Await<api::ApiResult<transport::HttpResponse>>(
      cluster, 5s, [&](auto done) { cluster.client().Raw("GET", path, "", "*/*", "", done); });
  return log && log->ok() && (*log)->status == 200 ? std::string(Trim((*log)->body)) : "";
}

Status RemoveAgents(fixtures::Cluster& cluster, Duration timeout) {
  const auto orders = FetchList(cluster, client::kConfigMaps, kAgentNamespace, {.label_selector = kOrderLabel});
  if (!orders.ok()) return orders.status();
  if (!orders->empty()) {
    return {Code::kFailedPrecondition,
            "an experiment is using the agents: end it with `kubeproof chaos stop` or `kubeproof chaos clean`"};
  }
  // kubeproof creates none there.
  const auto claims = FetchList(cluster, client::kPersistentVolumeClaims, kAgentNamespace);
  if (claims.ok() && !claims->empty()) {
    return {Code::kFailedPrecondition,
            "deleting the namespace " + std::string(kAgentNamespace) + " would delete the PersistentVolumeClaim " +
                claims->front()["metadata"]["name"].str() + "; delete that claim first, or only the DaemonSet"};
  }
  const auto daemon_set = FetchObject(cluster, AgentDaemonSetRef());
  if (const auto limit = NamespacesOfAgents(daemon_set.ok() ? *daemon_set : Value()); !limit.empty()) {
    if (Status revoked = RevokeLimitedRights(cluster, limit); !revoked.ok()) return revoked;
  }
  const client::ObjectRef ns = {client::kNamespaces, "", kAgentNamespace, ""};
  if (Status deleted = DeleteObject(cluster, ns); !deleted.ok()) return deleted;
  return AwaitRemoval(cluster, ns, timeout);
}

}  // namespace kp::chaos
