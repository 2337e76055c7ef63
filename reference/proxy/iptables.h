// The rules of Services as input of iptables-restore.
//
// In contrast to nf_tables, each Service needs rules of its own, which a new connection meets one after the other.
// Source for the matches: iptables-extensions(8).
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "reference/proxy/rules.h"

namespace kp::proxy {

// What of ours is in the tables already.
struct IptablesState {
  std::set<std::string> chains;  // of the table nat
  std::set<std::string> jumps;   // "nat PREROUTING": from the tables' own chains to ours
};
IptablesState ReadIptables(std::string_view saved);  // as iptables-save prints it

// For `iptables-restore --noflush`, or `ip6tables-restore`: `rules` are of one family. Our chains are replaced, and no
// others. `state` is then what is there.
std::string IptablesText(const Rules& rules, IptablesState& state);
// For the same programs: removes all of ours that `saved` shows. "" when there is nothing.
std::string IptablesRemoval(std::string_view saved);

}  // namespace kp::proxy
