// The verbs of the control socket of `up` that inject API faults (chaos/api/forwarded_api.h) and start agents.
//
// {"verb": "agents"} starts an agent for each node the first time, and is answered with {"ready": false} until all of
// them have reported.
#pragma once

#include <memory>
#include <optional>

#include "chaos/agent/host/local_agents.h"
#include "chaos/api/forwarded_api.h"
#include "fixtures/control/control.h"

namespace kp::cli {

class ChaosControl {
 public:
  // The components' proxies, if they have any, use `api`.
  ChaosControl(fixtures::ProcessCluster& cluster, const fixtures::ProcessClusterOptions& options,
               std::shared_ptr<chaos::BrokenApi> api);

  // This object must outlive the server that uses the result.
  fixtures::ControlExtension Extension();

 private:
  api::Value AnswerAboutAgents();

  fixtures::ProcessCluster& cluster_;
  const bool has_real_nodes_;
  chaos::ApiFaultReceiver api_faults_;
  bool agents_wanted_ = false;
  std::optional<Result<chaos::LocalAgents>> agents_;
  runtime::Timer start_;
};

}  // namespace kp::cli
