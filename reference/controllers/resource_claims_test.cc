#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {
namespace {

using api::Value;
using client::kPods;
using client::kResourceClaims;
using client::kResourceClaimTemplates;
using testing::ElementsAre;
using testing::IsEmpty;

Value Yaml(const std::string& text) {
  const Result<Value> value = api::ParseYaml(text);
  CHECK(value.ok()) << text << ": " << value.status().message();
  return *value;
}

class ResourceClaimsTest : public testing::Test {
 protected:
  ResourceClaimsTest() {
    view_.Set(kPods, &pods_);
    view_.Set(kResourceClaims, &claims_);
    view_.Set(kResourceClaimTemplates, &templates_);
    Put(kPods, pods_,
        Yaml("{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: ns, uid: u}, spec: {resourceClaims: "
             "[{name: gpu, resourceClaimTemplateName: t}, {name: own, resourceClaimName: c}]}}"));
    Put(kResourceClaimTemplates, templates_,
        Yaml("{metadata: {name: t, namespace: ns}, spec: {metadata: {labels: {a: b}}, spec: {devices: {}}}}"));
  }

  void Put(const client::Resource& resource, ClusterView::Objects& objects, const Value& object) {
    Value& held = objects[client::KeyOf(object)];
    view_.OnChange(resource, held, object);
    held = object;
  }
  Plan Make() const { return MakePodClaims({})->Reconcile(view_, "ns/p", {}); }
  Plan Release(const std::string& key) const { return MakeClaimRelease({})->Reconcile(view_, key, {}); }

  ClusterView::Objects pods_;
  ClusterView::Objects claims_;
  ClusterView::Objects templates_;
  ClusterView view_;
};

TEST_F(ResourceClaimsTest, AreMadeByTheTemplatesOfPods) {
  const Plan plan = Make();
  ASSERT_EQ(plan.writes.size(), 1U);
  const Value& claim = plan.writes[0].body;
  EXPECT_EQ(claim["metadata"]["generateName"], Value("p-gpu-"));
  EXPECT_EQ(claim["metadata"]["labels"], Yaml("{a: b}"));
  EXPECT_EQ(claim["metadata"]["annotations"], Yaml("{resource.kubernetes.io/pod-claim-name: gpu}"));
  EXPECT_EQ(claim["metadata"]["ownerReferences"][0]["uid"], Value("u"));
  EXPECT_EQ(claim["spec"], Yaml("{devices: {}}"));
  Put(kResourceClaims, claims_, claim.With({"metadata", "name"}, "p-gpu-x").With({"metadata", "uid"}, "v"));
  const Plan told = Make();
  ASSERT_EQ(told.writes.size(), 1U);
  EXPECT_EQ(told.writes[0].body["status"], Yaml("{resourceClaimStatuses: [{name: gpu, resourceClaimName: p-gpu-x}]}"));
  Put(kPods, pods_, pods_["ns/p"].With("status", told.writes[0].body["status"]));
  EXPECT_TRUE(Make().empty());
}

TEST_F(ResourceClaimsTest, AreReservedForAPodThatNamesItsNode) {
  Put(kPods, pods_,
      pods_["ns/p"].With("spec", Yaml("{nodeName: a, resourceClaims: [{name: own, resourceClaimName: c}]}")));
  const Value claim = Yaml("{metadata: {name: c, namespace: ns, uid: v}}");
  Put(kResourceClaims, claims_, claim);
  EXPECT_TRUE(Make().empty());
  Put(kResourceClaims, claims_, claim.With("status", Yaml("{allocation: {devices: {}}}")));
  EXPECT_THAT(WokenBy(kResourceClaims, claim, claims_["ns/c"], *MakePodClaims({}), view_), ElementsAre("ns/p"));
  const Plan plan = Make();
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].body["status"]["reservedFor"], Yaml("[{resource: pods, name: p, uid: u}]"));
}

TEST_F(ResourceClaimsTest, WaitForTheirTemplate) {
  templates_.clear();
  const Plan plan = Make();
  EXPECT_THAT(plan.writes, IsEmpty());
  ASSERT_EQ(plan.events.size(), 1U);
  EXPECT_EQ(
      plan.events[0].message,
      "PodResourceClaim gpu: resource claim template \"t\": resourceclaimtemplate.resource.k8s.io \"t\" not found");
}

TEST_F(ResourceClaimsTest, HaveNamesThatFit) {
  const std::string pod(60, 'p');
  Put(kPods, pods_, pods_["ns/p"].With({"metadata", "name"}, pod));
  const Plan plan = MakePodClaims({})->Reconcile(view_, "ns/" + pod, {});
  ASSERT_EQ(plan.writes.size(), 1U);
  const std::string stem = plan.writes[0].body["metadata"]["generateName"].str();
  EXPECT_EQ(stem, std::string(52, 'p') + "-gp");
}

TEST_F(ResourceClaimsTest, AreFreeOnceNobodyUsesThem) {
  const Value claim = Yaml(
      "{metadata: {name: c, namespace: ns, uid: v, finalizers: [resource.kubernetes.io/delete-protection]}, "
      "status: {allocation: {devices: {}}, reservedFor: [{resource: pods, name: p, uid: u}]}}");
  Put(kResourceClaims, claims_, claim);
  EXPECT_TRUE(Release("ns/c").empty());
  Put(kPods, pods_, pods_["ns/p"].With({"status", "phase"}, "Succeeded"));
  const Plan plan = Release("ns/c");
  ASSERT_EQ(plan.writes.size(), 2U);
  EXPECT_EQ(plan.writes[0].body["status"], Value::EmptyObject());
  EXPECT_TRUE(plan.writes[0].is_decisive);
  EXPECT_EQ(plan.writes[1].verb, Write::Verb::kPatch);
  EXPECT_EQ(plan.writes[1].body[1], Yaml("{op: test, path: /status, value: {}}"));
  EXPECT_THAT(plan.guards, IsEmpty());
}

TEST_F(ResourceClaimsTest, StayForOtherUsers) {
  Put(kResourceClaims, claims_,
      Yaml("{metadata: {name: c, namespace: ns, uid: v}, status: {allocation: {devices: {}}, "
           "reservedFor: [{resource: pods, name: gone, uid: x}, {resource: pods, name: p, uid: u}]}}"));
  const Plan plan = Release("ns/c");
  EXPECT_EQ(plan.guards.size(), 1U);  // the pod may be too new for the copy
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].body["status"],
            Yaml("{allocation: {devices: {}}, reservedFor: [{resource: pods, name: p, uid: u}]}"));
}

TEST_F(ResourceClaimsTest, GoWithTheWorkOfTheirPod) {
  const Value owner = Yaml("[{apiVersion: v1, kind: Pod, name: p, uid: u, controller: true}]");
  Put(kResourceClaims, claims_,
      Yaml("{metadata: {name: c, namespace: ns, uid: v}}").With({"metadata", "ownerReferences"}, owner));
  EXPECT_TRUE(Release("ns/c").empty());
  Put(kPods, pods_, pods_["ns/p"].With({"status", "phase"}, "Failed"));
  const Plan plan = Release("ns/c");
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].verb, Write::Verb::kDelete);
}

TEST_F(ResourceClaimsTest, AreLookedAtWithTheirPods) {
  const auto makes = MakePodClaims({});
  const auto releases = MakeClaimRelease({});
  const Value pod = pods_["ns/p"];
  EXPECT_THAT(WokenBy(kPods, Value(), pod, *makes, view_), ElementsAre("ns/p"));
  EXPECT_THAT(WokenBy(kPods, Value(), pod.Without({"spec", "resourceClaims"}), *makes, view_), IsEmpty());
  EXPECT_THAT(WokenBy(kResourceClaimTemplates, Value(), templates_["ns/t"], *makes, view_), ElementsAre("ns/p"));
  EXPECT_THAT(WokenBy(kPods, pod, Value(), *releases, view_), ElementsAre("ns/c"));
}

}  // namespace
}  // namespace kp::controllers
