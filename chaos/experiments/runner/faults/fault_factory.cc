#include "chaos/experiments/runner/faults/fault_factory.h"

#include <utility>

#include "chaos/experiments/runner/faults/agent_break.h"
#include "chaos/experiments/runner/faults/component_break.h"
#include "chaos/experiments/runner/faults/kubelet_break.h"
#include "chaos/experiments/runner/faults/object_faults.h"
#include "chaos/experiments/runner/faults/rollout_break.h"
#include "chaos/experiments/runner/faults/simulated_break.h"
#include "chaos/experiments/runner/plan/fault_support.h"
#include "chaos/faults/process_fault.h"
#include "reference/api/codecs/json.h"

namespace kp::chaos {
namespace {

class ClientBreak : public ActiveFault {
 public:
  ClientBreak(const ExperimentGround& ground, const PlannedBreak& plan)
      : ground_(ground), what_(*plan.api), name_(plan.ToString()) {}
  ~ClientBreak() override {
    if (number_ != 0) ground_.api->End(number_);
  }

  void Begin(Duration, Completion<Result<std::string>> done) override {
    if (ground_.api == nullptr) {
      return done(Status(Code::kUnimplemented, "no API client connects through the experiment's proxy"));
    }
    if (what_.kind != FaultKind::kStaleReads) return BeginAt("", done);
    ground_.cluster.client().Raw(
        "GET", "/api/v1/namespaces?limit=1", "", "application/json", "", alive_.Wrap([this, done](const auto& answer) {
          const auto list = answer.ok() ? api::ParseJson(answer->body)
                                        : Result<api::Value>(Status(Code::kUnavailable, answer.error().message()));
          if (!list.ok()) return done(list.status());
          const std::string revision = (*list)["metadata"]["resourceVersion"].str();
          if (answer->status == 200 && !revision.empty()) return BeginAt(revision, done);
          done(Status(Code::kUnavailable, "the API server returned HTTP " + std::to_string(answer->status)));
        }));
  }

  void End(std::function<void()> done) override {
    hits_ = ground_.api->End(std::exchange(number_, 0));
    done();
  }
  FaultEffect Effect() const override {
    return {.felt = hits_ > 0,
            .description = hits_ == 0 ? "" : "hit " + std::to_string(hits_) + " of the requests and events"};
  }

 private:
  void BeginAt(const std::string& revision, const Completion<Result<std::string>>& done) {
    number_ = ground_.api->Begin(what_, revision);
    done(name_);
  }

  const ExperimentGround ground_;
  const Fault what_;
  const std::string name_;
  uint64_t number_ = 0;
  uint64_t hits_ = 0;
  Alive alive_;
};

std::unique_ptr<ActiveFault> MakeNodeBreak(const ExperimentGround& ground, const NodeBreakPlan& plan,
                                           const Random& random) {
  const std::optional<FaultSpec> of_kubelets = WithoutAgents(plan, ground.cluster.backend());
  if (of_kubelets) return MakeKubeletBreak(ground, plan, *of_kubelets, random);
  if (ground.cluster.backend() == fixtures::Backend::kSim) return MakeSimulatedBreak(ground, plan, random);
  return MakeAgentBreak(ground, plan, random);
}

}  // namespace

std::unique_ptr<ActiveFault> MakeFault(const ExperimentGround& ground, const PlannedBreak& plan, const Random& random) {
  Random targets = random.Fork("targets");
  if (plan.node) return MakeNodeBreak(ground, *plan.node, targets);
  if (plan.api) return std::make_unique<ClientBreak>(ground, plan);
  if (plan.info().kind == FaultKind::kRestartWorkload) return MakeRolloutBreak(ground, *plan.object);
  if (plan.object) return std::make_unique<ActiveObjectFault>(ground, *plan.object, targets);
  if (IsComponentBreak(*plan.process, ground.cluster.backend())) {
    return MakeComponentBreak(ground.cluster, *plan.process, targets);
  }
  return std::make_unique<ProcessFault>(std::make_shared<ProcessFaultContext>(ground.cluster, targets.Next()),
                                        *plan.process);
}

Duration DrawDelay(const PlannedBreak& plan, const Random& random) {
  Random times = random.Fork("at");
  return plan.at.Draw(times);
}

FaultTiming DrawTiming(const PlannedBreak& plan, const Random& random, FaultTiming::End end) {
  Random times = random.Fork("for");
  return {plan.has_duration() ? end : FaultTiming::End::kByItself, plan.lasts.Draw(times)};
}

}  // namespace kp::chaos
