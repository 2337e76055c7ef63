// Kubernetes' Status: the answer to a request that failed, and to some that did not.
//
// Texts and codes follow k8s.io/apimachinery/pkg/api/errors and the generic apiserver: clients show
// them verbatim and tools match on them.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/field_cause.h"
#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::api {

class [[nodiscard]] ApiStatus {
 public:
  // Success.
  ApiStatus() = default;
  ApiStatus(int code, std::string reason, std::string message);

  // The factories take the group and the plural resource ("apps", "deployments") unless they say otherwise.
  static ApiStatus NotFound(std::string_view group, std::string_view resource, std::string_view name);
  // 404 for a path that names nothing.
  static ApiStatus PathNotFound();
  static ApiStatus AlreadyExists(std::string_view group, std::string_view resource, std::string_view name);
  // metadata.generateName met only taken names.
  static ApiStatus GenerateNameConflict(std::string_view group, std::string_view resource, std::string_view name);
  static ApiStatus Conflict(std::string_view group, std::string_view resource, std::string_view name,
                            std::string_view why = kModified);
  // Server-side apply: one cause per field that another manager owns.
  static ApiStatus ApplyConflict(FieldCauses causes, std::string message);
  // `kind` is the Kind. The message repeats the causes.
  static ApiStatus Invalid(std::string_view group, std::string_view kind, std::string_view name, FieldCauses causes);
  static ApiStatus BadRequest(std::string message);
  // Without a name the whole resource is meant.
  static ApiStatus Forbidden(std::string_view group, std::string_view resource, std::string_view name,
                             std::string_view why);
  static ApiStatus Unauthorized(std::string message = "Unauthorized");
  // 410: a resourceVersion or continue token of the past.
  static ApiStatus Expired(std::string message);
  static ApiStatus TooOldResourceVersion(int64_t asked, int64_t oldest);
  static ApiStatus Gone(std::string message);
  static ApiStatus Timeout(std::string_view what, int64_t retry_after_seconds = 0);
  static ApiStatus TooLargeResourceVersion(int64_t asked, int64_t current);
  // 500 with a hint to try again; `operation` is a verb.
  static ApiStatus ServerTimeout(std::string_view group, std::string_view resource, std::string_view operation,
                                 int64_t retry_after_seconds);
  static ApiStatus UnsupportedMediaType(const std::vector<std::string>& accepted);
  static ApiStatus NotAcceptable(const std::vector<std::string>& accepted);
  static ApiStatus MethodNotAllowed(std::string_view group, std::string_view resource, std::string_view action);
  // 405 for a method that no path like this one has.
  static ApiStatus MethodNotAllowed();
  static ApiStatus RequestEntityTooLarge(std::string_view what);
  static ApiStatus InternalError(std::string_view what);
  static ApiStatus TooManyRequests(std::string message, int64_t retry_after_seconds);
  static ApiStatus ServiceUnavailable(std::string message);
  // What a client makes of an answer that is no Status: the code and the first part of the body.
  static ApiStatus FromHttp(int code, std::string_view body);
  // A Status object. An object without a code gets one by its `status`.
  static ApiStatus FromValue(const Value& value);

  // Success with details, as DELETE answers. A code of 0 is left out of the object.
  static ApiStatus Success(int code = 0);

  static constexpr std::string_view kModified =
      "the object has been modified; please apply your changes to the latest version and try again";

  bool ok() const { return code_ < 400; }
  int code() const { return code_; }
  const std::string& reason() const { return parts().reason; }
  const std::string& message() const { return parts().message; }
  const std::string& name() const { return parts().name; }
  const std::string& group() const { return parts().group; }
  const std::string& kind() const { return parts().kind; }  // of details: mostly the resource
  const std::string& uid() const { return parts().uid; }
  const FieldCauses& causes() const { return parts().causes; }
  int64_t retry_after_seconds() const { return parts().retry_after_seconds; }
  const std::string& continue_token() const { return parts().continue_token; }
  bool HasCause(std::string_view reason) const;

  // Both 404s, of an object and of a path, are NotFound; likewise the rest.
  bool IsNotFound() const { return code_ == 404; }
  bool IsAlreadyExists() const { return parts().reason == "AlreadyExists"; }
  bool IsConflict() const { return parts().reason == "Conflict"; }
  bool IsExpired() const { return code_ == 410; }
  bool IsInvalid() const { return parts().reason == "Invalid"; }
  bool IsForbidden() const { return code_ == 403; }
  bool IsTooManyRequests() const { return code_ == 429; }
  // The request may have been carried out, or not; or the server asks to come again.
  bool IsTimeout() const { return parts().reason == "Timeout" || parts().reason == "ServerTimeout"; }

  // Changes for the builder's chain: `ApiStatus::Forbidden(...).WithCause({...})`.
  ApiStatus WithDetails(std::string_view group, std::string_view kind, std::string_view name,
                        std::string_view uid = {}) &&;
  ApiStatus WithCause(FieldCause cause) &&;
  ApiStatus WithRetryAfter(int64_t seconds) &&;
  // metadata.continue of an expired list: where an inconsistent continuation may start.
  ApiStatus WithContinue(std::string token) &&;

  // {"kind":"Status","apiVersion":"v1",...}
  Value ToValue() const;
  // "NotFound (404): pods \"x\" not found"; "OK".
  std::string ToString() const;

  bool operator==(const ApiStatus& other) const;

 private:
  struct Parts {
    std::string reason;
    std::string message;
    std::string group;
    std::string kind;
    std::string name;
    std::string uid;
    FieldCauses causes;
    int64_t retry_after_seconds = 0;
    std::string continue_token;

    bool operator==(const Parts&) const = default;
  };

  const Parts& parts() const;
  // Unshares them for a change.
  Parts& OwnParts();

  int code_ = 0;
  // Null for a plain success, of which each request makes and moves dozens.
  std::shared_ptr<Parts> parts_;
};

template <typename T>
using ApiResult = Result<T, ApiStatus>;

// "deployments.apps", "pods": a resource or kind with its group, as messages name it.
std::string Qualified(std::string_view group, std::string_view name);

}  // namespace kp::api
