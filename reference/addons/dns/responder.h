// From the bytes of a question to the bytes of its answer, or to what has to be asked elsewhere.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/addons/dns/zone.h"

namespace kp::dns {

enum class Transport : unsigned char { kUdp, kTcp };

struct Reply {
  std::string bytes;  // "": none, for now or for ever
  // To be asked elsewhere. With `alias` it is about the name that ours stands for, and the answer goes behind what is
  // known already; else it is the client's own message and the answer goes back as it comes.
  std::string query;
  std::optional<Message> alias;
};

struct ResponderState {
  bool ready = false;     // all names are known
  bool forwards = false;  // somebody can be asked about other names
  size_t turn = 0;        // of several records another one is the first each time, so that clients spread
};

Reply Respond(const Zone& zone, const ResponderState& state, std::string_view query, Transport transport);

// What a client gets once others have answered: `elsewhere` is their message, an error when there was none.
std::string Combine(const Message& known, const Result<std::string>& elsewhere, Transport transport);
std::string Failure(std::string_view query, Rcode rcode, std::string explanation);

}  // namespace kp::dns
