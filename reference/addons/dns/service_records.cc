#include "reference/addons/dns/service_records.h"

#include <algorithm>
#include <tuple>

#include "reference/addons/dns/address.h"
#include "reference/api/views/endpoints.h"
#include "reference/api/views/service.h"
#include "reference/base/strings.h"

namespace kp::dns {

using api::Value;

namespace {

// Equal ones for all: the specification leaves them open.
constexpr uint16_t kPriority = 0;
constexpr uint16_t kWeight = 100;

Type TypeOf(std::string_view address) { return address.size() == 4 ? Type::kA : Type::kAaaa; }

// "_https._tcp" in front of the service's name; a port without a name has no SRV record.
template <typename PortView>  // of a Service or of a slice
void AddPort(const Name& service, const PortView& port, const Name& target, std::vector<Record>& records) {
  const std::string_view name = port.Name();
  if (name.empty()) return;
  const std::string protocol = Lower(port.Protocol());
  const auto number = static_cast<uint16_t>(port.Port());
  records.push_back({service.Under({"_" + std::string(name), "_" + protocol}), Type::kSrv, kTtl,
                     ServiceData(kPriority, kWeight, number, target)});
}

// Chapter 2.3.
void AddClusterAddresses(const Name& name, const api::ServiceView& service, std::vector<Record>& records) {
  for (const Value& text : service.ClusterIps()) {
    const std::string address = ParseAddress(text.AsString());
    if (address.empty()) continue;
    records.push_back({name, TypeOf(address), kTtl, address});
    records.push_back({ReverseName(address), Type::kPtr, kTtl, name.wire()});
  }
  for (const api::ServicePortView port : service.Ports()) AddPort(name, port, name, records);
}

// Without a name of its own an endpoint is known by its address, which is unique in the service: "10-244-1-7".
std::string HostnameOf(const api::EndpointView& endpoint, std::string_view address) {
  if (!endpoint.Hostname().empty()) return Lower(endpoint.Hostname());
  std::string name = FormatAddress(address);
  std::replace_if(
      name.begin(), name.end(), [](char c) { return c == '.' || c == ':'; }, '-');
  return name;
}

// Chapter 2.4. An endpoint that does not say whether it is ready is; one of a service that publishes unready addresses
// always says that it is.
void AddEndpoints(const Name& name, const api::EndpointSliceView& slice, std::vector<Record>& records) {
  for (const api::EndpointView endpoint : slice.Endpoints()) {
    if (!endpoint.Ready()) continue;
    for (const Value& text : endpoint.Addresses()) {
      const std::string address = ParseAddress(text.AsString());
      if (address.empty()) continue;
      const Name host = name.Under({HostnameOf(endpoint, address)});
      records.push_back({name, TypeOf(address), kTtl, address});
      records.push_back({host, TypeOf(address), kTtl, address});
      if (!endpoint.Hostname().empty()) records.push_back({ReverseName(address), Type::kPtr, kTtl, host.wire()});
      for (const api::EndpointPortView port : slice.Ports()) AddPort(name, port, host, records);
    }
  }
}

}  // namespace

std::vector<Record> RecordsOf(const Name& domain, const Value& object, const std::vector<Value>& slices) {
  const api::ServiceView service(object);
  const Name name = domain.Under({service.Name(), service.Namespace(), "svc"});
  std::vector<Record> records;
  if (service.IsExternalName()) {
    auto target = Name::Parse(service.ExternalName());
    if (target.ok()) records.push_back({name, Type::kCname, kTtl, target->wire()});
  } else if (!service.IsHeadless()) {
    AddClusterAddresses(name, service, records);
  } else {
    for (const Value& slice : slices) AddEndpoints(name, api::EndpointSliceView(slice), records);
  }
  // Two slices may hold the same endpoint while it moves from one to the other.
  const auto key = [](const Record& record) { return std::tie(record.name, record.type, record.data); };
  std::sort(records.begin(), records.end(), [&](const Record& a, const Record& b) { return key(a) < key(b); });
  records.erase(std::unique(records.begin(), records.end()), records.end());
  return records;
}

}  // namespace kp::dns
