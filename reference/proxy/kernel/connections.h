// The kernel's memory of connections whose addresses it has changed.
//
// It sends the datagrams of a client the same way as long as they come, also to an endpoint that is gone. TCP needs no
// help: its connections end.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reference/proxy/backend.h"

namespace kp::proxy {

// Who serves datagrams at these frontends.
using Served = std::map<Frontend, std::vector<Endpoint>>;
Served DatagramsOf(const Difference& difference);
Served DatagramsOf(const Rules& rules);

// Does what `backend` does, and then makes the kernel forget flows that lead elsewhere: to endpoints that have gone,
// also while no proxy ran, and past the Service where they are older than it. Its rules are all of one family.
// Source: kubernetes pkg/proxy/conntrack/cleanup.go, CleanStaleEntries.
std::unique_ptr<Backend> ForgetFlows(std::unique_ptr<Backend> backend, const std::string& network);

}  // namespace kp::proxy
