// The columns of storage drivers and of devices.
#include "reference/api/tables/table_formatters.h"
#include "reference/api/views/metadata.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

constexpr std::string_view kUnset = "<unset>";
constexpr std::string_view kDefaultClass = "volumeattributesclass.alpha.kubernetes.io/is-default-class";

Value IsAttached(const Value& attachment, WallTime) { return attachment["status"]["attached"].AsBool(); }

Value Audiences(const Value& driver, WallTime) {
  const Value& requests = driver["spec"]["tokenRequests"];
  if (requests.is_null()) return kUnset;
  std::vector<std::string> audiences;
  for (const Value& request : requests.items()) audiences.push_back(request["audience"].str());
  return Join(audiences, ",");
}

Value Modes(const Value& driver, WallTime) {
  std::vector<std::string> modes;
  for (const Value& mode : driver["spec"]["volumeLifecycleModes"].items()) modes.push_back(mode.str());
  return modes.empty() ? std::string(kNone) : Join(modes, ",");
}

Value DriverCount(const Value& node, WallTime) { return node["spec"]["drivers"].size(); }

Value AttributesClassName(const Value& object, WallTime) {
  const MetadataView metadata(object);
  return std::string(metadata.Name()) + (metadata.Annotation(kDefaultClass) == "true" ? " (default)" : "");
}

Value DeviceClaimState(const Value& claim, WallTime) {
  const bool deleted = MetadataView(claim).IsBeingDeleted();
  if (!claim["status"].Has("allocation")) return deleted ? "deleted" : "pending";
  const std::string allocated = deleted ? "deleted,allocated" : "allocated";
  return claim["status"]["reservedFor"].empty() ? allocated : allocated + ",reserved";
}

}  // namespace

Formatters DriverFormatters() {
  return {
      {"attachment-attached", IsAttached},
      {"attributes-class-name", AttributesClassName},
      {"device-claim-state", DeviceClaimState},
      {"driver-audiences", Audiences},
      {"driver-modes", Modes},
      {"node-drivers", DriverCount},
  };
}

}  // namespace kp::api
