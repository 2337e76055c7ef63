// Which behaviours a run checks. Pure: from the catalogue and the command line's choice to a list.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/catalogue.h"
#include "reference/base/status.h"
#include "reports/reason.h"

namespace kp::conformance {

// The index-th of count parts of about the same size, counted from 1.
struct Shard {
  int64_t index = 1;
  int64_t count = 1;
};
// "2/3".
Result<Shard> ParseShard(std::string_view text);

// Each choice narrows; an empty one does not.
struct Selection {
  std::vector<std::string> focus;  // patterns, one must match; '*' stands for any text, and a
  std::vector<std::string> skip;   // pattern may match anywhere in an id; none of these may
  std::vector<std::string> areas;
  std::vector<std::string> ids;
  std::vector<std::string> bases;              // names, as in basis.h
  std::vector<std::string> pages;              // as Ledger::FindPages takes them
  std::optional<std::set<std::string>> rerun;  // the ids that failed in an earlier run
  std::optional<std::set<std::string>> quick;  // the ids of a quick run
  std::string profile;                         // leaves out entries of another profile
  Shard shard;
  // Also selects the cases of conformance/cases, which are otherwise selected only by their name, area or page.
  bool is_complete = false;
};

// In the order of ids. kInvalidArgument for an unknown id, area, basis or page, and when
// nothing is left: a run of nothing must not look like a pass.
Result<std::vector<const Entry*>> Select(const Catalogue& catalogue, const Selection& selection);

// Whether one of these names selects the basis of the whole entry. The names must be valid.
bool HasBasis(const Entry& entry, const std::vector<std::string>& names);

// What a cluster offers, for `needs`: {"nodes", 3}, {"fast-time", 1}. And {"minor-release", 33} for `since` and
// `until`; without it, the cluster has all that the catalogue asks for.
using Capabilities = std::map<std::string, int64_t, std::less<>>;

// The 33 of "1.33" and of "v1.33.2 at https://host"; nothing where no release comes first.
std::optional<int64_t> MinorRelease(std::string_view version);

// Why the behaviour says nothing about this back end; nothing when it does.
std::optional<reports::Lack> NotApplicable(const Entry& entry, std::string_view backend,
                                           const Capabilities& capabilities);

// True where `pattern` matches some part of `text`.
bool MatchesAnywhere(std::string_view pattern, std::string_view text);

}  // namespace kp::conformance
