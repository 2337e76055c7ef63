// The folder that `kubeproof envtest` prints: this program by the names that test frameworks start.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"

namespace kp::cli {

// The names by which upstream's programs are started.
inline constexpr std::string_view kEtcd = "etcd";
inline constexpr std::string_view kKubeApiserver = "kube-apiserver";
inline constexpr std::string_view kKubectl = "kubectl";

struct Assets {
  std::string program;             // see LastingPath
  std::string kubectl;             // that of this machine; "": there is none
  std::vector<std::string> flags;  // of `kubeproof envtest kube-apiserver`; empty: the API server alone
};

// A link to `target`, or a script.
struct Asset {
  std::string target;
  std::string script;
};

// By their names.
std::map<std::string, Asset> ContentOf(const Assets& assets);

// Where they are unless the user names a folder: below `data`, apart for each program and its flags. Frameworks for
// Java look for the last two parts themselves.
std::string AssetsFolder(const std::string& data, const Assets& assets, std::string_view version);

// Makes what is missing or different there, so that a folder of somebody else's can be used as it is.
Status MakeAssets(const std::string& folder, const Assets& assets);

// How to start this program also after an update: as it was called, if that was by a path or through $PATH, which may
// be a link to its newest version. `program` is where it is now.
std::string LastingPath(std::string_view called, std::string_view path, const std::string& program);

}  // namespace kp::cli
