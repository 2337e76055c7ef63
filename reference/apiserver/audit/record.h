// What is recorded of one request. It grows until the answer has ended, and is published at several stages.
// Source: k8s.io/apiserver v0.37.3 pkg/audit/context.go and pkg/audit/request.go.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/audit/policy.h"
#include "reference/apiserver/auth/user.h"

namespace kp::apiserver {

class AuditRecord {
 public:
  // kLasting: the answer may take long, and its begin is an event of its own. kRefused: nobody knows who asks, and the
  // begin of the answer is the only event.
  enum class Course : unsigned char { kUsual, kLasting, kRefused };
  // An event without the time of its stage. False when it is lost and the request must not go on.
  using Publish = std::function<bool(const api::Value& event, AuditStage stage)>;
  // See AuditSink::AfterLast.
  using Await = std::function<void(const std::function<void(bool)>& then)>;

  // `event` has what is known of the request before it is looked at.
  AuditRecord(AuditExtent extent, Course course, const api::Value& event, Publish publish, Await await);
  // An answer that went on elsewhere ends with the last one who holds this.
  ~AuditRecord() { End(); }
  AuditRecord(const AuditRecord&) = delete;
  AuditRecord& operator=(const AuditRecord&) = delete;

  // The first value of a key stays.
  void Annotate(std::string_view key, std::string_view value, AuditLevel least = AuditLevel::kMetadata);
  // The same for a key that others made, such as "policy.example.com/reason". One that is none is passed over.
  void AnnotateForeign(const std::string& key, std::string_view value);
  // What authorization says; the last word counts.
  void SetDecision(bool is_allowed, std::string_view reason);
  // `mode` is that of constrained impersonation; "": any request was allowed.
  void SetImpersonated(const User& user, std::string_view mode);
  // The object that the request brings, as it was read.
  void SetRequest(const api::Kind& kind, const api::Value& object);
  void SetPatch(const api::Value& patch);
  // A Status that is the answer.
  void SetStatus(const api::Value& status);
  bool has_response() const { return extent_.level == AuditLevel::kRequestResponse; }
  void SetResponse(const api::Value& document);

  // `then` is told whether the request may go on.
  void Receive(const std::function<void(bool)>& then);
  // The client is told this code.
  void Begin(int code);
  void End();
  // The answer breaks off after it has begun.
  void Abort();
  // Right after End: `then` runs once the request need not wait for its last event any longer.
  void Afterwards(const std::function<void()>& then);

 private:
  bool Tell(AuditStage stage);
  api::Value Shown(const api::Value& document) const;

  const AuditExtent extent_;
  const Course course_;
  api::Value event_;
  const Publish publish_;
  const Await await_;
  bool published_ = false;  // the stage that was the last to be reached
  bool ended_ = false;
};

}  // namespace kp::apiserver
