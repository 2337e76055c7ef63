#include "chaos/hunt/kubernetes/checkpoint.h"

#include <limits>

#include "reference/api/codecs/json.h"

namespace kp::hunt {
namespace {

using api::Value;

constexpr int kCheckpointVersion = 1;

constexpr std::pair<const char*, int Progress::*> kCounters[] = {{"rounds", &Progress::rounds},
                                                                 {"trials", &Progress::trials},
                                                                 {"faults", &Progress::faults},
                                                                 {"findings", &Progress::findings},
                                                                 {"unconfirmed", &Progress::unconfirmed}};
constexpr std::pair<const char*, int Progress::*> kOptionalCounters[] = {{"lost", &Progress::lost},
                                                                         {"compared", &Progress::compared},
                                                                         {"upgrades", &Progress::upgrades},
                                                                         {"faulted", &Progress::faulted},
                                                                         {"derived", &Progress::derived}};
constexpr std::pair<const char*, int Progress::*> kModelCounters[] = {{"modelTests", &Progress::model_tests},
                                                                      {"modelTrials", &Progress::model_trials},
                                                                      {"faultedModels", &Progress::faulted_models}};
constexpr std::pair<const char*, std::set<std::string> Checkpoint::*> kTextSets[] = {
    {"found", &Checkpoint::found}, {"avoided", &Checkpoint::avoided}, {"states", &Checkpoint::states}};

Status WrongPart(const std::string& key, const std::string& why) { return {Code::kInvalidArgument, key + ": " + why}; }

}  // namespace

std::string ToJson(const Checkpoint& checkpoint) {
  Value value = api::Obj({{"version", kCheckpointVersion}, {"options", checkpoint.settings}});
  for (const auto& [key, counter] : kCounters) value = value.With(key, checkpoint.progress.*counter);
  for (const auto& [key, counter] : kOptionalCounters) value = value.With(key, checkpoint.progress.*counter);
  for (const auto& [key, counter] : kModelCounters) value = value.With(key, checkpoint.progress.*counter);
  for (const auto& [key, texts] : kTextSets) {
    value = value.With(key, Value::Array({(checkpoint.*texts).begin(), (checkpoint.*texts).end()}));
  }
  std::vector<Value> corpus;
  for (const Trial& trial : checkpoint.corpus) corpus.push_back(ToValue(trial));
  return api::ToJson(value.With("corpus", Value::Array(std::move(corpus)))) + "\n";
}

Result<Checkpoint> ParseCheckpoint(std::string_view json) {
  const Result<Value> value = api::ParseJson(json);
  if (!value.ok()) return value.status();
  if ((*value)["version"] != Value(kCheckpointVersion)) return WrongPart("version", "expected 1");
  Checkpoint checkpoint;
  checkpoint.settings = (*value)["options"].str();
  for (const auto& [key, counter] : kCounters) {
    const int64_t count = (*value)[key].AsInt(-1);
    if (count < 0 || count > std::numeric_limits<int>::max() / 2) return WrongPart(key, "expected a count");
    checkpoint.progress.*counter = static_cast<int>(count);
  }
  for (const auto& [key, counter] : kOptionalCounters) {
    const int64_t count = (*value)[key].AsInt(0);
    if (count < 0 || count > checkpoint.progress.trials) return WrongPart(key, "expected a count");
    checkpoint.progress.*counter = static_cast<int>(count);
  }
  for (const auto& [key, counter] : kModelCounters) {
    const int64_t count = (*value)[key].AsInt(0);
    if (count < 0 || count > std::numeric_limits<int>::max() / 2) return WrongPart(key, "expected a count");
    checkpoint.progress.*counter = static_cast<int>(count);
  }
  for (const auto& [key, texts] : kTextSets) {
    if (!(*value)[key].is_array()) return WrongPart(key, "expected a list");
    for (const Value& text : (*value)[key].items()) (checkpoint.*texts).insert(text.str());
  }
  if (!(*value)["corpus"].is_array()) return WrongPart("corpus", "expected a list");
  for (const Value& item : (*value)["corpus"].items()) {
    const Result<Trial> trial = ParseTrial(item);
    if (!trial.ok()) return WrongPart("corpus", trial.status().message());
    if (trial->objects.empty()) return WrongPart("corpus", "a trial has no objects");
    checkpoint.corpus.push_back(*trial);
  }
  return checkpoint;
}

}  // namespace kp::hunt
