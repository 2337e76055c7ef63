// A routing table as the configuration of HAProxy. Source: HAProxy 2.6 configuration manual.
#pragma once

#include <string>
#include <string_view>

#include "reference/ingress/table.h"

namespace kp::ingress {

// In spec.controller of an IngressClass.
inline constexpr std::string_view kHaproxyController = "kubeproof.dev/haproxy";
inline constexpr char kHaproxyProgram[] = "/usr/sbin/haproxy";

// In HAProxy's working directory. It creates the socket when it has read all the other files.
inline constexpr char kHaproxyConfig[] = "haproxy.cfg";
inline constexpr char kHaproxySocket[] = "stats.sock";

struct HaproxySetup {
  // Listening sockets that HAProxy inherits. Old and new processes share them, so a reload refuses no connection.
  int http_fd = -1;
  int https_fd = -1;
  wire::Credential fallback;  // for hosts without a certificate
};

// The contents by the files' names.
ByName<std::string> HaproxyFiles(const Table& table, const HaproxySetup& setup);

}  // namespace kp::ingress
