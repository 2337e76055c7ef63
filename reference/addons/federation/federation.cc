#include "reference/addons/federation/federation.h"

#include "reference/api/codecs/yaml.h"
#include "reference/api/views/conditions.h"
#include "reference/api/views/metadata.h"
#include "reference/client/resources.h"

namespace kp::federation {

using api::ApiResult;
using api::MetadataView;
using api::Value;

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedDefinition();

namespace {

const client::Resource kPlacements{"federation.kubeproof.dev", "v1", "placements", true};
constexpr char kFinalizer[] = "federation.kubeproof.dev/objects";
constexpr Duration kMemberTimeout = 10s;

Value WithFinalizers(const Value& placement, const std::vector<std::string>& finalizers) {
  return placement.With({"metadata", "finalizers"}, Value::Array({finalizers.begin(), finalizers.end()}));
}

}  // namespace

Result<std::unique_ptr<Federation>> Federation::Create(runtime::Env& env, const FederationOptions& options) {
  auto hub = client::KubeClient::Create(env, options.hub);
  if (!hub.ok()) return hub.status();
  auto federation = std::make_unique<Federation>(env, std::move(*hub), options.sync_period);
  for (auto [name, member] : options.members) {
    member.timeout = kMemberTimeout;
    auto client = client::KubeClient::Create(env, member);
    if (!client.ok()) return Status(client.status().code(), name + ": " + client.status().message());
    federation->members_.try_emplace(name, std::move(*client));
  }
  federation->DefineKind();
  return federation;
}

Federation::Federation(runtime::Env& env, std::unique_ptr<client::KubeClient> hub, Duration sync_period)
    : env_(env),
      hub_(std::move(hub)),
      sync_period_(sync_period),
      placements_(env, *hub_, kPlacements),
      queue_(env, {.max_backoff = 10s}, [this] { Work(); }) {
  placements_.AddHandler(
      [this](const Value& old, const Value& now) { queue_.Add(client::KeyOf(now.is_null() ? old : now)); });
}

// Again until the hub serves it.
void Federation::DefineKind() {
  const Value definition = *api::ParseYaml(EmbeddedDefinition().front().second);
  hub_->Patch(client::RefTo(client::kCustomResourceDefinitions, definition), client::PatchType::kApply, definition,
              {.field_manager = "kubeproof-federation", .force = true},
              alive_.Wrap([this](const ApiResult<Value>& answer) {
                if (answer.ok() && api::HasCondition(*answer, "Established", "True")) return placements_.Start();
                if (!answer.ok()) {
                  env_.Log(runtime::Severity::kWarning, "federation", "define Placements: " + answer.error().message());
                }
                env_.After(answer.ok() ? 100ms : 2000ms, alive_.Wrap([this] { DefineKind(); }));
              }));
}

void Federation::Work() {
  while (queue_.HasNext()) {
    const std::string key = queue_.Next();
    Reconcile(key);
    queue_.Done(key);
  }
}

void Federation::Reconcile(const std::string& key) {
  const Value placement = placements_.Get(key);
  const MetadataView metadata(placement);
  Progress& progress = progress_[key];
  if (progress.uid != metadata.Uid()) progress = {.uid = std::string(metadata.Uid())};
  if (placement.is_null()) {
    progress_.erase(key);
    return queue_.Forget(key);
  }
  std::vector<std::string> finalizers = metadata.Finalizers();
  if (!metadata.HasFinalizer(kFinalizer)) {
    finalizers.emplace_back(kFinalizer);
    if (!metadata.IsBeingDeleted()) Write(key, WithFinalizers(placement, finalizers), "");
    return;
  }
  const Value& stored = placement["status"];
  if (metadata.IsBeingDeleted() && stored["clusters"].empty()) {
    std::erase(finalizers, kFinalizer);
    return Write(key, WithFinalizers(placement, finalizers), "");
  }
  // Only those that the hub has on record.
  for (const Value& entry : stored["clusters"].items()) {
    const bool is_known = entry["state"].AsString() != "UnknownCluster" && members_.contains(entry["name"].str());
    if (is_known) VisitIfDue(key, placement, entry["name"].str());
  }
  const Value status =
      NextStatus(placement, progress.outcomes, [this](const auto& name) { return members_.contains(name); });
  if (status != stored) Write(key, placement.With("status", status), "status");
}

void Federation::VisitIfDue(const std::string& key, const Value& placement, const std::string& cluster) {
  Progress& progress = progress_.at(key);
  if (progress.visiting.contains(cluster)) return;
  const auto last = progress.outcomes.find(cluster);
  const Duration left = progress.next_visits[cluster] - env_.Now();
  if (last != progress.outcomes.end() && IsCurrent(last->second, placement, cluster) && left > Duration(0)) {
    return queue_.AddAfter(key, left);
  }
  progress.visiting.insert(cluster);
  const bool is_wanted = IsWantedOn(placement, cluster);
  const auto done = alive_.Wrap([this, key, cluster, is_wanted, uid = progress.uid,
                                 generation = MetadataView(placement).Generation()](const ApiResult<Value>& object) {
    const auto same = progress_.find(key);
    if (same == progress_.end() || same->second.uid != uid) return;
    same->second.visiting.erase(cluster);
    same->second.outcomes.insert_or_assign(cluster, Outcome{generation, is_wanted, object});
    same->second.next_visits[cluster] = env_.Now() + sync_period_;
    queue_.Add(key);
  });
  Member& member = members_.at(cluster);
  is_wanted ? member.Place(ObjectFor(placement, cluster), done) : member.Remove(ObjectFor(placement, cluster), done);
}

// With the version of the local copy: what was decided on an old one is refused, and decided again.
void Federation::Write(const std::string& key, const Value& placement, const std::string& subresource) {
  if (std::exchange(progress_.at(key).is_writing, true)) return;
  hub_->Update(client::RefTo(kPlacements, placement, subresource), placement, {},
               alive_.Wrap([this, key](const ApiResult<Value>& answer) {
                 if (const auto progress = progress_.find(key); progress != progress_.end())
                   progress->second.is_writing = false;
                 if (answer.ok()) {
                   queue_.Forget(key);
                 } else if (!answer.error().IsConflict() && !answer.error().IsNotFound()) {
                   env_.Log(runtime::Severity::kWarning, "federation", key + ": " + answer.error().message());
                 }
                 // Also after success, for outcomes that came meanwhile.
                 queue_.AddRateLimited(key);
               }));
}

}  // namespace kp::federation
