#include "chaos/experiments/host/generator/caller.h"

namespace kp::chaos {
namespace {

// A proxy accepts each connection itself, and closes it when it finds no backend.
constexpr Duration kHoldTime = 200ms;

class TcpCall : public TrafficCall, private runtime::StreamHandler {
 public:
  TcpCall(runtime::Env& env, const std::string& address, Duration timeout) : TrafficCall(env), hold_(env) {
    // The generator's own timeout comes first.
    env.network().Dial(address, timeout + 5s, alive_.Wrap([this](Result<std::unique_ptr<runtime::Stream>> stream) {
      if (!stream.ok() || result()) return Finish(stream.status().message());
      stream_ = std::move(*stream);
      stream_->SetHandler(this);
      connected_ = env_.Now() - sent();
      hold_.Start(kHoldTime, [this] { Finish(""); });
    }));
  }

  void Expire(Duration timeout) override { stream_ ? Finish("") : TrafficCall::Expire(timeout); }

 private:
  void OnData(std::string_view) override { Finish(""); }
  void OnClose(const Status&) override { Finish("the connection was closed at once"); }

  void Finish(const std::string& error) {
    if (result()) return;
    End({.error = error, .latency = connected_});
    hold_.Stop();
    if (stream_) stream_->Close();
  }

  std::unique_ptr<runtime::Stream> stream_;
  Duration connected_{};
  runtime::Timer hold_;
  Alive alive_;
};

class TcpCaller : public TrafficCaller {
 public:
  TcpCaller(runtime::Env& env, Duration timeout) : env_(env), timeout_(timeout) {}

  std::unique_ptr<TrafficCall> Start(const std::string& address, std::optional<int64_t>) override {
    return std::make_unique<TcpCall>(env_, address, timeout_);
  }

 private:
  runtime::Env& env_;
  const Duration timeout_;
};

}  // namespace

std::unique_ptr<TrafficCaller> MakeTcpCaller(runtime::Env& env, Duration timeout) {
  return std::make_unique<TcpCaller>(env, timeout);
}

}  // namespace kp::chaos
