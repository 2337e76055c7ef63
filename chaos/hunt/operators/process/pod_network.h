// The names and addresses of a cluster's pods and Services, as an operator outside of the cluster reaches them.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "chaos/hunt/operators/process/answers.h"
#include "chaos/hunt/operators/process/host_relay.h"
#include "chaos/hunt/operators/process/socket_redirect.h"
#include "reference/transport/http.h"
#include "reference/transport/splice.h"

namespace kp::chaos::operators {

struct PodNetworkOptions {
  // The address of a name such as "db.shop.svc.cluster.local", or "".
  std::function<std::string(const std::string& name)> resolve;
  std::function<bool(const std::string& address)> is_in_cluster;
  std::string network;  // the path of the network of real containers; "": the answers are scripted
  bool is_confined = false;
  std::vector<AllowedHost> allowed_hosts;
};

class PodNetwork : private runtime::posix::FdHandler {
 public:
  PodNetwork(runtime::posix::PosixEnv& env, const PodAnswers& answers, PodNetworkOptions options);
  ~PodNetwork() override;

  // For SocketRedirect.
  int Route(const SocketTarget& target);
  // The connections and requests for which there was no answer in the script.
  const std::set<std::string>& unscripted() const { return unscripted_; }
  // Whether the operator has connected to a port without sending an HTTP request to it.
  bool has_silent_port() const { return !silent_ports_.empty(); }

 private:
  int ScriptedPort(int port);
  // `network` is as in NetworkVisit.
  int PortInto(const std::string& address, const std::string& network);
  // The IPv4 address of an allowed host with this name, or "".
  std::string AllowedAddressOf(const std::string& name) const;
  // Serves the operator's DNS queries, and passes those of other names on to the machine's name server.
  void OnReady(uint32_t events) override;
  void Answer(const std::string& query, const std::string& asker);

  runtime::posix::PosixEnv& env_;
  const PodAnswers& answers_;
  const PodNetworkOptions options_;
  std::map<int, std::unique_ptr<transport::HttpServer>> servers_;
  std::map<std::string, std::unique_ptr<runtime::Listener>> listeners_;
  std::vector<std::unique_ptr<transport::Splice>> splices_;
  std::set<std::string> unscripted_;
  std::set<int> silent_ports_;
  std::pair<containers::Fd, int> names_;
  containers::Fd upstream_;
  std::vector<std::pair<int, uint64_t>> watches_;
  std::map<std::string, std::string> askers_;  // their socket addresses, by the IDs of the queries that were passed on
  Alive alive_;
};

}  // namespace kp::chaos::operators
