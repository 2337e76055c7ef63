#include "reference/cel/devices.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::cel {
namespace {

using testing::HasSubstr;

// "yes", "no", or why it cannot be said.
std::string Matches(const std::string& expression) {
  const Result<api::Value> device = api::ParseYaml(
      "{attributes: {size: {string: large}, slots: {int: 4}, fast: {bool: true}, other.com/x: {string: z}, "
      "driverVersion: {version: 1.12.0}}, capacity: {memory: {value: 40Gi}}}");
  const Result<bool> met = MatchesDevice(expression, "d.com", *device);
  return met.ok() ? *met ? "yes" : "no" : met.status().message();
}

TEST(DeviceCondition, ComparesWhatTheDeviceHas) {
  for (const char* expression :
       {R"(device.driver == "d.com")", R"(device.attributes["d.com"].size != "small")",
        R"(device.attributes["d.com"].slots in [2, 4])", R"(device.attributes["d.com"].fast)",
        R"(device.attributes["other.com"].x.startsWith("z"))", R"(device.driver == "a" || true)",
        R"(device.capacity["d.com"].memory.compareTo(quantity("40Gi")) >= 0)",
        R"(device.attributes["d.com"].driverVersion.isGreaterThan(semver("1.9.3")))",
        R"(cel.bind(own, device.attributes["d.com"], own.slots > 3 && own.fast))",
        R"(!("x" in device.attributes["none.com"]))", R"(!device.allowMultipleAllocations)"}) {
    EXPECT_EQ(Matches(expression), "yes") << expression;
  }
  for (const char* expression : {R"(device.driver == "e.com" && device.attributes["e.com"].none)",
                                 R"(!device.attributes["d.com"].fast)", R"(device.attributes["d.com"].slots == "4")",
                                 R"(device.capacity["d.com"].memory.isGreaterThan(quantity("80Gi")))"}) {
    EXPECT_EQ(Matches(expression), "no") << expression;
  }
}

TEST(DeviceCondition, SaysWhatItCannotDecide) {
  EXPECT_EQ(Matches(R"(device.attributes["d.com"].none)"), "no such key: none");
  EXPECT_EQ(Matches(R"(device.attributes["e.com"].size == "large")"), "no such key: size");
  EXPECT_EQ(Matches(R"(device.attributes["d.com"].size)"), "CEL result of type string could not be converted to bool");
}

TEST(DeviceCondition, IsCheckedBeforeItIsStored) {
  const auto why = [](std::string_view expression) { return CheckDeviceCondition(expression).message(); };
  EXPECT_EQ(why(R"(device.attributes["a"].x > 1)"), "");
  EXPECT_THAT(why(""), HasSubstr("compilation failed: ERROR: <input>:1:1: Syntax error"));
  EXPECT_THAT(why("device.size"), HasSubstr("undefined field 'size'"));
  EXPECT_THAT(why("device.driver > 1"), HasSubstr("found no matching overload for '_>_' applied to '(string, int)'"));
  EXPECT_EQ(why("device.driver"), "must evaluate to bool or the unknown type, not string");
  EXPECT_EQ(why(R"(device.attributes["a"].x.matches("^a+$") && device.driver.contains("b"))"), "");
  EXPECT_EQ(why(R"(device.attributes.all(a, device.attributes.all(b, device.attributes.all(c, device.attributes.all(d,
                   a + b != c + d)))))"),
            "too complex, exceeds cost limit");
}

}  // namespace
}  // namespace kp::cel
