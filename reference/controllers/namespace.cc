// Namespaces (core/v1): deletes what is in a namespace that is being deleted, then lets it go.
// Source: kubernetes pkg/controller/namespace.
#include "reference/api/views/namespace.h"

#include <algorithm>
#include <map>
#include <set>

#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/aggregated_apis.h"
#include "reference/controllers/framework/collected_resources.h"
#include "reference/controllers/framework/conditions.h"
#include "reference/controllers/framework/questions.h"

namespace kp::controllers {
namespace {

using api::MetadataView;
using api::NamespaceView;
using api::Value;
using client::kNamespaces;

// Holds a namespace until it is empty.
constexpr std::string_view kFinalizer = "kubernetes";
// Nothing may report the changes of aggregated APIs, so they are asked again.
constexpr Duration kAfterDeletes = 1s;
constexpr Duration kWhileWaiting = 8s;

// What a namespace still holds.
struct Remains {
  std::map<std::string, size_t> by_kind;
  std::map<std::string, size_t> by_finalizer;
  std::vector<std::string> undiscovered;  // "GROUP/VERSION: why"
  std::vector<std::string> unlisted;      // why resources could not be listed

  // Whether one of the objects is not being deleted yet.
  bool Add(const client::Resource& resource, const std::vector<MetadataView>& objects) {
    bool is_left = false;
    for (const MetadataView& object : objects) {
      ++by_kind[resource.plural + "." + resource.group];
      is_left |= !object.IsBeingDeleted();
      for (const std::string& finalizer : object.Finalizers()) ++by_finalizer[finalizer];
    }
    return is_left;
  }
};

std::string Listed(const std::map<std::string, size_t>& counts, std::string_view verb) {
  std::string text;
  for (const auto& [name, count] : counts) {
    text += (text.empty() ? "" : ", ") + name + std::string(verb) + std::to_string(count) + " resource instances";
  }
  return text;
}

// Texts: kubernetes pkg/controller/namespace/deletion/status_condition_utils.go.
Value WithRemains(const Value& conditions, const Remains& remains, WallTime now) {
  const auto& kinds = remains.by_kind;
  const auto& finalizers = remains.by_finalizer;
  const Value content = kinds.empty() ? NewCondition("NamespaceContentRemaining", "False", "ContentRemoved",
                                                     "All content successfully removed", now)
                                      : NewCondition("NamespaceContentRemaining", "True", "SomeResourcesRemain",
                                                     "Some resources are remaining: " + Listed(kinds, " has "), now);
  const Value held =
      finalizers.empty()
          ? NewCondition("NamespaceFinalizersRemaining", "False", "ContentHasNoFinalizers",
                         "All content-preserving finalizers finished", now)
          : NewCondition("NamespaceFinalizersRemaining", "True", "SomeFinalizersRemain",
                         "Some content in the namespace has finalizers remaining: " + Listed(finalizers, " in "), now);
  return WithCondition(WithCondition(conditions, content), held);
}

// An API that does not answer may have objects in the namespace. Texts: as above.
Value DiscoveryCondition(const std::vector<std::string>& failing, WallTime now) {
  constexpr char kType[] = "NamespaceDeletionDiscoveryFailure";
  if (failing.empty()) {
    return NewCondition(kType, "False", "ResourcesDiscovered", "All resources successfully discovered", now);
  }
  return NewCondition(kType, "True", "DiscoveryFailed",
                      "Discovery failed for some groups, " + std::to_string(failing.size()) +
                          " failing: unable to retrieve the complete list of server APIs: " + Join(failing, ", "),
                      now);
}

// Groups and versions come from validated objects, so this condition never reports a failure.
Value ParsingCondition(WallTime now) {
  return NewCondition("NamespaceDeletionGroupVersionParsingFailure", "False", "ParsedGroupVersions",
                      "All group versions are valid", now);
}

Value ContentCondition(const std::vector<std::string>& errors, WallTime now) {
  constexpr char kType[] = "NamespaceDeletionContentFailure";
  if (errors.empty()) {
    return NewCondition(kType, "False", "ContentDeleted",
                        "All content successfully deleted, may be waiting on finalization", now);
  }
  return NewCondition(
      kType, "True", "ContentDeletionFailed",
      "Failed to delete all resource types, " + std::to_string(errors.size()) + " remaining: " + Join(errors, ", "),
      now);
}

Write DeleteAll(const client::Resource& resource, const std::string& ns) {
  return Write::Delete({resource, ns, "", ""}, {});
}

// The resources of aggregated APIs that can be deleted in a namespace, each in one version.
std::vector<DiscoveredResource> Discover(const ClusterView& view, Remains& remains, Plan& plan) {
  std::vector<DiscoveredResource> resources;
  std::set<std::string> names;
  for (const Value& api : view.List(client::kAPIServices, "")) {
    const std::string version = api["spec"]["group"].str() + "/" + api["spec"]["version"].str();
    if (IsUnavailable(api)) remains.undiscovered.push_back(version + ": stale GroupVersion discovery: " + version);
    if (IsUnavailable(api) || !IsAggregated(api)) continue;
    const auto* list = Questions(view, plan).Ask(DiscoveryPathOf(api));
    if (list == nullptr) continue;
    if (!list->ok()) {
      remains.undiscovered.push_back(version + ": stale GroupVersion discovery: " + version);
      plan.RequeueAfter(kWhileWaiting);
      continue;
    }
    for (const DiscoveredResource& each : ResourcesIn(api, **list)) {
      const bool is_content = each.resource.namespaced && each.Supports("delete");
      if (is_content && names.insert(each.resource.QualifiedName()).second) resources.push_back(each);
    }
  }
  return resources;
}

// By the verbs that its server has. Source: deleteAllContentForGroupVersionResource in
// pkg/controller/namespace/deletion/namespaced_resources_deleter.go.
void DeleteAggregated(const ClusterView& view, const DiscoveredResource& found, const std::string& ns, Remains& remains,
                      Plan& plan) {
  const client::Resource& resource = found.resource;
  if (!found.Supports("list")) {
    if (!found.Supports("deletecollection")) return;
    plan.writes.push_back(DeleteAll(resource, ns));
    plan.writes.back().is_decisive = true;
    return;
  }
  const auto* list = Questions(view, plan).Ask(client::PathOf({resource, ns, "", ""}));
  if (list == nullptr || (!list->ok() && (list->error().code() == 404 || list->error().code() == 405))) return;
  if (!list->ok()) {
    remains.unlisted.push_back(resource.QualifiedName() + ": " + list->error().message());
    return plan.RequeueAfter(kWhileWaiting);
  }
  std::vector<MetadataView> objects;
  for (const Value& item : (**list)["items"].items()) objects.emplace_back(item);
  if (objects.empty()) return;
  const bool is_left = remains.Add(resource, objects);
  plan.RequeueAfter(is_left ? kAfterDeletes : kWhileWaiting);
  if (is_left && found.Supports("deletecollection")) return plan.writes.push_back(DeleteAll(resource, ns));
  for (const MetadataView& object : objects) {
    if (!object.IsBeingDeleted()) plan.writes.push_back(Write::DeleteThis(resource, object.object()));
  }
}

class NamespaceController : public Controller {
 public:
  std::string_view name() const override { return "namespace"; }

  std::vector<Watch> watches() const override {
    std::vector<Watch> watches = {
        {kNamespaces, WakeEnding}, {client::kCustomResourceDefinitions}, {client::kAPIServices, WakeAllEnding}};
    for (const client::Resource& resource : NamespacedResources()) watches.push_back({resource, WakeEnding});
    return watches;
  }
  Wake custom_objects() const override { return WakeEnding; }

  Plan Reconcile(const ClusterView& view, const std::string& name, WallTime now) const override {
    Plan plan;
    const NamespaceView ns(view.Get(kNamespaces, name));
    if (!ns.IsBeingDeleted() || std::ranges::count(ns.ContentFinalizers(), Value(kFinalizer)) == 0) return plan;
    const Remains remains = DeleteContent(view, name, plan);
    // Events have no local copy, and are deleted once: in the first turn, which leaves a condition.
    const bool is_first = ns.Condition("NamespaceContentRemaining").is_null();
    if (is_first) plan.writes.push_back(DeleteAll(client::kEvents, name));
    const Value& status = ns.NamespaceStatus();
    const Value discovery = DiscoveryCondition(remains.undiscovered, now);
    Value conditions = WithCondition(status["conditions"], discovery);
    conditions = WithCondition(conditions, ParsingCondition(now));
    conditions = WithCondition(conditions, ContentCondition(remains.unlisted, now));
    const Value next = status.With("conditions", WithRemains(conditions, remains, now));
    if (next != status) {
      plan.writes.push_back(Write::UpdateStatus(kNamespaces, ns.object(), next));
      return plan;
    }
    if (discovery["status"].AsString() == "True") return plan;
    if (remains.by_kind.empty() && remains.unlisted.empty() && !is_first) {
      plan.guards = NothingIn(view, name);
      plan.writes.push_back(Finalize(ns));
    }
    return plan;
  }

 private:
  // A change of the namespace or of something in it.
  static void WakeEnding(const Change& change, const ClusterView& view, Keys& keys) {
    const MetadataView object(change.object());
    const std::string name(object.Namespace().empty() ? object.Name() : object.Namespace());
    if (MetadataView(view.Get(kNamespaces, name)).IsBeingDeleted()) keys.insert(name);
  }

  static void WakeAllEnding(const Change& change, const ClusterView& view, Keys& keys) {
    if (IsUnavailable(change.old) == IsUnavailable(change.now)) return;
    for (const auto& ns : view.List<MetadataView>(kNamespaces, "")) {
      if (ns.IsBeingDeleted()) keys.emplace(ns.Name());
    }
  }

  // Pods go first, and what they use outlives them. Source: deleteAllContent in
  // pkg/controller/namespace/deletion/namespaced_resources_deleter.go.
  static Remains DeleteContent(const ClusterView& view, const std::string& ns, Plan& plan) {
    Remains remains;
    const bool has_pods = !view.List<MetadataView>(client::kPods, ns).empty();
    for (const client::Resource& resource : NamespacedResourcesOf(view)) {
      const bool is_left = remains.Add(resource, view.List<MetadataView>(resource, ns));
      if (is_left && (!has_pods || resource == client::kPods)) plan.writes.push_back(DeleteAll(resource, ns));
    }
    for (const DiscoveredResource& found : Discover(view, remains, plan)) {
      if (!has_pods) DeleteAggregated(view, found, ns, remains, plan);
    }
    // The copy of the pods may be behind the others.
    if (!has_pods && !plan.writes.empty()) plan.guards.push_back(HoldsOnly{{client::kPods, ns, "", ""}, {}});
    return remains;
  }

  // The server must confirm it: objects that the copies do not show yet would be left behind in a namespace that is
  // gone.
  static std::vector<Guard> NothingIn(const ClusterView& view, const std::string& ns) {
    std::vector<Guard> guards;
    for (const client::Resource& resource : NamespacedResourcesOf(view))
      guards.push_back(HoldsOnly{{resource, ns, "", ""}, {}});
    return guards;
  }

  static Write Finalize(const NamespaceView& ns) {
    Value others = Value::EmptyArray();
    for (const Value& finalizer : ns.ContentFinalizers()) {
      if (finalizer.AsString() != kFinalizer) others = others.Append(finalizer);
    }
    return Write::Update(client::RefTo(kNamespaces, ns.object(), "finalize"),
                         ns.object().With({"spec", "finalizers"}, others));
  }
};

}  // namespace

std::unique_ptr<Controller> MakeNamespaceController(const ControllerOptions&) {
  return std::make_unique<NamespaceController>();
}

}  // namespace kp::controllers
