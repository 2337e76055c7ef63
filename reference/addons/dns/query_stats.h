// Counts queries and their answers, under the names that CoreDNS has for them.
// Source: https://coredns.io/plugins/metrics. Of its labels there are zone, proto, type and rcode.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "reference/addons/dns/responder.h"
#include "reference/metrics/page.h"

namespace kp::dns {

// The type of the first question, as a label has it: "A", "SRV" or "other".
std::string_view TypeLabelOf(std::string_view query);

class QueryStats {
 public:
  // `type` is one of TypeLabelOf; `answer` is "" where there is none.
  void Count(std::string_view type, Transport transport, std::string_view answer, Duration took);
  void Write(metrics::Page& page) const;

 private:
  std::map<std::pair<Transport, std::string_view>, uint64_t> requests_;
  std::map<std::string_view, metrics::Histogram> times_;  // by type
  std::map<size_t, uint64_t> responses_;                  // by code
};

}  // namespace kp::dns
