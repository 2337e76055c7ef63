#include "bindings/cli/chaos/workload_commands.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <utility>

#include "bindings/cli/audit/file_audit.h"
#include "bindings/cli/chaos/experiment_trial.h"
#include "bindings/cli/chaos/workload_flags.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/audit/workloads/audit.h"
#include "chaos/audit/workloads/report.h"
#include "chaos/audit/workloads/retarget.h"
#include "fixtures/host/environment/user_network.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/json.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"
#include "reports/verdict.h"

namespace kp::cli {

namespace audit = chaos::audit;

namespace {

int Refuse(const Status& status) {
  const bool is_environment = status.code() == Code::kUnavailable || status.code() == Code::kPermissionDenied;
  return Complain("chaos", status.message(), is_environment ? kEnvironment : kUsage);
}

Result<audit::Target> ReadTarget(const Result<audit::Target>& named, const chaos::Ground& ground) {
  if (!named.ok()) return named;
  const auto reached = chaos::ReachCluster(ground);
  return reached.ok() ? audit::FetchTarget(*reached->cluster, *named)
                      : Status(Code::kUnavailable, reached.status().message());
}

std::string ReadUserVariable(const std::string& name) { return fixtures::Variable(name.c_str()); }

int RunPlannedAudit(fixtures::Cluster& cluster, const AuditCommand& flags, audit::AuditPlan plan,
                    const std::vector<std::string>& arguments) {
  reports::RunRecord record = BeginRun(arguments);
  record.backends = {"remote"};
  record.seed = 1;
  record.server = cluster.ServerIdentity();
  const auto directory = reports::MakeRunFolder(flags.output, record.started);
  if (!directory.ok()) return Complain("chaos", directory.status().message(), kEnvironment);
  std::FILE* text = flags.format == "json" ? stderr : stdout;
  const auto print = [text](const std::string& lines) {
    std::fputs(reports::PrintableLines(lines).c_str(), text);
    std::fflush(text);
  };
  const auto warn = [&](const std::string& warning) { print("warning: " + warning + "\n"); };
  print(IsVerbose() ? audit::PlanText(plan) : audit::TableHead(plan));
  std::string table;
  const auto on_step = [&](audit::Check check, const std::string& step) {
    if (IsVerbose()) print(NameOf(check) + ": " + step + "\n");
  };
  bool has_baseline = false;
  const auto on_result = [&](const audit::CheckResult& result) {
    on_step(result.check, std::string(OutcomeName(result.outcome)) + ": " + result.message);
    const chaos::Measurement& baseline = result.observed.baseline;
    const bool is_first = baseline.requests > 0 && !std::exchange(has_baseline, true);
    const std::string rows = (is_first ? audit::BaselineRow(baseline) : "") + audit::TableRow(result);
    table += rows;
    if (!IsVerbose()) print(rows);
  };
  const auto results =
      audit::RunAudit(cluster, flags.ground, plan, ReadUserVariable, {on_step, warn, Excuse, on_result});
  if (IsVerbose()) print(audit::TableHead(plan) + table);
  if (const std::string damage = audit::LastingDamage(results); !damage.empty()) warn(damage);
  record = audit::WithResults(record, plan, results);
  const api::Value result = audit::ResultValue(plan, results, record);
  const std::string json = api::ToPrettyJson(result);
  if (flags.format == "json") std::puts(json.c_str());
  Status written = reports::WriteReportFile(*directory + "/audit.json", json + "\n");
  if (written.ok()) written = reports::WriteReportFile(*directory + "/report.html", audit::ResultPage(result, record));
  const int problem = written.ok() ? kNothingToJudge : Complain("chaos", written.message(), kEnvironment);
  const int code = Conclude("chaos", record,
                            {.directory = *directory, .own = {.has_page = true}, .on_stderr = flags.format == "json"});
  return reports::CombineExitCodes(std::array{code, problem});
}

int ShowRisks(fixtures::Cluster& cluster, const AuditCommand& flags) {
  const std::string ns = chaos::NamespaceOf(flags.ground);
  if (flags.plan) return PrintDryRun("read the workloads of the namespace " + ns + ", and list their risks");
  const auto subjects = audit::FetchSubjects(cluster, ns);
  if (!subjects.ok()) return Refuse(subjects.status());
  if (subjects->empty()) {
    return Complain("chaos", "expected one workload, such as deployment/web, but the namespace " + ns + " has none",
                    kUsage);
  }
  const api::Value overview = audit::OverviewValue(ns, *subjects);
  const std::string json = api::ToPrettyJson(overview) + "\n";
  std::fputs((flags.format == "json" ? json : audit::OverviewText(overview)).c_str(), stdout);
  std::fflush(stdout);
  const auto directory = reports::MakeRunFolder(flags.output, cluster.env().Wall(), "");
  Status written = directory.ok() ? reports::WriteReportFile(*directory + "/audit.json", json) : directory.status();
  if (written.ok()) written = reports::WriteReportFile(*directory + "/report.html", audit::OverviewPage(overview));
  if (!written.ok()) return Complain("chaos", written.message(), kEnvironment);
  std::fprintf(flags.format == "json" ? stderr : stdout, "report, with the fixes: %s/report.html\n",
               directory->c_str());
  return kNothingToJudge;
}

// Returns what the user has to add before the plan may run, or "".
std::string MissingConsent(const AuditCommand& flags, const audit::AuditPlan& plan) {
  const bool destroys_data = std::ranges::any_of(plan.checks, &audit::PlannedCheck::may_destroy_data);
  if (destroys_data && !flags.allow_data_loss) {
    return "nothing was changed; this plan may destroy data, so it needs --allow-data-loss" +
           std::string(flags.allow_disruptive ? "" : " and --allow-disruptive");
  }
  return flags.allow_disruptive ? "" : "nothing was changed; add --allow-disruptive to run this plan";
}

}  // namespace

int InitExperiment(int argc, char** argv) {
  ClusterFlags ground;
  std::string file;
  Flags parser("chaos init");
  parser.Text("out", &file);
  const auto target = ReadTarget(ParseWorkloadCommand(argc, argv, parser, ground), ground);
  if (!target.ok()) return Refuse(target.status());
  const std::string text = audit::FirstExperiment(*target);
  if (file == "-") {
    std::fputs(text.c_str(), stdout);
    return kNothingToJudge;
  }
  if (file.empty()) file = target->name + "-pod-loss.yaml";
  if (std::error_code error; std::filesystem::exists(file, error)) {
    return Complain("chaos", file + " already exists; name another file with --out", kUsage);
  }
  if (Status written = fixtures::WriteFile(file, text); !written.ok())
    return Complain("chaos", written.message(), kEnvironment);
  if (const auto context = chaos::ContextOf(ground); context.ok() && !ground.foreign()) ground.context = *context;
  const std::string words = reports::ShellWord(file) + " " + reports::ShellLine(ground.Words());
  std::printf("wrote %s; next:\n  kubeproof chaos plan %s\n  kubeproof chaos run %s --allow-disruptive\n", file.c_str(),
              words.c_str(), words.c_str());
  return kNothingToJudge;
}

int AuditWorkload(int argc, char** argv) {
  const auto flags = ParseAuditCommand(argc, argv);
  if (!flags.ok()) return Refuse(flags.status());
  if (const Status read = flags->accepted.empty() ? Status::Ok() : LoadAcceptedFindings(flags->accepted); !read.ok())
    return Refuse(read);
  const auto reached = chaos::ReachCluster(flags->ground);
  if (!reached.ok()) return Complain("chaos", reached.status().message(), kEnvironment);
  fixtures::Cluster& cluster = *reached->cluster;
  if (!flags->target) return ShowRisks(cluster, *flags);
  const auto target = audit::FetchTarget(cluster, *flags->target);
  const auto plan = target.ok() ? audit::PlanAudit(cluster, *target, flags->options) : target.status();
  if (!plan.ok()) return Refuse(plan.status());
  const std::string missing = MissingConsent(*flags, *plan);
  if (missing.empty() && !flags->plan) {
    const Status known =
        chaos::HeadersFromVariables(flags->options.traffic.header_variables, ReadUserVariable).status();
    return known.ok() ? RunPlannedAudit(cluster, *flags, *plan, CommandWords("chaos audit", argc, argv))
                      : Refuse(known);
  }
  const std::string shown =
      flags->format == "json" ? api::ToPrettyJson(audit::PlanValue(*plan)) + "\n" : audit::PlanText(*plan);
  std::fputs(shown.c_str(), stdout);
  std::fflush(stdout);
  return flags->plan ? kNothingToJudge : Complain("chaos", missing, kUsage);
}

int RunAudit(int argc, char** argv) {
  const auto flags = ParseFileAuditCommand(argc, argv);
  const Status read = flags.ok() && !flags->accepted.empty() ? LoadAcceptedFindings(flags->accepted) : flags.status();
  return read.ok() ? AuditFiles(*flags, {argv, argv + argc}) : Complain("audit", read.message(), kUsage);
}

Result<chaos::Experiment> PointedAt(const std::string& target, const chaos::Ground& ground,
                                    const chaos::Experiment& experiment) {
  if (!ground.foreign())
    return Status(Code::kInvalidArgument, "--target needs the cluster: add --kubeconfig or --context");
  const bool file_decides = ground.ns.empty() && !experiment.ns.empty() && experiment.ns != chaos::kNamespaceOfContext;
  const auto found =
      ReadTarget(audit::Target::Parse(target, file_decides ? experiment.ns : chaos::NamespaceOf(ground)), ground);
  const auto pointed = found.ok() ? audit::Retarget(experiment.written, *found) : found.status();
  return pointed.ok() ? chaos::Experiment::FromValue(*pointed) : pointed.status();
}

}  // namespace kp::cli
