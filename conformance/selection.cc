#include "conformance/selection.h"

#include <algorithm>
#include <set>

#include "conformance/cases.h"
#include "conformance/statements.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

bool AnyMatches(const std::vector<std::string>& patterns, std::string_view id) {
  return std::ranges::any_of(patterns, [&](const std::string& pattern) { return MatchesAnywhere(pattern, id); });
}

template <typename Text>
bool Contains(const std::vector<std::string>& list, const Text& text) {
  return std::ranges::find(list, text) != list.end();
}

// A test that rests on the implementation may still check some documented statements.
bool CitesDocumentation(const Entry& entry, const std::vector<std::string>& bases) {
  return Contains(bases, BasisName(Basis::kDocumentation)) && !Citations::Builtin().StatementsOf(entry.id).empty();
}

// The cases would make a default run much longer. One that shows where the documentation is wrong checks no promise.
bool IsWantedCase(const Entry& entry, const Selection& selection) {
  const bool is_named = !selection.ids.empty() || selection.rerun || Contains(selection.areas, kCaseArea) ||
                        std::ranges::any_of(selection.focus, IsCase);
  return is_named || (entry.basis == Basis::kDocumentation && (selection.is_complete || !selection.pages.empty()));
}

bool IsChosen(const Entry& entry, const Selection& selection) {
  if (IsCase(entry.id) && !IsWantedCase(entry, selection)) return false;
  if (!selection.ids.empty() && !Contains(selection.ids, entry.id)) return false;
  if (!selection.areas.empty() && !Contains(selection.areas, entry.area())) return false;
  if (!selection.bases.empty() && !HasBasis(entry, selection.bases) && !CitesDocumentation(entry, selection.bases))
    return false;
  if (!selection.focus.empty() && !AnyMatches(selection.focus, entry.id)) return false;
  if (AnyMatches(selection.skip, entry.id)) return false;
  if (selection.quick && !selection.quick->contains(entry.id)) return false;
  if (selection.rerun && !selection.rerun->contains(entry.id)) return false;
  return selection.profile.empty() || entry.profile.empty() || entry.profile == selection.profile;
}

// A retired id is still a name: it stands for nothing that could be checked.
Status CheckNames(const Catalogue& catalogue, const Selection& selection) {
  for (const std::string& id : selection.ids) {
    if (catalogue.entries.contains(id) || catalogue.retired.contains(id)) continue;
    return Status(Code::kInvalidArgument, "unknown behaviour '" + id + "'");
  }
  for (const std::string& name : selection.bases) {
    if (const Result<Basis> basis = ParseBasis(name); !basis.ok()) return basis.error();
  }
  for (const std::string& area : selection.areas) {
    std::set<std::string> areas;
    for (const auto& [id, entry] : catalogue.entries) areas.emplace(entry.area());
    if (areas.contains(area)) continue;
    const std::string known = Join(std::vector<std::string>(areas.begin(), areas.end()), ", ");
    return Status(Code::kInvalidArgument, "unknown area '" + area + "'; expected one of " + known);
  }
  return Status::Ok();
}

// Each choice narrows the selection, but a user who names a behaviour expects it to run.
Status CheckNamesAreInAreas(const Catalogue& catalogue, const Selection& selection) {
  if (selection.areas.empty()) return Status::Ok();
  for (const std::vector<std::string>& names : {selection.ids, selection.focus}) {
    for (const std::string& name : names) {
      const auto is_named = [&](const auto& entry) { return MatchesAnywhere(name, entry.first); };
      const auto runs = [&](const auto& each) {
        return is_named(each) && Contains(selection.areas, each.second.area());
      };
      if (std::ranges::any_of(catalogue.entries, runs) || std::ranges::none_of(catalogue.entries, is_named)) continue;
      return {Code::kInvalidArgument, "'" + name + "' is not in the area " + Join(selection.areas, " or ")};
    }
  }
  return Status::Ok();
}

}  // namespace

bool HasBasis(const Entry& entry, const std::vector<std::string>& names) {
  return entry.basis &&
         std::ranges::any_of(names, [&](const std::string& name) { return Includes(*ParseBasis(name), *entry.basis); });
}

Result<Shard> ParseShard(std::string_view text) {
  const auto parts = Split(text, '/');
  if (parts.size() == 2) {
    const auto index = ParseInt(parts[0]);
    const auto count = ParseInt(parts[1]);
    if (index && count && *index >= 1 && *index <= *count) return Shard{*index, *count};
  }
  return Status(Code::kInvalidArgument, "shard '" + std::string(text) + "' must be I/N with 1 <= I <= N");
}

Result<std::vector<const Entry*>> Select(const Catalogue& catalogue, const Selection& selection) {
  if (Status names = CheckNames(catalogue, selection); !names.ok()) return names;
  std::vector<const Entry*> chosen;
  for (const auto& [id, entry] : catalogue.entries) {
    if (IsChosen(entry, selection)) chosen.push_back(&entry);
  }
  // The quick selection changes between releases, which must not break a script that names one of its behaviours.
  if (chosen.empty() && selection.quick && (!selection.focus.empty() || !selection.areas.empty())) {
    Selection named = selection;
    named.quick.reset();
    return Select(catalogue, named);
  }
  if (!selection.pages.empty()) {
    const Result<NameSet> pages = Ledger::Builtin().FindPages(selection.pages);
    if (!pages.ok()) return pages.error();
    const NameSet citing = BehavioursOfPages(Ledger::Builtin(), Citations::Builtin(), *pages);
    if (citing.empty())
      return Status(Code::kInvalidArgument, "no test checks a statement of " + Join(selection.pages, " or "));
    std::erase_if(chosen, [&](const Entry* entry) { return !citing.contains(entry->id); });
  }
  for (const std::string& id : selection.ids) {
    const auto retired = catalogue.retired.find(id);
    if (!chosen.empty() || retired == catalogue.retired.end()) continue;
    return Status(Code::kInvalidArgument, "behaviour '" + id + "' is retired: " + retired->second);
  }
  if (chosen.empty()) return Status(Code::kInvalidArgument, "no behaviour is selected");
  if (Status named = CheckNamesAreInAreas(catalogue, selection); !named.ok()) return named;
  // Dealt like cards, so that a slow area is spread over all shards. A shard may get none.
  std::vector<const Entry*> dealt;
  for (size_t i = static_cast<size_t>(selection.shard.index) - 1; i < chosen.size();
       i += static_cast<size_t>(selection.shard.count)) {
    dealt.push_back(chosen[i]);
  }
  return dealt;
}

std::optional<int64_t> MinorRelease(std::string_view version) {
  ConsumePrefix(version, "v");
  if (!ConsumePrefix(version, "1.")) return std::nullopt;
  return ParseInt(version.substr(0, version.find_first_not_of("0123456789")));
}

std::optional<reports::Lack> NotApplicable(const Entry& entry, std::string_view backend,
                                           const Capabilities& capabilities) {
  using reports::Lack;
  using reports::Reason;
  if (!Contains(entry.runs_on, backend)) return Lack(Reason::kOtherBackend, "does not run on " + std::string(backend));
  for (const Need& need : entry.needs) {
    // Nodes that run the tests' pods are registered, too.
    const bool any_nodes = need.capability == "registered-nodes";
    const auto offered = capabilities.find(any_nodes ? "nodes" : need.capability);
    if (offered == capabilities.end() || offered->second < need.at_least)
      return Lack(Reason::kCapability, "needs " + need.ToString(), need.ToString());
  }
  const std::optional<int64_t> since = MinorRelease(entry.since);
  const auto release = capabilities.find("minor-release");
  const std::optional<int64_t> until = MinorRelease(entry.until);
  if (release == capabilities.end()) return std::nullopt;
  if (since && release->second < *since) return Lack(Reason::kOtherRelease, "new in Kubernetes " + entry.since);
  if (until && release->second > *until) return Lack(Reason::kOtherRelease, "removed after Kubernetes " + entry.until);
  return std::nullopt;
}

bool MatchesAnywhere(std::string_view pattern, std::string_view text) {
  // Each piece between stars at its first place after the piece before: no later place could let
  // more follow.
  size_t from = 0;
  for (std::string_view piece : Split(pattern, '*')) {
    const size_t at = text.find(piece, from);
    if (at == std::string_view::npos) return false;
    from = at + piece.size();
  }
  return true;
}

}  // namespace kp::conformance
