#include "properties/linearizability/check.h"

#include <algorithm>

#include "properties/history/value_ids.h"
#include "properties/linearizability/brute_force.h"
#include "properties/linearizability/explain.h"
#include "properties/linearizability/walk.h"
#include "reference/api/codecs/json.h"

namespace kp::linearizability {

namespace {

using history::EventType;
using history::kNever;
using history::Operation;

std::vector<ObjectVerdict> ByObject(std::vector<Operation> operations, const ModelKind& kind) {
  const bool alone = !kind.by_key || std::all_of(operations.begin(), operations.end(), [&](const Operation& each) {
    return history::AreEqual(each.key, operations[0].key);
  });
  if (alone && !operations.empty()) {
    std::vector<ObjectVerdict> one(1);
    if (kind.by_key) one[0].key = operations[0].key;
    one[0].operations = std::move(operations);
    return one;
  }
  history::ValueIds keys;
  std::vector<ObjectVerdict> objects;
  for (Operation& operation : operations) {
    const size_t place = keys.Of(operation.key);
    if (place == objects.size()) objects.push_back({.key = operation.key});
    objects[place].operations.push_back(std::move(operation));
  }
  if (objects.size() < 2) return objects;
  std::vector<std::pair<std::string, size_t>> names;
  for (size_t i = 0; i < objects.size(); ++i) names.emplace_back(api::ToJson(objects[i].key), i);
  std::sort(names.begin(), names.end());
  std::vector<ObjectVerdict> sorted;
  sorted.reserve(objects.size());
  for (const auto& [name, place] : names) sorted.push_back(std::move(objects[place]));
  return sorted;
}

std::vector<Operation> Only(const std::vector<Operation>& operations, const std::vector<size_t>& indices) {
  std::vector<Operation> chosen;
  chosen.reserve(indices.size());
  for (size_t index : indices) chosen.push_back(operations[index]);
  return chosen;
}

// What had happened before event `end`. What returned later is open, though its result is known.
std::vector<Operation> Before(const std::vector<Operation>& operations, size_t end) {
  std::vector<Operation> earlier;
  for (const Operation& operation : operations) {
    if (operation.call >= end) break;
    earlier.push_back(operation);
    if (operation.completion >= end && operation.outcome != EventType::kFail) earlier.back().completion = kNever;
  }
  return earlier;
}

// For the first bad return, when it is known that there is one.
constexpr uint64_t kStepsForTheFirst = 200'000;

class Judge {
 public:
  Judge(ObjectVerdict& object, const ModelKind& kind, const CheckOptions& options)
      : object_(object), kind_(kind), options_(options) {}

  Status Take() {
    std::unique_ptr<Model> model = kind_.make();
    Result<Problem> problem = Reduce(*model, object_.operations);
    if (!problem.ok()) return problem.status();
    std::optional<Guess> guess;
    if (options_.method == Method::kBoth) {
      if (const auto step = model->FindImpossible(*problem)) {
        guess = Guess{.suspects = {problem->steps[*step].operation}};
      } else {
        guess = GuessOf(object_.operations);
      }
    }
    if (guess && !guess->suspects.empty() && Convict(guess->suspects)) return Status::Ok();
    Budget budget = options_.budget;
    if (proof_) budget.steps = std::min(budget.steps, kStepsForTheFirst);
    Verdict verdict = Settle(object_.operations, *problem, *model, guess, budget);
    if (proof_ && verdict.answer == Answer::kUnknown) {
      object_.steps += verdict.steps;
      object_.answer = Answer::kIllegal;
      object_.first_bad = proof_->suspects[proof_->bad];
      if (options_.shrink) object_.core = CoreOf(proof_->alone, proof_->bad, proof_->suspects);
      return Status::Ok();
    }
    object_.answer = verdict.answer;
    object_.reason = verdict.reason;
    object_.steps += verdict.steps;
    if (verdict.answer == Answer::kLegal) {
      const std::string wrong = CheckOrder(*problem, *model, verdict.order);
      CHECK(wrong.empty()) << "the search's order does not hold: " << wrong;
      object_.order.reserve(verdict.order.size());
      for (uint32_t step : verdict.order) object_.order.push_back(problem->steps[step].operation);
    } else if (verdict.answer == Answer::kUnknown) {
      if (verdict.moment > 0) object_.in_doubt = problem->steps[problem->moments[verdict.moment].step].operation;
    } else {
      object_.first_bad = problem->steps[problem->moments[verdict.moment].step].operation;
      if (options_.shrink) object_.core = FindCore(object_.operations, object_.first_bad, kind_, options_.budget);
    }
    return Status::Ok();
  }

 private:
  // Searches the suspects alone. When they are bad, so is the history; then what was before is looked at again,
  // until all before the first bad return is explained.
  bool Convict(std::vector<size_t> suspects) {
    std::vector<Operation> earlier = object_.operations;
    std::vector<size_t> convicted;
    for (;;) {
      const std::vector<Operation> alone = Only(earlier, suspects);
      const std::optional<size_t> bad = FirstBad(alone);
      if (!bad) return false;
      proof_ = Proof{alone, *bad, suspects};
      convicted.push_back(object_.first_bad = suspects[*bad]);
      std::vector<size_t> known = suspects;
      earlier = Before(earlier, alone[*bad].completion);
      for (std::vector<size_t>* list : {&convicted, &known}) {
        std::erase_if(*list, [&](size_t each) { return each >= earlier.size(); });  // called later
      }
      std::vector<size_t> others = Unexplained(earlier, convicted, known);
      if (others.empty()) {
        object_.answer = Answer::kIllegal;
        if (options_.shrink) object_.core = CoreOf(alone, *bad, suspects);
        return true;
      }
      suspects = std::move(others);
    }
  }

  // New suspects, or none when all is explained. Those that were convicted are open by then: it is guessed that they
  // have not happened, else that they have. What was suspected before stays so, for it may be in the way of others.
  std::vector<size_t> Unexplained(const std::vector<Operation>& earlier, const std::vector<size_t>& convicted,
                                  const std::vector<size_t>& known) {
    std::vector<Operation> without = earlier;
    for (size_t each : convicted) without[each].outcome = EventType::kFail;
    for (const bool happened : {false, true}) {
      std::optional<Guess> guess = GuessOf(happened ? earlier : without);
      if (!guess || guess->suspects.empty()) {
        if (Explained(earlier, guess)) return {};
        if (!guess) break;
        continue;
      }
      for (size_t each : known) guess->Suspect(each);
      if (FirstBad(Only(earlier, guess->suspects))) return guess->suspects;
    }
    return convicted;  // which are good alone: nobody knows
  }

  std::optional<Guess> GuessOf(const std::vector<Operation>& operations) const {
    return kind_.guess ? kind_.guess(operations) : std::nullopt;
  }

  std::optional<size_t> FirstBad(const std::vector<Operation>& operations) {
    std::unique_ptr<Model> model = kind_.make();
    Result<Problem> problem = Reduce(*model, operations);
    if (!problem.ok()) return std::nullopt;
    Verdict verdict = Search(*problem, *model, options_.budget);
    object_.steps += verdict.steps;
    if (verdict.answer != Answer::kIllegal) return std::nullopt;
    return problem->steps[problem->moments[verdict.moment].step].operation;
  }

  bool Explained(const std::vector<Operation>& operations, const std::optional<Guess>& guess) {
    std::unique_ptr<Model> model = kind_.make();
    Result<Problem> problem = Reduce(*model, operations);
    if (!problem.ok()) return false;
    // A wrong guess is not worth a long search.
    Budget budget = options_.budget;
    budget.steps = std::min(budget.steps, guess ? 4 * problem->steps.size() + 1000 : kStepsForTheFirst);
    Verdict verdict = Settle(operations, *problem, *model, guess, budget);
    object_.steps += verdict.steps;
    return verdict.answer == Answer::kLegal;
  }

  // By the guessed order, else by a search. The problem is then the one that the order explains: with the guessed
  // results, which are some of those that it may have had.
  Verdict Settle(const std::vector<Operation>& operations, Problem& problem, Model& model,
                 const std::optional<Guess>& guess, const Budget& budget) const {
    if (guess && !guess->places.empty()) {
      Problem told = guess->results.empty() ? problem : Told(operations, model, *guess);
      Guide(told, *guess);
      if (auto order = Walk(told, model)) {
        const uint64_t steps = order->size();
        problem = std::move(told);
        return {.answer = Answer::kLegal, .order = *std::move(order), .steps = steps};
      }
      Guide(problem, *guess);
    }
    return Search(problem, model, budget, options_.method);
  }

  static Problem Told(std::vector<Operation> operations, Model& model, const Guess& guess) {
    for (const auto& [index, result] : guess.results) {
      operations[index].outcome = EventType::kOk;
      operations[index].output = result;
    }
    Result<Problem> told = Reduce(model, operations);
    CHECK(told.ok()) << told.status().ToString();
    return *std::move(told);
  }

  Core CoreOf(const std::vector<Operation>& alone, size_t bad, const std::vector<size_t>& suspects) const {
    Core core = FindCore(alone, bad, kind_, options_.budget);
    for (CoreOperation& each : core.operations) {
      each.operation = suspects[each.operation];
      for (size_t& index : each.explained_without_it) index = suspects[index];
    }
    for (std::vector<size_t>* more : {&core.optional, &core.open}) {
      for (size_t& index : *more) index = suspects[index];
    }
    core.why = Why(object_.operations, core, kind_);  // all of them may tell more than the suspects
    return core;
  }

  // Operations that are bad alone, so that all are. Another return may have been bad before.
  struct Proof {
    std::vector<Operation> alone;
    size_t bad;  // of these
    std::vector<size_t> suspects;
  };

  std::optional<Proof> proof_;
  ObjectVerdict& object_;
  const ModelKind& kind_;
  const CheckOptions& options_;
};

// One bad object decides. So each is looked at for a short time first, and those that need more, the small ones
// first, only while all others are good.
Status JudgeAll(std::vector<ObjectVerdict>& objects, const ModelKind& kind, const CheckOptions& options) {
  constexpr uint64_t kFirstSteps = 100'000;
  bool bad = false;
  std::vector<ObjectVerdict*> hard;
  for (ObjectVerdict& object : objects) {
    CheckOptions first = options;
    if (objects.size() > 1) {
      first.budget.steps = std::min<uint64_t>(options.budget.steps, kFirstSteps + 8 * object.operations.size());
    }
    if (Status status = Judge(object, kind, first).Take(); !status.ok()) return status;
    bad = bad || object.answer == Answer::kIllegal;
    const bool gave_up_early = first.budget.steps < options.budget.steps;
    if (object.answer == Answer::kUnknown && gave_up_early) hard.push_back(&object);
  }
  std::ranges::stable_sort(hard, {}, [](const ObjectVerdict* object) { return object->operations.size(); });
  for (ObjectVerdict* object : hard) {
    if (bad) {
      object->reason += "; the search was not continued because another object is not linearizable";
      continue;
    }
    if (Status status = Judge(*object, kind, options).Take(); !status.ok()) return status;
    bad = object->answer == Answer::kIllegal;
  }
  return Status::Ok();
}

}  // namespace

Result<Report> Check(std::vector<Operation> operations, const ModelKind& kind, const CheckOptions& options) {
  Report report{.objects = ByObject(std::move(operations), kind)};
  if (Status status = JudgeAll(report.objects, kind, options); !status.ok()) return status;
  for (const ObjectVerdict& object : report.objects) {
    if (object.answer == Answer::kIllegal) report.answer = Answer::kIllegal;
    if (object.answer == Answer::kUnknown && report.answer == Answer::kLegal) report.answer = Answer::kUnknown;
  }
  return report;
}

}  // namespace kp::linearizability
