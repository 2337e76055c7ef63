#include "bindings/tools/bench/limits.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/evp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "bindings/tools/bench/bench.h"
#include "fixtures/backends/processes/process_child.h"
#include "reference/runtime/posix/event_loop.h"

namespace kp::cli {
namespace {

constexpr int kBlockBytes = 60 << 10;  // fits into one packet of the loopback interface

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

Result<double> RoundTripSeconds(int samples, size_t bytes) {
  const int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in loopback{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
  auto* address = reinterpret_cast<sockaddr*>(&loopback);
  socklen_t size = sizeof loopback;
  const bool is_connected = bind(listener, address, size) == 0 && listen(listener, 1) == 0 &&
                            getsockname(listener, address, &size) == 0 && connect(client, address, size) == 0;
  const int server = is_connected ? accept4(listener, nullptr, nullptr, SOCK_CLOEXEC) : -1;
  std::string block(bytes, 'x');
  const int on = 1;
  for (const int each : {client, server}) setsockopt(each, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  const auto pass = [&](int from, int to) {
    for (size_t left = bytes; left > 0;) {
      const ssize_t sent = send(from, block.data(), left, MSG_NOSIGNAL | MSG_DONTWAIT);
      if (sent <= 0 || recv(to, block.data(), static_cast<size_t>(sent), MSG_WAITALL) != sent) return false;
      left -= static_cast<size_t>(sent);
    }
    return true;
  };
  Result<double> seconds = MedianSeconds("a round trip", samples,
                                         [&] { return server >= 0 && pass(client, server) && pass(server, client); });
  for (const int each : {listener, client, server}) close(each);
  return seconds;
}

Result<double> EncryptionSeconds(int samples) {
  std::vector<unsigned char> block(kBlockBytes);
  EVP_CIPHER_CTX* const cipher = EVP_CIPHER_CTX_new();
  const bool is_ready = EVP_EncryptInit(cipher, EVP_aes_128_gcm(), block.data(), block.data()) == 1;
  Result<double> seconds = MedianSeconds("encryption", samples, [&] {
    int size = 0;
    return is_ready && EVP_EncryptUpdate(cipher, block.data(), &size, block.data(), kBlockBytes) == 1;
  });
  EVP_CIPHER_CTX_free(cipher);
  return seconds;
}

}  // namespace

Result<MachineLimits> MachineLimits::Take(int samples) {
  const Result<double> sync = SyncSeconds(samples);
  if (!sync.ok()) return sync.status();
  const Result<double> round_trip = RoundTripSeconds(samples, 1);
  if (!round_trip.ok()) return round_trip.status();
  const Result<double> two_blocks = RoundTripSeconds(samples, kBlockBytes);
  if (!two_blocks.ok()) return two_blocks.status();
  const Result<double> encryption = EncryptionSeconds(samples);
  if (!encryption.ok()) return encryption.status();
  const std::string from(2 << 20, 'x');
  std::string to = from;
  const double copy = *MedianSeconds("a copy", samples, [&] { return from.copy(to.data(), to.size()) > 0; });
  return MachineLimits{*sync, *round_trip, static_cast<double>(to.size()) / copy, 2 * kBlockBytes / *two_blocks,
                       kBlockBytes / *encryption};
}

double MachineLimits::OfReads(int clients, double bytes) const {
  return std::min(clients / round_trip_seconds, copied_bytes_per_second / std::max(bytes, 1.0));
}

double MachineLimits::OfWrites(int clients, double bytes) const {
  return std::min(clients / (round_trip_seconds + sync_seconds), OfReads(clients, bytes));
}

double MachineLimits::OfTls(int cores, double bytes) const {
  return cores / (std::max(bytes, 1.0) * (2 / encrypted_bytes_per_second + 1 / sent_bytes_per_second));
}

}  // namespace kp::cli
