#include "conformance/cases.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "conformance/case_schema.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::string ErrorsOfCase(const std::string& keys) {
  const std::string text = "- id: documented/types/a\n  then: It holds.\n  " + keys + "\n";
  return ParseCases({{"a.yaml", text}}).status().message();
}

TEST(ParseCases, RefusesAValueOfTheWrongType) {
  for (const auto& [keys, error] : std::initializer_list<std::pair<std::string, std::string>>{
           {R"(status: "403")", "`status` must be an HTTP status code"},
           {"status: null", "`status` must be"},
           {"expect: false", "`expect` must be a CEL expression"},
           {"expect: {data.a: wrong}", "`expect` must be"},
           {"expect: [true]", "`expect` must be"},
           {"has: data.a", "`has` must be a mapping"},
           {"stays: 60", "`stays` must be a duration"},
           {"wait: 60", "`wait` must be"},
           {R"(wait: "true")", "`wait` must be"},
           {"invalid: [a, b]", "`invalid` must be"},
           {R"(dry: "true")", "`dry` must be true or false"},
           {"if: true", "`if` must be"},
           {"propagation: orphan", "`propagation` must be"},
           {"as: somebody", "`as` must be a mapping"},
           {"as: {user: a, groups: b}", "`as.groups` must be a list"},
           {"as: {name: a}", "unknown key 'as.name'"},
           {"steps: {status: 403}", "`steps` must be a list of steps"},
           {"steps: [{status: [403]}]", "step 1.1: `status` must be"},
           {"expect: [], cites: abc", "has no expectation"}}) {
    EXPECT_THAT(ErrorsOfCase("steps: [{create: ConfigMap/a, " + keys + "}]"), HasSubstr(error)) << keys;
  }
  EXPECT_THAT(ErrorsOfCase("needs: nodes\n  steps: [{get: Pod/a}]"), HasSubstr("`needs` must be a list"));
}

TEST(ParseCases, RefusesAConditionThatYamlReadsAsAMapping) {
  EXPECT_THAT(ErrorsOfCase("steps:\n    - get: ConfigMap/a\n      expect:\n        has(self.data) ? false : false"),
              HasSubstr("`expect` must be"));
}

TEST(ParseCases, AcceptsTheRightTypesAndExpressionsInTheirPlace) {
  EXPECT_EQ(ErrorsOfCase("steps: [{get: Pod/a, status: 403, expect: ['true'], wait: true, stays: 3s}]"), "");
  EXPECT_EQ(ErrorsOfCase("steps: [{get: Pod/a, each: [403], status: '${item}'}]"), "");
}

// Without the tolerations of --pod-patch, a pod cannot run in a tainted node pool.
TEST(BuiltinCases, LeaveSchedulingAloneOnlyIfTheirPodsCanStillRun) {
  for (const auto& [id, test] : BuiltinCases().by_id) {
    const auto needs = [&](const char* name) { return std::ranges::contains(test["needs"].items(), api::Value(name)); };
    if (!std::ranges::contains(test["leaveAlone"].items(), api::Value("scheduling"))) continue;
    if (needs("disruption") || needs("alone") || !(needs("nodes") || needs("real-containers"))) continue;
    EXPECT_THAT(api::ToJson(test), HasSubstr("tolerations")) << id;
  }
}

TEST(ExpectationTypeErrors, NamesAnExpressionWhoseValueHasTheWrongType) {
  EXPECT_THAT(ExpectationTypeErrors(*api::ParseYaml(R"({status: "403", stays: 3s})")),
              ElementsAre(HasSubstr("`status` must be")));
}

}  // namespace
}  // namespace kp::conformance
