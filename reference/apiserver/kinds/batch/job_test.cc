#include <gtest/gtest.h>

#include "reference/apiserver/kinds/batch/job_indexes.h"
#include "reference/apiserver/kinds/batch/job_spec.h"
#include "reference/apiserver/kinds/batch/job_status.h"
#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kJobs[] = "/apis/batch/v1/namespaces/default/jobs";

std::string Job(const std::string& spec = "") {
  return R"({"metadata":{"name":"once"},"spec":{"template":{"spec":{"restartPolicy":"Never","containers":[{"name":"c",)"
         R"("image":"i"}]}})" +
         spec + "}}";
}

std::string SpecComplaints(const std::string& spec) {
  const Value job =
      FromYaml("{template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}, " + spec + "}");
  return Listed(CheckJobSpec(job, "spec"), "spec.");
}

TEST(Job, IndexesNeedCompletions) {
  ExpectComplaints(
      SpecComplaints,
      {{"parallelism: 100001", ""},
       {"completionMode: Some", "completionMode NotSupported"},
       {"completionMode: Indexed", "completions Required"},
       {"completionMode: Indexed, completions: 2, parallelism: 100000", ""},
       {"completionMode: Indexed, completions: 2, parallelism: 100001", "parallelism Invalid"},
       {"backoffLimitPerIndex: 1", "backoffLimitPerIndex Invalid"},
       {"completionMode: Indexed, completions: 2, maxFailedIndexes: 1", "backoffLimitPerIndex Required"},
       {"completionMode: Indexed, completions: 2, backoffLimitPerIndex: 1, maxFailedIndexes: 2", ""},
       {"completionMode: Indexed, completions: 2, backoffLimitPerIndex: 1, maxFailedIndexes: 3",
        "maxFailedIndexes Invalid"},
       {"completionMode: Indexed, completions: 100001, backoffLimitPerIndex: 1", "maxFailedIndexes Required"}});
}

TEST(Job, PodsEndAndStayEnded) {
  const auto judge = [](const std::string& policy) {
    const Value job = FromYaml("{template: {spec: {containers: [{name: c, image: i}], " + policy + "}}}");
    return Listed(CheckJobSpec(job, "spec"), "spec.template.spec.");
  };
  ExpectComplaints(judge, {{"restartPolicy: OnFailure", ""}, {"restartPolicy: Always", "restartPolicy Required"}});
}

TEST(Job, IsManagedByANameWithADomain) {
  ExpectComplaints(SpecComplaints, {{"managedBy: example.com/jobs", ""},
                                    {"managedBy: jobs", "managedBy Invalid"},
                                    {"managedBy: Example.com/jobs", "managedBy Invalid"},
                                    {"managedBy: 'example.com/a b'", "managedBy Invalid"},
                                    {"managedBy: example.com/" + std::string(60, 'a'), "managedBy TooLong"}});
}

TEST(Job, TellsWhatFailuresMean) {
  const auto judge = [](const std::string& rule) {
    const Value job = FromYaml(
        "{template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}, "
        "podFailurePolicy: {rules: [{" +
        rule + "}]}}");
    return Listed(CheckJobSpec(job, "spec"), "spec.podFailurePolicy.rules[0].");
  };
  const std::string codes = "action: FailJob, onExitCodes: {operator: In, values: ";
  ExpectComplaints(
      judge, {{codes + "[1, 2]}", ""},
              {codes + "[]}", "onExitCodes.values Invalid"},
              {codes + "[0]}", "onExitCodes.values[0] Invalid"},
              {codes + "[2, 1]}", "onExitCodes.values Invalid"},
              {codes + "[1, 1]}", "onExitCodes.values[1] Duplicate"},
              {codes + "[1], containerName: x}", "onExitCodes.containerName Invalid"},
              {"action: Ignore, onPodConditions: [{type: DisruptionTarget, status: 'True'}]", ""},
              {"action: Ignore, onPodConditions: [{type: a b, status: 'True'}]", "onPodConditions[0].type Invalid"},
              {"action: FailIndex, onPodConditions: [{type: a, status: 'True'}]", "action Invalid"},
              {"action: Retry, onPodConditions: [{type: a, status: 'True'}]", "action NotSupported"}});
  EXPECT_EQ(judge("action: Ignore"), "spec.podFailurePolicy.rules[0] Invalid");
  EXPECT_EQ(SpecComplaints("podFailurePolicy: {rules: []}, podReplacementPolicy: TerminatingOrFailed"),
            "podReplacementPolicy NotSupported");
}

TEST(Job, TellsWhatIsEnoughForSuccess) {
  const auto judge = [](const std::string& rules) {
    return SpecComplaints("completionMode: Indexed, completions: 5, successPolicy: {rules: " + rules + "}");
  };
  const std::string first = "successPolicy.rules[0]";
  ExpectComplaints(judge, {{"[{succeededIndexes: '0,2-4', succeededCount: 4}]", ""},
                           {"[{succeededIndexes: '0,2-4', succeededCount: 5}]", first + ".succeededCount Invalid"},
                           {"[{succeededCount: 6}]", first + ".succeededCount Invalid"},
                           {"[{succeededIndexes: '5'}]", first + ".succeededIndexes Invalid"},
                           {"[{}]", first + " Required"},
                           {"[]", "successPolicy.rules Required"}});
  EXPECT_EQ(SpecComplaints("successPolicy: {rules: [{succeededCount: 1}]}"), "successPolicy Invalid");
}

TEST(JobIndexes, GrowAndAreBelowTheCompletions) {
  EXPECT_EQ(*CountIndexes("", 3), 0);
  EXPECT_EQ(*CountIndexes("0,2-5", 6), 5);
  const std::pair<std::string_view, std::string_view> cases[] = {
      {"1-2-3", R"(the fragment "1-2-3" violates the requirement that an index interval can have at most two parts )"
                "separated by '-'"},
      {"a", R"(cannot convert string to integer for index: "a")"},
      {"6", R"(too large index: "6")"},
      {"3-3", "non-increasing order, previous: 3, current: 3"},
      {"3,2", "non-increasing order, previous: 3, current: 2"}};
  for (const auto& [indexes, error] : cases) EXPECT_EQ(CountIndexes(indexes, 6).status().message(), error);
  EXPECT_EQ(CommonIndex("0-3,7", "4-6,7-8", 9), 7);
  EXPECT_EQ(CommonIndex("0-3", "4-6", 9), std::nullopt);
}

TEST(Job, IsTheOnlyOneThatSelectsItsPods) {
  TestServer t;
  const Value job = t.Do("POST", kJobs, Job())->Json();
  const Value& uid = job["metadata"]["uid"];
  const Value& labels = job["spec"]["template"]["metadata"]["labels"];
  EXPECT_EQ(labels["batch.kubernetes.io/controller-uid"], uid);
  EXPECT_EQ(labels["controller-uid"], uid);
  EXPECT_EQ(labels["batch.kubernetes.io/job-name"], Value("once"));
  EXPECT_EQ(labels["job-name"], Value("once"));
  EXPECT_EQ(job["spec"]["selector"]["matchLabels"]["batch.kubernetes.io/controller-uid"], uid);
  EXPECT_EQ(job["metadata"]["labels"], labels);

  const auto chosen = t.Do("POST", kJobs, Job(R"(,"selector":{"matchLabels":{"a":"b"}})"));
  EXPECT_EQ(chosen->status, 422);
  EXPECT_NE(chosen->body.find("`selector` not auto-generated"), std::string::npos) << chosen->body;
}

TEST(Job, GetsUpstreamsDefaults) {
  TestServer t;
  const Value spec = t.Do("POST", kJobs, Job())->Json()["spec"];
  EXPECT_EQ(spec["completions"], Value(1));
  EXPECT_EQ(spec["parallelism"], Value(1));
  EXPECT_EQ(spec["backoffLimit"], Value(6));
  EXPECT_EQ(spec["completionMode"], Value("NonIndexed"));
  EXPECT_EQ(spec["podReplacementPolicy"], Value("TerminatingOrFailed"));
  EXPECT_EQ(spec["suspend"], Value(false));
  const Value queue = t.Do("POST", std::string(kJobs) + "?dryRun=All", Job(R"(,"parallelism":2)"))->Json()["spec"];
  EXPECT_FALSE(queue.Has("completions"));
}

TEST(Job, TemplateChangesOnlyWhileNothingRuns) {
  TestServer t;
  ASSERT_EQ(t.Do("POST", kJobs, Job(R"(,"suspend":true)"))->status, 201);
  const std::string job = std::string(kJobs) + "/once";
  const std::string moved = R"({"spec":{"template":{"spec":{"nodeSelector":{"disk":")";
  EXPECT_EQ(t.Patch(job, moved + R"(ssd"}}}}})")->status, 200);
  EXPECT_EQ(t.Patch(job, R"({"spec":{"template":{"spec":{"priorityClassName":"x"}}}})")->status, 422);
  ASSERT_EQ(t.Patch(job, R"({"spec":{"suspend":false}})")->status, 200);
  EXPECT_EQ(t.Patch(job, moved + R"(hdd"}}}}})")->status, 422);
  EXPECT_EQ(t.Patch(job, R"({"spec":{"completions":2}})")->status, 422);
  EXPECT_EQ(t.Patch(job, R"({"spec":{"parallelism":2}})")->status, 200);
}

TEST(Job, LeavesItsPodsUnlessToldOtherwise) {
  TestServer t;
  const std::string job = std::string(kJobs) + "/once";
  ASSERT_EQ(t.Do("POST", kJobs, Job())->status, 201);
  const auto left = t.Do("DELETE", job);
  EXPECT_EQ(left->Json()["metadata"]["finalizers"], api::Arr({"orphan"})) << left->body;
  EXPECT_EQ(t.Do("DELETE", job, R"({"propagationPolicy":"Background"})")->status, 200);
  EXPECT_EQ(t.Do("GET", job)->status, 404);
}

std::string StatusComplaints(const std::string& status) {
  const Value job =
      FromYaml("{spec: {completions: 3, completionMode: Indexed, parallelism: 1}, status: {" + status + "}}");
  const Value old = FromYaml("{spec: {completions: 3}, status: {failed: 1, startTime: '2025-01-01T00:00:00Z'}}");
  return Listed(CheckJobStatus(job, old), "status.");
}

TEST(JobStatus, EndsInOneWay) {
  const std::string times = "failed: 1, startTime: '2025-01-01T00:00:00Z'";
  const std::string done = times +
                           ", completionTime: '2025-01-01T00:01:00Z', conditions: [{type: Complete, status: "
                           "'True'}, {type: SuccessCriteriaMet, status: 'True'}";
  ExpectComplaints(StatusComplaints,
                   {{done + "]", ""},
                    {done + ", {type: FailureTarget, status: 'True'}]", "conditions Invalid, conditions Invalid"},
                    {done + "], active: 1", "active Invalid"},
                    {done + "], uncountedTerminatedPods: {succeeded: [a]}", "uncountedTerminatedPods Invalid"},
                    {times + ", conditions: [{type: Failed, status: 'True'}]", "conditions Invalid"},
                    {times + ", completionTime: '2025-01-01T00:01:00Z'", "completionTime Invalid"},
                    {times + ", ready: 1", "ready Invalid"},
                    {times + ", completedIndexes: '0,2'", ""},
                    {times + ", completedIndexes: '3'", "completedIndexes Invalid"},
                    {times + ", failedIndexes: '1'", "failedIndexes Invalid"},
                    {"startTime: '2025-01-01T00:00:00Z'", "failed Invalid"},
                    {"failed: 1, startTime: '2025-01-02T00:00:00Z'", "startTime Invalid"}});
}

TEST(CronJob, HasAScheduleAndAZone) {
  const auto judge = [](const std::string& fields) {
    const Value cron = FromYaml(
        "{spec: {jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: "
        "c, image: i}]}}}}, " +
        fields + "}}");
    return Listed(HooksFor("CronJob", "batch").validate(cron), "spec.");
  };
  ExpectComplaints(judge, {{"schedule: '*/5 * * * *'", ""},
                           {"schedule: '* * * *'", "schedule Invalid"},
                           {"schedule: 'TZ=UTC * * * * *'", "schedule Invalid"},
                           {"schedule: '@daily', timeZone: UTC", ""},
                           {"schedule: '@daily', timeZone: ''", "timeZone Invalid"},
                           {"schedule: '@daily', timeZone: Local", "timeZone Invalid"},
                           {"schedule: '@daily', timeZone: ../UTC", "timeZone Invalid"},
                           {"schedule: '@daily', timeZone: Nowhere/Land", "timeZone Invalid"}});
}

TEST(CronJob, LeavesRoomForTheNamesOfItsJobs) {
  TestServer t;
  const auto make = [&](size_t length) {
    return t
        .Do("POST", "/apis/batch/v1/namespaces/default/cronjobs",
            R"({"metadata":{"name":")" + std::string(length, 'a') + R"("},"spec":{"schedule":"@daily","jobTemplate":)" +
                R"({"spec":{"template":{"spec":{"restartPolicy":"Never","containers":[{"name":"c","image":"i"}]}}}}}})")
        ->status;
  };
  EXPECT_EQ(make(52), 201);
  EXPECT_EQ(make(53), 422);
}

TEST(ReplicationController, SelectsByTheLabelsOfItsTemplate) {
  TestServer t;
  const std::string pods =
      R"("template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}})";
  const std::string path = "/api/v1/namespaces/default/replicationcontrollers";
  const auto make = [&](const std::string& name, const std::string& spec) {
    return t.Do("POST", path, R"({"metadata":{"name":")" + name + R"("},"spec":{)" + spec + "}}");
  };
  const Value made = make("web", pods)->Json();
  EXPECT_EQ(api::ToJson(made["spec"]["selector"]), R"({"a":"b"})");
  EXPECT_EQ(api::ToJson(made["metadata"]["labels"]), R"({"a":"b"})");
  EXPECT_EQ(t.Do("GET", path + "/web/scale")->Json()["status"]["selector"], Value("a=b"));
  EXPECT_EQ(make("other", R"("selector":{"a":"c"},)" + pods)->status, 422);
  EXPECT_EQ(make("none", R"("selector":{"a":"c"})")->status, 422);
}

}  // namespace
}  // namespace kp::apiserver
