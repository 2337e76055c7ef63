// What a kubelet's runtime and the supervisor of a pod tell each other, over the pod's unix socket.
//
// The supervisor greets with "pod" (PodReport), whenever somebody connects. Then:
//
//   kubelet            supervisor
//   start (Container)  started (ContainerReport) | failed (text)
//   stop (id, number)  exited (ContainerReport) follows; SIGKILL after `number` milliseconds
//   remove             the connection closes when nothing is left of the pod
//   exec (id, Process) output, errors (text) ... exited (number); input and resize the other way
//   attach (id, number) the same, of the container's own program; with `number` 1 its input is the client's
//
//   forward (number)   the same, of a connection to that port inside of the pod
//
// A connection that asked for one of these three carries nothing else.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reference/containers/kernel/cgroup.h"
#include "reference/containers/kernel/record.h"

namespace kp::containers {

struct MountSpec {
  std::string source;
  std::string part;  // of the source, which no link leads out of; made as a folder where it is missing
  std::string target;
  bool read_only = false;
  bool device = false;       // a raw one, that the container may use
  bool no_programs = false;  // of one that is read-only: none there can be started
  // Of later mounts inside: "slave" from the node, "shared" both ways; "": none. "late": none either, but the source
  // itself may have been mounted after the pod's sandbox was made, which alone does not see it.
  std::string propagation;
  bool recursive_read_only = false;  // the mounts below it are read-only too
};

struct ResourceLimit {  // setrlimit
  int64_t resource = 0;
  int64_t soft = 0;
  int64_t hard = 0;
};

// A program with all that it may do.
struct ProcessSpec {
  std::vector<std::string> arguments;
  std::vector<std::string> environment;  // "NAME=value"
  std::string folder = "/";
  std::string user;  // as an image names it: "", "1000", "1000:1000", "nobody"; the container's files know names
  std::vector<int64_t> groups;
  bool image_groups = false;  // also those that the container's /etc/group gives the user
  int64_t capabilities = 0;   // a bit for each
  bool no_new_privileges = false;
  std::string seccomp;  // a program for the kernel; "": unconfined
  std::vector<ResourceLimit> limits;
  bool terminal = false;
  bool input = false;
  bool input_once = false;  // it ends with the first client that had it
};

struct ContainerSpec {
  std::string id;
  std::string name;
  int64_t attempt = 0;
  std::string spec_image;           // only reported back
  std::vector<std::string> layers;  // folders, the lowest first
  bool read_only_root = false;
  bool privileged = false;
  std::vector<std::string> hidden;           // paths of the kernel's files that it finds empty
  std::vector<std::string> read_only_paths;  // and that it may read alone
  std::vector<std::string> volumes;          // folders that can be written even where the root cannot
  std::vector<MountSpec> mounts;
  std::string beside;  // another container, whose processes it sees; "": as the pod says
  ProcessSpec process;
  CgroupLimits resources;
  int64_t oom_score_adjustment = 0;
  int64_t stop_signal = 0;  // 0: SIGTERM
  std::string log_path;
  std::string message_path;       // a file that the container writes its last words to; "": it has none
  bool message_from_log = false;  // the end of its log when that file stayed empty and it failed
};

// A file system in memory, for a volume of the pod.
struct MemoryMount {
  std::string path;
  int64_t limit = 0;        // bytes; 0: the system's
  bool for_anyone = false;  // each user may remove no files but his own
  int64_t group = -1;       // that it belongs to, with all that is made in it; below 0: root's
};

struct PodSpec {
  std::string id;
  std::string ns;
  std::string name;
  std::string uid;
  std::string hostname;
  bool host_network = false;
  bool host_ipc = false;
  std::string processes;  // that its containers see: "pod" all of its own, "node" all of the node's; "": each its own
  std::string node_network;  // path of the node's network namespace; "": where the supervisor starts
  std::string bridge;        // in there; "": CNI plugins connect the pod
  std::string address;
  int64_t prefix = 24;
  std::string gateway;
  std::vector<CgroupHierarchy> hierarchies;
  std::string group;     // the pod's, below each hierarchy
  int64_t lifeline = 0;  // the pod ends with this process; 0: it does not
  std::vector<MemoryMount> memory;
  std::vector<std::string> sysctls;  // "net/core/somaxconn=128"; a "-" in front: may fail, as in sysctl.conf(5)
  std::string second_address;        // of the other family; "": it has none
  std::string second_gateway;
  bool has_recursive_read_only = false;  // its supervisor follows that field of mounts
};

struct UserReport {
  int64_t user = 0;
  int64_t group = 0;
  std::vector<int64_t> groups;  // including `group`; empty if the supervisor is of an earlier release
};

struct ContainerReport {
  std::string id;
  std::string name;
  int64_t attempt = 0;
  std::string spec_image;
  bool running = false;
  int64_t started_at = 0;  // nanoseconds since 1970
  int64_t finished_at = 0;
  int64_t exit_code = 0;
  bool out_of_memory = false;
  std::string message;
  UserReport user = {};
};

struct PodReport {
  PodSpec pod;
  std::string error;  // why there is no sandbox
  std::vector<ContainerReport> containers;
};

struct PodMessage {
  std::string kind;
  std::string id;
  std::string text;
  int64_t number = 0;
  std::string record;
};

// For a stream: with its size in front.
std::string Frame(const PodMessage& message);

// Cuts a stream into messages.
class FrameReader {
 public:
  void Append(std::string_view bytes) { buffer_.append(bytes); }
  // False when no whole message is there yet, or the stream is broken.
  bool Next(PodMessage& message);
  bool broken() const { return broken_; }

 private:
  std::string buffer_;
  size_t read_ = 0;
  bool broken_ = false;
};

}  // namespace kp::containers
