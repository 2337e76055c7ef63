#include "chaos/experiments/runner/faults/rollout_break.h"

#include <algorithm>

#include "chaos/experiments/runner/cluster/workload_status.h"
#include "chaos/operators/world.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::ApiResult;
using api::Value;

namespace {

class RolloutBreak : public BreakAtWork {
 public:
  RolloutBreak(const ExperimentGround& ground, const ObjectFault& fault)
      : cluster_(ground.cluster),
        radius_(ground.radius),
        kind_(fault.object["kind"].str()),
        ref_(World(cluster_).RefTo(fault.object)),
        next_(cluster_.env()) {}

  void Begin(Duration, Completion<Result<std::string>> done) override {
    if (!ref_.ok()) return done(ref_.status());
    begun_ = std::move(done);
    cluster_.client().Get(*ref_, Then([this](const Value& workload) {
      cluster_.client().List({client::kPods, ref_->ns, "", ""}, {}, Then([this, workload](const Value& pods) {
                               const Status allowed = Take(workload, pods["items"]);
                               allowed.ok() ? Restart() : begun_(allowed);
                             }));
    }));
  }

  // Removing the annotation would cause a second rollout.
  void End(std::function<void()> done) override {
    alive_.Reset();
    next_.Stop();
    if (in_progress_) problem_ = "the rollout was not complete";
    done();
  }

  std::optional<bool> had_effect() const override { return pods_ > 0; }
  std::string problem() const override { return problem_; }
  size_t steps() const override { return std::max<size_t>(pods_, 1); }
  bool in_progress() const override { return in_progress_; }

 private:
  client::ObjectDone Then(std::function<void(const Value&)> step) {
    return alive_.Wrap([this, step = std::move(step)](const ApiResult<Value>& result) {
      result.ok() ? step(*result) : begun_(Status(Code::kUnavailable, result.error().message()));
    });
  }

  Status Take(const Value& workload, const Value& pods) {
    if (Status able = CheckRollsOut(workload); !able.ok()) return able;
    const api::Selector selector = PodSelectorOf(workload, kind_);
    for (const Value& pod : pods.items()) {
      if (!selector.Matches(pod["metadata"]["labels"])) continue;
      if (radius_.safety().Protects(pod))
        return {Code::kFailedPrecondition, pod["metadata"]["name"].str() + " is protected"};
      ++pods_;
    }
    return radius_.TakePods(pods_, pods.size());
  }

  void Restart() {
    const Value patch =
        Value::EmptyObject().With({"spec", "template", "metadata", "annotations", "kubectl.kubernetes.io/restartedAt"},
                                  FormatRfc3339Micro(cluster_.env().Wall()));
    cluster_.client().Patch(*ref_, client::PatchType::kMerge, patch, {}, Then([this](const Value&) {
      in_progress_ = true;
      Poll();
      begun_("restart-workload " + ref_->name);
    }));
  }

  void Poll() {
    cluster_.client().Get(*ref_, alive_.Wrap([this](const ApiResult<Value>& workload) {
      in_progress_ = !workload.ok() || !IsRolloutComplete(*workload, kind_);
      if (in_progress_) next_.Start(250ms, [this] { Poll(); });
    }));
  }

  fixtures::Cluster& cluster_;
  BlastRadius& radius_;
  const std::string kind_;
  const Result<client::ObjectRef> ref_;
  Completion<Result<std::string>> begun_;
  size_t pods_ = 0;
  bool in_progress_ = false;
  std::string problem_;
  runtime::Timer next_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<BreakAtWork> MakeRolloutBreak(const ExperimentGround& ground, const ObjectFault& fault) {
  return std::make_unique<RolloutBreak>(ground, fault);
}

}  // namespace kp::chaos
