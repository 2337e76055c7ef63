#include "reports/bench/limits.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "fixtures/processes/process_child.h"
#include "reference/runtime/posix/event_loop.h"
#include "reports/bench/bench.h"

namespace kp::cli {
namespace {

Result<double> MedianSeconds(const std::string& what, int samples, const std::function<bool()>& step) {
  const runtime::posix::EventLoop clock;
  std::vector<double> seconds;
  for (int i = 0; i < samples; ++i) {
    const Time begin = clock.Now();
    if (!step()) return Status(Code::kUnavailable, "cannot measure " + what + ": " + std::strerror(errno));
    seconds.push_back(Seconds(clock.Now() - begin));
  }
  return Median(seconds);
}

Result<double> SyncSeconds(int samples) {
  const Result<std::string> folder = fixtures::MakeTemporaryFolder("kubeproof-bench-");
  if (!folder.ok()) return folder.status();
  const int file = open((*folder + "/page").c_str(), O_CREAT | O_WRONLY | O_CLOEXEC, 0600);
  const std::string page(4096, 'x');
  Result<double> seconds = MedianSeconds(
      "a synced write", samples, [&] { return pwrite(file, page.data(), page.size(), 0) > 0 && fdatasync(file) == 0; });
  close(file);
  fixtures::RemoveTemporaryFolder(*folder);
  return seconds;
}

Result<double> RoundTripSeconds(int samples) {
  const int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in loopback{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  auto* address = reinterpret_cast<sockaddr*>(&loopback);
  socklen_t size = sizeof loopback;
  const bool is_connected = bind(listener, address, size) == 0 && listen(listener, 1) == 0 &&
                            getsockname(listener, address, &size) == 0 && connect(client, address, size) == 0;
  const int server = is_connected ? accept4(listener, nullptr, nullptr, SOCK_CLOEXEC) : -1;
  const auto pass = [](int from, int to) {
    char byte = 0;
    return send(from, &byte, 1, MSG_NOSIGNAL) == 1 && recv(to, &byte, 1, 0) == 1;
  };
  Result<double> seconds = MedianSeconds("a round trip", samples,
                                         [&] { return server >= 0 && pass(client, server) && pass(server, client); });
  for (const int each : {listener, client, server}) close(each);
  return seconds;
}

}  // namespace

Result<MachineLimits> MachineLimits::Take(int samples) {
  const Result<double> sync = SyncSeconds(samples);
  if (!sync.ok()) return sync.status();
  const Result<double> round_trip = RoundTripSeconds(samples);
  if (!round_trip.ok()) return round_trip.status();
  const std::string from(2 << 20, 'x');
  std::string to = from;
  const double copy = *MedianSeconds("a copy", samples, [&] { return from.copy(to.data(), to.size()) > 0; });
  return MachineLimits{*sync, *round_trip, static_cast<double>(to.size()) / copy};
}

double MachineLimits::OfReads(int clients, double bytes) const {
  return std::min(clients / round_trip_seconds, copied_bytes_per_second / std::max(bytes, 1.0));
}

double MachineLimits::OfWrites(int clients, double bytes) const {
  return std::min(clients / (round_trip_seconds + sync_seconds), OfReads(clients, bytes));
}

}  // namespace kp::cli
