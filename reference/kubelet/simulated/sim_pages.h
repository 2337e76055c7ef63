// The web server of the test image in a simulated pod, at the pod's own address, and what asks it from other pods. Only
// a simulated network has such addresses.
//
// fixtures/testpod/servers.cc has the real one, whose pages these are.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "reference/api/value.h"
#include "reference/base/completion.h"
#include "reference/kubelet/simulated/pod_server.h"
#include "reference/runtime/env.h"
#include "reference/transport/http.h"

namespace kp::kubelet {

class SimPages {
 public:
  // Null where the address is taken, as by another pod of the node's own network.
  static std::unique_ptr<SimPages> Serve(runtime::Env& env, const std::string& address, std::string hostname,
                                         const PodFaults& faults, const PodPort& port);

  // Returns "/status/N" if /set has given the path the status N, and otherwise the path itself.
  std::string Resolve(const std::string& path) const;

 private:
  explicit SimPages(std::string hostname) : hostname_(std::move(hostname)) {}
  transport::HttpResponse Answer(const transport::HttpRequest& request);
  int StatusOf(const std::string& path);

  const std::string hostname_;
  std::map<std::string, int> told_;  // statuses by /set/PATH/STATUS
  std::unique_ptr<PodServer> server_;
};

// "10.244.1.7:80/path" of a lifecycle handler that asks a named host, or runs the test image's `get`; "" for others.
std::string PageOfHook(const api::Value& handler);

// Requests of lifecycle handlers.
class SimVisits {
 public:
  explicit SimVisits(runtime::Env& env) : env_(env) {}
  void Get(const std::string& page, Completion<Status> done);

 private:
  runtime::Env& env_;
  uint64_t last_ = 0;
  std::map<uint64_t, std::unique_ptr<transport::HttpClient>> clients_;
  Alive alive_;
};

}  // namespace kp::kubelet
