// The traffic generator of audits and experiments, in turn with Debian's wrk before the same nginx.
// tidy: allow-file thread, because <thread> declares sleep_for
// tidy: allow-file sleep, because this process only waits for others
#include <filesystem>
#include <thread>

#include "bindings/cli/invocation/component.h"
#include "bindings/tools/bench/bench_network.h"
#include "bindings/tools/bench/http_peers.h"
#include "chaos/experiments/runner/traffic/traffic_log.h"
#include "fixtures/backends/processes/process_child.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/json.h"
#include "reference/containers/kernel/netlink.h"
#include "reference/containers/network/network_visit.h"

namespace kp::cli {
namespace {

using fixtures::ChildProcess;

constexpr char kAddress[] = "127.0.0.1:80";
constexpr Duration kPoll = 50ms;
// The generator is offered rising tenths of wrk's rate, until it fails.
constexpr int kMostTenths = 15;

Result<WrkReport> RunWrk(const std::string& log, int seconds) {
  const auto wrk = ChildProcess::Start(kWrk, WrkArguments("bench", kAddress, seconds), {.output_file = log});
  if (!wrk.ok()) return wrk.status();
  while ((*wrk)->Running()) std::this_thread::sleep_for(kPoll);
  return ReadWrkReport(log);
}

// The generator has an open loop, so it holds a rate only if it is on schedule and no request fails.
Result<bool> HoldsRate(const std::string& log, int rate, int seconds) {
  chaos::GeneratorSettings settings{.connections = "persistent", .clients = 32};
  std::error_code error;
  const auto generator =
      ChildProcess::Start("/usr/bin/env",
                          {chaos::kTrafficVariable + ("=" + api::ToJson(settings.Extras())),
                           std::filesystem::read_symlink("/proc/self/exe", error), "chaos", "traffic",
                           std::string("--address=") + kAddress, "--host=bench", "--rate=" + std::to_string(rate)},
                          {.output_file = log});
  if (!generator.ok()) return generator.status();
  const Duration time = std::chrono::seconds(seconds);
  std::this_thread::sleep_for(time + 300ms);
  const auto output = fixtures::ReadFile(log);
  if (!output.ok()) return output.status();
  std::vector<chaos::TrafficBatch> batches = chaos::TrafficLog::Parse(*output).batches;
  if (std::ssize(batches) < seconds) return false;
  batches.resize(static_cast<size_t>(seconds));
  return chaos::Measure(batches).failed == 0 && batches.back().to < time + time / 50;
}

struct Rates {
  double of_wrk = 0;
  int tenths = 0;  // of that rate, which the generator has held
};

// Each round has a new network, because a generator that fails leaves most ports in TIME_WAIT.
Result<Rates> MeasureRound(const std::string& directory, const BenchOptions& options) {
  const auto network = containers::MakeNetwork();
  if (!network.ok())
    return Status(Code::kNotFound, "needs a network namespace of its own: " + network.status().message());
  const containers::NetworkVisit visit(*network);
  auto links = visit.status().ok() ? containers::Netlink::Open() : visit.status();
  constexpr int kLoopback = 1;
  if (Status up = links.ok() ? links->BringUp(kLoopback) : links.status(); !up.ok()) return up;
  const auto arguments =
      PrepareNginx(directory, std::string("server { listen ") + kAddress + " backlog=4096; return 200 ok; }");
  if (!arguments.ok()) return arguments.status();
  const auto nginx = ChildProcess::Start(kNginx, *arguments, {.output_file = directory + "/nginx.log"});
  if (!nginx.ok()) return nginx.status();
  while ((*nginx)->Running() && !std::filesystem::exists(directory + "/nginx.pid")) std::this_thread::sleep_for(kPoll);
  const int seconds = options.quick ? 1 : 2;
  const auto theirs = RunWrk(directory + "/wrk.log", seconds);
  if (!theirs.ok()) return theirs.status();
  Rates rates{theirs->rate};
  for (int tenths = 1; tenths <= (options.quick ? 1 : kMostTenths); ++tenths) {
    const auto holds = HoldsRate(directory + "/" + std::to_string(tenths) + ".log",
                                 static_cast<int>(rates.of_wrk * tenths / 10), seconds);
    if (!holds.ok()) return holds.status();
    if (!*holds) break;
    rates.tenths = tenths;
  }
  return rates;
}

}  // namespace

Result<Measures> BenchTraffic(const BenchOptions& options) {
  if (Status found = FindHttpPeers(); !found.ok()) return found;
  TakeAllDescriptors();
  Measure own{"requests of one thread", "/s"};
  Measure peers{.what = "wrk: requests of one thread", .unit = "/s", .is_context = true};
  Measure ratio{"requests, ratio to wrk", "x"};
  for (int round = 0; round < options.rounds; ++round) {
    const auto directory = fixtures::MakeTemporaryFolder("kubeproof-bench");
    if (!directory.ok()) return directory.status();
    const auto rates = MeasureRound(*directory, options);
    fixtures::RemoveTemporaryFolder(*directory);
    if (!rates.ok()) return rates.status();
    own.rounds.push_back(rates->of_wrk * rates->tenths / 10);
    peers.rounds.push_back(rates->of_wrk);
    ratio.rounds.push_back(rates->tenths / 10.0);
  }
  return Measures{own, peers, ratio};
}

}  // namespace kp::cli
