#include "reference/addons/firewall/firewall.h"

#include <utility>

#include "reference/client/resources.h"

namespace kp::firewall {

using api::Value;

namespace {

constexpr Duration kRetry = 1s;
constexpr Duration kPatience = 5s;  // of a new pod, while the API server does not answer

}  // namespace

Result<std::unique_ptr<Firewall>> Firewall::Create(runtime::Env& env, const client::KubeClientOptions& client,
                                                   std::string node, std::unique_ptr<Filter> filter) {
  auto made = client::KubeClient::Create(env, client);
  if (!made.ok()) return made.status();
  return std::unique_ptr<Firewall>(new Firewall(env, std::move(*made), std::move(node), std::move(filter)));
}

Firewall::Firewall(runtime::Env& env, std::unique_ptr<client::KubeClient> client, std::string node,
                   std::unique_ptr<Filter> filter)
    : env_(env),
      client_(std::move(client)),
      node_(std::move(node)),
      filter_(std::move(filter)),
      policies_(env, *client_, client::kNetworkPolicies),
      namespaces_(env, *client_, client::kNamespaces),
      pods_(env, *client_, client::kPods),
      retry_(env) {
  const auto follow = [this](client::Informer& informer, bool (PolicyBook::*set)(const std::string&, const Value&)) {
    informer.AddHandler([this, set](const Value& old, const Value& now) {
      if ((book_.*set)(client::KeyOf(now.is_null() ? old : now), now)) Wake();
    });
    informer.OnProgress([this] {
      if (!follows_) Wake();
    });
  };
  follow(policies_, &PolicyBook::SetPolicy);
  follow(namespaces_, &PolicyBook::SetNamespace);
  pods_.AddHandler([this](const Value& old, const Value& now) {
    if (now.is_null()) addresses_.erase(old["metadata"]["uid"].str());
    if (book_.SetPod(client::KeyOf(now.is_null() ? old : now), WithAddress(now))) Wake();
  });
  pods_.OnProgress([this] {
    if (!follows_) Wake();
  });
  policies_.Start();
}

Value Firewall::WithAddress(const Value& pod) {
  const auto known = addresses_.find(pod["metadata"]["uid"].str());
  if (known == addresses_.end()) return pod;
  const Value& status = known->second;
  if (pod["status"]["podIP"].is_null()) {
    return pod.With({"status", "podIP"}, status["podIP"]).With({"status", "podIPs"}, status["podIPs"]);
  }
  addresses_.erase(known);
  return pod;
}

void Firewall::Admit(const Value& pod, runtime::Task then) {
  addresses_[pod["metadata"]["uid"].str()] = pod["status"];
  book_.SetPod(client::KeyOf(pod), pod);
  if (follows_) {
    Work();
    return env_.Post(std::move(then));
  }
  const int number = ++last_waiting_;
  waiting_.emplace(number, std::move(then));
  env_.After(kPatience, alive_.Wrap([this, number] {
    if (auto waiting = waiting_.extract(number)) waiting.mapped()();
  }));
}

// Once for all that comes in one turn.
void Firewall::Wake() {
  if (posted_ || retry_.pending()) return;
  posted_ = true;
  env_.Post(alive_.Wrap([this] {
    posted_ = false;
    Work();
  }));
}

void Firewall::Work() {
  if (!policies_.synced()) return;
  if (!book_.empty() && !std::exchange(looks_at_pods_, true)) {
    follows_ = false;
    namespaces_.Start();
    pods_.Start();
  }
  if (looks_at_pods_ && !(namespaces_.synced() && pods_.synced())) return;
  follows_ = true;
  const Status followed = filter_->Follow(book_.RulesOf(node_));
  for (auto& [number, then] : std::exchange(waiting_, {})) env_.Post(std::move(then));
  if (followed.ok()) return;
  env_.Log(runtime::Severity::kError, "firewall", followed.message());
  retry_.Start(kRetry, [this] { Wake(); });
}

}  // namespace kp::firewall
