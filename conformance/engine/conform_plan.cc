#include "conformance/engine/conform_plan.h"

#include <map>
#include <set>

#include "conformance/test_image.h"
#include "reference/base/mutant.h"
#include "reports/replay_command.h"

namespace kp::cli {

using conformance::Behaviour;
using conformance::Entry;
using conformance::Job;
using reports::Outcome;
using reports::TestResult;

namespace {

Job MakeJob(const BackendHost& host, const Behaviour& behaviour, uint64_t seed) {
  Job job;
  job.behaviour = behaviour;
  job.backend = host.name();
  job.seed = seed;
  const std::string mutant = ActiveMutant().empty() ? "" : "--mutant " + ActiveMutant() + " ";
  job.recipe = "kubeproof " + mutant + "conform " + host.RecipeFlags() + " --id " + std::string(behaviour.id);
  if (conformance::TestImage() != conformance::kBundledImage && host.backend() != fixtures::Backend::kSim)
    job.recipe += " --image " + reports::ShellWord(conformance::TestImage());
  if (host.backend() == fixtures::Backend::kSim || conformance::IsGenerated(behaviour.id))
    job.recipe += " --seed " + std::to_string(seed);
  return job;
}

void PlanOne(const Entry& entry, const std::vector<Behaviour>& tests, BackendHost& host, uint64_t seed, Plan& plan) {
  const auto lack = conformance::NotApplicable(entry, host.name(), host.Offers(entry));
  if (lack || tests.empty()) {
    TestResult& result = plan.settled.emplace_back(conformance::ResultOf(MakeJob(host, {.id = entry.id}, seed)));
    reports::LeaveOut(result, lack.value_or(reports::Lack(reports::Reason::kUntested, "untested: " + entry.untested)));
    if (!lack) result.outcome = Outcome::kSkipped;
    return;
  }
  for (const Behaviour& test : tests) plan.jobs.push_back({MakeJob(host, test, seed), &entry, &host});
}

}  // namespace

int64_t Needed(const Entry& entry, std::string_view capability) {
  for (const conformance::Need& need : entry.needs) {
    if (need.capability == capability) return need.at_least;
  }
  return 0;
}

PlannedJob Plan::At(size_t index) const {
  PlannedJob planned = jobs[index % jobs.size()];
  planned.job = MakeJob(*planned.host, planned.job.behaviour, planned.job.seed + index / jobs.size());
  planned.job.exact_messages = exact_messages;
  planned.job.tolerates_contradictions = tolerates_contradictions;
  if (!tolerates_contradictions) planned.job.recipe += " --strict";
  if (exact_messages) planned.job.recipe += *exact_messages ? " --messages exact" : " --messages any";
  return planned;
}

std::vector<const Entry*> EntriesOf(const Plan& plan, const BackendHost& host) {
  std::vector<const Entry*> entries;
  std::set<const Entry*> seen;
  for (const PlannedJob& planned : plan.jobs) {
    if (planned.host == &host && seen.insert(planned.entry).second) entries.push_back(planned.entry);
  }
  return entries;
}

void SettleWhatLacks(Plan& plan, BackendHost& host, std::vector<reports::TestResult>& settled,
                     const std::function<bool()>& is_stopped) {
  std::vector<PlannedJob> possible;
  for (const PlannedJob& planned : plan.jobs) {
    const auto lack = planned.host == &host && !is_stopped() ? host.Lacks(*planned.entry) : std::nullopt;
    // A probe that was interrupted shows nothing.
    if (!lack || is_stopped()) {
      possible.push_back(planned);
      continue;
    }
    settled.push_back(conformance::ResultOf(planned.job));
    reports::LeaveOut(settled.back(), *lack);
  }
  plan.jobs = std::move(possible);
}

Plan MakePlan(const std::vector<const Entry*>& entries, const std::vector<Behaviour>& behaviours,
              const std::vector<std::unique_ptr<BackendHost>>& hosts, SeedRange seeds) {
  std::map<std::string_view, std::vector<Behaviour>> tests;
  for (const Behaviour& behaviour : behaviours) tests[behaviour.id].push_back(behaviour);
  Plan plan;
  plan.seeds = seeds.count;
  for (const auto& host : hosts) {
    for (const Entry* entry : entries) PlanOne(*entry, tests[entry->id], *host, seeds.first, plan);
  }
  return plan;
}

}  // namespace kp::cli
