// Lays the endpoints of a Service over its EndpointSlices with as few writes as possible.
// Source: staging/src/k8s.io/endpointslice/reconciler.go.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reference/api/cidr.h"
#include "reference/api/views/service.h"
#include "reference/controllers/framework/plan.h"

namespace kp::controllers {

// The label of slices that say who writes them, and its value for those of a Service with a selector.
inline constexpr std::string_view kSliceManagedBy = "endpointslice.kubernetes.io/managed-by";
inline constexpr std::string_view kSliceManager = "endpointslice-controller.k8s.io";

// An endpoint stays in the slice where it is, and new ones first fill the slices that change anyway. The rest goes into
// new slices, or into one unchanged slice that has room for all of it. A slice that is left over becomes a new one
// before any is created or deleted, so that no reader sees the old beside the new.
class SlicePlanner {
 public:
  // All its slices are of one family, which a slice cannot change.
  SlicePlanner(const api::ServiceView& service, api::IpFamily family, Plan& plan)
      : service_(service), family_(family), plan_(plan) {}

  // Endpoints by uid of their pod, all with the same ports; `slices` have these ports.
  void Place(const api::Value& ports, std::map<std::string, api::Value> endpoints,
             const std::vector<api::Value>& slices);
  void Create(const api::Value& ports, std::vector<api::Value> endpoints) {
    new_.push_back({ports, std::move(endpoints)});
  }
  void Drop(const api::Value& slice) { spare_.push_back(slice); }
  void Empty(const api::Value& slice) { Update(slice, api::Value::EmptyArray(), {}); }
  // To be called once, at the end.
  void Finish();

 private:
  struct Content {
    api::Value ports;
    std::vector<api::Value> endpoints;
  };

  void Update(const api::Value& slice, const api::Value& ports, std::vector<api::Value> endpoints);
  api::Value Labels() const;
  api::Value NewSlice(Content content) const;

  const api::ServiceView& service_;
  api::IpFamily family_;
  Plan& plan_;
  std::vector<Content> new_;
  std::vector<api::Value> spare_;
};

}  // namespace kp::controllers
