#include "conformance/engine/confirmations.h"

#include <algorithm>

#include "conformance/selection.h"
#include "reference/base/strings.h"

namespace kp::conformance {

// conformance/releases/confirmed.txt
std::vector<std::pair<std::string_view, std::string_view>> EmbeddedConfirmations();

namespace {

// The capabilities that Kubernetes itself does not bring, and what provides them.
constexpr std::pair<std::string_view, std::string_view> kAddOnsByCapability[] = {
    {"cloud", "a cloud controller manager"},
    {"storage-driver", "a CSI driver"},
    {"device-driver", "a DRA driver"},
    {"default-storage-class", "a volume provisioner"},
    {"metrics-api", "a metrics server"},
    {"load-balancer", "a load balancer"},
    {"network-policies", "a network plugin with NetworkPolicies"},
    {"ingress", "an Ingress or Gateway controller"},
};

bool HasNeed(const Entry& entry, std::string_view capability) {
  return std::ranges::find(entry.needs, capability, &Need::capability) != entry.needs.end();
}

}  // namespace

std::string_view NameOf(Confirmation::State state) {
  constexpr std::string_view kNames[] = {"confirmed",       "store",           "roadmap",
                                         "newer",           "needs-add-on",    "needs-simulated-time",
                                         "needs-simulator", "known-deviation", "unconfirmed"};
  return kNames[static_cast<size_t>(state)];
}

Confirmations::Confirmations(std::string_view table) {
  for (const std::string_view line : Split(table, '\n')) {
    if (line.empty() || line.starts_with('#')) continue;
    const std::vector<std::string_view> words = Split(line, ' ');
    releases_[std::string(words.front())] = {words.begin() + 1, words.end()};
    for (const std::string_view word : words) newest_ = std::max(newest_, MinorRelease(word).value_or(0));
  }
}

const Confirmations& Confirmations::Builtin() {
  static const Confirmations kBuiltin(EmbeddedConfirmations().front().second);
  return kBuiltin;
}

Confirmation Confirmations::Of(const Entry& entry) const {
  using enum Confirmation::State;
  std::vector<std::string> passed;
  std::vector<std::string> deviating;
  if (const auto found = releases_.find(entry.id); found != releases_.end()) {
    for (const std::string& word : found->second) {
      word.starts_with('!') ? deviating.push_back(word.substr(1)) : passed.push_back(word);
    }
  }
  if (!passed.empty()) return {kConfirmed, passed, ""};
  if (!deviating.empty()) return {kDeviation, {}, "a known deviation of " + Join(deviating, ", ")};
  if (entry.area() == "store") return {kStore, {}, "describes etcd"};
  if (entry.profile == "roadmap") return {kRoadmap, {}, "a feature that Kubernetes does not have"};
  if (MinorRelease(entry.since).value_or(0) > newest_) return {kNewer, {}, "new in " + entry.since};
  for (const auto& [capability, add_on] : kAddOnsByCapability) {
    if (HasNeed(entry, capability)) return {kAddOn, {}, "needs " + std::string(add_on)};
  }
  if (entry.runs_on == std::vector<std::string>{"sim"} && HasNeed(entry, "fast-time")) {
    return {kSimulatedTime, {}, "needs simulated time"};
  }
  if (HasNeed(entry, "simulated-runtime")) return {kSimulator, {}, "needs simulated containers"};
  if (entry.runs_on == std::vector<std::string>{"sim"} && HasNeed(entry, "faults")) {
    return {kSimulator, {}, "needs the faults of a simulated network"};
  }
  if (entry.runs_on == std::vector<std::string>{"sim"} && HasNeed(entry, "metrics-ports")) {
    return {kSimulator, {}, "needs a port of a node that tests can only reach in the simulator"};
  }
  return {kUnconfirmed, {}, "not confirmed"};
}

}  // namespace kp::conformance
