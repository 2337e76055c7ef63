#include "chaos/experiments/runner/plan/peer_choice.h"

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
  return choice;
}

client::ObjectRef PeerChoice::Collection() const {
  return are_nodes ? client::ObjectRef{client::kNodes, "", "", ""} : client::ObjectRef{client::kPods, ns, "", ""};
}

Result<std::string> PeerChoice::Draw(const Value& objects, Random& random) const {
  const api::Selector labels = api::Selector::Parse(selector).value();
  std::vector<std::vector<std::string>> able;
  for (const Value& object : objects.items()) {
    if (!labels.Matches(object["metadata"]["labels"]) || !IsNamedIn(names, object)) continue;
    if (auto addresses = PeerAddresses(object); !addresses.empty()) able.push_back(std::move(addresses));
  }
  // No address would mean every peer.
  if (able.empty()) return Status(Code::kNotFound, "no peer has an address: " + ToString());
  random.Shuffle(able);
  able.resize(share.Of(able.size()));
  std::set<std::string> drawn;
  for (const auto& addresses : able) drawn.insert(addresses.begin(), addresses.end());
  return Join(std::vector<std::string>(drawn.begin(), drawn.end()), ",");
}

std::string PeerChoice::ToString() const {
  std::string text = share.ToString() + (are_nodes ? " of the nodes" : " of the pods in " + ns);
  if (!selector.empty()) text += " with " + selector;
  return names.empty() ? text : text + " named " + Join(names, ", ");
}

}  // namespace kp::chaos
