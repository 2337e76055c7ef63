// The UDP flows that a node must forget when its rules change. It would otherwise send the datagrams of a client the
// same way for as long as they come. Source: kubernetes pkg/proxy/conntrack/cleanup.go, CleanStaleEntries.
#pragma once

#include <map>
#include <vector>

#include "reference/proxy/rule_book.h"

namespace kp::proxy {

// The endpoints that serve datagrams at these frontends.
using Served = std::map<Frontend, std::vector<Endpoint>>;
Served DatagramsOf(const Difference& difference);
Served DatagramsOf(const Rules& rules);

// `destination` is the frontend's own address if the flow is older than the rules for it.
bool IsStaleFlow(const Served& served, const Frontend& frontend, const Endpoint& destination);

}  // namespace kp::proxy
