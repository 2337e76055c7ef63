// One call of a CNI plugin. Source: github.com/containernetworking/cni v1.3.0, SPEC.md, "Execution Protocol".
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/completion.h"
#include "reference/runtime/env.h"

namespace kp::containers {

// Where upstream's releases install plugins, and where Debian's package does.
inline const std::vector<std::string> kUsualCniFolders = {"/opt/cni/bin", "/usr/lib/cni"};

// kNotFound names the first plugin of the network that none of the folders has.
Status CheckCniPlugins(const api::Value& network, const std::vector<std::string>& folders);

struct CniCall {
  std::string command;  // "ADD", "DEL"
  std::string container;
  std::string interface;
  std::string pod_network;   // the path of its namespace; "" when that is gone
  std::string node_network;  // in which the plugin runs; "": the caller's
  std::string arguments;     // "KEY=value;KEY=value"
  std::vector<std::string> folders;
  api::Value request;
  Duration patience = 2min;  // then it is killed
};

// The result of an ADD, null after a DEL, or the plugin's error.
void CallCniPlugin(runtime::Env& env, const CniCall& call, Completion<Result<api::Value>> done);

}  // namespace kp::containers
