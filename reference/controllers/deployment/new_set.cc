#include "reference/controllers/deployment/new_set.h"

#include "reference/controllers/framework/template_hash.h"

namespace kp::controllers {

using api::DeploymentView;
using api::Obj;
using api::Value;
using api::WorkloadView;

namespace {

// Annotations that say something about one object alone, and are not copied from the Deployment to its sets.
bool IsOwnAnnotation(std::string_view key) {
  return key == "kubectl.kubernetes.io/last-applied-configuration" || key == kRevision || key == kRevisionHistory ||
         key == kDesiredReplicas || key == kMaxReplicas;
}

}  // namespace

Value WithRevision(const Value& set, const DeploymentView& deployment, int64_t revision) {
  const WorkloadView before(set);
  Value annotations = before.Annotations().is_null() ? Value::EmptyObject() : before.Annotations();
  for (const api::Member& member : deployment.Annotations().members()) {
    if (!IsOwnAnnotation(member.key.text())) annotations = annotations.With(member.key.text(), member.value);
  }
  const int64_t old_revision = RevisionOf(before);
  if (old_revision != revision) {
    if (old_revision > 0) {
      const std::string history(before.Annotation(kRevisionHistory));
      annotations =
          annotations.With(kRevisionHistory, (history.empty() ? "" : history + ",") + std::to_string(old_revision));
    }
    annotations = annotations.With(kRevision, std::to_string(revision));
  }
  return set.With({"metadata", "annotations"}, annotations);
}

Value WithReplicas(const Value& set, const DeploymentView& deployment, int64_t replicas) {
  const int64_t most = deployment.Replicas() + BoundsOf(deployment).max_surge;
  return set.With({"spec", "replicas"}, replicas)
      .With({"metadata", "annotations", kDesiredReplicas}, std::to_string(deployment.Replicas()))
      .With({"metadata", "annotations", kMaxReplicas}, std::to_string(most));
}

Value NewReplicaSet(const DeploymentView& deployment, const ReplicaSetList& sets, int64_t revision) {
  const Value& pod_template = deployment.Template();
  const std::string hash = TemplateHash(pod_template, deployment.CollisionCount());
  const Value owner = api::OwnerReference::ToController(deployment.object()).ToValue();
  Value spec = Obj({{"selector", deployment.Selector().With({"matchLabels", kTemplateHash}, hash)},
                    {"template", pod_template.With({"metadata", "labels", kTemplateHash}, hash)}});
  if (deployment.MinReadySeconds() != 0) spec = spec.With("minReadySeconds", deployment.MinReadySeconds());
  const Value labels = api::MetadataView(pod_template).Labels().With(kTemplateHash, hash);
  const Value set = Obj({{"apiVersion", "apps/v1"},
                         {"kind", "ReplicaSet"},
                         {"metadata", Obj({{"name", NameWithHash(deployment.Name(), hash)},
                                           {"namespace", deployment.Namespace()},
                                           {"labels", labels},
                                           {"ownerReferences", api::Arr({owner})}})},
                         {"spec", spec}});
  const int64_t replicas = NewSetReplicas(deployment, sets, WorkloadView(Value()));
  return WithReplicas(WithRevision(set, deployment, revision), deployment, replicas);
}

}  // namespace kp::controllers
