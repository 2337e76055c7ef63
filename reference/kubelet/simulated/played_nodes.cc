#include "reference/kubelet/simulated/played_nodes.h"

#include <utility>

#include "reference/client/resources.h"

namespace kp::kubelet {

using api::Value;

namespace {

// Longer than a start takes without rules, on a busy machine, too.
constexpr Duration kStartReportDelay = 100ms;

bool IsLeftToUs(const Value& node) {
  return node["metadata"]["annotations"][PlayedNodes::kAnnotation].AsString() == PlayedNodes::kPlayed;
}

}  // namespace

Result<std::unique_ptr<PlayedNodes>> PlayedNodes::Create(runtime::Env& env, PlayedNodesOptions options) {
  auto client = client::KubeClient::Create(env, options.client);
  if (!client.ok()) return client.status();
  std::unique_ptr<PlayedNodes> played(new PlayedNodes(env, std::move(options), std::move(*client)));
  for (int number = 1; number <= played->options_.count; ++number) {
    NodeOptions node;
    node.name = played->options_.prefix + std::to_string(number);
    if (Status playing = played->Play(node); !playing.ok()) return playing;
  }
  return played;
}

PlayedNodes::PlayedNodes(runtime::Env& env, PlayedNodesOptions options, std::unique_ptr<client::KubeClient> client)
    : env_(env),
      options_(std::move(options)),
      client_(std::move(client)),
      random_(env.random().Fork("played-nodes")),
      pods_(env, *client_, client::kPods, "spec.nodeName"),
      all_nodes_(env, *client_, client::kNodes, "metadata.name"),
      services_(env, *client_, client::kServices, ""),
      volumes_(env, *client_, client::kPersistentVolumes, "") {
  all_nodes_.OnChange([this](const Value& old, const Value& now) { OnNode(old, now); });
}

// Each its own, in a range that no other part of a cluster has.
std::string PlayedNodes::AddressOf(int number) {
  return "10.243." + std::to_string(number >> 8) + "." + std::to_string(number & 255);
}

Status PlayedNodes::Play(NodeOptions node) {
  node.release = options_.release;
  KubeletOptions options;
  options.node = node;
  options.node.ip = AddressOf(++last_number_);
  options.server = options_.server;
  options.only_warnings = true;  // else three of four requests would be these
  options.start_report_delay = kStartReportDelay;
  options.resolver = options_.resolver;
  auto browser = options_.browser ? options_.browser(node.name, options.node.ip) : SimRuntime::Browser();
  auto runtime = std::make_unique<SimRuntime>(env_, options.node.ip, std::move(browser));
  if (!options_.rules.empty()) {
    options.adapt = [this](const Value& pod) { return options_.rules.Adapted(pod); };
    runtime->Follow([this](const std::string& ns, const std::string& name) {
      return options_.rules.PlanFor(pods_.all().Get(client::MakeKey(ns, name)), random_);
    });
  }
  auto client = ShareWatches(env_, *client_, {&pods_, &all_nodes_, &services_, &volumes_});
  auto kubelet = Kubelet::Create(env_, options, std::move(client), std::move(runtime));
  if (!kubelet.ok()) return kubelet.status();
  nodes_[node.name] = std::move(*kubelet);
  return Status::Ok();
}

void PlayedNodes::OnNode(const Value& old, const Value& now) {
  const std::string name = (now.is_null() ? old : now)["metadata"]["name"].str();
  const bool goes = now.is_null() && IsLeftToUs(old);
  const bool comes = IsLeftToUs(now) && (old.is_null() || !nodes_.contains(name));
  if (!goes && !comes) return;
  // Its own watch is on the call stack.
  env_.Post(alive_.Wrap([this, name, goes] {
    if (goes) nodes_.erase(name);
    // As it is by now: one may be deleted and made again at once.
    const Value known = all_nodes_.all().Get(name);
    if (!IsLeftToUs(known) || nodes_.contains(name)) return;
    NodeOptions node;
    node.name = name;
    // What its maker has promised.
    for (const auto& [resource, amount] : known["status"]["capacity"].members()) {
      node.resources[std::string(resource.text())] = amount.str();
    }
    const Status playing = Play(node);
    if (!playing.ok()) env_.Log(runtime::Severity::kWarning, "nodes", name + ": " + playing.message());
  }));
}

}  // namespace kp::kubelet
