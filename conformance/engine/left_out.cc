#include "conformance/engine/left_out.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "conformance/engine/backend_host.h"

namespace kp::cli {
namespace {

// A flag that would change it, or what the need means to somebody who does not know the catalogue.
std::string Explained(const std::string& reason) {
  if (reason == "needs fast-time") return "take a long time: add --slow";
  if (reason == "needs disruption") return "change nodes or shared settings: add --allow-disruptive";
  if (reason.starts_with("does not run on ")) return "need a cluster that kubeproof starts itself";
  return reason;
}

constexpr char kWaysToTheImage[] = R"(
to include the tests that run pods, make the test image available to the nodes:
  kubeproof image push kubeproof/testpod REGISTRY/testpod, then --image REGISTRY/testpod (--docker-config FILE for a login)
  kubeproof image export kubeproof/testpod testpod.tar, then on each node: ctr -n k8s.io images import testpod.tar
or use a busybox image that the nodes can pull, which is enough for most of these tests: --image busybox)";

}  // namespace

std::string LeftOut(const std::vector<reports::TestResult>& settled) {
  std::map<std::string, std::set<std::string>> behaviours;
  for (const reports::TestResult& result : settled) behaviours[Explained(result.message)].insert(result.id);
  std::vector<std::pair<size_t, std::string>> reasons;
  size_t all = 0;
  for (const auto& [reason, ids] : behaviours) {
    reasons.emplace_back(ids.size(), reason);
    all += ids.size();
  }
  if (reasons.empty()) return "left out: nothing";
  std::ranges::stable_sort(reasons, std::greater(), &std::pair<size_t, std::string>::first);
  std::string text = "left out: " + std::to_string(all) + " behaviours";
  for (const auto& [count, reason] : reasons) {
    const std::string number = std::to_string(count);
    text += "\n" + std::string(6 - std::min<size_t>(number.size(), 5), ' ') + number + "  " + reason;
  }
  const auto lacks_image = [](const auto& reason) { return reason.second.starts_with(kNoImage); };
  return text + (std::ranges::any_of(reasons, lacks_image) ? kWaysToTheImage : "");
}

}  // namespace kp::cli
