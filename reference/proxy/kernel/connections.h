// The kernel's memory of connections whose addresses it has changed.
//
// It sends the datagrams of a client the same way as long as they come, also to an endpoint that is gone. TCP needs no
// help: its connections end.
#pragma once

#include <memory>
#include <string>

#include "reference/proxy/backend.h"
#include "reference/proxy/udp_flows.h"

namespace kp::proxy {

// Sets kube-proxy's timeouts in a network namespace. The kernel's own would end a half-closed connection after a
// minute.
Status SetTcpTimeouts(const std::string& network);

// Does what `backend` does, and then makes the kernel forget flows that lead elsewhere: to endpoints that have gone,
// also while no proxy ran, and past the Service where they are older than it. Its rules are all of one family.
// Source: kubernetes pkg/proxy/conntrack/cleanup.go, CleanStaleEntries.
std::unique_ptr<Backend> ForgetFlows(std::unique_ptr<Backend> backend, const std::string& network);

}  // namespace kp::proxy
