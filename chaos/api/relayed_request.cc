#include "chaos/api/relayed_request.h"

#include <algorithm>
#include <array>

#include "reference/api/codecs/compact.h"
#include "reference/api/codecs/json.h"
#include "reference/api/value.h"

namespace kp::chaos {

using transport::Headers;

void Refuse(transport::HttpResponder& responder, int code, std::string_view reason, std::string_view message) {
  const api::Value status = api::Obj({{"kind", "Status"},
                                      {"apiVersion", "v1"},
                                      {"metadata", api::Obj({})},
                                      {"status", "Failure"},
                                      {"message", message},
                                      {"reason", reason},
                                      {"code", code}});
  Headers headers = {{"content-type", "application/json"}};
  if (code == 429) headers.Add("retry-after", "1");
  responder.Send(code, headers, api::ToJson(status));
}

bool IsWrite(const transport::HttpRequest& request) {
  if (request.method == "GET" || request.method == "HEAD" || request.method == "OPTIONS") return false;
  for (const char* part : {"/leases", "/events", "reviews", "dryRun"}) {
    if (request.target.find(part) != std::string::npos) return false;
  }
  return true;
}

Headers PassedOn(const Headers& headers) {
  static constexpr std::array<std::string_view, 7> kOfConnection = {
      "connection", "host", "transfer-encoding", "keep-alive", "upgrade", "authorization", "content-length"};
  Headers passed;
  for (const auto& [name, value] : headers.fields()) {
    if (name == api::kCompactHeader) continue;  // faults and recordings work on whole objects
    if (std::ranges::find(kOfConnection, name) == kOfConnection.end()) passed.Add(name, value);
  }
  return passed;
}

}  // namespace kp::chaos
