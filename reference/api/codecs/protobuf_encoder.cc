// The other direction, with the habits of Go's generated marshallers: fields in the order of their
// numbers, zero values written unless they are pointers, maps sorted by key.
#include <algorithm>
#include <cstring>

#include "reference/api/codecs/api_time.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/protobuf_codec.h"
#include "reference/base/strings.h"
#include "reference/base/time.h"

namespace kp::api {
namespace {

enum WireType { kVarint = 0, kFixed64 = 1, kLength = 2 };

// Writes from the end to the front: so the length of a message is known where it is needed.
class Writer {
 public:
  explicit Writer(size_t capacity = 1024) : buffer_(capacity, '\0'), start_(buffer_.size()) {}

  size_t size() const { return buffer_.size() - start_ + left_out_; }
  // Counts bytes that the caller will insert here.
  void LeaveOut(size_t bytes) { left_out_ += bytes; }

  void Tag(int field, WireType type) { Varint(static_cast<uint64_t>(field) << 3 | type); }
  void Number(int field, int64_t value) {
    Varint(static_cast<uint64_t>(value));
    Tag(field, kVarint);
  }
  void Double(int field, double value) {
    char raw[sizeof(value)];
    std::memcpy(raw, &value, sizeof(value));
    Prepend({raw, sizeof(value)});
    Tag(field, kFixed64);
  }
  void Bytes(int field, std::string_view bytes) {
    Prepend(bytes);
    Varint(bytes.size());
    Tag(field, kLength);
  }
  // Makes what was written since size() was `before` the message in `field`.
  void Enclose(int field, size_t before) {
    Varint(size() - before);
    Tag(field, kLength);
  }
  void Prepend(std::string_view bytes) {
    if (bytes.size() > start_) Grow(bytes.size());
    start_ -= bytes.size();
    std::copy(bytes.begin(), bytes.end(), buffer_.begin() + static_cast<std::ptrdiff_t>(start_));
  }
  std::string Take() { return std::move(buffer_.erase(0, start_)); }

 private:
  void Varint(uint64_t value) {
    char bytes[10];
    size_t count = 0;
    for (; value >= 0x80; value >>= 7) bytes[count++] = static_cast<char>(value | 0x80);
    bytes[count++] = static_cast<char>(value);
    Prepend({bytes, count});
  }

  void Grow(size_t more) {
    std::string larger(buffer_.size() * 2 + more, '\0');
    const size_t written = buffer_.size() - start_;
    const size_t start = larger.size() - written;
    std::memcpy(larger.data() + start, buffer_.data() + start_, written);
    buffer_ = std::move(larger);
    start_ = start;
  }

  std::string buffer_;
  size_t start_;  // of what is written
  size_t left_out_ = 0;
};

void WriteFields(Writer& writer, const Message& message, const Value& value);

// Go's zero time, which JSON writes as null, is an empty message.
void WriteTime(Writer& writer, std::string_view text) {
  const std::optional<ApiTime> time = ApiTime::Parse(text);
  if (!time) return;
  writer.Number(2, time->nanos);
  writer.Number(1, time->seconds);
}

// The types that are messages in protobuf and something else in JSON.
void WriteContent(Writer& writer, const Field& field, const Value& value) {
  switch (field.type) {
    case FieldType::kTime:
    case FieldType::kMicroTime: return WriteTime(writer, value.AsString());
    case FieldType::kDuration: {
      const Result<Duration> duration = ParseDuration(value.AsString());
      return writer.Number(1, duration.ok() ? duration->count() : 0);
    }
    case FieldType::kQuantity: return writer.Bytes(1, value.AsString("0"));
    case FieldType::kIntOrString:
      writer.Bytes(3, value.AsString());
      writer.Number(2, value.AsInt());
      return writer.Number(1, value.is_string() ? 1 : 0);
    case FieldType::kMessage: return WriteFields(writer, *field.message, value);
    default:  // raw JSON
      if (!value.is_null()) writer.Bytes(1, ToJson(value));
  }
}

void WriteOne(Writer& writer, int number, const Field& field, const Value& value) {
  switch (field.type) {
    case FieldType::kString: return writer.Bytes(number, value.AsString());
    case FieldType::kInt32:
    case FieldType::kInt64: return writer.Number(number, value.AsInt());
    case FieldType::kBool: return writer.Number(number, value.AsBool() ? 1 : 0);
    case FieldType::kDouble: return writer.Double(number, value.AsDouble());
    case FieldType::kBytes: return writer.Bytes(number, Base64Decode(value.AsString()).value_or(""));
    default: break;
  }
  const size_t before = writer.size();
  WriteContent(writer, field, value);
  writer.Enclose(number, before);
}

void WriteMap(Writer& writer, const Field& field, const Value& map) {
  const auto members = map.members();
  for (size_t i = members.size(); i-- > 0;) {
    const size_t before = writer.size();
    WriteOne(writer, 2, field, members[i].value);
    writer.Bytes(1, members[i].key.text());
    writer.Enclose(field.number, before);
  }
}

void WriteField(Writer& writer, const Field& field, const Value& value) {
  if (field.shape == FieldShape::kMap) return WriteMap(writer, field, value);
  if (field.shape == FieldShape::kList) {
    const auto items = value.items();
    for (size_t i = items.size(); i-- > 0;) WriteOne(writer, field.number, field, items[i]);
    return;
  }
  // A slice is a pointer in this respect: bytes, and lists in a message of their own.
  const bool may_be_nil = field.pointer || field.type == FieldType::kBytes ||
                          (field.type == FieldType::kMessage && field.message->list_wrapper);
  if (!value.is_null() || !may_be_nil) WriteOne(writer, field.number, field, value);
}

void WriteFields(Writer& writer, const Message& message, const Value& value) {
  const std::vector<const Field*>& fields = message.by_number();
  for (size_t i = fields.size(); i-- > 0;) {
    const Field& field = *fields[i];
    // The members of an inlined message stand among the others.
    const bool is_whole = message.list_wrapper || field.inlined;
    WriteField(writer, field, is_whole ? value : value[field.name]);
  }
}

// runtime.Unknown {typeMeta {apiVersion, kind}, raw, contentEncoding, contentType} behind the magic bytes.
template <typename WriteRaw>
std::string Enveloped(Writer writer, std::string_view api_version, std::string_view kind, const WriteRaw& write_raw) {
  writer.Bytes(4, "");
  writer.Bytes(3, "");
  size_t before = writer.size();
  write_raw(writer);
  writer.Enclose(2, before);
  before = writer.size();
  writer.Bytes(2, kind);
  writer.Bytes(1, api_version);
  writer.Enclose(1, before);
  writer.Prepend(kProtobufMagic);
  return writer.Take();
}

}  // namespace

std::string EncodeProtobufMessage(const Message& message, const Value& value) {
  Writer writer;
  WriteFields(writer, message, value);
  return writer.Take();
}

std::string EncodeProtobuf(const Kind& kind, const Value& object) {
  return Enveloped(Writer(), kind.api_version(), kind.gvk.kind,
                   [&](Writer& writer) { WriteFields(writer, *kind.message, object); });
}

std::string EncodeProtobufList(const Kind& kind, const Value& list) {
  return Enveloped(Writer(), kind.api_version(), kind.ListKind(),
                   [&](Writer& writer) { WriteFields(writer, *kind.list, list); });
}

std::string EncodeProtobufListItem(const Kind& kind, const Value& item) {
  Writer writer(4096);
  WriteFields(writer, *kind.message, item);
  writer.Enclose(kind.list->FindField("items")->number, 0);
  return writer.Take();
}

ListEnds EncodeProtobufListEnds(const Kind& kind, const Value& metadata, size_t bytes_of_items) {
  size_t tail = 0;
  const std::string ends = Enveloped(Writer(), kind.api_version(), kind.ListKind(), [&](Writer& writer) {
    const std::vector<const Field*>& fields = kind.list->by_number();
    for (size_t field = fields.size(); field-- > 0;) {
      if (fields[field]->name != "items") {
        WriteField(writer, *fields[field], metadata);
        continue;
      }
      tail = writer.size();
      writer.LeaveOut(bytes_of_items);
    }
  });
  return {ends.substr(0, ends.size() - tail), ends.substr(ends.size() - tail)};
}

std::string EncodeProtobufEvent(std::string_view type, std::string_view object) {
  Writer writer;
  writer.Bytes(1, object);
  writer.Enclose(2, 0);
  writer.Bytes(1, type);
  return writer.Take();
}

}  // namespace kp::api
