#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using api::Obj;
using api::Value;
using client::kPods;

namespace {

// Of a pod that its node does not take.
void ExpectRefusal(Context& t, const std::string& name, std::string_view reason) {
  const Value refused = t.EventuallyObject(
      kPods, name, "phase Failed", [](const Value& now) { return now["status"]["phase"].AsString() == "Failed"; });
  t.ExpectEq(refused["status"]["reason"], reason, "the reason");
}

}  // namespace

BEHAVIOUR("nodes/admission/refuses-what-is-for-other-nodes") {
  t.MustCreate(kPods, Pod("p"));
  const Value node = AwaitReadyPod(t, "p")["spec"]["nodeName"];
  const Value bound = Pod("selects").With({"spec", "nodeName"}, node);
  t.MustCreate(kPods, bound.With({"spec", "nodeSelector"}, Obj({{"kubernetes.io/hostname", "another"}})));
  ExpectRefusal(t, "selects", "NodeAffinity");
  const Value foreign = Pod("windows").With({"spec", "nodeName"}, node);
  t.MustCreate(kPods, foreign.With({"spec", "os"}, Obj({{"name", "windows"}})));
  t.Cite("278d5b6212 64f797ce38");
  ExpectRefusal(t, "windows", "PodOSNotSupported");
}

BEHAVIOUR("nodes/admission/gives-a-host-port-to-one-pod") {
  const auto taking = [](std::string_view name) {
    const Value port = Obj({{"containerPort", 80}, {"hostPort", 28017}});
    const Value pod = Pod(name);
    return pod.With({"spec", "containers"}, api::Arr({pod["spec"]["containers"][0].With("ports", api::Arr({port}))}));
  };
  t.MustCreate(kPods, taking("first"));
  const Value node = AwaitReadyPod(t, "first")["spec"]["nodeName"];
  t.MustCreate(kPods, taking("second").With({"spec", "nodeName"}, node));
  ExpectRefusal(t, "second", "NodePorts");
}

BEHAVIOUR("nodes/admission/refuses-what-does-not-fit") {
  t.MustCreate(kPods, Pod("p"));
  const std::string node = AwaitReadyPod(t, "p")["spec"]["nodeName"].str();
  const Value much = Obj({{"requests", Obj({{"cpu", "1000000"}})}});
  const Value pod = Pod("large").With({"spec", "nodeName"}, node);
  t.MustCreate(kPods,
               pod.With({"spec", "containers"}, api::Arr({pod["spec"]["containers"][0].With("resources", much)})));
  t.Cite("8a5a2c41a0 d2b244e9c8");
  ExpectRefusal(t, "large", "OutOfcpu");
}

}  // namespace kp::conformance
