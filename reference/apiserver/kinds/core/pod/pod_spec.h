// What pods and the templates of pods have in common.
#pragma once

#include <string_view>

#include "reference/api/field_cause.h"
#include "reference/api/value.h"

namespace kp::apiserver {

// The rules of a PodSpec that the schema cannot say; `path` is where it stands.
api::FieldCauses CheckPodSpec(const api::Value& spec, std::string_view path);
// The same of a pod, whose name is known.
api::FieldCauses CheckPodSpec(const api::Value& spec, std::string_view path, std::string_view pod);
// Of a template, with its labels and annotations.
api::FieldCauses CheckPodTemplate(const api::Value& object, std::string_view path);

// The rules of a workload's spec: its selector selects its own template, whose pods restart always. Messages call it
// "statefulset" in one place and "StatefulSet" in another.
api::FieldCauses CheckWorkload(const api::Value& object, std::string_view kind, std::string_view title);
api::Value DefaultTemplate(const api::Value& object);

}  // namespace kp::apiserver
