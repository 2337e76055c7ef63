#include "chaos/hunt/operators/oracles/purpose.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/change_oracles.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

Findings UnexpandedClaims(const State& before, const State& changed, const State& created) {
  constexpr char kSize[] = "spec.resources.requests.storage";
  Findings findings;
  for (const auto& [key, claims] : before) {
    if (ResourceOfKey(key) != kClaims || !changed.contains(key) || !created.contains(key)) continue;
    const std::string old = Merged(claims)[kSize];
    const std::string wanted = Merged(created.at(key))[kSize];
    if (Merged(changed.at(key))[kSize] != old || wanted == old) continue;
    findings.push_back({.rule = rule::kValueIgnored,
                        .object = key,
                        .field = kSize,
                        .expected = wanted,
                        .actual = old,
                        .message = std::string(kSize) + " stays " + old + ", but a new object gets " + wanted});
  }
  return findings;
}

std::string ImagesOf(const Observation& seen) {
  std::set<std::string> images;
  for (const auto& [key, own] : seen.running) images.insert(own);
  return Join({images.begin(), images.end()}, "; ");
}

bool HasChangedOthers(const Observation& before, const Observation& changed) {
  return std::ranges::any_of(DifferingFields(before.state, changed.state),
                             [&](const auto& entry) { return !changed.given.contains(entry.first.first); });
}

}  // namespace

bool IsEssential(const Finding& difference) {
  const std::string& field = difference.field;
  if (field.starts_with("spec.volumeClaimTemplates")) return false;  // the claims decide
  return field.ends_with(".replicas") || field.ends_with(".image") || field.ends_with(".suspend") ||
         field.find(".resources.") != std::string::npos;
}

Findings MissedPurpose(const Observation& before, const Observation& changed, const Observation& created,
                       const Mask& mask) {
  if (ReportsProblem(before, changed) || !created.unmet.empty()) return {};
  Findings findings = IgnoredEffects(before.state, changed.state, created.state, mask);
  const bool has_reacted = HasChangedOthers(before, changed);
  std::erase_if(findings, [&](const Finding& each) {
    return changed.given.contains(each.object) || (has_reacted && !IsEssential(each));
  });
  std::ranges::move(UnexpandedClaims(before.state, changed.state, created.state), std::back_inserter(findings));
  // An operator may ask its pods before it adds or replaces one.
  if (!findings.empty() || !changed.unscripted.empty()) return findings;
  const std::string old = std::to_string(before.running.size());
  const std::string wanted = std::to_string(created.running.size());
  if (changed.running.size() == before.running.size() && wanted != old) {
    return {{.rule = rule::kValueIgnored,
             .field = "pods",
             .expected = wanted,
             .actual = old,
             .message = "the number of ready pods stays " + old + ", but a new object gets " + wanted}};
  }
  // The pods of a Job are kept until they end.
  if (changed.had_job_pods || ImagesOf(changed) != ImagesOf(before) || ImagesOf(created) == ImagesOf(before)) return {};
  return {{.rule = rule::kPodsNotUpdated,
           .message =
               "the pods keep running " + ImagesOf(before) + ", but those of a new object run " + ImagesOf(created)}};
}

}  // namespace kp::chaos::operators
