#include "conformance/behaviours/apps/revisions.h"

#include <algorithm>

namespace kp::conformance {

using client::kControllerRevisions;
using client::kPods;

void Restart(Context& t, const client::Resource& resource, const std::string& name, std::string_view mark) {
  const Value annotations = Obj({{"kubectl.kubernetes.io/restartedAt", mark}});
  t.MustPatch(resource, name, client::PatchType::kStrategic,
              Obj({{"spec", Obj({{"template", Obj({{"metadata", Obj({{"annotations", annotations}})}})}})}}));
}

std::string_view RevisionOf(const Value& pod KP_BORROWED) {
  return pod["metadata"]["labels"]["controller-revision-hash"].AsString();
}

std::unique_ptr<Watcher> WatchPods(Context& t, const std::string& selector) {
  const Value list = t.Must(t.List(kPods, {.label_selector = selector}), "list the pods");
  return t.Watch(kPods, {.label_selector = selector, .resource_version = list["metadata"]["resourceVersion"].str()});
}

std::vector<std::string> CreatedPods(const Watcher& watcher) {
  std::vector<std::string> names;
  for (const WatchRecord& record : watcher.events()) {
    if (record.type == client::EventType::kAdded) names.push_back(NameOf(record.object));
  }
  return names;
}

void ExpectOldRevisionAgain(Context& t, const Value& first, const std::function<void()>& await_rollout,
                            const client::Resource& resource) {
  const auto revisions = [&] {
    std::vector<Value> list = t.MustList(kControllerRevisions);
    std::ranges::sort(list, {}, [](const Value& revision) { return revision["revision"].AsInt(); });
    return list;
  };
  await_rollout();
  const std::string old = NameOf(revisions().at(0));
  t.ExpectEq(revisions().at(0)["data"]["spec"]["template"], first["spec"]["template"].With("$patch", "replace"),
             "the template in the revision, which kubectl compares with that of its owner");
  Restart(t, resource, NameOf(first));
  await_rollout();
  t.Step("restore the first template, like rollout undo");
  const Value patch = Arr({Obj({{"op", "replace"}, {"path", "/spec/template"}, {"value", first["spec"]["template"]}})});
  t.MustPatch(resource, NameOf(first), client::PatchType::kJson, patch);
  await_rollout();
  const std::vector<Value> all = revisions();
  t.ExpectEq(all.size(), size_t{2}, "number of revisions");
  t.ExpectEq(NameOf(all[1]), old, "the last revision");
  t.ExpectEq(all[1]["revision"], 3, "its number");
}

}  // namespace kp::conformance
