// Runs one test of one behaviour in this process, with its steps, what it saw and its verdict in one result.
// EXPECT_... and ASSERT_... of GoogleTest work in bodies.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviour.h"
#include "conformance/context.h"
#include "conformance/test_settings.h"
#include "fixtures/backends/cluster/cluster.h"
#include "reports/results.h"

namespace kp::conformance {

struct Job {
  Behaviour behaviour;
  std::string backend;
  uint64_t seed = 1;   // as in the recipe
  std::string recipe;  // the command line that repeats it
  // Names on a cluster that outlives the run must not come from the seed alone: a second run would meet
  // what the first one left. Mixed into the test's own draws, not the recipe's seed.
  uint64_t salt = 0;
  TestSettings settings = {};
  // Whether a message must have the words that a test knows. By default, only those of bundled components must.
  std::optional<bool> exact_messages = {};
  bool tolerates_contradictions = true;
  // It is called while the test's objects still exist, with null if the test has passed.
  std::function<void(Context&, const TestEnd*)> on_end = {};
};

// Stands between an obstacle and the failure that it may have caused, in a result's message.
inline constexpr std::string_view kMayBeWhy = "; this may be why the test failed: ";

// Fault injection during a test. Everything may be empty.
struct Disturbance {
  Context::FaultGate gate;
  std::function<void()> begin;
  std::function<bool()> end;  // heals the cluster; false if it did not recover
  std::function<std::vector<reports::TimelineEntry>()> log;
  // For a limited number of rounds or steps: none is used up by the wait for the test's namespace.
  bool begins_after_setup = false;
};

// A result without verdict: id, back end, seed and recipe of the job.
reports::TestResult ResultOf(const Job& job);

// The caller sets `duration`, because it has a wall clock.
reports::TestResult RunJob(const Job& job, fixtures::Cluster& cluster, const Disturbance& disturbance = {});

}  // namespace kp::conformance
