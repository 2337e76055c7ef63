// What a typed decoder makes of each type of field.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/api/object_rules.h"
#include "reference/api/schema_parser.h"

namespace kp::api {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr std::string_view kTypes = R"(
group example.com v1 example.v1
kind All alls : A field of each type.
  1 text string
  2 whole int32
  3 large int64
  4 real double
  5 flag bool
  6 bytes bytes
  7 time time
  8 span duration
  9 amount quantity
  10 either intOrString
  11 raw rawExtension
  12 any any
  13 part Part
  14 texts []string
  15 wholes []int32
  16 flags []bool
  17 amounts []quantity
  18 parts []Part
  19 labels map[string]string
  20 named map[string]Part
  21 words Words
  22 kept int32 keep
  23 lines []Words
  24 instant microTime
type Part : A part.
  1 name string
type Words : Texts.
  wrapper
  1 items []string
)";

class Canonical : public testing::Test {
 protected:
  std::string Of(std::string_view json) {
    report_ = {};
    return ToJson(Canonicalize(kind_, ParseJson(json).value(), report_));
  }

  const Registry registry_ = ParseSchemas({{"types", kTypes}}).value();
  const Kind& kind_ = *registry_.FindKind({"example.com", "v1", "All"});
  DecodeReport report_;
};

TEST_F(Canonical, KeepsRawTextThatIsEmpty) {
  EXPECT_EQ(Of(R"({"raw":{},"part":{},"labels":{}})"), R"({"raw":{}})");
  EXPECT_EQ(Of(R"({"raw":null})"), "{}");
}

TEST_F(Canonical, ValuesOfTheRightTypeStay) {
  for (std::string_view json :
       {R"({"text":"a"})", R"({"whole":2147483647})", R"({"whole":-2147483648})", R"({"large":3000000000})",
        R"({"real":1.5})", R"({"real":1})", R"({"flag":true})", R"({"bytes":"AA=="})", R"({"span":"1h"})",
        R"({"amount":"1"})", R"({"either":1})", R"({"either":"a"})", R"({"raw":{"a":1}})", R"({"any":[1]})",
        R"({"time":"9999-12-31T23:59:59Z"})", R"({"parts":[{"name":"a"}]})", R"({"named":{"a":{"name":"b"}}})",
        R"({"words":["a"]})"}) {
    EXPECT_EQ(Of(json), json);
    EXPECT_THAT(report_.type_errors, IsEmpty()) << json;
  }
}

TEST_F(Canonical, Base64MayHaveLineBreaksAndUnusedBits) {
  EXPECT_EQ(Of(R"({"bytes":"bnVs\r\nbA==\n"})"), R"({"bytes":"bnVsbA=="})");
  EXPECT_EQ(Of(R"({"bytes":"bnVsbB=="})"), R"({"bytes":"bnVsbA=="})");
  EXPECT_THAT(report_.type_errors, IsEmpty());
}

TEST_F(Canonical, ValuesOfAnotherTypeAreErrors) {
  const std::string go = "json: cannot unmarshal ";
  const struct {
    std::string_view json;
    std::string error;
  } cases[] = {
      {R"({"text":1})", go + "number into Go struct field All.text of type string"},
      {R"({"whole":"a"})", go + "string into Go struct field All.whole of type int32"},
      {R"({"whole":2147483648})", go + "number 2147483648 into Go struct field All.whole of type int32"},
      {R"({"whole":-2147483649})", go + "number -2147483649 into Go struct field All.whole of type int32"},
      {R"({"large":1.5})", go + "number 1.5 into Go struct field All.large of type int64"},
      {R"({"real":"a"})", go + "string into Go struct field All.real of type float64"},
      {R"({"flag":1})", go + "number into Go struct field All.flag of type bool"},
      {R"({"part":true})", go + "bool into Go struct field All.part of type v1.Part"},
      {R"({"parts":{}})", go + "object into Go struct field All.parts of type []v1.Part"},
      {R"({"labels":[]})", go + "array into Go struct field All.labels of type map[string]string"},
      {R"({"named":{"a":{"name":1}}})", go + "number into Go struct field Part.named.name of type string"},
      {R"({"words":{}})", go + "object into Go struct field All.words of type []string"},
      {R"({"bytes":"made-up"})", "bytes: illegal base64 data at input byte 4"},
      {R"({"bytes":"madeup"})", "bytes: illegal base64 data at input byte 4"},
      {R"({"bytes":1})", "bytes: expected base64 string, got number"},
      {R"({"time":"now"})", R"(time: expected RFC 3339 time, got string "now")"},
      {R"({"span":"1x"})", R"(span: expected duration, got string "1x")"},
      {R"({"span":1})", "span: expected duration, got number"},
      {R"({"amount":true})", "amount: expected quantity, got bool"},
      {R"({"amount":"1K"})", "amount: unable to parse quantity's suffix"},
      {R"({"either":1.5})", "either: expected integer or string, got number"},
      {R"({"raw":[]})", "raw: expected object, got array"},
  };
  for (const auto& [json, error] : cases) {
    Of(json);
    EXPECT_THAT(report_.type_errors, ElementsAre(error)) << json;
  }
}

TEST_F(Canonical, NullIsNoFieldButAnEmptyItem) {
  EXPECT_EQ(Of(R"({"text":null,"part":null,"parts":null})"), "{}");
  EXPECT_THAT(report_.type_errors, IsEmpty());
  EXPECT_EQ(Of(R"({"amounts":[null],"flags":[null],"labels":{"a":null},"lines":[null],"named":{"a":null},)"
               R"("parts":[null],"texts":[null],"wholes":[null]})"),
            R"({"amounts":["0"],"flags":[false],"labels":{"a":""},"lines":[[]],"named":{"a":{}},)"
            R"("parts":[{}],"texts":[""],"wholes":[0]})");
}

TEST_F(Canonical, TheZeroOfGosTimesIsNone) {
  EXPECT_EQ(Of(R"({"instant":"0001-01-01T00:00:00.000000Z","time":"0001-01-01T00:00:00Z"})"), "{}");
  EXPECT_THAT(report_.type_errors, IsEmpty());
}

TEST_F(Canonical, ZeroIsKeptWhereGoWritesIt) {
  EXPECT_EQ(Of(R"({"flag":false,"kept":0,"large":0,"text":"","texts":[]})"), R"({"kept":0})");
}

TEST_F(Canonical, UnknownFieldsMayBeKept) {
  Message& part = *registry_.messages().at("example.v1.Part");
  part.preserve_unknown = true;
  EXPECT_EQ(Of(R"({"part":{"name":"","other":1}})"), R"({"part":{"other":1}})");
  EXPECT_THAT(report_.unknown_fields, ElementsAre("part.other"));
}

TEST_F(Canonical, APartKnowsItsPlace) {
  CanonicalizeMessage(*registry_.FindMessage("example.v1", "Part"), ParseJson(R"({"a":1,"name":2})").value(),
                      "spec.part", report_);
  EXPECT_THAT(report_.unknown_fields, ElementsAre("spec.part.a"));
  EXPECT_THAT(report_.type_errors,
              ElementsAre("json: cannot unmarshal number into Go struct field Part.spec.part.name of type string"));
}

// What has been looked at once is known by its node.
TEST(CanonicalPod, TheSamePartIsReportedEachTime) {
  const Kind& pod = BuiltinKind("", "v1", "Pod");
  const Value wrong = *ParseJson(R"({"containers":[{"name":1,"nmae":"a"}],"priority":0})");
  for (int i = 0; i < 2; ++i) {
    DecodeReport report;
    Canonicalize(pod, Obj({{"spec", wrong}}), report);
    EXPECT_THAT(report.unknown_fields, ElementsAre("spec.containers[0].nmae"));
    EXPECT_EQ(report.type_errors.size(), 1U);
  }
}

TEST(CanonicalPod, AChangedOneIsWalkedWhereItChanged) {
  const Kind& pod = BuiltinKind("", "v1", "Pod");
  DecodeReport report;
  const Value old = Canonicalize(
      pod, *ParseJson(R"({"kind":"Pod","metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c"}]}})"),
      report);
  const Value changed =
      old.With({"spec", "priority"}, "high").With({"spec", "typo"}, 1).With({"status", "message"}, "").Without("kind");
  for (const bool whole : {true, false}) {
    DecodeReport found;
    const Value canonical = whole ? Canonicalize(pod, changed, found) : CanonicalizeChanged(pod, changed, old, found);
    EXPECT_EQ(ToJson(canonical), R"({"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c"}]}})");
    EXPECT_THAT(found.unknown_fields, ElementsAre("spec.typo"));
    EXPECT_THAT(found.type_errors, ElementsAre(HasSubstr("PodSpec.spec.priority of type int32")));
  }
}

TEST(CanonicalPod, TheSamePartComesOutTheSame) {
  const Kind& pod = BuiltinKind("", "v1", "Pod");
  const Value status = *ParseJson(R"({"conditions":[{"lastProbeTime":null,"type":"Ready"}],"message":""})");
  for (int i = 0; i < 2; ++i) {
    DecodeReport report;
    const Value canonical = Canonicalize(pod, Obj({{"status", status}}), report);
    EXPECT_EQ(ToJson(canonical), R"({"status":{"conditions":[{"type":"Ready"}]}})");
  }
}

TEST(CanonicalBudget, AnEmptyTimeInAMapIsNull) {
  DecodeReport report;
  const Value budget = *ParseJson(R"({"status":{"disruptedPods":{"a":null,"b":"2026-01-02T03:04:05Z"}}})");
  EXPECT_EQ(Canonicalize(BuiltinKind("policy", "v1", "PodDisruptionBudget"), budget, report), budget);
  EXPECT_TRUE(report.type_errors.empty());
}

}  // namespace
}  // namespace kp::api
