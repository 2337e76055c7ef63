#include "conformance/engine/left_out.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "conformance/engine/backend_host.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using reports::Lack;
using reports::Reason;

constexpr size_t kReasonsPerRemedy = 6;
constexpr size_t kLongestReason = 400;
constexpr char kNeedsOwnCluster[] = "need a cluster that kubeproof starts itself";

constexpr char kWaysToTheImage[] = R"(make the test image available to the nodes:
          kubeproof image push kubeproof/testpod REGISTRY/testpod, then --image REGISTRY/testpod (--docker-config FILE for a login)
          kubeproof image export kubeproof/testpod testpod.tar, then on each node: ctr -n k8s.io images import testpod.tar)";

bool Says(std::string_view text, std::string_view words) { return text.find(words) != std::string_view::npos; }

// A flag is named only if nothing else stands in the way of the behaviour.
Lack ReasonWithFlags(const reports::TestResult& result, const Capabilities& offers) {
  const auto& entries = BuiltinCatalogue().entries;
  const auto found = entries.find(result.id);
  bool is_slow = result.lacking == "fast-time";
  bool is_disruptive = result.lacking == "disruption";
  if (!is_slow && !is_disruptive) return {result.reason, result.message, result.lacking};
  if (found != entries.end() && !offers.empty()) {
    Capabilities with_flags = offers;
    with_flags["fast-time"] = with_flags["disruption"] = 1;
    if (const auto other = NotApplicable(found->second, "remote", with_flags)) return *other;
    is_slow = Needed(found->second, "fast-time") > 0 && !offers.contains("fast-time");
    is_disruptive = Needed(found->second, "disruption") > 0 && !offers.contains("disruption");
  }
  if (is_slow && is_disruptive) return "take a long time, and change shared state: add --slow --allow-disruptive";
  return is_slow ? "take a long time: add --slow" : "change nodes or shared settings: add --allow-disruptive";
}

bool LacksNodes(const Lack& lack) {
  const std::string name = lack.capability.substr(0, lack.capability.find('>'));
  return name == "nodes" || name == "registered-nodes" || name == "dns";
}

// The catalogue's words for a need mean little to a user.
std::string Explained(const Lack& lack) {
  if (LacksNodes(lack)) {
    const size_t equals = lack.capability.find('=');
    return equals == std::string::npos ? "need a node that takes test pods"
                                       : "need " + lack.capability.substr(equals + 1) + " nodes that take test pods";
  }
  if (lack.capability == "dual-stack") return "need a cluster with both IPv4 and IPv6";
  if (lack.capability == "single-stack") return "need a cluster with only one IP family";
  if (lack.reason == Reason::kOtherBackend || lack.reason == Reason::kCapability) return kNeedsOwnCluster;
  const std::string line = lack.message.substr(0, lack.message.find('\n'));
  return line.size() > kLongestReason ? line.substr(0, kLongestReason) + "..." : line;
}

// text of: the cluster's admission policies
std::string RemedyForPolicy(const Lack& lack) {
  const bool is_about_pods = lack.reason != Reason::kPolicy;
  const std::string lower = Lower(lack.message);
  const std::string exemption = "exempt namespaces with the label kubeproof.test/run from the policy";
  if (!is_about_pods && Says(lower, " label"))
    return "add labels with --pod-patch or --namespace-labels, or " + exemption;
  if (!is_about_pods) return exemption;
  if (Says(lower, "image") || Says(lower, "registr")) return "name an image that the policy allows with --image";
  return "give the test pods what the policy asks for with --pod-patch FILE";
}

// "" if there is none, or if the reason names it.
std::string RemedyFor(const Lack& lack, const LeftOutOptions& options) {
  switch (lack.reason) {
    case Reason::kExemptUser: return "use a user and a RuntimeClass that are not exempt";
    case Reason::kPermission:
    case Reason::kNoPodsByPermission:
      return "grant the ClusterRole that `kubeproof conform --print-rbac` prints for this selection";
    case Reason::kFixedPodSecurityLevel: return "remove pod-security.kubernetes.io/enforce from --namespace-labels";
    case Reason::kPodSecurityLevel: return "allow this level for namespaces with the label kubeproof.test/run";
    case Reason::kPolicy:
    case Reason::kPolicyOfPods:
    case Reason::kNoPodsByPolicy: return RemedyForPolicy(lack);
    case Reason::kOldKubelet: return "upgrade the kubelets, or select newer nodes with --pod-patch FILE";
    case Reason::kApiNotServed: return "enable the API with the API server's flag --runtime-config";
    case Reason::kNoImage:
    case Reason::kNoCommand: return kWaysToTheImage;
    default: return LacksNodes(lack) ? options.more_nodes : "";
  }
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
    const Lack reason = ReasonWithFlags(result, options.offers);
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

}  // namespace kp::conformance
