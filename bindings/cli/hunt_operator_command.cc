#include "bindings/cli/hunt_operator_command.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/hunt_duration.h"
#include "chaos/operators/hunt_changes.h"
#include "chaos/operators/hunt_operator.h"
#include "fixtures/faults/fault_table.h"
#include "fixtures/user/manifests.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

using api::Value;

// As kubebuilder lays them out.
constexpr char kUsualDefinitions[] = "config/crd";
constexpr char kUsualObjects[] = "config/samples";

struct HuntFlags {
  std::string definitions;
  std::vector<std::string> objects;
  HuntDuration duration{.seconds = 120};
  int seed = 1;
  int nodes = 1;
  std::string patience = "20s";
  std::vector<std::string> only;
  std::string plan;
  std::string log = "runs/hunt/operator.log";
  bool list = false;
  bool generate = false;
  chaos::ChangeSelection changes;
};

Status Wrong(std::string message) { return {Code::kInvalidArgument, std::move(message)}; }

// The same objects, larger: a change that most kinds know. Nothing if there is none.
std::vector<Value> Grown(const std::vector<Value>& objects) {
  std::vector<Value> grown;
  for (const Value& object : objects) {
    for (const char* field : {"replicas", "size"}) {
      const Value& now = object["spec"][field];
      if (now.is_int()) grown.push_back(object.With({"spec", field}, now.AsInt() + 1));
    }
  }
  return grown;
}

Status ReadObjects(const HuntFlags& flags, chaos::HuntedOperator& hunted) {
  std::error_code error;
  std::string definitions = flags.definitions;
  if (definitions.empty() && std::filesystem::exists(kUsualDefinitions, error)) definitions = kUsualDefinitions;
  for (const auto& file : ManifestsBelow(definitions)) {
    const auto text = ReadText(file);
    const auto found = text.ok() ? DefinitionsIn(*text) : text.status();
    if (!found.ok()) return Wrong("--crds: " + file.string() + ": " + found.status().message());
    hunted.definitions.insert(hunted.definitions.end(), found->begin(), found->end());
  }
  if (!flags.definitions.empty() && hunted.definitions.empty()) {
    return Wrong("--crds: there are no CRDs in " + flags.definitions);
  }
  std::vector<std::string> paths = flags.objects;
  if (paths.empty() && std::filesystem::exists(kUsualObjects, error)) paths = {kUsualObjects};
  if (paths.empty())
    return Wrong("--objects is required: files or directories with the custom resources that the operator reconciles");
  for (const std::string& path : paths) {
    const auto objects = ObjectsBelow(path);
    if (!objects.ok()) return Wrong("--objects: " + objects.status().message());
    if (objects->empty()) return Wrong("--objects: there are no objects in " + path);
    hunted.steps.push_back(*objects);
  }
  if (hunted.steps.size() > 1 || flags.generate) return Status::Ok();
  if (std::vector<Value> grown = Grown(hunted.steps[0]); !grown.empty()) hunted.steps.push_back(std::move(grown));
  return Status::Ok();
}

Status CheckGeneration(const HuntFlags& flags) {
  const chaos::ChangeSelection& changes = flags.changes;
  if (!flags.generate && !(changes.fields.empty() && changes.skipped_fields.empty() && changes.change.empty())) {
    return Wrong("--fields, --skip-fields and --change need --generate");
  }
  if (flags.generate && !(flags.only.empty() && flags.plan.empty())) {
    return Wrong("--generate injects no faults, so it cannot be used with --only or --plan");
  }
  return Status::Ok();
}

Status Read(int argc, char** argv, HuntFlags& wanted, chaos::OperatorHunt& hunt) {
  Flags flags("hunt operator");
  flags.Text("crds", &wanted.definitions);
  flags.List("objects", &wanted.objects);
  wanted.duration.AddTo(flags);
  flags.Integer("seed", &wanted.seed);
  flags.Integer("nodes", &wanted.nodes);
  flags.DurationText("patience", &wanted.patience);
  flags.List("only", &wanted.only);
  flags.Text("plan", &wanted.plan);
  flags.Text("log", &wanted.log);
  flags.Boolean("list", &wanted.list);
  flags.Boolean("generate", &wanted.generate);
  flags.List("fields", &wanted.changes.fields);
  flags.List("skip-fields", &wanted.changes.skipped_fields);
  flags.Text("change", &wanted.changes.change);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok() || wanted.list) return parsed;
  if (Status checked = CheckGeneration(wanted); !checked.ok()) return checked;
  const Result<Duration> time = wanted.duration.Resolve();
  if (!time.ok()) return time.status();
  if (wanted.nodes < 0) return Wrong("--nodes must be 0 or more");
  const Result<Duration> patience = ParseDuration(wanted.patience);
  if (!patience.ok() || *patience <= Duration(0)) return Wrong("--patience must be a duration, such as 20s");
  hunt.hunted.patience = *patience;
  for (const std::string& name : wanted.only) {
    const fixtures::FaultInfo* known = FindFault(name, fixtures::Scope::kRequest);
    if (known == nullptr) return Wrong("--only: unknown fault " + Quote(name) + "; --list prints them");
    hunt.only.push_back(known->kind);
  }
  if (!wanted.plan.empty()) {
    const auto plan = chaos::ParsePlan(wanted.plan);
    if (!plan.ok()) return Wrong("--plan: " + plan.status().message());
    hunt.plan = *plan;
  }
  hunt.hunted.nodes = wanted.nodes;
  hunt.hunted.log = Absolute(wanted.log);
  hunt.time = *time;
  hunt.seed = static_cast<uint64_t>(wanted.seed);
  return ReadObjects(wanted, hunt.hunted);
}

// The command line with this value for the flag.
std::string Again(int argc, char** argv, const std::string& flag, const std::string& value) {
  std::string line = "kubeproof hunt operator " + flag + " " + reports::ShellWord(value);
  bool is_own = true;  // the words after "--" are the operator's
  for (int i = 1; i < argc; ++i) {
    const std::string_view word = argv[i];
    is_own = is_own && word != "--";
    if (is_own && word.starts_with(flag + "=")) continue;
    if (is_own && word == flag) {
      ++i;
      continue;
    }
    line += " " + reports::ShellWord(word);
  }
  return line;
}

void Show(const chaos::OperatorFinding& finding, int argc, char** argv) {
  std::printf("found %s:\n", finding.plan.empty() ? "without any fault" : "with faults");
  for (const chaos::TimedApiFault& fault : finding.plan) std::printf("  %s\n", chaos::Describe(fault).c_str());
  std::printf("  then, after step %d:\n", finding.step);
  for (const std::string& problem : finding.problems) std::printf("    %s\n", problem.c_str());
  if (!finding.plan.empty())
    std::printf("  again: %s\n", Again(argc, argv, "--plan", chaos::ToText(finding.plan)).c_str());
  std::fflush(stdout);
}

void ShowChange(const chaos::ChangeResult& result, int argc, char** argv) {
  if (!result.is_finding) {
    std::printf("no verdict on the change %s\n", result.change.c_str());
  } else if (result.change.empty()) {
    std::puts("found without any generated change:");
  } else {
    std::printf("found with the change %s\n", result.change.c_str());
  }
  for (const std::string& problem : result.problems) std::printf("    %s\n", reports::Printable(problem).c_str());
  if (result.is_finding && !result.change.empty()) {
    std::printf("  again: %s\n", Again(argc, argv, "--change", result.change).c_str());
  }
  std::fflush(stdout);
}

int HuntWithChanges(const chaos::ChangeHunt& hunt, int argc, char** argv) {
  const auto report = chaos::HuntChanges(hunt, [&](const auto& result) { ShowChange(result, argc, argv); });
  if (!report.ok()) {
    return Complain("hunt", report.status().message(),
                    report.status().code() == Code::kOutOfRange ? kUsage : kEnvironment);
  }
  std::printf(
      "%d finding%s in %d change%s; the operator reacted to %d, %d had no verdict, the API server rejected or "
      "ignored %d more, and %d were not tried\n",
      report->findings, report->findings == 1 ? "" : "s", report->applied, report->applied == 1 ? "" : "s",
      report->reactions, report->undecided, report->invalid, report->untried);
  if (report->findings > 0) return kFailures;
  if (report->passed_reactions > 0) return kPass;
  return Complain("hunt", "no verdict, because the operator did not handle any change with a write", kAborted);
}

int ListFaults() {
  for (const chaos::FaultInfo& info : FaultsIn(fixtures::Scope::kRequest)) {
    std::printf("%-14s %s%s\n", std::string(info.name).c_str(), info.Has(fixtures::kLasts) ? "" : "a write ",
                std::string(info.summary).c_str());
  }
  return kPass;
}

}  // namespace

int RunHuntOperator(int argc, char** argv) {
  char** const separator = std::find(argv, argv + argc, std::string_view("--"));
  HuntFlags wanted;
  chaos::OperatorHunt hunt;
  const Status read = Read(static_cast<int>(separator - argv), argv, wanted, hunt);
  if (!read.ok()) return Complain("hunt", read.message(), kUsage);
  if (wanted.list) return ListFaults();
  if (separator + 1 >= argv + argc) return Complain("hunt", "missing the operator's command after --", kUsage);
  hunt.hunted.command.assign(separator + 1, argv + argc);
  std::error_code error;
  std::filesystem::create_directories(std::filesystem::path(hunt.hunted.log).parent_path(), error);
  if (wanted.generate) return HuntWithChanges({hunt.hunted, hunt.time, hunt.seed, wanted.changes}, argc, argv);
  const auto report = chaos::HuntOperator(hunt, [&](const auto& finding) { Show(finding, argc, argv); });
  if (!report.ok()) return Complain("hunt", report.status().message(), kEnvironment);
  std::printf("%zu finding%s in %d runs with faults%s\n", report->findings.size(),
              report->findings.size() == 1 ? "" : "s", report->trials,
              report->complete ? "; every fault was tried at every write" : "");
  return report->findings.empty() ? kPass : kFailures;
}

}  // namespace kp::cli
