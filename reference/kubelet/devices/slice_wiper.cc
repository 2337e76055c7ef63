#include "reference/kubelet/devices/slice_wiper.h"

#include <algorithm>
#include <utility>

namespace kp::kubelet {
namespace {

constexpr Duration kWipingDelay = 30s;
constexpr Duration kLongestWipeRetry = 5min;

}  // namespace

SliceWiper::SliceWiper(runtime::Env& env, client::KubeClient& client, std::string node)
    : env_(env), client_(client), node_(std::move(node)) {}

void SliceWiper::OnGone(const std::string& driver) {
  const auto [wipe, is_new] = wipes_.try_emplace(driver, env_);
  if (is_new) wipe->second.Start(kWipingDelay, [this, driver] { Wipe(driver, kFirstRetry); });
}

void SliceWiper::Wipe(const std::string& driver, Duration retry) {
  wipes_.try_emplace(driver, env_);
  // Names of nodes and of drivers need no escaping.
  std::string target = "/apis/resource.k8s.io/v1/resourceslices?fieldSelector=spec.nodeName%3D" + node_;
  if (driver != kAllDrivers) target += "%2Cspec.driver%3D" + driver;
  client_.Raw("DELETE", target, "", "application/json", "",
              alive_.Wrap([this, driver, retry](const api::ApiResult<transport::HttpResponse>& answer) {
                // A release without ResourceSlices answers 404.
                const bool is_done = answer.ok() && (answer->status == 200 || answer->status == 404);
                const auto wipe = wipes_.find(driver);
                if (is_done || wipe == wipes_.end() || wipe->second.pending()) return;
                wipe->second.Start(retry,
                                   [this, driver, retry] { Wipe(driver, std::min(2 * retry, kLongestWipeRetry)); });
              }));
}

}  // namespace kp::kubelet
