// `conform --faults` on a user's cluster. The parent process keeps the journal of the run. Tests run one at a time, and
// each worker orders its own faults.
#pragma once

#include <optional>
#include <string>

#include "chaos/experiments/drawn/fault_menu.h"
#include "chaos/experiments/host/undo_guard.h"
#include "chaos/experiments/runner/faults/experiment_journal.h"
#include "chaos/experiments/runner/stop_listener.h"
#include "conformance/engine/backend_host.h"
#include "conformance/guest/guest_run.h"

namespace kp::conformance {

class RemoteFaults {
 public:
  explicit RemoteFaults(chaos::FaultMenu menu) : menu_(std::move(menu)) {}

  const chaos::FaultMenu& menu() const { return menu_; }

  // In the parent, before the first test. It refuses a control plane that is not healthy. From then on, `chaos stop`
  // interrupts this process while `cluster` is pumped, and `chaos clean` runs if the process dies.
  Status Open(fixtures::Cluster& cluster, const ClusterShape& shape);
  // In a worker.
  JobReport Run(const GuestRun& guest, const Job& job, const Entry& entry, fixtures::Cluster& cluster) const;
  // In the parent, when no worker is left: withdraws all orders, and deletes the journal.
  Status Close(fixtures::Cluster& cluster);

 private:
  const chaos::FaultMenu menu_;
  std::optional<chaos::OpenRun> run_;
  std::optional<chaos::UndoGuard> guard_;
  std::optional<chaos::StopListener> listener_;
};

}  // namespace kp::conformance
