#include "reference/api/codecs/utf8.h"

#include <boost/locale/utf.hpp>
#include <cstring>
#include <iterator>

namespace kp::api {
namespace {

using Utf8Traits = boost::locale::utf::utf_traits<char>;

bool StartsWithEightAscii(std::string_view text) {
  uint64_t word = 0;
  if (text.size() < sizeof word) return false;
  std::memcpy(&word, text.data(), sizeof word);
  return (word & 0x8080808080808080) == 0;
}

}  // namespace

std::optional<char32_t> TakeCharacter(std::string_view& text) {
  const char* next = text.data();
  const uint32_t code = Utf8Traits::decode(next, text.data() + text.size());
  const bool is_valid = boost::locale::utf::is_valid_codepoint(code);
  text.remove_prefix(is_valid ? static_cast<size_t>(next - text.data()) : 1);
  return is_valid ? std::optional<char32_t>(code) : std::nullopt;
}

// This runs for every string of a protobuf message, and would take twice as long with TakeCharacter.
size_t FirstInvalidUtf8(std::string_view text) {
  const char* const end = text.data() + text.size();
  for (const char* next = text.data(); next != end;) {
    const char* const start = next;
    if (static_cast<unsigned char>(*next) < 0x80) {
      next += StartsWithEightAscii({next, end}) ? 8 : 1;
    } else if (!boost::locale::utf::is_valid_codepoint(Utf8Traits::decode(next, end))) {
      return static_cast<size_t>(start - text.data());
    }
  }
  return std::string_view::npos;
}

std::u32string ToCharacters(std::string_view text) {
  std::u32string characters;
  characters.reserve(text.size());
  while (!text.empty()) characters += TakeCharacter(text).value_or(kReplacementCharacter);
  return characters;
}

std::string ReplaceInvalidUtf8(std::string text) {
  if (IsUtf8(text)) return text;
  return ToUtf8(ToCharacters(text));
}

void AppendUtf8(std::string& out, uint32_t code) { Utf8Traits::encode(code, std::back_inserter(out)); }

std::string ToUtf8(std::u32string_view characters) {
  std::string text;
  for (const char32_t code : characters) AppendUtf8(text, code);
  return text;
}

}  // namespace kp::api
