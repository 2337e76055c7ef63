#include "chaos/hunt/operators/trials/hunt_cluster.h"

#include <algorithm>

#include "chaos/hunt/operators/shipped/installation.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/start_cluster.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/client/local_storage.h"
#include "reference/client/resources.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos::operators {
namespace {

using api::Obj;
using api::Value;

constexpr Duration kClusterTime = 3min;
constexpr Duration kRequestTime = 1min;
constexpr Duration kPodTime = 30s;
constexpr Duration kPodCheckPeriod = 5s;
constexpr Duration kPollPeriod = 20ms;

// It is large enough for any sample.
constexpr std::string_view kNode = R"(
apiVersion: v1
kind: Node
metadata:
  annotations: {kwok.x-k8s.io/node: fake}
  labels: {kubernetes.io/os: linux, kubernetes.io/arch: amd64, topology.kubernetes.io/region: region-1}
status:
  capacity: {cpu: "1000", memory: 10Ti, pods: "250", ephemeral-storage: 100Ti}
)";

Value NodeNumbered(int number) {
  const std::string name = "node-" + std::to_string(number);
  return api::ParseYaml(kNode)
      ->With({"metadata", "name"}, name)
      .With({"metadata", "labels", "kubernetes.io/hostname"}, name)
      .With({"metadata", "labels", "topology.kubernetes.io/zone"}, "zone-" + std::to_string(number));
}

// The pod of a Job runs for long enough that an operator sees it do so, and that a deadline can end it.
std::string RulesFor(const PodConduct& pods, const std::string& own) {
  Value usual = Obj({{"ideal", true}});
  if (pods.is_slow) usual = usual.With("start", "100ms-1s").With("ready", "0s-2s");
  if (pods.is_stuck) return api::ToJson(api::Arr({Obj({{"endless", true}, {"ready", "1h"}})}));
  const Value of_jobs = usual.Without("ready").With("jobs", true);
  Value rules = own.empty() ? Value::EmptyArray() : *api::ParseYaml(own);
  rules = rules.Append(pods.job_pods == JobPods::kKeepRunning ? of_jobs.With("endless", true)
                                                              : of_jobs.With("end", pods.fails_job ? "4s" : "1s"));
  return api::ToJson(rules.Append(usual));
}

}  // namespace

HuntCluster::HuntCluster(const HuntedOperator& hunted, PodConduct pods) : hunted_(hunted), pods_(pods) {}
HuntCluster::~HuntCluster() = default;

fixtures::Cluster& HuntCluster::cluster() const { return *cluster_; }
runtime::posix::PosixEnv& HuntCluster::env() const { return cluster_->posix_env(); }
const std::string& HuntCluster::directory() const { return scratch_->path(); }
client::KubeClientOptions HuntCluster::AdminOptions() const { return cluster_->ForWorkers().client; }
std::string HuntCluster::NodeNetwork() const {
  return hunted_.has_real_containers && hunted_.nodes > 0 ? cluster_->NetworkOf(1) : "";
}
void HuntCluster::Wait(Duration time) const { env().RunFor(time); }

Result<std::unique_ptr<HuntCluster>> HuntCluster::Start(const HuntedOperator& hunted, PodConduct pods,
                                                        const Mirror::OnChange& on_change) {
  std::unique_ptr<HuntCluster> started(new HuntCluster(hunted, pods));
  if (Status begun = started->Begin(on_change); !begun.ok()) return begun;
  return started;
}

Status HuntCluster::Begin(const Mirror::OnChange& on_change) {
  auto scratch = fixtures::GuardedFolder::Make(hunted_.program);
  if (!scratch.ok()) return scratch.status();
  scratch_ = std::move(*scratch);
  fixtures::ProcessClusterOptions options{.program = hunted_.program, .nodes = 0, .mutant = ActiveMutant()};
  options.stock = hunted_.stock;
  options.stock.rate_limits = false;
  if (hunted_.has_real_containers) {
    options.nodes = hunted_.nodes;
    options.real_containers = true;
    options.traced = hunted_.is_traced;
    options.stand_ins = hunted_.has_stand_ins;
    options.image_stores = hunted_.image_stores;
  } else if (hunted_.nodes > 0) {
    options.node_rules = directory() + "/rules.yaml";
    const std::string rules = RulesFor(pods_, hunted_.pod_rules);
    if (Status written = containers::WriteFile(options.node_rules, rules); !written.ok()) return written;
  }
  auto cluster = fixtures::StartCluster<fixtures::ProcessCluster>(std::move(options), {.timeout = kClusterTime});
  if (!cluster.ok()) return {Code::kUnavailable, cluster.status().message()};
  cluster_ = std::move(*cluster);
  world_ = std::make_unique<fixtures::Applier>(*cluster_, fixtures::ApplierOptions{.field_manager = "hunt"});
  mirror_ =
      std::make_unique<Mirror>(env(), cluster_->client(), [=, this](const std::string& plural, const Value& object) {
        if (plural == kClaims) OfferStorageClass(object["spec"]["storageClassName"].str(), false);
        if (plural == "pods") AddNodesFor(object);
        if (plural == "pods" && pods_.fails_job) FailJobOf(object);
        on_change(plural, object);
      });
  OfferStorageClass("standard", true);
  if (Status added = AddNodes(); !added.ok()) return added;
  for (const Value& definition : hunted_.definitions) {
    if (Status put = Put(definition); !put.ok()) return put;
  }
  if (Status ensured = EnsureNamespace("default"); !ensured.ok()) return ensured;
  const auto is_ready = [this] { return mirror_->is_synced(); };
  return cluster_->Pump(is_ready, kClusterTime) ? Status::Ok() : Status(Code::kUnavailable, "cannot list the objects");
}

api::ApiResult<Value> HuntCluster::Post(const client::ObjectRef& ref, const Value& object) const {
  return fixtures::AwaitResponse(*cluster_, kRequestTime,
                                 [&](auto done) { cluster_->client().Create(ref, object, {}, done); });
}

Status HuntCluster::AddNodes() {
  for (int number = 1; number <= hunted_.nodes && !hunted_.has_real_containers; ++number) {
    const auto created = Post({client::kNodes, "", "", ""}, NodeNumbered(++nodes_));
    if (!created.ok()) return {Code::kUnavailable, "cannot create a node: " + created.error().message()};
  }
  return Status::Ok();
}

// A Job would otherwise retry its pods for minutes.
void HuntCluster::FailJobOf(const Value& pod) {
  const Value& owner = pod["metadata"]["ownerReferences"][0];
  if (owner["kind"] != Value("Job") || mirror_->IsForeign(pod) || std::exchange(has_failed_job_, true)) return;
  cluster_->client().Patch({{"batch", "v1", "jobs"}, pod["metadata"]["namespace"].str(), owner["name"].str(), ""},
                           client::PatchType::kMerge, Obj({{"spec", Obj({{"activeDeadlineSeconds", 1}})}}), {},
                           [](const auto&) {});
}

void HuntCluster::AddNodesFor(const Value& pod) {
  const Value& spec = pod["spec"];
  Value wanted = Obj({{"labels", spec["nodeSelector"]}});
  for (const Value& container : spec["containers"].items()) {
    for (const auto& [name, amount] : container["resources"]["limits"].members()) {
      if (name.text().find('/') != std::string_view::npos) wanted = wanted.With({"capacity", name.text()}, "1000");
    }
  }
  const bool is_unschedulable = pod["status"]["conditions"][0]["reason"] == Value("Unschedulable");
  if (!grows_ || nodes_ == 0 || !is_unschedulable || (wanted["labels"].empty() && wanted["capacity"].empty()) ||
      !node_kinds_.insert(api::ToJson(wanted)).second) {
    return;
  }
  for (int i = 0; i < hunted_.nodes; ++i) {
    Value node = NodeNumbered(++nodes_);
    for (const auto& [name, value] : wanted["labels"].members())
      node = node.With({"metadata", "labels", name.text()}, value);
    for (const auto& [name, value] : wanted["capacity"].members())
      node = node.With({"status", "capacity", name.text()}, value);
    cluster_->client().Create({client::kNodes, "", "", ""}, node, {}, [](const auto&) {});
  }
}

// Samples name the classes of the clusters that they were written for.
void HuntCluster::OfferStorageClass(const std::string& name, bool is_default) {
  if (name.empty() || !storage_classes_.insert(name).second) return;
  const Value annotations = Obj({{"storageclass.kubernetes.io/is-default-class", is_default ? "true" : "false"}});
  const Value offered = Obj({{"metadata", Obj({{"name", name}, {"annotations", annotations}})},
                             {"provisioner", client::kLocalStorage},
                             {"volumeBindingMode", "WaitForFirstConsumer"},
                             {"allowVolumeExpansion", true}});
  cluster_->client().Create({client::kStorageClasses, "", "", ""}, offered, {}, [](const auto&) {});
}

Status HuntCluster::EnsureNamespace(const std::string& name) {
  if (!namespaces_.insert(name).second) return Status::Ok();
  const auto created = Post({client::kNamespaces, "", "", ""}, Obj({{"metadata", Obj({{"name", name}})}}));
  if (!created.ok() && !created.error().IsAlreadyExists() && !client::IsUnreachable(created.error()))
    return {Code::kInvalidArgument, created.error().message()};
  for (const Time end = env().Now() + kPodTime; env().Now() < end; Wait(kPollPeriod)) {
    if (!world_->At("/api/v1/namespaces/" + name + "/serviceaccounts/default").is_null()) return Status::Ok();
  }
  return {Code::kUnavailable, "the namespace " + name + " gets no service account"};
}

// Creating a large CRD costs much less than applying it.
Status HuntCluster::Put(const Value& object) {
  Result<client::ObjectRef> ref = world_->RefTo(object);
  if (!ref.ok()) return {Code::kInvalidArgument, ref.status().message()};
  const std::string name = std::exchange(ref->name, "");
  const auto created = Post(*ref, object);
  if (created.ok()) return Status::Ok();
  if (created.error().IsAlreadyExists()) return world_->Apply(object);
  return {client::IsUnreachable(created.error()) ? Code::kUnavailable : Code::kInvalidArgument,
          object["kind"].str() + " " + name + ": " + created.error().message()};
}

std::set<std::string> HuntCluster::ServedGroups() const {
  std::set<std::string> groups = {""};
  const Value served = world_->At("/apis");
  for (const Value& group : served["groups"].items()) groups.insert(group["name"].str());
  return groups;
}

Result<InstalledOperator> HuntCluster::Install(const ShippedOperator& shipped, const std::function<int(int)>& port_of) {
  std::set<std::string> groups = ServedGroups();
  for (const Value& definition : hunted_.definitions) groups.insert(definition["spec"]["group"].str());
  const Installation installation = InstallationOf(shipped, {groups, port_of, env().Wall()});
  for (Value object : installation.objects) {
    // Only the object of the operator's pod is needed, and its image is not there.
    if (hunted_.has_real_containers && object["kind"] == shipped.workload["kind"] &&
        object["metadata"] == shipped.workload["metadata"]) {
      object = object.With({"spec", "template", "spec", "schedulerName"}, "none");
    }
    if (Status put = Put(object); !put.ok()) return put;
  }
  InstalledOperator installed{.notes = installation.notes};
  const auto has_pod = [&] {
    for (const auto& [key, pod] : mirror_->All("pods")) {
      const bool is_own = key.starts_with(shipped.ns() + "/" + shipped.workload["metadata"]["name"].str() + "-") &&
                          HasLabels(pod, shipped.workload["spec"]["template"]["metadata"]["labels"]);
      if (is_own) installed.pod = pod;
    }
    return !installed.pod.is_null();
  };
  for (const Time end = env().Now() + kPodTime; !cluster_->Pump(has_pod, kPodCheckPeriod);) {
    const Value status = world_->Get(shipped.workload)["status"];
    std::string why;
    for (const Value& condition : status["conditions"].items()) {
      if (condition["type"] == Value("ReplicaFailure")) why = ": " + condition["message"].str();
    }
    if (!why.empty() || env().Now() > end)
      return Status(Code::kInvalidArgument, "the operator's pod is not created" + why);
  }
  // After an upgrade, the pod may still be the earlier one.
  for (const char* field : {"containers", "volumes"})
    installed.pod = installed.pod.With({"spec", field}, shipped.workload["spec"]["template"]["spec"][field]);
  for (const Value& configuration : installation.webhooks) {
    if (Status put = Put(configuration); !put.ok()) return put;
  }
  const auto token = Post({client::kServiceAccounts, shipped.ns(), shipped.service_account(), "token"},
                          Obj({{"spec", Obj({{"expirationSeconds", 86400}})}}));
  if (!token.ok()) return Status(Code::kUnavailable, "cannot get a token: " + token.error().message());
  installed.token = (*token)["status"]["token"].str();
  return installed;
}

std::vector<std::string> HuntCluster::CrashedContainer() const {
  for (const auto& [key, pod] : mirror_->All("pods")) {
    for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
      for (const Value& container : pod["status"][list].items()) {
        const Value& end = container["lastState"]["terminated"];
        if (container["ready"].AsBool() || end.is_null()) continue;
        const std::string name = container["name"].str();
        const auto log = world_->Send("GET", "/api/v1/namespaces/" + pod["metadata"]["namespace"].str() + "/pods/" +
                                                 pod["metadata"]["name"].str() + "/log?tailLines=4&container=" + name);
        std::vector<std::string> lines = {"the container " + name + " of " + key + " exits with code " +
                                          std::to_string(end["exitCode"].AsInt()) + " " + end["message"].str()};
        for (const std::string_view line : Split(log.ok() && log->status == 200 ? Trim(log->body) : "", '\n'))
          lines.push_back("  " + std::string(line));
        return lines;
      }
    }
  }
  return {};
}

void HuntCluster::DropLeases() {
  const Value leases = world_->At("/apis/coordination.k8s.io/v1/leases");
  for (const Value& lease : leases["items"].items()) {
    const std::string ns = lease["metadata"]["namespace"].str();
    const std::string name = lease["metadata"]["name"].str();
    const bool is_of_cluster = ns == "kube-node-lease" ||
                               (ns == "kube-system" && (name == "kube-scheduler" || name == "kube-controller-manager" ||
                                                        name.starts_with("apiserver-")));
    if (!is_of_cluster) (void)world_->Delete(lease.With("apiVersion", "coordination.k8s.io/v1").With("kind", "Lease"));
  }
  // kopf keeps the same in the status of these objects.
  for (const char* plural : {"clusterkopfpeerings", "kopfpeerings"}) {
    const Value peerings = world_->At(std::string("/apis/kopf.dev/v1/") + plural);
    for (const Value& peering : peerings["items"].items()) {
      const client::Resource resource{"kopf.dev", "v1", plural, !peering["metadata"]["namespace"].empty()};
      (void)fixtures::AwaitResponse(*cluster_, kRequestTime, [&](auto done) {
        cluster_->client().Update(client::RefTo(resource, peering), peering.Without("status"), {}, done);
      });
    }
  }
  for (const auto& [key, map] : client::Informer::Objects(mirror_->All("configmaps"))) {
    if (IsLock(map)) (void)world_->Delete(map.With("apiVersion", "v1").With("kind", "ConfigMap"));
  }
}

// Source: Kubernetes DNS-Based Service Discovery. The short forms are those that a pod's search list completes.
std::string HuntCluster::Resolve(const std::string& name) const {
  const size_t suffix = (name + ".").find(".svc.");
  const std::string stem = name.substr(0, suffix);
  const std::vector<std::string_view> labels = Split(stem, '.');
  if (labels.size() < 2 || labels.size() > 3) return "";
  const std::string ns(labels.back());
  const Value& spec = mirror_->Get("services", ns + "/" + std::string(labels[labels.size() - 2]))["spec"];
  if (labels.size() == 2 && spec["clusterIP"] != Value("None")) return spec["clusterIP"].str();
  for (const auto& [key, pod] : mirror_->All("pods")) {
    const bool is_named = labels.size() == 2 || pod["spec"]["hostname"].AsString() == labels[0];
    if (is_named && key.starts_with(ns + "/") && HasLabels(pod, spec["selector"]) && !pod["status"]["podIP"].empty())
      return pod["status"]["podIP"].str();
  }
  return "";
}

bool HuntCluster::HasAddress(const std::string& address) const {
  const auto has = [&](const char* plural, api::Path field) {
    return std::ranges::any_of(mirror_->All(plural),
                               [&](const auto& each) { return each.second.At(field).AsString() == address; });
  };
  return has("pods", {"status", "podIP"}) || has("services", {"spec", "clusterIP"});
}

}  // namespace kp::chaos::operators
