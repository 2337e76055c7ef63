// One request of a sequence that goes to two API servers.
//
// It names no server, and what only a server can know stands in it as a reference, which each server's own answers
// resolve: ${version:a} and ${uid:a} of the object "a", ${old-version:a} before its last change, ${list-version} and
// ${continue} of the last list, ${generated} for the last name that the server made up; ${apiVersion}, ${kind} and
// ${namespace} are what is compared, and where.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::requests {

struct Request {
  std::string method = "GET";
  std::string path;  // below the collection: "", "/a", "/a/status"
  std::vector<std::pair<std::string, std::string>> query;
  std::string content_type;
  std::string accept;
  api::Value body;  // null: none; a string is sent as it is, all else as JSON

  std::string Query(std::string_view name) const;
  bool IsWatch() const;
  bool IsDryRun() const { return !Query("dryRun").empty(); }

  bool operator==(const Request&) const = default;
};

using Sequence = std::vector<Request>;

// "PATCH /a?force=true application/apply-patch+yaml": what it is, without its body.
std::string Describe(const Request& request);

// A file of requests: a list with the fields above. The body may be written as an object, or as text.
std::string FormatSequence(const Sequence& sequence);
Result<Sequence> ParseSequence(std::string_view yaml);
api::Value ToValue(const Request& request);
Result<Request> RequestOf(const api::Value& value);

}  // namespace kp::requests
