#include "bindings/cli/audit/file_audit.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/version.h"
#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/report/overview.h"
#include "chaos/audit/charts/report/report.h"
#include "chaos/audit/charts/repository/inventory.h"
#include "chaos/audit/workloads/report.h"
#include "fixtures/backends/releases/release_cache.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/processes/job_pool.h"
#include "fixtures/host/secrets/redaction.h"
#include "fixtures/injection/disks/guarded_folder.h"
#include "fixtures/suggestion.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/runs/own_directory.h"
#include "reports/runs/report_file.h"
#include "reports/sarif.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

namespace charts = chaos::charts;
namespace fs = std::filesystem;

constexpr char kAcceptedFile[] = ".kubeproof-accepted.yaml";
// With more releases, each gets one line.
constexpr size_t kMostInDetail = 3;

int Refuse(const Status& status) {
  return Complain("audit", status.message(), status.code() == Code::kInvalidArgument ? kUsage : kEnvironment);
}

// The file may have the rules of other commands too, so only a near miss of one of this audit's is an error.
Status ReadAccepted(const std::string& given) {
  const bool uses_default = given.empty() && charts::Exists(kAcceptedFile);
  if (Status read = uses_default ? LoadAcceptedFindings(kAcceptedFile) : Status::Ok(); !read.ok()) return read;
  std::vector<std::string> rules;
  for (const auto& [rule, meaning] : charts::FindingKinds()) rules.push_back(rule);
  for (const reports::AcceptanceEntry& entry : AcceptedFindings().entries()) {
    const std::string meant = fixtures::ClosestName(entry.rule, rules);
    if (entry.rule.find('*') != std::string::npos || meant.starts_with(entry.rule) || entry.rule.starts_with(meant))
      continue;
    return {Code::kInvalidArgument,
            "there is no finding " + Quote(entry.rule) + " to accept" + fixtures::DidYouMean(entry.rule, rules)};
  }
  return Status::Ok();
}

Status ReadProvided(charts::Provided& provided) {
  if (!charts::Exists(charts::kProvidedFile)) return Status::Ok();
  const auto text = fixtures::ReadText(charts::kProvidedFile);
  const auto parsed = text.ok() ? charts::Provided::Parse(*text) : text.status();
  if (!parsed.ok())
    return {Code::kInvalidArgument, std::string(charts::kProvidedFile) + ": " + parsed.status().message()};
  provided = *parsed;
  return Status::Ok();
}

class FileAuditRun {
 public:
  explicit FileAuditRun(AuditCommand command)
      : command_(std::move(command)), files_(*command_.files), text_(command_.format == "json" ? stderr : stdout) {}

  Status Read() {
    auto scratch = fixtures::GuardedFolder::Make("/proc/self/exe");
    if (!scratch.ok()) return {Code::kUnavailable, scratch.status().message()};
    scratch_ = std::move(*scratch);
    charts::AuditOptions& options = files_.options;
    if (Status read = ReadAccepted(command_.accepted); !read.ok()) return read;
    if (Status read = ReadProvided(options.provided); !read.ok()) return read;
    options.plan.paths = files_.paths;
    options.plan.deployment.ns = command_.ground.ns;
    options.life.scratch = scratch_->path();
    options.plan.building = {{scratch_->path(), fixtures::UserCache("charts"), files_.is_offline || command_.plan,
                              command_.plan && !files_.is_offline},
                             options.life.control_plane.release,
                             files_.jobs > 0 ? files_.jobs : fixtures::Cores()};
    if (!command_.plan) {  // a dry run installs no release
      const auto stock = files_.stock.Resolve();
      if (!stock.ok()) return {Code::kUnavailable, stock.status().message()};
      options.life.control_plane.stock = *stock;
      if (stock->any()) options.plan.building.kubernetes = stock->release.EmulatedMinor();
    }
    return audit_.emplace(options).Prepare();
  }

  int Run(const std::vector<std::string>& arguments) {
    if (command_.plan) return ShowSteps();
    if (command_.output.empty() && KeepsOut()) reports::AbandonDirectory();
    reports::RunRecord record = BeginRun(arguments);
    record.backends = {files_.stock.given() ? "process" : "sim"};
    record.seed = 1;
    charts::Outcomes& outcomes = audit_->outcomes();
    for (const Status& error : outcomes.errors) codes_.push_back(Refuse(error));
    const size_t count = audit_->Selected().size();
    if (!audit_->Run([&](const charts::Audited& audited) { Report(audited, count); }).ok())
      record.aborted = "it was interrupted";
    if (count == 1 && outcomes.releases.size() == 1 && !outcomes.releases.front().life.error.ok())
      return reports::CombineExitCodes(codes_);
    for (charts::Audited& audited : outcomes.releases) Tolerate(audited);
    record = charts::WithResults(record, outcomes);
    const api::Value result = charts::ResultValue(outcomes, record);
    const std::string json = api::ToPrettyJson(result) + "\n";
    if (command_.format == "json") std::fputs(json.c_str(), stdout);
    const auto directory = reports::MakeRunFolder(ReportDirectory(record), record.started,
                                                  command_.output.empty() && KeepsOut() ? "" : reports::kLatest);
    const std::string provided = (directory.ok() ? *directory : "") + "/provided.yaml";
    Status written = directory.ok() ? reports::WriteReportFile(*directory + "/audit.json", json) : directory.status();
    if (written.ok()) written = reports::WriteReportFile(*directory + "/audit.sarif", Sarif());
    if (written.ok())
      written = reports::WriteReportFile(*directory + "/report.html", chaos::audit::ResultPage(result, record));
    if (written.ok() && !outcomes.unresolved().empty())
      written = reports::WriteReportFile(provided, files_.options.provided.TextWith(outcomes.unresolved()));
    if (std::error_code error; written.ok() && outcomes.unresolved().empty()) fs::remove(provided, error);
    if (!written.ok()) codes_.push_back(Complain("audit", written.message(), kEnvironment));
    std::fputs(charts::OverviewText(outcomes, provided, IsVerbose()).c_str(), text_);
    codes_.push_back(Conclude("audit", record,
                              {.directory = directory.ok() ? *directory : "",
                               .otherwise = DefaultDirectory::kNone,
                               .own = {.has_page = true, .summary = charts::SummaryOf(outcomes, record)},
                               .on_stderr = text_ == stderr}));
    return reports::CombineExitCodes(codes_);
  }

 private:
  int ShowSteps() const {
    std::vector<std::string> lines;
    for (const charts::Release* release : audit_->Selected()) {
      std::vector<std::string> steps;
      for (const charts::Step step : files_.options.life.steps) {
        if (release->earlier || (step != charts::Step::kUpgrade && step != charts::Step::kRollback))
          steps.push_back(NameOf(step));
      }
      if (!release->trouble.ok() && release->trouble.code() != Code::kNotFound && !release->is_declared())
        return Refuse(release->trouble);
      lines.push_back(release->title + ": " +
                      (release->trouble.ok() ? Join(steps, ", ") : "nothing, because " + release->trouble.message()));
    }
    if (!audit_->outcomes().errors.empty()) return Refuse(audit_->outcomes().errors.front());
    return PrintDryRun("audit in a local cluster of " + std::to_string(files_.options.life.nodes) + " nodes", lines);
  }

  // Helm would package a directory of reports with the chart, and a hook must not add files to a commit.
  bool KeepsOut() const {
    const auto is_here = [](const std::string& path) { return path != "-" && charts::IsInside(".", path); };
    return files_.takes_charts_of_files || std::ranges::any_of(files_.paths, is_here) ||
           std::ranges::any_of(audit_->Selected(),
                               [&](const charts::Release* each) { return is_here(each->current.path); });
  }

  std::string ReportDirectory(const reports::RunRecord& record) const {
    if (!command_.output.empty() || !KeepsOut()) return command_.output;
    std::string name = fs::temp_directory_path() /
                       ("kubeproof-audit-" + std::to_string(record.started.time_since_epoch().count()) + "-XXXXXX");
    return mkdtemp(name.data()) == nullptr ? "/dev/null/" : name;
  }

  // Code hosts expect paths from the root of the repository.
  std::string Sarif() const {
    const std::vector<charts::Audited>& all = audit_->outcomes().releases;
    reports::Findings findings;
    for (const charts::Audited& audited : all) charts::Append(findings, charts::InFilesOfRepository(audited));
    const bool is_complete = std::ranges::all_of(all, [](const auto& each) { return each.life.error.ok(); });
    const std::string root = charts::GitRootOf(".");
    return fixtures::Redacted(
        reports::RenderSarif(findings, {std::string(Version()), root.empty() ? fixtures::Absolute(".") : root,
                                        fixtures::Absolute("."), charts::FindingKinds(), is_complete}));
  }

  static void Tolerate(charts::Audited& audited) {
    fixtures::Redaction::OfProcess().KeepReadable(audited.path);
    for (charts::Finding& finding : audited.life.findings) {
      finding.result = charts::ResultId(audited, finding.check);
      Excuse(finding);
      fixtures::Redaction::OfProcess().KeepReadable(finding.location.file);
    }
  }

  void Report(charts::Audited audited, size_t count) {
    if (!audited.note.empty())
      return void(std::fprintf(text_, "note: %s\n", reports::PrintableLines(audited.note).c_str()));
    Tolerate(audited);
    const Status& error = audited.life.error;
    if (error.ok() && !audited.is_skipped())
      std::fputs(
          (count <= kMostInDetail || IsVerbose() ? charts::ReleaseText(audited) : charts::ReleaseLine(audited)).c_str(),
          text_);
    std::fflush(text_);
    const bool has_title = count == 1 || error.message().starts_with(audited.title + ":");
    if (!error.ok())
      codes_.push_back(Refuse({error.code(), (has_title ? "" : audited.title + ": ") + error.message()}));
  }

  AuditCommand command_;
  FileAudit& files_;
  std::FILE* text_;
  std::unique_ptr<fixtures::GuardedFolder> scratch_;
  std::optional<charts::Audit> audit_;
  std::vector<int> codes_;
};

}  // namespace

int AuditFiles(AuditCommand command, const std::vector<std::string>& arguments) {
  if (FileAudit& files = *command.files; files.takes_charts_of_files) {
    std::erase_if(files.paths, [](const std::string& path) { return charts::ChartAround(charts::Tidy(path)).empty(); });
    if (files.paths.empty()) return std::fputs("none of the files belongs to a chart\n", stderr) < 0 ? kEnvironment : 0;
  }
  FileAuditRun run(std::move(command));
  const Status read = run.Read();
  return read.ok() ? run.Run(arguments) : Refuse(read);
}

}  // namespace kp::cli
