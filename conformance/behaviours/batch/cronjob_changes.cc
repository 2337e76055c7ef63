// More of CronJobs: what changes of them mean for the times that have passed.
#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"

namespace kp::conformance {

using client::kCronJobs;
using client::kJobs;

namespace {

Value Rarely(const char* schedule) {
  const Value pod = PodTemplate(Obj({{"app", "rare"}})).With({"spec", "restartPolicy"}, "Never");
  return Obj({{"apiVersion", "batch/v1"},
              {"kind", "CronJob"},
              {"metadata", Obj({{"name", "rare"}})},
              {"spec", Obj({{"schedule", schedule}, {"jobTemplate", Obj({{"spec", Obj({{"template", pod}})}})}})}});
}

// It counts as started at this time: the only way to see what a year brings within a second.
void PretendStart(Context& t, const std::string& time) {
  t.Must(t.Patch(kCronJobs, "rare", client::PatchType::kMerge, Obj({{"status", Obj({{"lastScheduleTime", time}})}}),
                 "status"),
         "write when it last ran");
}

std::string FirstOfYear(Context& t, int years_ago) {
  return std::to_string(std::stoi(FormatRfc3339(t.cluster().env().Wall())) - years_ago) + "-01-01T00:00:00Z";
}

std::string LastJuly(Context& t) {
  const std::string now = FormatRfc3339(t.cluster().env().Wall());
  const int year = std::stoi(now);
  const auto july = [](int of) { return std::to_string(of) + "-07-01T00:00:00Z"; };
  return july(july(year) > now ? year - 1 : year);
}

}  // namespace

BEHAVIOUR("batch/cronjob/a-new-schedule-is-for-times-to-come") {
  t.MustCreate(kCronJobs, Rarely("0 0 1 7 *"));
  PretendStart(t, LastJuly(t));
  t.Always(
      "nothing is due", [&] { return t.MustList(kJobs).empty(); }, 500ms);
  t.Step("a schedule that would have had many times since then");
  t.MustPatch(kCronJobs, "rare", client::PatchType::kMerge, Obj({{"spec", Obj({{"schedule", "0 0 * * *"}})}}));
  t.Always(
      "it starts no Job for them", [&] { return t.MustList(kJobs).empty(); }, 1s);
}

BEHAVIOUR("batch/cronjob/warns-of-many-missed-times") {
  const Value cron = t.MustCreate(kCronJobs, Rarely("0 * * * *"));
  PretendStart(t, FirstOfYear(t, 1));
  t.Cite("6669ad55cd");
  AwaitEvent(t, cron, "TooManyMissedTimes", "too many missed start times");
  t.EndCitation();
  t.Eventually("it starts the last one", [&] { return t.MustList(kJobs).size() == 1; });
}

BEHAVIOUR("batch/cronjob/a-new-template-is-for-later-jobs") {
  const auto color = [&](const char* value) {
    const Value labels = Obj({{"metadata", Obj({{"labels", Obj({{"color", value}})}})}});
    t.MustPatch(kCronJobs, "rare", client::PatchType::kMerge, Obj({{"spec", Obj({{"jobTemplate", labels}})}}));
  };
  t.MustCreate(kCronJobs, Rarely("0 0 1 1 *").With({"spec", "suspend"}, true));
  color("green");
  PretendStart(t, FirstOfYear(t, 2));
  t.MustPatch(kCronJobs, "rare", client::PatchType::kMerge, Obj({{"spec", Obj({{"suspend", false}})}}));
  t.Cite("b21321efc1");
  t.Eventually("its Job", [&] { return t.MustList(kJobs).size() == 1; });
  const Value job = t.MustList(kJobs)[0];
  t.ExpectEq(job["metadata"]["labels"]["color"], "green", "the label of the template");
  t.EndCitation();
  color("blue");
  t.Always(
      "the Job stays as it is",
      [&] { return t.MustGet(kJobs, NameOf(job))["metadata"]["labels"]["color"] == Value("green"); }, 1s);
}

BEHAVIOUR("batch/cronjob/is-never-early") {
  t.MustCreate(kCronJobs, Rarely("* * * * *"));
  t.Eventually(
      "its first Job", [&] { return !t.MustList(kJobs).empty(); }, 75s);
  const Value job = t.MustList(kJobs)[0];
  const WallTime created = *ParseRfc3339(job["metadata"]["creationTimestamp"].AsString());
  const Value& due = job["metadata"]["annotations"]["batch.kubernetes.io/cronjob-scheduled-timestamp"];
  const Duration late = created - *ParseRfc3339(due.AsString());
  t.Expect(late >= Duration(0), "the Job was created when its time had come");
  t.InTime([&] { t.Expect(late < 10s, "and only seconds later"); });
}

}  // namespace kp::conformance
