// Messages of drivers as bytes.
// tidy: allow-file third-party-header, because only those who speak with drivers include it.
#pragma once

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <google/protobuf/message_lite.h>

#include <string>

namespace kp::client {

// As SerializeAsString, but with the entries of maps sorted. Their own order differs from run to run, and a simulation
// must send the same bytes each time.
inline std::string SerializeSorted(const google::protobuf::MessageLite& message) {
  std::string bytes;
  {
    google::protobuf::io::StringOutputStream target(&bytes);
    google::protobuf::io::CodedOutputStream stream(&target);
    stream.SetSerializationDeterministic(true);
    message.SerializeToCodedStream(&stream);
  }
  return bytes;
}

}  // namespace kp::client
