// The history of a StatefulSet or DaemonSet: a ControllerRevision for each pod template that it has had.
// Source: kubernetes pkg/controller/history; getStatefulSetRevisions in pkg/controller/statefulset.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/views/controller_revision.h"
#include "reference/controllers/framework/cluster_view.h"
#include "reference/controllers/framework/plan.h"

namespace kp::controllers {

using RevisionList = std::vector<api::ControllerRevisionView>;

// The label of a pod that names its revision.
inline constexpr std::string_view kRevisionHash = "controller-revision-hash";

// The owner's revisions, from the first to that of its present template. Nothing while the plan creates or changes one:
// what follows waits for the next turn. `owners` is the owner's resource, `hash_label` the label of revisions that
// holds the hash in their names.
std::optional<RevisionList> SyncRevisions(const ClusterView& view, const client::Resource& owners,
                                          const api::RevisedWorkloadView& owner, std::string_view hash_label,
                                          Plan& plan);

// Deletes the oldest revisions beyond the owner's limit. The last one, and those whose names are in `used`, stay.
// Only a DaemonSet counts the latter towards the limit.
void CleanUpRevisions(const api::RevisedWorkloadView& owner, const RevisionList& revisions,
                      const std::set<std::string, std::less<>>& used, Plan& plan);

}  // namespace kp::controllers
