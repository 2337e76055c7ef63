#include "bindings/cli/experiments/workload_commands.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <filesystem>
#include <set>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/conclusion.h"
#include "chaos/experiments/audit/audit.h"
#include "chaos/experiments/audit/report.h"
#include "chaos/experiments/audit/retarget.h"
#include "fixtures/user/files/whole_file.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"
#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"
#include "reports/verdict.h"

namespace kp::cli {

namespace audit = chaos::audit;

namespace {

struct AuditFlags {
  Ground ground;
  audit::Target target;
  audit::AuditOptions options;
  std::string format = "text";
  std::string output;
  bool allow_disruptive = false;
  bool plan = false;
};

Status BadFlag(const std::string& why) { return {Code::kInvalidArgument, why}; }

int Refuse(const Status& status) {
  const bool is_environment = status.code() == Code::kUnavailable || status.code() == Code::kPermissionDenied;
  return Complain("chaos", status.message(), is_environment ? kEnvironment : kUsage);
}

// Parses the flags, and the one workload that may stand anywhere among them.
Result<audit::Target> ParseWorkloadCommand(int argc, char** argv, Flags& parser, Ground& ground) {
  parser.Text("kubeconfig", &ground.kubeconfig);
  parser.Text("context", &ground.context);
  parser.Text("namespace", &ground.ns);
  std::vector<char*> rest = {argv[0]};
  std::vector<std::string> workloads;
  for (int i = 1; i < argc; ++i) {
    const std::string word = argv[i];
    if (!word.starts_with('-')) {
      workloads.push_back(word);
      continue;
    }
    rest.push_back(argv[i]);
    if (parser.TakesValue(word) && i + 1 < argc) rest.push_back(argv[++i]);
    // An unset variable of a script must not mean the default cluster, namespace or checks.
    if (Trim(rest.back()).empty() || word.find('=') + 1 == word.size()) return BadFlag(word + " must not be empty");
  }
  if (Status parsed = parser.Parse(static_cast<int>(rest.size()), rest.data()); !parsed.ok()) return parsed;
  if (workloads.size() != 1) return BadFlag("expected one workload, such as deployment/web");
  return audit::Target::Parse(workloads.front(), NamespaceOf(ground));
}

struct TimeFlag {
  std::string name;
  Duration* value;
  Duration least;
  Duration most;
  std::string text;

  Status Apply() const {
    const auto time = text.empty() ? *value : ParseDuration(text);
    if (!time.ok() || *time < least || *time > most) {
      return BadFlag("--" + name + ": expected a duration from " + FormatDuration(least) + " to " +
                     FormatDuration(most));
    }
    *value = *time;
    return Status::Ok();
  }
};

class TrafficFlags {
 public:
  TrafficFlags(Flags& parser, audit::TrafficOptions& options)
      : options_(options), timeout_{"request-timeout", &options.timeout, 100ms, 10s} {
    parser.Text("path", &options.path);
    parser.Integer("rate", &options.rate);
    parser.DurationText(timeout_.name, &timeout_.text);
  }

  Status Apply() const {
    if (options_.rate < 5 || options_.rate > 500) return BadFlag("--rate: expected 5 to 500 requests per second");
    const std::string& path = options_.path;
    if (!path.empty() && (path[0] != '/' || path.find_first_of(" \t\r\n") != std::string::npos)) {
      return BadFlag("--path: expected a path such as /cart");
    }
    return timeout_.Apply();
  }

 private:
  audit::TrafficOptions& options_;
  TimeFlag timeout_;
};

// Warns about the flags that the chosen checks do not use.
Status CheckAuditMode(const Flags& parser, const AuditFlags& flags, const std::set<audit::Check>& checks) {
  using enum audit::Check;
  std::vector<std::string> unused;
  if (!checks.contains(kSlowDependency)) unused = {"dependency", "latency"};
  if (!checks.contains(kSlowDependency) && !checks.contains(kDnsOutage) && !checks.contains(kDrain)) {
    unused.emplace_back("duration");
  }
  const Status checked = parser.CheckExceptions({.name = "with these --checks", .ignores = unused});
  if (!checked.ok() || !flags.plan) return checked;
  return parser.CheckExceptions(
      {.name = "with --plan", .ignores = {"allow-disruptive", "out", "request-timeout", "tolerate"}});
}

Result<AuditFlags> ParseAuditFlags(int argc, char** argv) {
  AuditFlags flags;
  audit::AuditOptions& options = flags.options;
  bool tcp = false;
  Flags parser("chaos audit");
  TrafficFlags traffic(parser, options.traffic);
  TimeFlag times[] = {{"latency", &options.latency, 1ms, 10s},
                      {"duration", &options.duration, 1s, 1h},
                      {"tolerate", &options.tolerated, 0s, 1h},
                      {"recover-within", &options.recover_within, 1s, 1h}};
  for (TimeFlag& time : times) parser.DurationText(time.name, &time.text);
  parser.List("checks", &options.checks);
  parser.Text("service", &options.service);
  parser.Text("port", &options.port);
  parser.Boolean("tcp", &tcp);
  parser.Text("image", &options.image);
  parser.List("dependency", &options.dependencies);
  parser.Choice("o", {"text", "json"}, &flags.format);
  parser.Text("out", &flags.output);
  parser.Boolean("allow-disruptive", &flags.allow_disruptive);
  parser.Boolean("plan", &flags.plan);
  const auto target = ParseWorkloadCommand(argc, argv, parser, flags.ground);
  if (!target.ok()) return target.status();
  flags.target = *target;
  for (const TimeFlag& time : times) {
    if (Status valid = time.Apply(); !valid.ok()) return valid;
  }
  if (Status valid = traffic.Apply(); !valid.ok()) return valid;
  const auto checks = audit::ParseChecks(options.checks);
  if (!checks.ok()) return checks.status();
  if (Status valid = CheckAuditMode(parser, flags, *checks); !valid.ok()) return valid;
  if (checks->contains(audit::Check::kSlowDependency) && options.latency >= options.duration) {
    return BadFlag(
        "--latency must be shorter than --duration, because delayed packets are released when the fault ends");
  }
  if (tcp && options.traffic.path != "/") return BadFlag("--tcp and --path cannot be used together");
  if (tcp) options.traffic.path.clear();
  if (!flags.ground.foreign()) return BadFlag("name the cluster with --kubeconfig or --context");
  return flags;
}

Result<audit::Target> ReadTarget(const Result<audit::Target>& named, const Ground& ground) {
  if (!named.ok()) return named;
  const auto reached = ReachCluster(ground);
  return reached.ok() ? audit::FetchTarget(*reached->cluster, *named)
                      : Status(Code::kUnavailable, reached.status().message());
}

int RunPlannedAudit(fixtures::Cluster& cluster, const AuditFlags& flags, const audit::AuditPlan& plan,
                    std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), "chaos");
  reports::RunRecord record = BeginRun(arguments);
  record.backends = {"remote"};
  record.seed = 1;
  record.server = cluster.ServerIdentity();
  const auto directory = MakeRunFolder(flags.output, record.started);
  if (!directory.ok()) return Complain("chaos", directory.status().message(), kEnvironment);
  std::FILE* text = flags.format == "json" ? stderr : stdout;
  std::fputs(audit::PlanText(plan).c_str(), text);
  const auto findings =
      audit::RunAudit(cluster, flags.ground, plan, [text](audit::Check check, const std::string& step) {
        std::fprintf(text, "%s: %s\n", NameOf(check).c_str(), step.c_str());
        std::fflush(text);
      });
  std::fputs(audit::ResultText(plan, findings).c_str(), text);
  const std::string json = api::ToPrettyJson(audit::ResultValue(plan, findings));
  if (flags.format == "json") std::puts(json.c_str());
  const Status written = WriteReportFile(*directory + "/audit.json", json + "\n");
  const int problem = written.ok() ? kNothingToJudge : Complain("chaos", written.message(), kEnvironment);
  const int code = Conclude("chaos", audit::WithResults(record, plan, findings),
                            {.directory = *directory, .on_stderr = flags.format == "json"});
  return reports::CombineExitCodes(std::array{code, problem});
}

}  // namespace

int InitExperiment(int argc, char** argv) {
  Ground ground;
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
  if (Status written = WriteFile(file, text); !written.ok()) return Complain("chaos", written.message(), kEnvironment);
  if (const auto context = ContextOf(ground); context.ok() && !ground.foreign()) ground.context = *context;
  const std::string words = reports::ShellWord(file) + " " + reports::ShellLine(ground.Flags());
  std::printf("wrote %s; next:\n  kubeproof chaos plan %s\n  kubeproof chaos run %s --allow-disruptive\n", file.c_str(),
              words.c_str(), words.c_str());
  return kNothingToJudge;
}

int AuditWorkload(int argc, char** argv) {
  const auto flags = ParseAuditFlags(argc, argv);
  if (!flags.ok()) return Refuse(flags.status());
  const auto reached = ReachCluster(flags->ground);
  if (!reached.ok()) return Complain("chaos", reached.status().message(), kEnvironment);
  fixtures::Cluster& cluster = *reached->cluster;
  const auto target = audit::FetchTarget(cluster, flags->target);
  const auto plan = target.ok() ? audit::PlanAudit(cluster, *target, flags->options) : target.status();
  if (!plan.ok()) return Refuse(plan.status());
  if (flags->allow_disruptive && !flags->plan) {
    return RunPlannedAudit(cluster, *flags, *plan, {argv, argv + argc});
  }
  const std::string shown =
      flags->format == "json" ? api::ToPrettyJson(audit::PlanValue(*plan)) + "\n" : audit::PlanText(*plan);
  std::fputs(shown.c_str(), stdout);
  std::fflush(stdout);
  return flags->plan ? kNothingToJudge
                     : Complain("chaos", "nothing was changed; add --allow-disruptive to run this plan", kUsage);
}

int SendTraffic(int argc, char** argv) {
  audit::TrafficOptions options;
  Flags parser;
  TrafficFlags traffic(parser, options);
  parser.Text("address", &options.address);
  parser.Text("host", &options.host);
  if (Status parsed = parser.Parse(argc, argv); !parsed.ok()) return Refuse(parsed);
  if (Status valid = traffic.Apply(); !valid.ok()) return Refuse(valid);
  if (options.address.empty() || options.host.empty()) return Refuse(BadFlag("--address and --host are required"));
  TakeAllDescriptors();
  return RunComponent("chaos", {.name = "traffic"}, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
    return audit::StartTraffic(env, options, [](const audit::TrafficBatch& batch) {
      std::puts(batch.ToLine().c_str());
      std::fflush(stdout);
    });
  });
}

Result<chaos::Experiment> PointedAt(const std::string& target, const Ground& ground,
                                    const chaos::Experiment& experiment) {
  if (!ground.foreign()) return BadFlag("--target needs the cluster: add --kubeconfig or --context");
  const bool file_decides = ground.ns.empty() && !experiment.ns.empty() && experiment.ns != chaos::kNamespaceOfContext;
  const auto found =
      ReadTarget(audit::Target::Parse(target, file_decides ? experiment.ns : NamespaceOf(ground)), ground);
  const auto pointed = found.ok() ? audit::Retarget(experiment.written, *found) : found.status();
  return pointed.ok() ? chaos::Experiment::FromValue(*pointed) : pointed.status();
}

}  // namespace kp::cli
