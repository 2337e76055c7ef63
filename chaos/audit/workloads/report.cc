#include "chaos/audit/workloads/report.h"

#include <algorithm>
#include <sstream>

#include "chaos/audit/workloads/advice.h"
#include "chaos/audit/workloads/coverage.h"
#include "chaos/audit/workloads/findings.h"
#include "chaos/audit/workloads/steering.h"
#include "chaos/audit/workloads/trial_pause.h"
#include "chaos/audit/workloads/trial_pod.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/faults/rounded_text.h"
#include "fixtures/host/secrets/sources.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/page.h"
#include "reports/render.h"
#include "reports/verdict.h"

namespace kp::chaos::audit {

using api::Obj;
using api::Value;

namespace {

constexpr size_t kColumn = 26;

std::string Cell(std::string_view text) { return std::string(text) + std::string(kColumn - text.size(), ' '); }

std::vector<Advice> AdviceList(const std::vector<Weakness>& weaknesses, const Subject& subject,
                               const std::optional<TrafficRequest>& request) {
  std::vector<Advice> list;
  list.reserve(weaknesses.size());
  for (const Weakness each : weaknesses) list.push_back(AdviceFor(each, subject, request));
  return list;
}

Value ValueOf(const std::vector<Advice>& list) {
  Value values = Value::EmptyArray();
  for (const Advice& advice : list) values = values.Append(advice.ToValue());
  return values;
}

Value RisksValue(const Subject& subject, const std::vector<CheckResult>& results) {
  return ValueOf(AdviceList(UnmeasuredRisks(subject, results), subject, RequestOf(results)));
}

Value EvidenceValue(const CheckResult& result) {
  std::vector<Value> lines;
  std::set<std::vector<std::string>> seen;
  for (const reports::Finding& finding : result.findings) {
    if (seen.insert(finding.evidence).second) std::ranges::copy(finding.evidence, std::back_inserter(lines));
  }
  return Value::Array(std::move(lines));
}

std::string MessageOf(const CheckResult& result) {
  std::string text = result.message;
  for (const reports::Finding& finding : result.findings) {
    if (!finding.fix.empty()) text += "\n" + finding.rule + ": " + finding.fix;
  }
  const Value evidence = EvidenceValue(result);
  for (const Value& line : evidence.items()) text += "\n" + line.str();
  return text;
}

std::string Row(const std::vector<std::string>& cells) {
  constexpr size_t kWidths[] = {6, kColumn, 15, 9, 9, 1};
  std::string row = "  ";
  for (size_t i = 0; i < cells.size(); ++i)
    row += cells[i] + std::string(kWidths[i] - std::min(cells[i].size(), kWidths[i] - 1), ' ');
  return row.substr(0, row.find_last_not_of(' ') + 1) + "\n";
}

std::string Row(const std::string& outcome, const std::string& name, const Measurement& measured,
                const std::string& causes) {
  if (measured.requests == 0) return Row({outcome, name, "", "", "", causes});
  const Duration p99 = measured.latencies.Percentile(99);
  return Row({outcome, name, std::to_string(measured.failed) + " of " + std::to_string(measured.requests),
              measured.failed == 0 ? "none" : RoundedText(measured.outage),
              p99 == 0s   ? ""
              : p99 < 1ms ? "<1ms"
                          : RoundedText(p99),
              causes});
}

std::string UrlOf(const Subject& subject, const std::vector<CheckResult>& results) {
  return RequestOf(results).value_or(subject.route.requests.front()).Url(subject.route.host);
}

std::string TrafficText(const TrafficRoute& route) {
  const TrafficSpec& spec = route.spec;
  std::vector<std::string> requests;
  requests.reserve(route.requests.size());
  for (const TrafficRequest& request : route.requests) requests.push_back(request.ToString());
  std::string text = "traffic: " + std::to_string(spec.rate) + " " + spec.unit() + " per second" +
                     (route.host.empty() ? "" : " to " + route.host) + ", from a pod with the image " +
                     (spec.command_image.empty() ? spec.image : spec.command_image) + "\n  " +
                     (requests.size() > 1 ? "the first of these that works: " : "") + Join(requests, "; ") + "\n";
  if (!spec.ingress.empty()) text += "  through the Ingress " + spec.ingress + " at " + route.address + "\n";
  if (!route.unbalanced.empty())
    text += "  the Service " + route.unbalanced +
            ", so the audit calls a temporary copy of it that reaches all ready pods\n";
  if (spec.protocol == Protocol::kTcp)
    text += "  with handshakes, the checks of dependencies and DNS can fail, but cannot pass\n";
  return text;
}

std::string PauseText(const AuditPlan& plan) {
  if (plan.may_pause.ok()) return DescribeTrialPause(plan.subject.target, plan.options);
  return "the pods cannot be paused to show that the traffic depends on them: " + plan.may_pause.message();
}

std::vector<std::string> SafetyNotes(const AuditPlan& plan) {
  const double threshold = AbortThreshold(plan.subject.target, plan.options);
  std::ostringstream abort;
  abort << "the audit is aborted if less than " << threshold << "% of the " << plan.subject.route.spec.unit()
        << " succeed within " << FormatDuration(AbortWindow(plan.options));
  return {threshold > 0 ? abort.str() : "there is no abort condition; add one with --abort-below",
          "faults of dependencies and DNS start with one pod, and reach the others only while the objective holds"};
}

std::string AuditPage(const std::string& data) {
  return reports::Render({.title = "kubeproof audit",
                          .styles = {"page.css", "result.css", "audit.css"},
                          .scripts = {"common.js", "result.js", "audit.js"},
                          .data = data});
}

// The checks that --only does not name count as left out.
reports::Claim ClaimOfAudit(const AuditPlan& plan, std::vector<CheckResult> results) {
  for (const Check check : ChecksInRunOrder()) {
    if (std::ranges::count(results, check, &CheckResult::check) == 0) results.push_back({check});
  }
  reports::Claim claim = ClaimOf(results, plan.subject.route.spec);
  claim.Limit(CoverageText(CoverageOf(plan.subject, results)) +
              "; configuration, credentials, free disk space and time are never varied");
  if (plan.subject.route.service["spec"]["externalTrafficPolicy"].AsString() == "Local") {
    claim.Limit(
        "the traffic came from inside the cluster; with externalTrafficPolicy: Local, callers from outside also lose "
        "requests when a node loses its last pod");
  }
  if (plan.subject.other_pods > 0) {
    claim.Limit("the Service also selects pods of other workloads (" + std::to_string(plan.subject.other_pods) +
                "), which may have served the traffic");
  }
  if (!plan.subject.route.unbalanced.empty())
    claim.Limit("the traffic reached all pods, although the Service " + plan.subject.route.unbalanced);
  if (plan.subject.target.replicas() > 1 && !plan.subject.target.object["spec"]["volumeClaimTemplates"].empty())
    claim.Limit("each replica has its own volume, and the audit does not compare their data");
  return claim;
}

}  // namespace

std::string PlanText(const AuditPlan& plan) {
  const Subject& subject = plan.subject;
  std::string text =
      "audit of " + subject.target.ToString() + " in " + subject.target.ns + "\n" + TrafficText(subject.route);
  if (NeedsTrialPause(plan.options)) text += "  " + PauseText(plan) + "\n";
  text += "safety:\n  " + Join(SafetyNotes(plan), "\n  ") + "\n";
  text += "plan:\n  " + DescribeTrialPod(subject.target, plan.options) + "\n";
  for (const size_t index : plan.RunOrder()) {
    const PlannedCheck& check = plan.checks[index];
    text += "  " + Cell(NameOf(check.check)) +
            (check.skipped.empty() ? check.experiment.about : "skipped: " + check.skipped) + "\n";
    for (const std::string& note : check.notes) text += "  " + Cell("") + note + "\n";
  }
  return text;
}

Value PlanValue(const AuditPlan& plan) {
  Value notes = NeedsTrialPause(plan.options) ? api::Arr({PauseText(plan)}) : Value::EmptyArray();
  notes = notes.Append(DescribeTrialPod(plan.subject.target, plan.options));
  for (const std::string& note : SafetyNotes(plan)) notes = notes.Append(note);
  Value checks = Value::EmptyArray();
  for (const PlannedCheck& check : plan.checks) {
    const Value named =
        Obj({{"name", NameOf(check.check)}, {"notes", Value::Array({check.notes.begin(), check.notes.end()})}});
    checks = checks.Append(check.skipped.empty()
                               ? named.With("experiment", fixtures::WithoutSettings(check.experiment.written))
                               : named.With("outcome", "skipped").With("message", check.skipped));
  }
  return Obj({{"schemaVersion", 1},
              {"workload", plan.subject.target.ToString()},
              {"namespace", plan.subject.target.ns},
              {"url", UrlOf(plan.subject, {})},
              {"notes", notes},
              {"checks", checks},
              {"risks", RisksValue(plan.subject, {})}});
}

std::string TableHead(const AuditPlan& plan) {
  const Subject& subject = plan.subject;
  return "audit of " + subject.target.ToString() + " in " + subject.target.ns + ", with " +
         std::to_string(subject.route.spec.rate) + " " + subject.route.spec.unit() + " per second\n" +
         Row({"", "check", "failed", "outage", "p99", "cause"});
}

std::string BaselineRow(const Measurement& baseline) { return Row("", "without a fault", baseline, ""); }

std::string TableRow(const CheckResult& result) {
  std::vector<std::string> causes;
  for (const reports::Finding& finding : result.findings) {
    if (std::ranges::count(causes, finding.rule) == 0) causes.push_back(finding.rule);
  }
  const Measurement& measured = result.observed.measured;
  if (result.outcome == reports::Outcome::kPass && measured.failed > 0) causes = {"(tolerated)"};
  if (result.outcome == reports::Outcome::kNotApplicable) causes = {"(not applicable)"};
  return Row(SignOf(result.outcome), NameOf(result.check), measured, Join(causes, ", "));
}

std::string SignOf(reports::Outcome outcome) {
  switch (outcome) {
    case reports::Outcome::kPass: return "ok";
    case reports::Outcome::kFail: return "FAIL";
    case reports::Outcome::kExpectedFailure: return "known";
    case reports::Outcome::kInconclusive: return "?";
    default: return "-";
  }
}

std::string LastingDamage(const std::vector<CheckResult>& results) {
  std::vector<std::string> broken;
  for (const CheckResult& result : results) {
    const Observation& observed = result.observed;
    const std::string since = "the workload is worse than before the audit; since " + NameOf(result.check) + ", ";
    if (!observed.lost_dependency.empty()) return since + observed.lost_dependency;
    if (observed.run.recovery && observed.IsLasting())
      return since + "its pods are ready, but do not serve as they did";
    if (observed.run.recovery) continue;
    for (const Value& pod : result.observed.pods_after) {
      if (const std::string why = WhyPodIsNotReady(pod); !why.empty())
        broken.push_back(pod["metadata"]["name"].str() + " (" + why + ")");
    }
  }
  return broken.empty()
             ? ""
             : "the workload is worse than before the audit; these pods are not ready: " + Join(broken, ", ");
}

Value ResultValue(const AuditPlan& plan, const std::vector<CheckResult>& results, const reports::RunRecord& record) {
  const Value planned = PlanValue(plan);
  Value checks = Value::EmptyArray();
  for (const CheckResult& result : results) {
    const Measurement& measured = result.observed.measured;
    const Value check = planned["checks"][checks.size()]
                            .With("outcome", OutcomeName(result.outcome))
                            .With("message", result.message)
                            .With("causes", ValueOf(AdviceList(result.causes, plan.subject, ProvenRequest(result))))
                            .With("evidence", EvidenceValue(result));
    const Value observed =
        check.With("traffic", measured.ToValue()).With("baseline", result.observed.baseline.ToValue());
    checks = checks.Append(measured.requests == 0 ? check : observed);
  }
  const reports::Verdict verdict = reports::VerdictOf(record);
  std::vector<Value> notes(planned["notes"].items().begin(), planned["notes"].items().end());
  if (const std::string damage = LastingDamage(results); !damage.empty()) notes.insert(notes.begin(), damage);
  return planned.With("checks", checks)
      .With("notes", Value::Array(std::move(notes)))
      .With("limits", Value::Array({verdict.limits().begin(), verdict.limits().end()}))
      .With("risks", RisksValue(plan.subject, results))
      .With("states", CoverageValue(CoverageOf(plan.subject, results)))
      .With("url", UrlOf(plan.subject, results))
      .With("outcome", OutcomeName(verdict.outcome()));
}

reports::RunRecord WithResults(reports::RunRecord record, const AuditPlan& plan,
                               const std::vector<CheckResult>& results) {
  const Target& target = plan.subject.target;
  record.claim = ClaimOfAudit(plan, results);
  for (size_t i = 0; i < results.size(); ++i) {
    const CheckResult& result = results[i];
    const std::string id = ResultId(target, result.check);
    record.duration += result.duration;
    record.behaviours.push_back(
        {.id = id,
         .level = "must",
         .given = target.ToString() + " in " + target.ns,
         .when = plan.checks[i].experiment.about,
         .then = plan.subject.route.spec.unit() + " to " + UrlOf(plan.subject, results) + " succeed"});
    record.results.push_back({.id = id,
                              .backend = "remote",
                              .seed = record.seed,
                              .outcome = result.outcome,
                              .duration = result.duration,
                              .message = MessageOf(result),
                              .steps = result.observed.run.steps,
                              .timeline = result.observed.run.timeline,
                              .recipe = record.command});
  }
  // The verdict quotes the first finding.
  std::vector<const CheckResult*> worst_first(results.size());
  std::ranges::transform(results, worst_first.begin(), [](const CheckResult& result) { return &result; });
  std::ranges::stable_sort(worst_first, std::greater(), [](const CheckResult* result) {
    return std::pair(result->observed.IsLasting(), result->observed.measured.outage);
  });
  for (const CheckResult* result : worst_first) {
    for (const reports::Finding& finding : result->findings)
      record.findings.emplace_back(finding).replay = record.command;
  }
  std::ranges::copy(RiskFindings(plan.subject, results), std::back_inserter(record.findings));
  return record;
}

std::string ResultPage(const Value& result, const reports::RunRecord& record) {
  return AuditPage("{\"audit\":" + api::ToJson(result) + ",\"run\":" + reports::RenderJson(record) + "}");
}

Value OverviewValue(const std::string& ns, const std::vector<Subject>& subjects) {
  std::vector<Value> workloads;
  workloads.reserve(subjects.size());
  for (const Subject& subject : subjects) {
    workloads.push_back(Obj({{"workload", subject.target.ToString()},
                             {"replicas", subject.target.replicas()},
                             {"hasService", !subject.port.is_null()},
                             {"risks", RisksValue(subject, {})}}));
  }
  std::ranges::stable_sort(workloads, std::greater(), [](const Value& each) { return each["risks"].size(); });
  return Obj({{"schemaVersion", 1}, {"namespace", ns}, {"workloads", Value::Array(std::move(workloads))}});
}

std::string OverviewText(const Value& overview) {
  size_t width = 0;
  for (const Value& each : overview["workloads"].items()) width = std::max(width, each["workload"].AsString().size());
  std::string text = "risks in the namespace " + overview["namespace"].str() +
                     ", which were read from the settings, and not measured:\n";
  std::set<std::string> advice;
  for (const Value& each : overview["workloads"].items()) {
    std::vector<std::string> ids;
    for (const Value& risk : each["risks"].items()) {
      ids.push_back(risk["id"].str());
      advice.insert("  " + ids.back() + ": " + risk["advice"].str() + "\n");
    }
    const std::string name = each["workload"].str();
    text += "  " + name + std::string(width + 2 - name.size(), ' ') + (ids.empty() ? "none" : Join(ids, ", ")) + "\n";
  }
  return advice.empty() ? text : text + "advice:\n" + Join({advice.begin(), advice.end()}, "");
}

std::string OverviewPage(const Value& overview) { return AuditPage(api::ToJson(Obj({{"overview", overview}}))); }

}  // namespace kp::chaos::audit
