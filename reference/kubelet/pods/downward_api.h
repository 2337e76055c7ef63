// Fields of a pod and resources of its containers, as their own programs may read them.
// Source: https://kubernetes.io/docs/concepts/workloads/pods/downward-api/
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "reference/api/value.h"

namespace kp::kubelet {

struct NodeFacts {
  std::string name;
  std::string ip;
  int64_t memory_bytes = 0;  // what pods may use of it
  int64_t milli_cpu = 0;
  int64_t storage_bytes = 0;
  std::string seccomp_folder = {};  // where the profiles lie that pods name
  std::string second_ip = {};       // of the other family
};

// "metadata.name", "metadata.labels['app']", "metadata.labels" (lines of key="value"), "status.podIP" ...
std::string FieldOf(const api::Value& pod, std::string_view path, const NodeFacts& node);

// Of a resourceFieldRef; `container` is the one that asks. What has no limit may use all of its pod's, or of the node.
std::string ResourceOf(const api::Value& pod, const api::Value& container, const api::Value& reference,
                       const NodeFacts& node);

}  // namespace kp::kubelet
