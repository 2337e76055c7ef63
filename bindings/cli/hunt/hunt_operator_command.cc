#include "bindings/cli/hunt/hunt_operator_command.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>

#include "bindings/cli/hunt/saved_findings.h"
#include "bindings/cli/hunt/search_command.h"
#include "bindings/cli/hunt/stand_in_images.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/hunt/operators/hunt.h"
#include "chaos/hunt/operators/oracles/signature.h"
#include "chaos/hunt/operators/search/earlier_ledger.h"
#include "fixtures/counted.h"
#include "fixtures/host/secrets/command_line.h"
#include "fixtures/injection/faults/fault_table.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/runs/report_file.h"

namespace kp::cli {
namespace {

using search::End;
using HuntFlags = HuntOperatorFlags;

std::string ReplayOf(const HuntFlags& wanted, const operators::Reproducer& finding) {
  search::Replay replay{"hunt operator", {}, wanted.arguments, {"--shard"}};
  if (!finding.scenario.empty()) {
    replay.selection = {"--scenario", finding.scenario};
    replay.without.emplace_back("--scenario");
  }
  const bool has_no_cause = finding.plan.empty() && finding.change.empty();
  // These searches have steps of their own.
  if (has_no_cause && (!wanted.upgrade_from.empty() || wanted.generate)) return search::ReplayCommand(replay);
  const std::string flag = finding.change.empty() ? "--plan" : "--change";
  replay.selection.insert(replay.selection.end(), {flag, has_no_cause             ? "none"
                                                         : finding.change.empty() ? operators::ToText(finding.plan)
                                                                                  : finding.change});
  replay.without.insert(replay.without.end(), {flag, "--duration", "--seed", "--only", "--fields", "--skip-fields"});
  return search::ReplayCommand(replay);
}

void AnnounceReproducer(const operators::Reproducer& found, const std::string& same_as) {
  if (!same_as.empty() && !IsVerbose()) return;
  std::vector<std::string> faults;
  for (const operators::TimedApiFault& fault : found.plan) faults.push_back(operators::Describe(fault));
  const std::string trigger = !found.change.empty() ? "with the change " + found.change
                              : found.plan.empty()
                                  ? "without any fault or generated change, after " + found.problems[0].check
                                  : "with " + operators::ToText(found.plan) + " (" + Join(faults, "; ") + ")";
  PrintSearchLine("found " + (found.scenario.empty() ? "" : "in " + found.scenario + " ") + trigger +
                  (same_as.empty() ? "" : ": the same as " + same_as));
  if (!same_as.empty() || !IsVerbose()) return;
  for (size_t step = 1; step <= found.steps.size(); ++step) {
    if (!found.scenario.empty()) PrintSearchLine("  step " + std::to_string(step) + ": " + found.steps[step - 1]);
  }
}

void PrintChangeSummary(const search::Campaign& campaign) {
  const search::Coverage coverage = campaign.coverage();
  const int64_t rejected = campaign.CountOf(End::kRejected);
  PrintSearchLine(CountFindings(campaign) + " in " + Counted(coverage.tried - rejected, "change") +
                  "; the operator reacted to " + std::to_string(coverage.effective) + ", " +
                  std::to_string(campaign.CountOf(End::kUndecided)) +
                  " had no verdict, the API server rejected or ignored " + std::to_string(rejected) + " more, and " +
                  std::to_string(coverage.planned - coverage.tried) + " were not tried");
}

void PrintFaultSummary(const HuntFlags& wanted, const search::Campaign& campaign) {
  if (wanted.plan == "none") return PrintSearchLine(CountFindings(campaign) + " without faults");
  const search::Coverage coverage = campaign.coverage();
  std::string summary = CountFindings(campaign) + " in " + std::to_string(campaign.ledger().trials.size()) +
                        (campaign.ledger().trials.size() == 1 ? " run with faults" : " runs with faults");
  if (coverage.left() > 0) {
    summary += "; " + std::to_string(coverage.tried) + " of " + std::to_string(coverage.planned) + " faults were tried";
  } else if (coverage.planned > 0 && !wanted.IsReplay() && !wanted.hunt.objects.empty() && wanted.shard.empty()) {
    summary += wanted.only.empty() ? "; every fault" : "; every selected fault";
    summary += " was tried at every write";
  }
  PrintSearchLine(summary);
}

Status CheckLog(const std::string& path) {
  std::error_code error;
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), error);
  return path.empty() || std::ofstream(path, std::ios::app) ? Status::Ok()
                                                            : Status(Code::kInvalidArgument, "cannot write " + path);
}

int ListFaults() {
  for (const chaos::FaultInfo& info : FaultsIn(fixtures::Scope::kRequest)) {
    std::printf("%-14s %s%s\n", std::string(info.name).c_str(), info.Has(fixtures::kLasts) ? "" : "a write ",
                std::string(info.summary).c_str());
  }
  for (const operators::DisturbanceInfo& info : operators::Disturbances()) {
    std::printf("%-14s %s%s%s\n", std::string(info.name).c_str(), std::string(info.subject).c_str(),
                info.subject.empty() ? "" : " ", std::string(info.summary).c_str());
  }
  return kNothingToJudge;
}

std::string TrialsOf(const HuntFlags& wanted) {
  if (!wanted.upgrade_from.empty()) return "the upgrade from " + wanted.upgrade_from;
  if (wanted.plan == "none") return "the steps without faults";
  if (wanted.IsReplay()) return wanted.generate ? "the change " + wanted.changes.change : "the faults " + wanted.plan;
  if (wanted.generate)
    return "generated changes" + (wanted.changes.fields.empty() ? "" : " of " + Join(wanted.changes.fields, ", "));
  return "the faults " + Join(wanted.only.empty() ? operators::FaultNames() : wanted.only, ", ");
}

int ShowOperatorHunt(const HuntFlags& wanted) {
  const operators::OperatorRelease& release = wanted.hunt.hunted.release;
  std::vector<std::string> lines;
  if (release.shipped) lines.push_back("install " + release.shipped->source);
  for (const operators::Sample& sample : wanted.hunt.samples) lines.push_back("use the sample " + sample.name);
  if (!wanted.objects.empty()) lines.push_back("apply " + Join(wanted.objects, ", then "));
  lines.push_back("try " + TrialsOf(wanted) + (wanted.IsReplay() ? "" : ", for up to " + FormatDuration(wanted.time)));
  return PrintDryRun(
      "run " + Join(fixtures::CommandWithoutValues(release.command), " ") + " in new local clusters, and", lines);
}

search::Terms WordsOf(const HuntFlags& wanted) {
  if (!wanted.upgrade_from.empty()) {
    return {"operator",
            "the upgrade of the operator replaces none of its users' objects",
            {"sample was tried", "samples were tried"},
            {"sample ran through the upgrade", "samples ran through the upgrade"}};
  }
  if (wanted.plan == "none")
    return {"operator",
            "the operator handles the steps without faults",
            {"scenario was run without faults", "scenarios were run without faults"}};
  if (wanted.generate && wanted.IsReplay()) {
    return {"operator",
            "the operator handles each generated change and its reversal",
            {"change was tried", "changes were tried"},
            {"change was rejected, or handled with a write", "changes were rejected, or handled with a write"}};
  }
  if (wanted.generate) {
    return {"operator",
            "the operator handles each generated change and its reversal",
            {"change was tried", "changes were tried"},
            {"change was handled with a write", "changes were handled with a write"}};
  }
  search::Terms terms{"operator",
                      "the operator reaches the same state with faults as without",
                      {"fault was tried", "faults were tried"},
                      {"run had a fault that fired", "runs had a fault that fired"}};
  if (wanted.IsReplay()) {
    terms.tried = {"plan was tried", "plans were tried"};
    terms.effective = {"run had all of its faults fire", "runs had all of their faults fire"};
  }
  return terms;
}

}  // namespace

search::Terms TermsOf(const HuntFlags& wanted) {
  search::Terms terms = WordsOf(wanted);
  terms.gravity = operators::GravityOf;
  return terms;
}

int RunHuntOperator(int argc, char** argv) { return RunHuntOperatorWith({}, argc, argv); }

int RunHuntOperatorWith(const HuntOperatorHooks& hooks, int argc, char** argv) {
  char** const separator = std::find(argv, argv + argc, std::string_view("--"));
  HuntFlags wanted;
  const Status parsed = ParseHuntOperatorFlags(static_cast<int>(separator - argv), argv, wanted);
  if (!parsed.ok()) return Complain("hunt", parsed.message(), kUsage);
  if (wanted.list) return ListFaults();
  if (separator + 1 >= argv + argc) return Complain("hunt", "missing the operator's command after --", kUsage);
  operators::HuntedOperator& hunted = wanted.hunt.hunted;
  hunted.release.command.assign(separator + 1, argv + argc);
  wanted.arguments.assign(argv + 1, argv + argc);
  if (const Status read = hooks.read_inputs(wanted); !read.ok())
    return Complain("hunt", read.message(), read.code() == Code::kUnavailable ? kEnvironment : kUsage);
  if (wanted.dry_run) return ShowOperatorHunt(wanted);
  const Result<std::unique_ptr<fixtures::GuardedFolder>> images = PrepareContainers(wanted.stand_ins, hunted);
  if (!images.ok())
    return Complain("hunt", images.status().message(),
                    images.status().code() == Code::kInvalidArgument ? kUsage : kEnvironment);
  const Result<std::unique_ptr<operators::HostRelay>> relay = operators::StartRelay(hunted);
  if (!relay.ok()) return Complain("hunt", "--allow-host: " + relay.status().message(), kEnvironment);
  SearchStart start{wanted.out};
  if (!wanted.IsReplay()) start = {wanted.out, wanted.time, SettingsOf(wanted), wanted.resume};
  start.migration = operators::MigrateSentences;
  Result<search::Campaign> campaign = BeginSearch(start);
  if (!campaign.ok()) return Complain("hunt", campaign.status().message(), kUsage);
  if (Status log = CheckLog(hunted.log); !log.ok()) Complain("hunt", "warning: --log: " + log.message(), kUsage);
  std::vector<std::string> words(argv, argv + argc);
  words.insert(words.begin(), "hunt");
  reports::RunRecord run = BeginRun(words);
  run.backends = {"process"};
  run.seed = wanted.hunt.seed;
  const Status status = operators::RunHunt(
      wanted.hunt, wanted.faults, wanted.generate ? std::optional(wanted.changes) : std::nullopt, *campaign,
      {PrintSearchLine, std::bind_front(ReplayOf, std::cref(wanted)), AnnounceReproducer});
  if (!wanted.only.empty() && !wanted.IsReplay()) campaign->claim().Limit("--only selected " + Join(wanted.only, ", "));
  if (status.ok() && !hunted.earlier)
    wanted.generate ? PrintChangeSummary(*campaign) : PrintFaultSummary(wanted, *campaign);
  hooks.on_end(*campaign, status);
  if (!wanted.IsReplay()) SaveFindings(campaign->ledger(), campaign->directory());
  if (wanted.hunt.shards > 1) {
    campaign->claim().Limit("this is shard " + std::to_string(wanted.hunt.shard + 1) + " of " +
                            std::to_string(wanted.hunt.shards));
  }
  return ConcludeSearch("hunt", *campaign, status, TermsOf(wanted), run);
}

}  // namespace kp::cli
