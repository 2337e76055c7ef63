#include "chaos/history/seed_report.h"

#include "reference/api/codecs/json.h"

namespace kp::chaos {

std::string ToLine(const SeedReport& report) {
  api::Value effects = api::Value::EmptyObject();
  for (const auto& [name, count] : report.activity.effects) effects = effects.With(name, count);
  api::Value reasons = api::Value::EmptyObject();
  for (const auto& [name, reason] : report.activity.reasons) reasons = reasons.With(name, reason);
  return api::ToJson(api::Obj({{"seed", report.seed},
                               {"valid", report.valid ? static_cast<int>(*report.valid) : -1},
                               {"showsNothing", report.shows_nothing},
                               {"observations", report.observations},
                               {"recovered", report.recovered},
                               {"explanation", report.explanation},
                               {"called", report.activity.called},
                               {"succeeded", report.activity.succeeded},
                               {"overlapped", report.activity.overlapped},
                               {"faultEffects", effects},
                               {"idleFaults", reasons},
                               {"server", report.server},
                               {"errorCode", static_cast<int>(report.error.code())},
                               {"error", report.error.message()},
                               {"directory", report.directory},
                               {"resultFields", report.fields},
                               {"recipe", report.recipe}}));
}

std::optional<SeedReport> ParseSeedReport(std::string_view line) {
  const Result<api::Value> parsed = api::ParseJson(line);
  if (!parsed.ok()) return std::nullopt;
  const api::Value& value = *parsed;
  SeedReport report{.seed = static_cast<int>(value["seed"].AsInt()),
                    .shows_nothing = value["showsNothing"].AsBool(),
                    .observations = value["observations"].AsInt(),
                    .recovered = value["recovered"].AsBool(),
                    .explanation = value["explanation"].str(),
                    .activity = {.called = value["called"].AsInt(),
                                 .succeeded = value["succeeded"].AsInt(),
                                 .overlapped = value["overlapped"].AsInt()},
                    .server = value["server"].str(),
                    .error = {static_cast<Code>(value["errorCode"].AsInt()), value["error"].str()},
                    .directory = value["directory"].str(),
                    .fields = value["resultFields"].str(),
                    .recipe = value["recipe"].str()};
  if (value["valid"].AsInt() >= 0) report.valid = static_cast<checkers::Valid>(value["valid"].AsInt());
  for (const api::Member& member : value["faultEffects"].members()) {
    report.activity.effects[std::string(member.key.text())] = member.value.AsInt();
  }
  for (const api::Member& member : value["idleFaults"].members()) {
    report.activity.reasons[std::string(member.key.text())] = member.value.str();
  }
  return report;
}

}  // namespace kp::chaos
