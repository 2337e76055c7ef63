#include "conformance/engine/kept_worlds.h"

#include <algorithm>
#include <iterator>

#include "reference/base/strings.h"

namespace kp::conformance {

Result<std::vector<KeptWorld>> ParseWorlds(std::string_view text) {
  std::vector<KeptWorld> worlds;
  int number = 0;
  for (std::string_view line : Split(text, '\n')) {
    ++number;
    line = Trim(line.substr(0, line.find('#')));
    if (line.empty()) continue;
    const size_t space = line.find(' ');
    const auto seed = ParseInt(Trim(line.substr(std::min(space, line.size()))));
    if (!seed || *seed < 0) {
      return Status(Code::kInvalidArgument,
                    "line " + std::to_string(number) + ": expected ID SEED, got " + Quote(line));
    }
    worlds.push_back({std::string(line.substr(0, space)), static_cast<uint64_t>(*seed)});
  }
  if (worlds.empty()) return Status(Code::kInvalidArgument, "no behaviours: expected lines of ID SEED");
  return worlds;
}

Plan PlanWorlds(const std::vector<KeptWorld>& worlds, const std::vector<const Entry*>& entries,
                const std::vector<Behaviour>& behaviours, const Hosts& hosts) {
  Plan plan;
  for (const KeptWorld& world : worlds) {
    const auto entry = std::ranges::find(entries, world.id, &Entry::id);
    if (entry == entries.end()) continue;
    Plan one = MakePlan({*entry}, behaviours, hosts, {world.seed, 1});
    std::ranges::move(one.jobs, std::back_inserter(plan.jobs));
    std::ranges::move(one.settled, std::back_inserter(plan.settled));
  }
  return plan;
}

}  // namespace kp::conformance
