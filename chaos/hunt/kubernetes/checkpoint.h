// What a search must remember in order to go on later.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "chaos/hunt/kubernetes/trial.h"

namespace kp::hunt {

struct Progress {
  std::string server;
  int rounds = 0;
  int trials = 0;
  int faults = 0;  // rounds whose fault had an effect
  size_t states = 0;
  int findings = 0;
  int unconfirmed = 0;  // symptoms that did not show again
  // Checkpoints of earlier releases lack these.
  int lost = 0;      // trials of rounds in which a component crashed, which no other oracle has judged
  int compared = 0;  // trials that were also played on the peer
  int upgrades = 0;  // rounds with an upgrade
  int faulted = 0;   // trials that changed what an effective fault concerned, while it lasted
  int derived = 0;   // rounds of derived trials
  // The models run with one seed after another, so `model_tests` is also the position in that sequence.
  int model_tests = 0;
  int model_trials = 0;    // that had a verdict
  int faulted_models = 0;  // tests that met a fault
  // The scenarios about which this run has shown nothing, see evidence.h. They are not saved.
  std::vector<std::string> idle = {};
  int unexamined = 0;  // suspicions for which this run had no time
};

struct Checkpoint {
  std::string settings;  // the server and the flags that decide which trials there are
  Progress progress;
  std::set<std::string> found;  // groups of symptoms, and IDs of models
  // Of the generator.
  std::set<std::string> avoided;
  std::set<std::string> states;
  std::vector<Trial> corpus;
};

std::string ToJson(const Checkpoint& checkpoint);
// Ignores the queues of the sweep, which earlier releases stored. Returns kInvalidArgument with the part that is wrong.
Result<Checkpoint> ParseCheckpoint(std::string_view json);

}  // namespace kp::hunt
