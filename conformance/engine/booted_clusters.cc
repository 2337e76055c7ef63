#include "conformance/engine/booted_clusters.h"

#include <sys/resource.h>

#include "fixtures/user/own_process.h"
#include "reference/wire/seeded_crypto.h"

namespace kp::cli {
namespace {

// All options but the seed. This stops compiling when an option is added.
std::string ShapeKey(const fixtures::SimClusterOptions& options) {
  const auto& [seed, members, apiservers, nodes, managers, store_only, dns, static_pods, release, joining, cloud,
               storage_driver, device_driver, ingress, outside_identities, audited, way_to_api, least_severity,
               kept_draws, tls, metrics_ports, dual_stack] = options;
  CHECK(!way_to_api && kept_draws == 0);
  std::string key;
  for (const int number : {members, apiservers, nodes, managers, release, static_cast<int>(least_severity)}) {
    key += std::to_string(number) + " ";
  }
  for (const bool flag : {store_only, dns, static_pods, joining, cloud, storage_driver, device_driver, ingress,
                          outside_identities, audited, tls, metrics_ports, dual_stack}) {
    key += flag ? '1' : '0';
  }
  return key;
}

// A cluster that crashes or loops must fail its tests, and not end the run. It does the same each time that it starts.
bool StartsSafely(const fixtures::SimClusterOptions& options) {
  const ProcessEnd end = InOwnProcess([&] {
    const rlimit seconds{5, 5};
    setrlimit(RLIMIT_CPU, &seconds);
    return fixtures::SimCluster(options).AwaitReady() ? 0 : 1;
  });
  return end.signal.empty() && end.code == 0;
}

}  // namespace

void BootedClusters::Expect(const fixtures::SimClusterOptions& options) { ++uses_[ShapeKey(options)]; }

bool BootedClusters::Prepare(const fixtures::SimClusterOptions& options, int least_uses) {
  const std::string key = ShapeKey(options);
  if (uses_[key] < least_uses) return false;
  if (std::exchange(seed_, options.seed) != options.seed) booted_.clear();
  const auto [place, is_new] = booted_.try_emplace(key);
  Booted& booted = place->second;
  if (is_new && StartsSafely(options)) {
    booted.cluster = std::make_unique<fixtures::SimCluster>(options);
    CHECK(booted.cluster->AwaitReady());
    booted.crypto = wire::CryptoRandom();
  }
  return booted.cluster != nullptr;
}

std::unique_ptr<fixtures::SimCluster> BootedClusters::Take(const fixtures::SimClusterOptions& options) {
  const auto found = booted_.find(ShapeKey(options));
  if (options.seed != seed_ || found == booted_.end() || found->second.cluster == nullptr) return nullptr;
  wire::CryptoRandom() = found->second.crypto;
  return std::move(found->second.cluster);
}

}  // namespace kp::cli
