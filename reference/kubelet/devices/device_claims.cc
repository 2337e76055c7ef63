#include "reference/kubelet/devices/device_claims.h"

#include <algorithm>
#include <utility>

#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/kubelet/devices/dra.pb.h"

namespace kp::kubelet {

using api::ApiResult;
using api::PodView;
using api::Value;

namespace {

constexpr Duration kDriverPatience = 45s;
constexpr Duration kMinReturnBackoff = 500ms;
constexpr Duration kMaxReturnBackoff = 122s;

using Batches = std::map<std::string, std::vector<DeviceClaim*>>;  // by driver

template <typename Request, typename Answer, typename Done>
void Ask(const DeviceDriver& driver, const std::string& call, const std::vector<DeviceClaim*>& claims, Done done) {
  Request request;
  for (const DeviceClaim* claim : claims) {
    auto& asked = *request.add_claims();
    asked.set_namespace_(claim->ns);
    asked.set_uid(claim->uid);
    asked.set_name(claim->name);
  }
  driver.calls->Call<Answer>(driver.service + "/" + call, request, std::move(done), kDriverPatience);
}

// Each claim that was asked for must be in the answer, without an error.
template <typename Answer>
Status CheckAnswer(const std::string& call, const std::vector<std::string>& asked, const Result<Answer>& answer) {
  if (!answer.ok()) return {answer.status().code(), call + ": " + client::RpcError(answer.status())};
  std::map<std::string, std::string> errors;  // sorted, so that the same one is reported each time
  for (const auto& item : answer->claims()) errors[item.first] = item.second.error();
  for (const auto& item : errors) {
    const std::string& uid = item.first;
    const std::string& error = item.second;
    const auto claim =
        std::ranges::find_if(asked, [&](const std::string& each) { return each.starts_with(uid + " "); });
    if (claim == asked.end()) return {Code::kInternal, call + " returned result for unknown claim UID " + uid};
    if (!error.empty()) {
      return {Code::kFailedPrecondition,
              call + " failed for ResourceClaim " + claim->substr(uid.size() + 1) + ": " + error};
    }
  }
  if (answer->claims().size() == asked.size()) return Status::Ok();
  return {Code::kInternal,
          call + " skipped " + std::to_string(asked.size() - answer->claims().size()) + " ResourceClaims"};
}

// "uid name" of each.
std::vector<std::string> NamesOf(const std::vector<DeviceClaim*>& claims) {
  std::vector<std::string> names;
  for (const DeviceClaim* claim : claims) names.push_back(claim->uid + " " + claim->name);
  return names;
}

std::vector<PreparedDevice> DevicesIn(const ::dra::NodePrepareResourceResponse& answer) {
  std::vector<PreparedDevice> devices;
  for (const ::dra::Device& device : answer.devices()) {
    const auto& requests = device.request_names();
    const auto& names = device.cdi_device_ids();
    devices.push_back(
        {device.pool_name(), device.device_name(), {requests.begin(), requests.end()}, {names.begin(), names.end()}});
  }
  return devices;
}

}  // namespace

struct DeviceClaims::Preparation {
  Value pod;
  Completion<Status> done;
  std::map<std::string, std::string> names;   // of the objects, by what its containers call them
  std::map<std::string, DeviceClaim> claims;  // by "namespace/name"
  std::vector<std::string> fresh;             // those that drivers are asked for
  Status failed;
  size_t left = 1;
};

struct DeviceClaims::Return {
  std::string pod_uid;
  std::function<void()> done;
  std::vector<std::string> last;  // claims that no other pod uses
  Status failed;
  size_t left = 1;
  Duration backoff{};
};

DeviceClaims::DeviceClaims(runtime::Env& env, client::KubeClient& client, PluginRegistry& plugins, SliceWiper& slices,
                           const std::string& folder, Need need)
    : env_(env),
      client_(client),
      drivers_(env, plugins, slices),
      need_(need),
      kept_(env, folder.empty() ? "" : folder + "/device-claims.json",
            [this] {
              std::vector<Value> list;
              for (const auto& [key, claim] : claims_) list.push_back(ToValue(claim));
              return Value::Array(std::move(list));
            }),
      turns_(env) {
  const Value kept = kept_.Read();
  for (const Value& entry : kept.items()) {
    DeviceClaim claim = ReadDeviceClaim(entry);
    claims_[claim.ns + "/" + claim.name] = std::move(claim);
  }
}

bool DeviceClaims::HasAny(const Value& pod) { return !PodView(pod).Spec()["resourceClaims"].empty(); }

// ---- before the pod starts ----

void DeviceClaims::Prepare(const Value& pod, Completion<Status> done) {
  auto names = ClaimsForDevices(pod);
  const auto preparing = std::make_shared<Preparation>(Preparation{.pod = pod, .done = std::move(done)});
  if (names.ok()) preparing->names = std::move(*names);
  preparing->failed = names.status();
  turns_.Begin(std::string(PodView(pod).Uid()), alive_.Wrap([this, preparing] {
    preparing->failed.ok() ? Read(preparing) : End(preparing, preparing->failed);
  }));
}

void DeviceClaims::Read(const Preparing& preparing) {
  const std::string ns(PodView(preparing->pod).Namespace());
  preparing->left = preparing->names.size() + 1;
  for (const auto& [known_as, name] : preparing->names) {
    const auto read = [this, preparing, known = known_as, key = ns + "/" + name,
                       name = name](const ApiResult<Value>& found) {
      Status status = found.ok()
                          ? CheckDeviceClaim(preparing->pod, known, *found)
                          : Status(Code::kUnavailable, "fetch ResourceClaim " + name + ": " + found.error().message());
      if (status.ok()) {
        auto claim = DeviceClaimOf(*found);
        status = claim.status();
        if (claim.ok()) preparing->claims[key] = std::move(*claim);
      }
      if (!status.ok()) preparing->failed = status;
      if (--preparing->left == 0) OnRead(preparing);
    };
    client_.Get({client::kResourceClaims, ns, name, ""}, alive_.Wrap(read));
  }
  if (--preparing->left == 0) OnRead(preparing);
}

// Nothing is remembered of a pod that cannot have its devices: it could not go before their driver comes.
void DeviceClaims::OnRead(const Preparing& preparing) {
  Status& failed = preparing->failed;
  for (const auto& [key, claim] : preparing->claims) {
    for (const auto& [driver, devices] : claim.drivers) {
      if (failed.ok() && need_ == Need::kAlways && drivers_.Find(driver) == nullptr)
        failed = Status(Code::kUnavailable, "DRA driver " + driver + " is not registered");
    }
  }
  if (failed.ok()) failed = Remember(preparing);
  if (!failed.ok()) return End(preparing, failed);
  kept_.Write(alive_.Wrap([this, preparing] { AskToPrepare(preparing); }));
}

Status DeviceClaims::Remember(const Preparing& preparing) {
  const std::string uid(PodView(preparing->pod).Uid());
  for (const auto& [key, claim] : preparing->claims) {
    const auto known = claims_.find(key);
    if (known == claims_.end()) continue;
    if (known->second.uid != claim.uid) {
      return {Code::kFailedPrecondition, "old ResourceClaim with same name " + claim.name + " and different UID " +
                                             known->second.uid + " still exists (previous pod force-deleted?!)"};
    }
    if (known->second.is_unpreparing)
      return {Code::kUnavailable, "ResourceClaim " + claim.name + " is being unprepared"};
  }
  for (const auto& [key, claim] : preparing->claims) {
    DeviceClaim& known = claims_.try_emplace(key, claim).first->second;
    known.pods.insert(uid);
    if (!known.is_prepared) preparing->fresh.push_back(key);
  }
  return Status::Ok();
}

void DeviceClaims::AskToPrepare(const Preparing& preparing) {
  Batches batches;
  for (const std::string& key : preparing->fresh) {
    DeviceClaim& claim = claims_.at(key);
    for (const auto& [driver, devices] : claim.drivers) batches[driver].push_back(&claim);
  }
  preparing->left = batches.size() + 1;
  for (const auto& [name, claims] : batches) {
    const std::shared_ptr<DeviceDriver> driver = drivers_.Find(name);
    if (driver == nullptr) {
      if (need_ == Need::kAlways)
        preparing->failed = Status(Code::kUnavailable, "DRA driver " + name + " is not registered");
      --preparing->left;
      continue;
    }
    Ask<::dra::NodePrepareResourcesRequest, ::dra::NodePrepareResourcesResponse>(
        *driver, "NodePrepareResources", claims,
        alive_.Wrap([this, preparing, driver,
                     asked = NamesOf(claims)](const Result<::dra::NodePrepareResourcesResponse>& answer) {
          const Status good = CheckAnswer("NodePrepareResources", asked, answer);
          if (!good.ok()) preparing->failed = good;
          for (const std::string& key : good.ok() ? preparing->fresh : std::vector<std::string>()) {
            DeviceClaim& claim = claims_.at(key);
            const auto result = answer->claims().find(claim.uid);
            if (result != answer->claims().end()) claim.drivers[driver->name] = DevicesIn(result->second);
          }
          if (--preparing->left == 0) OnPrepared(preparing);
        }));
  }
  if (--preparing->left == 0) OnPrepared(preparing);
}

void DeviceClaims::OnPrepared(const Preparing& preparing) {
  if (!preparing->failed.ok()) return End(preparing, preparing->failed);
  for (const std::string& key : preparing->fresh) claims_.at(key).is_prepared = true;
  kept_.Write(alive_.Wrap([this, preparing] { End(preparing, Status::Ok()); }));
}

void DeviceClaims::End(const Preparing& preparing, const Status& status) {
  turns_.End(std::string(PodView(preparing->pod).Uid()));
  preparing->done(status.ok() ? status : Status(status.code(), "prepare dynamic resources: " + status.message()));
}

// ---- after its containers have ended ----

bool DeviceClaims::IsUsedBy(const std::string& pod_uid) const {
  return std::ranges::any_of(claims_, [&](const auto& entry) { return entry.second.pods.contains(pod_uid); });
}

void DeviceClaims::Release(const std::string& pod_uid, std::function<void()> done) {
  const auto returning = std::make_shared<Return>(Return{.pod_uid = pod_uid, .done = std::move(done)});
  turns_.Begin(pod_uid, alive_.Wrap([this, returning] { Begin(returning); }));
}

void DeviceClaims::ReleaseAllBut(const std::set<std::string>& pod_uids) {
  std::set<std::string> gone;
  for (const auto& [key, claim] : claims_) {
    std::ranges::set_difference(claim.pods, pod_uids, std::inserter(gone, gone.end()));
  }
  for (const std::string& uid : gone) Release(uid, [] {});
}

void DeviceClaims::Begin(const Returning& returning) {
  returning->last.clear();
  for (auto& [key, claim] : claims_) {
    if (!claim.pods.contains(returning->pod_uid)) continue;
    if (claim.pods.size() > 1) {
      claim.pods.erase(returning->pod_uid);
      continue;
    }
    // From now on no other pod can begin to use it.
    claim.is_unpreparing = true;
    returning->last.push_back(key);
  }
  AskToUnprepare(returning);
}

void DeviceClaims::AskToUnprepare(const Returning& returning) {
  Batches batches;
  for (const std::string& key : returning->last) {
    DeviceClaim& claim = claims_.at(key);
    for (const auto& [driver, devices] : claim.drivers) batches[driver].push_back(&claim);
  }
  returning->failed = Status::Ok();
  returning->left = batches.size() + 1;
  for (const auto& [name, claims] : batches) {
    const std::shared_ptr<DeviceDriver> driver = drivers_.Find(name);
    if (driver == nullptr) {
      if (need_ == Need::kAlways)
        returning->failed = Status(Code::kUnavailable, "DRA driver " + name + " is not registered");
      --returning->left;
      continue;
    }
    Ask<::dra::NodeUnprepareResourcesRequest, ::dra::NodeUnprepareResourcesResponse>(
        *driver, "NodeUnprepareResources", claims,
        alive_.Wrap([this, returning, driver,
                     asked = NamesOf(claims)](const Result<::dra::NodeUnprepareResourcesResponse>& answer) {
          const Status good = CheckAnswer("NodeUnprepareResources", asked, answer);
          if (!good.ok()) returning->failed = good;
          if (--returning->left == 0) OnUnprepared(returning);
        }));
  }
  if (--returning->left == 0) OnUnprepared(returning);
}

void DeviceClaims::OnUnprepared(const Returning& returning) {
  if (!returning->failed.ok()) {
    env_.Log(runtime::Severity::kWarning, "kubelet",
             "pod " + returning->pod_uid + " keeps its devices: " + returning->failed.message());
    returning->backoff = std::clamp(returning->backoff * 2, kMinReturnBackoff, kMaxReturnBackoff);
    env_.After(returning->backoff, alive_.Wrap([this, returning] { AskToUnprepare(returning); }));
    return;
  }
  for (const std::string& key : returning->last) claims_.erase(key);
  kept_.Write(alive_.Wrap([this, returning] {
    turns_.End(returning->pod_uid);
    returning->done();
  }));
}

// ---- what containers get ----

std::map<std::string, const DeviceClaim*> DeviceClaims::ClaimsOf(const Value& pod) const {
  std::map<std::string, const DeviceClaim*> claims;
  const auto names = ClaimsForDevices(pod);
  if (!names.ok()) return claims;
  const std::string ns(PodView(pod).Namespace());
  for (const auto& [known_as, name] : *names) {
    const auto claim = claims_.find(ns + "/" + name);
    if (claim != claims_.end()) claims[known_as] = &claim->second;
  }
  return claims;
}

std::vector<std::string> DeviceClaims::CdiNamesFor(const Value& pod, const Value& container) const {
  const auto claims = ClaimsOf(pod);
  std::vector<std::string> names;
  for (const Value& wanted : container["resources"]["claims"].items()) {
    const auto claim = claims.find(wanted["name"].str());
    if (claim == claims.end()) continue;
    for (const PreparedDevice& device : DevicesFor(*claim->second, wanted["request"].str()))
      names.insert(names.end(), device.cdi_names.begin(), device.cdi_names.end());
  }
  return names;
}

Value DeviceClaims::StatusFor(const Value& pod, const Value& container) const {
  const auto claims = ClaimsOf(pod);
  std::vector<Value> statuses;
  for (const Value& wanted : container["resources"]["claims"].items()) {
    const auto claim = claims.find(wanted["name"].str());
    if (claim != claims.end())
      statuses.push_back(StatusOfDevices(*claim->second, wanted["name"].str(), wanted["request"].str()));
  }
  return statuses.empty() ? Value() : Value::Array(std::move(statuses));
}

}  // namespace kp::kubelet
