// An Env that is another one in all but its network.
#pragma once

#include <memory>
#include <utility>

#include "reference/runtime/env.h"

namespace kp::runtime {

class EnvWithNetwork : public Env {
 public:
  EnvWithNetwork(Env& env, std::unique_ptr<Network> network) : env_(env), network_(std::move(network)) {}

  const std::string& name() const override { return env_.name(); }
  Time Now() const override { return env_.Now(); }
  WallTime Wall() const override { return env_.Wall(); }
  TimerId After(Duration delay, Task task) override { return env_.After(delay, std::move(task)); }
  void Cancel(TimerId timer) override { env_.Cancel(timer); }
  void Post(Task task) override { env_.Post(std::move(task)); }
  void Compute(Task work, Task done) override { env_.Compute(std::move(work), std::move(done)); }
  Network& network() override { return *network_; }
  Disk& disk() override { return env_.disk(); }
  Random& random() override { return env_.random(); }
  void Log(Severity severity, std::string_view component, std::string_view message) override {
    env_.Log(severity, component, message);
  }
  bool Logs(Severity severity) const override { return env_.Logs(severity); }
  void Fail(std::string_view component, std::string_view reason) override { env_.Fail(component, reason); }

 private:
  Env& env_;
  const std::unique_ptr<Network> network_;
};

}  // namespace kp::runtime
