// The scripted answers of simulated pods to an operator's commands, requests for logs, and HTTP requests.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"

namespace kp::chaos::operators {

struct PodAnswer {
  enum class Kind : unsigned char { kExec, kLogs, kHttp };
  Kind kind = Kind::kExec;
  // For a part of the command line, of "POD/CONTAINER", or of "GET :8080/path?query". It may have wildcards.
  std::string pattern;
  std::string text;
  int code = 0;  // the exit code or the HTTP status
  // For a part of the headers and the body of an HTTP request.
  std::string containing;
};

class PodAnswers {
 public:
  // The error names the entry and what is wrong with it.
  static Result<PodAnswers> Parse(std::string_view yaml);

  // The first that matches. `content` has a line "name: value" for each header of an HTTP request, and then its body.
  std::optional<PodAnswer> Find(PodAnswer::Kind kind, const std::string& question, std::string_view content = "") const;

 private:
  std::vector<PodAnswer> answers_;
};

}  // namespace kp::chaos::operators
