// tidy: allow-file third-party-header, because only tests include it
//
// Peers without members, in the simulator.
#pragma once

#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/runtime/sim/world.h"
#include "reference/store/cluster/join.h"
#include "reference/store/cluster/peers.h"
#include "reference/wire/certificates.h"

namespace kp::store {

inline constexpr uint64_t kCluster = 100;

// Peer `id` of a cluster, at 10.0.0.ID.
class Side : public PeerHandler {
 public:
  Side(runtime::sim::World& world, uint64_t id, PeerOptions options = {}) : tls_(Secured(options)) {
    options.cluster = options.cluster == 0 ? kCluster : options.cluster;
    options.self = id;
    options.peer_urls = UrlOf(id).ToString();
    runtime::Env& env = world.Spawn("peer-" + std::to_string(id), "10.0.0." + std::to_string(id));
    peers = std::move(*Peers::Create(env, options, this));
    EXPECT_TRUE(peers->Listen(UrlOf(id)).ok());
  }

  void Dial(const std::vector<uint64_t>& ids, const std::set<uint64_t>& removed = {}) {
    std::vector<Peer> list;
    for (const uint64_t id : ids) list.push_back({id, {UrlOf(id)}});
    peers->SetPeers(list, removed);
    peers->Start();
  }

  std::unique_ptr<Peers> peers;
  std::vector<std::string> frames;  // "1 payload": from whom and what
  std::vector<std::string> bulks;   // "2 " and how it ended
  std::vector<uint64_t> met;
  std::vector<uint64_t> lost;
  bool removed = false;

 private:
  static bool Secured(const PeerOptions& options) {
    return options.server_tls.mode != transport::TlsOptions::Mode::kNone;
  }
  Url UrlOf(uint64_t id) const { return {tls_, "10.0.0." + std::to_string(id) + ":2380"}; }

  void OnPeerFrame(uint64_t from, FrameType, std::string_view payload) override {
    frames.push_back(std::to_string(from) + " " + std::string(payload));
  }
  void OnPeerUp(uint64_t id) override { met.push_back(id); }
  void OnPeerDown(uint64_t id) override { lost.push_back(id); }
  void OnBulkSent(uint64_t to, const Status& outcome) override {
    bulks.push_back(std::to_string(to) + " " + outcome.message());
  }
  void OnRemovedFromCluster() override { removed = true; }
  std::string DescribeCluster() const override { return EncodeClusterView({.cluster = kCluster}); }

  const bool tls_;
};

class PeersTest : public testing::Test {
 protected:
  // With a certificate of this name on both ends of its connections.
  PeerOptions Certified(const std::string& name, uint64_t id) {
    const WallTime start = world.TrueWall() - 1h;
    const wire::Credential authority = wire::MakePlainAuthority("ca", start, start + 24h);
    const wire::Credential own = wire::MakePlainCertificate(authority, {.common_name = name,
                                                                        .names = {"10.0.0." + std::to_string(id)},
                                                                        .server = true,
                                                                        .client = true,
                                                                        .not_before = start,
                                                                        .not_after = start + 24h});
    const transport::TlsOptions tls{.mode = transport::TlsOptions::Mode::kPassThrough,
                                    .certificate_pem = own.certificate_pem,
                                    .key_pem = own.key_pem,
                                    .ca_pem = authority.certificate_pem,
                                    .require_client_certificate = true};
    return {.server_tls = tls, .client_tls = tls};
  }
  std::string Log() {
    std::string text;
    for (const std::string& line : world.log_lines()) text += line + "\n";
    return text;
  }

  runtime::sim::World world{{.seed = 1}};
};

}  // namespace kp::store
