#include "reference/addons/dns/address.h"
#include "reference/addons/dns/message.h"
#include "reference/addons/dns/wire_numbers.h"

namespace kp::dns {
namespace {

constexpr unsigned char kPointer = 0xc0;

Status Bad(std::string_view what) { return {Code::kInvalidArgument, "DNS message: " + std::string(what)}; }

// Reads from the front of a message; after the first thing that is not there it reads nothing more.
class Reader {
 public:
  explicit Reader(std::string_view message) : message_(message) {}

  const Status& status() const { return status_; }
  size_t at() const { return at_; }
  void GoTo(size_t at) { at_ = at; }

  uint16_t U16() { return Has(2) ? U16At(message_, (at_ += 2) - 2) : uint16_t{0}; }
  uint32_t U32() { return Has(4) ? U32At(message_, (at_ += 4) - 4) : 0; }
  std::string_view Bytes(size_t size) {
    return Has(size) ? message_.substr((at_ += size) - size, size) : std::string_view();
  }

  // A pointer may only lead to what stands before the name, or before the last pointer: so there are no cycles.
  Name ReadName() {
    std::string wire;
    size_t at = at_;
    size_t limit = at_;
    bool jumped = false;
    while (status_.ok()) {
      if (at >= message_.size()) return Fail("a name ends with the message");
      const auto length = static_cast<unsigned char>(message_[at]);
      if ((length & kPointer) == kPointer) {
        if (at + 2 > message_.size()) return Fail("a name ends with the message");
        if (!jumped) at_ = at + 2;
        jumped = true;
        at = U16At(message_, at) & 0x3fff;
        if (at >= limit) return Fail("a name points forward");
        limit = at;
        continue;
      }
      if (length > Name::kLongestLabel) return Fail("a label has an unknown form");
      wire += message_.substr(at, 1U + length);
      if (wire.size() > Name::kLongest) return Fail("a name is too long");
      at += 1U + length;
      if (length > 0) continue;
      if (!jumped) at_ = at;
      return Name::FromWire(std::move(wire));
    }
    return {};
  }

  Name Fail(std::string_view what) {
    if (status_.ok()) status_ = Bad(what);
    return {};
  }

 private:
  bool Has(size_t size) {
    if (message_.size() - at_ < size) Fail("it ends too early");
    return status_.ok();
  }

  std::string_view message_;
  size_t at_ = 0;
  Status status_;
};

// Names in the data are written out: what they point to is not there any more when the record stands alone.
std::string ReadData(Reader& reader, Type type, size_t size) {
  const size_t end = reader.at() + size;
  std::string data;
  switch (type) {
    case Type::kNs:
    case Type::kCname:
    case Type::kPtr: data = reader.ReadName().wire(); break;
    case Type::kSrv:
      data = reader.Bytes(6);
      data += reader.ReadName().wire();
      break;
    case Type::kMx:
      data = reader.Bytes(2);
      data += reader.ReadName().wire();
      break;
    case Type::kSoa:
      data = reader.ReadName().wire();
      data += reader.ReadName().wire();
      data += reader.Bytes(20);
      break;
    default: data = reader.Bytes(size);
  }
  if (reader.at() != end) reader.Fail("the data of a record does not have the stated size");
  return data;
}

void ReadRecords(Reader& reader, int count, std::vector<Record>& records, std::optional<Edns>& edns) {
  for (int i = 0; i < count && reader.status().ok(); ++i) {
    Record record;
    record.name = reader.ReadName();
    record.type = static_cast<Type>(reader.U16());
    record.network_class = reader.U16();
    record.ttl = reader.U32();
    const size_t size = reader.U16();
    record.data = ReadData(reader, record.type, size);
    if (record.type != Type::kOpt) {
      records.push_back(std::move(record));
      continue;
    }
    if (edns || !record.name.IsRoot()) reader.Fail("it has a wrong EDNS record");
    edns = Edns{record.network_class, static_cast<uint8_t>(record.ttl >> 16), ""};
  }
}

}  // namespace

Result<Message> Decode(std::string_view bytes) {
  Reader reader(bytes);
  Message message;
  message.id = reader.U16();
  const uint16_t flags = reader.U16();
  message.response = (flags & 0x8000) != 0;
  message.opcode = flags >> 11 & 0xf;
  message.authoritative = (flags & 0x0400) != 0;
  message.truncated = (flags & 0x0200) != 0;
  message.recursion_desired = (flags & 0x0100) != 0;
  message.recursion_available = (flags & 0x0080) != 0;
  message.rcode = static_cast<Rcode>(flags & 0xf);
  const int questions = reader.U16();
  const int answers = reader.U16();
  const int authority = reader.U16();
  const int additional = reader.U16();
  for (int i = 0; i < questions && reader.status().ok(); ++i) {
    Question question;
    question.name = reader.ReadName();
    question.type = static_cast<Type>(reader.U16());
    question.network_class = reader.U16();
    message.questions.push_back(std::move(question));
  }
  std::optional<Edns> misplaced;
  ReadRecords(reader, answers, message.answers, misplaced);
  ReadRecords(reader, authority, message.authority, misplaced);
  if (misplaced) reader.Fail("its EDNS record is in the wrong place");
  ReadRecords(reader, additional, message.additional, message.edns);
  if (!reader.status().ok()) return reader.status();
  return message;
}

Name TargetOf(const Record& record) {
  return Name::FromWire(record.type == Type::kSrv ? record.data.substr(6) : record.data);
}

std::string DataText(const Record& record) {
  const std::string& data = record.data;
  switch (record.type) {
    case Type::kA:
    case Type::kAaaa: return FormatAddress(data);
    case Type::kNs:
    case Type::kCname:
    case Type::kPtr: return TargetOf(record).Text();
    case Type::kSrv:
      return std::to_string(U16At(data, 0)) + " " + std::to_string(U16At(data, 2)) + " " +
             std::to_string(U16At(data, 4)) + " " + TargetOf(record).Text();
    case Type::kTxt: return data.empty() ? "" : data.substr(1);
    default: return "(" + std::to_string(data.size()) + " bytes)";
  }
}

}  // namespace kp::dns
