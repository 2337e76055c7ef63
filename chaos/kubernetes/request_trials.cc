#include "chaos/kubernetes/request_trials.h"

#include <algorithm>

#include "chaos/kubernetes/scenario.h"
#include "properties/requests/draw.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::hunt {
namespace {

using api::Value;
using requests::FieldChange;

constexpr size_t kChangesPerTrial = 80;
constexpr int kRequestsPerSequence = 30;

}  // namespace

FieldTrials::FieldTrials(Calls& calls, uint64_t seed) {
  Random random(seed);
  for (const Value& sample : Samples()) {
    if (!calls.CollectionOf(sample, "")) continue;
    std::vector<FieldChange> of_status;
    std::vector<FieldChange> others;
    for (FieldChange& change : requests::FieldChangesOf(sample, {calls.Document(sample["apiVersion"].str())})) {
      (change.path.front() == FieldChange::Step("status") ? of_status : others).push_back(std::move(change));
    }
    Add(sample, Phase::kCreate, others, random);
    if (!calls.IsNamespaced(sample)) continue;  // it is never stored
    Add(sample, Phase::kUpdate, std::move(others), random);
    Add(sample, Phase::kStatus, std::move(of_status), random);
  }
  // A short hunt sees a part of every sample.
  random.Shuffle(batches_);
  std::ranges::stable_sort(batches_, {}, [](const Batch& batch) {
    return batch.rank * (batch.phase == Phase::kCreate ? 1 : 4);  // most rules of a creation apply to updates, too
  });
}

void FieldTrials::Add(const Value& sample, Phase phase, std::vector<FieldChange> changes, Random& random) {
  random.Shuffle(changes);
  for (size_t i = 0; i < changes.size(); ++i) {
    if (i % kChangesPerTrial == 0) batches_.push_back({.sample = sample, .phase = phase, .rank = i / kChangesPerTrial});
    batches_.back().changes.push_back(std::move(changes[i]));
  }
}

Trial FieldTrials::TrialOf(const Batch& batch) {
  const Value object = batch.sample.Without("status");
  Trial trial{.objects = {{object}}, .nodes = 0};
  trial.steps.push_back({batch.phase == Phase::kCreate ? Verb::kWait : Verb::kCreate});
  for (const FieldChange& change : batch.changes) {
    requests::Request request{.method = "PATCH",
                              .path = "/" + object["metadata"]["name"].str(),
                              .query = {{"dryRun", "All"}},
                              .content_type = kMergePatch};
    if (batch.phase == Phase::kCreate) {
      request = {"POST", "", request.query, "application/json", "", change.ApplyTo(object)};
    } else if (batch.phase == Phase::kUpdate) {
      request.body = api::DiffMergePatch(object, change.ApplyTo(object));
    } else {
      request.path += "/status";
      request.body = api::Obj({{"status", change.ApplyTo(batch.sample)["status"]}});
    }
    trial.steps.push_back({Verb::kRequest, 0, requests::ToValue(request)});
  }
  return trial;
}

std::vector<Trial> FieldTrials::Take(size_t first, size_t count) const {
  std::vector<Trial> trials;
  for (size_t i = first; i < first + count; ++i) trials.push_back(TrialOf(batches_[i % batches_.size()]));
  return trials;
}

Trial SequenceTrial(uint64_t seed) {
  // No controller writes these kinds. A PodTemplate has lists whose entries are merged by key.
  const std::string_view kind = seed % 4 == 0 ? "PodTemplate" : "ConfigMap";
  const Value sample = *std::ranges::find(Samples(), kind, [](const Value& each) { return each["kind"].AsString(); });
  const requests::DrawOptions options{
      .steps = kRequestsPerSequence, .collected = true, .manifest = kind == "ConfigMap" ? Value() : sample};
  Trial trial{.objects = {{sample}}, .nodes = 0};
  for (requests::Request& request : requests::Draw(seed, options)) {
    // A step waits for the end of its response, so a watch shows only the past.
    if (request.IsWatch() && request.Query("timeoutSeconds").empty()) request.query.emplace_back("timeoutSeconds", "1");
    trial.steps.push_back({Verb::kRequest, 0, requests::ToValue(request)});
  }
  return trial;
}

}  // namespace kp::hunt
