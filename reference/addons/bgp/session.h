// A BGP session with one router. It connects, and again whenever the session ends, announces addresses with its own
// address as the next hop, and ignores the router's routes.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>

#include "reference/addons/bgp/message.h"
#include "reference/runtime/env.h"

namespace kp::bgp {

struct SessionOptions {
  std::string peer;  // "10.243.0.253:179"
  uint32_t as = 0;
  uint32_t peer_as = 0;
  uint16_t hold_seconds = 30;
  // Sockets that its argument opens belong to the node's network.
  std::function<void(const std::function<void()>&)> inside = [](const std::function<void()>& open) { open(); };
};

class Session : private runtime::StreamHandler {
 public:
  Session(runtime::Env& env, SessionOptions options);

  // These addresses and no others.
  void Announce(std::set<uint32_t> addresses);

 private:
  enum class State : uint8_t { kIdle, kOpenSent, kOpenConfirm, kEstablished };

  void Connect();
  void OnConnected(std::unique_ptr<runtime::Stream> stream);
  void OnData(std::string_view bytes) override;
  void OnClose(const Status& reason) override;
  void OnMessage(const Frame& frame);
  void OnOpen(std::string_view body);
  void KeepAlive();
  void AwaitMessage();
  void SendChanges();
  void Refuse(const Notification& notification);
  void End(const std::string& reason);

  runtime::Env& env_;
  const SessionOptions options_;
  State state_ = State::kIdle;
  std::unique_ptr<runtime::Stream> stream_;
  std::string received_;
  Path path_;
  Duration hold_time_{};  // zero: no keepalives are sent or expected
  std::set<uint32_t> wanted_;
  std::set<uint32_t> announced_;
  std::string last_reason_;  // the same one is logged once
  runtime::Timer connect_;
  runtime::Timer keepalive_;
  runtime::Timer hold_;
  Alive alive_;
};

}  // namespace kp::bgp
