#include "chaos/experiments/runner/plan/peer_choice.h"

#include <algorithm>
#include <set>

#include "reference/api/selectors/selector.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

std::vector<std::string> PeerAddresses(const Value& object) {
  std::vector<std::string> addresses;
  // The address of a pod that has ended may be another's by now.
  if (api::PodView(object).HasEnded()) return addresses;
  for (const Value& each : object["status"]["podIPs"].items()) addresses.push_back(each["ip"].str());
  for (const Value& each : object["status"]["addresses"].items()) {
    if (each["type"].AsString().ends_with("IP")) addresses.push_back(each["address"].str());
  }
  return addresses;
}

// A pod in the host's network has the address of its node, which other traffic shares.
std::set<std::string> AddressesBehind(const Value& service, const Value& pods) {
  std::set<std::string> addresses;
  const Value& selector = service["spec"]["selector"];
  for (const Value& pod : pods.items()) {
    if (selector.empty() || api::PodView(pod).HostNetwork()) continue;
    if (!api::Selector::FromLabels(selector).Matches(pod["metadata"]["labels"])) continue;
    for (std::string& address : PeerAddresses(pod)) addresses.insert(std::move(address));
  }
  return addresses;
}

}  // namespace

Result<PeerChoice> PeerChoice::Parse(const Value& text) {
  const auto share = Share::Parse(text["count"]);
  if (!share.ok()) return Status(Code::kInvalidArgument, "peers.count: " + share.status().message());
  PeerChoice choice{.are_nodes = text["kind"].AsString() == "Node",
                    .ns = text["namespace"].str(),
                    .selector = text["selector"].str(),
                    .share = *share};
  if (const auto selector = api::Selector::Parse(choice.selector); !selector.ok()) {
    return Status(Code::kInvalidArgument, "peers.selector: " + selector.status().message());
  }
  for (const Value& name : text["names"].items()) choice.names.push_back(name.str());
  if (const std::string service = text["service"].str(); !service.empty()) {
    if (choice.are_nodes || !choice.selector.empty() || !choice.names.empty() || text["count"].AsString() != "all")
      return Status(Code::kInvalidArgument, "peers.service cannot be combined with kind, selector, names or count");
    const size_t slash = service.find('/');
    if (slash != std::string::npos) choice.ns = service.substr(0, slash);
    choice.service = service.substr(slash + 1);
  }
  return choice;
}

client::ObjectRef PeerChoice::Collection() const {
  return are_nodes ? client::ObjectRef{client::kNodes, "", "", ""} : client::ObjectRef{client::kPods, ns, "", ""};
}

Result<std::string> PeerChoice::Draw(const Value& objects, Random& random, const Value& services) const {
  const api::Selector labels = api::Selector::Parse(selector).value();
  std::set<std::string> drawn;
  std::vector<std::vector<std::string>> able;
  for (const Value& object : objects.items()) {
    if (!service.empty() || !labels.Matches(object["metadata"]["labels"]) || !IsNamedIn(names, object)) continue;
    if (auto addresses = PeerAddresses(object); !addresses.empty()) able.push_back(std::move(addresses));
  }
  random.Shuffle(able);
  able.resize(share.Of(able.size()));
  for (const auto& addresses : able) drawn.insert(addresses.begin(), addresses.end());
  const std::set<std::string> of_pods = drawn;
  for (const Value& each : services.items()) {
    const std::set<std::string> behind = AddressesBehind(each, objects);
    const bool is_named = each["metadata"]["name"].AsString() == service;
    if (!is_named && (behind.empty() || !std::ranges::includes(of_pods, behind))) continue;
    drawn.insert(behind.begin(), behind.end());
    for (const Value& address : each["spec"]["clusterIPs"].items()) drawn.insert(address.str());
  }
  drawn.erase("None");
  // No address would mean every peer.
  if (drawn.empty()) return Status(Code::kNotFound, "no peer has an address: " + ToString());
  return Join(std::vector<std::string>(drawn.begin(), drawn.end()), ",");
}

std::optional<PeerChoice> PeerChoice::OfHostName(std::string_view name) {
  const std::vector<std::string_view> labels = Split(name, '.');
  if (labels.size() < 3 || labels[2] != "svc" || name.find(',') != std::string_view::npos) return std::nullopt;
  return PeerChoice{.ns = std::string(labels[1]), .share = *Share::Parse("all"), .service = std::string(labels[0])};
}

std::string PeerChoice::ToString() const {
  if (!service.empty()) return "the Service " + service + " in " + ns;
  std::string text = share.ToString() + (are_nodes ? " of the nodes" : " of the pods in " + ns);
  if (!selector.empty()) text += " with " + selector;
  return names.empty() ? text : text + " named " + Join(names, ", ");
}

}  // namespace kp::chaos
