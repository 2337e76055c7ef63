// The output of the traffic generator, which is a line of JSON for each second, and the measurements that it gives.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "chaos/experiments/runner/traffic/generator_settings.h"

namespace kp::chaos {

// A histogram whose buckets are 2 % wide.
class Latencies {
 public:
  static Latencies FromValue(const api::Value& value);
  api::Value ToValue() const;

  void Add(Duration latency);
  void Add(const Latencies& other);
  // Returns 0 if it is empty.
  Duration Percentile(int percent) const;
  int64_t CountAbove(Duration limit) const;

 private:
  std::map<int64_t, int64_t> counts_;
};

// The results of the requests that were sent within one second.
struct TrafficBatch {
  Duration from{};  // since the generator started
  Duration to{};
  // A character for each request, or at high rates for several: '.' if all succeeded, 'x' if all failed, or else 'p'.
  std::string results;
  std::string error;      // of the first failure
  Duration slowest{};     // of the successes
  Duration pause{};       // the longest time between two requests
  int64_t redirects = 0;  // among the successes
  int64_t requests = 0;
  int64_t failed = 0;
  int64_t cut = 0;          // failures in which the server closed the connection while it was processing the request
  int64_t rejected = 0;     // failures with a response; of a query, those with the value 0
  Latencies latencies;      // of the successes
  bool is_too_old = false;  // the generator's release lacks figures that a verdict needs
  bool timed_out = false;   // the first failure did
  int64_t bytes = 0;        // in the bodies of the successes
  double load = 0;          // of the node; see NodeLoad

  std::string ToLine() const;
};

struct TrafficLog {
  std::vector<TrafficBatch> batches;
  std::optional<TrafficRequest> request;  // that the generator has chosen
  std::string refusal;                    // why none of the requests works

  static std::string LineOf(const TrafficRequest& chosen);
  static std::string LineOfRefusal(const std::string& why);
  // Ignores all other lines.
  static TrafficLog Parse(std::string_view text);
};

struct Measurement {
  int64_t requests = 0;
  int64_t failed = 0;
  Duration outage{};       // the sum of the periods in which failures were at most a second apart
  Duration full_outage{};  // the longest period in which every request failed
  Duration slowest{};
  Duration pause{};
  std::string error;
  int64_t redirects = 0;
  int64_t cut = 0;
  int64_t rejected = 0;
  Latencies latencies;
  bool left_its_node = false;  // the traffic has bypassed the Service's internalTrafficPolicy: Local
  bool timed_out = false;      // the first failure did
  int64_t bytes = 0;
  double load = 0;  // the highest one

  // The average size of the bodies of successes.
  int64_t BodySize() const { return requests > failed ? bytes / (requests - failed) : 0; }
  // The figures that audit.json has.
  api::Value ToValue() const;
};

Measurement Measure(std::span<const TrafficBatch> batches);

}  // namespace kp::chaos
