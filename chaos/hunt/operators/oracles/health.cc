#include "chaos/hunt/operators/oracles/health.h"

#include <algorithm>
#include <array>

#include "chaos/hunt/operators/oracles/change_oracles.h"
#include "chaos/hunt/operators/oracles/readiness.h"
#include "chaos/hunt/operators/oracles/recovery.h"
#include "chaos/hunt/operators/oracles/signature.h"

namespace kp::chaos::operators {
namespace {

constexpr size_t kMostCauses = 6;

// A status rightly tells of a restart, and claims are kept by design.
Findings LastingDifferences(const Observation& before, const Observation& after, const Mask& mask) {
  Findings differences = Differences(before.state, after.state, mask);
  std::erase_if(differences, [](const Finding& each) {
    const bool has_time = (each.object + each.field + each.expected + each.actual).find(kSomeTime) != std::string::npos;
    const std::string_view resource = ResourceOfKey(each.object);
    return each.field.starts_with("status") || has_time || resource == kClaims || resource == "jobs";
  });
  return differences;
}

// Even a random value, such as a password, has to stay. The operator's own objects may name its process.
Findings ChangesByRestart(const Observation& at_start, const Observation& before, const Observation& now) {
  Findings changes = LastingDifferences(before, now, {});
  std::erase_if(changes, [&](const Finding& each) {
    return std::ranges::any_of(at_start.written, [&](const std::string& key) { return each.object.starts_with(key); });
  });
  return changes;
}

Findings ProblemsOfStep(const Step& step, const std::vector<Observation>& seen, const Mask& mask) {
  const Observation& now = seen.back();
  const Observation& before = seen[seen.size() - 2];
  if (step.kind == Step::Kind::kDelete) return Leaks(seen[0], now);
  if (step.kind == Step::Kind::kRecreate) return LastingDifferences(before, now, mask);
  if (step.undoes > 0) {
    const Observation& original = seen[static_cast<size_t>(step.undoes) - 1];
    const bool is_declined = ReportsProblem(before, now) && ReportsProblem(original, now);
    return is_declined ? Findings() : LastingEffects(original.state, before.state, now.state, mask);
  }
  if (step.kind == Step::Kind::kRestart) return ProblemsOfRestart(seen[0], before, now);
  if (step.kind != Step::Kind::kUpgrade) return {};
  Findings findings = Replacements(before, now);
  Findings changes = ChangesByRestart(seen[0], before, now);
  // A new release may change labels and add objects, as long as the workload keeps running with its credentials.
  findings.append_range(RegeneratedSecrets(seen[0], before, now, mask));
  std::stable_partition(changes.begin(), changes.end(),
                        [](const Finding& each) { return each.field.starts_with("spec.template."); });
  // The pods follow a template sooner or later, even if the workload leaves their replacement to the operator.
  if (findings.empty() && !changes.empty() && changes[0].field.starts_with("spec.template.") &&
      !now.given.contains(changes[0].object)) {
    findings.push_back({.rule = rule::kTemplateChanged,
                        .object = changes[0].object,
                        .message = "its pod template is changed, so its pods have to be replaced"});
  }
  changes.resize(findings.empty() ? 0 : std::min(changes.size(), kMostCauses));
  for (const Finding& change : changes) findings.back().evidence.push_back(reports::Sentence(change));
  return findings;
}

// A pod's default answer may keep the operator from finishing, and a resource that is suspended need not be ready.
Findings LostReadiness(const Scenario& scenario, const std::vector<Observation>& seen) {
  const Observation& now = seen.back();
  const Observation& before = seen[seen.size() - 2];
  const bool is_judged = seen.size() > 2 && !scenario.name.empty() && scenario.purpose != Purpose::kSuspension &&
                         now.unscripted.empty() && seen[1].unmet.empty() && before.unmet.empty();
  // A change may be declined, but a restart or a new object may not.
  const bool is_declined = scenario.steps[seen.size() - 2].kind == Step::Kind::kChange && ReportsProblem(before, now);
  if (!is_judged || is_declined || now.unmet.empty() || now.unmet.ends_with(kOutdated)) return {};
  return {NotReady(now)};
}

// The hunt has no network and only the operator's own CRDs, so the errors that follow from that are not its fault.
// text of: the libraries of Go
Findings SilentFailure(const StepRecord& step) {
  const Observation& seen = step.end;
  const bool is_of_hunt =
      std::ranges::any_of(std::array{"dial ", "no such ", "no matches for ", "connection ", "EOF", "timeout",
                                     "deadline", "forbidden", "the server could not find", "has been modified"},
                          [&](const char* words) { return step.lasting_error.contains(words); });
  if (step.lasting_error.empty() || is_of_hunt || !seen.unready.empty() || !seen.unscripted.empty() ||
      ReportsProblem({}, seen))
    return {};
  return {{.rule = rule::kFailsSilently,
           .field = WithoutValues(step.lasting_error),
           .message = "its reconciliation keeps failing, and it reports that only in its log: " + step.lasting_error}};
}

}  // namespace

bool MayBeBlocked(const RunRecord& run, const Findings& problems) {
  return run.is_cut_off && !problems.empty() && std::ranges::all_of(problems, [](const Finding& each) {
           return each.rule == rule::kNeverDeleted || each.rule == rule::kValueIgnored || each.rule == rule::kDiffers;
         });
}

bool MayBeBlocked(const RunRecord& run, const Findings& problems, int step) {
  const bool has_created = !run.steps[static_cast<size_t>(step)].end.creations.empty();
  Findings others = problems;
  for (Finding& each : others) {
    if (!has_created && each.rule == rule::kMissing) each.rule = rule::kDiffers;
  }
  return MayBeBlocked(run, others);
}

Findings ProblemsOfRestart(const Observation& at_start, const Observation& before, const Observation& now) {
  Findings findings = Replacements(before, now);
  std::ranges::move(ChangesByRestart(at_start, before, now), std::back_inserter(findings));
  return findings;
}

Findings MissingPermissions(const RunRecord& run) {
  return MissingPermissions(run.denied_permissions, kRepeatedDenials);
}

Findings MissingPermissions(const Counts& denied, int least) {
  Findings findings;
  for (const auto& [permission, count] : denied) {
    const std::string resource = permission.substr(permission.rfind(' ') + 1);
    if (count >= least && resource != "events" && resource != "events.events.k8s.io")
      findings.push_back(LacksPermission(permission));
  }
  return findings;
}

std::map<int, Findings> ProblemsWithoutFaults(const Scenario& scenario, const RunRecord& run,
                                              const Reference& reference) {
  std::map<int, Findings> problems;
  std::vector<Observation> seen = {reference.General(run.steps[0].end)};
  for (size_t step = 1; step < run.steps.size(); ++step) {
    seen.push_back(reference.General(run.steps[step].end));
    Findings& findings = problems[static_cast<int>(step)] =
        ProblemsOfStep(scenario.steps[step - 1], seen, reference.mask());
    // The hunt itself deletes all objects of --objects. After a loss, the other problems are its consequences.
    if (Findings losses = Losses(seen.back()); !losses.empty() && !scenario.name.empty()) {
      findings = std::move(losses);
    } else if (scenario.steps[step - 1].kind != Step::Kind::kDelete) {
      std::ranges::move(LostReadiness(scenario, seen), std::back_inserter(findings));
    }
    if (findings.empty()) findings = SilentFailure(run.steps[step]);
    for (const auto& [identity, update] : seen.back().wrong_updates) findings.push_back(update);
  }
  for (const Finding& missing : MissingPermissions(run)) {
    int step = 0;
    while (step + 1 < std::ssize(seen) && !seen[static_cast<size_t>(step)].denied.contains(missing.field)) ++step;
    problems[step].push_back(missing);
  }
  return problems;
}

}  // namespace kp::chaos::operators
