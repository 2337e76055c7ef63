// The resources whose objects can own others, be owned, or live in a namespace that is deleted: all that are stored.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "reference/client/kube.h"
#include "reference/controllers/framework/cluster_view.h"

namespace kp::controllers {

// As the schemas in reference/api/schemas have them, pods first. Events are left out: they own nothing, and there are
// too many to keep copies of.
const std::vector<client::Resource>& CollectedResources();
// Those of them that live in namespaces.
const std::vector<client::Resource>& NamespacedResources();
// The same, followed by those that the definitions in the view make.
std::vector<client::Resource> NamespacedResourcesOf(const ClusterView& view);

// By apiVersion ("apps/v1") and kind, in whatever version the resource is served: a built-in one, or one that a
// definition in the view makes. Nothing when it is neither.
std::optional<client::Resource> ResourceOfKind(const ClusterView& view, std::string_view api_version,
                                               std::string_view kind);

// The resource of a CRD in its preferred version, or nothing as long as no version is served.
std::optional<client::Resource> ResourceOfDefinition(const api::Value& definition);

}  // namespace kp::controllers
