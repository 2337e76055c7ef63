#include "reference/proxy/kernel/nft_socket.h"

#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netlink.h>
#include <sys/socket.h>

#include <cerrno>

#include "reference/containers/kernel/netlink_socket.h"
#include "reference/containers/network/network_visit.h"

namespace kp::proxy {

using containers::Fd;
using containers::NetworkVisit;
using containers::SystemError;

namespace {

constexpr int kSmallestBuffer = 1 << 20;

}  // namespace

Result<NftSocket> NftSocket::Open(const std::string& network) {
  NetworkVisit visit(network);
  if (!visit.status().ok()) return visit.status();
  Fd socket(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_NETFILTER));
  if (!socket) return SystemError("open a netfilter socket");
  return NftSocket(std::move(socket));
}

Status NftSocket::Send(const std::string& transaction) {
  // A transaction is one message, whatever its size.
  const int size = std::max(kSmallestBuffer, static_cast<int>(transaction.size()) + 4096);
  if (setsockopt(socket_.get(), SOL_SOCKET, SO_SNDBUFFORCE, &size, sizeof size) != 0) {
    setsockopt(socket_.get(), SOL_SOCKET, SO_SNDBUF, &size, sizeof size);
  }
  if (send(socket_.get(), transaction.data(), transaction.size(), 0) < 0) return SystemError("send rules to nf_tables");
  return ReadAnswers();
}

// All are there when send() returns. The first error is the cause; the message that it answers is told by its number.
Status NftSocket::ReadAnswers() {
  Status first;
  bool answered = false;
  alignas(nlmsghdr) char buffer[65536];
  for (;;) {
    const ssize_t size = recv(socket_.get(), buffer, sizeof buffer, MSG_DONTWAIT);
    // So many errors that they did not fit.
    if (size < 0 && errno == ENOBUFS) return first.ok() ? SystemError("read what nf_tables answers") : first;
    if (size < 0) break;
    auto left = static_cast<unsigned>(size);
    for (auto* header = reinterpret_cast<nlmsghdr*>(buffer); NLMSG_OK(header, left);
         header = NLMSG_NEXT(header, left)) {
      if (header->nlmsg_type != NLMSG_ERROR) continue;
      answered = true;
      const int error = -static_cast<nlmsgerr*>(NLMSG_DATA(header))->error;
      if (error != 0 && first.ok()) {
        first = SystemError("change nf_tables (message " + std::to_string(header->nlmsg_seq) + ")", error);
      }
    }
  }
  if (!answered) return {Code::kUnavailable, "nf_tables did not answer"};
  return first;
}

bool MayHaveNftTables(const std::string& network, api::IpFamily family) {
  const NetworkVisit visit(network);
  auto socket = containers::NetlinkSocket::Open(NETLINK_NETFILTER);
  if (!visit.status().ok() || !socket.ok()) return true;
  const uint8_t number = family == api::IpFamily::kIpv6 ? NFPROTO_IPV6 : NFPROTO_IPV4;
  containers::NetlinkRequest request(NFNL_SUBSYS_NFTABLES << 8 | NFT_MSG_GETTABLE, NLM_F_DUMP,
                                     nfgenmsg{number, NFNETLINK_V0, 0});
  bool found = false;
  return !socket->Ask(request, "list tables", [&found](int, std::string_view) { found = true; }).ok() || found;
}

}  // namespace kp::proxy
