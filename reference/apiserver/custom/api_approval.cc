#include "reference/apiserver/custom/api_approval.h"

#include "reference/base/strings.h"
#include "reference/cel/library/url.h"

namespace kp::apiserver {

std::optional<Approval> ApprovalOf(const api::Value& definition) {
  const std::string group = "." + definition["spec"]["group"].str();
  if (!group.ends_with(".k8s.io") && !group.ends_with(".kubernetes.io")) return std::nullopt;
  const std::string text = definition["metadata"]["annotations"][kApprovalAnnotation].str();
  const std::string demand = "protected groups must have approval annotation " + Quote(kApprovalAnnotation);
  const std::string source = ", see https://github.com/kubernetes/enhancements/pull/1111";
  if (text.empty()) return Approval{kApprovalMissing, demand + source};
  if (text.starts_with("unapproved")) return Approval{"UnapprovedAnnotation", "not approved: " + Quote(text)};
  cel::Url url;
  if (cel::ReadUrl(text, url).empty() && !url.scheme.empty() && !url.host.empty()) {
    return Approval{kApproved, "approved in " + text};
  }
  return Approval{kApprovalInvalid, demand + " with either a URL or a reason starting with \"unapproved\"" + source};
}

}  // namespace kp::apiserver
