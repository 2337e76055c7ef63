#include "chaos/audit/charts/cluster/surroundings.h"

#include <algorithm>

#include "chaos/audit/charts/checks/workloads.h"
#include "chaos/audit/charts/inputs/providers.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos::charts {
namespace {

using api::Obj;
using api::Value;

constexpr Duration kAccountTime = 1min;
constexpr Duration kSchedulingTime = 15s;  // longer than the scheduler's longest back-off

client::ObjectRef RefOf(const Need& need, const std::string& ns) {
  static const std::map<std::string, client::Resource> kResources = {
      {"Secret", client::kSecrets},
      {"ConfigMap", client::kConfigMaps},
      {"ServiceAccount", client::kServiceAccounts},
      {"PersistentVolumeClaim", client::kPersistentVolumeClaims},
      {"PriorityClass", client::kPriorityClasses},
      {"RuntimeClass", client::kRuntimeClasses}};
  return {kResources.at(need.kind), need.is_namespaced() ? ns : "", need.name, ""};
}

Value StandIn(const Need& need) {
  const Value object = Obj({{"metadata", Obj({{"name", need.name}})}});
  if (need.kind == "PriorityClass") return object.With("value", 0);
  if (need.kind == "RuntimeClass") return object.With("handler", "runc");
  if (need.kind != "PersistentVolumeClaim") return object;
  // Nothing says how many nodes may use it.
  return object.With("spec", *api::ParseYaml("{accessModes: [ReadWriteMany], storageClassName: provided, "
                                             "resources: {requests: {storage: 1Gi}}}"));
}

// The data of a stand-in for a Secret or a ConfigMap.
Value KeysOf(const Value& object) {
  Value keys;
  for (const char* field : {"data", "stringData", "binaryData"}) {
    for (const auto& [key, value] : object[field].members()) keys = keys.With(key.text(), Base64Encode("assumed"));
  }
  return keys;
}

// IdealPod leaves these out.
void AssumeFeatures(const Entry& workload, ReleaseCluster& cluster) {
  const Value& spec = workload.pod_template()["spec"];
  std::set<std::string> paths;
  for (const Value& volume : spec["volumes"].items()) {
    if (volume.Has("hostPath")) paths.insert(volume["hostPath"]["path"].str());
    if (volume.Has("csi")) cluster.Assume("the CSI driver " + volume["csi"]["driver"].str());
  }
  if (!paths.empty())
    cluster.Assume("the host paths of " + workload.ToString() + ": " + Join({paths.begin(), paths.end()}, ", "));
  for (const Value& gate : spec["readinessGates"].items())
    cluster.Assume("a controller that sets the readiness gate " + gate["conditionType"].str());
}

}  // namespace

bool Surroundings::EnsureNamespace(const std::string& name, const Value& metadata) {
  const Entry* known = cluster_.neighbours().objects.Find("Namespace", "", name);
  const Value own = Obj({{"labels", known == nullptr ? Value() : known->object["metadata"]["labels"]}, {"name", name}});
  const auto created = cluster_.Create({client::kNamespaces, "", "", ""},
                                       Obj({{"metadata", metadata.is_null() ? own : Merged(own, metadata)}}));
  const auto has_account = [&] { return !cluster_.Get("ServiceAccount", name, "default").is_null(); };
  if (created.ok() || created.error().IsAlreadyExists()) cluster_.cluster().Pump(has_account, kAccountTime);
  return created.ok() && known == nullptr;
}

// A CRD without this version may be older than the one that the cluster has.
bool Surroundings::DefineKnownKind(const std::string& api_version, const std::string& kind) {
  for (const Value& definition : cluster_.neighbours().definitions) {
    const Value& spec = definition["spec"];
    const auto serves = [&](const Value& version) {
      return spec["group"].str() + "/" + version["name"].str() == api_version;
    };
    if (spec["names"]["kind"].str() != kind || std::ranges::none_of(spec["versions"].items(), serves)) continue;
    const Value created = definition.Without({"spec", "conversion"}).Without("status");
    if (cluster_.Create({client::kCustomResourceDefinitions, "", "", ""}, created).ok())
      return cluster_.AwaitRef({.object = Obj({{"apiVersion", api_version}, {"kind", kind}})}).has_value();
  }
  return false;
}

void Surroundings::AssumeKind(const std::string& api_version, const std::string& kind) {
  if (DefineKnownKind(api_version, kind)) return;
  const std::string group = api_version.substr(0, api_version.find('/'));
  assumed_kinds_.insert(group + "/" + kind);
  const std::string plural = Lower(kind) + "s";
  const client::ObjectRef ref{client::kCustomResourceDefinitions, "", plural + "." + group, ""};
  const Value version = api::ParseYaml(
                            "{served: true, storage: false, schema: {openAPIV3Schema: {type: object, "
                            "x-kubernetes-preserve-unknown-fields: true}}}")
                            ->With("name", api_version.substr(group.size() + 1));
  const Value metadata =
      Obj({{"name", ref.name}, {"annotations", Obj({{"api-approved.kubernetes.io", "unapproved"}})}});
  const Value spec = Obj({{"group", group},
                          {"scope", kind.starts_with("Cluster") ? "Cluster" : "Namespaced"},
                          {"names", Obj({{"kind", kind}, {"plural", plural}})},
                          {"versions", api::Arr({version.With("storage", true)})}});
  if (provided_.insert(ref.name).second) {
    (void)cluster_.Create({ref.resource, "", "", ""}, Obj({{"metadata", metadata}, {"spec", spec}}));
  } else {
    const Value versions = cluster_.applier().At(client::PathOf(ref))["spec"]["versions"].Append(version);
    (void)cluster_.Patch(ref, Obj({{"spec", Obj({{"versions", versions}})}}));
  }
  if (cluster_.AwaitRef({.object = Obj({{"apiVersion", api_version}, {"kind", kind}})}))
    cluster_.Assume("the CRD of " + kind + " (" + api_version + "), whose objects were not validated");
}

void Surroundings::AddKeys(const Need& need, const std::string& ns) {
  const Value known = cluster_.Get(need.kind, ns, need.name);
  Value data;
  for (const std::string& key : need.keys) {
    if (!known["data"].Has(key)) data = data.With(key, Base64Encode("assumed"));
  }
  if (!data.is_null()) (void)cluster_.Patch(RefOf(need, ns), Obj({{"data", data}}));
}

void Surroundings::Provide(const Manifest& manifest, const Entry& workload, const Need& need) {
  const Neighbours& neighbours = cluster_.neighbours();
  const client::ObjectRef ref = RefOf(need, workload.ns);
  const std::string key = KeyOf(need.kind, ref.ns, need.name);
  const std::string named = "the " + need.kind + " " + need.name;
  const Entry* known = manifest.Find(need.kind, ref.ns, need.name);
  if (known == nullptr && (known = neighbours.objects.Find(need.kind, ref.ns, need.name)) != nullptr) {
    const Value keys = KeysOf(known->object);
    (void)cluster_.Create({ref.resource, ref.ns, "", ""},
                          keys.is_null() ? StandIn(need) : StandIn(need).With("data", keys));
  }
  if (known != nullptr) {
    const auto is_lacking = [&](const std::string& each) { return !KeysOf(known->object).Has(each); };
    const bool is_token = known->object["type"].AsString() == "kubernetes.io/service-account-token";
    if (std::ranges::none_of(need.keys, is_lacking) ||
        (is_token && known == manifest.Find(need.kind, ref.ns, need.name)))
      return;
    const std::string writer =
        is_token ? "which is a token" : ProgramThatWrites(manifest, neighbours, need.kind, workload.ns, need.name);
    if (writer.empty()) return;
    cluster_.Assume("the keys of " + named + ", " + writer);
    to_be_filled_.emplace_back(workload.ns, need);
    return;
  }
  if (need.name == "kube-root-ca.crt" || (need.kind == "ServiceAccount" && need.name == "default")) return;
  const Standing standing = StandingOf(manifest, neighbours, need.kind, workload.ns, need.name);
  if (standing.is_broken() ||
      (!provided_.contains(key) && !cluster_.Create({ref.resource, ref.ns, "", ""}, StandIn(need)).ok()))
    return;
  provided_.insert(key);
  Finding finding = workload.Found("missing-object", "its pods never start, because nothing creates " + named,
                                   workload.pod_field() + "." + need.field, "");
  if (const std::string hint = HintFor(manifest, need.kind, workload.ns, need.name); !hint.empty())
    finding.evidence = {hint};
  cluster_.Assume(named, standing, {key, finding});
  if (!need.keys.empty()) AddKeys(need, workload.ns);
}

void Surroundings::OfferAddress(const std::string& address) {
  const std::vector<std::string_view> parts = Split(address, '.');
  if (parts.size() != 4 || address.starts_with("10.96.")) return;
  const std::string network = std::string(parts[0]) + "." + std::string(parts[1]);
  const Entry range{Obj({{"apiVersion", "networking.k8s.io/v1"},
                         {"kind", "ServiceCIDR"},
                         {"metadata", Obj({{"name", network}})},
                         {"spec", Obj({{"cidrs", api::Arr({network + ".0.0/16"})}})}})};
  const auto ref = cluster_.AwaitRef(range);
  if (!ref || !cluster_.Create({ref->resource, "", "", ""}, range.object).ok()) return;
  cluster_.Assume("the addresses " + network + ".0.0/16 for its Services");
  cluster_.Wait(2s);
}

void Surroundings::PrepareNamespace(const std::string& name) {
  for (const char* kind : {"LimitRange", "ResourceQuota"}) {
    for (const Entry* policy : cluster_.neighbours().objects.OfKind(kind)) {
      const auto ref = policy->ns == name ? cluster_.AwaitRef(*policy) : std::nullopt;
      if (!ref || !cluster_.Create({ref->resource, name, "", ""}, policy->object).ok() ||
          policy->kind() == "LimitRange")
        continue;
      for (int i = 0; i < 100 && !cluster_.Live(*policy)["status"].Has("hard"); ++i) cluster_.Wait(100ms);
    }
  }
}

void Surroundings::Prepare(const Manifest& manifest) {
  for (const Entry& entry : manifest.entries) {
    if (entry.is_test() || namespaces_.contains(entry.ns) || manifest.Find("Namespace", "", entry.ns) != nullptr)
      continue;
    const auto resource = cluster_.ResourceOf(entry.object);
    if (resource && !resource->namespaced) continue;
    namespaces_.insert(entry.ns);
    if (EnsureNamespace(entry.ns)) cluster_.Assume("the namespace " + entry.ns);
    PrepareNamespace(entry.ns);
  }
  for (const Entry* service : manifest.OfKind("Service")) OfferAddress(service->object["spec"]["clusterIP"].str());
  disks_.Prepare(manifest);
  for (const Entry* volume : manifest.OfKind("PersistentVolume")) {
    const Value& required = volume->object["spec"]["nodeAffinity"]["required"];
    nodes_.Offer(Value().With({"affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"}, required),
                 volume->ToString());
  }
  for (const Entry* workload : manifest.WithPods()) {
    nodes_.Offer(workload->pod_template()["spec"], workload->ToString());
    AssumeFeatures(*workload, cluster_);
    for (const Need& need : NeedsOf(*workload)) {
      if (!need.is_optional) Provide(manifest, *workload, need);
    }
  }
}

// The additional pod of a rollout gets no node: a cluster that just fits a workload has to be able to update it.
void Surroundings::TendUnscheduled(const Value& pod) {
  const Value& spec = pod["spec"];
  const client::ObjectRef ref = client::RefTo(client::kPods, pod);
  if (const std::string scheduler = spec["schedulerName"].str(); scheduler != "default-scheduler") {
    const Value binding =
        Obj({{"metadata", Obj({{"name", ref.name}})}, {"target", Obj({{"name", nodes_.Choose(spec)}})}});
    if (cluster_.Create(client::RefTo(client::kPods, pod, "binding"), binding).ok())
      cluster_.Assume("the scheduler " + scheduler);
    return;
  }
  const std::string why = ConditionOf(pod, "PodScheduled")["message"].str();
  // text of: the scheduler
  const bool lacks_room =
      why.find("anti-affinity") != std::string::npos || why.find("free ports") != std::string::npos ||
      why.find("topology spread") != std::string::npos || why.find("Insufficient") != std::string::npos;
  const Owner owner = OwnerOf(cluster_, pod);
  if (!lacks_room || owner.kind == "DaemonSet" || hopeless_.contains(owner.ToString())) return;
  const std::vector<Value> pods = PodsOf(cluster_, owner);
  const auto is_placed = [](const Value& each) { return !each["spec"]["nodeName"].empty(); };
  if (std::ranges::any_of(pods, IsTerminating) ||
      std::ranges::count_if(pods, is_placed) >= ReplicasOf(cluster_, owner) || !nodes_.Grow(spec)) {
    return;
  }
  const auto placed = std::ranges::count_if(pods, is_placed);
  const auto has_helped = [&] { return std::ranges::count_if(PodsOf(cluster_, owner), is_placed) > placed; };
  if (!cluster_.cluster().Pump(has_helped, kSchedulingTime)) return void(hopeless_.insert(owner.ToString()));
  cluster_.Assume("an additional node whenever the replicas of " + owner.ToString() + " do not fit");
}

void Surroundings::Tend() {
  if (tended_ == cluster_.changes()) return;
  tended_ = cluster_.changes();
  disks_.Tend();
  for (const auto& [ns, need] : to_be_filled_) {
    if (!cluster_.Get(need.kind, ns, need.name).is_null()) AddKeys(need, ns);
  }
  for (const auto& [key, listed] : client::Informer::Objects(cluster_.All("Pod"))) {
    const Value pod = cluster_.Get("Pod", listed["metadata"]["namespace"].str(), listed["metadata"]["name"].str());
    if (!pod.is_null() && pod["spec"]["nodeName"].empty() && !IsTerminating(pod)) TendUnscheduled(pod);
  }
}

}  // namespace kp::chaos::charts
