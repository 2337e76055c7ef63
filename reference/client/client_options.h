// The options from which a client was made, for callers that need further connections as the same user.
#pragma once

#include "reference/client/kube.h"

namespace kp::client {

class KeepsOptions {
 public:
  virtual ~KeepsOptions() = default;
  virtual const KubeClientOptions* options() const = 0;
};

// With the newest credentials. Null unless the client comes from KubeClient::Create or MakePatient.
inline const KubeClientOptions* OptionsOf(const KubeClient& client) {
  const auto* keeper = dynamic_cast<const KeepsOptions*>(&client);
  return keeper == nullptr ? nullptr : keeper->options();
}

}  // namespace kp::client
