#include "chaos/hunt/kubernetes/request_trials.h"

#include <algorithm>

#include "chaos/hunt/kubernetes/scenario.h"
#include "properties/requests/request.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/base/strings.h"

namespace kp::hunt {
namespace {

using api::Value;
using requests::FieldChange;

constexpr size_t kRequestsPerTrial = 60;
// A refusal names all invalid fields, so one request can test several rules. Only an accepted one shows defaults.
constexpr size_t kChangesTogether = 6;
// Storing these cluster-scoped samples would affect other trials.
constexpr std::string_view kNeverStored[] = {"APIService", "IPAddress", "Namespace", "ServiceCIDR"};

// The schema suggests no path that leaves its directory, no reserved domain, and no value beyond a size limit.
void AddUnusualValues(std::vector<FieldChange>& changes) {
  for (size_t i = changes.size(); i-- > 0;) {
    const FieldChange change = changes[i];
    if (change.value.AsString() != "text") continue;
    const std::string field = Lower(change.Field());
    const auto add = [&](const std::string& text) { changes.push_back({change.path, change.action, text}); };
    if (field.ends_with("path")) add("../up");
    if (field.ends_with("group") || field.ends_with("key")) add("reserved.k8s.io");
    if (field.starts_with("data.") || field.starts_with("metadata.annotations")) add(std::string(1'500'000, 'A'));
  }
}

void AddSelections(const std::string& field, const Value& value, std::vector<requests::Request>& all) {
  if (value.is_string() || value.is_bool()) {
    const std::string text = value.is_string() ? value.str() : api::ToJson(value);
    all.push_back({.query = {{"fieldSelector", field.substr(1) + "=" + text}}});
  }
  if (std::ranges::count(field, '.') == 2) return;
  for (const api::Member& member : value.members())
    AddSelections(field + "." + std::string(member.key.text()), member.value, all);
}

// Each kind decides for itself whether an update needs a version or may create, and what a deletion does.
std::vector<requests::Request> OtherVerbs(const Value& sample) {
  const std::string name = sample["metadata"]["name"].str();
  const std::string path = "/" + name;
  const auto put = [](const std::string& at, const Value& body) {
    return requests::Request{.method = "PUT", .path = at, .body = body};
  };
  std::vector<requests::Request> all = {
      {.method = "POST", .body = sample.With({"metadata", "name"}, name + "-other")},
      put(path, sample),
      put(path + "/status", sample.With({"metadata", "labels", "tier"}, "front")),
      put(path + "-other", sample.With({"metadata", "name"}, name + "-other")),
      {.method = "PATCH", .path = path, .content_type = "application/apply-patch+yaml", .body = sample},
      {.method = "DELETE", .path = path},
      {.method = "DELETE"},
      {.path = path + "/scale"},
      {.path = path, .accept = "application/json;as=Table;g=meta.k8s.io;v=v1"},
      {.query = {{"resourceVersion", "9000000000000000"}}}};
  AddSelections("", sample.With({"metadata", "namespace"}, kOwnNamespace), all);
  return all;
}

}  // namespace

FieldTrials::FieldTrials(Calls& calls, uint64_t seed) {
  Random random(seed);
  for (const Value& sample : Samples()) {
    if (!calls.CollectionOf(sample, "")) continue;
    std::vector<FieldChange> of_status;
    std::vector<FieldChange> others;
    for (FieldChange& change : requests::FieldChangesOf(sample, {calls.Document(sample["apiVersion"].str())})) {
      // Except for the name, all kinds share the rules for metadata.
      const bool is_common =
          change.path.front() == FieldChange::Step("metadata") && change.path.back() != FieldChange::Step("name");
      if (is_common && sample["kind"].AsString() != "ConfigMap" && random.Chance(0.9)) continue;
      (change.path.front() == FieldChange::Step("status") ? of_status : others).push_back(std::move(change));
    }
    AddUnusualValues(others);
    Add(sample, Phase::kCreate, others, random);
    if (std::ranges::count(kNeverStored, sample["kind"].AsString()) > 0) continue;
    const Value stored =
        calls.IsNamespaced(sample) ? sample : sample.With({"metadata", "labels", kOwnerLabel}, kOwnNamespace);
    batches_.push_back({.sample = stored, .phase = Phase::kVerbs});
    Add(stored, Phase::kUpdate, std::move(others), random);
    Add(stored, Phase::kStatus, std::move(of_status), random);
  }
  // A short hunt sees a part of every sample.
  random.Shuffle(batches_);
  std::ranges::stable_sort(batches_, {}, [](const Batch& batch) {
    const bool is_creation = batch.phase == Phase::kCreate;  // most of its rules apply to updates, too
    return is_creation && batch.together > 1 ? 0 : batch.rank * (is_creation ? 1 : 3) + 1;
  });
}

void FieldTrials::Add(const Value& sample, Phase phase, std::vector<FieldChange> changes, Random& random) {
  size_t rank = 0;
  for (const size_t together : {kChangesTogether, size_t{1}}) {
    if (together > 1 && changes.size() <= kRequestsPerTrial) continue;
    random.Shuffle(changes);
    for (size_t i = 0; i < changes.size(); ++i) {
      if (i % (kRequestsPerTrial * together) == 0) {
        batches_.push_back({.sample = sample, .phase = phase, .together = together, .rank = rank++});
      }
      batches_.back().changes.push_back(changes[i]);
    }
  }
}

Trial FieldTrials::TrialOf(const Batch& batch) {
  const Value object = batch.sample.Without("status");
  Trial trial{.objects = {{object}}, .nodes = 0};
  trial.steps.push_back({batch.phase == Phase::kCreate ? Verb::kWait : Verb::kCreate});
  if (batch.phase == Phase::kVerbs) {
    for (const requests::Request& each : OtherVerbs(batch.sample))
      trial.steps.push_back({Verb::kProbe, 0, requests::ToValue(each)});
  }
  for (size_t first = 0; first < batch.changes.size(); first += batch.together) {
    Value changed = batch.phase == Phase::kStatus ? batch.sample : object;
    for (size_t i = first; i < std::min(first + batch.together, batch.changes.size()); ++i) {
      changed = batch.changes[i].ApplyTo(changed);
    }
    requests::Request request{.method = "PATCH",
                              .path = "/" + object["metadata"]["name"].str(),
                              .query = {{"dryRun", "All"}},
                              .content_type = kMergePatch};
    if (batch.phase == Phase::kCreate) {
      request = {"POST", "", request.query, "application/json", "", changed};
    } else if (batch.phase == Phase::kUpdate) {
      request.body = api::DiffMergePatch(object, changed);
    } else {
      request.path += "/status";
      request.body = api::Obj({{"status", changed["status"]}});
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

}  // namespace kp::hunt
