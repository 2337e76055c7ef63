// kubeproof chaos traffic: the process in a traffic pod.
#include <cstdio>

#include "bindings/cli/chaos/workload_commands.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/experiments/host/generator/generator.h"
#include "chaos/experiments/install/agent_image.h"
#include "fixtures/host/environment/user_network.h"
#include "reference/api/codecs/json.h"

namespace kp::cli {
namespace {

Status CompleteSettings(const std::string& path, const std::string& timeout, chaos::GeneratorSettings& settings) {
  constexpr int kHighestRate = 1'000'000;  // the runner allows less, but benchmarks need more
  settings.requests = {{.protocol = path.empty() ? chaos::Protocol::kTcp : chaos::Protocol::kHttp, .path = path}};
  const auto time = ParseDuration(timeout);
  if (!time.ok() || *time <= 0s) return {Code::kInvalidArgument, "--request-timeout: expected a duration such as 3s"};
  settings.timeout = *time;
  if (settings.rate < 1 || settings.rate > kHighestRate) return {Code::kInvalidArgument, "--rate: out of range"};
  if (const std::string text = fixtures::Variable(chaos::kTrafficVariable); !text.empty()) {
    const auto extras = api::ParseJson(text);
    if (!extras.ok()) return {Code::kInvalidArgument, chaos::kTrafficVariable + (": " + extras.status().message())};
    settings.SetExtras(*extras);
  }
  const bool runs_command = settings.requests.front().protocol == chaos::Protocol::kCommand;
  if (runs_command ? settings.command.empty() : settings.address.empty() || settings.host.empty())
    return {Code::kInvalidArgument, "--address and --host are required"};
  return Status::Ok();
}

}  // namespace

int SendTraffic(int argc, char** argv) {
  chaos::GeneratorSettings settings;
  std::string path = "/";
  std::string timeout = "3s";
  std::string directory;
  Flags parser;
  parser.Text("address", &settings.address);
  parser.Text("host", &settings.host);
  parser.Text("path", &path);
  parser.Integer("rate", &settings.rate);
  parser.DurationText("request-timeout", &timeout);
  parser.Text("copy-to", &directory);
  if (Status parsed = parser.Parse(argc, argv); !parsed.ok()) return Complain("chaos", parsed.message(), kUsage);
  if (!directory.empty()) {
    const Status copied = chaos::CopyOwnBinary(directory);
    return copied.ok() ? kNothingToJudge : Complain("chaos", copied.message(), kEnvironment);
  }
  if (Status valid = CompleteSettings(path, timeout, settings); !valid.ok())
    return Complain("chaos", valid.message(), kUsage);
  if (settings.command.empty()) TakeAllDescriptors();
  return RunComponent("chaos", {.name = "traffic"}, [&](runtime::Env& env) {
    return chaos::StartGenerator(env, settings, [](const std::string& line) {
      std::puts(line.c_str());
      std::fflush(stdout);
    });
  });
}

}  // namespace kp::cli
