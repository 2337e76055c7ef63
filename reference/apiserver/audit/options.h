// Where the audit log goes, and how it is kept small.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/apiserver/audit/policy.h"
#include "reference/base/time.h"
#include "reference/client/kube.h"

namespace kp::apiserver {

// Events beyond the size lose the objects that they have, or are left out.
struct AuditTruncation {
  bool enabled = false;
  size_t most_of_event = 100 * 1024;
  size_t most_of_batch = 10 * 1024 * 1024;
};

struct AuditFileOptions {
  std::string path;  // "-": print
  std::function<void(std::string_view line)> print;
  bool is_legacy = false;     // a line of text for each event, not one of JSON
  bool is_strict = false;     // a request that cannot be recorded is refused
  uint64_t most_bytes = 0;    // before the file is put aside; 0: never
  size_t most_backups = 100;  // of files that were put aside; 0: all
  int most_days = 366;        // that they are kept; 0: for ever
  bool compresses = false;
  AuditTruncation truncation;
};

struct AuditWebhookOptions {
  // kBlocking: each event is sent alone, and its request waits for that. kStrict: likewise, and a request whose first
  // event is lost is refused.
  enum class Mode : unsigned char { kBatch, kBlocking, kStrict };
  client::KubeClientOptions server;
  Mode mode = Mode::kBatch;
  size_t most_waiting = 10000;  // events; further ones are lost
  size_t most_in_batch = 400;
  Duration longest_wait = 30s;
  double batches_per_second = 10;  // 0: no limit
  int burst = 15;                  // batches that may be sent at once after a pause
  Duration first_retry = 10s;
  AuditTruncation truncation;
};

struct AuditOptions {
  std::optional<AuditPolicy> policy;  // without one nothing is recorded
  std::optional<AuditFileOptions> file;
  std::optional<AuditWebhookOptions> webhook;
  std::vector<std::string> complaints;  // about flags and files that are good enough
};

}  // namespace kp::apiserver
