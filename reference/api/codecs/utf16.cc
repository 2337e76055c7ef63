#include "reference/api/codecs/utf16.h"

#include <bit>
#include <boost/locale/encoding_utf.hpp>
#include <cstring>

namespace kp::api {

bool IsUtf16(std::string_view bytes) { return bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff"); }

Result<std::string> FromUtf16(std::string_view bytes) {
  const Status invalid(Code::kInvalidArgument, "invalid UTF-16");
  if (bytes.size() % 2 != 0) return invalid;
  std::u16string units(bytes.size() / 2, u'\0');
  std::memcpy(units.data(), bytes.data(), bytes.size());
  if (!units.starts_with(u'\ufeff')) {
    for (char16_t& unit : units) unit = std::byteswap(unit);
  }
  try {
    return boost::locale::conv::utf_to_utf<char>(units.erase(0, 1), boost::locale::conv::stop);
  } catch (const boost::locale::conv::conversion_error&) {
    return invalid;
  }
}

}  // namespace kp::api
