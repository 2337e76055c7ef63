// Services without any help of the kernel: this process takes the connections and passes their bytes on.
//
// TCP only, and endpoints see the node's address. Each frontend costs a socket, each connection two.
#pragma once

#include <functional>
#include <map>
#include <memory>

#include "reference/proxy/backend.h"
#include "reference/proxy/route.h"
#include "reference/runtime/env.h"
#include "reference/transport/splice.h"

namespace kp::proxy {

// The node's network, as far as it must be touched.
class NodeSockets {
 public:
  virtual ~NodeSockets() = default;
  // Sockets that `open` makes belong to the node's network.
  virtual void Inside(const std::function<void()>& open) = 0;
  // Makes the address one of the node's own.
  virtual Status Hold(const Ip& address) = 0;
};

class UserspaceBackend : public Backend {
 public:
  UserspaceBackend(runtime::Env& env, std::unique_ptr<NodeSockets> node, IpFamily family = IpFamily::kIpv4);

  void Replace(const Rules& rules, Completion<Status> done) override;
  void Change(const RuleBook& book, const Difference& difference, Completion<Status> done) override;

 private:
  Status Serve(const Frontend& frontend);
  void OnClient(const Frontend& frontend, std::unique_ptr<runtime::Stream> client);

  runtime::Env& env_;
  std::unique_ptr<NodeSockets> node_;
  IpFamily family_;
  Random random_;
  Rules rules_;
  std::map<Frontend, std::unique_ptr<runtime::Listener>> listeners_;
  std::map<uint64_t, std::unique_ptr<transport::Splice>> connections_;
  uint64_t last_connection_ = 0;
  Alive alive_;
};

}  // namespace kp::proxy
