#include "properties/linearizability/search.h"

#include <new>
#include <optional>

#include "properties/linearizability/depth_first.h"
#include "properties/linearizability/frontier.h"

namespace kp::linearizability {

std::string_view AnswerName(Answer answer) {
  switch (answer) {
    case Answer::kLegal: return "linearizable";
    case Answer::kIllegal: return "not linearizable";
    case Answer::kUnknown: return "unknown";
  }
  return "?";
}

namespace {

uint32_t Actions(const Problem& problem) {
  uint32_t actions = 1;
  for (const Step& step : problem.steps) actions = std::max(actions, step.action + 1);
  return actions;
}

// One search in the competition. It is made when its turn comes: most histories are short and need one of them.
template <typename Kind>
class Competitor {
 public:
  Competitor(const Problem& problem, Transitions& transitions, bool takes_part)
      : problem_(problem), transitions_(transitions), goes_on_(takes_part) {}

  bool goes_on() const { return goes_on_; }
  bool too_big() const { return too_big_; }
  const Verdict& verdict() const { return verdict_; }

  // Whether it knows. What takes too much memory gives it back, and leaves all of it to the other.
  bool Run(const Budget& turn) {
    if (!goes_on_) return false;
    try {
      if (!search_) search_.emplace(problem_, transitions_);
      const bool knows = search_->Run(turn);
      verdict_ = search_->verdict();
      if (knows || search_->bytes() <= turn.bytes) return knows;
    } catch (const std::bad_alloc&) {  // the process may have less than the search was told
    }
    too_big_ = true;
    goes_on_ = false;
    search_.reset();
    return false;
  }

 private:
  const Problem& problem_;
  Transitions& transitions_;
  std::optional<Kind> search_;
  bool goes_on_;
  bool too_big_ = false;
  Verdict verdict_;
};

// Why, but for what the searches met.
std::string Ended(const Budget& budget, uint64_t steps, bool too_big) {
  if (too_big) return "memory budget of " + std::to_string(budget.bytes >> 20) + " MiB used up";
  if (steps == budget.steps) return "budget of " + std::to_string(budget.steps) + " steps used up";
  return "gave up after " + std::to_string(steps) + " steps, the second half of which made no progress";
}

Verdict Stopped(const Verdict& frontier, const Verdict& depth, const std::string& why) {
  Verdict verdict;
  verdict.moment = std::max(frontier.moment, depth.moment);
  verdict.steps = frontier.steps + depth.steps;
  verdict.bytes = frontier.bytes + depth.bytes;
  verdict.reason =
      why + ": " + frontier.reason + (frontier.reason.empty() || depth.reason.empty() ? "" : "; ") + depth.reason;
  return verdict;
}

// Of the model's own search, where it has one that may take part.
std::optional<Verdict> SearchAlone(const Problem& problem, const Model& model, const Budget& budget, Method method) {
  if (method != Method::kBoth || problem.linked) return std::nullopt;
  return model.SearchAlone(problem, budget);
}

template <size_t Words>
Verdict Compete(const Problem& problem, Model& model, const Budget& budget, Method method) {
  Transitions transitions(model, Actions(problem), budget.bytes);
  Competitor<Frontier<Words>> frontier(problem, transitions, method != Method::kDepthFirst);
  Competitor<DepthFirst<Words>> depth(problem, transitions, method != Method::kFrontier);
  // Long enough for a walk without a wrong turn.
  const uint64_t first_turn = std::max<uint64_t>(4096, 2 * problem.steps.size());
  size_t furthest = 0;
  for (uint64_t steps = std::min(budget.steps, first_turn);; steps = std::min(2 * steps, budget.steps)) {
    const auto turn = [&] {
      return Budget{.steps = steps, .bytes = frontier.goes_on() && depth.goes_on() ? budget.bytes / 2 : budget.bytes};
    };
    if (depth.Run(turn())) return depth.verdict();
    if (frontier.Run(turn())) return frontier.verdict();
    if (steps <= first_turn) {
      if (std::optional<Verdict> alone = SearchAlone(problem, model, budget, method)) return *std::move(alone);
    }
    const size_t reached = std::max(frontier.verdict().moment, depth.verdict().moment);
    const bool stuck = budget.patience > 0 && steps >= budget.patience && reached <= furthest;
    // One order after the other takes little memory, and may lead to the end all the same.
    if (stuck && depth.Run({.steps = std::min(2 * steps, budget.steps), .bytes = turn().bytes})) return depth.verdict();
    if (stuck || steps == budget.steps || (!frontier.goes_on() && !depth.goes_on())) {
      const bool too_big = !stuck && (frontier.too_big() || depth.too_big());
      return Stopped(frontier.verdict(), depth.verdict(), Ended(budget, steps, too_big));
    }
    furthest = std::max(furthest, reached);
  }
}

Verdict SearchAsItIs(const Problem& problem, Model& model, const Budget& budget, Method method) {
  if (problem.slots <= 64) return Compete<1>(problem, model, budget, method);
  if (problem.slots <= 256) return Compete<4>(problem, model, budget, method);
  if (problem.slots <= 1024) return Compete<16>(problem, model, budget, method);
  if (std::optional<Verdict> alone = SearchAlone(problem, model, budget, method)) return *std::move(alone);
  return {.reason = std::to_string(problem.slots) + " operations are open at once; 1024 is the limit"};
}

struct Foreseen {
  Verdict verdict;
  bool is_early;  // it may have seen at the given moment that a later one cannot be explained
};

Foreseen SearchWithForesight(const Problem& problem, Model& model, const Budget& budget, Method method) {
  model.Foresee(&problem);
  const std::optional<Problem> simple = Simplify(problem, model);
  Foreseen found{SearchAsItIs(simple ? *simple : problem, model, budget, method), model.dead_end() != nullptr};
  model.Foresee(nullptr);
  return found;
}

}  // namespace

Verdict Decide(const Problem& problem, Model& model, const Budget& budget, Method method) {
  return SearchWithForesight(problem, model, budget, method).verdict;
}

Verdict Search(const Problem& problem, Model& model, const Budget& budget, Method method) {
  Foreseen found = SearchWithForesight(problem, model, budget, method);
  if (found.verdict.answer != Answer::kIllegal || !found.is_early) return std::move(found.verdict);
  // The first return up to which the history is bad lies between that moment and the last.
  std::vector<size_t> returns;
  for (size_t i = found.verdict.moment; i < problem.moments.size(); ++i) {
    if (problem.moments[i].is_return) returns.push_back(i);
  }
  size_t first = 0;
  for (size_t last = returns.size() - 1; first < last;) {
    const size_t middle = first + (last - first) / 2;
    const Verdict part = Decide(Until(problem, returns[middle]), model, budget, method);
    found.verdict.steps += part.steps;
    if (part.answer == Answer::kIllegal) {
      last = middle;
    } else {
      first = middle + 1;
    }
  }
  found.verdict.moment = returns[first];
  return std::move(found.verdict);
}

}  // namespace kp::linearizability
