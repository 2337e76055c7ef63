#include "reference/apiserver/bootstrap.h"

#include <algorithm>

#include "reference/api/cidr.h"
#include "reference/apiserver/auth/bootstrap_roles.h"
#include "reference/apiserver/auth/trust_config.h"
#include "reference/apiserver/fairness/flow_defaults.h"
#include "reference/apiserver/kinds/core/pod/pod_priority.h"
#include "reference/apiserver/rest/create.h"
#include "reference/apiserver/rest/metadata_rules.h"

namespace kp::apiserver {

using api::ApiResult;
using api::Value;

namespace {

constexpr Duration kRetry = 100ms;
// Upstream maintains the objects of flow control once in this time.
constexpr Duration kFlowMaintenance = 1min;

ObjectKey KeyOf(const Value& object) {
  const api::GroupVersionKind gvk = api::GroupVersionKind::Of(object);
  return {&api::BuiltinKind(gvk.group, gvk.version, gvk.kind), object["metadata"]["namespace"].str(),
          object["metadata"]["name"].str()};
}

std::vector<Value> SystemNamespaces() {
  std::vector<Value> out;
  for (std::string_view name : {"default", "kube-system", "kube-public", "kube-node-lease"}) {
    out.push_back(api::Obj({{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", api::Obj({{"name", name}})}}));
  }
  return out;
}

std::string_view FamilyOf(const std::string& address) {
  return api::NameOf(api::Ip::Parse(address).value_or(api::Ip()).family());
}

Value KubernetesService(const BootstrapOptions& options) {
  const Value port = api::Obj({{"name", "https"}, {"port", 443}, {"protocol", "TCP"}, {"targetPort", options.port}});
  return api::Obj(
      {{"apiVersion", "v1"},
       {"kind", "Service"},
       {"metadata", api::Obj({{"name", "kubernetes"},
                              {"namespace", "default"},
                              {"labels", api::Obj({{"component", "apiserver"}, {"provider", "kubernetes"}})}})},
       {"spec", api::Obj({{"clusterIP", options.service_address},
                          {"clusterIPs", api::Arr({options.service_address})},
                          {"ipFamilies", api::Arr({FamilyOf(options.service_address)})},
                          {"ipFamilyPolicy", "SingleStack"},
                          {"type", "ClusterIP"},
                          {"ports", api::Arr({port})}})}});
}

Value KubernetesRange(const std::string& text) {
  std::vector<Value> cidrs;
  const Result<std::vector<api::Cidr>> ranges = api::ParseCidrPerFamily(text);
  for (const api::Cidr& range : *ranges) cidrs.emplace_back(range.ToString());
  return api::Obj({{"apiVersion", "networking.k8s.io/v1"},
                   {"kind", "ServiceCIDR"},
                   {"metadata", api::Obj({{"name", "kubernetes"}})},
                   {"spec", api::Obj({{"cidrs", Value::Array(std::move(cidrs))}})}});
}

Value KubernetesSlice(const BootstrapOptions& options) {
  const Value endpoint =
      api::Obj({{"addresses", api::Arr({options.advertise_address})}, {"conditions", api::Obj({{"ready", true}})}});
  return api::Obj({{"apiVersion", "discovery.k8s.io/v1"},
                   {"kind", "EndpointSlice"},
                   {"metadata", api::Obj({{"name", "kubernetes"},
                                          {"namespace", "default"},
                                          {"labels", api::Obj({{"kubernetes.io/service-name", "kubernetes"}})}})},
                   {"addressType", FamilyOf(options.advertise_address)},
                   {"endpoints", api::Arr({endpoint})},
                   {"ports", api::Arr({api::Obj({{"name", "https"}, {"port", options.port}, {"protocol", "TCP"}})})}});
}

Value KubernetesEndpoints(const BootstrapOptions& options) {
  const Value subset =
      api::Obj({{"addresses", api::Arr({api::Obj({{"ip", options.advertise_address}})})},
                {"ports", api::Arr({api::Obj({{"name", "https"}, {"port", options.port}, {"protocol", "TCP"}})})}});
  return api::Obj(
      {{"apiVersion", "v1"},
       {"kind", "Endpoints"},
       {"metadata", api::Obj({{"name", "kubernetes"},
                              {"namespace", "default"},
                              {"labels", api::Obj({{"endpointslice.kubernetes.io/skip-mirror", "true"}})}})},
       {"subsets", api::Arr({subset})}});
}

// Of an endpoint or a subset, each of which stands for one server.
std::string_view AddressIn(const Value& item) {
  const Value& address = item["addresses"][0];
  return address.is_object() ? address["ip"].AsString() : address.AsString();
}

// Several servers share the object: each adds its own address and port and leaves the others'. What was ours before is
// not: the same address with another port, or the loopback, when we are reached from elsewhere now.
Value WithItems(const Value& stored, const Value& wanted, std::string_view list) {
  const Value& own = wanted[list][0];
  std::vector<Value> items;
  for (const Value& item : stored[list].items()) {
    const std::string_view address = AddressIn(item);
    const bool was_ours = address.starts_with("127.") && !AddressIn(own).starts_with("127.");
    if (item == own || (address != AddressIn(own) && !was_ours)) items.push_back(item);
  }
  if (std::find(items.begin(), items.end(), own) == items.end()) items.push_back(own);
  return stored.With(list, Value::Array(std::move(items)));
}

// Their owner may have said that they are to stay as they are; two cannot.
Value WithDefaultFlow(const Value& stored, const Value& wanted) {
  const std::string_view name = wanted["metadata"]["name"].AsString();
  const bool is_kept = stored.At({"metadata", "annotations", "apf.kubernetes.io/autoupdate-spec"}) == Value("false");
  return is_kept && name != "exempt" && name != "catch-all" ? stored : stored.With("spec", wanted["spec"]);
}

// An object that claims to be maintained by the server, but is not one of its defaults.
bool IsStaleFlow(const api::Kind& kind, const Value& object) {
  const Value& meta = object["metadata"];
  return meta["annotations"]["apf.kubernetes.io/autoupdate-spec"] == Value("true") && meta["finalizers"].empty() &&
         DefaultFlow(kind.gvk.kind, meta["name"].AsString()).is_null();
}

Value Merged(const Value& stored, const Value& wanted, WallTime now) {
  const std::string_view kind = wanted["kind"].AsString();
  if (stored.is_null()) return wanted;
  // All endpoints of a slice share its ports.
  if (kind == "EndpointSlice") return WithItems(stored, wanted, "endpoints").With("ports", wanted["ports"]);
  if (kind == "Endpoints") return WithItems(stored, wanted, "subsets");
  if (kind == "ConfigMap") return WithTrust(stored, wanted, now);
  if (kind == "FlowSchema" || kind == "PriorityLevelConfiguration") return WithDefaultFlow(stored, wanted);
  return Reconciled(stored, wanted);
}

}  // namespace

Bootstrap::Bootstrap(runtime::Env& env, Storage& storage, BootstrapOptions options)
    : env_(env), storage_(storage), options_(std::move(options)), random_(env.random().Fork("apiserver/bootstrap")) {}

void Bootstrap::Start(runtime::Task done) {
  done_ = std::move(done);
  std::vector<Value> objects = SystemNamespaces();
  for (const Value& object : objects) WatchForDeletion(object);
  objects.insert(objects.end(), SystemPriorityClasses().begin(), SystemPriorityClasses().end());
  const WatchCache& roles = storage_.Cache(api::BuiltinKind("rbac.authorization.k8s.io", "v1", "ClusterRole"));
  for (const Value& object : BootstrapRbac()) {
    const WatchCache::Entry* former = roles.Find(SelectedBy(object));
    objects.push_back(WithFormerRules(object, former == nullptr ? Value() : former->object));
  }
  for (const Value& object : DefaultFlows()) {
    WatchForDeletion(object);
    WatchForChangedFlow(object);
    objects.push_back(object);
  }
  for (const char* kind : {"FlowSchema", "PriorityLevelConfiguration"}) {
    WatchForStaleFlows(api::BuiltinKind("flowcontrol.apiserver.k8s.io", "v1", kind));
  }
  if (!options_.trust.is_null()) {
    WatchForDeletion(options_.trust);
    objects.push_back(options_.trust);
  }
  if (!options_.service_cidr.empty()) {
    const Value range = KubernetesRange(options_.service_cidr);
    WatchForDeletion(range);
    objects.push_back(range);
  }
  if (!options_.service_address.empty()) {
    const Value service = KubernetesService(options_);
    WatchForDeletion(service);
    objects.push_back(service);
    if (!options_.advertise_address.empty()) {
      objects.push_back(KubernetesEndpoints(options_));
      objects.push_back(KubernetesSlice(options_));
    }
  }
  left_ = objects.size();
  for (const Value& object : objects) {
    Ensure(object, [this] {
      if (--left_ == 0) std::exchange(done_, nullptr)();
    });
  }
}

void Bootstrap::Ensure(const Value& object, runtime::Task done) {
  const ObjectKey key = KeyOf(object);
  const auto decide = [this, object, kind = key.kind](const Value& current) -> ApiResult<Decision> {
    if (!current.is_null()) return Decision::Write(Merged(current, object, env_.Wall()));
    const User server{.name = "system:apiserver", .groups = {std::string(kMastersGroup)}};
    const HookContext context{.now = env_.Wall(), .user = &server, .random = &random_, .storage = &storage_};
    const bool is_endpoint = kind->gvk.kind == "Endpoints" || kind->gvk.kind == "EndpointSlice";
    ApiResult<Value> built = BuildNew(context, *kind, object.Without("subsets").Without("endpoints"));
    if (!built.ok()) return built.error();
    // A server of this machine alone has an address that no client may name.
    return Decision::Write(is_endpoint ? Merged(*built, object, env_.Wall()) : *built);
  };
  storage_.Modify(key, decide, {.allocate = false}, alive_.Wrap([this, object, done](ApiResult<Outcome> outcome) {
    if (outcome.ok()) return done();
    env_.Log(runtime::Severity::kWarning, "apiserver",
             "bootstrap of " + object["kind"].str() + " " + object["metadata"]["name"].str() + ": " +
                 outcome.error().ToString());
    env_.After(kRetry, alive_.Wrap([this, object, done] { Ensure(object, done); }));
  }));
}

void Bootstrap::WatchForDeletion(const Value& object) {
  const ObjectKey key = KeyOf(object);
  storage_.Cache(*key.kind).AddObserver([this, object, name = key.CacheKey()](const CacheEvent* event) {
    if (!event || event->type != ChangeType::kDeleted || event->key != name) return;
    env_.Post(alive_.Wrap([this, object] { Ensure(object, [] {}); }));
  });
}

void Bootstrap::WatchForChangedFlow(const Value& object) {
  const ObjectKey key = KeyOf(object);
  storage_.Cache(*key.kind).AddObserver([this, object, name = key.CacheKey()](const CacheEvent* event) {
    if (!event || event->type != ChangeType::kModified || event->key != name) return;
    if (WithDefaultFlow(event->object, object) == event->object) return;
    env_.After(kFlowMaintenance, alive_.Wrap([this, object] { Ensure(object, [] {}); }));
  });
}

void Bootstrap::WatchForStaleFlows(const api::Kind& kind) {
  const auto check_all = [this, &kind] {
    for (const auto& [name, entry] : storage_.Cache(kind).objects()) DeleteStaleFlowLater(kind, entry.object);
  };
  check_all();
  storage_.Cache(kind).AddObserver([this, &kind, check_all](const CacheEvent* event) {
    event == nullptr ? check_all() : DeleteStaleFlowLater(kind, event->object);
  });
}

void Bootstrap::DeleteStaleFlowLater(const api::Kind& kind, const Value& object) {
  const std::string uid = object["metadata"]["uid"].str();
  if (!IsStaleFlow(kind, object) || !stale_flows_.insert(uid).second) return;
  const auto decide = [&kind, uid](const Value& current) -> ApiResult<Decision> {
    const bool is_stale = current["metadata"]["uid"].AsString() == uid && IsStaleFlow(kind, current);
    return is_stale ? Decision::Delete(current) : Decision::Keep(current);
  };
  env_.After(kFlowMaintenance, alive_.Wrap([this, &kind, object, uid, decide] {
    stale_flows_.erase(uid);
    storage_.Modify({&kind, "", object["metadata"]["name"].str()}, decide, {},
                    alive_.Wrap([this, &kind, object](const ApiResult<Outcome>& outcome) {
                      if (!outcome.ok()) DeleteStaleFlowLater(kind, object);
                    }));
  }));
}

}  // namespace kp::apiserver
