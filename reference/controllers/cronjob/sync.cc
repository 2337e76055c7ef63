#include "reference/controllers/cronjob/sync.h"

#include <algorithm>
#include <tuple>

#include "reference/client/resources.h"
#include "reference/controllers/framework/pod_control.h"

namespace kp::controllers {

using api::CronJobView;
using api::CronSchedule;
using api::JobView;
using api::MetadataView;
using api::Obj;
using api::Value;
using client::kCronJobs;
using client::kJobs;

namespace {

// The time for which the Job was started, as the clocks of the CronJob's time zone showed it.
constexpr std::string_view kScheduledTime = "batch.kubernetes.io/cronjob-scheduled-timestamp";
// A timer may be early by the wall clock, which is corrected now and then.
constexpr Duration kMargin = 100ms;
// After more missed times than this, an event warns about them.
constexpr int kManyMissed = 100;

// "2025-07-01T08:00:00+02:00".
std::string FormatIn(const TimeZone& zone, WallTime time) {
  std::string text = FormatRfc3339(zone.ToLocal(time));
  const int64_t offset = zone.OffsetAt(time) / 1min;
  if (offset == 0) return text;
  const auto two_digits = [](int64_t number) { return (number < 10 ? "0" : "") + std::to_string(number); };
  text.back() = offset < 0 ? '-' : '+';
  return text + two_digits(std::abs(offset) / 60) + ":" + two_digits(std::abs(offset) % 60);
}

// By the time between the first two, as if the others were as far apart. Source: mostRecentScheduleTime in
// pkg/controller/cronjob/utils.go.
bool HasMissedMany(const CronSchedule& schedule, const TimeZone& zone, WallTime since, WallTime now) {
  const std::optional<WallTime> first = schedule.Next(since, zone);
  const std::optional<WallTime> second = first ? schedule.Next(*first, zone) : std::nullopt;
  return second && *second <= now && (now - *first) / (*second - *first) + 1 > kManyMissed;
}

}  // namespace

CronJobSync::CronJobSync(const ClusterView& view, const CronJobView& cron, const TimeZone& local, CronJobNotes& notes,
                         WallTime now, Plan& plan)
    : view_(view),
      cron_(cron),
      local_(local),
      notes_(notes),
      now_(now),
      plan_(plan),
      last_schedule_(cron.LastScheduleTime()) {
  for (const Value& object : view.ControlledBy(kJobs, cron.Uid())) {
    const JobView job(object);
    jobs_.push_back(job);
    if (job.IsFinished()) continue;
    // People can start others: kubectl create job --from.
    job.Annotations().Has(kScheduledTime) ? active_.push_back(job) : ReportStranger(job);
  }
}

void CronJobSync::Run() {
  CleanUp("Complete", cron_.SuccessfulJobsHistoryLimit());
  CleanUp("Failed", cron_.FailedJobsHistoryLimit());
  if (!cron_.IsBeingDeleted() && !cron_.IsSuspended()) Start();
  Value status = Value::EmptyObject();
  if (const Value active = ActiveJobs(); !active.empty()) status = status.With("active", active);
  if (!last_schedule_.empty()) status = status.With("lastScheduleTime", last_schedule_);
  if (const std::string success = LastSuccess(); !success.empty()) status = status.With("lastSuccessfulTime", success);
  if (!status.empty() || !cron_.CronJobStatus().empty()) plan_.SetStatus(kCronJobs, cron_.object(), status);
  // If the new Job is refused, its time remains due, and the rest of the status still applies.
  const std::string_view before = cron_.LastScheduleTime();
  const Value unstarted = before.empty() ? status.Without("lastScheduleTime") : status.With("lastScheduleTime", before);
  if (unstarted != cron_.CronJobStatus() && !(unstarted.empty() && cron_.CronJobStatus().empty())) {
    plan_.if_refused = RefusalReport{Write::UpdateStatus(kCronJobs, cron_.object(), unstarted), ""};
  }
  CleanUpIfRefused(plan_);
}

void CronJobSync::ReportStranger(const JobView& job) {
  if (!notes_.strangers.emplace(job.Uid()).second) return;
  plan_.Record(cron_.object(), "Warning", "UnexpectedJob",
               "Saw a job that the controller did not create or forgot: " + std::string(job.Name()));
}

void CronJobSync::Start() {
  const TimeZone* zone = cron_.TimeZone().empty() ? &local_ : FindTimeZone(cron_.TimeZone());
  const Result<CronSchedule> schedule = CronSchedule::Parse(cron_.Schedule());
  const std::string text = "\"" + std::string(cron_.Schedule()) + "\"";
  if (zone == nullptr) {
    return ReportOnce({}, "Warning", "UnknownTimeZone", "invalid timeZone: \"" + std::string(cron_.TimeZone()) + "\"");
  }
  if (!schedule.ok()) {
    return ReportOnce({}, "Warning", "UnparseableSchedule",
                      "unparseable schedule: " + text + " : " + schedule.status().message());
  }
  if (!schedule->Next(now_, *zone)) {
    return ReportOnce({}, "Warning", "InvalidSchedule",
                      "invalid schedule: " + std::string(cron_.Schedule()) +
                          " : time difference between two schedules is less than 1 second");
  }
  if (const auto due = DueTime(*schedule, *zone)) StartAt(*due);
}

// The last time that was due and has no Job yet. The plan looks at the CronJob again at the next one.
std::optional<WallTime> CronJobSync::DueTime(const CronSchedule& schedule, const TimeZone& zone) {
  const Result<WallTime> last = ParseRfc3339(cron_.LastScheduleTime());
  WallTime since = last.ok() ? *last : cron_.CreationTimestamp().value_or(now_);
  // A new schedule starts no Jobs for the time before.
  since = std::max(since, notes_.changed.value_or(since));
  const std::optional<WallTime> due = schedule.Last(since, now_, zone);
  if (const auto next = schedule.Next(due.value_or(since), zone)) plan_.RequeueAfter(*next - now_ + kMargin);
  if (!due) return std::nullopt;
  if (const auto deadline = cron_.StartingDeadlineSeconds()) {
    since = std::max(since, now_ - std::chrono::seconds(*deadline));
    // Upstream has a MissSchedule event, but only searches the times within the deadline, and so does not report it.
    if (*due < since) return std::nullopt;
  }
  if (HasMissedMany(schedule, zone, since, now_)) {
    ReportOnce(*due, "Warning", "TooManyMissedTimes",
               "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew");
  }
  return due;
}

// The name is that of the due time, so that no second Job can be started for it.
void CronJobSync::StartAt(WallTime due) {
  const std::string name = NameOfJob(due);
  if (!view_.Get(kJobs, cron_.Namespace(), name).is_null()) {
    last_schedule_ = FormatRfc3339(due);
    return;
  }
  if (!active_.empty() && cron_.ConcurrencyPolicy() == "Forbid") {
    return ReportOnce(due, "Normal", "JobAlreadyActive",
                      "Not starting job because prior execution is running and concurrency policy is Forbid");
  }
  // The next one starts when they are being deleted.
  if (cron_.ConcurrencyPolicy() == "Replace" && StopActive()) return;
  Write write = Write::Create({kJobs, std::string(cron_.Namespace()), "", ""}, NewJob(due));
  write.event = EventNote{cron_.object(), "Normal", "SuccessfulCreate", "Created job {name}"};
  write.refusal = EventNote{cron_.object(), "Warning", "FailedCreate", "Error creating job: {why}"};
  plan_.writes.push_back(std::move(write));
  last_schedule_ = FormatRfc3339(due);
}

// False when there is none left to stop.
bool CronJobSync::StopActive() {
  bool stops = false;
  for (const JobView& job : active_) {
    if (job.IsBeingDeleted()) continue;
    Delete(job);
    stops = true;
  }
  return stops;
}

// Deletes the oldest Jobs that ended in this way.
void CronJobSync::CleanUp(std::string_view outcome, std::optional<int64_t> limit) {
  if (!limit) return;
  std::vector<JobView> ended = jobs_;
  std::erase_if(ended,
                [&](const JobView& job) { return job.IsBeingDeleted() || job.FinishedCondition().Type() != outcome; });
  std::ranges::sort(
      ended, {}, [](const JobView& job) { return std::tuple(job.StartTime().empty(), job.StartTime(), job.Name()); });
  for (size_t i = 0; i + static_cast<size_t>(*limit) < ended.size(); ++i) Delete(ended[i]);
}

void CronJobSync::Delete(const JobView& job) {
  Write write = Write::DeleteThis(kJobs, job.object(), {.propagation = client::Propagation::kBackground});
  write.event = EventNote{cron_.object(), "Normal", "SuccessfulDelete", "Deleted job " + std::string(job.Name())};
  plan_.writes.push_back(std::move(write));
}

// Not each time that something wakes this key.
void CronJobSync::ReportOnce(WallTime due, std::string type, std::string reason, std::string message) {
  if (notes_.reported == due) return;
  notes_.reported = due;
  plan_.Record(cron_.object(), std::move(type), std::move(reason), std::move(message));
}

std::string CronJobSync::NameOfJob(WallTime due) const {
  return std::string(cron_.Name()) + "-" + std::to_string(due.time_since_epoch() / 1min);
}

Value CronJobSync::NewJob(WallTime due) const {
  const MetadataView job_template(cron_.JobTemplate());
  Value meta = Obj({{"name", NameOfJob(due)},
                    {"namespace", cron_.Namespace()},
                    {"ownerReferences", api::Arr({api::OwnerReference::ToController(cron_.object()).ToValue()})}});
  for (std::string_view part : {"labels", "annotations"}) {
    const Value& value = job_template.Metadata()[part];
    if (!value.empty()) meta = meta.With(part, value);
  }
  // That of the controller does not show there.
  const TimeZone& zone = cron_.TimeZone().empty() ? TimeZone::Utc() : *FindTimeZone(cron_.TimeZone());
  meta = meta.With({"annotations", kScheduledTime}, FormatIn(zone, due));
  return Obj({{"apiVersion", "batch/v1"}, {"kind", "Job"}, {"metadata", meta}, {"spec", cron_.JobTemplate()["spec"]}});
}

// References to them. Those that the status has stay as they are.
Value CronJobSync::ActiveJobs() {
  std::vector<Value> references;
  for (const Value& reference : cron_.Active()) {
    const std::string name = reference["name"].str();
    const auto is_meant = [&](const JobView& job) { return job.Uid() == reference["uid"].AsString(); };
    if (std::ranges::any_of(active_, is_meant)) {
      references.push_back(reference);
    } else if (const auto job = std::ranges::find_if(jobs_, is_meant); job == jobs_.end()) {
      // The copies may lag behind.
      plan_.guards.push_back(ObjectIsAbsent{{kJobs, std::string(cron_.Namespace()), name, ""}, reference["uid"].str()});
      plan_.Record(cron_.object(), "Normal", "MissingJob", "Active job went missing: " + name);
    } else if (job->IsFinished()) {
      plan_.Record(cron_.object(), "Normal", "SawCompletedJob",
                   "Saw completed job: " + name + ", condition: " + std::string(job->FinishedCondition().Type()));
    }
  }
  for (const JobView& job : active_) {
    const auto is_it = [&](const Value& reference) { return reference["uid"].AsString() == job.Uid(); };
    if (std::ranges::any_of(references, is_it)) continue;
    references.push_back(Obj({{"apiVersion", "batch/v1"},
                              {"kind", "Job"},
                              {"name", job.Name()},
                              {"namespace", job.Namespace()},
                              {"resourceVersion", job.ResourceVersion()},
                              {"uid", job.Uid()}}));
  }
  return Value::Array(std::move(references));
}

std::string CronJobSync::LastSuccess() const {
  std::string_view last = cron_.LastSuccessfulTime();
  for (const JobView& job : jobs_) last = std::max(last, job.CompletionTime());  // texts in the order of time
  return std::string(last);
}

}  // namespace kp::controllers
