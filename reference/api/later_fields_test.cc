#include "reference/api/later_fields.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/api/object_rules.h"
#include "reference/api/schema_parser.h"
#include "reference/api/stored_form.h"

namespace kp::api {
namespace {

constexpr std::string_view kSchema = R"(
group example.com v1 example.v1
kind Thing things : A thing.
  generation since=1.35
  subresource old
  subresource new since=1.35
  1 spec Spec : What it should be.
kind Later laters : Another thing.
  since 1.35
type Spec : What a thing should be.
  1 kept string default=k : Always there.
  2 later string since=1.35 default=l : From 1.35 on.
  3 gated *Part since=1.33 on=1.35 : Known before it is used.
  4 parts []Part keys=name : Found by name.
  5 plain []Part : Without keys.
  6 named map[string]Part : By name.
  7 part Part : One.
type Part : A part of a thing.
  1 name string : Its name.
  2 later string since=1.35 : From 1.35 on.
)";

Value Json(std::string_view text) { return *ParseJson(text); }

class LaterFieldsTest : public testing::Test {
 protected:
  LaterFieldsTest() { older_.SetToday(34, today_); }

  const Kind& kind(const Registry& registry) const { return *registry.FindKind({"example.com", "v1", "Thing"}); }
  Value Shown(const char* stored) const {
    const Value shown = FromStoredForm(kind(older_), Json(stored));
    return shown.Without("apiVersion").Without("kind");
  }
  Value Stored(const char* object, const char* old) const {
    return ToStoredForm(kind(older_), Json(object), Json(old));
  }

  Registry today_ = std::move(*ParseSchemas({{"t", kSchema}}, 35));
  Registry older_ = std::move(*ParseSchemas({{"t", kSchema}}, 34));
};

TEST_F(LaterFieldsTest, AreNotInTheSchemasOfAnOlderRelease) {
  EXPECT_NE(today_.FindKind({"example.com", "v1", "Later"}), nullptr);
  EXPECT_EQ(older_.FindKind({"example.com", "v1", "Later"}), nullptr);
  EXPECT_TRUE(kind(today_).has_generation);
  EXPECT_FALSE(kind(older_).has_generation);
  EXPECT_NE(kind(today_).FindSubresource("new"), nullptr);
  EXPECT_EQ(kind(older_).FindSubresource("new"), nullptr);
  EXPECT_NE(kind(older_).FindSubresource("old"), nullptr);
  EXPECT_EQ(older_.release(), 34);
}

// A field whose gate is off is known and dropped; one that came later is a mistake of the client.
TEST_F(LaterFieldsTest, AreDroppedWithAComplaintUnlessTheyAreKnown) {
  const Value object = Json(R"({"spec":{"kept":"a","later":"b","gated":{"name":"c"}}})");
  DecodeReport report;
  EXPECT_EQ(Canonicalize(kind(older_), object, report), Json(R"({"spec":{"kept":"a"}})"));
  EXPECT_EQ(report.unknown_fields, std::vector<std::string>{"spec.later"});
  DecodeReport full;
  EXPECT_EQ(Canonicalize(kind(today_), object, full), object);
  EXPECT_TRUE(full.unknown_fields.empty());
}

TEST_F(LaterFieldsTest, HaveNoDefaultInAnOlderRelease) {
  EXPECT_EQ(ApplyDefaults(kind(older_), Json(R"({"spec":{}})")), Json(R"({"spec":{"kept":"k"}})"));
  EXPECT_EQ(ApplyDefaults(kind(today_), Json(R"({"spec":{}})"))["spec"]["later"], Value("l"));
}

TEST_F(LaterFieldsTest, AreHiddenAtEveryDepth) {
  EXPECT_EQ(Shown(R"({"spec":{"kept":"a","later":"b","gated":{"name":"c"},"parts":[{"name":"p","later":"x"}],
                      "named":{"n":{"later":"x"}},"part":{"name":"q","later":"x"}}})"),
            Json(R"({"spec":{"kept":"a","parts":[{"name":"p"}],"named":{"n":{}},"part":{"name":"q"}}})"));
  EXPECT_EQ(Shown("null"), Value());
}

TEST_F(LaterFieldsTest, StayWhereAnOlderClientChangesTheRest) {
  const char* old = R"({"spec":{"kept":"a","later":"b","gated":{"name":"c"},
                                "parts":[{"name":"p","later":"x"},{"name":"q","later":"y"}],
                                "plain":[{"name":"p","later":"x"},{"name":"q","later":"y"}],
                                "named":{"n":{"later":"x"},"m":{"later":"z"}},"part":{"later":"x"}}})";
  EXPECT_EQ(Stored(R"({"spec":{"kept":"new","parts":[{"name":"q"},{"name":"r"}],"plain":[{"name":"q"},{"name":"r"}],
                               "named":{"n":{"name":"i"}}}})",
                   old),
            Json(R"({"spec":{"kept":"new","later":"b","gated":{"name":"c"},
                             "parts":[{"name":"q","later":"y"},{"name":"r"}],
                             "plain":[{"name":"q","later":"y"},{"name":"r"}],
                             "named":{"n":{"name":"i","later":"x"}},"part":{"later":"x"}}})"));
  // What nobody changes is written as it was.
  EXPECT_EQ(ToStoredForm(kind(older_), Shown(old), Json(old)), Json(old));
}

TEST_F(LaterFieldsTest, AreNotBroughtInByTheServerItself) {
  EXPECT_EQ(Stored(R"({"spec":{"kept":"a","later":"b"}})", "null"), Json(R"({"spec":{"kept":"a"}})"));
}

// Every release that can be played has schemas that fit together.
TEST(RegistryOfRelease, GrowsFromReleaseToRelease) {
  size_t kinds = 0;
  for (int release = kOldestRelease; release <= kNewestRelease; ++release) {
    const Registry& registry = RegistryOf(release);
    EXPECT_EQ(registry.release(), release);
    EXPECT_GE(registry.kinds().size(), kinds) << release;
    kinds = registry.kinds().size();
  }
  EXPECT_EQ(&RegistryOf(kNewestRelease), &BuiltinRegistry());
  const GroupVersionKind ranges{"networking.k8s.io", "v1", "ServiceCIDR"};
  EXPECT_EQ(RegistryOf(32).FindKind(ranges), nullptr);
  EXPECT_NE(RegistryOf(33).FindKind(ranges), nullptr);
}

}  // namespace
}  // namespace kp::api
