// The further networks that a pod asks for, and what it is told of them, in the annotations that Multus uses.
// Source: github.com/k8snetworkplumbingwg/network-attachment-definition-client v1.7.7, pkg/apis and pkg/utils.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/client/kube.h"
#include "reference/containers/network/cni_network.h"

namespace kp::containers {

inline const client::Resource kNetworkAttachmentDefinitions{"k8s.cni.cncf.io", "v1", "network-attachment-definitions"};
inline constexpr char kNetworkStatus[] = "k8s.v1.cni.cncf.io/network-status";
inline constexpr char kFirstInterface[] = "eth0";

struct NetworkSelection {
  std::string ns;  // of its NetworkAttachmentDefinition
  std::string name;
  std::string interface;
  api::Value wishes;  // all that the pod says about it
};

// Of k8s.v1.cni.cncf.io/networks, in a pod of namespace `ns`: "storage,other/backup@net7", or a list in JSON.
// Interfaces without a name are net1, net2 and so on, by their place.
Result<std::vector<NetworkSelection>> ParseNetworkSelections(std::string_view annotation, const std::string& ns);

// An error where the pod wishes for what the network's plugins cannot be told.
Result<CniAttachment> AttachmentOf(const NetworkSelection& selection, const api::Value& definition);

// Its item in the list of kNetworkStatus.
api::Value StatusOf(const CniAttachment& attachment);

}  // namespace kp::containers
