#include "reference/api/codecs/json.h"

#include <gtest/gtest.h>

namespace kp::api {
namespace {

std::string RoundTrip(std::string_view text) {
  Result<Value> value = ParseJson(text);
  return value.ok() ? ToJson(*value) : value.error().message();
}

TEST(Json, PrintsCanonically) {
  struct {
    std::string_view text, printed;
  } const cases[] = {
      {" { \"b\" : [ 1 , 2.50 , true , null ] , \"a\" : {} } ", R"({"a":{},"b":[1,2.5,true,null]})"},
      {R"("\u00e9\ud83d\ude00\/\n\u0001\"\\")", "\"é😀/\\n\\u0001\\\"\\\\\""},
      {R"("\ud800x")", "\"\xef\xbf\xbdx\""},
      {R"("\ud800\u0041")",
       "\"\xef\xbf\xbd"
       "A\""},
      {"9223372036854775807", "9223372036854775807"},
      {"-9223372036854775808", "-9223372036854775808"},
      {"9223372036854775808", "9223372036854775808"},
      {"1e21", "1e+21"},
      {"1e-7", "1e-7"},
      {"0.000001", "0.000001"},
      {"1e400000000000000000000000000000000000000000000",
       "offset 0: number 1e400000000000000000000000000000000000000000000 is out of range"},
      {"1e-400", "0"},
      {"3.0", "3"},
      {"-0", "0"},
      {"[]", "[]"},
      {"\"\"", "\"\""},
      {"-0.0", "0"},
      {"1E+2", "100"},
      {"\r\n\t[\r\n\t1\r\n\t]", "[1]"},
      {R"("\b\f\r\t")", R"("\b\f\r\t")"},
  };
  for (const auto& c : cases) EXPECT_EQ(RoundTrip(c.text), c.printed) << c.text;
}

// Two halves make a character beyond U+FFFF, and one alone is none.
TEST(Json, ReadsCharactersByTheirNumbers) {
  struct {
    std::string_view text, character;
  } const cases[] = {
      {R"("\u00aF\u00fA\u0039")", "\u00af\u00fa9"}, {R"("\ud7ff\ue000")", "\ud7ff\ue000"},
      {R"("\ud800\udc00")", "\U00010000"},          {R"("\udbff\udfff")", "\U0010ffff"},
      {R"("\udc00\udc00")", "\ufffd\ufffd"},        {R"("\udfff")", "\ufffd"},
      {R"("\ud800\ue000")", "\ufffd\ue000"},        {R"("\ud800\udbff\udfff")", "\ufffd\U0010ffff"},
  };
  for (const auto& [text, character] : cases) EXPECT_EQ(ParseJson(text)->AsString(), character) << text;
}

TEST(Json, KeepsIntegersApartFromDoubles) {
  EXPECT_TRUE(ParseJson("3")->is_int());
  EXPECT_EQ(ParseJson("3.0")->type(), Value::Type::kDouble);
  EXPECT_EQ(ParseJson("18446744073709551615")->type(), Value::Type::kDouble);
}

TEST(Json, RefusesWithTheOffset) {
  struct {
    std::string_view text, error;
  } const cases[] = {
      {"", "offset 0: unexpected end of JSON input"},
      {"  ", "offset 2: unexpected end of JSON input"},
      {"{\"a\":1", "offset 6: unexpected end of JSON input"},
      {"\"abc", "offset 4: unexpected end of JSON input"},
      {"\"abc\\", "offset 5: unexpected end of JSON input"},
      {"{} x", "offset 3: invalid character 'x' after top-level value"},
      {"[1,]", "offset 3: invalid character ']' looking for beginning of value"},
      {"[1 2]", "offset 3: invalid character '2' after array element"},
      {"{a:1}", "offset 1: invalid character 'a' looking for beginning of object key string"},
      {"{\"a\":1,}", "offset 7: invalid character '}' looking for beginning of object key string"},
      {"{\"a\" 1}", "offset 5: invalid character '1' after object key"},
      {"{\"a\":1 \"b\":2}", "offset 7: invalid character '\"' after object key:value pair"},
      {"tru ", "offset 3: invalid character ' ' in literal true"},
      {"01", "offset 1: invalid character '1' after top-level value"},
      {"-x", "offset 1: invalid character 'x' in numeric literal"},
      {"1.", "offset 2: unexpected end of JSON input"},
      {"1.x", "offset 2: invalid character 'x' after decimal point in numeric literal"},
      {"1ex", "offset 2: invalid character 'x' in exponent of numeric literal"},
      {"NaN", "offset 0: invalid character 'N' looking for beginning of value"},
      {"\"a\nb\"", "offset 2: invalid character '\\n' in string literal"},
      {"\"\\q\"", "offset 2: invalid character 'q' in string escape code"},
      {"\"\\u12g4\"", "offset 5: invalid character 'g' in \\u hexadecimal character escape"},
      {"\"0123456789abcdefghij\xff\"", "offset 21: invalid UTF-8"},
      {"\"\xed\xa0\x80\"", "offset 1: invalid UTF-8"},
      {"\"\x80\"", "offset 1: invalid UTF-8"},
      {"\"\xff\"                    ", "offset 1: invalid UTF-8"},
      {"\"\xff 0123456789 0123456789\"", "offset 1: invalid UTF-8"},
      {"'", "offset 0: invalid character '\\'' looking for beginning of value"},
      {"\"\t\"", "offset 1: invalid character '\\t' in string literal"},
      {"\"\r\"", "offset 1: invalid character '\\r' in string literal"},
      {"\x7f", "offset 0: invalid character '\\x7f' looking for beginning of value"},
      {"\"\\n\xc0\x80\"", "offset 3: invalid UTF-8"},
      {"\"\xe2\x82\"", "offset 1: invalid UTF-8"},
      {"\xff", "offset 0: invalid character '\\xff' looking for beginning of value"},
  };
  for (const auto& c : cases) {
    Result<Value> value = ParseJson(c.text);
    ASSERT_FALSE(value.ok()) << c.text;
    EXPECT_EQ(value.error().message(), c.error) << c.text;
    EXPECT_EQ(value.error().code(), Code::kInvalidArgument);
  }
}

TEST(Json, LimitsTheDepth) {
  std::string deep = std::string(512, '[') + std::string(512, ']');
  EXPECT_TRUE(ParseJson(deep).ok());
  deep = "[" + deep + "]";
  EXPECT_EQ(ParseJson(deep).error().message(), "offset 512: exceeded max depth");
  EXPECT_TRUE(ParseJson(R"({"a":{"b":1}})", {.max_depth = 2}).ok());
  EXPECT_EQ(ParseJson(R"({"a":{"b":{}}})", {.max_depth = 2}).error().message(), "offset 10: exceeded max depth");
}

TEST(Json, ListsDuplicateKeysInOrderAndTakesTheLast) {
  std::vector<std::string> duplicates;
  JsonOptions options{.duplicate_keys = &duplicates};
  Result<Value> value = ParseJson(
      R"({"spec":{"z":1,"a":[{"b":1,"b":2},{"c":1,"c":1}],"z":3},"kind":"x","spec":{"q":1},"kind":"y"})", options);
  ASSERT_TRUE(value.ok());
  EXPECT_EQ(duplicates, (std::vector<std::string>{"spec.a[0].b", "spec.a[1].c", "spec.z", "spec", "kind"}));
  EXPECT_EQ(ToJson(*value), R"({"kind":"y","spec":{"q":1}})");
}

TEST(Json, NoDuplicatesIsNoFinding) {
  std::vector<std::string> duplicates;
  ASSERT_TRUE(ParseJson(R"({"b":{"a":1},"a":{"a":1},"c":1})", {.duplicate_keys = &duplicates}).ok());
  EXPECT_TRUE(duplicates.empty());
}

TEST(Json, PartsThatComeAgainAreShared) {
  const std::string labels = R"({"app":"web","pod-template-hash":"5d9f"})";
  const Value first = *ParseJson(R"({"metadata":{"labels":)" + labels + R"(,"name":"web-0"}})");
  EXPECT_FALSE(first["metadata"]["labels"].IsShared()) << "most parts never come again";
  const Value one = *ParseJson(R"({"metadata":{"labels":)" + labels + R"(,"name":"web-1"}})");
  const Value two = *ParseJson(R"({"metadata":{"labels":)" + labels + R"(,"name":"web-2"}})");
  EXPECT_TRUE(one["metadata"]["labels"].SameNode(two["metadata"]["labels"]));
  EXPECT_EQ(ToJson(two["metadata"]["labels"]), labels);
  EXPECT_EQ(two["metadata"]["name"].str(), "web-2");
  const Value other = *ParseJson(R"({"metadata":{"labels":{"app":"web","pod-template-hash":"5d9e"}}})");
  EXPECT_EQ(other["metadata"]["labels"]["pod-template-hash"].str(), "5d9e");
}

TEST(Json, TextsThatComeAgainAreShared) {
  const auto time_in = [](const std::string& name, const std::string& time) {
    return (*ParseJson(R"({"name":")" + name + R"(","time":")" + time + R"("})"))["time"];
  };
  const Value one = time_in("a", "2026-01-02T03:04:05Z");
  EXPECT_TRUE(one.SameNode(time_in("b", "2026-01-02T03:04:05Z")));
  for (const char* other : {"2026-01-02T03:04:06Z", "2026-01-03T03:04:05Z", "2026-01-02T03:04:05.000Z"}) {
    EXPECT_EQ(time_in("c", other), Value(other));
  }
  EXPECT_EQ(one, Value("2026-01-02T03:04:05Z"));
  const std::string long_text(101, 'x');
  EXPECT_EQ(time_in("d", long_text), Value(long_text));
}

TEST(Json, PartsAreSharedWhereKeysThatStandTwiceAreListed) {
  const std::string spec = R"({"containers":[{"image":"web","name":"main"}]})";
  std::vector<std::string> duplicates;
  const JsonOptions options{.duplicate_keys = &duplicates};
  ASSERT_TRUE(ParseJson(R"({"name":"first","spec":)" + spec + "}", options).ok());
  const Value one = *ParseJson(R"({"name":"a","spec":)" + spec + "}", options);
  const Value two = *ParseJson(R"({"name":"b","spec":)" + spec + "}", options);
  EXPECT_TRUE(one["spec"].SameNode(two["spec"]));
  EXPECT_TRUE(duplicates.empty());
}

TEST(Json, AKeyThatStandsTwiceIsListedEachTime) {
  constexpr std::string_view kText = R"({"spec":{"replicas":1,"paused":true,"replicas":2}})";
  EXPECT_TRUE(ParseJson(kText).ok());
  for (int i = 0; i < 3; ++i) {
    std::vector<std::string> duplicates;
    EXPECT_EQ((*ParseJson(kText, {.duplicate_keys = &duplicates}))["spec"]["replicas"], Value(2));
    EXPECT_EQ(duplicates, std::vector<std::string>{"spec.replicas"});
  }
}

TEST(Json, EscapesACharacterWhereverItStands) {
  for (size_t size = 1; size <= 20; ++size) {
    for (size_t at = 0; at < size; ++at) {
      std::string text(size, '~');
      for (const auto& [character, escaped] : {std::pair('"', "\\\""), {'\\', "\\\\"}, {'\x1f', "\\u001f"}}) {
        text[at] = character;
        const std::string expected = "\"" + std::string(at, '~') + escaped + std::string(size - at - 1, '~') + "\"";
        EXPECT_EQ(ToJson(Value(text)), expected);
      }
      for (const char plain : {' ', '!', '#', '[', ']', '\x7f', '\x80', '\xa2', '\xdc', '\xff'}) {
        text[at] = plain;
        EXPECT_EQ(ToJson(Value(text)), "\"" + text + "\"");
      }
    }
  }
}

TEST(Json, APartThatIsKnownMayBeTooDeepElsewhere) {
  const std::string part = std::string(400, '[') + std::string(400, ']');
  EXPECT_TRUE(ParseJson(part).ok());
  EXPECT_TRUE(ParseJson(part).ok());
  EXPECT_FALSE(ParseJson(std::string(200, '[') + part + std::string(200, ']')).ok());
}

TEST(Json, PrettyIsKubectls) {
  EXPECT_EQ(ToPrettyJson(*ParseJson(R"({"a":[1,{"b":2}],"c":{},"d":[]})")),
            "{\n    \"a\": [\n        1,\n        {\n            \"b\": 2\n        }\n    ],\n    \"c\": {},\n    "
            "\"d\": []\n}");
}

}  // namespace
}  // namespace kp::api
