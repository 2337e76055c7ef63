// How the images of containers come to their nodes.
#include <map>

#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/pull_policy.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kPods;

namespace {

const Value& WaitingOf(const Value& pod KP_BORROWED) { return StatusOf(pod, "c")["state"]["waiting"]; }

// The test image, with the default registry if its name has none.
std::string QualifiedImage() {
  const std::string& image = TestImage();
  const std::string first = image.substr(0, image.find('/'));
  const bool has_registry = first != image && (first.find_first_of(".:") != std::string::npos || first == "localhost");
  return has_registry ? image : "docker.io/" + image;
}

// Another name of the test image: nodes need no second one.
std::string OtherImage(Context& t) {
  const std::string& image = TestImage();
  const size_t tag = image.find(':', image.rfind('/') + 1);
  if (tag == std::string::npos) return image + ":latest";
  if (image.substr(tag) == ":latest") return image.substr(0, tag);
  if (image.starts_with("docker.io/")) return image.substr(image.find('/') + 1);
  if (QualifiedImage() == image) t.NotApplicable(image + " has no other name");
  return QualifiedImage();
}

void SetImage(Context& t, const std::string& pod, std::string_view list, std::string_view container) {
  const Value changed = Arr({Obj({{"name", container}, {"image", OtherImage(t)}})});
  t.MustPatch(kPods, pod, client::PatchType::kStrategic, Obj({{"spec", Obj({{list, changed}})}}));
}

Value AwaitRestart(Context& t, const std::string& pod, const std::string& container) {
  return t.EventuallyObject(
      kPods, pod, container + " runs again",
      [&](const Value& now) {
        return RestartsOf(now, container) >= 1 && StatusOf(now, container)["state"].Has("running");
      },
      60s);
}

}  // namespace

BEHAVIOUR("pods/image/status-says-why-it-is-missing") {
  t.KeepContainersAlive();
  const std::string image = MissingImage();
  t.MustCreate(kPods, PodOf("p", {Container("c").With("image", image)}));
  t.Cite("599cc655a4");
  const Value pod = t.EventuallyObject(kPods, "p", "it waits to try again", [](const Value& p) {
    return WaitingOf(p)["reason"].AsString() == "ImagePullBackOff";
  });
  t.EndCitation();
  const std::string message = WaitingOf(pod)["message"].str();
  t.Cite("d283d73bbe");
  t.Expect(message.find(image) != std::string::npos, "its status names the image: " + message);
  t.ExpectSays(message, "ErrImagePull: ");
  t.EndCitation();
  AwaitEvent(t, pod, "Failed", image);
}

BEHAVIOUR("pods/image/present-is-not-pulled") {
  NeedOwnPullPolicy(t);
  t.KeepContainersAlive();
  t.MustCreate(kPods, WhereTheImageIs(t, Pod("p")));
  t.Cite("32a854f2f6");
  const Value pod = AwaitReadyPod(t, "p");
  AwaitEvent(t, pod, "Started");  // the last of them
  t.ExpectEq(EventsAbout(t, pod, "Pulling").size(), size_t{0}, "events of reason Pulling");
}

BEHAVIOUR("pods/image/always-is-pulled-again") {
  t.KeepContainersAlive();
  if (IsPreloadedImage() && HasStockApiserver(t))
    t.NotApplicable("the node would ask a public registry for " + TestImage() + "; name your own with --image");
  // While a kubelet tries to pull a preloaded image, all pods that spell its name in the same way must pull it too.
  // Source: MustAttemptImagePull in pkg/kubelet/images/pullmanager.
  const Value container = Container("c").With("image", QualifiedImage()).With("imagePullPolicy", "Always");
  t.MustCreate(kPods, WhereTheImageIs(t, PodOf("p", {container})));
  t.Cite("f91dd204e3");
  // Whether it succeeds is not asked: the image may have come to its node in another way.
  AwaitEvent(t, t.MustGet(kPods, "p"), "Pulling");
}

BEHAVIOUR("pods/image/a-missing-login-is-reported") {
  t.KeepContainersAlive();
  const Value pod = Pod("p");
  const Value logins = pod["spec"]["imagePullSecrets"].Append(Obj({{"name", "nowhere"}}));
  t.MustCreate(kPods, pod.With({"spec", "imagePullSecrets"}, logins));
  AwaitReadyPod(t, "p");
  // A kubelet of 1.34 reports the Secret in any case, and one of 1.37 only after a pull has failed.
  // This pull fails at once, and does not leave the node.
  const Value failing = PodOf("q", {Container("c").With("image", "127.0.0.1:1/kubeproof/missing:v1")});
  const Value created = t.MustCreate(kPods, failing.With({"spec", "imagePullSecrets"}, logins));
  AwaitEvent(t, created, "FailedToRetrieveImagePullSecret", "nowhere");
}

BEHAVIOUR("pods/image/with-an-impossible-name") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, PodOf("p", {Container("c").With("image", "Kubeproof/Testpod:v1")}));
  t.EventuallyObject(kPods, "p", "it waits with InvalidImageName",
                     [](const Value& p) { return WaitingOf(p)["reason"].AsString() == "InvalidImageName"; });
}

BEHAVIOUR("pods/image/a-new-one-restarts-its-container") {
  t.KeepContainersAlive();
  const std::map<std::string, std::string> policies = {
      {"always", "Always"}, {"on-failure", "OnFailure"}, {"never", "Never"}};
  for (const auto& [name, policy] : policies)
    t.MustCreate(kPods, WithPolicy(PodOf(name, {Container("c"), Container("other")}), policy));
  for (const auto& [name, policy] : policies) {
    t.Step("set the image in a pod with the restart policy " + policy);
    const Value before = AwaitReadyPod(t, name);
    SetImage(t, name, "containers", "c");
    const Value after = AwaitRestart(t, name, "c");
    t.ExpectEq(RestartsOf(after, "c"), int64_t{1}, "its restarts");
    t.ExpectEq(StatusOf(after, "other")["containerID"], StatusOf(before, "other")["containerID"],
               "the other container");
    t.ExpectEq(after["status"]["podIP"], before["status"]["podIP"], "the pod's address");
  }
}

BEHAVIOUR("pods/image/a-new-one-leaves-the-pod-ready") {
  t.KeepContainersAlive();
  t.Once([&] {
    t.MustCreate(kPods, Pod("p"));
    const auto watch = t.Watch(kPods, {.resource_version = VersionOf(AwaitReadyPod(t, "p"))});
    SetImage(t, "p", "containers", "c");
    t.Eventually("the watch shows the new container", [&] {
      return !watch->events().empty() && RestartsOf(watch->events().back().object, "c") == 1 &&
             IsReady(watch->events().back().object);
    });
    for (const WatchRecord& event : watch->events())
      t.Expect(IsReady(event.object), "the pod is ready in version " + VersionOf(event.object));
  });
}

BEHAVIOUR("pods/image/a-new-one-restarts-sidecars-and-no-init-containers") {
  t.KeepContainersAlive();
  const Value init = Arr({Container("first", {"exit", "0"}), Container("side").With("restartPolicy", "Always")});
  t.MustCreate(kPods, PodOf("p", {Container("c")}).With({"spec", "initContainers"}, init));
  AwaitReadyPod(t, "p");
  SetImage(t, "p", "initContainers", "first");
  SetImage(t, "p", "initContainers", "side");
  t.Cite("3cfe6ac2e8 451531f820 5d88b6f401 8fb1e83903 c7f5ff0770");
  const Value pod = AwaitRestart(t, "p", "side");
  t.ExpectEq(RestartsOf(pod, "first"), int64_t{0}, "restarts of the init container");
  t.ExpectEq(RestartsOf(pod, "c"), int64_t{0}, "restarts of the main container");
}

BEHAVIOUR("pods/image/a-new-one-ends-the-back-off") {
  t.KeepContainersAlive();
  t.Once([&] {
    t.MustCreate(kPods, Pod("p", Value(), {"exit", "1"}));
    const Value waiting = t.EventuallyObject(
        kPods, "p", "it waits for more than a minute",
        [&](const Value& p) { return t.Says(WaitingOf(p)["message"].AsString(), "back-off 2m40s"); }, 600s);
    SetImage(t, "p", "containers", "c");
    t.EventuallyObject(kPods, "p", "it starts again",
                       [&](const Value& p) { return RestartsOf(p, "c") > RestartsOf(waiting, "c"); });
  });
}

}  // namespace kp::conformance
