// The tool that installs a release: Helm for a chart, and an equivalent of kubectl, Flux or Argo CD for other
// manifests.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "chaos/audit/charts/cluster/surroundings.h"
#include "chaos/audit/charts/inputs/release.h"

namespace kp::chaos::charts {

struct Applied {
  Status error;  // of the input or of the environment
  Findings findings;
  Findings differences;  // between the manifests and what is stored; they do not stop the operation
  bool has_failed = false;
  bool wants_values = false;  // the chart itself has refused the values
  std::string unexplained;    // the installer's message, if it has failed and there is no finding that says why
};

class Installer {
 public:
  virtual ~Installer() = default;

  // None of these waits for the workloads.
  virtual Applied Install(const Version& version) = 0;
  virtual Applied Upgrade(const Version& version) = 0;
  // With the version that is installed.
  virtual Applied Reapply(const Version& version) { return Upgrade(version); }
  // To the version of Install.
  virtual Applied RollBack() = 0;
  virtual Applied Uninstall() = 0;

  // Of the last operation that got as far as rendering.
  virtual const Manifest& manifest() const = 0;
};

// Whether Helm's error is a demand of the chart, by `required`, by `fail` or by its schema.
bool WantsValues(const std::string& error);
// `scratch` is a directory of its own.
Result<std::unique_ptr<Installer>> MakeHelm(ReleaseCluster& cluster, Surroundings& surroundings,
                                            const Deployment& deployment, const std::string& scratch);
std::unique_ptr<Installer> MakeSync(ReleaseCluster& cluster, Surroundings& surroundings, const Deployment& deployment);

}  // namespace kp::chaos::charts
