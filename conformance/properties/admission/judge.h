// Expectations for the decisions of the API server, which reads roles, namespaces and policies from caches.
#pragma once

#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/trials/trial.h"

namespace kp::conformance {

// The known contradictions that a computation takes for granted. The empty reading is that of the documentation.
using Reading = std::set<std::string_view>;

// A trial with many queries goes on after one that meets a known contradiction, and ends with it in Finish.
class Judge {
 public:
  explicit Judge(Trial& t, std::vector<std::string_view> contradictions = {})
      : t_(t), contradictions_(std::move(contradictions)) {}

  // Waits until `read` returns a result that some reading allows, and returns it.
  api::Value Await(const Rule& rule, std::string_view what, FunctionRef<api::Value()> read,
                   FunctionRef<std::vector<api::Value>(const Reading&)> allowed, Duration within = 30s);
  // The same for a result that no cache delays.
  void Expect(const Rule& rule, std::string_view what, const api::Value& actual,
              FunctionRef<std::vector<api::Value>(const Reading&)> allowed);
  void Finish() const;

 private:
  // It has no contradiction that the result does not need.
  std::optional<Reading> ReadingOf(const api::Value& actual,
                                   FunctionRef<std::vector<api::Value>(const Reading&)> allowed) const;

  Trial& t_;
  std::vector<std::string_view> contradictions_;
  std::vector<Violation> met_;
};

// "admitted", "forbidden" for the status 403, "invalid" for 422, or else the error.
std::string VerdictOf(const Context::ApiResult& result);

// The 35 of Kubernetes 1.35.
int64_t ReleaseOf(Context& t);

}  // namespace kp::conformance
