// Plays trials side by side on one control plane, and replaces the cluster when it has crashed or is worn out.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/hunt/kubernetes/arena.h"
#include "chaos/hunt/kubernetes/comparison.h"

namespace kp::hunt {

struct Outcome {
  Symptoms symptoms;
  Observation seen;
  Facts facts;
  std::string unserved_kind = {};
  std::string futility = {};  // why its steps for pods or nodes did nothing
  Symptoms hidden = {};       // see HiddenSymptoms; only if the round has sought a signature
};

struct RoundResult {
  std::vector<Outcome> outcomes;  // one for each trial
  bool crashed = false;           // then every outcome has only that symptom, whichever trial has caused it
  bool fault_had_effect = false;
};

struct RoundOptions {
  Duration patience;  // for unfinished work
  // The round does not wait for symptoms of which this is false, and does not report unfinished work of that kind.
  std::function<bool(const Symptom&)> is_wanted;
  // Each trial is compared with a play without its fault, or, if it has none, with a play on the peer.
  bool compares = false;
  // The round waits for all of its patience, and relies on no earlier round.
  bool is_thorough = false;
  // The cluster rests only briefly before a resync, because the result is confirmed later.
  bool is_hasty = false;
  // The round finds out whether the oracle of this signature was able to judge each trial.
  std::string sought = {};
};

class Rounds {
 public:
  explicit Rounds(ArenaOptions options, const std::optional<ArenaOptions>& peer = std::nullopt);

  // Returns kFailedPrecondition if the trial or its symptom needs something that these clusters lack.
  Status CanPlay(const Trial& trial, const std::string& signature) const;

  // All trials run under the conditions of the first. A round that the machine has spoiled is repeated on a new
  // cluster. Returns kAborted after Ctrl-C, and kUnavailable if no cluster works.
  Result<RoundResult> Play(const std::vector<Trial>& trials, const RoundOptions& options);

  // A cluster that works.
  Result<Arena*> arena();
  // The next round starts new clusters with this seed.
  void Reset(uint64_t seed);
  // The next round starts new clusters, also that of the peer.
  void Renew();
  // Of the cluster of the last round.
  std::map<std::string, std::string> Logs() const { return arena_->Logs(); }
  const std::string& server() const { return server_; }

 private:
  Result<RoundResult> PlayOnce(const std::vector<Trial>& trials, const RoundOptions& options);
  Result<RoundResult> PlayOnPeer(const std::vector<Trial>& trials, const RoundOptions& options);
  // Returns the facts with which the trials are compared, by the index of the trial.
  Result<std::map<size_t, Facts>> Baselines(const std::vector<Trial>& trials, const RoundOptions& options);

  ArenaOptions options_;
  std::unique_ptr<Arena> arena_;
  std::string server_;
  std::unique_ptr<Rounds> peer_;
  bool is_compared_ = false;            // it has a peer, or is one
  std::function<void()> meanwhile_;     // is called often during a round of real processes
  std::map<std::string, Facts> known_;  // of trials without a fault, by their JSON
};

}  // namespace kp::hunt
