#include "chaos/experiments/runner/faults/rollout_break.h"

#include <algorithm>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/cluster/workload_status.h"
#include "fixtures/install/applier.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::ApiResult;
using api::Value;

namespace {

constexpr char kRestartedAt[] = "kubectl.kubernetes.io/restartedAt";
// For an obstacle that nothing is known to be working on.
constexpr Duration kLongestBlock = 30s;
constexpr Duration kObstaclePeriod = 2s;

struct Obstacle {
  std::string text;
  std::string pod;
  bool may_pass = false;  // a container may start at its next attempt, or an autoscaler may add a node
  bool lacks_room = false;
};

// A terminating pod may still free what a new one is waiting for.
Obstacle ObstacleOf(const Value& workload, const Value& pods) {
  const auto is_terminating = [](const Value& pod) { return pod["metadata"].Has("deletionTimestamp"); };
  if (std::ranges::any_of(pods.items(), is_terminating)) return {};
  for (const Value& condition : workload["status"]["conditions"].items()) {
    if (condition["type"].AsString() == "ReplicaFailure" && condition["status"].AsString() == "True")
      // text of: the API server
      return {.text = condition["message"].str(),
              .lacks_room = condition["message"].str().find("exceeded quota") != std::string::npos};
  }
  for (const Value& pod : pods.items()) {
    const std::string why = WhyPodIsNotReady(pod);
    const std::string name = pod["metadata"]["name"].str();
    for (const std::string_view reason : {"Unschedulable", "ErrImage", "ImagePullBackOff", "CreateContainer"}) {
      if (why.starts_with(reason))
        return {.text = name + ": " + why, .pod = name, .lacks_room = reason == "Unschedulable"};
    }
    const auto has_restarted = [](const Value& container) { return container["restartCount"].AsInt() > 0; };
    if (!why.empty() && std::ranges::any_of(pod["status"]["containerStatuses"].items(), has_restarted))
      return {name + ": " + why, name, true};
  }
  return {};
}

class RolloutBreak : public ActiveFault {
 public:
  RolloutBreak(const ExperimentGround& ground, const ObjectFault& fault)
      : cluster_(ground.cluster),
        radius_(ground.radius),
        may_be_blocked_for_(ground.may_be_blocked_for),
        kind_(fault.object["kind"].str()),
        ref_(fixtures::Applier(cluster_).RefTo(fault.object)),
        next_(cluster_.env()) {}

  void Begin(Duration, Completion<Result<std::string>> done) override {
    if (!ref_.ok()) return done(ref_.status());
    begun_ = std::move(done);
    cluster_.client().Get(*ref_, Then([this](const Value& workload) {
      cluster_.client().List({client::kPods, ref_->ns, "", ""}, {}, Then([this, workload](const Value& pods) {
                               earlier_restart_ = workload["spec"]["template"]["metadata"]["annotations"][kRestartedAt];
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

  FaultEffect Effect() const override { return {.felt = pods_ > 0, .failure = failure_}; }
  FaultProgress Progress() const override {
    using enum FaultProgress::Pending;
    return {.problem = problem_, .steps = std::max<size_t>(pods_, 1), .pending = in_progress_ ? kWork : kNothing};
  }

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

  void Annotate(const Value& restarted_at, client::ObjectDone done) {
    const Value patch =
        Value::EmptyObject().With({"spec", "template", "metadata", "annotations", kRestartedAt}, restarted_at);
    cluster_.client().Patch(*ref_, client::PatchType::kMerge, patch, {}, std::move(done));
  }

  void Restart() {
    Annotate(FormatRfc3339Micro(cluster_.env().Wall()), Then([this](const Value&) {
               in_progress_ = true;
               looked_ = unblocked_ = cluster_.env().Now();
               Poll();
               begun_("restart-workload " + ref_->name);
             }));
  }

  void PollLater() {
    next_.Start(250ms, [this] { Poll(); });
  }

  void Poll() {
    cluster_.client().Get(*ref_, alive_.Wrap([this](const ApiResult<Value>& workload) {
      in_progress_ = !workload.ok() || !IsRolloutComplete(*workload, kind_);
      if (!in_progress_) return;
      const bool is_due = workload.ok() && may_be_blocked_for_ && cluster_.env().Now() >= looked_ + kObstaclePeriod;
      is_due ? LookForObstacle(*workload) : PollLater();
    }));
  }

  void LookForObstacle(const Value& workload) {
    looked_ = cluster_.env().Now();
    const client::ListOptions options{.label_selector = PodSelectorOf(workload, kind_).ToString()};
    const auto judge = [this, workload](const ApiResult<Value>& pods) {
      const Obstacle obstacle = pods.ok() ? ObstacleOf(workload, (*pods)["items"]) : Obstacle();
      if (obstacle.text.empty() || std::exchange(blocked_pod_, obstacle.pod) != obstacle.pod) unblocked_ = looked_;
      if (obstacle.text.empty()) return PollLater();
      if (looked_ - unblocked_ >= *may_be_blocked_for_) return Revert(obstacle);
      looked_ - unblocked_ >= kLongestBlock && !obstacle.may_pass ? RevertUnlessScalingUp(obstacle) : PollLater();
    };
    cluster_.client().List({client::kPods, ref_->ns, "", ""}, options, alive_.Wrap(judge));
  }

  // Cluster Autoscaler and Karpenter report these reasons for a pod that will get a new node.
  void RevertUnlessScalingUp(const Obstacle& obstacle) {
    const auto judge = [this, obstacle](const ApiResult<Value>& events) {
      const auto is_scale_up = [](const Value& event) {
        return event["reason"].AsString() == "TriggeredScaleUp" || event["reason"].AsString() == "Nominated";
      };
      !events.ok() || std::ranges::any_of((*events)["items"].items(), is_scale_up) ? PollLater() : Revert(obstacle);
    };
    cluster_.client().List({{"", "v1", "events"}, ref_->ns, "", ""},
                           {.field_selector = "involvedObject.name=" + obstacle.pod}, alive_.Wrap(judge));
  }

  void Revert(const Obstacle& obstacle) {
    Annotate(earlier_restart_, alive_.Wrap([this, obstacle](const ApiResult<Value>& reverted) {
      std::string message = "the rollout cannot proceed (" + obstacle.text + "); ";
      if (!reverted.ok()) {
        message += "it is left unfinished, so run `kubectl rollout undo`: " + reverted.error().message();
      } else if (kind_ == "StatefulSet" && !obstacle.pod.empty()) {
        message += "the restart was reverted, but you may have to delete " + obstacle.pod;
      } else {
        message += "the restart was reverted";
      }
      failure_ = {.rule = obstacle.lacks_room ? kRolloutHasNoRoomRule : kRolloutIsBlockedRule,
                  .object = kind_ + "/" + ref_->name,
                  .message = message};
      in_progress_ = false;
    }));
  }

  fixtures::Cluster& cluster_;
  BlastRadius& radius_;
  const std::optional<Duration> may_be_blocked_for_;
  const std::string kind_;
  const Result<client::ObjectRef> ref_;
  Completion<Result<std::string>> begun_;
  size_t pods_ = 0;
  bool in_progress_ = false;
  std::string problem_;
  std::optional<reports::Finding> failure_;
  Value earlier_restart_;  // the annotation's value
  Time looked_{};          // for an obstacle
  Time unblocked_{};
  std::string blocked_pod_;
  runtime::Timer next_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<ActiveFault> MakeRolloutBreak(const ExperimentGround& ground, const ObjectFault& fault) {
  return std::make_unique<RolloutBreak>(ground, fault);
}

}  // namespace kp::chaos
