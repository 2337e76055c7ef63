// How long other members take to answer. A leader's heartbeats are what is answered at once, so a member that does not
// lead measures nothing.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "reference/metrics/histogram.h"

namespace kp::store {

class RoundTrips {
 public:
  void OnHeartbeat(uint64_t to, Time now) {
    Peer& peer = peers_[to];
    if (!peer.asked) peer.asked = now;
  }
  // Answers come in order, so this one is to the first that is not answered.
  void OnAnswer(uint64_t from, Time now) {
    const auto peer = peers_.find(from);
    if (peer == peers_.end() || !peer->second.asked) return;
    peer->second.times.Observe(now - *peer->second.asked);
    peer->second.asked.reset();
  }
  void OnDisconnected(uint64_t id) {
    if (const auto peer = peers_.find(id); peer != peers_.end()) peer->second.asked.reset();
  }

  std::map<uint64_t, metrics::Histogram> times() const {
    std::map<uint64_t, metrics::Histogram> times;
    for (const auto& [id, peer] : peers_) times.emplace(id, peer.times);
    return times;
  }

 private:
  struct Peer {
    std::optional<Time> asked;  // by the first heartbeat without an answer
    metrics::Histogram times = metrics::Histogram::Doubling(100us, 16);
  };
  std::map<uint64_t, Peer> peers_;
};

}  // namespace kp::store
