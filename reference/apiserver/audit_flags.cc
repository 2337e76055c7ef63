#include "reference/apiserver/audit_flags.h"

#include <charconv>
#include <utility>

#include "reference/api/codecs/plain_text.h"
#include "reference/apiserver/token_flags.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

namespace {

constexpr uint64_t kMegabyte = 1024 * 1024;

Status Unfit(const std::string& flag, const std::string& why) {
  return {Code::kInvalidArgument, "--audit-" + flag + ": " + why};
}

// A number must be at least `least`.
Status CheckNumber(const std::string& flag, int number, int least) {
  if (number >= least) return {};
  return Unfit(flag, "expected " + std::to_string(least) + " or more, got " + std::to_string(number));
}

Status CheckVersion(const std::string& flag, const std::string& version) {
  if (version == "audit.k8s.io/v1") return {};
  return Unfit(flag, "expected audit.k8s.io/v1, got " + Quote(version));
}

using Mode = AuditWebhookOptions::Mode;

Result<Mode> ReadMode(const std::string& flag, const std::string& mode) {
  if (mode == "batch") return Mode::kBatch;
  if (mode == "blocking") return Mode::kBlocking;
  if (mode == "blocking-strict") return Mode::kStrict;
  return Unfit(flag, "expected batch, blocking or blocking-strict, got " + Quote(mode));
}

Result<AuditTruncation> ReadTruncation(const std::string& sink, const TruncationFlags& flags) {
  if (Status status = CheckNumber(sink + "-truncate-max-event-size", flags.event_bytes, 1); !status.ok()) return status;
  if (flags.batch_bytes < flags.event_bytes) {
    return Unfit(sink + "-truncate-max-batch-size", "must not be less than that of an event");
  }
  return AuditTruncation{flags.enabled, static_cast<size_t>(flags.event_bytes), static_cast<size_t>(flags.batch_bytes)};
}

Status ReadPolicy(const std::string& path, runtime::Disk& disk, AuditOptions& options) {
  const std::string flag = "policy-file";
  const Result<std::string> text = api::PlainText(disk.ReadAll(path), path);
  if (!text.ok()) return Unfit(flag, text.status().message());
  std::vector<std::string> complaints;
  Result<AuditPolicy> policy = AuditPolicy::Parse(*text, complaints);
  if (!policy.ok()) return Unfit(flag, path + ": " + policy.status().message());
  for (const std::string& each : complaints) {
    options.complaints.push_back("--audit-" + flag + ": " + path + ": " + each + " is passed over");
  }
  options.policy = std::move(*policy);
  return {};
}

Status ReadLog(const AuditFlags& flags, AuditOptions& options) {
  if (flags.log_format != "json" && flags.log_format != "legacy") {
    return Unfit("log-format", "expected json or legacy, got " + Quote(flags.log_format));
  }
  const Result<Mode> mode = ReadMode("log-mode", flags.log_mode);
  if (!mode.ok()) return mode.status();
  if (Status status = CheckVersion("log-version", flags.log_version); !status.ok()) return status;
  for (const auto& [flag, number] : {std::pair("log-maxage", flags.log_days),
                                     {"log-maxbackup", flags.log_backups},
                                     {"log-maxsize", flags.log_megabytes}}) {
    if (Status status = CheckNumber(flag, number, 0); !status.ok()) return status;
  }
  const Result<AuditTruncation> truncation = ReadTruncation("log", flags.log_truncation);
  if (!truncation.ok()) return truncation.status();
  options.file = AuditFileOptions{.path = flags.log_path,
                                  .print = {},
                                  .is_legacy = flags.log_format == "legacy",
                                  .is_strict = *mode == Mode::kStrict,
                                  .most_bytes = static_cast<uint64_t>(flags.log_megabytes) * kMegabyte,
                                  .most_backups = static_cast<size_t>(flags.log_backups),
                                  .most_days = flags.log_days,
                                  .compresses = flags.log_compresses,
                                  .truncation = *truncation};
  return {};
}

// Batches a second; 0 for any number.
Result<double> ReadRate(const AuditFlags& flags) {
  if (!flags.webhook_throttles) return 0.0;
  double rate = 0;
  const std::string& text = flags.webhook_rate;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), rate);
  if (error == std::errc() && end == text.data() + text.size() && rate > 0) return rate;
  return Unfit("webhook-batch-throttle-qps", "expected a number above 0, got " + Quote(text));
}

Status ReadWebhook(const AuditFlags& flags, runtime::Disk& disk, AuditOptions& options) {
  const Result<Mode> mode = ReadMode("webhook-mode", flags.webhook_mode);
  if (!mode.ok()) return mode.status();
  if (Status status = CheckVersion("webhook-version", flags.webhook_version); !status.ok()) return status;
  for (const auto& [flag, number] : {std::pair("webhook-batch-buffer-size", flags.webhook_buffer),
                                     {"webhook-batch-max-size", flags.webhook_batch},
                                     {"webhook-batch-throttle-burst", flags.webhook_burst}}) {
    if (Status status = CheckNumber(flag, number, 1); !status.ok()) return status;
  }
  const Result<Duration> wait = ParseDuration(flags.webhook_wait);
  if (!wait.ok()) return Unfit("webhook-batch-max-wait", wait.status().message());
  const Result<Duration> backoff = ParseDuration(flags.webhook_backoff);
  if (!backoff.ok()) return Unfit("webhook-initial-backoff", backoff.status().message());
  const Result<double> rate = ReadRate(flags);
  if (!rate.ok()) return rate.status();
  const Result<AuditTruncation> truncation = ReadTruncation("webhook", flags.webhook_truncation);
  if (!truncation.ok()) return truncation.status();
  const auto server = ReadWebhookConfig("audit-webhook-config-file", flags.webhook_config, disk);
  if (!server.ok()) return server.status();
  options.webhook = AuditWebhookOptions{.server = *server,
                                        .mode = *mode,
                                        .most_waiting = static_cast<size_t>(flags.webhook_buffer),
                                        .most_in_batch = static_cast<size_t>(flags.webhook_batch),
                                        .longest_wait = *wait,
                                        .batches_per_second = *rate,
                                        .burst = flags.webhook_burst,
                                        .first_retry = *backoff,
                                        .truncation = *truncation};
  return {};
}

}  // namespace

Status ReadAuditFlags(const AuditFlags& flags, runtime::Disk& disk, AuditOptions& options) {
  const bool has_log = !flags.log_path.empty();
  const bool has_webhook = !flags.webhook_config.empty();
  Status status;
  if (!flags.policy.empty()) status = ReadPolicy(flags.policy, disk, options);
  if (status.ok() && has_log) status = ReadLog(flags, options);
  if (status.ok() && has_webhook) status = ReadWebhook(flags, disk, options);
  if (!status.ok()) return status;
  if (flags.policy.empty() && (has_log || has_webhook)) {
    options.complaints.emplace_back("nothing is recorded without --audit-policy-file");
  }
  if (!flags.policy.empty() && !has_log && !has_webhook) {
    options.complaints.emplace_back("nothing is recorded without --audit-log-path or --audit-webhook-config-file");
  }
  return {};
}

}  // namespace kp::apiserver
