#include "chaos/agent/host/clock_patch.h"

#ifdef __x86_64__
#include <elf.h>
#include <fcntl.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <functional>
#include <vector>

#include "chaos/agent/host/processes.h"
#include "reference/containers/traced/registers.h"

// The same arguments as the functions that they replace. What they add lies before them, as a ClockShift.
asm(R"(
  .pushsection .rodata
  .balign 8
kp_clock_patch:
  .quad 0, 0, 0, 0
kp_patched_clock_gettime:
  mov $228, %eax            # the system call
  syscall
  test %eax, %eax
  jnz 4f
  test %edi, %edi           # CLOCK_REALTIME
  jz 1f
  cmp $5, %edi              # CLOCK_REALTIME_COARSE
  jne 4f
1:mov (%rsi), %rax
  cmp kp_clock_patch(%rip), %rax
  jge 3f                    # expired
  add kp_clock_patch+8(%rip), %rax
  mov 8(%rsi), %rdx
  add kp_clock_patch+16(%rip), %rdx
  cmp $1000000000, %rdx
  jl 2f
  sub $1000000000, %rdx
  inc %rax
2:mov %rax, (%rsi)
  mov %rdx, 8(%rsi)
3:xor %eax, %eax
4:ret
5:push %rdi                 # the time in rax and rdx, in seconds and nanoseconds
  sub $16, %rsp
  xor %edi, %edi
  mov %rsp, %rsi
  call kp_patched_clock_gettime
  pop %rax
  pop %rdx
  pop %rdi
  ret
kp_patched_time:
  call 5b
  test %rdi, %rdi
  jz 4b
  mov %rax, (%rdi)
  ret
kp_patched_gettimeofday:
  mov $96, %eax             # the system call, for the time zone
  syscall
  test %rdi, %rdi
  jz 4b
  call 5b
  mov %rax, (%rdi)
  mov %rdx, %rax
  xor %edx, %edx
  mov $1000, %ecx
  div %rcx
  mov %rax, 8(%rdi)
  jmp 3b
kp_clock_patch_end:
  .popsection
)");

// NOLINTBEGIN(readability-identifier-naming): labels of the code above
extern "C" const char kp_clock_patch[], kp_patched_clock_gettime[], kp_patched_time[], kp_patched_gettimeofday[],
    kp_clock_patch_end[];
// NOLINTEND(readability-identifier-naming)

namespace kp::chaos {

using containers::Fd;

namespace {

struct ClockShift {
  int64_t until = 0;  // seconds of the true time
  int64_t seconds = 0;
  int64_t nanoseconds = 0;  // not negative
  int64_t owner = 0;
};

constexpr size_t kPatchRoom = 256;
constexpr size_t kJumpSize = 5;
constexpr int64_t kLeaseSeconds = 2;

// That of this process. All 64-bit processes of a machine have the same.
struct Vdso {
  std::string_view image;
  std::vector<std::pair<size_t, std::string>> jumps;  // by where they go in the image
  size_t patch() const { return image.size() - kPatchRoom; }
};

// Where it is in the process; its end is 0 if there is none.
std::pair<uint64_t, uint64_t> VdsoOf(const std::string& process) {
  const auto maps = containers::ReadFile("/proc/" + process + "/maps");
  const size_t name = maps.ok() ? maps->find(" [vdso]\n") : std::string::npos;
  if (name == std::string::npos) return {};
  char* rest = nullptr;
  const uint64_t start = std::strtoull(maps->c_str() + (maps->rfind('\n', name) + 1), &rest, 16);
  return {start, std::strtoull(rest + 1, nullptr, 16)};
}

std::string JumpFrom(size_t from, size_t to) {
  const auto distance = static_cast<int32_t>(to - from - kJumpSize);
  return "\xe9" + std::string(reinterpret_cast<const char*>(&distance), sizeof distance);
}

Result<Vdso> ReadOwnVdso() {
  const Status unknown(Code::kUnimplemented, "the kernel's vDSO has no room for a patch");
  const auto [start, end] = VdsoOf("self");
  if (end == 0) return unknown;
  const char* base = reinterpret_cast<const char*>(start);  // NOLINT: mapped here
  Vdso vdso{{base, end - start}, {}};
  const auto* header = reinterpret_cast<const Elf64_Ehdr*>(base);
  const auto* loaded = reinterpret_cast<const Elf64_Phdr*>(base + header->e_phoff);
  const auto* sections = reinterpret_cast<const Elf64_Shdr*>(base + header->e_shoff);
  if (header->e_shoff + header->e_shnum * sizeof(Elf64_Shdr) > vdso.patch()) return unknown;
  const auto* table =
      std::find_if(sections, sections + header->e_shnum, [](auto& each) { return each.sh_type == SHT_DYNSYM; });
  if (table == sections + header->e_shnum || loaded->p_type != PT_LOAD) return unknown;
  const auto* symbols = reinterpret_cast<const Elf64_Sym*>(base + table->sh_offset);
  for (size_t i = 0; i < table->sh_size / sizeof(Elf64_Sym); ++i) {
    const std::string_view name = base + sections[table->sh_link].sh_offset + symbols[i].st_name;
    const char* own = name == "__vdso_clock_gettime"  ? kp_patched_clock_gettime
                      : name == "__vdso_time"         ? kp_patched_time
                      : name == "__vdso_gettimeofday" ? kp_patched_gettimeofday
                                                      : nullptr;
    if (own == nullptr) continue;
    const size_t at = symbols[i].st_value - loaded->p_vaddr;
    vdso.jumps.emplace_back(at, JumpFrom(at, vdso.patch() + static_cast<size_t>(own - kp_clock_patch)));
  }
  return vdso.jumps.empty() ? Result<Vdso>(unknown) : vdso;
}

const Result<Vdso>& OwnVdso() {
  static const Result<Vdso> kOwn = ReadOwnVdso();
  return kOwn;
}

// The vDSO of another process. What is written there becomes its own copy.
class TheirVdso {
 public:
  // Stays with the program that the process runs now.
  explicit TheirVdso(int pid)
      : pid_(pid),
        memory_(open(("/proc/" + std::to_string(pid) + "/mem").c_str(), O_RDWR | O_CLOEXEC)),
        start_(VdsoOf(std::to_string(pid)).first) {}

  bool IsLikeOurs() const { return Read(0, sizeof(Elf64_Ehdr)) == OwnVdso()->image.substr(0, sizeof(Elf64_Ehdr)); }
  bool HasJumps() const {
    return std::ranges::all_of(OwnVdso()->jumps,
                               [&](auto& jump) { return Read(jump.first, kJumpSize) == jump.second; });
  }
  ClockShift Shift() const {
    ClockShift shift;
    Read(OwnVdso()->patch(), sizeof shift).copy(reinterpret_cast<char*>(&shift), sizeof shift);
    return shift;
  }
  bool Set(const ClockShift& shift) const {
    return Write(OwnVdso()->patch(), {reinterpret_cast<const char*>(&shift), sizeof shift});
  }
  bool Write(size_t at, std::string_view bytes) const {
    return pwrite(memory_.get(), bytes.data(), bytes.size(), static_cast<off_t>(start_ + at)) > 0;
  }

  // Calls `change` unless a thread stands in the middle of where a jump is. False: it was not called.
  bool WhileStopped(const std::function<void()>& change) const {
    std::vector<std::pair<int, long>> stopped;  // with the signal that each was about to get
    bool is_safe = true;
    const std::vector<int> threads = ThreadsOf(pid_);
    for (const int thread : threads) {
      int status = 0;
      if (ptrace(PTRACE_SEIZE, thread, nullptr, nullptr) != 0) {
        is_safe = is_safe && (errno == ESRCH || StatOf(thread).state == 'Z');
        continue;
      }
      ptrace(PTRACE_INTERRUPT, thread, nullptr, nullptr);
      if (waitpid(thread, &status, __WALL) != thread || !WIFSTOPPED(status)) continue;
      stopped.emplace_back(thread, status >> 16 == 0 ? WSTOPSIG(status) : 0);
      containers::traced::Registers registers;
      is_safe = is_safe && registers.Read(thread) && !IsWithinJump(registers.next() - start_);
    }
    is_safe = is_safe && ThreadsOf(pid_) == threads;
    if (is_safe) change();
    for (const auto& [thread, signal] : stopped) ptrace(PTRACE_DETACH, thread, nullptr, signal);
    return is_safe;
  }

 private:
  static bool IsWithinJump(uint64_t at) {
    return std::ranges::any_of(OwnVdso()->jumps,
                               [at](auto& jump) { return at > jump.first && at < jump.first + kJumpSize; });
  }
  std::string Read(size_t at, size_t size) const {
    std::string bytes(size, '\0');
    return pread(memory_.get(), bytes.data(), size, static_cast<off_t>(start_ + at)) > 0 ? bytes : "";
  }

  const int pid_;
  const Fd memory_;
  const uint64_t start_;
};

// A paused process reads no clock, so its patch can wait.
bool RunsUnderTracer(int pid) {
  const auto status = containers::ReadFile("/proc/" + std::to_string(pid) + "/status");
  const auto has = [&](const std::string& text) { return status->find(text) != std::string::npos; };
  return status.ok() && !has("\nTracerPid:\t0\n") && !has("\nTracerPid:\t" + std::to_string(getpid()) + "\n") &&
         has("\nState:\tS");
}

}  // namespace

Status CanPatchClocks() {
  if (!OwnVdso().ok()) return OwnVdso().status();
  if (TheirVdso(getpid()).Write(0, OwnVdso()->image.substr(0, 1))) return Status::Ok();
  return {Code::kUnimplemented, "the kernel forbids changing the code of a process through /proc/PID/mem"};
}

Status ShiftClock(int pid, int64_t owner, Duration offset) {
  if (!OwnVdso().ok()) return OwnVdso().status();
  const TheirVdso theirs(pid);
  if (!theirs.IsLikeOurs()) return {Code::kNotFound, "the process has no vDSO that can be patched"};
  const int64_t now = time(nullptr);  // tidy: allow clock, because the patch compares this with the kernel's time
  const ClockShift before = theirs.Shift();
  if (before.owner != owner && before.until > now) return {Code::kAlreadyExists, "another fault shifts this clock"};
  const auto seconds = std::chrono::floor<std::chrono::seconds>(offset);
  if (!theirs.Set({now + kLeaseSeconds, seconds.count(), (offset - seconds).count(), owner})) {
    return {Code::kNotFound, "the vDSO of the process cannot be written"};
  }
  if (theirs.HasJumps()) return Status::Ok();
  const Vdso& vdso = *OwnVdso();
  theirs.WhileStopped([&] {
    if (!theirs.Write(vdso.patch() + sizeof(ClockShift), {kp_patched_clock_gettime, kp_clock_patch_end})) return;
    for (const auto& [at, jump] : vdso.jumps) theirs.Write(at, jump);
  });
  if (theirs.HasJumps()) return Status::Ok();
  if (RunsUnderTracer(pid)) {
    return {Code::kFailedPrecondition, "the process is traced; begin a clock fault before faults of system calls"};
  }
  return {Code::kNotFound, "the process cannot be stopped now"};
}

// The functions stay, for a thread that is in one.
void RestoreClock(int pid, int64_t owner) {
  if (!OwnVdso().ok()) return;
  const TheirVdso theirs(pid);
  if (!theirs.IsLikeOurs() || theirs.Shift().owner != owner) return;
  theirs.Set({.owner = owner});
  const auto restore = [&] {
    for (const auto& [at, jump] : OwnVdso()->jumps) theirs.Write(at, OwnVdso()->image.substr(at, kJumpSize));
    theirs.Set({});
  };
  // Where another tracer has the process, the jumps stay, and lead to the true time.
  for (int attempt = 0; attempt < 3 && !theirs.WhileStopped(restore); ++attempt) continue;
}

}  // namespace kp::chaos
#else
namespace kp::chaos {

Status CanPatchClocks() { return {Code::kUnimplemented, "clocks of running programs are shifted on x86-64 only"}; }
Status ShiftClock(int, int64_t, Duration) { return CanPatchClocks(); }
void RestoreClock(int, int64_t) {}

}  // namespace kp::chaos
#endif
