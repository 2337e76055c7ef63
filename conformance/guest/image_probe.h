// Finds out whether the nodes of an external cluster can run the tests' pods, before the first test waits for one.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

struct ImageProbe {
  int nodes = 0;             // that can run the tests' pods
  std::string trouble = {};  // why some of them cannot run the test image, as the kubelet reports it; "": all can
  // Labels of these nodes if the image does not support the platform of the others; null: it supports all.
  api::Value selector = {};
  std::string others = {};  // what the kubelets of the others report
  std::string broken = {};  // the nodes that have the image and cannot start a container, with their errors
  bool has_run = false;     // on at least one node
  // kTimeout if a pod did not start although its kubelet reports nothing wrong, or why the probe could not be made.
  reports::Reason reason = {};
};

// The result of one pod of the probe.
struct PodTrouble {
  std::string text;              // "" if the pod behaves like the test image
  std::string start_error = {};  // the runtime's, if it cannot start the container
};

// Combines the results of the pods on `tried`, some of `all` nodes. If a platform cannot run the image, the tests use
// the platform with the most nodes that can.
ImageProbe JudgeImage(const std::vector<api::Value>& all, const std::vector<api::Value>& tried,
                      const std::vector<PodTrouble>& troubles);

// Starts a pod on each node, or on some of many, with every platform among them. Waits while `patient` returns true.
ImageProbe ProbeTestImage(
    Context& t, const std::function<bool()>& patient = [] { return true; });

// Whether the runtime has failed to start the pod's container for a reason that is not in the image.
bool RuntimeHasFailed(const api::Value& pod);

// The result of such a pod: nothing if it has none yet.
std::optional<PodTrouble> TroubleOf(const api::Value& pod);

// Whether the `trouble` of a probe is that a node cannot get the image.
bool CannotPull(const std::string& trouble);

}  // namespace kp::conformance
