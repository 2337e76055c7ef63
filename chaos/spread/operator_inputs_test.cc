#include "chaos/spread/operator_inputs.h"

#include <gtest/gtest.h>

namespace kp::spread {
namespace {

namespace operators = chaos::operators;

TEST(OperatorInputs, ReachAPodUnchanged) {
  const auto object = [](const char* kind) { return api::Obj({{"kind", kind}}); };
  operators::OperatorHunt hunt{.objects = {{object("First")}, {object("Second")}},
                               .samples = {{"a/b.yaml", {object("Note")}, "Note"}}};
  hunt.hunted.release = {{"new", "{}"}, operators::ShippedOperator{"chart", {object("Role")}, object("Job"), "main"}};
  hunt.hunted.release.shipped->hooks = {"Job/migrate"};
  hunt.hunted.earlier = operators::OperatorRelease{{"old"}};
  hunt.hunted.definitions = {object("CustomResourceDefinition")};
  const OperatorScripts scripts{"- {logs: db, output: ready}", "is left behind\n"};
  const std::string encoded = EncodeOperatorInputs(hunt, scripts);

  const Result<operators::OperatorHunt> read = WithOperatorInputs({.seed = 7}, encoded, WallTime());

  ASSERT_TRUE(read.ok());
  EXPECT_EQ(EncodeOperatorInputs(*read, scripts), encoded);
  EXPECT_EQ(read->hunted.acceptance.Conditions().at(0), "is left behind");
  EXPECT_EQ(read->seed, 7U);
}

}  // namespace
}  // namespace kp::spread
