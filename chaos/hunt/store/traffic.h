// The operations of the random workloads of the hunt.
#pragma once

#include "chaos/hunt/store/load.h"

namespace kp::chaos {

// Each round draws its own plan, so that one bug does not hide another.
struct TrafficPlan {
  bool past_reads = false;  // transactions read an older revision beside their writes
  bool compactions = false;
  bool notices = false;          // watchers request a progress notification
  bool negative_starts = false;  // some watches start at revision -1
  bool future_starts = false;    // some watches start far ahead
};

// Puts, deletes and transactions on a few keys, with watches of all of them. Some watches last until `end`.
StoreLoad Traffic(const TrafficPlan& plan, Duration end, uint64_t seed);

// Each client puts a key with a lease, and then reads the key several times between two renewals.
StoreLoad LeaseTraffic(uint64_t seed);

// Returns how many keep-alive requests have renewed a lease. The store answers with a TTL of 0 if the lease is gone.
int64_t CountRenewals(const std::vector<history::Event>& events);

}  // namespace kp::chaos
