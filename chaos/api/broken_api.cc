#include "chaos/api/broken_api.h"

#include <algorithm>

namespace kp::chaos {

bool Fits(std::string_view client, const ApiCaller& caller) {
  if (client.empty() || client == "all" || client == caller.name || (!caller.user.empty() && client == caller.user))
    return true;
  const bool is_one_of_them =
      caller.name.starts_with(client) && caller.name.size() > client.size() && caller.name[client.size()] == '-';
  return is_one_of_them || caller.user_agent.find(client) != std::string_view::npos;
}

uint64_t BrokenApi::Begin(const Fault& what, const std::string& revision) {
  entries_[++last_] = {what, revision, 0};
  for (Observer* door : doors_) door->OnBegin(what);
  return last_;
}

uint64_t BrokenApi::End(uint64_t number) {
  const auto found = entries_.find(number);
  if (found == entries_.end()) return 0;
  const Entry ended = found->second;
  entries_.erase(found);
  for (Observer* door : doors_) door->OnEnd(ended.what);
  past_effects_ += ended.effects;
  return ended.effects;
}

bool BrokenApi::had_effect() const {
  return past_effects_ > 0 || std::ranges::any_of(entries_, [](const auto& entry) { return entry.second.effects > 0; });
}

BrokenApi::Entry* BrokenApi::Find(FaultKind kind, const ApiCaller& caller, std::string_view resource,
                                  const std::function<bool(const Fault&)>& hits) {
  for (auto& [number, entry] : entries_) {
    const Fault& what = entry.what;
    const bool is_for_all = what.resource.empty() || what.resource == resource;
    const bool fits = what.kind == kind && is_for_all && Fits(what.process, caller);
    if (fits && (!hits || hits(what))) return &entry;
  }
  return nullptr;
}

}  // namespace kp::chaos
