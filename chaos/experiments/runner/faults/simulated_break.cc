#include "chaos/experiments/runner/faults/simulated_break.h"

#include <algorithm>
#include <map>
#include <utility>

#include "chaos/agent/host/helper_process.h"
#include "chaos/experiments/runner/faults/simulated_faults.h"
#include "chaos/experiments/runner/faults/victim_watch.h"
#include "chaos/experiments/runner/faults/victims.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/counted.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

constexpr Duration kStrobe = 100ms;

// In the words of agents. `amount` is PodFault::effect.
std::string EffectText(FaultKind kind, uint64_t amount) {
  using enum fixtures::FaultKind;
  switch (kind) {
    case kKill: return "killed " + Counted(amount, "container");
    case kOomKill: return "ran " + Counted(amount, "container") + " out of memory";
    case kPause: return Counted(amount, "container") + " stood still";
    case kCpu: return "used " + FormatDuration(std::chrono::milliseconds(amount / 1'000'000)) + " of CPU time";
    case kMemory: return "used " + std::to_string(amount >> 20) + " MiB";
    case kFullDisk: return "took " + std::to_string(amount >> 20) + " MiB";
    case kCutStream:
    case kSliceStream:
    case kSlowClose: return "hit " + Counted(amount, "connection");
    default: break;
  }
  const Means means = InfoOf(kind, Scope::kNode).mechanism.means;
  return "hit " + Counted(amount, means == Means::kProxy ? "request" : means == Means::kTracer ? "call" : "packet");
}

class SimulatedBreak : public ActiveFault {
 public:
  SimulatedBreak(const ExperimentGround& ground, NodeBreakPlan plan, const Random& random)
      : cluster_(dynamic_cast<fixtures::SimCluster&>(ground.cluster)),
        radius_(ground.radius),
        plan_(std::move(plan)),
        random_(random),
        pods_(cluster_, plan_),
        strobe_(cluster_.env()) {}

  void Begin(Duration lasts, Completion<Result<std::string>> done) override {
    ListTargets(cluster_.client(), plan_, alive_.Wrap([this, lasts, done](const Result<TargetLists>& lists) {
      done(lists.ok() ? Hit(*lists, lasts) : lists.status());
    }));
  }

  void End(std::function<void()> done) override {
    pods_.Stop();
    for (const auto& [node, fault] : faults_) cluster_.FaultsOfNode(node)->End(fault);
    if (is_of_clocks()) {
      strobe_.Stop();
      SetClocks(Duration(0));
      skewed_reads_ = SkewedReads() - skewed_reads_;
    }
    radius_.GiveBackNodes(std::exchange(nodes_, {}));
    hit_only_probes() ? pods_.CheckReaction(std::move(done)) : done();
  }

  FaultEffect Effect() const override {
    return {.felt = hit_only_probes() ? pods_.has_reacted() : !effect().empty(),
            .description = effect(),
            .limit = pods_.limit(),
            .is_of_network = HitsNetwork(plan_.fault.kind),
            .hit_only_probes = hit_only_probes()};
  }
  FaultProgress Progress() const override { return {.problem = pods_.problem()}; }

 private:
  bool hit_only_probes() const {
    const auto spared_others = [](const auto& part) { return part.second->probe_hits == part.second->effect; };
    return HitsNetwork(plan_.fault.kind) && !effect().empty() && std::ranges::all_of(faults_, spared_others);
  }

  std::string effect() const {
    if (is_of_clocks()) return skewed_reads_ == 0 ? "" : "hit " + Counted(skewed_reads_, "reading") + " of a clock";
    std::map<std::string, uint64_t> by_node;
    for (const auto& [node, fault] : faults_) by_node[node] += fault->effect;
    std::vector<std::string> effects;
    for (const auto& [node, amount] : by_node) {
      if (amount > 0) effects.push_back(node + " " + EffectText(plan_.fault.kind, amount));
    }
    return Join(effects, ", ");
  }

  bool is_of_clocks() const { return InfoOf(plan_.fault.kind, Scope::kNode).mechanism.means == Means::kClockPatch; }
  uint64_t SkewedReads() const { return fixtures::CountEffects(*cluster_.faults(), FaultKind::kClockSkew); }

  Result<std::string> Hit(const TargetLists& lists, Duration lasts) {
    const auto victims = TakeVictims(plan_, radius_, lists, random_);
    if (!victims.ok()) return victims.status();
    if (plan_.on_nodes) nodes_ = victims->names;
    for (const auto& [node, fault] : victims->faults) {
      if (cluster_.FaultsOfNode(node) != nullptr) continue;
      radius_.GiveBackNodes(std::exchange(nodes_, {}));
      return Status(Code::kNotFound, "no simulated kubelet runs " + node);
    }
    for (const auto& [node, fault] : victims->faults) {
      for (kubelet::PodFault& part : ToPodFaults(fault)) {
        part.random = Random(random_.Next());
        faults_.emplace_back(node, std::make_shared<kubelet::PodFault>(std::move(part)));
        cluster_.FaultsOfNode(node)->Begin(faults_.back().second);
      }
    }
    if (is_of_clocks()) {
      skewed_reads_ = SkewedReads();
      Shift(plan_.fault.amount);
    }
    pods_.Start(victims->followed, cluster_.env().Now(), lasts);
    return plan_.name() + " " + Join(victims->names, ", ");
  }

  void Shift(Duration offset) {
    SetClocks(offset);
    if (plan_.fault.kind != FaultKind::kClockStrobe) return;
    strobe_.Start(kStrobe, [this, offset] { Shift(plan_.fault.amount - offset); });
  }

  void SetClocks(Duration offset) {
    for (const std::string& node : nodes_) {
      (void)cluster_.faults()->Begin({.kind = FaultKind::kClockSkew, .process = "kubelet-" + node, .amount = offset});
    }
  }

  fixtures::SimCluster& cluster_;
  BlastRadius& radius_;
  const NodeBreakPlan plan_;
  Random random_;
  std::vector<std::string> nodes_;                                                  // that count as broken
  std::vector<std::pair<std::string, std::shared_ptr<kubelet::PodFault>>> faults_;  // with their nodes
  uint64_t skewed_reads_ = 0;  // before it began; after its end, meanwhile
  VictimWatch pods_;
  runtime::Timer strobe_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<ActiveFault> MakeSimulatedBreak(const ExperimentGround& ground, const NodeBreakPlan& plan,
                                                const Random& random) {
  return std::make_unique<SimulatedBreak>(ground, plan, random);
}

}  // namespace kp::chaos
