#include "reference/proxy/iptables.h"

#include <cstdio>

#include "reference/base/random.h"
#include "reference/base/strings.h"

namespace kp::proxy {
namespace {

// All of our chains begin so; the kernel takes names of 28 characters.
constexpr std::string_view kOurs = "KP-";
constexpr char kServices[] = "KP-SERVICES";
constexpr char kPostrouting[] = "KP-POSTROUTING";
constexpr char kRefuse[] = "KP-REFUSE";
constexpr char kMark[] = "0x4000/0x4000";

struct Jump {
  const char* table;
  const char* from;
  const char* to;
};
constexpr Jump kJumps[] = {{"nat", "PREROUTING", kServices},     {"nat", "OUTPUT", kServices},
                           {"nat", "POSTROUTING", kPostrouting}, {"filter", "INPUT", kRefuse},
                           {"filter", "FORWARD", kRefuse},       {"filter", "OUTPUT", kRefuse}};

// `letters`: for TCP, UDP and SCTP.
std::string ChainOf(const Frontend& frontend, const char* letters = "TUS") {
  const char letter = letters[frontend.protocol == Protocol::kTcp ? 0 : frontend.protocol == Protocol::kUdp ? 1 : 2];
  char hash[17];  // an IPv6 address is too long for a name
  std::snprintf(hash, sizeof hash, "%016llx", static_cast<unsigned long long>(StableHash(frontend.address.Bytes())));
  const std::string address = frontend.address.is_v4() ? frontend.address.ToString() : hash;
  return std::string(kOurs) + letter + address + ":" + std::to_string(frontend.port);
}

std::string Alone(const Ip& address) { return Cidr(address, address.bits()).ToString(); }

std::string MatchOf(const Frontend& frontend) {
  const std::string protocol(NameOf(frontend.protocol));
  return "-d " + Alone(frontend.address) + " -p " + protocol + " -m " + protocol + " --dport " +
         std::to_string(frontend.port);
}

// The share of the connections that are left which this one of `left` endpoints takes.
std::string Share(size_t left) {
  if (left == 1) return "";
  char text[64];
  std::snprintf(text, sizeof text, " -m statistic --mode random --probability %.10f", 1.0 / static_cast<double>(left));
  return text;
}

void AddChain(const std::string& chain, const Frontend& frontend, const Target& target, std::string& text) {
  const std::string rule = "-A " + chain;
  const std::string protocol = " -p " + std::string(NameOf(frontend.protocol));
  if (target.endpoints.empty()) {  // the table nat cannot drop
    text += rule + " -j MARK --or-mark 0x8000\n";
    return;
  }
  for (const Cidr& range : target.allowed) {
    text += rule + " -s " + range.ToString() + " -j MARK --or-mark 0x10000\n";
  }
  if (!target.allowed.empty()) {
    text += rule + " -m mark ! --mark 0x10000/0x10000 -j MARK --or-mark 0x8000\n";
    text += rule + " -m mark ! --mark 0x10000/0x10000 -j RETURN\n";
  }
  if (target.masquerade) text += rule + " -j MARK --or-mark 0x4000\n";
  const auto list = [&](const Endpoint& endpoint) { return Text(endpoint) + "-" + ChainOf(frontend).substr(3); };
  const auto send = [&](const Endpoint& endpoint) {
    const std::string remember = target.affinity_seconds > 0 ? " -m recent --name " + list(endpoint) + " --set" : "";
    return remember + " -j DNAT --to-destination " + Text(endpoint) + "\n";
  };
  for (const Endpoint& endpoint : target.endpoints) {
    if (target.affinity_seconds == 0) break;
    text += rule + protocol + " -m recent --name " + list(endpoint) + " --rcheck --seconds " +
            std::to_string(target.affinity_seconds) + " --reap" + send(endpoint);
  }
  for (size_t i = 0; i < target.endpoints.size(); ++i) {
    text += rule + protocol + Share(target.endpoints.size() - i) + send(target.endpoints[i]);
  }
}

// Before the rule for all others. Its chain leaves addresses as they are; here only some clients lose theirs.
void AddLocalClients(const Frontend& frontend, const Target& target, std::set<std::string>& chains, std::string& text) {
  if (target.local_clients.empty()) return;
  const std::string chain = ChainOf(frontend, "tus");
  chains.insert(chain);
  for (const LocalClients& clients : target.local_clients) {
    const std::string rule =
        std::string("-A ") + kServices + " " + MatchOf(frontend) + " -s " + clients.range.ToString() + " -j ";
    if (clients.masquerade) text += rule + "MARK --or-mark 0x4000\n";
    text += rule + chain + "\n";
  }
  AddChain(chain, frontend, ForLocal(target, {}), text);
}

void AddJumps(std::string_view table, IptablesState& state, std::string& text) {
  for (const Jump& jump : kJumps) {
    if (jump.table != table) continue;
    if (!state.jumps.insert(std::string(jump.table) + " " + jump.from).second) continue;
    text += std::string("-I ") + jump.from + " -j " + jump.to + "\n";
  }
}

}  // namespace

IptablesState ReadIptables(std::string_view saved) {
  IptablesState state;
  std::string table;
  for (std::string_view line : Split(saved, '\n')) {
    if (ConsumePrefix(line, "*")) table = line;
    if (table == "nat" && line.starts_with(":" + std::string(kOurs))) {
      state.chains.emplace(line.substr(1, line.find(' ') - 1));
    }
    for (const Jump& jump : kJumps) {
      if (table != jump.table || line != std::string("-A ") + jump.from + " -j " + jump.to) continue;
      state.jumps.insert(std::string(jump.table) + " " + jump.from);
    }
  }
  return state;
}

std::string IptablesText(const Rules& rules, IptablesState& state) {
  std::set<std::string> chains = {kServices, kPostrouting};
  std::string services;
  std::string refused;
  for (const auto& [frontend, target] : rules.targets) {
    AddLocalClients(frontend, target, chains, services);
    if (target.endpoints.empty() && target.nobody == Target::Nobody::kReject) {
      refused += std::string("-A ") + kRefuse + " " + MatchOf(frontend) + " -j REJECT" +
                 (frontend.protocol == Protocol::kTcp ? " --reject-with tcp-reset\n" : "\n");
      continue;
    }
    chains.insert(ChainOf(frontend));
    services += std::string("-A ") + kServices + " " + MatchOf(frontend) + " -j " + ChainOf(frontend) + "\n";
    AddChain(ChainOf(frontend), frontend, target, services);
  }
  std::string text = "*nat\n";
  state.chains.merge(std::set<std::string>(chains));
  // To name a chain is to make it, or to empty it.
  for (const std::string& chain : state.chains) text += ":" + chain + " - [0:0]\n";
  text += services + "-A " + kPostrouting + " -m mark --mark " + kMark + " -j MASQUERADE\n";
  for (const Ip& address : rules.local_endpoints) {
    const std::string itself = Alone(address);
    text += std::string("-A ") + kPostrouting + " -s " + itself + " -d " + itself + " -j MASQUERADE\n";
  }
  AddJumps("nat", state, text);
  for (const std::string& chain : state.chains) {
    if (!chains.contains(chain)) text += "-X " + chain + "\n";
  }
  state.chains = std::move(chains);
  text += std::string("COMMIT\n*filter\n:") + kRefuse + " - [0:0]\n";
  text += std::string("-A ") + kRefuse + " -m mark --mark 0x8000/0x8000 -j DROP\n" + refused;
  AddJumps("filter", state, text);
  return text + "COMMIT\n";
}

std::string IptablesRemoval(std::string_view saved) {
  std::string text;
  std::string table;
  std::string emptied;
  std::string unhooked;
  std::string removed;
  for (std::string_view line : Split(saved, '\n')) {
    if (line.starts_with('*')) table = line;
    if (line.starts_with(":" + std::string(kOurs))) {
      const std::string chain(line.substr(1, line.find(' ') - 1));
      emptied += ":" + chain + " - [0:0]\n";
      removed += "-X " + chain + "\n";
    }
    for (const Jump& jump : kJumps) {
      const std::string rule = std::string(jump.from) + " -j " + jump.to;
      if (line == "-A " + rule) unhooked += "-D " + rule + "\n";
    }
    if (line != "COMMIT" || removed.empty()) continue;
    text += table + "\n" + emptied + unhooked + removed + "COMMIT\n";
    for (std::string* part : {&emptied, &unhooked, &removed}) part->clear();
  }
  return text;
}

}  // namespace kp::proxy
