#include "conformance/guest/pod_rules.h"

#include <utility>

#include "conformance/guest/direct_call.h"
#include "conformance/guest/namespace_level.h"
#include "conformance/guest/probe_site.h"
#include "conformance/guest/refusal.h"
#include "fixtures/backends/cluster/own_images.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

// It has an item in each list that injectors add to. Some injectors skip pods without a service account token.
Value SamplePod(const TestSettings& settings, const std::vector<std::string>& args = {}) {
  const Value volume = Obj({{"name", "v"}, {"emptyDir", Value::EmptyObject()}});
  return settings.Fit(ProbePod(settings, "sample", "sample", args)
                          .Without({"spec", "automountServiceAccountToken"})
                          .With({"spec", "initContainers"}, Arr({settings.image.Container("first", {"true"})}))
                          .With({"spec", "volumes"}, Arr({volume})));
}

// A policy may require every namespace to name its level.
Result<ProbeSite> CreateSiteForRules(fixtures::Cluster& cluster, TestSettings& settings) {
  Result<ProbeSite> site = CreateProbeSite(cluster, settings);
  if (site.ok() || settings.namespace_labels.Has(kEnforceLabel) || PolicyIn(site.status().message()).empty())
    return site;
  settings.rules.level = "restricted";
  Result<ProbeSite> labelled = CreateProbeSite(cluster, settings);
  if (!labelled.ok()) settings.rules.level.clear();
  return labelled;
}

// An injected container, such as one that sets up a mesh's routing, may need more than the cluster's default level.
api::ApiResult<Value> TrySample(fixtures::Cluster& cluster, const std::string& ns, TestSettings& settings,
                                const Value& pod) {
  api::ApiResult<Value> made = DryRunPod(cluster, ns, pod);
  if (settings.namespace_labels.Has(kEnforceLabel)) return made;
  for (const char* level : {"baseline", "privileged"}) {
    if (!ViolatesPodSecurity(made) || !RaiseNamespace(cluster, ns, level, pod, settings.rules.ignores_level_label).ok())
      break;
    made = DryRunPod(cluster, ns, pod);
    if (!ViolatesPodSecurity(made)) settings.rules.level = level;
  }
  return made;
}

// A policy may forbid a field that pods get only to satisfy other policies, such as a CPU limit or a sysctl.
void OmitRejectedFields(fixtures::Cluster& cluster, const std::string& ns, TestSettings& settings) {
  const auto try_server = [&] { return TrySample(cluster, ns, settings, SamplePod(settings, {"http"})); };
  const api::ApiResult<Value> made = try_server();
  const std::string policy = made.ok() ? "" : ForeignPolicyIn(made.error().message(), "", ns, {});
  if (policy.empty()) return;
  const std::string why = "a policy rejects the usual pods: " + policy;
  const PodRules usual = settings.rules;
  const PodRules without_resources = Omitting(usual, PodAspect::kResources, why);
  for (PodRules rules : {without_resources, Omitting(usual, PodAspect::kSecurity, why),
                         Omitting(without_resources, PodAspect::kSecurity, why)}) {
    rules.level = settings.rules.level;  // an earlier attempt may have raised the namespace
    settings.rules = std::move(rules);
    if (try_server().ok()) return;
  }
  settings.rules = usual;
}

// A pod that a policy rejects makes its test not applicable, but any other error would fail every test with a pod.
Status CheckPatchOnCluster(fixtures::Cluster& cluster, const std::string& ns, TestSettings settings,
                           const api::ApiStatus& refusal) {
  if (!IsVerdict(refusal) || !PolicyIn(refusal.message()).empty()) return Status::Ok();
  settings.rules.patch = {};
  const api::ApiResult<Value> unpatched = DryRunPod(cluster, ns, SamplePod(settings));
  if (!unpatched.ok() && PolicyIn(unpatched.error().message()).empty()) return Status::Ok();
  return {Code::kInvalidArgument, "--pod-patch: the cluster rejects the patched pods: " + refusal.message()};
}

}  // namespace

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

Status LearnPodRules(fixtures::Cluster& cluster, TestSettings& settings, const std::function<bool()>& is_broken) {
  const Result<ProbeSite> site = CreateSiteForRules(cluster, settings);
  if (!site.ok()) return Status::Ok();
  settings.rules.defaulted = DefaultedResources(ReadDirectly(cluster, site->PathOf(client::kLimitRanges)));
  const auto first = CallDirectly(cluster, {"POST", site->PathOf(client::kPods) + "?dryRun=All", SamplePod(settings)});
  if (!first.ok() && first.error().code() >= 500 && is_broken()) return Status::Ok();
  OmitRejectedFields(cluster, site->ns, settings);
  const Value pod = SamplePod(settings);
  const api::ApiResult<Value> made = TrySample(cluster, site->ns, settings, pod);
  if (made.ok()) settings.rules.sidecars = SidecarsIn(pod, *made);
  const auto pulls = [](const api::ApiResult<Value>& tried) {
    // The image and the policy of an injected container say nothing about those of the tests.
    return tried.ok() && std::ranges::any_of((*tried)["spec"]["containers"].items(), [](const Value& container) {
             return container["name"] == Value("c") && !fixtures::PulledOwnImage(container).empty();
           });
  };
  settings.rules.forces_pulls = settings.image.IsPreloaded() && (pulls(first) || pulls(made));
  settings.rules.enforces_restricted =
      ViolatesPodSecurity(DryRunPod(cluster, site->ns, pod.Without({"spec", "securityContext"})));
  const bool blames_patch = !made.ok() && !settings.rules.patch.is_null();
  Status status = blames_patch ? CheckPatchOnCluster(cluster, site->ns, settings, made.error()) : Status::Ok();
  (void)CallDirectly(cluster, {"DELETE", "/api/v1/namespaces/" + site->ns});  // the run's clean-up also finds it
  return status;
}

}  // namespace kp::conformance
