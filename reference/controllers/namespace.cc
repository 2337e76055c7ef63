// Namespaces (core/v1): deletes what is in a namespace that is being deleted, then lets it go.
// Source: kubernetes pkg/controller/namespace.
#include "reference/api/views/namespace.h"

#include <algorithm>
#include <map>

#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/collected_resources.h"
#include "reference/controllers/framework/conditions.h"

namespace kp::controllers {
namespace {

using api::MetadataView;
using api::NamespaceView;
using api::Value;
using client::kNamespaces;

// Holds a namespace until it is empty.
constexpr std::string_view kFinalizer = "kubernetes";

// What a namespace still holds.
struct Remains {
  std::map<std::string, size_t> by_kind;
  std::map<std::string, size_t> by_finalizer;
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
  const auto& [kinds, finalizers] = remains;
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

bool IsUnavailable(const Value& api_service) { return api::HasCondition(api_service, "Available", "False"); }

// An API that does not answer may have objects in the namespace. Texts: as above.
Value DiscoveryCondition(const ClusterView& view, WallTime now) {
  constexpr char kType[] = "NamespaceDeletionDiscoveryFailure";
  std::vector<std::string> failing;
  for (const Value& api : view.List(client::kAPIServices, "")) {
    if (!IsUnavailable(api)) continue;
    const std::string version = api["spec"]["group"].str() + "/" + api["spec"]["version"].str();
    failing.push_back(version + ": stale GroupVersion discovery: " + version);
  }
  if (failing.empty()) {
    return NewCondition(kType, "False", "ResourcesDiscovered", "All resources successfully discovered", now);
  }
  return NewCondition(kType, "True", "DiscoveryFailed",
                      "Discovery failed for some groups, " + std::to_string(failing.size()) +
                          " failing: unable to retrieve the complete list of server APIs: " + Join(failing, ", "),
                      now);
}

Write DeleteAll(const client::Resource& resource, const std::string& ns) {
  return Write::Delete({resource, ns, "", ""}, {});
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
    const Value discovery = DiscoveryCondition(view, now);
    const Value next =
        status.With("conditions", WithCondition(WithRemains(status["conditions"], remains, now), discovery));
    if (next != status) {
      plan.writes.push_back(Write::UpdateStatus(kNamespaces, ns.object(), next));
      return plan;
    }
    if (discovery["status"].AsString() == "True") return plan;
    if (remains.by_kind.empty() && !is_first) {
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
      bool is_left = false;
      for (const auto& object : view.List<MetadataView>(resource, ns)) {
        ++remains.by_kind[resource.plural + "." + resource.group];
        is_left |= !object.IsBeingDeleted();
        for (const std::string& finalizer : object.Finalizers()) ++remains.by_finalizer[finalizer];
      }
      if (is_left && (!has_pods || resource == client::kPods)) plan.writes.push_back(DeleteAll(resource, ns));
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
