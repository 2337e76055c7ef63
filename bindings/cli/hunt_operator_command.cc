#include "bindings/cli/hunt_operator_command.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/conclusion.h"
#include "bindings/cli/hunt_duration.h"
#include "bindings/cli/search_command.h"
#include "chaos/operators/hunt_changes.h"
#include "chaos/operators/hunt_operator.h"
#include "fixtures/faults/fault_table.h"
#include "fixtures/user/files/whole_file.h"
#include "fixtures/user/manifests/manifests.h"
#include "reference/api/codecs/json.h"
#include "reference/base/mutant.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"

namespace kp::cli {
namespace {

using api::Value;
using search::End;

// As kubebuilder lays them out.
constexpr char kUsualDefinitions[] = "config/crd";
constexpr char kUsualObjects[] = "config/samples";
constexpr char kUsualDirectory[] = "runs/hunt";

struct HuntFlags {
  std::string definitions;
  std::vector<std::string> objects;
  HuntDuration duration{.seconds = 120};
  int seed = 1;
  int nodes = 1;
  std::string patience = "20s";
  std::vector<std::string> only;
  std::string plan;
  std::string log;
  std::string out;
  bool resume = false;
  bool list = false;
  bool generate = false;
  chaos::ChangeSelection changes;
  Duration time{};
  std::vector<std::string> arguments;  // all words after "hunt operator"

  bool IsReplay() const { return !plan.empty() || !changes.change.empty(); }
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

Status CheckModes(const HuntFlags& wanted, const Flags& flags) {
  if (wanted.list) return flags.CheckMode({.name = "with --list", .uses = {"list"}});
  if (Status checked = CheckGeneration(wanted); !checked.ok() || !wanted.IsReplay()) return checked;
  // The replay commands of earlier releases have the flags of their search.
  return flags.CheckExceptions({.name = wanted.generate ? "with --change" : "with --plan",
                                .ignores = {"duration", "seconds", "seed", "only", "fields", "skip-fields"},
                                .refuses = {"resume"}});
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
  flags.Text("out", &wanted.out);
  flags.Boolean("resume", &wanted.resume);
  flags.Boolean("list", &wanted.list);
  flags.Boolean("generate", &wanted.generate);
  flags.List("fields", &wanted.changes.fields);
  flags.List("skip-fields", &wanted.changes.skipped_fields);
  flags.Text("change", &wanted.changes.change);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return parsed;
  if (Status checked = CheckModes(wanted, flags); !checked.ok() || wanted.list) return checked;
  const Result<Duration> time = wanted.duration.Resolve(flags);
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
  const std::string usual_log = (wanted.out.empty() ? kUsualDirectory : wanted.out) + "/operator.log";
  hunt.hunted.log = Absolute(flags.Given("log") ? wanted.log : usual_log);
  wanted.time = *time;
  hunt.seed = static_cast<uint64_t>(wanted.seed);
  return ReadObjects(wanted, hunt.hunted);
}

// Everything that decides which trials there are. The operator's binary is not part of it.
std::string SettingsOf(const HuntFlags& wanted, const chaos::HuntedOperator& hunted) {
  std::string objects = api::ToJson(Value::Array(hunted.definitions));
  for (const std::vector<Value>& step : hunted.steps) objects += api::ToJson(Value::Array(step));
  const auto flag = [](const std::string& name, const std::vector<std::string>& values) {
    return values.empty() ? "" : " --" + name + " " + Join(values, ",");
  };
  return "hunt operator --nodes " + std::to_string(wanted.nodes) + (wanted.generate ? " --generate" : "") +
         flag("only", wanted.only) + flag("fields", wanted.changes.fields) +
         flag("skip-fields", wanted.changes.skipped_fields) + " -- " + reports::ShellLine(hunted.command) +
         ", with the CRDs and objects " + HexEncode(Sha256(objects)).substr(0, 12) +
         (ActiveMutant().empty() ? "" : " and the mutant " + ActiveMutant());
}

// Prints the problems and the command that replays them, and returns that command.
std::string ShowProblems(const HuntFlags& wanted, const std::vector<std::string>& problems, const std::string& flag,
                         const std::string& value) {
  for (const std::string& problem : problems) std::printf("    %s\n", reports::Printable(problem).c_str());
  search::Replay replay{"hunt operator", {}, wanted.arguments};
  if (!value.empty()) {
    replay.selection = {flag, value};
    replay.without = {flag, "--duration", "--seconds", "--seed", "--only", "--fields", "--skip-fields"};
  }
  const std::string command = search::ReplayCommand(replay);
  if (!value.empty()) std::printf("  again: %s\n", command.c_str());
  std::fflush(stdout);
  return command;
}

std::string Show(const HuntFlags& wanted, const chaos::OperatorFinding& finding) {
  if (!finding.same_as.empty() && !finding.plan.empty()) {
    std::printf("found with %s: the same as with %s\n", chaos::ToText(finding.plan).c_str(), finding.same_as.c_str());
    std::fflush(stdout);
    return "";
  }
  std::printf("found %s:\n", finding.plan.empty() ? "without any fault" : "with faults");
  for (const chaos::TimedApiFault& fault : finding.plan) std::printf("  %s\n", chaos::Describe(fault).c_str());
  std::printf("  then, after step %d:\n", finding.step);
  return ShowProblems(wanted, finding.problems, "--plan", chaos::ToText(finding.plan));
}

std::string ShowChange(const HuntFlags& wanted, const chaos::ChangeResult& result) {
  if (!result.is_finding) {
    std::printf("no verdict on the change %s\n", result.change.c_str());
  } else if (result.change.empty()) {
    std::puts("found without any generated change:");
  } else {
    std::printf("found with the change %s\n", result.change.c_str());
  }
  return ShowProblems(wanted, result.problems, "--change", result.is_finding ? result.change : "");
}

int HuntWithChanges(const HuntFlags& wanted, const chaos::OperatorHunt& hunt, search::Campaign& campaign,
                    const reports::RunRecord& run) {
  const Status status =
      chaos::HuntChanges({hunt.hunted, hunt.seed, wanted.changes}, campaign, std::bind_front(ShowChange, wanted));
  const search::Coverage coverage = campaign.coverage();
  const int64_t applied = coverage.tried - campaign.CountOf(End::kRejected);
  if (status.ok()) {
    std::printf(
        "%s in %s change%s; the operator reacted to %s, %s had no verdict, the API server rejected or ignored %s more, "
        "and %s were not tried\n",
        CountFindings(campaign).c_str(), std::to_string(applied).c_str(), applied == 1 ? "" : "s",
        std::to_string(coverage.effective).c_str(), std::to_string(campaign.CountOf(End::kUndecided)).c_str(),
        std::to_string(campaign.CountOf(End::kRejected)).c_str(),
        std::to_string(coverage.planned - coverage.tried).c_str());
  }
  const search::Terms terms{"operator",
                            "the operator handles each generated change and its reversal",
                            {"change was tried", "changes were tried"},
                            {"change was handled with a write", "changes were handled with a write"}};
  return ConcludeSearch("hunt", campaign, status, terms, run);
}

int HuntWithFaults(const HuntFlags& wanted, const chaos::OperatorHunt& hunt, search::Campaign& campaign,
                   const reports::RunRecord& run) {
  const Status status = chaos::HuntOperator(hunt, campaign, std::bind_front(Show, wanted));
  if (!wanted.only.empty() && !wanted.IsReplay()) campaign.claim().Limit("--only selected " + Join(wanted.only, ", "));
  const search::Coverage coverage = campaign.coverage();
  std::string summary =
      CountFindings(campaign) + " in " + std::to_string(campaign.ledger().trials.size()) + " runs with faults";
  if (coverage.left() > 0) {
    summary += "; " + std::to_string(coverage.tried) + " of " + std::to_string(coverage.planned) + " faults were tried";
  } else if (coverage.planned > 0 && !wanted.IsReplay()) {
    summary += wanted.only.empty() ? "; every fault" : "; every selected fault";
    summary += " was tried at every write";
  }
  if (status.ok()) std::puts(summary.c_str());
  search::Terms terms{"operator",
                      "the operator reaches the same state with faults as without",
                      {"fault was tried", "faults were tried"},
                      {"run had a fault that fired", "runs had a fault that fired"}};
  if (wanted.IsReplay()) {
    terms.tried = {"plan was tried", "plans were tried"};
    terms.effective = {"run had all of its faults fire", "runs had all of their faults fire"};
  }
  return ConcludeSearch("hunt", campaign, status, terms, run);
}

Status CheckLog(const std::string& path) {
  std::error_code error;
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), error);
  return path.empty() || std::ofstream(path, std::ios::app) ? Status::Ok() : Wrong("cannot write " + path);
}

int ListFaults() {
  for (const chaos::FaultInfo& info : FaultsIn(fixtures::Scope::kRequest)) {
    std::printf("%-14s %s%s\n", std::string(info.name).c_str(), info.Has(fixtures::kLasts) ? "" : "a write ",
                std::string(info.summary).c_str());
  }
  return kNothingToJudge;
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
  wanted.arguments.assign(argv + 1, argv + argc);
  SearchStart start{wanted.out};
  if (!wanted.IsReplay())
    start = {wanted.out, kUsualDirectory, wanted.time, SettingsOf(wanted, hunt.hunted), wanted.resume};
  Result<search::Campaign> campaign = BeginSearch(start);
  if (!campaign.ok()) return Complain("hunt", campaign.status().message(), kUsage);
  if (Status log = CheckLog(hunt.hunted.log); !log.ok()) Complain("hunt", "warning: --log: " + log.message(), kUsage);
  std::vector<std::string> words(argv, argv + argc);
  words.insert(words.begin(), "hunt");
  reports::RunRecord run = BeginRun(words);
  run.backends = {"process"};
  run.seed = hunt.seed;
  return wanted.generate ? HuntWithChanges(wanted, hunt, *campaign, run) : HuntWithFaults(wanted, hunt, *campaign, run);
}

}  // namespace kp::cli
