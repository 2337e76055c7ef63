// The flags that put binaries of a real Kubernetes release into a cluster of processes.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/flags.h"
#include "fixtures/stock/stock_options.h"

namespace kp::cli {

class StockFlags {
 public:
  // --kubernetes, --stock and --feature-gates.
  void AddTo(Flags& flags);
  bool given() const { return kubernetes_ != kNotGiven; }

  // The error is one of usage. `real_containers`: the command was asked for them, so kubelet and kube-proxy can be
  // stock, and are by default.
  Status Check(bool real_containers);
  // After Check.
  bool Has(fixtures::StockComponent component) const { return components_.contains(component); }
  // After Check; it may install the release. The error is one of the environment.
  Result<fixtures::StockOptions> Resolve() const;
  // As they were given, to repeat a run.
  std::vector<std::string> Words() const;

 private:
  // An empty value comes from a variable that is not set, and must not select the bundled cluster.
  static constexpr char kNotGiven[] = "\n";

  std::string kubernetes_ = kNotGiven;
  std::vector<std::string> names_;
  std::vector<std::string> feature_gates_;
  fixtures::StockComponents components_;
};

}  // namespace kp::cli
