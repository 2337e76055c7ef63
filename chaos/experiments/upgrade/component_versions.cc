#include "chaos/experiments/upgrade/component_versions.h"

#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/views/node.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

constexpr Duration kBetweenVersions = 250ms;
constexpr Duration kVersionPatience = 3s;
// An API server that was away for a minute is not to be missed for ten seconds more.
constexpr Duration kMostBackoff = 1s;

// "v1.36.2" of "registry.example/kube-scheduler:v1.36.2@sha256:...".
std::string TagOf(std::string_view image) {
  image = image.substr(0, image.find('@'));
  return std::string(image.substr(image.rfind(':') + 1));
}

}  // namespace

ComponentVersions::ComponentVersions(fixtures::Cluster& cluster, std::function<void(const std::string&)> on_change)
    : cluster_(cluster),
      on_change_(std::move(on_change)),
      nodes_(cluster.env(), cluster.client(), client::kNodes, {.max_backoff = kMostBackoff}),
      pods_(cluster.env(), cluster.client(), client::kPods,
            {.ns = "kube-system",
             .label_selector = "component in (kube-controller-manager,kube-scheduler)",
             .max_backoff = kMostBackoff}),
      next_(cluster.env()) {
  nodes_.AddHandler([this](const Value& old, const Value& node) { OnNode(old, node); });
  pods_.AddHandler([this](const Value& old, const Value& pod) {
    pod.is_null() ? void(all_.erase(old["metadata"]["name"].str())) : OnPod(pod);
  });
  nodes_.Start();
  pods_.Start();
  AskVersion();
}

void ComponentVersions::AskVersion() {
  const Time now = cluster_.env().Now();
  // A machine that is replaced leaves questions without an answer.
  next_.Start(kVersionPatience, [this, now] {
    asked_ = now;
    alive_.Reset();
    AskVersion();
  });
  cluster_.client().Raw("GET", "/version", "", "application/json", "", alive_.Wrap([this, now](const auto& answer) {
    asked_ = now;
    next_.Start(kBetweenVersions, [this] { AskVersion(); });
    if (!answer.ok() || answer->status != 200) return;
    const auto info = api::ParseJson(answer->body);
    if (info.ok()) Set(kApiserver, {ComponentKind::kApiserver, (*info)["gitVersion"].str()});
  }));
}

void ComponentVersions::OnNode(const Value& old, const Value& node) {
  const std::string name = (node.is_null() ? old : node)["metadata"]["name"].str();
  if (node.is_null()) {
    all_.erase("kubelet-" + name);
    return Report(name + " is removed");
  }
  const bool is_cordoned = node["spec"]["unschedulable"].AsBool();
  Set("kubelet-" + name, {ComponentKind::kKubelet, node["status"]["nodeInfo"]["kubeletVersion"].str(),
                          api::NodeView(node).IsReady(), is_cordoned});
  if (old.is_null()) return Report(name + " joins");
  if (old["spec"]["unschedulable"].AsBool() == is_cordoned) return;
  Report(name + (is_cordoned ? " is cordoned" : " is uncordoned"));
}

void ComponentVersions::OnPod(const Value& pod) {
  const bool schedules = pod["metadata"]["labels"]["component"].AsString() == "kube-scheduler";
  Set(pod["metadata"]["name"].str(), {schedules ? ComponentKind::kScheduler : ComponentKind::kControllerManager,
                                      TagOf(pod["spec"]["containers"][0]["image"].AsString())});
}

void ComponentVersions::Set(const std::string& name, const Component& component) {
  if (!ReleaseIn(component.version)) return;
  all_[name] = component;
  const std::string before = std::exchange(last_seen_[name], component.version);
  if (!before.empty() && before != component.version) Report(name + " from " + before + " to " + component.version);
}

void ComponentVersions::Report(const std::string& change) const {
  if (has_begun_) on_change_(change);
}

}  // namespace kp::chaos
