#include "chaos/hunt/operators/oracles/observation.h"

#include <nlohmann/json.hpp>

// A JSON object would keep only one of the pods whose names are generated.
template <>
struct nlohmann::adl_serializer<std::multimap<std::string, std::string>> {
  using Pairs = std::vector<std::pair<std::string, std::string>>;
  static void to_json(json& text, const std::multimap<std::string, std::string>& map) {  // NOLINT: the library's name
    text = Pairs(map.begin(), map.end());
  }
  static void from_json(const json& text, std::multimap<std::string, std::string>& map) {  // NOLINT: the library's name
    const auto pairs = text.get<Pairs>();
    map = {pairs.begin(), pairs.end()};
  }
};

namespace kp::reports {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Finding, rule, object, field, expected, actual, check, message, evidence, cause,
                                   accepted)

}  // namespace kp::reports

namespace kp::chaos::operators {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Observation, state, given, written, created, replaced, deleted, unready, warnings,
                                   unscripted, denied, wrong_updates, creations, unmet, status, has_failed, is_finished,
                                   running, had_job_pods, lost)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StepRecord, end, writes, effective_writes, reads, log, crash, errors, failing_write,
                                   longest_pause_ms, work_ms, lasting_error)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(RunRecord, steps, trouble, troubled_step, problems, unfired, watched,
                                   used_permissions, denied_permissions, unscripted, is_cut_off, accepted, notes,
                                   last_words, command, exits, pods, ready_pods, stored)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ChangeOutcome, end, problems, reacted, had_effect, declined, log, errors,
                                   follows_deletion)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ChangeRecord, run, outcomes)

// Unlike JSON, CBOR also takes the lines of a log that are not UTF-8.
std::string Encoded(const ChangeRecord& record) {
  std::string bytes;
  nlohmann::json::to_cbor(nlohmann::json(record), bytes);
  return bytes;
}

ChangeRecord DecodedRecord(const std::string& bytes) { return nlohmann::json::from_cbor(bytes).get<ChangeRecord>(); }

}  // namespace kp::chaos::operators
