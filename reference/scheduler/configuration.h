// KubeSchedulerConfiguration: the file of `kube-scheduler --config`.
// Source: k8s.io/kube-scheduler/config/v1 of v0.37.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/scheduler/scheduler.h"

namespace kp::scheduler {

struct Configuration {
  std::vector<Profile> profiles;
  std::vector<ExtenderOptions> extenders;
  QueueOptions queue;
  Duration volume_timeout{};
  Duration device_timeout{};
  bool leader_elect = true;
  client::LeaderElectionOptions lease;
  std::string kubeconfig;                   // "": somebody else knows
  std::vector<std::string> without_effect;  // what the file sets in vain, by field
};

// `read` gives the content of files that the configuration names. An error names each field that is unknown or wrong.
Result<Configuration> ParseConfiguration(std::string_view yaml,
                                         const std::function<Result<std::string>(const std::string& path)>& read);

// The profile of an item of `profiles`, whose fields are checked. `path` is its own, for errors.
Result<Profile> ReadProfile(const api::Value& profile, const std::string& path,
                            const std::vector<std::string>& ignored_resources);

// The types of the file and of plugins' arguments, as a text for api::ParseSchemas.
extern const std::string_view kConfigurationSchema;

}  // namespace kp::scheduler
