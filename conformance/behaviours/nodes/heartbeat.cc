// Nodes with a kubelet: what they tell, and what follows when they fall silent.
#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/nodes/open_nodes.h"
#include "conformance/behaviours/pods/reported_status.h"
#include "fixtures/injection/faults/fault_port.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;

namespace {

constexpr std::string_view kUnreachable = "node.kubernetes.io/unreachable";

// One that is ready: elsewhere some may be away.
std::string SomeNode(Context& t) {
  for (const Value& node : RealNodes(t)) {
    if (HasCondition(node, "Ready", "True")) return NameOf(node);
  }
  t.NotApplicable("no node is ready");
}

Value LeaseOf(Context& t, const std::string& node) {
  return t.Must(t.GetAt({client::kLeases, "kube-node-lease", node, ""}), "get the lease of " + node);
}

// Kills the kubelet of a node, and brings it back at the latest when the test ends. Within t.Once: other
// faults have to pause, for what ends them brings back all that is down.
class SilentNode {
 public:
  SilentNode(Context& t, std::string node) : t_(t), process_("kubelet-" + node) {
    t_.Step("kill " + process_);
    Status killed = t_.cluster().faults()->Kill(process_);
    t_.Expect(killed.ok(), "the kubelet is killed: " + killed.ToString());
  }
  ~SilentNode() { ComeBack(); }
  void ComeBack() {
    if (back_) return;
    back_ = true;
    (void)t_.cluster().faults()->Restart(process_);
  }

 private:
  Context& t_;
  std::string process_;
  bool back_ = false;
};

Value AwaitUnreachable(Context& t, const std::string& node) {
  return t.EventuallyObject(
      kNodes, node, "Ready is Unknown and the node is tainted",
      [](const Value& n) {
        return HasCondition(n, "Ready", "Unknown") && HasTaint(n, kUnreachable, "NoSchedule") &&
               HasTaint(n, kUnreachable, "NoExecute");
      },
      90s);
}

}  // namespace

BEHAVIOUR("nodes/registration/tells-what-it-has") {
  std::vector<Value> nodes = RealNodes(t);
  std::erase_if(nodes, [](const Value& node) { return !HasCondition(node, "Ready", "True"); });
  t.Expect(!nodes.empty(), "a node is ready");
  for (const Value& node : nodes) {
    std::string name = NameOf(node);
    t.Cite("31a59928b8 6e4d409cc0 99eaa904e7 b8b475d56e c167a3270c");
    for (std::string_view type : {"MemoryPressure", "DiskPressure", "PIDPressure"}) {
      t.Expect(!ConditionOf(node, type).is_null(), name + " has the condition " + std::string(type));
    }
    t.Cite("0a6e6fd1dc 41bc624a9f 4c92eb59a4 61beec74c8 6e4d409cc0 a10750615f d5993aa2c8");
    for (std::string_view resource : {"cpu", "memory", "pods"}) {
      t.Expect(!node["status"]["capacity"][resource].empty(), name + " has capacity " + std::string(resource));
      t.Expect(!node["status"]["allocatable"][resource].empty(), name + " has allocatable " + std::string(resource));
    }
    t.Cite("566143ad3c 6e4d409cc0 817bec31b2");
    std::set<std::string> addresses;
    for (const Value& address : node["status"]["addresses"].items()) addresses.insert(address["type"].str());
    t.Expect(addresses.contains("InternalIP"), name + " has an InternalIP");
    t.Cite("9fd77a2dfd");
    t.ExpectEq(node["metadata"]["labels"]["kubernetes.io/hostname"].empty(), false, "the label hostname is missing");
    t.Cite("6cd4fa7167 b185f2dc8f b9ad750004");
    t.ExpectEq(node["metadata"]["labels"]["kubernetes.io/os"], node["status"]["nodeInfo"]["operatingSystem"],
               "the label os");
    t.EndCitation();
  }
}

BEHAVIOUR("nodes/registration/has-no-external-address-by-itself") {
  for (const Value& node : RealNodes(t)) {
    for (const Value& address : node["status"]["addresses"].items())
      t.Expect(address["type"].AsString() != "ExternalIP", NameOf(node) + " has no ExternalIP");
  }
}

BEHAVIOUR("nodes/heartbeat/lease-is-renewed") {
  std::string node = SomeNode(t);
  Value lease = LeaseOf(t, node);
  t.Cite("5264cbe551");
  t.ExpectEq(lease["spec"]["holderIdentity"], node, "holderIdentity");
  t.EndCitation();
  const int64_t valid = lease["spec"]["leaseDurationSeconds"].AsInt();
  t.Expect(valid > 0, "it has its duration");
  t.ExpectEq(lease["metadata"]["ownerReferences"][0]["kind"], "Node", "kind of its owner");
  t.ExpectEq(lease["metadata"]["ownerReferences"][0]["name"], node, "name of its owner");
  t.Cite("45449eebc8 8d9cd89fa5 a2b10b1586 a41ace4dde b6fcc24765 e4841dfc93 efc33e8931");
  for (int renewals = 0; renewals < 3; ++renewals) {
    Value before = LeaseOf(t, node)["spec"]["renewTime"];
    t.Eventually(
        "the lease is renewed in the first half of its duration",
        [&] { return !(LeaseOf(t, node)["spec"]["renewTime"] == before); }, std::chrono::seconds(valid) / 2);
  }
}

BEHAVIOUR("nodes/heartbeat/status-is-restored") {
  std::string name = NameOf(RealNodes(t)[0]);
  Value unready = Obj({{"type", "Ready"}, {"status", "False"}, {"reason", "Tested"}, {"message", "written by a test"}});
  t.Must(t.Patch(kNodes, name, client::PatchType::kStrategic, Obj({{"status", Obj({{"conditions", Arr({unready})}})}}),
                 "status"),
         "write another condition");
  t.Cite("c167a3270c e4841dfc93");
  t.EventuallyObject(kNodes, name, "the node reports that it is ready", [](const Value& n) {
    return HasCondition(n, "Ready", "True") && !HasTaint(n, "node.kubernetes.io/not-ready", "NoExecute");
  });
}

BEHAVIOUR("nodes/registration/pod-subnets-differ") {
  std::set<std::string> subnets;
  std::vector<Value> nodes = NodesWithSubnets(t);
  for (const Value& node : nodes) {
    Value with = t.EventuallyObject(kNodes, NameOf(node), "the node has a subnet for its pods",
                                    [](const Value& n) { return !n["spec"]["podCIDR"].empty(); });
    t.ExpectEq(with["spec"]["podCIDRs"][0], with["spec"]["podCIDR"], "the first of podCIDRs");
    subnets.insert(with["spec"]["podCIDR"].str());
  }
  t.ExpectEq(subnets.size(), nodes.size(), "number of distinct subnets");
}

BEHAVIOUR("nodes/registration/pod-subnet-stays") {
  Value node = NodesWithSubnets(t)[0];
  node = t.EventuallyObject(kNodes, NameOf(node), "the node has a subnet for its pods",
                            [](const Value& n) { return !n["spec"]["podCIDR"].empty(); });
  Value other = Obj({{"spec", Obj({{"podCIDR", "192.0.2.0/24"}, {"podCIDRs", Arr({"192.0.2.0/24"})}})}});
  t.ExpectError(t.Patch(kNodes, NameOf(node), client::PatchType::kMerge, other, "", {.dry_run = IsRemote(t)}), 422,
                "Invalid");
  t.ExpectEq(t.MustGet(kNodes, NameOf(node))["spec"]["podCIDR"], node["spec"]["podCIDR"], "the subnet");
}

BEHAVIOUR("nodes/failure/a-set-clock-gives-no-node-up") {
  std::vector<Value> nodes = RealNodes(t);
  // Between two heartbeats, so that the next one does not hide what the step did.
  Value renewed = LeaseOf(t, NameOf(nodes[0]))["spec"]["renewTime"];
  t.Eventually(
      "a lease is renewed", [&] { return !(LeaseOf(t, NameOf(nodes[0]))["spec"]["renewTime"] == renewed); }, 15s);
  const fixtures::Fault skew{
      .kind = fixtures::FaultKind::kClockSkew, .process = "controller-manager-0", .amount = 5min};
  Status set = t.cluster().faults()->Begin(skew);
  if (!set.ok()) t.NotApplicable(set.message());
  t.Always(
      "every node is ready",
      [&] {
        return std::ranges::all_of(
            nodes, [&](const Value& node) { return HasCondition(t.MustGet(kNodes, NameOf(node)), "Ready", "True"); });
      },
      20s);
  (void)t.cluster().faults()->End(skew);
}

BEHAVIOUR("nodes/failure/silent-node-turns-unknown") {
  std::string name = NameOf(RealNodes(t)[0]);
  t.Cite("3a12c73ac2 53198b4b86 748f38066f 8d9cd89fa5 a41ace4dde bd316f642c d93bf967eb");
  t.Once([&] {
    SilentNode silent(t, name);
    t.Always(
        "the node is ready for the grace period",
        [&] { return HasCondition(t.MustGet(kNodes, name), "Ready", "True"); }, 25s);
    Value node = AwaitUnreachable(t, name);
    t.ExpectEq(ConditionOf(node, "Ready")["reason"], "NodeStatusUnknown", "reason of Ready");
    t.ExpectEq(ConditionOf(node, "MemoryPressure")["status"], "Unknown", "MemoryPressure");
    t.Step("restart the kubelet");
    silent.ComeBack();
    t.EventuallyObject(kNodes, name, "it is ready and without taints", [](const Value& n) {
      return HasCondition(n, "Ready", "True") && !HasTaint(n, kUnreachable, "NoSchedule") &&
             !HasTaint(n, kUnreachable, "NoExecute");
    });
  });
}

BEHAVIOUR("nodes/failure/pods-become-unready-when-a-failed-node-falls-silent") {
  const std::string node = BareNode(t, {.renews_lease = false});
  t.MustCreate(kPods, PodFor("p", node));
  AwaitBound(t, "p");
  ReportReady(t, "p");
  const Value failed = Obj({{"type", "Ready"}, {"status", "False"}, {"reason", "KubeletNotReady"}});
  const Value patch = Obj({{"status", Obj({{"conditions", Arr({failed})}})}});
  t.Must(t.Patch(kNodes, node, client::PatchType::kStrategic, patch, "status"), "report the node as not ready");
  t.Cite("33c3b422c4 3fb752007b");
  t.EventuallyObject(
      kNodes, node, "Ready is Unknown", [](const Value& now) { return HasCondition(now, "Ready", "Unknown"); }, 120s);
  t.Cite("38411c968d");
  t.EventuallyObject(kPods, "p", "it is not ready", [](const Value& pod) { return !IsReady(pod); });
}

BEHAVIOUR("nodes/failure/pods-of-a-silent-node-are-evicted") {
  std::string name = NameOf(RealNodes(t)[0]);
  Value soon = Obj({{"key", kUnreachable}, {"operator", "Exists"}, {"effect", "NoExecute"}, {"tolerationSeconds", 20}});
  t.MustCreate(kPods, Pod("default").With({"spec", "nodeName"}, name));
  t.MustCreate(kPods, Pod("soon").With({"spec", "nodeName"}, name).With({"spec", "tolerations"}, Arr({soon})));
  AwaitReadyPod(t, "default");
  AwaitReadyPod(t, "soon");
  t.Cite("12caf81571 225cd35fdd 3e0a3bf768 477b6e7855 82ca40e1fc dd40d9e4c4 fea93341a3 feea1896e1");
  t.Once([&] {
    SilentNode silent(t, name);
    AwaitUnreachable(t, name);
    t.EventuallyObject(kPods, "default", "its pods are not ready", [](const Value& p) { return !IsReady(p); });
    t.Expect(!IsTerminating(t.MustGet(kPods, "soon")), "a pod that tolerates the taint for 20 s is still there");
    t.EventuallyObject(kPods, "soon", "it is evicted after 20 s", IsTerminating, 40s);
    t.Always(
        "a pod with the default toleration stays", [&] { return !IsTerminating(t.MustGet(kPods, "default")); }, 200s);
    t.EventuallyObject(kPods, "default", "it is evicted after 300 s", IsTerminating, 120s);
  });
}

BEHAVIOUR("nodes/failure/pods-stay-when-all-nodes-are-silent") {
  const std::vector<Value> nodes = RealNodes(t);
  // Longer than from the first node that is given up to the last.
  const Value soon =
      Obj({{"key", kUnreachable}, {"operator", "Exists"}, {"effect", "NoExecute"}, {"tolerationSeconds", 40}});
  t.MustCreate(kPods, Pod("p").With({"spec", "tolerations"}, Arr({soon})));
  AwaitReadyPod(t, "p");
  t.Cite("bfc95a5cdf");
  t.Once([&] {
    std::vector<std::unique_ptr<SilentNode>> silent;
    for (const Value& node : nodes) silent.push_back(std::make_unique<SilentNode>(t, NameOf(node)));
    for (const Value& node : nodes) {
      t.EventuallyObject(
          kNodes, NameOf(node), "Ready is Unknown", [](const Value& n) { return HasCondition(n, "Ready", "Unknown"); },
          90s);
    }
    t.Eventually("no node has the taint that evicts pods", [&] {
      return std::ranges::none_of(nodes, [&](const Value& node) {
        return HasTaint(t.MustGet(kNodes, NameOf(node)), kUnreachable, "NoExecute");
      });
    });
    t.Always(
        "the pod stays", [&] { return !IsTerminating(t.MustGet(kPods, "p")); }, 90s);
  });
}

BEHAVIOUR("nodes/failure/workload-moves-away") {
  Value labels = Obj({{"app", "web"}});
  t.MustCreate(client::kReplicaSets, ReplicaSet("web", 1, labels));
  auto ready_pod = [&](const std::string& not_on) {
    for (const Value& pod : ActivePods(t, "app=web")) {
      if (IsReady(pod) && pod["spec"]["nodeName"].AsString() != not_on) return pod["spec"]["nodeName"].str();
    }
    return std::string();
  };
  t.Eventually("the pod runs", [&] { return !ready_pod("").empty(); });
  std::string lost = ready_pod("");
  t.Cite("169293d49a 6c558cc104 82e3d6e2be 96225fce55");
  t.Once([&] {
    SilentNode silent(t, lost);
    t.Eventually(
        "another pod runs on another node", [&] { return !ready_pod(lost).empty(); }, 480s);
  });
}

BEHAVIOUR("nodes/deletion/lasts-until-its-kubelet-starts-anew") {
  const std::string name = NameOf(RealNodes(t)[0]);
  t.MustDelete(kNodes, name);
  t.Always(
      "the node stays away", [&] { return !t.Get(kNodes, name).ok(); }, 5s);
  SilentNode(t, name).ComeBack();
  t.Cite("58a8c5d598 e4841dfc93");
  t.EventuallyObject(kNodes, name, "it is ready", [](const Value& n) { return HasCondition(n, "Ready", "True"); });
}

}  // namespace kp::conformance
