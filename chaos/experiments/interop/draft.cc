#include "chaos/experiments/interop/draft.h"

#include <algorithm>
#include <map>

#include "chaos/agent/host/host_names.h"
#include "reference/api/ip_address.h"
#include "reference/base/strings.h"

namespace kp::chaos::interop {

using api::Obj;
using api::Value;

namespace {

constexpr size_t kMostFaults = 1000;
// Agents take a moment to begin a fault, and to end it.
constexpr Duration kSlack = 30s;

constexpr std::string_view kIsReady =
    "has(each.status.conditions) && each.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')";
constexpr std::string_view kIsAtWork = "!has(each.metadata.deletionTimestamp) && each.status.phase != 'Succeeded'";

Value ObjectsOf(const Targets& targets) {
  Value objects = targets.are_nodes ? Obj({{"kind", "Node"}}) : Value::EmptyObject();
  if (!targets.ns.empty()) objects = objects.With("namespace", targets.ns);
  if (!targets.selector.empty()) objects = objects.With("selector", targets.selector);
  if (!targets.names.empty())
    objects = objects.With("names", Value::Array({targets.names.begin(), targets.names.end()}));
  return targets.container.empty() ? objects : objects.With("container", targets.container);
}

}  // namespace

void Draft::AddFaults(const std::vector<Value>& faults, const Targets& targets, Duration at,
                      std::optional<Duration> lasts) {
  const std::string draw = "together-" + std::to_string(faults_.size() + 1);
  for (Value fault : faults) {
    fault = fault.With("objects", ObjectsOf(targets)).With("count", targets.count).With("at", FormatDuration(at));
    // A list of peers, ports or names is one fault in the other tool, so it is enough that one of them is hit.
    const auto is_alike = [&](const Value& other) { return other["fault"] == fault["fault"]; };
    if (is_repeating || std::ranges::count_if(faults, is_alike) > 1) fault = fault.With("optional", true);
    if (lasts) fault = fault.With("for", FormatDuration(*lasts));
    faults_.push_back(faults.size() > 1 ? fault.With("draw", draw) : fault);
  }
  end_ = std::max(end_, at + lasts.value_or(Duration(0)));
}

bool Draft::is_full() const { return faults_.size() >= kMostFaults; }

// A pod that is named may come back under another name, so its whole namespace is asked about.
void Draft::ExpectReady(const Targets& targets) {
  Value object = Obj({{"apiVersion", "v1"}, {"kind", targets.are_nodes ? "Node" : "Pod"}});
  if (!targets.ns.empty()) object = object.With("namespace", targets.ns);
  if (!targets.selector.empty()) object = object.With("selector", targets.selector);
  const std::string items = targets.are_nodes ? ".items" : ".items.filter(each, " + std::string(kIsAtWork) + ")";
  const std::string expect = "self" + items + ".size() > 0 && self" + items + ".size() >= before" + items +
                             ".size() && self" + items + ".all(each, " + std::string(kIsReady) + ")";
  const std::string name = (targets.are_nodes    ? "the nodes"
                            : targets.ns.empty() ? "the pods"
                                                 : "the pods of " + targets.ns) +
                           (targets.selector.empty() ? "" : " with " + targets.selector) + " are ready, and no fewer";
  const Value probe = Obj({{"name", name}, {"object", object}, {"expect", expect}});
  if (std::ranges::find(ready_, probe) == ready_.end()) ready_.push_back(probe);
}

Value Draft::AddedTo(const Value& experiment) const {
  Value spec = experiment["spec"];
  std::vector<Value> probes = spec.Has("steadyState") ? std::vector<Value>() : ready_;
  probes.insert(probes.end(), probes_.begin(), probes_.end());
  for (const Value& probe : probes) {
    const Value whole = probe.Has("mayFailFor") ? probe : probe.With("mayFailFor", FormatDuration(end_ + kSlack));
    spec = spec.With("steadyState", spec["steadyState"].Append(whole));
  }
  for (const Value& fault : faults_) spec = spec.With("faults", spec["faults"].Append(fault));
  // As long as Litmus waits for an application.
  if (!spec.Has("recoverWithin")) spec = spec.With("recoverWithin", FormatDuration(recover_within.value_or(3min)));
  return experiment.With("spec", spec);
}

// Source: tc(8), PARAMETERS, RATES.
int64_t RateOf(const Field& field, std::string_view otherwise) {
  static const std::map<std::string, int64_t> kBits = {
      {"bit", 1}, {"kbit", 1'000}, {"mbit", 1'000'000}, {"gbit", 1'000'000'000},
      {"bps", 8}, {"kbps", 8'000}, {"mbps", 8'000'000}, {"gbps", 8'000'000'000}};
  const std::string text = Lower(Trim(field.Text(otherwise)));
  const size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  const auto unit = kBits.find(std::string(Trim(text.substr(digits))));
  const int64_t number = ParseInt(text.substr(0, digits)).value_or(0);
  if (unit != kBits.end() && number < 1'000'000'000 && number * unit->second >= 8) return number * unit->second / 8;
  field.Refuse("expected a rate like 1mbit or 100kbps, got " + Quote(text));
  return 1;
}

Value WithPeer(const Value& fault, const Field& field, std::string_view peer) {
  Value narrowed = fault;
  if (const size_t colon = peer.find(':'); colon != peer.npos && colon == peer.rfind(':')) {
    const int64_t port = ParseInt(peer.substr(colon + 1)).value_or(0);
    if (port < 1 || port > 65535) field.Refuse(Quote(peer) + " has no valid port");
    narrowed = narrowed.With("port", port);
    peer = peer.substr(0, colon);
  }
  if (peer.ends_with(".svc") || peer.find(".svc.") != peer.npos) {
    field.Refuse(Quote(peer) + " is a Service, whose name nodes cannot look up: give its address");
  } else if (IsHostName(peer)) {
    field.Differs("each node looks names up once, when the fault begins");
  } else if (api::AddressBytes(peer.substr(0, peer.find('/'))).empty()) {
    field.Refuse(Quote(peer) + " is not an IP address, a CIDR range or a fully qualified host name");
  }
  return narrowed.With("peer", peer);
}

Value WithPeers(const Value& fault, const Targets& peers) {
  return fault.With("peers", ObjectsOf(peers).With("count", peers.count));
}

void NoteSeparateQueues(const Field& field, const Value& fault) {
  const std::string_view name = fault["fault"].AsString();
  if (name == "partition") return;
  field.Differs(name == "bandwidth" ? "the rate applies to each destination and port, and not to their sum"
                                    : "a packet that matches several destinations or ports is hit once for each");
}

std::vector<std::string> Listed(std::string_view text) {
  std::vector<std::string> parts;
  for (const std::string_view part : Split(text, ',')) {
    if (!Trim(part).empty()) parts.emplace_back(Trim(part));
  }
  return parts;
}

}  // namespace kp::chaos::interop
