#include "conformance/guest/health/network.h"

#include <algorithm>
#include <memory>

#include "conformance/guest/health/evidence.h"
#include "conformance/guest/health/network_matrix.h"
#include "conformance/guest/health/node_pods.h"
#include "conformance/guest/health/path_meter.h"
#include "conformance/guest/health/pod_ranges.h"
#include "conformance/guest/health/tls_clients.h"
#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::conformance::health {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr size_t kMostNameServers = 4;

bool CanSend(const Visit& visit) { return visit.tools != Tools::kNone && !visit.client.is_null(); }

// A mesh injects a proxy, which may refuse all traffic from outside of the mesh.
bool MayRedirectTraffic(const Value& server) {
  return server["spec"]["containers"].size() + server["spec"]["initContainers"].size() > 1;
}

class Network {
 public:
  Network(Examination& exam, const Visits& visits) : exam_(exam), visits_(visits) {}

  void Check() {
    exam_.AwaitOthers([&] { return std::ranges::all_of(visits_.all, &Visit::is_prepared); });
    for (const Visit& visit : visits_.all) {
      if (!visit.server.is_null()) servers_.push_back(visit.server);
    }
    if (std::ranges::any_of(visits_.all, CanSend) && OpenNamespace()) TryPaths();
    for (const ReachTarget& target : exam_.options().reach) {
      const auto leads_there = [&](const NetworkPath& path) {
        return path.route.component == "egress" && !path.is_untried;
      };
      if (std::ranges::none_of(paths_, leads_there))
        exam_.LeaveOut(Weight::kEssential, target.text, "no pod could try it");
    }
    has_ended_ = true;
  }

  bool has_ended() const { return has_ended_; }
  const std::vector<NetworkPath>& paths() const { return paths_; }

 private:
  void TryPaths() {
    ReadResolver();
    CreateServices();
    paths_ = PlanPaths(exam_, visits_, setting_);
    if (!setting_.moving.is_null())
      Append(PathsToMovingService(visits_, setting_, servers_.front(), "to a Service with one pod"));
    EstablishPaths(exam_, visits_, paths_);
    MeasurePaths(exam_, visits_, paths_);
    const auto is_broken = [](const NetworkPath& path) {
      return path.route.need == Route::Need::kRequired && (path.is_dead() || path.is_lossy());
    };
    if (!setting_.moving.is_null() && std::ranges::none_of(paths_, is_broken)) MoveService();
    ForgetDeletedPods();
    JudgePaths(exam_, paths_);
    ExplainByPodRanges(exam_, visits_);
    ExplainDns();
    NoteLimits();
  }

  void Append(const std::vector<NetworkPath>& more) { paths_.insert(paths_.end(), more.begin(), more.end()); }

  // Policies add up, so one more opens the paths whatever else the namespace denies. Returns false if that is refused.
  bool OpenNamespace() {
    setting_.is_guarded = std::ranges::any_of(servers_, MayRedirectTraffic);
    if (exam_.Read(exam_.site().PathOf(client::kNetworkPolicies))["items"].empty()) return true;
    const Value apps =
        Obj({{"key", "app"}, {"operator", "In"}, {"values", Arr({exam_.name(), exam_.name() + "-client"})}});
    const Value selector = Obj({{"matchExpressions", Arr({apps})}});
    const auto allow = [&](const Value& ingress, const Value& egress) {
      const Value spec = Obj({{"podSelector", selector}, {"ingress", ingress}, {"egress", egress}});
      return exam_.Create(client::kNetworkPolicies, ObjectNamed(exam_.name()).With("spec", spec));
    };
    if (allow(Arr({Value::EmptyObject()}), Arr({Value::EmptyObject()})).ok()) return true;
    setting_.is_isolated = setting_.is_guarded = true;
    const Value peers = Arr({Obj({{"podSelector", selector}})});
    const Value dns = Arr({Obj({{"protocol", "UDP"}, {"port", 53}}), Obj({{"protocol", "TCP"}, {"port", 53}})});
    const Response made = allow(Arr({Obj({{"from", peers}})}), Arr({Obj({{"to", peers}}), Obj({{"ports", dns}})}));
    if (!made.ok()) exam_.LeaveOut(Weight::kEssential, "the network", made.error());
    return made.ok();
  }

  // The path of the search list is the only place where a pod learns the cluster's domain.
  void ReadResolver() {
    const Visit& visit = *std::ranges::find_if(visits_.all, CanSend);
    const Response ran = RunIn(exam_, visit.client, ImageCommand(exam_, {"cat", "/etc/resolv.conf"}));
    std::string text = ran.ok() ? (*ran)["output"].str() : "";
    std::ranges::replace(text, '\n', ' ');
    for (std::string_view word : Split(text, ' ')) {
      if (setting_.domain.empty() && ConsumePrefix(word, exam_.site().ns + ".svc.")) setting_.domain = word;
    }
    if (setting_.domain.ends_with('.')) setting_.domain.pop_back();
    if (!exam_.options().is_thorough) return;
    dns_ = BackendsOf(exam_, "kube-system", "kube-dns");
    setting_.name_servers = dns_.ready;
    setting_.name_servers.resize(std::min(dns_.ready.size(), kMostNameServers));
  }

  Value CreateService(const std::string& suffix, const char* what, const Value& spec) {
    const Response made = exam_.Create(client::kServices, ObjectNamed(exam_.name() + suffix).With("spec", spec));
    if (!made.ok()) exam_.LeaveOut(suffix.empty() ? Weight::kEssential : Weight::kFurther, what, made.error());
    return made.ok() ? *made : Value();
  }

  void CreateServices() {
    setting_.api = exam_.Read("/api/v1/namespaces/default/services/kubernetes");
    const Value selector = Obj({{"app", exam_.name()}});
    const Value ports =
        Arr({Obj({{"name", "http"}, {"port", 80}}), Obj({{"name", "udp"}, {"port", 80}, {"protocol", "UDP"}})});
    // An injected container may keep a pod from being ready.
    const bool are_ready =
        std::ranges::all_of(servers_, [](const Value& pod) { return api::HasCondition(pod, "Ready", "True"); });
    const Value spec = Obj({{"selector", selector}, {"ports", ports}, {"publishNotReadyAddresses", !are_ready}});
    const bool is_dual =
        std::ranges::all_of(servers_, [](const Value& pod) { return pod["status"]["podIPs"].size() > 1; });
    setting_.all =
        CreateService("", "Services and DNS", is_dual ? spec.With("ipFamilyPolicy", "PreferDualStack") : spec);
    if (setting_.all.is_null()) return;
    setting_.local = CreateService("-local", "hairpin traffic", spec.With("internalTrafficPolicy", "Local"));
    setting_.headless = CreateService("-headless", "headless Services", spec.With("clusterIP", "None"));
    if (exam_.options().is_thorough) {
      setting_.exposed =
          CreateService("-exposed", "node ports", spec.With("type", "NodePort").With("ports", Arr({ports[0]})));
      if (servers_.size() > 1)
        setting_.moving =
            CreateService("-moving", "changes of Services", spec.With("selector", SelectorOf(servers_.front())));
      const std::string full_name = exam_.name() + "." + exam_.site().ns + ".svc." + setting_.domain;
      if (!setting_.domain.empty()) {
        setting_.alias = CreateService("-alias", "ExternalName Services",
                                       Obj({{"type", "ExternalName"}, {"externalName", full_name}}));
      }
    }
    // A lookup before this would leave a negative answer in the caches.
    if (AwaitEndpoints(setting_.all) && (setting_.headless.is_null() || AwaitEndpoints(setting_.headless))) return;
    setting_ = {.api = setting_.api, .is_isolated = setting_.is_isolated, .is_guarded = setting_.is_guarded};
  }

  static Value SelectorOf(const Value& server) { return Value().With(kServerLabel, NameOf(server)); }

  bool AwaitEndpoints(const Value& service) {
    const auto has_all = [&] {
      const Backends backends = BackendsOf(exam_, exam_.site().ns, NameOf(service));
      return !backends.is_known || backends.ready.size() >= servers_.size();
    };
    const auto is_explained = [&] {
      return std::ranges::any_of(exam_.troubles(),
                                 [](const Trouble& each) { return each.component.starts_with("controller"); });
    };
    if (exam_.AwaitSlow([&] { return has_all() || is_explained(); }) && has_all()) return true;
    if (!is_explained())
      exam_.Fail({"controllers", "the EndpointSlice controller does not add running pods to their Service"});
    return false;
  }

  void MoveService() {
    const Value patch = Value().With({"spec", "selector"}, SelectorOf(servers_.back()));
    const Response moved = CallDirectly(
        exam_.cluster(), {"PATCH", exam_.site().PathOf(client::kServices, NameOf(setting_.moving)), patch});
    if (!moved.ok()) return exam_.LeaveOut(Weight::kFurther, "changes of Services", moved.error().message());
    std::vector<NetworkPath> paths =
        PathsToMovingService(visits_, setting_, servers_.back(), "to a Service whose pod was replaced");
    EstablishPaths(exam_, visits_, paths);
    Append(paths);
  }

  // A pod that an eviction or an autoscaler has taken away breaks all paths through Services, too.
  void ForgetDeletedPods() {
    if (std::ranges::none_of(paths_, [](const NetworkPath& path) { return path.is_dead() || path.is_lossy(); })) return;
    for (const Value& server : servers_) {
      const Response now = exam_.Get(exam_.site().PathOf(client::kPods, NameOf(server)));
      if (!now.status().IsNotFound() && !(now.ok() && (*now)["metadata"].Has("deletionTimestamp"))) continue;
      exam_.LeaveOut(Weight::kEssential, "the network",
                     "the pod on " + server["spec"]["nodeName"].str() + " was deleted");
      paths_.clear();
    }
  }

  void ExplainDns() {
    const auto trouble = std::ranges::find(exam_.troubles(), "dns", &Trouble::component);
    if (trouble == exam_.troubles().end()) return;
    const auto index = static_cast<size_t>(trouble - exam_.troubles().begin());
    const std::string node = trouble->node;
    std::vector<std::string> lines;
    const Visit& visit = *std::ranges::find(visits_.all, node, &Visit::name);
    const Response ran = RunIn(exam_, visit.client, ImageCommand(exam_, {"cat", "/etc/resolv.conf"}));
    if (ran.ok()) lines.push_back("/etc/resolv.conf on " + node + ": " + Condense((*ran)["output"].AsString()));
    if (const std::string policy = visit.client["spec"]["dnsPolicy"].str(); policy != "ClusterFirst") {
      lines.push_back("admission has set the dnsPolicy " + policy);
    }
    const Value service =
        exam_.options().is_thorough ? exam_.Read("/api/v1/namespaces/kube-system/services/kube-dns") : Value();
    if (!service.is_null()) {
      lines.push_back("the Service kube-system/kube-dns has the address " + service["spec"]["clusterIP"].str() +
                      " and " + std::to_string(dns_.ready.size()) + " ready endpoints");
      lines.insert(lines.end(), dns_.evidence.lines.begin(), dns_.evidence.lines.end());
    }
    // Other fibers may have added troubles meanwhile.
    Trouble& explained = exam_.troubles()[index];
    if (!service.is_null() && !dns_.evidence.cause.empty()) explained.cause = dns_.evidence.cause;
    explained.details.insert(explained.details.end(), lines.begin(), lines.end());
  }

  void NoteLimits() {
    int attempts = 0;
    for (const NetworkPath& path : paths_) attempts += path.Total().attempts;
    exam_.report().coverage["network"] =
        std::to_string(paths_.size()) + " network paths with " + std::to_string(attempts) + " attempts";
    if (!exam_.options().is_thorough) return;
    if (std::ranges::count(visits_.all, Tools::kPlain, &Visit::tools) > 0) {
      exam_.LeaveOut(Weight::kFurther, "UDP, most DNS records and lost packets",
                     "they need the test image of this release");
    }
    if (setting_.is_guarded) {
      exam_.report().limits.emplace_back(
          "a policy or an injected container may restrict traffic, so some failing paths are only risks");
    }
  }

  Examination& exam_;
  const Visits& visits_;
  std::vector<Value> servers_;
  NetworkSetting setting_;
  Backends dns_;
  std::vector<NetworkPath> paths_;
  bool has_ended_ = false;
};

}  // namespace

std::vector<std::function<void()>> NetworkChecks(Examination& exam, Visits& visits) {
  const auto network = std::make_shared<Network>(exam, visits);
  std::vector<std::function<void()>> tasks = {[network] { network->Check(); }};
  for (Visit& visit : visits.all) {
    tasks.emplace_back([&exam, &visit, network] {
      exam.AwaitOthers([&] { return network->has_ended(); });
      if (exam.options().is_thorough) CheckTlsClients(exam, visit, network->paths());
      visit.may_stop = true;
    });
  }
  return tasks;
}

}  // namespace kp::conformance::health
