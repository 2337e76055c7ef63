// Other programs that can serve a routing table. A process runs for each configuration, and its successor takes over
// its sockets.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "reference/addons/ingress/table.h"

namespace kp::ingress {

// A listening socket that the program inherits. Old and new processes share it, so a reload refuses no connection.
struct InheritedSocket {
  std::string address;  // "127.0.0.1:80"
  int fd = -1;
};

struct ExternalSetup {
  std::string folder;  // of the files, with a slash at its end
  InheritedSocket http;
  InheritedSocket https;
  wire::Credential fallback;  // for hosts without a certificate
};

struct Launch {
  std::vector<std::string> command;
  std::string marker;  // a file that the process creates when it has read all the others
};

struct ExternalProxy {
  const char* name;        // for --proxy
  const char* title;       // for people
  const char* controller;  // in spec.controller of an IngressClass
  const char* program;
  const char* package;  // of Debian
  int soft_stop;        // the signal to accept no more connections, finish the requests and exit
  // The contents by the files' names.
  ByName<std::string> (*files)(const Table&, const ExternalSetup&);
  // Each process has another number.
  Launch (*launch)(const ExternalSetup&, int number);
};

extern const ExternalProxy kHaproxy;
extern const ExternalProxy kNginx;
inline constexpr std::array kExternalProxies = {&kHaproxy, &kNginx};

// The certificate and then its key.
inline std::string PemOf(const wire::Credential& credential) {
  return credential.certificate_pem + "\n" + credential.key_pem;
}

// The order in which Table::Route tries hosts: 0 for a precise one, 1 for a wildcard, and 2 for all.
inline size_t RankOfHost(std::string_view host) { return host.empty() ? 2 : host.starts_with('*') ? 1 : 0; }

}  // namespace kp::ingress
