#include "conformance/properties/api/batch.h"

#include "reference/base/strings.h"

namespace kp::conformance {

using api::Value;

std::string VerdictOn(const Context::ApiResult& result) {
  if (result.ok()) return "accepted";
  return result.error().code() == 422 ? "invalid" : result.error().ToString();
}

std::string DottedPath(std::string_view path) {
  std::string dotted;
  for (const char letter : path) {
    if (letter != ']' && letter != '\'') dotted += letter == '[' ? '.' : letter;
  }
  return dotted;
}

Batch::Answers Batch::Judge(Trial& t, Postponed& postponed) const {
  const auto together = [&](bool is_valid) {
    std::vector<api::Member> members;
    for (const auto& [name, each] : cases) {
      if (each.is_valid == is_valid && each.contradiction.empty()) members.push_back({api::Key(name), each.value});
    }
    return Value::Object(std::move(members));
  };
  Answers answers{.sent = together(true)};
  const auto record = [&](const Context::ApiResult& result) {
    if (VerdictOn(result) != "invalid") return;
    for (const api::FieldCause& cause : result.error().causes()) {
      const std::string path = DottedPath(cause.field);
      for (const std::string_view step : Split(path, '.')) answers.causes.emplace(step, cause);
    }
  };
  const Context::ApiResult valid = send(answers.sent);
  if (const Value invalid = together(false); !invalid.empty()) record(send(invalid));
  for (const auto& entry : cases) {
    const Case& each = entry.second;
    t.Saw(each.is_valid ? "accepted" : "invalid");
    if (each.contradiction.empty() && (each.is_valid ? valid.ok() : answers.causes.contains(each.name))) continue;
    const Context::ApiResult alone = send(api::Obj({{each.name, each.value}}));
    record(alone);
    const bool is_opposite = VerdictOn(alone) == (each.is_valid ? "invalid" : "accepted");
    postponed.Check([&] {
      t.Equal(rule, describe(each), each.is_valid && !alone.ok() ? alone.error().ToString() : VerdictOn(alone),
              each.is_valid ? "accepted" : "invalid", is_opposite ? each.contradiction : "");
    });
  }
  t.Equal(rule, "the request with all valid cases", valid.ok() ? "accepted" : valid.error().ToString(), "accepted");
  answers.accepted = *valid;
  return answers;
}

}  // namespace kp::conformance
