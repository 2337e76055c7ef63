#include "bindings/tools/tool_commands.h"

#include "bindings/cli/commands.h"
#include "bindings/cli/help/completion.h"
#include "bindings/tools/benchmark_names.h"
#include "properties/property.h"

namespace kp::cli {

int RunBench(int argc, char** argv);
int RunExplore(int argc, char** argv);
int RunMutants(int argc, char** argv);
int RunProperties(int argc, char** argv);

namespace {

std::vector<Candidate> Properties() {
  std::vector<Candidate> candidates;
  for (const properties::Property& property : properties::AllProperties()) {
    candidates.push_back({property.id, property.law});
  }
  return candidates;
}

std::vector<Candidate> Benchmarks() {
  std::vector<Candidate> candidates;
  for (const std::string& name : BenchmarkNames()) candidates.push_back({name, ""});
  return candidates;
}

}  // namespace

void AddToolCommands() {
  AddCommands({{"tool bench", RunBench},
               {"tool explore", RunExplore},
               {"tool mutants", RunMutants},
               {"tool properties", RunProperties}});
  AddKnownValues("benchmarks", Benchmarks);
  AddKnownValues("properties", Properties);
}

}  // namespace kp::cli
