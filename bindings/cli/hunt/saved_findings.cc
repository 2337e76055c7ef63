#include "bindings/cli/hunt/saved_findings.h"

#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstdio>
#include <deque>
#include <filesystem>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/counted.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/processes/job_pool.h"
#include "fixtures/host/secrets/command_line.h"
#include "fixtures/install/manifests.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/codecs/yaml_files.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/base/wildcards.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/runtime/spawn.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/stored_commands.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

using api::Value;

constexpr char kFindingsDirectory[] = "findings";
constexpr char kKind[] = "OperatorFinding";
constexpr char kVersion[] = "chaos.kubeproof/v1";
constexpr size_t kLongestStem = 60;

struct SavedFinding {
  std::string path;
  std::string rule;
  std::vector<std::string> flags;
};

// "missing-configmaps-default-settings-3f2a.yaml"
std::string FileNameOf(const search::Counterexample& found) {
  std::string stem;
  for (const char c : found.problems[0].rule + " " + found.problems[0].object) {
    if (std::isalnum(static_cast<unsigned char>(c)) != 0 || !stem.ends_with('-'))
      stem += std::isalnum(static_cast<unsigned char>(c)) != 0 ? c : '-';
  }
  stem = stem.substr(0, kLongestStem);
  return stem + (stem.ends_with('-') ? "" : "-") + HexEncode(Sha256(found.id)).substr(0, 4) + ".yaml";
}

Result<SavedFinding> ReadFinding(const std::string& path) {
  const Result<std::string> text = fixtures::ReadText(path);
  const Result<Value> saved = text.ok() ? api::ParseYamlFile(*text) : text.status();
  const auto wrong = [&](const std::string& why) { return Status(Code::kInvalidArgument, path + ": " + why); };
  if (!saved.ok()) return wrong(saved.status().message());
  if ((*saved)["kind"] != Value(kKind) || (*saved)["apiVersion"] != Value(kVersion))
    return wrong("expected a finding of `hunt operator`, with the kind OperatorFinding in chaos.kubeproof/v1");
  SavedFinding finding{path, (*saved)["rule"].str()};
  for (const Value& flag : (*saved)["flags"].items()) {
    if (!flag.is_string() || flag == Value("--")) return wrong("flags: expected strings other than --");
    finding.flags.push_back(flag.str());
  }
  const std::string line = reports::WithCurrentNames("kubeproof hunt operator " + reports::ShellLine(finding.flags));
  if (const auto words = reports::ReplayWords(line)) finding.flags.assign(words->begin() + 3, words->end());
  if (finding.flags.empty()) return wrong("flags: expected a list of the flags of `hunt operator`");
  return finding;
}

Result<std::vector<SavedFinding>> ReadFindings(const FindingsReplay& replay) {
  std::vector<SavedFinding> findings;
  for (const std::string& path : replay.paths) {
    std::error_code error;
    if (!std::filesystem::exists(path, error))
      return Status(Code::kInvalidArgument, path + ": no such file or directory");
    // The directory of a run stands for its findings.
    const bool is_run = std::filesystem::exists(path + "/results.json", error);
    for (const std::filesystem::path& file :
         fixtures::ManifestsBelow(is_run ? path + "/" + kFindingsDirectory : path)) {
      const Result<SavedFinding> finding = ReadFinding(file);
      if (!finding.ok()) return finding.status();
      if (MatchesWildcards(replay.only, finding->rule)) findings.push_back(*finding);
    }
  }
  if (findings.empty())
    return Status(Code::kInvalidArgument, "there is no finding to replay in " + Join(replay.paths, ", "));
  return findings;
}

std::vector<std::string> WordsOf(const SavedFinding& finding, const FindingsReplay& replay) {
  const std::string out = replay.out + "/" + std::filesystem::path(finding.path).stem().string();
  std::vector<std::string> words = {"kubeproof", "hunt", "operator", "--out", out};
  words.insert(words.end(), finding.flags.begin(), finding.flags.end());
  words.emplace_back("--");
  words.insert(words.end(), replay.command.begin(), replay.command.end());
  return words;
}

struct RunningReplay {
  const SavedFinding* finding;
  containers::Fd output;
  Result<int> process;
};

RunningReplay StartReplay(const SavedFinding& finding, const FindingsReplay& replay) {
  std::vector<std::string> environment;
  for (char** variable = environ; *variable != nullptr; ++variable) environment.emplace_back(*variable);
  containers::Fd output(memfd_create("output", MFD_CLOEXEC));
  const Result<int> process = containers::Spawn("/proc/self/exe", WordsOf(finding, replay),
                                                {containers::kNullFile, output.get(), output.get()}, environment);
  return {&finding, std::move(output), process};
}

// Prints the verdict, with the whole output unless it is a pass. Returns the exit code.
int FinishReplay(const RunningReplay& running) {
  if (!running.process.ok()) return Complain("report replay", running.process.status().message(), kEnvironment);
  int ended = 0;
  while (waitpid(*running.process, &ended, 0) < 0 && errno == EINTR) continue;
  const int code = WIFEXITED(ended) ? WEXITSTATUS(ended) : kEnvironment;
  const reports::Verdict verdict = reports::VerdictOfExitCode(code, running.finding->path);
  std::printf("%-10s %s\n", std::string(verdict.word()).c_str(), reports::Printable(running.finding->path).c_str());
  const Result<std::string> output = containers::ReadFile("/proc/self/fd/" + std::to_string(running.output.get()));
  for (const std::string_view line : Split(!verdict.passed() && output.ok() ? Trim(*output) : "", '\n')) {
    if (!line.empty()) std::printf("    %s\n", std::string(line).c_str());
  }
  std::fflush(stdout);
  return code;
}

int Concluded(const std::vector<int>& codes) {
  const auto has_passed = [](int code) { return reports::VerdictOfExitCode(code, "").passed(); };
  const int code = reports::CombineExitCodes(codes);
  std::printf("%s: %td of %s passed\n", std::string(reports::VerdictOfExitCode(code, "").word()).c_str(),
              std::ranges::count_if(codes, has_passed), Counted(codes.size(), "replay").c_str());
  return code;
}

}  // namespace

void SaveFindings(const search::Ledger& ledger, const search::RunDirectory& directory) {
  std::map<std::string, std::string> files;
  for (const search::Counterexample& found : ledger.findings) {
    const std::vector<std::string> words = reports::ReplayWords(found.replay).value_or(std::vector<std::string>());
    const auto command = std::ranges::find(words, "operator");
    if (command == words.end()) continue;
    files[FileNameOf(found)] =
        api::ToYaml(api::Obj({{"apiVersion", kVersion},
                              {"kind", kKind},
                              {"rule", found.problems[0].rule},
                              {"summary", search::SummaryOf(found.problems)},
                              {"flags", Value::Array({command + 1, std::find(command, words.end(), "--")})}}));
  }
  if (files.empty() || directory.path().empty()) return;
  if (const Status saved = directory.SaveAll(kFindingsDirectory, files); !saved.ok())
    return void(Complain("hunt", "warning: " + saved.message(), kEnvironment));
  std::printf("each finding has a file in %s/%s, which `kubeproof report replay` runs as a test\n",
              directory.path().c_str(), kFindingsDirectory);
}

int ReplayFindings(const FindingsReplay& replay) {
  const Result<std::vector<SavedFinding>> findings = ReadFindings(replay);
  if (!findings.ok()) return Complain("report replay", findings.status().message(), kUsage);
  if (replay.is_dry_run) {
    for (const SavedFinding& finding : *findings)
      std::puts(reports::Printable(reports::ShellLine(fixtures::PublicArguments(WordsOf(finding, replay)))).c_str());
    return kNothingToJudge;
  }
  // A replay mostly waits.
  std::deque<RunningReplay> running;
  std::vector<int> codes;
  for (auto next = findings->begin(); codes.size() < findings->size(); running.pop_front()) {
    while (next != findings->end() && std::ssize(running) <= fixtures::Cores())
      running.push_back(StartReplay(*next++, replay));
    codes.push_back(FinishReplay(running.front()));
  }
  return Concluded(codes);
}

}  // namespace kp::cli
