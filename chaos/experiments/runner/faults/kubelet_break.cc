#include "chaos/experiments/runner/faults/kubelet_break.h"

#include <algorithm>
#include <utility>

#include "chaos/experiments/runner/faults/victims.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

class KubeletBreak : public ActiveFault {
 public:
  KubeletBreak(ExperimentGround ground, NodeBreakPlan plan, FaultSpec fault, const Random& random)
      : ground_(std::move(ground)), plan_(std::move(plan)), fault_(std::move(fault)), random_(random) {}

  void Begin(Duration lasts, Completion<Result<std::string>> done) override {
    begun_ = std::move(done);
    ground_.cluster.client().List({client::kNodes, "", "", ""}, {}, alive_.Wrap([this, lasts](const auto& list) {
      if (!list.ok()) return begun_(Status(Code::kUnavailable, list.error().message()));
      const auto victims = TakeVictims(plan_, ground_.radius, TargetLists{(*list)["items"]}, random_);
      if (!victims.ok()) return begun_(victims.status());
      nodes_ = victims->names;
      BeginNext(lasts);
    }));
  }

  void End(std::function<void()> done) override {
    for (const auto& part : parts_) part->End([] {});  // faults of processes end at once
    ground_.radius.GiveBackNodes(std::exchange(nodes_, {}));
    done();
  }

  FaultEffect Effect() const override {
    return {.felt = std::ranges::any_of(parts_, [](const auto& part) { return part->Effect().felt != false; })};
  }

 private:
  void BeginNext(Duration lasts) {
    if (parts_.size() == nodes_.size()) return begun_(fault_.name() + " " + Join(nodes_, ", "));
    PlannedBreak part{.process = fault_};
    part.process->target = "kubelet-" + nodes_[parts_.size()];
    parts_.push_back(MakeFault(ground_, part, random_));
    parts_.back()->Begin(lasts, alive_.Wrap([this, lasts](const Result<std::string>& what) {
      if (what.ok()) return BeginNext(lasts);
      refused_ = std::move(parts_.back());
      parts_.pop_back();
      End([this, what] { begun_(what); });
    }));
  }

  const ExperimentGround ground_;
  const NodeBreakPlan plan_;
  const FaultSpec fault_;
  Random random_;
  std::vector<std::string> nodes_;
  std::vector<std::unique_ptr<ActiveFault>> parts_;  // one for each node
  std::unique_ptr<ActiveFault> refused_;             // It must not be ended, and is still calling its completion.
  Completion<Result<std::string>> begun_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<ActiveFault> MakeKubeletBreak(const ExperimentGround& ground, const NodeBreakPlan& plan,
                                              const FaultSpec& fault, const Random& random) {
  return std::make_unique<KubeletBreak>(ground, plan, fault, random);
}

}  // namespace kp::chaos
