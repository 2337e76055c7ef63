#include "chaos/hunt/operators/oracles/recovery.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/change_oracles.h"
#include "chaos/hunt/operators/oracles/purpose.h"
#include "chaos/hunt/operators/oracles/readiness.h"
#include "chaos/hunt/operators/oracles/reference.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

// One creation may follow from a cache that does not have the owner's deletion yet.
constexpr int kTooManyRecreations = 3;

size_t CountOfResource(const State& state, std::string_view resource) {
  size_t count = 0;
  for (const auto& [key, objects] : state) count += ResourceOfKey(key) == resource ? objects.size() : 0;
  return count;
}

bool ReportsFailure(const Observation& usual, const Observation& seen) {
  if (seen.has_failed || ReportsProblem(usual, seen)) return true;
  // A counter, such as status.failed.
  return std::ranges::any_of(DifferingFields(usual.state, seen.state), [&](const auto& entry) {
    const auto& [key, field] = entry.first;
    return seen.given.contains(key) && Lower(field).find("fail") != std::string::npos;
  });
}

// The operator may be waiting for an answer that no simulated pod gives.
Findings StillUnready(const Observation& usual, const Observation& seen) {
  if (!usual.unmet.empty() || seen.unmet.empty() || seen.unmet.ends_with(kOutdated) || !seen.unscripted.empty())
    return {};
  return {NotReady(seen)};
}

Finding TooFewPods(const char* rule, const Observation& usual, const Observation& seen) {
  return {.rule = rule,
          .expected = std::to_string(usual.running.size()),
          .actual = std::to_string(seen.running.size()),
          .message = "the number of ready pods stays " + std::to_string(seen.running.size()) + ", not " +
                     std::to_string(usual.running.size()) + ", and the operator reports no failure"};
}

// Some operators mean by Ready only that they have applied the specification, and say so in the reason.
bool ClaimsReadyPods(const std::string& field, const std::string& text, const Fields& all) {
  if (field == "status.conditions[Ready].status" || field == "status.conditions[Available].status") {
    const auto reason = all.find(field.substr(0, field.rfind('.')) + ".reason");
    return text == R"("True")" && (reason == all.end() || !Lower(reason->second).contains("reconcil"));
  }
  if (field == "status.readyReplicas" || field == "status.availableReplicas") return text != "0";
  const bool sums_up = field == "status.phase" || field == "status.state" || field == "status.status";
  return sums_up ? Lower(text) == R"("ready")" || Lower(text) == R"("healthy")"
                 : field == "status.ready" && text == "true";
}

}  // namespace

Finding NotReady(const Observation& seen) {
  const size_t end = seen.unmet.find(' ', seen.unmet.find(' ') + 1);
  return {.rule = rule::kNotReady,
          .object = seen.unmet.substr(0, end),
          .message = "it does not become ready again, and" + seen.unmet.substr(end),
          .evidence = {"status: " + seen.status}};
}

bool IsMadeAgain(std::string_view resource) {
  return resource != kClaims && resource != "persistentvolumes" && resource != "jobs" &&
         resource != "controllerrevisions" && resource != "namespaces" && resource != "pods";
}

Findings AfterDeletion(const std::string& key, const Observation& usual, const Observation& seen) {
  const std::string_view resource = ResourceOfKey(key);
  // A new password would not be the one that the workload knows.
  if (resource == "secrets" && ReportsFailure(usual, seen)) return {};
  // Its successor may have another name.
  if (CountOfResource(seen.state, resource) < CountOfResource(usual.state, resource))
    return {AboutObject(rule::kNotRecreated, key, "is not created again after it was deleted")};
  return StillUnready(usual, seen);
}

Findings AfterEdit(const std::string& key, const Observation& usual, const Observation& seen, const Mask& mask) {
  Findings findings = Differences(usual.state, seen.state, mask);
  std::erase_if(findings, [&](const Finding& each) {
    const bool is_edited = each.field == "spec.replicas" || each.actual.find("edited") != std::string::npos;
    return each.object != key || !is_edited;
  });
  for (Finding& each : findings) {
    each.rule = rule::kNotReverted;
    each.message = "an edit is not reverted: " + each.message;
  }
  return findings.empty() ? StillUnready(usual, seen) : findings;
}

Findings AfterLossOfPod(const Observation& usual, const Observation& seen) {
  if (seen.has_failed || seen.is_finished) return {};
  if (seen.running.size() >= usual.running.size()) return StillUnready(usual, seen);
  if (ReportsFailure(usual, seen) || !NewQuestion(usual, seen).empty()) return {};
  return {TooFewPods(rule::kDoesNotRecover, usual, seen)};
}

Findings AfterFailedJob(const Observation& usual, const Observation& seen) {
  if (ReportsFailure(usual, seen)) return {};
  const auto deletions = [](const Observation& each) {
    return std::ranges::count_if(each.deleted, [](const auto& entry) { return ResourceOfKey(entry.first) == "jobs"; });
  };
  const bool has_retried =
      deletions(seen) > 0 || CountOfResource(seen.state, "jobs") > CountOfResource(usual.state, "jobs");
  if (seen.is_finished && !has_retried)
    return {{.rule = rule::kFailureIgnored, .message = "the status reports success, although the Job has failed"}};
  if (seen.running.size() < usual.running.size()) return {TooFewPods(rule::kFailureIgnored, usual, seen)};
  if (usual.is_finished && !seen.is_finished && !has_retried)
    return {{.rule = rule::kFailureIgnored, .message = "the Job has failed, but is neither retried nor reported"}};
  return StillUnready(usual, seen);
}

Findings AfterOverlap(const Observation& usual, const Observation& seen, const Mask& mask) {
  if (ReportsProblem(usual, seen) || !NewQuestion(usual, seen).empty()) return {};
  Findings findings = Differences(usual.state, seen.state, mask);
  std::erase_if(findings, [](const Finding& each) {
    return !IsEssential(each) || ResourceOfKey(each.object) == "pods" || ResourceOfKey(each.object) == "jobs" ||
           each.field.starts_with("status.");
  });
  if (findings.empty() && seen.running.size() != usual.running.size())
    return {TooFewPods(rule::kDoesNotRecover, usual, seen)};
  return findings.empty() ? StillUnready(usual, seen) : findings;
}

Findings AfterLateDependencies(const Observation& usual, const Observation& seen) {
  if (seen.has_failed || !NewQuestion(usual, seen).empty()) return {};
  if (seen.running.size() >= usual.running.size()) return StillUnready(usual, seen);
  Finding finding = TooFewPods(rule::kDoesNotRecover, usual, seen);
  finding.message = "the number of ready pods stays " + finding.actual + ", not " + finding.expected +
                    ", although the objects that the sample needs exist now";
  return {finding};
}

Findings WithStuckPods(const Observation& usual, const Observation& seen) {
  // Which of several custom resources the pods belong to is unknown.
  if (usual.running.empty() || !seen.running.empty() || seen.given.size() != 1) return {};
  const auto own = seen.state.find(*seen.given.begin());
  if (own == seen.state.end() || !seen.unmet.empty()) return {};
  for (const auto& [field, text] : own->second[0]) {
    if (!ClaimsReadyPods(field, text, own->second[0])) continue;
    return {{.rule = rule::kFalselyReady,
             .object = own->first,
             .field = field,
             .actual = text,
             .message = field + " is " + text + ", although no pod has ever been ready"}};
  }
  return {};
}

Findings AfterNeighbour(const Observation& usual, const Observation& seen, const Mask& mask, const api::Value& sample) {
  Findings findings = Differences(usual.state, seen.state, mask);
  std::erase_if(findings, [](const Finding& each) {
    // The copy may leave something behind, as the sample does, and any write may leave a trace in an annotation.
    const bool is_loss = each.rule == rule::kMissing || (each.rule == rule::kDiffers && !each.expected.empty());
    return !is_loss || each.field.starts_with("status.") || each.field.contains("metadata.annotations");
  });
  for (Finding& each : Replacements(usual, seen)) {
    if (usual.state.contains(each.object) || usual.running.contains(each.object)) findings.push_back(std::move(each));
  }
  // The copy may rightly use up objects of another custom resource of the sample, such as a pool.
  if (usual.given.size() > 1) std::erase_if(findings, [](const Finding& each) { return each.object.contains('*'); });
  const std::string spec = api::ToJson(sample["spec"]);
  const auto is_named = [&](const Finding& each) {
    const std::string name = each.object.substr(each.object.find_last_of("/ ") + 1);
    return name != sample["metadata"]["name"].AsString() && spec.contains(Quote(name));
  };
  if (std::ranges::any_of(findings, is_named)) return {};
  return findings.empty() ? StillUnready(usual, seen) : findings;
}

Findings RecreationsIn(const Observation& seen) {
  Findings findings;
  for (const auto& [key, count] : seen.creations) {
    if (count >= kTooManyRecreations)
      findings.push_back(
          AboutObject(rule::kFightsDeletion, key, "is created repeatedly while its owner is being deleted"));
  }
  return findings;
}

}  // namespace kp::chaos::operators
