#include "chaos/operators/hunt_operator.h"

#include <algorithm>
#include <set>

#include "fixtures/faults/fault_table.h"
#include "reference/base/random.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::chaos {
namespace {

constexpr int kMostWrites = 8;  // of a step, at which faults come
constexpr size_t kMostTogether = 3;

class Search {
 public:
  Search(const OperatorHunt& hunt, const std::function<void(const OperatorFinding&)>& tell)
      : hunt_(hunt), tell_(tell), random_(hunt.seed) {}

  Result<OperatorReport> Run() {
    deadline_ = clock_.Now() + hunt_.time;
    if (Status learned = Learn(); !learned.ok()) return learned;
    if (!report_.findings.empty()) return report_;  // nothing to compare with
    if (!hunt_.plan.empty()) {
      const auto tried = Try(hunt_.plan);
      if (!tried.ok()) return tried.status();
      return report_;
    }
    std::vector<TimedApiFault> moments = SingleFaults(reference_.writes, hunt_.only);
    random_.Shuffle(moments);
    for (const TimedApiFault& fault : moments) {
      if (clock_.Now() >= deadline_) return report_;
      if (found_.contains(fault.fault)) continue;
      if (const auto tried = Try({fault}); !tried.ok()) return tried.status();
    }
    report_.complete = true;
    while (clock_.Now() < deadline_ && moments.size() >= kMostTogether) {
      std::vector<TimedApiFault> plan;
      for (size_t i = 0; i < kMostTogether; ++i) {
        const TimedApiFault& fault = moments[random_.Below(moments.size())];
        const bool known = found_.contains(fault.fault) || std::ranges::find(plan, fault) != plan.end();
        if (!known) plan.push_back(fault);
      }
      if (plan.size() < 2) break;
      if (const auto tried = Try(plan); !tried.ok()) return tried.status();
    }
    return report_;
  }

 private:
  // What two runs without faults agree on.
  Status Learn() {
    const auto first = RunTrial(hunt_.hunted, {}, nullptr, {});
    if (!first.ok()) return first.status();
    if (first->step != 0) return Report({{}, first->step, first->problems});
    bystanders_ = BystandersOf(first->made);
    const auto second = RunTrial(hunt_.hunted, {}, nullptr, bystanders_);
    if (!second.ok()) return second.status();
    if (second->step != 0) return Report({{}, second->step, second->problems});
    const auto third = RunTrial(hunt_.hunted, {}, nullptr, bystanders_);
    if (!third.ok()) return third.status();
    if (third->step != 0) return Report({{}, third->step, third->problems});
    reference_.states = second->states;
    reference_.writes = second->writes;
    for (size_t i = 0; i < second->states.size(); ++i) {
      reference_.masks.push_back(DifferingFields(second->states[i], third->states[i]));
    }
    const std::vector<std::string> remains = RemainsOf(*third);
    return remains.empty() ? Status::Ok() : Report({{}, static_cast<int>(third->states.size()), remains});
  }

  Status Report(OperatorFinding finding) {
    for (const TimedApiFault& fault : finding.plan) found_.insert(fault.fault);
    tell_(finding);
    report_.findings.push_back(std::move(finding));
    return Status::Ok();
  }

  // A finding counts if it comes again, with as few faults as will do.
  Result<bool> Try(std::vector<TimedApiFault> plan) {
    auto failed = Fails(plan);
    if (!failed.ok()) return failed.status();
    if (failed->step == 0) return false;
    for (size_t i = 0; plan.size() > 1 && i < plan.size();) {
      std::vector<TimedApiFault> fewer = plan;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
      const auto less = Fails(fewer);
      if (!less.ok()) return less.status();
      if (less->step == 0) {
        ++i;
      } else {
        plan = std::move(fewer);
        failed = less;
      }
    }
    const auto again = Fails(plan);
    if (!again.ok()) return again.status();
    if (again->step == 0) return false;
    if (Status told = Report({plan, again->step, again->problems}); !told.ok()) return told;
    return true;
  }

  Result<TrialEnd> Fails(const std::vector<TimedApiFault>& plan) {
    ++report_.trials;
    return RunTrial(hunt_.hunted, plan, &reference_, bystanders_);
  }

  const OperatorHunt& hunt_;
  const std::function<void(const OperatorFinding&)>& tell_;
  runtime::posix::PosixEnv clock_{{.name = "hunt"}};
  Random random_;
  Time deadline_{};
  Reference reference_;
  std::vector<api::Value> bystanders_;
  std::set<FaultKind> found_;
  OperatorReport report_;
};

}  // namespace

std::vector<TimedApiFault> SingleFaults(const std::vector<int>& writes, const std::vector<FaultKind>& only) {
  std::vector<TimedApiFault> faults;
  for (const FaultInfo& info : FaultsIn(Scope::kRequest)) {
    if (!only.empty() && std::ranges::find(only, info.kind) == only.end()) continue;
    for (int step = 1; step <= static_cast<int>(writes.size()); ++step) {
      if (info.Has(fixtures::kLasts)) faults.push_back({info.kind, step, 0});
      const int most = info.Has(fixtures::kLasts) ? 0 : std::min(writes[static_cast<size_t>(step) - 1], kMostWrites);
      for (int write = 1; write <= most; ++write) faults.push_back({info.kind, step, write});
    }
  }
  return faults;
}

Result<OperatorReport> HuntOperator(const OperatorHunt& hunt, const std::function<void(const OperatorFinding&)>& tell) {
  return Search(hunt, tell).Run();
}

}  // namespace kp::chaos
