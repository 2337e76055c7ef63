// Which node uses which objects: those that the pods bound to it name, and the volumes behind their claims.
// Source: kubernetes plugin/pkg/auth/authorizer/node, Graph.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/text_hash.h"

namespace kp::apiserver {

class NodeGraph {
 public:
  void PutPod(const api::Value& pod);
  void RemovePod(const api::Value& pod);
  void PutVolume(const api::Value& volume);
  void RemoveVolume(const api::Value& volume);
  void PutSlice(const api::Value& slice);
  void RemoveSlice(const api::Value& slice);
  void ClearPods();
  void ClearVolumes();
  void ClearSlices() { slice_nodes_.clear(); }

  // `resource` is pods, secrets, configmaps, persistentvolumeclaims, resourceclaims, serviceaccounts,
  // persistentvolumes or resourceslices.
  bool Uses(const std::string& node, std::string_view resource, std::string_view ns, std::string_view name) const;
  // Its data lies on that node, whether a pod uses it or not.
  bool Keeps(const std::string& node, std::string_view volume) const;

 private:
  using Counts = std::map<std::string, int, std::less<>>;
  struct Pod {
    std::string node;
    api::Value uid;
    // All that can change of what a bound pod names.
    api::Value ephemeral_containers;
    api::Value device_claims;
    std::vector<Counts::iterator> uses;
  };
  struct Volume {
    std::string claim;
    std::string node;  // that keeps its data; "": none
    std::vector<std::string> secrets;
  };

  bool Has(const std::string& node, std::string_view key) const;
  void Forget(std::string_view pod);
  void ForgetVolume(std::string_view volume);

  TextMap<Pod> pods_;                                   // by "namespace/name"
  TextMap<Counts> uses_;                                // by node: pods by "secrets/namespace/name"
  std::map<std::string, Volume, std::less<>> volumes_;  // by name
  std::map<std::string, std::set<std::string>, std::less<>> volumes_with_secret_;
  std::map<std::string, std::string, std::less<>> slice_nodes_;  // by the name of the ResourceSlice
};

}  // namespace kp::apiserver
