#include "reference/apiserver/kinds/networking/network_checks.h"

#include <algorithm>

#include "reference/api/ip_address.h"
#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

std::string FirstBits(std::string bytes, int count) {
  for (size_t i = 0; i < bytes.size(); ++i) {
    const int kept = std::clamp(count - static_cast<int>(i) * 8, 0, 8);
    bytes[i] = static_cast<char>(static_cast<unsigned char>(bytes[i]) & (0xff00 >> kept & 0xff));
  }
  return bytes;
}

}  // namespace

void CheckPortNumber(const Checked& port) {
  if (port.number() < 1 || port.number() > 65535) port.Invalid("must be between 1 and 65535, inclusive");
}

std::optional<AddressRange> AddressRange::Parse(std::string_view text) {
  const size_t slash = text.find('/');
  if (slash == std::string_view::npos) return {};
  const std::optional<api::IpAddress> address = api::IpAddress::Parse(text.substr(0, slash));
  const std::optional<int64_t> prefix = ParseInt(text.substr(slash + 1));
  if (!address || !prefix || *prefix < 0 || *prefix > static_cast<int64_t>(address->bytes().size()) * 8) return {};
  AddressRange range;
  range.prefix_ = static_cast<int>(*prefix);
  range.bytes_ = FirstBits(address->bytes(), range.prefix_);
  return range;
}

std::string AddressRange::ToString() const {
  return api::IpAddress::OfBytes(bytes_).ToString() + "/" + std::to_string(prefix_);
}

bool AddressRange::IsWiderThan(const AddressRange& other) const {
  return bytes_.size() == other.bytes_.size() && prefix_ < other.prefix_ && FirstBits(other.bytes_, prefix_) == bytes_;
}

}  // namespace kp::apiserver
