// In which order a namespace is emptied, and how its own object changes.
#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kNamespaces;
using client::kPods;
using client::PatchType;

namespace {

std::string OneMoreNamespace(Context& t) { return NameOf(t.MustCreate(kNamespaces, Named(t.UniqueName("kp-order")))); }

}  // namespace

BEHAVIOUR("namespaces/delete/takes-pods-first") {
  const std::string ns = OneMoreNamespace(t);
  const Value pod = Pod("held")
                        .With({"spec", "nodeSelector"}, Obj({{"no-such-label", "x"}}))
                        .With({"metadata", "finalizers"}, Arr({"kubeproof.test/hold"}));
  t.Eventually("its service account is there, so that it takes pods", [&] {
    return t.CreateAt({kPods, ns, "", ""}, pod).ok();
  });
  t.Must(t.CreateAt({kConfigMaps, ns, "", ""}, ConfigMap("used")), "create a ConfigMap");
  t.MustDelete(kNamespaces, ns);
  t.Cite("05d4649ca0");
  t.Eventually("the pod is being deleted", [&] {
    const Context::ApiResult now = t.GetAt({kPods, ns, "held", ""});
    return now.ok() && IsTerminating(*now);
  });
  t.EndCitation();
  t.Always(
      "the ConfigMap stays as long as the pod",
      [&] {
        const Context::ApiResult map = t.GetAt({kConfigMaps, ns, "used", ""});
        return map.ok() && !IsTerminating(*map);
      },
      1s);
  const std::string path = client::PathOf({kPods, ns, "held", ""});
  t.Eventually("the finalizer is removed", [&] {
    const auto answer =
        t.Raw("PATCH", path, "application/merge-patch+json", "application/json", R"({"metadata":{"finalizers":null}})");
    return answer.ok() && (answer->status == 200 || answer->status == 404);
  });
  t.EventuallyGone(kNamespaces, ns, 60s);
}

BEHAVIOUR("namespaces/meta/changes-as-other-objects-do") {
  const std::string ns = OneMoreNamespace(t);
  const Value patch = Obj({{"metadata", Obj({{"labels", Obj({{"tier", "one"}})}})}});
  t.ExpectEq(t.MustPatch(kNamespaces, ns, PatchType::kMerge, patch)["metadata"]["labels"]["tier"], "one", "patch");
  t.Eventually("an update of the latest version is taken", [&] {
    return t.Update(kNamespaces, t.MustGet(kNamespaces, ns).With({"metadata", "labels", "tier"}, "two")).ok();
  });
  t.ExpectEq(t.MustGet(kNamespaces, ns)["metadata"]["labels"]["tier"], "two", "update");
  const auto condition = [](const char* type) {
    return Arr({Obj({{"type", type}, {"status", "True"}, {"reason", "Tested"}, {"message", "m"}})});
  };
  const Value status = Obj({{"status", Obj({{"conditions", condition("Patched")}})}});
  const Value patched = t.Must(t.Patch(kNamespaces, ns, PatchType::kMerge, status, "status"), "patch of the status");
  t.Expect(HasCondition(patched, "Patched", "True"), "the patched condition is there");
  t.Eventually("an update of the latest status is taken", [&] {
    const Value latest = t.Must(t.Get(kNamespaces, ns, "status"), "read the status");
    return t.Update(kNamespaces, latest.With({"status", "conditions"}, condition("Updated")), "status").ok();
  });
  const Value now = t.MustGet(kNamespaces, ns);
  t.Expect(HasCondition(now, "Updated", "True"), "the condition of the update is there");
  t.ExpectEq(now["status"]["phase"], "Active", "its phase");
}

}  // namespace kp::conformance
