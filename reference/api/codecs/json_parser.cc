#include "reference/api/codecs/json_parser.h"

#include <charconv>
#include <cmath>
#include <optional>
#include <set>

#include "reference/api/codecs/plain_run.h"
#include "reference/api/codecs/utf8.h"

// One pass, straight into Values. Measured on a Pod of 3.4 kB: 9.5 us, against 11.1 by way of simdjson's
// DOM; making the nodes costs more than scanning, and the DOM knows no offsets for errors.

namespace kp::api {
namespace {

// Keys of the object being read; remembers them in a set only once they come unsorted.
class SeenKeys {
 public:
  // True when `key` was there before. The members read so far are those of `stack` from `from` on.
  bool Add(std::string_view key, const std::vector<Member>& stack, size_t from) {
    if (!unsorted_) {
      if (stack.size() == from || stack.back().key.text() < key) return false;
      unsorted_ = true;
      for (size_t i = from; i < stack.size(); ++i) keys_.insert(stack[i].key.text());
    }
    // `key` dies before the set; the caller adds the member's own text.
    return keys_.contains(key);
  }
  void Keep(std::string_view stable) {
    if (unsorted_) keys_.insert(stable);
  }

 private:
  bool unsorted_ = false;
  std::set<std::string_view> keys_;
};

std::string Shown(char c) {
  auto byte = static_cast<unsigned char>(c);
  if (c == '\'') return "'\\''";
  if (c == '"') return "'\"'";
  if (c == '\n') return "'\\n'";
  if (c == '\r') return "'\\r'";
  if (c == '\t') return "'\\t'";
  if (byte >= 0x20 && byte < 0x7f) return std::string("'") + c + "'";
  static constexpr char kHex[] = "0123456789abcdef";
  return std::string("'\\x") + kHex[byte >> 4] + kHex[byte & 15] + "'";
}

RecentParts& RecentJson() {
  static auto& recent = *new RecentParts();
  return recent;
}
RecentTexts& RecentJsonTexts() {
  static auto& recent = *new RecentTexts();
  return recent;
}

}  // namespace

JsonParser::JsonParser(std::string_view text, size_t max_depth, std::vector<std::string>* duplicate_keys)
    : text_(text),
      max_depth_(max_depth),
      duplicate_keys_(duplicate_keys),
      recent_(RecentJson()),
      recent_texts_(RecentJsonTexts()) {
  items_.reserve(16);
  members_.reserve(40);
}

Result<Value> JsonParser::Parse() {
  Value value;
  if (ParseValue(value, 0, "")) {
    SkipBlanks();
    if (at_ == text_.size()) return value;
    Fail("after top-level value");
  }
  return Status(Code::kInvalidArgument, std::move(error_));
}

bool JsonParser::FailAt(size_t offset, const std::string& what) {
  error_ = "offset " + std::to_string(offset) + ": " + what;
  return false;
}

// The texts of Go's decoder, which clients know.
bool JsonParser::Fail(std::string_view where) {
  if (at_ >= text_.size()) return FailAt(at_, "unexpected end of JSON input");
  return FailAt(at_, "invalid character " + Shown(text_[at_]) + " " + std::string(where));
}

void JsonParser::SkipBlanks() {
  while (at_ < text_.size()) {
    char c = text_[at_];
    if (c != ' ' && c != '\n' && c != '\r' && c != '\t') return;
    ++at_;
  }
}

bool JsonParser::ParseValue(Value& out, size_t depth, std::string_view name) {
  SkipBlanks();
  switch (Peek()) {
    case '{':
    case '[': return ParsePart(out, depth, name);
    case '"': {
      std::string_view text;
      if (!ParseString(text)) return false;
      out = recent_texts_.ValueOf(text);
      return true;
    }
    case 't': return ParseWord("true", Value(true), out);
    case 'f': return ParseWord("false", Value(false), out);
    case 'n': return ParseWord("null", Value(), out);
    default: return ParseNumber(out);
  }
}

bool JsonParser::ParseWord(std::string_view word, Value value, Value& out) {
  for (char c : word) {
    if (at_ >= text_.size() || text_[at_] != c) return Fail("in literal " + std::string(word));
    ++at_;
  }
  out = std::move(value);
  return true;
}

bool JsonParser::ParsePart(Value& out, size_t depth, std::string_view name) {
  const bool shared = !tracking() && MayShare(depth);
  if (shared) {
    if (const RecentParts::Part* part = recent_.Find(name, text_.substr(at_))) {
      at_ += part->text.size();
      out = part->value;
      return true;
    }
  }
  const size_t start = at_;
  if (!(text_[at_] == '{' ? ParseObject(out, depth) : ParseArray(out, depth, name))) return false;
  // So whatever is found there has no key twice.
  const std::string_view text = text_.substr(start, at_ - start);
  if (shared && !has_duplicates_ && recent_.IsRepeated(text)) recent_.Keep(name, text, out);
  return true;
}

bool JsonParser::ParseArray(Value& out, size_t depth, std::string_view name) {
  if (depth >= max_depth_) return FailAt(at_, "exceeded max depth");
  ++at_;
  SkipBlanks();
  if (Peek() == ']') {
    ++at_;
    out = Value::EmptyArray();
    return true;
  }
  const size_t from = items_.size();
  for (;;) {
    Value item;
    size_t path_size = path_.size();
    if (tracking()) path_ += '[' + std::to_string(items_.size() - from) + ']';
    if (!ParseValue(item, depth + 1, name)) return false;
    if (tracking()) path_.resize(path_size);
    items_.push_back(std::move(item));
    SkipBlanks();
    char c = Peek();
    if (c != ',' && c != ']') return Fail("after array element");
    ++at_;
    if (c == ']') break;
  }
  out = Value::TakeArray(items_, from);
  return true;
}

bool JsonParser::ParseObject(Value& out, size_t depth) {
  if (depth >= max_depth_) return FailAt(at_, "exceeded max depth");
  ++at_;
  SkipBlanks();
  if (Peek() == '}') {
    ++at_;
    out = Value::EmptyObject();
    return true;
  }
  const size_t from = members_.size();
  std::optional<SeenKeys> seen;
  if (tracking()) seen.emplace();
  for (;;) {
    SkipBlanks();
    if (Peek() != '"') return Fail("looking for beginning of object key string");
    std::string_view text;
    if (!ParseString(text)) return false;
    size_t path_size = path_.size();
    bool again = false;
    if (seen) {
      if (!path_.empty()) path_ += '.';
      path_ += text;
      again = seen->Add(text, members_, from);
      if (again) duplicate_keys_->push_back(path_);
    }
    const size_t place = members_.size();
    members_.push_back({Key(text), Value()});
    const std::string_view name = members_.back().key.text();
    if (seen && !again) seen->Keep(name);
    SkipBlanks();
    if (Peek() != ':') return Fail("after object key");
    ++at_;
    Value value;
    if (!ParseValue(value, depth + 1, name)) return false;
    members_[place].value = std::move(value);
    if (tracking()) path_.resize(path_size);
    SkipBlanks();
    char c = Peek();
    if (c != ',' && c != '}') return Fail("after object key:value pair");
    ++at_;
    if (c == '}') break;
  }
  const size_t count = members_.size() - from;
  out = Value::TakeObject(members_, from);
  has_duplicates_ = has_duplicates_ || out.size() < count;
  return true;
}

bool JsonParser::ParseString(std::string_view& out) {
  size_t start = ++at_;
  bool plain = true;
  at_ = EndOfPlainRun(text_, at_, plain);
  if (Peek() == '"') {
    out = text_.substr(start, at_ - start);
    ++at_;
  } else if (!ParseEscaped(start, plain, out)) {
    return false;
  }
  if (!plain) {
    size_t bad = FirstInvalidUtf8(text_.substr(start, at_ - start));
    if (bad != std::string_view::npos) return FailAt(start + bad, "invalid UTF-8");
  }
  return true;
}

bool JsonParser::ParseEscaped(size_t start, bool& plain, std::string_view& out) {
  scratch_.assign(text_, start, at_ - start);
  for (;;) {
    char c = Peek();
    if (c == '"') break;
    if (c != '\\') return Fail("in string literal");
    ++at_;
    if (!AppendEscape()) return false;
    size_t run = at_;
    at_ = EndOfPlainRun(text_, at_, plain);
    scratch_.append(text_, run, at_ - run);
  }
  ++at_;
  out = scratch_;
  return true;
}

bool JsonParser::AppendEscape() {
  char c = Peek();
  switch (c) {
    case '"':
    case '\\':
    case '/': scratch_ += c; break;
    case 'b': scratch_ += '\b'; break;
    case 'f': scratch_ += '\f'; break;
    case 'n': scratch_ += '\n'; break;
    case 'r': scratch_ += '\r'; break;
    case 't': scratch_ += '\t'; break;
    case 'u': return AppendUnicodeEscape();
    default: return Fail("in string escape code");
  }
  ++at_;
  return true;
}

bool JsonParser::AppendUnicodeEscape() {
  ++at_;
  uint32_t code = 0;
  if (!ParseHex4(code)) return false;
  if (code >= 0xd800 && code < 0xdc00 && text_.substr(at_, 2) == "\\u") {
    size_t before = at_;
    at_ += 2;
    uint32_t low = 0;
    if (!ParseHex4(low)) return false;
    if (low >= 0xdc00 && low < 0xe000) {
      code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
    } else {
      at_ = before;
    }
  }
  // A lone half of a surrogate pair is no character: Go's decoder puts U+FFFD there.
  if (code >= 0xd800 && code < 0xe000) code = 0xfffd;
  AppendUtf8(scratch_, code);
  return true;
}

bool JsonParser::ParseHex4(uint32_t& code) {
  for (int i = 0; i < 4; ++i) {
    char c = Peek();
    uint32_t digit = 0;
    if (c >= '0' && c <= '9') {
      digit = static_cast<uint32_t>(c - '0');
    } else if ((c | 0x20) >= 'a' && (c | 0x20) <= 'f') {
      digit = static_cast<uint32_t>((c | 0x20) - 'a' + 10);
    } else {
      return Fail("in \\u hexadecimal character escape");
    }
    code = code * 16 + digit;
    ++at_;
  }
  return true;
}

void JsonParser::SkipDigits() {
  while (AtDigit()) ++at_;
}

bool JsonParser::ParseNumber(Value& out) {
  size_t start = at_;
  bool negative = Peek() == '-';
  if (negative) ++at_;
  if (!AtDigit()) return Fail(negative ? "in numeric literal" : "looking for beginning of value");
  if (Peek() == '0') {
    ++at_;
  } else {
    SkipDigits();
  }
  bool whole = true;
  if (Peek() == '.') {
    whole = false;
    ++at_;
    if (!AtDigit()) return Fail("after decimal point in numeric literal");
    SkipDigits();
  }
  if ((Peek() | 0x20) == 'e') {
    whole = false;
    ++at_;
    if (Peek() == '+' || Peek() == '-') ++at_;
    if (!AtDigit()) return Fail("in exponent of numeric literal");
    SkipDigits();
  }
  const char* first = text_.data() + start;
  const char* last = text_.data() + at_;
  int64_t integer = 0;
  if (whole && std::from_chars(first, last, integer).ec == std::errc()) {
    out = Value(integer);
    return true;
  }
  double real = 0;
  // from_chars reports an underflow like an overflow; Go takes the former as zero.
  if (std::from_chars(first, last, real).ec != std::errc())
    real = std::strtod(std::string(first, last).c_str(), nullptr);
  if (!std::isfinite(real)) return FailAt(start, "number " + std::string(first, last) + " is out of range");
  out = Value(real);
  return true;
}

}  // namespace kp::api
