#include "reference/api/codecs/plain_text.h"

#include <algorithm>

#include "reference/api/codecs/input_size.h"
#include "reference/api/codecs/utf16.h"
#include "reference/api/codecs/utf8.h"

namespace kp::api {
namespace {

constexpr std::string_view kMark = "\xef\xbb\xbf";

Status Wrong(const std::string& what) { return {Code::kInvalidArgument, what}; }

}  // namespace

Result<std::string> PemText(Result<std::string> read, const std::string& path) {
  if (!read.ok()) return read;
  if (read->size() > kLargestInput) return InputTooLarge(path);
  if (IsUtf16(*read)) {
    Result<std::string> text = FromUtf16(*read);
    return text.ok() ? text : Wrong(path + ": " + text.error().message());
  }
  if (read->starts_with(kMark)) read->erase(0, kMark.size());
  return read;
}

Result<std::string> PlainText(Result<std::string> read, const std::string& path) {
  Result<std::string> text = PemText(std::move(read), path);
  if (!text.ok()) return text;
  // The only line ends of some old programs.
  if (text->find('\n') == std::string::npos) std::ranges::replace(*text, '\r', '\n');
  const size_t invalid = std::min(FirstInvalidUtf8(*text), text->find('\0'));
  if (invalid == std::string::npos) return text;
  const auto line = std::count(text->begin(), text->begin() + static_cast<std::ptrdiff_t>(invalid), '\n') + 1;
  return Wrong(path + ": line " + std::to_string(line) + " is not UTF-8: save the file as UTF-8");
}

}  // namespace kp::api
