// Requests with the answers that kube-apiserver 1.34.3 gives, and those of 1.37 where its source differs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "reference/api/codecs/yaml.h"
#include "reference/api/object_rules.h"
#include "reference/apiserver/test_server.h"
#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

using api::Value;
using testing::HasSubstr;

constexpr char kPods[] = "/api/v1/namespaces/default/pods";
constexpr char kServices[] = "/api/v1/namespaces/default/services";
constexpr char kSets[] = "/apis/apps/v1/namespaces/default/statefulsets";
constexpr char kCronJobs[] = "/apis/batch/v1/namespaces/default/cronjobs";
constexpr char kScalers[] = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";
constexpr char kContainers[] = "containers: [{name: c, image: b}]";

class Stock {
 public:
  explicit Stock(int release = 34) : server_(Playing(release)) {}

  // These return the status code with the fields of the causes: "422 spec.a spec.b". The object is called "a".
  std::string Create(const std::string& collection, const std::string& fields) {
    const Value object = *api::ParseYaml("{" + fields + "}");
    return Summary(server_.Do("POST", collection, api::ToJson(object.With({"metadata", "name"}, "a"))));
  }
  std::string Patch(const std::string& collection, const std::string& fields, const std::string& part = "") {
    return Summary(server_.Patch(collection + "/a" + part, api::ToJson(*api::ParseYaml("{" + fields + "}"))));
  }
  // Of the last answer.
  const Value& At(std::string_view path) const { return api::AtDottedPath(last_, path); }
  TestServer& server() { return server_; }

 private:
  static ServerOptions Playing(int release) {
    ServerOptions options;
    options.release = release;
    return options;
  }
  std::string Summary(const TestServer::Reply& reply) {
    last_ = reply->Json();
    std::set<std::string> fields;
    for (const Value& cause : last_["details"]["causes"].items()) fields.insert(" " + cause["field"].str());
    return std::to_string(reply->status) + Join({fields.begin(), fields.end()}, "");
  }

  TestServer server_;
  Value last_;
};

std::string PodWith(const std::string& fields) { return "spec: {" + std::string(kContainers) + ", " + fields + "}"; }

std::string SetWithClaim(const std::string& name) {
  return "spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, " + PodWith("hostname: h") +
         "}, volumeClaimTemplates: [{metadata: {name: " + name +
         "}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}";
}

std::string ScalerWith(const std::string& fields) {
  return "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, maxReplicas: 2, " + fields + "}";
}

TEST(StockAnswers, OfNewObjects) {
  const std::string hook =
      "{name: a.b.test, admissionReviewVersions: [v1], sideEffects: None, clientConfig: {url: 'https://a.test'}}";
  const std::string admission = "/apis/admissionregistration.k8s.io/v1/";
  const std::string flow = "/apis/flowcontrol.apiserver.k8s.io/v1/";
  const std::tuple<std::string, std::string, std::string> cases[] = {
      {"/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
       "roleRef: {apiGroup: '', kind: ClusterRole, name: view}", "201"},
      {"/apis/storage.k8s.io/v1/csidrivers", "spec: {tokenRequests: [{audience: ''}]}", "201"},
      {"/apis/storage.k8s.io/v1/storageclasses", "provisioner: a.test/b, reclaimPolicy: ''", "201"},
      {"/apis/storage.k8s.io/v1/csinodes", "spec: {drivers: [{name: a, nodeID: a}, {name: a, nodeID: a}]}",
       "422 spec.drivers[1].name"},
      {"/api/v1/namespaces/default/limitranges", "spec: {limits: []}", "201"},
      {"/api/v1/namespaces/default/configmaps", "metadata: {generation: -1}", "422 metadata.generation"},
      {"/api/v1/nodes", "spec: {podCIDR: nonsense, podCIDRs: [198.51.100.0/24]}", "422 spec.podCIDRs[0]"},
      {flow + "flowschemas", "spec: {matchingPrecedence: 0, priorityLevelConfiguration: {name: a}}", "201"},
      {flow + "prioritylevelconfigurations", "spec: {type: Limited, limited: {}}",
       "422 spec.limited.limitResponse.type"},
      {admission + "validatingwebhookconfigurations", "webhooks: [" + hook + ", " + hook + "]", "422 webhooks[1].name"},
      {admission + "validatingadmissionpolicybindings", "spec: {policyName: a, validationActions: [Deny, Deny]}",
       "422 spec.validationActions[1]"},
      {kServices, "spec: {ipFamilyPolicy: '', ports: [{port: 80}]}", "422 spec.ipFamilyPolicy"},
      {kServices, "spec: {ipFamilies: [IPv4, IPv4], ports: [{port: 80}]}", "422 spec.ipFamilies[1]"},
      {kServices, "spec: {type: ExternalName, externalName: a, ipFamilies: [a]}", "422 spec.ipFamilies"},
      {kPods, PodWith("preemptionPolicy: ''"), "403"},
      {kPods, PodWith("overhead: {}"), "403"},
      {kPods,
       "spec: {containers: [{name: c, image: b, volumeMounts: [{name: v, mountPath: /v}]}], volumes: [{name: v, "
       "emptyDir: {}, cephfs: {}}]}",
       "422 spec.containers[0].volumeMounts[0].name spec.volumes[0].cephFS"},
      {kSets, SetWithClaim("data.v1"), "422 spec.template.spec.volumes[0].name"},
      {kScalers, ScalerWith("behavior: {scaleDown: {policies: []}}"), "422 spec.behavior.scaleDown.policies"},
      {kScalers,
       ScalerWith("metrics: [{type: ContainerResource, containerResource: {name: CPU, container: c, target: {type: "
                  "Utilization, averageUtilization: 5}}}]"),
       "422 spec.metrics[0].containerResource.name"},
  };
  for (const int release : {34, kNewestRelease}) {
    Stock stock(release);
    for (const auto& [collection, object, answer] : cases)
      EXPECT_EQ(stock.Create(collection, object), answer) << release << " " << object;
  }
}

TEST(StockAnswers, DefaultsOfAPod) {
  Stock stock;
  ASSERT_EQ(
      stock.Create(
          kPods,
          "spec: {terminationGracePeriodSeconds: -1, volumes: [{name: v, image: {reference: b}}], "
          "automountServiceAccountToken: false, "
          "containers: [{name: c, image: Not Valid, restartPolicy: other, resources: {requests: {cpu: 0.0005}}}]}"),
      "201");
  EXPECT_EQ(stock.At("spec.terminationGracePeriodSeconds"), Value(1));
  EXPECT_EQ(stock.At("spec.volumes"), Value());
  EXPECT_EQ(stock.At("spec.containers[0].restartPolicy"), Value());
  EXPECT_EQ(stock.At("spec.containers[0].imagePullPolicy"), Value("IfNotPresent"));
  EXPECT_EQ(stock.At("spec.containers[0].resources.requests.cpu"), Value("1m"));
}

TEST(StockAnswers, UpdatesOfAPod) {
  Stock stock;
  ASSERT_EQ(stock.Create(kPods, PodWith("hostname: h")), "201");
  EXPECT_EQ(stock.Patch(kPods, "spec: {tolerations: [{key: a, operator: Exists}]}"), "200");
  EXPECT_EQ(stock.At("spec.tolerations").size(), 3U);
  EXPECT_EQ(stock.Patch(kPods, "status: {qosClass: null, podIP: 192.0.2.1, conditions: [{type: Ready}]}", "/status"),
            "200");
  EXPECT_EQ(stock.At("status.qosClass"), Value("BestEffort"));
  EXPECT_EQ(stock.Patch(kPods, "status: {podIP: 192.0.2.2}", "/status"), "200");
  EXPECT_EQ(api::ToJson(stock.At("status.podIPs")), R"([{"ip":"192.0.2.2"}])");
  EXPECT_EQ(stock.Patch(kPods, "status: {hostIP: 192.0.2.1, hostIPs: [{ip: 192.0.2.2}]}", "/status"),
            "422 status.hostIPs[0].ip");
  EXPECT_EQ(stock.Patch(kPods, "spec: {ephemeralContainers: [{name: e, image: b}]}", "/ephemeralcontainers"), "200");
  EXPECT_EQ(stock.Patch(kPods, "spec: {ephemeralContainers: []}", "/ephemeralcontainers"),
            "422 spec.ephemeralContainers");
  EXPECT_EQ(stock.Patch(kPods, "kind: Other"), "422 patch");
}

TEST(StockAnswers, TheRefusalOfAGeneratedPodNamesThePrefix) {
  Stock stock;
  const std::string pod =
      api::ToJson(*api::ParseYaml("{metadata: {generateName: j-}, " + PodWith("serviceAccountName: missing") + "}"));
  EXPECT_THAT(stock.server().Do("POST", kPods, pod)->Json()["message"].str(), HasSubstr(R"(pods "j-" is forbidden)"));
}

TEST(StockAnswers, TheJobTemplateOfACronJobMayChange) {
  Stock stock;
  ASSERT_EQ(stock.Create(kCronJobs, "spec: {schedule: '@daily', jobTemplate: {spec: {template: {" +
                                        PodWith("restartPolicy: Never") + "}}}}"),
            "201");
  EXPECT_EQ(stock.Patch(kCronJobs, "spec: {jobTemplate: {spec: {completionMode: Indexed, completions: 2}}}"), "200");
  EXPECT_EQ(stock.Patch(kCronJobs, "spec: {timeZone: posix/UTC}"), "422 spec.timeZone");
}

TEST(StockAnswers, SomeRulesChangedWithRelease37) {
  const std::string to_zero = ScalerWith(
      "minReplicas: 0, metrics: [{type: External, external: {metric: {name: q}, target: {type: Value, value: 5}}}]");
  Stock older(36);
  Stock newest(37);
  EXPECT_EQ(older.Create(kScalers, to_zero), "422 spec.minReplicas");
  EXPECT_EQ(newest.Create(kScalers, to_zero), "201");
  for (Stock* stock : {&older, &newest}) ASSERT_EQ(stock->Create(kSets, SetWithClaim("data")), "201");
  EXPECT_EQ(older.Patch(kSets, "spec: {serviceName: other}"), "422 spec");
  EXPECT_EQ(newest.Patch(kSets, "spec: {serviceName: other}"), "422 spec.serviceName");
}

TEST(StockAnswers, AnUpdateOfAnImmutablePartReportsOnlyTheImmutability) {
  Stock stock(37);
  const std::string jobs = "/apis/batch/v1/namespaces/default/jobs";
  ASSERT_EQ(stock.Create(jobs, "spec: {template: {" + PodWith("restartPolicy: Never") + "}}"), "201");
  EXPECT_EQ(stock.Patch(jobs, "spec: {template: {metadata: {labels: {job-name: b}}}}"), "422 spec.template");
  const std::string claims = "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims";
  ASSERT_EQ(stock.Create(claims, "spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c}}]}}"), "201");
  EXPECT_EQ(stock.Patch(claims, "spec: {devices: {requests: [{}]}}"), "422 spec");
}

TEST(StockAnswers, AllMembersOfAProjectionAreValidated) {
  EXPECT_EQ(Stock(37).Create(
                kPods, PodWith("volumes: [{name: v, projected: {sources: [{secret: {}, configMap: {name: a}}]}}]")),
            "422 spec.volumes[0].projected.sources[0] spec.volumes[0].projected.sources[0].secret.name");
}

TEST(StockAnswers, AnObjectOfARemovedVersionCannotBeRead) {
  const std::string definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  const auto version = [](const std::string& name, const std::string& storage) {
    return R"({"name":")" + name + R"(","served":true,"storage":)" + storage +
           R"(,"schema":{"openAPIV3Schema":{"type":"object"}}})";
  };
  Stock stock;
  TestServer& server = stock.server();
  const auto change = [&](const std::string& part, const std::string& patch) {
    EXPECT_EQ(server.Patch(definitions + "/cups.a.test" + part, patch)->status, 200) << patch;
    server.env.Run(2s);
  };
  server.Do("POST", definitions,
            R"({"metadata":{"name":"cups.a.test"},"spec":{"group":"a.test","scope":"Cluster",
      "names":{"plural":"cups","kind":"Cup"},"versions":[)" +
                version("v1", "true") + "]}}");
  server.env.Run(2s);
  ASSERT_EQ(stock.Create("/apis/a.test/v1/cups", "apiVersion: a.test/v1, kind: Cup"), "201");
  change("", R"({"spec":{"versions":[)" + version("v1", "false") + "," + version("v2", "true") + "]}}");
  EXPECT_EQ(server.Do("GET", "/apis/a.test/v2/cups/a")->status, 200);
  change("/status", R"({"status":{"storedVersions":["v2"]}})");
  change("", R"({"spec":{"versions":[)" + version("v2", "true") + "]}}");
  for (const char* path : {"/apis/a.test/v2/cups/a", "/apis/a.test/v2/cups"}) {
    EXPECT_THAT(server.Do("GET", path)->body, HasSubstr("invalid group/version: a.test/v1")) << path;
  }
  EXPECT_EQ(stock.Patch("/apis/a.test/v2/cups", "metadata: {labels: {a: b}}"), "500");
}

TEST(StockAnswers, AnEmptyKeywordAtTheRootOfASchemaIsAnErrorOnlyBesideAStatus) {
  const auto create = [](const std::string& keyword, const std::string& subresources) {
    const Value definition = *api::ParseYaml(
        "{metadata: {name: cups.a.test}, spec: {group: a.test, scope: Cluster, names: {plural: cups, kind: Cup}, "
        "versions: "
        "[{name: v1, served: true, storage: true, subresources: {" +
        subresources + "}, schema: {openAPIV3Schema: {type: object, " + keyword + "}}}]}}");
    return Stock().server().Do("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                               api::ToJson(definition));
  };
  for (const char* keyword : {"allOf: []", "enum: []", "definitions: {}"}) {
    EXPECT_EQ(create(keyword, "status: {}")->status, 422) << keyword;
    const auto accepted = create(keyword, "");
    EXPECT_EQ(accepted->status, 201) << keyword;
    EXPECT_EQ(accepted->Json()["spec"]["versions"][0]["schema"]["openAPIV3Schema"], api::Obj({{"type", "object"}}));
  }
  EXPECT_EQ(create("properties: {a: {type: object, dependencies: {}}}", "")->status, 422);
  EXPECT_EQ(create("properties: {a: {type: object, $schema: b}}", "")->status, 422);
}

TEST(StockAnswers, OfHugeCountsAndMissingNames) {
  Stock stock;
  EXPECT_EQ(stock.Create("/api/v1/namespaces/default/resourcequotas", "spec: {hard: {pods: 1Ei}}"),
            "422 spec.hard[pods]");
  const auto unnamed = stock.server().Do("POST", "/api/v1/namespaces/default/limitranges", R"({"spec":{"limits":[]}})");
  EXPECT_EQ(unnamed->status, 201);
  EXPECT_EQ(unnamed->Json()["metadata"]["name"].str().size(), 36);
}

TEST(StockAnswers, AWatchGetsABookmarkShortlyBeforeItsTimeout) {
  Stock stock;
  const auto watch =
      stock.server().Send("GET", std::string(kPods) + "?watch=true&allowWatchBookmarks=true&timeoutSeconds=12");
  stock.server().env.Run(9s);
  watch->body.clear();  // the bookmark that ends the initial events
  stock.server().env.Run(4s);
  EXPECT_THAT(watch->body, HasSubstr("BOOKMARK"));
  EXPECT_TRUE(watch->ended);
}

}  // namespace
}  // namespace kp::apiserver
