#include "bindings/cli/invocation/judging_flags.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <optional>
#include <vector>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "bindings/cli/invocation/version.h"
#include "fixtures/backends/releases/stock_release.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/redaction.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/render.h"
#include "reports/run_findings.h"
#include "reports/runs/baseline_file.h"
#include "reports/sarif.h"

namespace kp::cli {
namespace {

struct Judging {
  bool is_verbose = false;
  std::string format;         // "", "json" or "sarif"
  bool has_own_json = false;  // the command has parsed -o json itself
  reports::Acceptance acceptance;
  reports::AcceptanceEntries baseline;
  bool lacks_baseline = false;  // --baseline is an empty directory
  api::Value plan;              // of a dry run
  std::string output;
  bool has_concluded = false;
};

Judging& OfThisProcess() {
  static auto* judging = new Judging();
  return *judging;
}

Status BadFlag(const std::string& message) { return {Code::kInvalidArgument, message}; }

struct TakenFlags {
  std::vector<char*> rest;
  std::map<std::string, std::string> shared;  // values by name
  std::map<std::string, std::string> own;
};

// The table knows which words are values of other flags.
Result<TakenFlags> TakeSharedFlags(const CommandRow& command, int argc, char** argv) {
  TakenFlags taken;
  int next = 0;
  while (next < argc && std::string_view(argv[next]) != "--") {
    const int first = next++;
    const std::string_view word = argv[first];
    const size_t equals = word.find('=');
    const std::string_view name = word.substr(0, equals).substr(std::min(word.find_first_not_of('-'), word.size()));
    const FlagRow* row = word.starts_with('-') ? command.FindFlag(name) : nullptr;
    std::optional<std::string> value;
    if (equals != std::string_view::npos) value = word.substr(equals + 1);
    if (row != nullptr && !value && !row->value.empty() && next < argc) value = argv[next++];
    // A command with its own JSON has the other formats in common with the rest.
    const bool is_format = row != nullptr && row->name == "o" && row->value.ends_with("sarif") && value != "json";
    if (row == nullptr || !(row->shared || is_format)) {
      if (row != nullptr) taken.own[row->name] = value.value_or("");
      taken.rest.insert(taken.rest.end(), argv + first, argv + next);
    } else if (!row->value.empty() && value.value_or("").empty()) {
      return BadFlag(WithDashes(row->name) + " needs a value");
    } else {
      taken.shared[row->name] = value.value_or("true");
    }
  }
  taken.rest.insert(taken.rest.end(), argv + next, argv + argc);
  return taken;
}

Status ApplyFlags(TakenFlags& taken, Judging& judging) {
  if (taken.shared.contains("verbose") && !ParseBool(taken.shared["verbose"]))
    return BadFlag("--verbose takes no value");
  judging.is_verbose = ParseBool(taken.shared["verbose"]).value_or(taken.own.contains("verbose"));
  judging.format = taken.shared["o"] == "text" ? "" : taken.shared["o"];
  judging.has_own_json = taken.own["o"] == "json";
  if (!judging.format.empty() && judging.format != "json" && judging.format != "sarif")
    return BadFlag("-o: expected text, json or sarif, got " + Quote(judging.format));
  const bool is_dry_run = taken.own.contains("dry-run") && ParseBool(taken.own["dry-run"]).value_or(true);
  fixtures::OnMissingRelease(is_dry_run ? fixtures::MissingRelease::kAssume : fixtures::MissingRelease::kInstall);
  if (const std::string path = taken.shared["baseline"]; !path.empty()) {
    auto earlier = reports::ReadBaselineRun(path, taken.own["out"]);
    if (!earlier.ok()) return earlier.status();
    judging.lacks_baseline = !*earlier;
    if (*earlier) judging.baseline = reports::BaselineEntries(reports::FindingsOf(**earlier));
  }
  return taken.shared["accept"].empty() ? Status::Ok() : LoadAcceptedFindings(taken.shared["accept"]);
}

// While it exists, all that the command and its children print goes to the standard error.
class ReservedOutput {
 public:
  ReservedOutput() : kept_(fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)) {
    dup2(STDERR_FILENO, STDOUT_FILENO);
  }
  ReservedOutput(const ReservedOutput&) = delete;
  ReservedOutput& operator=(const ReservedOutput&) = delete;
  ~ReservedOutput() {
    std::fflush(stdout);
    std::clearerr(stdout);  // nothing has been lost of the real standard output
    dup2(kept_, STDOUT_FILENO);
    close(kept_);
  }

 private:
  int kept_;
};

}  // namespace

int RunJudgingCommand(const CommandRow& command, int argc, char** argv, const std::function<int(int, char**)>& run) {
  Judging& judging = OfThisProcess() = {};
  Result<TakenFlags> taken = TakeSharedFlags(command, argc, argv);
  const Status valid = taken.ok() ? ApplyFlags(*taken, judging) : taken.status();
  if (!valid.ok()) return Complain(command.name, valid.message(), kUsage);
  std::optional<ReservedOutput> reserved;
  if (!judging.format.empty()) reserved.emplace();
  const int count = static_cast<int>(taken->rest.size());
  taken->rest.push_back(nullptr);
  const int code = run(count, taken->rest.data());
  reserved.reset();
  std::fputs(judging.output.c_str(), stdout);
  if (judging.format.empty() || judging.has_concluded || code != kNothingToJudge) return code;
  return Complain(command.name, "-o " + judging.format + " prints a verdict, but nothing was judged", kUsage);
}

void ForgetJudgingFlags() { OfThisProcess() = {}; }

bool IsVerbose() { return OfThisProcess().is_verbose; }

reports::TerminalStyle StyleOf(int descriptor) {
  winsize size{};
  if (ioctl(descriptor, TIOCGWINSZ, &size) != 0) return {.is_verbose = IsVerbose()};
  const char* const plain = std::getenv("NO_COLOR");
  const char* const terminal = std::getenv("TERM");
  return {
      .is_verbose = IsVerbose(),
      .has_colour = (plain == nullptr || *plain == 0) && terminal != nullptr && std::string_view(terminal) != "dumb",
      .columns = size.ws_col};
}

reports::Acceptance& AcceptedFindings() { return OfThisProcess().acceptance; }

Status LoadAcceptedFindings(const std::string& path, bool allows_patterns) {
  const Result<std::string> text = fixtures::ReadText(path);
  if (!text.ok()) return BadFlag("--accept: " + text.status().message());
  const WallTime now = runtime::posix::PosixEnv({.name = "kubeproof"}).Wall();
  auto acceptance = reports::Acceptance::Parse(*text, {.now = now, .allows_patterns = allows_patterns});
  if (!acceptance.ok()) return BadFlag(path + ": " + acceptance.status().message());
  AcceptedFindings() = std::move(*acceptance);
  return Status::Ok();
}

void Excuse(reports::Finding& finding) { reports::Excuse(finding, AcceptedFindings(), OfThisProcess().baseline); }

void ApplyTolerance(reports::RunRecord& run) {
  Judging& judging = OfThisProcess();
  reports::Tolerate(run, judging.acceptance, judging.baseline);
  if (judging.lacks_baseline) run.claim.Limit("there is no baseline yet");
}

std::string SarifOf(const reports::RunRecord& run) {
  const reports::Verdict verdict = reports::VerdictOf(run);
  reports::Findings findings = run.findings;
  // A failure must never look like a clean scan.
  if (verdict.failed() && std::ranges::none_of(findings, &reports::Finding::fails))
    findings.push_back({.rule = "failed", .message = verdict.reasons().front()});
  const std::string here = fixtures::Absolute(".");
  return fixtures::Redacted(reports::RenderSarif(findings, {.version = std::string(Version()),
                                                            .root = here,
                                                            .directory = here,
                                                            .is_complete = verdict.passed() || verdict.failed()}));
}

bool IsJsonWanted() { return OfThisProcess().format == "json" || OfThisProcess().has_own_json; }

bool AddToPlanIfJsonIsWanted(const api::Value& part) {
  if (!IsJsonWanted()) return false;
  api::Value& plan = OfThisProcess().plan;
  for (const auto& [key, value] : part.members()) {
    std::vector<api::Value> joined(plan[key.text()].items().begin(), plan[key.text()].items().end());
    joined.insert(joined.end(), value.items().begin(), value.items().end());
    plan = plan.With(key.text(), value.is_array() ? api::Value::Array(std::move(joined)) : value);
  }
  return PrintIfJsonIsWanted(api::ToPrettyJson(plan) + "\n");
}

bool PrintIfJsonIsWanted(const std::string& json) {
  if (!IsJsonWanted()) return false;
  Judging& judging = OfThisProcess();
  judging.has_concluded = true;
  judging.output = json;
  return true;
}

void KeepForOutput(const reports::RunRecord& run, const std::string& own_fields) {
  Judging& judging = OfThisProcess();
  judging.has_concluded = true;
  if (judging.format == "json") judging.output = fixtures::Redacted(reports::RenderJson(run, own_fields));
  if (judging.format == "sarif") judging.output = SarifOf(run);
}

}  // namespace kp::cli
