// What containers have in common: with the others of their pod, and with their node.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

bool HasSucceeded(const Value& pod, std::string_view container) {
  return StatusOf(pod, container)["state"]["terminated"]["reason"].AsString() == "Completed";
}

// On the same node as pod `other`.
Value Beside(Context& t, const Value& pod, std::string_view other) {
  return WithPolicy(pod, "Never").With({"spec", "nodeName"}, t.MustGet(kPods, std::string(other))["spec"]["nodeName"]);
}

}  // namespace

BEHAVIOUR("pods/sharing/processes-of-a-pod") {
  t.KeepContainersAlive();
  const std::string word = t.UniqueName("w");
  const Value pod =
      WithPolicy(PodOf("apart", {Container("a", {"http", word}), Container("b", {"meet", word})}), "Never");
  t.MustCreate(kPods, pod);
  t.MustCreate(kPods, pod.With({"metadata", "name"}, "together").With({"spec", "shareProcessNamespace"}, true));
  t.Cite("6b4b66dcdf 8cff7f6d56 c97150c4dd");
  t.EventuallyObject(kPods, "together", "one container sees the other's process",
                     [](const Value& p) { return HasSucceeded(p, "b"); });
  t.Cite("8cff7f6d56");
  AwaitReadyPod(t, "apart");
  t.Cite("8cff7f6d56 d8aeb03ad2 fd80870511");
  t.Always(
      "the container of the other pod does not see the process",
      [&] { return !HasSucceeded(t.MustGet(kPods, "apart"), "b"); }, 1s);
}

BEHAVIOUR("pods/sharing/processes-of-the-node") {
  t.KeepContainersAlive();
  const std::string word = t.UniqueName("w");
  t.MustCreate(kPods, PodOf("p", {Container("c", {"http", word})}));
  AwaitReadyPod(t, "p");
  t.MustCreate(kPods, Beside(t, PodOf("q", {Container("c", {"meet", word})}).With({"spec", "hostPID"}, true), "p"));
  t.Cite("268527cf53");
  AwaitPhase(t, "q", "Succeeded");
}

BEHAVIOUR("pods/sharing/not-with-pod-and-node-at-once") {
  const Value pod = Pod("p").With({"spec", "hostPID"}, true).With({"spec", "shareProcessNamespace"}, true);
  t.Cite("379c46e322");
  const auto refused = t.MustFail(t.Create(kPods, pod), 422, "Invalid");
  // Older releases name it as a part of securityContext.
  t.Expect(NamesField(refused, "spec.shareProcessNamespace") ||
               NamesField(refused, "spec.securityContext.shareProcessNamespace"),
           "the error names the field");
}

BEHAVIOUR("pods/sharing/memory-of-a-pod") {
  t.KeepContainersAlive();
  const Value reader = WithPolicy(PodOf("p", {Container("c", {"tell", "cat", "/dev/shm/f"})}), "Never");
  t.MustCreate(kPods, reader.With({"spec", "initContainers"}, Arr({Container("i", {"write", "/dev/shm/f", "text"})})));
  t.ExpectEq(StatusOf(AwaitPhase(t, "p", "Succeeded"), "c")["state"]["terminated"]["message"], "text\n", "the file");
}

BEHAVIOUR("pods/sharing/memory-of-the-node") {
  t.KeepContainersAlive();
  const std::string file = "/dev/shm/" + t.UniqueName("f");
  const auto with_node = [](const Value& pod) { return pod.With({"spec", "hostIPC"}, true); };
  t.MustCreate(kPods, with_node(PodOf("p", {Container("c", {"hold", file, "text"})})));
  AwaitReadyPod(t, "p");
  t.MustCreate(kPods, with_node(Beside(t, PodOf("q", {Container("c", {"await", file, "text"})}), "p")));
  t.Cite("d92b438678");
  AwaitPhase(t, "q", "Succeeded");
  t.EndCitation();
  t.MustCreate(kPods, Beside(t, PodOf("r", {Container("c", {"tell", "cat", file})}), "p"));
  t.Cite("6ece14bc93");
  AwaitPhase(t, "r", "Failed");
  t.EndCitation();
  // So that the file goes, too.
  t.MustDelete(kPods, "p");
  t.EventuallyGone(kPods, "p");
}

}  // namespace kp::conformance
