// The roles and bindings that every cluster starts with.
// Source: kubernetes/plugin/pkg/auth/authorizer/rbac/bootstrappolicy, for the kinds that are served here.
#pragma once

#include <vector>

#include "reference/api/value.h"
#include "reference/apiserver/auth/rbac_policy.h"

namespace kp::apiserver {

// ClusterRoles, ClusterRoleBindings, Roles and RoleBindings, complete but for what a server stamps.
const std::vector<api::Value>& BootstrapRbac();

// What every node may do, as far as it does not depend on its pods.
const PolicyRules& NodeRules();

// For a role that others are put together from: with the rules that `former` had before that was so, since somebody may
// have added to them. `former` is null, or the role that selects it.
api::Value WithFormerRules(const api::Value& bootstrap, const api::Value& former);
// The name of that other role; "" for all others.
std::string SelectedBy(const api::Value& bootstrap);

// `stored` with what a bootstrap object of the same name has and it lacks; `stored` itself when nothing, or
// when its annotation rbac.authorization.kubernetes.io/autoupdate is "false". Null `stored`: the object.
api::Value Reconciled(const api::Value& stored, const api::Value& bootstrap);

}  // namespace kp::apiserver
