// Trials that follow no scenario. Their objects, history, environment, schedule and fault are drawn independently.
#pragma once

#include <optional>
#include <vector>

#include "chaos/hunt/kubernetes/derived/pairs.h"
#include "chaos/hunt/kubernetes/derived/vocabulary.h"

namespace kp::hunt {

struct DerivedOptions {
  bool with_faults = true;
  bool is_compared = false;  // with another release, which needs steps that wait
  bool with_upgrade = false;
};

class DerivedTrials {
 public:
  DerivedTrials(Vocabulary vocabulary, DerivedOptions options)
      : vocabulary_(std::move(vocabulary)), options_(options) {}

  // The trials share their conditions.
  std::vector<Trial> DrawRound(size_t count, Random& random);
  // Later rounds vary the trials that have reached new states.
  void Keep(const Trial& trial);
  void Forget() { *this = DerivedTrials(vocabulary_, options_); }

 private:
  Trial DrawTrial(const Dimensions& dimensions, const Choice& round, const std::string& resource, Random& random);
  Dimensions OfRounds() const;
  Dimensions OfTrials(bool with_extensions) const;

  Vocabulary vocabulary_;
  DerivedOptions options_;
  Pairs pairs_;
  std::vector<Trial> kept_;
};

}  // namespace kp::hunt
