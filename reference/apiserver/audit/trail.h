// The audit log: which requests are recorded, and where their events go.
// Source: k8s.io/apiserver v0.37.3 pkg/endpoints/filters/audit.go and authn_audit.go.
#pragma once

#include <memory>
#include <vector>

#include "reference/apiserver/audit/options.h"
#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/audit/sink.h"
#include "reference/apiserver/rest/call.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

class AuditTrail : public std::enable_shared_from_this<AuditTrail> {
 public:
  // Null when nothing is recorded. kInvalidArgument names the flag.
  static Result<std::shared_ptr<AuditTrail>> Open(runtime::Env& env, const AuditOptions& options);

  // Gives `call` a record where the policy wants one. `then` runs unless that cannot be written: the call is refused
  // then.
  void Begin(const SharedCall& call, const runtime::Task& then);
  // The same for a request that is refused before it is known who sends it.
  void Refuse(Call& call);

 private:
  AuditTrail(runtime::Env& env, AuditPolicy policy) : env_(env), policy_(std::move(policy)) {}
  bool Publish(const api::Value& event, AuditStage stage);
  void Record(Call& call, const User* user, AuditRecord::Course course);

  runtime::Env& env_;
  const AuditPolicy policy_;
  std::vector<std::unique_ptr<AuditSink>> sinks_;
};

}  // namespace kp::apiserver
