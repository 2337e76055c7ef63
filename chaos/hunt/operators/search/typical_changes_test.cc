#include "chaos/hunt/operators/search/typical_changes.h"

#include <gtest/gtest.h>

#include <map>

#include "chaos/hunt/operators/search/typical_values.h"
#include "chaos/hunt/operators/trials/referents.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/object_rules.h"

namespace kp::chaos::operators {
namespace {

api::Value Yaml(std::string_view text) { return *api::ParseYaml(text); }

std::map<std::string, BoundaryChange> TypicalByField(std::string_view spec, std::string_view properties,
                                                     const std::vector<api::Value>& others = {}) {
  const api::Value object = Yaml("{metadata: {name: a}, spec: " + std::string(spec) + "}");
  const api::Value schema = Yaml("{properties: {spec: {type: object, properties: " + std::string(properties) + "}}}");
  std::map<std::string, BoundaryChange> changes;
  for (const BoundaryChange& change : TypicalChangesOf(object, schema, others))
    EXPECT_TRUE(changes.emplace(change.field, change).second) << change.text;
  return changes;
}

TEST(KubernetesExamples, HaveOnlyFieldsOfTheirTypes) {
  size_t checked = 0;
  for (const auto& [name, message] : api::BuiltinRegistry().messages()) {
    if (!name.contains(".v1.")) continue;
    for (const api::Value& example : KubernetesExamples()[message->name].items()) {
      api::DecodeReport report;
      api::CanonicalizeMessage(*message, example, message->name, report);
      EXPECT_EQ(report.StrictErrors(), std::vector<std::string>()) << name;
      EXPECT_EQ(report.type_errors, std::vector<std::string>()) << name;
    }
    checked += KubernetesExamples().Has(message->name) ? 1 : 0;
  }
  EXPECT_EQ(checked, KubernetesExamples().size());
}

TEST(TypicalChanges, TurnOnTheFeatureOfAField) {
  const auto changes = TypicalByField("{size: 1}", R"({tlsEnabled: {type: boolean}, tlsPort: {type: integer},
      ingress: {type: object, required: [host], properties: {enabled: {type: boolean}, host: {type: string},
          path: {type: string}}}})");
  EXPECT_EQ(changes.at("spec.tlsPort").context, Yaml("{size: 1, tlsEnabled: true}"));
  EXPECT_EQ(changes.at("spec.ingress").edit.value, Yaml("{enabled: true, host: example.invalid}"));
  EXPECT_EQ(changes.at("spec.ingress.path").context,
            Yaml("{size: 1, ingress: {enabled: true, host: example.invalid}}"));
  EXPECT_TRUE(changes.at("spec.tlsEnabled").context.is_null());
}

TEST(TypicalChanges, TakeAFeatureFromAnotherSample) {
  const auto changes = TypicalByField("{}", "{backup: {type: object, properties: {keep: {type: integer}}}}",
                                      {Yaml("{spec: {backup: {keep: 5}}}")});
  EXPECT_EQ(changes.at("spec.backup.keep").context, Yaml("{backup: {keep: 5}}"));
  EXPECT_EQ(changes.at("spec.backup.keep").edit.value, api::Value(6));
}

TEST(TypicalChanges, RecognizeFieldsOfKubernetesByNameOrShape) {
  const auto changes = TypicalByField("{podLabels: {a: b}}", R"({
      podLabels: {type: object, additionalProperties: {type: string}},
      proxyNodeSelector: {type: object, additionalProperties: {type: string}},
      serviceType: {type: string}, type: {type: string},
      variables: {type: array, items: {type: object, properties: {name: {type: string}, value: {type: string},
          valueFrom: {type: object}}}}})");
  EXPECT_EQ(changes.at("spec.podLabels").edit.value.size(), 3U);
  EXPECT_EQ(changes.at("spec.proxyNodeSelector").pod_group, "spec.proxy");
  EXPECT_EQ(changes.at("spec.serviceType").edit.value, api::Value("NodePort"));
  EXPECT_EQ(changes.at("spec.type").edit.value, api::Value("typical"));
  EXPECT_EQ(changes.at("spec.variables").edit.value,
            Yaml("[{name: TYPICAL_ONE, value: one}, {name: TYPICAL_TWO, value: two}]"));
}

TEST(TypicalChanges, InventNoValueForAFieldOfKubernetes) {
  const auto changes = TypicalByField("{}", "{runtimeClassName: {type: string}, preemptionPolicy: {type: string}}");
  EXPECT_FALSE(changes.contains("spec.runtimeClassName"));
  EXPECT_EQ(changes.at("spec.preemptionPolicy").edit.value, api::Value("Never"));
}

TEST(TypicalChanges, MountOnlyAVolumeThatExists) {
  const std::string list = "{type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}";
  EXPECT_FALSE(TypicalByField("{}", "{volumeMounts: " + list + "}").contains("spec.volumeMounts"));
  const BoundaryChange mount =
      TypicalByField("{}", "{volumeMounts: " + list + ", extraVolumes: " + list + "}").at("spec.volumeMounts");
  EXPECT_EQ(mount.context["extraVolumes"][0]["name"], mount.edit.value[0]["name"]);
}

TEST(TypicalChanges, ReferToObjectsThatTheHuntProvides) {
  const auto changes = TypicalByField("{}", R"({tlsSecretName: {type: string}, serviceAccount: {type: string},
      secretKeyRef: {type: object, required: [key], properties: {name: {type: string}, key: {type: string}}}})");
  const auto referent = [&](const char* field) {
    return ReferentsOf(changes.at(field).edit.value, "default", WallTime(24h * 20000)).at(0);
  };
  EXPECT_TRUE(referent("spec.tlsSecretName")["stringData"].Has("tls.key"));
  EXPECT_EQ(referent("spec.serviceAccount")["kind"], api::Value("ServiceAccount"));
  EXPECT_TRUE(referent("spec.secretKeyRef")["stringData"].Has(changes.at("spec.secretKeyRef").edit.value["key"].str()));
}

}  // namespace
}  // namespace kp::chaos::operators
