// Functions of strings. Places in them count characters.
// Source: github.com/google/cel-go, ext/strings.go, version 2, which Kubernetes has.
#include <algorithm>

#include "reference/api/codecs/utf8.h"
#include "reference/base/strings.h"
#include "reference/cel/functions.h"
#include "reference/cel/source.h"

namespace kp::cel {

Value FormatText(Arguments a);  // text_format.cc

namespace {

using api::ToCharacters;
using api::ToUtf8;
using Characters = std::u32string;

Value OutOfRange(int64_t index) { return Value::Error("index out of range: " + std::to_string(index)); }

Value CharacterAt(Arguments a) {
  const Characters text = ToCharacters(a[0].text());
  const int64_t index = a[1].AsInt();
  if (index < 0 || index > static_cast<int64_t>(text.size())) return OutOfRange(index);
  return Value::String(ToUtf8(text.substr(static_cast<size_t>(index), 1)));
}

Value PlaceOrNone(size_t place) { return Value::Int(place == Characters::npos ? -1 : static_cast<int64_t>(place)); }

Value IndexOf(Arguments a) {
  const Characters text = ToCharacters(a[0].text());
  const Characters part = ToCharacters(a[1].text());
  const int64_t from = a.size() == 3 ? a[2].AsInt() : 0;
  if (from < 0) return OutOfRange(from);
  const auto size = static_cast<int64_t>(text.size());
  if (part.empty()) return Value::Int(std::min(from, size));
  return from >= size ? Value::Int(-1) : PlaceOrNone(text.find(part, static_cast<size_t>(from)));
}

Value LastIndexOf(Arguments a) {
  const Characters text = ToCharacters(a[0].text());
  const Characters part = ToCharacters(a[1].text());
  const auto size = static_cast<int64_t>(text.size());
  if (a.size() == 2) return part.empty() ? Value::Int(size) : PlaceOrNone(text.rfind(part));
  const int64_t from = a[2].AsInt();
  if (from < 0) return OutOfRange(from);
  if (part.empty()) return Value::Int(std::min(from, size));
  return from >= size ? Value::Int(-1) : PlaceOrNone(text.rfind(part, static_cast<size_t>(from)));
}

Value Substring(Arguments a) {
  const Characters text = ToCharacters(a[0].text());
  const auto size = static_cast<int64_t>(text.size());
  const int64_t start = a[1].AsInt();
  const int64_t end = a.size() == 3 ? a[2].AsInt() : size;
  if (a.size() == 3 && start > end) {
    return Value::Error("invalid substring range. start: " + std::to_string(start) + ", end: " + std::to_string(end));
  }
  if (start < 0 || start > size) return OutOfRange(start);
  if (end < 0 || end > size) return OutOfRange(end);
  return Value::String(ToUtf8(text.substr(static_cast<size_t>(start), static_cast<size_t>(end - start))));
}

template <char first, char last, int shift>
Value ShiftLetters(Arguments a) {
  std::string text(a[0].text());
  for (char& c : text) {
    if (c >= first && c <= last) c = static_cast<char>(c + shift);
  }
  return Value::String(text);
}

// At most `count` times unless it is negative; an empty one stands before each character and at the end.
Value Replace(Arguments a) {
  const std::string_view old = a[1].text();
  const std::string_view with = a[2].text();
  int64_t count = a.size() == 4 ? a[3].AsInt() : -1;
  std::string_view rest = a[0].text();
  std::string out;
  if (old.empty()) {
    const Characters text = ToCharacters(rest);
    for (size_t i = 0; i <= text.size(); ++i) {
      if (count != 0) out += with;
      if (count > 0) --count;
      if (i < text.size()) out += ToUtf8(text.substr(i, 1));
    }
    return Value::String(out);
  }
  for (size_t found = rest.find(old); count != 0 && found != std::string_view::npos; found = rest.find(old)) {
    out.append(rest.substr(0, found)).append(with);
    rest.remove_prefix(found + old.size());
    if (count > 0) --count;
  }
  return Value::String(out.append(rest));
}

Value SplitText(Arguments a) {
  const std::string_view separator = a[1].text();
  const int64_t most = a.size() == 3 ? a[2].AsInt() : -1;
  std::string_view rest = a[0].text();
  std::vector<Value> parts;
  if (most == 0) return Value::List({});
  const auto is_full = [&] { return most > 0 && static_cast<int64_t>(parts.size()) + 1 >= most; };
  if (separator.empty()) {
    Characters text = ToCharacters(rest);
    while (!text.empty()) {
      const size_t size = is_full() ? text.size() : 1;
      parts.push_back(Value::String(ToUtf8(text.substr(0, size))));
      text.erase(0, size);
    }
    return Value::List(std::move(parts));
  }
  for (size_t found = rest.find(separator); !is_full() && found != std::string_view::npos;
       found = rest.find(separator)) {
    parts.push_back(Value::String(rest.substr(0, found)));
    rest.remove_prefix(found + separator.size());
  }
  parts.push_back(Value::String(rest));
  return Value::List(std::move(parts));
}

Value JoinTexts(Arguments a) {
  std::string text;
  for (size_t i = 0; i < a[0].size(); ++i) {
    const Value item = a[0].At(i);
    if (!item.Is(Value::Kind::kString)) return Value::Error("join: invalid input: " + item.ToString());
    if (i > 0 && a.size() == 2) text += a[1].text();
    text += item.text();
  }
  return Value::String(text);
}

// Without what Unicode takes for white space at both ends.
Value TrimText(Arguments a) {
  const auto is_blank = [](char32_t c) {
    return (c >= 0x9 && c <= 0xd) || c == ' ' || c == 0x85 || c == 0xa0 || c == 0x1680 ||
           (c >= 0x2000 && c <= 0x200a) || c == 0x2028 || c == 0x2029 || c == 0x202f || c == 0x205f || c == 0x3000;
  };
  Characters text = ToCharacters(a[0].text());
  while (!text.empty() && is_blank(text.back())) text.pop_back();
  const auto start = std::ranges::find_if_not(text, is_blank);
  return Value::String(ToUtf8(Characters(start, text.end())));
}

Value QuoteText(Arguments a) {
  constexpr std::string_view kSpecial = "\a\b\f\n\r\t\v\\\"";
  constexpr std::string_view kLetters = "abfnrtv\\\"";
  std::string out = "\"";
  for (char c : ToUtf8(ToCharacters(a[0].text()))) {
    const size_t place = kSpecial.find(c);
    if (place != std::string_view::npos) out += '\\';
    out += place == std::string_view::npos ? c : kLetters[place];
  }
  return Value::String(out + "\"");
}

Value SizeOfText(Arguments a) { return Value::Int(static_cast<int64_t>(ToCharacters(a[0].text()).size())); }
Value SizeOfBytes(Arguments a) { return Value::Int(static_cast<int64_t>(a[0].text().size())); }

// A member's name within a JSON pointer (RFC 6901).
Value EscapeKey(Arguments a) {
  std::string escaped;
  for (const char c : a[0].text()) escaped += c == '~' ? "~0" : c == '/' ? "~1" : std::string(1, c);
  return Value::String(escaped);
}

}  // namespace

Library TextFunctions() {
  return {
      {"size(string) int", SizeOfText},
      {".size(string) int", SizeOfText},
      {"size(bytes) int", SizeOfBytes},
      {".size(bytes) int", SizeOfBytes},
      {".contains(string, string) bool",
       [](Arguments a) { return Value::Bool(a[0].text().find(a[1].text()) != std::string_view::npos); }},
      {".startsWith(string, string) bool",
       [](Arguments a) { return Value::Bool(a[0].text().starts_with(a[1].text())); }},
      {".endsWith(string, string) bool", [](Arguments a) { return Value::Bool(a[0].text().ends_with(a[1].text())); }},
      {".charAt(string, int) string", CharacterAt},
      {".indexOf(string, string) int", IndexOf},
      {".indexOf(string, string, int) int", IndexOf},
      {".lastIndexOf(string, string) int", LastIndexOf},
      {".lastIndexOf(string, string, int) int", LastIndexOf},
      {".lowerAscii(string) string", ShiftLetters<'A', 'Z', 32>},
      {".upperAscii(string) string", ShiftLetters<'a', 'z', -32>},
      {".replace(string, string, string) string", Replace},
      {".replace(string, string, string, int) string", Replace},
      {".split(string, string) list(string)", SplitText},
      {".split(string, string, int) list(string)", SplitText},
      {".substring(string, int) string", Substring},
      {".substring(string, int, int) string", Substring},
      {".trim(string) string", TrimText},
      {".join(list(string)) string", JoinTexts},
      {".join(list(string), string) string", JoinTexts},
      {"strings.quote(string) string", QuoteText},
      {"jsonpatch.escapeKey(string) string", EscapeKey},
      {".format(string, list(dyn)) string", FormatText}};
}

}  // namespace kp::cel
