#include "reference/controllers/manager.h"

#include <algorithm>

#include "reference/api/cidr.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/cloud/all.h"
#include "reference/controllers/csi/storage_driver.h"
#include "reference/controllers/framework/collected_resources.h"

namespace kp::controllers {
namespace {

// As upstream, not part of "*": whoever lets nodes join by tokens names them. The volume binder has the last one built
// in.
bool IsOnRequest(std::string_view name) {
  return name == "bootstrapsigner" || name == "tokencleaner" || name == "local-provisioner";
}

bool IsSelected(const std::vector<std::string>& choice, std::string_view name) {
  bool all = false;
  for (const std::string& item : choice) {
    if (item == name) return true;
    if (item.starts_with("-") && std::string_view(item).substr(1) == name) return false;
    all |= item == "*" && !IsOnRequest(name);
  }
  return all;
}

Status CheckNames(const std::vector<std::string>& choice, const ControllerSet& set) {
  std::vector<std::string> names = ControllerNames(set);
  for (const std::string& item : choice) {
    std::string name = item.starts_with("-") ? item.substr(1) : item;
    if (name == "*" || std::find(names.begin(), names.end(), name) != names.end()) continue;
    return Status(Code::kInvalidArgument,
                  Quote(name) + " is not in the list of known controllers: " + Join(names, ", "));
  }
  return Status::Ok();
}

}  // namespace

#define KP_POINTER(make) make,
const ControllerSet& KubeControllers() {
  static const auto* set = new ControllerSet{"kube-controller-manager", {KP_CONTROLLERS(KP_POINTER)}};
  return *set;
}

const ControllerSet& CloudControllers() {
  static const auto* set = new ControllerSet{"cloud-controller-manager", {KP_CLOUD_CONTROLLERS(KP_POINTER)}};
  return *set;
}
#undef KP_POINTER

std::vector<std::string> ControllerNames(const ControllerSet& set) {
  std::vector<std::string> names;
  for (MakeController* make : set.controllers) names.emplace_back(make({})->name());
  return names;
}

Result<std::unique_ptr<Manager>> Manager::Create(runtime::Env& env, const ManagerOptions& options,
                                                 const ControllerSet& set) {
  Status names = CheckNames(options.controllers, set);
  if (!names.ok()) return names;
  const Result<std::vector<api::Cidr>> pods = api::ParseCidrPerFamily(options.cluster_cidr);
  if (!pods.ok()) return Status(Code::kInvalidArgument, "cluster-cidr: " + pods.status().message());
  for (const api::Cidr& range : *pods) {
    const int subnet = range.first.is_v4() ? kNodeSubnetPrefix : kNodeIpv6SubnetPrefix;
    if (range.prefix <= subnet) continue;
    return Status(Code::kInvalidArgument, "cluster-cidr: expected a range of " +
                                              std::string(api::NameOf(range.family())) +
                                              " addresses that holds at least a /" + std::to_string(subnet) + ", got " +
                                              Quote(range.ToString()));
  }
  client::KubeClientOptions named = options.client;
  named.user_agent = set.program + "/" + kKubernetesVersion;
  auto client = client::KubeClient::Create(env, named);
  if (!client.ok()) return client.status();
  return std::unique_ptr<Manager>(new Manager(env, options, set, std::move(*client)));
}

Manager::Manager(runtime::Env& env, const ManagerOptions& options, const ControllerSet& set,
                 std::unique_ptr<client::KubeClient> client)
    : env_(env), options_(options), set_(set), client_(std::move(client)) {
  if (!options_.leader_elect) {
    Lead();
    return;
  }
  client::LeaderElectionOptions election;
  election.name = set.program;
  election.identity = options_.identity;
  elector_ = std::make_unique<client::LeaderElector>(
      env_, *client_, election, [this] { Lead(); },
      // Another instance may lead by now, and what this one has begun must not go on.
      [this] { env_.Fail("controller-manager", "leader election lost"); });
  elector_->Start();
}

Manager::~Manager() = default;

void Manager::Lead() {
  informers_ = std::make_unique<Informers>(env_, *client_);
  for (MakeController* make : set_.controllers) {
    std::unique_ptr<Controller> controller = make(options_);
    if (!IsSelected(options_.controllers, controller->name())) continue;
    runners_.push_back(std::make_unique<ControllerRunner>(env_, *client_, *informers_, std::move(controller)));
  }
  for (const std::string& endpoint : options_.csi_drivers) {
    const auto driver = std::make_shared<StorageDriver>(env_, *client_, endpoint);
    for (MakeDriverController* make : {MakeVolumeProvisioner, MakeVolumeDeleter, MakeCapacityReporter,
                                       MakeVolumeAttacher, MakeVolumeResizer, MakeVolumeModifier})
      runners_.push_back(std::make_unique<ControllerRunner>(env_, *client_, *informers_, make(driver)));
  }
  FollowCustomKinds();
  informers_->Start();
}

// Controllers that are about objects of all kinds follow those that are defined later, or that other servers have.
void Manager::FollowCustomKinds() {
  const auto concerns = [](const auto& runner) { return runner->controller().custom_objects() != nullptr; };
  if (std::ranges::none_of(runners_, concerns)) return;
  informers_->For(client::kCustomResourceDefinitions).AddHandler([this](const api::Value&, const api::Value& now) {
    const auto resource = ResourceOfDefinition(now);
    if (!resource || informers_->Find(*resource) != nullptr) return;
    // Not within the handlers of the informer that calls this.
    env_.Post(alive_.Wrap([this, resource = *resource] { Follow(resource); }));
  });
  discovery_ = std::make_unique<AggregatedDiscovery>(env_, *client_, informers_->For(client::kAPIServices),
                                                     [this](const client::Resource& resource) { Follow(resource); });
}

void Manager::Follow(const client::Resource& resource) {
  if (informers_->Find(resource) != nullptr) return;
  for (const auto& runner : runners_) {
    if (const Wake wake = runner->controller().custom_objects()) runner->Follow({resource, wake});
  }
  informers_->For(resource).Start();
}

bool Manager::Idle() const {
  return std::all_of(runners_.begin(), runners_.end(), [](const auto& runner) { return runner->Idle(); });
}

}  // namespace kp::controllers
