#include "reference/apiserver/kinds/idle_fields.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

std::vector<std::string> IdleIn(const char* group, const char* kind, const std::string& text) {
  std::vector<std::string> fields = WarnOfIdleFields(api::BuiltinKind(group, "v1", kind), *api::ParseYaml(text), {});
  for (std::string& field : fields) field.resize(field.find(':'));
  return fields;
}

TEST(IdleFields, AreFoundInPodsAndInEachKindOfTemplate) {
  const std::string spec = "{hostUsers: false}";
  EXPECT_THAT(IdleIn("", "Pod", "spec: " + spec), ElementsAre("spec.hostUsers"));
  EXPECT_THAT(IdleIn("", "PodTemplate", "template: {spec: " + spec + "}"), ElementsAre("template.spec.hostUsers"));
  EXPECT_THAT(IdleIn("apps", "DaemonSet", "spec: {template: {spec: " + spec + "}}"),
              ElementsAre("spec.template.spec.hostUsers"));
  EXPECT_THAT(IdleIn("batch", "CronJob", "spec: {jobTemplate: {spec: {template: {spec: " + spec + "}}}}"),
              ElementsAre("spec.jobTemplate.spec.template.spec.hostUsers"));
}

TEST(IdleFields, AreFoundInListsAndMaps) {
  EXPECT_THAT(IdleIn("", "Pod", "spec: {initContainers: [{}, {securityContext: {seLinuxOptions: {level: s0}}}]}"),
              ElementsAre("spec.initContainers[1].securityContext.seLinuxOptions"));
  EXPECT_THAT(IdleIn("resource.k8s.io", "ResourceSlice", "spec: {devices: [{attributes: {a: {ints: [1]}}}]}"),
              ElementsAre("spec.devices[0].attributes[a].ints"));
}

TEST(IdleFields, ValuesThatAskForNothingGetNoWarning) {
  EXPECT_THAT(
      IdleIn("", "Pod",
             "spec: {hostUsers: true, securityContext: {seLinuxOptions: {}, appArmorProfile: {type: Unconfined}}}"),
      IsEmpty());
}

TEST(IdleFields, TheWriterOfTheSpecIsWarned) {
  TestServer t;
  const std::string classes = "/apis/resource.k8s.io/v1/deviceclasses";
  const auto made = t.Do("POST", classes, R"({"metadata":{"name":"c"},"spec":{"extendedResourceName":"a.b/gpu"}})");
  ASSERT_EQ(made->status, 201) << made->body;
  EXPECT_EQ(made->headers.Get("warning"),
            R"(299 - "spec.extendedResourceName: is stored, but has no effect in this cluster")");
  const api::Value labelled = made->Json().With({"metadata", "labels", "a"}, "b");
  const auto changed = t.Do("PUT", classes + "/c", api::ToJson(labelled));
  EXPECT_EQ(changed->status, 200) << changed->body;
  EXPECT_EQ(changed->headers.Get("warning"), "");
}

}  // namespace
}  // namespace kp::apiserver
