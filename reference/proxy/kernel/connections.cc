#include "reference/proxy/kernel/connections.h"

#include <arpa/inet.h>
#include <linux/netfilter/nfnetlink.h>
#include <linux/netfilter/nfnetlink_conntrack.h>
#include <sys/socket.h>

#include <string_view>
#include <vector>

#include "reference/containers/kernel/files.h"
#include "reference/containers/kernel/netlink_socket.h"
#include "reference/containers/network/network_visit.h"

namespace kp::proxy {

using containers::NetlinkAttributes;
using containers::NetlinkRequest;
using containers::NetlinkSocket;
using containers::NetworkVisit;
using containers::NumberIn;
using containers::PartOf;
using containers::ReadAttributes;

namespace {

struct Tuple {
  Endpoint source;
  Endpoint destination;
  int protocol = 0;
};

Tuple TupleOf(std::string_view bytes) {
  const NetlinkAttributes parts = ReadAttributes(bytes);
  const NetlinkAttributes addresses = ReadAttributes(PartOf(parts, CTA_TUPLE_IP));
  const NetlinkAttributes ports = ReadAttributes(PartOf(parts, CTA_TUPLE_PROTO));
  const auto address = [&addresses](int ipv4, int ipv6) {
    return Ip::OfBytes(PartOf(addresses, addresses.contains(ipv6) ? ipv6 : ipv4));
  };
  return {{address(CTA_IP_V4_SRC, CTA_IP_V6_SRC), ntohs(NumberIn<uint16_t>(ports, CTA_PROTO_SRC_PORT))},
          {address(CTA_IP_V4_DST, CTA_IP_V6_DST), ntohs(NumberIn<uint16_t>(ports, CTA_PROTO_DST_PORT))},
          NumberIn<uint8_t>(ports, CTA_PROTO_NUM)};
}

NetlinkRequest RequestOf(int message, int flags, IpFamily family) {
  const uint8_t number = family == IpFamily::kIpv6 ? AF_INET6 : AF_INET;
  return {NFNL_SUBSYS_CTNETLINK << 8 | message, flags, nfgenmsg{number, NFNETLINK_V0, 0}};
}

IpFamily FamilyOf(const Served& served) { return served.begin()->first.address.family(); }

class ForgettingBackend : public Backend {
 public:
  ForgettingBackend(std::unique_ptr<Backend> backend, std::string network)
      : backend_(std::move(backend)), network_(std::move(network)) {}

  void Replace(const Rules& rules, Completion<Status> done) override {
    backend_->Replace(rules, alive_.Wrap([this, served = DatagramsOf(rules), done = std::move(done)](const Status& s) {
      // The rules are there, even if the host does not show its connections.
      if (s.ok() && !served.empty()) (void)Forget(served);
      done(s);
    }));
  }

  void Change(const RuleBook& book, const Difference& difference, Completion<Status> done) override {
    const Served served = DatagramsOf(difference);
    if (served.empty()) return backend_->Change(book, difference, std::move(done));
    backend_->Change(book, difference, alive_.Wrap([this, served, done = std::move(done)](const Status& changed) {
      done(changed.ok() ? Forget(served) : changed);
    }));
  }

 private:
  Status Forget(const Served& served) const {
    const NetworkVisit visit(network_);
    if (!visit.status().ok()) return visit.status();
    // A dump walks the table of the whole machine, which takes about 10 ms even if it is empty.
    const Result<std::string> count = containers::ReadFile("/proc/sys/net/netfilter/nf_conntrack_count");
    if (count.ok() && *count == "0\n") return Status::Ok();
    auto socket = NetlinkSocket::Open(NETLINK_NETFILTER);
    if (!socket.ok()) return socket.status();
    auto found = Find(*socket, served);
    if (!found.ok()) return found.status();
    for (const std::string& tuple : *found) {
      NetlinkRequest request = RequestOf(IPCTNL_MSG_CT_DELETE, 0, FamilyOf(served));
      request.Put(CTA_TUPLE_ORIG | NLA_F_NESTED, tuple.data(), tuple.size());
      const Status forgotten = socket->Ask(request, "forget a connection");
      if (!forgotten.ok() && forgotten.code() != Code::kNotFound) return forgotten;
    }
    return Status::Ok();
  }

  // The tuples by which the kernel knows them.
  static Result<std::vector<std::string>> Find(NetlinkSocket& socket, const Served& served) {
    std::vector<std::string> found;
    NetlinkRequest request = RequestOf(IPCTNL_MSG_CT_GET, NLM_F_DUMP, FamilyOf(served));
    const Status listed = socket.Ask(request, "list connections", [&](int, std::string_view body) {
      const NetlinkAttributes connection = ReadAttributes(body.substr(NLMSG_ALIGN(sizeof(nfgenmsg))));
      const std::string_view original = PartOf(connection, CTA_TUPLE_ORIG);
      const Tuple sent = TupleOf(original);
      const Frontend frontend{sent.destination.address, Protocol::kUdp, sent.destination.port};
      if (sent.protocol != static_cast<int>(Protocol::kUdp)) return;
      const Endpoint answers = TupleOf(PartOf(connection, CTA_TUPLE_REPLY)).source;
      if (IsStaleFlow(served, frontend, answers)) found.emplace_back(original);
    });
    if (!listed.ok()) return listed;
    return found;
  }

  std::unique_ptr<Backend> backend_;
  std::string network_;
  Alive alive_;
};

}  // namespace

Status SetTcpTimeouts(const std::string& network) {
  const NetworkVisit visit(network);
  const std::string prefix = "/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_";
  Status status = visit.status();
  if (status.ok()) status = containers::WriteSetting(prefix + "close_wait", "3600");
  return status.ok() ? containers::WriteSetting(prefix + "established", "86400") : status;
}

std::unique_ptr<Backend> ForgetFlows(std::unique_ptr<Backend> backend, const std::string& network) {
  return std::make_unique<ForgettingBackend>(std::move(backend), network);
}

}  // namespace kp::proxy
