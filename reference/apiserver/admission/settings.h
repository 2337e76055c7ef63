// Which admission plugins run, and how they are configured.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/cidr.h"
#include "reference/apiserver/admission/pod_security.h"
#include "reference/base/status.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

struct AdmissionSettings {
  std::vector<std::string> disabled;  // "PodSecurity", "ServiceAccount" and those of webhooks can be
  PodSecuritySettings pod_security;
  bool allow_privileged = true;
  std::vector<std::string> feature_gates;  // the enabled ones of kinds/feature_gates.h
  // That Services can have, the primary one first. The server takes them from its ranges.
  std::vector<api::IpFamily> service_families = {api::IpFamily::kIpv4};

  bool Runs(std::string_view plugin) const;

  // Reads an AdmissionConfiguration, as --admission-control-config-file names one. Those of plugins may be in files
  // beside it.
  Status ReadConfiguration(const std::string& path, runtime::Disk& disk);
};

}  // namespace kp::apiserver
