// A simulated cluster with the surroundings of a user's cluster.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <string>

#include "conformance/engine/recording_cluster.h"
#include "conformance/guest/surroundings.h"
#include "fixtures/servers/webhook_server.h"

namespace kp::conformance {

class Imitation : public RecordingCluster {
 public:
  struct Options {
    std::string mark = {};
    fixtures::Backend backend = fixtures::Backend::kRemote;  // which the tests see
    // Other controllers begin to write after the test has waited this many times. By default, they never do.
    std::optional<int> writes_after_wait = {};
  };

  // Both arguments must outlive it.
  Imitation(fixtures::SimCluster& world, const Surroundings& surroundings, const Options& options);

  // Creates the cluster-wide objects and the webhook. Returns false if the reference refuses one of them.
  bool Install();

  // The imitated controllers act at the end of each wait, so the test has no race against them.
  bool Pump(const std::function<bool()>& done, Duration budget) override;

 private:
  bool InstallWebhook();
  void FurnishNamespaces();
  void Write(const ForeignWrite& write);

  fixtures::SimCluster& world_;
  const Surroundings& surroundings_;
  const Options settings_;
  std::unique_ptr<fixtures::WebhookServer> webhook_;
  std::set<std::string> furnished_;  // namespaces
  std::set<std::string> written_;    // the UID of an object, followed by a key
  int waits_ = 0;                    // since the test has had a namespace
};

}  // namespace kp::conformance
