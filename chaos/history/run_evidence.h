// The evidence of `kubeproof history record`, summed over its seeds.
//
// Operations must have succeeded, and each fault that the user named must have had an effect with at least one seed.
// With --nemesis swarm, one effect of any fault is enough. Without --nemesis, none is needed. A history without
// overlapping operations passes with that limit, unless it has hardly any.
#pragma once

#include "chaos/history/history_run.h"
#include "chaos/history/seed_report.h"
#include "reports/claim.h"

namespace kp::chaos {

class SeedEvidence {
 public:
  explicit SeedEvidence(const HistoryOptions& options) : options_(options), last_{.seed = options.seed} {}

  void Add(const SeedReport& report);
  const SeedReport& last() const { return last_; }
  int valid_runs() const { return valid_runs_; }
  reports::Claim ToClaim() const;

 private:
  void NeedOperations(reports::Claim& claim) const;
  void NeedFaults(reports::Claim& claim) const;

  const HistoryOptions& options_;
  SeedReport last_;
  history::Activity total_;  // of the valid runs
  int64_t observations_ = 0;
  int valid_runs_ = 0;
  int empty_runs_ = 0;
  int runs_without_effect_ = 0;
};

}  // namespace kp::chaos
