// The one rule for a test that does not pass on a user's cluster: its failure is set aside only if a control reproduces
// it. A cause that is merely suspected takes the verdict from the test, and so from the run, until the user declares
// it.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "conformance/engine/control.h"

namespace kp::conformance {

class ExaminedTest {
 public:
  // `level` is that of Pod Security in a new namespace. Without a `site`, the surroundings stay unknown.
  ExaminedTest(const Entry& entry, int64_t release, std::string level, const ProbeSite* site)
      : entry_(entry), release_(release), level_(std::move(level)), site_(site) {}

  // Runs the job through `run`, and applies the rule to its result. See RunControl for its effects on the process.
  reports::TestResult Run(Job job, const std::function<reports::TestResult(const Job&)>& run);

 private:
  void Observe(Context& t, const TestEnd& end);
  void Judge(const Control& control, reports::TestResult& result) const;
  void JudgeRefusal(const Control& control, reports::TestResult& result) const;
  // The reason why a failure that no control has reproduced may still not be a bug; "" if there is none.
  std::string DoubtAbout(const Control& control) const;

  const Entry& entry_;
  int64_t release_;
  std::string level_;
  const ProbeSite* site_;
  Job job_;  // as it ran
  std::optional<Ending> ending_;
  bool has_met_conflict_ = false;  // at its last write
  Surroundings surroundings_;
  std::vector<client::Resource> mutated_;  // of the test's objects, those that a foreign webhook or policy may change
  std::optional<reports::Lack> suspect_;
};

}  // namespace kp::conformance
