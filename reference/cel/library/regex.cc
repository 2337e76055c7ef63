// Regular expressions, with the syntax of RE2. Source: kubernetes/apiserver pkg/cel/library/regex.go.
#include <re2/re2.h>

#include <list>
#include <memory>

#include "reference/cel/functions.h"

namespace kp::cel {
namespace {

// Those of rules come again and again.
const re2::RE2& Compiled(std::string_view pattern) {
  constexpr size_t kMost = 64;
  static auto& recent = *new std::list<std::unique_ptr<const re2::RE2>>();
  for (auto known = recent.begin(); known != recent.end(); ++known) {
    if ((*known)->pattern() != pattern) continue;
    recent.splice(recent.begin(), recent, known);
    return *recent.front();
  }
  recent.push_front(
      std::make_unique<const re2::RE2>(re2::StringPiece(pattern.data(), pattern.size()), re2::RE2::Quiet));
  if (recent.size() > kMost) recent.pop_back();
  return *recent.front();
}

Value Illegal(const re2::RE2& expression) { return Value::Error("error parsing regexp: " + expression.error()); }

Value Matches(Arguments a) {
  const re2::RE2& expression = Compiled(a[1].text());
  if (!expression.ok()) return Illegal(expression);
  return Value::Bool(re2::RE2::PartialMatch(re2::StringPiece(a[0].text().data(), a[0].text().size()), expression));
}

// The matches, from left to right, at most `most` of them unless it is negative.
Value FindAll(const Value& text, const Value& pattern, int64_t most) {
  const re2::RE2& expression = Compiled(pattern.text());
  if (!expression.ok()) return Illegal(expression);
  const re2::StringPiece whole(text.text().data(), text.text().size());
  std::vector<Value> found;
  size_t at = 0;
  re2::StringPiece match;
  while (at <= whole.size() && (most < 0 || static_cast<int64_t>(found.size()) < most) &&
         expression.Match(whole, at, whole.size(), re2::RE2::UNANCHORED, &match, 1)) {
    const auto start = static_cast<size_t>(match.data() - whole.data());
    // An empty match right behind another one is none.
    if (!match.empty() || start != at || found.empty() || at == 0) {
      found.push_back(Value::String(std::string_view(match.data(), match.size())));
    }
    at = start + match.size() + (match.empty() ? 1 : 0);
  }
  return Value::List(std::move(found));
}

Value FindFirst(Arguments a) {
  const Value found = FindAll(a[0], a[1], 1);
  if (found.is_error()) return found;
  return found.size() == 0 ? Value::String("") : found.At(0);
}

}  // namespace

Library RegexFunctions() {
  return {
      {".matches(string, string) bool", Matches},
      {"matches(string, string) bool", Matches},
      {".find(string, string) string", FindFirst},
      {".findAll(string, string) list(string)", [](Arguments a) { return FindAll(a[0], a[1], -1); }},
      {".findAll(string, string, int) list(string)", [](Arguments a) { return FindAll(a[0], a[1], a[2].AsInt()); }}};
}

}  // namespace kp::cel
