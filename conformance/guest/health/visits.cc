#include "conformance/guest/health/visits.h"

#include <algorithm>
#include <map>

namespace kp::conformance::health {
namespace {

using api::Value;

constexpr std::string_view kControlPlaneRoles[] = {"node-role.kubernetes.io/control-plane",
                                                   "node-role.kubernetes.io/master"};

bool IsOfControlPlane(const Value& node) {
  return std::ranges::any_of(kControlPlaneRoles, [&](auto role) { return node["metadata"]["labels"].Has(role); });
}

// Whether only the taint of its role keeps the tests' pods away.
bool IsReservedForControlPlane(const TestSettings& settings, const Value& node) {
  Value others = Value::EmptyArray();
  for (const Value& taint : node["spec"]["taints"].items()) {
    const bool is_of_role = std::ranges::count(kControlPlaneRoles, taint["key"].AsString()) > 0;
    if (!is_of_role || taint["effect"] != Value("NoSchedule")) others = others.Append(taint);
  }
  return !settings.TakesPods(node) && settings.TakesPods(node.With({"spec", "taints"}, others));
}

// Every provider has its own label for pools, so all labels count. Those that few nodes share, such as names, do not.
std::vector<std::vector<std::string>> TraitsOf(const std::vector<Value>& nodes, size_t most_values) {
  std::vector<std::map<std::string, std::string>> all;
  std::map<std::string, std::set<std::string>> values;
  for (const Value& node : nodes) {
    std::map<std::string, std::string>& own = all.emplace_back();
    for (const Value& fields : {node["metadata"]["labels"], node["status"]["nodeInfo"]}) {
      for (const api::Member& field : fields.members()) own[std::string(field.key.text())] = field.value.str();
    }
    for (const auto& [key, value] : own) values[key].insert(value);
  }
  std::vector<std::vector<std::string>> traits;
  for (const auto& own : all) {
    traits.emplace_back();
    for (const auto& [key, value] : own) {
      if (values[key].size() <= most_values) traits.back().push_back(key + "=" + value);
    }
  }
  return traits;
}

}  // namespace

std::vector<Value> SampleNodes(std::vector<Value> nodes, const std::set<std::string>& suspects, size_t most) {
  if (nodes.size() <= most) return nodes;
  const std::vector<std::vector<std::string>> traits = TraitsOf(nodes, most);
  std::map<std::string, int> chosen;  // the number of nodes with a trait
  std::set<size_t> taken;
  while (taken.size() < most) {
    std::pair<double, size_t> best = {-1, 0};
    for (size_t i = 0; i < nodes.size(); ++i) {
      if (taken.contains(i)) continue;
      // Suspects get at most half of the places by right.
      double gain = suspects.contains(NameOf(nodes[i])) && taken.size() < most / 2 ? 1e9 : 0;
      for (const std::string& trait : traits[i]) gain += chosen[trait] == 0 ? 1e3 : 1.0 / chosen[trait];
      if (gain > best.first) best = {gain, i};
    }
    taken.insert(best.second);
    for (const std::string& trait : traits[best.second]) ++chosen[trait];
  }
  std::vector<Value> sample;
  sample.reserve(most);
  for (const size_t index : taken) sample.push_back(nodes[index]);
  return sample;
}

Visits PlanVisits(Examination& exam, const std::vector<Value>& nodes, const std::set<std::string>& suspects) {
  const TestSettings& settings = exam.settings();
  Visits visits{.sees_control_plane = std::ranges::any_of(nodes, IsOfControlPlane)};
  // A pod on the control plane alone would not show that the cluster can run workloads.
  // The handler of a RuntimeClass is often installed only on workers.
  const bool takes_extras = exam.options().is_thorough && !settings.rules.patch["spec"].Has("runtimeClassName") &&
                            std::ranges::any_of(nodes, [&](const Value& node) { return settings.TakesPods(node); });
  std::vector<Value> open;
  std::ranges::copy_if(nodes, std::back_inserter(open), [&](const Value& node) {
    return settings.TakesPods(node) || (takes_extras && IsReservedForControlPlane(settings, node));
  });
  const size_t eligible = open.size();
  // Each run draws other nodes among equal ones.
  for (size_t i = eligible > exam.options().most_nodes ? eligible : 0; i > 1; --i) {
    std::swap(open[i - 1], open[exam.cluster().env().random().Next() % i]);
  }
  for (const Value& node : SampleNodes(std::move(open), suspects, exam.options().most_nodes)) {
    visits.all.push_back({node, !settings.TakesPods(node)});
  }
  std::ranges::sort(visits.all, {}, &Visit::name);
  if (visits.all.size() < eligible) {
    exam.report().limits.push_back("the health check ran pods on a sample of " + std::to_string(visits.all.size()) +
                                   " of " + std::to_string(eligible) +
                                   " nodes: first those in doubt, and then evenly by their labels and versions");
  }
  if (eligible < nodes.size() && exam.options().is_thorough) {
    exam.report().limits.push_back("the health check read the state of " +
                                   CountOf(static_cast<int64_t>(nodes.size() - eligible), "node") +
                                   " without test pods, but ran nothing there");
  }
  return visits;
}

}  // namespace kp::conformance::health
