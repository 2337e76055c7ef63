#include "conformance/engine/left_out.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "conformance/engine/backend_host.h"
#include "conformance/engine/exclusions.h"
#include "conformance/guest/refusal.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

constexpr size_t kReasonsPerRemedy = 6;
constexpr size_t kLongestReason = 400;
constexpr char kNeedsOwnCluster[] = "need a cluster that kubeproof starts itself";

constexpr char kWaysToTheImage[] = R"(make the test image available to the nodes:
          kubeproof image push kubeproof/testpod REGISTRY/testpod, then --image REGISTRY/testpod (--docker-config FILE for a login)
          kubeproof image export kubeproof/testpod testpod.tar, then on each node: ctr -n k8s.io images import testpod.tar)";

bool Says(std::string_view text, std::string_view words) { return text.find(words) != std::string_view::npos; }

// A flag is named only if nothing else stands in the way of the behaviour.
std::string ReasonWithFlags(const reports::TestResult& result, const conformance::Capabilities& offers) {
  const auto& entries = conformance::BuiltinCatalogue().entries;
  const auto found = entries.find(result.id);
  bool is_slow = result.message == "needs fast-time";
  bool is_disruptive = result.message == "needs disruption";
  if (!is_slow && !is_disruptive) return result.message;
  if (found != entries.end() && !offers.empty()) {
    conformance::Capabilities with_flags = offers;
    with_flags["fast-time"] = with_flags["disruption"] = 1;
    if (const auto other = conformance::NotApplicable(found->second, "remote", with_flags)) return *other;
    is_slow = Needed(found->second, "fast-time") > 0 && !offers.contains("fast-time");
    is_disruptive = Needed(found->second, "disruption") > 0 && !offers.contains("disruption");
  }
  if (is_slow && is_disruptive) return "take a long time, and change shared state: add --slow --allow-disruptive";
  return is_slow ? "take a long time: add --slow" : "change nodes or shared settings: add --allow-disruptive";
}

bool LacksNodes(std::string_view reason) {
  return reason.starts_with("needs nodes") || reason.starts_with("needs registered-nodes") || reason == "needs dns";
}

// The catalogue's words for a need mean little to a user.
std::string Explained(const std::string& reason) {
  if (reason.starts_with("does not run on ")) return kNeedsOwnCluster;
  if (LacksNodes(reason)) {
    const size_t equals = reason.find('=');
    return equals == std::string::npos ? "need a node that takes test pods"
                                       : "need " + reason.substr(equals + 1) + " nodes that take test pods";
  }
  if (reason == "needs dual-stack") return "need a cluster with both IPv4 and IPv6";
  if (reason == "needs single-stack") return "need a cluster with only one IP family";
  if (reason.starts_with("needs ") && std::ranges::count(reason, ' ') == 1) return kNeedsOwnCluster;
  const std::string line = reason.substr(0, reason.find('\n'));
  return line.size() > kLongestReason ? line.substr(0, kLongestReason) + "..." : line;
}

std::string RemedyForPolicy(const std::string& reason) {
  const bool is_about_pods = reason.starts_with(kNoPods) || Says(reason, "test's pods: ");
  const std::string lower = Lower(reason);
  const std::string exemption = "exempt namespaces with the label kubeproof.test/run from the policy";
  if (!is_about_pods && Says(lower, " label"))
    return "add labels with --pod-patch or --namespace-labels, or " + exemption;
  if (!is_about_pods) return exemption;
  if (Says(lower, "image") || Says(lower, "registr")) return "name an image that the policy allows with --image";
  return "give the test pods what the policy asks for with --pod-patch FILE";
}

// "" if there is none, or if the reason names it.
std::string RemedyFor(const std::string& reason, const LeftOutOptions& options) {
  if (LacksNodes(reason)) return options.more_nodes;
  if (reason.starts_with(kExemptUser)) return "use a user and a RuntimeClass that are not exempt";
  if (Says(reason, conformance::kUserLacks)) {
    return "grant the ClusterRole that `kubeproof conform --print-rbac` prints for this selection";
  }
  if (reason.starts_with(kNeedsLevel)) {
    return Says(reason, "--namespace-labels") ? "remove pod-security.kubernetes.io/enforce from --namespace-labels"
                                              : "allow this level for namespaces with the label kubeproof.test/run";
  }
  if (Says(reason, conformance::kPolicyRejects)) return RemedyForPolicy(reason);
  if (reason.starts_with(kOldKubelet)) return "upgrade the kubelets, or select newer nodes with --pod-patch FILE";
  if (reason.starts_with(kNotServed)) return "enable the API with the API server's flag --runtime-config";
  const bool lacks_command = Says(reason, " as the test image does") || Says(reason, "the relay of the test image");
  return reason.starts_with(kNoImage) || lacks_command ? kWaysToTheImage : "";
}

struct Group {
  std::string remedy;
  std::vector<std::pair<size_t, std::string>> reasons;  // with the number of their behaviours
  size_t size = 0;
};

std::string Line(size_t count, const std::string& text) {
  const std::string number = std::to_string(count);
  return "\n" + std::string(6 - std::min<size_t>(number.size(), 5), ' ') + number + "  " + text;
}

std::string Lines(Group group) {
  std::ranges::stable_sort(group.reasons, std::greater(), &std::pair<size_t, std::string>::first);
  std::string text;
  size_t rest = group.size;
  for (size_t i = 0; i < std::min(group.reasons.size(), kReasonsPerRemedy); ++i) {
    text += Line(group.reasons[i].first, group.reasons[i].second);
    rest -= group.reasons[i].first;
  }
  if (rest > 0) text += Line(rest, "have similar reasons, which the report lists");
  return text + (group.remedy.empty() ? "" : "\n        to include them, " + group.remedy);
}

}  // namespace

std::string LeftOut(const std::vector<reports::TestResult>& settled, const LeftOutOptions& options) {
  std::map<std::pair<std::string, std::string>, std::set<std::string>> behaviours;  // by remedy and reason
  for (const reports::TestResult& result : settled) {
    const std::string reason = ReasonWithFlags(result, options.offers);
    behaviours[{RemedyFor(reason, options), Explained(reason)}].insert(result.id);
  }
  if (behaviours.empty()) return "left out: nothing";
  std::vector<Group> groups;
  size_t all = 0;
  for (const auto& [key, ids] : behaviours) {
    const auto& [remedy, reason] = key;
    if (groups.empty() || remedy.empty() || remedy != groups.back().remedy) groups.push_back({remedy});
    groups.back().reasons.emplace_back(ids.size(), reason);
    groups.back().size += ids.size();
    all += ids.size();
  }
  std::ranges::stable_sort(groups, std::greater(), &Group::size);
  std::string text = "left out: " + std::to_string(all) + (all == 1 ? " behaviour" : " behaviours");
  for (const Group& group : groups) text += Lines(group);
  return text;
}

}  // namespace kp::cli
