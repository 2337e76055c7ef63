#include "reference/proxy/ipvs.h"

namespace kp::proxy {
namespace {

using Kind = IpvsChange::Kind;

std::string ServerOf(const Frontend& frontend) {
  const char* option = frontend.protocol == Protocol::kTcp   ? " -t "
                       : frontend.protocol == Protocol::kUdp ? " -u "
                                                             : " --sctp-service ";
  return option + frontend.address.WithPort(frontend.port);
}

void CompareEndpoints(const Frontend& frontend, const VirtualServer& before, const VirtualServer& after,
                      std::vector<IpvsChange>& changes) {
  for (const auto& [endpoint, weight] : after.weights) {
    const auto known = before.weights.find(endpoint);
    if (known != before.weights.end() && known->second == weight) continue;
    const Kind kind = known == before.weights.end() ? Kind::kAddEndpoint : Kind::kEditEndpoint;
    changes.push_back({.kind = kind, .frontend = frontend, .endpoint = endpoint, .weight = weight});
  }
  for (const auto& [endpoint, weight] : before.weights) {
    if (after.weights.contains(endpoint)) continue;
    changes.push_back({.kind = Kind::kDeleteEndpoint, .frontend = frontend, .endpoint = endpoint});
  }
}

}  // namespace

VirtualServers ServersOf(const std::map<Frontend, Target>& targets, const std::string& scheduler) {
  VirtualServers servers;
  for (const auto& [frontend, target] : targets) {
    if (target.endpoints.empty()) continue;
    VirtualServer& server = servers[frontend];
    server.scheduler = scheduler;
    server.affinity_seconds = target.affinity_seconds;
    for (const Endpoint& endpoint : target.endpoints) server.weights[endpoint] = 1;
  }
  return servers;
}

VirtualServers WithLeaving(const VirtualServers& before, VirtualServers wanted) {
  for (const auto& [frontend, server] : before) {
    if (frontend.protocol == Protocol::kUdp) continue;
    VirtualServer& now =
        wanted.try_emplace(frontend, VirtualServer{server.scheduler, server.affinity_seconds, {}}).first->second;
    for (const auto& [endpoint, weight] : server.weights) now.weights.try_emplace(endpoint, 0);
  }
  return wanted;
}

std::vector<IpvsChange> ChangesBetween(const VirtualServers& before, const VirtualServers& after) {
  static const VirtualServer kNone;
  std::vector<IpvsChange> changes;
  for (const auto& [frontend, server] : before) {
    if (!after.contains(frontend)) changes.push_back({.kind = Kind::kDeleteServer, .frontend = frontend});
  }
  for (const auto& [frontend, server] : after) {
    const auto known = before.find(frontend);
    const bool is_new = known == before.end();
    const VirtualServer& old = is_new ? kNone : known->second;
    if (is_new || old.scheduler != server.scheduler || old.affinity_seconds != server.affinity_seconds) {
      changes.push_back({.kind = is_new ? Kind::kAddServer : Kind::kEditServer,
                         .frontend = frontend,
                         .scheduler = server.scheduler,
                         .affinity_seconds = server.affinity_seconds});
    }
    CompareEndpoints(frontend, old, server, changes);
  }
  return changes;
}

std::string Text(const IpvsChange& change) {
  static constexpr const char* kOptions[] = {"-A", "-E", "-D", "-a", "-e", "-d"};  // by kind
  std::string text = kOptions[static_cast<int>(change.kind)] + ServerOf(change.frontend);
  if (!change.scheduler.empty()) text += " -s " + change.scheduler;
  if (change.affinity_seconds > 0) text += " -p " + std::to_string(change.affinity_seconds);
  if (change.kind >= Kind::kAddEndpoint) text += " -r " + Text(change.endpoint);
  const bool has_weight = change.kind == Kind::kAddEndpoint || change.kind == Kind::kEditEndpoint;
  return text + (has_weight ? " -m -w " + std::to_string(change.weight) : "") + "\n";
}

std::string IpvsText(const Rules& rules, const std::string& scheduler) {
  std::string text;
  for (const IpvsChange& change : ChangesBetween({}, ServersOf(rules.targets, scheduler))) text += Text(change);
  return text;
}

}  // namespace kp::proxy
