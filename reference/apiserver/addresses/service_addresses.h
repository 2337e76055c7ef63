// Hands out the cluster IPs and node ports of Services, and takes them back.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/cidr.h"
#include "reference/api/value.h"
#include "reference/apiserver/addresses/ip_range.h"
#include "reference/apiserver/addresses/number_range.h"
#include "reference/apiserver/storage/allocator.h"
#include "reference/base/completion.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

struct ServiceAddressOptions {
  std::string cidr = "10.96.0.0/16";  // see ParseServiceRanges
  int node_port_first = 30000;
  int node_port_last = 32767;
  // Further ranges, of ServiceCIDRs, as they are now; null: there are none.
  std::function<std::vector<api::Cidr>()> more_ranges = nullptr;
};

// What belongs to one Service.
struct Addresses {
  std::vector<uint32_t> ips;      // numbers in the server's own range of IPv4
  std::vector<api::Ip> more_ips;  // all other addresses
  std::vector<uint32_t> ports;
};

class ServiceAddresses : public Allocator {
 public:
  ServiceAddresses(runtime::Env& env, client::EtcdClient& store, const ServiceAddressOptions& options);

  void Allocate(const api::Value& service, const api::Value& old, Completion<api::ApiResult<Allocation>> done) override;
  void Preview(const api::Value& service, const api::Value& old, Completion<api::ApiResult<Allocation>> done) override;
  void Release(const api::Value& old, const api::Value& service) override;

 private:
  struct Work;
  void Return(const Addresses& addresses);
  void TakeIp(const Work& work, std::optional<uint32_t> asked, Completion<Result<uint32_t>> done);
  void TakePort(const Work& work, uint32_t asked, Completion<Result<uint32_t>> done);
  Addresses Of(const api::Value& service) const;
  std::optional<uint32_t> NumberOf(std::string_view address) const;
  // The next one of the Service's families, or else its ports.
  void AssignIp(const std::shared_ptr<Work>& work);
  // Outside of `range_`; `asked` is empty for any.
  void AssignIpElsewhere(const std::shared_ptr<Work>& work, const std::string& asked);
  void AssignIpWithin(const std::shared_ptr<Work>& work, std::vector<std::pair<api::Ip, api::Ip>> spans);
  void SetIp(const std::shared_ptr<Work>& work, const std::string& address);
  // Those outside of `range_`, and those that overlap it.
  std::vector<api::Cidr> MoreRanges(api::IpFamily family) const;
  // Has the last 32 bits of the addresses that share all others with this one.
  NumberRange& BlockOf(const api::Ip& address);
  void AssignPorts(const std::shared_ptr<Work>& work, size_t index);
  void AssignHealthCheckPort(const std::shared_ptr<Work>& work);
  void AssignPort(const std::shared_ptr<Work>& work, uint32_t asked, const std::string& field,
                  const std::function<void(uint32_t)>& then);
  void Fail(const std::shared_ptr<Work>& work, const Status& status, api::FieldCause cause);

  runtime::Env& env_;
  client::EtcdClient& store_;
  std::vector<api::Cidr> own_;
  std::optional<IpRange> range_;  // of them, that of IPv4
  std::function<std::vector<api::Cidr>()> more_ranges_;
  std::optional<NumberRange> ips_;  // of `range_`
  std::map<api::Ip, NumberRange> blocks_;
  NumberRange ports_;
};

}  // namespace kp::apiserver
