// Jobs and CronJobs apart from their pods.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"
#include "conformance/guest/foreign_mutations.h"

namespace kp::conformance {

using client::kCronJobs;
using client::kJobs;

namespace {

constexpr char kJobPod[] = R"({"spec": {"restartPolicy": "Never", "containers": [{"name": "c", "image": "i"}]}})";

// With `fields` of the spec said otherwise.
Value JobWith(std::string_view fields) {
  Value spec = Obj({{"suspend", true}, {"template", Json(kJobPod)}});
  const Value said = Json(fields);
  for (const api::Member& field : said.members()) spec = spec.With(field.key.text(), field.value);
  return Named("a").With("spec", spec);
}

Value CronWith(std::string_view fields) {
  Value spec = Obj({{"schedule", "@yearly"}, {"jobTemplate", Obj({{"spec", JobWith("{}")["spec"]}})}});
  const Value said = Json(fields);
  for (const api::Member& field : said.members()) spec = spec.With(field.key.text(), field.value);
  return Named("a").With("spec", spec);
}

}  // namespace

BEHAVIOUR("validation/jobs/defaults") {
  const Value spec = t.MustCreate(kJobs, JobWith("{}"))["spec"];
  const Value expected = Json(R"({"parallelism": 1, "completions": 1, "backoffLimit": 6, "completionMode": "NonIndexed",
      "podReplacementPolicy": "TerminatingOrFailed"})");
  for (const api::Member& field : expected.members()) t.ExpectEq(spec[field.key.text()], field.value, field.key.text());
  const Value job = t.MustGet(kJobs, "a");
  t.Cite("380387e724 6acd455eb1 c0bdd477f3 f420b37df0");
  t.ExpectEq(spec["selector"]["matchLabels"]["batch.kubernetes.io/controller-uid"], UidOf(job), "the selector");
  t.Cite("6acd455eb1");
  const Value& labels = spec["template"]["metadata"]["labels"];
  for (const char* key : {"job-name", "batch.kubernetes.io/job-name"}) t.ExpectEq(labels[key], "a", key);
  for (const char* key : {"controller-uid", "batch.kubernetes.io/controller-uid"}) {
    t.ExpectEq(labels[key], UidOf(job), key);
  }
  t.EndCitation();
  const Value indexed = JobWith(R"({"completionMode": "Indexed", "completions": 2, "backoffLimitPerIndex": 1,
      "podFailurePolicy": {"rules": []}})");
  const Value of_indexes = t.MustCreate(kJobs, indexed.With({"metadata", "name"}, "b"))["spec"];
  t.ExpectEq(of_indexes["backoffLimit"], 2147483647, "backoffLimit next to one for each index");
  t.ExpectEq(of_indexes["podReplacementPolicy"], "Failed", "podReplacementPolicy next to a podFailurePolicy");
}

BEHAVIOUR("validation/jobs/fields") {
  const auto policy = [](std::string_view rule) {
    return JobWith(In(R"({"podFailurePolicy": {"rules": [%]}})", rule));
  };
  const std::string rule = "spec.podFailurePolicy.rules[0]";
  const std::string codes = rule + ".onExitCodes.values";
  ExpectAccepted(t, kJobs,
                 {{"no pods", JobWith(R"({"completions": 0})")},
                  {"a rule", policy(R"({"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget"}]})")}});
  t.Cite("9c6bfc2195");
  ExpectRefused(
      t, kJobs,
      {{"pods that always restart",
        JobWith(R"({"template": {"spec": {"restartPolicy": "Always", "containers": [{"name": "c", "image": "i"}]}}})"),
        "spec.template.spec.restartPolicy", ""},
       {"indexes without a number", JobWith(R"({"completionMode": "Indexed", "parallelism": 1})"), "spec.completions",
        kRequired},
       {"an unknown mode", JobWith(R"({"completionMode": "Random"})"), "spec.completionMode", kNotSupported},
       {"a limit for each of no indexes", JobWith(R"({"backoffLimitPerIndex": 1})"), "spec.backoffLimitPerIndex"},
       {"a selector of its own", JobWith(R"({"selector": {"matchLabels": {"a": "b"}}})"), "spec.selector", ""},
       {"fewer than no pods", JobWith(R"({"parallelism": -1})"), "spec.parallelism"},
       {"a rule about success", policy(R"({"action": "FailJob", "onExitCodes": {"operator": "In", "values": [0]}})"),
        codes + "[0]"},
       {"a rule about nothing", policy(R"({"action": "FailJob"})"), rule},
       {"an unknown action", policy(R"({"action": "Cry", "onPodConditions": [{"type": "A"}]})"), rule + ".action",
        kNotSupported},
       {"success by indexes that there are not", JobWith(R"({"successPolicy": {"rules": [{"succeededCount": 1}]}})"),
        "spec.successPolicy"}});
}

BEHAVIOUR("validation/jobs/changes") {
  t.MustCreate(kJobs, JobWith("{}"));
  const Changed job{kJobs, "a"};
  const auto with = [](std::string_view fields) { return Json(In(R"({"spec": {%}})", fields)); };
  ExpectAccepted(
      t, job,
      {{"more at a time", with(R"("parallelism": 3)")},
       {"other nodes, before it has started", with(R"("template": {"spec": {"nodeSelector": {"a": "b"}}})")}});
  ExpectRefused(t, job,
                {{"more completions", with(R"("completions": 3)"), "spec.completions"},
                 {"another mode", with(R"("completionMode": "Indexed")"), "spec.completionMode"},
                 {"another program", with(R"("template": {"spec": {"terminationGracePeriodSeconds": 7}})"),
                  "spec.template|spec.template.spec"},
                 {"another selector", with(R"("selector": {"matchLabels": {"a": "b"}})"), "spec.selector"}});
}

BEHAVIOUR("validation/jobs/status") {
  t.MustCreate(kJobs, JobWith("{}"));
  const Changed status{kJobs, "a", "status"};
  const auto with = [](std::string_view fields) { return Json(In(R"({"status": {%}})", fields)); };
  const std::string time = R"("2026-01-01T00:00:00Z")";
  ExpectAccepted(t, status, {{"some pods", with(R"("active": 2, "ready": 1)")}});
  ExpectRefused(
      t, status,
      {{"an end without success", with(R"("startTime": )" + time + R"(, "completionTime": )" + time),
        "status.completionTime"},
       {"success and failure at once",
        with(R"("conditions": [{"type": "Complete", "status": "True"}, {"type": "Failed", "status": "True"}])"),
        "status.conditions"},
       {"more ready pods than there are", with(R"("active": 1, "ready": 2)"), "status.ready"}});
}

BEHAVIOUR("validation/cronjobs/fields") {
  const Value spec = t.MustCreate(kCronJobs, CronWith(R"({"suspend": true})"))["spec"];
  t.Cite("23e5ea25de 422a300f2b d7c4269b80");
  t.ExpectEq(spec["concurrencyPolicy"], "Allow", "concurrencyPolicy");
  t.Cite("22318937af 40dfa9a51f 858b772ee7");
  t.ExpectEq(spec["successfulJobsHistoryLimit"], 3, "successfulJobsHistoryLimit");
  t.Cite("1d241bd1ff 858b772ee7 9637f4660f");
  t.ExpectEq(spec["failedJobsHistoryLimit"], 1, "failedJobsHistoryLimit");
  t.Cite("2d9b08a944 6c03b0976d");
  ExpectAccepted(t, kCronJobs,
                 {{"five fields", CronWith(R"({"schedule": "*/5 8-17 * * mon-fri"})").With({"metadata", "name"}, "b")},
                  {"a time zone", CronWith(R"({"timeZone": "Europe/Berlin"})").With({"metadata", "name"}, "b")},
                  {"52 letters", CronWith("{}").With({"metadata", "name"}, std::string(52, 'a'))}});
  t.Cite("084a1f34dc 2d9b08a944 504f128d12 6c03b0976d");
  ExpectRefused(
      t, kCronJobs,
      {{"no schedule", CronWith(R"({"schedule": ""})"), "spec.schedule", kRequired},
       {"the 61st minute", CronWith(R"({"schedule": "61 * * * *"})"), "spec.schedule"},
       {"a time zone in the schedule", CronWith(R"({"schedule": "TZ=UTC 0 0 * * *"})"), "spec.schedule"},
       {"an unknown time zone", CronWith(R"({"timeZone": "Nowhere/City"})"), "spec.timeZone"},
       {"an unknown policy", CronWith(R"({"concurrencyPolicy": "Ask"})"), "spec.concurrencyPolicy", kNotSupported},
       {"53 letters", CronWith("{}").With({"metadata", "name"}, std::string(53, 'a')), "metadata.name"}});
}

BEHAVIOUR("validation/jobs/get-the-generated-labels-unless-they-have-their-own") {
  const Value labels = t.MustCreate(kJobs, JobWith("{}"))["metadata"]["labels"];
  if (IsRemote(t) && !labels.Has("job-name") && WithoutAddedKeys(labels, Value(), t.creations()) != labels) {
    t.NotApplicable(reports::Inferred(
        "mutating-admission",
        "the Job has other labels than the generated ones, as when admission gives every Job labels of its own"));
  }
  t.Cite("b5da2b6815");
  t.ExpectEq(t.MustGet(kJobs, "a")["metadata"]["labels"]["job-name"], "a", "the label of a Job that had none");
  t.EndCitation();
  t.MustCreate(kJobs, WithLabels(JobWith("{}").With({"metadata", "name"}, "b"), Obj({{"own", "yes"}})));
  t.ExpectEq(t.MustGet(kJobs, "b")["metadata"]["labels"]["job-name"], Value(), "the label of a Job that had another");
}

}  // namespace kp::conformance
