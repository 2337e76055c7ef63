// The constraints and defaults of PersistentVolumes, claims and their classes. The stored volume and the stored claim
// have different classes that do not exist, so they are never bound.
#include "conformance/properties/constraint_table.h"

namespace kp::conformance {
namespace {

constexpr Rule kVolumeFields{"The fields of a PersistentVolume have their documented values and defaults.",
                             "reference/kubernetes-api/config-and-storage-resources/persistent-volume-v1/",
                             "4cae35b5e4 b1386a67e8 cc289abba8 fb367e1c59 a0e74b49c2 64bda79562"};
constexpr char kVolumeTable[] = R"(
object:
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], storageClassName: kubeproof-no-claims,
         csi: {driver: none.kubeproof.test, volumeHandle: none}}
fields:
- {at: [metadata/name], only: create, valid: [1.kubeproof-b, {text: 253}]}
- {at: [spec/capacity], valid: [{storage: "1"}], invalid: [null, {storage: "-1"}, {storage: 1Gi, cpu: "1"}, {cpu: "1"}]}
- at: [spec/accessModes]
  valid: [[ReadWriteOncePod], [ReadWriteMany, ReadOnlyMany, ReadWriteOnce]]
  invalid: [[RWO], [ReadWriteOnce, ReadOnlyOnce], [ReadWriteOncePod, ReadOnlyMany], [ReadWriteOnce, ReadWriteOncePod]]
- {at: [spec/volumeMode], only: create, valid: [Block], invalid: [block], becomes: [[null, Filesystem]]}
- {at: [spec/persistentVolumeReclaimPolicy], valid: [Delete], invalid: [Keep], becomes: [[null, Retain]]}
- {at: [spec/mountOptions], valid: [[ro, "no such option"]]}
- {at: [spec/volumeAttributesClassName], since: 34, valid: [gold], invalid: [""]}
- {at: [spec/csi], only: create, invalid: [{driver: none.kubeproof.test}, {volumeHandle: none}]}
- {at: [spec], only: create, merge: true, invalid: [{csi: null, local: {path: /none}}]}
- at: [spec/nodeAffinity/required/nodeSelectorTerms]
  only: create
  valid: [[{matchExpressions: [{key: a, operator: Gt, values: ["1"]}]}]]
  invalid: [[], [{matchExpressions: [{key: a, operator: Exists}]}, {matchExpressions: [{key: a, operator: In}]}]]
- {at: [status/phase], only: create, becomes: [[null, Pending], [Bound, Pending]]}
- {at: [spec/capacity/storage], only: status, becomes: [[2Gi, 1Gi]]}
)";

constexpr Rule kClaimFields{
    "The fields of a claim have their documented values and defaults. Its two data sources are equal and immutable.",
    "reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/",
    "44095a8b83 1351a69124 37ccf42764 3432c30697 db61051f5b 8b1346305f 1daa01b751 4c7a990e25 def5347b53 a580476f0a "
    "f126e2fabc"};
constexpr char kClaimTable[] = R"(
object:
  spec: {resources: {requests: {storage: 1Gi}}, accessModes: [ReadWriteOnce], storageClassName: kubeproof-no-volumes}
fields:
- {at: [metadata/name], only: create, valid: [1.a-b, {text: 253}]}
- {at: [spec/resources/requests], only: create, invalid: [null, {storage: "-1"}]}
- at: [spec/accessModes]
  only: create
  valid: [[ReadWriteOncePod], [ReadWriteMany, ReadOnlyMany]]
  invalid: [[RWO], [ReadWriteOnce, ReadOnlyOnce], [ReadWriteOncePod, ReadOnlyMany], [ReadWriteMany, ReadWriteOncePod]]
- {at: [spec/volumeMode], only: create, valid: [Block], invalid: [block], becomes: [[null, Filesystem]]}
- {at: [spec/storageClassName], only: create, valid: [""]}
- {at: [spec/storageClassName], only: update, invalid: [kubeproof-other]}
- {at: [spec/selector], only: create, invalid: [{matchExpressions: [{key: a, operator: Gt, values: ["1"]}]}]}
- at: [spec]
  only: create
  merge: true
  valid: [{dataSource: {kind: PersistentVolumeClaim, name: a}, dataSourceRef: {kind: PersistentVolumeClaim, name: a}}]
  becomes:
  - [{dataSource: {kind: PersistentVolumeClaim, name: a}}, {dataSourceRef: {kind: PersistentVolumeClaim, name: a}}]
  - [{dataSourceRef: {kind: PersistentVolumeClaim, name: a}}, {dataSource: {kind: PersistentVolumeClaim, name: a}}]
  - - {dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: a}}
    - {dataSourceRef: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: a}}
  - - {dataSourceRef: {apiGroup: kubeproof.test, kind: Seed, name: a}}
    - {dataSource: {apiGroup: kubeproof.test, kind: Seed, name: a}}
  - [{dataSource: {kind: Secret, name: a}}, {dataSource: null, dataSourceRef: null}]
  - [{dataSource: {apiGroup: kubeproof.test, kind: VolumeSnapshot, name: a}}, {dataSource: null, dataSourceRef: null}]
  invalid:
  - {dataSourceRef: {kind: Secret, name: a}}
  - {dataSourceRef: {kind: PersistentVolumeClaim}}
  - {dataSource: {kind: PersistentVolumeClaim, name: a}, dataSourceRef: {kind: PersistentVolumeClaim, name: b}}
  - dataSource: {kind: PersistentVolumeClaim, name: a}
    dataSourceRef: {apiGroup: kubeproof.test, kind: PersistentVolumeClaim, name: a}
- {at: [spec/dataSource, spec/dataSourceRef], only: update, invalid: [{kind: PersistentVolumeClaim, name: a}]}
- {at: [status/phase], only: create, becomes: [[null, Pending], [Bound, Pending]]}
- {at: [status/phase], only: update, becomes: [[Bound, Pending]]}
- {at: [spec/resources/requests/storage], only: status, becomes: [[2Gi, 1Gi]]}
- at: [status/allocatedResourceStatuses]
  only: status
  since: 34
  valid: [{storage: NodeResizePending, example.com/size: ControllerResizeInProgress}]
  invalid: [{storage: Resizing}, {size: NodeResizePending}]
- at: [status/allocatedResources]
  only: status
  since: 34
  valid: [{storage: 2Gi, example.com/size: "1"}]
  invalid: [{size: "1"}, {kubernetes.io/size: "1"}]
)";

constexpr Rule kClassFields{"The fields of a StorageClass have their documented values, limits and defaults.",
                            "concepts/storage/storage-classes/",
                            "ae2b6f6110 d9f9588f9d 182db26610 3d60f1fb82 995481f067 a1b0ca5054"};
constexpr char kClassTable[] = R"(
only: create
object: {provisioner: none.kubeproof.test}
fields:
- {at: [metadata/name], valid: [1.kubeproof-b], invalid: [Upper, a_b, {text: 254}]}
- {at: [provisioner], invalid: [null]}
- {at: [reclaimPolicy], valid: [Retain], invalid: [Keep], becomes: [[null, Delete]]}
- {at: [volumeBindingMode], valid: [WaitForFirstConsumer], invalid: [Later], becomes: [[null, Immediate]]}
- {at: [mountOptions], valid: [["no such option"]]}
- {at: [parameters], valid: [{entries: 512}, {a: {text: 262143}}], invalid: [{entries: 513}, {ab: {text: 262143}}]}
- {at: [allowedTopologies], invalid: [[{matchLabelExpressions: [{key: a}]}], [{matchLabelExpressions: [{values: [a]}]}]]}
)";

constexpr Rule kAttributesFields{"A VolumeAttributesClass has a driver, and at most 512 immutable parameters.",
                                 "concepts/storage/volume-attributes-classes/", "9d6b0a3d13 7a834b0353"};
constexpr char kAttributesTable[] = R"(
since: 34
object: {driverName: none.kubeproof.test, parameters: {a: b}}
fields:
- {at: [driverName], invalid: [null]}
- {at: [parameters], only: create, valid: [{entries: 512}], invalid: [{entries: 513}]}
- {at: [parameters], only: update, valid: [{a: b}], invalid: [{a: c}, {a: b, c: d}]}
)";

}  // namespace

BEHAVIOUR("properties/storage/fields") {
  CheckConstraintTables(t, {{client::kPersistentVolumes, kVolumeFields, kVolumeTable},
                            {client::kPersistentVolumeClaims, kClaimFields, kClaimTable},
                            {client::kStorageClasses, kClassFields, kClassTable},
                            {client::kVolumeAttributesClasses, kAttributesFields, kAttributesTable}});
}

}  // namespace kp::conformance
