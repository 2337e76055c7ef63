#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdio>
#include <fstream>

#include "bindings/cpp/include/kubeproof/kubeproof.h"

namespace kubeproof {
namespace {

using std::chrono::seconds;
using testing::HasSubstr;
using testing::StartsWith;
using testing::ThrowsMessage;

constexpr char kSettings[] = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: b}}";
constexpr char kKill[] = "{fault: kill, target: leader}";
constexpr char kDrain[] = "{fault: drain, objects: {kind: Node, names: [node-1]}}";
constexpr char kReplicas[] = R"(
apiVersion: v1
kind: ReplicationController
metadata: {name: web}
spec:
  replicas: 2
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx}]}
)";

Ref Settings() { return {"v1", "ConfigMap", "settings"}; }

auto Refuses(const std::string& words) { return ThrowsMessage<Error>(HasSubstr(words)); }

void WriteAndRead(History& history, int read) {
  history.Invoke(0, "write", 1);
  history.Ok(0);
  history.Invoke(1, "read");
  history.Ok(1, read);
}

TEST(PublicValue, IsReadAndChangedByFields) {
  const Value value = Value::Parse("{a: {b: 1}, list: [x, 2.5, true]}");
  EXPECT_EQ(value["a"]["b"].AsInt(), 1);
  EXPECT_TRUE(value["missing"]["b"].is_null());
  EXPECT_EQ(value["list"], Value(std::vector<Value>{"x", 2.5, true}));
  EXPECT_EQ(value.With({"a", "c"}, "d")["a"].ToJson(), R"({"b":1,"c":"d"})");
}

TEST(PublicValue, RefusesAnotherType) {
  EXPECT_THAT([] { Value("3").AsInt(); }, Refuses(R"(expected an integer, but the value is "3")"));
  EXPECT_THAT([] { (void)Value::Parse("{a: [1]}").With({"a", "b"}, 2); }, Refuses("cannot set the field b of [1]"));
  EXPECT_THAT([] { Value::Parse("a: 1\n---\nb: 2"); }, Refuses("expected one document"));
}

TEST(PublicCluster, HasTheSameRunForTheSameSeed) {
  const auto run = [](uint64_t seed) {
    Cluster cluster({.seed = seed});
    cluster.Apply(kReplicas);
    cluster.Inject("{fault: kill}", [&] { cluster.RunFor(seconds(5)); });
    cluster.WaitFor({"v1", "ReplicationController", "web"}, "self.status.readyReplicas == 2");
    return Value(cluster.List({"v1", "Pod"})).ToJson();
  };
  EXPECT_EQ(run(7), run(7));
  EXPECT_NE(run(7), run(8));
}

TEST(PublicCluster, ReportsTheConflictOfAStaleUpdate) {
  Cluster cluster;
  const Value created = cluster.Create(Value::Parse(kSettings));
  cluster.Update(cluster.List({"v1", "ConfigMap"}).back().With({"data", "a"}, "c"));
  EXPECT_THAT([&] { cluster.Update(created); }, testing::Throws<ApiError>(testing::Property(&ApiError::code, 409)));
  EXPECT_EQ(cluster.Get(Settings())["data"]["a"], "c");
  cluster.Delete(Settings());
  EXPECT_TRUE(cluster.Get(Settings()).is_null());
}

TEST(PublicCluster, WaitsOnlyForTheEndOfAnObjectThatExisted) {
  Cluster cluster;
  const auto wait_gone = [&](const Ref& ref) {
    cluster.WaitUntil("its end", [&] { return cluster.Get(ref).is_null(); });
  };
  cluster.Apply(kSettings);
  cluster.Delete(Settings());
  EXPECT_NO_THROW(wait_gone(Settings()));
  EXPECT_THAT(
      [&] {
        wait_gone({"v1", "ConfigMap", "setings"});
      },
      Refuses("ConfigMap setings in the namespace default"));
}

TEST(PublicCluster, ListsOnlyANamespaceThatExists) {
  Cluster cluster;
  EXPECT_TRUE(cluster.List({"v1", "Pod"}).empty());
  EXPECT_THAT([&] { cluster.List({"v1", "Pod", "", "defualt"}); }, Refuses("there is no namespace defualt"));
}

TEST(PublicCluster, AppliesNamespacesAndDefinitionsFirst) {
  const std::string path = testing::TempDir() + "kubeproof-widgets-" + std::to_string(getpid()) + ".yaml";
  std::ofstream(path) << R"(
{apiVersion: example.com/v1, kind: Widget, metadata: {name: one, namespace: shop, resourceVersion: "999"}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
)";
  Cluster cluster;
  cluster.ApplyFile(path);
  std::remove(path.c_str());
  EXPECT_EQ(cluster.Get({"example.com/v1", "Widget", "one", "shop"})["metadata"]["name"], "one");
}

TEST(PublicCluster, ExplainsInvalidInput) {
  EXPECT_THAT([] { Cluster({.members = 0}); }, Refuses("members: expected 1 to 9"));
  Cluster cluster;
  EXPECT_THAT([&] { cluster.Apply("# nothing"); }, Refuses("has no objects"));
  EXPECT_THAT([&] { cluster.Apply("a: ["); }, Refuses("line 1"));
  EXPECT_THAT([&] { cluster.Apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, dta: {}}"); },
              Refuses("dta"));
  EXPECT_THAT([&] { cluster.ApplyFile("/no/such.yaml"); }, Refuses("/no/such.yaml"));
  EXPECT_THAT([&] { cluster.Get({"v1", "Deployment", "web"}); }, Refuses("no kind Deployment in v1"));
  EXPECT_THAT([&] { cluster.Get({"v1", "Pod"}); }, Refuses("needs a name"));
  EXPECT_THAT([&] { cluster.Get({"v1", "Pod", "a", ""}); }, Refuses("needs a namespace"));
  EXPECT_THAT([&] { cluster.Create(Value(3)); }, Refuses("needs an apiVersion and a kind"));
  EXPECT_THAT([&] { cluster.RunFor(seconds(-1)); }, Refuses("a duration must be"));
  EXPECT_THAT([&] { cluster.Inject("kill", [] {}); }, Refuses("expected a fault such as"));
  EXPECT_THAT([&] { cluster.Inject("{fault: kil}", [] {}); }, Refuses("kil"));
  EXPECT_THAT([&] { cluster.Inject("{fault: conflict}", [] {}); }, Refuses("api_faults"));
}

TEST(PublicCluster, SaysWhyAWaitHasTimedOut) {
  Cluster cluster;
  const auto wait = [&] { cluster.WaitFor(Settings(), "self.data.a == 'z'", seconds(2)); };
  EXPECT_THAT(wait, ThrowsMessage<Timeout>(HasSubstr("2s waiting for ConfigMap settings: it does not exist")));
  cluster.Apply(kSettings);
  EXPECT_THAT(wait, ThrowsMessage<Timeout>(HasSubstr("is false")));
  EXPECT_GE(cluster.Now(), seconds(4));
}

TEST(PublicCluster, RefusesAWaitForAFieldThatDoesNotExist) {
  Cluster cluster;
  cluster.Apply(kSettings);
  EXPECT_THAT([&] { cluster.WaitFor(Settings(), "!has(self.dta)"); }, Refuses(R"(did you mean "data"?)"));
}

TEST(PublicFault, IsUndoneWhenTheBodyThrows) {
  Cluster cluster;
  cluster.Apply(kSettings);
  const auto body = [&] {
    EXPECT_TRUE(cluster.Get(Settings()).is_null());
    throw std::logic_error("the test has failed");
  };
  EXPECT_THROW(
      cluster.Inject("{fault: delete-object, object: {apiVersion: v1, kind: ConfigMap, name: settings}}", body),
      std::logic_error);
  EXPECT_EQ(cluster.Get(Settings())["data"]["a"], "b");
}

TEST(PublicFault, OfTheApiHitsTheComponents) {
  Cluster cluster({.api_faults = true});
  cluster.Inject("{fault: server-error, target: controller-manager}", [&] {
    cluster.Apply(kReplicas);
    cluster.RunFor(seconds(3));
    EXPECT_THAT(cluster.List({"v1", "Pod"}), testing::IsEmpty());
  });
  cluster.WaitFor({"v1", "ReplicationController", "web"}, "self.status.readyReplicas == 2");
}

TEST(PublicFault, ThatOutlastsItsLimitDoesNotCount) {
  Cluster cluster;
  EXPECT_THAT([&] { cluster.Inject("{fault: kill, target: leader, for: 1s}", [&] { cluster.RunFor(seconds(3)); }); },
              ThrowsMessage<NoEffect>(HasSubstr("time limit")));
}

TEST(PublicFault, WithoutATargetDoesNotRunTheBody) {
  Cluster cluster;
  EXPECT_THROW(cluster.Inject("{fault: delete-pods, objects: {selector: app=none}}", [] { FAIL(); }), Error);
}

TEST(PublicHistory, PassesOnlyIfItIsValid) {
  Cluster cluster;
  History valid(cluster);
  History invalid(cluster);
  cluster.Inject(kKill, [&] {
    WriteAndRead(valid, 1);
    WriteAndRead(invalid, 2);
    EXPECT_THAT(valid.Check("linearizable:register").line(), HasSubstr("has not ended"));
  });
  EXPECT_TRUE(valid.Check("linearizable:register").passed());
  EXPECT_TRUE(invalid.Check("linearizable:register").failed());
}

TEST(PublicHistory, KeepsTheOrderOfItsEventsInAFile) {
  const Cluster cluster;
  History history(cluster);
  history.Invoke(0, "write", 5, "a");
  history.Ok(0);
  EXPECT_THAT(history.ToJsonLines(),
              testing::EndsWith(R"({"f":"write","key":"a","process":0,"time":1,"type":"ok","value":5}
)"));
}

TEST(PublicHistory, HasNoVerdictWithoutASuccessfulOperation) {
  const Cluster cluster;
  History history(cluster);
  EXPECT_THAT(history.Check("linearizable:register").line(), StartsWith("NO VERDICT"));
  history.Invoke(0, "write", 1);
  history.Unknown(0);
  history.Invoke(1, "read");
  history.Fail(1);
  const Verdict verdict = history.Check("linearizable:register");
  EXPECT_FALSE(verdict.passed() || verdict.failed()) << verdict;
}

TEST(PublicHistory, HasNoVerdictAfterAFaultWithoutEffect) {
  Cluster cluster;
  History history(cluster);
  EXPECT_THROW(cluster.Inject(kDrain, [&] { WriteAndRead(history, 1); }), NoEffect);
  EXPECT_THAT(history.Check("linearizable:register").line(),
              testing::AllOf(StartsWith("NO VERDICT"), HasSubstr("had no effect")));
}

TEST(PublicHistory, HasNoVerdictIfTheFaultCameAfterIt) {
  Cluster cluster;
  History history(cluster);
  WriteAndRead(history, 1);
  cluster.Inject(kKill, [] {});
  EXPECT_THAT(history.Check("linearizable:register").line(), StartsWith("NO VERDICT: no operation ended after"));
}

TEST(PublicHistory, ExplainsInvalidInput) {
  const Cluster cluster;
  History history(cluster);
  EXPECT_THAT([&] { history.Ok(0); }, Refuses("client 0 has no operation in progress"));
  EXPECT_THAT([&] { history.Invoke(-1, "read"); }, Refuses("numbered from 0"));
  history.Invoke(0, "fly");
  EXPECT_THAT([&] { history.Invoke(0, "read"); }, Refuses("already has an operation"));
  history.Ok(0);
  EXPECT_THAT([&] { (void)history.Check("linearizable:register"); }, Refuses("fly"));
  EXPECT_THAT([&] { (void)history.Check("linear"); }, Refuses("linearizable"));
}

}  // namespace
}  // namespace kubeproof
