// Plays trials side by side on one control plane, and replaces the cluster when it has crashed or is worn out.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "chaos/kubernetes/arena.h"

namespace kp::hunt {

struct Outcome {
  Symptoms symptoms;
  Observation seen;
};

struct RoundResult {
  std::vector<Outcome> outcomes;  // one for each trial
  bool crashed = false;           // then every outcome has only that symptom, whichever trial has caused it
  bool fault_had_effect = false;
};

struct RoundOptions {
  Duration patience;  // for unfinished work
  // The round does not wait for symptoms of which this is false, and does not report unfinished work of that kind.
  std::function<bool(const std::string& signature)> is_wanted;
};

class Rounds {
 public:
  explicit Rounds(ArenaOptions options) : options_(std::move(options)) {}

  // All trials run under the conditions of the first. A round that the machine has spoiled is repeated on a new
  // cluster. Returns kAborted after Ctrl-C, and kUnavailable if no cluster works.
  Result<RoundResult> Play(const std::vector<Trial>& trials, const RoundOptions& options);

  // A cluster that works.
  Result<Arena*> arena();
  // Of the cluster of the last round.
  std::map<std::string, std::string> Logs() const { return arena_->Logs(); }
  const std::string& server() const { return server_; }

 private:
  ArenaOptions options_;
  std::unique_ptr<Arena> arena_;
  std::string server_;
};

}  // namespace kp::hunt
