#include "properties/linearizability/core.h"

#include <algorithm>
#include <map>

#include "properties/linearizability/explain.h"
#include "properties/linearizability/restart.h"
#include "properties/linearizability/search.h"
#include "properties/shrink/minimize.h"

namespace kp::linearizability {

namespace {

using history::Operation;

// A check within a shrink: what it cannot settle quickly counts as not bad.
constexpr Budget kQuick{.steps = 20'000, .patience = 0, .bytes = size_t{64} << 20};
// Of all checks of one shrink. Who waits for the verdict gets a core that is longer than it need be.
constexpr uint64_t kMostSteps = 200'000;
// And of those that say what would explain the history.
constexpr uint64_t kMostStepsToExplain = 50'000;

// A client of its own, for whom no other call has to wait.
int64_t Nobody(size_t operation) { return -1 - static_cast<int64_t>(operation); }

enum class Relaxation : unsigned char { kWeaken, kEarlier, kLater };

struct Item {
  size_t operation = 0;
  Action action = 0;
  bool pure = false;
  bool open = false;      // optional from the beginning
  bool weakened = false;  // left out when pure, else optional and at any time
  bool earlier = false;
  bool later = false;

  bool& Field(Relaxation relaxation) {
    switch (relaxation) {
      case Relaxation::kWeaken: return weakened;
      case Relaxation::kEarlier: return earlier;
      case Relaxation::kLater: return later;
    }
    return weakened;
  }
  bool IsOptional() const { return weakened || open; }
};

class Shrinker {
 public:
  Shrinker(const std::vector<Operation>& operations, size_t first_bad, const ModelKind& kind, size_t bytes)
      : kind_(kind), operations_(operations), first_bad_(first_bad), end_(operations[first_bad].completion) {
    quick_.bytes = std::min(quick_.bytes, bytes);
    std::unique_ptr<Model> model = kind.make();
    for (size_t i = 0; i < operations.size() && operations[i].call < end_; ++i) {
      const Operation& operation = operations[i];
      if (operation.outcome == history::EventType::kFail) continue;
      Result<std::optional<Action>> action = model->Recognise(operation);
      if (!action.ok() || !action->has_value()) continue;
      const bool open = operation.outcome != history::EventType::kOk || operation.completion > end_;
      const bool pure = model->IsPure(**action);
      if (!open || !pure) all_.push_back({.operation = i, .action = **action, .pure = pure, .open = open});
    }
  }

  Core Take() {
    const bool ended = Shrink();
    limit_ = spent_ + kMostStepsToExplain;
    Core core;
    for (Item& item : items_) {
      if (item.IsOptional()) {
        if (!item.pure) (item.weakened || item.earlier ? core.optional : core.open).push_back(item.operation);
        continue;
      }
      core.operations.push_back({.operation = item.operation,
                                 .any_time_before = item.earlier,
                                 .any_time_after = item.later,
                                 .explained_without_it = Without(item)});
    }
    core.unfinished = ended;
    return core;
  }

 private:
  // Whether it was ended before nothing could be relaxed any more.
  bool Shrink() {
    if (const std::optional<bool> ended = StartFromPart()) {
      constexpr size_t kAllCanBeTried = 16;
      if (all_.size() > kAllCanBeTried) return *ended;
      RelaxAll();
      return Ended();
    }
    Narrow();
    RelaxAll();
    constexpr size_t kFew = 4;  // which tell more than what the object did since it was as new
    const bool ended = Ended();
    const size_t needed = Needed();
    if (needed <= kFew || is_part_ || !ForgetBeginning()) return ended;
    std::vector<Item> whole = std::move(items_);
    limit_ = spent_ + kMostSteps;
    Narrow();
    RelaxAll();
    if (Needed() < needed) return Ended();
    items_ = std::move(whole);
    return ended;
  }

  void RelaxAll() {
    for (Relaxation relaxation : {Relaxation::kWeaken, Relaxation::kEarlier, Relaxation::kLater}) Relax(relaxation);
  }
  size_t Needed() const {
    return static_cast<size_t>(std::ranges::count_if(items_, [](const Item& item) { return !item.IsOptional(); }));
  }

  // What is enough to make one part of the object bad is enough for all of it, whatever happened to the others. Nothing
  // when no part is bad alone, else whether the search for the fewest operations was ended.
  std::optional<bool> StartFromPart() {
    if (!kind_.parts) return std::nullopt;
    ModelKind whole = kind_;
    whole.parts = nullptr;
    std::vector<Item> fewest;
    size_t count = history::kNever;
    bool ended = false;
    for (const std::vector<Operation>& part : kind_.parts(operations_, first_bad_)) {
      Shrinker shrinker(part, first_bad_, whole, quick_.bytes);
      shrinker.is_part_ = true;
      shrinker.items_ = shrinker.all_;
      if (shrinker.Judge().answer != Answer::kIllegal) continue;
      const bool was_ended = shrinker.Shrink();
      if (shrinker.Needed() >= count) continue;
      count = shrinker.Needed();
      ended = was_ended;
      fewest = std::move(shrinker.items_);
    }
    if (count == history::kNever) return std::nullopt;
    items_ = all_;
    auto next = fewest.begin();
    for (Item& item : items_) {
      while (next != fewest.end() && next->operation < item.operation) ++next;
      item.weakened = true;
      if (next == fewest.end() || next->operation != item.operation) continue;
      item.weakened = next->weakened;
      item.earlier = next->earlier;
      item.later = next->later;
    }
    return ended;
  }

  // Up to the last time at which the object was as new. False when there is no such time.
  bool ForgetBeginning() {
    std::vector<size_t> sources;
    std::swap(items_, all_);
    const std::vector<Operation> built = Build(sources);
    std::swap(items_, all_);
    std::unique_ptr<Model> model = kind_.make();
    const Result<Problem> problem = Reduce(*model, built);
    CHECK(problem.ok()) << problem.status().ToString();
    const size_t restart = LastRestart(*problem, *model);
    if (restart == 0) return false;
    std::vector<bool> gone(operations_.size());
    for (const Step& step : problem->steps) {
      if (!step.crashed && step.returns < restart) gone[sources[step.operation]] = true;
    }
    std::erase_if(all_, [&](const Item& item) { return gone[item.operation]; });
    return true;
  }

  // Most of a long history is too old to matter: the last few operations are tried first, with all before them relaxed
  // at once, then twice as many, until it is bad.
  void Narrow() {
    for (size_t last = 16; last < all_.size(); last *= 2) {
      items_ = Latest(last, last);
      if (Judge().answer != Answer::kIllegal) continue;
      // So far only some of the optional operations were there to explain it.
      std::vector<Item> some = std::exchange(items_, Latest(last, all_.size()));
      if (Judge().answer != Answer::kIllegal) continue;
      items_ = std::move(some);
      return;
    }
    items_ = all_;
  }

  // The last `count` of all, and of the older ones that change something the last `alike` of each action.
  std::vector<Item> Latest(size_t count, size_t alike) const {
    std::vector<Item> items(all_.end() - static_cast<ptrdiff_t>(count), all_.end());
    std::map<Action, size_t> left;
    for (size_t i = all_.size() - count; i-- > 0;) {
      if (all_[i].pure || left[all_[i].action]++ >= alike) continue;
      items.push_back(all_[i]);
      items.back().weakened = true;
    }
    std::sort(items.begin(), items.end(), [](const Item& a, const Item& b) { return a.operation < b.operation; });
    return items;
  }

  // The relaxed history; which operation each of its own stands for, in `sources`.
  std::vector<Operation> Build(std::vector<size_t>& sources) const {
    std::vector<Operation> built;
    // Those that may come at any time are called first.
    for (bool early : {true, false}) {
      for (const Item& item : items_) {
        const bool left_out = item.weakened && item.pure;
        if (left_out || early != (item.weakened || item.earlier)) continue;
        Operation operation = operations_[item.operation];
        operation.waits = operation.waits && !early;
        if (item.later) operation.process = Nobody(item.operation);
        operation.call = early ? 0 : operation.call + 1;
        const size_t completion = item.later ? end_ + 2 : operation.completion + 1;
        operation.completion = item.IsOptional() ? history::kNever : completion;
        built.push_back(std::move(operation));
        sources.push_back(item.operation);
      }
    }
    return built;
  }

  bool Ended() const { return spent_ >= limit_; }

  Verdict Judge(std::vector<size_t>* order = nullptr) {
    std::vector<size_t> sources;
    std::vector<Operation> built = Build(sources);
    std::unique_ptr<Model> model = kind_.make();
    Result<Problem> problem = Reduce(*model, built);
    CHECK(problem.ok()) << problem.status().ToString();
    Verdict verdict = Decide(*problem, *model, quick_);
    spent_ += verdict.steps + built.size();
    if (order && verdict.answer == Answer::kLegal) {
      for (uint32_t step : verdict.order) order->push_back(sources[problem->steps[step].operation]);
    }
    return verdict;
  }

  // Relaxes as many items as leave the history illegal.
  void Relax(Relaxation relaxation) {
    std::vector<Item*> left;
    for (Item& item : items_) {
      const bool early = relaxation == Relaxation::kEarlier && item.open && !item.weakened;
      if ((!item.IsOptional() || early) && !item.Field(relaxation)) left.push_back(&item);
    }
    const auto relax_all_but = [&](const std::vector<Item*>& strict) {
      for (Item* item : left) item->Field(relaxation) = true;
      for (Item* item : strict) item->Field(relaxation) = false;
    };
    shrink::Minimizer minimizer(left);
    while (!minimizer.done() && !Ended()) {
      relax_all_but(minimizer.Candidate());
      minimizer.Report(Judge().answer == Answer::kIllegal);
    }
    relax_all_but(minimizer.items());
  }

  std::vector<size_t> Without(Item& item) {
    std::vector<size_t> order;
    if (Ended()) return order;
    item.weakened = true;
    Judge(&order);
    item.weakened = false;
    return order;
  }

  Budget quick_ = kQuick;
  const ModelKind& kind_;
  const std::vector<Operation>& operations_;
  size_t first_bad_;
  size_t end_;               // the return of that, which nothing explains
  std::vector<Item> all_;    // by call
  std::vector<Item> items_;  // those that are looked at
  bool is_part_ = false;     // the object is more than what is looked at
  uint64_t spent_ = 0;       // steps, and operations that were looked at
  uint64_t limit_ = kMostSteps;
};

}  // namespace

std::vector<Operation> HistoryOf(const Core& core, const std::vector<Operation>& operations) {
  size_t end = 0;
  for (const CoreOperation& each : core.operations) end = std::max(end, operations[each.operation].completion + 2);
  std::vector<Operation> history;
  for (size_t index : core.optional) {
    history.push_back(operations[index]);
    history.back().call = 0;
    history.back().completion = history::kNever;
  }
  for (size_t index : core.open) {
    history.push_back(operations[index]);
    history.back().call += 1;
    history.back().completion = history::kNever;
  }
  for (const CoreOperation& each : core.operations) {
    history.push_back(operations[each.operation]);
    Operation& operation = history.back();
    operation.waits = operation.waits && !each.any_time_before;
    if (each.any_time_after) operation.process = Nobody(each.operation);
    operation.call = each.any_time_before ? 0 : operation.call + 1;
    operation.completion = each.any_time_after ? end : operation.completion + 1;
  }
  std::stable_sort(history.begin(), history.end(),
                   [](const Operation& a, const Operation& b) { return a.call < b.call; });
  return history;
}

Core FindCore(const std::vector<Operation>& operations, size_t first_bad, const ModelKind& kind, const Budget& budget) {
  Core core = Shrinker(operations, first_bad, kind, budget.bytes).Take();
  core.why = Why(operations, core, kind);
  return core;
}

}  // namespace kp::linearizability
