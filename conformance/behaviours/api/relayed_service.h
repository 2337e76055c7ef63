// A Service in the test's namespace that leads to a server in the tester's process, for clusters that have no route to
// the tester. Its pod runs the relay of the test image.
#pragma once

#include <memory>
#include <string>

#include "conformance/behaviours/objects.h"
#include "fixtures/servers/pod_relay.h"

namespace kp::conformance {

// Whether the API server can reach the test's servers only in this way.
bool NeedsRelay(Context& t);

class RelayedService {
 public:
  static constexpr int kPort = 443;

  // Starts the pod. `name` is for the Service, and `server` is the address of a TLS server.
  RelayedService(Context& t, std::string name, const std::string& server);
  ~RelayedService();
  RelayedService(const RelayedService&) = delete;
  RelayedService& operator=(const RelayedService&) = delete;

  // The spec of a Service for the pod.
  Value Spec() const;
  // Creates the Service, and waits until the API server has connected through it.
  void Expose();
  // The field `service` of a webhook's clientConfig.
  Value Reference(const std::string& path) const;

 private:
  Context& t_;
  const std::string name_;
  const std::string pod_;
  std::unique_ptr<fixtures::PodRelay> relay_;
};

}  // namespace kp::conformance
