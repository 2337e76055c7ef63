#include "conformance/trials/trial.h"

#include <algorithm>
#include <utility>

#include "conformance/guest/footprint.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr int kMostReleases = 5;

using api::Value;

std::string Shown(const Value& value) { return value.is_string() && !value.empty() ? value.str() : api::ToJson(value); }

void Replace(std::string& text, std::string_view from, const std::string& to) {
  for (size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
    text.replace(at, from.size(), to);
  }
}

}  // namespace

Trial::Trial(Context& parent, fixtures::Cluster& cluster, uint64_t seed, size_t lane)
    : Context(parent, cluster, seed), lane_(lane), prefix_(UniqueName("t")) {}

Value Trial::Filled(const Value& value) {
  std::string json = api::ToJson(value);
  Replace(json, "$T", prefix_);
  if (json.find("$NS") != std::string::npos) Replace(json, "$NS", ns());
  return *api::ParseJson(json);
}

void Trial::Equal(const Rule& rule, std::string_view what, const Value& actual, const Value& expected,
                  std::string_view contradiction) {
  OneOf(rule, what, actual, {expected}, contradiction);
}

void Trial::OneOf(const Rule& rule, std::string_view what, const Value& actual, const std::vector<Value>& allowed,
                  std::string_view contradiction) {
  Count(rule);
  if (std::ranges::count(allowed, actual) > 0) return;
  std::vector<std::string> names;
  for (const Value& each : allowed) names.push_back(Shown(each));
  throw Met({rule, std::string(what), names.empty() ? "none at all" : Join(names, " or "), Shown(actual),
             std::string(contradiction)});
}

void Trial::InRange(const Rule& rule, std::string_view what, int64_t actual, int64_t least, int64_t most,
                    std::string_view contradiction) {
  Count(rule);
  if (least <= actual && actual <= most) return;
  throw Met({rule, std::string(what),
             actual < least ? "at least " + std::to_string(least) : "at most " + std::to_string(most),
             std::to_string(actual), std::string(contradiction)});
}

void Trial::Becomes(const Rule& rule, std::string_view what, FunctionRef<Value()> read, const Value& expected,
                    const std::function<std::string_view(const Value&)>& contradiction) {
  Value last;
  bool is_reading = false;
  try {
    Eventually(what, [&] {
      is_reading = true;
      last = read();
      is_reading = false;
      return last == expected;
    });
  } catch (const TestEnd& end) {
    if (is_reading || !end.IsTimeout()) throw;
    throw Met({rule, std::string(what), Shown(expected), Shown(last),
               std::string(contradiction ? contradiction(last) : ""), true});
  }
  Count(rule);
}

Violation Trial::Met(Violation violation) {
  if (!violation.contradiction.empty()) contradictions_.push_back(violation);
  return violation;
}

void Trial::Count(const Rule& rule) {
  ++checks_;
  Cite(rule.statements);
}

void Trial::DeleteObjects() {
  const std::vector<Write> all = writes();
  for (auto write = all.rbegin(); write != all.rend(); ++write) {
    if (write->created.name.empty()) continue;
    const auto is_deleted = [&](const Write& later) {
      return later.is_gone && later.target == client::PathOf(write->created);
    };
    if (std::any_of(all.rbegin(), write, is_deleted)) continue;
    ApiResult left = DeleteAt(write->created, {client::Propagation::kBackground, 0});
    // The patch lists the other finalizers, and is rejected if a controller has removed one of them meanwhile.
    for (int attempt = 0; attempt < kMostReleases && left.ok(); ++attempt) {
      const std::optional<Value> patch = ReleasingPatch(*left);
      if (!patch) break;
      const auto answer =
          Raw("PATCH", client::PathOf(write->created), "application/merge-patch+json", "", api::ToJson(*patch));
      if (answer.ok() && answer->status < 300) break;
      left = GetAt(write->created);
    }
  }
}

}  // namespace kp::conformance
