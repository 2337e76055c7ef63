#include "conformance/runner.h"

#include <gtest/gtest-spi.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <exception>

#include "conformance/explanation.h"
#include "reference/base/strings.h"
#include "reports/verdict.h"

namespace kp::conformance {
namespace {

using reports::Outcome;
using reports::TestResult;

void Fail(TestResult& result, const std::string& message) {
  result.outcome = Outcome::kFail;
  result.message += (result.message.empty() ? "" : "\n") + message;
}

void Conclude(TestResult& result, const TestEnd& end) {
  result.timed_out = end.IsTimeout() && result.outcome != Outcome::kFail;
  // What an EXPECT said before stands, whatever ended the test.
  if (end.kind == TestEnd::Kind::kFailed || result.outcome == Outcome::kFail) return Fail(result, end.message);
  result.message = end.message;
  result.reason = end.reason;
  result.lacking = end.lacking;
  result.outcome = end.kind == TestEnd::Kind::kInapplicable ? Outcome::kNotApplicable : Outcome::kInconclusive;
}

void Narrate(const Context& context, TestResult& result) {
  for (const StepRecord& step : context.steps())
    result.steps.push_back({step.at, step.text, std::string(ReasonName(step.reason)), true});
  // What failed failed after the last step was begun.
  if (result.outcome == Outcome::kFail && !result.steps.empty()) result.steps.back().ok = false;
  for (const Sighting& s : context.sightings()) result.timeline.push_back({s.at, s.object, s.event, s.detail});
}

std::vector<std::string> StatementsIn(const std::set<std::string, std::less<>>& citations) {
  std::set<std::string> ids;
  for (const std::string_view citation : citations) {
    for (const std::string_view id : Split(citation, ' ')) ids.emplace(id);
  }
  ids.erase("");
  return {ids.begin(), ids.end()};
}

// Failures of EXPECT_... and ASSERT_..., which do not come as exceptions.
void FailBy(const testing::TestPartResultArray& parts, TestResult& result) {
  for (int i = 0; i < parts.size(); ++i) {
    const testing::TestPartResult& part = parts.GetTestPartResult(i);
    if (!part.failed()) continue;
    const std::string where = part.file_name() == nullptr ? "" : std::string(part.file_name()) + ": ";
    Fail(result, where + part.message());
  }
}

// The body as GoogleTest sees it, without a test of its own around. Returns the failure, if that is how it ends.
TestEnd RunBody(const Job& job, const Disturbance& disturbance, Context& context, TestResult& result) {
  testing::TestPartResultArray parts;
  const testing::ScopedFakeTestPartResultReporter reporter(
      testing::ScopedFakeTestPartResultReporter::INTERCEPT_ALL_THREADS, &parts);
  try {
    if (disturbance.begins_after_setup && context.cluster().Has("apiserver")) (void)context.ns();
    context.SetFaultGate(disturbance.gate);
    if (disturbance.begin) disturbance.begin();
    job.behaviour.body(context);
    reports::Settle(result, reports::Claim(job.behaviour.name()).Needs("test ran to its end", {.count = 1}));
    FailBy(parts, result);
  } catch (const TestEnd& end) {
    FailBy(parts, result);
    const bool has_failed_before = result.outcome == Outcome::kFail;
    Conclude(result, end);
    if (!has_failed_before && result.outcome == Outcome::kFail)
      result.failed_statements = StatementsIn({std::string(context.citation())});
    if (!has_failed_before) return end;
  } catch (const std::exception& error) {
    FailBy(parts, result);
    Fail(result, std::string("the test threw an exception: ") + error.what());
  }
  return {TestEnd::Kind::kFailed, result.message};
}

// Before the test's namespace is deleted.
void Explain(Context& context, TestResult& result) {
  if (result.outcome != Outcome::kFail) return;
  result.message = WithoutRawJson(result.message);
  if (context.HasNamespace()) result.message += DescribeNamespace(context.cluster(), context.ns());
}

}  // namespace

TestResult ResultOf(const Job& job) {
  TestResult result;
  result.id = job.behaviour.id;
  result.test = job.behaviour.variant;
  result.backend = job.backend;
  result.seed = job.seed;
  result.recipe = job.recipe;
  return result;
}

TestResult RunJob(const Job& job, fixtures::Cluster& cluster, const Disturbance& disturbance) {
  TestResult result = ResultOf(job);
  const Time started = cluster.env().Now();
  Context context(cluster, job.behaviour.name(), job.seed ^ job.salt, job.settings);
  context.generation() = {job.seed, job.tolerates_contradictions};
  const bool is_bundled = cluster.backend() != fixtures::Backend::kRemote && !cluster.Has("stock");
  if (!job.exact_messages.value_or(is_bundled)) context.AllowOtherWording();
  const TestEnd failure = RunBody(job, disturbance, context, result);
  if (result.outcome == Outcome::kPass) result.statements = StatementsIn(context.citations());
  result.news = context.news();
  result.exploration = context.exploration();
  Explain(context, result);
  Narrate(context, result);
  if (job.on_end) job.on_end(context, result.outcome == Outcome::kPass ? nullptr : &failure);
  if (disturbance.end && !disturbance.end()) Fail(result, "the cluster did not recover after the last fault");
  if (!disturbance.log) return result;
  for (reports::TimelineEntry& entry : disturbance.log()) {
    entry.at -= started.time_since_epoch();
    result.timeline.push_back(std::move(entry));
  }
  std::ranges::stable_sort(result.timeline, {}, &reports::TimelineEntry::at);
  return result;
}

}  // namespace kp::conformance
