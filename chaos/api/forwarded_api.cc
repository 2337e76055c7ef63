#include "chaos/api/forwarded_api.h"

#include <utility>

#include "fixtures/control/line_server.h"
#include "reference/base/strings.h"

namespace kp::chaos {

uint64_t ForwardedApi::Begin(const Fault& what, const std::string& revision) {
  const uint64_t number = BrokenApi::Begin(what, revision);
  const api::Value fault = api::Obj({{"kind", InfoOf(what.kind, Scope::kApi).name},
                                     {"target", what.process},
                                     {"resource", what.resource},
                                     {"probability", what.probability},
                                     {"amount", FormatDuration(what.amount)},
                                     {"patch", what.patch}});
  // A fault that the other process has not begun has no effects there, which the caller notices.
  const auto answer = line_->Ask(api::Obj({{"verb", "begin-api"}, {"fault", fault}, {"revision", revision}}));
  if (answer.ok() && answer->Has("number")) remote_numbers_[number] = (*answer)["number"];
  return number;
}

uint64_t ForwardedApi::End(uint64_t number) {
  const uint64_t effects = BrokenApi::End(number);
  const auto remote = remote_numbers_.extract(number);
  if (!remote) return effects;
  const auto answer = line_->Ask(api::Obj({{"verb", "end-api"}, {"number", remote.mapped()}}));
  return effects + (answer.ok() ? static_cast<uint64_t>((*answer)["effects"].AsInt()) : 0);
}

api::Value ApiFaultReceiver::Answer(const api::Value& question) {
  const std::string_view verb = question["verb"].AsString();
  if (verb == "end-api") {
    const auto number = static_cast<uint64_t>(question["number"].AsInt());
    begun_.erase(number);
    return api::Obj({{"effects", static_cast<int64_t>(api_->End(number))}});
  }
  if (verb != "begin-api") return {};
  const api::Value& fault = question["fault"];
  const FaultInfo* info = FindFault(fault["kind"].AsString(), Scope::kApi);
  if (info == nullptr)
    return fixtures::ToAnswer({Code::kInvalidArgument, "no API fault " + Quote(fault["kind"].str())});
  const Result<Duration> amount = ParseDuration(fault["amount"].AsString("0s"));
  if (!amount.ok()) return fixtures::ToAnswer(amount.status());
  const uint64_t number = api_->Begin({.kind = info->kind,
                                       .process = fault["target"].str(),
                                       .probability = fault["probability"].AsDouble(),
                                       .amount = *amount,
                                       .resource = fault["resource"].str(),
                                       .patch = fault["patch"]},
                                      question["revision"].str());
  begun_.insert(number);
  return api::Obj({{"number", static_cast<int64_t>(number)}});
}

void ApiFaultReceiver::EndAll() {
  for (const uint64_t number : std::exchange(begun_, {})) api_->End(number);
}

}  // namespace kp::chaos
