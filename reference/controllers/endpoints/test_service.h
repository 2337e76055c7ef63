// A Service and pods behind it, for tests of the controllers that tell who serves it.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_wake.h"

namespace kp::controllers {

inline api::Value ServiceOfWeb() {
  return api::Obj({{"apiVersion", "v1"},
                   {"kind", "Service"},
                   {"metadata", api::Obj({{"name", "s"}, {"namespace", "default"}, {"uid", "service"}})},
                   {"spec", api::Obj({{"selector", api::Obj({{"app", "web"}})},
                                      {"ports", api::Arr({api::Obj({{"port", 80}})})}})}});
}

// Ready on a node without a zone, with an address that ends in `number`.
inline api::Value PodOfWeb(std::string_view name = "p", int number = 7) {
  const api::Value ready = api::Obj({{"type", "Ready"}, {"status", "True"}});
  const api::Value labels = api::Obj({{"app", "web"}});
  return api::Obj(
      {{"metadata", api::Obj({{"name", name}, {"namespace", "default"}, {"uid", name}, {"labels", labels}})},
       {"spec", api::Obj({{"nodeName", "plain"}})},
       {"status", api::Obj({{"phase", "Running"},
                            {"podIP", "10.0." + std::to_string(number / 256) + "." + std::to_string(number % 256)},
                            {"conditions", api::Arr({ready})}})}});
}

// The copies that such controllers have, with the Service.
class ServiceWorld {
 public:
  ServiceWorld() {
    view_.Set(client::kServices, &services_);
    view_.Set(client::kPods, &pods_);
    view_.Set(client::kEndpointSlices, &slices_);
    view_.Set(client::kEndpoints, &endpoints_);
    view_.Set(client::kNodes, &nodes_);
    Put(client::kServices, ServiceOfWeb());
    Put(client::kNodes, api::Obj({{"metadata", api::Obj({{"name", "plain"}})}}));
  }

  void Put(const client::Resource& resource, const api::Value& object) {
    api::Value& there = Of(resource)[client::KeyOf(object)];
    view_.OnChange(resource, there, object);
    there = object;
  }
  api::Value Get(const client::Resource& resource, const std::string& key) { return view_.Get(resource, key); }
  void Remove(const client::Resource& resource, const std::string& key) {
    view_.OnChange(resource, view_.Get(resource, key), api::Value());
    Of(resource).erase(key);
  }
  void PutNode(std::string_view name, std::string_view zone) {
    const api::Value ready = api::Obj({{"type", "Ready"}, {"status", "True"}});
    Put(client::kNodes,
        api::Obj(
            {{"metadata", api::Obj({{"name", name}, {"labels", api::Obj({{"topology.kubernetes.io/zone", zone}})}})},
             {"status", api::Obj({{"allocatable", api::Obj({{"cpu", "2"}})}, {"conditions", api::Arr({ready})}})}}));
  }
  // Puts what was created, under a name that the server might give.
  void Carry(const Write& create, const std::string& name) {
    Put(create.ref.resource, create.body.With({"metadata", "name"}, name).With({"metadata", "uid"}, name));
  }

  Plan Reconcile(const Controller& controller) const { return controller.Reconcile(view_, "default/s", WallTime{}); }
  std::set<std::string> Woken(const Controller& controller, const client::Resource& resource, const api::Value& old,
                              const api::Value& now) const {
    return WokenBy(resource, old, now, controller, view_);
  }

 private:
  ClusterView::Objects& Of(const client::Resource& resource) {
    if (resource == client::kServices) return services_;
    if (resource == client::kPods) return pods_;
    if (resource == client::kEndpointSlices) return slices_;
    return resource == client::kNodes ? nodes_ : endpoints_;
  }

  ClusterView::Objects services_, pods_, slices_, endpoints_, nodes_;
  ClusterView view_;
};

}  // namespace kp::controllers
