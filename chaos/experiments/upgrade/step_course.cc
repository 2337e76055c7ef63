#include "chaos/experiments/upgrade/step_course.h"

#include <algorithm>
#include <utility>

#include "chaos/experiments/runner/faults/fault_factory.h"
#include "fixtures/backends/cluster/upgradable.h"
#include "fixtures/backends/drain.h"
#include "fixtures/injection/faults/fault_port.h"
#include "reference/api/codecs/json.h"
#include "reference/api/views/node.h"
#include "reference/base/strings.h"

namespace kp::chaos {

using api::Value;

namespace {

// Long enough for clients to notice, as they do while a real component is replaced.
constexpr Duration kDowntime = 500ms;
constexpr Duration kToComeBack = 1min;
constexpr Duration kBetweenQuestions = 100ms;

std::string PodsToLeave(const Value& pods) {
  std::vector<std::string> names;
  for (const Value& pod : pods["items"].items()) {
    const std::string_view phase = pod["status"]["phase"].AsString();
    if (fixtures::StaysOnNode(pod) || phase == "Succeeded" || phase == "Failed") continue;
    const Value& metadata = pod["metadata"];
    names.push_back(metadata["namespace"].str() + "/" + metadata["name"].str() +
                    (metadata["deletionTimestamp"].is_null() ? " cannot be evicted" : " is still terminating"));
  }
  return Join(names, ", ");
}

}  // namespace

StepCourse::StepCourse(fixtures::Cluster& cluster, UpgradeStep step, const StepOptions& options,
                       Completion<Status> done)
    : cluster_(cluster),
      step_(std::move(step)),
      options_(options),
      done_(std::move(done)),
      next_(cluster.env()),
      deadline_(cluster.env()) {
  step_.kind == ComponentKind::kKubelet&& options_.drain ? Drain() : Stop();
}

std::string StepCourse::node() const { return step_.process.substr(step_.process.find('-') + 1); }

void StepCourse::Drain() {
  ObjectFault fault{{FaultKind::kDrain}};
  fault.force = true;
  fault.selector = "kubernetes.io/hostname=" + node();
  drain_ = std::make_unique<ActiveObjectFault>(ExperimentGround{cluster_, unlimited_, ""}, fault, Random(1));
  const auto drained = [this](const Status& status) {
    status.ok() ? Stop() : Finish({Code::kFailedPrecondition, "its node is not drained: " + status.message()});
  };
  drain_->Begin({}, alive_.Wrap([this, drained](const Result<std::string>& cordoned) {
    if (!cordoned.ok()) return drained(cordoned.status());
    Await("/api/v1/pods?fieldSelector=" + PercentEncode("spec.nodeName=" + node()), PodsToLeave, options_.drain_timeout,
          drained);
  }));
}

void StepCourse::Stop() {
  const Status stopped = cluster_.faults()->Begin({fixtures::FaultKind::kKill, step_.process});
  dynamic_cast<fixtures::Upgradable&>(cluster_).SetRelease(step_.process, step_.to);
  next_.Start(kDowntime, [this, stopped] { stopped.ok() ? Start() : Finish(stopped); });
}

void StepCourse::Start() {
  if (Status started = cluster_.faults()->End({fixtures::FaultKind::kKill, step_.process}); !started.ok()) {
    return Finish(started);
  }
  switch (step_.kind) {
    case ComponentKind::kApiserver: return AwaitApiserver();
    case ComponentKind::kKubelet: return AwaitNode();
    case ComponentKind::kControllerManager:
    case ComponentKind::kScheduler: return AwaitLease();
  }
}

// Where there are several, any of them may answer.
void StepCourse::AwaitApiserver() {
  const auto is_down = [this](const Value&) {
    return cluster_.faults()->Running(step_.process) ? "" : "its process has exited";
  };
  Await("/readyz", is_down, kToComeBack, [this](const Status& status) { Finish(status); });
}

// The process that was stopped renews nothing.
void StepCourse::AwaitLease() {
  const std::string name = step_.kind == ComponentKind::kScheduler ? "kube-scheduler" : "kube-controller-manager";
  const auto is_stale = [first = Value()](const Value& lease) mutable {
    const Value& renewed = lease["spec"]["renewTime"];
    if (first.is_null()) first = renewed;
    return renewed == first ? "it does not renew its Lease" : "";
  };
  Await("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + name, is_stale, kToComeBack,
        [this](const Status& status) { Finish(status); });
}

void StepCourse::AwaitNode() {
  const auto is_old = [this](const Value& node) -> std::string {
    const std::string version = node["status"]["nodeInfo"]["kubeletVersion"].str();
    if (ReleaseIn(version) != step_.to) return "its node reports " + version;
    return api::NodeView(node).IsReady() ? "" : "its node is not Ready";
  };
  Await("/api/v1/nodes/" + node(), is_old, kToComeBack, [this](const Status& status) { Finish(status); });
}

void StepCourse::Finish(const Status& status) {
  if (!drain_) return done_(status);
  drain_->End(alive_.Wrap([this, status] { done_(status); }));
}

void StepCourse::Await(std::string path, Condition missing, Duration patience, Completion<Status> done) {
  path_ = std::move(path);
  missing_ = std::move(missing);
  last_missing_ = "the API server does not answer";
  awaited_ = std::move(done);
  deadline_.Start(patience, [this, patience] {
    next_.Stop();
    alive_.Reset();
    std::exchange(awaited_,
                  nullptr)({Code::kDeadlineExceeded, "after " + FormatDuration(patience) + ", " + last_missing_});
  });
  Ask();
}

void StepCourse::Ask() {
  cluster_.client().Raw("GET", path_, "", "application/json", "", alive_.Wrap([this](const auto& answer) {
    if (answer.ok() && answer->status == 200) {
      const auto body = api::ParseJson(answer->body);
      last_missing_ = missing_(body.ok() ? *body : Value());
    } else {
      last_missing_ = answer.ok() ? path_ + " answers " + std::to_string(answer->status) : answer.error().message();
    }
    if (!last_missing_.empty()) return next_.Start(kBetweenQuestions, [this] { Ask(); });
    deadline_.Stop();
    std::exchange(awaited_, nullptr)(Status::Ok());
  }));
}

}  // namespace kp::chaos
