#include "chaos/experiments/runner/fault_support.h"

#include <algorithm>

#include "chaos/experiments/runner/component_break.h"
#include "chaos/experiments/runner/simulated_faults.h"

namespace kp::chaos {
namespace {

using fixtures::Backend;

constexpr std::array kBackends = {Backend::kSim, Backend::kProcess, Backend::kRemote};

Support Exactly(std::string_view how) { return {Fidelity::kExact, std::string(how)}; }
Support Roughly(std::string_view how, std::string_view but) {
  return {Fidelity::kApproximate, std::string(how) + "; " + std::string(but)};
}

Support Simulated(const fixtures::FaultInfo& fault) {
  using enum fixtures::FaultKind;
  constexpr std::string_view kNetwork = "the simulated network";
  if (fault.kind == kDuplicate || fault.kind == kReorder) return {};  // it has streams, not packets
  if (fault.kind == kLoss) return Roughly(kNetwork, "a lost packet is a late one, as TCP makes it");
  if (fault.Has(fixtures::kOnLink) || fault.kind == kReset) return Exactly(kNetwork);
  if (fault.kind == kClockSkew) return Exactly("the simulated clock");
  return Exactly(fault.Has(fixtures::kOnDisk) ? "the simulated disk" : "the simulator's scheduler");
}

Support OnProcesses(const fixtures::FaultInfo& fault) {
  using enum fixtures::FaultKind;
  if (fault.Has(fixtures::kOnLink) || fault.kind == kReset) {
    return Exactly("each member has a network of its own, whose packets pass through a process");
  }
  switch (fault.kind) {
    case kKill:
    case kRestarts: return Exactly("SIGKILL");
    case kCrash: return Roughly("SIGKILL", "the machine stays");
    case kPause: return Exactly("SIGSTOP");
    case kPowerCut: return Exactly("SIGKILL, and the member's ext4 is shut down without its journal");
    case kClockSkew: return Exactly("an offset in shared memory");
    case kFailSync:
    case kStallDisk: return Exactly("a seccomp filter asks a supervisor about each sync");
    case kFullDisk: return Exactly("a file fills the member's own disk");
    default: return {};
  }
}

Support OfProcessFault(const fixtures::FaultInfo& fault, Backend backend) {
  if (backend == Backend::kRemote) return {};
  if (fault.needs == fixtures::Needs::kStoreApi) return Exactly("calls of the store's API");
  return backend == Backend::kSim ? Simulated(fault) : OnProcesses(fault);
}

Support OfNodeFault(const NodeFaultInfo& fault, Backend backend) {
  if (backend == Backend::kSim) {
    const std::string_view how = HowSimulated(fault.kind);
    return how.empty() ? Support() : Support{Fidelity::kApproximate, std::string(how)};
  }
  return fault.approximate.empty() ? Exactly(fault.mechanism.text) : Roughly(fault.mechanism.text, fault.approximate);
}

Support OfApiFault(Backend backend) {
  constexpr std::string_view kProxy = "a proxy between each client and the API server";
  return backend == Backend::kRemote ? Roughly(kProxy, "only programs with its kubeconfig meet it") : Exactly(kProxy);
}

}  // namespace

std::string_view NameOf(Fidelity fidelity) {
  return fidelity == Fidelity::kExact ? "exact" : fidelity == Fidelity::kApproximate ? "approximate" : "refused";
}

Support SupportOf(const PlannedBreak& fault, Backend backend) {
  if (fault.api) return OfApiFault(backend);
  if (fault.object) return Exactly("calls of the API");
  if (fault.process && IsComponentBreak(*fault.process, backend)) {
    const bool is_reset = fault.process->kind == fixtures::FaultKind::kReset;
    return is_reset ? Exactly("each of its connections is aborted")
                    : OfNodeFault(InfoOf(NodeFaultKind::kClockSkew), backend);
  }
  if (fault.process) return OfProcessFault(fixtures::InfoOf(fault.process->kind), backend);
  const std::optional<FaultSpec> of_kubelets = WithoutAgents(*fault.node, backend);
  if (!of_kubelets) return OfNodeFault(InfoOf(fault.node->fault.kind), backend);
  const Support support = OfProcessFault(fixtures::InfoOf(of_kubelets->kind), backend);
  return fault.node->fault.component.empty() ? Roughly(support.how, "it hits the kubelet, not the pods") : support;
}

std::vector<SupportRow> SupportTable() {
  std::vector<SupportRow> rows;
  const auto add = [&rows](const auto& fault, const auto& support) {
    auto row = std::ranges::find(rows, fault.name, &SupportRow::fault);
    constexpr Fidelity kNo = Fidelity::kRefused;
    if (row == rows.end()) row = rows.insert(row, {fault.name, fault.summary, {kNo, kNo, kNo}});
    for (const Backend backend : kBackends) {
      Fidelity& cell = row->on.at(static_cast<size_t>(backend));
      cell = std::min(cell, support(backend).fidelity);
    }
  };
  for (const auto& fault : fixtures::AllFaults()) add(fault, [&](Backend on) { return OfProcessFault(fault, on); });
  for (const auto& fault : ObjectFaults()) add(fault, [](Backend) { return Exactly(""); });
  for (const auto& fault : ApiBreaks()) add(fault, OfApiFault);
  for (const auto& fault : NodeFaults()) add(fault, [&](Backend on) { return OfNodeFault(fault, on); });
  return rows;
}

const std::vector<RefusedFault>& RefusedFaults() {
  static const std::vector<RefusedFault> kAll = {
      {"jvm", "faults of Java methods need an agent in the JVM; syscall-error, pause and memory work on any program"},
      {"gpu", "faults of GPUs need their vendor's tools"},
      {"kernel", "faults of kernel functions hit the whole node, and need a kernel built for them; see syscall-error"},
      {"block-device", "faults of the block layer need a kernel module; see io-error, io-delay and stall-disk"},
      {"cloud", "faults of cloud services need the provider's own tool; see partition with a peer"},
      {"failpoint", "failpoints need a program that was built with them; see syscall-error with after"},
      {"syn-flood", "a flood hits the network that others use as well; run a load generator among the programs"},
  };
  return kAll;
}

}  // namespace kp::chaos
