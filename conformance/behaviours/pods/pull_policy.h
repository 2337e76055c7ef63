// The admission plugin AlwaysPullImages, which the CIS benchmark recommends.
#pragma once

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

// Whether admission replaces the pull policy that a pod states. Always false on a cluster that kubeproof has started.
inline bool AlwaysPullsImages(Context& t) {
  if (!IsRemote(t)) return false;
  const Value pod = t.Must(t.Create(client::kPods, Pod("pull-policy"), {.dry_run = true}), "create a pod");
  return ContainerOf(pod, "c")["imagePullPolicy"] == Value("Always");
}

inline void NeedOwnPullPolicy(Context& t) {
  if (AlwaysPullsImages(t)) t.NotApplicable("the admission plugin AlwaysPullImages, or a policy like it, is enabled");
}

}  // namespace kp::conformance
