// Faults of real nodes and their pods, as values. The agent of a node carries them out (chaos/agent/README.md).
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"
#include "reference/base/time.h"

namespace kp::chaos {

enum class NodeFaultKind : unsigned char {
  kKill,
  kPause,
  kCpu,
  kMemory,
  kOomKill,
  kFullDisk,
  kStallDisk,
  kReadOnlyDisk,
  kIoLoad,
  kPartition,
  kLoss,
  kReset,
  kBandwidth,
  kDns,
  kWrongDns,
  kDelay,
  kJitter,
  kReorder,
  kDuplicate,
  kCorrupt,
  kHttpAbort,
  kHttpDelay,
  kHttpError,
  kHttpRewrite,
  kCutStream,
  kSliceStream,
  kSlowClose,
  kSyscallError,
  kSyscallDelay,
  kIoError,
  kIoDelay,
  kFailSync,
  kLyingSync,
  kShortWrite,
  kTornWrite,
  kCorruptRead,
  kNoDescriptors,
  kNoPorts,
  kClockSkew,
  kClockStrobe,
};

struct NodeFault {
  NodeFaultKind kind = NodeFaultKind::kKill;
  // Whom it hits: processes of the node that run its pods ("kubelet", "runtime"), or containers by their IDs. Neither:
  // the node itself.
  std::string component;
  std::vector<std::string> containers;
  std::string peer;        // addresses, ranges or hosts: "10.0.0.0/8,db.example.com"; "": all
  int64_t port = 0;        // at either end; 0: all
  std::string folder;      // on the disk, as the container or the node sees it
  int64_t size = 0;        // CPUs, bytes, or bytes a second; 0: as much as there is
  double probability = 0;  // of a packet, a request or a call to be hit; 0: all are
  Duration amount{};       // how late they are, how far a clock is off
  Duration lasts{};
  std::string direction;  // "in" or "out", as the target sees it; "": as the fault has it by default
  std::string host;       // a name in the DNS, with * for any text; "": all
  std::string answer;     // to a query for it: an address, a host, NXDOMAIN or SERVFAIL
  std::string path;       // of HTTP requests, with * for any text; "": all
  std::string method;     // the same
  int64_t status = 0;     // of HTTP responses; 0: it stays
  std::string body;       // the same
  std::map<std::string, std::string> headers;
  std::vector<std::string> calls;  // "connect"; for file I/O, some of open, read, write and sync
  std::string error;               // "EIO"
  int64_t after = 0;               // so many calls pass before the first one is hit

  bool operator==(const NodeFault&) const = default;
};

api::Value ToValue(const NodeFault& fault);
// Of an object whose fields have the right types. Other fields are ignored, and nothing else is checked.
Result<NodeFault> ReadNodeFault(const api::Value& value);
// kInvalidArgument names what is wrong.
Result<NodeFault> ToNodeFault(const api::Value& value);
// For faults that people write: a zero or an empty value would mean all. Orders of older controllers have such values.
Status CheckNothingIsEmpty(const api::Value& value);

// What a fault can hit.
enum Victim : unsigned {
  kPodsOf = 1U << 0,
  kNodeItself = 1U << 1,
  kComponentOf = 1U << 2,
};

// Which part of the agent does it.
enum class Means : unsigned char { kOther, kPacketRules, kPacketQueue, kProxy, kTracer, kClockPatch };

struct NodeMechanism {
  Means means = Means::kOther;
  std::string_view text;
  std::string_view undone;  // also when the process that did it is killed
  unsigned victims = 0;
  std::vector<std::string_view> capabilities = {};  // of Linux, which the agent needs
};

struct NodeFaultInfo {
  NodeFaultKind kind;
  std::string_view name;
  std::string_view summary;
  NodeMechanism mechanism;
  // Of what a NodeFault says, those that have a meaning: "peer", "port".
  std::vector<std::string_view> fields = {};
  std::vector<std::string_view> required = {};  // of them
  std::string_view approximate = {};            // how it differs from the real thing; "": it is exact
  Duration amount{};                            // where an experiment gives none
  double probability = 0;                       // the same
};

const std::vector<NodeFaultInfo>& NodeFaults();
const NodeFaultInfo& InfoOf(NodeFaultKind kind);
const NodeFaultInfo* FindNodeFault(std::string_view name);

// kInvalidArgument: what it lacks, or has and should not.
Status CheckNodeFault(const NodeFault& fault);

}  // namespace kp::chaos
