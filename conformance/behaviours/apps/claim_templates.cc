// The volumeClaimTemplates of a StatefulSet.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/reported_status.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance {
namespace {

Value SetWithClaimTemplates(const Value& templates) {
  return WithUnscheduledPods(Deployment("db", 1, Obj({{"app", "db"}})))
      .With("kind", "StatefulSet")
      .With({"spec", "serviceName"}, "db")
      .With({"spec", "volumeClaimTemplates"}, templates);
}

}  // namespace

BEHAVIOUR("apps/statefulset/refuses-an-empty-claim-template") {
  const Value set = SetWithClaimTemplates(Arr({Value::EmptyObject()}));
  t.ExpectError(t.Create(client::kStatefulSets, set, {.dry_run = true}), 422, "Invalid");
}

BEHAVIOUR("apps/statefulset/leaves-claims-of-another-controller") {
  const Value other = t.MustCreate(client::kConfigMaps, ConfigMap("other"));
  const Value owners = Arr({Obj(
      {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"name", "other"}, {"uid", UidOf(other)}, {"controller", true}})});
  t.MustCreate(kPersistentVolumeClaims, Claim("taken-db-0", "", "1Mi").With({"metadata", "ownerReferences"}, owners));
  t.MustCreate(kPersistentVolumeClaims, Claim("free-db-0", "", "1Mi"));
  t.MustCreate(client::kStatefulSets,
               SetWithClaimTemplates(Arr({Claim("taken", "", "1Mi"), Claim("free", "", "1Mi")}))
                   .With({"spec", "persistentVolumeClaimRetentionPolicy"}, Obj({{"whenDeleted", "Delete"}})));
  t.EventuallyObject(kPersistentVolumeClaims, "free-db-0", "the StatefulSet owns the claim without a controller",
                     [](const Value& claim) { return !claim["metadata"]["ownerReferences"].empty(); });
  t.Always("the other claim has no additional owner",
           [&] { return t.MustGet(kPersistentVolumeClaims, "taken-db-0")["metadata"]["ownerReferences"] == owners; });
}

}  // namespace kp::conformance
