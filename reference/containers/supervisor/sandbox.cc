#include "reference/containers/supervisor/sandbox.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <string_view>

#include "reference/base/strings.h"
#include "reference/containers/kernel/loopback_network.h"
#include "reference/containers/kernel/netlink.h"
#include "reference/containers/supervisor/mounting.h"
#include "reference/containers/supervisor/node_mounts.h"

namespace kp::containers {
namespace {

Status EnterNodeNetwork(const std::string& path) {
  if (path.empty()) return Status::Ok();
  Fd node(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!node) return SystemError("open the node's network " + path);
  if (setns(node.get(), CLONE_NEWNET) != 0) return SystemError("enter the node's network");
  return Status::Ok();
}

// Within 15 characters, unique on the node.
std::string LinkName(const PodSpec& pod) { return "kp" + pod.id.substr(0, 12); }

bool IsIpv6(const std::string& address) { return address.find(':') != std::string::npos; }

// The pod takes no redirect of IPv6: it would come from the gateway's link-local address, which its route does not
// name.
Status AddAddress(Netlink& inside, int link, const std::string& address, int prefix, const std::string& gateway) {
  if (address.empty()) return Status::Ok();
  const int whole = IsIpv6(address) ? 128 : 32;
  Status status = inside.AddAddress(link, address, IsIpv6(address) ? whole : prefix);
  if (status.ok()) status = inside.AddRoute(gateway, whole, "", link);
  return status.ok() ? inside.AddRoute("", 0, gateway, link) : status;
}

Status Connect(const PodSpec& pod, Netlink& node) {
  auto inside = Netlink::Open();
  if (!inside.ok()) return inside.status();
  if (Status up = inside->BringUp(1); !up.ok()) return up;  // lo is always the first
  if (pod.bridge.empty()) return Status::Ok();
  Fd own(open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC));
  if (!own) return SystemError("open the pod's network");
  if (Status added = node.AddVeth(LinkName(pod), "eth0", own); !added.ok()) return added;
  auto bridge = node.IndexOf(pod.bridge);
  auto outer = node.IndexOf(LinkName(pod));
  auto inner = inside->IndexOf("eth0");
  for (const Result<int>* index : {&bridge, &outer, &inner}) {
    if (!index->ok()) return index->status();
  }
  Status status = node.BringUp(*outer, *bridge);
  if (status.ok()) status = node.AllowReturn(*outer);
  // By link-local addresses and by multicast, neighbours would reach the pod past the node and its NetworkPolicies. A
  // kernel without IPv6 refuses the setting, and needs none.
  (void)inside->ForgoLinkLocal(*inner);
  const bool has_ipv6 = IsIpv6(pod.address + pod.second_address);
  if (status.ok() && has_ipv6) status = node.KeepMulticastFrom(*outer);
  if (!has_ipv6) (void)WriteSetting("/proc/sys/net/ipv6/conf/eth0/disable_ipv6", "1");
  if (status.ok()) status = inside->BringUp(*inner);
  const auto prefix = static_cast<int>(pod.prefix);
  if (status.ok()) status = AddAddress(*inside, *inner, pod.address, prefix, pod.gateway);
  if (status.ok()) status = AddAddress(*inside, *inner, pod.second_address, prefix, pod.second_gateway);
  // The node would tell of the shorter way to a neighbour. Where /proc/sys is read-only, as in many containers, a pod
  // may be told, and works all the same.
  for (const char* link : {"all", "eth0"}) {
    (void)WriteSetting(std::string("/proc/sys/net/ipv4/conf/") + link + "/accept_redirects", "0");
  }
  return status;
}

// Only this pod's containers see them, and they go with it.
Status MountMemory(const MemoryMount& memory) {
  if (Status made = MakeFolders(memory.path); !made.ok()) return made;
  std::string data = "mode=1777";
  if (memory.group >= 0) data = "mode=3777,gid=" + std::to_string(memory.group);
  if (memory.limit > 0) data += ",size=" + std::to_string(memory.limit);
  const unsigned long flags = memory.for_anyone ? kHarmless : MS_NOSUID | MS_NODEV;
  // Linux has this option since 6.4, and only outside of user namespaces.
  const std::string unswapped = data + ",noswap";
  if (!memory.for_anyone && mount("tmpfs", memory.path.c_str(), "tmpfs", flags, unswapped.c_str()) == 0)
    return Status::Ok();
  if (mount("tmpfs", memory.path.c_str(), "tmpfs", flags, data.c_str()) == 0) return Status::Ok();
  return SystemError("mount a volume in memory on " + memory.path);
}

// In the namespaces of the calling process.
Status SetKernel(const std::vector<std::string>& settings) {
  for (std::string_view setting : settings) {
    const bool may_fail = ConsumePrefix(setting, "-");
    const size_t equals = setting.find('=');
    Status set = WriteSetting("/proc/sys/" + std::string(setting.substr(0, equals)), setting.substr(equals + 1));
    if (!set.ok() && !may_fail) return set;
  }
  return Status::Ok();
}

}  // namespace

Status EnterSandbox(const PodSpec& pod) {
  // Else nobody would know which of the node's processes a container has left behind.
  if (pod.processes == "node" && pod.hierarchies.empty())
    return {Code::kUnimplemented, "hostPID needs control groups, and none can be made here"};
  if (Status entered = EnterNodeNetwork(pod.node_network); !entered.ok()) return entered;
  // Speaks for the node's network after this process has left it.
  auto node = Netlink::Open();
  if (!node.ok()) return node.status();
  if (Status remembered = RememberNodeMounts(); !remembered.ok()) return remembered;
  const int own =
      CLONE_NEWNS | CLONE_NEWUTS | (pod.host_ipc ? 0 : CLONE_NEWIPC) | (pod.host_network ? 0 : CLONE_NEWNET);
  if (unshare(own) != 0) return SystemError("make the pod's namespaces");
  // Nothing mounted here may show on the host.
  if (mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) return SystemError("make mounts private");
  for (const MemoryMount& memory : pod.memory) {
    if (Status mounted = MountMemory(memory); !mounted.ok()) return mounted;
  }
  if (sethostname(pod.hostname.data(), pod.hostname.size()) != 0) return SystemError("set the host name");
  const Status connected = pod.host_network ? Status::Ok() : Connect(pod, *node);
  return connected.ok() ? SetKernel(pod.sysctls) : connected;
}

bool IsTraced(const PodSpec& pod) { return LoopbackNetwork::At(pod.node_network).has_value(); }

Status MakeTracedSandbox(const PodSpec& pod) {
  for (const std::string& setting : pod.sysctls) {
    if (!setting.starts_with('-'))
      return {Code::kUnimplemented, "the kernel's settings are for all pods of this host: " + setting};
  }
  for (const MemoryMount& memory : pod.memory) {
    if (Status made = MakeFolders(memory.path); !made.ok()) return made;
    const bool given = memory.group < 0 || chown(memory.path.c_str(), 0, static_cast<gid_t>(memory.group)) == 0;
    const mode_t mode = memory.group >= 0 ? 03777 : 01777;
    if (!given || chmod(memory.path.c_str(), mode) != 0) return SystemError("make the volume " + memory.path);
  }
  return Status::Ok();
}

}  // namespace kp::containers
