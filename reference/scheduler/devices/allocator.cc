#include "reference/scheduler/devices/allocator.h"

#include <algorithm>
#include <utility>

#include "reference/base/strings.h"
#include "reference/scheduler/devices/device_request.h"

namespace kp::scheduler {

using api::Arr;
using api::Obj;
using api::Quantity;
using api::Value;

namespace {

// Source: k8s.io/api/resource/v1, AllocationResultsMaxSize.
constexpr size_t kMostDevices = 32;
// Constraints can make the search grow without end; what takes longer counts as not found.
constexpr int kMostSteps = 100'000;

struct Chosen {
  const DeviceRequest* request;
  const OfferedDevice* device;
  const DeviceShare* share;  // null unless the device allows multiple allocations
};

// By its whole name, or without the domain where that is the driver's.
const Value& AttributeOf(const OfferedDevice& offered, const std::string& name) {
  const Value& attributes = offered.device["attributes"];
  const Value& whole = attributes[name];
  const size_t slash = name.find('/');
  const bool own = slash != std::string::npos && name.substr(0, slash) == offered.id.driver;
  return whole.is_null() && own ? attributes[name.substr(slash + 1)] : whole;
}

class Search {
 public:
  Search(const std::vector<Value>& claims, const DeviceOffer& offer, const std::vector<DevicePool>& pools)
      : claims_(claims), pools_(pools), taken_(offer.taken), shares_(offer.shares), chosen_(claims.size()) {
    for (const DevicePool& pool : pools) {
      left_.push_back(pool.counters);
      for (const auto* devices : {&pool.devices, &pool.elsewhere}) {
        for (const OfferedDevice& device : *devices) {
          if (IsInUse(device.id)) Count(left_.size() - 1, device, false);
        }
      }
    }
  }

  Status Prepare(const DeviceOffer& offer) {
    for (const Value& claim : claims_) {
      auto requests = RequestsOf(claim, offer, pools_);
      if (!requests.ok()) {
        return {requests.status().code(), "claim " + claim["metadata"]["namespace"].str() + "/" +
                                              claim["metadata"]["name"].str() + ", " + requests.status().message()};
      }
      requests_.push_back(std::move(*requests));
    }
    return Status::Ok();
  }

  // Everything from this request on.
  bool Find(size_t claim = 0, size_t request = 0) {
    if (claim == claims_.size()) return true;
    if (request == requests_[claim].size()) return Find(claim + 1, 0);
    return std::ranges::any_of(requests_[claim][request], [&](const DeviceRequest& alternative) {
      if (alternative.all && alternative.candidates.empty()) return false;
      return FindDevices(claim, request, alternative, 0, 0);
    });
  }

  const std::vector<Chosen>& ChosenFor(size_t claim) const { return chosen_[claim]; }

 private:
  // `have` devices of the request are chosen, none of them at `first` or behind it: their order does not matter.
  bool FindDevices(size_t claim, size_t request, const DeviceRequest& wanted, size_t first, size_t have) {
    const size_t count = wanted.all ? wanted.candidates.size() : static_cast<size_t>(wanted.count);
    if (have == count) return Find(claim, request + 1);
    if (chosen_[claim].size() + count - have > kMostDevices || ++steps_ > kMostSteps) return false;
    for (size_t i = first; i < wanted.candidates.size(); ++i) {
      const DeviceRequest::Candidate& candidate = wanted.candidates[i];
      if (Take(claim, wanted, candidate)) {
        if (FindDevices(claim, request, wanted, i + 1, have + 1)) return true;
        GiveBack(claim, wanted, candidate);
      }
      if (wanted.all) return false;
    }
    return false;
  }

  bool Take(size_t claim, const DeviceRequest& wanted, const DeviceRequest::Candidate& candidate) {
    const OfferedDevice& device = *candidate.device;
    const bool counts = ConsumesCounters(candidate);
    if (!IsAvailable(claim, wanted, candidate) || (counts && !HasRoom(candidate))) return false;
    chosen_[claim].push_back({&wanted, &device, candidate.share ? &*candidate.share : nullptr});
    if (!MeetsConstraints(claim)) {
      chosen_[claim].pop_back();
      return false;
    }
    if (!wanted.is_admin && candidate.share) shares_[device.id].push_back(*candidate.share);
    if (!wanted.is_admin && !candidate.share) taken_.insert(device.id);
    if (counts) Count(candidate.pool, device, false);
    return true;
  }

  void GiveBack(size_t claim, const DeviceRequest& wanted, const DeviceRequest::Candidate& candidate) {
    if (!wanted.is_admin && candidate.share) shares_[candidate.device->id].pop_back();
    if (!wanted.is_admin && !candidate.share) taken_.erase(candidate.device->id);
    if (ConsumesCounters(candidate)) Count(candidate.pool, *candidate.device, true);
    chosen_[claim].pop_back();
  }

  bool IsInUse(const DeviceId& id) const {
    const auto shares = shares_.find(id);
    return taken_.contains(id) || (shares != shares_.end() && !shares->second.empty());
  }

  // A shared device consumes its counters only once.
  bool ConsumesCounters(const DeviceRequest::Candidate& candidate) const {
    return !candidate.share || !IsInUse(candidate.device->id);
  }

  bool IsAvailable(size_t claim, const DeviceRequest& wanted, const DeviceRequest::Candidate& candidate) {
    const DeviceId& id = candidate.device->id;
    const auto is_here = [&](const Chosen& chosen) { return chosen.device->id == id; };
    if (wanted.is_admin) return candidate.share.has_value() || std::ranges::none_of(chosen_[claim], is_here);
    if (!candidate.share) return !IsInUse(id);
    return !taken_.contains(id) && HasCapacityFor(candidate.device->device, *candidate.share, shares_[id]);
  }

  void Count(size_t pool, const OfferedDevice& device, bool back) {
    for (const Value& use : device.device["consumesCounters"].items()) {
      auto& counters = left_[pool][use["counterSet"].str()];
      for (const api::Member& counter : use["counters"].members()) {
        const Quantity amount = Quantity::OrZero(counter.value["value"]);
        counters[std::string(counter.key.text())] += back ? amount : -amount;
      }
    }
  }

  bool HasRoom(const DeviceRequest::Candidate& candidate) {
    return std::ranges::all_of(candidate.device->device["consumesCounters"].items(), [&](const Value& use) {
      auto& counters = left_[candidate.pool][use["counterSet"].str()];
      return std::ranges::all_of(use["counters"].members(), [&](const api::Member& counter) {
        return counters[std::string(counter.key.text())] >= Quantity::OrZero(counter.value["value"]);
      });
    });
  }

  bool MeetsConstraints(size_t claim) const {
    return std::ranges::all_of(claims_[claim]["spec"]["devices"]["constraints"].items(), [&](const Value& constraint) {
      const bool match = constraint.Has("matchAttribute");
      const std::string name = constraint[match ? "matchAttribute" : "distinctAttribute"].str();
      std::vector<Value> seen;
      for (const Chosen& chosen : chosen_[claim]) {
        if (!chosen.request->IsAmong(constraint["requests"])) continue;
        const Value& value = AttributeOf(*chosen.device, name);
        if (value.is_null()) return false;
        const bool is_known = std::ranges::find(seen, value) != seen.end();
        if (match ? !seen.empty() && !is_known : is_known) return false;
        seen.push_back(value);
      }
      return true;
    });
  }

  const std::vector<Value>& claims_;
  const std::vector<DevicePool>& pools_;
  std::vector<std::vector<std::vector<DeviceRequest>>> requests_;  // by claim and request: the alternatives
  std::set<DeviceId> taken_;
  DeviceShares shares_;
  std::vector<DeviceCounters> left_;         // by pool
  std::vector<std::vector<Chosen>> chosen_;  // by claim
  int steps_ = 0;
};

Value ResultOf(const Chosen& chosen) {
  Value result = Obj({{"request", chosen.request->name},
                      {"driver", chosen.device->id.driver},
                      {"pool", chosen.device->id.pool},
                      {"device", chosen.device->id.device}});
  if (chosen.request->is_admin) result = result.With("adminAccess", true);
  for (const char* field : {"bindingConditions", "bindingFailureConditions"}) {
    if (const Value& types = chosen.device->device[field]; !types.empty()) result = result.With(field, types);
  }
  if (chosen.share != nullptr) {
    result = result.With("shareID", "");
    for (const auto& [name, amount] : *chosen.share)
      result = result.With({"consumedCapacity", std::string_view(name)}, amount.ToString());
  }
  const Value& tolerations = chosen.request->spec["tolerations"];
  return tolerations.empty() ? result : result.With("tolerations", tolerations);
}

// Settings for requests that are all of the claim's name none.
Value SettingsFor(const Value& config, const char* source, const Value& requests, size_t of_claim) {
  Value settings = Obj({{"source", source}});
  if (!requests.empty() && requests.size() < of_claim) settings = settings.With("requests", requests);
  return config["opaque"].is_null() ? settings : settings.With("opaque", config["opaque"]);
}

Value ConfigOf(const Value& claim, const std::vector<Chosen>& chosen) {
  std::vector<const DeviceRequest*> requests;
  for (const Chosen& each : chosen) {
    if (std::ranges::find(requests, each.request) == requests.end()) requests.push_back(each.request);
  }
  std::vector<Value> settings;
  std::set<std::string> classes;
  for (const DeviceRequest* request : requests) {
    const std::string name = request->device_class["metadata"]["name"].str();
    if (!classes.insert(name).second) continue;
    std::vector<Value> names;
    for (const DeviceRequest* other : requests) {
      if (other->device_class["metadata"]["name"].AsString() == name) names.emplace_back(other->name);
    }
    for (const Value& config : request->device_class["spec"]["config"].items())
      settings.push_back(SettingsFor(config, "FromClass", Value::Array(names), requests.size()));
  }
  for (const Value& config : claim["spec"]["devices"]["config"].items()) {
    const auto is_meant = [&](const DeviceRequest* request) { return request->IsAmong(config["requests"]); };
    const auto meant = static_cast<size_t>(std::ranges::count_if(requests, is_meant));
    if (meant == 0) continue;
    settings.push_back(SettingsFor(config, "FromClaim", meant == requests.size() ? Value() : config["requests"],
                                   requests.size() + config["requests"].size()));
  }
  return settings.empty() ? Value() : Value::Array(std::move(settings));
}

void AddNew(const Value& requirements, std::vector<Value>& to) {
  for (const Value& each : requirements.items()) {
    if (std::ranges::find(to, each) == to.end()) to.push_back(each);
  }
}

// The nodes that can use all of the devices; null for all nodes.
Value NodesOf(const std::vector<Chosen>& chosen) {
  std::vector<Value> fields;
  std::vector<Value> labels;
  for (const Chosen& each : chosen) {
    if (!each.device->node.empty()) {
      const Value name = Obj({{"key", "metadata.name"}, {"operator", "In"}, {"values", Arr({each.device->node})}});
      return Obj({{"nodeSelectorTerms", Arr({Obj({{"matchFields", Arr({name})}})})}});
    }
    const Value& term = each.device->nodes["nodeSelectorTerms"][0];
    AddNew(term["matchFields"], fields);
    AddNew(term["matchExpressions"], labels);
  }
  if (fields.empty() && labels.empty()) return {};
  Value term = Value::EmptyObject();
  if (!labels.empty()) term = term.With("matchExpressions", Value::Array(std::move(labels)));
  if (!fields.empty()) term = term.With("matchFields", Value::Array(std::move(fields)));
  return Obj({{"nodeSelectorTerms", Arr({term})}});
}

Value AllocationOf(const Value& claim, const std::vector<Chosen>& chosen) {
  std::vector<Value> results;
  for (const Chosen& each : chosen) results.push_back(ResultOf(each));
  Value devices = Obj({{"results", Value::Array(std::move(results))}});
  if (const Value config = ConfigOf(claim, chosen); !config.is_null()) devices = devices.With("config", config);
  const Value allocation = Obj({{"devices", devices}});
  const Value nodes = NodesOf(chosen);
  return nodes.is_null() ? allocation : allocation.With("nodeSelector", nodes);
}

DeviceId IdOf(const Value& result) { return {result["driver"].str(), result["pool"].str(), result["device"].str()}; }

}  // namespace

Result<std::optional<std::vector<Value>>> AllocateDevices(const std::vector<Value>& claims, const DeviceOffer& offer,
                                                          const Value& node) {
  const std::vector<DevicePool> pools = PoolsFor(offer.slices, node);
  Search search(claims, offer, pools);
  if (const Status prepared = search.Prepare(offer); !prepared.ok()) return prepared;
  if (!search.Find()) return std::optional<std::vector<Value>>();
  std::vector<Value> allocations;
  for (size_t i = 0; i < claims.size(); ++i) allocations.push_back(AllocationOf(claims[i], search.ChosenFor(i)));
  return std::optional(std::move(allocations));
}

std::set<DeviceId> DevicesOf(const Value& allocation) {
  std::set<DeviceId> devices;
  for (const Value& result : allocation["devices"]["results"].items()) {
    if (!result["adminAccess"].AsBool() && !result.Has("shareID")) devices.insert(IdOf(result));
  }
  return devices;
}

void AddSharesOf(const Value& allocation, DeviceShares& shares) {
  for (const Value& result : allocation["devices"]["results"].items()) {
    if (result["adminAccess"].AsBool() || !result.Has("shareID")) continue;
    DeviceShare& share = shares[IdOf(result)].emplace_back();
    for (const api::Member& amount : result["consumedCapacity"].members())
      share[std::string(amount.key.text())] = Quantity::OrZero(amount.value);
  }
}

}  // namespace kp::scheduler
