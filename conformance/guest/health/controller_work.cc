#include "conformance/guest/health/controller_work.h"

#include <algorithm>
#include <set>

#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::conformance::health {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using enum ControllerWork::Standing;
using Works = std::vector<ControllerWork>;

// Source: cmd/kube-controller-manager/names/controller_names.go of Kubernetes 1.37.
constexpr std::string_view kControllers =
    "bootstrap-signer certificatesigningrequest-approving certificatesigningrequest-cleaner "
    "certificatesigningrequest-signing clusterrole-aggregation cronjob daemonset deployment "
    "device-taint-eviction disruption endpoints endpointslice endpointslice-mirroring ephemeral-volume "
    "garbage-collector horizontal-pod-autoscaler job kube-apiserver-serving-clustertrustbundle-publisher "
    "legacy-serviceaccount-token-cleaner namespace node-ipam node-lifecycle persistentvolume-attach-detach "
    "persistentvolume-binder persistentvolume-expander persistentvolume-protection "
    "persistentvolumeclaim-protection pod-garbage-collector podcertificaterequest-cleaner podgroup-protection "
    "replicaset replicationcontroller resourceclaim resourcepoolstatusrequest resourcequota "
    "root-ca-certificate-publisher selinux-warning service-cidr serviceaccount serviceaccount-token statefulset "
    "storage-version-migrator storageversion-garbage-collector taint-eviction token-cleaner ttl "
    "ttl-after-finished validatingadmissionpolicy-status volumeattributesclass-protection";

// The namespace controller waits five seconds, and then lists every kind.
constexpr Duration kLeastNamespacePatience = 60s;
constexpr char kTerminatingPath[] = "/api/v1/namespaces?fieldSelector=status.phase%3DTerminating";

bool IsAbsent(const Value& object) { return object.is_null(); }
bool Exists(const Value& object) { return !object.is_null(); }
bool HasItems(const Value& list) { return !list["items"].empty(); }

Value JobOf(const Examination& exam, const std::string& name, const Value& spec) {
  return ProbeWorkload(exam.settings(), name, spec)
      .Without({"spec", "selector"})
      .With({"spec", "template", "spec", "restartPolicy"}, "Never");
}

// No volume and no provisioner serves it.
Value ClaimSpec() {
  return Obj({{"accessModes", Arr({"ReadWriteOnce"})},
              {"storageClassName", ""},
              {"selector", Obj({{"matchLabels", Value().With("kubeproof.test/no-volume", "has-this")}})},
              {"resources", Obj({{"requests", Obj({{"storage", "1Mi"}})}})}});
}

// Each must create a pod. Only that of the DaemonSet can run.
void AddWorkloads(Examination& exam, const std::string& node, Works& works) {
  const auto add = [&](const char* controller, const char* title, const client::Resource& resource,
                       const Value& object) {
    const std::string pods = exam.site().PathOf(client::kPods) + "?labelSelector=app%3D" + NameOf(object);
    works.push_back({controller, title, kEssential, resource, object, nullptr, pods, HasItems});
  };
  const std::string& name = exam.name();
  const Value one = Obj({{"replicas", 1}});
  add("replicaset", "ReplicaSet", client::kReplicaSets, ProbeWorkload(exam.settings(), name + "-r", one));
  add("statefulset", "StatefulSet", client::kStatefulSets,
      ProbeWorkload(exam.settings(), name + "-s", one.With("serviceName", name)));
  add("deployment", "Deployment", client::kDeployments,
      ProbeWorkload(exam.settings(), name + "-d", Obj({{"replicas", 0}})));
  works.back().target = exam.site().PathOf(client::kReplicaSets) + "?labelSelector=app%3D" + name + "-d";
  add("job", "Job", client::kJobs, JobOf(exam, name + "-j", Value::EmptyObject()));
  // A queueing system suspends new Jobs, and the controller then only reports that.
  works.back().target = exam.site().PathOf(client::kJobs, name + "-j");
  works.back().is_done = [](const Value& job) {
    return !job["status"]["conditions"].empty() || job["status"]["active"].AsInt() > 0;
  };
  add("daemonset", "DaemonSet", client::kDaemonSets, ProbeWorkload(exam.settings(), name + "-n", Value::EmptyObject()));
  if (node.empty()) {
    works.back().target = exam.site().PathOf(client::kDaemonSets, name + "-n");
    works.back().is_done = [](const Value& set) { return set["status"]["observedGeneration"].AsInt() > 0; };
  } else {
    const Value field = Obj({{"key", "metadata.name"}, {"operator", "In"}, {"values", Arr({node})}});
    const Value spec = ProbePod(exam.settings(), name, name, {"sleep"})["spec"].With(
        {"affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"},
        Arr({Obj({{"matchFields", Arr({field})}})}));
    works.back().object = works.back().object.With({"spec", "template", "spec"}, spec);
  }
  if (!exam.options().is_thorough) return;
  add("replicationcontroller", "ReplicationController", client::kReplicationControllers,
      ProbeWorkload(exam.settings(), name + "-c", one).Without({"spec", "selector"}));
  works.back().standing = kExpected;
}

ControllerWork NamespaceWork(Examination& exam) {
  const auto terminating = [&exam] {
    const Response list = CallDirectly(exam.cluster(), {.target = kTerminatingPath, .metadata_only = true});
    std::optional<std::set<std::string>> names;
    if (!list.ok()) return names;
    names.emplace();
    for (const Value& each : (*list)["items"].items()) names->insert(NameOf(each));
    return names;
  };
  const auto works = [&exam, terminating, ahead = terminating().value_or(std::set<std::string>())](const Value& own) {
    if (own.is_null() || exam.options().saw_namespace_go()) return true;
    const auto left = ahead.empty() ? std::nullopt : terminating();
    return left && !std::ranges::includes(*left, ahead);
  };
  const std::string ns = exam.site().mark + "-" + exam.name();
  const std::string path = "/api/v1/namespaces/" + ns;
  const Value object = ObjectNamed(ns).With({"metadata", "labels"}, exam.site().labels);
  const auto remove = [&exam, path] { return CallDirectly(exam.cluster(), {"DELETE", path}); };
  return {"namespace", "namespace", kEssential, client::kNamespaces,    object,
          remove,      path,        works,      kLeastNamespacePatience};
}

void AddEssentials(Examination& exam, Works& works) {
  const ProbeSite& site = exam.site();
  const std::string name = exam.name() + "-g";
  const Value owner = Obj({{"apiVersion", "v1"},
                           {"kind", "ConfigMap"},
                           {"name", "absent"},
                           {"uid", "00000000-0000-4000-8000-000000000000"}});
  works.push_back({"garbage-collector", "garbage collector", kEssential, client::kConfigMaps,
                   ObjectNamed(name).With({"metadata", "ownerReferences"}, Arr({owner})), nullptr,
                   site.PathOf(client::kConfigMaps, name), IsAbsent});
  const Value spec =
      Obj({{"clusterIP", "None"}, {"selector", Obj({{"app", name}})}, {"ports", Arr({Obj({{"port", 80}})})}});
  works.push_back(
      {"endpointslice", "EndpointSlice", kEssential, client::kServices, ObjectNamed(name).With("spec", spec), nullptr,
       site.PathOf(client::kEndpointSlices) + "?labelSelector=kubernetes.io/service-name%3D" + name, HasItems});
  const std::string account = site.PathOf(client::kServiceAccounts, "default");
  works.push_back({"serviceaccount",
                   "ServiceAccount",
                   kEssential,
                   {},
                   {},
                   [&exam, account] {
                     return CallDirectly(exam.cluster(), {"DELETE", account});
                   },
                   account,
                   Exists});
  works.push_back(NamespaceWork(exam));
}

// These write to the object itself, or delete it.
void AddStatusWriters(Examination& exam, Works& works) {
  const auto add = [&](const char* controller, const char* title, const client::Resource& resource, const Value& object,
                       std::function<bool(const Value&)> is_done) {
    const std::string name = exam.name() + "-w" + std::to_string(works.size());
    works.push_back({controller, title, kExpected, resource, object.With({"metadata", "name"}, name), nullptr,
                     exam.site().PathOf(resource, name), std::move(is_done)});
    return works.back().target;
  };
  const auto with_spec = [](const Value& spec) { return Obj({{"spec", spec}}); };
  add("resourcequota", "ResourceQuota", client::kResourceQuotas,
      Value().With({"spec", "hard", "count/podtemplates"}, "1000"),
      [](const Value& quota) { return !quota["status"]["used"].empty(); });
  const Value nothing = Obj({{"matchLabels", Obj({{"app", "absent"}})}});
  add("disruption", "PodDisruptionBudget", client::kPodDisruptionBudgets,
      with_spec(Obj({{"maxUnavailable", 1}, {"selector", nothing}})),
      [](const Value& budget) { return budget["status"]["observedGeneration"].AsInt() > 0; });
  add("ttl-after-finished", "TTL-after-finished", client::kJobs,
      JobOf(exam, "finished", Obj({{"completions", 0}, {"ttlSecondsAfterFinished", 0}})), [](const Value& job) {
        return job.is_null() || job["metadata"].Has("deletionTimestamp") || job["spec"]["suspend"].AsBool();
      });
  const Value job = JobOf(exam, "scheduled", Obj({{"suspend", true}})).Without("metadata");
  const std::string missed = FormatRfc3339(exam.ServerTime() - 90s);
  const std::string cron =
      add("cronjob", "CronJob", client::kCronJobs, with_spec(Obj({{"schedule", "* * * * *"}, {"jobTemplate", job}})),
          [](const Value& now) { return !now["status"]["active"].empty(); });
  // The controller starts a run that it has missed at once. Otherwise it would wait for the next full minute.
  works.back().trigger = [&exam, cron, missed] {
    return CallDirectly(exam.cluster(),
                        {"PATCH", cron + "/status", Value().With({"status", "lastScheduleTime"}, missed)});
  };
  const std::string claim = add("persistentvolumeclaim-protection", "claim protection", client::kPersistentVolumeClaims,
                                with_spec(ClaimSpec()), IsAbsent);
  works.back().trigger = [&exam, claim] { return CallDirectly(exam.cluster(), {"DELETE", claim}); };
  const Value target = Obj({{"apiVersion", "apps/v1"}, {"kind", "Deployment"}, {"name", "absent"}});
  add("horizontal-pod-autoscaler", "HorizontalPodAutoscaler", client::kHorizontalPodAutoscalers,
      with_spec(Obj({{"scaleTargetRef", target}, {"maxReplicas", 1}})),
      [](const Value& scaler) { return !scaler["status"]["conditions"].empty(); });
  // It looks at a new object only after its period, which is 15 seconds by default.
  works.back().least_patience = 75s;
}

void AddCreators(Examination& exam, Works& works) {
  const ProbeSite& site = exam.site();
  const std::string name = exam.name() + "-e";
  works.push_back({"root-ca-certificate-publisher",
                   "root CA publisher",
                   kExpected,
                   {},
                   {},
                   nullptr,
                   site.PathOf(client::kConfigMaps, "kube-root-ca.crt"),
                   Exists});
  const Value volume = Obj({{"name", "v"}, {"ephemeral", Value().With({"volumeClaimTemplate", "spec"}, ClaimSpec())}});
  works.push_back({"ephemeral-volume", "ephemeral volume", kExpected, client::kPods,
                   UnschedulableProbePod(exam.settings(), name).With({"spec", "volumes"}, Arr({volume})), nullptr,
                   site.PathOf(client::kPersistentVolumeClaims, name + "-v"), Exists});
  works.push_back({"persistentvolume-binder", "PersistentVolume binder", kExpected, client::kPersistentVolumeClaims,
                   ObjectNamed(name).With("spec", ClaimSpec()), nullptr,
                   site.PathOf(client::kEvents) +
                       "?fieldSelector=involvedObject.kind%3DPersistentVolumeClaim,involvedObject.name%3D" + name,
                   HasItems});
  // Events are best effort, and a cluster may limit their rate.
  works.back().standing = kOptional;
  const Value spec = Obj({{"clusterIP", "None"}, {"selector", Obj({{"app", "absent"}})}});
  works.push_back({"endpoints", "Endpoints", kOptional, client::kServices, ObjectNamed(name).With("spec", spec),
                   nullptr, site.PathOf(client::kEndpoints, name), Exists});
  const Value token = ObjectNamed(name)
                          .With("type", "kubernetes.io/service-account-token")
                          .With({"metadata", "annotations", "kubernetes.io/service-account.name"},
                                UnschedulableProbePod(exam.settings(), name)["spec"]["serviceAccountName"]);
  works.push_back({"serviceaccount-token", "ServiceAccount token", kOptional, client::kSecrets, token, nullptr,
                   site.PathOf(client::kSecrets, name),
                   [](const Value& secret) { return secret["data"].Has("token"); }});
}

}  // namespace

std::vector<ControllerWork> WorkForControllers(Examination& exam, const std::string& node) {
  Works works;
  AddWorkloads(exam, node, works);
  AddEssentials(exam, works);
  if (!exam.options().is_thorough) return works;
  AddStatusWriters(exam, works);
  AddCreators(exam, works);
  return works;
}

std::vector<std::string> AllControllers() {
  const std::vector<std::string_view> names = Split(kControllers, ' ');
  return {names.begin(), names.end()};
}

}  // namespace kp::conformance::health
