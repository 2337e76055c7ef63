// The step `server`: an HTTPS server behind a Service of the same name, whose answers come from an expression.
#include <algorithm>
#include <utility>
#include <vector>

#include "conformance/behaviours/api/relayed_service.h"
#include "conformance/behaviours/cases/peers.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/servers/extension_server.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/client/tester_endpoint.h"

namespace kp::conformance::cases {
namespace {

using client::kAPIServices;
using client::kServices;

// Leaves the longest case enough time within the limit of a job.
constexpr Duration kLongestWaitForTurn = 7min;
// It is not the default of HTTPS, so a client must take it from the URL.
constexpr int kPortOfUrl = 8443;

Value ValueOf(const transport::HttpRequest& request, WallTime now) {
  Value query = Value::EmptyObject();
  for (const auto& [name, value] : request.query) query = query.With(name, value);
  Value headers = Value::EmptyObject();
  for (const auto& [name, value] : request.headers.fields()) headers = headers.With(Lower(name), std::string(value));
  const Result<Value> body = api::ParseJson(request.body);
  return Obj({{"method", request.method},
              {"path", request.path},
              {"query", query},
              {"headers", headers},
              {"body", body.ok() ? *body : Value()},
              {"client", request.peer.common_name},
              {"time", FormatRfc3339(now)}});
}

// Clients take an empty list for a failure. No controller can list this resource.
Value DiscoveryOf(std::string_view group_version) {
  const Value resource =
      Obj({{"name", "values"}, {"singularName", ""}, {"namespaced", true}, {"kind", "Value"}, {"verbs", Arr({"get"})}});
  return Obj({{"apiVersion", "v1"},
              {"kind", "APIResourceList"},
              {"groupVersion", group_version},
              {"resources", Arr({resource})}});
}

class ScriptedServer : public Peer {
 public:
  ScriptedServer(Context& t, const Variables& variables, const Value& step)
      : t_(t), variables_(variables), name_(step["server"].str()), answer_(step["answer"].str()) {}

  // An APIService without its server would keep all namespaces of the cluster from being deleted.
  ~ScriptedServer() override {
    for (const std::string& name : registered_) {
      (void)fixtures::AwaitResponse(t_.cluster(), 10s, [&](auto done) {
        t_.cluster().client().Delete({kAPIServices, "", name, ""}, {}, done);
      });
    }
  }

  void Start(const Value& options) {
    // Tests that wait for the same APIs take them in the same order.
    for (const Value& api : options["apis"].items()) apis_.push_back(api.str());
    std::ranges::sort(apis_);
    for (const std::string& api : apis_) (void)IsServedByOtherTest(api);
    options["url"].AsBool() ? ExposeByAddress() : ExposeByName(options);
    for (const std::string& api : apis_) Register(api);
    for (const std::string& api : apis_) {
      const auto is_served = [&] {
        const auto answer = t_.Raw("GET", "/apis/" + api);
        return answer.ok() && answer->status == 200 &&
               HasCondition(t_.MustGet(kAPIServices, ApiServiceName(api)), "Available", "True");
      };
      t_.Eventually("the test's server serves " + api, is_served, 90s);
    }
  }

  Value State() const {
    return Obj({{"clientConfig", place_.With("caBundle", CaBundle())}, {"requests", Value::Array(requests_)}});
  }

 private:
  static std::string ApiServiceName(std::string_view api) {
    const std::vector<std::string_view> parts = Split(api, '/');
    return std::string(parts.back()) + "." + std::string(parts.front());
  }

  std::string CaBundle() const { return Base64Encode(server_->ca_pem()); }
  std::string Address() const { return server_->host() + ":" + std::to_string(server_->port()); }

  void Listen(const std::string& certified_name, const std::string& client_ca) {
    auto server = fixtures::ExtensionServer::Start(
        t_.cluster(), certified_name, client_ca,
        [this](const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder) {
          Answer(request, responder);
        });
    if (!server.ok()) t_.Fail("the test's own server: " + server.status().ToString());
    server_ = std::move(*server);
  }

  void ExposeByName(const Value& options) {
    Listen(name_ + "." + t_.ns() + ".svc", options["clientCA"].str());
    const Value reference = Obj({{"namespace", t_.ns()}, {"name", name_}, {"port", RelayedService::kPort}});
    place_ = Obj({{"service", reference}});
    if (NeedsRelay(t_)) {
      relay_ = std::make_unique<RelayedService>(t_, name_, Address());
      return relay_->Expose();
    }
    const bool is_simulated = t_.cluster().backend() == fixtures::Backend::kSim;
    // The bundled API server follows the tester's endpoint only to webhooks.
    if (!is_simulated && options.Has("apis") && !t_.cluster().Has("stock-apiserver")) {
      t_.MustCreate(kServices,
                    Named(name_).With("spec", Obj({{"type", "ExternalName"}, {"externalName", server_->host()}})));
      place_ = place_.With({"service", "port"}, server_->port());
      return;
    }
    const Value port = Obj({{"name", "https"}, {"port", RelayedService::kPort}});
    const Value address = Obj({{"ip", is_simulated ? server_->host() : std::string(client::kTesterEndpoint)}});
    const Value subset = Obj({{"addresses", Arr({address})}, {"ports", Arr({port.With("port", server_->port())})}});
    t_.MustCreate(kServices, Named(name_).With({"spec", "ports"}, Arr({port})));
    t_.MustCreate(client::kEndpoints, Named(name_).With("subsets", Arr({subset})));
  }

  // Behind a relay, the address is a cluster IP, to which some control planes have no route.
  void ExposeByAddress() {
    if (!NeedsRelay(t_)) {
      Listen(name_, "");
      place_ = Obj({{"url", "https://" + Address()}});
      return;
    }
    const Value port = Obj({{"name", "https"}, {"port", kPortOfUrl}});
    const std::string ip =
        t_.MustCreate(kServices, Named(name_).With({"spec", "ports"}, Arr({port})))["spec"]["clusterIP"].str();
    Listen(ip, "");
    relay_ = std::make_unique<RelayedService>(t_, name_, Address());
    const Value spec = relay_->Spec().With("ports", Arr({relay_->Spec()["ports"][0].With("port", kPortOfUrl)}));
    t_.MustPatch(kServices, name_, client::PatchType::kMerge, Obj({{"spec", spec}}));
    const std::string host = ip.find(':') == std::string::npos ? ip : "[" + ip + "]";
    place_ = Obj({{"url", "https://" + host + ":" + std::to_string(kPortOfUrl)}});
  }

  bool IsServedByOtherTest(const std::string& api) {
    if (IsRemote(t_) && !t_.cluster().Has("disruption"))
      t_.NotApplicable("would register an API; --allow-disruptive allows it");
    const auto found = t_.Get(kAPIServices, ApiServiceName(api));
    if (found.ok() && !(*found)["metadata"]["labels"].Has(kRunLabel))
      t_.NotApplicable("the cluster has its own server for " + api + ", which the test would have to replace");
    return found.ok();
  }

  void Register(const std::string& api) {
    const std::vector<std::string_view> parts = Split(api, '/');
    const Value spec = Obj({{"group", parts.front()},
                            {"version", parts.back()},
                            {"groupPriorityMinimum", 100},
                            {"versionPriority", 10},
                            {"caBundle", CaBundle()},
                            {"service", place_["service"]}});
    const Time deadline = t_.cluster().env().Now() + kLongestWaitForTurn;
    for (; t_.cluster().env().Now() < deadline; t_.Sleep(1s)) {
      if (IsServedByOtherTest(api)) continue;
      const Context::ApiResult made = t_.Create(kAPIServices, Named(ApiServiceName(api)).With("spec", spec));
      if (!made.ok() && made.error().code() == 409) continue;
      return registered_.push_back(NameOf(t_.Must(made, "create the APIService")));
    }
    t_.Inconclusive("other tests have kept the API " + api);
  }

  // The result has the `body`, and may have a `status` and a `delay`.
  Value ReplyTo(const Value& request) const {
    std::string_view path = request["path"].AsString();
    if (!apis_.empty()) {
      const bool is_api = ConsumePrefix(path, "/apis/");
      if (is_api && std::ranges::count(apis_, path) > 0) return Obj({{"body", DiscoveryOf(path)}});
      if (!is_api) return Obj({{"status", 404}});
    }
    Variables scope = variables_;
    scope.Set("request", request);
    const Result<Value> reply = scope.Evaluate(answer_);
    return reply.ok() ? *reply : Obj({{"status", 500}, {"body", reply.status().message()}});
  }

  void Answer(const transport::HttpRequest& received, const std::shared_ptr<transport::HttpResponder>& responder) {
    const Value request = ValueOf(received, t_.cluster().env().Wall());
    const Value reply = ReplyTo(request);
    requests_.push_back(request.With("reply", reply));
    const auto send = [responder, reply] {
      responder->Send(static_cast<int>(reply["status"].AsInt(200)), {{"content-type", "application/json"}},
                      api::ToJson(reply["body"]));
    };
    const Result<Duration> delay = ParseDuration(reply["delay"].AsString());
    if (!delay.ok()) return send();
    t_.cluster().env().After(*delay, alive_.Wrap(send));
  }

  Context& t_;
  const Variables& variables_;
  const std::string name_;
  const std::string answer_;
  std::vector<std::string> apis_;  // such as "metrics.k8s.io/v1beta1"
  std::vector<std::string> registered_;
  Value place_;  // a clientConfig without its caBundle
  std::vector<Value> requests_;
  std::unique_ptr<fixtures::ExtensionServer> server_;
  std::unique_ptr<RelayedService> relay_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<Peer> StartServer(Context& t, Variables& variables, const std::string&, const Value& step) {
  auto server = std::make_unique<ScriptedServer>(t, variables, step);
  server->Start(step["options"]);
  variables.SetReader(step["server"].str(), [started = server.get()] { return started->State(); });
  return server;
}

}  // namespace kp::conformance::cases
