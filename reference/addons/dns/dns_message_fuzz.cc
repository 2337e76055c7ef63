// Any bytes are read or refused; what is read is written in a form that reads back the same, and each server question
// gets an answer that can be read.
#include <cstdint>

#include "reference/addons/dns/responder.h"
#include "reference/base/check.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace kp::dns;
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  static const Zone zone(*Name::Parse("cluster.local"));
  const Reply reply = Respond(zone, {.ready = true}, bytes, Transport::kUdp);
  CHECK(reply.bytes.empty() || Decode(reply.bytes).ok());
  const kp::Result<Message> message = Decode(bytes);
  if (!message.ok()) return 0;
  const std::string written = Encode(*message);
  const kp::Result<Message> again = Decode(written);
  CHECK(again.ok()) << again.status().ToString();
  if (!again->truncated || message->truncated) CHECK(again->answers == message->answers);
  CHECK(Encode(*again) == written);
  return 0;
}
