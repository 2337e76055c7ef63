// The operator under test, and the clusters that it runs in.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "chaos/hunt/operators/oracles/readiness.h"
#include "chaos/hunt/operators/oracles/rules.h"
#include "chaos/hunt/operators/process/answers.h"
#include "chaos/hunt/operators/process/host_relay.h"
#include "chaos/hunt/operators/shipped/shipped_operator.h"
#include "fixtures/backends/stock/stock_options.h"
#include "reference/base/time.h"
#include "reports/acceptance.h"

namespace kp::chaos::operators {

struct OperatorRelease {
  std::vector<std::string> command;  // "{}" stands for a kubeconfig
  // Without it, the operator runs as an administrator.
  std::optional<ShippedOperator> shipped;
};

struct HuntedOperator {
  std::string program = "/proc/self/exe";  // the kubeproof binary
  OperatorRelease release;
  std::optional<OperatorRelease> earlier;  // to upgrade from
  std::vector<api::Value> definitions;     // CRDs beside those that are shipped
  bool takes_shipped_arguments = true;
  ReadyCondition ready;
  PodAnswers answers;
  std::string pod_rules;  // the author's rules for simulated pods, as a YAML list
  reports::Acceptance acceptance;
  int nodes = 3;
  Duration patience = 20s;  // for the work of a step
  std::string log;          // the file for the operator's output; "": none
  bool is_confined = true;
  std::vector<AllowedHost> allowed_hosts;     // which a confined operator may reach
  std::vector<std::string> passed_variables;  // the names of those that it gets from this process
  bool has_real_containers = false;
  bool is_traced = false;      // the real containers, where this user cannot have others
  bool has_stand_ins = false;  // a small server replaces each image that is missing
  std::vector<std::string> image_stores;
  fixtures::StockOptions stock;

  // Returns the problems that the user has not accepted, with this check. The others are added to `tolerated`.
  Findings Unaccepted(Findings problems, const std::string& check, Findings* tolerated = nullptr) const;
};

}  // namespace kp::chaos::operators
