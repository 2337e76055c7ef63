// Where audit events go.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "reference/api/value.h"
#include "reference/apiserver/audit/options.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

class AuditSink {
 public:
  virtual ~AuditSink() = default;
  // False: it is lost, and the request must not go on.
  virtual bool Take(const api::Value& event) = 0;
  // Where requests wait for their events: `then` runs once the last one that was taken is delivered or lost, with false
  // if its request must not go on.
  virtual void AfterLast(const std::function<void(bool)>& then) { then(true); }
};

Result<std::unique_ptr<AuditSink>> MakeAuditLog(runtime::Env& env, const AuditFileOptions& options);
Result<std::unique_ptr<AuditSink>> MakeAuditWebhook(runtime::Env& env, const AuditWebhookOptions& options);

// The event as JSON; "" when it is too large even without the objects that it has. `event` is then what was written.
// Source: k8s.io/apiserver v0.37.3 plugin/pkg/audit/truncate/truncate.go.
std::string PrintedEvent(const AuditTruncation& truncation, api::Value& event);
// One line for people. Source: EventString, k8s.io/apiserver v0.37.3 pkg/audit/format.go.
std::string LegacyLine(const api::Value& event);

}  // namespace kp::apiserver
