// The admission plugin AlwaysPullImages, which the CIS benchmark recommends.
#pragma once

#include "conformance/behaviours/objects.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/guest/pod_fit.h"

namespace kp::conformance {

// Whether admission replaces the pull policy that a pod states. Always false on a cluster that kubeproof has started.
inline bool AlwaysPullsImages(Context& t) {
  if (!IsRemote(t)) return false;
  const Value pod = t.Must(t.Create(client::kPods, Pod("pull-policy"), {.dry_run = true}), "create a pod");
  return ContainerOf(pod, "c")["imagePullPolicy"] == Value("Always");
}

inline void NeedOwnPullPolicy(Context& t) {
  if (AlwaysPullsImages(t))
    t.NotApplicable(reports::Inferred(
        "admission-plugin/AlwaysPullImages",
        "a pod gets the pull policy Always, as with the admission plugin AlwaysPullImages or a policy like it"));
}

// The pod, on a node that has run the test image, where it may keep a pull policy that would otherwise pull that image.
inline Value WhereTheImageIs(Context& t, const Value& pod) {
  t.MustCreate(client::kPods, Pod("first"));
  return pod.With({"spec", "nodeName"}, AwaitReadyPod(t, "first")["spec"]["nodeName"])
      .With({"metadata", "annotations", kHasImage}, "true");
}

}  // namespace kp::conformance
