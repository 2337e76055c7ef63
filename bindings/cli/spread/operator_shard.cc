#include "bindings/cli/spread/operator_shard.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "bindings/cli/hunt/hunt_operator_command.h"
#include "chaos/hunt/operators/process/socket_redirect.h"
#include "chaos/spread/merged_operator_hunt.h"
#include "chaos/spread/operator_inputs.h"
#include "chaos/spread/shard_job.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/host/environment/user_network.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/mutant.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/containers/images/tar.h"

namespace kp::cli {
namespace {

namespace fs = std::filesystem;

constexpr char kInputsFile[] = "/inputs.json";
// The hunt would size its pool by the cores and the memory of the node, which a pod does not have.
constexpr int kRunsInPod = 3;

bool IsFile(const std::string& path) {
  std::error_code error;
  return fs::is_regular_file(path, error);
}

// As execvp finds it.
std::string PathOfProgram(const std::string& word) {
  const char* directories = std::getenv("PATH");
  if (word.find('/') != word.npos || directories == nullptr) return word;
  for (const std::string_view directory : Split(directories, ':')) {
    std::string path = fs::path(directory) / word;
    if (IsFile(path) && access(path.c_str(), X_OK) == 0) return path;
  }
  return word;
}

// Returns the program's path below the layer's directory. That has its digest, so the inputs' digest covers it.
Result<std::string> AddProgram(const std::vector<std::string>& command, containers::TarWriter& layer) {
  const std::string& word = command.front();
  const Result<std::string> program = fixtures::ReadFile(PathOfProgram(word));
  if (!program.ok()) return Status(Code::kInvalidArgument, program.status().message());
  if (const std::string why = spread::WhyNotSelfContained(*program); !why.empty()) {
    return Status(Code::kInvalidArgument,
                  "--on needs a statically linked operator, because the pods have no libraries or interpreters for it, "
                  "but " +
                      word + " " + why + ". " +
                      (word == "env" ? "Set the variables in the operator's manifests instead"
                                     : "Build a Go operator with CGO_ENABLED=0. For others, run `hunt operator --shard "
                                       "I/N` in CI jobs that have their runtime"));
  }
  for (const std::string& argument : command) {
    const std::string path = argument.substr(argument.find('=') + 1);
    if (argument != word && IsFile(path))
      std::fprintf(stderr, "kubeproof: warning: the pods do not have the file %s\n", path.c_str());
  }
  const std::string path = "/" + HexEncode(Sha256(*program)) + "/" + fs::path(word).filename().string();
  layer.Add({.name = spread::kOperatorDirectory + path, .mode = 0755}, *program);
  return path;
}

// A restricted pod cannot create a network namespace, so the Job's NetworkPolicy has to confine the operator. Every
// pod can reach its cluster's API server unless a policy is enforced, which can take a moment after its start.
Status CheckIsIsolated(const std::string& api_server) {
  constexpr int kAttempts = 20;
  constexpr Duration kTimeout = 3s;
  runtime::posix::PosixEnv env({.name = "shard"});
  for (int attempt = 0; attempt < kAttempts && !api_server.empty(); ++attempt) {
    const auto dialed = fixtures::Await<Result<std::unique_ptr<runtime::Stream>>>(
        env, 2 * kTimeout, [&](auto done) { env.network().Dial(api_server, kTimeout, std::move(done)); });
    if (dialed && !dialed->ok()) return Status::Ok();
    env.RunFor(500ms);
  }
  return {Code::kUnavailable,
          "the network plugin is not shown to enforce the NetworkPolicy of the pods, so the operator was not started. "
          "If it may use the cluster's network, add --confine=false"};
}

Status ReadLayer(const std::string& directory, const std::string& api_server, HuntOperatorFlags& wanted) {
  if (std::exchange(wanted.hunt.hunted.is_confined, false)) {
    if (Status isolated = CheckIsIsolated(api_server); !isolated.ok()) return isolated;
  }
  const Result<std::string> text = fixtures::ReadFile(directory + kInputsFile);
  const WallTime now = runtime::posix::PosixEnv({.name = "shard"}).Wall();
  Result<operators::OperatorHunt> hunt =
      text.ok() ? spread::WithOperatorInputs(wanted.hunt, *text, now) : text.status();
  if (!hunt.ok()) return hunt.status();
  hunt->hunted.release.command.front().insert(0, directory);
  if (hunt->hunted.earlier) hunt->hunted.earlier->command.front().insert(0, directory);
  if (hunt->jobs == 0 && operators::SocketRedirect::IsPossible()) hunt->jobs = kRunsInPod;
  wanted.hunt = std::move(*hunt);
  return Status::Ok();
}

// Returns "" outside of a pod.
std::string OuterApiServer() {
  const std::string host = fixtures::Variable("KUBERNETES_SERVICE_HOST");
  const std::string port = fixtures::Variable("KUBERNETES_SERVICE_PORT");
  return host.empty() || port.empty() ? "" : (host.contains(':') ? "[" + host + "]" : host) + ":" + port;
}

// A kubelet sets these even with enableServiceLinks: false, and they name the API server of the pod's own cluster.
void ForgetOuterCluster() {
  std::vector<std::string> names;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view text = *entry;
    if (text.starts_with("KUBERNETES_")) names.emplace_back(text.substr(0, text.find('=')));
  }
  for (const std::string& name : names) unsetenv(name.c_str());
}

}  // namespace

Result<OperatorLayer> LayerFor(const HuntOperatorFlags& wanted) {
  operators::OperatorHunt hunt = wanted.hunt;
  containers::TarWriter layer;
  std::vector<operators::OperatorRelease*> releases = {&hunt.hunted.release};
  if (hunt.hunted.earlier) releases.push_back(&*hunt.hunted.earlier);
  for (operators::OperatorRelease* release : releases) {
    const Result<std::string> path = AddProgram(release->command, layer);
    if (!path.ok()) return path.status();
    release->command.front() = *path;
  }
  const auto text_of = [](const std::string& path) {
    return path.empty() ? Result<std::string>(std::string()) : fixtures::ReadText(path);
  };
  const Result<std::string> answers = text_of(wanted.answers);
  const Result<std::string> accept = text_of(wanted.accept);
  if (!answers.ok() || !accept.ok()) return answers.ok() ? accept.status() : answers.status();
  const std::string inputs = spread::EncodeOperatorInputs(hunt, {*answers, *accept});
  layer.Add({.name = std::string(spread::kOperatorDirectory) + kInputsFile, .mode = 0644}, inputs);
  return OperatorLayer{layer.Finish(), HexEncode(Sha256(inputs))};
}

bool HasOperatorLayer(const std::string& directory, const std::string& digest) {
  const Result<std::string> inputs = fixtures::ReadFile(directory + kInputsFile);
  return inputs.ok() && HexEncode(Sha256(*inputs)) == digest;
}

int RunOperatorShard(const OperatorShard& shard) {
  const std::string api_server = OuterApiServer();
  ForgetOuterCluster();
  std::vector<std::string> words = shard.command;
  if (words.size() > 1 && words[0] == "--mutant") SetActiveMutant(words[1]);
  words.erase(words.begin(), std::ranges::find(words, "operator"));
  // The other words stay as they are, so that the replay command of a finding works on the user's machine.
  words.insert(std::ranges::find(words, "--"), {"--shard=" + shard.shard, "--out=" + shard.out});
  std::vector<char*> arguments;
  arguments.reserve(words.size());
  for (std::string& word : words) arguments.push_back(word.data());
  // If the summary is missing, the shard has no verdict.
  const auto summarize = [](const search::Campaign& campaign, const Status& status) {
    (void)campaign.directory().Save(spread::kShardSummaryFile, spread::SummaryOfShard(campaign, status.message()));
  };
  return RunHuntOperatorWith({std::bind_front(ReadLayer, shard.directory, api_server), summarize},
                             static_cast<int>(arguments.size()), arguments.data());
}

}  // namespace kp::cli
