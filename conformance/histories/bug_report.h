// The verdict on a history, and the report on an invalid one.
#pragma once

#include "conformance/histories/run.h"
#include "properties/checkers/checker.h"

namespace kp::conformance::histories {

checkers::Verdict VerdictOn(const std::vector<history::Event>& events, const std::string& checker);

struct BugReport {
  std::string message;         // the operations that contradict each other, the rule and its page
  std::string counterexample;  // YAML comments: the message, and a part of the history that is invalid by itself
};

// The checker of `check` rejects the history.
BugReport ReportOn(const std::vector<history::Event>& events, const Check& check, const std::string& server);

}  // namespace kp::conformance::histories
