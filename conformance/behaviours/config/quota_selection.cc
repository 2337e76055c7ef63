// ResourceQuotas of some objects only: claims of one storage class, pods of one priority.
#include "conformance/behaviour.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/scheduling/priority_class.h"
#include "conformance/behaviours/storage/storage.h"
#include "reference/client/resources.h"

namespace kp::conformance {

using client::kPods;

BEHAVIOUR("config/quota/counts-storage-by-its-class") {
  const std::string group = t.UniqueName("class");
  const std::string of_class = group + ".storageclass.storage.k8s.io/requests.storage";
  LimitUse(t, "disks", Obj({{of_class, "1Gi"}, {"requests.storage", "3Gi"}}));
  t.Cite("15bc41bb58");
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  t.ExpectError(t.Create(kPersistentVolumeClaims, Claim("b", group, "1Gi")), 403, "Forbidden",
                "exceeded quota: disks, requested: " + of_class + "=1Gi");
  t.MustCreate(kPersistentVolumeClaims, Claim("b", "", "2Gi"));
  t.Cite("15bc41bb58 4eb50e27d6");
  t.ExpectError(t.Create(kPersistentVolumeClaims, Claim("c", "", "1Gi")), 403, "Forbidden",
                "exceeded quota: disks, requested: requests.storage=1Gi");
}

BEHAVIOUR("config/quota/selects-pods-by-their-priority") {
  const std::string priority = MustCreatePriorityClass(t, 1000);
  const auto important = [&](const char* name) { return Pod(name).With({"spec", "priorityClassName"}, priority); };
  t.Eventually("pods of the class can be created",
               [&] { return t.Create(kPods, important("try"), {.dry_run = true}).ok(); });
  const Value of_class = Obj({{"scopeName", "PriorityClass"}, {"operator", "In"}, {"values", Arr({priority})}});
  LimitUse(t, "important", Obj({{"pods", "1"}}),
           Obj({{"scopeSelector", Obj({{"matchExpressions", Arr({of_class})}})}}));
  t.Cite("0c809857e0 685320858d");
  t.MustCreate(kPods, Pod("a"));
  t.MustCreate(kPods, important("b"));
  t.ExpectError(t.Create(kPods, important("c")), 403, "Forbidden", "exceeded quota: important");
  t.MustCreate(kPods, Pod("c"));
}

}  // namespace kp::conformance
