#include <algorithm>

#include "reference/addons/dns/message.h"
#include "reference/addons/dns/wire_numbers.h"

namespace kp::dns {
namespace {

constexpr uint16_t kExtendedError = 15;  // an option of EDNS
constexpr uint16_t kOtherError = 0;
constexpr size_t kFarthestPointer = 0x3fff;
// Names that later ones are compared with. An answer has few different ones; the others are written out.
constexpr size_t kMostKnownNames = 32;

class Writer {
 public:
  std::string& out() { return out_; }

  // A name that ends as an earlier one did points to that.
  void AppendName(const Name& name) {
    const std::string_view wire = name.wire();
    for (size_t at = 0; wire[at] != '\0'; at += 1 + static_cast<size_t>(wire[at])) {
      const std::string_view rest = wire.substr(at);
      const auto same =
          std::find_if(known_.begin(), known_.end(), [rest](const auto& entry) { return entry.first == rest; });
      if (same != known_.end()) return AppendU16(out_, static_cast<uint16_t>(0xc000 | same->second));
      if (known_.size() < kMostKnownNames && out_.size() <= kFarthestPointer) known_.emplace_back(rest, out_.size());
      out_ += wire.substr(at, 1 + static_cast<size_t>(wire[at]));
    }
    out_ += '\0';
  }

  // False when the message would become larger than `most`; it is as it was then.
  bool AppendRecord(const Record& record, size_t most) {
    const size_t before = out_.size();
    const size_t known = known_.size();
    AppendName(record.name);
    AppendU16(out_, static_cast<uint16_t>(record.type));
    AppendU16(out_, record.network_class);
    AppendU32(out_, record.ttl);
    AppendU16(out_, static_cast<uint16_t>(record.data.size()));
    out_ += record.data;
    if (out_.size() <= most) return true;
    out_.resize(before);
    known_.resize(known);
    return false;
  }

  // How many there was room for.
  uint16_t AppendRecords(const std::vector<Record>& records, size_t most) {
    uint16_t count = 0;
    while (count < records.size() && AppendRecord(records[count], most)) ++count;
    return count;
  }

 private:
  std::string out_;
  std::vector<std::pair<std::string_view, size_t>> known_;  // of the message's own names, with their places
};

Record EdnsRecord(const Edns& edns) {
  Record record{Name(), Type::kOpt, static_cast<uint32_t>(edns.version) << 16, "", edns.udp_size};
  if (edns.explanation.empty()) return record;
  AppendU16(record.data, kExtendedError);
  AppendU16(record.data, static_cast<uint16_t>(2 + edns.explanation.size()));
  AppendU16(record.data, kOtherError);
  record.data += edns.explanation;
  return record;
}

void PutU16(std::string& to, size_t at, uint16_t value) {
  to[at] = static_cast<char>(value >> 8);
  to[at + 1] = static_cast<char>(value & 0xff);
}

}  // namespace

std::string Encode(const Message& message, size_t most) {
  Writer writer;
  std::string& out = writer.out();
  out.reserve(std::min<size_t>(most, kPlainUdpSize));
  AppendU16(out, message.id);
  uint16_t flags = static_cast<uint16_t>((message.opcode & 0xf) << 11 | static_cast<int>(message.rcode));
  for (const auto& [set, bit] : {std::pair(message.response, 0x8000),
                                 {message.authoritative, 0x0400},
                                 {message.truncated, 0x0200},
                                 {message.recursion_desired, 0x0100},
                                 {message.recursion_available, 0x0080}}) {
    if (set) flags |= static_cast<uint16_t>(bit);
  }
  AppendU16(out, flags);
  AppendU16(out, static_cast<uint16_t>(message.questions.size()));
  out.append(6, '\0');  // the other counts are known when all is written
  for (const Question& question : message.questions) {
    writer.AppendName(question.name);
    AppendU16(out, static_cast<uint16_t>(question.type));
    AppendU16(out, question.network_class);
  }
  const std::optional<Record> edns = message.edns ? std::optional(EdnsRecord(*message.edns)) : std::nullopt;
  const size_t room = most - (edns ? 11 + edns->data.size() : 0);
  const uint16_t answers = writer.AppendRecords(message.answers, room);
  const uint16_t authority = writer.AppendRecords(message.authority, room);
  if (answers < message.answers.size() || authority < message.authority.size()) flags |= 0x0200;
  uint16_t additional = writer.AppendRecords(message.additional, room);
  if (edns && writer.AppendRecord(*edns, most)) ++additional;
  PutU16(out, 2, flags);
  PutU16(out, 6, answers);
  PutU16(out, 8, authority);
  PutU16(out, 10, additional);
  return std::move(out);
}

std::string ServiceData(uint16_t priority, uint16_t weight, uint16_t port, const Name& target) {
  std::string data;
  for (uint16_t number : {priority, weight, port}) AppendU16(data, number);
  return data + target.wire();
}

std::string TextData(std::string_view text) {
  CHECK(text.size() <= 255) << text;
  return static_cast<char>(text.size()) + std::string(text);
}

}  // namespace kp::dns
