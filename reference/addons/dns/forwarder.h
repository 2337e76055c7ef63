// Asks other resolvers for what the cluster does not know, one after the other until one answers.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "reference/addons/dns/responder.h"
#include "reference/base/completion.h"
#include "reference/runtime/datagrams.h"
#include "reference/runtime/env.h"

namespace kp::dns {

class Forwarder {
 public:
  // `resolvers` as "IP:port". Without `datagrams` all are asked over streams.
  Forwarder(runtime::Env& env, runtime::Datagrams* datagrams, std::vector<std::string> resolvers);
  ~Forwarder();

  bool available() const { return !resolvers_.empty(); }
  // The bytes of the answer, with the id of `query`. An error when no server has responded in time, or when there are
  // too many queries.
  void Ask(std::string query, Transport transport, Completion<Result<std::string>> done);

 private:
  class Exchange;  // over a stream
  struct Pending {
    std::string query;
    Transport transport;
    Completion<Result<std::string>> done;
    size_t next = 0;  // the resolver to ask when this one stays silent
    runtime::PacketAddress asked;
    std::unique_ptr<Exchange> exchange;
    runtime::TimerId timer;
  };

  void Try(uint16_t id);
  void OnPacket(const runtime::PacketAddress& from, std::string_view bytes);
  void Finish(uint16_t id, Result<std::string> answer);

  runtime::Env& env_;
  runtime::Datagrams* datagrams_;
  std::vector<std::string> resolvers_;
  Random random_;
  std::unique_ptr<runtime::PacketSocket> socket_;  // opened with the first question
  std::map<uint16_t, Pending> pending_;            // by the id under which the resolver was asked
  Alive alive_;
};

// The servers that a resolv.conf names, as "IP:port", without those in `own`.
std::vector<std::string> ResolversIn(std::string_view resolv_conf, const std::vector<std::string>& own);

}  // namespace kp::dns
