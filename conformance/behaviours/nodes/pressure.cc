// Nodes that run out of memory or disk. Simulated containers use what their command lines say.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/scheduling/priority_class.h"
#include "reference/api/quantity.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;

namespace {

constexpr Duration kSoon = 2min;
constexpr Duration kRecovery = 10min;
constexpr char kMemoryTaint[] = "node.kubernetes.io/memory-pressure";
constexpr char kDiskTaint[] = "node.kubernetes.io/disk-pressure";

// A node that takes pods.
std::string SomeNode(Context& t) {
  t.MustCreate(kPods, Pod("guide"));
  const std::string node = AwaitBound(t, "guide");
  t.MustDelete(kPods, "guide", {.grace_period_seconds = 0});
  return node;
}

int64_t MegabytesOf(Context& t, const std::string& node, std::string_view resource) {
  constexpr int64_t kMegabyte = 1 << 20;
  return api::Quantity::OrZero(t.MustGet(kNodes, node)["status"]["capacity"][resource]).Value() / kMegabyte;
}

// Uses so much of the node once it has run for a while.
Value User(std::string_view name, const std::string& node, std::string_view what, int64_t megabytes) {
  return Pod(name, Value(), {std::string(what), "--megabytes=" + std::to_string(megabytes), "--after=15s"})
      .With({"spec", "nodeSelector"}, Obj({{"kubernetes.io/hostname", node}}));
}

Value AwaitEviction(Context& t, std::string_view pod) {
  return t.EventuallyObject(
      kPods, std::string(pod), "it is evicted",
      [](const Value& now) { return HasPhase(now, "Failed") && now["status"]["reason"] == Value("Evicted"); }, kSoon);
}

void ExpectWell(Context& t, const std::string& pod) {
  const Value now = t.MustGet(kPods, pod);
  t.Expect(!IsTerminating(now) && !HasPhase(now, "Failed"), "pod " + pod + " stays");
}

Value AwaitCondition(Context& t, const std::string& node, std::string_view type, std::string_view status,
                     std::string_view taint) {
  const bool holds = status == "True";
  return t.EventuallyObject(
      kNodes, node, std::string(type) + " is " + std::string(status) + ", and its taint says the same",
      [&](const Value& now) { return HasCondition(now, type, status) && HasTaint(now, taint, "NoSchedule") == holds; },
      holds ? kSoon : kRecovery);
}

}  // namespace

BEHAVIOUR("nodes/pressure/a-node-short-of-memory-says-so-for-a-while") {
  t.KeepContainersAlive();  // a new kubelet does not remember the pressure
  const std::string node = SomeNode(t);
  t.Step("use nearly all memory of " + node);
  t.MustCreate(kPods, User("large", node, "allocate", MegabytesOf(t, node, "memory") - 50));
  t.Cite("ae699f824d c545021108 dc093df70a fe16b0e66f");
  const Value pressed = AwaitCondition(t, node, "MemoryPressure", "True", kMemoryTaint);
  t.Cite("ae699f824d");
  t.ExpectEq(ConditionOf(pressed, "MemoryPressure")["reason"], "KubeletHasInsufficientMemory", "the reason");
  t.Cite("0bc9d6900c 19a460cc13 ae699f824d");
  AwaitEviction(t, "large");
  t.Cite("0bc9d6900c");
  t.Step("the pod is gone, and the node recovers");
  t.Cite("0bc9d6900c b5bf856ead c545021108 dc093df70a");
  const Value well = AwaitCondition(t, node, "MemoryPressure", "False", kMemoryTaint);
  t.Cite("b5bf856ead");
  t.ExpectEq(ConditionOf(well, "MemoryPressure")["reason"], "KubeletHasSufficientMemory", "the reason");
  const auto lasted = SecondsBetween(ConditionOf(pressed, "MemoryPressure")["lastTransitionTime"],
                                     ConditionOf(well, "MemoryPressure")["lastTransitionTime"]);
  t.Expect(lasted >= 290, "the condition lasts for five minutes, not " + std::to_string(lasted) + " s");
}

BEHAVIOUR("nodes/pressure/who-keeps-to-its-requests-stays") {
  const std::string node = SomeNode(t);
  const int64_t all = MegabytesOf(t, node, "memory");
  const std::string request = std::to_string(all * 2 / 3) + "Mi";
  t.MustCreate(kPods, WithRequest(User("modest", node, "allocate", all * 2 / 3 - 10), "memory", request));
  t.MustCreate(kPods, User("greedy", node, "allocate", all / 3 - 20));
  t.Cite("ac6f0aa8bc cf2cf06f8a");
  const Value evicted = AwaitEviction(t, "greedy");
  t.EndCitation();
  const std::string message = evicted["status"]["message"].str();
  for (const char* part : {"The node was low on resource: memory. ", "Threshold quantity: 100Mi, available: ",
                           "Container c was using ", ", request is 0, has larger consumption of memory. "}) {
    t.ExpectSays(message, part);
  }
  t.ExpectEq(ConditionOf(evicted, "DisruptionTarget")["reason"], "TerminationByKubelet", "the disruption's reason");
  t.Sleep(1min);
  t.Cite("9fdc4c8e1d");
  ExpectWell(t, "modest");
}

BEHAVIOUR("nodes/pressure/who-matters-less-goes-first") {
  const std::string node = SomeNode(t);
  const std::string high = MustCreatePriorityClass(t, 1000);
  const int64_t all = MegabytesOf(t, node, "memory");
  t.MustCreate(kPods, User("dear", node, "allocate", all * 2 / 3).With({"spec", "priorityClassName"}, high));
  t.MustCreate(kPods, User("cheap", node, "allocate", all / 3 - 20));
  t.Cite("0099a906c3 9100b2ad53");
  AwaitEviction(t, "cheap");
  t.Sleep(1min);
  ExpectWell(t, "dear");
}

BEHAVIOUR("nodes/pressure/of-equals-the-largest-goes-first") {
  const std::string node = SomeNode(t);
  const int64_t all = MegabytesOf(t, node, "memory");
  // The larger one has asked for much of what it uses.
  const std::string request = std::to_string(all / 2) + "Mi";
  t.MustCreate(kPods, WithRequest(User("asked", node, "allocate", all * 2 / 3), "memory", request));
  t.MustCreate(kPods, User("unasked", node, "allocate", all / 3 - 20));
  t.Cite("596e095a79 9100b2ad53 ac6f0aa8bc cf2cf06f8a");
  AwaitEviction(t, "unasked");
  t.Cite("596e095a79 9100b2ad53");
  t.Sleep(1min);
  ExpectWell(t, "asked");
}

BEHAVIOUR("nodes/pressure/budgets-do-not-count") {
  const std::string node = SomeNode(t);
  const Value labels = Obj({{"app", "large"}});
  const Value spec = Obj({{"minAvailable", 1}, {"selector", Obj({{"matchLabels", labels}})}});
  t.MustCreate(client::kPodDisruptionBudgets, Named("b").With("spec", spec));
  t.MustCreate(kPods, WithLabels(User("large", node, "allocate", MegabytesOf(t, node, "memory") - 50), labels));
  AwaitEviction(t, "large");
}

BEHAVIOUR("nodes/pressure/without-memory-no-pod-comes-that-has-not-asked-for-any") {
  const std::string node = SomeNode(t);
  t.MustCreate(kPods, User("large", node, "allocate", MegabytesOf(t, node, "memory") - 50));
  AwaitCondition(t, node, "MemoryPressure", "True", kMemoryTaint);
  AwaitEviction(t, "large");
  t.Step("bind pods to the node, past the scheduler");
  t.MustCreate(kPods, Pod("careless").With({"spec", "nodeName"}, node));
  t.MustCreate(kPods, WithRequest(Pod("careful").With({"spec", "nodeName"}, node), "memory", "10Mi"));
  const Value refused = AwaitEviction(t, "careless");
  t.ExpectSays(refused["status"]["message"].AsString(), "Pod was rejected: The node had condition: [MemoryPressure]. ");
  AwaitReadyPod(t, "careful");
}

BEHAVIOUR("nodes/pressure/without-disk-no-pod-comes") {
  const std::string node = SomeNode(t);
  t.MustCreate(kPods, User("full", node, "fill", MegabytesOf(t, node, "ephemeral-storage") * 95 / 100));
  AwaitCondition(t, node, "DiskPressure", "True", kDiskTaint);
  t.Cite("19a460cc13 d41a285884");
  const std::string message = AwaitEviction(t, "full")["status"]["message"].str();
  t.EndCitation();
  t.ExpectSays(message, "The node was low on resource: ephemeral-storage. ");
  t.MustCreate(kPods, WithRequest(Pod("careful").With({"spec", "nodeName"}, node), "memory", "10Mi"));
  t.ExpectSays(AwaitEviction(t, "careful")["status"]["message"].AsString(),
               "Pod was rejected: The node had condition: [DiskPressure]. ");
}

BEHAVIOUR("nodes/pressure/a-deleted-file-takes-room-until-it-is-closed") {
  const std::string node = SomeNode(t);
  Value pod = User("holder", node, "fill", MegabytesOf(t, node, "ephemeral-storage") * 95 / 100);
  const Value& container = pod["spec"]["containers"][0];
  pod = pod.With({"spec", "containers"}, Arr({container.With("args", container["args"].Append("--deleted"))}));
  t.MustCreate(kPods, pod);
  t.Cite("6760bbd8f7 7631c9bbb1");
  AwaitCondition(t, node, "DiskPressure", "True", kDiskTaint);
  t.MustDelete(kPods, "holder");
  AwaitCondition(t, node, "DiskPressure", "False", kDiskTaint);
}

BEHAVIOUR("nodes/pressure/unused-images-go-before-pods") {
  const std::string node = SomeNode(t);
  t.Step("pull an image that nothing uses any more");
  const Value container = Pod("p")["spec"]["containers"][0].With("image", "example.com/unused:1");
  // The node must have the test image too, because its size is counted below.
  const Value containers = Pod("p")["spec"]["containers"].Append(container.With("name", "unused"));
  t.MustCreate(kPods, Pod("old").With({"spec", "containers"}, containers).With({"spec", "nodeName"}, node));
  AwaitReadyPod(t, "old");
  t.MustDelete(kPods, "old", {.grace_period_seconds = 0});
  t.Sleep(150s);  // young ones stay
  const auto images = [&] { return t.MustGet(kNodes, node)["status"]["images"]; };
  const auto is_there = [](const Value& list) {
    return std::ranges::any_of(list.items(), [](const Value& image) {
      return image["names"][0].AsString().find("unused") != std::string_view::npos;
    });
  };
  const Value before = images();
  t.Expect(is_there(before), "the node has the image");
  int64_t bytes = 0;
  for (const Value& image : before.items()) bytes += image["sizeBytes"].AsInt();
  t.Step("leave a little less than 15 %, so that the image makes the difference");
  const int64_t all = MegabytesOf(t, node, "ephemeral-storage");
  t.MustCreate(kPods, User("user", node, "fill", all - all * 15 / 100 - (bytes >> 20) + 2));
  AwaitCondition(t, node, "DiskPressure", "True", kDiskTaint);
  t.Cite("09b85079a2 278eb78c9d eb67d4b282 fbbd353174");
  t.Eventually(
      "the image is gone", [&] { return !is_there(images()); }, kSoon);
  t.Cite("09b85079a2");
  t.Sleep(1min);
  ExpectWell(t, "user");
}

}  // namespace kp::conformance
