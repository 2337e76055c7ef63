// The API proxy of one of the test's own programs. It injects the cluster's API faults, and observes the program.
#include <set>

#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "chaos/api/api_door.h"
#include "chaos/api/relayed_request.h"

namespace kp::python {
namespace {

class ProgramProxy : public Object {
 public:
  ProgramProxy(const HeldCluster& held, const std::string& name) : held_(held), active_(held->cluster().env().Now()) {
    const auto intercept = [this](const transport::HttpRequest& request) { return Observe(request); };
    door_ = Must(chaos::ApiDoor::Open(held->cluster().env(), held->api(), held->cluster().client(),
                                      {.name = name, .guarded = true, .intercept = intercept}));
  }

  // [address, certificate authority, token]
  api::Value Access() const {
    const client::KubeClientOptions way = door_->Way();
    return api::Arr({way.servers.front(), way.tls.ca_pem, way.bearer_token});
  }

  // [requests, writes, seconds since the last write or the last read of a new path, the last write]
  api::Value Activity() const {
    return api::Arr({requests_, writes_, Seconds(held_->cluster().env().Now() - active_), last_write_});
  }

  // The program gets no response to its next successful write, which resolves `pending`. Null withdraws this.
  void DropNextResponse(std::shared_ptr<Pending> pending) {
    if (dropping_) dropping_->Resolve([] { return api::Value(); });
    dropping_ = std::move(pending);
  }

 private:
  chaos::Interception Observe(const transport::HttpRequest& request) {
    ++requests_;
    const bool writes = chaos::IsWrite(request);
    if (paths_.insert(request.path).second || writes) active_ = held_->cluster().env().Now();
    if (!writes) return {};
    ++writes_;
    last_write_ = request.method + " " + request.path;
    return {.on_response = [this, write = last_write_](int status) {
      if (!dropping_ || status >= 300) return true;
      std::exchange(dropping_, nullptr)->Resolve([write] { return api::Value(write); });
      return false;
    }};
  }

  HeldCluster held_;
  int64_t requests_ = 0;
  int64_t writes_ = 0;
  Time active_;
  std::string last_write_;
  std::set<std::string> paths_;
  std::shared_ptr<Pending> dropping_;
  std::unique_ptr<chaos::ApiDoor> door_;
};
using HeldProxy = std::shared_ptr<ProgramProxy>;

api::Value MakeProxy(Session& session, int64_t number, const HeldCluster& held, const std::string& name) {
  if (!held->cluster().Has("apiserver")) Raise({Code::kUnimplemented, "this cluster has no API server"});
  session.Keep(number, std::make_shared<ProgramProxy>(held, name));
  return nullptr;
}

api::Value ProxyAccess(Session&, const HeldProxy& proxy) { return proxy->Access(); }
api::Value ProxyActivity(Session&, const HeldProxy& proxy) { return proxy->Activity(); }

api::Value DropResponse(Session& session, int64_t number, const HeldProxy& proxy) {
  const auto pending = std::make_shared<Pending>();
  session.Keep(number, pending);
  proxy->DropNextResponse(pending);
  return nullptr;
}

api::Value KeepResponses(Session&, const HeldProxy& proxy) {
  proxy->DropNextResponse(nullptr);
  return nullptr;
}

}  // namespace

void AddProxies(Methods& methods) {
  methods["proxy"] = MethodOf(MakeProxy);
  methods["proxy.access"] = MethodOf(ProxyAccess);
  methods["proxy.activity"] = MethodOf(ProxyActivity);
  methods["proxy.drop_response"] = MethodOf(DropResponse);
  methods["proxy.keep_responses"] = MethodOf(KeepResponses);
}

}  // namespace kp::python
