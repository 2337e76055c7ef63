#include "bindings/tools/bench/create_all.h"

#include <memory>

namespace kp::cli {
namespace {

constexpr int kMostInFlight = 100;
constexpr Duration kPatience = 60s;

}  // namespace

Status CreateAll(fixtures::ProcessCluster& cluster, int count, const std::function<NewObject(int)>& make) {
  struct Progress {
    int answered = 0;
    Status failed;
  };
  // Answers may come after a failure has ended this call.
  const auto progress = std::make_shared<Progress>();
  for (int next = 0; progress->answered < count && progress->failed.ok();) {
    for (; next < count && next - progress->answered < kMostInFlight; ++next) {
      const NewObject wanted = make(next);
      cluster.client().Create({wanted.resource, "default", "", ""}, wanted.object, {}, [progress](const auto& result) {
        ++progress->answered;
        if (!result.ok()) progress->failed = {Code::kUnknown, result.error().ToString()};
      });
    }
    const int before = progress->answered;
    if (!cluster.Pump([&] { return progress->answered > before; }, kPatience)) {
      return {Code::kDeadlineExceeded, "the API server does not answer"};
    }
  }
  return progress->failed;
}

}  // namespace kp::cli
