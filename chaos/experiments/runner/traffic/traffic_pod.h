// The pod that runs the traffic generator, so that requests take the same way as those of real callers.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "chaos/experiments/runner/traffic/traffic_log.h"
#include "chaos/experiments/runner/traffic/traffic_manifests.h"
#include "reports/results.h"

namespace kp::chaos {

inline constexpr Duration kTrafficPodStartTime = 2min;

// The condition on which traffic counts as recovered.
struct TrafficRecovery {
  size_t calm_seconds = 3;
  bool compares_latency = false;  // the median must be close to that of the baseline again
};

class TrafficPod {
 public:
  TrafficPod(fixtures::Cluster& cluster, TrafficRoute route, TrafficPlacement placement,
             std::function<bool()> is_stopped);

  const TrafficSpec& spec() const { return route_.spec; }
  const std::string& unbalanced() const { return route_.unbalanced; }
  const api::Value& manifest() const { return manifest_; }
  client::ObjectRef ref() const;
  const std::string& node() const { return node_; }
  // Whether the cluster has given it a proxy, which completes its handshakes.
  bool is_in_mesh() const { return is_in_mesh_; }

  // Creates the pod, and measures the baseline. kFailedPrecondition if that is too bad to judge any fault by the
  // objectives, or without any, by its failures. The caller deletes the pod.
  Status Start(const std::vector<Objective>& objectives, const ReadVariable& read);
  // Only creates it, and waits for its first results. That suffices for a pod that adds load.
  Status Launch(const ReadVariable& read);
  const Measurement& baseline() const { return baseline_; }
  // The request that the generator has found to work.
  const TrafficRequest& request() const { return request_; }

  // Waits until the results of all requests up to now are known.
  Status AwaitResults();
  // Also waits until requests succeed as they did in the baseline.
  // kDeadlineExceeded if they do not; any other error means that results are missing.
  Status AwaitRecovery(Duration timeout, const TrafficRecovery& recovery = {});
  // Reads the results that are known by now.
  Status ReadLog();
  // Reads the log once without blocking, unless such a read is in progress. Any blocking call abandons it.
  void Refresh();
  // The results of all requests before this time are known.
  Time known_until() const;
  // The latest seconds whose results are known.
  Measurement Latest(size_t seconds) const;
  // When the requests that failed since `from` were sent.
  std::vector<Time> FailureTimes(Time from) const;
  // Covers each second that overlaps the period, and the requests that were in progress when it began.
  Measurement Between(Time from, Time to) const;
  // The period that an objective covers. It ends at `recovered`, because the calm after that would dilute the failures,
  // or later if requests kept failing.
  Measurement UntilRecovery(Time from, Time recovered) const;
  // An entry for each second from `from` on, with times since `origin`.
  std::vector<reports::TimelineEntry> TimelineSince(Time from, Time origin) const;

 private:
  Status Create(const ReadVariable& read);
  Status MeasureBaseline(const std::vector<Objective>& objectives);
  std::span<const TrafficBatch> BatchesBetween(Time from, Time to) const;
  void RequestLog(const client::ObjectDone& done);
  Status TakeLog(const api::Value& response);
  // Reads the log until `done` returns true. kDeadlineExceeded only if the log has kept growing.
  Status Await(Duration timeout, const std::function<bool()>& done);

  fixtures::Cluster& cluster_;
  const TrafficRoute route_;
  const TrafficPlacement placement_;
  const api::Value manifest_;
  const std::function<bool()> is_stopped_;
  std::string node_;
  bool is_in_mesh_ = false;
  TrafficLog log_;
  // The start of the generator on the runner's clock. It is late by at most the time between two reads of the log.
  Time started_ = Time::max();
  TrafficRequest request_;
  Measurement baseline_;
  bool is_refreshing_ = false;
  Alive refresh_;
};

}  // namespace kp::chaos
