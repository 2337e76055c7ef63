#include "reference/addons/dns/address.h"

#include "reference/api/ip_address.h"

namespace kp::dns {

std::string ParseAddress(std::string_view text) { return api::AddressBytes(text); }

std::string FormatAddress(std::string_view bytes) {
  return bytes.size() == 4 || bytes.size() == 16 ? api::IpAddress::OfBytes(std::string(bytes)).ToString() : "";
}

}  // namespace kp::dns
