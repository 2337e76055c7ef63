// Many independent cases of validation, which are judged with few requests.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "conformance/properties/api/postponed.h"

namespace kp::conformance {

// "accepted", "invalid", or the text of any other error.
std::string VerdictOn(const Context::ApiResult& result);

// The valid cases share one request, and so do the invalid ones. A case is sent alone if the answer leaves its verdict
// open, so a server need not report all errors at once.
struct Batch {
  struct Case {
    std::string name;  // is a step in the paths of its errors
    api::Value value;
    bool is_valid = false;
    std::string contradiction = "";  // by which Kubernetes has the opposite verdict
  };
  struct Answers {
    api::Value sent;      // the valid cases by their names
    api::Value accepted;  // the answer to them
    std::map<std::string, api::FieldCause> causes;
  };

  // Only the first case with each name counts.
  void Add(Case added) { cases.emplace(std::string(added.name), std::move(added)); }
  Answers Judge(Trial& t, Postponed& postponed) const;

  Rule rule;
  std::function<Context::ApiResult(const api::Value& values_by_name)> send;
  std::function<std::string(const Case&)> describe;
  std::map<std::string, Case> cases = {};
};

// The path with dots between its steps: "spec.a[b]" becomes "spec.a.b".
std::string DottedPath(std::string_view path);

}  // namespace kp::conformance
