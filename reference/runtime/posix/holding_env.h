// An Env for a server whose first clients should wait for its start, because a refusal would make them back off.
#pragma once

#include <utility>

#include "reference/runtime/posix/posix_env.h"

namespace kp::runtime::posix {

// Holds back accepted connections until Release is called, and for `longest` at most. The listeners must live that
// long.
class HoldingEnv : public PosixEnv, private Network {
 public:
  HoldingEnv(PosixOptions options, Duration longest) : PosixEnv(std::move(options)) {
    PosixEnv::After(longest, [this] { Release(); });
  }
  Network& network() override { return *this; }

  void Release() {
    holds_ = false;
    for (auto& [on_accept, stream] : std::exchange(held_, {})) on_accept(std::move(stream));
  }

 private:
  using OnAccept = std::function<void(std::unique_ptr<Stream>)>;

  Result<std::unique_ptr<Listener>> Listen(const std::string& address, OnAccept on_accept) override {
    return PosixEnv::network().Listen(address, [this, on_accept](std::unique_ptr<Stream> stream) {
      if (!holds_) return on_accept(std::move(stream));
      held_.emplace_back(on_accept, std::move(stream));
    });
  }
  void Dial(const std::string& address, Duration timeout, Completion<Result<std::unique_ptr<Stream>>> done) override {
    PosixEnv::network().Dial(address, timeout, std::move(done));
  }

  bool holds_ = true;
  std::vector<std::pair<OnAccept, std::unique_ptr<Stream>>> held_;
};

}  // namespace kp::runtime::posix
