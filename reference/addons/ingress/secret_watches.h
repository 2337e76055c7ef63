// The certificates of some Secrets. Each is watched by itself, so that no other Secret is read.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include "reference/addons/ingress/by_name.h"
#include "reference/client/informer.h"
#include "reference/wire/certificates.h"

namespace kp::ingress {

class SecretWatches {
 public:
  SecretWatches(runtime::Env& env, client::KubeClient& client, std::function<void()> on_change)
      : env_(env), client_(client), on_change_(std::move(on_change)) {}

  // These and no others, by "namespace/name".
  void Watch(const std::set<std::string>& wanted);
  // Lacks those that have not been read yet.
  const ByName<Result<wire::Credential>>& read() const { return read_; }
  bool synced() const { return read_.size() == watches_.size(); }

 private:
  runtime::Env& env_;
  client::KubeClient& client_;
  const std::function<void()> on_change_;
  ByName<std::unique_ptr<client::Informer>> watches_;
  ByName<Result<wire::Credential>> read_;
};

}  // namespace kp::ingress
