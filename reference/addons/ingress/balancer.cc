#include "reference/addons/ingress/balancer.h"

#include <algorithm>
#include <utility>

namespace kp::ingress {
namespace {

constexpr size_t kMaxIdlePerEndpoint = 256;

}  // namespace

// Whatever a backend does between two requests ends the connection.
struct Endpoint::Idle final : runtime::StreamHandler {
  Idle(Endpoint& owner, std::unique_ptr<runtime::Stream> kept, Time now)
      : endpoint(owner), stream(std::move(kept)), since(now) {
    stream->SetHandler(this);
  }
  void OnData(std::string_view) override { Drop(); }
  void OnClose(const Status&) override { Drop(); }
  void Drop() {
    auto& all = endpoint.idle_;
    all.erase(std::ranges::find(all, this, &std::unique_ptr<Idle>::get));
  }

  Endpoint& endpoint;
  std::unique_ptr<runtime::Stream> stream;
  const Time since;
};

Endpoint::Endpoint(std::string address) : address_(std::move(address)) {}
Endpoint::~Endpoint() = default;

std::unique_ptr<runtime::Stream> Endpoint::TakeIdle(Time oldest) {
  if (!idle_.empty() && idle_.back()->since < oldest) CloseIdle();
  if (idle_.empty()) return nullptr;
  std::unique_ptr<runtime::Stream> stream = std::move(idle_.back()->stream);
  idle_.pop_back();
  return stream;
}

void Endpoint::KeepIdle(std::unique_ptr<runtime::Stream> stream, Time now) {
  if (retired_ || idle_.size() >= kMaxIdlePerEndpoint) return stream->Close();
  idle_.push_back(std::make_unique<Idle>(*this, std::move(stream), now));
}

void Endpoint::Retire() {
  retired_ = true;
  CloseIdle();
}

void Endpoint::CloseIdle() {
  for (const auto& idle : std::exchange(idle_, {})) idle->stream->Close();
}

void Balancer::Update(const Table& table) {
  auto former_rotations = std::exchange(rotations_, {});
  auto former_endpoints = std::exchange(endpoints_, {});
  for (const auto& [backend, addresses] : table.backends) {
    Rotation& rotation = rotations_[backend];
    rotation.turn = former_rotations[backend].turn;
    for (const std::string& address : addresses) {
      endpoints_.insert(former_endpoints.extract(address));
      std::shared_ptr<Endpoint>& endpoint = endpoints_[address];
      if (endpoint == nullptr) endpoint = std::make_shared<Endpoint>(address);
      rotation.endpoints.push_back(endpoint);
    }
  }
  for (const auto& [address, endpoint] : former_endpoints) endpoint->Retire();
}

std::shared_ptr<Endpoint> Balancer::Pick(std::string_view backend, Time now) {
  const auto found = rotations_.find(backend);
  if (found == rotations_.end() || found->second.endpoints.empty()) return nullptr;
  auto& [endpoints, turn] = found->second;
  for (size_t skipped = 0;; ++skipped) {
    const std::shared_ptr<Endpoint>& next = endpoints[turn++ % endpoints.size()];
    if (!next->IsAvoided(now) || skipped == endpoints.size()) return next;
  }
}

bool Balancer::AvoidsAll(std::string_view backend, Time now) const {
  const auto found = rotations_.find(backend);
  return found == rotations_.end() ||
         std::ranges::all_of(found->second.endpoints, [now](const auto& endpoint) { return endpoint->IsAvoided(now); });
}

}  // namespace kp::ingress
