#include "reference/cel/utf8.h"

#include <algorithm>
#include <bit>

#include "reference/api/codecs/utf8.h"

namespace kp::cel {
namespace {

constexpr char32_t kReplacement = 0xfffd;

// Takes the first character of well-formed text.
char32_t TakeCharacter(std::string_view& text) {
  const auto byte = [&text](size_t i) { return static_cast<unsigned char>(text[i]); };
  const auto length = static_cast<size_t>(std::max(1, std::countl_one(byte(0))));
  char32_t code = length == 1 ? byte(0) : byte(0) & (0x7fU >> length);
  for (size_t i = 1; i < length; ++i) code = code << 6 | (byte(i) & 0x3fU);
  text.remove_prefix(length);
  return code;
}

}  // namespace

bool IsUtf8(std::string_view bytes) { return api::FirstInvalidUtf8(bytes) == std::string_view::npos; }

std::u32string ToCharacters(std::string_view text) {
  std::u32string characters;
  characters.reserve(text.size());
  while (!text.empty()) {
    std::string_view valid = text.substr(0, api::FirstInvalidUtf8(text));
    text.remove_prefix(valid.size());
    while (!valid.empty()) characters += TakeCharacter(valid);
    if (text.empty()) break;
    characters += kReplacement;
    text.remove_prefix(1);
  }
  return characters;
}

std::string ToUtf8(std::u32string_view characters) {
  std::string text;
  for (const char32_t code : characters) api::AppendUtf8(text, code);
  return text;
}

}  // namespace kp::cel
