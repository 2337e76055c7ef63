#include "conformance/properties/scheduling/preemption_choices.h"

#include <algorithm>
#include <map>

namespace kp::conformance::scheduling {
namespace {

using Pods = Choices::Pods;

bool IsAmong(const Value& pod, const Pods& pods) {
  return std::ranges::any_of(pods, [&](const Value& each) { return each["name"] == pod["name"]; });
}

int64_t DomainOf(int64_t node, const Value& key) { return key == Value("zone") ? node / 2 : node; }

int64_t Highest(const Pods& pods) {
  int64_t highest = 0;
  for (const Value& pod : pods) highest = std::max(highest, pod["priority"].AsInt());
  return highest;
}

}  // namespace

int64_t Covered(const Value& budget, const std::vector<Value>& pods) {
  return std::ranges::count_if(
      pods, [&](const Value& pod) { return std::ranges::count(budget["apps"].items(), pod["app"]) > 0; });
}

int64_t Choices::RoomWithout(int64_t node, const Pods& gone) const {
  int64_t room = kRoom;
  for (const Value& other : residents_) {
    if (other["node"].AsInt() == node && !IsAmong(other, gone)) room -= other["size"].AsInt();
  }
  return room;
}

int64_t Choices::PlacesWithout(int64_t node, const Pods& gone) const {
  const auto stays = [&](const Value& other) { return other["node"].AsInt() == node && !IsAmong(other, gone); };
  return kPlaces - std::ranges::count_if(residents_, stays);
}

bool Choices::KeepsSkew(int64_t node, const Pods& gone) const {
  const Value& spread = pod_["spread"];
  if (spread.is_null()) return true;
  std::map<int64_t, int64_t> counts;
  for (const int64_t each : {0, 1, 2}) {
    if (pod_["barred"] == Value(each) && spread["nodeAffinityPolicy"] == Value("Honor")) continue;
    counts[DomainOf(each, spread["key"])] += std::ranges::count_if(residents_, [&](const Value& other) {
      return other["node"].AsInt() == each && !IsAmong(other, gone) && Covered(spread, {other}) > 0;
    });
  }
  const int64_t own = counts[DomainOf(node, spread["key"])] + Covered(spread, {pod_});
  return std::ranges::all_of(counts,
                             [&](const auto& other) { return own - other.second <= spread["maxSkew"].AsInt(); });
}

bool Choices::Fits(int64_t node, const Pods& gone) const {
  if (pod_["barred"] == Value(node) || (node == 2 && pod_["intolerant"].AsBool())) return false;
  if (PlacesWithout(node, gone) < 1 || !KeepsSkew(node, gone)) return false;
  bool has_needed = pod_["needs"].empty();
  for (const Value& other : residents_) {
    if (IsAmong(other, gone)) continue;
    const bool is_here = other["node"].AsInt() == node;
    const auto finds = [&](const Value& terms, const Value& found) {
      return std::ranges::any_of(terms.items(), [&](const Value& term) {
        return term["app"] == found["app"] &&
               DomainOf(node, term["key"]) == DomainOf(other["node"].AsInt(), term["key"]);
      });
    };
    if (finds(pod_["avoids"], other) || finds(other["avoids"], pod_)) return false;
    if (is_here && pod_["port"].AsBool() && other["port"].AsBool()) return false;
    has_needed |= finds(pod_["needs"], other);
  }
  return has_needed && RoomWithout(node, gone) >= pod_["size"].AsInt();
}

std::vector<int64_t> Choices::NodesWithout(const Pods& gone) const {
  std::vector<int64_t> nodes = {0, 1, 2};
  std::erase_if(nodes, [&](int64_t node) { return !Fits(node, gone); });
  return nodes;
}

Pods Choices::Lower(int64_t node) const {
  Pods lower = residents_;
  std::erase_if(lower, [&](const Value& other) {
    return other["node"].AsInt() != node || other["priority"].AsInt() >= pod_["priority"].AsInt();
  });
  return lower;
}

std::vector<int64_t> Choices::Candidates() const {
  std::vector<int64_t> nodes = {0, 1, 2};
  std::erase_if(nodes, [&](int64_t node) { return !Fits(node, Lower(node)); });
  return nodes;
}

std::vector<Pods> Choices::Sufficient(int64_t node) const {
  const Pods lower = Lower(node);
  std::vector<Pods> sets;
  for (size_t mask = 1; mask < size_t{1} << lower.size(); ++mask) {
    Pods set;
    for (size_t i = 0; i < lower.size(); ++i) {
      if ((mask >> i & 1U) != 0) set.push_back(lower[i]);
    }
    if (Fits(node, set)) sets.push_back(set);
  }
  if (sets.size() > 1) sets.pop_back();  // that of all pods
  return sets;
}

int64_t Choices::Spare(const Value& budget) const {
  return std::max<int64_t>(Covered(budget, residents_) - budget["minAvailable"].AsInt(), 0);
}

// The victims with a budget that preemption on their node could violate.
int64_t Choices::Protected(const Pods& victims) const {
  return std::ranges::count_if(victims, [&](const Value& victim) {
    return std::ranges::any_of(budgets_, [&](const Value& budget) {
      return Covered(budget, {victim}) > 0 && Covered(budget, Lower(victim["node"].AsInt())) > Spare(budget);
    });
  });
}

// The most victims by which one budget is violated.
int64_t Choices::Excess(const Pods& victims) const {
  int64_t excess = 0;
  for (const Value& budget : budgets_) excess = std::max(excess, Covered(budget, victims) - Spare(budget));
  return excess;
}

// Budgets are respected with best effort, so victims are wrong only if other ones are clearly better.
std::vector<Pods> Choices::AllowedVictims() const {
  std::vector<std::vector<Pods>> by_node;
  std::vector<Pods> all;
  for (const int64_t node : Candidates()) {
    by_node.push_back(Sufficient(node));
    all.insert(all.end(), by_node.back().begin(), by_node.back().end());
  }
  std::vector<Pods> allowed = all;
  std::erase_if(allowed, [&](const Pods& victims) {
    const auto is_harmless = [&](const Pods& other) {
      return Protected(other) == 0 && (Excess(victims) > 0 || Highest(other) < Highest(victims));
    };
    const auto is_cheaper = [&](const Pods& other) {
      return Protected(other) <= Excess(victims) && Highest(other) < Highest(victims);
    };
    const auto is_better_node = [&](const std::vector<Pods>& sets) { return std::ranges::all_of(sets, is_cheaper); };
    return std::ranges::any_of(all, is_harmless) || std::ranges::any_of(by_node, is_better_node);
  });
  return allowed;
}

}  // namespace kp::conformance::scheduling
