#include "chaos/experiments/runner/own_objects.h"

#include "chaos/experiments/runner/cluster/awaited_call.h"
#include "chaos/operators/world.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

std::vector<Value> PodsOfObjects(const Experiment& experiment, fixtures::Cluster& cluster) {
  std::vector<Value> pods;
  for (const Value& object : experiment.objects) {
    const bool is_pod = object["kind"].AsString() == "Pod";
    const Value& pattern = is_pod ? object : object["spec"]["template"];
    if (pattern.is_null()) continue;
    const auto all =
        AwaitList(cluster, {client::kPods, std::string(object["metadata"]["namespace"].AsString("default")), "", ""},
                  {.label_selector = api::Selector::FromLabels(pattern["metadata"]["labels"]).ToString()});
    if (!all.ok()) continue;
    const std::string owner = object["metadata"]["name"].str();
    for (const Value& pod : all->items()) {
      const std::string_view name = pod["metadata"]["name"].AsString();
      if (is_pod ? name == owner : name.starts_with(owner + "-")) pods.push_back(pod);
    }
  }
  return pods;
}

}  // namespace

std::string WhyPodsWait(const Experiment& experiment, fixtures::Cluster& cluster) {
  for (const Value& pod : PodsOfObjects(experiment, cluster)) {
    for (const char* list : {"initContainerStatuses", "containerStatuses", "conditions"}) {
      for (const Value& status : pod["status"][list].items()) {
        const Value& cause = status["type"].AsString() == "PodScheduled" ? status : status["state"]["waiting"];
        if (cause["message"].empty()) continue;
        return "; pod " + pod["metadata"]["name"].str() + ": " + cause["reason"].str() + ": " + cause["message"].str();
      }
    }
  }
  return "";
}

std::vector<std::string> AwaitDeletion(const Experiment& experiment, fixtures::Cluster& cluster, Duration timeout) {
  const Time deadline = cluster.env().Now() + timeout;
  World world(cluster);
  // The kind of a custom resource is no longer served once its CRD is gone, and the CRD outlasts it.
  std::set<std::string> defined = {"Pod"};
  for (const Value& object : experiment.objects) defined.insert(object["spec"]["names"]["kind"].str());
  while (true) {
    std::vector<std::string> left;
    for (const Value& pod : PodsOfObjects(experiment, cluster)) left.push_back("Pod " + pod["metadata"]["name"].str());
    for (const Value& object : experiment.objects) {
      if (defined.contains(object["kind"].str()) || world.Get(object).is_null()) continue;
      left.push_back(object["kind"].str() + " " + object["metadata"]["name"].str());
    }
    if (left.empty() || cluster.env().Now() >= deadline) return left;
    cluster.Pump([] { return false; }, 200ms);
  }
}

}  // namespace kp::chaos
