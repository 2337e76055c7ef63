// One request on its way through the server, and the ways to answer it.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/auth/user.h"
#include "reference/apiserver/rest/encoded_items.h"
#include "reference/apiserver/rest/media.h"
#include "reference/apiserver/rest/request_info.h"
#include "reference/apiserver/storage/lister.h"
#include "reference/base/time.h"
#include "reference/transport/http.h"

namespace kp::apiserver {

class AuditRecord;
class Reviews;
class WriteConversions;

// What clients of a kind that is on its way out are told with each answer; "" for the others.
std::string_view DeprecationOf(const api::Kind& kind);
// The value of a `Warning` header: RFC 7234 5.5 as Kubernetes uses it, with code 299, no agent, and the text quoted.
std::string WarningHeader(std::string_view text);

class Call {
 public:
  Call(transport::HttpRequest http_request, std::shared_ptr<transport::HttpResponder> http_responder)
      : request(std::move(http_request)), responder(std::move(http_responder)), info(ParseRequestInfo(request)) {}

  transport::HttpRequest request;
  std::shared_ptr<transport::HttpResponder> responder;
  RequestInfo info;
  User user;                        // after impersonation
  User real_user;                   // as authenticated
  const api::Kind* kind = nullptr;  // of the resource, not of the subresource
  MediaForm form;
  std::string custom_deprecation;  // the warning of a CRD's deprecated version
  std::vector<std::string> warnings;
  std::optional<bool> dry_run_by_options;         // those of a deletion count instead of the query
  std::map<std::string, api::Value> fetched;      // see HookContext
  std::shared_ptr<Reviews> reviews;               // what webhooks say of the write; null where none has a say
  std::shared_ptr<WriteConversions> conversions;  // null but for changes of custom objects with several versions
  std::string audit_id;                           // by which the request is known elsewhere; the answer tells it
  std::shared_ptr<AuditRecord> audit;             // null: the request is not recorded
  std::string flow_schema;     // the uid of the one that sorted the request, which the answer tells too
  std::string priority_level;  // likewise
  // Told the status once the request is answered.
  std::function<void(int)> on_answered;

  // `kind` is that of the object.
  void AnswerObject(int code, const api::Kind& object_kind, const api::Value& object, WallTime now);
  void AnswerList(const ListPage& page, WallTime now, EncodedItems* encoded = nullptr);
  // Any document as JSON (or YAML).
  void AnswerValue(int code, const api::Value& value);
  void Answer(const api::ApiStatus& status);
  void AnswerText(int code, std::string_view content_type, std::string body);
  void AnswerBytes(int code, transport::Headers headers, std::string body);
  void AnswerParts(int code, transport::Headers headers, std::vector<wire::SharedBytes> body);

  // An answer that is sent elsewhere has begun.
  void Begin(int code);

  bool dry_run() const;
  // Adds what each answer tells of the request itself.
  transport::Headers OwnHeaders(transport::Headers headers = {}) const;
  std::string Where() const { return request.method + " " + request.target; }

 private:
  transport::Headers StandardHeaders(std::string_view content_type) const;
};

using SharedCall = std::shared_ptr<Call>;

}  // namespace kp::apiserver
