#include "reference/scheduler/devices/allocator.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::scheduler {
namespace {

using api::Value;

Value Yaml(const std::string& text) {
  const Result<Value> value = api::ParseYaml(text);
  CHECK(value.ok()) << text << ": " << value.status().message();
  return *value;
}

// Four devices of one driver on node n1, two of them large ones on the same board.
constexpr char kSlice[] = R"(
metadata: {name: s}
spec:
  driver: gpu.example.com
  pool: {name: n1, generation: 1, resourceSliceCount: 1}
  nodeName: n1
  devices:
  - {name: a, attributes: {size: {string: small}, board: {int: 1}}}
  - {name: b, attributes: {size: {string: large}, board: {int: 1}}}
  - {name: c, attributes: {size: {string: large}, board: {int: 2}}}
  - {name: d, attributes: {size: {string: large}, board: {int: 2}}}
)";

class AllocatorTest : public testing::Test {
 protected:
  AllocatorTest() {
    offer.slices = {Yaml(kSlice)};
    AddClass("gpu", R"(device.driver == "gpu.example.com")");
    AddClass("large", R"(device.driver == "gpu.example.com" && device.attributes["gpu.example.com"].size == "large")");
  }

  void AddClass(const std::string& name, const std::string& expression) {
    const Value selector = api::Obj({{"cel", api::Obj({{"expression", expression}})}});
    offer.classes[name] =
        api::Obj({{"metadata", api::Obj({{"name", name}})}, {"spec", api::Obj({{"selectors", api::Arr({selector})}})}});
  }
  static Value Claim(const std::string& devices) {
    return Yaml("{metadata: {name: c, namespace: default}, spec: {devices: {" + devices + "}}}");
  }
  // "r=a, r=b": the devices by request, of one claim after the other; "none", or what is wrong.
  std::string Allocated(const std::vector<std::string>& claims, const std::string& node = "n1") {
    std::vector<Value> all;
    for (const std::string& claim : claims) all.push_back(Claim(claim));
    const auto outcome = AllocateDevices(all, offer, Yaml("{metadata: {name: " + node + ", labels: {zone: z}}}"));
    if (!outcome.ok()) return outcome.status().message();
    if (!outcome->has_value()) return "none";
    allocations = **outcome;
    std::string text;
    for (const Value& allocation : allocations) {
      for (const Value& result : allocation["devices"]["results"].items())
        text += (text.empty() ? "" : ", ") + result["request"].str() + "=" + result["device"].str();
    }
    return text;
  }

  DeviceOffer offer;
  std::vector<Value> allocations;
};

TEST_F(AllocatorTest, GivesDevicesOfTheClass) {
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: gpu}}]"}), "r=a");
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: large, count: 2}}]"}), "r=b, r=c");
  EXPECT_EQ(allocations[0]["nodeSelector"],
            Yaml("{nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n1]}]}]}"));
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: large, count: 4}}]"}), "none");
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: gpu}}]"}, "n2"), "none");
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: other}}]"}),
            "claim default/c, request r: device class other does not exist");
}

TEST_F(AllocatorTest, GivesNoDeviceTwice) {
  const std::string two = "requests: [{name: r, exactly: {deviceClassName: gpu, count: 2}}]";
  EXPECT_EQ(Allocated({two, two}), "r=a, r=b, r=c, r=d");
  offer.taken = DevicesOf(allocations[0]);
  EXPECT_EQ(Allocated({two}), "r=c, r=d");
  EXPECT_EQ(Allocated({two, two}), "none");
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: gpu, adminAccess: true}}]"}), "r=a");
  EXPECT_TRUE(DevicesOf(allocations[0]).empty());
}

TEST_F(AllocatorTest, TriesOtherDevicesUntilAllRequestsAreMet) {
  // The first request would take b, which the second needs for its own board.
  EXPECT_EQ(
      Allocated({"requests: [{name: x, exactly: {deviceClassName: large}}, {name: 'y', exactly: {deviceClassName: "
                 "large}}], constraints: [{matchAttribute: gpu.example.com/board}]"}),
      "x=c, y=d");
  EXPECT_EQ(Allocated({"requests: [{name: x, exactly: {deviceClassName: gpu, count: 2}}], "
                       "constraints: [{requests: [x], distinctAttribute: gpu.example.com/board}]"}),
            "x=a, x=c");
  EXPECT_EQ(Allocated({"requests: [{name: x, exactly: {deviceClassName: gpu}}], constraints: [{matchAttribute: a/b}]"}),
            "none");
}

TEST_F(AllocatorTest, TakesTheFirstAlternativeThatCanBeHad) {
  const std::string request =
      "requests: [{name: r, firstAvailable: [{name: many, deviceClassName: large, count: 4}, "
      "{name: one, deviceClassName: large}]}]";
  EXPECT_EQ(Allocated({request}), "r/one=b");
}

TEST_F(AllocatorTest, GivesAllThatMatch) {
  const std::string all = "requests: [{name: r, exactly: {deviceClassName: large, allocationMode: All}}]";
  EXPECT_EQ(Allocated({all}), "r=b, r=c, r=d");
  offer.taken = {{"gpu.example.com", "n1", "c"}};
  EXPECT_EQ(Allocated({all}), "none");
  offer.slices[0] = offer.slices[0].With({"spec", "pool", "resourceSliceCount"}, 2);
  EXPECT_EQ(Allocated({all}),
            "claim default/c, request r: asks for all devices, but resource pool gpu.example.com/n1 is currently being "
            "updated");
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: gpu}}]"}), "none");
}

TEST_F(AllocatorTest, SharesCounters) {
  offer.slices = {Yaml(R"(
spec:
  driver: gpu.example.com
  pool: {name: p, generation: 2, resourceSliceCount: 2}
  allNodes: true
  sharedCounters: [{name: board, counters: {memory: {value: 40Gi}}}]
)"),
                  Yaml(R"(
spec:
  driver: gpu.example.com
  pool: {name: p, generation: 2, resourceSliceCount: 2}
  nodeSelector: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [z]}]}]}
  devices:
  - {name: whole, consumesCounters: [{counterSet: board, counters: {memory: {value: 40Gi}}}]}
  - {name: half-1, consumesCounters: [{counterSet: board, counters: {memory: {value: 20Gi}}}]}
  - {name: half-2, consumesCounters: [{counterSet: board, counters: {memory: {value: 20Gi}}}]}
)"),
                  // Replaced by those above.
                  Yaml(kSlice).With({"spec", "pool"}, Yaml("{name: p, generation: 1, resourceSliceCount: 1}"))};
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: gpu, count: 2}}]"}), "r=half-1, r=half-2");
  EXPECT_EQ(allocations[0]["nodeSelector"], offer.slices[1]["spec"]["nodeSelector"]);
  offer.taken = {{"gpu.example.com", "p", "half-1"}};
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: gpu}}]"}), "r=half-2");
}

std::string RequestFor(const std::string& amount) {
  return "requests: [{name: r, exactly: {deviceClassName: gpu, capacity: {requests: {x: '" + amount + "'}}}}]";
}

TEST_F(AllocatorTest, SkipsDevicesThatAreTooSmall) {
  offer.slices[0] = offer.slices[0].With(
      {"spec", "devices"},
      Yaml("[{name: a}, {name: b, capacity: {x: {value: '3'}}}, {name: c, capacity: {x: {value: '4'}}}]"));
  EXPECT_EQ(Allocated({RequestFor("4")}), "r=c");
  EXPECT_FALSE(allocations[0]["devices"]["results"][0].Has("shareID"));
}

TEST_F(AllocatorTest, SharesADeviceUntilItsCapacityIsUsed) {
  offer.slices[0] = offer.slices[0].With(
      {"spec", "devices"}, Yaml("[{name: a, allowMultipleAllocations: true, capacity: {x: {value: '10'}}}]"));
  EXPECT_EQ(Allocated({RequestFor("7"), RequestFor("4")}), "none");
  ASSERT_EQ(Allocated({RequestFor("7")}), "r=a");
  EXPECT_TRUE(DevicesOf(allocations[0]).empty());
  AddSharesOf(allocations[0], offer.shares);
  EXPECT_EQ(Allocated({RequestFor("4")}), "none");
  EXPECT_EQ(Allocated({RequestFor("-1")}), "none");
  EXPECT_EQ(Allocated({RequestFor("3")}), "r=a");
}

TEST_F(AllocatorTest, RoundsARequestUpToTheNextStep) {
  offer.slices[0] = offer.slices[0].With(
      {"spec", "devices"}, Yaml("[{name: a, allowMultipleAllocations: true, capacity: {x: {value: '100', "
                                "requestPolicy: {default: '3', validRange: {min: '3', max: '11', step: '4'}}}}}]"));
  ASSERT_EQ(Allocated({RequestFor("4")}), "r=a");
  EXPECT_EQ(allocations[0]["devices"]["results"][0]["consumedCapacity"]["x"], Value("7"));
  EXPECT_EQ(Allocated({RequestFor("12")}), "none");
}

TEST_F(AllocatorTest, AvoidsTaintsThatAreNotTolerated) {
  const Value taint = Yaml("[{key: broken, effect: NoSchedule}]");
  const Value devices = offer.slices[0]["spec"]["devices"];
  offer.slices[0] = offer.slices[0].With({"spec", "devices"}, devices.WithItem(0, devices[0].With("taints", taint)));
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: gpu}}]"}), "r=b");
  EXPECT_EQ(Allocated({"requests: [{name: r, exactly: {deviceClassName: gpu, tolerations: [{key: broken, operator: "
                       "Exists}]}}]"}),
            "r=a");
}

TEST_F(AllocatorTest, HandsSettingsOn) {
  const Value settings = Yaml("[{opaque: {driver: gpu.example.com, parameters: {a: 1}}}]");
  offer.classes["gpu"] = offer.classes["gpu"].With({"spec", "config"}, settings);
  EXPECT_EQ(Allocated({"requests: [{name: x, exactly: {deviceClassName: gpu}}, {name: 'y', exactly: {deviceClassName: "
                       "large}}], config: [{requests: ['y'], opaque: {driver: d}}, {opaque: {driver: e}}]"}),
            "x=a, y=b");
  EXPECT_EQ(
      allocations[0]["devices"]["config"],
      Yaml("[{source: FromClass, requests: [x], opaque: {driver: gpu.example.com, parameters: {a: 1}}}, "
           "{source: FromClaim, requests: ['y'], opaque: {driver: d}}, {source: FromClaim, opaque: {driver: e}}]"));
}

}  // namespace
}  // namespace kp::scheduler
