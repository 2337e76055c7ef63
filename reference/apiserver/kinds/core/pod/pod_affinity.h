// The rules of where a pod may and should run: node selectors, affinity to nodes and pods, spread over a topology.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// {"nodeSelectorTerms": [...]}, also of volumes.
void CheckNodeSelector(const Checked& selector);
void CheckAffinity(const Checked& affinity);
void CheckTopologySpread(const Checked& constraints);

// The pod's own values of matchLabelKeys and mismatchLabelKeys, as requirements of the selectors beside them.
api::Value WithOwnLabelsSelected(const api::Value& spec, const api::Value& labels);

}  // namespace kp::apiserver
