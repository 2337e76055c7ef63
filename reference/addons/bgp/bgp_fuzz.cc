// Any bytes are split into messages or refused. An OPEN that is read is written in a form that reads back the same.
#include <cstdint>

#include "reference/addons/bgp/message.h"
#include "reference/base/check.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace kp::bgp;
  std::string_view bytes(reinterpret_cast<const char*>(data), size);
  if (const std::optional<Open> open = DecodeOpen(bytes)) {
    const std::string written = EncodeOpen(*open);
    const std::optional<Open> again = DecodeOpen(ReadFrame(written).body);
    CHECK(again && again->identifier == open->identifier && again->hold_seconds == open->hold_seconds);
  }
  for (Frame frame = ReadFrame(bytes); frame.size > 0 || frame.error; frame = ReadFrame(bytes)) {
    if (frame.error) {
      CHECK(ReadFrame(EncodeNotification(*frame.error, bytes)).type == Type::kNotification);
      break;
    }
    CHECK(frame.size <= bytes.size());
    if (frame.type == Type::kOpen) (void)DecodeOpen(frame.body);
    bytes.remove_prefix(frame.size);
  }
  return 0;
}
