#include "conformance/engine/job_pool.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <csignal>
#include <map>
#include <set>

#include "reference/base/check.h"
#include "reference/runtime/posix/processor_time.h"

namespace kp::cli {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

class JobPoolTest : public testing::Test {
 protected:
  // Jobs 0 to count - 1; their ends by index.
  std::map<size_t, JobEnd> Run(size_t count, const JobPool::Work& work, JobPoolOptions options = {}) {
    JobPool pool(env_, options);
    std::map<size_t, JobEnd> ends;
    size_t next = 0;
    completed_ = pool.Run([&] { return next < count ? std::optional(next++) : std::nullopt; }, work,
                          [&](size_t index, JobEnd end) {
                            ends[index] = std::move(end);
                            if (stop_after_ != 0 && ends.size() == stop_after_) pool.Stop();
                          });
    return ends;
  }

  runtime::posix::PosixEnv env_{{.name = "test"}};
  bool completed_ = false;
  size_t stop_after_ = 0;
};

TEST_F(JobPoolTest, BringsBackWhatEachJobReturned) {
  const auto ends = Run(7, [](size_t index) { return std::string(index * 100'000, 'x'); }, {.workers = 3});
  EXPECT_TRUE(completed_);
  ASSERT_EQ(ends.size(), 7u);
  for (const auto& [index, end] : ends) {
    EXPECT_EQ(end.kind, JobEnd::Kind::kDone) << end.reason;
    EXPECT_EQ(end.output.size(), index * 100'000);
  }
}

TEST_F(JobPoolTest, ACrashIsTheEndOfOneJobWithItsLastWords) {
  const auto ends = Run(3, [](size_t index) {
    CHECK(index != 1) << "the sky fell";
    return std::string("fine");
  });
  EXPECT_TRUE(completed_);
  EXPECT_EQ(ends.at(0).kind, JobEnd::Kind::kDone);
  EXPECT_EQ(ends.at(2).kind, JobEnd::Kind::kDone);
  EXPECT_EQ(ends.at(1).kind, JobEnd::Kind::kCrashed);
  EXPECT_EQ(ends.at(1).reason, "SIGABRT");
  EXPECT_THAT(ends.at(1).stderr_tail, HasSubstr("the sky fell"));
}

TEST_F(JobPoolTest, AnEndWithoutResultIsACrash) {
  const auto ends = Run(1, [](size_t) -> std::string { _exit(7); });
  EXPECT_EQ(ends.at(0).kind, JobEnd::Kind::kCrashed);
  EXPECT_EQ(ends.at(0).reason, "exit code 7 without a result");
}

TEST_F(JobPoolTest, KillsAJobAtItsDeadline) {
  const auto ends = Run(1, [](size_t) -> std::string { return pause(), ""; }, {.deadline = 50ms});
  EXPECT_TRUE(completed_);
  EXPECT_EQ(ends.at(0).kind, JobEnd::Kind::kTimedOut);
  EXPECT_GE(ends.at(0).duration, 50ms);
}

TEST_F(JobPoolTest, ADeadlineOfProcessorTimeIsMissedByWorkAndByWaitingForNothing) {
  const auto endless = [](size_t) -> std::string {
    while (getppid() >= 0) {
    }
    return "";
  };
  const JobPoolOptions options{.deadline = 50ms, .compute = true};
  const auto ends = Run(1, endless, options);
  EXPECT_EQ(ends.at(0).kind, JobEnd::Kind::kTimedOut);
  EXPECT_EQ(Run(
                1, [](size_t) -> std::string { return pause(), ""; }, options)
                .at(0)
                .kind,
            JobEnd::Kind::kTimedOut);
}

// Four workers have the processors in turn: each gets to its end, though none within its deadline by the clock.
TEST_F(JobPoolTest, ABusyMachineFailsNoComputation) {
  const auto work = [](size_t) -> std::string {
    const Duration begin = runtime::posix::ProcessorTimeOf(getpid());
    while (runtime::posix::ProcessorTimeOf(getpid()) - begin < 100ms) {
    }
    return "done";
  };
  const auto jobs = static_cast<size_t>(2 * sysconf(_SC_NPROCESSORS_ONLN));
  const auto ends = Run(jobs, work, {.workers = static_cast<int>(jobs), .deadline = 150ms, .compute = true});
  for (const auto& [index, end] : ends) EXPECT_EQ(end.kind, JobEnd::Kind::kDone) << index;
}

TEST_F(JobPoolTest, StopKillsWhatRuns) {
  stop_after_ = 1;
  const auto ends = Run(3, [](size_t index) -> std::string { return index == 0 ? 0 : pause(), ""; }, {.workers = 3});
  EXPECT_FALSE(completed_);
  EXPECT_EQ(ends.size(), 1u);
}

TEST_F(JobPoolTest, AProcessMayDoSeveralJobs) {
  const auto work = [](size_t index) {
    std::fprintf(stderr, "%zu;", index);
    CHECK(index != 5) << "the sky fell";
    if (index == 7) pause();
    return std::to_string(getpid());
  };
  const auto ends = Run(12, work, {.workers = 1, .deadline = 4s, .batch = 4});
  EXPECT_TRUE(completed_);
  ASSERT_EQ(ends.size(), 12u);
  std::set<std::string> processes;
  for (const auto& [index, end] : ends) {
    EXPECT_THAT(end.stderr_tail, StartsWith(std::to_string(index) + ";"));
    if (index != 5 && index != 7) {
      EXPECT_EQ(end.kind, JobEnd::Kind::kDone) << end.reason;
      processes.insert(end.output);
    }
  }
  EXPECT_EQ(ends.at(5).reason, "SIGABRT");
  EXPECT_EQ(ends.at(7).kind, JobEnd::Kind::kTimedOut);
  EXPECT_EQ(processes.size(), 4u) << "0 to 3, 4, 6, and 8 to 11";
}

TEST_F(JobPoolTest, RunsNoMoreAtATimeThanAsked) {
  JobPool pool(env_, {.workers = 2});
  int started = 0;
  int ended = 0;
  int most = 0;
  pool.Run(
      [&]() -> std::optional<size_t> {
        if (started == 6) return std::nullopt;
        most = std::max(most, ++started - ended);
        return static_cast<size_t>(started);
      },
      [](size_t) { return std::string(); }, [&](size_t, const JobEnd&) { ++ended; });
  EXPECT_EQ(ended, 6);
  EXPECT_EQ(most, 2);
}

TEST_F(JobPoolTest, WaitsForJobsThatMayNotStartYet) {
  int polls = 0;
  bool has_started = false;
  JobPool pool(env_, {.poll = [&] { return ++polls > 0 && !has_started; }});
  std::string output;
  const auto next = [&]() -> std::optional<size_t> {
    if (polls < 3 || has_started) return std::nullopt;
    has_started = true;
    return 0;
  };
  EXPECT_TRUE(pool.Run(
      next, [](size_t) { return "done"; }, [&](size_t, const JobEnd& end) { output = end.output; }));
  EXPECT_EQ(output, "done");
}

TEST(RunUntilFailure, DeliversTheResultsBeforeTheFirstFailureInOrder) {
  // Job 26 is early in the second batch, so it usually fails before job 20 does.
  for (const auto& [empty, crashing] : {std::pair<size_t, size_t>{20, 26}, {26, 20}, {0, 1}, {99, 100}, {100, 100}}) {
    const auto work = [empty = empty, crashing = crashing](size_t job) {
      if (job == crashing) raise(SIGKILL);
      return job == empty ? "" : std::to_string(job);
    };
    size_t results = 0;
    const size_t passed =
        RunUntilFailure(100, work, [&](const std::string& text) { EXPECT_EQ(text, std::to_string(results++)); });
    EXPECT_EQ(passed, std::min(empty, crashing));
    EXPECT_EQ(results, passed);
  }
}

}  // namespace
}  // namespace kp::cli
