// The expectations of a Context that do not wait.
#include <utility>

#include "conformance/context.h"
#include "conformance/explanation.h"
#include "conformance/guest/foreign_mutations.h"

namespace kp::conformance {

using api::ApiStatus;
using api::Value;

void Context::Fail(std::string message) { throw TestEnd{TestEnd::Kind::kFailed, std::move(message)}; }

void Context::NotApplicable(std::string why) { throw TestEnd{TestEnd::Kind::kInapplicable, std::move(why)}; }

void Context::Inconclusive(std::string why) { throw TestEnd{TestEnd::Kind::kInconclusive, std::move(why)}; }

void Context::Expect(bool holds, std::string_view what) {
  if (!holds) Fail("expected: " + std::string(what));
}

void Context::ExpectEq(const Value& actual, const Value& expected, std::string_view what) {
  if (actual == expected) return;
  const bool is_remote = cluster_.backend() == fixtures::Backend::kRemote;
  if (is_remote && WithoutAddedKeys(actual, expected, creations_) == expected) return;
  Fail(std::string(what) + ": " + DescribeDifference(expected, actual));
}

void Context::ExpectError(const ApiResult& result, int code, std::string_view reason, std::string_view text) {
  std::string wanted = std::to_string(code) + (reason.empty() ? "" : " " + std::string(reason));
  if (result.ok()) Fail("expected " + wanted + ", but the call succeeded");
  const ApiStatus& status = result.error();
  bool matches = status.code() == code && (reason.empty() || status.reason() == reason) &&
                 status.message().find(text) != std::string::npos;
  if (matches) return;
  Fail("expected " + wanted + (text.empty() ? "" : " with \"" + std::string(text) + "\"") + ", got " +
       status.ToString());
}

ApiStatus Context::MustFail(const ApiResult& result, int code, std::string_view reason, std::string_view text) {
  ExpectError(result, code, reason, text);
  return result.error();
}

}  // namespace kp::conformance
