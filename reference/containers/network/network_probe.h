// Probes and lifecycle handlers that ask a pod over the network.
#pragma once

#include <string>

#include "reference/containers/runtime/http_action.h"
#include "reference/kubelet/runtime.h"

namespace kp::containers {

// core/v1 HTTPGetAction of a probe: any answer from 200 to 299 is good. So is a redirect to another host, with a
// warning; those to the same host are followed.
void ProbeHttp(runtime::Env& env, const InNetwork& inside, const std::string& pod_address, const api::Value& get,
               Duration limit, Completion<kubelet::ProbeResult> done);

// The same of a lifecycle handler: any answer will do.
void CallHook(runtime::Env& env, const InNetwork& inside, const std::string& pod_address, const api::Value& get,
              Duration limit, Completion<Status> done);

// core/v1 GRPCAction: the server's health service must say that it serves.
void ProbeGrpc(runtime::Env& env, const InNetwork& inside, const std::string& pod_address, const api::Value& grpc,
               Duration limit, Completion<Status> done);

// core/v1 TCPSocketAction: whether the port takes connections. The socket belongs to the network that the call is made
// in.
void ProbePort(runtime::Env& env, const std::string& pod_address, const api::Value& target, Duration limit,
               Completion<Status> done);

}  // namespace kp::containers
