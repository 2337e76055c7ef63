// One interface over recorded histories, whatever is judged: `kubeproof history check`, runs, Python and the
// hunts find checkers by name.
//
//   Result<std::unique_ptr<Checker>> checker = FindChecker("linearizable:register");
//   Result<Verdict> verdict = (*checker)->Check(recording.events);
//
// A checker sees black-box evidence only: invocations and completions, watch events, faults.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "properties/history/operation.h"

namespace kp::checkers {

using history::Event;
using history::Operation;

// In the order of gravity. Unknown is said when a budget ends, or when the history lacks what would
// settle the question (a set that nobody read).
enum class Valid : unsigned char { kTrue, kUnknown, kFalse };
std::string_view ValidName(Valid valid);  // "true", "unknown", "false", as Jepsen's results say

// The details of an invalid history may have a `witness`, from which a report draws its first violation:
//
//   headline   what completes the system's name, such as "lost 3 acknowledged elements"
//   core       the calls that show it, by the indices of their events
//   cycle      for a cycle of transactions, the {kind, because} that leads from each of those calls to the next
struct Verdict {
  Valid valid = Valid::kTrue;
  api::Value details;       // an object, for programs; its fields stand in the checker's header
  std::string explanation;  // for people, lines that end with \n; of a bad history what is wrong and where
  // The evidence. A checker that reports none cannot find a history valid, see RequireEvidence.
  int64_t observations = 0;
  std::string observed = "observations were checked";          // the words that follow the count
  std::string lacking = "the history shows nothing to check";  // the reason for a count of 0
  bool explains_unknown = false;                               // the explanation says why the verdict is kUnknown

  void Observed(size_t count, std::string what, std::string why_none) {
    observations = static_cast<int64_t>(count);
    observed = std::move(what);
    lacking = std::move(why_none);
  }
};

// Without observations, a verdict that is not kFalse becomes kUnknown and states the reason, also as `details.reason`.
Verdict RequireEvidence(Verdict verdict);

class Checker {
 public:
  virtual ~Checker() = default;

  // kInvalidArgument, with the line, for a history that is none (a return without its call) or
  // that holds what this checker does not know.
  Result<Verdict> Check(const std::vector<Event>& events) const;

 private:
  // Check passes the result through RequireEvidence.
  virtual Result<Verdict> Examine(const std::vector<Event>& events) const = 0;
};

struct CheckerKind {
  std::string name;     // "set-full"; with an argument "linearizable:MODEL"
  std::string summary;  // the functions and values that it reads, for --help
  // `argument` is what stands after the colon, "" without one.
  std::function<Result<std::unique_ptr<Checker>>(std::string_view argument)> make;
  // All that its histories may hold: a call of another one is refused, for whoever leaves calls out may find nothing
  // wrong. Empty where `make` gives a checker that knows by itself.
  std::vector<std::string_view> functions = {};
};

const std::vector<CheckerKind>& CheckerKinds();

// kInvalidArgument lists the names.
Result<std::unique_ptr<Checker>> FindChecker(std::string_view name);

// Several checkers as one: the gravest verdict counts; details and explanations stand by name.
Result<std::unique_ptr<Checker>> FindCheckers(const std::vector<std::string>& names);

}  // namespace kp::checkers
