// Host ports.
#include <algorithm>

#include "conformance/properties/scheduling/stage.h"

namespace kp::conformance::scheduling {
namespace {

constexpr Rule kFree{
    "A pod can go to a node unless a pod there uses one of its host ports with the same protocol on the same address. "
    "A port without a hostIP uses all addresses, and each port of a pod in the host's network is a host port.",
    "reference/scheduling/config/#scheduling-plugins"};

Value Claim(const Value& port, int64_t number) {
  return Obj({{"number", number},
              {"protocol", port["protocol"].AsString("TCP")},
              {"address", port["hostIP"].AsString("0.0.0.0")}});
}

bool Conflict(const std::vector<Value>& used, const std::vector<Value>& wanted) {
  return std::ranges::any_of(used, [&](const Value& one) {
    return std::ranges::any_of(wanted, [&](const Value& other) {
      const bool has_all = one["address"] == Value("0.0.0.0") || other["address"] == Value("0.0.0.0");
      return one == other || (has_all && one.Without("address") == other.Without("address"));
    });
  });
}

Value DrawPort(Draw& draw) {
  Value port = Value::EmptyObject();
  draw.Set(port, "hostPort", {39101, 39101, 39102, nullptr});
  draw.Set(port, "protocol", {nullptr, "TCP", "UDP", "SCTP"});
  draw.Set(port, "hostIP", {nullptr, "0.0.0.0", "192.0.2.1", "192.0.2.1", "192.0.2.12", "192.0.2.12"});
  return port;
}

// The ports of one pod differ in their number, their protocol or their single address, so that they do not conflict.
Value DrawPod(Draw& draw) {
  const bool is_in_host_network = draw.Flag("hostNetwork", 5);
  Value spec = Yaml("{containers: [{}, {}], initContainers: [{restartPolicy: Always}]}");
  std::vector<Value> used;
  const Value ports = draw.List("ports", 1, 3, [](Draw& inner) {
    return Obj(
        {{"port", DrawPort(inner)}, {"in", inner.Pick("in", {"first", "first", "second", "second", "sidecar"})}});
  });
  for (const Value& each : ports.items()) {
    const Value& port = each["port"];
    const int64_t number = port["hostPort"].AsInt(39101);
    if (Conflict(used, {Claim(port, number)})) continue;
    used.push_back(Claim(port, number));
    const char* list = each["in"] == Value("sidecar") ? "initContainers" : "containers";
    const size_t index = each["in"] == Value("second") ? 1 : 0;
    const Value container = spec[list][index];
    const Value added = port.With("containerPort", is_in_host_network || !port.Has("hostPort") ? number : number + 10);
    spec = spec.With(list, spec[list].WithItem(index, container.With("ports", container["ports"].Append(added))));
  }
  return Obj({{"spec", is_in_host_network ? spec.With("hostNetwork", true) : spec}});
}

Value DrawPorts(Draw& draw) {
  const auto resident = [](Draw& inner) {
    return DrawPod(inner)
        .With("node", inner.Between("node", 0, 1))
        .With("fate", inner.Pick("fate", {nullptr, nullptr, "terminating", "gone", "gone", "Succeeded", "Failed"}));
  };
  const auto arrival = [](Draw& inner) { return DrawPod(inner).With("choice", inner.Between("choice", 0, 1)); };
  return Obj(
      {{"residents", draw.List("residents", 0, 8, resident)}, {"arrivals", draw.List("arrivals", 1, 16, arrival)}});
}

std::vector<Value> HostPortsOf(const Value& pod) {
  const Value& spec = pod["spec"];
  std::vector<Value> ports;
  for (const char* list : {"containers", "initContainers"}) {
    for (const Value& container : spec[list].items()) {
      for (const Value& port : container["ports"].items()) {
        if (!port.Has("hostPort") && !spec["hostNetwork"].AsBool()) continue;
        ports.push_back(Claim(port, port[port.Has("hostPort") ? "hostPort" : "containerPort"].AsInt()));
      }
    }
  }
  return ports;
}

Verdict Judge(const Stage& stage, const Value& residents, const Value& pod, const Value& node) {
  std::vector<Value> used;
  for (const Value& other : stage.pods()) {
    if (&stage.NodeOf(other) != &node || HasFinished(other)) continue;
    std::ranges::copy(HostPortsOf(other), std::back_inserter(used));
  }
  std::vector<Value> wanted = HostPortsOf(pod);
  if (!Conflict(used, wanted)) return {true, kFree};
  for (const Value& other : residents.items()) {
    if (&stage.NodeOf(other) != &node || (!HasFinished(other) && other["fate"] != Value("gone"))) continue;
    for (const Value& port : HostPortsOf(other)) std::erase(used, port);
  }
  if (!Conflict(used, wanted)) return {false, kFree, "shared-host-port-is-freed-by-the-first-pod"};
  std::vector<Value> of_apps;
  for (const Value& other : stage.pods()) {
    if (&stage.NodeOf(other) != &node || HasFinished(other)) continue;
    for (const Value& port : HostPortsOf(other.Without({"spec", "initContainers"}))) {
      if (std::ranges::count(used, port) > 0) of_apps.push_back(port);
    }
  }
  wanted = HostPortsOf(pod.Without({"spec", "initContainers"}));
  return {false, kFree, Conflict(of_apps, wanted) ? "" : "host-ports-of-sidecars-are-ignored"};
}

void CheckPorts(Trial&, Stage& stage, const Value& input) {
  stage.Populate(input["residents"]);
  stage.Sync();
  for (const Value& pod : input["arrivals"].items()) {
    stage.Place(pod, [&](const Value& node) { return Judge(stage, input["residents"], pod, node); });
  }
}

}  // namespace

BEHAVIOUR("properties/scheduling/host-ports") {
  CheckOnStage(t, World(t, {.nodes = Yaml("[{}, {}]"), .lanes = 3}),
               {.generate = DrawPorts, .outcomes = {"bound", "unschedulable"}, .trials = 14}, CheckPorts);
}

}  // namespace kp::conformance::scheduling
