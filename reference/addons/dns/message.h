// DNS messages: what a question and its answer consist of, and their bytes. Sources: RFC 1035 section 4, RFC 2782
// (SRV), RFC 6891 (EDNS0), RFC 8914 (extended errors).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/addons/dns/name.h"

namespace kp::dns {

enum class Type : uint16_t {
  kA = 1,
  kNs = 2,
  kCname = 5,
  kSoa = 6,
  kPtr = 12,
  kMx = 15,
  kTxt = 16,
  kAaaa = 28,
  kSrv = 33,
  kOpt = 41,
  kAny = 255,
};
inline constexpr uint16_t kInternet = 1;  // the class of all that is served here

enum class Rcode : uint8_t {
  kNoError = 0,
  kFormatError = 1,
  kServerFailure = 2,
  kNameError = 3,  // NXDOMAIN
  kNotImplemented = 4,
  kRefused = 5,
};

struct Question {
  Name name;
  Type type = Type::kA;
  uint16_t network_class = kInternet;
};

struct Record {
  Name name;
  Type type = Type::kA;
  uint32_t ttl = 0;
  std::string data;  // as on the wire, names in it uncompressed
  uint16_t network_class = kInternet;
  bool operator==(const Record&) const = default;
};

struct Edns {
  uint16_t udp_size = 0;
  uint8_t version = 0;
  // Why there is no answer: the text of an extended error. It is written, not read.
  std::string explanation;
};

struct Message {
  uint16_t id = 0;
  bool response = false;
  uint8_t opcode = 0;  // 0: a standard query
  bool authoritative = false;
  bool truncated = false;
  bool recursion_desired = false;
  bool recursion_available = false;
  Rcode rcode = Rcode::kNoError;
  std::vector<Question> questions;
  std::vector<Record> answers;
  std::vector<Record> authority;
  std::vector<Record> additional;  // without EDNS's record
  std::optional<Edns> edns;
};

inline constexpr size_t kHeaderSize = 12;
inline constexpr size_t kPlainUdpSize = 512;  // what any client takes
inline constexpr size_t kLargestMessage = 65535;

// kInvalidArgument says what is wrong with the bytes.
Result<Message> Decode(std::string_view bytes);
// Where not all fits into `most` bytes, records are left out, and `truncated` is set unless these were additional ones.
std::string Encode(const Message& message, size_t most = kLargestMessage);

// The data of records.
std::string ServiceData(uint16_t priority, uint16_t weight, uint16_t port, const Name& target);
std::string TextData(std::string_view text);  // up to 255 characters
// The last name in the data of a CNAME, PTR, NS or SRV record.
Name TargetOf(const Record& record);
// As tools print it: "10.96.0.1", "0 100 443 web.default.svc.cluster.local".
std::string DataText(const Record& record);

}  // namespace kp::dns
