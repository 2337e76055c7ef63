// kubeproof properties: checks the laws of the cores over drawn schedules.
#include <algorithm>
#include <cstdio>

#include "bindings/cli/commands.h"
#include "fixtures/options/flags.h"
#include "properties/property.h"
#include "reference/base/mutant.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::cli {
namespace {

int Complain(const std::string& message) {
  std::fprintf(stderr, "kubeproof properties: %s\n", message.c_str());
  return kUsage;
}

// `seeds` is 0 for as many as each property asks for.
int CheckAll(const std::vector<const properties::Property*>& chosen, uint64_t first_seed, int seeds) {
  containers::DeferInterruptions();
  int broken = 0;
  int held = 0;
  for (const properties::Property* property : chosen) {
    const int wanted = seeds > 0 ? seeds : property->seeds;
    std::optional<properties::Violation> violation;
    for (int tried = 0; tried < wanted && !violation; ++tried) {
      if (containers::IsInterrupted()) {
        std::printf("interrupted after %d of %d seeds of %s: of %zu properties, %d hold and %d are broken\n", tried,
                    wanted, property->id.c_str(), chosen.size(), held, broken);
        return kAborted;
      }
      violation = properties::Check(*property, first_seed + static_cast<uint64_t>(tried), 1);
    }
    if (violation) {
      std::printf("BROKEN  %s  seed %llu: %s\n", property->id.c_str(), static_cast<unsigned long long>(violation->seed),
                  violation->text.c_str());
    } else {
      std::printf("holds   %s  (%d seeds): %s\n", property->id.c_str(), wanted, property->law.c_str());
    }
    std::fflush(stdout);
    ++(violation ? broken : held);
  }
  if (!ActiveMutant().empty()) {
    std::printf("mutant %s was enabled: this run tests the properties, not the code\n", ActiveMutant().c_str());
  }
  return broken > 0 || !ActiveMutant().empty() ? kFailures : kPass;
}

}  // namespace

int RunProperties(int argc, char** argv) {
  std::vector<std::string> ids;
  int seed = 1;
  int seeds = 0;  // as many as each property asks for
  Flags flags;
  flags.List("id", &ids);
  flags.Integer("seed", &seed);
  flags.Integer("seeds", &seeds);
  if (Status status = flags.Parse(argc, argv); !status.ok()) {
    return Complain(status.message());
  }
  if (seed < 0 || seeds < 0) return Complain("--seed and --seeds must not be negative");
  std::vector<const properties::Property*> chosen;
  for (const std::string& id : ids) {
    const size_t before = chosen.size();
    if (id.ends_with('*')) {
      for (const properties::Property& property : properties::AllProperties()) {
        if (property.id.starts_with(id.substr(0, id.size() - 1)) && property.stops.empty()) chosen.push_back(&property);
      }
    } else if (const properties::Property* property = properties::FindProperty(id)) {
      chosen.push_back(property);
    }
    if (chosen.size() == before) return Complain("unknown property '" + id + "'");
  }
  if (ids.empty()) {
    for (const properties::Property& property : properties::AllProperties()) {
      if (property.stops.empty()) chosen.push_back(&property);  // the others would stop this process too
    }
  }
  return CheckAll(chosen, static_cast<uint64_t>(seed), seeds);
}

}  // namespace kp::cli
