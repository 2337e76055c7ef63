// A least object of each kind, none of which makes anything run.
#pragma once

#include <string>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

struct KindSample {
  client::Resource resource;
  Value object;  // complete, with a name that no other test uses
  Value status;  // null where it has no subresource for it
};

// Whether an object of this kind affects others that use the cluster, or cannot have the run's mark in its name. On a
// user's cluster, there are samples of these kinds only with --allow-disruptive.
bool IsClusterWide(const KindSample& sample);

// Of the kinds that have no tests of their own, as far as the cluster's release has them.
std::vector<KindSample> KindSamples(Context& t);
// Of all but Namespace, which holds the others.
std::vector<KindSample> AllKindSamples(Context& t);

}  // namespace kp::conformance
