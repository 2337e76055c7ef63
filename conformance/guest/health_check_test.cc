#include "conformance/guest/health_check.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/guest/direct_call.h"
#include "conformance/guest/guest_run.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;

auto IsOutage(const char* component, const char* words) {
  return AllOf(Field(&Outage::component, component), Field(&Outage::evidence, HasSubstr(words)));
}

auto IsWarning(const char* words) { return Field(&HealthWarning::text, HasSubstr(words)); }

class QuickHealthTest : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(cluster_.AwaitReady(30s)); }

  void Create(const std::string& path, const char* json) {
    const auto made = CallDirectly(cluster_, {"POST", path, *api::ParseJson(json)});
    ASSERT_TRUE(made.ok()) << made.error().message();
    cluster_.Pump([] { return false; }, 5s);
  }

  void CreateDeadWebhook(const std::string& policy, const std::string& resource) {
    const std::string json = R"({"metadata": {"name": "dead"}, "webhooks": [{"name": "dead.example.com",
      "admissionReviewVersions": ["v1"], "sideEffects": "None", "failurePolicy": ")" +
                             policy + R"(",
      "clientConfig": {"service": {"namespace": "default", "name": "absent"}},
      "rules": [{"apiGroups": ["*"], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": [")" +
                             resource + R"("]}]}]})";
    Create("/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", json.c_str());
  }

  const HealthReport& Check() {
    guest_.FindOutage();
    return guest_.health();
  }

  fixtures::SimCluster cluster_{{.seed = 1, .nodes = 11}};
  const TestSettings settings_{.mark = "kubeproof-7x2kfq"};
  GuestRun guest_{cluster_, settings_, {.is_quick = true}};
};

TEST_F(QuickHealthTest, RunsAPodOnEveryNode) {
  EXPECT_THAT(Check().outages, IsEmpty());
  EXPECT_THAT(guest_.health().gaps, IsEmpty());
  EXPECT_THAT(guest_.health().warnings, IsEmpty());
  EXPECT_EQ(guest_.health().nodes, 11);
  EXPECT_EQ(guest_.health().coverage.at("controllers"), "21 of 49 controllers");
}

TEST_F(QuickHealthTest, SeesInALeaseThatTheClockOfItsNodeIsAhead) {
  const api::Value patch = api::Value().With({"spec", "renewTime"}, FormatRfc3339Micro(cluster_.env().Wall() + 10min));
  const std::string lease = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-2";
  ASSERT_TRUE(CallDirectly(cluster_, {"PATCH", lease, patch}).ok());
  EXPECT_THAT(Check().outages, ElementsAre(IsOutage("clock", "on node-2: it is 10m")));
}

TEST_F(QuickHealthTest, AFullNodeIsAWarningAndNoOutage) {
  const api::Value room = ReadDirectly(cluster_, "/api/v1/nodes/node-1")["status"]["allocatable"]["pods"];
  for (int i = 0; i < ParseInt(room.AsString()).value_or(0); ++i) {
    const api::Value pod = api::ParseJson(R"({"metadata": {"generateName": "filler-"},
      "spec": {"nodeName": "node-1", "containers": [{"name": "c", "image": "kubeproof/testpod"}]}})")
                               .value();
    ASSERT_TRUE(CallDirectly(cluster_, {"POST", "/api/v1/namespaces/default/pods", pod}).ok());
  }
  cluster_.Pump([] { return false; }, 5s);
  EXPECT_THAT(Check().outages, IsEmpty());
  EXPECT_THAT(guest_.health().gaps, IsEmpty());
  EXPECT_THAT(guest_.health().warnings, ElementsAre(IsWarning("node-1 is full")));
}

TEST_F(QuickHealthTest, ACriticalPodThatCrashesFailsWithALinkToItsLog) {
  Create("/api/v1/namespaces/kube-system/pods", R"({"metadata": {"name": "agent"},
    "spec": {"priorityClassName": "system-node-critical", "containers": [
      {"name": "c", "image": "kubeproof/testpod", "args": ["sh", "-c", "echo no such file; exit 1"]}]}})");
  ASSERT_THAT(Check().outages, ElementsAre(IsOutage("system-pods", "its last exit code is 1")));
  const std::string& evidence = guest_.health().outages[0].evidence;
  EXPECT_THAT(evidence, testing::Not(HasSubstr("no such file")));
  const std::string_view path = Split(std::string_view(evidence).substr(evidence.find("see /") + 4), '\n').front();
  EXPECT_THAT(fixtures::ReadFile(std::string(path)).value(), HasSubstr("log: no such file"));
}

TEST_F(QuickHealthTest, AnotherSystemPodThatCrashesIsAWarning) {
  Create("/api/v1/namespaces/kube-system/pods", R"({"metadata": {"name": "dashboard"},
    "spec": {"containers": [{"name": "c", "image": "kubeproof/testpod", "args": ["false"]}]}})");
  EXPECT_THAT(Check().outages, IsEmpty());
  EXPECT_THAT(guest_.health().warnings, testing::Contains(IsWarning("kube-system/dashboard is not ready")));
}

TEST_F(QuickHealthTest, CallsAWebhookOfAKindThatNoOtherCheckCreates) {
  CreateDeadWebhook("Fail", "ingresses");
  EXPECT_THAT(Check().outages, ElementsAre(IsOutage("webhooks", "a dry run failed")));
}

TEST_F(QuickHealthTest, AWebhookThatIsDownButIgnoredIsAWarning) {
  CreateDeadWebhook("Ignore", "ingresses");
  EXPECT_THAT(Check().outages, IsEmpty());
  EXPECT_THAT(guest_.health().warnings,
              ElementsAre(IsWarning("so requests skip it: the Service default/absent does not exist")));
}

TEST_F(QuickHealthTest, AWebhookThatIsDownButMatchesNothingIsAWarning) {
  CreateDeadWebhook("Fail", "unserved");
  EXPECT_THAT(Check().outages, IsEmpty());
  EXPECT_THAT(guest_.health().warnings, ElementsAre(IsWarning("may match no request")));
}

TEST_F(QuickHealthTest, FindsAServerThatCreatesNoNamespaceWithinHalfAMinute) {
  CreateDeadWebhook("Fail", "namespaces");
  const Time began = cluster_.env().Now();
  EXPECT_TRUE(guest_.FindOutageOfWrites());
  EXPECT_LT(cluster_.env().Now() - began, 30s);
  EXPECT_THAT(guest_.health().outages, ElementsAre(IsOutage("api-server", "cannot create namespaces")));
}

TEST_F(QuickHealthTest, WarnsOfAnObjectThatStaysTerminating) {
  Create("/api/v1/namespaces/default/configmaps",
         R"({"metadata": {"name": "held", "finalizers": ["example.com/hold"]}})");
  ASSERT_TRUE(CallDirectly(cluster_, {"DELETE", "/api/v1/namespaces/default/configmaps/held"}).ok());
  cluster_.Pump([] { return false; }, 6min);
  EXPECT_THAT(Check().warnings, ElementsAre(IsWarning("default/held (finalizer example.com/hold)")));
}

TEST_F(QuickHealthTest, NamesTheEleventhNodeWithinAMinuteAndStartsNoTest) {
  ASSERT_TRUE(cluster_.faults()->Kill("kubelet-node-9").ok());
  const Time began = cluster_.env().Now();
  EXPECT_THAT(Check().outages, ElementsAre(IsOutage("kubelet", "on node-9: ")));
  EXPECT_LT(cluster_.env().Now() - began, 1min);
  const Entry entry{.id = "api/a/b"};
  guest_.Begin({&entry}, {&entry}, {});
  guest_.Add({{0, &entry}});
  EXPECT_FALSE(guest_.Poll());
}

TEST_F(QuickHealthTest, NamesAWebhookThatIsDownOnlyForPods) {
  Create("/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations", R"({"metadata": {"name": "mesh"},
    "webhooks": [{"name": "mesh.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None",
      "clientConfig": {"service": {"namespace": "default", "name": "absent"}},
      "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]}]})");
  const Time began = cluster_.env().Now();
  EXPECT_THAT(Check().outages, ElementsAre(IsOutage("api-server", "mesh.example.com")));
  EXPECT_THAT(guest_.health().outages, ElementsAre(testing::Not(IsOutage("api-server", "these controllers"))));
  EXPECT_LT(cluster_.env().Now() - began, 1min);
  EXPECT_EQ(guest_.health().coverage.at("nodes"), "pods on 0 of 11 nodes");
}

TEST_F(QuickHealthTest, FindsAStaleEndpointSliceAlthoughNewServicesWork) {
  Create("/api/v1/namespaces/default/pods", R"({"metadata": {"name": "a", "labels": {"app": "web"}},
    "spec": {"containers": [{"name": "c", "image": "kubeproof/testpod", "args": ["sleep"]}]}})");
  Create("/api/v1/namespaces/default/services",
         R"({"metadata": {"name": "web"}, "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})");
  Create("/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies", R"({"metadata": {"name": "frozen"},
    "spec": {"matchConstraints": {"resourceRules": [{"apiGroups": ["discovery.k8s.io"], "apiVersions": ["v1"],
        "operations": ["*"], "resources": ["endpointslices"]}]},
      "validations": [{"expression": "request.namespace != 'default'"}]}})");
  Create("/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings",
         R"({"metadata": {"name": "frozen"}, "spec": {"policyName": "frozen", "validationActions": ["Deny"]}})");
  ASSERT_TRUE(CallDirectly(cluster_, {"DELETE", "/api/v1/namespaces/default/pods/a?gracePeriodSeconds=0"}).ok());
  EXPECT_THAT(Check().outages, ElementsAre(IsOutage("stored-state", "stale addresses for the Service default/web")));
}

TEST_F(QuickHealthTest, QuotesNoErrorFromTheStartUpOfAComponent) {
  Create("/api/v1/namespaces/kube-system/pods",
         R"({"metadata": {"name": "s", "labels": {"component": "kube-scheduler"}},
    "spec": {"containers": [{"name": "c", "image": "kubeproof/testpod",
      "args": ["sh", "-c", "echo E0105 early; sleep 9999"]}]}})");
  ASSERT_TRUE(cluster_.faults()->Kill("scheduler-0").ok());
  EXPECT_THAT(Check().outages,
              ElementsAre(AllOf(IsOutage("scheduler", "no node"), testing::Not(IsOutage("scheduler", "early")))));
  EXPECT_THAT(ReadDirectly(cluster_, "/api/v1/namespaces/kube-system/pods/s/log?sinceSeconds=180").str(),
              HasSubstr("E0105 early"));
  EXPECT_THAT(guest_.health().warnings, testing::Not(testing::Contains(IsWarning("the Lease kube-scheduler"))));
}

TEST_F(QuickHealthTest, WarnsOfNoEventThatIsHistoryOrANotice) {
  const auto record = [&](const api::Value& object, const char* message) {
    const api::Value event = api::Obj({{"metadata", api::Obj({{"generateName", "e-"}})},
                                       {"involvedObject", object},
                                       {"type", "Warning"},
                                       {"reason", "Test"},
                                       {"message", message},
                                       {"count", 5},
                                       {"lastTimestamp", FormatRfc3339(cluster_.env().Wall())}});
    ASSERT_TRUE(CallDirectly(cluster_, {"POST", "/api/v1/namespaces/default/events", event}).ok());
  };
  record(api::Obj({{"kind", "Pod"}, {"namespace", "default"}, {"name", "gone"}}), "a probe failed");
  record(api::Obj({{"kind", "Node"}, {"name", "node-1"}}), "cgroup v1 support is deprecated");
  record(api::Obj({{"kind", "Node"}, {"name", "node-2"}}), "the disk is failing");
  EXPECT_THAT(Check().warnings, ElementsAre(IsWarning("recent Event Test for Node node-2")));
}

TEST_F(QuickHealthTest, NamesAnAggregatedApiInsteadOfTheNamespaceController) {
  Create("/apis/apiregistration.k8s.io/v1/apiservices", R"({"metadata": {"name": "v1.down.example.com"},
    "spec": {"group": "down.example.com", "version": "v1", "groupPriorityMinimum": 100, "versionPriority": 100,
      "insecureSkipTLSVerify": true, "service": {"namespace": "default", "name": "absent"}}})");
  EXPECT_THAT(Check().outages, ElementsAre(IsOutage("aggregated-api", "v1.down.example.com")));
}

TEST_F(QuickHealthTest, DoesNotTakeASchedulingGateForTheWorkOfTheScheduler) {
  Create("/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicies", R"({"metadata": {"name": "queue"},
    "spec": {"reinvocationPolicy": "Never", "matchConstraints": {"resourceRules": [
        {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]},
      "matchConditions": [{"name": "unassigned", "expression": "has(object.spec.nodeName) == false"}],
      "mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression":
        "[JSONPatch{op: 'add', path: '/spec/schedulingGates', value: [{'name': 'example.com/queue'}]}]"}}]}})");
  Create("/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings",
         R"({"metadata": {"name": "queue"}, "spec": {"policyName": "queue"}})");
  EXPECT_THAT(Check().outages, ElementsAre(IsOutage("scheduler", "the scheduling gate example.com/queue")));
}

TEST(ParseReachTarget, ReadsAddressesAndUrls) {
  const auto parts = [](const char* text) {
    const ReachTarget target = ParseReachTarget(text).value();
    return target.host + " " + std::to_string(target.port) + " " + target.path;
  };
  EXPECT_EQ(parts("db.example.com:5432"), "db.example.com 5432 /");
  EXPECT_EQ(parts("https://example.com/a?b"), "example.com 443 /a?b");
  EXPECT_EQ(parts("http://[2001:db8::1]:8080"), "2001:db8::1 8080 /");
}

TEST(ParseReachTarget, RefusesWhatAShellOrARequestWouldMisread) {
  for (const char* text : {"", "db", "db:0", "db:70000", "db:80/a", "ftp://db:21", "a;b:80", "-e:80", "http://a/b c"}) {
    EXPECT_FALSE(ParseReachTarget(text).ok()) << text;
  }
}

}  // namespace
}  // namespace kp::conformance
