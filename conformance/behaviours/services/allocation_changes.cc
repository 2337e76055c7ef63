// The node ports and type-dependent fields of a Service across updates, including those that fail.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"

namespace kp::conformance {

using client::kServices;
using client::PatchType;
using things::Parsed;

namespace {

Value ServiceFrom(std::string_view spec) { return Named("s").With("spec", Parsed(spec)); }

void ExpectAllocated(Context& t, const Value& node_port) {
  const Value ports = Arr({Obj({{"port", 80}, {"nodePort", node_port}})});
  t.ExpectInvalid(t.Create(kServices, Named("rival").With("spec", Obj({{"type", "NodePort"}, {"ports", ports}}))),
                  "spec.ports", "already allocated");
}

}  // namespace

BEHAVIOUR("services/node-port/follows-the-name-of-its-port") {
  const Value old = t.MustCreate(
      kServices, ServiceFrom("{type: NodePort, ports: [{name: a, port: 1}, {name: b, port: 2}]}"))["spec"]["ports"];
  const auto update = [&](const Value& ports) {
    const Value now = t.MustPatch(kServices, "s", PatchType::kMerge, Obj({}).With({"spec", "ports"}, ports));
    return Arr({now["spec"]["ports"][0]["nodePort"], now["spec"]["ports"][1]["nodePort"]});
  };
  const Value swapped = Parsed("[{name: b, port: 1}, {name: a, port: 2}]");
  t.Once([&] {
    t.ExpectEq(update(swapped), Arr({old[1]["nodePort"], old[0]["nodePort"]}),
               "the node ports after swapping the names");
    t.Step("port b takes the node port of port a");
    const Value taken = update(swapped.WithItem(0, swapped[0].With("nodePort", old[0]["nodePort"])));
    t.ExpectEq(taken[0], old[0]["nodePort"], "the node port of b");
    t.Expect(taken[1].AsInt() != 0 && taken[1] != taken[0], "port a has a new node port");
    for (const Value& port : taken.items()) ExpectAllocated(t, port);
  });
}

BEHAVIOUR("services/node-port/stays-allocated-while-the-service-has-it") {
  const Value service = t.MustCreate(
      kServices, ServiceFrom("{type: NodePort, ports: [{name: a, port: 53}, {name: b, port: 53, protocol: UDP}]}"));
  const Value port = service["spec"]["ports"][0]["nodePort"];
  const Value internal = ServiceFrom("{type: ClusterIP}");
  t.Once([&] {
    t.Step("a dry run and two rejected updates remove the node port");
    t.Must(t.Patch(kServices, "s", PatchType::kMerge, internal, "", {.dry_run = true}), "a dry run");
    t.ExpectError(t.Patch(kServices, "s", PatchType::kMerge, internal.With({"spec", "sessionAffinity"}, "Bad")), 422,
                  "");
    t.ExpectError(t.Patch(kServices, "s", PatchType::kMerge, internal.With({"metadata", "resourceVersion"}, "1")), 409,
                  "");
    ExpectAllocated(t, port);
    t.Step("remove one of the two ports that share it");
    t.MustPatch(kServices, "s", PatchType::kMerge, ServiceFrom("{ports: [{name: a, port: 53}]}"));
    ExpectAllocated(t, port);
    t.Step("a finalizer delays the deletion");
    t.MustPatch(kServices, "s", PatchType::kMerge, Parsed("{metadata: {finalizers: [kubeproof.test/hold]}}"));
    t.MustDelete(kServices, "s");
    ExpectAllocated(t, port);
    t.MustPatch(kServices, "s", PatchType::kMerge, Parsed("{metadata: {finalizers: null}}"));
  });
}

BEHAVIOUR("services/load-balancer/updates-keep-or-drop-its-fields") {
  // No controller implements this class, so no load balancer is provisioned.
  const Value manifest = ServiceFrom(
      "{type: LoadBalancer, loadBalancerClass: kubeproof.test/none, "
      "externalTrafficPolicy: Local, allocateLoadBalancerNodePorts: false, ports: [{port: 80}]}");
  const Value spec = t.MustCreate(kServices, manifest)["spec"];
  const auto update = [&](std::string_view change) {
    t.Step(std::string(change));
    return t.Patch(kServices, "s", PatchType::kMerge, ServiceFrom(change), "", {.dry_run = true});
  };
  t.ExpectEq(t.Must(t.Update(kServices, manifest), "replace it")["spec"], spec, "the spec after the same manifest");
  ExpectAllocated(t, spec["healthCheckNodePort"]);
  t.ExpectInvalid(update("{loadBalancerClass: kubeproof.test/other}"), "spec.loadBalancerClass");
  t.ExpectInvalid(update("{healthCheckNodePort: 1}"), "spec.healthCheckNodePort");
  t.ExpectInvalid(update("{type: ClusterIP, allocateLoadBalancerNodePorts: true}"),
                  "spec.allocateLoadBalancerNodePorts");
  t.Cite("0b25b4da0a 3784987c84 8b8d4d3b67 acc39f66b6 e3919c1d4b");
  for (const auto& [change, expected] : {
           std::pair("{externalTrafficPolicy: Cluster}", "[clusterIP, externalTrafficPolicy, loadBalancerClass]"),
           {"{allocateLoadBalancerNodePorts: true}",
            "[clusterIP, externalTrafficPolicy, loadBalancerClass, healthCheckNodePort, nodePort]"},
           {"{type: NodePort}", "[clusterIP, externalTrafficPolicy, nodePort]"},
           {"{type: ClusterIP}", "[clusterIP]"},
           {"{type: ExternalName, externalName: kubeproof.test}", "[]"},
       }) {
    const Value now = t.Must(update(change), "update")["spec"];
    Value present = Value::EmptyArray();
    for (const char* field :
         {"clusterIP", "externalTrafficPolicy", "loadBalancerClass", "healthCheckNodePort", "nodePort"}) {
      if (now.Has(field) || now["ports"][0].Has(field)) present = present.Append(field);
    }
    t.ExpectEq(present, Parsed(expected), "the fields that are set");
  }
}

}  // namespace kp::conformance
