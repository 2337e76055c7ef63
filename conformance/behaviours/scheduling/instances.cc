// Several schedulers for the same pods, and one that does no more than is documented.
#include <map>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "fixtures/backends/cluster/own_scheduler.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kLeases;
using client::kPods;

namespace {

using Instance = std::unique_ptr<runtime::Actor>;

Instance StartInstance(Context& t, const std::string& scheduler, const std::string& election) {
  auto started = fixtures::StartOwnScheduler(t.cluster(),
                                             "apiVersion: kubescheduler.config.k8s.io/v1\n"
                                             "kind: KubeSchedulerConfiguration\n"
                                             "leaderElection: {" +
                                                 election + "}\nprofiles: [{schedulerName: " + scheduler + "}]\n");
  if (!started.ok()) t.Fail(started.status().message());
  return std::move(*started);
}

Value WithScheduler(const Value& pod, const std::string& scheduler) {
  return pod.With({"spec", "schedulerName"}, scheduler);
}

// The objects of the ADDED events in a stream of Server-Sent Events.
std::vector<Value> AddedIn(const std::string& stream) {
  std::vector<Value> added;
  for (std::string_view line : Split(stream, '\n')) {
    if (!ConsumePrefix(line, "data: ")) continue;
    const Result<Value> event = api::ParseJson(line);
    if (event.ok() && (*event)["type"].AsString() == "ADDED") added.push_back((*event)["object"]);
  }
  return added;
}

}  // namespace

BEHAVIOUR("scheduling/instances/one-works-at-a-time") {
  const std::string node = BareNode(t);
  const std::string name = t.UniqueName("scheduler");
  const std::string election = "leaderElect: true, resourceName: " + name + ", resourceNamespace: " + t.ns() +
                               ", leaseDuration: 6s, renewDeadline: 4s, retryPeriod: 1s";
  const auto holder = [&] {
    const auto lease = t.Get(kLeases, name);
    return lease.ok() ? (*lease)["spec"]["holderIdentity"].str() : std::string();
  };
  t.Cite("efc33e8931");
  // A leader that a fault keeps from renewing its lease gives up, as it should.
  t.Once([&] {
    Instance first = StartInstance(t, name, election);
    t.Eventually("the first instance leads", [&] { return !holder().empty(); });
    const std::string leader = holder();
    const Instance second = StartInstance(t, name, election);
    t.MustCreate(kPods, WithScheduler(PodFor("a", node), name));
    AwaitBound(t, "a");
    t.ExpectEq(holder(), leader, "the leader while both run");
    t.Step("the leader ends");
    first.reset();
    t.MustCreate(kPods, WithScheduler(PodFor("b", node), name));
    AwaitBound(t, "b");
    t.Expect(holder() != leader, "the other one leads");
  });
}

BEHAVIOUR("scheduling/instances/two-at-once-bind-each-pod-once") {
  constexpr int kPodsInAll = 12;
  const std::string mark = t.UniqueName("m");
  for (int i = 0; i < 3; ++i) BareNode(t, {.labels = Obj({{"mark", mark}})});
  const std::string name = t.UniqueName("scheduler");
  const Instance first = StartInstance(t, name, "leaderElect: false");
  const Instance second = StartInstance(t, name, "leaderElect: false");
  const std::unique_ptr<Watcher> watch = t.Watch(kPods);
  const auto pod = [](int i) { return "p" + std::to_string(i); };
  for (int i = 0; i < kPodsInAll; ++i) t.MustCreate(kPods, WithScheduler(PodForLabel(pod(i), "mark", mark), name));
  for (int i = 0; i < kPodsInAll; ++i) AwaitBound(t, pod(i));
  std::map<std::string, std::set<std::string>> nodes;
  for (const WatchRecord& record : watch->events()) {
    const std::string node = record.object["spec"]["nodeName"].str();
    if (!node.empty()) nodes[NameOf(record.object)].insert(node);
  }
  for (const auto& [bound, seen] : nodes) t.ExpectEq(seen.size(), size_t{1}, "nodes that " + bound + " was bound to");
  const auto events = [&](int i) { return EventsAbout(t, t.MustGet(kPods, pod(i)), "Scheduled").size(); };
  for (int i = 0; i < kPodsInAll; ++i) {
    t.Eventually("an event says that " + pod(i) + " was bound", [&] { return events(i) > 0; });
  }
  for (int i = 0; i < kPodsInAll; ++i) t.ExpectEq(events(i), size_t{1}, "events that " + pod(i) + " was bound");
}

BEHAVIOUR("scheduling/instances/a-stream-and-a-patch-are-enough") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("there"));
  const Value node = AwaitReadyPod(t, "there")["spec"]["nodeName"];
  const std::string name = t.UniqueName("scheduler");
  for (const char* pod : {"a", "b"}) t.MustCreate(kPods, WithScheduler(Pod(pod), name));
  t.Step("be the scheduler: read the stream of pods without a node, and patch each");
  const std::string query = "?watch=true&timeoutSeconds=1&fieldSelector=spec.nodeName%3D,spec.schedulerName%3D" + name;
  const Exchange stream = MustSend(t, "GET", PathTo(t, kPods) + query, 200, {.accept = "text/event-stream"});
  const std::vector<Value> waiting = AddedIn(stream.text);
  t.ExpectEq(waiting.size(), size_t{2}, "pods in the stream");
  for (const Value& pod : waiting) {
    t.MustPatch(kPods, NameOf(pod), client::PatchType::kStrategic, Obj({{"spec", Obj({{"nodeName", node}})}}));
  }
  for (const char* pod : {"a", "b"}) AwaitReadyPod(t, pod);
}

}  // namespace kp::conformance
