#include "bindings/cli/conform/compare/releases.h"

#include <filesystem>

#include "fixtures/backends/releases/stock_release.h"
#include "fixtures/backends/start_cluster.h"

namespace kp::cli {

Result<std::vector<std::unique_ptr<fixtures::Cluster>>> StartReleases(CompareOptions& options) {
  std::vector<std::unique_ptr<fixtures::Cluster>> clusters;
  if (!options.starts_releases || options.dry_run) return clusters;
  // Both are looked up before either starts, so that a mistake is reported at once.
  std::vector<fixtures::StockRelease> releases;
  for (const std::string& wanted : options.kubeconfigs) {
    std::error_code error;
    const bool is_kubeconfig =
        !releases.empty() && std::filesystem::exists(wanted, error) && !std::filesystem::is_directory(wanted, error);
    if (is_kubeconfig) break;
    const Result<fixtures::StockRelease> release = fixtures::FindStockRelease(wanted, fixtures::StockControlPlane());
    if (!release.ok()) {
      return Status(release.status().code(),
                    (releases.empty() ? "--kubernetes: " : "--with: ") + release.status().message());
    }
    releases.push_back(*release);
  }
  for (const fixtures::StockRelease& release : releases) {
    auto cluster = fixtures::StartCluster<fixtures::ProcessCluster>(
        fixtures::ProcessClusterOptions{.stock = {.release = release, .components = fixtures::StockControlPlane()}});
    const Status ready = cluster.status();
    if (!ready.ok()) return Status(ready.code(), "Kubernetes " + release.version + ": " + ready.message());
    options.started[clusters.size()] = (*cluster)->KubeconfigPath();
    clusters.push_back(*std::move(cluster));
  }
  // Nobody else uses these clusters.
  if (options.fields && clusters.size() == 2) options.allow_disruptive = true;
  return clusters;
}

}  // namespace kp::cli
