// The two phases of a hunt. Their parameters and results are those of Hunt.
#pragma once

#include <string>

#include "chaos/hunt/kubernetes/hunt.h"

namespace kp::hunt {

// Runs the models with one seed after another. The cluster of SearchWithTrials must not run meanwhile, because its
// proxies would stand still.
Status SearchWithModels(const HuntOptions& options, const HuntObserver& observer, Checkpoint& state,
                        search::Campaign& campaign);

// Plays rounds of generated trials, and confirms and shrinks what they show.
Status SearchWithTrials(const HuntOptions& options, const HuntObserver& observer, Checkpoint& state,
                        search::Campaign& campaign);

// Returns a line such as "1 finding in 96 trials; 2 of 3 rounds had an effective fault, ...".
std::string SummaryOf(const Progress& progress);

inline Status SaveCheckpoint(const Checkpoint& state, const search::Campaign& campaign) {
  return campaign.directory().Save("checkpoint.json", ToJson(state));
}

}  // namespace kp::hunt
