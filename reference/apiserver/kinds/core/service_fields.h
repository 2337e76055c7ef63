// What of a Service depends on its type, and the parts of its hooks.
// Source: kubernetes pkg/apis/core/validation/validation.go (validateService), pkg/registry/core/service.
#pragma once

#include "reference/api/cidr.h"
#include "reference/api/field_cause.h"
#include "reference/api/value.h"

namespace kp::apiserver {

// Has one handed out, unless it is headless.
bool NeedsClusterIp(const api::Value& service);
// Ports without a number get one.
bool NeedsNodePorts(const api::Value& service);
// NodePort and LoadBalancer. Numbers that are asked for are taken even where none would be handed out.
bool MayHaveNodePorts(const api::Value& service);
// A port on each node that says whether the node has pods of the Service.
bool NeedsHealthCheck(const api::Value& service);
bool IsHeadless(const api::Value& service);
bool IsExternallyAccessible(const api::Value& service);

// The defaults and rules for address families that hold on any cluster.
api::Value WithFamilies(const api::Value& service);
api::FieldCauses CheckFamilies(const api::Value& service);
// Those that depend on the families of the cluster, the primary one first. `old` is null for a new Service.
api::Value WithClusterFamilies(const api::Value& service, const api::Value& old,
                               const std::vector<api::IpFamily>& cluster);
api::FieldCauses CheckClusterFamilies(const api::Value& service, const api::Value& old,
                                      const std::vector<api::IpFamily>& cluster);

// What a client leaves out of an update stays, and what the new type has no use for goes.
api::Value KeptByService(const api::Value& service, const api::Value& old);

api::FieldCauses CheckService(const api::Value& service);
api::FieldCauses CheckServiceUpdate(const api::Value& service, const api::Value& old);
api::FieldCauses CheckServiceStatus(const api::Value& service, const api::Value& old);

}  // namespace kp::apiserver
