#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

using client::kCronJobs;
using client::kJobs;

namespace {

constexpr char kScheduledTime[] = "batch.kubernetes.io/cronjob-scheduled-timestamp";

// Once a year, on the first of July.
Value Yearly(const std::vector<std::string>& args = {}) {
  const Value pod = PodTemplate(Obj({{"app", "tick"}}), args).With({"spec", "restartPolicy"}, "Never");
  const Value job = Obj({{"metadata", Obj({{"labels", Obj({{"app", "tick"}})}})}, {"spec", Obj({{"template", pod}})}});
  return Obj({{"apiVersion", "batch/v1"},
              {"kind", "CronJob"},
              {"metadata", Obj({{"name", "tick"}})},
              {"spec", Obj({{"schedule", "0 0 1 7 *"}, {"jobTemplate", job}})}});
}

// When it should have run the last time.
std::string LastTime(Context& t, const std::string& offset = "Z") {
  const WallTime now = t.cluster().env().Wall();
  const auto first_of_july = [&](int year) { return std::to_string(year) + "-07-01T00:00:00" + offset; };
  const int year = std::stoi(FormatRfc3339(now));
  return first_of_july(*ParseRfc3339(first_of_july(year)) > now ? year - 1 : year);
}

std::string NameAt(const std::string& time) {
  return "tick-" + std::to_string(ParseRfc3339(time)->time_since_epoch() / 1min);
}

// As if it had last run two years ago, so that a Job is due at once.
void MakeOverdue(Context& t, const Value& status = Value::EmptyObject()) {
  const std::string last = std::to_string(std::stoi(LastTime(t)) - 2) + "-07-01T00:00:00Z";
  const Value patch = Obj({{"status", status.With("lastScheduleTime", last)}});
  t.Must(t.Patch(kCronJobs, "tick", client::PatchType::kMerge, patch, "status"), "write that it last ran long ago");
}

std::vector<std::string> Jobs(Context& t) {
  std::vector<std::string> names;
  for (const Value& job : t.MustList(kJobs)) names.push_back(NameOf(job));
  std::ranges::sort(names);
  return names;
}

// One Job that is never done, and the next minute.
std::vector<std::string> JobsOfTwoMinutes(Context& t, std::string_view policy) {
  t.MustCreate(kCronJobs, Yearly().With({"spec", "schedule"}, "* * * * *").With({"spec", "concurrencyPolicy"}, policy));
  t.Eventually(
      "the first Job", [&] { return Jobs(t).size() == 1; }, 70s);
  const std::vector<std::string> first = Jobs(t);
  t.Sleep(65s);
  const std::vector<std::string> jobs = Jobs(t);
  t.Expect(policy != "Replace" || jobs != first, "the first Job is not there any more");
  t.Expect(policy != "Forbid" || jobs == first, "the first Job is the only one");
  return jobs;
}

}  // namespace

BEHAVIOUR("batch/cronjob/names-jobs-by-their-time") {
  const Value cron = t.MustCreate(kCronJobs, Yearly());
  MakeOverdue(t);
  const std::string due = LastTime(t);
  t.Cite("6184875b72");
  const Value job = t.EventuallyObject(kJobs, NameAt(due), "it is there", [](const Value&) { return true; });
  t.Cite("c1489f99ee");
  t.ExpectEq(ControllerOf(job)["uid"], UidOf(cron), "its controller");
  t.EndCitation();
  t.ExpectEq(job["metadata"]["labels"]["app"], "tick", "the label of the template");
  t.Cite("126113e22d 5db0e55921 b7235f40fa cdc1e04985");
  t.ExpectEq(job["metadata"]["annotations"][kScheduledTime], due, "the annotation with the time");
  t.Cite("b63ed15352 ff74a6e4f9");
  t.EventuallyObject(kCronJobs, "tick", "the status has the time and the Job", [&](const Value& now) {
    const Value& status = now["status"];
    return status["lastScheduleTime"].AsString() == due && status["active"][0]["uid"].AsString() == UidOf(job);
  });
}

BEHAVIOUR("batch/cronjob/starts-one-job-for-each-time") {
  t.MustCreate(kCronJobs, Yearly());
  MakeOverdue(t);
  t.Eventually("one Job, although two years were missed", [&] { return Jobs(t).size() == 1; });
  const auto knows_the_time = [&](const Value& now) {
    return now["status"]["lastScheduleTime"].AsString() == LastTime(t);
  };
  t.EventuallyObject(kCronJobs, "tick", "the status has the time", knows_the_time);
  t.Step("forget that it was started");
  // The controller does nothing for a time whose Job is in `active`. Source: syncCronJob in pkg/controller/cronjob.
  MakeOverdue(t, Obj({{"active", nullptr}}));
  // The controller of 1.34.3 reports the Job that it has forgotten, but its request for that Job fails.
  const Value cron = t.EventuallyObject(kCronJobs, "tick", "the controller finds the Job again", [&](const Value& now) {
    return knows_the_time(now) || !EventsAbout(t, now, "UnexpectedJob").empty();
  });
  t.Cite("4dbe7e8854");
  t.Always("there is one Job, and no failed attempt to create another",
           [&] { return Jobs(t).size() == 1 && EventsAbout(t, cron, "FailedCreate").empty(); });
}

BEHAVIOUR("batch/cronjob/follows-its-time-zone") {
  t.MustCreate(kCronJobs, Yearly().With({"spec", "timeZone"}, "Asia/Tokyo"));
  MakeOverdue(t);
  const std::string due = LastTime(t, "+09:00");
  t.Cite("b6a5a7c292 d4d1e9bc93");
  const Value job = t.EventuallyObject(kJobs, NameAt(due), "it is there", [](const Value&) { return true; });
  t.Cite("b6a5a7c292 d4d1e9bc93 fecff2b318");
  t.ExpectEq(job["metadata"]["annotations"][kScheduledTime], due, "the annotation with the time");
}

BEHAVIOUR("batch/cronjob/rests-while-suspended") {
  t.MustCreate(kCronJobs, Yearly().With({"spec", "suspend"}, true));
  MakeOverdue(t);
  t.Cite("1d8eedc0cc");
  t.Always(
      "no Job", [&] { return Jobs(t).empty(); }, 1s);
  t.EndCitation();
  t.MustPatch(kCronJobs, "tick", client::PatchType::kMerge, Obj({{"spec", Obj({{"suspend", false}})}}));
  t.Cite("1d8eedc0cc 3f38b96d39 d047e9ccf9");
  t.Eventually("the missed Job", [&] { return Jobs(t).size() == 1; });
}

BEHAVIOUR("batch/cronjob/leaves-out-what-is-too-late") {
  t.MustCreate(kCronJobs, Yearly().With({"spec", "startingDeadlineSeconds"}, 1));
  MakeOverdue(t);
  t.Cite("14bee6f4d8 6263a25138 af2bf222e8");
  t.Always(
      "no Job", [&] { return Jobs(t).empty(); }, 1s);
  t.EndCitation();
  t.Step("allow any delay");
  t.Cite("5257854362 6263a25138 db823c9c14");
  t.MustPatch(kCronJobs, "tick", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"startingDeadlineSeconds", Value()}})}}));
  t.Eventually("the missed Job", [&] { return Jobs(t).size() == 1; });
}

BEHAVIOUR("batch/cronjob/keeps-the-asked-history") {
  NeedPodsThatEnd(t);
  t.MustCreate(kCronJobs, Yearly({"exit", "0"}).With({"spec", "successfulJobsHistoryLimit"}, 0));
  MakeOverdue(t);
  t.EventuallyObject(kCronJobs, "tick", "its Job has succeeded",
                     [](const Value& now) { return !now["status"]["lastSuccessfulTime"].is_null(); });
  t.Eventually("the Job is gone", [&] { return Jobs(t).empty(); });
}

BEHAVIOUR("batch/cronjob/forbid-waits-for-the-last-job") { JobsOfTwoMinutes(t, "Forbid"); }

BEHAVIOUR("batch/cronjob/replace-stops-the-last-job") {
  t.Cite("d7c4269b80 fc91eb7e19");
  t.InTime([&] { t.ExpectEq(JobsOfTwoMinutes(t, "Replace").size(), size_t{1}, "number of Jobs"); });
}

BEHAVIOUR("batch/cronjob/allow-lets-jobs-run-together") {
  t.Cite("23e5ea25de 4dbe7e8854 6184875b72 d7c4269b80");
  t.InTime([&] { t.ExpectEq(JobsOfTwoMinutes(t, "Allow").size(), size_t{2}, "number of Jobs"); });
}

}  // namespace kp::conformance
