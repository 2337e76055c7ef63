#include "reference/addons/balancer/health_check.h"

#include <utility>

namespace kp::balancer {
namespace {

constexpr Duration kCheckPeriod = 500ms;
constexpr Duration kCheckTimeout = 3s;

}  // namespace

HealthCheck::HealthCheck(runtime::Env& env, Gateway& gateway, std::string address, runtime::Task on_change)
    : env_(env), gateway_(gateway), address_(std::move(address)), on_change_(std::move(on_change)), timer_(env) {
  Ask();
}

void HealthCheck::Ask() {
  stream_.reset();
  answer_.clear();
  timer_.Start(kCheckTimeout, [this] { Finish(); });
  gateway_.Inside([this] {
    env_.network().Dial(address_, kCheckTimeout, alive_.Wrap([this](Result<std::unique_ptr<runtime::Stream>> stream) {
      if (!stream.ok()) return Finish();
      stream_ = std::move(*stream);
      stream_->SetHandler(this);
      stream_->Write("GET /healthz HTTP/1.1\r\nHost: " + address_ + "\r\nConnection: close\r\n\r\n");
    }));
  });
}

void HealthCheck::Finish() {
  alive_.Reset();
  if (stream_ != nullptr) stream_->SetHandler(nullptr);
  timer_.Start(kCheckPeriod, [this] { Ask(); });
  const bool is_healthy = answer_.starts_with("HTTP/1.1 200");
  if (std::exchange(is_healthy_, is_healthy) != is_healthy) on_change_();
}

}  // namespace kp::balancer
