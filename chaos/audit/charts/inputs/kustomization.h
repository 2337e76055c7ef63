// The objects of a kustomization, with the files that they come from.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "chaos/audit/charts/inputs/chart_source.h"
#include "chaos/audit/charts/inputs/manifest.h"

namespace kp::chaos::charts {

// What a build reads, as far as the kustomization files tell.
struct Reach {
  std::set<std::string> files;      // absolute
  std::set<std::string> manifests;  // the kustomizations, resources and patches among them, which must be YAML
  std::string remote;               // a base or a chart that must be fetched
  bool has_charts = false;
  bool has_plugins = false;

  // `path` is a file, or a directory with or without a kustomization.
  void Add(const std::string& path);
};

// Builds a kustomization that has these files and directories as its resources, and `overlay` as its other fields.
// kUnavailable if neither kustomize nor kubectl is installed. kNotFound if it needs something that is not at hand.
Result<Manifest> BuildKustomization(const std::vector<std::string>& resources, const api::Value& overlay,
                                    const std::string& ns, const Fetching& fetching);

}  // namespace kp::chaos::charts
