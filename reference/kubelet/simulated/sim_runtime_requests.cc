// The simulated containers that send requests: `tell get` and `tell send`, also after `repeat N`.
#include <algorithm>
#include <memory>

#include "reference/kubelet/simulated/sim_runtime.h"

namespace kp::kubelet {

void SimRuntime::Browse(const std::string& id, const Pod& pod, const std::string& host) {
  const int times = Repetitions(*containers_.at(id).config);
  const auto left = std::make_shared<int>(times);
  const auto all = std::make_shared<SimOutcome>(SimOutcome{0, ""});
  const Completion<SimOutcome> end = alive_.Wrap([this, id, left, all](const SimOutcome& page) {
    all->exit_code = std::max(all->exit_code, page.exit_code);
    all->words += page.words;
    const auto at = containers_.find(id);
    if (--*left > 0 || at == containers_.end()) return;
    at->second.message = all->words;
    Exit(id, all->exit_code, "");
  });
  const bool by_ipv6 = host.find('[') != std::string::npos;
  const bool by_primary = by_ipv6 == (pod.address.find(':') != std::string::npos);
  const std::string from = by_primary ? pod.address : pod.second_address.str();
  for (int i = 0; i < times; ++i) {
    if (browser_ != nullptr) {
      browser_(from, host, end);
    } else {
      env_.Post([end] { end(SimOutcome{1, ""}); });
    }
  }
}

}  // namespace kp::kubelet
