#include "conformance/engine/conform_plan.h"

#include <map>
#include <set>

namespace kp::conformance {

using conformance::Behaviour;
using conformance::Entry;
using conformance::Job;
using reports::Outcome;
using reports::TestResult;

namespace {

Job MakeJob(const BackendHost& host, const Behaviour& behaviour, uint64_t seed) {
  Job job{.behaviour = behaviour, .backend = std::string(host.name()), .seed = seed, .settings = host.settings()};
  job.recipe = host.shape().replay_command(job);
  return job;
}

void PlanOne(const Entry& entry, const std::vector<Behaviour>& tests, BackendHost& host, uint64_t seed, Plan& plan) {
  const auto lack = NotApplicable(entry, host.name(), host.Offers(entry));
  if (lack || tests.empty()) {
    TestResult& result = plan.settled.emplace_back(ResultOf(MakeJob(host, {.id = entry.id}, seed)));
    reports::LeaveOut(result, lack.value_or(reports::Lack(reports::Reason::kUntested, "untested: " + entry.untested)));
    if (!lack) result.outcome = Outcome::kSkipped;
    return;
  }
  for (const Behaviour& test : tests) plan.jobs.push_back({MakeJob(host, test, seed), &entry, &host});
}

}  // namespace

int64_t Needed(const Entry& entry, std::string_view capability) {
  for (const Need& need : entry.needs) {
    if (need.capability == capability) return need.at_least;
  }
  return 0;
}

PlannedJob Plan::At(size_t index) const {
  PlannedJob planned = jobs[index % jobs.size()];
  planned.job.seed += index / jobs.size();
  planned.job.settings = planned.host->settings();
  planned.job.exact_messages = exact_messages;
  planned.job.tolerates_contradictions = tolerates_contradictions;
  planned.job.recipe = planned.host->shape().replay_command(planned.job);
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

JobScheduler::Jobs JobsOf(const Plan& plan, const BackendHost& host, int seed) {
  JobScheduler::Jobs jobs;
  for (size_t i = 0; i < plan.jobs.size(); ++i) {
    if (plan.jobs[i].host == &host) jobs[static_cast<size_t>(seed) * plan.jobs.size() + i] = plan.jobs[i].entry;
  }
  return jobs;
}

void SettleWhatLacks(Plan& plan, BackendHost& host, const std::function<bool()>& is_stopped) {
  std::vector<PlannedJob> possible;
  for (const PlannedJob& planned : plan.jobs) {
    const auto lack = planned.host == &host && !is_stopped() ? host.Lacks(*planned.entry) : std::nullopt;
    // A probe that was interrupted shows nothing.
    if (!lack || is_stopped()) {
      possible.push_back(planned);
      continue;
    }
    reports::LeaveOut(plan.settled.emplace_back(ResultOf(planned.job)), *lack);
  }
  plan.jobs = std::move(possible);
}

Plan MakePlan(const std::vector<const Entry*>& entries, const std::vector<Behaviour>& behaviours, const Hosts& hosts,
              SeedRange seeds) {
  std::map<std::string_view, std::vector<Behaviour>> tests;
  for (const Behaviour& behaviour : behaviours) tests[behaviour.id].push_back(behaviour);
  Plan plan;
  plan.seeds = seeds.count;
  for (const auto& host : hosts) {
    for (const Entry* entry : entries) PlanOne(*entry, tests[entry->id], *host, seeds.first, plan);
  }
  return plan;
}

}  // namespace kp::conformance
