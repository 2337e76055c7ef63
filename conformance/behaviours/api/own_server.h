// An aggregated API that a test plays.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/behaviours/objects.h"
#include "fixtures/extension_server.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

// The server of one version of an API group, with its Service and its APIService.
class OwnServer {
 public:
  static constexpr char kService[] = "dreams";

  explicit OwnServer(Context& t, std::string group = "")
      : t_(t), group_(group.empty() ? t.UniqueName("api") + ".example.com" : std::move(group)) {
    const Value trust = t.Must(t.GetAt({client::kConfigMaps, "kube-system", "extension-apiserver-authentication", ""}),
                               "how extension servers know the API server");
    const std::string proxies = trust.At({"data", "requestheader-client-ca-file"}).str();
    auto server = fixtures::ExtensionServer::Start(
        t.cluster(), std::string(kService) + "." + t.ns() + ".svc", proxies,
        [this](const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder) {
          Answer(request, responder);
        });
    if (!server.ok()) t.Fail("the test's own server: " + server.status().ToString());
    server_ = std::move(*server);
  }

  const std::string& group() const { return group_; }
  std::string name() const { return "v1." + group_; }
  std::string path() const { return "/apis/" + group_ + "/v1"; }
  fixtures::ExtensionServer& server() { return *server_; }

  void MakeService() {
    const Value spec = Obj({{"type", "ExternalName"}, {"externalName", server_->host()}});
    t_.MustCreate(client::kServices, Named(kService).With("spec", spec));
  }
  Value ApiService() const {
    const Value service = Obj({{"namespace", t_.ns()}, {"name", kService}, {"port", server_->port()}});
    return Named(name()).With("spec", Obj({{"group", group_},
                                           {"version", "v1"},
                                           {"groupPriorityMinimum", 100},
                                           {"versionPriority", 10},
                                           {"caBundle", Base64Encode(server_->ca_pem())},
                                           {"service", service}}));
  }
  // Waits until the cluster finds it available.
  void Install() {
    MakeService();
    t_.MustCreate(client::kAPIServices, ApiService());
    AwaitCondition("True", "Passed");
  }
  Value AwaitCondition(std::string_view status, std::string_view reason) {
    return t_.EventuallyObject(
        client::kAPIServices, name(), "Available is " + std::string(status) + " (" + std::string(reason) + ")",
        [&](const Value& api) {
          const Value& condition = ConditionOf(api, "Available");
          return condition["status"] == Value(status) && condition["reason"] == Value(reason);
        },
        45s);
  }

  // The last request of a path, as it arrived.
  const transport::HttpRequest& Last(const std::string& path) {
    const auto found = requests_.find(path);
    if (found == requests_.end()) t_.Fail("the server behind was not asked for " + path);
    return found->second;
  }
  // What it answers for a path, in place of a 404.
  void Serve(const std::string& path, transport::HttpHandler handler) { handlers_[path] = std::move(handler); }
  // Of its resource "dreams", as its discovery document names them.
  void SetVerbs(Value verbs) { verbs_ = std::move(verbs); }

 private:
  void Answer(const transport::HttpRequest& request, const std::shared_ptr<transport::HttpResponder>& responder) {
    requests_[request.path] = request;
    const auto found = handlers_.find(request.path);
    if (found != handlers_.end()) return found->second(request, responder);
    if (request.path == path()) return responder->Send(200, {{"content-type", "application/json"}}, Resources());
    responder->Send(404, {{"content-type", "text/plain"}}, "no such page\n");
  }
  std::string Resources() const {
    const Value dreams = Obj({{"name", "dreams"},
                              {"singularName", "dream"},
                              {"namespaced", true},
                              {"kind", "Dream"},
                              {"shortNames", Arr({"dr"})},
                              {"verbs", verbs_}});
    const Value status = Obj({{"name", "dreams/status"},
                              {"singularName", ""},
                              {"namespaced", true},
                              {"kind", "Dream"},
                              {"verbs", Arr({"get"})}});
    return api::ToJson(Obj({{"kind", "APIResourceList"},
                            {"apiVersion", "v1"},
                            {"groupVersion", group_ + "/v1"},
                            {"resources", Arr({dreams, status})}}));
  }

  Context& t_;
  const std::string group_;
  Value verbs_ = Arr({"get", "list"});
  std::map<std::string, transport::HttpRequest> requests_;
  std::map<std::string, transport::HttpHandler> handlers_;
  std::unique_ptr<fixtures::ExtensionServer> server_;
};

}  // namespace kp::conformance
