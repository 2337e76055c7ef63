// Volumes, claims and classes that tests make. Cluster-scoped names are the test's own, and so is the class that its
// volumes and claims meet in: no test takes a volume of another.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/client/resources.h"

namespace kp::conformance {

using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kStorageClasses;

// A volume of a path of the node, ReadWriteOnce, kept when its claim goes.
Value HostVolume(std::string_view name, std::string_view storage_class, std::string_view size);
Value Claim(std::string_view name, const Value& storage_class, std::string_view size);
// Of the storage that a kubeproof node has built in.
Value LocalClass(std::string_view name, std::string_view binding_mode);

// A class that provisions volumes. On a user's cluster it is the default class, which may have another binding mode.
Value ProvisioningClass(Context& t, std::string_view binding_mode);
// Creates a volume for the nodes' /tmp, which needs no provisioner, and a claim that only this volume fits.
void MakeStaticClaim(Context& t, std::string_view claim, std::string_view access_mode = "ReadWriteOnce");
// The time that a provisioner, or a pod with one of its volumes, may take.
Duration StorageTime(Context& t);
// Waits for a pod with a provisioned volume.
Value AwaitConsumer(Context& t, const std::string& pod, std::string_view phase);

bool SaysBound(const Value& object);
// Both sides say so, and name each other; the volume's name.
std::string AwaitBinding(Context& t, const std::string& claim);
// A pod that runs `args` once with the claim at /data.
Value PodWithClaim(std::string_view name, std::string_view claim, const std::vector<std::string>& args);

// What its container "c" has told at its end.
std::string TextSeenBy(Context& t, std::string_view pod);

}  // namespace kp::conformance
