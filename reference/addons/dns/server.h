// A cluster's DNS: answers for its Services and pods, and asks other resolvers about all other names.
//
// It only reads from the apiserver, and goes on answering while that is away. One on each node spares questions a way
// over the network; all of them know the same.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "reference/addons/dns/cluster_names.h"
#include "reference/addons/dns/forwarder.h"
#include "reference/addons/dns/query_stats.h"

namespace kp::dns {

struct ServerOptions {
  client::KubeClientOptions client;
  std::string domain = "cluster.local";
  std::vector<std::string> resolvers;  // "IP:port", for names outside of the cluster; none: these are refused
  // Called with each answer of theirs, before the client gets it.
  std::function<void(const Message& answer)> on_forwarded = {};
};

class Server {
 public:
  // Without `datagrams` it answers over streams alone.
  static Result<std::unique_ptr<Server>> Create(runtime::Env& env, runtime::Datagrams* datagrams,
                                                const ServerOptions& options);
  ~Server();

  // "IP:port", over UDP and TCP. May be called for several addresses.
  Status Listen(const std::string& address);
  // What the first one was really bound to.
  std::string Address() const { return listeners_.empty() ? "" : listeners_[0]->Address(); }
  bool ready() const { return names_.ready(); }
  void WriteMetrics(metrics::Page& page) const { stats_.Write(page); }

 private:
  class Session;
  using Answered = std::function<void(std::string bytes)>;

  Server(runtime::Env& env, runtime::Datagrams* datagrams, std::unique_ptr<client::KubeClient> client, Name domain,
         const ServerOptions& options);
  // `answered` may be called at once, later, or never.
  void Serve(std::string_view query, Transport transport, Answered answered);
  void Accept(std::unique_ptr<runtime::Stream> stream);

  runtime::Env& env_;
  runtime::Datagrams* datagrams_;
  std::unique_ptr<client::KubeClient> client_;
  ClusterNames names_;
  Forwarder forwarder_;
  const std::function<void(const Message&)> on_forwarded_;
  QueryStats stats_;
  size_t turn_ = 0;
  std::vector<std::unique_ptr<runtime::Listener>> listeners_;
  std::vector<std::unique_ptr<runtime::PacketSocket>> sockets_;
  uint64_t last_session_ = 0;
  std::map<uint64_t, std::unique_ptr<Session>> sessions_;
  Alive alive_;
};

}  // namespace kp::dns
