#include "chaos/hunt/search/campaign.h"

#include <algorithm>

#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/command_line.h"
#include "reference/base/strings.h"
#include "reports/runs/own_directory.h"

namespace kp::search {
namespace {

constexpr char kLedgerFile[] = "search.json";

Result<Ledger> ReadLedger(const std::string& directory, const std::string& settings, Migration migration) {
  const std::string path = directory + "/" + kLedgerFile;
  const Result<std::string> text = fixtures::ReadText(path);
  if (!text.ok()) return text.status();
  Result<Ledger> ledger = ParseLedger(*text, migration);
  if (!ledger.ok()) return Status(Code::kInvalidArgument, path + ": " + ledger.status().message());
  if (fixtures::MayBeSameCommand(ledger->settings, settings)) return ledger;
  return Status(Code::kInvalidArgument, path + " is from another search: " + Quote(ledger->settings));
}

}  // namespace

Result<Ledger> LoadLedger(const std::string& directory, const std::string& settings, Migration migration) {
  for (const std::string& run : reports::RunsToResume(directory)) {
    if (Result<Ledger> ledger = ReadLedger(run, settings, migration); ledger.ok()) return ledger;
  }
  return ReadLedger(directory, settings, migration);
}

Campaign::Campaign(CampaignOptions options, Ledger earlier)
    : budget_(options.time), directory_(std::move(options.directory)), ledger_(std::move(earlier)) {
  ledger_.settings = std::move(options.settings);
  std::erase_if(ledger_.trials, [](const Trial& trial) { return trial.end == End::kNotRun; });
  for (const Trial& trial : ledger_.trials) ends_[trial.name] = trial.end;
  resumed_trials_ = std::ssize(ledger_.trials);
}

std::optional<End> Campaign::EndOf(const std::string& name) const {
  const auto found = ends_.find(name);
  return found == ends_.end() ? std::nullopt : std::optional(found->second);
}

Status Campaign::Record(Trial trial) {
  ends_[trial.name] = trial.end;
  // There may be thousands of these, and they cost nothing to repeat.
  const bool can_wait = trial.end == End::kRejected || trial.end == End::kSkipped;
  ledger_.trials.push_back(std::move(trial));
  return can_wait ? Status::Ok() : Save();
}

Status Campaign::Report(Counterexample found) {
  ledger_.findings.push_back(std::move(found));
  return Save();
}

void Campaign::NoteAccepted(const reports::Findings& accepted) {
  for (const reports::Finding& each : accepted) {
    if (std::ranges::count(accepted_, reports::Identity(each), reports::Identity) == 0) accepted_.push_back(each);
  }
}

void Campaign::LimitOwnTrials(const std::string& limit) {
  claim_.Limit(limit);
  own_limits_.insert(limit);
}

Status Campaign::Save() const {
  return can_be_resumed() ? directory_.Save(kLedgerFile, ToJson(ledger_)) : Status::Ok();
}

int64_t Campaign::CountOf(End end) const { return std::ranges::count(ledger_.trials, end, &Trial::end); }

Coverage Campaign::coverage() const {
  if (counted_) return *counted_;
  Coverage coverage{.planned = std::ssize(plan_), .effective = CountOf(End::kPassed) + CountOf(End::kFailed)};
  for (const auto& [name, end] : ends_) {
    if (plan_.contains(name) && end != End::kNotRun) ++(end == End::kSkipped ? coverage.skipped : coverage.tried);
  }
  return coverage;
}

}  // namespace kp::search
