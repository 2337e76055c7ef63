// What a pod's spec asks for one of its containers, in the runtime's terms.
#pragma once

#include "reference/kubelet/runtime.h"
#include "reference/kubelet/sources/pod_sources.h"

namespace kp::kubelet {

// `pod` with the status as it is now; `container` is one of its specs. Image, sandbox and attempt are left out.
// The error says what the container refers to and cannot have: `configmap "web" not found`.
Result<ContainerConfig> ContainerConfigOf(const api::Value& pod, const api::Value& container, const PodSources& sources,
                                          const NodeFacts& node);

// Whether a volumeMount has recursiveReadOnly Enabled or IfPossible.
bool WantsRecursiveReadOnly(const api::Value& mount);
// The configuration for a runtime without recursive read-only mounts. It is an error if `container` requires one.
Result<ContainerConfig> WithoutRecursiveReadOnly(ContainerConfig config, const api::Value& container);

Resources ResourcesOf(const api::Value& pod, const api::Value& container, const NodeFacts& node);

// "name_namespace(uid)", as events and messages tell a pod.
std::string FullNameOf(const api::Value& pod);

// The subject of an event about one of the pod's containers: the pod, with a fieldPath such as "spec.containers{web}".
api::Value ContainerInEvents(const api::Value& pod, std::string_view container);

// spec.hostname, or the pod's name as far as a host name may be long.
std::string HostnameOf(const api::Value& pod);
// With the domain of its subdomain, where it has one.
std::string FullHostnameOf(const api::Value& pod, const std::string& cluster_domain);

// A probe or handler with the number in place of a port's name. One that names no port of the container stays as it is.
api::Value WithPortNumber(const api::Value& handler, const api::Value& container);

}  // namespace kp::kubelet
