#include "chaos/agent/host/iptables_rules.h"

#include <unistd.h>

#include <vector>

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

Arguments QueueRule(Hook hook, const PacketFault& fault, const PacketWay& way) {
  Arguments rule = {"!", hook == Hook::kInput ? "-i" : "-o", "lo"};
  const auto add = [&rule](const Arguments& more) { rule.insert(rule.end(), more.begin(), more.end()); };
  if (way.protocol != kAnyProtocol) add({"-p", way.protocol == kTcp ? "tcp" : "udp"});
  if (fault.port != 0) add({way.source_port ? "--sport" : "--dport", std::to_string(fault.port)});
  if (fault.reset) add({"--tcp-flags", "RST", "NONE"});
  if (!fault.peer.empty()) add({way.from_peer ? "-s" : "-d", fault.peer});
  add({"-m", "mark", "!", "--mark", std::to_string(kOwnMark)});
  add({"-j", "NFQUEUE", "--queue-num", std::to_string(fault.queue), "--queue-bypass"});
  return rule;
}

// A verdict of the queue skips the rest of its chain, so its rules come last, and before the table with the firewall.
Status AddRule(const IptablesPlace& place, const std::string& name, bool is_reset, Hook hook, const Arguments& rule,
               UndoRecord& record) {
  const std::string chain = hook == Hook::kInput ? "INPUT" : hook == Hook::kForward ? "FORWARD" : "OUTPUT";
  const auto command = [&](const char* verb) {
    Arguments words = {place.program, "-w", "-t", is_reset ? "filter" : "mangle", verb, chain};
    words.insert(words.end(), rule.begin(), rule.end());
    words.insert(words.end(), {"-m", "comment", "--comment", name});
    return words;
  };
  if (Status noted = record.Add(RemoveRule(place.pid, place.network, command("-D"))); !noted.ok()) return noted;
  return proxy::RunCommandNow(place.network, command(is_reset ? "-I" : "-A"), "").status();
}

Status AddRules(const IptablesPlace& place, const std::string& name, const PacketFault& fault, UndoRecord& record) {
  const Arguments reset = {"-p",     "tcp",           "-m",       "mark", "--mark", std::to_string(kResetMark), "-j",
                           "REJECT", "--reject-with", "tcp-reset"};
  for (const Hook hook : {Hook::kInput, Hook::kForward, Hook::kOutput}) {
    const std::vector<PacketWay> ways = WaysAt(hook, fault);
    if (fault.reset && !ways.empty()) {
      if (Status added = AddRule(place, name, true, hook, reset, record); !added.ok()) return added;
    }
    for (const PacketWay& way : ways) {
      if (Status added = AddRule(place, name, false, hook, QueueRule(hook, fault, way), record); !added.ok())
        return added;
    }
  }
  return Status::Ok();
}

enum class IpVersion : unsigned char { k4, k6 };

// iptables makes a rule for each address of a list, and takes those of one version only.
Status AddRulesForPeers(const IptablesPlace& place, IpVersion version, const std::string& name, PacketFault fault,
                        UndoRecord& record) {
  std::vector<std::string> peers;
  for (const std::string_view peer : Split(fault.peer, ',')) {
    if ((peer.find(':') != std::string_view::npos) == (version == IpVersion::k6)) peers.emplace_back(peer);
  }
  fault.peer = Join(peers, ",");
  return peers.empty() ? Status::Ok() : AddRules(place, name, fault, record);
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
  if (Status added = AddRules(place, name, fault, record); !added.ok()) return added;
  const bool has_v6 =
      proxy::RunCommandNow(place.network, {of_v6.program, "-w", "-t", "mangle", "-S", "INPUT"}, "").ok();
  return has_v6 ? AddRules(of_v6, name, fault, record) : Status::Ok();
}

}  // namespace kp::chaos
