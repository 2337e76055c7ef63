#include "conformance/engine/job_results.h"

#include <utility>

#include "reference/api/codecs/json.h"
#include "reports/render.h"

namespace kp::conformance {
namespace {

using conformance::JobReport;

// Enough for a CHECK's message and a sanitizer's first frames.
constexpr size_t kShownStderr = 2000;

// The first line has the fields for the scheduler, and the rest is a run with one result.
std::optional<JobReport> ParseReport(std::string_view text) {
  const size_t line = std::min(text.find('\n'), text.size());
  const Result<api::Value> notes = api::ParseJson(text.substr(0, line));
  Result<reports::RunRecord> envelope = reports::ParseJson(text.substr(line));
  if (!notes.ok() || !envelope.ok() || envelope->results.size() != 1) return std::nullopt;
  JobReport report = std::move(envelope->results[0]);
  report.spare_namespace = (*notes)[0].str();
  report.lost_recovery = (*notes)[1].str();
  for (const api::Value& period : (*notes)[2].items()) {
    report.disturbances.emplace_back(Time(Duration(period[0].AsInt())), Time(Duration(period[1].AsInt())));
  }
  return report;
}

}  // namespace

std::string RunAndPrint(const PlannedJob& planned) {
  JobReport report = planned.host->Run(planned.job, *planned.entry);
  api::Value periods = api::Value::EmptyArray();
  for (const auto& [from, to] : report.disturbances) {
    periods = periods.Append(api::Arr({from.time_since_epoch().count(), to.time_since_epoch().count()}));
  }
  reports::RunRecord envelope;
  envelope.results.push_back(std::move(report.result));
  return api::ToJson(api::Arr({report.spare_namespace, report.lost_recovery, periods})) + "\n" +
         reports::RenderJson(envelope);
}

JobReport ReportOfEnd(const Job& job, fixtures::JobEnd end) {
  if (end.kind == fixtures::JobEnd::Kind::kDone) {
    if (std::optional<JobReport> report = ParseReport(end.output)) {
      report->result.duration = end.duration;
      return *std::move(report);
    }
    end.reason = "its result was truncated";
  }
  JobReport ended;
  ended.crashed = true;
  ended.result = ResultOf(job);
  ended.result.outcome = reports::Outcome::kFail;
  ended.result.duration = end.duration;
  std::string words = end.stderr_tail;
  if (words.size() > kShownStderr) words.erase(0, words.size() - kShownStderr);
  ended.was_killed = ended.result.timed_out = end.kind == fixtures::JobEnd::Kind::kTimedOut;
  const char* what = end.kind == fixtures::JobEnd::Kind::kTimedOut ? "timed out: " : "crashed: ";
  ended.result.message = what + end.reason + (words.empty() ? "" : "\n" + words);
  return ended;
}

}  // namespace kp::conformance
