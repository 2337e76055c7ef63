// The records that a Service has, by the specification of Kubernetes' DNS-based service discovery (version 1.0.1;
// chapters in the code are its).
#pragma once

#include <vector>

#include "reference/addons/dns/message.h"
#include "reference/api/value.h"

namespace kp::dns {

// Seconds that others may keep a record: short, since a Service that was replaced has another address.
inline constexpr uint32_t kTtl = 5;

// `domain` is the cluster's, such as cluster.local. Each record once, in an order of their own.
std::vector<Record> RecordsOf(const Name& domain, const api::Value& service, const std::vector<api::Value>& slices);

}  // namespace kp::dns
