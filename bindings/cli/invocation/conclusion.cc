#include "bindings/cli/invocation/conclusion.h"

#include <unistd.h>

#include <array>
#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/version.h"
#include "fixtures/host/secrets/command_line.h"
#include "reference/base/mutant.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

WallTime WallClock() { return runtime::posix::PosixEnv({.name = "kubeproof"}).Wall(); }

// Returns the directory, or "" if no files are wanted.
Result<std::string> WriteFiles(const reports::RunRecord& run, const Conclusion& conclusion) {
  if (conclusion.directory.empty() && conclusion.otherwise == DefaultDirectory::kNone) return std::string();
  const bool is_latest = conclusion.otherwise == DefaultDirectory::kLatest;
  Result<std::string> directory =
      reports::MakeRunFolder(conclusion.directory, run.started, is_latest ? reports::kLatest : "");
  const Status written = directory.ok() ? reports::WriteRun(*directory, run, conclusion.own) : directory.status();
  if (!written.ok()) return written;
  return directory;
}

}  // namespace

reports::RunRecord BeginRun(const std::vector<std::string>& arguments) {
  return {.tool = "kubeproof " + std::string(Version()),
          .started = WallClock(),
          .mutant = ActiveMutant(),
          .command = "kubeproof " + reports::ShellLine(fixtures::PublicArguments(arguments))};
}

int Conclude(std::string_view command, reports::RunRecord run, const Conclusion& conclusion) {
  CHECK(!run.claim.statement.empty()) << command << " has no claim";
  if (run.duration == Duration(0)) run.duration = WallClock() - run.started;
  ApplyTolerance(run);
  if (!run.mutant.empty() && reports::Passed(run)) run.claim.Limit("the mutant " + run.mutant + " was not detected");
  for (const std::string& warning : AcceptedFindings().Warnings()) {
    if (conclusion.is_last) Complain(command, "warning: " + warning, kUsage);
  }
  KeepForOutput(run, conclusion.own.fields);
  const reports::Verdict verdict = reports::VerdictOf(run);
  std::fflush(stdout);
  const Result<std::string> directory = WriteFiles(run, conclusion);
  int code = verdict.exit_code();
  std::FILE* stream = conclusion.on_stderr ? stderr : stdout;
  const reports::TerminalStyle style = StyleOf(conclusion.on_stderr ? STDERR_FILENO : STDOUT_FILENO);
  if (const std::string text = reports::RenderTerminal(run, style); !text.empty()) {
    std::fprintf(stream, "\n%s\n", text.c_str());
    std::fflush(stream);
  }
  if (!directory.ok()) {
    code = reports::CombineExitCodes(std::array{code, Complain(command, directory.status().message(), kEnvironment)});
    if (verdict.passed()) return code;
  } else if (!directory->empty()) {
    std::fprintf(stream, "report: %s/report.html\n", reports::Printable(*directory).c_str());
  }
  std::fprintf(stream, "%s\n", reports::VerdictLine(verdict, style).c_str());
  std::fflush(stream);
  return code;
}

}  // namespace kp::cli
