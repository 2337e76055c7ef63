// The supervisor of a pod, played by a test: keeps what it is told and says what the test wants.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reference/base/check.h"
#include "reference/containers/kernel/pod_fields.h"
#include "reference/runtime/env.h"

namespace kp::containers {

class TestSupervisor : private runtime::StreamHandler {
 public:
  TestSupervisor(runtime::Env& env, const std::string& socket) {
    auto listener = env.network().Listen("unix:" + socket, [this](std::unique_ptr<runtime::Stream> stream) {
      stream_ = std::move(stream);
      stream_->SetHandler(this);
    });
    CHECK(listener.ok()) << listener.status().ToString();
    listener_ = std::move(*listener);
  }

  void Say(const std::vector<PodMessage>& messages) {
    std::string bytes;
    for (const PodMessage& message : messages) bytes += Frame(message);
    stream_->Write(bytes);
  }
  void End() { stream_->Close(); }
  // Each as "kind id text number".
  std::vector<std::string> Heard() const {
    std::vector<std::string> all;
    for (const PodMessage& message : heard) {
      all.push_back(message.kind + " " + message.id + " " + message.text + " " + std::to_string(message.number));
    }
    return all;
  }

  std::vector<PodMessage> heard;
  bool left_alone = false;

 private:
  void OnData(std::string_view bytes) override {
    reader_.Append(bytes);
    for (PodMessage message; reader_.Next(message);) heard.push_back(message);
  }
  void OnClose(const Status&) override { left_alone = true; }

  std::unique_ptr<runtime::Listener> listener_;
  std::unique_ptr<runtime::Stream> stream_;  // to the last who came
  FrameReader reader_;
};

}  // namespace kp::containers
