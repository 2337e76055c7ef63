// tidy: allow-file file, because the operator is a real process, which writes its output to a file
// tidy: allow-file process, because it enters namespaces and installs a filter before it executes its program
// tidy: allow-file environment, because it sets that of the child
#include "chaos/hunt/operators/process/operator_process.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstring>
#include <fstream>
#include <iterator>

#include "fixtures/host/secrets/sources.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos::operators {
namespace {

using containers::Fd;

// Longer than a logged Go stack, which has at most 64 KiB before it is quoted.
constexpr size_t kOutputKeptBytes = size_t{256} << 10U;
constexpr size_t kLastWords = 3;
constexpr size_t kMostErrors = 4;
constexpr size_t kLongestLastWords = 600;
constexpr size_t kLevelPlace = 60;  // a line names its level before this column
constexpr int kCannotExecute = 127;

// The directories in /proc of all threads of a process and of its descendants, and the IDs of these processes.
void CollectFamily(int process, std::vector<std::string>& threads, std::vector<int>& processes) {
  processes.push_back(process);
  const std::string tasks = "/proc/" + std::to_string(process) + "/task/";
  for (const std::string& thread : containers::NamesIn(tasks)) {
    threads.push_back(tasks + thread);
    const Result<std::string> children = containers::ReadFile(tasks + thread + "/children");
    if (!children.ok()) continue;
    for (const std::string_view word : Split(*children, ' ')) {
      if (const auto child = ParseInt(word)) CollectFamily(static_cast<int>(*child), threads, processes);
    }
  }
}

// The lines of a stack are indented, or have no blank.
bool IsMessage(std::string_view line) {
  return line.find(' ') != std::string_view::npos && !line.starts_with(' ') && !line.starts_with('\t');
}

// text of: the operator
bool IsError(std::string_view line) {
  const std::string lower = Lower(line);
  const bool is_info =
      lower.find("info") < std::min(lower.find("error"), kLevelPlace) || lower.find("debug") < kLevelPlace;
  return line.starts_with("Caused by: ") || (!is_info && lower.find("error") != std::string::npos) ||
         line.starts_with("E0") || line.starts_with("E1") || line.starts_with("F0") || line.starts_with("F1");
}

// The error in a line of controller-runtime, whether that is in JSON, for a console or for klog; otherwise "".
// text of: controller-runtime
std::string FailureIn(std::string_view line) {
  if (!line.contains("Reconciler error")) return "";
  for (const std::string_view key : {R"("error":")", R"("error": ")", R"("error"=")", R"( err=")"}) {
    const size_t at = line.find(key);
    if (at == std::string_view::npos) continue;
    std::string error;
    for (size_t i = at + key.size(); i < line.size() && line[i] != '"' && error.size() < kLongestLastWords; ++i)
      error += line[i] == '\\' && i + 1 < line.size() && line[i + 1] == '"' ? line[++i] : line[i];
    return error;
  }
  return "";
}

// Times and the IDs of reconciliations differ between repetitions of one error.
std::string WithoutDigits(std::string text) {
  std::erase_if(text, [](char c) { return std::isxdigit(static_cast<unsigned char>(c)) != 0; });
  return text;
}

std::string WithoutStack(std::string_view line) {
  return std::string(line.substr(0, std::min(kLongestLastWords, line.find(R"(,"stacktrace")"))));
}

// The other variables of the user's shell may be credentials of real systems.
void ReplaceEnvironment(std::map<std::string, std::string> variables, std::vector<std::string> inherited) {
  inherited.insert(inherited.end(), {"PATH", "HOME", "JAVA_HOME", "PYTHONPATH", "TMPDIR"});
  for (const std::string& name : inherited) {
    if (const char* value = std::getenv(name.c_str())) variables.try_emplace(name, value);
  }
  clearenv();
  for (const auto& [name, value] : variables) setenv(name.c_str(), value.c_str(), 1);
}

}  // namespace

OperatorProcess::~OperatorProcess() {
  if (pid_ == 0) return;
  Kill();
  if (!exit_code_) waitpid(pid_, nullptr, 0);
  const Result<std::string> output = containers::ReadFile(OutputPath());
  const Fd log(open(options_.log.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0644));
  // In one call, because other runs append to the same file.
  const std::string text = "=== " + options_.title + "\n" + (output.ok() ? fixtures::RedactedExcerpt(*output) : "");
  if (log) std::ignore = write(log.get(), text.data(), text.size());
}

void OperatorProcess::Become(const OperatorLaunch& launch, int to_parent, int from_parent) const {
  const auto fail = [](const std::string& why) {
    const std::string line = "error: kubeproof cannot start the operator: " + why + "\n";
    std::ignore = write(STDERR_FILENO, line.data(), line.size());
    _exit(kCannotExecute);
  };
  dup2(open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
  dup2(open(OutputPath().c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600), STDOUT_FILENO);
  dup2(STDOUT_FILENO, STDERR_FILENO);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  signal(SIGPIPE, SIG_DFL);
  if (!launch.mounts.empty()) {
    const std::string root = options_.directory + "/operator-root";
    Status entered = containers::MakeFolders(root);
    if (entered.ok()) entered = EnterPrivateMounts(launch.mounts, root);
    if (!entered.ok()) fail(entered.message());
    // Where this is forbidden, the operator keeps the name of the machine.
    if (!launch.host_name.empty() && unshare(CLONE_NEWUTS) == 0)
      std::ignore = sethostname(launch.host_name.data(), launch.host_name.size());
  }
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  int listener = sockets_.enabled() ? SocketRedirect::InstallFilter() : -1;
  if (write(to_parent, &listener, sizeof listener) < 0 || read(from_parent, &listener, 1) != 1) fail("it was given up");
  ReplaceEnvironment(launch.environment, options_.passed_variables);
  std::vector<char*> words;
  for (const std::string& word : launch.command) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  execvp(words[0], words.data());
  fail(launch.command[0] + ": " + std::strerror(errno));
  _exit(kCannotExecute);
}

Status OperatorProcess::Launch(const OperatorLaunch& launch) {
  int up[2];
  int down[2];
  if (pipe2(up, O_CLOEXEC) != 0 || pipe2(down, O_CLOEXEC) != 0) return containers::SystemError("pipe");
  const Fd from_child(up[0]);
  const Fd to_child(down[1]);
  const Fd from_parent(down[0]);
  const pid_t child = fork();
  if (child == 0) Become(launch, up[1], down[0]);
  close(up[1]);
  if (child < 0) return containers::SystemError("start the operator");
  pid_ = child;
  exit_code_.reset();
  int listener = -1;
  // If the child has failed, its exit code and output say why.
  if (read(from_child.get(), &listener, sizeof listener) <= 0) return Status::Ok();
  if (Status followed = sockets_.enabled() ? sockets_.Follow(pid_, listener) : Status::Ok(); !followed.ok())
    return followed;
  return write(to_child.get(), "+", 1) == 1 ? Status::Ok() : containers::SystemError("start the operator");
}

void OperatorProcess::Kill() {
  if (pid_ == 0 || exit_code_) return;
  std::vector<std::string> threads;
  std::vector<int> processes;
  CollectFamily(pid_, threads, processes);
  for (const int process : processes) kill(process, SIGKILL);
}

std::optional<int> OperatorProcess::ExitCode() {
  int status = 0;
  if (pid_ != 0 && !exit_code_ && waitpid(pid_, &status, WNOHANG) == pid_)
    exit_code_ = WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
  return exit_code_;
}

bool OperatorProcess::IsWorking() const {
  std::vector<std::string> threads;
  std::vector<int> processes;
  CollectFamily(pid_, threads, processes);
  return std::ranges::any_of(threads, [](const std::string& thread) {
    const Result<std::string> status = containers::ReadFile(thread + "/stat");
    return status.ok() && status->find(") R ") != std::string::npos;
  });
}

bool OperatorProcess::ReadOutput() {
  std::ifstream file(OutputPath(), std::ios::binary);
  file.seekg(static_cast<std::streamoff>(bytes_read_));
  const std::string text(std::istreambuf_iterator<char>(file), {});
  if (text.empty()) return false;
  bytes_read_ += text.size();
  if (!panic_ && recent_.size() > kOutputKeptBytes) recent_.erase(0, recent_.size() - kOutputKeptBytes);
  recent_ += text;
  for (const std::string_view line : Split(text, '\n')) {
    if (std::string failure = FailureIn(line); !failure.empty()) ++failures_, last_failure_ = std::move(failure);
    if (errors_.size() == kMostErrors || !IsMessage(line) || !IsError(line)) continue;
    const auto is_alike = [shape = WithoutDigits(WithoutStack(line))](const std::string& error) {
      return WithoutDigits(error) == shape;
    };
    if (std::ranges::none_of(errors_, is_alike)) errors_.push_back(WithoutStack(line));
  }
  return true;
}

void OperatorProcess::ForgetErrors() {
  FindNewPanic();
  errors_.clear();
}

std::vector<std::string> OperatorProcess::Errors() {
  FindNewPanic();
  return errors_;
}

std::optional<Panic> OperatorProcess::FindNewPanic() {
  if (ReadOutput()) panic_ = FindPanic(std::string_view(recent_).substr(0, recent_.rfind('\n') + 1));
  return panic_;
}

std::vector<std::string> OperatorProcess::LastWords() {
  FindNewPanic();
  std::vector<std::string> errors;
  std::vector<std::string> others;
  for (const std::string_view line : Split(recent_, '\n')) {
    if (IsMessage(line)) (IsError(line) ? errors : others).push_back(WithoutStack(line));
  }
  has_logged_error_ = !errors.empty();
  std::vector<std::string>& lines = errors.empty() ? others : errors;
  lines.erase(std::unique(lines.begin(), lines.end()), lines.end());
  if (lines.size() > kLastWords) lines.erase(lines.begin(), lines.end() - kLastWords);
  return lines;
}

}  // namespace kp::chaos::operators
