// The way of a pod through this file: Work takes it out of the queue, Decide looks for a node, and Assign gives it to
// the pod. A pod that fits nowhere goes back into the queue until the cluster changes.
#include "reference/scheduler/scheduler.h"

#include <algorithm>
#include <utility>

#include "reference/api/views/pod.h"
#include "reference/base/kubernetes_version.h"
#include "reference/client/resources.h"
#include "reference/scheduler/pod_claims.h"

namespace kp::scheduler {

using api::Obj;
using api::PodView;
using api::Value;

namespace {

// In one turn of the event loop, so that responses and events get their share of the thread.
constexpr int kDecisionsPerTurn = 100;
// The scheduler decides faster than an API server stores. More bindings would only fill its queues, to be rejected
// with 429 there, and delay the renewal of our lease.
constexpr int kMostUnansweredBindings = 256;

constexpr std::string_view kExtender = "Extender";

// A pod is not attempted, and so reports no failure, until its ResourceClaims exist.
// Source: kubernetes pkg/scheduler/framework/plugins/dynamicresources, PreEnqueue.
bool AwaitsClaim(const PodInfo& pod, const Profile& profile) {
  return pod.devices != nullptr && pod.devices->lacks_claim &&
         std::ranges::any_of(profile.filters, [](const auto& filter) { return filter->name() == "DynamicResources"; });
}

}  // namespace

Result<std::unique_ptr<Scheduler>> Scheduler::Create(runtime::Env& env, const SchedulerOptions& options) {
  client::KubeClientOptions named = options.client;
  named.user_agent = std::string("kube-scheduler/") + kKubernetesVersion;
  auto client = client::KubeClient::Create(env, named);
  if (!client.ok()) return client.status();
  return Create(env, options, std::move(*client));
}

Result<std::unique_ptr<Scheduler>> Scheduler::Create(runtime::Env& env, const SchedulerOptions& options,
                                                     std::unique_ptr<client::KubeClient> client) {
  Extenders extenders;
  for (const ExtenderOptions& one : options.extenders) {
    auto extender = Extender::Create(env, one);
    if (!extender.ok()) return extender.status();
    extenders.push_back(std::move(*extender));
  }
  return std::unique_ptr<Scheduler>(new Scheduler(env, options, std::move(client), std::move(extenders)));
}

Scheduler::Scheduler(runtime::Env& env, const SchedulerOptions& options, std::unique_ptr<client::KubeClient> client,
                     Extenders extenders)
    : env_(env),
      options_(options),
      client_(std::move(client)),
      queue_(options.queue),
      cycle_(env.random().Fork("scheduler/ties")),
      preemptor_(env, *client_, cluster_, [this](const std::string& key) { Retry(key); }),
      extenders_(std::move(extenders)),
      wake_(env) {
  if (options_.profiles.empty()) {
    options_.profiles.push_back(DefaultProfile());
    options_.profiles.front().scheduler_name = options_.scheduler_name;
  }
  // An identity has the form HOST_UUID.
  const std::string host = options_.identity.substr(0, options_.identity.find('_'));
  for (const Profile& profile : options_.profiles) {
    const std::string& name = profile.scheduler_name;
    desks_[name].reset(new Desk{profile, {env_, *client_, name, host, client::EventFlow::kWhole}});
  }
  if (!options_.leader_elect) {
    Lead();
    return;
  }
  client::LeaderElectionOptions& election = options_.lease;
  const std::string& first = options_.profiles.front().scheduler_name;
  if (election.name.empty()) election.name = first == "default-scheduler" ? "kube-scheduler" : first;
  election.identity = options_.identity;
  elector_ = std::make_unique<client::LeaderElector>(
      env_, *client_, election, [this] { Lead(); }, [this] { env_.Fail("scheduler", "leader election lost"); });
  elector_->Start();
}

Scheduler::~Scheduler() = default;

Scheduler::Desk& Scheduler::DeskOf(const PodInfo& pod) {
  return *desks_.find(PodView(pod.pod).SchedulerName())->second;
}

void Scheduler::Wake() {
  if (posted_) return;
  posted_ = true;
  env_.Post(alive_.Wrap([this] {
    posted_ = false;
    Work();
  }));
}

void Scheduler::Work() {
  // While some pods are still unknown, nodes look emptier than they are.
  if (!watches_->synced() || !devices_->synced()) return;
  for (int i = 0; i < kDecisionsPerTurn && !asking_; ++i) {
    if (unanswered_bindings_ >= kMostUnansweredBindings) return;  // the next response wakes us
    ApplyChanges();
    const Pod pod = queue_.Pop(env_.Now());
    if (pod == nullptr) break;
    Decide(WithDevices(pod));
  }
  if (asking_) return;
  if (queue_.active() > 0) return Wake();
  auto next = queue_.NextWake();
  if (next) wake_.Start(std::max(*next - env_.Now(), Duration(0)), [this] { Wake(); });
}

Scheduler::Pod Scheduler::WithDevices(const Pod& pod) const {
  auto devices = devices_->Of(watches_->pods.Get(pod->key));
  if (devices == nullptr) return pod;
  auto with = std::make_shared<PodInfo>(*pod);
  with->devices = std::move(devices);
  return with;
}

// Filters rule out the nodes where the pod cannot run; of the others the one with the highest score is taken. Each
// filter and score is a plugin: see profile.cc.
void Scheduler::Decide(const Pod& pod) {
  pod->attempted_at = env_.Now();
  if (awaiting_volumes_.erase(pod->key) > 0) cluster_.RemovePod(pod->key);
  const Profile& profile = DeskOf(*pod).profile;
  if (AwaitsClaim(*pod, profile)) return queue_.AddUnschedulable(pod, {}, false, env_.Now());
  if (pod->devices != nullptr) devices_->ReleaseFailed(pod->pod, *pod->devices);
  Feasible feasible = cycle_.Filter(*pod, cluster_, profile);
  if (feasible.nodes.empty()) return FindRoom(pod, Cycle::Failure(std::move(feasible), cluster_));
  const bool asks = std::ranges::any_of(extenders_, [&](const auto& extender) {
    const ExtenderOptions& options = extender->options();
    return (!options.filter_verb.empty() || !options.prioritize_verb.empty()) && extender->IsInterested(*pod);
  });
  if (!asks) return Assign(pod, cycle_.Choose(*pod, cluster_, profile, feasible.nodes));
  asking_ = true;
  Asked asked{pod, std::move(feasible.counts), {}, std::move(feasible.refused_by), feasible.nominated};
  for (const NodeInfo* node : feasible.resolvable) asked.resolvable.push_back(node->name);
  std::vector<Value> nodes;
  for (const NodeInfo* node : feasible.nodes) nodes.push_back(node->node);
  AskAboutNodes(env_, extenders_, pod, nodes, alive_.Wrap([this, asked](const Advice& advice) {
    asking_ = false;
    OnAdvice(asked, advice);
    Wake();
  }));
}

void Scheduler::OnAdvice(const Asked& asked, const Advice& advice) {
  const Pod& pod = asked.pod;
  // It may have changed, or be gone. Then it is in the queue again, or nowhere.
  const Value& current = watches_->pods.Get(pod->key);
  if (queue_.Has(pod->key) || current.is_null() || !IsOurs(current)) return;
  if (!advice.failure.ok()) return OnError(pod, advice.failure.message());
  const Profile& profile = DeskOf(*pod).profile;
  Nodes nodes;
  for (const std::string& name : advice.nodes) {
    if (const NodeInfo* node = cluster_.Find(name)) nodes.push_back(node);
  }
  if (!nodes.empty()) {
    const std::string chosen = cycle_.Choose(*pod, cluster_, profile, nodes, advice.scores);
    // Others may have taken the room in the meantime.
    return Cycle::Fits(*pod, cluster_, *cluster_.Find(chosen), profile) ? Assign(pod, chosen)
                                                                        : queue_.Add(pod, env_.Now());
  }
  if (asked.nominated) {
    cluster_.Nominate(pod, "");
    return queue_.Add(pod, env_.Now());
  }
  Feasible feasible{{}, asked.counts, "", {}, asked.refused_by, false};
  feasible.refused_by.insert(kExtender);
  std::vector<std::string> resolvable = asked.resolvable;
  for (const auto& [node, refusal] : advice.refused) {
    ++feasible.counts[refusal.first];
    if (refusal.second) resolvable.push_back(node);
  }
  for (const std::string& name : resolvable) {
    if (NodeInfo* node = cluster_.Find(name)) feasible.resolvable.push_back(node);
  }
  FindRoom(pod, Cycle::Failure(std::move(feasible), cluster_));
}

void Scheduler::FindRoom(const Pod& pod, Decision decision) {
  std::vector<Room> rooms = preemptor_.FindRooms(*pod, DeskOf(*pod).profile, decision);
  const bool asks = !rooms.empty() && std::ranges::any_of(extenders_, [&](const auto& extender) {
    return !extender->options().preempt_verb.empty() && extender->IsInterested(*pod);
  });
  if (!asks) return GiveUp(pod, std::move(decision), std::move(rooms));
  asking_ = true;
  AskAboutRooms(env_, extenders_, pod, std::move(rooms), cluster_,
                alive_.Wrap([this, pod, decision](const Result<std::vector<Room>>& left) mutable {
                  asking_ = false;
                  std::vector<Room> remaining = left.ok() ? *left : std::vector<Room>();
                  std::erase_if(remaining, [&](const Room& room) { return cluster_.Find(room.node) == nullptr; });
                  if (remaining.empty())
                    decision.message += left.ok() ? "no candidate node for preemption" : left.status().message();
                  if (!queue_.Has(pod->key) && IsOurs(watches_->pods.Get(pod->key))) {
                    GiveUp(pod, std::move(decision), std::move(remaining));
                  }
                  Wake();
                }));
}

// The pod waits; perhaps for others to leave one of the `rooms`.
void Scheduler::GiveUp(const Pod& pod, Decision decision, std::vector<Room> rooms) {
  Desk& desk = DeskOf(*pod);
  if (!rooms.empty()) preemptor_.Preempt(*pod, desk.profile, desk.recorder, CheapestOf(rooms), decision);
  CountAttempt(*pod, AttemptResult::kUnschedulable);
  Report(*pod, "Unschedulable", decision.message, decision.nomination);
  Refusers refusers;
  bool minds_arrivals = false;
  if (!decision.refused_by.contains(kExtender)) {
    for (const auto& filter : desk.profile.filters) {
      if (!decision.refused_by.contains(filter->name())) continue;
      refusers.push_back(filter.get());
      minds_arrivals |= filter->MindsArrivals();
    }
  }
  queue_.AddUnschedulable(pod, std::move(refusers), minds_arrivals, env_.Now());
}

void Scheduler::Assign(const Pod& pod, const std::string& node) {
  cluster_.Nominate(pod, "");
  const std::vector<std::string> claims = ClaimsAwaitingNode(*pod, cluster_.copies());
  claims.empty() ? Bind(pod, node) : AskForVolumes(pod, node, claims);
}

// Some volumes are made, or chosen, where the pod is going to run. This names the node on their claims; the pod is
// decided on again when they are bound.
void Scheduler::AskForVolumes(const Pod& pod, const std::string& node, const std::vector<std::string>& claims) {
  cluster_.AddPod(pod, node);
  awaiting_volumes_[pod->key] = pod;
  for (const std::string& name : claims) {
    const client::ObjectRef claim{client::kPersistentVolumeClaims, pod->ns, name, ""};
    const api::MetadataView known(watches_->claims.Get(client::MakeKey(pod->ns, name)));
    if (known.Annotation(kSelectedNode) == node) continue;
    const Value selected = Obj({{"annotations", Obj({{kSelectedNode, node}})}});
    client_->Patch(claim, client::PatchType::kMerge, Obj({{"metadata", selected}}), {},
                   alive_.Wrap([this, key = pod->key](const api::ApiResult<Value>& result) {
                     if (!result.ok()) Retry(key);
                   }));
  }
  // Others learn where the pod is going to run. Source: upstream's feature NominatedNodeNameForExpectation.
  if (PodView(watches_->pods.Get(pod->key)).NominatedNodeName() != node) {
    PatchStatus(*pod, Obj({{"nominatedNodeName", node}}));
  }
  env_.After(options_.volume_timeout, alive_.Wrap([this, pod] {
    const auto awaiting = awaiting_volumes_.find(pod->key);
    if (awaiting == awaiting_volumes_.end() || awaiting->second != pod) return;
    cluster_.RemovePod(pod->key);
    awaiting_volumes_.erase(awaiting);
    OnError(pod, "running PreBind plugin \"VolumeBinding\": binding volumes: context deadline exceeded");
  }));
}

}  // namespace kp::scheduler
