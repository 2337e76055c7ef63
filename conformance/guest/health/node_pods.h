// The pods that a health check runs on a node, and the commands in them.
#pragma once

#include <string>
#include <vector>

#include "conformance/guest/health/visits.h"
#include "reference/client/exec_call.h"

namespace kp::conformance::health {

inline constexpr char kMainContainer[] = "c";
// It prints the name of the check, and fails.
inline constexpr char kFailingContainer[] = "again";
inline constexpr char kAccountDirectory[] = "/var/run/secrets/kubernetes.io/serviceaccount";
// Its value is the pod's name.
inline constexpr char kServerLabel[] = "kubeproof.test/server";

// It answers HTTP and UDP on port 80, and has the label app=NAME with the name of the check.
api::Value ServerPod(const Examination& exam, const Visit& visit, const std::string& name);
// The same with a hostPort and without that label.
api::Value ExposedPod(Examination& exam, const Visit& visit, const std::string& name);
api::Value ClientPod(const Examination& exam, const Visit& visit, const std::string& name);
// Adds a token, the failing container, and a volume of each kind that needs no storage. The ConfigMap and the Secret
// have the name of the check.
api::Value WithVolumes(const Examination& exam, const api::Value& client);
// These files of such a pod contain the name of the check.
std::vector<std::string> FilesOfVolumes();
// Directories of such a pod.
std::vector<std::string> ScratchVolumes();

// `args` are those of the test image, which busybox emulates.
std::vector<std::string> ImageCommand(const Examination& exam, const std::vector<std::string>& args);
client::ExecRequest CommandIn(const api::Value& pod, std::vector<std::string> command);
// The result is that of client::Exec.
Response RunIn(Examination& exam, const api::Value& pod, std::vector<std::string> command);

// The status of one of the pod's containers; null if it has none yet.
api::Value StatusOf(const api::Value& pod, const std::string& container);

}  // namespace kp::conformance::health
