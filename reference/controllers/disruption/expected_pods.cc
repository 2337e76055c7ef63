#include "reference/controllers/disruption/expected_pods.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "reference/api/views/workload.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/controllers/framework/collected_resources.h"

namespace kp::controllers {
namespace {

using api::OwnerReference;
using api::PodView;
using api::WorkloadView;
using client::kDeployments;
using client::kReplicaSets;
using client::Resource;

// The object that an owner reference means; absent if it is gone.
WorkloadView Owner(const ClusterView& view, const Resource& resource, std::string_view ns,
                   const OwnerReference& reference) {
  const WorkloadView owner(view.Get(resource, ns, reference.name));
  return owner.Uid() == reference.uid ? owner : WorkloadView(api::Value());
}

// Returns a Scale, which has its uid and replicas in the same places as a workload. It is absent until it is read.
Result<WorkloadView> CustomScaleOf(const Resource& resource, const PodView& pod, const OwnerReference& controller,
                                   Questions& questions) {
  const client::ObjectRef ref{resource, std::string(pod.Namespace()), controller.name, "scale"};
  const api::ApiResult<api::Value>* answer = questions.Ask(client::PathOf(ref));
  if (answer == nullptr) return WorkloadView(api::Value());
  if (!answer->ok() && !answer->error().IsNotFound()) return Status(Code::kUnavailable, answer->error().message());
  if (!answer->ok() || WorkloadView(**answer).Uid() != controller.uid) {
    return Status(Code::kNotFound, "found no controllers with a scale subresource for pod " + Quote(pod.Name()));
  }
  // A Scale omits zero replicas.
  const api::Value& scale = **answer;
  return WorkloadView(scale.With({"spec", "replicas"}, scale["spec"]["replicas"].AsInt()));
}

// What decides how many pods there are like this one: its controller, or the Deployment above that.
Result<WorkloadView> ScaleOf(const ClusterView& view, const PodView& pod, const OwnerReference& controller,
                             Questions& questions) {
  const std::optional<Resource> resource = ResourceOfKind(view, controller.api_version, controller.kind);
  if (!resource) {
    return Status(Code::kNotFound,
                  "no matches for kind " + Quote(controller.kind) + " in version " + Quote(controller.api_version));
  }
  const bool is_custom = !view.Get(client::kCustomResourceDefinitions, resource->QualifiedName()).is_null();
  if (is_custom) return CustomScaleOf(*resource, pod, controller, questions);
  const std::vector<Resource>& scalable = ScalableResources();
  if (std::ranges::find(scalable, *resource) == scalable.end()) {
    return Status(Code::kFailedPrecondition, resource->QualifiedName() + " does not implement the scale subresource");
  }
  const WorkloadView owner = Owner(view, *resource, pod.Namespace(), controller);
  if (owner.IsAbsent()) return Status(Code::kNotFound, "found no controllers for pod " + Quote(pod.Name()));
  const std::optional<OwnerReference> above = owner.ControllerOf();
  if (*resource != kReplicaSets || !above || above->kind != "Deployment") return owner;
  const WorkloadView deployment = Owner(view, kDeployments, pod.Namespace(), *above);
  return deployment.IsAbsent() ? owner : deployment;
}

}  // namespace

const std::vector<Resource>& ScalableResources() {
  static const auto* list =
      new std::vector<Resource>{kDeployments, kReplicaSets, client::kReplicationControllers, client::kStatefulSets};
  return *list;
}

Result<ExpectedPods> ExpectedPodsOf(const ClusterView& view, const std::vector<PodView>& pods, Questions& questions) {
  ExpectedPods expected;
  std::set<std::string, std::less<>> controllers;        // those of pods that were looked at, by uid
  std::map<std::string, int64_t, std::less<>> replicas;  // by the uid of what asks for them
  for (const PodView& pod : pods) {
    const std::optional<OwnerReference> controller = pod.ControllerOf();
    if (!controller) {
      expected.has_unmanaged = true;
      continue;
    }
    if (!controllers.insert(controller->uid).second) continue;
    const Result<WorkloadView> scale = ScaleOf(view, pod, *controller, questions);
    if (!scale.ok()) return scale.status();
    replicas[std::string(scale->Uid())] = scale->Replicas();
  }
  for (const auto& [uid, count] : replicas) expected.count += count;
  return expected;
}

}  // namespace kp::controllers
