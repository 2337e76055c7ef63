// The part of `hunt kubernetes` that runs the models of the catalogue, with one seed after another. It runs them
// through `kubeproof conform`, whose command line is also the replay of a finding.
#pragma once

#include <functional>

#include "bindings/cli/hunt/hunt_kubernetes_flags.h"
#include "chaos/hunt/kubernetes/checkpoint.h"
#include "chaos/hunt/search/campaign.h"

namespace kp::cli {

// Continues where `state` has ended, and calls `save` after each change of it. The hunt's own cluster must not run yet,
// because its proxies would stand still meanwhile.
Status HuntModels(const SearchFlags& wanted, hunt::Checkpoint& state, search::Campaign& campaign,
                  const std::function<Status()>& save);

}  // namespace kp::cli
