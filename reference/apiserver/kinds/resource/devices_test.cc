#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kGroup[] = "resource.k8s.io";

std::string ClaimComplaints(const std::string& devices) {
  const KindHooks& hooks = HooksFor("ResourceClaim", kGroup);
  return Listed(hooks.validate(hooks.defaults(FromYaml("spec: {devices: {" + devices + "}}"))), "spec.devices.");
}

std::string Exactly(const std::string& fields) {
  return "requests: [{name: a, exactly: {deviceClassName: gpu, " + fields + "}}]";
}

TEST(ResourceClaim, AsksForDevicesOfOneClass) {
  ExpectComplaints(
      ClaimComplaints,
      {{Exactly("allocationMode: ExactCount"), ""},
       {Exactly("allocationMode: ExactCount, count: -1"), "requests[0].exactly.count Invalid"},
       {Exactly("allocationMode: All"), ""},
       {Exactly("allocationMode: All, count: 2"), "requests[0].exactly.count Invalid"},
       {Exactly("allocationMode: Some"), "requests[0].exactly.allocationMode NotSupported"},
       {Exactly("allocationMode: All, selectors: [{}]"), "requests[0].exactly.selectors[0].cel Required"},
       {Exactly("allocationMode: All, tolerations: [{operator: Exists, value: a}]"),
        "requests[0].exactly.tolerations[0].value Invalid"},
       {"requests: [{name: a}]", "requests[0] Required"},
       {"requests: [{name: a, exactly: {allocationMode: All}, firstAvailable: [{name: b}]}]", "requests[0] Invalid"},
       {"requests: [{name: a, exactly: {allocationMode: All}}, {name: a, exactly: {allocationMode: All}}]",
        "requests[1] Duplicate"}});
}

TEST(ResourceClaim, RefersToItsOwnRequests) {
  const std::string a = "requests: [{name: a, firstAvailable: [{name: b, allocationMode: All}]}], ";
  ExpectComplaints(
      ClaimComplaints,
      {{a + "constraints: [{requests: [a], matchAttribute: x.com/model}]", ""},
       {a + "constraints: [{requests: [a/b], matchAttribute: x.com/model}]", ""},
       {a + "constraints: [{requests: [b], matchAttribute: x.com/model}]", "constraints[0].requests[0] Invalid"},
       {a + "constraints: [{matchAttribute: model}]", "constraints[0].matchAttribute Invalid"},
       {a + "constraints: [{}]", "constraints[0] Required"},
       {a + "config: [{opaque: {driver: x.com, parameters: {}}}]", ""},
       {a + "config: [{opaque: {driver: x.com, parameters: 1}}]", "config[0].opaque.parameters Invalid"},
       {a + "config: [{}]", "config[0].opaque Required"}});
}

TEST(ResourceClaim, IsReservedOnceItHasDevices) {
  const auto judge = [](const std::string& given) {
    const size_t slash = given.find(" / ");
    const auto claim = [](const std::string& status) {
      return FromYaml("{spec: {devices: {requests: [{name: a}]}}, status: {" + status + "}}");
    };
    return Listed(HooksFor("ResourceClaim", kGroup)
                      .validate_status(claim(given.substr(slash + 3)), claim(given.substr(0, slash))),
                  "status.");
  };
  const std::string user = "reservedFor: [{resource: pods, name: a, uid: b}]";
  const std::string got = "allocation: {devices: {results: [{request: a, driver: x.com, pool: p, device: d}]}}";
  ExpectComplaints(judge,
                   {{" / " + got, ""},
                    {" / " + user, "reservedFor Forbidden"},
                    {" / " + user + ", " + got, ""},
                    {got + " / ", ""},
                    {got + " / allocation: {devices: {}}", "allocation Invalid"},
                    {got + " / " + got + ", devices: [{driver: x.com, pool: p, device: d}]", ""},
                    {got + " / " + got + ", devices: [{driver: x.com, pool: p, device: e}]", "devices[0] Invalid"}});
}

TEST(ResourceClaim, GetsDevicesOfOthersOnlyWhereThatIsAllowed) {
  TestServer t;
  const std::string claims = "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims";
  const std::string claim = R"({"metadata":{"name":"a"},"spec":{"devices":{"requests":[{"name":"r","exactly":)"
                            R"({"deviceClassName":"gpu","adminAccess":true}}]}}})";
  EXPECT_EQ(t.Do("POST", claims, claim)->status, 422);
  t.Patch("/api/v1/namespaces/default", R"({"metadata":{"labels":{"resource.kubernetes.io/admin-access":"true"}}})");
  const auto made = t.Do("POST", claims, claim);
  ASSERT_EQ(made->status, 201) << made->body;
  EXPECT_EQ(made->Json()["spec"]["devices"]["requests"][0]["exactly"]["count"], Value(1));
}

std::string SliceComplaints(const std::string& fields) {
  const std::string pool = "driver: x.com, pool: {name: p, resourceSliceCount: 1}, ";
  return Listed(HooksFor("ResourceSlice", kGroup).validate(FromYaml("spec: {" + pool + fields + "}")), "spec");
}

TEST(ResourceSlice, SaysWhichNodesCanUseItsDevices) {
  const std::string each = "perDeviceNodeSelection: true, devices: [{name: a";
  ExpectComplaints(SliceComplaints, {{"nodeName: a", ""},
                                     {"nodeName: ''", ".nodeName Invalid,  Required"},
                                     {"allNodes: true", ""},
                                     {"allNodes: false", ".allNodes Invalid,  Required"},
                                     {"allNodes: true, nodeName: a", " Invalid"},
                                     {each + ", nodeName: a}]", ""},
                                     {each + "}]", ".devices[0] Required"},
                                     {"allNodes: true, devices: [{name: a, nodeName: b}]", ".devices[0] Invalid"}});
}

TEST(ResourceSlice, DescribesDevices) {
  const auto judge = [](const std::string& fields) {
    const std::string complaints = SliceComplaints("allNodes: true, devices: [{name: a, " + fields + "}]");
    const std::string_view device = ".devices[0].";
    return complaints.starts_with(device) ? complaints.substr(device.size()) : complaints;
  };
  const std::string shared =
      "allowMultipleAllocations: true, capacity: {memory: {value: 10Gi, requestPolicy: {default: ";
  const std::string range = "1Gi, validRange: {min: 1Gi, step: ";
  ExpectComplaints(
      judge, {{"attributes: {model: {string: a}}", ""},
              {"attributes: {model: {string: a, int: 1}}", "attributes[model] Invalid"},
              {"attributes: {1model: {string: a}}", "attributes Invalid"},
              {"attributes: {v: {version: 1.2.3-rc.1}}", ""},
              {"attributes: {v: {version: 1.2.3-0a+01.b}}", ""},
              {"attributes: {v: {version: '1.2'}}", "attributes[v].version Invalid"},
              {"attributes: {v: {version: 1.02.3}}", "attributes[v].version Invalid"},
              {"attributes: {v: {version: 1.2.3-01}}", "attributes[v].version Invalid"},
              {"attributes: {v: {version: 1.2.3+}}", "attributes[v].version Invalid"},
              {"capacity: {memory: {value: 10Gi}}", ""},
              {"capacity: {memory: {value: 10Gi, requestPolicy: {}}}", "capacity[memory].requestPolicy Forbidden"},
              {shared + "1Gi, validValues: [1Gi, 2Gi]}}}", ""},
              {shared + "3Gi, validValues: [1Gi, 2Gi]}}}", "capacity[memory].requestPolicy.validValues Invalid"},
              {shared + range + "1Gi}}}}", ""},
              {shared + range + "0}}}}", "capacity[memory].requestPolicy.validRange.step Invalid"},
              {"bindingConditions: [a]", "bindingFailureConditions Invalid"},
              {"taints: [{key: a, effect: NoSchedule}]", ""},
              {"taints: [{key: a, effect: Never}]", "taints[0].effect NotSupported"}});
}

TEST(DeviceClass, SelectsDevices) {
  const auto judge = [](const std::string& fields) {
    return Listed(HooksFor("DeviceClass", kGroup).validate(FromYaml("spec: {" + fields + "}")), "spec.");
  };
  ExpectComplaints(judge, {{"selectors: [{cel: {expression: 'true'}}]", ""},
                           {"extendedResourceName: example.com/gpu", ""},
                           {"extendedResourceName: gpu", "extendedResourceName Invalid"}});
}

TEST(DeviceTaintRule, NotesWhenTheTaintWasAdded) {
  TestServer t;
  const auto made = t.Do("POST", "/apis/resource.k8s.io/v1/devicetaintrules",
                         R"({"metadata":{"name":"a"},"spec":{"taint":{"key":"broken","effect":"NoExecute"}}})");
  ASSERT_EQ(made->status, 201) << made->body;
  EXPECT_FALSE(made->Json()["spec"]["taint"]["timeAdded"].empty());
}

}  // namespace
}  // namespace kp::apiserver
