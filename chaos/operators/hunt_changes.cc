#include "chaos/operators/hunt_changes.h"

#include <algorithm>
#include <map>
#include <memory>
#include <set>

#include "chaos/operators/change_trial.h"
#include "chaos/operators/trial.h"
#include "reference/base/random.h"
#include "reference/base/strings.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::chaos {
namespace {

using Outcome = ChangeOutcome::Kind;
using Pace = ChangeTrial::Pace;

Result<std::vector<ObjectChange>> SelectChanges(std::vector<ObjectChange> changes, const ChangeSelection& selection) {
  const auto none = [](const std::string& why) { return Status(Code::kOutOfRange, why); };
  if (changes.empty()) return none("--objects has no custom resource with a field to change");
  const auto is_below = [](const ObjectChange& each, const std::vector<std::string>& fields) {
    return std::ranges::any_of(fields, [&](const std::string& field) { return IsAtOrBelow(each.change.field, field); });
  };
  for (const std::vector<std::string>* fields : {&selection.fields, &selection.skipped_fields}) {
    for (const std::string& field : *fields) {
      if (std::ranges::any_of(changes, [&](const ObjectChange& each) { return is_below(each, {field}); })) continue;
      return none("no custom resource has the field " + Quote(field) + "; expected a path such as " +
                  changes.back().change.field);
    }
  }
  std::erase_if(changes, [&](const ObjectChange& each) {
    if (!selection.change.empty()) return each.text() != selection.change;
    return (!selection.fields.empty() && !is_below(each, selection.fields)) || is_below(each, selection.skipped_fields);
  });
  if (!changes.empty()) return changes;
  return none(selection.change.empty() ? "--skip-fields leaves no field to change"
                                       : "--change: these objects and CRDs have no such change");
}

// A schema that embeds a pod template has thousands of changes, and a hunt has time for hundreds. Fields near the top
// and fields that the object sets therefore come first, and the fields of one depth take turns.
std::vector<ObjectChange> InSearchOrder(std::vector<ObjectChange> changes, uint64_t seed) {
  Random(seed).Shuffle(changes);
  std::map<std::string, int64_t> turns;
  std::multimap<int64_t, ObjectChange> ranked;
  for (ObjectChange& each : changes) {
    const int64_t depth = each.change.was_unset ? std::ranges::count(each.change.field, '.') : 0;
    const int64_t rank = 3 * depth + turns[each.name + " " + each.change.field]++;
    ranked.emplace(rank, std::move(each));
  }
  changes.clear();
  for (auto& [rank, each] : ranked) changes.push_back(std::move(each));
  return changes;
}

class ChangeSearch {
 public:
  ChangeSearch(const ChangeHunt& hunt, const std::function<void(const ChangeResult&)>& report)
      : hunt_(hunt), on_result_(report) {}

  Result<ChangeReport> Run() {
    const Time deadline = clock_.Now() + hunt_.time;
    if (Status learned = LearnBystanders(); !learned.ok()) return learned;
    if (Status started = is_broken_ ? Status::Ok() : StartTrial(Pace::kQuick); !started.ok()) return started;
    if (is_broken_) return report_;
    auto changes = trial_->Changes();
    if (changes.ok()) changes = SelectChanges(std::move(*changes), hunt_.selection);
    if (!changes.ok()) return changes.status();
    for (const ObjectChange& change : InSearchOrder(std::move(*changes), hunt_.seed)) {
      const bool is_late = report_.applied > 0 && clock_.Now() >= deadline;
      if (is_late || is_broken_ || found_.contains(FieldOf(change))) {
        ++report_.untried;
      } else if (Status examined = Examine(change); !examined.ok()) {
        return Status(examined.code(), change.text() + ": " + examined.message());
      }
    }
    return report_;
  }

 private:
  static std::string FieldOf(const ObjectChange& change) {
    return change.object["kind"].str() + " " + change.change.field;
  }

  // The objects are created and deleted once, with the checks of a hunt with faults.
  Status LearnBystanders() {
    const auto plain = RunTrial(hunt_.hunted, {}, nullptr, {});
    if (!plain.ok()) return plain.status();
    bystanders_ = BystandersOf(plain->made);
    const std::vector<std::string> problems = plain->step != 0 ? plain->problems : RemainsOf(*plain);
    if (!problems.empty()) ReportBroken(problems);
    return Status::Ok();
  }

  void ReportBroken(const std::vector<std::string>& problems) {
    is_broken_ = true;
    ++report_.findings;
    on_result_({"", problems});
  }

  Status StartTrial(Pace pace) {
    trial_.reset();
    trial_ = std::make_unique<ChangeTrial>(hunt_.hunted);
    const auto started = trial_->Start(bystanders_, pace);
    if (!started.ok()) return started.status();
    if (started->kind == Outcome::kBusy) return {Code::kDeadlineExceeded, "before any change, " + started->problems[0]};
    if (started->failed()) ReportBroken(started->problems);
    return Status::Ok();
  }

  Status Examine(const ObjectChange& change) {
    if (Status started = trial_ ? Status::Ok() : StartTrial(Pace::kQuick); !started.ok() || is_broken_) return started;
    Result<ChangeOutcome> outcome = trial_->Try(change, hunt_.selection.change.empty() ? Pace::kQuick : Pace::kCareful);
    if (!outcome.ok()) return outcome.status();
    if (outcome->kind == Outcome::kInvalid) {
      ++report_.invalid;
      return Status::Ok();
    }
    ++report_.applied;
    report_.reactions += outcome->reacted ? 1 : 0;
    if (outcome->failed()) return Confirm(change, *outcome);
    if (outcome->kind != Outcome::kConverged) trial_.reset();
    if (outcome->kind == Outcome::kBusy) return ReportUndecided(change, outcome->problems);
    report_.passed_reactions += outcome->reacted ? 1 : 0;
    return Status::Ok();
  }

  Status Confirm(const ObjectChange& change, const ChangeOutcome& suspicion) {
    if (Status started = StartTrial(Pace::kCareful); !started.ok() || is_broken_) return started;
    Result<ChangeOutcome> again = trial_->Try(change, Pace::kCareful);
    if (!again.ok()) return again.status();
    if (again->kind == Outcome::kNotUndone && suspicion.kind == Outcome::kNotUndone) {
      // A record of the change, such as a timestamp, has another value when the change is repeated.
      const auto repeated = trial_->Try(change, Pace::kQuick);
      if (!repeated.ok()) return repeated.status();
      std::erase_if(again->problems,
                    [&](const auto& line) { return std::ranges::count(repeated->problems, line) == 0; });
    }
    if (again->kind != Outcome::kConverged) trial_.reset();
    if (again->kind != suspicion.kind || again->problems.empty()) {
      return ReportUndecided(change, {"this did not recur in a new cluster: " + suspicion.problems[0]});
    }
    found_.insert(FieldOf(change));
    ++report_.findings;
    on_result_({change.text(), again->problems});
    return Status::Ok();
  }

  Status ReportUndecided(const ObjectChange& change, const std::vector<std::string>& reasons) {
    ++report_.undecided;
    on_result_({.change = change.text(), .problems = reasons, .is_finding = false});
    return Status::Ok();
  }

  const ChangeHunt& hunt_;
  const std::function<void(const ChangeResult&)>& on_result_;
  runtime::posix::PosixEnv clock_{{.name = "hunt"}};
  std::vector<api::Value> bystanders_;
  std::unique_ptr<ChangeTrial> trial_;  // null if the next change needs a new cluster
  std::set<std::string> found_;         // fields
  bool is_broken_ = false;              // the operator fails without any change
  ChangeReport report_;
};

}  // namespace

Result<ChangeReport> HuntChanges(const ChangeHunt& hunt, const std::function<void(const ChangeResult&)>& report) {
  return ChangeSearch(hunt, report).Run();
}

}  // namespace kp::chaos
