#include "reference/apiserver/kinds/core/limits.h"
#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

std::string ItemComplaints(const std::string& item) {
  return Listed(HooksFor("LimitRange").validate(FromYaml("spec: {limits: [{" + item + "}]}")), "spec.limits[0].");
}

// Source: kubernetes pkg/apis/core/validation ValidateLimitRange.
TEST(LimitRange, NumbersGoTogether) {
  const auto judge = [](const std::string& parts) { return ItemComplaints("type: Container, " + parts); };
  ExpectComplaints(judge, {{"min: {cpu: 1}, defaultRequest: {cpu: 1}, default: {cpu: 1}, max: {cpu: 1}", ""},
                           {"min: {cpu: 2}, max: {cpu: 1}", "min[cpu] Invalid"},
                           {"min: {cpu: 2}, defaultRequest: {cpu: 1}", "defaultRequest[cpu] Invalid"},
                           {"defaultRequest: {cpu: 2}, max: {cpu: 1}", "defaultRequest[cpu] Invalid"},
                           {"defaultRequest: {cpu: 2}, default: {cpu: 1}", "defaultRequest[cpu] Invalid"},
                           {"min: {cpu: 2}, default: {cpu: 1}", "default[cpu] Invalid"},
                           {"default: {cpu: 2}, max: {cpu: 1}", "default[cpu] Invalid"},
                           {"default: {hugepages-2Mi: 4Mi}", ""},
                           {"default: {hugepages-2Mi: 4Mi}, defaultRequest: {hugepages-2Mi: 4Mi}", ""},
                           {"default: {hugepages-2Mi: 4Mi}, defaultRequest: {hugepages-2Mi: 2Mi}",
                            "defaultRequest[hugepages-2Mi] Invalid"}});
}

TEST(LimitRange, ARatioIsPossible) {
  const auto judge = [](const std::string& parts) { return ItemComplaints("type: Container, " + parts); };
  const std::string invalid = "maxLimitRequestRatio[cpu] Invalid";
  ExpectComplaints(judge, {{"maxLimitRequestRatio: {cpu: 1}", ""},
                           {"maxLimitRequestRatio: {cpu: 500m}", invalid},
                           {"min: {cpu: 1}, max: {cpu: 2}, maxLimitRequestRatio: {cpu: 2}", ""},
                           {"min: {cpu: 1}, max: {cpu: 2}, maxLimitRequestRatio: {cpu: 3}", invalid},
                           {"min: {cpu: 0}, max: {cpu: 2}, maxLimitRequestRatio: {cpu: 3}", ""},
                           {"min: {cpu: 1}, maxLimitRequestRatio: {cpu: 3}", ""},
                           {"max: {cpu: 2}, maxLimitRequestRatio: {cpu: 3}", ""}});
}

TEST(LimitRange, IsAboutThingsThatHaveSuchResources) {
  ExpectComplaints(ItemComplaints, {{"type: example.com/a, max: {storage: 1}", ""},
                                    {"type: a b", "type Invalid, type Invalid"},
                                    {"type: Pod, default: {}", ""},
                                    {"type: Pod, max: {storage: 1}", "max[storage] Invalid"},
                                    {"type: PersistentVolumeClaim, min: {storage: 1}", ""},
                                    {"type: PersistentVolumeClaim, max: {storage: 1}", ""},
                                    {"type: PersistentVolumeClaim, max: {cpu: 1}", "limits Required"}});
  const Value of_pods = FromYaml("spec: {limits: [{type: Pod, max: {cpu: 1}}]}");
  EXPECT_EQ(HooksFor("LimitRange").defaults(of_pods), of_pods);
}

// What a range with this item says to a pod or a claim "a" with this spec; "" when it lets it pass.
std::string Refusal(const std::string& item, const std::string& spec, const std::string& plural = "pods") {
  const api::ApiStatus status = CheckLimits({FromYaml("spec: {limits: [{" + item + "}]}")}, plural,
                                            FromYaml("{metadata: {name: a}, spec: {" + spec + "}}"));
  if (status.ok()) return "";
  const std::string start = plural + " \"a\" is forbidden: ";
  EXPECT_TRUE(status.message().starts_with(start)) << status.message();
  return status.message().substr(start.size());
}

// Source: kubernetes plugin/pkg/admission/limitranger.
TEST(Limits, BoundRequestsAndLimitsOfContainers) {
  const auto judge = [](const std::string& given) {
    const size_t slash = given.find(" / ");
    return Refusal("type: Container, " + given.substr(0, slash),
                   "containers: [{resources: {" + given.substr(slash + 3) + "}}]");
  };
  const std::string least = "minimum cpu usage per Container is 2";
  const std::string most = "maximum cpu usage per Container is 2";
  const std::string ratio = "cpu max limit to request ratio per Container is 2, but ";
  ExpectComplaints(
      judge, {{"min: {cpu: 2} / requests: {cpu: 2}", ""},
              {"min: {cpu: 2} / limits: {cpu: 2}", least + ".  No request is specified"},
              {"min: {cpu: 2} / requests: {cpu: 2}, limits: {cpu: 2}", ""},
              {"min: {cpu: 2} / requests: {cpu: 2}, limits: {cpu: 1}", least + ", but limit is 1"},
              {"max: {cpu: 2} / limits: {cpu: 2}, requests: {cpu: 2}", ""},
              {"max: {cpu: 2} / requests: {cpu: 2}", most + ".  No limit is specified"},
              {"max: {cpu: 2} / requests: {cpu: 3}, limits: {cpu: 1}", most + ", but request is 3"},
              {"maxLimitRequestRatio: {cpu: 2} / requests: {cpu: 1}, limits: {cpu: 2}", ""},
              {"maxLimitRequestRatio: {cpu: 2} / requests: {cpu: 1}", ratio + "no limit is specified or limit is 0"}});
}

TEST(Limits, AreOfOneKindOfThing) {
  const std::string two = "resources: {requests: {storage: 2, cpu: 2}}";
  const std::string claims = "type: PersistentVolumeClaim, max: {storage: 2}";
  EXPECT_EQ(Refusal(claims, two, "persistentvolumeclaims"), "");
  EXPECT_EQ(Refusal(claims, "resources: {}", "persistentvolumeclaims"),
            "maximum storage usage per PersistentVolumeClaim is 2.  No request is specified");
  EXPECT_EQ(Refusal("type: Container, max: {cpu: 1}", two, "persistentvolumeclaims"), "");
  EXPECT_EQ(Refusal(claims, "containers: [{" + two + "}]"), "");
  EXPECT_EQ(Refusal("type: Container, min: {cpu: 3}", "initContainers: [{" + two + "}]"),
            "minimum cpu usage per Container is 3, but request is 2");
}

TEST(Limits, OfPodsAreForAllTheirContainersOrWhatThePodSaysAsAWhole) {
  const auto refusal = [](const std::string& spec) { return Refusal("type: Pod, max: {cpu: 2}", spec); };
  const std::string one = "containers: [{resources: {limits: {cpu: 1500m}}}]";
  const std::string sidecar = "initContainers: [{restartPolicy: Always, resources: {limits: {cpu: 1}}}]";
  EXPECT_EQ(refusal(one), "");
  EXPECT_EQ(refusal(one + ", " + sidecar), "maximum cpu usage per Pod is 2, but limit is 2500m");
  EXPECT_EQ(refusal(one + ", resources: {limits: {cpu: 3}}"), "maximum cpu usage per Pod is 2, but limit is 3");
}

TEST(Limits, HoldInTheirNamespaceOnly) {
  TestServer t;
  t.Do("POST", "/api/v1/namespaces/kube-system/limitranges",
       R"({"metadata":{"name":"l"},"spec":{"limits":[{"type":"Container","max":{"cpu":"1"}}]}})");
  const auto status = [&](const std::string& ns) {
    return t
        .Do("POST", "/api/v1/namespaces/" + ns + "/pods?dryRun=All",
            R"({"metadata":{"name":"a"},"spec":{"containers":[{"name":"c","image":"i","resources":{"limits":{"cpu":"2"}}}]}})")
        ->status;
  };
  EXPECT_EQ(status("kube-system"), 403);
  EXPECT_EQ(status("kube-public"), 201);
  EXPECT_EQ(status("default"), 201);
}

}  // namespace
}  // namespace kp::apiserver
