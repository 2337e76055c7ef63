// Controllers that select pods which they do not own: endpoints, disruption budgets, quotas and taint eviction.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/apps/revisions.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/controllers/scenario.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/services/families.h"

namespace kp::conformance::scenario {

using client::kDeployments;
using client::kEndpoints;
using client::kEndpointSlices;
using client::kPodDisruptionBudgets;
using client::kPods;
using client::kReplicaSets;
using client::kReplicationControllers;
using client::kResourceQuotas;
using client::kServices;
using client::kStatefulSets;

namespace {

constexpr char kSlicesOfWeb[] = "kubernetes.io/service-name=web";

void ReportAddress(Context& t, const std::string& pod, int number) {
  const std::string ip = "'" + DocumentationAddress(t, number) + "'";
  EditStatus(t, kPods, pod, "podIP: " + ip + ", podIPs: [{ip: " + ip + "}]");
}

void CreateBackend(Context& t, const std::string& node, const Value& pod, int address) {
  t.MustCreate(kPods, pod.With({"spec", "nodeName"}, node).With({"spec", "terminationGracePeriodSeconds"}, 0));
  ReportAddress(t, NameOf(pod), address);
  ReportReady(t, NameOf(pod));
}

// Adds one word for each port: POD[@HOSTNAME]:PORT[/APP_PROTOCOL][(unready)].
void DescribeEndpoint(const Value& endpoint, const Value& ports, const Value& ready, Words& words) {
  const auto optional = [](const char* mark, const Value& text) { return text.empty() ? "" : mark + text.str(); };
  for (const Value& port : ports.items()) {
    words.push_back(endpoint["targetRef"]["name"].str() + optional("@", endpoint["hostname"]) + ":" +
                    std::to_string(port["port"].AsInt()) + optional("/", port["appProtocol"]) +
                    (ready.AsBool() ? "" : "(unready)"));
  }
}

void AwaitSliceEntries(Context& t, const std::string& service, std::string_view expected) {
  const auto read = [&] {
    Words words;
    for (const Value& slice :
         t.MustList(kEndpointSlices, {.label_selector = "kubernetes.io/service-name=" + service})) {
      for (const Value& each : slice["endpoints"].items()) {
        DescribeEndpoint(each, slice["ports"], each["conditions"]["ready"], words);
      }
    }
    return words;
  };
  AwaitWords(t, "the entries in the EndpointSlices of " + service, read, expected);
}

// Checks both the EndpointSlices and the Endpoints.
void AwaitBackends(Context& t, const std::string& service, std::string_view expected) {
  AwaitSliceEntries(t, service, expected);
  const auto read = [&] {
    Words words;
    for (const Value& endpoints : t.MustList(kEndpoints, {.field_selector = "metadata.name=" + service})) {
      for (const Value& subset : endpoints["subsets"].items()) {
        for (const Value& each : subset["addresses"].items()) DescribeEndpoint(each, subset["ports"], true, words);
        for (const Value& each : subset["notReadyAddresses"].items())
          DescribeEndpoint(each, subset["ports"], false, words);
      }
    }
    return words;
  };
  AwaitWords(t, "the entries in the Endpoints of " + service, read, expected);
}

void AwaitSliceFields(Context& t, const std::string& fields) {
  t.Eventually("all EndpointSlices have " + fields, [&] {
    const std::vector<Value> slices = t.MustList(kEndpointSlices, {.label_selector = kSlicesOfWeb});
    return !slices.empty() && std::ranges::all_of(slices, [&](const Value& slice) { return HasFields(slice, fields); });
  });
}

std::string ManualAddress(Context& t, const std::string& hostname, int number) {
  return "[{hostname: " + hostname + ", ip: '" + DocumentationAddress(t, number) + "'}]";
}

}  // namespace

BEHAVIOUR("services/slices/follow-edits-of-the-selector") {
  const std::string node = BareNode(t);
  CreateBackend(t, node, UnscheduledPod("a", "app: web, track: blue"), 1);
  CreateBackend(t, node, UnscheduledPod("b", "app: web, track: green"), 2);
  CreateBackend(t, node, UnscheduledPod("c", "app: db, track: blue"), 3);
  const Value service = Service("web", Fields("app: web, track: blue"));
  const std::string other = OtherNamespace(t, {});
  t.Must(t.CreateAt({kServices, other, "", ""}, service), "create the same Service in the other namespace");
  t.MustCreate(kServices, service);
  t.Cite("7f0470799d fcede105dc");
  AwaitBackends(t, "web", "a:80");
  Edit(t, kServices, "web", "spec: {selector: {track: green}}");
  AwaitBackends(t, "web", "b:80");
  Edit(t, kServices, "web", "spec: {selector: {track: ''}}");
  AwaitBackends(t, "web", "");
  Edit(t, kServices, "web", "spec: {selector: {track: null}}");
  t.Cite("7f0470799d bdb516b7f9 fcede105dc");
  AwaitBackends(t, "web", "a:80 b:80");
  t.EndCitation();
  t.Eventually("the Service in the other namespace has an empty EndpointSlice", [&] {
    return HasFields(t.Must(t.ListAt({kEndpointSlices, other, "", ""}, {}), "list the slices"),
                     "items: [{endpoints: null}]");
  });
}

BEHAVIOUR("services/slices/follow-edits-of-the-ports") {
  const Value second = Merged(Container("d"), "ports: [{containerPort: 70}, {name: admin, containerPort: 90}]");
  CreateBackend(t, BareNode(t), WithLabels(PodOf("a", {Container("c"), second}), Fields("app: web")), 1);
  t.MustCreate(kServices, Service("web", Fields("app: web")));
  AwaitBackends(t, "web", "a:80");
  const std::pair<std::string, std::string> steps[] = {
      {"{name: p, port: 80, targetPort: 81}", "a:81"},
      {"{name: p, port: 80, targetPort: 81, appProtocol: http}", "a:81/http"},
      {"{name: p, port: 80, targetPort: 81}, {name: q, port: 82, targetPort: admin}", "a:81 a:90"},
      {"{name: p, port: 80, targetPort: missing}, {name: q, port: 82, targetPort: admin}", "a:90"},
      {"{name: q, port: 82}", "a:82"}};
  t.Cite("17068523c1 551a3bc63c 5c579f19b9 5d1d8e84fc 7d6fc66017 893a955cde cb8597ce65 da9ab6ef9b");
  for (const auto& [ports, expected] : steps) {
    Edit(t, kServices, "web", "spec: {ports: [" + ports + "]}");
    AwaitBackends(t, "web", expected);
  }
}

BEHAVIOUR("services/slices/follow-edits-of-the-service-labels") {
  CreateBackend(t, BareNode(t), UnscheduledPod("a", "app: web"), 1);
  t.MustCreate(kServices, Merged(Service("web", Fields("app: web")), "spec: {clusterIP: None}"));
  t.Cite("eb5b3fa19f");
  AwaitBackends(t, "web", "a:80");
  t.EndCitation();
  for (const std::string labels : {"crew: a, rank: b", "crew: c, rank: b", "crew: c, rank: null"}) {
    Edit(t, kServices, "web", "metadata: {labels: {" + labels + "}}");
    const std::string expected = "metadata: {labels: {service.kubernetes.io/headless: '', " + labels + "}}";
    AwaitSliceFields(t, expected);
    AwaitFields(t, kEndpoints, "web", expected);
  }
}

BEHAVIOUR("services/slices/treat-a-shared-pod-by-the-settings-of-each-service") {
  const std::string node = BareNode(t);
  for (const char* name : {"web", "other"}) t.MustCreate(kServices, Service(name, Fields("app: web")));
  CreateBackend(t, node, Merged(UnscheduledPod("a", "app: web"), "spec: {hostname: host, subdomain: web}"), 1);
  t.Cite("2d95a0456c a16199f25f d74953c472");
  AwaitBackends(t, "web", "a@host:80");
  t.EndCitation();
  AwaitBackends(t, "other", "a:80");
  EditStatus(t, kPods, "a", "conditions: [{type: Ready, status: 'False'}]");
  AwaitBackends(t, "web", "a@host:80(unready)");
  t.Cite("cf5198b29a");
  Edit(t, kServices, "web", "spec: {publishNotReadyAddresses: true}");
  AwaitBackends(t, "web", "a@host:80");
  AwaitSliceFields(t, "endpoints: [{conditions: {serving: false}}]");
  AwaitBackends(t, "other", "a:80(unready)");
  t.EndCitation();
  Edit(t, kServices, "web", "spec: {publishNotReadyAddresses: false}");
  AwaitBackends(t, "web", "a@host:80(unready)");
  ReportAddress(t, "a", 2);
  AwaitSliceFields(t, "endpoints: [{addresses: ['" + DocumentationAddress(t, 2) + "']}]");
}

BEHAVIOUR("services/slices/lose-hints-that-are-no-longer-wanted") {
  const std::string node = BareNode(t, {.labels = Fields("topology.kubernetes.io/zone: east")});
  CreateBackend(t, node, UnscheduledPod("a", "app: web"), 1);
  t.MustCreate(kServices, Service("web", Fields("app: web")));
  const std::pair<std::string, std::string> steps[] = {
      {"PreferSameNode", "{forZones: [{name: east}], forNodes: [{name: " + node + "}]}"},
      {"PreferSameZone", "{forZones: [{name: east}], forNodes: null}"},
      {"null", "null"}};
  t.Cite("02bb36fca8 2133825edc 25be760e1a 73402a4345");
  for (const auto& [distribution, hints] : steps) {
    Edit(t, kServices, "web", "spec: {trafficDistribution: " + distribution + "}");
    AwaitSliceFields(t, "endpoints: [{zone: east, hints: " + hints + "}]");
  }
}

BEHAVIOUR("services/slices/mirroring-stops-and-resumes") {
  const std::string subsets = "subsets: [{ports: [{port: 80}], addresses: " + ManualAddress(t, "a", 1) + "}]";
  for (const char* name : {"web", "web-2"}) {
    t.MustCreate(kServices, Service(name, Value()));
    t.MustCreate(kEndpoints, Merged(Named(name), subsets));
    AwaitSliceEntries(t, name, "@a:80");
  }
  t.MustCreate(
      kEndpointSlices,
      Fields("metadata: {name: foreign, labels: {kubernetes.io/service-name: web, "
             "endpointslice.kubernetes.io/managed-by: kubeproof.test}}, addressType: IPv4, "
             "ports: [{port: 80}], endpoints: [{addresses: [192.0.2.9], hostname: z, conditions: {ready: true}}]"));
  for (const std::string key :
       {"labels: {endpointslice.kubernetes.io/skip-mirror", "annotations: {control-plane.alpha.kubernetes.io/leader"}) {
    Edit(t, kEndpoints, "web", "metadata: {" + key + ": 'true'}}");
    AwaitSliceEntries(t, "web", "@z:80");
    Edit(t, kEndpoints, "web", "metadata: {" + key + ": null}}");
    AwaitSliceEntries(t, "web", "@a:80 @z:80");
  }
  Edit(t, kServices, "web", "spec: {selector: {app: none}}");
  const auto manager = [](const Value& slice) {
    return slice["metadata"]["labels"]["endpointslice.kubernetes.io/managed-by"].str();
  };
  AwaitEach(t, kEndpointSlices, kSlicesOfWeb, manager, "endpointslice-controller.k8s.io kubeproof.test");
  AwaitSliceEntries(t, "web-2", "@a:80");
  t.MustDelete(kServices, "web-2");
  AwaitSliceEntries(t, "web-2", "");
}

BEHAVIOUR("services/slices/mirror-edits-of-every-subset") {
  const std::string a = ManualAddress(t, "a", 1);
  const std::string b = ManualAddress(t, "b", 2);
  t.MustCreate(kServices, Service("web", Value()));
  t.MustCreate(kEndpoints, Named("web"));
  const std::pair<std::string, std::string> steps[] = {
      {"{ports: [{port: 80}], addresses: " + a + "}, {ports: [{port: 81}], addresses: " + b + "}", "@a:80 @b:81"},
      {"{ports: [{port: 80}], notReadyAddresses: " + a + ", addresses: " + b + "}", "@a:80(unready) @b:80"},
      {"{ports: [{port: 80, appProtocol: http}], addresses: " + a + "}", "@a:80/http"}};
  t.Cite("b0f77c2f46");
  for (const auto& [subsets, expected] : steps) {
    Edit(t, kEndpoints, "web", "subsets: [" + subsets + "]");
    AwaitSliceEntries(t, "web", expected);
  }
  t.EndCitation();
  for (const char* fields : {"metadata: {labels: {crew: a}, annotations: {note: b}}",
                             "metadata: {labels: {crew: null}, annotations: {note: null}}"}) {
    Edit(t, kEndpoints, "web", fields);
    AwaitSliceFields(t, fields);
  }
}

BEHAVIOUR("pods/budget/follows-edits-of-selector-and-labels") {
  OtherNamespace(t, {UnscheduledPod("a", "app: a")});
  for (const std::string name : {"a", "b", "c"}) {
    t.MustCreate(kPods, UnscheduledPod(name, "app: " + name));
    ReportReady(t, name);
  }
  const auto await = [&](int pods) {
    const std::string count = std::to_string(pods);
    const Value budget =
        AwaitStatus(t, kPodDisruptionBudgets, "budget", "expectedPods: " + count + ", currentHealthy: " + count);
    t.ExpectEq(budget["status"]["disruptionsAllowed"], std::max(0, pods - 1), "disruptionsAllowed");
    t.ExpectEq(ConditionOf(budget, "DisruptionAllowed")["status"], pods > 1 ? "True" : "False", "DisruptionAllowed");
  };
  t.MustCreate(kPodDisruptionBudgets, Merged(Named("budget"), "spec: {minAvailable: 1, selector: {}}"));
  t.Cite("45e21423ae");
  await(3);
  t.EndCitation();
  Edit(t, kPodDisruptionBudgets, "budget",
       "spec: {selector: {matchExpressions: [{key: app, operator: In, values: [a, b]}]}}");
  t.Cite("32b0a14e4d");
  await(2);
  Edit(t, kPods, "c", "metadata: {labels: {app: a}}");
  await(3);
  t.EndCitation();
  t.MustDelete(kPods, "b");
  await(2);
  t.MustDelete(kPods, "c");
  await(1);
  Edit(t, kPodDisruptionBudgets, "budget", "spec: {selector: null}");
  await(0);
}

BEHAVIOUR("pods/budget/notices-a-pod-that-leaves-its-selector") {
  for (const std::string name : {"a", "b"}) {
    t.MustCreate(kPods, UnscheduledPod(name, "app: web"));
    ReportReady(t, name);
  }
  t.MustCreate(kPodDisruptionBudgets,
               Merged(Named("budget"), "spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}"));
  AwaitStatus(t, kPodDisruptionBudgets, "budget", "currentHealthy: 2, disruptionsAllowed: 1");
  // The controller looks at the budget once more after it has written the status.
  const auto is_steady = [&] {
    return t.MustGet(kPodDisruptionBudgets, "budget")["status"]["currentHealthy"] == Value(2);
  };
  t.Always("the budget has two healthy pods", is_steady, 1s);
  Edit(t, kPods, "b", "metadata: {labels: {app: other}}");
  AwaitStatus(t, kPodDisruptionBudgets, "budget", "currentHealthy: 1, disruptionsAllowed: 0");
}

BEHAVIOUR("pods/budget/adds-up-the-scale-of-each-workload-once") {
  for (const auto& kind : {kReplicaSets, kReplicationControllers, kDeployments, kStatefulSets}) {
    for (const std::string& pod : StartWorkload(t, kind, kind.plural, 2)) ReportReady(t, pod);
    AwaitStatus(t, kind, kind.plural, "availableReplicas: 2");
  }
  t.Step("start a rollout, which adds a ReplicaSet and a pod but does not change the scale");
  Restart(t, kDeployments, "deployments");
  AwaitStatus(t, kDeployments, "deployments", "replicas: 3");
  t.MustCreate(kPodDisruptionBudgets, Merged(Named("budget"), "spec: {maxUnavailable: 3, selector: {}}"));
  t.Cite("d39fb50510");
  AwaitStatus(t, kPodDisruptionBudgets, "budget", "expectedPods: 8, desiredHealthy: 5, disruptionsAllowed: 3");
  Edit(t, kStatefulSets, "statefulsets", "spec: {replicas: 3}");
  AwaitStatus(t, kPodDisruptionBudgets, "budget", "expectedPods: 9, desiredHealthy: 6, disruptionsAllowed: 2");
  t.EndCitation();
  Edit(t, kPodDisruptionBudgets, "budget", "spec: {maxUnavailable: 20}");
  AwaitStatus(t, kPodDisruptionBudgets, "budget", "desiredHealthy: 0, disruptionsAllowed: 8");
  Edit(t, kPodDisruptionBudgets, "budget", "spec: {maxUnavailable: null, minAvailable: 20}");
  AwaitStatus(t, kPodDisruptionBudgets, "budget", "expectedPods: 10, desiredHealthy: 20, disruptionsAllowed: 0");
}

BEHAVIOUR("pods/budget/does-not-count-terminating-pods-as-healthy") {
  const std::string node = BareNode(t);
  for (const char* name : {"a", "b"}) {
    t.MustCreate(kPods, Pod(name, Fields("app: web")).With({"spec", "nodeName"}, node));
    ReportReady(t, name);
  }
  t.MustCreate(kPodDisruptionBudgets, Merged(Named("budget"), "spec: {minAvailable: 1, selector: {}}"));
  AwaitStatus(t, kPodDisruptionBudgets, "budget", "currentHealthy: 2, disruptionsAllowed: 1");
  t.MustDelete(kPods, "a");
  AwaitStatus(t, kPodDisruptionBudgets, "budget", "expectedPods: 2, currentHealthy: 1, disruptionsAllowed: 0");
  for (const char* name : {"a", "b"}) t.MustDelete(kPods, name, {.grace_period_seconds = 0});
}

BEHAVIOUR("pods/eviction/the-least-tolerated-of-several-taints-decides") {
  const std::string node = BareNode(t);
  const std::string untainted = BareNode(t);
  for (const std::string key : {"a", "b"}) AddTaint(t, node, Fields("effect: NoExecute, key: " + key));
  const auto place = [&](const char* name, const std::string& on, const std::string& tolerations) {
    t.MustCreate(kPods, Merged(UnscheduledPod(name, "app: web"), "spec: {terminationGracePeriodSeconds: 0, nodeName: " +
                                                                     on + ", tolerations: [" + tolerations + "]}"));
  };
  const auto tolerate = [](const std::string& key, const std::string& seconds) {
    return "{operator: Exists, effect: NoExecute, key: " + key + ", tolerationSeconds: " + seconds + "}";
  };
  place("only-a", node, tolerate("a", "null"));
  // This eviction shows that the controller knows both taints.
  AwaitNames(t, kPods, "app=web", "");
  place("elsewhere", untainted, "");
  place("both", node, tolerate("a", "3600") + ", " + tolerate("b", "null"));
  place("wildcard", node, "{operator: Exists}");
  place("other-effect", node, "{operator: Exists, effect: NoSchedule}");
  place("only-b", node, tolerate("b", "null"));
  place("short-a", node, tolerate("a", "0") + ", " + tolerate("b", "3600"));
  place("short-b", node, tolerate("a", "3600") + ", " + tolerate("b", "-1"));
  t.Cite("0aaf4df71a");
  AwaitNames(t, kPods, "app=web", "both elsewhere wildcard");
}

BEHAVIOUR("config/quota/follows-edits-of-its-limits") {
  OtherNamespace(t, {UnscheduledPod("elsewhere")});
  StartWorkload(t, kReplicaSets, "web", 2);
  AwaitStatus(t, kReplicaSets, "web", "replicas: 2");
  LimitUse(t, "quota", Fields("count/replicasets.apps: '5'"));
  Edit(t, kResourceQuotas, "quota", "spec: {hard: {pods: '4'}}");
  AwaitFields(t, kResourceQuotas, "quota",
              "status: {hard: {pods: '4'}, used: {pods: '2', count/replicasets.apps: '1'}}");
  Edit(t, kResourceQuotas, "quota", "spec: {hard: {pods: '3', count/replicasets.apps: null}}");
  AwaitFields(t, kResourceQuotas, "quota",
              "status: {hard: {pods: '3', count/replicasets.apps: null}, used: {count/replicasets.apps: null}}");
}

BEHAVIOUR("config/quota/every-quota-releases-the-node-ports-of-an-edited-service") {
  const Words quotas = {"first", "second"};
  const auto await = [&](const std::string& ports) {
    for (const std::string& name : quotas) {
      AwaitFields(t, kResourceQuotas, name, "status: {used: {services: '1', services.nodeports: '" + ports + "'}}");
    }
  };
  const std::string ports = "ports: [{name: a, port: 80}, {name: b, port: 81}]";
  t.MustCreate(kServices, Merged(Named("web"), "spec: {type: NodePort, selector: {app: none}, " + ports + "}"));
  // The slice shows that the controller manager has seen the Service.
  AwaitSliceFields(t, "endpoints: null");
  for (const std::string& name : quotas) LimitUse(t, name, Fields("services: '5', services.nodeports: '5'"));
  await("2");
  Edit(t, kServices, "web", "spec: {type: ClusterIP, " + ports + "}");
  await("0");
}

}  // namespace kp::conformance::scenario
