#include "reference/cel/program.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::cel {
namespace {

using testing::HasSubstr;

// The value, or why there is none.
std::string Outcome(std::string_view expression) {
  const Result<api::Value> self = api::ParseYaml("{replicas: 3, name: web, labels: {app: web}, ports: [80, 443]}");
  const Environment environment{.variables = {{"self", Type()}}, .container = ""};
  const Result<Program> program = Program::Compile(expression, environment);
  if (!program.ok()) return program.status().message();
  return program->Evaluate({{"self", Value::FromJson(*self)}}).value.ToString();
}

struct Case {
  const char* expression;
  const char* outcome;
};

TEST(Cel, Evaluates) {
  constexpr Case kCases[] = {
      {"1 + 2 * 3 - 7 / 2 % 2", "6"},
      {"-9223372036854775808", "-9223372036854775808"},
      {"self.replicas <= 3 && self.name.startsWith('w')", "true"},
      {"self.replicas == 3.0", "true"},
      {"has(self.labels.app) && !has(self.labels.tier)", "true"},
      {"self.ports.all(p, p > 0) && self.ports.exists(p, p == 443)", "true"},
      {"self.ports.map(p, p < 100, string(p) + '/tcp')", R"(["80/tcp"])"},
      {"self.labels.transformMap(k, v, k + v)", R"({"app": "appweb"})"},
      {"self.?labels.tier.orValue('none')", "none"},
      {"[1, 2, 3].exists_one(x, x > 2) ? 'one' : 'more'", "one"},
      {"false && self.none == 1", "false"},
      {"self.none == 1 || true", "true"},
      {"'a-b-c'.split('-', 2).join('+')", "a+b-c"},
      {"'äöü'.substring(1).size()", "2"},
      {"'%d of %s, %.1f'.format([dyn(3), [dyn(1), 'x'], 1234.56])", R"(3 of [1, "x"], 1,234.6)"},
      {R"('\u00e4\x41' + r'\n' + """a"b""")", R"(äA\na"b)"},
      {"timestamp('2024-02-29T12:00:00Z') + duration('24h') == timestamp('2024-03-01T13:00:00+01:00')", "true"},
      {"timestamp('2024-06-30T23:30:00Z').getDate('Europe/Berlin')", "1"},
      {"quantity('1Gi').isGreaterThan(quantity('1G')) && quantity('50k').add(20) == quantity('50020')", "true"},
      {"cidr('10.0.0.0/8').containsIP('10.1.2.3') && ip('::1').isLoopback()", "true"},
      {"url('https://u@example.com:8443/a%20b?x=1&x=2').getPort()", "8443"},
      {"url('https://example.com/?x=1&x=2').getQuery()['x']", R"(["1", "2"])"},
      {"semver('1.2.0-rc.1').isLessThan(semver('1.2.0')) && isSemver('v1.2', true)", "true"},
      {"'abc 123 de 45'.findAll('[0-9]+')", R"(["123", "45"])"},
      {"format.dns1123Label().validate('Web').hasValue()", "true"},
      {"[3, 1, 2].sort().reverse() + [[4], [5]].flatten().distinct()", "[3, 2, 1, 4, 5]"},
      {"sets.contains([1, 2], [2]) && [1, 2, 3].sum() == 6 && [1, 5, 3].max() == 5", "true"},
      {"['bb', 'a', 'ccc'].sortBy(text, -text.size())", R"(["ccc", "bb", "a"])"},
      {"[1, 2].last().value() + [].first().orValue(5)", "7"},
      {"'%d %s'.format([1, 'a'])", "1 a"},
      {"type(1u) == uint && type([]) == list", "true"},
  };
  for (const Case& each : kCases) EXPECT_EQ(Outcome(each.expression), each.outcome) << each.expression;
}

TEST(Cel, SaysWhyThereIsNoValue) {
  constexpr Case kCases[] = {{"self.none", "no such key: none"},
                             {"self.ports[2]", "index out of bounds: 2"},
                             {"1 / (self.replicas - 3)", "division by zero"},
                             {"9223372036854775807 + self.replicas", "integer overflow"},
                             {"1u - 2u", "unsigned integer overflow"},
                             {"int('x')", "type conversion error from 'string' to 'int'"},
                             {"timestamp('9999-12-31T23:59:59Z') + duration('1s')", "timestamp overflow"},
                             {"optional.none().value()", "optional.none() dereference"},
                             {"self.name.matches('(' + '')", "error parsing regexp: missing ): ("},
                             {"self.name + self.replicas", "no such overload"}};
  for (const Case& each : kCases) EXPECT_EQ(Outcome(each.expression), each.outcome) << each.expression;
}

TEST(Cel, FindsMistakesBeforeItEvaluates) {
  EXPECT_EQ(Outcome("self.replicas >\n  size(x)"),
            "ERROR: <input>:2:8: undeclared reference to 'x' (in container '')\n |   size(x)\n | .......^");
  constexpr Case kCases[] = {
      {"'a' + 1", "found no matching overload for '_+_' applied to '(string, int)'"},
      {"'a'.startsWith(1)", "found no matching overload for 'startsWith' applied to 'string.(int)'"},
      {"[1, 'a']", "expected type 'int' but found 'string'"},
      {"'a'.size().b", "type 'int' does not support field selection"},
      {"1.map(x, x)", "cannot be range of a comprehension"},
      {"has(self)", "invalid argument to has() macro"},
      {"[1].all(1, true)", "argument must be a simple name"},
      {"'a", "Syntax error"},
      {"'a\\", "Syntax error"},
      {"1 +", "mismatched input '<EOF>'"},
      {"9223372036854775808", "invalid int literal"},
      {"for", "reserved identifier: for"},
  };
  for (const Case& each : kCases) EXPECT_THAT(Outcome(each.expression), HasSubstr(each.outcome)) << each.expression;
  EXPECT_THAT(Outcome(std::string(300, '(') + "1" + std::string(300, ')')), HasSubstr("recursion limit exceeded"));
}

std::string Chain(const std::string& first, const std::string& link, int links) {
  std::string text = first;
  for (int i = 0; i < links; ++i) text += link;
  return text;
}

TEST(Cel, TakesLongLogicalChainsAndRefusesOtherDeepTreesBriefly) {
  EXPECT_EQ(Outcome(Chain("false", "||false", 10000) + "||true"), "true");
  EXPECT_EQ(Outcome(Chain("1", "+1", 249)), "250");
  for (const std::string& deep :
       {Chain("1", "+1", 20000), Chain("self", ".a", 20000), Chain("self", "[0]", 20000),
        Chain("[1]", ".map(x,x)", 5000), Chain("", "(", 20000), Chain("true", "&&true", 20000)}) {
    EXPECT_THAT(Outcome(deep), HasSubstr("limit")) << deep.substr(0, 20);
    EXPECT_LT(Outcome(deep).size(), 200U) << deep.substr(0, 20);
  }
}

TEST(Cel, StopsAtALimit) {
  const Environment environment;
  const Result<Program> program =
      Program::Compile("lists.range(1000).all(a, lists.range(1000).all(b, b >= 0))", environment);
  ASSERT_TRUE(program.ok());
  const Evaluation evaluation = program->Evaluate({}, 10'000);
  EXPECT_EQ(evaluation.value.text(), "operation cancelled: actual cost limit exceeded");
  EXPECT_LT(evaluation.cost, 11'000);
}

TEST(Cel, KnowsTheTypeOfItsValue) {
  const auto type = [](std::string_view expression) {
    const Result<Program> program = Program::Compile(expression, {});
    return program.ok() ? program->type().ToString() : program.status().message();
  };
  EXPECT_EQ(type("[1, 2].map(x, string(x))"), "list(string)");
  EXPECT_EQ(type("{'a': [quantity('1')]}"), "map(string, list(kubernetes.Quantity))");
  EXPECT_EQ(type("{'a': 1}[?'b']"), "optional_type(int)");
  EXPECT_EQ(type("dyn(1) == 'a' ? duration('1s') : timestamp(1) - timestamp(0)"), "duration");
}

}  // namespace
}  // namespace kp::cel
