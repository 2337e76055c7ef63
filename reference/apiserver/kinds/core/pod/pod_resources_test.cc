#include "reference/apiserver/kinds/core/pod/pod_resources.h"

#include "reference/api/policy/qos_class.h"
#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

TEST(PodResources, ARequestIsBelowItsLimitUnlessItIsOfADevice) {
  const auto judge = [](const std::string& fields) { return ContainerComplaints("resources: {" + fields + "}"); };
  ExpectComplaints(
      judge, {{"limits: {cpu: 2}, requests: {cpu: 2}", ""},
              {"limits: {cpu: 2}, requests: {cpu: 1}", ""},
              {"limits: {kubernetes.io/a: 2}, requests: {kubernetes.io/a: 1}", ""},
              {"limits: {example.com/a: 2}, requests: {example.com/a: 2}", ""},
              {"limits: {cpu: 1, hugepages-2Mi: 4Mi}, requests: {hugepages-2Mi: 2Mi}", "resources.requests Invalid"},
              {"limits: {cpu: 1}, requests: {hugepages-2Mi: 2Mi}", "resources.limits Required"}});
}

TEST(PodResources, HaveNamesThatContainersKnow) {
  const auto judge = [](const std::string& name) {
    return ContainerComplaints("resources: {limits: {" + name + ": 1}}");
  };
  // With "requests." before it, as quotas write it, a domain has 253 letters at most.
  const std::string domain(244, 'a');
  const std::string limit = "resources.limits[";
  ExpectComplaints(judge, {{"ephemeral-storage", ""},
                           {"requests.example.com/a", limit + "requests.example.com/a] Invalid"},
                           {domain + "/a", ""},
                           {"a" + domain + "/a", limit + "a" + domain + "/a] Invalid"}});
  EXPECT_EQ(ContainerComplaints("resources: {requests: {gpu: 1}}"), "resources.requests[gpu] Invalid");
}

TEST(PodResources, HugePagesAreWholeAndOfASize) {
  const auto judge = [](const std::string& amounts) {
    return ContainerComplaints("resources: {limits: {memory: 1Mi, " + amounts + "}}");
  };
  const std::string limit = "resources.limits[hugepages-";
  ExpectComplaints(judge, {{"hugepages-2Mi: 4Mi", ""},
                           {"hugepages-2Mi: 3Mi", limit + "2Mi] Invalid"},
                           {"hugepages-a: 1", limit + "a] Invalid"},
                           {"hugepages-0: 1", limit + "0] Invalid"},
                           {"hugepages-1m: 1", limit + "1m] Invalid"}});
  EXPECT_EQ(ContainerComplaints("resources: {limits: {hugepages-2Mi: 2Mi}, requests: {hugepages-2Mi: 2Mi, cpu: 1}}"),
            "");
}

TEST(PodResources, AClaimIsUsedAsAWholeOrByItsParts) {
  const auto judge = [](const std::string& claims) {
    return PodComplaints(
        "resourceClaims: [{name: a, resourceClaimName: x}, {name: b, resourceClaimTemplateName: x}], "
        "containers: [{name: c, image: b, resources: {claims: [" +
        claims + "]}}]");
  };
  const std::string claims = "containers[0].resources.claims";
  ExpectComplaints(judge, {{"{name: a}, {name: b}", ""},
                           {"{name: a, request: x}, {name: a, request: x}", claims + "[1] Duplicate"},
                           {"{name: a, request: x}, {name: a}", claims + "[1] Duplicate"},
                           {"{name: a}, {name: a, request: x}", claims + "[1] Duplicate"},
                           {"{name: a, request: A}", claims + "[0].request Invalid"}});
  for (const std::string name : {"resourceClaimName", "resourceClaimTemplateName"}) {
    EXPECT_EQ(PodComplaints("resourceClaims: [{name: a, " + name + ": X}]"), "resourceClaims[0]." + name + " Invalid");
  }
}

TEST(PodResources, APolicyOfResizingSaysBoth) {
  EXPECT_EQ(ContainerComplaints("resizePolicy: [{resourceName: cpu}]"), "resizePolicy Required");
  EXPECT_EQ(PodComplaints("restartPolicy: Never, containers: [{name: c, image: b, resizePolicy: [{resourceName: cpu, "
                          "restartPolicy: NotRequired}]}]"),
            "");
}

TEST(PodResources, OfThePodLeaveRoomForItsContainers) {
  const auto with = [](const std::string& limits) {
    const std::string container = "image: b, resources: {limits: {" + limits + "}}}";
    return ", containers: [{name: c, " + container + ", {name: d, " + container + "]";
  };
  ExpectComplaints(PodComplaints,
                   {{"resources: {limits: {cpu: 1}}" + with("cpu: 1"), ""},
                    {"resources: {limits: {cpu: 1}}, containers: [{name: c, image: b, resources: {limits: {cpu: 2}}}]",
                     "resources.containers[0][cpu].limits Invalid"},
                    {"resources: {limits: {cpu: 2, hugepages-2Mi: 2Mi}}" + with("cpu: 1, hugepages-2Mi: 2Mi"),
                     "resources.limits[hugepages-2Mi] Invalid"},
                    {"resources: {limits: {cpu: 2, hugepages-2Mi: 4Mi}}" + with("cpu: 1, hugepages-2Mi: 2Mi"), ""}});
}

TEST(PodResources, OfThePodAreFew) {
  ExpectComplaints(PodComplaints,
                   {{"resources: {requests: {cpu: 1, memory: 1Mi}}", ""},
                    {"resources: {requests: {a b: 1}}", "resources.requests[a b] Invalid"},
                    {"resources: {requests: {example.com/a: 1}, limits: {example.com/a: 1}}",
                     "resources.limits[example.com/a] NotSupported, resources.requests[example.com/a] NotSupported"},
                    {"resources: {claims: [{name: a}]}", "resources.claims Forbidden"},
                    {"os: {name: windows}, resources: {}", "resources Forbidden"},
                    {"overhead: {cpu: -1}", "overhead.limits[cpu] Invalid"}});
}

TEST(PodResources, ClassOfServiceComesFromThePodFirst) {
  const std::string bare = ", containers: [{name: c}]}";
  EXPECT_EQ(api::QosClassOf(FromYaml("{resources: {limits: {cpu: 1}}" + bare)), "Burstable");
  EXPECT_EQ(api::QosClassOf(FromYaml("{resources: {requests: {cpu: 1}}" + bare)), "Burstable");
  EXPECT_EQ(
      api::QosClassOf(FromYaml("{resources: {requests: {cpu: 1, memory: 1}, limits: {cpu: 1, memory: 1}}" + bare)),
      "Guaranteed");
}

}  // namespace
}  // namespace kp::apiserver
