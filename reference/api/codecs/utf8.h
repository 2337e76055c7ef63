// UTF-8 as the Unicode standard has it: no overlong forms, no surrogates, nothing beyond U+10FFFF.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace kp::api {

// Offset of the first byte that is not part of a well-formed character; npos when there is none.
size_t FirstInvalidUtf8(std::string_view text);
inline bool IsUtf8(std::string_view text) { return FirstInvalidUtf8(text) == std::string_view::npos; }

inline constexpr char32_t kReplacementCharacter = 0xfffd;

// Removes the first character from `text`, which must not be empty, and returns it. If the text does not begin with a
// well-formed character, removes one byte and returns nothing.
std::optional<char32_t> TakeCharacter(std::string_view& text);

// These replace each byte that is not part of a well-formed character with U+FFFD, as Go does.
std::u32string ToCharacters(std::string_view text);
std::string ReplaceInvalidUtf8(std::string text);

// The characters must be Unicode scalar values.
void AppendUtf8(std::string& out, uint32_t code);
std::string ToUtf8(std::u32string_view characters);

}  // namespace kp::api
