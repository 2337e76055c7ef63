// The health check node ports of Services with externalTrafficPolicy Local. A load balancer asks there whether this
// node has a ready endpoint.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/runtime/env.h"
#include "reference/transport/http.h"

namespace kp::proxy {

class HealthPorts {
 public:
  // Makes the server listen at this port of the node.
  using Listen = std::function<Status(transport::HttpServer& server, int port)>;

  HealthPorts(runtime::Env& env, std::string node, Listen listen);

  // `service` is null when it is gone. The answers change with the next OnRulesSet, so never before the rules.
  void Set(const std::string& key, const api::Value& service, const std::vector<api::Value>& slices);
  void OnRulesSet(const Status& status);

 private:
  struct Check {
    int port = 0;
    size_t endpoints = 0;
  };
  struct Port {
    Check check;
    std::unique_ptr<transport::HttpServer> server;  // null while the port is taken
  };

  void OpenPorts();
  void Answer(const std::string& key, transport::HttpResponder& responder) const;

  runtime::Env& env_;
  const std::string node_;
  const Listen listen_;
  std::map<std::string, Check> pending_;  // by Service; port 0: it has none
  std::map<std::string, Port> ports_;
  bool rules_are_current_ = false;
  runtime::Timer retry_;
};

}  // namespace kp::proxy
