#include "reference/addons/dns/query_stats.h"

#include <array>

namespace kp::dns {

using metrics::Labels;

// The whole message has been decoded elsewhere, and to do it again would cost more than the answer.
std::string_view TypeLabelOf(std::string_view query) {
  size_t at = kHeaderSize;
  while (at < query.size() && query[at] != 0) at += 1 + static_cast<uint8_t>(query[at]);
  if (at + 2 >= query.size() || query[at + 1] != 0) return "other";
  switch (static_cast<Type>(static_cast<uint8_t>(query[at + 2]))) {
    case Type::kA: return "A";
    case Type::kNs: return "NS";
    case Type::kCname: return "CNAME";
    case Type::kSoa: return "SOA";
    case Type::kPtr: return "PTR";
    case Type::kMx: return "MX";
    case Type::kTxt: return "TXT";
    case Type::kAaaa: return "AAAA";
    case Type::kSrv: return "SRV";
    case Type::kAny: return "ANY";
    default: return "other";
  }
}

void QueryStats::Count(std::string_view type, Transport transport, std::string_view answer, Duration took) {
  ++requests_[{transport, type}];
  if (answer.size() < kHeaderSize) return;
  ++responses_[static_cast<uint8_t>(answer[3]) & 0xFU];
  auto times = times_.find(type);
  if (times == times_.end()) times = times_.emplace(type, metrics::Histogram::Doubling(250us, 16)).first;
  times->second.Observe(took);
}

// One server block answers for all names, as in the Corefile of kubeadm: its zone is the root.
void QueryStats::Write(metrics::Page& page) const {
  constexpr std::array kCodes = {"NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED"};
  page.Counter("coredns_dns_requests_total", "Queries by protocol and type.");
  for (const auto& [key, count] : requests_) {
    page.Add(count,
             Labels({{"proto", key.first == Transport::kUdp ? "udp" : "tcp"}, {"type", key.second}, {"zone", "."}}));
  }
  page.Counter("coredns_dns_responses_total", "Answers by their code.");
  for (const auto& [code, count] : responses_) {
    page.Add(count, Labels({{"rcode", code < kCodes.size() ? kCodes[code] : std::to_string(code)}, {"zone", "."}}));
  }
  page.Times("coredns_dns_request_duration_seconds", "Time to answer a query.");
  for (const auto& [type, times] : times_) page.Add(times, Labels({{"type", type}, {"zone", "."}}));
}

}  // namespace kp::dns
