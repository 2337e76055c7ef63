#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_view.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kCronJobs;
using client::kJobs;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr char kCreated[] = "2025-01-02T00:00:30Z";
constexpr char kScheduledTime[] = "batch.kubernetes.io/cronjob-scheduled-timestamp";

// Its schedule is every five minutes, and its Jobs have the names tick-MINUTES.
class CronJobTest : public testing::Test {
 protected:
  CronJobTest() {
    const Value job_template =
        Obj({{"metadata", Obj({{"labels", Obj({{"a", "b"}})}})}, {"spec", Obj({{"parallelism", 2}})}});
    world_.Put(kCronJobs,
               Obj({{"apiVersion", "batch/v1"},
                    {"kind", "CronJob"},
                    {"metadata", Obj({{"name", "tick"}, {"namespace", "n"}, {"creationTimestamp", kCreated}})},
                    {"spec", Obj({{"schedule", "*/5 * * * *"}, {"jobTemplate", job_template}})}}));
  }
  static WallTime At(const std::string& time) { return *ParseRfc3339("2025-01-02T" + time + "Z"); }
  static std::string NameAt(const std::string& time) {
    return "tick-" + std::to_string(At(time).time_since_epoch() / 1min);
  }
  const Value& Cron() { return world_.Get(kCronJobs, "n/tick"); }
  void Change(api::Path path, const Value& value) { world_.Put(kCronJobs, Cron().With(path, value)); }
  Plan Look(const std::string& time) { return controller_->Reconcile(world_.view(), "n/tick", At(time)); }
  // What it does at this time. New Jobs are there afterwards, and a new status is stored.
  std::vector<std::string> Step(const std::string& time) {
    const Plan plan = Look(time);
    for (const Write& write : plan.writes) {
      if (write.verb == Write::Verb::kCreate) world_.Put(kJobs, write.body.With({"status", "startTime"}, TimeOf(time)));
      if (write.verb == Write::Verb::kDelete) world_.Remove(kJobs, "n/" + write.ref.name);
    }
    if (const Value status = StatusIn(plan); !status.is_null()) Change({"status"}, status);
    return Texts(plan);
  }
  static std::string TimeOf(const std::string& time) { return FormatRfc3339(At(time)); }
  void End(const std::string& name, std::string_view outcome, const std::string& time) {
    Value job = world_.Get(kJobs, "n/" + name);
    job = job.With({"status", "conditions"}, Arr({Obj({{"type", outcome}, {"status", "True"}})}));
    if (outcome == "Complete") job = job.With({"status", "completionTime"}, TimeOf(time));
    world_.Put(kJobs, job);
  }
  static std::vector<std::string> Reasons(const Plan& plan) {
    std::vector<std::string> reasons;
    for (const EventNote& event : plan.events) reasons.push_back(event.reason);
    return reasons;
  }

  TestView world_{{kCronJobs, kJobs}};
  std::unique_ptr<Controller> controller_ = MakeCronJobController({});
};

TEST_F(CronJobTest, StartsAJobAtEachTimeOfItsSchedule) {
  EXPECT_TRUE(Look("00:01:00").writes.empty());
  EXPECT_EQ(Look("00:01:00").requeue_after, 4min + 100ms);
  const Plan plan = Look("00:05:00");
  ASSERT_EQ(Texts(plan),
            (std::vector<std::string>{"create jobs " + NameAt("00:05:00"), "update cronjobs/status tick"}));
  const Value& job = plan.writes[0].body;
  EXPECT_EQ(job["spec"], Obj({{"parallelism", 2}}));
  EXPECT_EQ(job["metadata"]["labels"], Obj({{"a", "b"}}));
  EXPECT_EQ(job["metadata"]["annotations"], Obj({{kScheduledTime, "2025-01-02T00:05:00Z"}}));
  EXPECT_EQ(job["metadata"]["ownerReferences"][0]["uid"], Value("tick"));
  EXPECT_EQ(StatusIn(plan), Obj({{"lastScheduleTime", "2025-01-02T00:05:00Z"}}));
  Step("00:05:00");
  EXPECT_THAT(Step("00:05:01"), ElementsAre("update cronjobs/status tick"));
  EXPECT_EQ(Cron()["status"]["active"][0]["name"], Value(NameAt("00:05:00")));
  EXPECT_THAT(Step("00:09:59"), IsEmpty());
  End(NameAt("00:05:00"), "Complete", "00:09:59");
  EXPECT_THAT(Reasons(Look("00:09:59")), ElementsAre("SawCompletedJob"));
  Step("00:09:59");
  EXPECT_EQ(Cron()["status"],
            Obj({{"lastScheduleTime", "2025-01-02T00:05:00Z"}, {"lastSuccessfulTime", "2025-01-02T00:09:59Z"}}));
}

// It crashed after the Job was created, and before its status was.
TEST_F(CronJobTest, StartsNoSecondJobForTheSameTime) {
  const Value before = Cron();
  Step("00:05:00");
  world_.Put(kCronJobs, before);
  controller_ = MakeCronJobController({});
  EXPECT_THAT(Step("00:05:02"), ElementsAre("update cronjobs/status tick"));
  EXPECT_EQ(Cron()["status"]["lastScheduleTime"], Value("2025-01-02T00:05:00Z"));
}

TEST_F(CronJobTest, StartsOneJobForAllTimesThatItMissed) {
  EXPECT_THAT(Step("00:17:00"), ElementsAre("create jobs " + NameAt("00:15:00"), "update cronjobs/status tick"));
  Change({"spec", "startingDeadlineSeconds"}, 60);
  const Plan late = Look("00:22:00");
  EXPECT_THAT(Reasons(late), IsEmpty());
  EXPECT_THAT(Texts(late), ElementsAre("update cronjobs/status tick")) << "only the active Job is new";
  EXPECT_EQ(Step("00:26:00").size(), 2U);
}

TEST_F(CronJobTest, WarnsAboutManyMissedTimes) {
  EXPECT_THAT(Reasons(Look("08:24:00")), IsEmpty()) << "100 times";
  const Plan plan = Look("08:25:00");
  EXPECT_THAT(Reasons(plan), ElementsAre("TooManyMissedTimes"));
  EXPECT_EQ(plan.writes.size(), 2U) << "and starts the last one";
}

TEST_F(CronJobTest, LetsJobsRunTogetherOrNot) {
  Step("00:05:00");
  EXPECT_EQ(Texts(Look("00:10:00")).size(), 2U);
  Change({"spec", "concurrencyPolicy"}, "Forbid");
  EXPECT_THAT(Step("00:10:00"), ElementsAre("update cronjobs/status tick"));
  EXPECT_THAT(Step("00:10:01"), IsEmpty());
  Change({"spec", "concurrencyPolicy"}, "Replace");
  EXPECT_THAT(Step("00:10:02"), ElementsAre("delete jobs " + NameAt("00:05:00")));
  EXPECT_THAT(Step("00:10:03"), ElementsAre("create jobs " + NameAt("00:10:00"), "update cronjobs/status tick"));
  Change({"spec", "concurrencyPolicy"}, "Forbid");
  Step("00:10:04");
  End(NameAt("00:10:00"), "Failed", "00:16:00");
  EXPECT_THAT(Step("00:16:00"), ElementsAre("create jobs " + NameAt("00:15:00"), "update cronjobs/status tick"))
      << "late, as the one before has just ended";
}

TEST_F(CronJobTest, LeavesOutTimesOfItsSuspensionAndOfOtherSchedules) {
  Change({"spec", "suspend"}, true);
  EXPECT_THAT(Step("00:06:00"), IsEmpty());
  EXPECT_EQ(Look("00:06:00").requeue_after, std::nullopt);
  Change({"spec", "suspend"}, false);
  Change({"spec", "schedule"}, "*/2 * * * *");
  EXPECT_THAT(Step("00:07:00"), IsEmpty()) << "00:06 was before this schedule";
  EXPECT_THAT(Step("00:08:00"), ElementsAre("create jobs " + NameAt("00:08:00"), "update cronjobs/status tick"));
}

TEST_F(CronJobTest, FollowsTheClocksOfItsTimeZone) {
  Change({"spec", "schedule"}, "30 9 * * *");
  Change({"spec", "timeZone"}, "Asia/Tokyo");
  EXPECT_THAT(Step("00:29:59"), IsEmpty());
  const Plan plan = Look("00:30:00");
  ASSERT_EQ(plan.writes.size(), 2U);
  EXPECT_EQ(plan.writes[0].body["metadata"]["annotations"][kScheduledTime], Value("2025-01-02T09:30:00+09:00"));
  Change({"spec", "timeZone"}, "Nowhere/City");
  EXPECT_THAT(Reasons(Look("00:31:00")), ElementsAre("UnknownTimeZone"));
  Change({"spec", "timeZone"}, "UTC");
  Change({"spec", "schedule"}, "nonsense");
  EXPECT_THAT(Reasons(Look("00:31:00")), ElementsAre("UnparseableSchedule"));
  EXPECT_THAT(Reasons(Look("00:31:01")), IsEmpty()) << "said once";
}

TEST_F(CronJobTest, GoesByTheClocksOfItsControllerWhereItNamesNone) {
  ControllerOptions options;
  options.time_zone = *FindTimeZone("Asia/Tokyo");
  controller_ = MakeCronJobController(options);
  Change({"spec", "schedule"}, "30 9 * * *");
  EXPECT_THAT(Step("00:29:59"), IsEmpty());
  const Plan plan = Look("00:30:00");
  ASSERT_EQ(plan.writes.size(), 2U);
  EXPECT_EQ(plan.writes[0].body["metadata"]["annotations"][kScheduledTime], Value("2025-01-02T00:30:00Z"));
}

TEST_F(CronJobTest, TellsOfAScheduleWithoutDaysAndOfJobsThatOthersStarted) {
  Change({"spec", "schedule"}, "0 0 31 2 *");
  EXPECT_THAT(Reasons(Look("00:05:00")), ElementsAre("InvalidSchedule"));
  Change({"spec", "suspend"}, true);
  const Value owner = Obj({{"kind", "CronJob"}, {"name", "tick"}, {"uid", "tick"}, {"controller", true}});
  const Value meta = Obj({{"name", "by-hand"}, {"namespace", "n"}, {"ownerReferences", Arr({owner})}});
  world_.Put(kJobs, Obj({{"metadata", meta}}));
  const Plan plan = Look("00:05:01");
  EXPECT_THAT(Reasons(plan), ElementsAre("UnexpectedJob"));
  EXPECT_THAT(Texts(plan), IsEmpty()) << "it is none of the active ones";
  EXPECT_THAT(Reasons(Look("00:05:02")), IsEmpty()) << "said once";
}

TEST_F(CronJobTest, KeepsAsManyOldJobsAsItMay) {
  Change({"spec", "successfulJobsHistoryLimit"}, 1);
  Change({"spec", "failedJobsHistoryLimit"}, 0);
  for (const std::string time : {"00:05:00", "00:10:00", "00:15:00"}) Step(time);
  Step("00:15:01");
  End(NameAt("00:05:00"), "Complete", "00:16:00");
  End(NameAt("00:10:00"), "Complete", "00:16:00");
  End(NameAt("00:15:00"), "Failed", "00:16:00");
  EXPECT_THAT(Step("00:16:00"), ElementsAre("delete jobs " + NameAt("00:05:00"), "delete jobs " + NameAt("00:15:00"),
                                            "update cronjobs/status tick"));
}

// A Job of its status is gone. Where the copies lag behind, the server knows better.
TEST_F(CronJobTest, ForgetsAnActiveJobOnlyWhenItIsGone) {
  Step("00:05:00");
  Step("00:05:01");
  world_.Remove(kJobs, "n/" + NameAt("00:05:00"));
  const Plan plan = Look("00:05:02");
  EXPECT_THAT(Reasons(plan), ElementsAre("MissingJob"));
  EXPECT_EQ(plan.guards.size(), 1U);
  EXPECT_EQ(StatusIn(plan), Obj({{"lastScheduleTime", "2025-01-02T00:05:00Z"}}));
}

}  // namespace
}  // namespace kp::controllers
