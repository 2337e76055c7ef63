#include "conformance/guest/pod_rules.h"

#include <utility>

#include "conformance/guest/direct_call.h"
#include "conformance/guest/namespace_level.h"
#include "conformance/guest/probe_site.h"
#include "conformance/guest/refusal.h"
#include "conformance/test_image.h"
#include "fixtures/backends/cluster/own_images.h"
#include "reference/api/selectors/node_selector.h"
#include "reference/api/selectors/toleration.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

PodRules& MutableRules() {
  static auto* rules = new PodRules;
  return *rules;
}

// It has an item in each list that injectors add to. Some injectors skip pods without a service account token.
Value SamplePod(const std::vector<std::string>& args = {}) {
  const Value volume = Obj({{"name", "v"}, {"emptyDir", Value::EmptyObject()}});
  return FitProbePod(ProbePod("sample", "sample", args)
                         .Without({"spec", "automountServiceAccountToken"})
                         .With({"spec", "initContainers"}, Arr({TestContainer("first", {"true"})}))
                         .With({"spec", "volumes"}, Arr({volume})));
}

// A policy may require every namespace to name its level.
Result<ProbeSite> CreateSiteForRules(fixtures::Cluster& cluster, const std::string& mark, const Value& labels) {
  Result<ProbeSite> site = CreateProbeSite(cluster, mark, labels);
  if (site.ok() || labels.Has(kEnforceLabel) || PolicyIn(site.status().message()).empty()) return site;
  MutableRules().level = "restricted";
  Result<ProbeSite> labelled = CreateProbeSite(cluster, mark, labels);
  if (!labelled.ok()) MutableRules().level.clear();
  return labelled;
}

// An injected container, such as one that sets up a mesh's routing, may need more than the cluster's default level.
api::ApiResult<Value> TryAtLowestLevel(fixtures::Cluster& cluster, const std::string& ns, const Value& pod) {
  api::ApiResult<Value> made = DryRunPod(cluster, ns, pod);
  for (const char* level : {"baseline", "privileged"}) {
    if (!ViolatesPodSecurity(made) || !RaiseNamespace(cluster, ns, level, pod).ok()) break;
    made = DryRunPod(cluster, ns, pod);
    if (!ViolatesPodSecurity(made)) MutableRules().level = level;
  }
  return made;
}

api::ApiResult<Value> TrySample(fixtures::Cluster& cluster, const std::string& ns, const Value& labels,
                                const Value& pod) {
  return labels.Has(kEnforceLabel) ? DryRunPod(cluster, ns, pod) : TryAtLowestLevel(cluster, ns, pod);
}

// A policy may forbid a field that pods get only to satisfy other policies, such as a CPU limit or a sysctl.
void OmitRejectedFields(fixtures::Cluster& cluster, const std::string& ns, const Value& labels) {
  const auto try_server = [&] { return TrySample(cluster, ns, labels, SamplePod({"http"})); };
  const api::ApiResult<Value> made = try_server();
  const std::string policy = made.ok() ? "" : ForeignPolicyIn(made.error().message(), "", ns, {});
  if (policy.empty()) return;
  const std::string why = "a policy rejects the usual pods: " + policy;
  const PodRules usual = CurrentPodRules();
  const PodRules without_resources = Omitting(usual, PodAspect::kResources, why);
  for (PodRules rules : {without_resources, Omitting(usual, PodAspect::kSecurity, why),
                         Omitting(without_resources, PodAspect::kSecurity, why)}) {
    rules.level = CurrentPodRules().level;  // an earlier attempt may have raised the namespace
    UsePodRules(std::move(rules));
    if (try_server().ok()) return;
  }
  UsePodRules(usual);
}

// A pod that a policy rejects makes its test not applicable, but any other error would fail every test with a pod.
Status CheckPatchOnCluster(fixtures::Cluster& cluster, const std::string& ns, const api::ApiStatus& refusal) {
  if (!IsVerdict(refusal) || !PolicyIn(refusal.message()).empty()) return Status::Ok();
  const Value patch = std::exchange(MutableRules().patch, Value());
  const api::ApiResult<Value> unpatched = DryRunPod(cluster, ns, SamplePod());
  MutableRules().patch = patch;
  if (!unpatched.ok() && PolicyIn(unpatched.error().message()).empty()) return Status::Ok();
  return {Code::kInvalidArgument, "--pod-patch: the cluster rejects the patched pods: " + refusal.message()};
}

}  // namespace

const PodRules& CurrentPodRules() { return MutableRules(); }
void UsePodRules(PodRules rules) { MutableRules() = std::move(rules); }

FitOptions CurrentFitOptions() {
  const PodRules& rules = CurrentPodRules();
  return {.patch = rules.patch,
          .defaulted = rules.defaulted,
          .injected = rules.sidecars.names,
          .omitted = rules.omitted,
          .forces_pulls = rules.forces_pulls};
}

Value FitProbePod(const Value& pod) { return CurrentPodRules().enabled ? FitPod(pod, CurrentFitOptions()) : pod; }

bool PodPatchSelects(const Value& node) {
  const Value& spec = CurrentPodRules().patch["spec"];
  const Value& required = spec["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
  return api::AllowsNode(spec["nodeSelector"], required, node);
}

bool PodPatchTolerates(const Value& taint) {
  return api::Tolerated(CurrentPodRules().patch["spec"]["tolerations"], taint);
}

std::set<std::string> DefaultedResources(const Value& limit_ranges) {
  std::set<std::string> names;
  for (const Value& range : limit_ranges["items"].items()) {
    for (const Value& item : range["spec"]["limits"].items()) {
      // The API server derives this field from `default`, `max` and `min`.
      for (const api::Member& amount : item["defaultRequest"].members()) names.emplace(amount.key.text());
    }
  }
  return names;
}

PodRules Omitting(PodRules rules, PodAspect aspect, const std::string& why) {
  rules.omitted.Add(aspect);
  std::vector<std::string> fields;
  if (rules.omitted.Has(PodAspect::kSecurity)) fields.emplace_back("restricted security context");
  if (rules.omitted.Has(PodAspect::kResources)) fields.emplace_back("default requests and limits");
  rules.fallback = "pods have no " + Join(fields, " and no ") + ", because " + why;
  return rules;
}

Status LearnPodRules(fixtures::Cluster& cluster, const std::string& mark, const Value& namespace_labels,
                     const std::function<bool()>& is_broken) {
  const Result<ProbeSite> site = CreateSiteForRules(cluster, mark, namespace_labels);
  if (!site.ok()) return Status::Ok();
  MutableRules().defaulted = DefaultedResources(ReadDirectly(cluster, site->PathOf(client::kLimitRanges)));
  const auto first = CallDirectly(cluster, {"POST", site->PathOf(client::kPods) + "?dryRun=All", SamplePod()});
  if (!first.ok() && first.error().code() >= 500 && is_broken()) return Status::Ok();
  OmitRejectedFields(cluster, site->ns, namespace_labels);
  const Value pod = SamplePod();
  const api::ApiResult<Value> made = TrySample(cluster, site->ns, namespace_labels, pod);
  if (made.ok()) MutableRules().sidecars = SidecarsIn(pod, *made);
  const auto pulls = [](const api::ApiResult<Value>& tried) {
    // The image and the policy of an injected container say nothing about those of the tests.
    return tried.ok() && std::ranges::any_of((*tried)["spec"]["containers"].items(), [](const Value& container) {
             return container["name"] == Value("c") && !fixtures::PulledOwnImage(container).empty();
           });
  };
  MutableRules().forces_pulls = IsPreloadedImage() && (pulls(first) || pulls(made));
  MutableRules().enforces_restricted =
      ViolatesPodSecurity(DryRunPod(cluster, site->ns, pod.Without({"spec", "securityContext"})));
  const bool blames_patch = !made.ok() && !CurrentPodRules().patch.is_null();
  Status status = blames_patch ? CheckPatchOnCluster(cluster, site->ns, made.error()) : Status::Ok();
  (void)CallDirectly(cluster, {"DELETE", "/api/v1/namespaces/" + site->ns});  // the run's clean-up also finds it
  return status;
}

}  // namespace kp::conformance
