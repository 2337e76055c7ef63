// The way from a confined operator to the servers that its user has named. A process outside of the runs' network
// namespaces passes the connections of a Unix socket on to each of them.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::fixtures {
class GuardedFolder;
}  // namespace kp::fixtures

namespace kp::chaos::operators {

struct AllowedHost {
  std::string name;  // in lower case, or an address
  int port = 0;
  std::vector<std::string> addresses = {};  // of the name, at the start of the hunt
  std::string socket = {};                  // "unix:/path"

  // Reads "s3.example.com:443", "192.0.2.1:80" or "[2001:db8::1]:80".
  static Result<AllowedHost> Parse(const std::string& text);
};

class HostRelay {
 public:
  // Sets the socket of each host, which must have its addresses. `program` is the kubeproof binary.
  static Result<std::unique_ptr<HostRelay>> Start(const std::string& program, std::vector<AllowedHost>& hosts);
  ~HostRelay();
  HostRelay(const HostRelay&) = delete;
  HostRelay& operator=(const HostRelay&) = delete;

 private:
  HostRelay(std::unique_ptr<fixtures::GuardedFolder> directory, int process);

  const std::unique_ptr<fixtures::GuardedFolder> directory_;
  const int process_;
};

}  // namespace kp::chaos::operators
