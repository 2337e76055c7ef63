// HorizontalPodAutoscalers (autoscaling/v2): keeps metrics of workloads near their targets by the number of replicas.
//
// Every 15 seconds Reconcile reads the scale of the target and its metrics from the API server, which takes a few
// rounds of questions. Then each metric proposes a number of replicas (autoscaler/metric_source.h), the largest one
// counts (autoscaler/proposals.h), and the limits of the autoscaler say how far it may go now
// (autoscaler/scaling_limits.h).
//
// Source: kubernetes pkg/controller/podautoscaler/horizontal.go, reconcileAutoscaler.
#include <algorithm>
#include <map>
#include <utility>

#include "reference/api/quantity.h"
#include "reference/api/selectors/selector.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/autoscaler/look.h"
#include "reference/controllers/autoscaler/proposals.h"

namespace kp::controllers {
namespace {

using api::AutoscalerView;
using api::PodView;
using api::Value;
using client::kHorizontalPodAutoscalers;
using client::kPods;

constexpr std::string_view kAbleToScale = "AbleToScale";
constexpr std::string_view kScalingActive = "ScalingActive";
constexpr std::string_view kScalingLimited = "ScalingLimited";
constexpr std::string_view kScaledToZero = "ScaledToZero";

constexpr std::string_view kBelowMin = "Current number of replicas below Spec.MinReplicas";

// Only these have a value while there are no pods.
bool HasMetricsWithoutPods(const AutoscalerView& scaler) {
  for (const api::MetricSpecView metric : scaler.Metrics()) {
    if (metric.Type() == "Object" || metric.Type() == "External") return true;
  }
  return false;
}

// Somebody has switched off a workload without replicas, unless the autoscaler itself has removed them.
bool IsSwitchedOff(const AutoscalerView& scaler, int64_t replicas) {
  if (replicas > 0) return false;
  if (!api::HasCondition(scaler.object(), kScaledToZero, "True")) return true;
  return scaler.MinReplicas() == 0 && !HasMetricsWithoutPods(scaler);
}

Tolerance ToleranceOf(const AutoscalerView& scaler, double usual) {
  const auto of = [usual](const api::ScalingRulesView& rules) {
    return rules.Tolerance().is_null() ? usual : api::Quantity::OrZero(rules.Tolerance()).AsDouble();
  };
  return {.down = of(scaler.ScaleDown()), .up = of(scaler.ScaleUp())};
}

class AutoscalerController : public Controller {
 public:
  explicit AutoscalerController(const AutoscalerOptions& options) : options_(options) {}

  std::string_view name() const override { return "horizontalpodautoscaling"; }
  std::string reporter() const override { return "horizontal-pod-autoscaler"; }
  std::vector<Watch> watches() const override { return {{kHorizontalPodAutoscalers, WakeChanged}, {kPods}}; }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const AutoscalerView scaler(view.Get(kHorizontalPodAutoscalers, key));
    if (scaler.IsAbsent()) {
      past_.erase(key);
      return plan;
    }
    Past& past = past_[key];
    if (past.uid != scaler.Uid()) past = Past{.uid = std::string(scaler.Uid())};
    // Metrics need time to show what the last change has done, also after a failed write.
    const bool is_early = past.generation == scaler.Generation() && past.next > view.steady();
    if (view.answers().empty() && is_early) {
      plan.RequeueAfter(past.next - view.steady());
      return plan;
    }
    Questions questions(view, plan);
    const Answered<ScaleTarget> target = FindTarget(scaler, questions);
    const ScaleTarget none;
    if (target) {
      Look look{view, scaler, target->ok() ? **target : none, past, questions, now, plan};
      target->ok() ? Follow(look) : ReportNoScale(look, target->error().message());
    }
    if (questions.IsWaiting()) return plan;
    past.generation = scaler.Generation();
    past.next = view.steady() + options_.sync_period;
    plan.RequeueAfter(options_.sync_period);
    return plan;
  }

 private:
  // Its own changes of the status wake nothing.
  static void WakeChanged(const Change& change, const ClusterView& view, Keys& keys) {
    const bool is_same = !change.old.is_null() && !change.now.is_null() &&
                         api::MetadataView(change.old).Generation() == api::MetadataView(change.now).Generation();
    if (!is_same) WakeItself(change, view, keys);
  }

  static void ReportNoScale(Look& look, const std::string& error) {
    look.Warn("FailedGetScale", error);
    look.status.Set(kAbleToScale, false, "FailedGetScale",
                    "the HPA controller was unable to get the target's current scale: " + error);
    look.Save(look.status.Conditions());
  }

  void Follow(Look& look) const {
    const int64_t replicas = look.target.Replicas();
    NoteChange(look.scaler, look.target, look.past);
    // After a restart, too, nothing shrinks before a whole window has passed.
    if (!std::exchange(look.past.has_begun, true)) look.past.history.Propose(replicas, look.view.steady());
    look.status.Set(kAbleToScale, true, "SucceededGetScale",
                    "the HPA controller was able to get the target's current scale");
    const std::optional<Goal> goal = GoalOf(look);
    if (!goal) return;
    if (goal->replicas != replicas) return Rescale(look, *goal);
    look.Save(look.status.Whole(replicas, replicas, goal->metrics));
  }

  // Nothing while the server is being asked, and where too little is known, which the plan then says.
  std::optional<Goal> GoalOf(Look& look) const {
    const AutoscalerView& scaler = look.scaler;
    const int64_t replicas = look.target.Replicas();
    if (IsSwitchedOff(scaler, replicas)) {
      look.status.Set(kScalingActive, false, "ScalingDisabled",
                      "scaling is disabled since the replica count of the target is zero");
      return Goal{};
    }
    if (replicas > scaler.MaxReplicas()) {
      return Goal{scaler.MaxReplicas(), "Current number of replicas above Spec.MaxReplicas"};
    }
    if (replicas > 0 && replicas < scaler.MinReplicas()) return Goal{scaler.MinReplicas(), std::string(kBelowMin)};
    if (!FindSelector(look)) return std::nullopt;
    std::optional<Proposals> proposals = ProposalsOf(scaler, PodsOf(look), look.questions);
    if (!proposals) return std::nullopt;
    for (const MetricFailure& failure : proposals->failures) look.Warn(failure.reason, failure.error);
    if (!proposals->largest) {
      const MetricFailure& first = proposals->failures.front();
      look.status.Set(kScalingActive, false, first.reason,
                      "the HPA was unable to compute the replica count: " + first.error);
      look.GiveUp(proposals->error, proposals->metrics);
      return std::nullopt;
    }
    return Limited(look, *proposals);
  }

  // The selector of the target, unless another autoscaler scales the same pods.
  bool FindSelector(Look& look) const {
    const std::string text(look.target.Selector());
    const auto refuse = [&look](std::string_view reason, std::string_view event, const std::string& condition,
                                const std::string& error) {
      look.Warn(event, error);
      look.status.Set(kScalingActive, false, reason, condition);
      look.GiveUp(error);
      return false;
    };
    if (text.empty()) {
      return refuse("InvalidSelector", "SelectorRequired", "the HPA target's scale is missing a selector",
                    "selector is required");
    }
    const Result<api::Selector> selector = api::Selector::Parse(text);
    if (!selector.ok()) {
      const std::string error =
          "couldn't convert selector into a corresponding internal selector object: " + selector.status().message();
      return refuse("InvalidSelector", "InvalidSelector", error, error);
    }
    look.past.selector = *selector;
    const std::vector<std::string> scalers = ScalersOf(SelectedPods(look), look.scaler.Namespace());
    if (scalers.size() < 2) return true;
    const std::string error = "pods by selector " + text + " are controlled by more than one HPA (e.g. [" +
                              Join({scalers.begin(), scalers.begin() + 2}, " ") + "])";
    return refuse("AmbiguousSelector", "AmbiguousSelector", error, error);
  }

  // The autoscalers of some of these pods, as far as this process has looked at them: "{web default}".
  std::vector<std::string> ScalersOf(const std::vector<PodView>& pods, std::string_view ns) const {
    std::vector<std::string> scalers;
    const std::string prefix = std::string(ns) + "/";
    for (auto at = past_.lower_bound(prefix); at != past_.end() && at->first.starts_with(prefix); ++at) {
      const std::optional<api::Selector>& selector = at->second.selector;
      const auto scales = [&selector](const PodView& pod) { return selector->Matches(pod.Labels()); };
      if (!selector || std::ranges::none_of(pods, scales)) continue;
      scalers.push_back("{" + at->first.substr(prefix.size()) + " " + std::string(ns) + "}");
    }
    return scalers;
  }

  static std::vector<PodView> SelectedPods(const Look& look) {
    std::vector<PodView> pods = look.view.List<PodView>(kPods, look.scaler.Namespace());
    std::erase_if(pods, [&](const PodView& pod) { return !look.past.selector->Matches(pod.Labels()); });
    return pods;
  }

  ScaledPods PodsOf(const Look& look) const {
    return {.ns = std::string(look.scaler.Namespace()),
            .selector = std::string(look.target.Selector()),
            .pods = SelectedPods(look),
            .replicas = look.target.Replicas(),
            .current_replicas = look.target.CurrentReplicas(),
            .tolerance = ToleranceOf(look.scaler, options_.tolerance),
            .periods = options_.start_periods,
            .now = look.now,
            .history = look.scaler.Annotation(kMetricsHistory) == "true" ? &look.past.usages : nullptr};
  }

  // How far the proposal may be followed now.
  Goal Limited(Look& look, Proposals& proposals) const {
    const MetricProposal& proposal = *proposals.largest;
    const int64_t replicas = look.target.Replicas();
    look.status.Set(kScalingActive, true, "ValidMetricFound",
                    "the HPA was able to successfully calculate a replica count from " + proposal.metric);
    Goal goal{.reason = "", .metrics = std::move(proposals.metrics)};
    if (proposal.replicas > replicas) goal.reason = proposal.metric + " above target";
    if (proposal.replicas < replicas) goal.reason = "All metrics below target";
    const Time steady = look.view.steady();
    look.past.history.Forget(steady, options_.downscale_stabilization);
    const LimitedReplicas limited =
        Limit(look.scaler, {replicas, proposal.replicas, options_.downscale_stabilization}, look.past.history, steady);
    look.status.Set(kAbleToScale, true, limited.stabilized);
    look.status.Set(kScalingLimited, limited.is_limited, limited.limited);
    goal.replicas = limited.replicas;
    // An autoscaler that may no longer go to zero comes back from there.
    if (replicas == 0 && goal.replicas < look.scaler.MinReplicas()) {
      goal.replicas = look.scaler.MinReplicas();
      if (goal.reason.empty()) goal.reason = kBelowMin;
    }
    return goal;
  }

  const AutoscalerOptions options_;
  // Recommendations and changes, which limit the next ones. Kubernetes forgets them in a restart, too.
  mutable std::map<std::string, Past> past_;
};

}  // namespace

std::unique_ptr<Controller> MakeHorizontalPodAutoscaler(const ControllerOptions& options) {
  return std::make_unique<AutoscalerController>(options.autoscaler);
}

}  // namespace kp::controllers
