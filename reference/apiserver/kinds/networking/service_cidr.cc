// ServiceCIDRs and IPAddresses. Source: kubernetes pkg/apis/networking/validation, ValidateServiceCIDR,
// ValidateIPAddress.
#include "reference/api/ip_address.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/networking/network_checks.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

void CheckRange(const Checked& range) {
  const std::optional<AddressRange> parsed = AddressRange::Parse(range.text());
  if (!parsed) return range.Invalid("netip.ParsePrefix(" + Quote(range.text()) + "): no valid range of addresses");
  if (parsed->ToString() != range.text()) range.Invalid("wrong CIDR format, IP doesn't match network IP address");
}

FieldCauses ValidateRanges(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked ranges = spec["cidrs"];
  if (ranges.empty()) {
    ranges.Required("at least one CIDR required");
  } else if (ranges.size() > 2) {
    ranges.Holding(spec.value()).Invalid("may only hold up to 2 values");
  }
  if (ranges.empty() || ranges.size() > 2) return causes;
  const std::optional<AddressRange> first = AddressRange::Parse(ranges.Item(0).text());
  const std::optional<AddressRange> second = AddressRange::Parse(ranges.Item(1).text());
  if (ranges.size() == 2 && (!first || !second || first->is_v4() == second->is_v4())) {
    ranges.Holding(spec.value())
        .Invalid("may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64");
    return causes;
  }
  for (const Checked& range : ranges) CheckRange(range);
  return causes;
}

// A range of the other family may be added to one that is there.
FieldCauses ValidateChange(const Value& object, const Value& old) {
  constexpr std::string_view kImmutable = "field is immutable";
  FieldCauses causes;
  const Checked ranges = Checked(object["spec"], "spec", causes)["cidrs"];
  const Value& before = old["spec"]["cidrs"];
  const bool adds_one = before.size() == 1 && ranges.size() == 2;
  if (before.size() != ranges.size() && !adds_one) {
    ranges.Invalid(kImmutable);
    return causes;
  }
  for (size_t i = 0; i < before.size(); ++i) {
    if (ranges.Item(i).value() != before[i]) ranges.Item(i).Invalid(kImmutable);
  }
  return causes;
}

api::NameErrors CheckAddressName(std::string_view name) {
  const std::optional<api::IpAddress> address = api::IpAddress::Parse(name);
  if (!address) return {"ParseAddr(" + Quote(name) + "): unable to parse IP"};
  if (address->ToString() != name) return {"must be a canonical format IP address"};
  return {};
}

FieldCauses ValidateAddress(const Value& object) {
  FieldCauses causes;
  const Checked owner = Checked(object["spec"], "spec", causes)["parentRef"];
  if (!owner["group"].empty()) owner["group"].Invalid(api::CheckDns1123Subdomain(owner["group"].text()));
  for (const char* field : {"resource", "name", "namespace"}) {
    if (!owner[field].empty()) owner[field].Invalid(api::CheckPathSegment(owner[field].text()));
  }
  return causes;
}

}  // namespace

KindHooks ServiceCidrHooks() { return {.validate = ValidateRanges, .validate_update = ValidateChange}; }

KindHooks IpAddressHooks() { return {.check_name = CheckAddressName, .validate = ValidateAddress}; }

}  // namespace kp::apiserver
