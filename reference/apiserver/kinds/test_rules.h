// For unit tests of rules: objects as YAML, and what is wrong with them as text.
//
//   ExpectComplaints(ContainerComplaints, {{"ports: [{containerPort: 80}]", ""},
//                                          {"ports: [{containerPort: -1}]", "ports[0].containerPort Invalid"}});
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/api/codecs/yaml.h"
#include "reference/api/field_cause.h"
#include "reference/apiserver/kinds/core/pod/pod_spec.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/check.h"

namespace kp::apiserver {

inline api::Value FromYaml(const std::string& text) {
  const Result<api::Value> value = api::ParseYaml(text);
  CHECK(value.ok()) << text << ": " << value.status().message();
  return *value;
}

// "spec.hostname Invalid, spec.nodeName Forbidden". `within` is left out where a field begins with it.
inline std::string Listed(const api::FieldCauses& causes, std::string_view within = "") {
  std::string text;
  for (const api::FieldCause& cause : causes) {
    const std::string_view field = cause.field;
    text += (text.empty() ? "" : ", ") + std::string(field.starts_with(within) ? field.substr(within.size()) : field) +
            " " + cause.reason.substr(std::string_view("FieldValue").size());
  }
  return text;
}

// The hooks of a built-in kind of version v1.
inline const KindHooks& HooksFor(std::string_view kind, const std::string& group = "") {
  return HooksOf(api::BuiltinKind(group, "v1", kind));
}

// Of a pod with these fields in its spec, and of a container with these.
inline std::string PodComplaints(const std::string& fields) {
  return Listed(CheckPodSpec(FromYaml("{" + fields + "}"), "spec"), "spec.");
}
inline std::string ContainerComplaints(const std::string& fields) {
  const api::Value spec = FromYaml("containers: [{name: c, image: b, " + fields + "}]");
  return Listed(CheckPodSpec(spec, "spec"), "spec.containers[0].");
}

// What is given, and what is wrong with it.
using Judgements = std::vector<std::pair<std::string, std::string>>;

inline void ExpectComplaints(const std::function<std::string(const std::string&)>& judge, const Judgements& expected) {
  for (const auto& [given, complaints] : expected) EXPECT_EQ(judge(given), complaints) << given;
}

}  // namespace kp::apiserver
