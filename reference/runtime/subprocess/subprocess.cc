#include "reference/runtime/subprocess/subprocess.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "reference/base/check.h"
#include "reference/base/strings.h"
#include "reference/runtime/subprocess/forked_start.h"

#if __has_include(<boost/process/v1/child.hpp>)
#include <boost/process/v1/args.hpp>
#include <boost/process/v1/child.hpp>
#include <boost/process/v1/error.hpp>
#include <boost/process/v1/exe.hpp>
#include <boost/process/v1/extend.hpp>
namespace bp = boost::process::v1;
#else
#include <boost/process/args.hpp>
#include <boost/process/child.hpp>
#include <boost/process/error.hpp>
#include <boost/process/exe.hpp>
#include <boost/process/extend.hpp>
namespace bp = boost::process;
#endif

namespace kp::runtime {
namespace {

// A process cannot change its own PID namespace, only that of its next children.
int SetNamespaceOfChildren(const std::string& path) {
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  const int error = file < 0 || setns(file, CLONE_NEWPID) != 0 ? errno : 0;
  if (file >= 0) close(file);
  return error;
}

std::vector<std::string> EnvironmentWith(const std::map<std::string, std::string>& added) {
  std::vector<std::string> settings;
  for (const auto& [name, value] : added) settings.push_back(name + "=" + value);
  for (char** each = environ; *each != nullptr; ++each) {
    const std::string setting = *each;
    if (!added.contains(setting.substr(0, setting.find('=')))) settings.push_back(setting);
  }
  return settings;
}

// Boost's own search needs its Filesystem library, or tries the working directory first.
std::optional<std::string> FindProgram(const std::string& name) {
  if (name.find('/') != std::string::npos) return name;
  const char* search_path = getenv("PATH");
  for (const std::string_view directory : Split(search_path != nullptr ? search_path : "/bin:/usr/bin", ':')) {
    const std::string path = std::string(directory.empty() ? "." : directory) + "/" + name;
    struct stat file {};
    if (stat(path.c_str(), &file) == 0 && S_ISREG(file.st_mode) && access(path.c_str(), X_OK) == 0) return path;
  }
  return std::nullopt;
}

// Between fork and exec: calls only what signal-safety(7) allows.
void PrepareChild(const SubprocessOptions& options, pid_t parent) {
  if (options.dies_with_parent) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (getppid() != parent) _exit(1);  // it ended before the line above
  }
  if (options.has_own_group) setpgid(0, 0);
  int target = STDIN_FILENO;
  for (const int source : {options.input, options.output, options.errors}) {
    if (source == SubprocessOptions::kNothing) dup2(open("/dev/null", O_RDWR | O_CLOEXEC), target);
    if (source >= 0) dup2(source, target);
    ++target;
  }
  sigset_t none;
  sigemptyset(&none);
  if (options.unblocks_signals) sigprocmask(SIG_SETMASK, &none, nullptr);
}

}  // namespace

Result<Subprocess> Subprocess::Start(const std::vector<std::string>& command, const SubprocessOptions& options) {
  const std::optional<std::string> program = FindProgram(command.front());
  if (!program) return Status(Code::kUnavailable, std::strerror(ENOENT));
  std::vector<std::string> settings = EnvironmentWith(options.environment);
  std::vector<char*> environment;
  for (std::string& setting : settings) environment.push_back(setting.data());
  environment.push_back(nullptr);
  const bool changes_namespace = !options.pid_namespace.empty();
  if (const int error = changes_namespace ? SetNamespaceOfChildren(options.pid_namespace) : 0; error != 0) {
    return Status(Code::kUnavailable, std::strerror(error));
  }
  const bool only_forks = options.environment.empty() && !changes_namespace && ForkedStarts::AppliesTo(command);
  const auto prepare = [&, parent = getpid()](auto& executor) {
    executor.env = environment.data();
    PrepareChild(options, parent);
    if (only_forks) ForkedStarts::Become(command);  // it may allocate, because no other thread held a lock
  };
  pid_t failed = -1;
  const auto note_failure = [&failed](auto& executor, const std::error_code&) { failed = executor.pid; };
  std::error_code error;
  bp::child child(bp::exe = *program, bp::args = std::vector(command.begin() + 1, command.end()),
                  bp::extend::on_exec_setup = prepare, bp::extend::on_error = note_failure, error);
  child.detach();
  if (changes_namespace) CHECK(SetNamespaceOfChildren("/proc/self/ns/pid") == 0);
  if (!error) return Subprocess(child.id());
  if (failed > 0) Subprocess(failed).Wait();  // older versions of Boost leave a zombie
  return Status(Code::kUnavailable, error.message());
}

// Not by Boost's child, whose header would cost every user of this class seconds to compile.
void Subprocess::Reap(int flags) {
  if (exit_code_) return;
  int status = 0;
  pid_t ended = 0;
  do ended = waitpid(pid_, &status, flags);
  while (ended < 0 && errno == EINTR);
  if (ended != 0) exit_code_ = WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

bool Subprocess::Running() {
  Reap(WNOHANG);
  return !exit_code_;
}

void Subprocess::Signal(int signal) {
  if (!Running()) return;
  kill(pid_, signal);
  if (signal != SIGSTOP) return;
  // The kernel gives the signal to one thread, which stops the others when it gets a CPU. Until then they would go on.
  std::error_code error;
  std::filesystem::directory_iterator thread("/proc/" + std::to_string(pid_) + "/task", error);
  for (; !error && thread != std::filesystem::directory_iterator(); thread.increment(error)) {
    if (const auto id = ParseInt(thread->path().filename().native())) tgkill(pid_, static_cast<pid_t>(*id), SIGSTOP);
  }
}

int Subprocess::Wait() {
  Reap(0);
  return exit_code_.value_or(0);
}

}  // namespace kp::runtime
