#include "bindings/cli/chaos/combined_report.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reports/runs/earlier_run.h"
#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

void AddRun(const reports::RunRecord& run, reports::RunRecord& all) {
  if (all.results.empty()) {
    all.backends = run.backends;
    all.seed = run.seed;
    all.server = run.server;
  }
  all.duration += run.duration;
  all.results.insert(all.results.end(), run.results.begin(), run.results.end());
  all.findings.insert(all.findings.end(), run.findings.begin(), run.findings.end());
  for (const reports::BehaviourNote& note : run.behaviours) {
    if (std::ranges::count(all.behaviours, note.id, &reports::BehaviourNote::id) == 0) all.behaviours.push_back(note);
  }
}

}  // namespace

CombinedReport::CombinedReport(std::string directory, std::vector<std::string> names,
                               const std::vector<std::string>& arguments)
    : directory_(std::move(directory)), names_(std::move(names)), all_(BeginRun(arguments)) {
  all_.claim = reports::Claim("all experiments pass");
  all_.claim.allows_inconclusive = true;  // each experiment has judged its own results
}

std::string CombinedReport::Begin() {
  if (!Combines()) return directory_;
  // Finish reports a directory that cannot be created.
  if (const auto made = reports::MakeRunFolder(directory_, all_.started); made.ok()) directory_ = *made;
  if (directory_.empty()) return directory_;
  // An earlier run's results must not count. If they cannot be moved, the experiment cannot write there either.
  if (reports::SetAsideOtherRun(Subdirectory()).ok()) (void)reports::RemoveReportFile(Subdirectory() + "/results.json");
  return Subdirectory();
}

void CombinedReport::End(int code, std::optional<reports::RunRecord> run) {
  const std::string& name = names_[codes_.size()];
  const bool is_error = code == kUsage || code == kEnvironment;
  if (Combines() && !run && !is_error && !directory_.empty()) {
    if (const Result<reports::RunRecord> written = reports::ReadRun(Subdirectory()); written.ok()) run = *written;
  }
  codes_.push_back(code);
  if (!Combines()) return;
  if (run) AddRun(*run, all_);
  const reports::Verdict verdict = run ? reports::VerdictOf(*run) : reports::VerdictOfExitCode(code, name);
  const std::string reason = (run ? name + ": " : "") + verdict.reasons().front();
  if (verdict.passed()) {
    ++passed_;
  } else if (!verdict.failed()) {
    all_.claim.Doubt(reason);
  } else if (!run || std::ranges::none_of(run->findings, &reports::Finding::fails)) {
    all_.claim.Refute(reason);
  }
  // The combined run counts the accepted findings itself.
  const reports::Verdict own = run ? reports::Decide(run->claim) : verdict;
  for (const std::string& limit : own.limits()) all_.claim.Limit(limit);
  if (all_.aborted.empty()) {
    all_.aborted = run ? run->aborted : is_error ? "the experiment " + name + " ended without a result" : "";
  }
  // In case this process is killed. Finish reports a directory that cannot be written.
  if (!directory_.empty() && reports::MakeRunFolder(directory_, all_.started).ok())
    (void)reports::WriteRun(directory_, Record());
}

reports::RunRecord CombinedReport::Record() const {
  reports::RunRecord run = all_;
  const int64_t planned = std::ssize(names_);
  run.claim.Needs("experiments passed", {.count = passed_, .of = planned, .needed = planned});
  if (run.aborted.empty() && codes_.size() < names_.size()) {
    run.aborted = "the experiments after " + names_[codes_.size() - 1] + " have not run";
  }
  return run;
}

int CombinedReport::Finish() {
  if (Combines() && !codes_.empty()) {
    const Conclusion conclusion{.directory = directory_, .otherwise = DefaultDirectory::kLatest};
    const int code = Conclude("chaos", Record(), conclusion);
    codes_.push_back(code);
  }
  return reports::CombineExitCodes(codes_);
}

}  // namespace kp::cli
