#include "bindings/python/core/port_tunnel.h"

#include <algorithm>
#include <utility>

#include "reference/client/refusal.h"
#include "reference/client/resources.h"

namespace kp::python {
namespace {

constexpr int kDataChannel = 0;
constexpr int kErrorChannel = 1;
constexpr Duration kTunnelOpenTimeout = 10s;
// Load balancers in front of API servers close idle connections.
constexpr Duration kTunnelPingPeriod = 15s;

}  // namespace

PortTunnel::PortTunnel(runtime::Env& env, std::unique_ptr<runtime::Stream> local,
                       std::function<void(const std::string&)> done)
    : done_(std::move(done)),
      masks_(env.random().Fork("python/tunnel")),
      socket_(&masks_),
      local_(std::move(local)),
      timer_(env) {
  timer_.Start(kTunnelOpenTimeout, [this] { Fail("no connection within " + FormatDuration(kTunnelOpenTimeout)); });
}

void PortTunnel::Open(client::KubeClient& client, const std::string& ns, const std::string& pod, int64_t port) {
  const std::string target = client::PathOf({client::kPods, ns, pod, "portforward"}) + "?ports=" + std::to_string(port);
  dial_ = client::DialWebSocket(client, target, "v4.channel.k8s.io",
                                [this](Result<transport::UpgradeAnswer> answer) { OnAnswer(std::move(answer)); });
}

void PortTunnel::OnAnswer(Result<transport::UpgradeAnswer> answer) {
  if (!done_) return;
  if (!answer.ok()) return Fail(answer.status().message());
  if (!answer->stream) return Fail(client::RefusalOf(answer->response).message());
  remote_ = std::move(answer->stream);
  KeepAlive();
  local_->SetHandler(&local_side_);
  remote_->SetHandler(&remote_side_);
}

void PortTunnel::LocalSide::OnData(std::string_view bytes) {
  wire::Channels("").Send(tunnel.socket_, kDataChannel, bytes);
  tunnel.Flush();
}

void PortTunnel::Receive(std::string_view bytes) {
  socket_.Feed(bytes);
  for (std::string text; socket_.Next(text);) {
    const auto message = wire::Channels("").Read(text);
    if (!message || (message->channel != kDataChannel && message->channel != kErrorChannel)) continue;
    size_t& unread = unread_port_bytes_.at(static_cast<size_t>(message->channel));
    const size_t skipped = std::min(unread, message->bytes.size());
    unread -= skipped;
    const std::string_view payload = std::string_view(message->bytes).substr(skipped);
    if (payload.empty()) continue;
    if (message->channel == kErrorChannel) return Fail(std::string(payload));
    has_received_ = true;
    if (!local_->Write(payload)) remote_->PauseReading(true);
  }
  Flush();
  if (socket_.ended()) Close();
}

void PortTunnel::Flush() {
  const std::string output = socket_.TakeOutput();
  if (!output.empty() && !remote_->Write(output)) local_->PauseReading(true);
}

void PortTunnel::KeepAlive() {
  timer_.Start(kTunnelPingPeriod, [this] {
    socket_.Ping();
    Flush();
    KeepAlive();
  });
}

void PortTunnel::Close() {
  if (!done_) return;
  socket_.Close(wire::WebSocket::kNormal);
  Flush();
  remote_->Close();
  local_->Close();
  End("");
}

void PortTunnel::Fail(const std::string& error) {
  if (!done_) return;
  // A reset would discard the last bytes that the pod has sent.
  has_received_ ? local_->Close() : local_->SetHandler(nullptr);
  if (remote_) remote_->SetHandler(nullptr);
  End(error.empty() ? "the connection failed" : error);
}

void PortTunnel::End(const std::string& error) {
  timer_.Stop();
  std::exchange(done_, nullptr)(error);
}

}  // namespace kp::python
