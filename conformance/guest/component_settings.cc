#include "conformance/guest/component_settings.h"

#include <algorithm>

#include "conformance/guest/direct_call.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;

// Every kube-apiserver has this metric, for each admission plugin that has seen a request.
constexpr std::string_view kPluginMetric = "apiserver_admission_controller_admission_duration_seconds_count{";

struct ApiserverSetting {
  std::string_view behaviours;  // beginnings of IDs, separated by spaces
  std::string_view sample;      // that is missing with the setting
  std::string_view name;
};

constexpr ApiserverSetting kOfApiserver[] = {
    {"auth/node/writes-only-about-itself auth/node/reads-what-its-pods-use", "{name=\"NodeRestriction\"",
     "the admission plugin NodeRestriction is not enabled"},
    {"api/fairness/", "apiserver_flowcontrol_dispatched_requests_total{",
     "the API server runs with --enable-priority-and-fairness=false"},
};

bool AllowsMessageSysctls(const Value& configuration) {
  return std::ranges::any_of(configuration["allowedUnsafeSysctls"].items(), [](const Value& allowed) {
    const std::string_view pattern = allowed.AsString();
    constexpr std::string_view kOfTest = "kernel.msgmax";
    return pattern == kOfTest || (pattern.ends_with('*') && kOfTest.starts_with(pattern.substr(0, pattern.size() - 1)));
  });
}

bool LimitsBackOff(const Value& configuration) {
  const Result<Duration> most =
      ParseDuration(configuration["crashLoopBackOff"]["maxContainerRestartPeriod"].AsString());
  return most.ok() && *most < 5min;
}

bool SyncsRarely(const Value& configuration) {
  const Result<Duration> period = ParseDuration(configuration["syncFrequency"].AsString());
  return period.ok() && *period > 1min;
}

bool IgnoresLocalStorage(const Value& configuration) {
  return !configuration["localStorageCapacityIsolation"].AsBool(true);
}

bool ListsFewImages(const Value& configuration) {
  const int64_t most = configuration["nodeStatusMaxImages"].AsInt(-1);
  return most >= 0 && most < 50;
}

struct KubeletSetting {
  std::string_view behaviours;
  bool (*is_set)(const Value& configuration);
  std::string_view name;
};

// Source: the reference of KubeletConfiguration (v1beta1).
constexpr KubeletSetting kOfKubelet[] = {
    {"pods/kernel/settings-that-reach-others-", AllowsMessageSysctls, "allowedUnsafeSysctls"},
    {"pods/restart/waits-longer- pods/image/a-new-one-ends-the-back-off", LimitsBackOff,
     "crashLoopBackOff.maxContainerRestartPeriod"},
    {"pods/files/follow- pods/trust-bundles/follow- pods/volumes/follow- pods/volumes/renew-", SyncsRarely,
     "syncFrequency"},
    {"pods/resources/storage-has- pods/volumes/evict-", IgnoresLocalStorage, "localStorageCapacityIsolation"},
    {"nodes/images/", ListsFewImages, "nodeStatusMaxImages"},
};

bool IsAmong(std::string_view beginnings, std::string_view id) {
  return std::ranges::any_of(Split(beginnings, ' '), [&](std::string_view each) { return id.starts_with(each); });
}

}  // namespace

std::string ApiserverSettingAgainst(std::string_view id, std::string_view metrics) {
  if (metrics.find(kPluginMetric) == std::string_view::npos) return "";
  for (const ApiserverSetting& setting : kOfApiserver) {
    if (IsAmong(setting.behaviours, id) && metrics.find(setting.sample) == std::string_view::npos) {
      return std::string(setting.name);
    }
  }
  return "";
}

std::string KubeletSettingAgainst(std::string_view id, const Value& configuration) {
  for (const KubeletSetting& setting : kOfKubelet) {
    if (IsAmong(setting.behaviours, id) && setting.is_set(configuration)) {
      return "the kubelet is configured with another " + std::string(setting.name) + " than the default";
    }
  }
  return "";
}

bool DependsOnApiserverSetting(std::string_view id) {
  return std::ranges::any_of(kOfApiserver, [&](const auto& setting) { return IsAmong(setting.behaviours, id); });
}

bool DependsOnKubeletSetting(std::string_view id) {
  return std::ranges::any_of(kOfKubelet, [&](const auto& setting) { return IsAmong(setting.behaviours, id); });
}

std::string SettingAgainst(Context& t, const std::vector<Value>& pods) {
  if (DependsOnApiserverSetting(t.id())) {
    // The page has several megabytes, so it needs the patience and the retries of a test's own requests.
    const auto metrics = t.Raw("GET", "/metrics", "", "*/*");
    return metrics.ok() ? ApiserverSettingAgainst(t.id(), metrics->body) : "";
  }
  if (!DependsOnKubeletSetting(t.id())) return "";
  for (const Value& pod : pods) {
    const std::string node = pod["spec"]["nodeName"].str();
    if (node.empty()) continue;
    const Value all = ReadDirectly(t.cluster(), "/api/v1/nodes/" + node + "/proxy/configz");
    if (std::string found = KubeletSettingAgainst(t.id(), all["kubeletconfig"]); !found.empty()) return found;
  }
  return "";
}

}  // namespace kp::conformance
