#include "conformance/engine/lease_keeper.h"

#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>

#include "conformance/engine/clean_up.h"
#include "fixtures/backends/cluster/run_lease.h"
#include "reference/base/check.h"
#include "reference/containers/kernel/interruption.h"
#include "reports/reason.h"

namespace kp::conformance {
namespace {

[[noreturn]] void KeepLease(const std::string& mark, const LeaseKeeper::Connect& connect, std::atomic<bool>& was_held) {
  // After Ctrl-C, the run is still in progress until it has removed its objects.
  containers::DeferInterruptions();
  for (;;) {
    const auto cluster = connect();
    if (!cluster.ok()) {
      runtime::posix::PosixEnv({.name = "kubeproof"}).RunFor(1s);
      continue;
    }
    const fixtures::RunLease lease(**cluster, LeaseOf(mark), LeaseLabelsOf(mark));
    const auto note = [&] {
      if (lease.was_held()) was_held = true;
      return false;
    };
    for (;;) (*cluster)->Pump(note, 1h);
  }
}

}  // namespace

LeaseKeeper::LeaseKeeper(fixtures::Cluster& cluster, const std::string& mark, const Connect& connect)
    : cluster_(cluster), ref_(LeaseOf(mark)) {
  void* shared = mmap(nullptr, sizeof *was_held_, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  CHECK(shared != MAP_FAILED) << "mmap: " << std::strerror(errno);
  was_held_ = new (shared) std::atomic<bool>(false);
  const pid_t parent = getpid();
  std::fflush(nullptr);  // or both would print it
  child_ = fork();
  CHECK(child_ >= 0) << "fork: " << std::strerror(errno);
  if (child_ != 0) return;
  if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent) _exit(1);
  KeepLease(mark, connect, *was_held_);
}

LeaseKeeper::~LeaseKeeper() {
  if (child_ != 0) {
    EndChild();
    fixtures::DeleteLease(cluster_, ref_);
  }
  munmap(was_held_, sizeof *was_held_);
}

void LeaseKeeper::Release() {
  EndChild();
  fixtures::ReleaseLease(cluster_, ref_);
}

void LeaseKeeper::EndChild() {
  if (child_ == 0) return;
  kill(child_, SIGKILL);
  while (waitpid(child_, nullptr, 0) < 0 && errno == EINTR) continue;
  child_ = 0;
}

reports::TestResult LeaseKeeper::Checked(reports::TestResult result, fixtures::Cluster& cluster) const {
  if (result.outcome != reports::Outcome::kFail || !*was_held_ || !fixtures::IsLeaseLost(cluster, ref_)) return result;
  result.outcome = reports::Outcome::kInconclusive;
  result.reason = reports::Reason::kClusterLost;
  result.failure = result.message;
  result.message =
      "the run has lost its Lease " + ref_.ns + "/" + ref_.name + ", so a clean-up may have removed its objects";
  return result;
}

}  // namespace kp::conformance
