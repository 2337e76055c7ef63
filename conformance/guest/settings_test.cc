#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/guest/collected_pods.h"
#include "conformance/guest/component_settings.h"
#include "conformance/guest/manager_settings.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {
namespace {

using api::Value;
using testing::HasSubstr;

Value FromYaml(const std::string& text) { return *api::ParseYaml(text); }

std::string WordsOf(const std::optional<reports::Lack>& setting) { return setting ? setting->message : ""; }

ManagerFlags FlagsOfManager(const std::string& arguments) {
  const std::string container = "{command: [/usr/local/bin/kube-controller-manager], args: [" + arguments + "]}";
  return ManagerFlagsOf(FromYaml("spec: {containers: [" + container + "]}")).value_or(ManagerFlags());
}

TEST(KubeletSettings, IncludeAFeatureGateThatIsOff) {
  const api::Value off = api::Value().With({"featureGates", "InPlacePodVerticalScaling"}, false);
  EXPECT_EQ(WordsOf(KubeletSettingAgainst("pods/resize/containers-run-on", off)),
            "the kubelet's feature gate InPlacePodVerticalScaling is off");
  EXPECT_EQ(WordsOf(KubeletSettingAgainst("pods/resize/containers-run-on", api::Value())), "");
  EXPECT_EQ(WordsOf(KubeletSettingAgainst("pods/logs/are-what-a-container-wrote", off)), "");
}

TEST(ManagerSettings, ExplainOnlyTestsThatNeedADisabledController) {
  const std::vector<Creation> cron = {{client::kCronJobs, {}, {}, ""}};
  for (const char* off : {"'--controllers=*,-cronjob'", "--controllers, '*,-cronjob-controller'", "--controllers=job",
                          "'--controllers=*', --controllers=-cronjob"}) {
    EXPECT_THAT(WordsOf(ManagerSettingAgainst("batch/cronjob/a", cron, FlagsOfManager(off))),
                HasSubstr("cronjob-controller"));
    EXPECT_EQ(WordsOf(ManagerSettingAgainst("gc/workload/a", {}, FlagsOfManager(off))), "") << off;
    EXPECT_EQ(WordsOf(ManagerSettingAgainst("apps/deployment/a", cron, FlagsOfManager(off))), "") << off;
  }
  for (const char* on : {"", "'--controllers=*,tokencleaner'", "'--controllers=cronjob,-cronjob'"}) {
    EXPECT_EQ(WordsOf(ManagerSettingAgainst("batch/cronjob/a", cron, FlagsOfManager(on))), "") << on;
  }
  EXPECT_FALSE(ManagerFlagsOf(FromYaml("spec: {containers: [{command: [bash, -c, exec kube-controller-manager]}]}")));
}

TEST(ManagerSettings, IncludeThoseOfTheAutoscaler) {
  const std::string flag = "--horizontal-pod-autoscaler-";
  const auto against = [&](const std::string& rest) {
    return WordsOf(ManagerSettingAgainst("autoscaling/replicas/a", {}, FlagsOfManager(flag + rest)));
  };
  EXPECT_THAT(against("sync-period=2m"), HasSubstr(flag + "sync-period=2m"));
  EXPECT_THAT(against("tolerance=0.9"), HasSubstr(flag + "tolerance=0.9"));
  EXPECT_EQ(against("sync-period=30s") + against("tolerance=0.2") + against("downscale-stabilization=1m"), "");
  EXPECT_TRUE(MayTolerateLessThan(std::nullopt, 0.05));
  EXPECT_TRUE(MayTolerateLessThan(FlagsOfManager(flag + "tolerance=0.02"), 0.05));
  EXPECT_FALSE(MayTolerateLessThan(FlagsOfManager(""), 0.05));
}

TEST(CollectedPods, NeedALowThresholdWhereTheFlagsAreKnown) {
  EXPECT_TRUE(MayCollectPodsEarly(std::nullopt));
  EXPECT_TRUE(MayCollectPodsEarly(FlagsOfManager("--terminated-pod-gc-threshold=10")));
  EXPECT_FALSE(MayCollectPodsEarly(FlagsOfManager("--terminated-pod-gc-threshold=0")));
  EXPECT_FALSE(MayCollectPodsEarly(FlagsOfManager("")));
}

TEST(CollectedPods, AreThoseThatNobodyInTheTestDeleted) {
  const auto event = [](const std::string& message) {
    return FromYaml("{involvedObject: {kind: Job}, message: '" + message + "'}");
  };
  const PodHistory lost{.id = "batch/job/a", .events = {event("Created pod: j-1")}};
  EXPECT_EQ(VanishedPod(lost), "j-1");
  std::vector<PodHistory> explained(5, lost);
  explained[0].pods = {FromYaml("metadata: {name: j-1}")};
  explained[1].events.push_back(event("Deleted pod: j-1"));
  explained[2].deletions = {"/api/v1/namespaces/n/pods/j-1"};
  explained[3].deletions = {"/apis/batch/v1/namespaces/n/jobs/j"};
  explained[4].id = "batch/job/goes-when-its-time-is-over";
  for (const PodHistory& history : explained) EXPECT_EQ(VanishedPod(history), "");
  EXPECT_EQ(VanishedPod({.id = "pods/a/b", .sightings = {{{}, "Pod p", "seen", "Succeeded; on a", "p"}}}), "p");
  EXPECT_EQ(VanishedPod({.id = "pods/a/b", .sightings = {{{}, "Pod p", "seen", "Running; on a"}}}), "");
}

TEST(CollectedPods, AreTheOldestThatHaveFinished) {
  const Value pod =
      FromYaml("status: {containerStatuses: [{state: {terminated: {finishedAt: '2026-01-02T00:00:00Z'}}}]}");
  EXPECT_TRUE(FinishedBefore(pod, "2026-01-03T00:00:00Z"));
  EXPECT_FALSE(FinishedBefore(pod, "2026-01-01T00:00:00Z"));
}

TEST(ComponentSettings, IncludeFeatureGatesThatAreOff) {
  const std::string metrics =
      "apiserver_admission_controller_admission_duration_seconds_count{name=\"Priority\"} 1\n"
      "kubernetes_feature_enabled{name=\"WatchList\",stage=\"BETA\"} 0\n"
      "kubernetes_feature_enabled{name=\"JobManagedBy\",stage=\"BETA\"} 1\n";
  EXPECT_THAT(WordsOf(ApiserverSettingAgainst("api/watch/bookmark-ends-the-initial-events", metrics)),
              HasSubstr("WatchList"));
  EXPECT_EQ(WordsOf(ApiserverSettingAgainst("api/watch/resumes-from-any-version", metrics)), "");
  EXPECT_EQ(WordsOf(ApiserverSettingAgainst("batch/job/leaves-jobs-of-other-controllers", metrics)), "");
  EXPECT_EQ(WordsOf(ApiserverSettingAgainst("pods/volumes/show-an-image", metrics)), "")
      << "the server does not list the gate";
}

TEST(ComponentSettings, IncludeThoseOfTheProxyInItsMode) {
  constexpr char kSpreading[] = "services/traffic/affinity-can-be-switched";
  EXPECT_THAT(WordsOf(ProxySettingAgainst(kSpreading, FromYaml("{mode: ipvs, ipvs: {scheduler: sh}}"))),
              HasSubstr("scheduler"));
  EXPECT_EQ(WordsOf(ProxySettingAgainst(kSpreading, FromYaml("{mode: iptables, ipvs: {scheduler: sh}}"))), "");
  constexpr char kPolicy[] = "services/policies/allow-what-is-behind-a-service";
  EXPECT_THAT(WordsOf(ProxySettingAgainst(kPolicy, FromYaml("iptables: {masqueradeAll: true}"))),
              HasSubstr("masqueradeAll"));
  EXPECT_EQ(WordsOf(ProxySettingAgainst(kPolicy, FromYaml("{mode: nftables, iptables: {masqueradeAll: true}}"))), "");
}

TEST(ComponentSettings, AreReadFromTheComponent) {
  const std::string plugin = "apiserver_admission_controller_admission_duration_seconds_count{name=";
  constexpr char kOfNode[] = "auth/node/writes-only-about-itself";
  EXPECT_THAT(WordsOf(ApiserverSettingAgainst(kOfNode, plugin + "\"Priority\"} 1")), HasSubstr("NodeRestriction"));
  EXPECT_EQ(WordsOf(ApiserverSettingAgainst(kOfNode, plugin + "\"NodeRestriction\"} 1")), "");
  EXPECT_EQ(WordsOf(ApiserverSettingAgainst(kOfNode, "")), "") << "the metrics could not be read";
  constexpr char kOfSysctl[] = "pods/kernel/settings-that-reach-others-are-refused";
  const Value allowing = FromYaml("allowedUnsafeSysctls: [kernel.msg*]");
  EXPECT_THAT(WordsOf(KubeletSettingAgainst(kOfSysctl, allowing)), HasSubstr("allowedUnsafeSysctls"));
  EXPECT_EQ(WordsOf(KubeletSettingAgainst(kOfSysctl, FromYaml("allowedUnsafeSysctls: [net.*]"))), "");
  EXPECT_EQ(WordsOf(KubeletSettingAgainst("pods/kernel/settings-are-the-pods-own", allowing)), "");
}

}  // namespace
}  // namespace kp::conformance
