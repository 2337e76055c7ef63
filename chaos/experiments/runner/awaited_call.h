// A call of a cluster's client, waited for.
#pragma once

#include <functional>

#include "fixtures/cluster/cluster.h"

namespace kp::chaos {

// kNotFound, kAlreadyExists or kUnavailable, with what the API server said.
Result<api::Value> AwaitCall(fixtures::Cluster& cluster, const std::function<void(client::ObjectDone)>& call);

}  // namespace kp::chaos
