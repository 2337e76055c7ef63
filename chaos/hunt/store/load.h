// Load for a store of real processes. It uses the clients of properties/workloads and the driver of chaos/run, so its
// result is a history in the terms of properties/checkers/store/words.h.
#pragma once

#include <functional>
#include <vector>

#include "properties/checkers/store/watch_checker.h"
#include "properties/workloads/workload.h"

namespace kp::chaos {

// Client N talks only to member N modulo their number, and has one operation in flight at a time. After an
// operation with an unknown outcome, its process in the history increases by the number of clients.
struct StoreLoad {
  int clients = 1;
  Duration timeout = 3s;  // of a request
  uint64_t seed = 1;
  std::function<history::Event(const workloads::Turn&)> next;
  // Receives the completion of each operation, and returns how long its client waits before the next one.
  std::function<Duration(int64_t client, const history::Event& completion)> on_completion;
};

// Runs the load while the caller's timers inject faults. Once `is_healed` returns true, the load continues until each
// client has completed an operation successfully, but for at most ten seconds. Ctrl-C ends it at once.
std::vector<history::Event> RunLoad(fixtures::Cluster& cluster, const StoreLoad& load,
                                    const std::function<bool()>& is_healed);

// Returns the events in one of the responses of a recorded watch.
std::vector<checkers::store::WatchEvent> EventsOfResponse(const api::Value& response);

}  // namespace kp::chaos
