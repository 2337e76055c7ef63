#include "reference/apiserver/kinds/resource/device_claim_status.h"

#include <algorithm>

#include "reference/api/cidr.h"
#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/condition_rules.h"
#include "reference/apiserver/kinds/core/pod/pod_affinity.h"
#include "reference/apiserver/kinds/resource/device_rules.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxNames = 32;
constexpr int64_t kMaxUsers = 256;
constexpr int64_t kMaxResults = 32;
constexpr int64_t kMaxSettings = 64;  // of the classes and of the claim
constexpr int64_t kMaxConditions = 8;
constexpr int64_t kMaxAddresses = 16;
constexpr size_t kMaxInterfaceBytes = 256;
constexpr size_t kMaxHardwareBytes = 128;
constexpr size_t kMaxDataBytes = 10 * 1024;

void CheckRequestName(const Checked& name, const std::set<std::string>& known) {
  for (std::string_view part : Split(name.text(), '/')) {
    const Value shown(part);
    name.Holding(shown).Invalid(api::CheckDns1123Label(part));
  }
  if (known.count(name.value().str()) != 0) return;
  name.Invalid("must be the name of a request in the claim or the name of a request and a subrequest separated by '/'");
}

bool IsLowercaseUuid(std::string_view text) {
  constexpr std::string_view kShape = "00000000-0000-0000-0000-000000000000";
  return std::ranges::equal(text, kShape, [](char c, char shape) {
    return shape == '-' ? c == '-' : (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
  });
}

void CheckDevice(const Checked& device) {
  const Checked share = device["shareID"];
  if (share.is_set() && !IsLowercaseUuid(share.text())) share.Invalid("must be a lowercase UUID in 8-4-4-4-12 format");
  if (!device["driver"].empty()) CheckDriverName(device["driver"]);
  CheckPoolName(device["pool"]);
  if (!device["device"].empty()) device["device"].Invalid(api::CheckDns1123Label(device["device"].text()));
}

void CheckAllocation(const Checked& allocation, const std::set<std::string>& requests) {
  const Checked results = allocation["devices"]["results"];
  const Checked config = allocation["devices"]["config"];
  if (HasAtMost(results, kMaxResults)) {
    for (const Checked& result : results) {
      CheckRequestName(result["request"], requests);
      CheckDevice(result);
      CheckBindingConditions(result);
      CheckDeviceTolerations(result["tolerations"]);
      CheckSkippedOperations(result["skipNodeOperations"]);
    }
  }
  if (HasAtMost(config, kMaxSettings)) {
    for (const Checked& settings : config) {
      const std::string_view source = settings["source"].text();
      if (!source.empty() && source != "FromClass" && source != "FromClaim") {
        settings["source"].NotSupported({"FromClaim", "FromClass"});
      }
      CheckRequestNames(settings["requests"], requests);
      CheckDeviceSettings(settings);
    }
  }
  if (allocation["nodeSelector"].is_set()) CheckNodeSelector(allocation["nodeSelector"]);
}

// "driver/pool/device", which names a device.
std::string IdOf(const Value& device) {
  const std::string id = device["driver"].str() + "/" + device["pool"].str() + "/" + device["device"].str();
  return device["shareID"].empty() ? id : id + "/" + device["shareID"].str();
}

void CheckNetworkData(const Checked& network) {
  if (network["interfaceName"].text().size() > kMaxInterfaceBytes) network["interfaceName"].TooLong(kMaxInterfaceBytes);
  if (network["hardwareAddress"].text().size() > kMaxHardwareBytes)
    network["hardwareAddress"].TooLong(kMaxHardwareBytes);
  if (!HasAtMost(network["ips"], kMaxAddresses)) return;
  std::set<std::string_view> seen;
  for (const Checked& address : network["ips"]) {
    const std::string_view text = address.text();
    const std::optional<api::Ip> ip = api::Ip::Parse(text.substr(0, text.find('/')));
    const std::optional<api::Cidr> range = api::Cidr::Parse(text);
    if (!ip || !range) {
      address.Invalid("must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)");
    } else if (const std::string canonical = ip->ToString() + "/" + std::to_string(range->prefix); text != canonical) {
      address.Invalid("must be in canonical form (" + Quote(canonical) + ")");
    }
    if (!seen.insert(text).second) address.Duplicate();
  }
}

void CheckDriverData(const Checked& data) {
  if (!data.is_set()) return;
  if (!data.value().is_object()) return data.InvalidAsWhole("must be a valid JSON object");
  if (api::ToJson(data.value()).size() > kMaxDataBytes) data.TooLong(kMaxDataBytes);
}

void CheckReports(const Checked& status) {
  std::set<std::string> allocated;
  for (const Value& result : status["allocation"]["devices"]["results"].value().items()) allocated.insert(IdOf(result));
  std::set<std::string> reported;
  for (const Checked& device : status["devices"]) {
    CheckDevice(device);
    const Value id(IdOf(device.value()));
    if (allocated.count(id.str()) == 0) device.Holding(id).Invalid("must be an allocated device in the claim");
    if (!reported.insert(id.str()).second) device.Holding(id).Duplicate();
    HasAtMost(device["conditions"], kMaxConditions);
    CheckStandardConditions(device["conditions"]);
    CheckDriverData(device["data"]);
    CheckNetworkData(device["networkData"]);
  }
}

bool HasUser(const Value& users, const Value& wanted) {
  return std::ranges::any_of(users.items(), [&wanted](const Value& user) { return user == wanted; });
}

}  // namespace

std::set<std::string> RequestNamesOf(const Value& spec) {
  std::set<std::string> names;
  for (const Value& request : spec["devices"]["requests"].items()) {
    const std::string name = request["name"].str();
    names.insert(name);
    for (const Value& alternative : request["firstAvailable"].items()) {
      names.insert(name + "/" + alternative["name"].str());
    }
  }
  return names;
}

void CheckRequestNames(const Checked& names, const std::set<std::string>& known) {
  if (!HasAtMost(names, kMaxNames)) return;
  std::set<std::string_view> seen;
  for (const Checked& name : names) {
    CheckRequestName(name, known);
    if (!seen.insert(name.text()).second) name.Duplicate();
  }
}

FieldCauses CheckDeviceClaimStatus(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked status(object["status"], "status", causes);
  const Checked users = status["reservedFor"];
  const Checked allocation = status["allocation"];
  HasAtMost(users, kMaxUsers);
  CheckReports(status);
  const Value& before = old["status"];
  const auto is_new = [&before](const Value& user) { return !HasUser(before["reservedFor"], user); };
  if (!users.empty() && !allocation.is_set()) {
    users.Forbidden("may not be specified when `allocated` is not set");
  } else if (!object["metadata"]["deletionTimestamp"].empty() && std::ranges::any_of(users.value().items(), is_new)) {
    users.Forbidden("new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set");
  }
  if (allocation.is_set() && !before["allocation"].is_null()) {
    if (allocation.value() != before["allocation"]) allocation.Invalid("field is immutable");
  } else if (allocation.is_set()) {
    CheckAllocation(allocation, RequestNamesOf(object["spec"]));
  }
  return causes;
}

}  // namespace kp::apiserver
