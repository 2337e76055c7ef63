#include "chaos/agent/host/iptables_rules.h"

#include <unistd.h>

#include <vector>

#include "chaos/agent/host/socket_owners.h"
#include "reference/base/strings.h"
#include "reference/proxy/kernel/command.h"

namespace kp::chaos {
namespace {

using Arguments = std::vector<std::string>;

// An injector has no PATH.
constexpr const char* kIptablesFolders[] = {"/usr/sbin/", "/sbin/", "/usr/bin/"};

// ip6tables-legacy for iptables-legacy.
std::string ForVersion6(std::string program) {
  const size_t name = program.rfind("iptables");
  return name == std::string::npos ? program : program.insert(name + 2, "6");
}

enum class IpVersion : unsigned char { k4, k6 };

Arguments Joined(Arguments first, const Arguments& second) {
  first.insert(first.end(), second.begin(), second.end());
  return first;
}

std::string AgentBit() { return std::to_string(kAgentConnection) + "/" + std::to_string(kAgentConnection); }

// Without /etc/protocols, iptables knows only a few names.
std::string NameOfProtocol(char protocol) {
  if (protocol == kIgmp) return std::to_string(kIgmp);
  return protocol == kTcp ? "tcp" : protocol == kUdp ? "udp" : "icmpv6";
}

Arguments ConditionsOf(const PacketMatch& match) {
  Arguments rule;
  const auto add = [&rule](const Arguments& more) { rule.insert(rule.end(), more.begin(), more.end()); };
  if (!match.in_link.empty()) add({"-i", match.in_link});
  if (!match.out_link.empty()) add({"-o", match.out_link});
  if (match.protocol != kAnyProtocol) add({"-p", NameOfProtocol(match.protocol)});
  if (match.source_port != 0) add({"--sport", std::to_string(match.source_port)});
  if (match.destination_port != 0) add({"--dport", std::to_string(match.destination_port)});
  if (match.icmp_type != 0) add({"--icmpv6-type", std::to_string(match.icmp_type)});
  if (match.is_reset) add({"--tcp-flags", "RST", "RST"});
  if (match.client_port != 0) add({"-m", "conntrack", "--ctorigsrcport", std::to_string(match.client_port)});
  if (match.server_port != 0) add({"-m", "conntrack", "--ctorigdstport", std::to_string(match.server_port)});
  if (match.mark != 0) add({"-m", "mark", "--mark", std::to_string(match.mark)});
  if (match.of_agent) add({"-m", "connmark", "--mark", AgentBit()});
  return rule;
}

// Runs iptables, and records how to undo each change before making it. It does nothing after the first error.
class IptablesChanges {
 public:
  IptablesChanges(const IptablesPlace& place, const std::string& name, UndoRecord& record)
      : place_(place), name_(name), record_(record) {}

  void AddToBuiltIn(const char* table, const char* verb, const std::string& chain, const Arguments& rule) {
    const Arguments named = Joined(rule, {"-m", "comment", "--comment", name_});
    UndoBy(Joined({table, "-D", chain}, named));
    Run(Joined({table, verb, chain}, named));
  }

  void AddChain(const std::string& chain, const std::vector<Arguments>& rules) {
    UndoBy({"mangle", "-X", chain});
    UndoBy({"mangle", "-F", chain});
    Run({"mangle", "-N", chain});
    for (const Arguments& rule : rules) Run(Joined({"mangle", "-A", chain}, rule));
  }

  const Status& status() const { return status_; }

 private:
  Arguments Command(const Arguments& words) const { return Joined({place_.program, "-w", "-t"}, words); }
  void UndoBy(const Arguments& words) {
    if (status_.ok()) status_ = record_.Add(RemoveRule(place_.pid, place_.network, Command(words)));
  }
  void Run(const Arguments& words) {
    if (status_.ok()) status_ = proxy::RunCommandNow(place_.network, Command(words), "").status();
  }

  const IptablesPlace& place_;
  const std::string& name_;
  UndoRecord& record_;
  Status status_;
};

std::vector<Arguments> QueueRules(Hook hook, IpVersion version, const PacketFault& fault,
                                  const std::vector<PacketMatch>& agent) {
  std::vector<PacketMatch> spared = SparedAt(hook, fault);
  if (hook != Hook::kForward) spared.insert(spared.end(), agent.begin(), agent.end());
  std::vector<Arguments> rules;
  for (const PacketMatch& match : spared) {
    if (match.protocol != kIcmpV6 || version == IpVersion::k6)
      rules.push_back(Joined(ConditionsOf(match), {"-j", "RETURN"}));
  }
  for (const PacketMatch& match : SelectedAt(hook, fault)) {
    Arguments rule = ConditionsOf(match);
    if (!fault.peer.empty()) rule = Joined(rule, {match.leaves ? "-d" : "-s", fault.peer});
    rules.push_back(Joined(rule, {"-j", "NFQUEUE", "--queue-num", std::to_string(fault.queue), "--queue-bypass"}));
  }
  return rules;
}

// A verdict of the queue skips the rest of its table, so its rules come last, and before the table with the firewall.
Status AddRules(const IptablesPlace& place, IpVersion version, const std::string& name, const PacketFault& fault,
                UndoRecord& record) {
  const Arguments reset = {"-j", "REJECT", "--reject-with", "tcp-reset"};
  IptablesChanges changes(place, name, record);
  std::vector<PacketMatch> agent;
  if (fault.of_a_node()) {
    const Arguments owner = {"-m", "owner", "--gid-owner", std::to_string(kSparedGroup)};
    changes.AddToBuiltIn("mangle", "-I", "OUTPUT", Joined(owner, {"-j", "CONNMARK", "--set-xmark", AgentBit()}));
    agent = AgentConnections(place.network);
  }
  for (const Hook hook : {Hook::kInput, Hook::kForward, Hook::kOutput}) {
    if (SelectedAt(hook, fault).empty()) continue;
    const std::string built_in = hook == Hook::kInput ? "INPUT" : hook == Hook::kForward ? "FORWARD" : "OUTPUT";
    // The name of a chain has at most 28 characters.
    const size_t hash = std::hash<std::string>()(name + built_in + std::to_string(fault.queue));
    const std::string chain = "kubeproof-" + std::to_string(hash).substr(0, 16);
    if (fault.reset) {
      changes.AddToBuiltIn("filter", "-I", built_in,
                           Joined(ConditionsOf({.protocol = kTcp, .mark = kResetMark}), reset));
    }
    changes.AddChain(chain, QueueRules(hook, version, fault, agent));
    changes.AddToBuiltIn("mangle", "-A", built_in, {"-j", chain});
  }
  return changes.status();
}

// iptables makes a rule for each address of a list, and takes those of one version only.
Status AddRulesForPeers(const IptablesPlace& place, IpVersion version, const std::string& name, PacketFault fault,
                        UndoRecord& record) {
  std::vector<std::string> peers;
  for (const std::string_view peer : Split(fault.peer, ',')) {
    if ((peer.find(':') != std::string_view::npos) == (version == IpVersion::k6)) peers.emplace_back(peer);
  }
  fault.peer = Join(peers, ",");
  return peers.empty() ? Status::Ok() : AddRules(place, version, name, fault, record);
}

}  // namespace

Result<std::string> FindIptables(const std::string& network) {
  for (const char* name : {"iptables", "iptables-legacy"}) {
    for (const char* folder : kIptablesFolders) {
      const std::string program = std::string(folder) + name;
      if (access(program.c_str(), X_OK) != 0) continue;
      if (proxy::RunCommandNow(network, {program, "-w", "-t", "mangle", "-S", "INPUT"}, "").ok()) return program;
    }
  }
  return Status(Code::kUnimplemented, "the node lacks nf_tables of Linux 5.12, and the agent has no working iptables");
}

Status AddIptablesRules(const IptablesPlace& place, const std::string& name, const PacketFault& fault,
                        UndoRecord& record) {
  const IptablesPlace of_v6 = {ForVersion6(place.program), place.network, place.pid};
  if (!fault.peer.empty()) {
    const Status added = AddRulesForPeers(place, IpVersion::k4, name, fault, record);
    return added.ok() ? AddRulesForPeers(of_v6, IpVersion::k6, name, fault, record) : added;
  }
  if (Status added = AddRules(place, IpVersion::k4, name, fault, record); !added.ok()) return added;
  const bool has_v6 =
      proxy::RunCommandNow(place.network, {of_v6.program, "-w", "-t", "mangle", "-S", "INPUT"}, "").ok();
  return has_v6 ? AddRules(of_v6, IpVersion::k6, name, fault, record) : Status::Ok();
}

}  // namespace kp::chaos
