#include "reference/api/patch/patch.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/api/patch/go_text.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::api {
namespace {

std::string Patched(std::string_view object, std::string_view patch) {
  ApiResult<Value> result = ApplyJsonPatch(*ParseJson(object), *ParseJson(patch));
  if (result.ok()) return ToJson(*result);
  const FieldCauses& causes = result.error().causes();
  return std::to_string(result.error().code()) + " " + (causes.empty() ? result.error().message() : causes[0].message);
}

// The examples of RFC 6902, appendix A, and its corners.
TEST(JsonPatch, Applies) {
  struct {
    std::string_view object, patch, result;
  } const cases[] = {
      {R"({"foo":"bar"})", R"([{"op":"add","path":"/baz","value":"qux"}])", R"({"baz":"qux","foo":"bar"})"},
      {R"({"foo":["bar","baz"]})", R"([{"op":"add","path":"/foo/1","value":"qux"}])", R"({"foo":["bar","qux","baz"]})"},
      {R"({"foo":["bar"]})", R"([{"op":"add","path":"/foo/-","value":["abc"]}])", R"({"foo":["bar",["abc"]]})"},
      {R"({"foo":["bar"]})", R"([{"op":"add","path":"/foo/1","value":1}])", R"({"foo":["bar",1]})"},
      {R"({"baz":"qux","foo":"bar"})", R"([{"op":"remove","path":"/baz"}])", R"({"foo":"bar"})"},
      {R"({"foo":["bar","qux","baz"]})", R"([{"op":"remove","path":"/foo/1"}])", R"({"foo":["bar","baz"]})"},
      {R"({"baz":"qux"})", R"([{"op":"replace","path":"/baz","value":"boo"}])", R"({"baz":"boo"})"},
      {R"({"a":{"b":1},"c":{}})", R"([{"op":"move","from":"/a/b","path":"/c/d"}])", R"({"a":{},"c":{"d":1}})"},
      {R"({"f":["a","b","c","d"]})", R"([{"op":"move","from":"/f/1","path":"/f/3"}])", R"({"f":["a","c","d","b"]})"},
      {R"({"a":{"b":1}})", R"([{"op":"copy","from":"/a","path":"/c"}])", R"({"a":{"b":1},"c":{"b":1}})"},
      {R"({"a":1})", R"([{"op":"test","path":"/a","value":1},{"op":"remove","path":"/a"}])", "{}"},
      {R"({"a":1})", R"([{"op":"test","path":"/b","value":null}])", R"({"a":1})"},
      {R"({"a":1})", R"([{"op":"move","from":"/a","path":"/a"}])", R"({"a":1})"},
      {R"({"/":9,"~1":10})", R"([{"op":"test","path":"/~01","value":10},{"op":"remove","path":"/~1"}])",
       R"({"~1":10})"},
      {R"({"a":1})", R"([{"op":"replace","path":"","value":[1]}])", "[1]"},
      {R"({"":1})", R"([{"op":"replace","path":"/","value":2}])", R"({"":2})"},
      {R"({"a":{"b":[{"c":1}]}})", R"([{"op":"replace","path":"/a/b/0/c","value":2}])", R"({"a":{"b":[{"c":2}]}})"},
      // Beyond the standard.
      {R"({"a":1})", R"([{"op":"replace","path":"/b","value":1}])", R"({"a":1,"b":1})"},
      {R"({"a":1})", R"([{"op":"copy","from":"/c","path":"/b"}])", R"({"a":1,"b":null})"},
      {R"({"a":1})", R"([{"op":"add","path":"/b"}])", R"({"a":1,"b":null})"},
      {R"({"a":1})", R"([{"op":"add","path":"x/~2","value":1}])", R"({"a":1,"~2":1})"},
      {R"({"a":[1,2]})", R"([{"op":"add","path":"/a/-1","value":3}])", R"({"a":[1,2,3]})"},
      {R"({"a":[1,2]})", R"([{"op":"remove","path":"/a/-1"}])", R"({"a":[1]})"},
      {R"({"a":[1,2]})", R"([{"op":"remove","path":"/a/01"}])", R"({"a":[1]})"},
      {R"({"a":[1,2]})", R"([{"op":"test","path":"/a/-1","value":2},{"op":"test","path":"/a/+01","value":2}])",
       R"({"a":[1,2]})"},
      {R"({"a":[1,2]})", R"([{"op":"copy","from":"/a/-1","path":"/b"}])", R"({"a":[1,2],"b":2})"},
      {R"({"a":[1,2]})", R"([{"op":"move","from":"/a/-2","path":"/a/-"}])", R"({"a":[2,1]})"},
      {R"({"a":[{"b":1},{"b":2}]})", R"([{"op":"replace","path":"/a/-1/b","value":3}])", R"({"a":[{"b":1},{"b":3}]})"},
      {R"({"a~":1})", R"([{"op":"remove","path":"/a~"}])", "{}"},
      {R"({"a":1})", R"([{"op":"test","path":"","value":{"a":1}}])", R"({"a":1})"},
  };
  for (const auto& c : cases) EXPECT_EQ(Patched(c.object, c.patch), c.result) << c.patch;
}

TEST(JsonPatch, ThatDoesNotApplyIs422) {
  struct {
    std::string_view object, patch, error;
  } const cases[] = {
      {R"({"a":1})", R"([{"op":"remove","path":"/b"}])",
       R"(422 remove operation does not apply: doc is missing path: "/b": missing value)"},
      {R"({"a":[1]})", R"([{"op":"replace","path":"/a/1","value":1}])",
       R"(422 replace operation does not apply: doc is missing path: "/a/1": missing value)"},
      {R"({"a":1})", R"([{"op":"add","path":"","value":1}])",
       R"(422 add operation does not apply: doc is missing path: "": missing value)"},
      {R"({"a":1})", R"([{"op":"add","path":"/b/c","value":1}])",
       R"(422 add operation does not apply: doc is missing path: "/b/c": missing value)"},
      {R"({"a":[1]})", R"([{"op":"add","path":"/a/2","value":1}])",
       R"(422 add operation does not apply: doc is missing path: "/a/2": missing value)"},
      {R"({"a":[1]})", R"([{"op":"remove","path":"/a/-2"}])",
       R"(422 remove operation does not apply: doc is missing path: "/a/-2": missing value)"},
      {R"({"a":[1]})", R"([{"op":"remove","path":"/a/-"}])",
       R"(422 remove operation does not apply: doc is missing path: "/a/-": missing value)"},
      {R"({"a":[]})", R"([{"op":"copy","from":"/a/0","path":"/b"}])",
       R"(422 copy operation does not apply: doc is missing path: "/a/0": missing value)"},
      {R"({"a":[1]})", R"([{"op":"copy","from":"/a/1","path":"/b"}])",
       R"(422 copy operation does not apply: doc is missing path: "/a/1": missing value)"},
      {R"({"a":1})", R"([{"op":"copy","from":"/b/c","path":"/d"}])",
       R"(422 copy operation does not apply: doc is missing path: "/b/c": missing value)"},
      {R"({"a":1})", R"([{"op":"copy","from":"","path":"/b"}])",
       R"(422 copy operation does not apply: doc is missing path: "": missing value)"},
      {R"({"a":1})", R"([{"op":"move","from":"/b","path":"/a"}])",
       R"(422 move operation does not apply: doc is missing path: "/b": missing value)"},
      {R"({"a":1})", R"([{"op":"remove","path":""}])",
       R"(422 remove operation does not apply: doc is missing path: "": missing value)"},
      {R"({"a":1})", R"([{"op":"remove","path":"a"}])",
       R"(422 remove operation does not apply: doc is missing path: "/a": missing value)"},
      {R"({"a":"x"})", R"([{"op":"add","path":"/a/b","value":1}])",
       R"(422 add operation does not apply: doc is missing path: "/a/b": missing value)"},
      {R"({"a":"x"})", R"([{"op":"remove","path":"/a/0"}])",
       R"(422 remove operation does not apply: doc is missing path: "/a/0": missing value)"},
      {R"({"a":"x"})", R"([{"op":"replace","path":"/a/0","value":1}])",
       R"(422 replace operation does not apply: doc is missing path: "/a/0": missing value)"},
      {R"({"a":[]})", R"([{"op":"replace","path":"/a/0","value":1}])",
       R"(422 replace operation does not apply: doc is missing path: "/a/0": missing value)"},
      {R"({"a":[{}]})", R"([{"op":"add","path":"/a/1/b","value":1}])",
       R"(422 add operation does not apply: doc is missing path: "/a/1/b": missing value)"},
      {R"({"a":"x"})", R"([{"op":"add","path":"/a/0/b","value":1}])",
       R"(422 add operation does not apply: doc is missing path: "/a/0/b": missing value)"},
      {R"({"a":{}})", R"([{"op":"move","from":"/a","path":"/a/b"}])",
       "422 move operation does not apply: a value cannot be moved into itself"},
      {R"({"a":1})", R"([{"op":"test","path":"/a","value":2}])", "422 testing value /a failed: test failed"},
      {R"({"a":[]})", R"([{"op":"test","path":"/a/0","value":2}])", "422 testing value /a/0 failed: test failed"},
      {"{}", R"([{"op":"test","path":"/a/b","value":null}])", "422 testing value /a/b failed: test failed"},
      {R"({"a":[2]})", R"([{"op":"test","path":"/a/1","value":2}])", "422 testing value /a/1 failed: test failed"},
  };
  for (const auto& c : cases) EXPECT_EQ(Patched(c.object, c.patch), c.error) << c.patch;
}

TEST(JsonPatch, ThatIsNoneIsRefused) {
  struct {
    std::string_view patch, error;
  } const cases[] = {
      {"{}", "400 a JSON patch is an array of operations"},
      {"[1]", "400 JSON patch operation 0: expected an object"},
      {R"([{"op":"add","path":1}])", "400 JSON patch operation 0: path is not a string"},
      {R"([{"op":1,"path":"/a"}])", "400 JSON patch operation 0: op is not a string"},
      {R"([{"op":"test","path":"/a"},{"op":"copy","path":"/a","from":1}])",
       "400 JSON patch operation 1: from is not a string"},
      {R"([{"op":"jump","path":"/a"}])", "422 Unexpected kind: jump"},
      {R"([{"op":"add"}])", "422 add operation failed to decode path: missing value"},
      {R"([{"op":"copy","path":"/a"}])", "422 copy operation failed to decode from: missing value"},
  };
  for (const auto& c : cases) EXPECT_EQ(Patched("{}", c.patch), c.error) << c.patch;
}

TEST(JsonPatch, TellsAFailedTestFromTheRest) {
  EXPECT_TRUE(IsFailedPatchTest(
      ApplyJsonPatch(Value::EmptyObject(), *ParseJson(R"([{"op":"test","path":"/a","value":1}])")).error()));
  EXPECT_FALSE(
      IsFailedPatchTest(ApplyJsonPatch(Value::EmptyObject(), *ParseJson(R"([{"op":"remove","path":"/a"}])")).error()));
}

TEST(JsonPatch, RepeatedCopiesAreStopped) {
  Value object = Obj({{"a", std::string(100'000, 'x')}});
  JsonPatch patch;
  for (int i = 0; i < 40; ++i)
    patch.push_back({.op = PatchOperation::Op::kCopy, .path = {"b" + std::to_string(i)}, .from = {"a"}});
  EXPECT_EQ(ApplyJsonPatch(object, patch).error().code(), 413);
}

TEST(JsonPatch, LongOnesAreRefused) {
  const Value test = *ParseJson(R"({"op":"test","path":"/a"})");
  EXPECT_TRUE(ParseJsonPatch(Value::Array(std::vector<Value>(kMaxPatchOperations, test))).ok());
  EXPECT_EQ(ParseJsonPatch(Value::Array(std::vector<Value>(kMaxPatchOperations + 1, test))).error().message(),
            "Request entity too large: The allowed maximum operations in a JSON patch is 10000, got 10001");
}

// RFC 7386, appendix A.
TEST(MergePatch, Applies) {
  struct {
    std::string_view target, patch, result;
  } const cases[] = {
      {R"({"a":"b"})", R"({"a":"c"})", R"({"a":"c"})"},
      {R"({"a":"b"})", R"({"b":"c"})", R"({"a":"b","b":"c"})"},
      {R"({"a":"b"})", R"({"a":null})", R"({})"},
      {R"({"a":"b","b":"c"})", R"({"a":null})", R"({"b":"c"})"},
      {R"({"a":["b"]})", R"({"a":"c"})", R"({"a":"c"})"},
      {R"({"a":{"b":"c"}})", R"({"a":{"b":"d","c":null}})", R"({"a":{"b":"d"}})"},
      {R"({"a":[{"b":"c"}]})", R"({"a":[1]})", R"({"a":[1]})"},
      {R"(["a","b"])", R"(["c","d"])", R"(["c","d"])"},
      {R"({"e":null})", R"({"a":1})", R"({"a":1,"e":null})"},
      {R"([1,2])", R"({"a":"b","c":null})", R"({"a":"b"})"},
      {R"({})", R"({"a":{"bb":{"ccc":null}}})", R"({"a":{"bb":{}}})"},
      {R"({"a":1})", "null", "null"},
  };
  for (const auto& c : cases) {
    EXPECT_EQ(ToJson(ApplyMergePatch(*ParseJson(c.target), *ParseJson(c.patch))), c.result) << c.patch;
  }
}

TEST(MergePatch, DiffHoldsOnlyWhatChanged) {
  Value from = *ParseJson(R"({"a":1,"b":{"c":1,"d":2},"e":[1],"same":{"x":1}})");
  Value to = *ParseJson(R"({"a":1,"b":{"c":1,"d":3},"f":1,"same":{"x":1}})");
  EXPECT_EQ(ToJson(DiffMergePatch(from, to)), R"({"b":{"d":3},"e":null,"f":1})");
  EXPECT_EQ(DiffMergePatch(from, from), Value::EmptyObject());
  EXPECT_EQ(ToJson(DiffMergePatch(*ParseJson(R"({"a":{"b":1},"c":1})"), *ParseJson(R"({"a":1,"c":{"d":1}})"))),
            R"({"a":1,"c":{"d":1}})");
}

// As Go's %v prints it, which stands in messages.
TEST(GoText, ShowsValuesAsGoDoes) {
  EXPECT_EQ(GoText(*ParseJson(R"({"a":null,"b":["x",1,true],"c":{}})")), "map[a:<nil> b:[x 1 true] c:map[]]");
}

}  // namespace
}  // namespace kp::api
