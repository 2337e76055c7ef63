// Values that a user might give to a field of a custom resource.
//
// CRDs mostly repeat the fields of pods, containers and Services, under their own or similar names. The values
// therefore come from complete examples of those types, and are matched to a field by its name and its schema.
#pragma once

#include <string>
#include <string_view>

#include "reference/api/value.h"

namespace kp::chaos::operators {

// For each type of Kubernetes, such as "PodSpec", a list of valid examples.
const api::Value& KubernetesExamples();

// Whether this is the schema of a type of Kubernetes, such as a container or a toleration.
bool IsKubernetesType(const api::Value& schema);

struct CustomField {
  std::string parent;  // the name of the field that contains it
  std::string name;
  api::Value schema;
};

struct ExampleValue {
  api::Value value;  // null if no example fits
  std::string name;  // of the example's field, if the custom field's name ends with it
  // It is a field of a pod or a container whose value differs from any default, so it must show in a pod template.
  bool is_pod_setting = false;
};

ExampleValue ExampleFor(const CustomField& field);

// Whether Kubernetes has such a field, for which an invented value is wrong. A runtimeClassName needs its runtime, for
// example, and a readiness gate needs its controller. The caller has to look for an example first.
bool NeedsMoreThanAValue(const CustomField& field);

// A string, number or boolean other than `current`, which the field's name and schema suggest. Null for other types.
api::Value TypicalScalar(const CustomField& field, const api::Value& current);

// A value for a field that has none. An object gets only the fields that it needs.
api::Value TypicalValue(const CustomField& field);

}  // namespace kp::chaos::operators
