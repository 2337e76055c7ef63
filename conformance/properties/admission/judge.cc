#include "conformance/properties/admission/judge.h"

#include <algorithm>

#include "conformance/guest/served_release.h"
#include "reference/base/kubernetes_version.h"

namespace kp::conformance {

using api::Value;

std::optional<Reading> Judge::ReadingOf(const Value& actual,
                                        FunctionRef<std::vector<Value>(const Reading&)> allowed) const {
  for (size_t subset = 0; subset < size_t{1} << contradictions_.size(); ++subset) {
    Reading reading;
    for (size_t i = 0; i < contradictions_.size(); ++i) {
      if ((subset >> i) % 2 == 1) reading.insert(contradictions_[i]);
    }
    if (std::ranges::count(allowed(reading), actual) > 0) return reading;
  }
  return std::nullopt;
}

Value Judge::Await(const Rule& rule, std::string_view what, FunctionRef<Value()> read,
                   FunctionRef<std::vector<Value>(const Reading&)> allowed, Duration within) {
  std::optional<Value> last;
  bool is_reading = false;
  const auto is_explained = [&] {
    is_reading = true;
    const Value now = read();
    is_reading = false;
    const bool is_new = !last || *last != now;
    last = now;
    return is_new && ReadingOf(now, allowed).has_value();
  };
  try {
    t_.Eventually(what, is_explained, within);
  } catch (const TestEnd& end) {
    if (is_reading || !end.IsTimeout()) throw;
  }
  try {
    Expect(rule, what, *last, allowed);
  } catch (Violation& violation) {
    violation.is_timeout = true;
    throw;
  }
  return *last;
}

void Judge::Expect(const Rule& rule, std::string_view what, const Value& actual,
                   FunctionRef<std::vector<Value>(const Reading&)> allowed) {
  const Reading reading = ReadingOf(actual, allowed).value_or(Reading());
  std::vector<Value> documented;
  for (const Value& each : allowed({})) {
    if (std::ranges::count(documented, each) == 0) documented.push_back(each);
  }
  try {
    t_.OneOf(rule, what, actual, documented);
  } catch (const Violation& violation) {
    if (reading.empty()) throw;
    for (const std::string_view name : reading) {
      met_.push_back(t_.Met({rule, violation.what, violation.expected, violation.actual, std::string(name)}));
    }
  }
}

void Judge::Finish() const {
  if (!met_.empty()) throw Violation(met_.front());
}

std::string VerdictOf(const Context::ApiResult& result) {
  if (result.ok()) return "admitted";
  const int code = result.error().code();
  return code == 403 ? "forbidden" : code == 422 ? "invalid" : result.error().ToString();
}

int64_t ReleaseOf(Context& t) { return ServedRelease(t.cluster().ServerIdentity()).value_or(kNewestRelease); }

}  // namespace kp::conformance
