#include "chaos/hunt/operators/trials/change_trial.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/health.h"
#include "chaos/hunt/operators/oracles/recovery.h"
#include "chaos/hunt/operators/trials/changed_objects.h"
#include "chaos/hunt/operators/trials/referents.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

constexpr Duration kQuickRest = 400ms;
constexpr Duration kQuickLongRest = 1500ms;
constexpr Duration kCarefulRest = 4s;
// A longer pause in the creation is taken for a timer of the operator, which any change may start.
constexpr Duration kShortestTimer = 2s;
constexpr int kRepeatedRefusals = 3;

// By convention, an unset number of replicas leaves the current one to an autoscaler.
bool MayOutlastItsUndoing(const ObjectChange* each) {
  return each->change.was_unset && Lower(each->change.field).ends_with("replicas");
}

// The custom resource as the changes find it.
Value BaseOf(const ObjectChange& change) {
  return change.change.context.is_null() ? change.object : change.object.With("spec", change.change.context);
}

// The text of a typical change does not have its value.
std::string Shown(const ObjectChange& each) {
  const BoundaryChange& change = each.change;
  std::string text = "** " + change.edit.Field() + ": " + api::ToJson(change.edit.value);
  for (const auto& [name, value] : change.context.members()) {
    if (value != each.object["spec"].Get(name))
      text += ", beginning with spec." + std::string(name.text()) + ": " + api::ToJson(value);
  }
  return text + " **";
}

ChangeEnd EndOf(Trouble trouble) {
  static const std::map<Trouble, ChangeEnd> kEnds = {
      {Trouble::kNone, ChangeEnd::kConverged},    {Trouble::kPanic, ChangeEnd::kCrashed},
      {Trouble::kExit, ChangeEnd::kCrashed},      {Trouble::kRefused, ChangeEnd::kRefused},
      {Trouble::kRestless, ChangeEnd::kRestless}, {Trouble::kDifferent, ChangeEnd::kNotUndone}};
  return kEnds.contains(trouble) ? kEnds.at(trouble) : ChangeEnd::kBusy;
}

class ChangeTrial {
 public:
  ChangeTrial(OperatorCluster& cluster, const ChangePlan& plan, Findings& accepted)
      : cluster_(cluster),
        plan_(plan),
        accepted_(accepted),
        reference_(*plan.base.reference),
        patience_(plan.base.hunted.patience) {}

  void Run(ChangeRecord& record) {
    RunStepsIn(cluster_, plan_.base, record.run);
    if (record.run.trouble != Trouble::kNone) return;
    cluster_.place().StopGrowing();  // so that a change can make a pod unschedulable
    at_start_ = record.run.steps[0].end;
    if (plan_.is_careful) Settle();  // late work must not be attributed to the change
    plain_ = before_ = Seen();
    for (const ChangeExperiment& experiment : plan_.experiments) {
      if (!record.outcomes.empty() && !plan_.goes_on()) return;
      std::vector<const ObjectChange*> valid = experiment.changes;
      deletes_added_ = experiment.deletes_added;
      const std::optional<ChangeOutcome> prepared = Prepare(*valid.front());
      if (!prepared) return;
      ChangeOutcome outcome = prepared->end == ChangeEnd::kConverged ? Try(valid, experiment.with_creation) : *prepared;
      if (outcome.failed()) std::tie(outcome.log, outcome.errors) = std::pair(log_, cluster_.step().errors);
      // An informer that may not list its kind blocks the operator.
      const bool has_crashed = outcome.end == ChangeEnd::kCrashed ||
                               (outcome.failed() && outcome.problems[0].rule == rule::kLacksPermission);
      const std::string question = NewQuestion(record.run.steps.back().end, cluster_.step().end);
      // Only a run with a single experiment knows which change has led to the question.
      if (plan_.is_careful && outcome.failed() && !question.empty())
        outcome = {
            ChangeEnd::kBusy,
            {Obstacle("after a default answer to " + question + ", " + reports::Sentence(outcome.problems.front()))}};
      for (const ObjectChange* each : experiment.changes)
        record.outcomes.push_back(
            std::ranges::count(valid, each) > 0
                ? outcome
                : ChangeOutcome{.end = ChangeEnd::kInvalid, .declined = rejected_.contains(each)});
      if (has_crashed) return;
    }
  }

 private:
  // The hunt itself writes the specification of a custom resource, and an operator's serializer may add defaults to it.
  // The objects that an operator writes at its start, such as a report on the cluster, follow timers of their own.
  Findings OfManaged(Findings effects) const {
    std::erase_if(effects, [this](const Finding& each) {
      return at_start_.written.contains(each.object) ||
             (plain_.given.contains(each.object) && !each.field.starts_with("status"));
    });
    return effects;
  }

  Observation Seen() const { return reference_.General(cluster_.step().end); }

  // In the creation without faults.
  Duration LongestPause() const {
    return std::chrono::milliseconds(reference_.run().steps[plan_.base.steps].longest_pause_ms);
  }

  Duration Work() const { return std::chrono::milliseconds(reference_.run().steps[plan_.base.steps].work_ms); }

  // `title` heads its writes in the log.
  void BeginStep(const std::string& title) {
    cluster_.BeginStep({});
    log_.push_back("** " + title + " **");
    cluster_.place().mirror().BeginStep();
  }

  ChangeOutcome Settle(std::function<Findings(const Observation&)> problems = nullptr, Duration further_rest = {}) {
    const bool is_careful = plan_.is_careful;
    const Duration timer = LongestPause() > kShortestTimer ? LongestPause() : 0s;
    const Duration long_rest = is_careful ? patience_ / 2 : std::max(kQuickLongRest, LongestPause());
    const Counts denied = cluster_.api().denied_permissions();
    const Ending ending =
        cluster_.Await({.rest = std::max(is_careful ? std::min(kCarefulRest, patience_ / 3) : kQuickRest + further_rest,
                                         timer + timer / 4),
                        .long_rest = long_rest,
                        .first_write = long_rest,
                        .for_problems = is_careful ? patience_ : std::max(long_rest, std::min(Work(), patience_ / 2)),
                        .patience = patience_ + 4 * timer + 2 * Work(),
                        .most_exits = 1,
                        .problems = std::move(problems)});
    log_.insert(log_.end(), cluster_.step().log.begin(), cluster_.step().log.end());
    const bool has_crashed = ending.trouble == Trouble::kPanic || ending.trouble == Trouble::kExit;
    if (Findings missing = NewlyDenied(denied); !missing.empty() && !has_crashed)
      return {ChangeEnd::kRefused, std::move(missing), true};
    return {EndOf(ending.trouble), ending.problems, !cluster_.api().writes().empty()};
  }

  // An operator may ask once whether it has a permission, so a single denial is only a suspicion.
  Findings NewlyDenied(const Counts& before) const {
    Counts denied = cluster_.api().denied_permissions();
    std::erase_if(denied, [&](const auto& each) { return before.contains(each.first) || names_namespace_; });
    return MissingPermissions(denied, plan_.is_careful ? kRepeatedDenials : 1);
  }

  // For a new object, which takes as long as the creation without faults.
  ChangeOutcome SettleNew(const std::string& what) {
    // An operator that meets a conflict pauses before it creates its other objects.
    const auto is_incomplete = [this](const Observation& seen) {
      return seen.running.size() < plain_.running.size() || ObjectsIn(seen.state) < ObjectsIn(plain_.state)
                 ? Findings{Obstacle("some objects are missing")}
                 : Findings();
    };
    ChangeOutcome outcome = Settle(is_incomplete, std::min(LongestPause(), kCarefulRest));
    if (outcome.end == ChangeEnd::kNotUndone) outcome = {.reacted = true};
    if (outcome.failed()) outcome.problems[0].message.insert(0, "for a new object " + what + ", ");
    return outcome;
  }

  // Brings the objects into the state that the change begins with. Returns nothing if the cluster is of no more use.
  std::optional<ChangeOutcome> Prepare(const ObjectChange& next) {
    const Value& context = next.change.context;
    log_.clear();
    names_namespace_ = Lower(next.change.field).contains("namespace");
    if (!context.is_null() && context == unreachable_) return ChangeOutcome{ChangeEnd::kUnreachable};
    if (!is_dirty_ && context == context_) return ChangeOutcome();
    context_ = context;
    is_dirty_ = true;
    if (Remove().end != ChangeEnd::kConverged) return std::nullopt;
    log_.clear();
    const bool exists = CreateAs(next.object, BaseOf(next), "the feature turned on");
    ChangeOutcome outcome{ChangeEnd::kUnreachable};
    if (exists)
      outcome =
          context.is_null() ? Settle(std::bind_front(&ChangeTrial::Unusual, this)) : SettleNew("with its feature");
    if (context.is_null() && outcome.end != ChangeEnd::kConverged) return std::nullopt;
    if (outcome.end == ChangeEnd::kCrashed) return outcome;
    before_ = Seen();
    if (const std::string obstacle = context.is_null() ? "" : ObstacleOfFeature(outcome); !obstacle.empty())
      return unreachable_ = context, ChangeOutcome{ChangeEnd::kUnreachable, {Obstacle(obstacle)}};
    is_dirty_ = false;
    log_.clear();
    return ChangeOutcome();
  }

  // Returns "" if the new object with a feature is as healthy as one without it.
  std::string ObstacleOfFeature(const ChangeOutcome& created) const {
    if (created.end != ChangeEnd::kConverged)
      return created.problems.empty() ? "the API server rejects it" : reports::Sentence(created.problems[0]);
    if (ReportsProblem(plain_, before_)) {
      return !before_.unmet.empty()      ? before_.unmet
             : !before_.warnings.empty() ? "the operator warns: " + *before_.warnings.begin()
                                         : "its status reports an error";
    }
    if (before_.unready.size() > plain_.unready.size()) {
      const auto& [key, reason] = *std::ranges::find_if(
          before_.unready, [this](const auto& each) { return !plain_.unready.contains(each.first); });
      return key + " " + reason;
    }
    return IsStunted(before_, plain_) ? "it gets fewer objects than the sample" : "";
  }

  // The differences from the state that the changes begin with.
  Findings Unusual(const Observation& seen) const {
    const Observation general = reference_.General(seen);
    return context_.is_null() ? reference_.WrongState(plan_.base.steps, general)
                              : Differences(before_.state, general.state, reference_.mask());
  }

  void NoteWhetherRestored(const ChangeOutcome& undone) {
    is_dirty_ = undone.end != ChangeEnd::kConverged || Seen().unready.size() > before_.unready.size() ||
                !Unusual(cluster_.step().end).empty();
  }

  // A value that keeps the operator from creating anything is invalid, and an existing object rightly ignores it.
  // The same goes for one that pauses it.
  bool IsStunted(const Observation& fresh, const Observation& existing) const {
    const bool has_fewer_pods = cluster_.place().mirror().Pods().first < reference_.run().pods;
    if (fresh.state.size() < existing.state.size() && has_fewer_pods) return true;
    const auto of_others = [&](const StepRecord& step) {
      return std::ranges::count_if(step.effective_writes, [&](const std::string& write) {
        return std::ranges::none_of(
            fresh.given, [&](const std::string& key) { return write.contains("-" + std::string(ResourceOfKey(key))); });
      });
    };
    return 2 * of_others(cluster_.step()) <= of_others(reference_.run().steps[1]) && fresh.given.size() == 1;
  }

  // Removes the changes that a dry run rejects or ignores. Returns the object with the others.
  Value Validated(const Value& original, std::vector<const ObjectChange*>& changes) {
    Value wanted = original;
    std::erase_if(changes, [&](const ObjectChange* each) {
      const Value candidate = each->change.edit.ApplyTo(wanted);
      objects_.ProvideReferents(candidate);
      const auto preview = cluster_.Replace(original, ChangedFields(original, candidate), {.dry_run = true});
      if (preview.status().code() == Code::kInvalidArgument) rejected_[each] = preview.status().message();
      if (!preview.ok() || ChangedFields(wanted, *preview).empty()) return true;
      wanted = *preview;
      return false;
    });
    return wanted;
  }

  ChangeOutcome Try(std::vector<const ObjectChange*>& changes, bool with_creation) {
    const ObjectChange& first = *changes.front();
    const Value original = cluster_.Get(first.object);
    const std::vector<const ObjectChange*> all = changes;
    const Value wanted = Validated(original, changes);
    BeginStep("the change is made");
    if (first.change.is_typical && all.size() == 1) log_.push_back(Shown(first));
    // The dry run has reached the operator's webhook.
    if (cluster_.HasCrashed()) return changes = all, Settle();
    if (changes.empty() && all.size() == 1 && IsFixedAtCreation(first)) return changes = all, OnlyCreate(first);
    if (changes.empty() || !cluster_.Replace(original, ChangedFields(original, wanted), {}).ok())
      return {ChangeEnd::kInvalid};
    is_dirty_ = true;
    ChangeOutcome outcome = Settle();
    const Observation changed = Seen();
    outcome.declined = ReportsProblem(before_, changed);
    outcome.had_effect = HasEffect(changed);
    // An invalid value in a type of Kubernetes is the user's mistake, and the API server names it.
    if (outcome.end == ChangeEnd::kRefused && changes.size() == 1 && first.change.is_embedded &&
        !first.change.is_typical && outcome.problems[0].rule == rule::kRefusedWrite)
      outcome = {.reacted = true, .had_effect = true, .declined = true};
    if (outcome.end != ChangeEnd::kConverged) return outcome;
    if (Findings own = OwnInvalidWrite(first); !own.empty()) return {ChangeEnd::kRefused, std::move(own), true, true};
    BeginStep("the change is undone");
    // A change, such as that of a time to live, may have the object deleted.
    if (cluster_.Get(original).is_null()) return outcome;
    if (cluster_.Replace(original, ChangedFields(wanted, original), {}).ok()) {
      ChangeOutcome undone = Undo(changed, std::ranges::any_of(changes, MayOutlastItsUndoing));
      undone.reacted = outcome.reacted;
      if (undone.end != ChangeEnd::kConverged) return undone;
    }
    // By convention, a change of the metadata alone need not wake an operator.
    const bool is_compared = with_creation && !outcome.declined && !first.change.field.starts_with("metadata");
    return is_compared ? Create(changes, changed, outcome) : outcome;
  }

  // text of: the operator's webhook, or its rules of validation
  bool IsFixedAtCreation(const ObjectChange& change) const {
    const auto rejected = rejected_.find(&change);
    const std::string why = rejected == rejected_.end() || !change.change.is_promising ? "" : Lower(rejected->second);
    return why.contains("immutable") || why.contains("changed") || why.contains("modif") || why.contains("updated");
  }

  ChangeOutcome OnlyCreate(const ObjectChange& change) {
    const Value wanted = change.change.edit.ApplyTo(BaseOf(change));
    is_dirty_ = true;
    if (Remove().end != ChangeEnd::kConverged || !CreateAs(change.object, wanted, "the change"))
      return {.end = ChangeEnd::kInvalid, .declined = true};
    ChangeOutcome outcome = SettleNew("with the change");
    const Observation fresh = Seen();
    outcome.had_effect = HasEffect(fresh);
    return outcome.end == ChangeEnd::kConverged ? Leave(change, wanted, fresh, outcome) : outcome;
  }

  // If the value is certainly valid, an invalid object is the operator's own work, even if it reports the refusal. It
  // may well decline a change that Kubernetes cannot apply, but it has chosen its selectors itself.
  // text of: the API server
  Findings OwnInvalidWrite(const ObjectChange& change) const {
    const auto [write, times] = MostRefusedWrite(cluster_.api().writes());
    const std::string& why = write.refusal;
    const bool is_valid =
        change.change.is_like_kubernetes || (change.change.is_promising && change.change.edit.value.is_bool());
    const bool is_excused = why.contains("Required value") || why.contains("Forbidden") ||
                            why.contains("may not change") ||
                            (why.contains("immutable") && !why.contains("spec.selector"));
    if (!is_valid || is_excused || times < kRepeatedRefusals || why.empty()) return {};
    return {WriteIsRefused(write.method, write.path, write.status, why)};
  }

  bool HasEffect(const Observation& changed) const {
    return !OfManaged(Differences(before_.state, changed.state, reference_.mask())).empty();
  }

  ChangeOutcome Undo(const Observation& changed, bool may_outlast) {
    const auto lasting = [&](const Observation& seen, Findings* accepted) {
      const Observation undone = reference_.General(seen);
      if (may_outlast || (ReportsProblem(changed, undone) && ReportsProblem(before_, undone))) return Findings();
      Findings effects = OfManaged(LastingEffects(before_.state, changed.state, undone.state, reference_.mask()));
      // A claim of the change may stay unbound.
      const auto is_pod = [&](const auto& each) {
        return ResourceOfKey(each.first) == "pods" && !AwaitsForcedRollback(each.first, undone.state);
      };
      const auto stuck = std::ranges::find_if(undone.unready, is_pod);
      if (stuck != undone.unready.end() && before_.unready.empty()) {
        effects.insert(effects.begin(), {.rule = rule::kDoesNotRecover,
                                         .message = "it does not recover, because it keeps a pod that is not ready",
                                         .evidence = {stuck->first + " " + stuck->second}});
      }
      return plan_.base.hunted.Unaccepted(effects, "", accepted);
    };
    ChangeOutcome outcome = Settle([&](const Observation& seen) { return lasting(seen, nullptr); });
    if (outcome.end == ChangeEnd::kConverged) lasting(cluster_.step().end, &accepted_);
    for (Finding& problem : outcome.problems)
      problem.message = "after the change is undone, " + reports::Sentence(problem);
    NoteWhetherRestored(outcome);
    return outcome;
  }

  ChangeOutcome Create(const std::vector<const ObjectChange*>& changes, const Observation& changed,
                       ChangeOutcome outcome) {
    const ObjectChange& first = *changes.front();
    Value wanted = BaseOf(first);
    for (const ObjectChange* each : changes) wanted = each->change.edit.ApplyTo(wanted);
    const auto create = [&] {
      if (Remove().end != ChangeEnd::kConverged || !CreateAs(first.object, wanted, "the change"))
        return ChangeOutcome{ChangeEnd::kInvalid};
      return SettleNew("with the change");
    };
    is_dirty_ = true;
    ChangeOutcome created = create();
    const Observation fresh = Seen();
    if (created.failed() && created.problems[0].rule != rule::kRefusedWrite) return created;
    if (created.end == ChangeEnd::kInvalid) return outcome;
    Mask mask = reference_.mask();
    outcome.had_effect = outcome.had_effect || HasEffect(fresh);
    if (created.end != ChangeEnd::kConverged || ReportsProblem(before_, fresh) || IsStunted(fresh, changed))
      return outcome;
    Findings problems = OfManaged(IgnoredEffects(before_.state, changed.state, fresh.state, mask));
    // The runs without faults cannot tell which values of a feature are random.
    if (!problems.empty() && create().end == ChangeEnd::kConverged) {
      mask.merge(DifferingFields(fresh.state, Seen().state));
      problems = OfManaged(IgnoredEffects(before_.state, changed.state, fresh.state, mask));
    }
    if (changes.size() == 1 && !first.change.pod_group.empty() && !outcome.had_effect) {
      problems.push_back({.rule = rule::kNoEffect,
                          .field = first.change.field,
                          .message = first.change.field + " reaches no pod, even for a new object"});
    }
    outcome.problems = plan_.base.hunted.Unaccepted(problems, "", &accepted_);
    if (outcome.problems.empty()) return Leave(first, wanted, fresh, outcome);
    outcome.end = ChangeEnd::kIgnored;
    return outcome;
  }

  // Ends an experiment whose new object has the change. An update costs less than another creation, but the objects
  // that the change has added also have to go with their owner.
  ChangeOutcome Leave(const ObjectChange& first, const Value& wanted, const Observation& fresh,
                      const ChangeOutcome& outcome) {
    std::set<std::string> added;
    for (const auto& [key, objects] : fresh.state) {
      if (!before_.state.contains(key) && ResourceOfKey(key) != "secrets") added.insert(key);
    }
    const Value& value = first.change.edit.value;
    const bool has_many_keys = first.change.is_typical && value.Has(kTypical) && outcome.had_effect;
    if (has_many_keys || fresh.state.size() > before_.state.size()) {
      if (ChangeOutcome restarted = Restart(fresh); restarted.failed()) return restarted;
    }
    const bool refers = !ReferentsOf(value, "", cluster_.place().env().Wall()).empty();
    if (added.empty() && !refers) {
      BeginStep("the change is undone");
      if (cluster_.Replace(first.object, ChangedFields(wanted, BaseOf(first)), {}).ok()) NoteWhetherRestored(Settle());
      if (!is_dirty_) before_ = Seen();
      return cluster_.HasCrashed() ? Settle() : outcome;
    }
    bool is_whole = true;
    const ChangeOutcome repaired = deletes_added_ ? Repair(added, fresh, is_whole) : ChangeOutcome();
    if (repaired.end == ChangeEnd::kCrashed) return repaired;
    // Only an object that exists can be left behind.
    if (!is_whole && Remove().end == ChangeEnd::kConverged && CreateAs(first.object, wanted, "the change"))
      SettleNew("with the change");
    ChangeOutcome removed = Remove(added);
    if (const Findings lost = plan_.base.hunted.Unaccepted(Losses(Seen()), "", &accepted_); !lost.empty())
      return {ChangeEnd::kNotUndone, lost, true};
    for (Finding& problem : removed.problems)
      problem.message = "after an object with the change is deleted, " + reports::Sentence(problem);
    return removed.failed() ? removed : repaired.end != ChangeEnd::kConverged ? repaired : outcome;
  }

  // Deletes the objects that a change has added. `is_whole` says whether all are back, whatever the user has accepted.
  ChangeOutcome Repair(const std::set<std::string>& added, const Observation& fresh, bool& is_whole) {
    // An operator that waits for something else may never get to them.
    if (!fresh.unready.empty() || !fresh.unmet.empty() || cluster_.is_cut_off()) return {};
    BeginStep("the objects that the change has added are deleted");
    const std::set<std::string> deleted = objects_.DeleteAmong(added, reference_);
    if (deleted.empty()) return log_.pop_back(), ChangeOutcome();
    const auto missing = [&](const Observation& seen, Findings* accepted) {
      const Observation general = reference_.General(seen);
      Findings all;
      for (const std::string& key : deleted) all.append_range(AfterDeletion(key, fresh, general));
      std::erase_if(all, [](const Finding& each) { return each.rule != rule::kNotRecreated; });
      is_whole = all.empty();
      return plan_.base.hunted.Unaccepted(all, "", accepted);
    };
    const Duration wait = patience_ * (plan_.is_careful ? kLongerPatience : 1);
    const Ending ending = cluster_.Await({.rest = kQuickRest,
                                          .long_rest = kQuickLongRest,
                                          .for_problems = wait,
                                          .patience = wait + patience_,
                                          .most_exits = 1,
                                          .problems = [&](const Observation& seen) { return missing(seen, nullptr); }});
    log_.append_range(cluster_.step().log);
    missing(cluster_.step().end, &accepted_);
    return {.end = EndOf(ending.trouble),
            .problems = ending.problems,
            .reacted = true,
            .had_effect = true,
            .follows_deletion = true};
  }

  // A feature may generate its password again, and a program may iterate over a map in another order.
  ChangeOutcome Restart(const Observation& fresh) {
    BeginStep("the operator is restarted");
    cluster_.Restart();
    ChangeOutcome outcome = Settle();
    if (outcome.end != ChangeEnd::kConverged || !fresh.unready.empty()) return outcome;
    outcome.problems = plan_.base.hunted.Unaccepted(ProblemsOfRestart(at_start_, fresh, Seen()), "", &accepted_);
    for (Finding& problem : outcome.problems)
      problem.message = "after a restart of the operator, " + reports::Sentence(problem);
    return outcome.problems.empty() ? outcome : ChangeOutcome{ChangeEnd::kNotUndone, outcome.problems, true};
  }

  // Deletes the custom resources with all that was made for them. It fails if one of `added` is left behind.
  ChangeOutcome Remove(const std::set<std::string>& added = {}) {
    const std::vector<Value>& objects = objects_.all();
    BeginStep("the object is deleted");
    const auto deletes = [this](const Value& object) { return cluster_.Delete(object).ok(); };
    if (!std::all_of(objects.rbegin(), objects.rend(), deletes)) return {ChangeEnd::kInvalid};
    const auto remains = [&, own = cluster_.RemainsOf(objects)](const Observation& seen) {
      Findings left = own(seen);
      if (!left.empty() || added.empty()) return left;
      left = Leaks(at_start_, reference_.General(seen));
      std::erase_if(left, [&](const Finding& each) { return !added.contains(each.object); });
      return plan_.base.hunted.Unaccepted(left, "", nullptr);
    };
    const Duration wait = plan_.is_careful ? patience_ : added.empty() ? patience_ / 2 : 2 * kQuickLongRest;
    const Expectation gone{kQuickRest / 2, kQuickLongRest, {}, wait, patience_, 0, 1, remains};
    Ending ending = cluster_.Await(gone);
    log_.insert(log_.end(), cluster_.step().log.begin(), cluster_.step().log.end());
    const bool has_prerequisites = plain_.given.size() > objects.size();
    if (ending.trouble == Trouble::kNone && !has_prerequisites && objects_.DeleteLeftovers(at_start_))
      ending = cluster_.Await(gone);
    return {EndOf(ending.trouble), ending.problems, true};
  }

  bool CreateAs(const Value& stored, const Value& wanted, const std::string& what) {
    BeginStep("a new object is created with " + what);
    return objects_.Create(stored, wanted);
  }

  OperatorCluster& cluster_;
  const ChangePlan& plan_;
  Findings& accepted_;
  const Reference& reference_;
  const Duration patience_;
  ChangedObjects objects_{cluster_, plan_.base};
  Observation at_start_;
  Observation plain_;                                    // the objects without any change or context
  Observation before_;                                   // the next change
  std::vector<std::string> log_;                         // of the current experiment
  std::map<const ObjectChange*, std::string> rejected_;  // with the reasons
  Value context_;                                        // that the objects have
  Value unreachable_;                                    // the last context with which they did not become healthy
  bool is_dirty_ = false;                                // the objects are not as they were created
  bool deletes_added_ = false;                           // of the current experiment
  bool names_namespace_ = false;  // the change may lead the operator out of the namespaces that it has rights in
};

}  // namespace

ChangeRecord RunChanges(const ChangePlan& plan) {
  std::string title = "changes, from " + plan.experiments.front().changes.front()->text();
  OperatorCluster cluster(plan.base.hunted, plan.base.host, std::move(title));
  ChangeRecord record;
  ChangeTrial(cluster, plan, record.run.accepted).Run(record);
  cluster.Describe(record.run);
  if (record.run.trouble == Trouble::kNone) record.run.steps.clear();
  return record;
}

}  // namespace kp::chaos::operators
