// The addresses of pods and Services, which have at most one of each family. The primary one comes first.
#pragma once

#include <optional>
#include <vector>

#include "reference/api/cidr.h"
#include "reference/api/value.h"

namespace kp::api {

// A writer that only knows the single field replaces the list with it.
inline std::vector<Ip> PodIpsOf(const Value& pod) {
  const Value& status = pod["status"];
  const std::optional<Ip> primary = Ip::Parse(status["podIP"].AsString());
  if (!primary) return {};
  const std::optional<Ip> second = Ip::Parse(status["podIPs"][1]["ip"].AsString());
  if (!second || status["podIPs"][0]["ip"] != status["podIP"]) return {*primary};
  return {*primary, *second};
}

// None for a headless Service.
inline std::vector<Ip> ClusterIpsOf(const Value& service) {
  const Value& spec = service["spec"];
  const std::optional<Ip> primary = Ip::Parse(spec["clusterIP"].AsString());
  if (!primary) return {};
  const std::optional<Ip> second = Ip::Parse(spec["clusterIPs"][1].AsString());
  if (!second) return {*primary};
  return {*primary, *second};
}

inline std::optional<Ip> OfFamily(const std::vector<Ip>& addresses, IpFamily family) {
  for (const Ip& address : addresses) {
    if (address.family() == family) return address;
  }
  return std::nullopt;
}

}  // namespace kp::api
