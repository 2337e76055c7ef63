// The behaviour of an operator without faults, as several runs of one scenario agree on it.
#pragma once

#include <string>
#include <vector>

#include "chaos/hunt/operators/oracles/observation.h"

namespace kp::chaos::operators {

class Reference {
 public:
  // All runs have made the same steps.
  explicit Reference(const std::vector<RunRecord>& runs);

  // Adds the variation in the first `steps` records of another run, which have met no fault.
  void Learn(const RunRecord& run, size_t steps);

  // Stops comparing the objects of these problems, which differ in ways that cannot be learned.
  void LeaveOut(const Findings& problems);

  // That of the first run, with general names.
  const RunRecord& run() const { return run_; }
  const Mask& mask() const { return mask_; }
  // Replaces the parts of names that are random by *.
  Observation General(Observation seen) const;
  std::string GeneralKey(const std::string& key, std::vector<std::string>* random_parts = nullptr) const;

  // The differences from the state after this step, in objects that the operator writes.
  Findings WrongState(size_t step, const Observation& general) const;
  // The same for an operator that has missed a change and its reversal. It need not have the traces of those.
  Findings WrongStateAfterMissing(size_t step, const Observation& general) const;
  // The same for a sample whose Jobs end. An operator that a fault has delayed never sees them running, so the fields
  // of its objects may lack the traces of that.
  Findings WrongOutcome(size_t step, const Observation& general) const;
  // The objects that were deleted more often than in any run without faults. An operator that has read an old
  // specification rightly follows it, so `is_stale` limits this to the objects that hold data.
  Findings NeedlessDeletions(size_t step, const Observation& general, bool is_stale) const;
  // The random values of Secrets that this step has changed, although it keeps them in the run without faults.
  Findings Regenerated(size_t step, const Observation& before, const Observation& general) const;

 private:
  using Pattern = std::vector<std::string>;  // the parts of a key, in which "*5" is a random one of five characters

  void LearnNames(const Observation& a, const Observation& b);

  std::set<Pattern> patterns_;
  RunRecord run_;
  Mask mask_;
};

// The values of Secrets that differ, and that the mask shows to be random. The operator's own Secrets do not count.
Findings RegeneratedSecrets(const Observation& at_start, const Observation& before, const Observation& now,
                            const Mask& mask);

// "pods a/b is replaced 2 times, not 1". The count is higher than `allowed`.
Finding TooManyDeletions(const Observation& seen, const std::string& key, int count, int allowed);

}  // namespace kp::chaos::operators
