// The permissions of each controller of the stock kube-controller-manager, which runs them under separate
// ServiceAccounts with --use-service-account-credentials.
// Source: the ClusterRoles system:controller:* of kube-apiserver 1.34.3, and the rules that were added up to 1.37.
#pragma once

#include <string_view>
#include <vector>

namespace kp::apiserver {

struct ControllerRole {
  std::string_view account;             // in kube-system; the role and its binding are system:controller:ACCOUNT
  std::vector<std::string_view> rules;  // "verbs @ groups @ resources"
};

const std::vector<ControllerRole>& ControllerRoles();

}  // namespace kp::apiserver
