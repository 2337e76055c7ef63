#include "reference/scheduler/devices/device_claims.h"

#include <algorithm>
#include <utility>

#include "reference/api/policy/device_taints.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/scheduler/devices/binding_conditions.h"

namespace kp::scheduler {

using api::MetadataView;
using api::Obj;
using api::PodView;
using api::Value;
using client::kDeviceClasses;
using client::kResourceClaims;
using client::kResourceSlices;

namespace {

constexpr char kInUse[] = "resource.kubernetes.io/delete-protection";
constexpr Duration kRetry = 1s;

// "" where the controller has not made the claim yet.
std::string NameOf(const PodView& pod, const Value& wanted) {
  if (wanted.Has("resourceClaimName")) return wanted["resourceClaimName"].str();
  for (const Value& made : pod.PodStatus()["resourceClaimStatuses"].items()) {
    if (made["name"] == wanted["name"]) return made["resourceClaimName"].str();
  }
  return "";
}

// An entry in the status that names no claim says that none is needed.
bool IsWaived(const PodView& pod, const Value& wanted) {
  return !wanted.Has("resourceClaimName") &&
         std::ranges::any_of(pod.PodStatus()["resourceClaimStatuses"].items(), [&](const Value& made) {
           return made["name"] == wanted["name"] && !made.Has("resourceClaimName");
         });
}

std::string ProblemOf(const PodView& pod, const Value& wanted, const std::string& name, const MetadataView& claim) {
  const std::string own = std::string(pod.Namespace()) + "/" + std::string(pod.Name());
  if (name.empty()) return "pod " + Quote(own) + ": ResourceClaim not created yet";
  if (claim.IsAbsent()) return "resourceclaim.resource.k8s.io " + Quote(name) + " not found";
  if (claim.IsBeingDeleted()) return "resourceclaim " + Quote(name) + " is being deleted";
  if (wanted.Has("resourceClaimName") || claim.IsControlledBy(pod.Uid())) return "";
  return "ResourceClaim " + claim.NamespacedName() + " was not created for Pod " + own + " (Pod is not owner)";
}

// Adds the time of the allocation and the IDs of its shares.
Value Stamped(const Value& allocation, runtime::Env& env) {
  std::vector<Value> results;
  for (const Value& result : allocation["devices"]["results"].items())
    results.push_back(result.Has("shareID") ? result.With("shareID", env.random().Uuid()) : result);
  return allocation.With({"devices", "results"}, Value::Array(std::move(results)))
      .With("allocationTimestamp", FormatRfc3339(env.Wall()));
}

bool IsReservedFor(const Value& claim, const Value& uid) {
  return std::ranges::any_of(claim["status"]["reservedFor"].items(),
                             [&](const Value& user) { return user["uid"] == uid; });
}

}  // namespace

DeviceClaims::DeviceClaims(runtime::Env& env, client::KubeClient& client, Duration binding_timeout,
                           std::function<void()> changed)
    : env_(env),
      client_(client),
      binding_timeout_(binding_timeout),
      changed_(std::move(changed)),
      claims_(env, client, kResourceClaims),
      classes_(env, client, kDeviceClasses),
      slices_(env, client, kResourceSlices),
      taint_rules_(env, client, client::kDeviceTaintRules) {
  claims_.AddHandler([this](const Value& old, const Value& now) { OnClaim(old, now); });
  for (client::Informer* each : {&classes_, &slices_, &taint_rules_}) {
    each->AddHandler([this](const Value&, const Value&) { changed_(); });
  }
}

void DeviceClaims::Start(const std::function<void()>& on_progress) {
  for (client::Informer* each : {&claims_, &classes_, &slices_, &taint_rules_}) {
    each->OnProgress(on_progress);
    each->Start();
  }
}

void DeviceClaims::OnClaim(const Value& old, const Value& now) {
  const std::string uid(MetadataView(now.is_null() ? old : now).Uid());
  if (now.is_null() || now["status"].Has("allocation")) pending_.erase(uid);
  for (const SharedReservation& reservation : std::vector(awaiting_devices_)) {
    const Result<bool> ready = AreDevicesReady(*reservation);
    if (!ready.ok() || *ready) EndWait(reservation, ready.ok() ? Status::Ok() : ready.status());
  }
  changed_();
}

std::shared_ptr<const PodDevices> DeviceClaims::Of(const Value& object) const {
  const PodView pod(object);
  if (pod.Spec()["resourceClaims"].empty()) return nullptr;
  auto devices = std::make_shared<PodDevices>();
  for (const Value& wanted : pod.Spec()["resourceClaims"].items()) {
    if (IsWaived(pod, wanted)) continue;
    const std::string name = NameOf(pod, wanted);
    const MetadataView claim(claims_.Get(client::MakeKey(pod.Namespace(), name)));
    devices->problem = ProblemOf(pod, wanted, name, claim);
    devices->lacks_claim = !devices->problem.empty();
    if (devices->problem.empty() && pending_.contains(std::string(claim.Uid())))
      devices->problem = "resource claim " + claim.NamespacedName() + " is in the process of being allocated";
    if (!devices->problem.empty()) return devices;
    devices->all.push_back(claim.object());
    const Value& allocation = claim.object()["status"]["allocation"];
    if (allocation.is_null()) {
      devices->waiting.push_back(claim.object());
    } else if (!IsReadyForBinding(claim.object(), env_.Wall(), binding_timeout_).ok()) {
      devices->failed.push_back(claim.object());
    } else if (allocation.Has("nodeSelector")) {
      devices->places.push_back(allocation["nodeSelector"]);
    }
  }
  if (devices->waiting.empty()) return devices;
  DeviceOffer& offer = devices->offer;
  std::vector<Value> rules;
  for (const auto& [key, rule] : taint_rules_.objects()) rules.push_back(rule);
  for (const auto& [key, slice] : slices_.objects()) offer.slices.push_back(api::WithTaintsOf(rules, slice));
  for (const auto& [key, each] : classes_.objects()) offer.classes[key] = each;
  for (const auto& [key, claim] : claims_.objects()) {
    offer.taken.merge(DevicesOf(claim["status"]["allocation"]));
    AddSharesOf(claim["status"]["allocation"], offer.shares);
  }
  for (const auto& [uid, allocation] : pending_) {
    offer.taken.merge(DevicesOf(allocation));
    AddSharesOf(allocation, offer.shares);
  }
  return devices;
}

void DeviceClaims::Reserve(const Value& pod, const PodDevices& devices, const Value& node,
                           std::function<void()> on_wait, Completion<Status> done) {
  const auto allocated = AllocateDevices(devices.waiting, devices.offer, node);
  if (!allocated.ok() || !allocated->has_value()) {
    return done(allocated.ok() ? Status(Code::kAborted, "the node has no such devices any more") : allocated.status());
  }
  auto reservation = std::make_shared<Reservation>();
  const MetadataView user(pod);
  reservation->user = Obj({{"resource", "pods"}, {"name", user.Name()}, {"uid", user.Uid()}});
  reservation->on_wait = std::move(on_wait);
  reservation->done = std::move(done);
  for (const Value& claim : devices.all) {
    const auto waits = std::ranges::find(devices.waiting, claim);
    const Value allocation = waits == devices.waiting.end()
                                 ? Value()
                                 : Stamped((**allocated)[static_cast<size_t>(waits - devices.waiting.begin())], env_);
    if (!allocation.is_null()) pending_[std::string(MetadataView(claim).Uid())] = allocation;
    reservation->steps.push_back({claim, allocation});
  }
  Next(reservation);
}

// First the finalizer, so that no claim with devices can vanish, then the devices.
void DeviceClaims::Next(const SharedReservation& reservation) {
  if (reservation->steps.empty()) return AwaitDevices(reservation);
  const Step& step = reservation->steps.back();
  const MetadataView claim(step.claim);
  if (step.allocation.is_null() || claim.HasFinalizer(kInUse)) return Allocate(reservation, step.claim);
  const Value& finalizers = claim.Metadata()["finalizers"];
  client_.Update(client::RefTo(kResourceClaims, step.claim),
                 step.claim.With({"metadata", "finalizers"}, finalizers.Append(kInUse)), {},
                 alive_.Wrap([this, reservation, claim = step.claim](const api::ApiResult<Value>& updated) {
                   updated.ok() ? Allocate(reservation, *updated) : Fail(reservation, claim, updated.error());
                 }));
}

void DeviceClaims::Allocate(const SharedReservation& reservation, const Value& claim) {
  const Step step = reservation->steps.back();
  reservation->steps.pop_back();
  Value status = claim["status"];
  if (IsReservedFor(claim, reservation->user["uid"])) {
    reservation->claims.push_back(claim);
    return Next(reservation);
  }
  if (!step.allocation.is_null()) status = status.With("allocation", step.allocation);
  status = status.With("reservedFor", status["reservedFor"].Append(reservation->user));
  client_.Update(client::RefTo(kResourceClaims, claim, "status"), claim.With("status", status), {},
                 alive_.Wrap([this, reservation, claim](const api::ApiResult<Value>& updated) {
                   if (!updated.ok()) return Fail(reservation, claim, updated.error());
                   reservation->claims.push_back(*updated);
                   Next(reservation);
                 }));
}

// The write may have been carried out all the same: the devices are free when the server says so.
void DeviceClaims::Fail(const SharedReservation& reservation, const Value& claim, const api::ApiStatus& error) {
  const client::ObjectRef ref = client::RefTo(kResourceClaims, claim);
  client_.Get(ref, alive_.Wrap([this, reservation, claim, error](const api::ApiResult<Value>& now) {
    if (!now.ok() && now.error().code() != 404) {
      env_.After(kRetry, alive_.Wrap([this, reservation, claim, error] { Fail(reservation, claim, error); }));
      return;
    }
    const bool written = now.ok() && (*now)["status"].Has("allocation");
    if (!written) pending_.erase(std::string(MetadataView(claim).Uid()));
    for (const Step& step : reservation->steps) pending_.erase(std::string(MetadataView(step.claim).Uid()));
    reservation->done({Code::kAborted, error.ToString()});
  }));
}

void DeviceClaims::AwaitDevices(const SharedReservation& reservation) {
  awaiting_devices_.push_back(reservation);
  const Result<bool> ready = AreDevicesReady(*reservation);
  if (!ready.ok() || *ready) return EndWait(reservation, ready.ok() ? Status::Ok() : ready.status());
  reservation->on_wait();
  env_.After(binding_timeout_, alive_.Wrap([this, reservation] {
    EndWait(reservation, {Code::kAborted, "device binding timeout"});
  }));
}

Result<bool> DeviceClaims::AreDevicesReady(const Reservation& reservation) const {
  bool all_ready = true;
  for (const Value& written : reservation.claims) {
    const Value& copy = claims_.Get(client::KeyOf(written));
    const Value& claim = !copy.is_null() && client::VersionOf(copy) < client::VersionOf(written) ? written : copy;
    if (!IsReservedFor(claim, reservation.user["uid"]))
      return Status(Code::kAborted,
                    "claim " + written["metadata"]["name"].str() + " is no longer reserved for the pod");
    const Result<bool> ready = IsReadyForBinding(claim, env_.Wall(), binding_timeout_);
    if (!ready.ok()) return ready.status();
    all_ready = all_ready && *ready;
  }
  return all_ready;
}

void DeviceClaims::EndWait(const SharedReservation& reservation, const Status& status) {
  if (std::erase(awaiting_devices_, reservation) == 0) return;
  reservation->done(status.ok() ? status : Status(Code::kFailedPrecondition, status.message()));
}

void DeviceClaims::ReleaseFailed(const Value& pod, const PodDevices& devices) {
  for (const Value& claim : devices.failed) {
    std::vector<Value> others;
    for (const Value& user : claim["status"]["reservedFor"].items()) {
      if (user["uid"] != pod["metadata"]["uid"]) others.push_back(user);
    }
    const Value status =
        others.empty() ? Value::EmptyObject() : claim["status"].With("reservedFor", Value::Array(others));
    if (status == claim["status"]) continue;
    client_.Update(client::RefTo(kResourceClaims, claim, "status"), claim.With("status", status), {},
                   alive_.Wrap([this](const api::ApiResult<Value>& updated) {
                     if (!updated.ok()) env_.After(kRetry, alive_.Wrap([this] { changed_(); }));
                   }));
  }
}

}  // namespace kp::scheduler
