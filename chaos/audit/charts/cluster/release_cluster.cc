#include "chaos/audit/charts/cluster/release_cluster.h"

#include <algorithm>

#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/start_cluster.h"
#include "fixtures/injection/network/network_namespace.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using client::VersionOf;

constexpr Duration kStartTime = 5min;
constexpr Duration kRequestTime = 1min;

// The programs behind webhooks do not run, so they could not answer.
const std::vector<std::string> kWebhookPlugins = {"MutatingAdmissionWebhook", "ValidatingAdmissionWebhook"};

// The kubelet reports each new attempt to start a container.
Value Essence(const Value& object) {
  Value essence = object.Without({"metadata", "resourceVersion"});
  for (const char* list : {"containerStatuses", "initContainerStatuses"}) essence = essence.Without({"status", list});
  return essence;
}

}  // namespace

ReleaseCluster::~ReleaseCluster() = default;

Result<std::unique_ptr<ReleaseCluster>> ReleaseCluster::Start(const ControlPlaneOptions& options,
                                                              const Neighbours& neighbours) {
  std::unique_ptr<ReleaseCluster> started(new ReleaseCluster(neighbours));
  if (Status ready = started->StartControlPlane(options); !ready.ok())
    return Status(Code::kUnavailable, "cannot start the cluster: " + ready.message());
  const auto note_failure = [self = started.get()](const api::ApiStatus& error) { self->NoteFailure(error); };
  started->applier_.emplace(*started->cluster_,
                            fixtures::ApplierOptions{.request_timeout = kRequestTime, .on_unreachable = note_failure});
  using Kinds = std::map<std::string, client::Resource>;
  for (const auto& [kind, resource] : Kinds{{"Pod", client::kPods},
                                            {"Deployment", client::kDeployments},
                                            {"ReplicaSet", client::kReplicaSets},
                                            {"ReplicationController", client::kReplicationControllers},
                                            {"StatefulSet", client::kStatefulSets},
                                            {"DaemonSet", client::kDaemonSets},
                                            {"Job", client::kJobs},
                                            {"PersistentVolumeClaim", client::kPersistentVolumeClaims},
                                            {"VolumeAttachment", client::kVolumeAttachments},
                                            {"PodDisruptionBudget", client::kPodDisruptionBudgets}}) {
    started->Watch(kind, resource, /*shows_progress=*/true);
  }
  for (const auto& [kind, resource] : Kinds{{"Node", client::kNodes},
                                            {"Service", client::kServices},
                                            {"EndpointSlice", client::kEndpointSlices},
                                            {"PersistentVolume", client::kPersistentVolumes},
                                            {"Secret", client::kSecrets},
                                            {"ConfigMap", client::kConfigMaps},
                                            {"ServiceAccount", client::kServiceAccounts}}) {
    started->Watch(kind, resource, /*shows_progress=*/false);
  }
  const auto is_synced = [&] {
    return std::ranges::all_of(started->informers_, [](const auto& each) { return each.second->synced(); });
  };
  if (!started->cluster_->Pump(is_synced, kStartTime)) return Status(Code::kUnavailable, "cannot list the objects");
  return started;
}

Status ReleaseCluster::StartControlPlane(const ControlPlaneOptions& options) {
  release_ = options.stock.any() ? options.stock.release.EmulatedMinor() : options.release;
  if (!options.stock.any()) {
    own_host_ = std::make_unique<runtime::posix::PosixEnv>(runtime::posix::PosixOptions{});
    host_ = own_host_.get();
    auto simulated = fixtures::StartCluster<fixtures::SimCluster>(
        fixtures::SimClusterOptions{.nodes = 0, .release = release_, .disabled_admission = kWebhookPlugins},
        {.timeout = kStartTime});
    if (!simulated.ok()) return simulated.status();
    admin_ = (*simulated)->AdminOptions();
    cluster_ = std::move(*simulated);
    return Status::Ok();
  }
  // The API server would call the addresses that APIServices and CRDs name.
  if (Status apart = fixtures::EnterLoopbackNetwork(); !apart.ok()) return apart;
  fixtures::ProcessClusterOptions processes{.nodes = 0, .mutant = ActiveMutant()};
  processes.apiserver_flags = {"--disable-admission-plugins=" + Join(kWebhookPlugins, ",")};
  processes.stock = options.stock;
  processes.stock.rate_limits = false;
  auto started = fixtures::StartCluster<fixtures::ProcessCluster>(std::move(processes), {.timeout = kStartTime});
  if (!started.ok()) return started.status();
  host_ = &(*started)->posix_env();
  admin_ = (*started)->ForWorkers().client;
  cluster_ = std::move(*started);
  return Status::Ok();
}

void ReleaseCluster::Watch(const std::string& kind, const client::Resource& resource, bool shows_progress) {
  // Helm's own records are large.
  const client::InformerOptions options{.field_selector = kind == "Secret" ? "type!=helm.sh/release.v1" : ""};
  auto& informer = informers_[kind] = std::make_unique<client::Informer>(env(), cluster_->client(), resource, options);
  informer->AddHandler(
      [this, shows_progress, is_slice = kind == "EndpointSlice",
       is_indexed = kind == "Pod" || kind == "ReplicaSet" || kind == "Job"](const Value& old, const Value& now) {
        ++changes_;
        if (is_indexed) pod_index_.clear();
        if (shows_progress && Essence(old) != Essence(now)) last_change_ = env().Now();
        if (is_slice && on_endpoints_) on_endpoints_(now.is_null() ? old : now);
      });
  informer->Start();
}

const Value& ReleaseCluster::Get(const std::string& kind, const std::string& ns, const std::string& name) const {
  const client::Informer& informer = *informers_.at(kind);
  return informer.Get(informer.resource().namespaced ? ns + "/" + name : name);
}

Value ReleaseCluster::Live(const Entry& entry) {
  if (!entry.is_custom() && informers_.contains(entry.kind())) return Get(entry.kind(), entry.ns, entry.name());
  const auto resource = ResourceOf(entry.object);
  if (!resource || entry.name().empty()) return {};
  return applier_->At(client::PathOf({*resource, resource->namespaced ? entry.ns : "", entry.name(), ""}));
}

void ReleaseCluster::Sync() {
  if (is_simulated()) return Wait(100ms);
  for (const auto& [kind, informer] : informers_) {
    const client::ListOptions options{.field_selector = kind == "Secret" ? "type!=helm.sh/release.v1" : ""};
    for (const Time end = env().Now() + kRequestTime; env().Now() < end; Wait(20ms)) {
      const client::Informer& copy = *informer;
      const auto listed = Await([&](auto done) {
        cluster_->client().List({copy.resource(), "", "", ""}, options, done);
      });
      if (!listed.ok()) return;
      const auto is_known = [&](const Value& item) {
        return VersionOf(copy.Get(client::KeyOf(item))) >= VersionOf(item);
      };
      const auto items = (*listed)["items"].items();
      if (items.size() == copy.objects().size() && std::ranges::all_of(items, is_known)) break;
    }
  }
}

void ReleaseCluster::Wait(Duration time) const {
  cluster_->Pump([] { return false; }, time);
}

void ReleaseCluster::Assume(const std::string& what, const Standing& standing, Unresolved reference) {
  Assume(what + ", " + standing.why);
  const auto is_same = [&](const Unresolved& each) {
    return each.key == reference.key && each.if_broken.object == reference.if_broken.object;
  };
  if (standing.state == Standing::State::kUnresolved && std::ranges::none_of(unresolved_, is_same))
    unresolved_.push_back(std::move(reference));
}

void ReleaseCluster::NoteFailure(const api::ApiStatus& error) {
  if (client::IsUnreachable(error) && trouble_.ok())
    trouble_ = {Code::kUnavailable, "the cluster stopped answering: " + error.message()};
}

api::ApiResult<Value> ReleaseCluster::Await(const std::function<void(client::ObjectDone)>& start) {
  auto result = fixtures::AwaitResponse(*cluster_, kRequestTime, start);
  if (!result.ok()) NoteFailure(result.error());
  return result;
}

std::optional<client::Resource> ReleaseCluster::ResourceOf(const Value& object) {
  const Result<client::Resource> resource = applier_->ResourceOf(object);
  return resource.ok() ? std::optional(*resource) : std::nullopt;
}

std::optional<client::ObjectRef> ReleaseCluster::AwaitRef(const Entry& entry) {
  const auto resource = entry.is_custom() ? applier_->AwaitResource(entry.object) : applier_->ResourceOf(entry.object);
  if (!resource.ok()) return std::nullopt;
  return client::ObjectRef{*resource, resource->namespaced ? entry.ns : "", entry.name(), ""};
}

api::ApiResult<Value> ReleaseCluster::Create(const client::ObjectRef& ref, const Value& object) {
  return Await([&](auto done) { cluster_->client().Create(ref, object, {.field_manager = "kubeproof"}, done); });
}

api::ApiResult<Value> ReleaseCluster::Patch(const client::ObjectRef& ref, const Value& merge_patch,
                                            const std::string& manager) {
  return Await([&](auto done) {
    cluster_->client().Patch(ref, client::PatchType::kMerge, merge_patch, {.field_manager = manager}, done);
  });
}

api::ApiResult<Value> ReleaseCluster::Delete(const client::ObjectRef& ref, const client::DeleteOptions& options) {
  return Await([&](auto done) { cluster_->client().Delete(ref, options, done); });
}

}  // namespace kp::chaos::charts
