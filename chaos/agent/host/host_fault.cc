#include "chaos/agent/host/host_fault.h"

#include "chaos/agent/host/call_faults.h"
#include "chaos/agent/host/clock_patch.h"
#include "chaos/agent/host/host_names.h"
#include "chaos/agent/host/network_faults.h"
#include "chaos/agent/host/process_faults.h"
#include "chaos/agent/host/resource_faults.h"

namespace kp::chaos {

Result<std::unique_ptr<HostFault>> BeginHostFault(const NodeFault& fault, const HostPlace& place,
                                                  const std::string& name, UndoRecord& record) {
  if (Status good = CheckNodeFault(fault); !good.ok()) return good;
  switch (InfoOf(fault.kind).mechanism.means) {
    case Means::kPacketRules:
    case Means::kPacketQueue:
    case Means::kProxy: {
      const Result<NodeFault> resolved = WithHostsResolved(fault, AddressesOfHost);
      if (!resolved.ok()) return resolved.status();
      return HitPackets(*resolved, place, name, record);
    }
    case Means::kTracer: return HitCalls(fault, place);
    case Means::kClockPatch: return ShiftClocks(fault, place, record);
    case Means::kOther: break;
  }
  switch (fault.kind) {
    case NodeFaultKind::kKill: return KillProcesses(fault, place);
    case NodeFaultKind::kPause: return PauseProcesses(fault, place);
    case NodeFaultKind::kCpu:
    case NodeFaultKind::kMemory: return UseUp(fault);
    case NodeFaultKind::kOomKill: return RunOutOfMemory(fault, record);
    case NodeFaultKind::kFullDisk: return FillDisk(fault);
    case NodeFaultKind::kStallDisk: return SlowDisksDown(fault, record);
    case NodeFaultKind::kReadOnlyDisk: return ForbidWrites(fault, record);
    case NodeFaultKind::kIoLoad: return KeepDiskBusy(fault);
    default: UNREACHABLE();
  }
}

Status CanBreakHost(Means means, const HostPlace& place) {
  if (means == Means::kOther) return Status::Ok();
  if (means == Means::kTracer) return CanHitCalls();
  return means == Means::kClockPatch ? CanPatchClocks() : CanHitPackets(means, place);
}

}  // namespace kp::chaos
