// The judgement of measured traffic, beside the same traffic without a fault.
#pragma once

#include <string>

#include "chaos/experiments/runner/traffic/traffic_log.h"
#include "reports/claim.h"

namespace kp::chaos {

// "99.2% of 1000 requests succeeded, p50 3ms, p99 41ms"
std::string Figures(const Measurement& measured, const std::string& unit);

// Whether `bad` of `all` requests are more than chance explains, given the same counts without a fault. Any is more if
// there was none without a fault.
bool ExceedsBaseline(int64_t bad, int64_t all, int64_t bad_before, int64_t all_before);

// Returns how traffic without any fault misses the objective by more than a few stray requests, or "".
std::string WhyMissedAlready(const Objective& objective, const Measurement& baseline, const std::string& unit);

// Adds the evidence that the traffic has met the objective, or the reason why that was not shown.
void JudgeObjective(const Objective& objective, const Measurement& measured, const Measurement& baseline,
                    const std::string& unit, reports::Claim& claim);

// The subject of a claim: that the application works, or only that its Service keeps an endpoint while pods go away.
enum class TrafficShows : unsigned char { kApplication, kEndpoints };

// Adds the doubts about the measurement itself.
void JudgeMeasurement(const Measurement& measured, const TrafficSpec& spec, reports::Claim& claim,
                      TrafficShows about = TrafficShows::kApplication);

}  // namespace kp::chaos
