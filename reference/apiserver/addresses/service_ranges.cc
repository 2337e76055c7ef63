#include "reference/apiserver/addresses/service_ranges.h"

#include "reference/api/views/conditions.h"
#include "reference/api/views/metadata.h"
#include "reference/apiserver/addresses/ip_range.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

std::vector<api::Cidr> ServiceRanges(const Storage& storage) {
  std::vector<api::Cidr> ranges;
  const WatchCache& known = storage.Cache(api::BuiltinKind("networking.k8s.io", "v1", "ServiceCIDR"));
  for (const auto& [key, entry] : known.objects()) {
    const api::Value& object = entry.object;
    if (api::MetadataView(object).IsBeingDeleted() || !api::HasCondition(object, "Ready", "True")) continue;
    for (const api::Value& cidr : object["spec"]["cidrs"].items()) {
      if (const auto range = api::Cidr::Parse(cidr.AsString())) ranges.push_back(*range);
    }
  }
  return ranges;
}

Result<std::vector<api::Cidr>> ParseServiceRanges(std::string_view text) {
  constexpr int kLongestIpv6Prefix = 126;
  const Result<std::vector<api::Cidr>> ranges = api::ParseCidrPerFamily(text);
  if (!ranges.ok()) return ranges;
  for (const api::Cidr& range : *ranges) {
    const Status fits = range.first.is_v4() ? IpRange::Parse(range.ToString()).status() : Status::Ok();
    if (!fits.ok()) return fits;
    if (range.prefix > kLongestIpv6Prefix) {
      return Status(Code::kInvalidArgument,
                    Quote(range.ToString()) + " is too small: it must hold at least 2 usable addresses");
    }
  }
  return ranges;
}

}  // namespace kp::apiserver
