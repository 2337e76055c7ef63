#include "reference/addons/balancer/picker.h"

#include <utility>

#include "reference/base/ipv4.h"
#include "reference/base/random.h"

namespace kp::balancer {
namespace {

// After this time a slow endpoint gets one connection, to show whether it still is.
constexpr Duration kMeasurementLifetime = 10s;
// Stands for the response time while the connection that measures it is open.
constexpr Duration kUnknownResponseTime = 1s;

// Rendezvous hashing: only the keys of an endpoint that comes or goes are moved.
uint64_t HashOf(const std::string& key, const std::string& endpoint) {
  return Random(StableHash(endpoint, StableHash(key))).Next();
}

}  // namespace

void Picker::Set(Algorithm algorithm, const Weights& endpoints) {
  algorithm_ = algorithm;
  std::erase_if(endpoints_, [&endpoints](const auto& entry) { return !endpoints.contains(entry.first); });
  for (const auto& [address, weight] : endpoints) endpoints_[address].weight = weight;
}

std::optional<std::string> Picker::Pick(const Client& client, Time now) {
  const auto picked = algorithm_ == Algorithm::kWeightedRoundRobin ? PickByWeight(client) : PickByCost(client, now);
  if (picked == endpoints_.end()) return std::nullopt;
  picked->second.last_pick = ++picks_;
  ++connections_[picked->first];
  return picked->first;
}

// Smooth: weights of 2 and 1 give a, b, a, and not a, a, b.
Picker::Endpoints::iterator Picker::PickByWeight(const Client& client) {
  auto best = endpoints_.end();
  int64_t total = 0;
  for (auto each = endpoints_.begin(); each != endpoints_.end(); ++each) {
    if (each->second.weight == 0 || client.tried.contains(each->first)) continue;
    each->second.credit += each->second.weight;
    total += each->second.weight;
    if (best == endpoints_.end() || each->second.credit > best->second.credit) best = each;
  }
  if (best != endpoints_.end()) best->second.credit -= total;
  return best;
}

// Among the cheapest endpoints, the one that has waited longest.
Picker::Endpoints::iterator Picker::PickByCost(const Client& client, Time now) {
  auto best = endpoints_.end();
  std::pair<uint64_t, uint64_t> lowest;
  for (auto each = endpoints_.begin(); each != endpoints_.end(); ++each) {
    if (client.tried.contains(each->first)) continue;
    const std::pair rank(Cost(each->first, each->second, client, now), each->second.last_pick);
    if (best != endpoints_.end() && rank >= lowest) continue;
    best = each;
    lowest = rank;
  }
  return best;
}

uint64_t Picker::Cost(const std::string& address, const Endpoint& endpoint, const Client& client, Time now) const {
  constexpr uint32_t kFirstThreeOctets = 0xffffff00;
  switch (algorithm_) {
    case Algorithm::kRoundRobin:
    case Algorithm::kWeightedRoundRobin: return 0;
    case Algorithm::kSource: return HashOf(FormatIpv4(client.address), address);
    case Algorithm::kIpHash: return HashOf(FormatIpv4(client.address & kFirstThreeOctets), address);
    case Algorithm::kUriHash: return HashOf(client.path, address);
    case Algorithm::kLeastConnections: return ConnectionsTo(address);
    case Algorithm::kLeastResponseTime: break;
  }
  const uint64_t open = ConnectionsTo(address);
  const bool is_measured = endpoint.measured_at && now - *endpoint.measured_at < kMeasurementLifetime;
  if (!is_measured) return open * static_cast<uint64_t>(kUnknownResponseTime.count());
  return (open + 1) * static_cast<uint64_t>(endpoint.response_time.count());
}

uint64_t Picker::ConnectionsTo(const std::string& address) const {
  const auto found = connections_.find(address);
  return found == connections_.end() ? 0 : found->second;
}

void Picker::Release(const std::string& endpoint) {
  if (--connections_[endpoint] == 0) connections_.erase(endpoint);
}

// A moving average, of which the newest measurement makes a quarter.
void Picker::RecordResponseTime(const std::string& endpoint, Duration time, Time now) {
  const auto found = endpoints_.find(endpoint);
  if (found == endpoints_.end()) return;
  Endpoint& known = found->second;
  const bool is_measured = known.measured_at && now - *known.measured_at < kMeasurementLifetime;
  known.response_time = is_measured ? (3 * known.response_time + time) / 4 : time;
  known.measured_at = now;
}

}  // namespace kp::balancer
