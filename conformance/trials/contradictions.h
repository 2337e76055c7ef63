// Known contradictions between Kubernetes and its documentation, from conformance/properties/contradictions/*.yaml.
//
//   - name: quota-ignores-overhead              # by which the model refers to it
//     model: properties/quota/admission
//     target: "1.29-"                           # the releases that have it, as in reports/version_range.h
//     seen: "1.34.3, 1.37.3"                    # real releases on which the model has met it
//     page: concepts/policy/resource-quotas/    # below https://kubernetes.io/docs/
//     documented: What the text promises, in our own words.
//     observed: What Kubernetes does, with the smallest input.
//     proposal: The change to the code or to the text that would remove the contradiction.
//     link: https://github.com/kubernetes/kubernetes/issues/1   # optional: an existing report
//
// A trial that meets one is counted, and does not fail. Unlike a known deviation of a behaviour, an entry therefore
// hides no other bug of its feature. The last four keys are the draft of a report.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kp::conformance {

struct Contradiction {
  std::string name;
  std::string model;
  std::string target;
  std::string seen;
  std::string page;
  std::string documented;
  std::string observed;
  std::string proposal;
  std::string link;
};

const std::vector<Contradiction>& KnownContradictions();
// Returns true if a server of this version is known to have the contradiction, or if the version is unknown (""). The
// contradiction must exist.
bool IsAcceptedContradiction(std::string_view name, std::string_view version);

}  // namespace kp::conformance
