// The ranges that Services get addresses from (ServiceCIDR), and an IPAddress for each address that a Service has.
// Sources: kubernetes pkg/controller/servicecidrs, pkg/registry/core/service/ipallocator.
#include <algorithm>
#include <optional>

#include "reference/api/views/addresses.h"
#include "reference/api/views/conditions.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/conditions.h"
#include "reference/controllers/framework/finalizers.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::MetadataView;
using api::Obj;
using api::Value;
using client::kIPAddresses;
using client::kServiceCIDRs;
using client::kServices;

constexpr char kFinalizer[] = "networking.k8s.io/service-cidr-finalizer";
constexpr char kFamily[] = "ipaddress.kubernetes.io/ip-family";
constexpr char kManager[] = "ipaddress.kubernetes.io/managed-by";
constexpr char kAllocator[] = "ipallocator.k8s.io";
// API servers may hand out addresses until they know that the range goes. Upstream gives them ten times as long.
constexpr Duration kDeletionGrace = 1s;

bool Holds(const Value& range, std::string_view address) {
  const std::optional<api::Ip> number = api::Ip::Parse(address);
  return number && std::ranges::any_of(range["spec"]["cidrs"].items(), [number](const Value& cidr) {
           const auto parsed = api::Cidr::Parse(cidr.AsString());
           return parsed && parsed->Contains(*number);
         });
}

bool IsOfService(const Value& address) { return address["metadata"]["labels"][kManager].AsString() == kAllocator; }

// An address would be in no range any more.
bool IsNeeded(const ClusterView& view, const Value& range) {
  const std::vector<Value> ranges = view.List(kServiceCIDRs, "");
  for (const Value& address : view.List(kIPAddresses, "")) {
    const std::string name(MetadataView(address).Name());
    const auto holds = [&name](const Value& each) { return Holds(each, name); };
    if (IsOfService(address) && Holds(range, name) && std::ranges::count_if(ranges, holds) == 1) return true;
  }
  return false;
}

class ServiceCidrController : public Controller {
 public:
  std::string_view name() const override { return "service-cidr"; }
  std::vector<Watch> watches() const override { return {{kServiceCIDRs, WakeAll}, {kIPAddresses, WakeEnding}}; }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    Plan plan;
    const MetadataView range(view.Get(kServiceCIDRs, key));
    if (range.IsAbsent()) return plan;
    if (range.IsBeingDeleted()) {
      End(view, range, now, plan);
    } else if (!range.HasFinalizer(kFinalizer)) {
      const Value& finalizers = range.Metadata()["finalizers"];
      const Value all = finalizers.is_null() ? Arr({kFinalizer}) : finalizers.Append(kFinalizer);
      plan.writes.push_back(Write::Update(client::RefTo(kServiceCIDRs, range.object()),
                                          range.object().With({"metadata", "finalizers"}, all)));
    } else {
      SetReady(range.object(), NewCondition("Ready", "True", "", "Kubernetes Service CIDR is ready", now), plan);
    }
    return plan;
  }

 private:
  static void WakeAll(const Change&, const ClusterView& view, Keys& keys) {
    for (const Value& range : view.List(kServiceCIDRs, "")) keys.insert(client::KeyOf(range));
  }
  static void WakeEnding(const Change&, const ClusterView& view, Keys& keys) {
    for (const MetadataView& range : view.List<MetadataView>(kServiceCIDRs, "")) {
      if (range.IsBeingDeleted()) keys.insert(client::KeyOf(range.object()));
    }
  }

  static void SetReady(const Value& range, const Value& condition, Plan& plan) {
    const Value& before = api::ConditionOf(range, "Ready");
    if (before["status"] == condition["status"] && before["message"] == condition["message"]) return;
    plan.SetStatus(kServiceCIDRs, range,
                   range["status"].With("conditions", WithCondition(range["status"]["conditions"], condition)));
  }

  static void End(const ClusterView& view, const MetadataView& range, WallTime now, Plan& plan) {
    if (!range.HasFinalizer(kFinalizer)) return;
    if (IsNeeded(view, range.object())) {
      return SetReady(range.object(),
                      NewCondition("Ready", "False", "Terminating",
                                   "There are still IPAddresses referencing the ServiceCIDR, please remove them or "
                                   "create a new ServiceCIDR",
                                   now),
                      plan);
    }
    const Duration left = *range.DeletionTimestamp() + kDeletionGrace - now;
    if (left > Duration(0)) return plan.RequeueAfter(left);
    plan.writes.push_back(RemoveFinalizer(kServiceCIDRs, range.object(), kFinalizer));
  }
};

Value NewAddress(const std::string& address, const MetadataView& service) {
  const Value labels = Obj({{kFamily, ParseIpv4(address) ? "IPv4" : "IPv6"}, {kManager, kAllocator}});
  const Value owner =
      Obj({{"group", ""}, {"resource", "services"}, {"namespace", service.Namespace()}, {"name", service.Name()}});
  return Obj({{"apiVersion", "networking.k8s.io/v1"},
              {"kind", "IPAddress"},
              {"metadata", Obj({{"name", address}, {"labels", labels}})},
              {"spec", Obj({{"parentRef", owner}})}});
}

bool Has(const Value& service, std::string_view address) {
  return std::ranges::any_of(api::ClusterIpsOf(service),
                             [address](const api::Ip& own) { return own.ToString() == address; });
}

// Keys are Services, "namespace/name", which may lack an IPAddress, and addresses, which may be nobody's any more.
class ServiceAddressObjects : public Controller {
 public:
  std::string_view name() const override { return "service-ipaddress"; }
  std::vector<Watch> watches() const override { return {{kServices, WakeBoth}, {kIPAddresses, WakeOwner}}; }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    if (key.find('/') == std::string::npos) {
      const Value& address = view.Get(kIPAddresses, key);
      if (IsOfService(address) && !Has(view.Get(kServices, OwnerOf(address)), key))
        plan.writes.push_back(Write::DeleteThis(kIPAddresses, address));
      return plan;
    }
    const MetadataView service(view.Get(kServices, key));
    for (const api::Ip& address : api::ClusterIpsOf(service.object())) {
      const std::string name = address.ToString();
      const Value& object = view.Get(kIPAddresses, name);
      // That of a deleted Service is about to go, which wakes only its owner.
      if (IsOfService(object) && OwnerOf(object) != key) plan.RequeueAfter(1s);
      const bool is_there = !object.is_null();
      if (!is_there) plan.writes.push_back(Write::Create({kIPAddresses, "", "", ""}, NewAddress(name, service)));
    }
    return plan;
  }

 private:
  static std::string OwnerOf(const Value& address) {
    const Value& owner = address["spec"]["parentRef"];
    return client::MakeKey(owner["namespace"].AsString(), owner["name"].AsString());
  }
  static void WakeBoth(const Change& change, const ClusterView& view, Keys& keys) {
    if (change.old["spec"]["clusterIPs"] == change.now["spec"]["clusterIPs"]) return;
    WakeItself(change, view, keys);
    for (const api::Ip& address : api::ClusterIpsOf(change.old)) keys.insert(address.ToString());
  }
  static void WakeOwner(const Change& change, const ClusterView&, Keys& keys) {
    if (!IsOfService(change.object())) return;
    keys.insert(std::string(MetadataView(change.object()).Name()));
    keys.insert(OwnerOf(change.object()));
  }
};

}  // namespace

std::unique_ptr<Controller> MakeServiceCidrController(const ControllerOptions&) {
  return std::make_unique<ServiceCidrController>();
}

std::unique_ptr<Controller> MakeServiceAddressObjects(const ControllerOptions&) {
  return std::make_unique<ServiceAddressObjects>();
}

}  // namespace kp::controllers
