// The faults that agents have, and how each is done.
#include <algorithm>

#include "chaos/agent/node_fault.h"

namespace kp::chaos {
namespace {

using enum NodeFaultKind;
using Words = std::vector<std::string_view>;

constexpr std::string_view kEndsWithProcess = "by the kernel, when the process that does it ends";
constexpr std::string_view kByJournal = "by a journal on the node, which is written before the change";
constexpr unsigned kPrograms = kPodsOf | kComponentOf;
constexpr unsigned kMachines = kPodsOf | kNodeItself;

NodeMechanism Own(std::string_view text, std::string_view undone, unsigned victims, Words capabilities) {
  return {Means::kOther, text, undone, victims, std::move(capabilities)};
}

NodeMechanism OfPackets(Means means, unsigned victims = kMachines) {
  const std::string_view text =
      means == Means::kPacketRules ? "packet filter rules in the network of the target"
      : means == Means::kPacketQueue
          ? "packet filter rules hand packets to a process, which decides what becomes of them"
          : "nf_tables redirects connections to a proxy in the network of the pod";
  return {means, text, kEndsWithProcess, victims, {"NET_ADMIN", "SYS_ADMIN", "SYS_PTRACE"}};
}

std::vector<NodeFaultInfo> OfProcessesAndResources() {
  const Words groups = {"SYS_ADMIN", "SYS_PTRACE"};
  return {
      {kKill, "kill", "kills all processes, and those that replace them meanwhile",
       Own("SIGKILL", "by whoever starts them again", kPrograms, {"KILL"})},
      {kPause, "pause", "stops all processes, and lets them go on",
       Own("ptrace stops each thread", kEndsWithProcess, kPrograms, {"SYS_PTRACE"})},
      {kCpu,
       "cpu",
       "keeps CPUs busy (size: how many)",
       Own("busy processes in the control group of the target", kEndsWithProcess, kMachines, groups),
       {"size"}},
      {kMemory,
       "memory",
       "takes memory (size)",
       Own("a process in the control group of the target that uses it", kEndsWithProcess, kMachines, groups),
       {"size"},
       {"size"}},
      {kOomKill, "oom-kill", "a container runs out of memory, and the kernel kills it",
       Own("a lower limit of its control group, and a process there that exceeds it", kByJournal, kPodsOf,
           {"SYS_ADMIN", "SYS_PTRACE", "DAC_OVERRIDE"})},
      {kFullDisk,
       "full-disk",
       "fills the disk that a folder is on, or takes a part of it (size)",
       Own("a file without a name", kEndsWithProcess, kMachines, {"SYS_PTRACE", "DAC_OVERRIDE"}),
       {"folder", "size"},
       {"folder"}},
      {kStallDisk,
       "stall-disk",
       "limits how many bytes a second are written to disks and read from them (size)",
       Own("a limit of the container's control group", kByJournal, kPodsOf, groups),
       {"size"},
       {"size"}},
      {kReadOnlyDisk,
       "read-only-disk",
       "lets nothing be written below a mount point, as after an error of the disk (folder)",
       Own("the mount in the container becomes read-only", kByJournal, kPodsOf,
           {"SYS_ADMIN", "SYS_PTRACE", "SYS_CHROOT"}),
       {"folder"},
       {"folder"}},
      {kIoLoad,
       "io-load",
       "keeps the disk of a folder busy with synced writes",
       Own("a process that overwrites a file without a name", kEndsWithProcess, kMachines,
           {"SYS_PTRACE", "DAC_OVERRIDE"}),
       {"folder"},
       {"folder"}},
  };
}

std::vector<NodeFaultInfo> OfNetworks() {
  const NodeMechanism rules = OfPackets(Means::kPacketRules);
  const NodeMechanism queue = OfPackets(Means::kPacketQueue);
  NodeMechanism sending = queue;
  sending.capabilities.emplace_back("NET_RAW");
  const Words all = {"peer", "port", "direction"};
  const Words some = {"peer", "port", "direction", "probability"};
  const Words late = {"peer", "port", "direction", "probability", "amount"};
  return {
      {kPartition, "partition", "drops all packets, or those of a peer and a port", rules, all},
      {kLoss, "loss", "drops packets at random (probability)", rules, some, {}, "", {}, 0.2},
      {kReset, "reset", "resets TCP connections, and refuses new ones", rules, all},
      {kBandwidth,
       "bandwidth",
       "drops what exceeds so many bytes a second in one direction (size)",
       rules,
       {"peer", "port", "direction", "size"},
       {"size"},
       "packets beyond the rate are dropped, not queued"},
      {kDns, "dns", "lets no DNS server answer", rules, {"peer"}},
      {kWrongDns,
       "wrong-dns",
       "DNS servers answer with an error or a wrong address (host, answer)",
       queue,
       {"peer", "probability", "host", "answer"},
       {},
       "answers over TCP stay right"},
      {kDelay, "delay", "sends packets later (amount)", queue, late, {"amount"}, "", 100ms},
      {kJitter, "jitter", "sends each packet up to so much later (amount)", queue, late, {"amount"}, "", 100ms},
      {kReorder, "reorder", "lets later packets overtake some (probability, amount)", queue, late, {}, "", 10ms, 0.2},
      {kDuplicate,
       "duplicate",
       "sends packets twice (probability)",
       sending,
       {"peer", "port", "probability"},
       {},
       "",
       {},
       0.2},
      {kCorrupt, "corrupt", "flips a bit in packets (probability)", queue, some, {}, "", {}, 0.2},
  };
}

std::vector<NodeFaultInfo> OfStreams() {
  const NodeMechanism proxy = OfPackets(Means::kProxy, kPodsOf);
  const auto of_tcp = [](Words more) {
    more.insert(more.end(), {"peer", "port", "direction", "probability"});
    return more;
  };
  const auto of_http = [&](Words more) {
    more.insert(more.end(), {"path", "method"});
    return of_tcp(std::move(more));
  };
  constexpr std::string_view kHttp = "only new connections with HTTP/1 and without TLS, each for one request";
  constexpr std::string_view kTcp = "only new connections";
  return {
      {kHttpAbort, "http-abort", "resets the connection instead of a response", proxy, of_http({}), {"port"}, kHttp},
      {kHttpDelay, "http-delay", "requests arrive later (amount)", proxy, of_http({"amount"}), {"port"}, kHttp, 1s},
      {kHttpError,
       "http-error",
       "answers requests instead of the server (status, headers, body)",
       proxy,
       of_http({"status", "headers", "body"}),
       {"port"},
       kHttp},
      {kHttpRewrite,
       "http-rewrite",
       "changes the server's responses (status, headers, body)",
       proxy,
       of_http({"status", "headers", "body"}),
       {"port"},
       kHttp},
      {kCutStream,
       "cut-stream",
       "resets connections after so many bytes from the server (size)",
       proxy,
       of_tcp({"size"}),
       {"port", "size"},
       kTcp},
      {kSliceStream,
       "slice-stream",
       "the server's bytes arrive in small parts (size) with pauses (amount)",
       proxy,
       of_tcp({"size", "amount"}),
       {"port", "size"},
       kTcp,
       1ms},
      {kSlowClose,
       "slow-close",
       "clients learn later that the server has closed a connection (amount)",
       proxy,
       of_tcp({"amount"}),
       {"port"},
       kTcp,
       1s},
  };
}

std::vector<NodeFaultInfo> OfCalls() {
  const NodeMechanism tracer = {
      Means::kTracer, "ptrace stops each system call", kEndsWithProcess, kPrograms, {"SYS_PTRACE", "DAC_OVERRIDE"}};
  const Words some = {"probability", "after"};
  const Words files = {"probability", "after", "folder"};
  const auto with = [](Words fields, const Words& more) {
    fields.insert(fields.end(), more.begin(), more.end());
    return fields;
  };
  constexpr std::string_view kFiles = "mapped files and io_uring are spared";
  return {
      {kSyscallError,
       "syscall-error",
       "system calls fail (calls, error)",
       tracer,
       with(some, {"calls", "error"}),
       {"calls"}},
      {kSyscallDelay,
       "syscall-delay",
       "system calls take longer (calls, amount)",
       tracer,
       with(some, {"calls", "amount"}),
       {"calls"},
       "",
       100ms},
      {kIoError,
       "io-error",
       "files cannot be opened, read, written or synced (folder, calls, error)",
       tracer,
       with(files, {"calls", "error"}),
       {},
       kFiles},
      {kIoDelay,
       "io-delay",
       "the same calls take longer (folder, calls, amount)",
       tracer,
       with(files, {"calls", "amount"}),
       {},
       kFiles,
       100ms},
      {kFailSync,
       "fail-sync",
       "syncs of files fail",
       tracer,
       with(files, {"error"}),
       {},
       "the data is written later all the same"},
      {kLyingSync, "lying-sync", "syncs of files succeed and do nothing", tracer, files},
      {kShortWrite, "short-write", "a write stores half of its bytes, and says so", tracer, files},
      {kTornWrite,
       "torn-write",
       "a write stores half of its bytes, and reports all: what is lost stays lost",
       tracer,
       files,
       {"folder"}},
      {kCorruptRead,
       "corrupt-read",
       "flips a bit in what is read from files",
       tracer,
       files,
       {"folder"},
       "the files stay intact; mapped ones are spared"},
      {kNoDescriptors, "no-descriptors", "no file or socket can be opened (EMFILE)", tracer, some},
      {kNoPorts, "no-ports", "no local port is left for new connections (EADDRNOTAVAIL)", tracer, some},
  };
}

std::vector<NodeFaultInfo> OfClocks() {
  const NodeMechanism patch = {Means::kClockPatch,
                               "a patch of the code that each process reads the time with (vDSO)",
                               "by a journal on the node; without one, the patch expires within 2 seconds",
                               kPrograms,
                               {"SYS_PTRACE", "DAC_OVERRIDE"}};
  constexpr std::string_view kOnlyPrograms = "the kernel keeps the true time, also for timers and the dates of files";
  return {
      {kClockSkew,
       "clock-skew",
       "shifts the wall clock of programs (amount)",
       patch,
       {"amount"},
       {"amount"},
       kOnlyPrograms,
       1min},
      {kClockStrobe,
       "clock-strobe",
       "the same, back and forth 10 times a second",
       patch,
       {"amount"},
       {"amount"},
       kOnlyPrograms,
       1min},
  };
}

}  // namespace

const std::vector<NodeFaultInfo>& NodeFaults() {
  static const std::vector<NodeFaultInfo> kAll = [] {
    std::vector<NodeFaultInfo> faults;
    for (const auto part : {OfProcessesAndResources, OfNetworks, OfStreams, OfCalls, OfClocks}) {
      for (NodeFaultInfo& fault : part()) faults.push_back(std::move(fault));
    }
    return faults;
  }();
  return kAll;
}

const NodeFaultInfo& InfoOf(NodeFaultKind kind) { return *std::ranges::find(NodeFaults(), kind, &NodeFaultInfo::kind); }

const NodeFaultInfo* FindNodeFault(std::string_view name) {
  const auto found = std::ranges::find(NodeFaults(), name, &NodeFaultInfo::name);
  return found == NodeFaults().end() ? nullptr : &*found;
}

}  // namespace kp::chaos
