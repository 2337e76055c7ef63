// kubeproof tool properties: checks the laws of the cores over drawn schedules.
#include <algorithm>
#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "properties/property.h"
#include "reference/base/mutant.h"
#include "reference/containers/kernel/interruption.h"
#include "reports/replay_command.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

int Complain(const std::string& message) { return cli::Complain("tool properties", message, kUsage); }

// `seeds` is 0 for as many as each property asks for.
void CheckAll(const std::vector<const properties::Property*>& chosen, int seeds, reports::RunRecord& run) {
  containers::DeferInterruptions();
  int broken = 0;
  int held = 0;
  for (const properties::Property* property : chosen) {
    const int wanted = seeds > 0 ? seeds : property->seeds;
    std::optional<properties::Violation> violation;
    int tried = 0;
    for (; tried < wanted && !violation && !containers::IsInterrupted(); ++tried) {
      violation = properties::Check(*property, run.seed + static_cast<uint64_t>(tried), 1);
    }
    if (tried < wanted && !violation) {
      std::printf("interrupted after %d of %d seeds of %s: of %zu properties, %d hold and %d are broken\n", tried,
                  wanted, property->id.c_str(), chosen.size(), held, broken);
      run.aborted = "interrupted";
      break;
    }
    reports::Claim claim(property->law);
    reports::TestResult result{.id = property->id, .backend = "sim", .seed = violation ? violation->seed : run.seed};
    if (violation) {
      std::printf("BROKEN  %s  seed %llu: %s\n", property->id.c_str(), static_cast<unsigned long long>(violation->seed),
                  violation->text.c_str());
      claim.Refute(violation->text);
      result.recipe = reports::ReplayCommand({"tool", "properties", "--only", property->id}, violation->seed);
    } else {
      std::printf("holds   %s  (%d seeds): %s\n", property->id.c_str(), wanted, property->law.c_str());
    }
    std::fflush(stdout);
    ++(violation ? broken : held);
    reports::Settle(result, claim.Needs("seeds were tried", {.count = tried}));
    run.results.push_back(std::move(result));
  }
  run.claim = reports::Claim("the selected properties hold");
  run.claim.Needs("properties hold", {.count = held, .of = std::ssize(chosen), .one = "property holds"});
  if (ActiveMutant().empty()) return;
  std::printf("mutant %s was enabled: this run tests the properties, not the code\n", ActiveMutant().c_str());
  if (broken == 0 && run.aborted.empty()) run.claim.Refute("no property detected the mutant " + ActiveMutant());
}

}  // namespace

int RunProperties(int argc, char** argv) {
  std::vector<std::string> ids;
  int seed = 1;
  int seeds = 0;  // as many as each property asks for
  bool dry_run = false;
  Flags flags("tool properties");
  std::string out;
  flags.Text("out", &out);
  flags.List("only", &ids);
  flags.Boolean("dry-run", &dry_run);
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
  if (dry_run) {
    std::vector<std::string> lines;
    for (const properties::Property* each : chosen)
      lines.push_back(each->id + ": " + SeedsText(seed, seeds > 0 ? seeds : each->seeds));
    return PrintDryRun("check these properties", lines);
  }
  reports::RunRecord run = BeginRun(CommandWords("tool properties", argc, argv));
  run.backends = {"sim"};
  run.seed = static_cast<uint64_t>(seed);
  CheckAll(chosen, seeds, run);
  return Conclude("tool properties", std::move(run), {.directory = out, .otherwise = DefaultDirectory::kNone});
}

}  // namespace kp::cli
