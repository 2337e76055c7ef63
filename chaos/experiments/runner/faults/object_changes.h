// Waits for changes of an object that fulfil an expectation.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/client/kube.h"

namespace kp::chaos {

class ObjectChanges final : private client::KubeWatchHandler {
 public:
  // `on_reached` is called once, when there were as many as the trigger wants. How the object is now is no change.
  ObjectChanges(runtime::Env& env, client::KubeClient& client, client::ObjectRef where, const Trigger& trigger,
                std::function<void()> on_reached);

 private:
  void Look();
  void Watch();
  void OnEvent(client::EventType type, api::Value object) override;
  void OnEnd(const api::ApiStatus& status) override;

  client::KubeClient& client_;
  const client::ObjectRef where_;
  const Trigger& trigger_;
  std::function<void()> on_reached_;
  std::unique_ptr<client::KubeWatch> watch_;
  runtime::Timer again_;
  std::string revision_;  // of the object as it was seen last
  int64_t left_;
  Alive alive_;
};

}  // namespace kp::chaos
