#include "chaos/audit/charts/report/report.h"

#include <algorithm>

#include "chaos/audit/workloads/report.h"
#include "fixtures/counted.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/verdict.h"

namespace kp::chaos::charts {
namespace {

using api::Obj;
using api::Value;
using reports::Outcome;
using State = StepReport::State;

std::string Cell(const std::string& text, size_t width) {
  return text + std::string(width - std::min(width - 1, text.size()), ' ');
}

std::string PlaceOf(const Finding& finding) {
  const std::string file =
      finding.location.file + (finding.location.line == 0 ? "" : ":" + std::to_string(finding.location.line));
  return reports::Printable(file + (file.empty() || finding.field.empty() ? "" : ", ") + finding.field);
}

std::string Details(const Finding& finding) {
  const std::string place = PlaceOf(finding);
  return reports::Printable(Sentence(finding)) + " [" + finding.rule + "]" + (place.empty() ? "" : "\n  at " + place) +
         "\n  " + (finding.accepted.empty() ? "fix: " + finding.fix : "accepted: " + finding.accepted);
}

// The keys are those of audit.json.
Value ValueOf(const Finding& finding) {
  const Value value = Obj({{"id", finding.rule},
                           {"level", finding.severity == Severity::kRisk ? "risk" : "failure"},
                           {"check", finding.check},
                           {"object", finding.object},
                           {"message", finding.message},
                           {"field", finding.field},
                           {"expected", finding.expected},
                           {"actual", finding.actual},
                           {"advice", finding.fix},
                           {"yaml", finding.patch},
                           {"file", finding.location.file},
                           {"line", finding.location.line}});
  const Value explored = finding.replay.empty() ? value : value.With("values", finding.replay);
  return finding.accepted.empty() ? explored : explored.With("accepted", finding.accepted);
}

std::vector<Step> StepsOf(const Audited& audited) {
  std::vector<Step> steps = AllSteps();
  if (audited.wanted.contains(Step::kExplore)) steps.push_back(Step::kExplore);
  return steps;
}

StepReport ReportOf(const Exploration& exploration) {
  if (!exploration.crash.empty()) return {State::kUndecided, exploration.crash};
  if (exploration.tried == 0) return {State::kUndecided, "the time did not suffice for any value"};
  return {State::kRan, std::to_string(exploration.tried) + " of " + Counted(exploration.known, "value") + " tried"};
}

reports::TestResult ResultOf(const Audited& audited, Step step) {
  const LifeReport& life = audited.life;
  reports::TestResult result;
  reports::Claim claim("the release survives " + NameOf(step));
  std::vector<std::string> accepted;
  for (const Finding& finding : life.findings) {
    if (finding.check != NameOf(step) || finding.severity != Severity::kFailure) continue;
    if (finding.fails()) claim.Refute(Details(finding));
    if (!finding.fails()) accepted.push_back(Details(finding));
  }
  const auto found = life.steps.find(step);
  const StepReport report = step == Step::kExplore      ? ReportOf(audited.exploration)
                            : found != life.steps.end() ? found->second
                                                        : StepReport{State::kUndecided, "an earlier step has failed"};
  const bool has_failure = std::ranges::any_of(life.findings, &Finding::fails);
  if (!life.error.ok()) return {.outcome = Outcome::kInconclusive, .message = life.error.message()};
  if (audited.is_skipped()) return {.message = life.why_not_audited};
  if (!audited.wanted.contains(step)) return {.message = "--only does not name it"};
  if ((step == Step::kUpgrade || step == Step::kRollback) && !audited.why_no_upgrade.empty() &&
      found == life.steps.end())
    return {.message = audited.why_no_upgrade};
  if (claim.refutations.empty()) {
    if (report.state == State::kNotApplicable) return {.outcome = Outcome::kNotApplicable, .message = report.text};
    const auto stops_upgrade = [](const Finding& each) {
      return each.check == NameOf(Step::kUpgrade) && !each.accepted.empty();
    };
    const bool has_nothing_to_undo = step == Step::kRollback && std::ranges::any_of(life.findings, stops_upgrade);
    if (found == life.steps.end() && step != Step::kExplore && (has_failure || has_nothing_to_undo))
      return {.message = report.text};
    if (report.state == State::kRan && !accepted.empty())
      return {.outcome = Outcome::kExpectedFailure, .message = Join(accepted, "\n")};
  }
  claim.Needs(report.state == State::kRan, report.text, report.text);
  reports::Settle(result, claim);
  if (result.message.empty()) result.message = report.text;
  return result;
}

struct Totals {
  int64_t checks = 0;
  size_t workloads = 0;
  size_t validated = 0;
  size_t unvalidated = 0;
  size_t skipped = 0;
  size_t partial = 0;
  size_t assumptions = 0;
  std::set<std::string> left_out;
};

Totals AddDoubts(const std::vector<Audited>& all, reports::Claim& claim) {
  Totals totals;
  for (const Audited& audited : all) {
    const std::string start = all.size() == 1 ? "" : audited.title + ": ";
    totals.skipped += audited.is_skipped() ? 1 : 0;
    if (!audited.life.error.ok()) claim.Doubt(audited.title + " could not be audited");
    if (audited.is_skipped() || !audited.life.error.ok()) continue;
    for (const Step step : StepsOf(audited)) {
      const reports::TestResult result = ResultOf(audited, step);
      totals.checks += result.outcome == Outcome::kPass || result.outcome == Outcome::kExpectedFailure ? 1 : 0;
      if (result.outcome == Outcome::kInconclusive) claim.Doubt(start + NameOf(step) + ": " + result.message);
      if (result.outcome == Outcome::kSkipped || result.outcome == Outcome::kNotApplicable)
        totals.left_out.insert(NameOf(step));
    }
    if (!audited.invented.empty())
      claim.Limit(start + "the chart demands values, so the audit has made up " + audited.invented);
    if (const Exploration& done = audited.exploration;
        audited.wanted.contains(Step::kExplore) && done.tried < done.known)
      claim.Limit(start + "only " + std::to_string(done.tried) + " of " + Counted(done.known, "value") + " were tried");
    totals.partial += audited.doubt.empty() ? 0 : 1;
    totals.workloads += audited.life.workloads;
    totals.validated += audited.life.validated;
    totals.unvalidated += audited.life.unvalidated;
    totals.assumptions += audited.life.assumptions.size();
  }
  return totals;
}

void AddLimits(const Outcomes& outcomes, const Totals& totals, reports::Claim& claim) {
  claim.Limit("the containers' programs did not run");
  if (!totals.left_out.empty())
    claim.Limit(std::string(outcomes.releases.size() == 1 ? "not checked: " : "not checked for some releases: ") +
                Join({totals.left_out.begin(), totals.left_out.end()}, ", "));
  if (totals.assumptions > 0) claim.Limit("the report lists " + Counted(totals.assumptions, "assumption"));
  if (totals.skipped > 0)
    claim.Limit(std::to_string(totals.skipped) + " of " + Counted(outcomes.releases.size(), "release") +
                " could not be audited");
  if (totals.unvalidated > 0)
    claim.Limit("nothing validated " + Counted(totals.unvalidated, "custom resource") +
                "; pass their CRDs with --with");
  if (!outcomes.skipped.empty())
    claim.Limit("the audit read " + Counted(outcomes.files, "file") + " and skipped " +
                std::to_string(outcomes.skipped.size()));
  if (outcomes.unexplored > 0)
    claim.Limit("the values of " + Counted(outcomes.unexplored, "release") + " were not explored");
  if (outcomes.unchanged > 0) claim.Limit("the audit skipped " + Counted(outcomes.unchanged, "unchanged release"));
}

reports::Claim ClaimOf(const Outcomes& outcomes) {
  reports::Claim claim("the releases survive their lives");
  const Totals totals = AddDoubts(outcomes.releases, claim);
  claim.allows_inconclusive = true;  // each is a doubt already
  AddLimits(outcomes, totals, claim);
  for (const Status& error : outcomes.errors) claim.Doubt(error.message());
  const bool is_comparison = !outcomes.base.empty();
  if (is_comparison && outcomes.releases.empty())
    return claim.Needs("releases were compared with the base, and none needs an audit",
                       {.count = static_cast<int64_t>(outcomes.unchanged + outcomes.removed.size()),
                        .one = "release was compared with the base, and needs no audit"});
  claim.Needs("checks found no failure", {.count = totals.checks});
  const std::string counts =
      Counted(totals.workloads, "workload") + " ran" +
      (totals.unvalidated == 0 ? "" : "; " + Counted(totals.unvalidated, "object") + " not validated") +
      (totals.skipped == 0 ? "" : "; " + Counted(totals.skipped, "release") + " not audited") +
      (totals.partial == 0 ? "" : "; " + std::to_string(totals.partial) + " only in part");
  // A repository whose workloads are all out of reach has shown little more than its namespaces.
  const bool has_shown_enough = totals.workloads > 0 || (totals.skipped + totals.partial == 0 && totals.validated > 0);
  claim.Needs(has_shown_enough, counts,
              totals.skipped + totals.partial > 0
                  ? "no workload ran, and " + Counted(totals.skipped + totals.partial, "release") +
                        " could not be audited in full"
                  : "no workload ran, and nothing was validated");
  if (is_comparison && totals.skipped > 0 && !outcomes.is_offline)
    claim.Doubt("a changed release could not be audited");
  return claim;
}

Value ValueOf(const Exploration& done) {
  return Obj({{"tried", done.tried},
              {"known", done.known},
              {"pairs", done.pairs},
              {"renderings", done.renderings},
              {"branches", done.branches},
              {"neverTaken", Value::Array({done.never_taken.begin(), done.never_taken.end()})},
              {"neverRendered", Value::Array({done.never_rendered.begin(), done.never_rendered.end()})},
              {"demandOtherValues", Value::Array({done.wanting.begin(), done.wanting.end()})}});
}

Outcome OutcomeOf(const Audited& audited) {
  reports::Claim claim("the release survives its life");
  claim.Needs("checks found no failure", {.count = AddDoubts({audited}, claim).checks});
  claim.allows_inconclusive = true;
  return audited.is_skipped() ? Outcome::kSkipped
                              : reports::VerdictOf({.claim = claim, .findings = audited.life.findings}).outcome();
}

}  // namespace

std::string ResultId(const Audited& audited, const std::string& check) {
  std::string name = audited.title;
  std::ranges::replace(name, '/', '_');
  return "audit/" + name + "/" + check;
}

std::string ReleaseText(const Audited& audited) {
  std::string text = "audit of " + audited.title + " (" + audited.life.server + ")\n";
  for (const Step step : AllSteps()) {
    const reports::TestResult result = ResultOf(audited, step);
    std::set<std::string> rules;
    for (const Finding& finding : audited.life.findings) {
      if (finding.check == NameOf(step) && finding.severity == Severity::kFailure) rules.insert(finding.rule);
    }
    const bool has_failed = result.outcome == Outcome::kFail || result.outcome == Outcome::kExpectedFailure;
    text += "  " + Cell(audit::SignOf(result.outcome), 6) + Cell(NameOf(step), 10) +
            (has_failed ? Join({rules.begin(), rules.end()}, ", ") : result.message) + "\n";
  }
  if (!audited.life.assumptions.empty()) text += "  the cluster was assumed to have:\n";
  for (const std::string& assumption : audited.life.assumptions) text += "    " + reports::Printable(assumption) + "\n";
  return reports::PrintableLines(text);
}

std::string ReleaseLine(const Audited& audited) {
  std::set<std::string> rules;
  for (const Finding& finding : audited.life.findings) {
    if (finding.fails()) rules.insert(finding.rule);
  }
  const LifeReport& life = audited.life;
  const std::string counts =
      Counted(life.workloads, "workload") + ", " + Counted(life.validated + life.unvalidated, "object");
  return "  " + Cell(audit::SignOf(OutcomeOf(audited)), 6) + reports::Printable(audited.title) + ": " +
         (rules.empty() ? counts : Join({rules.begin(), rules.end()}, ", ")) + "\n";
}

reports::RunRecord WithResults(reports::RunRecord record, const Outcomes& outcomes) {
  const std::vector<Audited>& all = outcomes.releases;
  record.claim = ClaimOf(outcomes);
  for (const Audited& audited : all) {
    for (Finding finding : audited.life.findings) {
      // Failures of different objects need different repairs. Several sets of values often show the same one.
      if (finding.severity == Severity::kFailure) finding.cause = Identity(finding) + " " + finding.location.file;
      if (all.size() > 1) finding.evidence.push_back("in the audit of " + audited.title);
      if (!finding.replay.empty() && finding.severity == Severity::kRisk)
        finding.message += ", " + finding.evidence.front();
      finding.replay = record.command;
      record.findings.push_back(finding);
    }
    if (record.server.empty()) record.server = audited.life.server;
    for (const Step step : StepsOf(audited)) {
      reports::TestResult result = ResultOf(audited, step);
      result.id = ResultId(audited, NameOf(step));
      result.backend = record.backends.front();
      result.seed = record.seed;
      result.recipe = record.command;
      if (step == Step::kInstall) result.duration = audited.duration;
      record.behaviours.push_back({.id = result.id,
                                   .level = "must",
                                   .given = audited.title,
                                   .when = "the audit runs the check " + NameOf(step),
                                   .then = "it observes no failure"});
      record.results.push_back(result);
    }
  }
  return record;
}

Value ResultValue(const Outcomes& outcomes, const reports::RunRecord& record) {
  Value releases = Value::EmptyArray();
  Value not_audited = Value::EmptyArray();
  for (const Audited& audited : outcomes.releases) {
    const LifeReport& life = audited.life;
    const Value named = Obj({{"name", audited.title}, {"path", audited.path}, {"cluster", audited.cluster}});
    if (audited.is_skipped()) {
      not_audited = not_audited.Append(named.With("reason", life.why_not_audited));
      continue;
    }
    Value checks = Value::EmptyArray();
    for (const Step step : StepsOf(audited)) {
      const reports::TestResult result = ResultOf(audited, step);
      checks = checks.Append(
          Obj({{"name", NameOf(step)}, {"outcome", OutcomeName(result.outcome)}, {"message", result.message}}));
    }
    Value findings = Value::EmptyArray();
    for (const Finding& finding : life.findings) findings = findings.Append(ValueOf(finding));
    Value unresolved = Value::EmptyArray();
    for (const Unresolved& each : life.unresolved)
      unresolved = unresolved.Append(Obj({{"object", each.key}, {"from", each.if_broken.object}}));
    releases = releases.Append(
        Merged(named, Obj({{"outcome", OutcomeName(OutcomeOf(audited))},
                           {"checks", checks},
                           {"findings", findings},
                           {"assumptions", Value::Array({life.assumptions.begin(), life.assumptions.end()})},
                           {"unresolved", unresolved},
                           {"effects", Value::Array({life.effects.begin(), life.effects.end()})},
                           {"workloads", life.workloads},
                           {"unvalidated", life.unvalidated},
                           {"exploration", audited.exploration.has_run ? ValueOf(audited.exploration) : Value()}})));
  }
  Value skipped = Value::EmptyArray();
  for (const auto& [path, reason] : outcomes.skipped)
    skipped = skipped.Append(Obj({{"path", path}, {"reason", reason}}));
  Value removed = Value::EmptyArray();
  for (const auto& [title, effect] : outcomes.removed)
    removed = removed.Append(Obj({{"name", title}, {"effects", api::Arr({effect})}}));
  const reports::Verdict verdict = reports::VerdictOf(record);
  return Obj({{"schemaVersion", 1},
              {"audited", releases},
              {"notAudited", not_audited},
              {"skipped", skipped},
              {"removed", removed},
              {"unchanged", outcomes.unchanged},
              {"limits", Value::Array({verdict.limits().begin(), verdict.limits().end()})},
              {"outcome", OutcomeName(verdict.outcome())}});
}

Findings InFilesOfRepository(const Audited& audited) {
  const std::string chart = audited.path + "/Chart.yaml";
  Findings findings = audited.life.findings;
  for (Finding& finding : findings) {
    if (finding.location.line == 0) finding.location.file = fixtures::ReadFile(chart).ok() ? chart : audited.path;
    finding.check += " of " + audited.title;
  }
  return findings;
}

}  // namespace kp::chaos::charts
