// The manifests with which a project installs its operator.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::chaos::operators {

struct ShippedOperator {
  std::string source;  // as the user named it
  std::vector<api::Value> objects;
  api::Value workload;    // the Deployment or StatefulSet of the operator, which is also in `objects`
  std::string container;  // its name
  // The Helm hooks that are not among `objects`, such as "Job/migrate".
  std::vector<std::string> hooks = {};

  std::string ns() const;
  std::string service_account() const;
};

struct ShippedSource {
  std::vector<std::string> paths;   // charts, kustomizations, manifests and directories of manifests
  std::vector<std::string> values;  // files for the charts
  std::string workload;             // "NAME" or "NAME/CONTAINER"; "": the one that looks like an operator
  std::string program;              // the path of the operator's program, as a hint
  bool may_download = true;         // the remote bases of a kustomization
};

// It runs helm, kustomize or kubectl where needed. If such a program is missing, the error is kUnavailable.
Result<ShippedOperator> ReadShippedOperator(const ShippedSource& source);

// The places in the current directory where projects keep such manifests, the likeliest first.
std::vector<std::string> UsualInstallPaths();

// Chooses the workload and the container among `objects`.
Result<ShippedOperator> FindOperatorIn(std::vector<api::Value> objects, const ShippedSource& source);

// The container of this name in the spec of a pod, or null.
api::Value ContainerNamed(const api::Value& pod_spec, const std::string& name);

// Descriptions are most of a CRD, and would have to be stored in each cluster.
api::Value WithoutDescriptions(const api::Value& definition);

}  // namespace kp::chaos::operators
