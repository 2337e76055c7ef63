#include "reference/kubelet/pods/pod_ips.h"

namespace kp::kubelet {

using api::Value;

namespace {

bool IsIpv6(const std::string& address) { return address.find(':') != std::string::npos; }

}  // namespace

std::vector<std::string> BothIps(const std::string& first, const std::string& second) {
  std::vector<std::string> ips = {first, second};
  std::erase(ips, "");
  return ips;
}

std::vector<std::string> PodIpsOf(const PodWorker& worker, const std::vector<std::string>& host_ips) {
  std::vector<std::string> ips = BothIps(worker.state().ip, worker.state().second_ip);
  if (!ips.empty() && worker.view().HostNetwork() && host_ips.size() > 1) return host_ips;
  if (ips.size() > 1 && IsIpv6(ips[0]) != IsIpv6(host_ips[0])) std::swap(ips[0], ips[1]);
  return ips;
}

Value IpList(const std::vector<std::string>& ips) {
  std::vector<Value> list;
  for (const std::string& ip : ips) list.push_back(api::Obj({{"ip", ip}}));
  return Value::Array(std::move(list));
}

Value WithPodIps(const Value& status, const std::vector<std::string>& ips) {
  return ips.empty() ? status : status.With("podIP", ips[0]).With("podIPs", IpList(ips));
}

}  // namespace kp::kubelet
