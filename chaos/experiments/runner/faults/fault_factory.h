// What carries a fault of an experiment out. Each way to break things has a class of its own, and MakeBreak chooses it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/api/broken_api.h"
#include "chaos/experiments/runner/plan/experiment.h"
#include "fixtures/backends/cluster/cluster.h"
#include "reference/base/completion.h"
#include "reference/base/random.h"
#include "reports/finding.h"

namespace kp::chaos {

// Where an experiment takes place.
struct ExperimentGround {
  fixtures::Cluster& cluster;
  BlastRadius& radius;
  std::string run;           // its number in the journal, see experiment_journal.h; "": there is none
  BrokenApi* api = nullptr;  // where clients go through doors
  // Whether the experiment itself may send requests to pods, which an agent cannot always distinguish from probes.
  bool reaches_pods = false;
  // The time for which a rollout may be blocked. It is not set if other faults may block it on purpose.
  std::optional<Duration> may_be_blocked_for = std::nullopt;
};

class BreakAtWork {
 public:
  virtual ~BreakAtWork() = default;
  // Draws its targets and breaks them; `done` is given what was done: "kill store-1". An error: nothing is broken.
  virtual void Begin(Duration lasts, Completion<Result<std::string>> done) = 0;
  // Undoes it, however often it takes.
  virtual void End(std::function<void()> done) = 0;
  // The names of the pods or nodes, if agents carry the fault out.
  virtual std::vector<std::string> victims() const { return {}; }
  // After its end: whether anybody noticed. Nothing where nobody counts that.
  virtual std::optional<bool> had_effect() const = 0;
  // After its end: whether a network fault of pods has hit nothing but the kubelet's probes. It has then had an effect
  // only if a pod's readiness has changed or a container has restarted.
  virtual bool hit_only_probes() const { return false; }
  // What was measured, for people; "": nothing.
  virtual std::string effect() const { return ""; }
  // Why it did not go as planned after it had begun; "": it did.
  virtual std::string problem() const { return ""; }
  // A defect of the target that the fault itself has run into, such as a rollout that cannot proceed.
  virtual std::optional<reports::Finding> failure() const { return std::nullopt; }
  // A predicate that says what it covered less than its description claims, such as "spared web-2"; "": nothing.
  virtual std::string limit() const { return ""; }
  // The number of targets that it hits one after another.
  virtual size_t steps() const { return 1; }

  struct Interval {
    Time from;
    std::optional<Time> to;
  };
  // The times at which an agent began and ended the fault, on the runner's clock. Its report can arrive much later.
  virtual std::optional<Interval> measured() const { return std::nullopt; }
  // Whether a fault without a duration is still at work, as a rollout is.
  virtual bool in_progress() const { return false; }
};

std::unique_ptr<BreakAtWork> MakeBreak(const ExperimentGround& ground, const PlannedBreak& plan, const Random& random);

}  // namespace kp::chaos
