// Rules of iptables, for nodes without nf_tables or before Linux 5.12. The kernel does not remove them with their
// process, so they only hand packets to a queue: when its process has ended, they do nothing until they are undone.
#pragma once

#include <string>

#include "chaos/agent/host/packet_selection.h"
#include "chaos/agent/host/undo_journal.h"

namespace kp::chaos {

struct IptablesPlace {
  std::string program;  // "iptables-legacy"
  std::string network;  // a path; "": that of the caller
  int pid = 0;          // of the process whose network it is; 0: it is the node's
};

// The first program of this machine that works in this network. kUnimplemented: there is none.
Result<std::string> FindIptables(const std::string& network);

// `fault` has a queue. Packets that its process marks with kResetMark are answered with a reset. They are removed by
// the record.
Status AddIptablesRules(const IptablesPlace& place, const std::string& name, const PacketFault& fault,
                        UndoRecord& record);

}  // namespace kp::chaos
