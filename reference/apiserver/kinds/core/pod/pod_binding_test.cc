#include "reference/apiserver/kinds/core/pod/pod_binding.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

Value Json(std::string_view text) { return *api::ParseJson(text); }

const WallTime kNow = *ParseRfc3339("2025-01-01T00:00:00Z");
Value Waiting() { return Json(R"({"metadata": {"name": "p", "uid": "u", "resourceVersion": "7"}, "spec": {}})"); }
Value ToNode() { return Json(R"({"metadata": {"name": "p"}, "target": {"kind": "Node", "name": "n"}})"); }

TEST(BindPod, GivesANodeAndTheBindingsAnnotations) {
  const auto bound = BindPod(Waiting(), ToNode().With({"metadata", "annotations", "a"}, "b"), kNow);
  ASSERT_TRUE(bound.ok()) << bound.error().ToString();
  EXPECT_EQ(*bound, Json(R"({"metadata": {"name": "p", "uid": "u", "resourceVersion": "7", "annotations": {"a": "b"}},
      "spec": {"nodeName": "n"}, "status": {"conditions": [
          {"type": "PodScheduled", "status": "True", "lastTransitionTime": "2025-01-01T00:00:00Z"}]}})"));
}

TEST(BindPod, RefusesAPodThatCannotTakeANode) {
  const struct {
    Value pod;
    std::string_view why;
  } cases[] = {
      {Waiting().With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z"), "is being deleted"},
      {Waiting().With({"spec", "nodeName"}, "m"), "is already assigned to node \"m\""},
      {Waiting().With({"spec", "schedulingGates"}, Json(R"([{"name": "g"}])")), "has non-empty .spec.schedulingGates"},
  };
  for (const auto& [pod, why] : cases) {
    const auto refused = BindPod(pod, ToNode(), kNow);
    ASSERT_FALSE(refused.ok()) << why;
    EXPECT_EQ(refused.error().code(), 409);
    EXPECT_NE(refused.error().message().find(why), std::string::npos) << refused.error().message();
  }
}

TEST(BindPod, IsForThePodThatTheBindingNames) {
  for (const char* field : {"uid", "resourceVersion"}) {
    EXPECT_EQ(BindPod(Waiting(), ToNode().With({"metadata", field}, "8"), kNow).error().code(), 409) << field;
    EXPECT_TRUE(BindPod(Waiting(), ToNode().With({"metadata", field}, Waiting()["metadata"][field]), kNow).ok())
        << field;
  }
}

TEST(PodCondition, ChangesItsTimeWithItsStatusAlone) {
  const auto with = [](const Value& pod, const char* type, const char* status, WallTime now) {
    return WithPodCondition(pod, api::Obj({{"type", type}, {"status", status}}), now);
  };
  const Value first = with(with(Waiting(), "A", "True", kNow), "B", "False", kNow);
  const Value later = with(with(first, "A", "True", kNow + 1s), "B", "True", kNow + 1s);
  const Value& conditions = later["status"]["conditions"];
  ASSERT_EQ(conditions.size(), 2U);
  EXPECT_EQ(conditions[0]["lastTransitionTime"], Value("2025-01-01T00:00:00Z"));
  EXPECT_EQ(conditions[1]["lastTransitionTime"], Value("2025-01-01T00:00:01Z"));
}

// Source: kubernetes plugin/pkg/admission/podtopologylabels, admitBinding.
TEST(Binding, BringsThePlaceOfWhatItCallsANode) {
  TestServer t;
  const std::string pods = "/api/v1/namespaces/default/pods";
  t.Do("POST", "/api/v1/nodes", R"({"metadata":{"name":"n","labels":{"topology.kubernetes.io/zone":"z"}}})");
  const auto zone_of = [&](const Value& binding) {
    const std::string name = binding["metadata"]["name"].str();
    t.Do("POST", pods, R"({"metadata":{"name":")" + name + R"("},"spec":{"containers":[{"name":"c","image":"i"}]}})");
    const auto bound = t.Do("POST", pods + "/" + name + "/binding", api::ToJson(binding));
    EXPECT_EQ(bound->status, 201) << bound->body;
    return t.Do("GET", pods + "/" + name)->Json()["metadata"]["labels"]["topology.kubernetes.io/zone"].str();
  };
  EXPECT_EQ(zone_of(ToNode()), "z");
  EXPECT_EQ(zone_of(ToNode().With({"metadata", "name"}, "q").Without({"target", "kind"})), "");
}

// https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/binding-v1/
TEST(Binding, IsAResourceToo) {
  TestServer t;
  const std::string pods = "/api/v1/namespaces/default/pods";
  const std::string bindings = "/api/v1/namespaces/default/bindings";
  t.Do("POST", "/api/v1/nodes", R"({"metadata":{"name":"n","labels":{"topology.kubernetes.io/zone":"z"}}})");
  t.Do("POST", pods, R"({"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}})");
  const auto bound = t.Do("POST", bindings, api::ToJson(ToNode()));
  EXPECT_EQ(bound->status, 201) << bound->body;
  const Value pod = t.Do("GET", pods + "/p")->Json();
  EXPECT_EQ(pod["spec"]["nodeName"], Value("n"));
  EXPECT_FALSE(pod["metadata"].Has("labels")) << "the admission that brings the zone does not know of this resource";
  EXPECT_EQ(t.Do("POST", bindings, api::ToJson(ToNode().With({"metadata", "name"}, "q")))->status, 404);
  EXPECT_EQ(t.Do("GET", bindings)->status, 405);
}

}  // namespace
}  // namespace kp::apiserver
