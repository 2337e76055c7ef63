// The operations of a workload at a rate, with faults beside them, for so long.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "chaos/faults/fault_interval.h"
#include "chaos/faults/fault_spec.h"
#include "chaos/run/source.h"
#include "properties/workloads/workload.h"

namespace kp::chaos {

struct WorkloadOptions {
  Duration time = 20s;
  double rate = 0;  // operations per second of all clients together; 0: as fast as they are answered
  std::vector<FaultSpec> faults;
};

class WorkloadSource final : public Source {
 public:
  WorkloadSource(const workloads::Workload& workload, const WorkloadOptions& options, uint64_t seed);
  Proposal Next(const Moment& moment) override;
  void OnEvent(int64_t thread, const history::Event& event) override;

 private:
  // A fault that comes and goes.
  struct Recurring {
    FaultSpec spec;
    FaultInterval interval;
    Duration at{};  // of its next beginning or end
    api::Value text;
  };
  int64_t DrawClient(std::span<const int64_t> idle, Duration now);
  Proposal NextFault() const;

  const workloads::Workload& workload_;
  const WorkloadOptions options_;
  Random random_;
  std::vector<Recurring> faults_;
  int64_t number_ = 0;
  Duration next_at_{};
  std::optional<Proposal> drawn_;              // and not yet begun
  std::map<int64_t, history::Event> answers_;  // the last one of each thread
  std::map<int64_t, Duration> rests_until_;    // after a call that reached nobody
};

// Operations one after the other, by one thread.
class Series final : public Source {
 public:
  Series(int64_t thread, std::vector<history::Event> events) : thread_(thread), events_(std::move(events)) {}
  Proposal Next(const Moment& moment) override;
  void OnEvent(int64_t thread, const history::Event& event) override;

 private:
  const int64_t thread_;
  const std::vector<history::Event> events_;
  size_t next_ = 0;
};

}  // namespace kp::chaos
