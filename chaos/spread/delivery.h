// The result of a shard, as the text that its pod appends to its log. The log is the only channel that every cluster
// has, and that needs neither a volume nor credentials in the pod.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "chaos/spread/seed_range.h"
#include "reference/base/status.h"

namespace kp::spread {

// By default, a kubelet rotates a log at 10 MiB, and serves only the latest file.
inline constexpr size_t kLongestDelivery = 8U << 20U;

struct Delivery {
  SeedRange seeds;
  std::string failure;                       // why the command has no verdict; "" if it ran to its end
  std::map<std::string, std::string> files;  // by their paths below the directory of --out
  bool operator==(const Delivery&) const = default;
};

// The failure of a command that has exited with this code.
std::string FailureOfExitCode(int code);

// Returns lines of ASCII with a checksum. Files that do not fit into kLongestDelivery are replaced by a failure.
std::string EncodeDelivery(const Delivery& delivery);
// Returns kDataLoss unless the log has an intact delivery of exactly these seeds.
Result<Delivery> DecodeDelivery(std::string_view log, SeedRange expected);
// The part of a log that the command has printed.
std::string_view OutputIn(std::string_view log);

}  // namespace kp::spread
