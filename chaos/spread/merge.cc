#include "chaos/spread/merge.h"

#include <algorithm>
#include <tuple>

#include "reference/base/strings.h"
#include "reports/conformance_claim.h"
#include "reports/render.h"

namespace kp::spread {
namespace {

using reports::Outcome;
using reports::TestResult;

Result<std::string_view> FileIn(const Delivery& delivery, const std::string& path) {
  if (!delivery.files.contains(path)) return Status(Code::kDataLoss, "the results have no " + path);
  return std::string_view(delivery.files.at(path));
}

// A run has one such result for a test that it never starts, whatever the number of seeds is.
bool HoldsForAllSeeds(const TestResult& result) {
  return result.duration == Duration(0) &&
         (result.outcome == Outcome::kNotApplicable || result.outcome == Outcome::kSkipped);
}

}  // namespace

std::vector<Gap> MergeShards(const std::vector<ShardLog>& shards, const std::function<Status(const Delivery&)>& add) {
  std::vector<Gap> gaps;
  for (const ShardLog& shard : shards) {
    std::string reason = "no pod has delivered the results";
    if (const Result<Delivery> delivery = DecodeDelivery(shard.log, shard.seeds); delivery.ok()) {
      const Status added = add(*delivery);
      if (added.ok() && delivery->failure.empty()) continue;
      reason = delivery->failure.empty() ? added.message() : delivery->failure;
    }
    if (!gaps.empty() && gaps.back().reason == reason && gaps.back().seeds.last() + 1 == shard.seeds.first) {
      gaps.back().seeds.count += shard.seeds.count;
    } else {
      gaps.push_back({shard.seeds, reason});
    }
  }
  return gaps;
}

Status MergedRun::Add(const Delivery& delivery) {
  const auto text = FileIn(delivery, "results.json");
  Result<reports::RunRecord> run = text.ok() ? reports::ParseJson(*text) : text.status();
  if (!run.ok()) return run.status();
  if (!run->aborted.empty()) return {Code::kAborted, run->aborted};
  if (run->seed != delivery.seeds.first) return {Code::kDataLoss, "the results are those of other seeds"};
  const bool is_first = run_.tool.empty();
  std::vector<TestResult> results = std::exchange(run->results, {});
  if (is_first) run_ = std::move(*run);
  for (TestResult& result : results) {
    if (!is_first && HoldsForAllSeeds(result)) continue;
    trimmer_.Trim(result);
    run_.results.push_back(std::move(result));
  }
  return Status::Ok();
}

reports::RunRecord MergedRun::Finish(const std::vector<Gap>& gaps) {
  std::vector<std::string> reasons;
  reasons.reserve(gaps.size());
  for (const Gap& gap : gaps) reasons.push_back(gap.seeds.ToString() + ": " + gap.reason);
  run_.aborted = Join(reasons, "; ");
  // A shard that lacks other evidence, such as the effect of a fault, is a gap.
  run_.claim = reports::ConformanceClaim(run_);
  std::ranges::stable_sort(run_.results, {},
                           [](const TestResult& result) { return std::tie(result.id, result.test, result.seed); });
  return std::move(run_);
}

Status MergedHunt::AddFindings(const Delivery& delivery) {
  for (const auto& [path, text] : delivery.files) {
    if (!path.ends_with("/finding.yaml")) continue;
    const Result<hunt::Reproducer> finding = hunt::ParseFinding(text);
    if (!finding.ok()) return {Code::kDataLoss, path + ": " + finding.status().message()};
    if (!checkpoint_.found.insert(hunt::GroupOf(finding->symptom)).second) continue;
    Delivered merged{*finding, delivery.seeds, path.substr(0, path.rfind('/'))};
    for (const auto& [other, body] : delivery.files) {
      if (std::string_view name = other; ConsumePrefix(name, merged.directory + "/"))
        merged.reproducer.logs.emplace(name, body);
    }
    merged.reproducer.timeline = merged.reproducer.logs["timeline.txt"];
    findings_.push_back(std::move(merged));
    ++checkpoint_.progress.findings;
  }
  return Status::Ok();
}

Status MergedHunt::Add(const Delivery& delivery) {
  if (Status added = AddFindings(delivery); !added.ok()) return added;
  const auto text = FileIn(delivery, "checkpoint.json");
  const Result<hunt::Checkpoint> shard = text.ok() ? hunt::ParseCheckpoint(*text) : text.status();
  if (!shard.ok()) return shard.status();
  checkpoint_.settings = shard->settings;
  // This includes the other symptoms of a finding's trial, which a single hunt would not report again either.
  checkpoint_.found.insert(shard->found.begin(), shard->found.end());
  checkpoint_.states.insert(shard->states.begin(), shard->states.end());
  hunt::Progress& progress = checkpoint_.progress;
  progress.states = checkpoint_.states.size();
  for (const auto counter :
       {&hunt::Progress::rounds, &hunt::Progress::trials, &hunt::Progress::faults, &hunt::Progress::unconfirmed}) {
    progress.*counter += shard->progress.*counter;
  }
  if (shard->progress.rounds == delivery.seeds.count) return Status::Ok();
  return {Code::kDataLoss, "the hunt has played only " + std::to_string(shard->progress.rounds) + " of these seeds"};
}

}  // namespace kp::spread
