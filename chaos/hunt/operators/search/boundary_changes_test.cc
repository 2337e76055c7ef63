#include "chaos/hunt/operators/search/boundary_changes.h"

#include <gtest/gtest.h>

#include <map>

#include "chaos/hunt/operators/search/change_choice.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

// The changed spec, by the text of each change.
std::map<std::string, Value> ChangedSpecs(std::string_view spec, std::string_view properties) {
  const Value object =
      *api::ParseYaml("{kind: Note, metadata: {name: a}, status: {a: 1}, spec: " + std::string(spec) + "}");
  const Value schema =
      *api::ParseYaml("{properties: {spec: {type: object, properties: " + std::string(properties) + "}}}");
  std::map<std::string, Value> specs;
  for (const BoundaryChange& change : BoundaryChangesOf(object, schema)) {
    EXPECT_TRUE(IsAtOrBelow(change.field, "spec")) << change.text;
    EXPECT_TRUE(specs.emplace(change.text, change.edit.ApplyTo(object)["spec"]).second) << change.text;
  }
  return specs;
}

std::vector<std::string> TriedChanges(const ChangeSelection& selection) {
  const Value resources = *api::ParseYaml(R"([{object: {kind: Db, metadata: {name: a}, spec: {size: 2}},
      schema: {properties: {spec: {type: object, properties: {size: {type: integer, minimum: 1}, mode: {enum: [a]},
          tags: {type: array, items: {type: string}}, tls: {type: object, properties: {enabled: {type: boolean}}}}}}}}])");
  const Sample other{"other.yaml", {*api::ParseYaml("{kind: Db, spec: {size: 5, tags: [fast]}}")}};
  std::vector<std::string> texts;
  for (const ObjectChange& each : SelectedChanges(ChangesOf(resources, {other}, selection), selection, 1))
    texts.push_back(each.change.text);
  return texts;
}

TEST(ChosenChanges, BeginWithSwitchesAndOtherSamplesAndLackEmptyDefaults) {
  const std::vector<std::string> texts = TriedChanges({});
  const auto first_boundary = std::ranges::find_if(texts, [](const std::string& text) {
    return text.ends_with(": 0") || text.ends_with(": -1") || text.ends_with(" characters");
  });
  for (const char* text : {"spec.size: 5", "spec.tags: as in other.yaml", "spec.tls: {}", "spec.tls: a typical value"})
    EXPECT_LT(std::ranges::find(texts, text), first_boundary) << text;
  EXPECT_EQ(std::ranges::count(texts, "spec.tags: []"), 0);
  EXPECT_EQ(std::ranges::count(TriedChanges({.fields = {"spec.tags"}}), "spec.tags: []"), 1);
}

TEST(ChosenChanges, IncludeANamedOneThatTheSchemaNowForbids) {
  for (const std::string text : {"spec.mode: \"b\"", "spec.size: -7", "spec.tags[0]: 80 characters"})
    EXPECT_EQ(TriedChanges({.change = "Db a " + text}), std::vector{text});
}

TEST(BoundaryChanges, ReachTheBoundariesOfEachType) {
  const auto specs = ChangedSpecs("{size: 3, tags: [a], labels: {a: b}}", R"({
      size: {type: integer, minimum: -5, maximum: 10, exclusiveMaximum: true},
      mode: {type: string, enum: [Fast, Safe]},
      name: {type: string, maxLength: 20},
      paused: {type: boolean},
      tags: {type: array, maxItems: 4, items: {type: string}},
      labels: {type: object, additionalProperties: {type: string}}})");
  for (const char* text :
       {"spec.size: 0", "spec.size: -1", "spec.size: -5", "spec.size: 9", "spec.size: dropped", "spec.mode: \"Safe\"",
        "spec.name: \"\"", "spec.name: 20 characters", "spec.name: 20 non-ASCII characters", "spec.paused: false",
        "spec.tags: []", "spec.tags: 4 entries", "spec.labels: {}", "spec.labels.key: \"text\""}) {
    EXPECT_TRUE(specs.contains(text)) << text;
  }
}

TEST(BoundaryChanges, AddMissingParentsWithTheirRequiredFields) {
  const auto specs = ChangedSpecs("{size: 1}", R"({ports: {type: array, items: {type: object, required: [name],
      properties: {name: {type: string}, port: {type: integer, maximum: 65535}}}}})");
  EXPECT_EQ(specs.at("spec.ports[0].port: 65535"), *api::ParseYaml("{size: 1, ports: [{name: text, port: 65535}]}"));
}

TEST(BoundaryChanges, VaryFieldsWithoutASchemaButInventNoLargeNumber) {
  const auto specs = ChangedSpecs("{replicas: 3}", "{}");
  EXPECT_TRUE(specs.contains("spec.replicas: 0"));
  for (const auto& [text, spec] : specs) EXPECT_LE(spec["replicas"].AsInt(), 4) << text;
}

TEST(BoundaryChanges, SelectFieldsByWholeNames) {
  EXPECT_TRUE(IsAtOrBelow("spec.ports[0].name", "spec.ports"));
  EXPECT_FALSE(IsAtOrBelow("spec.portsOpen", "spec.ports"));
}

}  // namespace
}  // namespace kp::chaos::operators
