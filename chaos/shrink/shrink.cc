#include "chaos/shrink/shrink.h"

#include <algorithm>
#include <set>

#include "properties/shrink/minimize.h"

namespace kp::chaos {
namespace {

using history::Event;
using Steps = std::vector<Event>;

// A change of the steps changes the world's draws, so that one seed may miss what another shows.
constexpr uint64_t kSeeds = 3;
constexpr uint64_t kFirstSeeds = 20;
constexpr int64_t kShortGap = 1'000'000;  // ns

class Shrinker {
 public:
  Shrinker(Replay replay, const ShrinkOptions& options)
      : replay_(std::move(replay)), options_(options), budget_(options.runs) {}

  std::optional<Replay> Run() {
    if (!Try(replay_, kFirstSeeds)) return std::nullopt;
    size_t before = 0;
    do {
      before = replay_.steps.size();
      DropAfterFailure();
      DropFaults();
      DropClients();
      DropMembers();
      DropOperations();
      // Another round costs little when it finds nothing, and often finds more.
    } while (replay_.steps.size() < before && budget_ > 0);
    Hurry();
    return replay_;
  }

 private:
  // Keeps a candidate that fails, with the seed that showed it.
  bool Try(Replay candidate, uint64_t seeds = kSeeds) {
    const uint64_t first = candidate.seed;
    for (uint64_t i = 0; i < seeds && budget_ > 0; ++i) {
      candidate.seed = first + i;
      --budget_;
      std::vector<Event> seen = Simulate(candidate);
      if (!options_.fails(seen)) continue;
      candidate.seen = std::move(seen);
      replay_ = std::move(candidate);
      return true;
    }
    return false;
  }

  bool TrySteps(Steps steps) {
    Replay candidate = replay_;
    candidate.steps = std::move(steps);
    return Try(std::move(candidate));
  }

  // Most of a run comes after what went wrong: the shortest beginning that fails, by halving.
  void DropAfterFailure() {
    size_t enough = replay_.steps.size();
    size_t few = 0;
    while (enough - few > 1 && budget_ > 0) {
      const size_t middle = few + (enough - few) / 2;
      if (TrySteps({replay_.steps.begin(), replay_.steps.begin() + static_cast<ptrdiff_t>(middle)})) {
        enough = middle;
      } else {
        few = middle;
      }
    }
  }

  // Leaves out steps in groups that belong together.
  void DropGroups(const std::function<int64_t(const Event&)>& group_of) {
    std::set<int64_t> all;
    for (const Event& step : replay_.steps) all.insert(group_of(step));
    all.erase(kNoGroup);
    shrink::Minimize<int64_t>(
        {all.begin(), all.end()},
        [&](const std::vector<int64_t>& kept) {
          Steps steps;
          for (const Event& step : replay_.steps) {
            const int64_t group = group_of(step);
            if (group == kNoGroup || std::ranges::find(kept, group) != kept.end()) steps.push_back(step);
          }
          return TrySteps(std::move(steps));
        },
        budget_);
  }

  // A fault with its end.
  void DropFaults() {
    std::map<int64_t, int64_t> begins;  // of each step of the nemesis, the time when its fault began
    std::map<std::string, int64_t> open;
    for (const Event& step : replay_.steps) {
      if (step.process >= 0) continue;
      const bool end = step.function.starts_with("stop-");
      const std::string name = step.function.substr(step.function.find('-') + 1);
      begins[step.time] = end && open.contains(name) ? open[name] : step.time;
      open[name] = step.time;
    }
    DropGroups([&](const Event& step) { return step.process < 0 ? begins.at(step.time) : kNoGroup; });
  }

  void DropClients() {
    DropGroups([](const Event& step) { return step.process < 0 ? kNoGroup : step.process; });
  }

  void DropOperations() { shrink::Minimize(replay_.steps, std::bind_front(&Shrinker::TrySteps, this), budget_); }

  void DropMembers() {
    for (const int members : {1, 3}) {
      if (members >= replay_.members) return;
      Replay candidate = replay_;
      candidate.members = members;
      const bool named = std::ranges::any_of(
          candidate.steps, [&](const Event& step) { return step.process < 0 && NamesMemberFrom(step.value, members); });
      if (!named && Try(std::move(candidate))) return;
    }
  }

  bool NamesMemberFrom(const api::Value& value, int first) const {
    if (value.is_string()) {
      for (int i = first; i < replay_.members; ++i) {
        if (value.AsString() == "store-" + std::to_string(i)) return true;
      }
    }
    const auto inside = [&](const auto& each) { return NamesMemberFrom(each, first); };
    return std::ranges::any_of(value.items(), inside) ||
           std::ranges::any_of(value.members(), [&](const api::Member& member) { return inside(member.value); });
  }

  // Waits between steps go where they are not needed.
  void Hurry() {
    for (size_t i = 0; i < replay_.steps.size() && budget_ > 0; ++i) {
      const int64_t gap = replay_.steps[i].time - (i == 0 ? 0 : replay_.steps[i - 1].time);
      if (gap <= kShortGap) continue;
      Steps sooner = replay_.steps;
      for (size_t j = i; j < sooner.size(); ++j) sooner[j].time -= gap - kShortGap;
      TrySteps(std::move(sooner));
    }
  }

  static constexpr int64_t kNoGroup = -2;

  Replay replay_;  // the smallest so far that fails
  const ShrinkOptions& options_;
  int budget_;
};

}  // namespace

std::optional<Replay> Shrink(Replay replay, const ShrinkOptions& options) {
  return Shrinker(std::move(replay), options).Run();
}

}  // namespace kp::chaos
