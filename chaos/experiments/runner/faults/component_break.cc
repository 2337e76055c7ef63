#include "chaos/experiments/runner/faults/component_break.h"

#include <algorithm>
#include <map>
#include <utility>

#include "chaos/agent/host/clock_patch.h"
#include "chaos/agent/host/helper_process.h"
#include "chaos/agent/host/open_connections.h"
#include "fixtures/backends/processes/process_cluster.h"
#include "fixtures/counted.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

constexpr Duration kRenewPatch = 100ms;

// By name. One that is started again has another number.
std::map<std::string, int> PidsOf(fixtures::Cluster& cluster, const std::string& target) {
  auto* local = dynamic_cast<fixtures::ProcessCluster*>(&cluster);
  std::map<std::string, int> pids;
  if (local == nullptr) return pids;
  for (const auto& [name, pid] : local->Pids()) {
    if ((name == target || name.starts_with(target + "-")) && local->faults()->Running(name)) pids[name] = pid;
  }
  return pids;
}

class ComponentBreak : public ActiveFault {
 public:
  ComponentBreak(fixtures::Cluster& cluster, FaultSpec fault, int64_t owner)
      : cluster_(cluster), fault_(std::move(fault)), owner_(owner), renewal_(cluster.env()) {}

  void Begin(Duration, Completion<Result<std::string>> done) override {
    std::vector<std::string> names;
    for (const auto& [name, pid] : PidsOf(cluster_, fault_.target)) {
      names.push_back(name);
      const auto reset = is_reset() ? ResetConnectionsOf(pid) : Result<uint64_t>(uint64_t{0});
      if (!reset.ok()) return done(reset.status());
      hits_ += *reset;
    }
    if (names.empty()) return done(Status(Code::kNotFound, "no " + fault_.target + " is running"));
    if (!is_reset()) Shift();
    done(fault_.name() + " " + Join(names, ", "));
  }

  void End(std::function<void()> done) override {
    renewal_.Stop();
    for (const auto& [name, pid] : PidsOf(cluster_, fault_.target)) RestoreClock(pid, owner_);
    done();
  }

  FaultEffect Effect() const override {
    return {.felt = hits_ > 0, .description = is_reset() && hits_ > 0 ? "hit " + Counted(hits_, "connection") : ""};
  }

 private:
  bool is_reset() const { return fault_.kind == fixtures::FaultKind::kReset; }

  void Shift() {
    for (const auto& [name, pid] : PidsOf(cluster_, fault_.target)) {
      if (ShiftClock(pid, owner_, fault_.amount).ok()) ++hits_;
    }
    renewal_.Start(kRenewPatch, [this] { Shift(); });
  }

  fixtures::Cluster& cluster_;
  const FaultSpec fault_;
  const int64_t owner_;
  uint64_t hits_ = 0;
  runtime::Timer renewal_;
};

}  // namespace

Status CheckComponentBreak(const FaultSpec& fault, fixtures::Cluster& cluster) {
  if (PidsOf(cluster, fault.target).empty()) {
    return {Code::kInvalidArgument, "fault " + Quote(fault.name()) + ": no target " + Quote(fault.target)};
  }
  return fault.kind == fixtures::FaultKind::kClockSkew ? CanPatchClocks() : Status::Ok();
}

std::unique_ptr<ActiveFault> MakeComponentBreak(fixtures::Cluster& cluster, const FaultSpec& fault, Random random) {
  return std::make_unique<ComponentBreak>(cluster, fault, random.Between(1, INT32_MAX));
}

}  // namespace kp::chaos
