#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <utility>

#include "reference/base/strings.h"
#include "reference/wire/http1.h"

namespace kp::wire {
namespace {

// What a line may have beside the bytes that are counted: a method, a version, blanks and the line break.
constexpr size_t kLineOverhead = 64;

// RFC 9110 section 5.6.2.
constexpr std::array<bool, 256> kTokenCharacters = [] {
  std::array<bool, 256> table{};
  for (int c = '0'; c <= '9'; ++c) table[c] = true;
  for (int c = 'a'; c <= 'z'; ++c) table[c] = table[c - 'a' + 'A'] = true;
  for (const char c : std::string_view("!#$%&'*+-.^_`|~")) table[static_cast<unsigned char>(c)] = true;
  return table;
}();

bool IsTokenCharacter(char c) { return kTokenCharacters[static_cast<unsigned char>(c)]; }

bool IsToken(std::string_view text) { return !text.empty() && std::all_of(text.begin(), text.end(), IsTokenCharacter); }

// No control characters, which other readers of the same bytes could take for a line break.
bool IsText(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return (byte >= 0x20 && byte != 0x7f) || byte == '\t';
  });
}

// The minor version of "HTTP/1.x".
std::optional<int> MinorVersion(std::string_view text) {
  if (!ConsumePrefix(text, "HTTP/1.") || text.size() != 1 || text[0] < '0' || text[0] > '9') return std::nullopt;
  return text[0] - '0';
}

// All of `text` is digits and fits.
std::optional<uint64_t> Number(std::string_view text) {
  uint64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  if (error != std::errc() || stop != end) return std::nullopt;
  return number;
}

// What the fields of a head say about the message and the connection.
struct Framing {
  std::optional<uint64_t> length;
  bool chunked = false;
  bool malformed = false;
  bool has_host = false;
  bool offers_protocol = false;
  bool expects_continue = false;
  bool close = false;
  bool keep_alive = false;
  bool upgrade = false;
};

void ReadConnectionOptions(std::string_view value, Framing* framing) {
  for (const std::string_view word : Split(value, ',')) {
    const std::string option = Lower(Trim(word));
    if (option == "close") framing->close = true;
    if (option == "keep-alive") framing->keep_alive = true;
    if (option == "upgrade") framing->upgrade = true;
  }
}

// Two lengths, or a length and chunks, are an error: a proxy may have believed the other one.
Framing ReadFraming(const Headers& headers) {
  Framing framing;
  for (const auto& [name, value] : headers.fields()) {
    if (name == "content-length") {
      const std::optional<uint64_t> length = Number(value);
      if (!length || framing.length) framing.malformed = true;
      framing.length = length;
    } else if (name == "transfer-encoding") {
      if (framing.chunked || Lower(value) != "chunked") framing.malformed = true;
      framing.chunked = true;
    } else if (name == "connection") {
      ReadConnectionOptions(value, &framing);
    } else if (name == "host") {
      framing.has_host = true;
    } else if (name == "upgrade") {
      framing.offers_protocol = true;
    } else if (name == "expect") {
      framing.expects_continue = Lower(value) == "100-continue";
    }
  }
  if (framing.chunked && framing.length) framing.malformed = true;
  return framing;
}

}  // namespace

Http1Parser::Http1Parser(Role role, const Http1Limits& limits, Http1Events* events)
    : role_(role), limits_(limits), events_(events) {}

size_t Http1Parser::Feed(std::string_view bytes) {
  const size_t size = bytes.size();
  bool began = in_message_;
  while (!bytes.empty() && error_ == Http1Error::kNone && (in_message_ || !began)) {
    switch (part_) {
      case Part::kGap: Begin(&bytes); break;
      case Part::kBody:
      case Part::kBodyToEnd:
      case Part::kChunk: ReadBody(&bytes); break;
      default: ReadLine(&bytes);
    }
    began |= in_message_;
  }
  return size - bytes.size();
}

bool Http1Parser::FeedEnd() {
  if (error_ != Http1Error::kNone) return false;
  if (part_ == Part::kBodyToEnd) EndMessage();
  return !in_message_;
}

// Refuses what is no HTTP by its first byte, a TLS handshake say, which may never send a line break.
void Http1Parser::Begin(std::string_view* bytes) {
  const char first = bytes->front();
  if (first == '\r' || first == '\n') return bytes->remove_prefix(1);
  if (role_ == Role::kServer ? !IsTokenCharacter(first) : first != 'H') return Stop(Http1Error::kMalformed);
  head_ = {};
  header_bytes_ = 0;
  body_bytes_ = 0;
  in_message_ = true;
  part_ = Part::kFirstLine;
}

void Http1Parser::ReadLine(std::string_view* bytes) {
  const size_t end = bytes->find('\n');
  const std::string_view piece = bytes->substr(0, end);
  if (header_bytes_ + line_.size() + piece.size() > limits_.header_bytes + kLineOverhead) {
    return Stop(Http1Error::kHeadersTooLarge);
  }
  if (end == std::string_view::npos) {
    line_.append(piece);
    return bytes->remove_prefix(piece.size());
  }
  bytes->remove_prefix(end + 1);
  std::string_view line = piece;
  std::string begun;
  if (!line_.empty()) line = begun = std::exchange(line_, {}).append(piece);
  if (line.ends_with('\r')) line.remove_suffix(1);
  if (!IsText(line)) return Stop(Http1Error::kMalformed);
  OnLine(line);
}

void Http1Parser::ReadBody(std::string_view* bytes) {
  const std::string_view piece = part_ == Part::kBodyToEnd ? *bytes : bytes->substr(0, left_);
  bytes->remove_prefix(piece.size());
  body_bytes_ += piece.size();
  if (body_bytes_ > limits_.body_bytes) return Stop(Http1Error::kBodyTooLarge);
  events_->OnBody(piece);
  if (part_ == Part::kBodyToEnd) return;
  left_ -= piece.size();
  if (left_ > 0) return;
  if (part_ == Part::kBody) return EndMessage();
  part_ = Part::kChunkEnd;
}

void Http1Parser::OnLine(std::string_view line) {
  switch (part_) {
    case Part::kFirstLine: return role_ == Role::kServer ? OnRequestLine(line) : OnStatusLine(line);
    case Part::kField: return line.empty() ? FinishHead() : OnField(line);
    case Part::kChunkSize: return OnChunkSize(line);
    case Part::kChunkEnd:
      if (!line.empty()) return Stop(Http1Error::kMalformed);
      part_ = Part::kChunkSize;
      return;
    default:  // a trailer, which nobody reads
      if (line.empty()) return EndMessage();
      CountHeaderBytes(line.size());
  }
}

void Http1Parser::OnRequestLine(std::string_view line) {
  const size_t method = line.find(' ');
  const size_t version = line.rfind(' ');
  if (method == std::string_view::npos || version <= method + 1) return Stop(Http1Error::kMalformed);
  const std::string_view target = line.substr(method + 1, version - method - 1);
  const std::optional<int> minor = MinorVersion(line.substr(version + 1));
  if (!minor || !IsToken(line.substr(0, method)) || target.find_first_of(" \t") != std::string_view::npos) {
    return Stop(Http1Error::kMalformed);
  }
  if (!CountHeaderBytes(target.size())) return;
  head_.method = line.substr(0, method);
  head_.target = target;
  head_.http10 = *minor == 0;
  part_ = Part::kField;
}

// "HTTP/1.1 200 OK"; the text may be absent.
void Http1Parser::OnStatusLine(std::string_view line) {
  const std::optional<int> minor = MinorVersion(line.substr(0, 8));
  const std::string_view rest = line.substr(std::min<size_t>(line.size(), 8));
  const std::optional<uint64_t> status = Number(rest.substr(std::min<size_t>(rest.size(), 1), 3));
  const bool separated = rest.starts_with(' ') && (rest.size() == 4 || (rest.size() > 4 && rest[4] == ' '));
  if (!minor || !separated || !status || *status < 100) return Stop(Http1Error::kMalformed);
  head_.status = static_cast<int>(*status);
  head_.http10 = *minor == 0;
  part_ = Part::kField;
}

void Http1Parser::OnField(std::string_view line) {
  if (line[0] == ' ' || line[0] == '\t') {  // continues the line before
    if (head_.headers.fields().empty()) return Stop(Http1Error::kMalformed);
    if (CountHeaderBytes(line.size())) folded_.append(" ").append(Trim(line));
    return;
  }
  Unfold();
  const size_t colon = line.find(':');
  const std::string_view name = line.substr(0, colon);
  if (colon == std::string_view::npos || !IsToken(name)) return Stop(Http1Error::kMalformed);
  const std::string_view value = Trim(line.substr(colon + 1));
  // 4: ": " and the line break, so that very many empty fields count too.
  if (!CountHeaderBytes(name.size() + value.size() + 4)) return;
  head_.headers.Add(Lower(name), value);
}

// Once for all lines of a field, because Headers keeps the memory of values that are replaced.
void Http1Parser::Unfold() {
  if (folded_.empty()) return;
  const auto& fields = head_.headers.fields();
  head_.headers.SetValue(fields.size() - 1, std::string(fields.back().second) + std::exchange(folded_, {}));
}

void Http1Parser::FinishHead() {
  Unfold();
  const Framing framing = ReadFraming(head_.headers);
  const bool request = role_ == Role::kServer;
  if (framing.malformed || (request && !head_.http10 && !framing.has_host)) return Stop(Http1Error::kMalformed);
  const int status = head_.status;
  const bool bodyless = !request && (no_body_ || status < 200 || status == 204 || status == 304);
  const bool to_end = !request && !bodyless && !framing.chunked && !framing.length;
  left_ = framing.length.value_or(0);
  if (!bodyless && left_ > limits_.body_bytes) return Stop(Http1Error::kBodyTooLarge);

  head_.content_length = left_;
  head_.expect_continue = request && !head_.http10 && framing.expects_continue;
  head_.upgrade =
      (framing.offers_protocol && framing.upgrade && (request || status == 101)) || head_.method == "CONNECT";
  // Chunks are unknown to HTTP/1.0: what comes after such a message cannot be trusted.
  head_.keep_alive = !to_end && (head_.http10 ? framing.keep_alive && !framing.chunked : !framing.close);
  part_ = framing.chunked ? Part::kChunkSize : to_end ? Part::kBodyToEnd : Part::kBody;
  // A 1xx response comes before the one that HEAD's answer is.
  if (status >= 200) no_body_ = false;
  events_->OnHead(std::move(head_));
  if (bodyless || (part_ == Part::kBody && left_ == 0)) EndMessage();
}

void Http1Parser::OnChunkSize(std::string_view line) {
  const char* const end = line.data() + line.size();
  const auto [stop, error] = std::from_chars(line.data(), end, left_, 16);
  const std::string_view extension = Trim({stop, static_cast<size_t>(end - stop)});
  if (error != std::errc() || (!extension.empty() && extension[0] != ';')) return Stop(Http1Error::kMalformed);
  if (left_ > limits_.body_bytes - body_bytes_) return Stop(Http1Error::kBodyTooLarge);
  part_ = left_ == 0 ? Part::kTrailer : Part::kChunk;
}

void Http1Parser::EndMessage() {
  in_message_ = false;
  part_ = Part::kGap;
  events_->OnMessageEnd();
}

bool Http1Parser::CountHeaderBytes(size_t size) {
  header_bytes_ += size;
  if (header_bytes_ <= limits_.header_bytes) return true;
  Stop(Http1Error::kHeadersTooLarge);
  return false;
}

}  // namespace kp::wire
