// Gives Services of type LoadBalancer an address of the cloud, and takes it back.
// Source: k8s.io/cloud-provider/controllers/service.
#include "reference/api/views/service.h"

#include <set>

#include "reference/api/policy/load_balancing.h"
#include "reference/client/resources.h"
#include "reference/controllers/cloud/all.h"
#include "reference/controllers/framework/finalizers.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::ServiceView;
using api::Value;
using client::kServices;

constexpr std::string_view kFinalizer = "service.kubernetes.io/load-balancer-cleanup";

// Others look after those with a class.
bool WantsBalancer(const ServiceView& service) {
  return service.Type() == "LoadBalancer" && !service.IsBeingDeleted() && service.Spec()["loadBalancerClass"].is_null();
}

std::string AddressOf(const ServiceView& service) {
  const auto ingress = service.LoadBalancerIngress();
  return ingress.empty() ? "" : ingress[0]["ip"].str();
}

bool HasIpv4(const ServiceView& service) { return service.Spec()["ipFamilies"] != Arr({"IPv6"}); }

Write WithBalancer(const ServiceView& service, const Value& balancer) {
  return Write::Update(client::RefTo(kServices, service.object(), "status"),
                       service.object().With({"status", "loadBalancer"}, balancer));
}

// All Services are one key: no two may get the same address.
class CloudService : public Controller {
 public:
  explicit CloudService(const CloudOptions& options) : options_(options) {}

  std::string_view name() const override { return "service"; }
  std::vector<Watch> watches() const override {
    return {{kServices, [](const Change& change, const ClusterView&, Keys& keys) {
               const ServiceView service(change.object());
               if (service.Type() == "LoadBalancer" || service.HasFinalizer(kFinalizer)) keys.insert("services");
             }}};
  }

  Plan Reconcile(const ClusterView& view, const std::string&, WallTime) const override {
    Plan plan;
    const std::shared_ptr<const Cloud> cloud = options_.state();
    const std::vector<ServiceView> services = view.List<ServiceView>(kServices, "");
    std::set<std::string> used;
    for (const ServiceView& service : services) used.insert(AddressOf(service));
    for (const ServiceView& service : services) {
      if (WantsBalancer(service)) {
        Ensure(service, *cloud, used, plan);
      } else if (service.HasFinalizer(kFinalizer)) {
        Release(service, plan);
      }
    }
    return plan;
  }

 private:
  // The mark first: without it the address would not be taken back.
  void Ensure(const ServiceView& service, const Cloud& cloud, std::set<std::string>& used, Plan& plan) const {
    if (!service.HasFinalizer(kFinalizer)) {
      plan.Record(service.object(), "Normal", "EnsuringLoadBalancer", "Ensuring load balancer");
      const Value finalizers = service.Metadata()["finalizers"].Append(kFinalizer);
      plan.writes.push_back(Write::Update(client::RefTo(kServices, service.object()),
                                          service.object().With({"metadata", "finalizers"}, finalizers)));
      return;
    }
    const auto algorithm = api::BalancingAlgorithmOf(service);
    if (!algorithm.ok()) return Fail(service, algorithm.status().message(), plan);
    if (!HasIpv4(service)) return Fail(service, "the cloud has no addresses of IPv6", plan);
    const std::string mode = algorithm->has_value() ? "Proxy" : "VIP";
    const std::string wanted = service.Spec()["loadBalancerIP"].str();
    const std::string has = AddressOf(service);
    const bool keeps = !has.empty() && (wanted.empty() || wanted == has);
    if (keeps && service.LoadBalancerIngress()[0]["ipMode"].str() == mode) return;
    const std::string address = keeps ? has : Choose(cloud, wanted, used);
    if (address.empty()) {
      plan.RequeueAfter(options_.monitor_period);
      return Fail(service, "no address is free", plan);
    }
    used.insert(address);
    plan.writes.push_back(WithBalancer(service, Obj({{"ingress", Arr({Obj({{"ip", address}, {"ipMode", mode}})})}})));
    plan.writes.back().event = EventNote{service.object(), "Normal", "EnsuredLoadBalancer", "Ensured load balancer"};
  }

  static void Fail(const ServiceView& service, const std::string& why, Plan& plan) {
    plan.Record(service.object(), "Warning", "SyncLoadBalancerFailed",
                "Error syncing load balancer: failed to ensure load balancer: " + why);
  }

  static std::string Choose(const Cloud& cloud, const std::string& wanted, const std::set<std::string>& used) {
    if (!cloud.balancers) return "";
    if (!wanted.empty()) {
      const std::optional<uint32_t> address = ParseIpv4(wanted);
      return address && cloud.balancers->Contains(*address) && !used.contains(wanted) ? wanted : "";
    }
    for (uint32_t address = cloud.balancers->first; cloud.balancers->Contains(address); ++address) {
      const std::string text = FormatIpv4(address);
      if (!used.contains(text)) return text;
      if (address == cloud.balancers->last()) break;
    }
    return "";
  }

  // The address first: who still sees it in the status finds nobody else there.
  static void Release(const ServiceView& service, Plan& plan) {
    if (!AddressOf(service).empty()) {
      plan.Record(service.object(), "Normal", "DeletingLoadBalancer", "Deleting load balancer");
      plan.writes.push_back(WithBalancer(service, Value::EmptyObject()));
      return;
    }
    plan.writes.push_back(RemoveFinalizer(kServices, service.object(), kFinalizer));
    plan.writes.back().event = EventNote{service.object(), "Normal", "DeletedLoadBalancer", "Deleted load balancer"};
  }

  const CloudOptions options_;
};

}  // namespace

std::unique_ptr<Controller> MakeCloudService(const ControllerOptions& options) {
  return std::make_unique<CloudService>(options.cloud);
}

}  // namespace kp::controllers
