#include "bindings/cli/up/forked_cluster.h"

#include "bindings/cli/dispatch.h"
#include "fixtures/backends/cluster/bundled_images.h"
#include "fixtures/host/processes/own_process.h"
#include "reference/api/schema.h"
#include "reference/runtime/subprocess/forked_start.h"
#include "reference/wire/tls.h"

namespace kp::cli {

Result<std::unique_ptr<fixtures::ProcessCluster>> StartForked(fixtures::ProcessClusterOptions options) {
  options.prepare = [release = options.stock.any() ? kNewestRelease : options.release](const std::string& images) {
    std::function<bool()> await_images;
    if (!images.empty()) {
      const fixtures::BackgroundProcess child([&] { return fixtures::AddBundledImages(images).ok() ? 0 : 1; });
      await_images = [child] {
        const fixtures::ProcessEnd ended = child.Await();
        return ended.signal.empty() && ended.code == 0;
      };
    }
    api::RegistryOf(release);
    (void)wire::TlsConfig::Client({});  // OpenSSL looks up all of its algorithms
    return await_images;
  };
  const runtime::ForkedStarts forked(Dispatch);
  // tidy: allow start, because `up` prepares its own services while the components start
  return fixtures::ProcessCluster::Start(options);
}

}  // namespace kp::cli
