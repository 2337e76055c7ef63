// The expectations of a Context that do not wait.
#include <algorithm>
#include <utility>

#include "conformance/context.h"
#include "conformance/explanation.h"
#include "conformance/guest/foreign_mutations.h"
#include "conformance/guest/sidecars.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

// "spec.ports[0].port" is within "spec.ports", and "spec.portsOfOthers" is not.
bool IsWithin(std::string_view field, std::string_view path) {
  return ConsumePrefix(field, path) && (field.empty() || field[0] == '.' || field[0] == '[');
}

}  // namespace

using api::ApiStatus;
using api::Value;

void Context::Cite(std::string_view statements) {
  citation_ = statements;
  if (!root_->citations_.contains(statements)) root_->citations_.emplace(statements);
}

void Context::Fail(std::string message) { throw TestEnd{TestEnd::Kind::kFailed, std::move(message)}; }

void Context::NotApplicable(const reports::Lack& lack) {
  throw TestEnd{TestEnd::Kind::kInapplicable, lack.message, lack.reason, lack.capability};
}

void Context::Inconclusive(std::string why) {
  throw TestEnd{TestEnd::Kind::kInconclusive, std::move(why), reports::Reason::kAccident};
}

void Context::Expect(bool holds, std::string_view what) {
  if (!holds) Fail("expected: " + std::string(what));
}

void Context::ExpectEq(const Value& actual, const Value& expected, std::string_view what) {
  if (actual == expected) return;
  const bool is_remote = cluster_.backend() == fixtures::Backend::kRemote;
  if (is_remote && WithoutAddedKeys(actual, expected, creations_) == expected) return;
  throw TestEnd{.kind = TestEnd::Kind::kFailed,
                .message = std::string(what) + ": " + DescribeDifference(expected, actual),
                .expected = expected,
                .actual = actual};
}

void Context::ExpectError(const ApiResult& result, int code, std::string_view reason, std::string_view words) {
  std::string wanted = std::to_string(code) + (reason.empty() ? "" : " " + std::string(reason));
  if (result.ok()) Fail("expected " + wanted + ", but the call succeeded");
  const ApiStatus& status = result.error();
  if (status.code() == code && (reason.empty() || status.reason() == reason) && Accepts(status.message(), words))
    return;
  Fail("expected " + wanted + (words.empty() ? "" : " with \"" + std::string(words) + "\"") + ", got " +
       status.ToString());
}

ApiStatus Context::MustFail(const ApiResult& result, int code, std::string_view reason, std::string_view words) {
  ExpectError(result, code, reason, words);
  return result.error();
}

void Context::ExpectInvalid(const ApiResult& result, std::string_view field, std::string_view words) {
  ExpectField(MustFail(result, 422, "Invalid"), field, words);
}

void Context::ExpectConflict(const ApiResult& result, std::string_view field, std::string_view words) {
  ExpectField(MustFail(result, 409, "Conflict"), field, words);
}

void Context::ExpectErrorWithOwnText(const ApiResult& result, int code, std::string_view reason,
                                     std::string_view text) {
  const ApiStatus status = MustFail(result, code, reason);
  if (status.message().find(text) == std::string::npos)
    Fail("expected an error with " + Quote(text) + ", got " + status.ToString());
}

void Context::ExpectField(const ApiStatus& status, std::string_view field, std::string_view words) {
  const auto is_named = [&](std::string_view path) {
    return std::ranges::any_of(status.causes(), [&](const api::FieldCause& cause) {
      return IsWithin(cause.field, path) || IsWithin(cause.field, FieldAfterInjection(path));
    });
  };
  if (std::ranges::none_of(Split(field, '|'), is_named))
    Fail("expected a cause with the field " + std::string(field) + ", got " + status.ToString());
  ExpectSays(status.message(), words);
}

bool Context::Says(std::string_view message, std::string_view words) {
  if (wording_ == Wording::kExact || wording_ == Wording::kAny) return Accepts(message, words);
  if (message.find(words) != std::string_view::npos) return true;
  wording_ = Wording::kMissed;
  return false;
}

bool Context::Accepts(std::string_view message, std::string_view words) {
  if (message.find(words) != std::string_view::npos) return true;
  if (message.empty() || wording_ == Wording::kExact) return false;
  std::string line = "a message lacks the words " + Quote(words) + ": " + std::string(Trim(message));
  if (std::ranges::count(news_, line) == 0) news_.push_back(std::move(line));
  return true;
}

void Context::ExpectSays(std::string_view message, std::string_view words) {
  if (!Accepts(message, words)) Fail("expected a message with " + Quote(words) + ", got " + Quote(message));
}

bool Context::HoldsWithOtherWording(FunctionRef<bool()> holds) {
  if (wording_ != Wording::kMissed) return false;
  wording_ = Wording::kAny;
  const size_t known = news_.size();
  if (holds()) return true;
  news_.resize(known);
  return false;
}

}  // namespace kp::conformance
