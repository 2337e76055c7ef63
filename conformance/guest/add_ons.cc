#include "conformance/guest/add_ons.h"

#include <algorithm>

#include "conformance/guest/sidecars.h"
#include "conformance/test_image.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

// Their cloud controller managers implement Services of type LoadBalancer.
constexpr std::string_view kCloudsWithBalancers[] = {"aws://", "azure://", "gce://"};
// The DaemonSets of network plugins that enforce NetworkPolicies.
constexpr std::string_view kPolicyAgents[] = {"antrea-agent", "calico-node",           "canal",
                                              "cilium",       "kube-network-policies", "weave-net"};
// The time that an unknown plugin gets to enforce a policy that is older than the pods.
constexpr Duration kTimeToEnforce = 10s;
// One or two connections can also fail because the server or the network is slow.
constexpr int kBlockedProbes = 3;

std::vector<Value> NotOfTests(std::vector<Value> objects) {
  std::erase_if(objects, [](const Value& object) { return object["metadata"]["labels"].Has(kRunLabel); });
  return objects;
}

// Kubernetes takes the newest of several defaults.
Value NewestDefault(const std::vector<Value>& classes, std::string_view annotation) {
  const auto created = [](const Value& object) { return object["metadata"]["creationTimestamp"].AsString(); };
  Value found;
  for (const Value& each : classes) {
    const bool is_default = each["metadata"]["annotations"][annotation].AsString() == "true";
    if (is_default && (found.is_null() || created(each) > created(found))) found = each;
  }
  return found;
}

std::vector<Value> InAllNamespaces(Context& t, const client::Resource& resource) {
  const Value list = t.Must(t.ListAt({resource, "", "", ""}, {}), "list " + resource.plural);
  return std::vector<Value>(list["items"].items().begin(), list["items"].items().end());
}

// An unavailable APIService answers 503.
bool HasApiGroup(Context& t, const std::string& group) {
  const auto answer = t.Raw("GET", "/apis/" + group, "", "application/json");
  return !answer.ok() || answer->status != 404;
}

Value ProbePod(const std::string& name, const std::vector<std::string>& args, const Value& nodes) {
  Value spec = TestPodSpec(Arr({TestContainer("c", args)}));
  if (!nodes.is_null()) spec = spec.With("nodeSelector", nodes);
  return Obj({{"metadata", Obj({{"name", name}, {"labels", Obj({{"app", name}})}})},
              {"spec", spec.With("restartPolicy", "Never").With("terminationGracePeriodSeconds", 1)}});
}

// Whether a new pod gets the page of the server at `address`.
bool ProbeConnects(Context& t, const std::string& address, const Value& nodes) {
  const std::string name = "client-" + t.random().NameSuffix(5);
  t.MustCreate(client::kPods, ProbePod(name, {"get", address}, nodes));
  const auto phase = [](const Value& pod) { return std::string(OwnPhase(pod)); };
  const auto has_ended = [&](const Value& pod) { return phase(pod) == "Succeeded" || phase(pod) == "Failed"; };
  return phase(t.EventuallyObject(client::kPods, name, "the client has ended", has_ended)) == "Succeeded";
}

// True only on evidence: connections get through a policy that allows none.
bool PassesClosedPolicy(Context& t, const Value& nodes) {
  const Value closed =
      Obj({{"podSelector", Obj({{"matchLabels", Obj({{"app", "server"}})}})}, {"policyTypes", Arr({"Ingress"})}});
  t.MustCreate(client::kNetworkPolicies, Obj({{"metadata", Obj({{"name", "closed"}})}, {"spec", closed}}));
  t.MustCreate(client::kPods, ProbePod("server", {"http"}, nodes));
  const Value server = t.EventuallyObject(client::kPods, "server", "the server runs", [](const Value& pod) {
    return pod["status"]["phase"].AsString() == "Running" && !pod["status"]["podIP"].empty();
  });
  const std::string ip = server["status"]["podIP"].str();
  const std::string address = (ip.find(':') == std::string::npos ? ip : "[" + ip + "]") + ":80";
  // The first connection may come before the server listens, or before the policy is in force.
  const Time in_force = t.cluster().env().Now() + kTimeToEnforce;
  for (int blocked = 0; blocked < kBlockedProbes;) {
    const bool is_in_force = t.cluster().env().Now() >= in_force;
    if (!ProbeConnects(t, address, nodes)) {
      ++blocked;
    } else if (is_in_force) {
      return true;
    } else {
      t.Sleep(std::max(Duration(0), in_force - t.cluster().env().Now()));
    }
  }
  return false;
}

// Unlike other add-ons, this one is usually absent, so its tests would fail for no other reason than a failed probe.
std::optional<std::string> LackOfPolicies(Context& t, const Value& nodes) {
  std::string observation = "the cluster does not enforce NetworkPolicies";
  try {
    if (!IgnoresNetworkPolicies(t, nodes)) return std::nullopt;
  } catch (const TestEnd& end) {
    if (end.kind == TestEnd::Kind::kInapplicable) throw;
    observation = "a probe could not tell whether the cluster enforces NetworkPolicies (" +
                  end.message.substr(0, end.message.find('\n')) + ")";
  }
  // A broken policy engine looks the same.
  t.NotApplicable(
      reports::Inferred("no-network-policies", observation + "; if it should: --require-add-ons network-policies"));
}

std::optional<std::string> LackOfStorage(Context& t) {
  const Value found = DefaultStorageClass(t.MustList(client::kStorageClasses));
  if (found.is_null()) return "the cluster has no default StorageClass";
  const std::string name = "the default StorageClass " + found["metadata"]["name"].str();
  if (found["provisioner"].AsString() == "kubernetes.io/no-provisioner") return name + " has no provisioner";
  if (found["reclaimPolicy"].AsString() == "Retain") return name + " would retain the volumes of tests";
  return std::nullopt;
}

}  // namespace

std::optional<std::string> LackOfAddOn(Context& t, std::string_view add_on, const Value& nodes) {
  if (add_on == "default-storage-class") return LackOfStorage(t);
  if (add_on == "ingress" && UsualIngressClass(t.MustList(client::kIngressClasses)).is_null()) {
    return "the cluster has neither a default IngressClass nor a single one";
  }
  if (add_on == "metrics-api" && !HasApiGroup(t, "metrics.k8s.io")) return "the cluster has no API metrics.k8s.io";
  if (add_on == "load-balancer" && !HasApiGroup(t, "metallb.io")) {
    const std::vector<Value> services = InAllNamespaces(t, client::kServices);
    if (HasLoadBalancers(services, t.MustList(client::kNodes))) return std::nullopt;
    return "no implementation of load balancers was found; if there is one: --require-add-ons load-balancer";
  }
  if (add_on == "network-policies") return LackOfPolicies(t, nodes);
  return std::nullopt;
}

bool IgnoresNetworkPolicies(Context& t, const Value& nodes) {
  return !HasPolicyAgent(InAllNamespaces(t, client::kDaemonSets)) && PassesClosedPolicy(t, nodes);
}

Value DefaultStorageClass(const std::vector<Value>& classes) {
  return NewestDefault(NotOfTests(classes), "storageclass.kubernetes.io/is-default-class");
}

Value UsualIngressClass(const std::vector<Value>& classes) {
  const std::vector<Value> own = NotOfTests(classes);
  return own.size() == 1 ? own[0] : NewestDefault(own, "ingressclass.kubernetes.io/is-default-class");
}

bool HasLoadBalancers(const std::vector<Value>& services, const std::vector<Value>& nodes) {
  // Tests write the status of their own Services, and a Service with a class says nothing about those without one.
  const auto is_served = [](const Value& service) {
    return !service.At({"status", "loadBalancer", "ingress"}).empty() && !service["spec"].Has("loadBalancerClass") &&
           !service["metadata"]["annotations"].Has("kubeproof.test/call");
  };
  const auto is_in_cloud = [](const Value& node) {
    const std::string_view id = node["spec"]["providerID"].AsString();
    return std::ranges::any_of(kCloudsWithBalancers, [&](std::string_view cloud) { return id.starts_with(cloud); });
  };
  return std::ranges::any_of(services, is_served) || std::ranges::any_of(nodes, is_in_cloud);
}

bool HasPolicyAgent(const std::vector<Value>& daemon_sets) {
  return std::ranges::any_of(daemon_sets, [](const Value& set) {
    return std::ranges::count(kPolicyAgents, set["metadata"]["name"].AsString()) > 0 &&
           set["status"]["desiredNumberScheduled"].AsInt() > 0;
  });
}

}  // namespace kp::conformance
