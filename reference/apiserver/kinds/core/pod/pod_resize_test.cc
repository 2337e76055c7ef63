#include "reference/apiserver/kinds/core/pod/pod_resize.h"

#include <gtest/gtest.h>

#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kPods[] = "/api/v1/namespaces/default/pods";

class PodResize : public testing::Test {
 protected:
  PodResize() {
    EXPECT_EQ(t_.Do("POST", kPods, R"({"metadata": {"name": "p"}, "spec": {"containers": [
        {"name": "c", "image": "i", "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}, "limits": {"cpu": "1"}}},
        {"name": "d", "image": "i"}]}})")
                  ->status,
              201);
  }
  // The status code, and the message of a refusal.
  std::string Resize(const std::string& resources) {
    const auto answer =
        t_.Patch(std::string(kPods) + "/p/resize",
                 R"({"spec": {"containers": [{"name": "c", "image": "other", "resources": )" + resources + "}]}}",
                 "strategic-merge-patch");
    return answer->status == 200 ? "" : answer->Json()["message"].str();
  }
  Value Container() { return t_.Do("GET", std::string(kPods) + "/p")->Json()["spec"]["containers"][0]; }

  TestServer t_;
};

TEST_F(PodResize, ChangesTheResourcesOfContainersAlone) {
  EXPECT_EQ(Resize(R"({"requests": {"cpu": "200m"}, "limits": {"cpu": "2"}})"), "");
  EXPECT_EQ(Container()["resources"]["requests"]["cpu"], Value("200m"));
  EXPECT_EQ(Container()["resources"]["requests"]["memory"], Value("64Mi"));
  EXPECT_EQ(Container()["resources"]["limits"]["cpu"], Value("2"));
  EXPECT_EQ(Container()["image"], Value("i"));
  EXPECT_EQ(t_.Patch(std::string(kPods) + "/p", R"({"spec": {"containers": [{"name": "c", "resources":
      {"requests": {"cpu": "300m"}}}]}})",
                     "strategic-merge-patch")
                ->status,
            422)
      << "only there";
}

TEST_F(PodResize, RefusesWhatCannotBe) {
  const std::pair<const char*, const char*> rows[] = {
      {R"({"requests": {"memory": null}})",
       "spec.containers[0].resources.requests: Forbidden: resource requests cannot be removed"},
      {R"({"limits": {"cpu": null}})",
       "spec.containers[0].resources.limits: Forbidden: resource limits cannot be removed"},
      {R"({"limits": {"ephemeral-storage": "1Gi"}})", "spec: Forbidden: only cpu and memory resources are mutable"},
      {R"({"requests": {"cpu": "3"}})", "must be less than or equal to cpu limit of 1"},
  };
  for (const auto& [resources, message] : rows)
    EXPECT_NE(Resize(resources).find(message), std::string::npos) << Resize(resources);
}

TEST_F(PodResize, InitContainersChangeToo) {
  EXPECT_EQ(t_.Do("POST", kPods, R"({"metadata": {"name": "i"}, "spec": {"containers": [{"name": "c", "image": "i"}],
      "initContainers": [{"name": "once", "image": "i", "resources": {"requests": {"cpu": "1"}}},
                         {"name": "side", "image": "i", "restartPolicy": "Always",
                          "resources": {"requests": {"cpu": "1"}}}]}})")
                ->status,
            201);
  const auto resize = [&](const std::string& name) {
    return t_.Patch(
        std::string(kPods) + "/i/resize",
        R"({"spec": {"initContainers": [{"name": ")" + name + R"(", "resources": {"requests": {"cpu": "2"}}}]}})",
        "strategic-merge-patch");
  };
  EXPECT_EQ(resize("side")->status, 200);
  EXPECT_EQ(resize("once")->status, 200);
}

// Source: kubernetes pkg/apis/core/validation, validatePodResizeContainerOrdering.
TEST_F(PodResize, KeepsTheContainersInTheirOrder) {
  const auto refusal = [&](const std::string& containers, const char* type) {
    const auto answer =
        t_.Patch(std::string(kPods) + "/p/resize", R"({"spec": {"containers": [)" + containers + "]}}", type);
    EXPECT_EQ(answer->status, 422);
    return answer->Json()["message"].str();
  };
  const std::string added = refusal(R"({"name": "e", "image": "i"})", "strategic-merge-patch");
  EXPECT_NE(added.find("spec.containers: Forbidden: containers may not be added or removed on resize"),
            std::string::npos)
      << added;
  const std::string moved = refusal(R"({"name": "d", "image": "i"}, {"name": "c", "image": "i"})", "merge-patch");
  for (const char* name : {"spec.containers[0].name", "spec.containers[1].name"}) {
    EXPECT_NE(moved.find(std::string(name) + ": Forbidden: containers may not be renamed or reordered on resize"),
              std::string::npos)
        << moved;
  }
  EXPECT_EQ(Container()["name"], Value("c"));
}

TEST_F(PodResize, NeedsRoomInQuotas) {
  const std::string quotas = "/api/v1/namespaces/default/resourcequotas";
  EXPECT_EQ(t_.Do("POST", quotas, R"({"metadata": {"name": "q"}, "spec": {"hard": {"requests.cpu": "150m"}}})")->status,
            201);
  EXPECT_EQ(
      t_.Patch(quotas + "/q/status",
               R"({"status": {"hard": {"requests.cpu": "150m"}, "used": {"requests.cpu": "100m"}}})", "merge-patch")
          ->status,
      200);
  EXPECT_EQ(Resize(R"({"requests": {"cpu": "140m"}})"), "");
  EXPECT_EQ(t_.Do("GET", quotas + "/q")->Json()["status"]["used"]["requests.cpu"], Value("140m"));
  const std::string refusal = Resize(R"({"requests": {"cpu": "200m"}})");
  EXPECT_NE(refusal.find("exceeded quota: q, requested: requests.cpu=60m"), std::string::npos) << refusal;
}

TEST_F(PodResize, KeepsTheClassOfService) {
  EXPECT_EQ(t_.Do("POST", kPods, R"({"metadata": {"name": "q"}, "spec": {"containers": [{"name": "c", "image": "i",
      "resources": {"requests": {"cpu": "1", "memory": "1Gi"}, "limits": {"cpu": "2", "memory": "1Gi"}}}]}})")
                ->status,
            201);
  const auto answer = t_.Patch(std::string(kPods) + "/q/resize",
                               R"({"spec": {"containers": [{"name": "c", "resources": {"requests": {"cpu": "2"}}}]}})",
                               "strategic-merge-patch");
  EXPECT_EQ(answer->status, 422);
  EXPECT_NE(answer->Json()["message"].str().find(
                "spec: Invalid value: \"Guaranteed\": Pod QOS Class may not change as a result of resizing"),
            std::string::npos);
}

}  // namespace
}  // namespace kp::apiserver
