// --audit-*, by which kube-apiserver is told what to record.
#pragma once

#include "bindings/cli/invocation/flags.h"
#include "reference/apiserver/audit_flags.h"

namespace kp::cli {

void AddAuditFlags(Flags& flags, apiserver::AuditFlags& audit);

}  // namespace kp::cli
