#include "reference/scheduler/devices/device_request.h"

#include <algorithm>

#include "reference/api/policy/device_taints.h"
#include "reference/cel/devices.h"

namespace kp::scheduler {

using api::Value;

namespace {

bool IsRepelled(const Value& request, const Value& device) {
  return std::ranges::any_of(device["taints"].items(), [&](const Value& taint) {
    const std::string_view effect = taint["effect"].AsString();
    if (effect != "NoSchedule" && effect != "NoExecute") return false;
    return std::ranges::none_of(request["tolerations"].items(),
                                [&](const Value& toleration) { return api::ToleratesDeviceTaint(toleration, taint); });
  });
}

Result<bool> MeetsAll(const Value& selectors, const OfferedDevice& offered) {
  for (const Value& selector : selectors.items()) {
    const Result<bool> met =
        cel::MatchesDevice(selector["cel"]["expression"].AsString(), offered.id.driver, offered.device);
    if (!met.ok() || !*met) return met;
  }
  return true;
}

Status AddCandidates(const std::vector<DevicePool>& pools, DeviceRequest& request) {
  for (size_t i = 0; i < pools.size(); ++i) {
    if (pools[i].incomplete || pools[i].invalid) {
      if (!request.all) continue;
      return {Code::kUnavailable, "request " + request.name + ": asks for all devices, but resource pool " +
                                      pools[i].driver + "/" + pools[i].name + " is currently " +
                                      (pools[i].incomplete ? "being updated" : "invalid")};
    }
    for (const OfferedDevice& offered : pools[i].devices) {
      Result<bool> fits = MeetsAll(request.device_class["spec"]["selectors"], offered);
      if (fits.ok() && *fits) fits = MeetsAll(request.spec["selectors"], offered);
      if (!fits.ok())
        return {fits.status().code(), "request " + request.name + ": CEL runtime error: " + fits.status().message()};
      if (!*fits || IsRepelled(request.spec, offered.device)) continue;
      std::optional<DeviceShare> share = ShareFor(request.spec, offered.device);
      if (!share) continue;
      if (!offered.device["allowMultipleAllocations"].AsBool()) share.reset();
      request.candidates.push_back({i, &offered, std::move(share)});
    }
  }
  return Status::Ok();
}

Result<DeviceRequest> Read(const Value& spec, const std::string& parent, const DeviceOffer& offer,
                           const std::vector<DevicePool>& pools) {
  DeviceRequest request;
  const std::string own = spec["name"].str();
  request.parent = parent.empty() ? own : parent;
  request.name = parent.empty() || own.empty() ? request.parent : parent + "/" + own;
  request.spec = spec;
  request.all = spec["allocationMode"].AsString() == "All";
  request.count = spec["count"].AsInt(1);
  request.is_admin = spec["adminAccess"].AsBool();
  const std::string name = spec["deviceClassName"].str();
  const auto found = offer.classes.find(name);
  if (found == offer.classes.end()) {
    return Status(Code::kNotFound, "request " + request.name + ": device class " + name + " does not exist");
  }
  request.device_class = found->second;
  const Status added = AddCandidates(pools, request);
  if (!added.ok()) return added;
  return request;
}

}  // namespace

bool DeviceRequest::IsAmong(const Value& requests) const {
  return requests.empty() || std::ranges::any_of(requests.items(), [this](const Value& each) {
           return each.AsString() == name || each.AsString() == parent;
         });
}

Result<std::vector<std::vector<DeviceRequest>>> RequestsOf(const Value& claim, const DeviceOffer& offer,
                                                           const std::vector<DevicePool>& pools) {
  std::vector<std::vector<DeviceRequest>> requests;
  for (const Value& request : claim["spec"]["devices"]["requests"].items()) {
    std::vector<DeviceRequest>& alternatives = requests.emplace_back();
    const std::string name = request["name"].str();
    const Value& exactly = request["exactly"];
    const std::vector<Value> wanted = exactly.is_null() ? std::vector<Value>(request["firstAvailable"].items().begin(),
                                                                             request["firstAvailable"].items().end())
                                                        : std::vector<Value>{exactly};
    for (const Value& spec : wanted) {
      Result<DeviceRequest> read = Read(spec, name, offer, pools);
      if (!read.ok()) return read.status();
      alternatives.push_back(std::move(*read));
    }
  }
  return requests;
}

}  // namespace kp::scheduler
