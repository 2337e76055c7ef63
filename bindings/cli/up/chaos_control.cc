#include "bindings/cli/up/chaos_control.h"

#include <utility>

namespace kp::cli {

ChaosControl::ChaosControl(fixtures::ProcessCluster& cluster, const fixtures::ProcessClusterOptions& options,
                           std::shared_ptr<chaos::BrokenApi> api)
    : cluster_(cluster),
      has_real_nodes_(options.real_containers && !options.traced && options.runtime_endpoint.empty()),
      api_faults_(std::move(api)),
      start_(cluster.env()) {}

fixtures::ControlExtension ChaosControl::Extension() {
  const auto answer = [this](const api::Value& question) {
    return question["verb"].AsString() == "agents" ? AnswerAboutAgents() : api_faults_.Answer(question);
  };
  return {.answer = answer, .on_gone = [this] { api_faults_.EndAll(); }};
}

api::Value ChaosControl::AnswerAboutAgents() {
  if (!agents_wanted_) {
    Status able = chaos::CanRunAgents();
    if (able.ok() && !has_real_nodes_) able = {Code::kUnimplemented, "pod and node faults need real containers"};
    if (!able.ok()) return fixtures::ToAnswer({Code::kUnimplemented, able.message()});
    agents_wanted_ = true;
    // StartAgents runs the event loop, which must not happen while a connection is being read.
    start_.Start(Duration(0), [this] { agents_.emplace(chaos::StartAgents(cluster_)); });
  }
  if (agents_ && !agents_->ok()) return fixtures::ToAnswer(agents_->status());
  return api::Obj({{"ready", agents_.has_value()}});
}

}  // namespace kp::cli
