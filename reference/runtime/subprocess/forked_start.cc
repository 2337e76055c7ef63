#include "reference/runtime/subprocess/forked_start.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <utility>

#include "reference/base/check.h"
#include "reference/base/proc_stat.h"
#include "reference/base/strings.h"

namespace kp::runtime {
namespace {

ForkedStarts::Main forked_main = nullptr;

ProcStat OwnStat() {
  std::string text;
  std::getline(std::ifstream("/proc/self/stat"), text, '\0');
  return ProcStat(text);
}

// Setting the whole map needs no privilege, unlike setting single addresses of it.
bool ShowAsCommandLine(const std::string& words) {
  const ProcStat stat = OwnStat();
  prctl_mm_map map{};
  map.start_code = stat[26];
  map.end_code = stat[27];
  map.start_stack = stat[28];
  map.start_data = stat[45];
  map.end_data = stat[46];
  map.start_brk = stat[47];
  map.arg_start = reinterpret_cast<uintptr_t>(words.data());
  map.arg_end = map.arg_start + words.size();
  map.env_start = stat[50];
  map.env_end = stat[51];
  map.exe_fd = UINT32_MAX;  // unchanged
  map.brk = reinterpret_cast<uintptr_t>(sbrk(0));
  return prctl(PR_SET_MM, PR_SET_MM_MAP, &map, sizeof map, 0) == 0;
}

void CloseAsExecWould() {
  std::vector<int> descriptors;
  for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
    descriptors.push_back(static_cast<int>(ParseInt(entry.path().filename().native()).value_or(-1)));
  }
  for (const int descriptor : descriptors) {
    const int flags = fcntl(descriptor, F_GETFD);
    if (flags >= 0 && (flags & FD_CLOEXEC) != 0) close(descriptor);
  }
}

}  // namespace

ForkedStarts::ForkedStarts(Main main) { CHECK(std::exchange(forked_main, main) == nullptr); }

ForkedStarts::~ForkedStarts() { forked_main = nullptr; }

bool ForkedStarts::AppliesTo(const std::vector<std::string>& command) {
  constexpr size_t kThreads = 20;
  if (forked_main == nullptr || command.front() != "/proc/self/exe" || OwnStat()[kThreads] != 1) return false;
  std::fflush(nullptr);  // or the child would print the buffered text again
  return true;
}

void ForkedStarts::Become(const std::vector<std::string>& command) {
  std::string words;
  for (const std::string& word : command) words.append(word).push_back('\0');
  if (!ShowAsCommandLine(words)) return;
  // As after an exec, so that `pkill kubeproof` lets the parent end its children in order.
  prctl(PR_SET_NAME, "exe");
  CloseAsExecWould();
  std::vector<char*> arguments;
  for (size_t at = 0; at < words.size(); at = words.find('\0', at) + 1) arguments.push_back(words.data() + at);
  arguments.push_back(nullptr);
  // An exception must not unwind the parent's frames, whose destructors would end the cluster.
  const auto run = [&]() noexcept {
    std::exit(std::exchange(forked_main, nullptr)(static_cast<int>(command.size()), arguments.data()));
  };
  run();
}

}  // namespace kp::runtime
