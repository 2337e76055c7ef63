// Faults that are drawn from a seed, one after the other: what, when and for how long, before anything is done. Pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "chaos/faults/resolved_fault.h"
#include "fixtures/injection/faults/fault_port.h"
#include "reference/base/random.h"
#include "reference/base/time.h"

namespace kp::chaos {

using fixtures::FaultKind;

struct PlannedFault {
  fixtures::Fault fault;
  bool one_way = false;  // of a link; else it is broken in both directions
  Duration gap{};        // after the beginning of the fault before
  Duration duration{};   // until it is undone

  std::string_view Name() const;  // "partition", "one-way-partition"
  ResolvedFault Resolved() const;
  std::string ToString() const;  // "partition store-0 | store-1 for 1.2s"
};

// What a schedule draws from.
struct Choice {
  FaultKind kind;
  bool one_way = false;
};

// Returns the faults with the trait kInSchedules that the port can inject into every process.
std::vector<Choice> ChoicesOf(fixtures::FaultPort& port);

struct ScheduleOptions {
  // A Schedule needs at least one. A Nemesis takes ChoicesOf its cluster if there are none.
  std::vector<Choice> choices = {};
  Duration least_gap = 50ms;
  Duration most_gap = 1s;
  Duration least_duration = 100ms;
  Duration most_duration = 3s;
  // How long a killed API server takes to serve again. No fault begins meanwhile.
  Duration slow_restart{};
};

// Endless. The draws depend on the seed and the processes only, never on what happened.
class Schedule {
 public:
  // `processes` in a fixed order, by names as fixtures::FaultPort has them.
  Schedule(std::vector<std::string> processes, Random random, ScheduleOptions options);
  PlannedFault Next();

 private:
  Choice DrawChoice();
  std::string DrawProcess(FaultKind kind);
  std::string DrawPeer(const std::string& process);
  std::string DrawOf(const std::vector<std::string>& processes);

  std::vector<std::string> processes_;
  Random random_;
  ScheduleOptions options_;
  std::vector<Choice> deck_;  // each choice comes once before any comes twice
  Duration restart_{};        // what the last fault adds to the next gap
};

// "store-1" is of the kind "store".
std::string_view ComponentOf(std::string_view process);

}  // namespace kp::chaos
