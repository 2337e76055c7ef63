#include "bindings/cli/spread/operator_spread.h"

#include <algorithm>
#include <cstdio>

#include "bindings/cli/hunt/hunt_operator_command.h"
#include "bindings/cli/hunt/saved_findings.h"
#include "bindings/cli/hunt/search_command.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/spread/merge.h"
#include "chaos/spread/merged_operator_hunt.h"
#include "fixtures/host/secrets/command_line.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/runs/earlier_run.h"

namespace kp::cli {
namespace {

Status CheckForPods(const HuntOperatorFlags& hunt) {
  const std::tuple<bool, const char*, const char*> refusals[] = {
      {!hunt.allowed_hosts.empty(), "--allow-host", "the pods get a NetworkPolicy that denies all traffic"},
      {!hunt.hunt.hunted.passed_variables.empty(), "--pass-env", "set the variables in the operator's manifests"},
      {hunt.hunt.hunted.has_real_containers, "--real-containers", "a restricted pod cannot run containers"},
      {!hunt.stand_ins.empty(), "--stand-in", "a restricted pod cannot run containers"},
      {hunt.stock.given(), "--kubernetes", "the pods have only the bundled control plane"},
      {hunt.resume, "--resume", "to continue such a hunt on this machine, leave out --on and its flags"},
      {!hunt.shard.empty(), "--shard", "use --shards N"},
      {hunt.IsReplay(), hunt.generate ? "--change" : "--plan", "a single trial cannot be divided"},
      {!hunt.log.empty(), "--log", "each shard has an operator.log below the directory of --out"},
      {hunt.list || hunt.dry_run, hunt.list ? "--list" : "--dry-run", "it runs nothing"}};
  for (const auto& [is_given, flag, why] : refusals) {
    if (is_given) return {Code::kInvalidArgument, std::string(flag) + " cannot be used with --on: " + why};
  }
  return Status::Ok();
}

void ReportGaps(const HuntOperatorFlags& hunt, int shards, const std::vector<spread::Gap>& gaps,
                reports::Claim& claim) {
  for (const spread::Gap& gap : gaps) {
    for (uint64_t shard = gap.seeds.first; shard <= gap.seeds.last(); ++shard) {
      const std::string part = std::to_string(shard) + "/" + std::to_string(shards);
      std::printf("no verdict on shard %s: %s\n  again: %s\n", part.c_str(), reports::Printable(gap.reason).c_str(),
                  search::ReplayCommand({std::string(kSpreadOperator), {"--shard", part}, hunt.arguments}).c_str());
      claim.Doubt("shard " + part + ": " + gap.reason);
    }
  }
}

// The error of the first shard, if the hunt of each has refused its input or could not start the operator.
Status CommonError(const std::vector<spread::ShardLog>& shards) {
  Status first;
  for (const spread::ShardLog& shard : shards) {
    const Result<spread::Delivery> delivery = spread::DecodeDelivery(shard.log, shard.seeds);
    if (!delivery.ok()) return Status::Ok();
    const bool is_usage = delivery->failure == spread::FailureOfExitCode(kUsage);
    if (!is_usage && delivery->failure != spread::FailureOfExitCode(kEnvironment)) return Status::Ok();
    const std::string error = spread::ErrorOfShard(*delivery);
    const std::string_view output = error.empty() ? spread::OutputIn(shard.log) : error;
    std::vector<std::string> lines;
    for (const std::string_view line : Split(Trim(output), '\n')) lines.push_back(reports::Printable(line));
    if (first.ok())
      first = {is_usage ? Code::kInvalidArgument : Code::kUnavailable, "in the pods: " + Join(lines, "\n")};
  }
  return first;
}

// The placeholders of a pod refer to its own private directory, which is gone.
spread::Delivery WithOwnReplays(spread::Delivery delivery, const HuntOperatorFlags& hunt) {
  Result<search::Ledger> ledger = search::ParseLedger(delivery.files[spread::kLedgerFile]);
  if (!ledger.ok()) return delivery;  // the merge reports it
  for (search::Counterexample& found : ledger->findings) {
    if (const auto words = reports::ReplayWords(found.replay))
      found.replay =
          reports::ShellLine(fixtures::WithOwnPlaceholders(*words, fixtures::PublicArguments(hunt.arguments)));
  }
  delivery.files[spread::kLedgerFile] = search::ToJson(*ledger);
  return delivery;
}

}  // namespace

Result<HuntOperatorFlags> ReadSpreadOperatorHunt(const SpreadFlags& wanted) {
  std::vector<std::string> words(std::ranges::find(wanted.command, "operator"), wanted.command.end());
  const auto separator = std::ranges::find(words, "--");
  std::vector<char*> flags;
  for (auto word = words.begin(); word != separator; ++word) flags.push_back(word->data());
  HuntOperatorFlags hunt;
  Status status = ParseHuntOperatorFlags(static_cast<int>(flags.size()), flags.data(), hunt);
  if (status.ok()) status = CheckForPods(hunt);
  if (!status.ok()) return status;
  if (words.end() - separator < 2) return Status(Code::kInvalidArgument, "missing the operator's command after --");
  hunt.hunt.hunted.release.command.assign(separator + 1, words.end());
  hunt.arguments.assign(words.begin() + 1, words.end());
  if (Status read = ReadHuntInputs(hunt); !read.ok()) return read;
  return hunt;
}

int ReportSpreadOperatorHunt(const HuntOperatorFlags& hunt, const SpreadFlags& wanted, const SpreadResult& result) {
  const Status kept = reports::SetAsideEarlierSearch(wanted.out, "", /*resumes=*/false);
  const Result<search::RunDirectory> directory = kept.ok() ? search::RunDirectory::Open(wanted.out) : kept;
  if (!directory.ok()) return Complain(kSpreadOperator, directory.status().message(), kEnvironment);
  Status written = WriteShardOutput(wanted.out, result.end.shards);
  spread::MergedOperatorHunt merged;
  const auto gaps = spread::MergeShards(result.end.shards, [&](const spread::Delivery& delivery) {
    std::map<std::string, std::string> files = delivery.files;
    for (const char* name : {spread::kLedgerFile, spread::kShardSummaryFile, "results.json"}) files.erase(name);
    if (written.ok()) written = directory->SaveAll(spread::DirectoryOfShard(delivery), files);
    return merged.Add(WithOwnReplays(delivery, hunt));
  });
  search::Campaign campaign = merged.Finish();
  search::Ledger ledger = campaign.ledger();
  // These are the settings of the same hunt without --on, which can thus be resumed.
  ledger.settings = SettingsOf(hunt);
  if (written.ok()) written = directory->Save(spread::kLedgerFile, search::ToJson(ledger));
  if (!written.ok()) return Complain(kSpreadOperator, written.message(), kEnvironment);
  if (const Status error = CommonError(result.end.shards); !error.ok() && ledger.findings.empty())
    return Complain(kSpreadOperator, error.message(), error.code() == Code::kInvalidArgument ? kUsage : kEnvironment);
  SaveFindings(ledger, *directory);
  ReportGaps(hunt, wanted.shards, gaps, campaign.claim());
  std::printf("%s in %zu trials of %d shard%s; their output is in %s/shards.log\n", CountFindings(campaign).c_str(),
              ledger.trials.size(), wanted.shards, wanted.shards == 1 ? "" : "s", wanted.out.c_str());
  if (campaign.coverage().left() > 0 || !gaps.empty())
    std::puts("to continue on this machine, repeat the command with --resume in place of --on and its flags");
  reports::RunRecord run = BeginRun({});
  run.backends = {"process"};
  run.command = result.command_line;
  run.started = result.started;
  run.duration = result.duration;
  run.seed = hunt.hunt.seed;
  search::AddToRun(campaign, TermsOf(hunt), run);
  if (!result.stopped.empty()) run.claim.Doubt(result.stopped);
  return Conclude(kSpreadOperator, std::move(run), {.directory = wanted.out});
}

}  // namespace kp::cli
