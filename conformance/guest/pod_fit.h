// The fields that let a test pod pass a cluster's policies: those of the `restricted` Pod Security Standard, requests
// and limits, and the user's --pod-patch.
//
// Only fields that the test has not set are added, except that no node may pull a preloaded image. The result depends
// on nothing but the arguments, and fitting it again changes nothing, so equal templates stay equal.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "conformance/guest/pod_aspect.h"
#include "conformance/test_image.h"
#include "reference/api/value.h"

namespace kp::conformance {

struct FitOptions {
  api::Value patch = {};  // of ParsePodPatch
  PodAspects left_alone = {};
  int64_t user = 65532;                  // also the group
  std::set<std::string> defaulted = {};  // resources that a LimitRange of the namespace gives to containers
  std::set<std::string> injected = {};   // names of containers that are not the test's
  bool has_own_nodes = false;            // the test has registered nodes
  PodAspects omitted = {};               // kSecurity or kResources: pods get only those fields of it that the patch has
  bool forces_pulls = false;             // admission sets every pull policy to Always
  bool has_image = false;                // the pod names a node that has run the test image
  ImageSettings image = {};
};

// `pod` is a Pod or a pod template. One without containers is returned as it is.
api::Value FitPod(const api::Value& pod, const FitOptions& options);

// Keeps nodes from pulling the preloaded image for this container.
api::Value WithoutPull(const api::Value& container, const FitOptions& options);

// The annotation of a pod whose test has made sure that its node has the image. It keeps its pull policy.
inline constexpr char kHasImage[] = "kubeproof.test/node-has-the-image";

// For a container that a patch adds to a template that was fitted before.
api::Value FitContainer(const api::Value& container, const FitOptions& options);
api::Value FitEphemeralContainer(const api::Value& container, const FitOptions& options);

}  // namespace kp::conformance
