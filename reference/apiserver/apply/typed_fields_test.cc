#include "reference/apiserver/apply/typed_fields.h"

#include "reference/apiserver/apply/field_set.h"
#include "reference/apiserver/apply/typed_merge.h"
#include "reference/apiserver/kinds/test_rules.h"
#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

using api::Value;

const api::Message& PodType() { return *api::BuiltinKind("", "v1", "Pod").message; }

// What changes between two specs of pods: "+.x" for what is written, "-.x" for what is taken away.
std::string Changes(const std::string& old, const std::string& now) {
  const FieldChanges changes =
      CompareFields(PodType(), FromYaml("spec: {" + old + "}"), FromYaml("spec: {" + now + "}"));
  std::vector<std::string> texts;
  for (const std::string& path : PathsOf(changes.written["f:spec"])) texts.push_back("+" + path);
  for (const std::string& path : PathsOf(changes.removed["f:spec"])) texts.push_back("-" + path);
  return Join(texts, " ");
}

TEST(CompareFields, TwoWaysToSayNothingAreOne) {
  EXPECT_EQ(Changes("hostNetwork: false", "hostNetwork: null"), "");
  EXPECT_EQ(Changes("hostNetwork: true", "hostNetwork: null"), "+.hostNetwork");
  EXPECT_EQ(Changes("priority: 0", "priority: null"), "");
  EXPECT_EQ(Changes("priority: 1", "priority: null"), "+.priority");
  EXPECT_EQ(Changes("hostname: ''", "hostname: null"), "");
  EXPECT_EQ(Changes("containers: [{name: c}]", "containers: [{name: c, resources: {}}]"), "");
  EXPECT_EQ(Changes("priority: 0", ""), "-.priority");
}

TEST(CompareFields, ItemsAreFoundByTheirNames) {
  EXPECT_EQ(Changes("containers: [{name: a}, {name: b}]", "containers: [{name: b}, {name: a}]"), "");
  EXPECT_EQ(Changes("containers: [{name: a, image: i}]", "containers: [{name: a}]"), R"(-.containers[name="a"].image)");
  EXPECT_EQ(Changes("containers: [{name: a, image: i}]", "containers: [{name: a, image: j}]"),
            R"(+.containers[name="a"].image)");
  EXPECT_TRUE(Changes("containers: [{name: a}, {name: b}]", "containers: [{name: a}]")
                  .starts_with(R"(-.containers[name="b"])"));
  EXPECT_EQ(Changes("containers: [{name: a, image: i}, {name: a, image: j}]",
                    "containers: [{name: a, image: i}, {name: a, image: k}]"),
            R"(+.containers[name="a"])")
      << "twins are one field";
}

TEST(CompareFields, AMapIsThereForItself) {
  EXPECT_EQ(Changes("overhead: {cpu: 1}", ""), "-.overhead -.overhead.cpu");
  EXPECT_EQ(Changes("", "overhead: {cpu: 1}"), "+.overhead +.overhead.cpu");
  EXPECT_EQ(Changes("overhead: {cpu: 1}", "overhead: {memory: 1}"), "+.overhead.memory -.overhead.cpu");
}

TEST(CompareFields, OfAPartThatNewObjectsShareAreShared) {
  // Only the spec is shared. The result for another shared part could take its place in the cache.
  const Value spec = FromYaml("{containers: [{name: c, image: i}], hostNetwork: true}");
  const FieldChanges one = CompareFields(PodType(), {}, api::Obj({{"spec", spec}}));
  const FieldChanges two = CompareFields(PodType(), {}, api::Obj({{"kind", "Pod"}, {"spec", spec}}));
  EXPECT_TRUE(one.written["f:spec"]["f:containers"][R"(k:{"name":"c"})"].Has("f:image"));
  EXPECT_TRUE(one.written["f:spec"].SameNode(two.written["f:spec"]));
}

TEST(FieldsOf, AreThoseThatAConfigurationNames) {
  const auto fields = [](const std::string& spec) {
    return Join(PathsOf(FieldsOf(PodType(), FromYaml("spec: {" + spec + "}"))["f:spec"]), " ");
  };
  EXPECT_EQ(fields("priority: null, overhead: {}"), ".overhead .priority");
  EXPECT_EQ(fields("containers: []"), "") << "nobody owns a list without items";
  EXPECT_EQ(fields("hostname: a, containers: [{name: c}]"),
            R"(.hostname .containers[name="c"] .containers[name="c"].name)");
  EXPECT_TRUE(FieldsOf(PodType(), Value::EmptyObject()).is_null());
}

TEST(MergeConfiguration, NullTakesAListAway) {
  const auto merged = [](const std::string& live, const std::string& wanted) {
    return MergeConfiguration(PodType(), FromYaml("spec: {" + live + "}"), FromYaml("spec: {" + wanted + "}"))["spec"];
  };
  EXPECT_EQ(merged("containers: [{name: c}]", "containers: null"), FromYaml("containers: null"));
  EXPECT_EQ(merged("hostname: a, overhead: {cpu: 1}", "overhead: {memory: 1}"),
            FromYaml("{hostname: a, overhead: {cpu: 1, memory: 1}}"));
}

TEST(RemoveFields, LeavesWhatSomebodyElseOwns) {
  const Value object = FromYaml(
      "metadata: {labels: {a: '1', b: '1'}}\n"
      "spec: {hostname: h, priority: 1, containers: [{name: a, image: i}, {name: b, image: i}, {name: c, image: i}]}");
  const Value given_up = FromYaml(R"(
f:metadata: {f:labels: {f:a: {}, f:b: {}}}
f:spec:
  f:hostname: {}
  f:priority: {}
  f:containers:
    'k:{"name":"a"}': {.: {}, f:image: {}}
    'k:{"name":"b"}': {f:image: {}}
    'k:{"name":"c"}': {.: {}, f:image: {}}
)");
  const Value owned = FromYaml(R"(
f:metadata: {f:labels: {f:b: {}}}
f:spec:
  f:priority: {}
  f:containers:
    'k:{"name":"c"}': {.: {}}
)");
  EXPECT_EQ(RemoveFields(PodType(), object, given_up, owned),
            FromYaml("metadata: {labels: {b: '1'}}\nspec: {priority: 1, containers: [{name: b}, {name: c}]}"));
  EXPECT_EQ(RemoveFields(PodType(), object, Value(), owned), object);
}

}  // namespace
}  // namespace kp::apiserver
