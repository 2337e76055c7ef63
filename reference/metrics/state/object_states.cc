#include "reference/metrics/state/object_states.h"

#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::metrics {

using api::NodeView;
using api::PodView;
using api::Value;
using Objects = client::Informer::Objects;

namespace {

void AddNodes(Page& page, const Objects& nodes) {
  page.Gauge("kube_node_spec_unschedulable", "Whether the node is cordoned.");
  for (const auto& [name, node] : nodes) page.Add(NodeView(node).Unschedulable(), Labels({{"node", name}}));
  page.Gauge("kube_node_status_condition", "1 for the status that each condition of the node has.");
  for (const auto& [name, node] : nodes) {
    for (const Value& condition : NodeView(node).Conditions()) {
      for (const char* status : {"true", "false", "unknown"}) {
        page.Add(Lower(condition["status"].AsString()) == status,
                 Labels({{"node", name}, {"condition", condition["type"].AsString()}, {"status", status}}));
      }
    }
  }
}

std::string LabelsOfPod(const PodView& pod) {
  return Labels({{"namespace", pod.Namespace()}, {"pod", pod.Name()}, {"uid", pod.Uid()}}) + ",";
}

void AddPhases(Page& page, const Objects& pods) {
  page.Gauge("kube_pod_status_phase", "1 for the phase that the pod is in.");
  for (const auto& [key, object] : pods) {
    const PodView pod(object);
    const std::string labels = LabelsOfPod(pod);
    for (const char* phase : {"Pending", "Running", "Succeeded", "Failed", "Unknown"}) {
      page.Add(pod.Phase() == phase, labels + Labels({{"phase", phase}}));
    }
  }
}

// `prefix` is that of the metrics about the containers in this list of a pod's status.
void AddContainers(Page& page, const Objects& pods, const std::string& prefix, std::string_view list) {
  const auto for_each = [&](const auto& add) {
    for (const auto& [key, object] : pods) {
      const PodView pod(object);
      for (const Value& status : pod.PodStatus()[list].items()) {
        add(status, LabelsOfPod(pod) + Labels({{"container", status["name"].AsString()}}));
      }
    }
  };
  page.Counter(prefix + "restarts_total", "How often the container was restarted.");
  for_each([&](const Value& status, const std::string& labels) { page.Add(status["restartCount"].AsInt(), labels); });
  page.Gauge(prefix + "waiting_reason", "1 with the reason for which the container waits.");
  for_each([&](const Value& status, const std::string& labels) {
    const std::string_view reason = status["state"]["waiting"]["reason"].AsString();
    if (!reason.empty()) page.Add(1, labels + "," + Labels({{"reason", reason}}));
  });
}

void AddDeployments(Page& page, const Objects& deployments) {
  const auto add = [&](std::string_view part, std::string_view field) {
    for (const auto& [key, object] : deployments) {
      const api::MetadataView deployment(object);
      page.Add(object[part][field].AsInt(),
               Labels({{"namespace", deployment.Namespace()}, {"deployment", deployment.Name()}}));
    }
  };
  page.Gauge("kube_deployment_spec_replicas", "Pods that the Deployment asks for.");
  add("spec", "replicas");
  page.Gauge("kube_deployment_status_replicas_available", "Pods of the Deployment that are available.");
  add("status", "availableReplicas");
  page.Gauge("kube_deployment_status_replicas_updated", "Pods of the Deployment that have its newest template.");
  add("status", "updatedReplicas");
}

}  // namespace

Result<std::unique_ptr<ObjectStates>> ObjectStates::Create(runtime::Env& env, const client::KubeClientOptions& client) {
  auto made = client::KubeClient::Create(env, client);
  if (!made.ok()) return made.status();
  return std::make_unique<ObjectStates>(env, std::move(*made));
}

ObjectStates::ObjectStates(runtime::Env& env, std::unique_ptr<client::KubeClient> client)
    : client_(std::move(client)),
      nodes_(env, *client_, client::kNodes),
      pods_(env, *client_, client::kPods),
      deployments_(env, *client_, client::kDeployments) {
  for (client::Informer* informer : {&nodes_, &pods_, &deployments_}) informer->Start();
}

void ObjectStates::WriteMetrics(Page& page) const {
  AddNodes(page, nodes_.objects());
  AddPhases(page, pods_.objects());
  AddContainers(page, pods_.objects(), "kube_pod_container_status_", "containerStatuses");
  AddContainers(page, pods_.objects(), "kube_pod_init_container_status_", "initContainerStatuses");
  AddDeployments(page, deployments_.objects());
}

}  // namespace kp::metrics
