// What takes room on a node, and what gives it back.
#include <tuple>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value Asking(std::string_view name, std::string_view cpu) {
  return Container(name).With({"resources", "requests", "cpu"}, cpu);
}

Value WithInit(const Value& pod, const Value& init_container, const Value& container) {
  return pod.With({"spec", "initContainers"}, Arr({init_container})).With({"spec", "containers"}, Arr({container}));
}

Value WithHostPort(const Value& container) {
  return container.With("ports", Arr({Obj({{"containerPort", 80}, {"hostPort", 8080}})}));
}

}  // namespace

BEHAVIOUR("scheduling/fit/counts-init-containers-and-sidecars") {
  const Value sidecar = Asking("i", "500m").With("restartPolicy", "Always");
  for (const auto& [name, init, container] :
       {std::tuple("init", Asking("i", "900m"), Asking("c", "100m")), {"sidecar", sidecar, Asking("c", "400m")}}) {
    t.Step(std::string(name) + ": a pod that needs 900m in all, on a node with 1");
    const std::string node = BareNode(t, {.cpu = "1"});
    t.MustCreate(kPods, WithInit(PodFor(name, node), init, container));
    AwaitBound(t, name);
    const std::string late = "after-" + std::string(name);
    t.MustCreate(kPods, WithRequest(PodFor(late, node), "cpu", "200m"));
    AwaitUnschedulable(t, late, "Insufficient cpu");
  }
}

BEHAVIOUR("scheduling/fit/takes-a-pod-at-its-word") {
  const std::string node = BareNode(t, {.cpu = "1"});
  t.MustCreate(kPods, PodFor("whole", node).With({"spec", "resources", "requests"}, Obj({{"cpu", "900m"}})));
  t.Cite("0728a56d35");
  AwaitBound(t, "whole");
  t.MustCreate(kPods, WithRequest(PodFor("late", node), "cpu", "200m"));
  AwaitUnschedulable(t, "late", "Insufficient cpu");
}

BEHAVIOUR("scheduling/fit/minds-the-host-ports-of-sidecars") {
  const std::string node = BareNode(t);
  const Value sidecar = WithHostPort(Container("i")).With("restartPolicy", "Always");
  t.MustCreate(kPods, WithInit(PodFor("first", node), sidecar, Container("c")));
  AwaitBound(t, "first");
  t.MustCreate(kPods, PodFor("late", node).With({"spec", "containers"}, Arr({WithHostPort(Container("c"))})));
  AwaitUnschedulable(t, "late", "node(s) didn't have free ports for the requested pod ports");
}

BEHAVIOUR("scheduling/retry/when-a-pod-ends") {
  const std::string node = BareNode(t, {.cpu = "1"});
  t.MustCreate(kPods, WithRequest(PodFor("first", node), "cpu", "1"));
  AwaitBound(t, "first");
  t.MustCreate(kPods, WithRequest(PodFor("second", node), "cpu", "1"));
  AwaitUnschedulable(t, "second");
  t.Step("no kubelet runs it there: the test reports that it has finished");
  t.Must(t.Patch(kPods, "first", client::PatchType::kMerge, Obj({{"status", Obj({{"phase", "Succeeded"}})}}), "status"),
         "write its status");
  t.ExpectEq(AwaitBound(t, "second"), node, "the node that has room again");
}

namespace {

// Writes the CPU request that the pod's container has on its node, as a kubelet does.
void ReportCpuRequest(Context& t, const std::string& pod, std::string_view cpu) {
  const Value requests = Obj({{"cpu", cpu}});
  const Value container =
      Obj({{"name", "c"}, {"allocatedResources", requests}, {"resources", Obj({{"requests", requests}})}});
  t.Must(t.Patch(kPods, pod, client::PatchType::kMerge,
                 Obj({{"status", Obj({{"containerStatuses", Arr({container})}})}}), "status"),
         "report the resources of the container");
}

}  // namespace

BEHAVIOUR("scheduling/fit/counts-old-requests-until-a-resize-is-done") {
  const std::string node = BareNode(t, {.cpu = "4"});
  t.MustCreate(kPods, WithRequest(PodFor("first", node), "cpu", "3"));
  AwaitBound(t, "first");
  ReportCpuRequest(t, "first", "3");
  const Value smaller = Obj({{"name", "c"}}).With({"resources", "requests", "cpu"}, "1");
  t.Must(t.Patch(kPods, "first", client::PatchType::kStrategic, Obj({{"spec", Obj({{"containers", Arr({smaller})}})}}),
                 "resize"),
         "lower the request");
  t.MustCreate(kPods, WithRequest(PodFor("second", node), "cpu", "2"));
  AwaitUnschedulable(t, "second", "Insufficient cpu");
  ReportCpuRequest(t, "first", "1");
  AwaitBound(t, "second");
}

BEHAVIOUR("scheduling/fit/counts-old-pod-level-requests-until-a-resize-is-done") {
  const std::string node = BareNode(t, {.cpu = "4"});
  const auto requests = [](std::string_view cpu) { return Obj({{"requests", Obj({{"cpu", cpu}})}}); };
  const auto report = [&](std::string_view cpu) {
    const Value status = Obj({{"resources", requests(cpu)}, {"allocatedResources", requests(cpu)["requests"]}});
    t.Must(t.Patch(kPods, "first", client::PatchType::kMerge, Obj({{"status", status}}), "status"),
           "report the resources of the pod");
  };
  t.MustCreate(kPods, PodFor("first", node).With({"spec", "resources"}, requests("1")));
  AwaitBound(t, "first");
  report("3");
  t.MustCreate(kPods, WithRequest(PodFor("second", node), "cpu", "2"));
  AwaitUnschedulable(t, "second", "Insufficient cpu");
  report("1");
  AwaitBound(t, "second");
}

BEHAVIOUR("scheduling/fit/ignores-an-infeasible-resize") {
  const std::string node = BareNode(t, {.cpu = "4"});
  t.MustCreate(kPods, WithRequest(PodFor("first", node), "cpu", "3"));
  AwaitBound(t, "first");
  ReportCpuRequest(t, "first", "1");
  const Value condition = Obj({{"type", "PodResizePending"}, {"status", "True"}, {"reason", "Infeasible"}});
  t.Must(t.Patch(kPods, "first", client::PatchType::kStrategic,
                 Obj({{"status", Obj({{"conditions", Arr({condition})}})}}), "status"),
         "report the resize as infeasible");
  t.MustCreate(kPods, WithRequest(PodFor("second", node), "cpu", "2"));
  AwaitBound(t, "second");
}

}  // namespace kp::conformance
