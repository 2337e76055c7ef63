// The settings with which a test, or a probe of the run, creates its objects. A run has one set for each backend, and
// completes it while it surveys the cluster. Each job gets a copy.
#pragma once

#include <set>
#include <string>

#include "conformance/guest/pod_fit.h"
#include "conformance/guest/sidecars.h"
#include "conformance/test_image.h"

namespace kp::conformance {

class Footprint;

// The changes that pods need in order to pass the policies of a user's cluster.
struct PodRules {
  bool enabled = false;   // otherwise pods stay as tests write them, and namespaces are privileged
  api::Value patch = {};  // of ParsePodPatch
  // The Pod Security level of new namespaces; "" leaves the cluster's default.
  std::string level = {};
  Sidecars sidecars = {};
  std::set<std::string> defaulted = {};  // see FitOptions
  bool enforces_restricted = false;      // new namespaces reject a pod without a security context
  bool ignores_level_label = false;      // admission has kept the old level of a namespace that was labelled
  bool forces_pulls = false;             // see FitOptions
  PodAspects omitted = {};               // see FitOptions
  std::string fallback = {};             // says what is omitted, and why
};

struct TestSettings {
  // The name of the run on a cluster that others use, or "" if the cluster is the test's own. Names begin with it, and
  // cluster-scoped objects have it as a label, so that the clean-up finds them. A test that would change any other
  // object is not applicable, unless the cluster permits "disruption".
  std::string mark = {};
  api::Value namespace_labels = api::Value::EmptyObject();  // Namespaces with the mark get these labels, too.
  ImageSettings image = {};
  PodRules rules = {};
  // Records the writes of one test on a cluster that others use. It must outlive the Context.
  Footprint* footprint = nullptr;

  FitOptions fit_options() const;
  // Returns a pod or a pod template as the rules make it.
  api::Value Fit(const api::Value& pod) const { return rules.enabled ? FitPod(pod, fit_options()) : pod; }
  // Returns whether the pods tolerate the taint, or need not tolerate it.
  bool Tolerates(const api::Value& taint) const;
  // Returns whether the pods may be scheduled to the node, and the image supports its platform.
  bool TakesPods(const api::Value& node) const;
};

// Returns the settings of the youngest Context that exists, or the defaults if there is none. It lets the bodies of
// tests build pods without passing their Context to every helper. Code that runs outside of a test must not call it.
const TestSettings& RunningTestSettings();

}  // namespace kp::conformance
