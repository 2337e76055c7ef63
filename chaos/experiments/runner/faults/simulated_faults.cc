#include "chaos/experiments/runner/faults/simulated_faults.h"

#include <algorithm>
#include <map>

namespace kp::chaos {
namespace {

using kubelet::PodFault;
using Kind = PodFault::Kind;
using enum fixtures::FaultKind;

constexpr unsigned kAllStages = PodFault::kAccept | PodFault::kIn | PodFault::kOut;
constexpr int kUnavailable = 503;

struct Counterpart {
  FaultKind of;
  Kind kind;
  unsigned stages;
  unsigned victims;
};

constexpr Counterpart kCounterparts[] = {
    {kKill, Kind::kKill, 0, kPodsOf},
    {kOomKill, Kind::kOomKill, 0, kPodsOf},
    {kPause, Kind::kPause, kAllStages, kPodsOf},
    {kCpu, Kind::kCpu, 0, kPodsOf},
    {kMemory, Kind::kMemory, 0, kPodsOf | kNodeItself},
    {kFullDisk, Kind::kDisk, 0, kNodeItself},
    {kPartition, Kind::kDrop, kAllStages, kPodsOf},
    {kLoss, Kind::kDrop, kAllStages, kPodsOf},
    {kCorrupt, Kind::kDrop, kAllStages, kPodsOf},
    {kReset, Kind::kReset, kAllStages, kPodsOf},
    {kBandwidth, Kind::kThrottle, PodFault::kIn | PodFault::kOut, kPodsOf},
    {kDelay, Kind::kDelay, kAllStages, kPodsOf},
    {kJitter, Kind::kDelay, kAllStages, kPodsOf},
    {kReorder, Kind::kDelay, kAllStages, kPodsOf},
    {kHttpAbort, Kind::kAbort, PodFault::kRequest, kPodsOf},
    {kHttpDelay, Kind::kLateRequest, PodFault::kRequest, kPodsOf},
    {kHttpError, Kind::kAnswer, PodFault::kRequest, kPodsOf},
    {kHttpRewrite, Kind::kRewrite, PodFault::kRequest, kPodsOf},
    {kCutStream, Kind::kCut, PodFault::kOut, kPodsOf},
    {kSliceStream, Kind::kSlice, PodFault::kOut, kPodsOf},
    {kSlowClose, Kind::kSlowClose, PodFault::kOut, kPodsOf},
    {kSyscallError, Kind::kReset, 0, kPodsOf},
    {kSyscallDelay, Kind::kDelay, 0, kPodsOf},
    {kNoDescriptors, Kind::kDrop, PodFault::kAccept, kPodsOf},
    {kClockSkew, {}, 0, kComponentOf},
    {kClockStrobe, {}, 0, kComponentOf},
};

const Counterpart* CounterpartOf(FaultKind kind) {
  const auto* found = std::ranges::find(kCounterparts, kind, &Counterpart::of);
  return found == std::end(kCounterparts) ? nullptr : found;
}

// 0 for a call that no simulated server makes.
unsigned StageOfCall(const std::string& call) {
  static const std::map<std::string, unsigned> kStages = {{"accept", PodFault::kAccept}, {"accept4", PodFault::kAccept},
                                                          {"read", PodFault::kIn},       {"recvfrom", PodFault::kIn},
                                                          {"write", PodFault::kOut},     {"sendto", PodFault::kOut}};
  const auto found = kStages.find(call);
  return found == kStages.end() ? 0 : found->second;
}

// A handshake has packets in both directions.
unsigned StagesOfPackets(const Fault& fault, unsigned stages) {
  const bool leaves_by_default = InfoOf(fault.kind, Scope::kNode).mechanism.means == Means::kPacketQueue;
  if (fault.direction == "in") return stages & ~unsigned{PodFault::kOut};
  return fault.direction == "out" || leaves_by_default ? stages & ~unsigned{PodFault::kIn} : stages;
}

// "": nothing.
std::string WhatIsLacking(const NodeBreakPlan& plan) {
  const Fault& fault = plan.fault;
  const Counterpart* counterpart = CounterpartOf(fault.kind);
  if (counterpart == nullptr) return "of pods and nodes";
  const unsigned victim = !fault.component.empty() ? kComponentOf : plan.on_nodes ? kNodeItself : kPodsOf;
  if ((counterpart->victims & victim) == 0 || fault.component == "runtime") {
    return victim == kPodsOf ? "of pods" : victim == kNodeItself ? "of nodes in this form" : "of a " + fault.component;
  }
  if (plan.peers || !fault.peer.empty()) return "with peers";
  if (fault.direction == "out" && InfoOf(fault.kind, Scope::kNode).mechanism.means == Means::kProxy)
    return "with direction: out";
  // A real server would try again.
  if (fault.error == "EINTR" || fault.error == "EAGAIN") return "with " + fault.error;
  const auto other = std::ranges::find(fault.calls, 0U, StageOfCall);
  return other == fault.calls.end() ? "" : "of the call " + *other;
}

}  // namespace

Status CheckSimulated(const NodeBreakPlan& plan) {
  const std::string lacking = WhatIsLacking(plan);
  if (lacking.empty()) return Status::Ok();
  return {Code::kUnimplemented, "the simulator has no " + std::string(InfoOf(plan.fault.kind, Scope::kNode).name) +
                                    " " + lacking + ": see --backend process and --kubeconfig"};
}

std::vector<PodFault> ToPodFaults(const Fault& fault) {
  const Means means = InfoOf(fault.kind, Scope::kNode).mechanism.means;
  if (means == Means::kClockPatch) return {};
  const Counterpart& counterpart = *CounterpartOf(fault.kind);
  const bool of_packets = means == Means::kPacketRules || means == Means::kPacketQueue;
  PodFault made{.kind = counterpart.kind,
                .layer = of_packets               ? PodFault::Layer::kPackets
                         : means == Means::kProxy ? PodFault::Layer::kProxy
                                                  : PodFault::Layer::kProgram,
                .stages = of_packets ? StagesOfPackets(fault, counterpart.stages) : counterpart.stages,
                .containers = fault.containers,
                .follows = fault.follows,
                .port = fault.port,
                .probability = fault.probability == 0 ? 1 : fault.probability,
                .spared = fault.after,
                .size = fault.size,
                .least = fault.kind == kJitter ? Duration(0) : fault.amount,
                .amount = fault.amount,
                .path = fault.path,
                .method = fault.method,
                .status = fault.status == 0 && fault.kind == kHttpError ? kUnavailable : static_cast<int>(fault.status),
                .headers = fault.headers,
                .body = fault.body};
  for (const std::string& call : fault.calls) made.stages |= StageOfCall(call);
  if (fault.kind != kSyscallError) return {made};
  // A connection that cannot be accepted waits. One that cannot be read or written is given up.
  PodFault waits = made;
  waits.kind = Kind::kDrop;
  waits.stages &= PodFault::kAccept;
  made.stages &= ~unsigned{PodFault::kAccept};
  return {waits, made};
}

}  // namespace kp::chaos
