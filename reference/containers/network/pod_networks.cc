#include "reference/containers/network/pod_networks.h"

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/containers/network/network_selection.h"

namespace kp::containers {

using api::Arr;
using api::Obj;
using api::Value;
using kubelet::Sandbox;
using kubelet::SandboxConfig;

namespace {

constexpr char kOwnNetwork[] = "kubeproof";  // what the node's bridge is called in a pod's list of networks

std::string ArgumentsOf(const SandboxConfig& pod, const std::string& id) {
  return "IgnoreUnknown=1;K8S_POD_NAMESPACE=" + pod.ns + ";K8S_POD_NAME=" + pod.name +
         ";K8S_POD_INFRA_CONTAINER_ID=" + id + ";K8S_POD_UID=" + pod.uid;
}

Value PortMappingsOf(const SandboxConfig& pod) {
  Value list = Value::EmptyArray();
  for (const kubelet::HostPort& port : pod.host_ports) {
    list = list.Append(Obj({{"hostPort", port.number},
                            {"containerPort", port.container_port},
                            {"protocol", Lower(port.protocol)},
                            {"hostIP", port.ip}}));
  }
  return list;
}

// As if a plugin had made it.
CniAttachment OwnAttachment(const Sandbox& sandbox) {
  const Value ips = Arr({Obj({{"address", sandbox.ip}}), Obj({{"address", sandbox.second_ip}})});
  return {.name = kOwnNetwork, .interface = kFirstInterface, .network = {}, .result = Obj({{"ips", ips}})};
}

}  // namespace

struct PodNetworks::Work {
  SandboxConfig config;
  PodSpec spec;
  std::map<std::string, std::string> files;
  Completion<Result<Sandbox>> done;
  std::vector<NetworkSelection> selections = {};
  std::vector<CniAttachment> attachments = {};
  Sandbox sandbox = {};
};

PodNetworks::PodNetworks(runtime::Env& env, const std::string& node_folder, const NodeNetwork& network,
                         PodSupervisors& pods, PodNetworkOptions options)
    : env_(env),
      folder_(node_folder + "/cni"),
      network_(network),
      pods_(pods),
      options_(std::move(options)),
      attachments_(env, folder_ + "/pods", network.path(), options_.plugin_folders) {
  pods_.OnLost([this](const std::string& id) {
    if (!starting_.contains(id)) attachments_.Delete(id, [] {});
    on_lost_(id);
  });
}

void PodNetworks::Recover(Completion<std::vector<kubelet::FoundPod>> done) {
  pods_.Recover([this, done = std::move(done)](std::vector<kubelet::FoundPod> found) {
    const std::vector<std::string> known = attachments_.pods();
    std::set<std::string> left(known.begin(), known.end());
    std::vector<kubelet::FoundPod> whole;
    for (kubelet::FoundPod& pod : found) {
      const std::string id = pod.sandbox.id;
      const bool has_plugins = left.erase(id) > 0;
      const bool is_held = has_plugins && attachments_.Hold(id, pods_.NetworkOf(id)).ok();
      if (has_plugins ? is_held && TakeAddresses(pod.sandbox).ok() : !pod.sandbox.ip.empty()) {
        whole.push_back(std::move(pod));
      } else {
        Remove(id, [](const Status&) {});
      }
    }
    for (const std::string& id : left) attachments_.Delete(id, [] {});
    done(std::move(whole));
  });
}

void PodNetworks::Remove(const std::string& id, Completion<Status> done) {
  pods_.Remove(id, alive_.Wrap([this, id, done = std::move(done)](const Status& removed) {
    attachments_.Delete(id, [done, removed] { done(removed); });
  }));
}

void PodNetworks::Run(const SandboxConfig& config, PodSpec spec, std::map<std::string, std::string> files,
                      Completion<Result<Sandbox>> done) {
  const bool wants_more = options_.client != nullptr && !config.networks.empty();
  if (config.host_network || (options_.config_folder.empty() && !wants_more))
    return pods_.Run(std::move(spec), files, std::move(done));
  const auto work = std::make_shared<Work>(Work{config, std::move(spec), std::move(files), std::move(done)});
  starting_.insert(work->spec.id);
  if (!options_.config_folder.empty()) {
    const Result<CniAttachment> first = FirstAttachment(config);
    if (!first.ok()) return Finish(work, {Code::kUnavailable, "network is not ready: " + first.status().message()});
    work->attachments.push_back(WithOwnState(*first));
    work->spec.bridge.clear();
  }
  auto selections = ParseNetworkSelections(wants_more ? config.networks : "", config.ns);
  if (!selections.ok()) return Finish(work, selections.status());
  work->selections = std::move(*selections);
  FindDefinitions(work, 0);
}

// The folder is read for each pod: whoever installs a network may come after the kubelet.
Result<CniAttachment> PodNetworks::FirstAttachment(const SandboxConfig& config) const {
  const Result<Value> network = LoadCniNetwork(options_.config_folder);
  if (!network.ok()) return network.status();
  if (HasCapability(*network, "ipRanges") && !network_.ready())
    return Status(Code::kUnavailable, "the node has no pod subnet");
  Value ranges = Value::EmptyArray();
  for (const api::Cidr& subnet : network_.subnets())
    ranges = ranges.Append(Arr({Obj({{"subnet", subnet.ToString()}})}));
  return CniAttachment{.name = (*network)["name"].str(),
                       .interface = kFirstInterface,
                       .network = *network,
                       .capabilities = Obj({{"ipRanges", ranges}, {"portMappings", PortMappingsOf(config)}})};
}

// Nodes with networks of their own share a machine, but not the addresses that host-local notes in its usual folder.
CniAttachment PodNetworks::WithOwnState(CniAttachment attachment) const {
  if (network_.path().empty()) return attachment;
  Value plugins = Value::EmptyArray();
  for (const Value& plugin : attachment.network["plugins"].items()) {
    const bool is_shared = plugin["ipam"]["type"].AsString() == "host-local" && plugin["ipam"]["dataDir"].empty();
    plugins = plugins.Append(is_shared ? plugin.With({"ipam", "dataDir"}, folder_ + "/networks") : plugin);
  }
  attachment.network = attachment.network.With("plugins", plugins);
  return attachment;
}

void PodNetworks::FindDefinitions(const SharedWork& work, size_t next) {
  if (next == work->selections.size()) return Start(work);
  const NetworkSelection& selection = work->selections[next];
  options_.client->Get({kNetworkAttachmentDefinitions, selection.ns, selection.name, ""},
                       alive_.Wrap([this, work, next](const api::ApiResult<Value>& definition) {
                         if (!definition.ok()) return Finish(work, {Code::kUnavailable, definition.error().message()});
                         const Result<CniAttachment> attachment = AttachmentOf(work->selections[next], *definition);
                         if (!attachment.ok()) return Finish(work, attachment.status());
                         work->attachments.push_back(WithOwnState(*attachment));
                         FindDefinitions(work, next + 1);
                       }));
}

void PodNetworks::Start(const SharedWork& work) {
  const std::string id = work->spec.id;
  if (work->attachments.empty()) {
    starting_.erase(id);
    return pods_.Run(work->spec, work->files, work->done);
  }
  const Status planned = attachments_.Plan(id, ArgumentsOf(work->config, id), work->attachments);
  if (!planned.ok()) return Finish(work, planned);
  pods_.Run(work->spec, work->files, alive_.Wrap([this, work, id](const Result<Sandbox>& sandbox) {
    const Status held = sandbox.ok() ? attachments_.Hold(id, pods_.NetworkOf(id)) : sandbox.status();
    if (!held.ok()) return Finish(work, held);
    work->sandbox = *sandbox;
    attachments_.Add(id, [this, work](const Status& added) {
      const Status taken = added.ok() ? TakeAddresses(work->sandbox) : added;
      taken.ok() && !work->selections.empty() ? Report(work) : Finish(work, taken);
    });
  }));
}

Status PodNetworks::TakeAddresses(Sandbox& sandbox) {
  const std::vector<CniAttachment>* all = attachments_.Find(sandbox.id);
  if (all == nullptr) return {Code::kFailedPrecondition, "the pod's networks are not complete"};
  if (all->front().interface != kFirstInterface) return Status::Ok();
  const auto is_ipv6 = [](const std::string& address) { return address.find(':') != std::string::npos; };
  for (const std::string& address : AddressesOf(all->front())) {
    if (sandbox.ip.empty()) sandbox.ip = address;
    if (sandbox.second_ip.empty() && is_ipv6(address) != is_ipv6(sandbox.ip)) sandbox.second_ip = address;
  }
  if (sandbox.ip.empty()) return {Code::kUnknown, "network " + all->front().name + " has given eth0 no address"};
  return pods_.SetAddresses(sandbox);
}

// Before any container starts, which may read it through the downward API.
void PodNetworks::Report(const SharedWork& work) {
  Value networks = work->spec.bridge.empty() ? Value::EmptyArray() : Arr({StatusOf(OwnAttachment(work->sandbox))});
  for (const CniAttachment& each : *attachments_.Find(work->spec.id)) networks = networks.Append(StatusOf(each));
  const Value patch = Obj({{"metadata", Obj({{"annotations", Obj({{kNetworkStatus, api::ToPrettyJson(networks)}})}})}});
  options_.client->Patch(
      {client::kPods, work->config.ns, work->config.name, ""}, client::PatchType::kMerge, patch, {},
      alive_.Wrap([this, work](const api::ApiResult<Value>& pod) {
        // A static pod runs without its mirror, too.
        if (pod.ok() || pod.error().code() == 404) return Finish(work, Status::Ok());
        Finish(work, {Code::kUnavailable, std::string("write ") + kNetworkStatus + ": " + pod.error().message()});
      }));
}

void PodNetworks::Finish(const SharedWork& work, const Status& status) {
  const std::string id = work->spec.id;
  starting_.erase(id);
  if (status.ok() && pods_.Find(id) != nullptr) return work->done(work->sandbox);
  const Status why = status.ok() ? Status(Code::kUnavailable, "the pod's supervisor has ended") : status;
  Remove(id, [work, why](const Status&) { work->done(why); });
}

}  // namespace kp::containers
