#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kClasses[] = "/apis/scheduling.k8s.io/v1/priorityclasses";

std::string Default(const std::string& name) {
  return R"({"metadata":{"name":")" + name + R"("},"value":7,"globalDefault":true})";
}

TEST(PriorityClass, IsTheDefaultOnce) {
  TestServer t;
  EXPECT_EQ(t.Do("POST", kClasses, Default("a"))->status, 201);
  for (const char* name : {"a", "b"}) {
    const auto refused = t.Do("POST", kClasses, Default(name));
    EXPECT_EQ(refused->status, 403) << name;
    EXPECT_NE(refused->body.find("PriorityClass a is already marked as default"), std::string::npos) << refused->body;
  }
  EXPECT_EQ(t.Do("PUT", std::string(kClasses) + "/a", Default("a"))->status, 200);
}

TEST(PriorityClass, StaysOfItsFirstGeneration) {
  TestServer t;
  EXPECT_EQ(t.Do("POST", kClasses, Default("a"))->Json()["metadata"]["generation"], Value(1));
  const auto changed = t.Patch(std::string(kClasses) + "/a", R"({"description":"usual","globalDefault":false})");
  EXPECT_EQ(changed->Json()["description"], Value("usual")) << changed->body;
  EXPECT_EQ(changed->Json()["metadata"]["generation"], Value(1));
}

TEST(PriorityClass, KeepsItsValue) {
  TestServer t;
  EXPECT_EQ(t.Do("POST", kClasses, Default("a"))->status, 201);
  const auto refused = t.Patch(std::string(kClasses) + "/a", R"({"value":8})");
  EXPECT_EQ(refused->status, 422);
  EXPECT_NE(refused->body.find("value: Forbidden: may not be changed in an update."), std::string::npos)
      << refused->body;
}

std::shared_ptr<FakeResponder> CreatePod(TestServer& t, const std::string& spec) {
  return t.Do("POST", "/api/v1/namespaces/default/pods?dryRun=All",
              R"({"metadata":{"name":"a"},"spec":{"containers":[{"name":"c","image":"i"}])" + spec + "}}");
}

TEST(PriorityClass, OfSeveralDefaultsTheLeastCounts) {
  TestServer t;
  t.store->HoldWatches(true);  // so the server does not know of the others
  for (const auto& [name, value] : {std::pair("a", "7"), {"b", "5"}, {"c", "9"}}) {
    const std::string made =
        R"({"metadata":{"name":")" + std::string(name) + R"("},"globalDefault":true,"value":)" + value;
    EXPECT_EQ(t.Do("POST", kClasses, made + "}")->status, 201) << name;
  }
  t.store->HoldWatches(false);
  t.env.Run();
  const Value spec = CreatePod(t, "")->Json()["spec"];
  EXPECT_EQ(spec["priorityClassName"], Value("b"));
  EXPECT_EQ(spec["priority"], Value(5));
}

TEST(PriorityClass, SaysWhetherItsPodsPreempt) {
  TestServer t;
  t.Do("POST", kClasses, R"({"metadata":{"name":"a"},"value":7,"preemptionPolicy":"Never"})");
  const std::string named = R"(,"priorityClassName":"a")";
  EXPECT_EQ(CreatePod(t, named)->Json()["spec"]["preemptionPolicy"], Value("Never"));
  EXPECT_EQ(CreatePod(t, named + R"(,"preemptionPolicy":"Never")")->status, 201);
  EXPECT_EQ(CreatePod(t, named + R"(,"preemptionPolicy":"PreemptLowerPriority")")->status, 403);
}

TEST(PriorityClass, NamesAndNumbersOfTheSystemAreItsOwn) {
  const auto judge = [](const std::string& fields) {
    return Listed(HooksFor("PriorityClass", "scheduling.k8s.io").validate(FromYaml("{" + fields + "}")));
  };
  const std::string critical = "metadata: {name: system-node-critical}, value: 2000001000";
  ExpectComplaints(judge, {{"metadata: {name: a}, value: 1000000000", ""},
                           {"metadata: {name: a}, value: 1000000001", "value Forbidden"},
                           {critical, ""},
                           {critical + ", globalDefault: true", "metadata.name Forbidden"},
                           {"metadata: {name: system-node-critical}, value: 1", "metadata.name Forbidden"},
                           {"metadata: {name: system-a}, value: 1", "metadata.name Forbidden"}});
}

TEST(PriorityClass, OfTheSystemStays) {
  TestServer t;
  EXPECT_EQ(t.Do("DELETE", std::string(kClasses) + "/system-node-critical")->status, 403);
  t.Do("POST", kClasses, Default("a"));
  EXPECT_EQ(t.Do("DELETE", std::string(kClasses) + "/a")->status, 200);
}

}  // namespace
}  // namespace kp::apiserver
