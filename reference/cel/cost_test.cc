#include "reference/cel/cost.h"

#include <gtest/gtest.h>

#include "reference/cel/program.h"

namespace kp::cel {
namespace {

// The figures follow from CallCost in pkg/cel/library/cost.go of k8s.io/apiserver v0.37.0.
TEST(CelCost, OfKubernetesLibrariesIsUpstreams) {
  const std::pair<const char*, uint64_t> cases[] = {
      {"format.dns1123Label().validate('my-label-name')", 1 + 2 * 8},
      {"format.uri().validate('')", 1 + 276},
      {"format.uuid().validate('123e4567-e89b-12d3-a456-426614174000')", 1 + 4 * 18},
      {"cidr('192.168.0.0/24').containsIP(ip('192.168.0.1'))", 2 + 2 + 1},
      {"cidr('192.168.0.0/24').containsIP('192.168.0.1')", 2 + 1 + 2},
      {"cidr('2001:db8::/128').containsIP(ip('::1'))", 2 + 1 + 4},
      {"cidr('192.168.0.0/24').containsCIDR(cidr('192.168.0.0/25'))", 2 + 2 + 3},
      {"cidr('2001:db8::/128').containsCIDR('2001:db8::/128')", 2 + 7 + 2},
      {"'abcdefghijklmno'.indexOf('z')", 1},
  };
  for (const auto& [expression, cost] : cases) {
    const Result<Program> program = Program::Compile(expression, {});
    ASSERT_TRUE(program.ok()) << program.status().message();
    EXPECT_EQ(program->Evaluate({}).cost, cost) << expression;
  }
}

TEST(CelCost, OfASelectorGrowsWithItsLength) {
  for (const char* name : {"fieldSelector", "labelSelector"}) {
    const std::vector<Value> arguments = {Value(), Value::String("app=web,a=b")};
    EXPECT_EQ(CostOfCall(name, FindFunction(name)->front(), arguments, Value()), 10U + 2 + 6 * 50);
  }
}

}  // namespace
}  // namespace kp::cel
