#include "chaos/agent/host/host_names.h"

#include <netdb.h>

#include <algorithm>
#include <cctype>
#include <memory>
#include <set>

#include "reference/base/strings.h"

namespace kp::chaos {

bool IsHostName(std::string_view text) {
  const auto is_label = [](std::string_view label) {
    return !label.empty() && std::ranges::all_of(label, [](unsigned char c) { return std::isalnum(c) || c == '-'; });
  };
  const std::vector<std::string_view> labels = Split(text, '.');
  return labels.size() > 1 && std::ranges::all_of(labels, is_label) &&
         std::isalpha(static_cast<unsigned char>(text.back())) != 0;
}

Result<std::vector<std::string>> AddressesOfHost(const std::string& name) {
  const addrinfo hints{.ai_socktype = SOCK_STREAM};
  addrinfo* list = nullptr;
  const int error = getaddrinfo(name.c_str(), nullptr, &hints, &list);
  if (error != 0) return Status(Code::kNotFound, "the node cannot resolve " + name + ": " + gai_strerror(error));
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> found(list, freeaddrinfo);
  std::set<std::string> addresses;
  for (const addrinfo* each = list; each != nullptr; each = each->ai_next) {
    char text[NI_MAXHOST];
    if (getnameinfo(each->ai_addr, each->ai_addrlen, text, sizeof text, nullptr, 0, NI_NUMERICHOST) == 0) {
      addresses.insert(text);
    }
  }
  return std::vector<std::string>(addresses.begin(), addresses.end());
}

Result<Fault> WithHostsResolved(Fault fault, const HostResolver& resolve) {
  const auto addresses_of = [&](std::string_view text) -> Result<std::vector<std::string>> {
    if (!IsHostName(text)) return std::vector{std::string(text)};
    auto addresses = resolve(std::string(text));
    // No address would mean every peer.
    if (addresses.ok() && addresses->empty()) return Status(Code::kNotFound, std::string(text) + " has no address");
    return addresses;
  };
  std::vector<std::string> peers;
  for (const std::string_view peer : Split(fault.peer, ',')) {
    const auto addresses = addresses_of(peer);
    if (!addresses.ok()) return addresses.status();
    peers.insert(peers.end(), addresses->begin(), addresses->end());
  }
  fault.peer = Join(peers, ",");
  const auto answers = addresses_of(fault.answer);
  if (!answers.ok()) return answers.status();
  const auto v4 = std::ranges::find_if(*answers, [](const std::string& each) { return each.find(':') == each.npos; });
  fault.answer = v4 == answers->end() ? answers->front() : *v4;
  return fault;
}

}  // namespace kp::chaos
