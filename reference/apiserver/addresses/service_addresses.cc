#include "reference/apiserver/addresses/service_addresses.h"

#include <algorithm>
#include <limits>

#include "reference/api/views/addresses.h"
#include "reference/apiserver/addresses/service_ranges.h"
#include "reference/apiserver/kinds/core/service_fields.h"
#include "reference/apiserver/storage/storage.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Cidr;
using api::Ip;
using api::IpFamily;
using api::Value;

namespace {

// From the first to the last address, which differ only in their last 32 bits.
using Span = std::pair<Ip, Ip>;

std::vector<Cidr> RangesOf(const std::string& text) {
  Result<std::vector<Cidr>> ranges = ParseServiceRanges(text);
  CHECK(ranges.ok()) << ranges.status().message();
  return *ranges;
}

constexpr uint32_t kExamplePort = 32768;
// Source: kubernetes pkg/registry/core/service/ipallocator/interfaces.go, ErrMismatchedNetwork.
constexpr char kOutside[] = "the provided network does not match the current range";

// https://kubernetes.io/docs/reference/networking/virtual-ips/#avoiding-collisions
uint32_t Band(uint32_t size) { return std::min(std::max(16u, size / 16), 256u); }

NumberRangeOptions IpOptions(const IpRange& range, const Cidr& primary) {
  NumberRangeOptions options{.key = "/registry/ranges/serviceips", .first = 1, .last = range.size() - 2};
  options.kept_for_requests = Band(range.size());
  // default/kubernetes has it for ever.
  if (primary.first.is_v4()) options.taken = {1};
  return options;
}

NumberRangeOptions PortOptions(const ServiceAddressOptions& options) {
  const auto first = static_cast<uint32_t>(options.node_port_first);
  const auto last = static_cast<uint32_t>(options.node_port_last);
  const uint32_t size = last - first + 1;
  return {.key = "/registry/ranges/servicenodeports",
          .first = first,
          .last = last,
          .kept_for_requests = size < 16 ? 0 : std::min(std::max(16u, size / 32), 128u)};
}

// The numbers are the last 32 bits of the addresses.
NumberRangeOptions BlockOptions(const Ip& block, const Cidr& primary) {
  NumberRangeOptions options{
      .key = "/registry/ranges/moreserviceips", .first = 0, .last = std::numeric_limits<uint32_t>::max()};
  if (!block.is_v4()) options.key += "-" + block.ToString();
  if (primary.first.WithLow(0) == block) options.taken = {primary.first.Next().low()};
  return options;
}

// Ranges of addresses lie within each other, or apart. What is in `known` is not to be counted twice.
std::vector<Span> Without(const IpRange& known, const std::vector<Cidr>& ranges) {
  std::vector<Span> left;
  const auto add = [&left](uint32_t first, uint32_t last) {
    if (first <= last) left.emplace_back(first, last);
  };
  for (const Cidr& each : ranges) {
    const IpRange range = *IpRange::Parse(each.ToString());
    if (known.first() <= range.first() && range.last() <= known.last()) continue;
    if (range.last() < known.first() || known.last() < range.first()) {
      add(range.first(), range.last());
    } else {
      add(range.first(), known.first() - 2);
      add(known.last() + 2, range.last());
    }
  }
  return left;
}

// The last span is used first. IPv6 has no broadcast address. Of a larger range, only the first 2^32 addresses are
// chosen from; the others can be asked for.
std::vector<Span> SpansOfIpv6(const std::vector<Cidr>& ranges) {
  std::vector<Span> low;
  std::vector<Span> high;
  for (const Cidr& range : ranges) {
    const uint32_t count = range.last().low() - range.first.low();
    const uint32_t kept = std::min(Band(std::min(count, 1U << 20) + 1), count);
    const auto at = [&range](uint32_t number) { return range.first.WithLow(range.first.low() + number); };
    if (kept > 0) low.emplace_back(at(1), at(kept));
    if (kept < count) high.emplace_back(at(kept + 1), at(count));
  }
  low.insert(low.end(), high.begin(), high.end());
  return low;
}

template <typename T>
bool Holds(const std::vector<T>& list, const T& item) {
  return std::ranges::find(list, item) != list.end();
}

// What a port asks for. In a new Service, ports of one number (TCP and UDP) share that of the node.
uint32_t AskedNodePort(const Value& ports, size_t index, bool is_new) {
  Value asked = ports[index]["nodePort"];
  for (const Value& port : ports.items()) {
    if (is_new && asked.AsInt() == 0 && port["port"] == ports[index]["port"]) asked = port["nodePort"];
  }
  return static_cast<uint32_t>(asked.AsInt());
}

}  // namespace

struct ServiceAddresses::Work {
  Value service;
  bool is_new;
  Addresses had;
  Addresses added;
  Completion<ApiResult<Allocation>> done;
  bool preview = false;
  size_t place = 0;  // in ipFamilies and clusterIPs

  IpFamily family() const {
    return api::ParseIpFamily(service["spec"]["ipFamilies"][place].AsString()).value_or(IpFamily::kIpv4);
  }
};

ServiceAddresses::ServiceAddresses(runtime::Env& env, client::EtcdClient& store, const ServiceAddressOptions& options)
    : env_(env),
      store_(store),
      own_(RangesOf(options.cidr)),
      more_ranges_(options.more_ranges),
      ports_(env, store, PortOptions(options)) {
  const auto ipv4 = std::ranges::find(own_, IpFamily::kIpv4, &Cidr::family);
  if (ipv4 == own_.end()) return;
  range_ = *IpRange::Parse(ipv4->ToString());
  ips_.emplace(env, store, IpOptions(*range_, own_[0]));
}

NumberRange& ServiceAddresses::BlockOf(const Ip& address) {
  const Ip block = address.WithLow(0);
  return blocks_.try_emplace(block, env_, store_, BlockOptions(block, own_[0])).first->second;
}

std::optional<uint32_t> ServiceAddresses::NumberOf(std::string_view address) const {
  return range_ ? range_->NumberOf(address) : std::nullopt;
}

std::vector<Cidr> ServiceAddresses::MoreRanges(IpFamily family) const {
  std::vector<Cidr> ranges = more_ranges_ ? more_ranges_() : std::vector<Cidr>();
  if (family == IpFamily::kIpv6) ranges.insert(ranges.end(), own_.begin(), own_.end());
  std::erase_if(ranges, [family](const Cidr& range) {
    return range.family() != family || (range.first.is_v4() && !IpRange::Parse(range.ToString()).ok());
  });
  return ranges;
}

Addresses ServiceAddresses::Of(const Value& service) const {
  Addresses out;
  for (const Ip& address : NeedsClusterIp(service) ? api::ClusterIpsOf(service) : std::vector<Ip>()) {
    if (const auto number = NumberOf(address.ToString())) {
      out.ips.push_back(*number);
    } else {
      out.more_ips.push_back(address);
    }
  }
  const auto add = [&](const Value& port) {
    const auto number = static_cast<uint32_t>(port.AsInt());
    if (number && !Holds(out.ports, number)) out.ports.push_back(number);
  };
  if (MayHaveNodePorts(service)) {
    for (const Value& port : service["spec"]["ports"].items()) add(port["nodePort"]);
  }
  if (NeedsHealthCheck(service)) add(service["spec"]["healthCheckNodePort"]);
  return out;
}

void ServiceAddresses::Release(const Value& old, const Value& service) {
  const Addresses before = Of(old);
  const Addresses now = Of(service);
  Addresses out;
  for (uint32_t ip : before.ips) {
    if (!Holds(now.ips, ip)) out.ips.push_back(ip);
  }
  for (const Ip& ip : before.more_ips) {
    if (!Holds(now.more_ips, ip)) out.more_ips.push_back(ip);
  }
  for (uint32_t port : before.ports) {
    if (!Holds(now.ports, port)) out.ports.push_back(port);
  }
  Return(out);
}

void ServiceAddresses::Return(const Addresses& addresses) {
  for (uint32_t ip : addresses.ips) ips_->Release(ip);
  for (const Ip& ip : addresses.more_ips) BlockOf(ip).Release(ip.low());
  for (uint32_t port : addresses.ports) ports_.Release(port);
}

void ServiceAddresses::Allocate(const Value& service, const Value& old, Completion<ApiResult<Allocation>> done) {
  auto work = std::make_shared<Work>();
  *work = {.service = service, .is_new = old.is_null(), .had = Of(old), .done = std::move(done)};
  AssignIp(work);
}

void ServiceAddresses::Preview(const Value& service, const Value& old, Completion<ApiResult<Allocation>> done) {
  auto work = std::make_shared<Work>();
  *work = {.service = service, .is_new = old.is_null(), .had = Of(old), .done = std::move(done), .preview = true};
  AssignIp(work);
}

// Source: kubernetes pkg/registry/core/service/ipallocator, DryRun.
void ServiceAddresses::TakeIp(const Work& work, std::optional<uint32_t> asked, Completion<Result<uint32_t>> done) {
  if (!work.preview) return ips_->Allocate(asked, std::move(done));
  done(asked.value_or(0));
}

// Source: kubernetes pkg/registry/core/service/portallocator/operation.go.
void ServiceAddresses::TakePort(const Work& work, uint32_t asked, Completion<Result<uint32_t>> done) {
  if (!work.preview) return ports_.Allocate(asked ? std::optional(asked) : std::nullopt, std::move(done));
  if (asked) return ports_.Check(asked, std::move(done));
  const std::vector<uint32_t>& ports = work.added.ports;
  done(1 + (ports.empty() ? kExamplePort : *std::ranges::max_element(ports)));
}

void ServiceAddresses::Fail(const std::shared_ptr<Work>& work, const Status& status, api::FieldCause cause) {
  if (!work->preview) Return(work->added);
  const bool asked_wrong = status.code() == Code::kAlreadyExists || status.code() == Code::kOutOfRange;
  const std::string_view name = work->service["metadata"]["name"].AsString();
  if (asked_wrong) return work->done(ApiStatus::Invalid("", "Service", name, {std::move(cause)}));
  if (status.code() == Code::kResourceExhausted) {
    return work->done(ApiStatus::InternalError("failed to allocate for the service: " + status.message()));
  }
  work->done(StoreError(status));
}

namespace {

api::FieldCause IpCause(const std::string& asked, const Status& status) {
  const std::string why = status.code() == Code::kAlreadyExists ? "provided IP is already allocated"
                          : status.code() == Code::kOutOfRange  ? kOutside
                                                                : status.message();
  return api::InvalidCause("spec.clusterIPs", api::Arr({asked}), "failed to allocate IP " + asked + ": " + why);
}

}  // namespace

void ServiceAddresses::AssignIp(const std::shared_ptr<Work>& work) {
  const Value& spec = work->service["spec"];
  if (!NeedsClusterIp(work->service) || work->place >= spec["ipFamilies"].size()) return AssignPorts(work, 0);
  const std::string asked = spec["clusterIPs"][work->place].str();
  const std::optional<uint32_t> number = NumberOf(asked);
  const std::optional<Ip> address = Ip::Parse(asked);
  const bool kept = number ? Holds(work->had.ips, *number) : address && Holds(work->had.more_ips, *address);
  if (kept) return SetIp(work, asked);
  if (work->family() == IpFamily::kIpv6 || !range_) return AssignIpElsewhere(work, asked);
  if (!asked.empty() && !number) return AssignIpElsewhere(work, asked);
  TakeIp(*work, number, [this, work, asked](Result<uint32_t> ip) {
    const bool is_full = ip.status().code() == Code::kResourceExhausted;
    if (is_full && !MoreRanges(IpFamily::kIpv4).empty()) return AssignIpElsewhere(work, asked);
    if (!ip.ok()) return Fail(work, ip.status(), IpCause(asked, ip.status()));
    work->added.ips.push_back(*ip);
    SetIp(work, range_->At(*ip));
  });
}

void ServiceAddresses::AssignIpElsewhere(const std::shared_ptr<Work>& work, const std::string& asked) {
  const bool is_ipv4 = work->family() == IpFamily::kIpv4;
  const std::vector<Cidr> ranges = is_ipv4 && !range_ ? std::vector<Cidr>() : MoreRanges(work->family());
  if (asked.empty() && work->preview && !ranges.empty()) return SetIp(work, ranges.back().first.ToString());
  if (asked.empty()) return AssignIpWithin(work, is_ipv4 && range_ ? Without(*range_, ranges) : SpansOfIpv6(ranges));
  const Ip address = Ip::Parse(asked).value_or(Ip());
  const auto has_it = [&](const Cidr& range) {
    const bool is_broadcast = is_ipv4 && address == range.last();
    return range.Contains(address) && address != range.first && !is_broadcast;
  };
  if (std::ranges::none_of(ranges, has_it)) {
    const Status outside(Code::kOutOfRange, kOutside);
    return Fail(work, outside, IpCause(asked, outside));
  }
  if (work->preview) return SetIp(work, asked);
  BlockOf(address).Allocate(address.low(), [this, work, asked, address](const Result<uint32_t>& ip) {
    if (!ip.ok()) return Fail(work, ip.status(), IpCause(asked, ip.status()));
    work->added.more_ips.push_back(address);
    SetIp(work, asked);
  });
}

// Any of the last span that has one left.
void ServiceAddresses::AssignIpWithin(const std::shared_ptr<Work>& work, std::vector<Span> spans) {
  const Status full(Code::kResourceExhausted, "range is full");
  if (spans.empty()) return Fail(work, full, IpCause("", full));
  const Span span = spans.back();
  spans.pop_back();
  const auto then = [this, work, spans, block = span.first](const Result<uint32_t>& ip) {
    if (ip.status().code() == Code::kResourceExhausted) return AssignIpWithin(work, spans);
    if (!ip.ok()) return Fail(work, ip.status(), IpCause("", ip.status()));
    work->added.more_ips.push_back(block.WithLow(*ip));
    SetIp(work, block.WithLow(*ip).ToString());
  };
  BlockOf(span.first).AllocateWithin(span.first.low(), span.second.low(), then);
}

void ServiceAddresses::SetIp(const std::shared_ptr<Work>& work, const std::string& address) {
  const Value had = work->service["spec"]["clusterIPs"];
  if (had[work->place].empty()) {
    const Value all = work->place == 0 ? api::Arr({address}) : api::Arr({had[0], address});
    work->service = work->service.With({"spec", "clusterIP"}, all[0]).With({"spec", "clusterIPs"}, all);
  }
  ++work->place;
  AssignIp(work);
}

void ServiceAddresses::AssignPorts(const std::shared_ptr<Work>& work, size_t index) {
  const Value ports = work->service["spec"]["ports"];
  if (!MayHaveNodePorts(work->service) || index >= ports.size()) return AssignHealthCheckPort(work);
  const uint32_t asked = AskedNodePort(ports, index, work->is_new);
  if (ports[index]["nodePort"].AsInt() == 0 && !NeedsNodePorts(work->service)) return AssignPorts(work, index + 1);
  const auto next = [this, work, index, ports](uint32_t port) {
    const Value with = ports[index].With("nodePort", static_cast<int64_t>(port));
    work->service = work->service.With({"spec", "ports"}, ports.WithItem(index, with));
    AssignPorts(work, index + 1);
  };
  AssignPort(work, asked, "spec.ports[" + std::to_string(index) + "].nodePort", next);
}

void ServiceAddresses::AssignHealthCheckPort(const std::shared_ptr<Work>& work) {
  const auto finish = [this, work] {
    if (work->preview) work->added = {};
    work->done(Allocation{.object = work->service, .cancel = [this, added = work->added] { Return(added); }});
  };
  if (!NeedsHealthCheck(work->service)) return finish();
  const auto asked = static_cast<uint32_t>(work->service["spec"]["healthCheckNodePort"].AsInt());
  const auto has_it = [asked](const Value& port) { return asked != 0 && port["nodePort"].AsInt() == asked; };
  if (std::ranges::any_of(work->service["spec"]["ports"].items(), has_it)) {
    const Status taken(Code::kAlreadyExists, "provided port is already allocated");
    return Fail(work, taken,
                api::InvalidCause("spec.healthCheckNodePort", static_cast<int64_t>(asked), taken.message()));
  }
  AssignPort(work, asked, "spec.healthCheckNodePort", [work, finish](uint32_t port) {
    work->service = work->service.With({"spec", "healthCheckNodePort"}, static_cast<int64_t>(port));
    finish();
  });
}

// `asked` is 0 for any. One that the Service has already stays: TCP and UDP may share a number.
void ServiceAddresses::AssignPort(const std::shared_ptr<Work>& work, uint32_t asked, const std::string& field,
                                  const std::function<void(uint32_t)>& then) {
  if (asked && (Holds(work->had.ports, asked) || Holds(work->added.ports, asked))) return then(asked);
  TakePort(*work, asked, [this, work, asked, field, then](Result<uint32_t> port) {
    if (!port.ok()) {
      const bool taken = port.status().code() == Code::kAlreadyExists;
      const std::string why =
          taken ? "provided port is already allocated"
                : "provided port is not in the valid range. The range of valid ports is " + port.status().message();
      return Fail(work, port.status(), api::InvalidCause(field, static_cast<int64_t>(asked), why));
    }
    work->added.ports.push_back(*port);
    then(*port);
  });
}

}  // namespace kp::apiserver
