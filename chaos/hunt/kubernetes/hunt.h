// The engine of `kubeproof hunt kubernetes`. It searches a control plane for bugs, first with the models of the
// catalogue, and then with generated objects, changes and faults.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chaos/hunt/kubernetes/arena.h"
#include "chaos/hunt/kubernetes/checkpoint.h"
#include "chaos/hunt/kubernetes/finding.h"
#include "chaos/hunt/search/campaign.h"
#include "reports/results.h"

namespace kp::hunt {

// Some models of the catalogue, which run with one seed on the control plane under test.
struct ModelBatch {
  std::vector<std::string> ids;
  uint64_t seed = 1;
  bool has_random_faults = false;  // those of `conform --faults`
  std::string experiment = {};     // the path of an experiment that runs beside each test, or ""
};

struct ModelResults {
  reports::RunRecord run;
  std::set<std::string> faulted = {};  // the IDs of the tests in which a random fault had an effect
};

struct HuntOptions {
  ArenaOptions arena;
  // Trials without a fault also run on this cluster, and a different outcome is a finding.
  std::optional<ArenaOptions> peer = {};
  // The names of the scenarios to use. An empty list selects all, and no list selects none.
  std::optional<std::vector<std::string>> scenarios = std::vector<std::string>();
  std::vector<std::string> models = {};  // their IDs
  // Runs a batch, and writes its reports to the directory. The catalogue is in a higher layer than this engine.
  std::function<Result<ModelResults>(const ModelBatch&, const std::string& directory)> run_models = {};
  int model_jobs = 1;  // the number of models that `run_models` runs at a time
  // The time budget of the campaign, of which the models get a share. It has no effect if `rounds` is positive.
  Duration duration = 10min;
  int rounds = 0;
  // Each round has a new cluster and depends only on its own seed, which is counted from that of the arena.
  bool independent_rounds = false;
  bool with_faults = true;
  bool skips_known = false;  // symptoms with the signature of a known finding are ignored
};

struct HuntObserver {
  // These receive single lines without a newline. Unlike a result, a line of progress may be left out.
  std::function<void(const std::string&)> on_result;
  std::function<void(const std::string&)> on_progress;
  std::function<void(const std::string& id)> on_finding;
  // Returns the command with which the user can replay the finding in this directory.
  std::function<std::string(const std::string& directory)> replay_command;
  // Returns whether the campaign has a finding that the user does not tolerate.
  std::function<bool()> has_failed;
};

// Continues the hunt from `state`, which is empty for a new hunt, and keeps it up to date. It is saved as
// checkpoint.json in the campaign's directory after each round and each finding. Findings and evidence are added to
// `campaign`, even if the result is an error. Returns kAborted after Ctrl-C, and kUnavailable if no cluster works.
Status Hunt(const HuntOptions& options, const HuntObserver& observer, Checkpoint& state, search::Campaign& campaign);

}  // namespace kp::hunt
