#include "reference/apiserver/kinds/core/pod/pod_environment.h"

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

// Of a variable with this source.
std::string SourceComplaints(const std::string& source) {
  return ContainerComplaints("env: [{name: A, valueFrom: {" + source + "}}]");
}

const std::string kSource = "env[0].valueFrom.";

TEST(PodEnvironment, FieldsHavePathsThatPodsKnow) {
  const auto judge = [](const std::string& path) {
    return SourceComplaints("fieldRef: {apiVersion: v1, fieldPath: " + path + "}");
  };
  const std::string path = kSource + "fieldRef.fieldPath ";
  ExpectComplaints(judge, {{"metadata.name", ""},
                           {"spec.host", ""},
                           {"spec.restartPolicy", path + "NotSupported"},
                           {"metadata.annotations", path + "NotSupported"},
                           {"spec.hostname", path + "Invalid"},
                           {R"("metadata.annotations['A.b/c']")", ""},
                           {R"("metadata.labels['a.b/C']")", ""},
                           {R"("metadata.labels['A.b/c']")", kSource + "fieldRef Invalid"},
                           {R"("metadata.labels['a")", path + "Invalid"}});
  EXPECT_EQ(SourceComplaints("fieldRef: {apiVersion: v1}"), "") << "that is the schema's";
}

TEST(PodEnvironment, APathBeginsWithAField) {
  api::FieldCauses causes;
  const api::Value reference = FromYaml(R"({apiVersion: v1, fieldPath: "['a']"})");
  CheckFieldRef({reference, "ref", causes}, FieldUse::kVariable);
  ASSERT_EQ(causes.size(), 1U);
  EXPECT_NE(causes[0].message.find("field label not supported: ['a']"), std::string::npos) << causes[0].message;
}

TEST(PodEnvironment, AmountsAreToldInUnitsOfTheirOwn) {
  const auto judge = [](const std::string& reference) {
    return SourceComplaints("resourceFieldRef: {" + reference + "}");
  };
  const std::string reference = kSource + "resourceFieldRef.";
  ExpectComplaints(judge, {{"resource: requests.cpu, divisor: 1m", ""},
                           {"resource: limits.ephemeral-storage, divisor: 1Ki", ""},
                           {"resource: limits.cpu, divisor: 1Ki", reference + "divisor Invalid"},
                           {"resource: limits.hugepages-2Mi, divisor: 3", reference + "divisor Invalid"},
                           {"resource: requests.hugepages-2Mi, divisor: 3", reference + "divisor Invalid"},
                           {"resource: limits.pods, divisor: 3", reference + "resource NotSupported"},
                           {"divisor: 3", ""}});
}

TEST(PodEnvironment, EntriesAreOfAnObjectWithAName) {
  ExpectComplaints(SourceComplaints, {{"configMapKeyRef: {name: A, key: b}", kSource + "configMapKeyRef.name Invalid"},
                                      {"secretKeyRef: {name: a, key: b c}", kSource + "secretKeyRef.key Invalid"},
                                      {"fileKeyRef: {path: a, key: A}", ""}});
  ExpectComplaints(ContainerComplaints,
                   {{"envFrom: [{configMapRef: {name: a}}, {secretRef: {name: a}}]", ""},
                    {"envFrom: [{configMapRef: {name: A}}]", "envFrom[0].configMapRef.name Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
