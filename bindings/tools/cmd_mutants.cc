// kubeproof tool mutants: switches on one deliberate bug after the other and shows which tests notice.
#include <algorithm>
#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "bindings/tools/generate_mutants.h"
#include "chaos/mutants.h"
#include "conformance/engine/kill_matrix.h"
#include "conformance/mutation/mutant_run.h"
#include "reference/base/strings.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

int Complain(ExitCode code, const std::string& message) { return cli::Complain("tool mutants", message, code); }

#ifndef KP_NO_MUTANTS

// "x and 2 more", "-" for nothing.
std::string Short(const std::vector<std::string>& ids) {
  if (ids.empty()) return "-";
  return ids.front() + (ids.size() == 1 ? "" : " and " + std::to_string(ids.size() - 1) + " more");
}

void PrintTable(const conformance::KillMatrix& matrix) {
  int killed = 0;
  int faults = 0;
  for (const conformance::MutantRow& row : matrix.rows) {
    killed += row.killed ? 1 : 0;
    faults += row.killed && row.faults && row.without_faults.empty() ? 1 : 0;
    std::string by = Short(row.by);
    if (!row.killed && !row.crashed.empty()) by = "- (crashed in " + row.crashed.front() + ", which does not count)";
    std::printf("%-9s %-12s %-42s %s%s\n", row.killed ? "killed" : "SURVIVED", row.component.c_str(), row.name.c_str(),
                by.c_str(), row.faults ? " (under faults)" : "");
    if (!row.without_faults.empty()) {
      std::printf("          needs no faults: also detected without them by %s\n", Short(row.without_faults).c_str());
    }
    if (!row.idle.empty()) std::printf("          not detected by %s\n", Join(row.idle, ", ").c_str());
  }
  std::printf("%d of %zu mutants killed, %d of them only under faults\n", killed, matrix.rows.size(), faults);
}

// Of a whole matrix; of a part it would say nothing.
void PrintUnproven(const conformance::KillMatrix& matrix) {
  const std::vector<std::string> unproven = conformance::Unproven(matrix);
  for (const std::string& id : unproven) std::printf("unproven  %s: no mutant fails it\n", id.c_str());
  std::printf("%zu `must` behaviours are unproven\n", unproven.size());
}

int ShowMutants(const std::vector<chaos::Mutant>& mutants) {
  std::vector<std::string> names;
  for (const chaos::Mutant& mutant : mutants) names.push_back(mutant.name);
  return PrintDryRun("run the tests with each of these mutants", names);
}

void Judge(const conformance::KillMatrix& matrix, size_t selected, reports::RunRecord& run) {
  for (const conformance::MutantRow& row : matrix.rows) {
    reports::Claim claim("the tests detect the mutant as its entry says");
    if (!row.AsExpected()) {
      claim.Refute(!row.killed         ? "no test detected it"
                   : !row.idle.empty() ? "it was not detected by " + Join(row.idle, ", ")
                                       : "it needs no faults, although its entry says so");
    }
    reports::TestResult result{
        .id = "mutants/" + row.name, .backend = "sim", .recipe = "kubeproof tool mutants --only " + row.name};
    reports::Settle(result, claim.Needs(row.killed, "a test detected it", "no test detected it"));
    run.results.push_back(std::move(result));
  }
  run.backends = {"sim"};
  run.claim = reports::Claim("the tests detect the selected mutants");
  run.claim.Needs("mutants were detected",
                  {.count = std::ranges::count_if(matrix.rows, &conformance::MutantRow::killed),
                   .of = static_cast<int64_t>(selected),
                   .one = "mutant was detected"});
}

#endif  // KP_NO_MUTANTS

}  // namespace

int RunMutants(int argc, char** argv) {
  if (std::any_of(argv, argv + argc, [](std::string_view word) { return word.starts_with("--generate"); })) {
    return GenerateMutants(argv);
  }
#ifdef KP_NO_MUTANTS
  (void)argc, (void)argv;
  return Complain(kUsage, "this build has no mutants");
#else
  reports::RunRecord record = BeginRun(CommandWords("tool mutants", argc, argv));
  conformance::MutantRunOptions options;
  std::string output;
  std::vector<std::string> names;
  Flags flags("tool mutants");
  std::string out;
  flags.Text("o", &output);
  flags.Text("out", &out);
  flags.List("only", &names);
  bool dry_run = false;
  flags.Boolean("dry-run", &dry_run);
  flags.List("id", &options.ids);
  flags.Integer("seeds", &options.seeds);
  flags.Integer("jobs", &options.jobs);
  flags.Boolean("full", &options.full);
  flags.Boolean("likely", &options.likely);
  flags.Boolean("statements", &options.statements);
  flags.Boolean("crashes", &options.crashes);
  if (Status status = flags.Parse(argc, argv); !status.ok()) {
    return Complain(kUsage, status.message());
  }
  if (!output.empty() && output != "json") return Complain(kUsage, "-o: expected json");
  if (options.statements && options.likely) return Complain(kUsage, "--statements cannot be used with --likely");
  if (options.seeds < 1 || options.jobs < 1) return Complain(kUsage, "--seeds and --jobs must be at least 1");
  std::vector<chaos::Mutant> mutants = chaos::BuiltinMutants();
  for (const std::string& name : names) {
    if (std::ranges::find(mutants, name, &chaos::Mutant::name) == mutants.end()) {
      return Complain(kUsage, "unknown mutant '" + name + "'");
    }
  }
  const bool all = names.empty() && options.ids.empty();
  if (!names.empty()) {
    std::erase_if(mutants, [&](const auto& mutant) { return std::ranges::find(names, mutant.name) == names.end(); });
  }
  if (options.statements) {
    std::erase_if(mutants, [](const chaos::Mutant& mutant) { return mutant.faults || mutant.by.empty(); });
  }
  if (dry_run) return ShowMutants(mutants);
  const size_t selected = mutants.size();
  conformance::MutantRun run(options, std::move(mutants));
  const Result<bool> completed = run.Run();
  if (!completed.ok()) return Complain(kUsage, completed.error().message());
  // What an interrupted run knows of a mutant is less than what the last whole one has saved.
  if (Status status = *completed ? conformance::SaveKillMatrix(run.matrix()) : Status::Ok(); !status.ok()) {
    return Complain(kEnvironment, status.message());
  }
  if (output == "json") {
    std::printf("%s", conformance::PrintKillMatrixJson(run.matrix()).c_str());
  } else {
    PrintTable(run.matrix());
    if (all && *completed) PrintUnproven(run.matrix());
  }
  if (!*completed) {
    record.aborted = "interrupted: " + std::to_string(selected - run.matrix().rows.size()) + " of " +
                     std::to_string(selected) + " mutants have no verdict";
  }
  Judge(run.matrix(), selected, record);
  return Conclude("tool mutants", std::move(record),
                  {.directory = out, .otherwise = DefaultDirectory::kNone, .on_stderr = output == "json"});
#endif
}

}  // namespace kp::cli
