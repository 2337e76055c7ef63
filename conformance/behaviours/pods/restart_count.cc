// The meaning of restartCount between two runs of a container.
#include <map>

#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;

BEHAVIOUR("pods/restart/count-rises-with-the-next-container") {
  t.KeepContainersAlive();
  t.Cite("a6b83147bd");
  t.Once([&] {
    t.MustCreate(kConfigMaps, Named("settings"));
    const Value source = Obj({{"configMapRef", Obj({{"name", "settings"}})}});
    const Value pod = t.MustCreate(kPods, PodOf("p", {Container("c", {"exit", "1"}).With("envFrom", Arr({source}))}));
    const auto watch = t.Watch(kPods, {.resource_version = VersionOf(pod)});
    t.EventuallyObject(kPods, "p", "its container has restarted",
                       [](const Value& p) { return RestartsOf(p, "c") > 0; });
    t.MustDelete(kConfigMaps, "settings");
    const auto cannot_start = [&] {
      return !watch->events().empty() && StatusOf(watch->events().back().object, "c")["state"]["waiting"]["reason"] ==
                                             Value("CreateContainerConfigError");
    };
    t.Eventually("the next container cannot be created", cannot_start, 120s);
    std::map<std::string, int64_t> counts;  // by container ID
    for (const WatchRecord& event : watch->events()) {
      const std::string id = StatusOf(event.object, "c")["containerID"].str();
      if (id.empty()) continue;
      const int64_t count = RestartsOf(event.object, "c");
      t.ExpectEq(count, counts.try_emplace(id, count).first->second, "restartCount of " + id);
    }
  });
}

}  // namespace kp::conformance
