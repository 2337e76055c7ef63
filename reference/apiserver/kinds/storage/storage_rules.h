// What volumes, claims and storage classes have in common, and the sources of volumes.
#pragma once

#include <string_view>

#include "reference/api/field_cause.h"
#include "reference/api/value.h"
#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// `missing` is what an empty list is told. ReadWriteOncePod stands alone.
void CheckAccessModes(const Checked& spec, std::string_view missing);
void CheckStorageAmount(const Checked& amount);
// storageClassName and volumeAttributesClassName, where they name one.
void CheckClassNames(const Checked& spec);
// Also of the claims that are made for the volumes of a pod.
void CheckClaimSpec(const Checked& spec);

// "iqn.2001-04.com.example:storage.disk1", "eui." and 16 letters or digits, "naa." and 32: RFC 3720 3.2.6.3.
bool IsIscsiName(std::string_view name);

// The storage that a PersistentVolume's spec names.
void CheckVolumeSource(const api::Value& spec, api::FieldCauses& causes);
api::Value VolumeSourceOf(const api::Value& spec);

// "ebs.csi.example.com", in a field; any case.
void CheckDriverName(const Checked& name);
// Of a storage class and of a class of volume attributes.
void CheckDriverField(const Checked& driver);
void CheckDriverParameters(const Checked& parameters);

// StorageObjectInUseProtection: the finalizer that keeps an object while something uses it.
api::Value WithFinalizer(const api::Value& object, std::string_view finalizer);

}  // namespace kp::apiserver
