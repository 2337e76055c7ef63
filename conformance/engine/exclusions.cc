#include "conformance/engine/exclusions.h"

#include <algorithm>

#include "conformance/engine/rehearsal.h"
#include "conformance/engine/rights_survey.h"
#include "conformance/guest/namespace_level.h"
#include "conformance/guest/refusal.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using conformance::Entry;

// A test that was not rehearsed runs, and ends as soon as it is refused a permission or a level.
constexpr Duration kUsualRehearsal = 15s;
// A missing API would fail it instead.
constexpr Duration kCompleteRehearsal = 10min;

bool IsAboutLevels(const Entry& entry) {
  return entry.id.starts_with("pods/standards/") || entry.id == "properties/admission/pod-security";
}
bool HasFixedLevel(const ClusterShape& shape) { return shape.namespace_labels.Has(kEnforceLabel); }

std::optional<reports::Lack> LackOfLevel(const Entry& entry, const Demands& demands, const SurveyFindings& findings) {
  for (const std::string& level : demands.levels) {
    if (level == findings.admission.level || (level != "baseline" && level != "privileged")) continue;
    const std::string need = "needs the Pod Security level " + level;
    if (HasFixedLevel(findings.shape) && !IsAboutLevels(entry))
      return reports::Lack(reports::Reason::kFixedPodSecurityLevel, need + ", and --namespace-labels sets another");
    const auto refused = findings.admission.refused_levels.find(level);
    if (refused != findings.admission.refused_levels.end()) {
      return reports::Lack(reports::Reason::kPodSecurityLevel,
                           need + ", which the cluster does not give to its namespace: " + refused->second);
    }
  }
  return std::nullopt;
}

std::optional<reports::Lack> LackOfRights(const Demands& demands, const Permissions& denied) {
  std::vector<std::string> lacking;
  for (const Permission& permission : demands.needed) {
    if (denied.contains(permission)) lacking.push_back(permission.ToString());
  }
  if (lacking.empty()) return std::nullopt;
  lacking.erase(std::unique(lacking.begin(), lacking.end()), lacking.end());
  return MissingPermission(" may not " + Join(lacking, ", "));
}

}  // namespace

bool NeedsPodSecurity(const Entry& entry) {
  return IsAboutLevels(entry) && entry.id != "pods/standards/have-known-levels-and-versions" &&
         entry.id != "pods/standards/warn-of-existing-pods";
}

Exclusions FindExclusions(fixtures::Cluster& cluster, const std::vector<const Entry*>& entries,
                          const SurveyFindings& findings) {
  const AdmissionSurvey& admission = findings.admission;
  const bool is_administrator = IsAdministrator(cluster);
  const bool limits_levels = admission.level != "privileged" && !admission.is_exempt && !admission.ignores_levels &&
                             (HasFixedLevel(findings.shape) || !admission.refused_levels.empty());
  std::map<std::string, Demands> demands;
  Exclusions exclusions;
  Permissions denied;
  if (!is_administrator || limits_levels || !findings.apis.missing.empty()) {
    demands = Rehearse(entries, {.release = findings.release.served().value_or(kNewestRelease),
                                 .level = admission.level == "privileged" ? "" : admission.level,
                                 .slow = findings.shape.slow,
                                 .disruptive = findings.shape.allow_disruptive,
                                 .limit = findings.apis.missing.empty() ? kUsualRehearsal : kCompleteRehearsal,
                                 .image = findings.shape.image});
  }
  if (!is_administrator) {
    Permissions needed;
    for (const auto& [id, own] : demands) needed.insert(own.needed.begin(), own.needed.end());
    denied = DeniedPermissions(cluster, needed, findings.ns);
    exclusions.remark = "permissions: the user is no administrator, and has " +
                        std::to_string(needed.size() - denied.size()) + " of the " + std::to_string(needed.size()) +
                        " permissions that the tests need";
    if (demands.size() < entries.size()) {
      exclusions.remark += "; there was no time to look at " + std::to_string(entries.size() - demands.size()) +
                           " behaviours, whose tests will find out";
    }
  }
  for (const Entry* entry : entries) {
    std::optional<reports::Lack> lack = findings.release.Lacks(*entry);
    if (admission.is_exempt && NeedsPodSecurity(*entry))
      lack = {reports::Reason::kExemptUser,
              "Pod Security admits a forbidden pod, as if the user or the RuntimeClass of test pods is exempt",
              "pod-security-exemption"};
    if (const auto own = demands.find(entry->id); own != demands.end()) {
      if (!lack) lack = findings.apis.LackOf(own->second.apis);
      if (!lack && limits_levels) lack = LackOfLevel(*entry, own->second, findings);
      if (!lack) lack = LackOfRights(own->second, denied);
    }
    if (lack) exclusions.reasons.emplace(entry->id, *lack);
  }
  return exclusions;
}

}  // namespace kp::conformance
