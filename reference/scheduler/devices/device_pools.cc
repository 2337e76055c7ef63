#include "reference/scheduler/devices/device_pools.h"

#include <algorithm>
#include <set>
#include <utility>

#include "reference/api/selectors/node_selector.h"

namespace kp::scheduler {

using api::Value;

namespace {

// A slice, or one of its devices, says which nodes can use it.
bool IsFor(const Value& place, const Value& node) {
  if (!place["nodeName"].empty()) return place["nodeName"] == node["metadata"]["name"];
  if (place["allNodes"].AsBool()) return true;
  const Value& selector = place["nodeSelector"];
  return !selector.is_null() && api::MatchesNodeSelector(selector, node);
}

void AddDevices(const Value& slice, const Value& node, DevicePool& pool) {
  const Value& spec = slice["spec"];
  const bool each = spec["perDeviceNodeSelection"].AsBool();
  for (const Value& device : spec["devices"].items()) {
    const Value& place = each ? device : spec;
    const Value& only_node = device["bindsToNode"].AsBool() ? node["metadata"]["name"] : place["nodeName"];
    OfferedDevice offered{.id = {pool.driver, pool.name, device["name"].str()},
                          .device = device,
                          .node = only_node.str(),
                          .nodes = place["nodeSelector"]};
    (IsFor(place, node) ? pool.devices : pool.elsewhere).push_back(std::move(offered));
  }
}

void AddCounters(const Value& slice, DevicePool& pool) {
  for (const Value& set : slice["spec"]["sharedCounters"].items()) {
    pool.invalid |= pool.counters.contains(set["name"].str());
    auto& counters = pool.counters[set["name"].str()];
    for (const api::Member& counter : set["counters"].members())
      counters[std::string(counter.key.text())] = api::Quantity::OrZero(counter.value["value"]);
  }
}

bool HasTwins(const DevicePool& pool) {
  std::set<std::string> names;
  return std::ranges::any_of(pool.devices,
                             [&](const OfferedDevice& device) { return !names.insert(device.id.device).second; });
}

bool HasNoBindingConditions(const DevicePool& pool) {
  return std::ranges::all_of(pool.devices,
                             [](const OfferedDevice& each) { return each.device["bindingConditions"].empty(); });
}

int64_t GenerationOf(const Value& slice) { return slice["spec"]["pool"]["generation"].AsInt(); }

}  // namespace

std::vector<DevicePool> PoolsFor(const std::vector<Value>& slices, const Value& node) {
  std::map<std::pair<std::string, std::string>, std::vector<Value>> by_pool;
  for (const Value& slice : slices) {
    std::vector<Value>& known = by_pool[{slice["spec"]["driver"].str(), slice["spec"]["pool"]["name"].str()}];
    if (!known.empty() && GenerationOf(slice) < GenerationOf(known[0])) continue;
    if (!known.empty() && GenerationOf(slice) > GenerationOf(known[0])) known.clear();
    known.push_back(slice);
  }
  std::vector<DevicePool> pools;
  for (const auto& [name, members] : by_pool) {
    DevicePool pool{.driver = name.first, .name = name.second};
    for (const Value& slice : members) {
      AddDevices(slice, node, pool);
      AddCounters(slice, pool);
    }
    if (pool.devices.empty()) continue;
    pool.incomplete = static_cast<int64_t>(members.size()) != members[0]["spec"]["pool"]["resourceSliceCount"].AsInt();
    pool.invalid |= HasTwins(pool);
    pools.push_back(std::move(pool));
  }
  std::stable_partition(pools.begin(), pools.end(), HasNoBindingConditions);
  return pools;
}

}  // namespace kp::scheduler
