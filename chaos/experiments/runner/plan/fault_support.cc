#include "chaos/experiments/runner/plan/fault_support.h"

#include <algorithm>

namespace kp::chaos {
namespace {

using fixtures::Backend;

constexpr std::array kBackends = {Backend::kSim, Backend::kProcess, Backend::kRemote};

Support Described(const fixtures::Support& support) {
  if (support.how.empty()) return {};
  if (support.differs.empty()) return {Fidelity::kExact, std::string(support.how)};
  return {Fidelity::kApproximate, std::string(support.how) + "; " + std::string(support.differs)};
}

Support On(Backend backend, const FaultInfo& fault) {
  return Described(backend == Backend::kSim ? fault.sim : backend == Backend::kProcess ? fault.local : fault.remote);
}

}  // namespace

std::string_view NameOf(Fidelity fidelity) {
  return fidelity == Fidelity::kExact ? "exact" : fidelity == Fidelity::kApproximate ? "approximate" : "refused";
}

bool IsComponentBreak(const FaultSpec& fault, fixtures::Backend backend) {
  const bool is_of_store = fault.target.starts_with("store") || std::ranges::count(Targets(), fault.target) > 0;
  const bool has_kind = fault.kind == fixtures::FaultKind::kReset || fault.kind == fixtures::FaultKind::kClockSkew;
  return backend == fixtures::Backend::kProcess && has_kind && !is_of_store;
}

Support SupportOf(const PlannedBreak& fault, Backend backend) {
  if (fault.process && IsComponentBreak(*fault.process, backend)) {
    return fault.process->kind == FaultKind::kReset ? Described({"each of its connections is aborted"})
                                                    : On(backend, InfoOf(fault.process->kind, Scope::kNode));
  }
  const std::optional<FaultSpec> of_kubelets = fault.node ? WithoutAgents(*fault.node, backend) : std::nullopt;
  if (!of_kubelets) return On(backend, fault.info());
  const Support support = On(backend, InfoOf(of_kubelets->kind, Scope::kProcess));
  return fault.node->fault.component.empty() ? Described({support.how, "it hits the kubelet, not the pods"}) : support;
}

std::vector<SupportRow> SupportTable() {
  constexpr Fidelity kNo = Fidelity::kRefused;
  std::vector<SupportRow> rows;
  for (const Scope scope : {Scope::kProcess, Scope::kObject, Scope::kApi, Scope::kNode}) {
    for (const FaultInfo& fault : FaultsIn(scope)) {
      auto row = std::ranges::find(rows, fault.name, &SupportRow::fault);
      if (row == rows.end()) row = rows.insert(row, {fault.name, fault.summary, {kNo, kNo, kNo}});
      for (const Backend backend : kBackends) {
        Fidelity& cell = row->on.at(static_cast<size_t>(backend));
        cell = std::min(cell, On(backend, fault).fidelity);
      }
    }
  }
  return rows;
}

const std::vector<RefusedFault>& RefusedFaults() {
  static const std::vector<RefusedFault> kAll = {
      {"jvm", "faults in Java methods need an agent in the JVM; syscall-error, pause and memory work on any program"},
      {"gpu", "GPU faults need their vendor's tools"},
      {"kernel",
       "faults in kernel functions affect the whole node, and need a kernel built for them; see syscall-error"},
      {"block-device", "block layer faults need a kernel module; see io-error, io-delay and stall-disk"},
      {"cloud", "cloud service faults need the provider's own tool; see partition with a peer"},
      {"failpoint", "failpoints need a program that was built with them; see syscall-error with after"},
      {"syn-flood", "a flood also affects other users of the network; add a load generator to spec.programs"},
  };
  return kAll;
}

}  // namespace kp::chaos
