// The fields of volumes, of claims to them and of their classes.
#pragma once

#include <string>
#include <string_view>

#include "reference/api/views/metadata.h"

namespace kp::api {

inline constexpr std::string_view kOldClassAnnotation = "volume.beta.kubernetes.io/storage-class";

// The class of a volume or a claim; null if it names none. The deprecated annotation takes precedence over the field.
inline const Value& StorageClassNameOf(const Value& object KP_BORROWED) {
  const Value& annotated = object["metadata"]["annotations"][kOldClassAnnotation];
  return annotated.is_null() ? object["spec"]["storageClassName"] : annotated;
}

// What a volume's spec.claimRef says; all "" when it has none.
struct ClaimReference {
  std::string ns;
  std::string name;
  std::string uid;

  static ClaimReference Of(const Value& value) {
    return {value["namespace"].str(), value["name"].str(), value["uid"].str()};
  }
};

class PersistentVolumeView : public MetadataView {
 public:
  using MetadataView::MetadataView;

  const Value& Spec() const { return object()["spec"]; }
  std::string_view StorageClassName() const { return StorageClassNameOf(object()).AsString(); }
  std::string_view VolumeMode() const { return Spec()["volumeMode"].AsString("Filesystem"); }
  const Value& Storage() const { return Spec()["capacity"]["storage"]; }  // a quantity
  std::string_view ReclaimPolicy() const { return Spec()["persistentVolumeReclaimPolicy"].AsString(); }
  std::string_view CsiDriver() const { return Spec()["csi"]["driver"].AsString(); }
  std::string_view CsiVolumeHandle() const { return Spec()["csi"]["volumeHandle"].AsString(); }
  // The claim that it is bound to or reserved for, see ClaimReference; null when it is free.
  const Value& ClaimRef() const { return Spec()["claimRef"]; }
  // A node selector: from where it can be reached. Null: from everywhere.
  const Value& RequiredNodes() const { return Spec()["nodeAffinity"]["required"]; }
  std::string_view Phase() const { return object()["status"]["phase"].AsString(); }
};

class PersistentVolumeClaimView : public MetadataView {
 public:
  using MetadataView::MetadataView;

  const Value& Spec() const { return object()["spec"]; }
  std::string_view VolumeName() const { return Spec()["volumeName"].AsString(); }  // "" until it has one
  std::string_view StorageClassName() const { return StorageClassNameOf(object()).AsString(); }
  std::string_view VolumeMode() const { return Spec()["volumeMode"].AsString("Filesystem"); }
  const Value& RequestedStorage() const { return Spec()["resources"]["requests"]["storage"]; }  // a quantity
  const Value& Selector() const { return Spec()["selector"]; }
  std::string_view Phase() const { return object()["status"]["phase"].AsString(); }
};

class StorageClassView : public MetadataView {
 public:
  using MetadataView::MetadataView;

  std::string_view Provisioner() const { return object()["provisioner"].AsString(); }
  std::string_view ReclaimPolicy() const { return object()["reclaimPolicy"].AsString("Delete"); }
  bool WaitsForFirstConsumer() const { return object()["volumeBindingMode"].AsString() == "WaitForFirstConsumer"; }
};

}  // namespace kp::api
