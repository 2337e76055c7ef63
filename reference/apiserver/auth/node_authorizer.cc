#include "reference/apiserver/auth/node_authorizer.h"

#include <algorithm>
#include <initializer_list>
#include <string_view>

#include "reference/api/selectors/selector.h"
#include "reference/apiserver/auth/bootstrap_roles.h"
#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

constexpr std::string_view kNodesGroup = "system:nodes";

Verdict Allow() { return {.allowed = true}; }
Verdict Deny(std::string reason) { return {.allowed = false, .reason = std::move(reason)}; }

bool IsOneOf(std::string_view verb, std::initializer_list<std::string_view> verbs) {
  return std::ranges::find(verbs, verb) != verbs.end();
}

Verdict IfUsed(const NodeGraph& graph, const std::string& node, const Attributes& asked) {
  if (asked.name.empty()) return Deny("No Object name found");
  if (graph.Uses(node, asked.resource, asked.ns, asked.name)) return Allow();
  return Deny("no relationship found between node '" + node + "' and this object");
}

// Secrets and ConfigMaps: one at a time, also to watch.
Verdict ReadOne(const NodeGraph& graph, const std::string& node, const Attributes& asked) {
  if (!IsOneOf(asked.verb, {"get", "list", "watch"})) return Deny("can only read resources of this type");
  if (!asked.subresource.empty()) return Deny("cannot read subresource");
  if (asked.ns.empty()) return Deny("can only read namespaced object of this type");
  return IfUsed(graph, node, asked);
}

Verdict GetOne(const NodeGraph& graph, const std::string& node, const Attributes& asked) {
  if (asked.verb != "get") return Deny("can only get individual resources of this type");
  if (!asked.subresource.empty()) return Deny("cannot get subresource");
  return IfUsed(graph, node, asked);
}

Verdict ForClaim(const NodeGraph& graph, const std::string& node, const Attributes& asked) {
  if (asked.subresource != "status") return GetOne(graph, node, asked);
  if (!IsOneOf(asked.verb, {"update", "patch"})) return Deny("can only get/update/patch this type");
  return IfUsed(graph, node, asked);
}

// Upstream's drivers of volumes have accounts of their own. Ours is a part of the kubelet: it looks for volumes that
// are deleted, and lets those go whose data it has dropped.
Verdict ForVolume(const NodeGraph& graph, const std::string& node, const Attributes& asked) {
  if (IsOneOf(asked.verb, {"list", "watch"})) return Allow();
  if (asked.verb == "update" && asked.subresource.empty() && graph.Keeps(node, asked.name)) return Allow();
  return GetOne(graph, node, asked);
}

Verdict ForAccount(const NodeGraph& graph, const std::string& node, const Attributes& asked) {
  if (asked.verb == "get") return GetOne(graph, node, asked);
  if (asked.verb != "create" || asked.name.empty())
    return Deny("can only create tokens for individual service accounts");
  if (asked.subresource != "token") return Deny("can only create token subresource of serviceaccount");
  return IfUsed(graph, node, asked);
}

// An object of the node's own name. That of a new one is NodeRestriction's to check.
Verdict ForOwn(const std::string& node, const Attributes& asked, std::string_view what) {
  if (!IsOneOf(asked.verb, {"get", "create", "update", "patch", "delete"}))
    return Deny("can only get, create, update, patch, or delete a " + std::string(what));
  if (asked.verb != "create" && asked.name != node)
    return Deny("can only access " + std::string(what) + " with the same name as the requesting node");
  return Allow();
}

Verdict ForNode(const std::string& node, const Attributes& asked) {
  if (asked.subresource == "status") return IsOneOf(asked.verb, {"update", "patch"}) ? Allow() : Deny("");
  if (!asked.subresource.empty()) return Deny("");
  if (IsOneOf(asked.verb, {"create", "update", "patch"})) return Allow();
  if (!IsOneOf(asked.verb, {"get", "list", "watch"})) return Deny("");
  if (asked.name == node) return Allow();
  if (asked.name.empty()) return Deny("node '" + node + "' cannot read all nodes, only its own Node object");
  return Deny("node '" + node + "' cannot read '" + asked.name + "', only its own Node object");
}

// A term of the selector keeps the list to what is of the node.
bool SelectsNode(std::string_view field_selector, const std::string& node) {
  const Result<api::FieldSelector> selector = api::FieldSelector::Parse(field_selector);
  return selector.ok() &&
         std::ranges::count(selector->requirements(), api::FieldRequirement{"spec.nodeName", false, node}) > 0;
}

Verdict ForPod(const NodeGraph& graph, const std::string& node, const Attributes& asked) {
  if (asked.subresource == "status") return IsOneOf(asked.verb, {"update", "patch"}) ? Allow() : Deny("");
  if (asked.subresource == "eviction") return asked.verb == "create" ? Allow() : Deny("");
  if (!asked.subresource.empty()) return Deny("");
  if (IsOneOf(asked.verb, {"create", "delete"})) return Allow();
  if (asked.verb == "get") return IfUsed(graph, node, asked);
  if (!IsOneOf(asked.verb, {"list", "watch"})) return Deny("");
  if (SelectsNode(asked.field_selector, node)) return Allow();
  if (!asked.name.empty()) return IfUsed(graph, node, asked);
  return Deny("can only list/watch pods with spec.nodeName field selector");
}

// What a new one may ask for is NodeRestriction's to check.
Verdict ForCertificate(const std::string& node, const Attributes& asked) {
  if (!asked.subresource.empty()) return Deny("nodes may not access the status subresource of PodCertificateRequests");
  if (asked.verb == "create") return Allow();
  if (!IsOneOf(asked.verb, {"list", "watch"})) return Deny("nodes may not " + asked.verb + " podcertificaterequests");
  if (SelectsNode(asked.field_selector, node)) return Allow();
  return Deny("can only list/watch podcertificaterequests with nodeName field selector");
}

// Drivers of devices have accounts of their own. The kubelet drops what is left of those that are gone.
Verdict ForSlice(const NodeGraph& graph, const std::string& node, const Attributes& asked) {
  if (IsOneOf(asked.verb, {"get", "update", "patch", "delete"}) && asked.subresource.empty())
    return IfUsed(graph, node, asked);
  const bool is_of_many = IsOneOf(asked.verb, {"list", "watch", "deletecollection"}) && asked.subresource.empty();
  if (is_of_many && SelectsNode(asked.field_selector, node)) return Allow();
  return Deny("can only list/watch/deletecollection resourceslices with nodeName field selector");
}

}  // namespace

std::optional<std::string> NodeOf(const User& user) {
  std::string_view name = user.name;
  if (!ConsumePrefix(name, "system:node:") || !user.InGroup(kNodesGroup)) return std::nullopt;
  return std::string(name);
}

Verdict AuthorizeNode(const NodeGraph& graph, const Attributes& asked) {
  const std::optional<std::string> node = NodeOf(asked.user);
  if (!node) return {};
  if (node->empty()) return Deny("unknown node for user " + Quote(asked.user.name));
  if (asked.is_resource) {
    const std::string resource = asked.group.empty() ? asked.resource : asked.resource + "." + asked.group;
    if (resource == "secrets" || resource == "configmaps") return ReadOne(graph, *node, asked);
    if (resource == "persistentvolumeclaims") return ForClaim(graph, *node, asked);
    if (resource == "persistentvolumes") return ForVolume(graph, *node, asked);
    if (resource == "serviceaccounts") return ForAccount(graph, *node, asked);
    if (resource == "nodes") return ForNode(*node, asked);
    if (resource == "pods") return ForPod(graph, *node, asked);
    if (resource == "resourceclaims.resource.k8s.io") return GetOne(graph, *node, asked);
    if (resource == "resourceslices.resource.k8s.io") return ForSlice(graph, *node, asked);
    if (resource == "podcertificaterequests.certificates.k8s.io") return ForCertificate(*node, asked);
    if (resource == "csinodes.storage.k8s.io") return ForOwn(*node, asked, "CSINode");
    if (resource == "leases.coordination.k8s.io") {
      if (asked.ns != "kube-node-lease")
        return Deny("can only access leases in the \"kube-node-lease\" system namespace");
      return ForOwn(*node, asked, "node lease");
    }
  }
  const PolicyRules& rules = NodeRules();
  return std::ranges::any_of(rules, [&](const PolicyRule& rule) { return rule.Allows(asked); }) ? Allow() : Deny("");
}

}  // namespace kp::apiserver
