// What is accepted of a pod, and hardly meant so.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/apiserver/kinds/warnings.h"

namespace kp::apiserver {

// Of a new pod.
std::vector<std::string> WarnOfPod(const api::Value& object, const api::Value& old);
// Of a workload whose spec is new or has changed.
std::vector<std::string> WarnOfTemplate(const api::Value& object, const api::Value& old);

// Of a PodTemplateSpec, wherever it stands.
void WarnOfPodTemplate(const Checked& pod_template, Warnings& out);

// Two definitions of a port, of all containers.
void WarnOfPorts(const Checked& spec, Warnings& out);
// Two files of a volume where there is room for one.
void WarnOfFiles(const Checked& volumes, Warnings& out);

}  // namespace kp::apiserver
