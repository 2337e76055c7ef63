// One TCP connection that is forwarded to a port of a pod, over a WebSocket of the API server.
//
// Channel 0 carries the data and channel 1 an error message. The server begins both with the port's number.
// Source: k8s.io/cri-streaming, pkg/streaming/portforward/websocket.go.
#pragma once

#include <array>
#include <functional>
#include <memory>
#include <string>

#include "reference/client/exec_call.h"

namespace kp::python {

class PortTunnel {
 public:
  // `done` runs once, with an empty text after an orderly end, and must not destroy the tunnel within the call.
  // If it failed before the pod sent anything, destroying it resets the local connection.
  PortTunnel(runtime::Env& env, std::unique_ptr<runtime::Stream> local, std::function<void(const std::string&)> done);

  // Until then, the client's bytes wait in the kernel.
  void Open(client::KubeClient& client, const std::string& ns, const std::string& pod, int64_t port);
  void Fail(const std::string& error);

 private:
  struct LocalSide final : runtime::StreamHandler {
    explicit LocalSide(PortTunnel& owner) : tunnel(owner) {}
    void OnData(std::string_view bytes) override;
    void OnClose(const Status&) override { tunnel.Close(); }
    void OnWritable() override { tunnel.remote_->PauseReading(false); }
    PortTunnel& tunnel;
  };
  struct RemoteSide final : runtime::StreamHandler {
    explicit RemoteSide(PortTunnel& owner) : tunnel(owner) {}
    void OnData(std::string_view bytes) override { tunnel.Receive(bytes); }
    void OnClose(const Status& reason) override { reason.ok() ? tunnel.Close() : tunnel.Fail(reason.message()); }
    void OnWritable() override { tunnel.local_->PauseReading(false); }
    PortTunnel& tunnel;
  };

  void OnAnswer(Result<transport::UpgradeAnswer> answer);
  void Receive(std::string_view bytes);
  void Flush();
  void KeepAlive();
  void Close();
  void End(const std::string& error);

  std::function<void(const std::string&)> done_;
  Random masks_;
  wire::WebSocket socket_;
  std::array<size_t, 2> unread_port_bytes_{2, 2};  // by channel
  bool has_received_ = false;
  LocalSide local_side_{*this};
  RemoteSide remote_side_{*this};
  std::unique_ptr<runtime::Stream> local_;
  std::unique_ptr<runtime::Stream> remote_;  // null until the server has agreed
  std::unique_ptr<transport::HttpCall> dial_;
  runtime::Timer timer_;  // first the timeout of opening, then the keep-alive
};

}  // namespace kp::python
