// What commands of kubectl need of a cluster: the requests that they send, and what they show of the answers.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/proxied.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kEndpointSlices;
using client::kEvents;
using client::kPods;
using client::kReplicationControllers;
using client::kServices;
using client::PatchType;

namespace {

Value Web() { return Obj({{"app", "web"}}); }

// With pods that serve HTTP at the port 8080.
Value Controller(int replicas) {
  const Value pods = PodTemplate(Web(), {"http", "--port=8080"});
  return Named("web").With("spec", Obj({{"replicas", replicas}, {"selector", Web()}, {"template", pods}}));
}

std::vector<Value> AwaitPods(Context& t, size_t count) {
  std::vector<Value> pods;
  t.Eventually(std::to_string(count) + " pods are ready", [&] {
    pods = ActivePods(t, "app=web");
    return pods.size() == count && std::ranges::all_of(pods, IsReady);
  });
  return pods;
}

}  // namespace

BEHAVIOUR("api/kubectl/label-marks-and-unmarks") {
  t.MustCreate(kPods, IdlePod("p"));
  const auto label = [&](const Value& value) {
    const Value labels = Obj({{"metadata", Obj({{"labels", Obj({{"mark", value}})}})}});
    return t.MustPatch(kPods, "p", PatchType::kMerge, labels);
  };
  const auto marked = [&] { return t.MustList(kPods, {.label_selector = "mark=set"}).size(); };
  t.ExpectEq(label("set")["metadata"]["labels"]["mark"], "set", "the label");
  t.ExpectEq(marked(), size_t{1}, "pods that the label selects");
  t.Expect(!label(Value())["metadata"]["labels"].Has("mark"), "the label is gone");
  t.ExpectEq(marked(), size_t{0}, "pods that the label selects afterwards");
}

BEHAVIOUR("api/kubectl/run-and-replace-a-pod") {
  t.KeepContainersAlive();
  Value pod = t.MustCreate(kPods, WithPolicy(Pod("p"), "Never"));
  const Value image = ContainerOf(pod, "c")["image"];
  t.ExpectEq(pod["spec"]["restartPolicy"], "Never", "the restart policy");
  pod = AwaitReadyPod(t, "p");
  t.Step("replace it with another image");
  const std::string other = UnusedImage("kubeproof-missing");
  t.Eventually("the replacement is accepted", [&] {
    const Value now = t.MustGet(kPods, "p");
    Value containers;
    for (const Value& each : now["spec"]["containers"].items()) {
      containers = containers.Append(each["name"] == Value("c") ? each.With("image", other) : each);
    }
    return t.Update(kPods, now.With({"spec", "containers"}, containers)).ok();
  });
  const Value changed = t.MustGet(kPods, "p");
  t.ExpectEq(TagOf(ContainerOf(changed, "c")["image"]), "kubeproof-missing", "the image's tag");
  t.ExpectEq(UidOf(changed), UidOf(pod), "the pod is the same");
}

BEHAVIOUR("api/kubectl/diff-shows-what-would-change") {
  const Value labels = Web();
  t.MustCreate(client::kDeployments, Deployment("web", 0, labels));
  const auto image = [](const Value& deployment) {
    return deployment.At({"spec", "template", "spec"})["containers"][0]["image"].str();
  };
  const std::string before = image(t.MustGet(client::kDeployments, "web"));
  const Value container = Obj({{"name", "c"}, {"image", UnusedImage("other")}});
  const Value change = Obj({{"spec", Obj({{"template", Obj({{"spec", Obj({{"containers", Arr({container})}})}})}})}});
  const Value merged =
      t.Must(t.Patch(client::kDeployments, "web", PatchType::kStrategic, change, "", {.dry_run = true}), "dry run");
  t.ExpectEq(TagOf(image(merged)), "other", "the image's tag as it would be");
  t.ExpectEq(image(t.MustGet(client::kDeployments, "web")), before, "the image as it is");
}

BEHAVIOUR("api/kubectl/expose-leads-to-the-pods-of-a-controller") {
  t.KeepContainersAlive();
  t.Cite("55e324fcf1");
  const Value controller = t.MustCreate(kReplicationControllers, Controller(1));
  const std::string pod = UidOf(AwaitPods(t, 1)[0]);
  t.EndCitation();
  Value selector = controller["spec"]["selector"];
  for (const auto& [name, port] : {std::pair("first", 1234), std::pair("second", 2345)}) {
    const Value ports = Arr({Obj({{"port", port}, {"targetPort", 8080}, {"protocol", "TCP"}})});
    const Value service = t.MustCreate(kServices, Service(name, selector).With({"spec", "ports"}, ports));
    const std::string label = std::string("kubernetes.io/service-name=") + name;
    t.Eventually("its endpoint is the pod at the target port", [&] {
      for (const Value& slice : t.MustList(kEndpointSlices, {.label_selector = label})) {
        const Value& target = slice["endpoints"][0]["targetRef"];
        if (target["uid"].AsString() == pod && slice["ports"][0]["port"] == Value(8080)) return true;
      }
      return false;
    });
    t.Step("expose the Service again, under another name");
    selector = service["spec"]["selector"];
  }
}

BEHAVIOUR("api/kubectl/scale-of-a-controller-that-serves") {
  NeedPodNetwork(t);
  t.KeepContainersAlive();
  t.MustCreate(kReplicationControllers, Controller(2));
  for (const int replicas : {2, 1, 2}) {
    t.Step("scale to " + std::to_string(replicas));
    // The controller's own writes of the status conflict with an update, and kubectl then reads the scale again.
    Context::ApiResult scaled = Value();
    t.Eventually("an update of the latest scale meets no conflict", [&] {
      const Value scale = t.Must(t.Get(kReplicationControllers, "web", "scale"), "read its scale");
      scaled = t.Update(kReplicationControllers, scale.With({"spec", "replicas"}, replicas), "scale");
      return scaled.ok() || scaled.error().code() != 409;
    });
    t.Must(scaled, "scale it");
    for (const Value& pod : AwaitPods(t, static_cast<size_t>(replicas))) {
      t.ExpectEq(AwaitPage(t, kPods, NameOf(pod) + ":8080", "/").text, NameOf(pod) + "\n", "what the pod answers");
    }
  }
  t.Step("delete it");
  t.MustDelete(kReplicationControllers, "web", {.propagation = client::Propagation::kBackground});
  t.Eventually("its pods are gone", [&] { return ActivePods(t, "app=web").empty(); });
}

BEHAVIOUR("api/kubectl/describe-finds-what-belongs-to-an-object") {
  t.KeepContainersAlive();
  const Value controller = t.MustCreate(kReplicationControllers, Controller(1));
  const Value pod = AwaitPods(t, 1)[0];
  const auto await_event = [&](const Value& object, const char* kind, const char* reason) {
    const std::string about = "involvedObject.name=" + NameOf(object) + ",involvedObject.uid=" + UidOf(object) +
                              ",involvedObject.kind=" + kind + ",involvedObject.namespace=" + t.ns();
    t.Eventually(std::string(kind) + " has the event " + reason, [&] {
      const std::vector<Value> events = t.MustList(kEvents, {.field_selector = about});
      const auto fits = [&](const Value& event) { return event["involvedObject"]["uid"].AsString() == UidOf(object); };
      t.Expect(std::ranges::all_of(events, fits), "only events about the object are listed");
      return std::ranges::any_of(events, [&](const Value& event) { return event["reason"].AsString() == reason; });
    });
  };
  t.Cite("19df7668d3 a4a9b1ecec");
  await_event(controller, "ReplicationController", "SuccessfulCreate");
  await_event(pod, "Pod", "Scheduled");
  await_event(pod, "Pod", "Started");
  t.Cite("2c480e44ea");
  t.ExpectEq(ControllerOf(pod)["name"], "web", "the pod's controller");
  t.EndCitation();
  // On a user's cluster, the pod has requests.
  t.Expect(IsRemote(t) ? !pod["status"]["qosClass"].empty() : pod["status"]["qosClass"] == Value("BestEffort"),
           "it has its QoS class");
  const Value node = t.MustGet(client::kNodes, pod["spec"]["nodeName"].str());
  const Value& about = node["status"]["nodeInfo"];
  t.Cite("0c791edf97 ee81e2decd");
  for (const char* field : {"kernelVersion", "osImage", "containerRuntimeVersion", "kubeletVersion"}) {
    t.Expect(!about[field].empty(), std::string("the node tells its ") + field);
  }
  t.EndCitation();
  const std::string on_node = "spec.nodeName=" + NameOf(node);
  const std::vector<Value> neighbours = t.MustList(kPods, {.field_selector = on_node});
  t.Expect(std::ranges::any_of(neighbours, [&](const Value& each) { return UidOf(each) == UidOf(pod); }),
           "the node's pods can be listed");
}

}  // namespace kp::conformance
