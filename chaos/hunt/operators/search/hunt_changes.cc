#include "chaos/hunt/operators/search/hunt_changes.h"

#include <algorithm>
#include <list>

#include "chaos/hunt/operators/oracles/signature.h"
#include "chaos/hunt/operators/search/baseline.h"
#include "chaos/hunt/operators/search/story.h"
#include "chaos/hunt/operators/trials/referents.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

using search::End;

constexpr size_t kMostExperimentsOfRun = 12;
constexpr size_t kMostChangesTogether = 4;
constexpr size_t kLookahead = 30;
constexpr ptrdiff_t kContextLookahead = 100;
// A field's changes are made alone, and compared with a new object, until one has had an effect or so many were valid.
constexpr int kMostProbes = 2;
constexpr int kRepetitions = 2;
constexpr int kMostIgnoredChanges = 24;
constexpr char kUnreachable[] = "the object did not become healthy with its feature turned on";
constexpr char kFeaturesFile[] = "features-not-reached.txt";
constexpr char kFieldsFile[] = "fields-without-effect.txt";

std::string FieldOf(const ObjectChange& change) { return change.object["kind"].str() + " " + change.change.field; }

// Whether the API server refuses the operator's write because of the very value that the change has set.
// text of: the API server
bool IsPassedOn(const ObjectChange& change, const Finding& problem) {
  if (problem.rule != rule::kRefusedWrite) return false;
  const auto names = [&](const std::string& text) { return problem.message.find(text) != std::string::npos; };
  const std::string& field = change.change.field;
  if (!change.change.is_like_kubernetes && names(field.substr(field.rfind('.') + 1) + ": Forbidden")) return true;
  if (change.change.is_empty && names("Required value")) return true;
  // A typical value is a guess, unless Kubernetes has a field of that name.
  if (change.change.is_typical && !change.change.is_like_kubernetes) {
    const std::string value = api::ToJson(change.change.edit.value);
    return names("value: " + value) || names("value: \"" + std::string(kTypical) + "\"") || names("Required value");
  }
  if (change.change.is_promising) return false;
  const std::string label = change.change.text.substr(change.change.text.find(": ") + 2);
  const std::string shown = label.ends_with(" non-ASCII characters") ? "\"éé"
                            : label.ends_with(" characters")         ? "\"aa"
                                                                     : label;
  return names("value: " + shown) || names("value: \"" + shown + "\"") ||
         (label.ends_with(" characters") && names("Too long"));
}

bool IsUnrepaired(const Findings& problems) { return !problems.empty() && problems[0].rule == rule::kNotRecreated; }

// The custom resources of one scenario, and their changes.
struct Subject {
  std::shared_ptr<Baseline> baseline;
  std::vector<ObjectChange> changes;
  std::list<const ObjectChange*> waiting;
  std::vector<api::Value> unreachable;  // contexts
  int barren_runs = 0;                  // in a row, that did not get to any change
};

struct FieldRecord {
  int probes = 0;
  bool had_value = false;  // other than an empty one
  bool has_effect = false;
  bool has_finding = false;
};

// The settings of the same pods. One without an effect is a finding only once another has shown that the pods exist.
struct PodGroup {
  bool has_pods = false;
  std::map<std::string, std::function<void()>> waiting;  // the confirmations, by their changes
};

class ChangeSearch {
 public:
  ChangeSearch(OperatorSearch& search, const ChangeSelection& selection)
      : search_(search), hunt_(search.hunt()), campaign_(search.campaign()), selection_(selection) {}

  Status Run() {
    if (!hunt_.objects.empty()) Examine(ScenarioOfObjects(hunt_.objects), "");
    for (const Sample& sample : hunt_.samples) samples_[sample.kind].push_back(&sample);
    for (const auto& [kind, samples] : samples_) ExamineNextSample(kind);
    const Status status = search_.Run([this] { BeginNext(); });
    if (status.ok()) Conclude();
    return status;
  }

 private:
  // One healthy sample stands for its kind.
  void ExamineNextSample(const std::string& kind) {
    std::list<const Sample*>& samples = samples_.at(kind);
    if (samples.empty()) return;
    Examine(ScenarioOfSample(*samples.front(), {}), kind);
    samples.pop_front();
  }

  void Examine(const Scenario& scenario, const std::string& kind) {
    ++open_baselines_;
    LearnBaseline(search_, scenario, [this, kind](const std::shared_ptr<Baseline>& baseline) {
      // It may still react to a change, and there is no other sample to turn to.
      if (kind.empty() && baseline->idle) baseline->reference = baseline->idle;
      if (baseline->is_complete()) {
        if (!baseline->reference->run().steps[1].end.unready.empty())
          campaign_.claim().Limit("the objects never became ready" + (kind.empty() ? "" : " for the kind " + kind));
        const api::Value& all = baseline->resources;
        subjects_.push_back(
            {baseline, ChangesOf(kind.empty() ? all : api::Arr({all[all.size() - 1]}), hunt_.all_samples, selection_)});
      } else {
        obstacle_ = baseline->obstacle;
        if (!kind.empty() && campaign_.budget().Remains()) ExamineNextSample(kind);
      }
      if (--open_baselines_ == 0) PlanChanges();
    });
  }

  void PlanChanges() {
    if (subjects_.empty()) return void(campaign_.claim().Doubt(obstacle_));
    if (std::ranges::none_of(subjects_, [](const Subject& each) { return each.baseline->unmet.empty(); }))
      campaign_.claim().Doubt(DoubtAbout(*subjects_.front().baseline));
    std::vector<ObjectChange> all;
    for (const Subject& subject : subjects_) all.insert(all.end(), subject.changes.begin(), subject.changes.end());
    if (Status checked = CheckSelection(all, selection_); !checked.ok()) return search_.Abort(checked);
    std::vector<std::string> names;
    for (Subject& subject : subjects_) {
      subject.changes = SelectedChanges(std::move(subject.changes), selection_, hunt_.seed);
      for (const ObjectChange& change : subject.changes) {
        if (!search_.IsInShard(FieldOf(change))) continue;
        names.push_back(change.text());
        const std::optional<End> end = campaign_.EndOf(change.text());
        if (!end) subject.waiting.push_back(&change);
        if (end == End::kFailed) fields_[FieldOf(change)].has_finding = true;
        if (end == End::kPassed) fields_[FieldOf(change)].has_effect = true;
      }
    }
    campaign_.Plan(names);
  }

  bool IsProbed(const ObjectChange& change) {
    const FieldRecord& field = fields_[FieldOf(change)];
    return !change.change.is_typical && (field.has_effect || field.probes >= kMostProbes);
  }

  ChangeExperiment TakeExperiment(Subject& subject) {
    const ObjectChange* first = subject.waiting.front();
    subject.waiting.pop_front();
    ChangeExperiment experiment{{first}, !IsProbed(*first), deletes_added_};
    const auto can_join = [this](const ObjectChange* each) {
      return !alone_.contains(each) && !each->change.is_typical && (IsProbed(*each) || each->change.is_embedded) &&
             !fields_[FieldOf(*each)].has_finding;
    };
    auto next = subject.waiting.begin();
    for (size_t looked = 0; can_join(first) && next != subject.waiting.end() && looked < kLookahead; ++looked) {
      const bool joins =
          can_join(*next) && experiment.changes.size() < kMostChangesTogether &&
          std::ranges::all_of(experiment.changes, [&](const auto* each) { return AreIndependent(*each, **next); });
      if (joins) experiment.changes.push_back(*next);
      experiment.with_creation = experiment.with_creation || (joins && !IsProbed(**next));
      next = joins ? subject.waiting.erase(next) : std::next(next);
    }
    return experiment;
  }

  // Each other context costs a new object.
  static void PreferContextOf(const ObjectChange& last, Subject& subject) {
    const auto end = std::ranges::next(subject.waiting.begin(), kContextLookahead, subject.waiting.end());
    const auto same = std::find_if(subject.waiting.begin(), end, [&](const ObjectChange* each) {
      return each->change.context == last.change.context;
    });
    if (same != end) subject.waiting.splice(subject.waiting.begin(), subject.waiting, same);
  }

  void BeginNext() {
    // One change is applied even if the start has used up the time.
    if (open_baselines_ > 0 || (!campaign_.budget().Remains() && (has_applied_ || open_runs_ > 0))) return;
    const auto has_work = [](const Subject& each) { return !each.waiting.empty(); };
    if (std::ranges::none_of(subjects_, has_work)) return;
    // The subjects take turns, but boundary values wait for the promising changes of all.
    const auto subject = std::ranges::min_element(subjects_, {}, [](const Subject& each) {
      return each.waiting.empty() ? 2 : each.waiting.front()->change.is_promising ? 0 : 1;
    });
    subjects_.splice(subjects_.end(), subjects_, subject);
    // A short list is spread over several clusters.
    const size_t most = std::clamp<size_t>(subject->waiting.size() / kMostChangesTogether, 1, kMostExperimentsOfRun);
    std::vector<ChangeExperiment> experiments;
    while (!subject->waiting.empty() && experiments.size() < most) {
      if (!experiments.empty()) PreferContextOf(*experiments.back().changes[0], *subject);
      const ObjectChange& next = *subject->waiting.front();
      const bool is_unreachable = std::ranges::count(subject->unreachable, next.change.context) > 0;
      if (!fields_[FieldOf(next)].has_finding && !is_unreachable) {
        experiments.push_back(TakeExperiment(*subject));
        continue;
      }
      search_.Record({next.text(), End::kSkipped, is_unreachable ? kUnreachable : "its field has a finding"});
      unreached_ += is_unreachable ? 1 : 0;
      subject->waiting.pop_front();
    }
    if (experiments.empty()) return BeginNext();
    Start(*subject, experiments, !selection_.change.empty(),
          std::bind_front(&ChangeSearch::OnExplored, this, std::ref(*subject), subject->barren_runs, experiments));
  }

  void Start(const Subject& subject, const std::vector<ChangeExperiment>& experiments, bool is_careful,
             const RunPool::Done& done) {
    ChangePlan plan{search_.PlanOf(subject.baseline->scenario), experiments, is_careful,
                    [this] { return campaign_.budget().Remains(); }};
    plan.base.reference = &*subject.baseline->reference;
    plan.base.steps = subject.baseline->scenario.steps.size() - 1;
    ++open_runs_;
    search_.pool().Add([plan] { return RunChanges(plan); },
                       [this, done](const ChangeRecord& record, Duration duration) {
                         --open_runs_;
                         search_.NoteRun(record.run);
                         done(record, duration);
                       });
  }

  // `barren_before` is the number of barren runs that the reference had learned from when this one began.
  void OnExplored(Subject& subject, int barren_before, const std::vector<ChangeExperiment>& experiments,
                  const ChangeRecord& record, Duration duration) {
    subject.barren_runs = record.outcomes.empty() ? std::max(subject.barren_runs, barren_before + 1) : 0;
    if (subject.barren_runs > 0) search_.NoteSurprise(*subject.baseline->reference, record.run, barren_before + 1);
    if (subject.barren_runs > kRepetitions + 1) {
      campaign_.claim().Doubt("before any change, " + reports::Sentence(record.run.problems.front()));
      return subject.waiting.clear();
    }
    const Duration each_time = duration / std::max<int64_t>(std::ssize(record.outcomes), 1);
    std::list<const ObjectChange*> again;
    size_t index = 0;
    for (const ChangeExperiment& experiment : experiments) {
      for (const ObjectChange* change : experiment.changes) {
        const ChangeOutcome* outcome = index < record.outcomes.size() ? &record.outcomes[index++] : nullptr;
        // One change of a group may be to blame, or may have kept the operator from seeing the others.
        const bool is_unclear = outcome != nullptr && experiment.changes.size() > 1 &&
                                outcome->end != ChangeEnd::kInvalid &&
                                (outcome->end != ChangeEnd::kConverged || outcome->declined || !outcome->had_effect);
        if (is_unclear) alone_.insert(change);
        if (outcome == nullptr || is_unclear) {
          again.push_back(change);
        } else {
          Judge(subject, {{change}, experiment.with_creation, outcome->follows_deletion}, *outcome, each_time);
        }
      }
    }
    subject.waiting.splice(subject.waiting.begin(), again);
    StopIfAllIgnored();
  }

  void Judge(Subject& subject, const ChangeExperiment& experiment, const ChangeOutcome& outcome, Duration duration) {
    const ObjectChange& change = *experiment.changes[0];
    const std::string name = change.text();
    if (outcome.end == ChangeEnd::kInvalid && outcome.declined && !selection_.change.empty()) {
      search_.Say("the API server rejects the change, so it cannot reach the operator");
      return search_.Record({name, End::kPassed, "", duration});
    }
    if (outcome.end == ChangeEnd::kInvalid) return search_.Record({name, End::kRejected, "", duration});
    if (outcome.end == ChangeEnd::kUnreachable) {
      subject.unreachable.push_back(change.change.context);
      ++unreached_;
      if (!outcome.problems.empty()) obstacles_.try_emplace(FieldOf(change), reports::Sentence(outcome.problems[0]));
      return search_.Record({name, End::kSkipped, kUnreachable, duration});
    }
    has_applied_ = true;
    FieldRecord& field = fields_[FieldOf(change)];
    field.probes += experiment.with_creation ? 1 : 0;
    field.had_value = field.had_value || !change.change.is_empty;
    const bool is_idle = outcome.failed() && outcome.problems[0].rule == rule::kNoEffect;
    field.has_effect = field.has_effect || outcome.had_effect || (outcome.failed() && !is_idle);
    PodGroup& group = groups_[change.object["kind"].str() + " " + change.change.pod_group];
    if (!change.change.pod_group.empty() && outcome.had_effect && !outcome.declined) {
      group.has_pods = true;
      for (const auto& [idle, confirm] : std::exchange(group.waiting, {})) confirm();
    }
    const Reproducer finding{
        .scenario = subject.baseline->scenario.name,
        .change = name,
        .problems = Classified(change, outcome.failed() ? search_.Unaccepted(outcome.problems, "") : Findings()),
        .story = StoryOf(outcome.log, outcome.errors)};
    deletes_added_ = deletes_added_ && !IsUnrepaired(finding.problems);
    const auto confirm = [=, this, &subject] { Confirm(subject, experiment, finding, duration); };
    if (!finding.problems.empty() && is_idle && !group.has_pods && selection_.change.empty())
      return void(group.waiting.emplace(name, confirm));
    if (!finding.problems.empty()) return confirm();
    if (outcome.end == ChangeEnd::kBusy) return Undecided(name, reports::Sentence(outcome.problems.front()), duration);
    if (outcome.reacted || outcome.failed()) return search_.Record({name, End::kPassed, "", duration});
    search_.Record({name, End::kNoEffect, "the operator wrote nothing after the change", duration});
    ++ignored_;
  }

  void StopIfAllIgnored() {
    const bool has_reacted = std::ranges::any_of(fields_, [](const auto& each) { return each.second.has_effect; }) ||
                             campaign_.coverage().effective > 0;
    if (ignored_ < kMostIgnoredChanges || has_reacted || selection_.is_explicit()) return;
    campaign_.claim().Doubt("the hunt has stopped, because the operator ignored its first " +
                            std::to_string(kMostIgnoredChanges) + " changes; " +
                            AdviceFor(search_.has_default_answers() ? Hindrance::kAnswers : Hindrance::kTime) +
                            ", or name the fields with --fields");
    search_.pool().Stop();
  }

  Findings Classified(const ObjectChange& change, Findings problems) const {
    for (Finding& problem : problems) {
      if (!selection_.is_explicit() && IsPassedOn(change, problem)) problem.cause = kPassedOn;
      if (change.change.field.starts_with("metadata") && problem.rule == rule::kValueLasts) problem.cause = kInherited;
    }
    return WithCauses(std::move(problems), change.object["metadata"]["name"].str());
  }

  // A value that merely records the change, such as a random one, differs between the repetitions.
  void Confirm(const Subject& subject, const ChangeExperiment& experiment, const Reproducer& suspicion,
               Duration duration) {
    if (!search_.KnownAs(suspicion.problems).empty()) return Report(*experiment.changes[0], suspicion, duration);
    const auto retry = [=, this, &subject] { Confirm(subject, experiment, suspicion, duration); };
    if (!search_.BeginConfirmation(suspicion.problems, retry)) return;
    const auto found = std::make_shared<std::vector<Findings>>();
    for (int i = 0; i < kRepetitions; ++i) {
      Start(subject, {experiment}, true, [=, this](const ChangeRecord& record, Duration) {
        const bool has_failed = !record.outcomes.empty() && record.outcomes[0].failed();
        found->push_back(has_failed ? CommonProblems(record.outcomes[0].problems, suspicion.problems) : Findings());
        if (found->size() < kRepetitions) return;
        if (!record.outcomes.empty() && record.outcomes[0].end == ChangeEnd::kBusy) {
          Undecided(suspicion.change, reports::Sentence(record.outcomes[0].problems.front()), duration);
        } else {
          OnRepeated(*experiment.changes[0], suspicion, *found, duration);
        }
        search_.EndConfirmation(suspicion.problems);
      });
    }
  }

  void OnRepeated(const ObjectChange& change, const Reproducer& suspicion, const std::vector<Findings>& found,
                  Duration duration) {
    Reproducer finding = suspicion;
    finding.problems = CommonProblems(found.front(), found.back());
    std::erase_if(finding.problems, [&](const Finding& each) {
      const bool has_value = each.rule == rule::kValueLasts || each.rule == rule::kConditionLasts ||
                             each.rule == rule::kStillMissing || each.rule == rule::kValueIgnored;
      return has_value && std::ranges::count(found.back(), each) == 0;
    });
    finding.problems = Classified(change, std::move(finding.problems));
    if (!finding.problems.empty()) return Report(change, finding, duration);
    Undecided(finding.change, "this did not recur in a new cluster: " + reports::Sentence(suspicion.problems[0]),
              duration);
  }

  void Report(const ObjectChange& change, const Reproducer& finding, Duration duration) {
    // The field's valid values are still to be tried.
    if (!IsMinor(finding.problems[0]) && !IsUnrepaired(finding.problems) &&
        std::exchange(fields_[FieldOf(change)].has_finding, true))
      return search_.Record({finding.change, End::kSkipped, "its field has a finding", duration});
    search_.Fail(finding.change, finding, duration);
  }

  void Undecided(const std::string& name, const std::string& reason, Duration duration) {
    if (search_.SayUndecided("no verdict on the change " + name)) search_.Say("    " + reason);
    search_.Record({name, End::kUndecided, reason, duration},
                   search_.has_default_answers() ? Hindrance::kAnswers : Hindrance::kTime);
  }

  // Returns a reference to the file, or "" if it cannot be stored.
  std::string Stored(const std::string& file, const std::vector<std::string>& lines) const {
    const search::RunDirectory& directory = campaign_.directory();
    const bool is_stored = !directory.path().empty() && directory.Save(file, Join(lines, "\n") + "\n").ok();
    return is_stored ? " (see " + directory.path() + "/" + file + ")" : "";
  }

  void Conclude() {
    for (const auto& [prefix, group] : groups_) {
      for (const auto& [name, confirm] : group.waiting)
        search_.Record({name, End::kNoEffect, "the sample has no pods that the field is about"});
    }
    if (unreached_ > 0) {
      std::vector<std::string> reasons;
      for (const auto& [field, obstacle] : obstacles_) reasons.push_back(field + ": " + obstacle);
      campaign_.LimitOwnTrials(std::to_string(unreached_) + (unreached_ == 1 ? " change was" : " changes were") +
                               " skipped, because " + kUnreachable + "; a sample with that feature helps" +
                               Stored(kFeaturesFile, reasons));
    }
    std::vector<std::string> idle;
    for (const auto& [name, field] : fields_) {
      const auto has_effect = [&name = name](const auto& other) {
        return other.second.has_effect && IsAtOrBelow(other.first, name);
      };
      if (field.probes > 0 && field.had_value && std::ranges::none_of(fields_, has_effect)) idle.push_back(name);
    }
    if (!idle.empty()) {
      campaign_.LimitOwnTrials(std::to_string(idle.size()) + (idle.size() == 1 ? " field" : " fields") +
                               " had no effect on any object, such as " + idle.front() + Stored(kFieldsFile, idle));
    }
    if (std::ranges::any_of(samples_, [](const auto& each) { return !each.second.empty(); }))
      campaign_.claim().Limit("only one sample of each kind was changed; --scenario selects another");
    if (subjects_.size() < samples_.size() && !subjects_.empty())
      campaign_.claim().Limit(std::to_string(samples_.size() - subjects_.size()) +
                              " of the kinds had no healthy sample");
  }

  OperatorSearch& search_;
  const OperatorHunt& hunt_;
  search::Campaign& campaign_;
  const ChangeSelection& selection_;
  std::map<std::string, std::list<const Sample*>> samples_;  // that are left, by kind
  std::list<Subject> subjects_;
  std::map<std::string, FieldRecord> fields_;
  std::map<std::string, PodGroup> groups_;
  std::set<const ObjectChange*> alone_;
  int unreached_ = 0;                             // changes whose context was unreachable
  std::map<std::string, std::string> obstacles_;  // of those contexts, by the first field that needed each
  int ignored_ = 0;                               // valid changes after which the operator wrote nothing
  bool deletes_added_ = true;                     // until that has led to a suspicion, as all have one cause
  std::string obstacle_;
  int open_baselines_ = 0;
  int open_runs_ = 0;
  bool has_applied_ = false;
};

}  // namespace

Status HuntChanges(const OperatorHunt& hunt, const ChangeSelection& selection, search::Campaign& campaign,
                   const HuntListener& listener) {
  OperatorSearch search(hunt, campaign, listener);
  return ChangeSearch(search, selection).Run();
}

}  // namespace kp::chaos::operators
