#include "reference/controllers/endpoints/slice_planner.h"

#include <algorithm>
#include <numeric>

#include "reference/client/resources.h"

namespace kp::controllers {

using api::Obj;
using api::Value;
using client::kEndpointSlices;

namespace {

constexpr size_t kMaxPerSlice = 100;

}  // namespace

void SlicePlanner::Place(const Value& ports, std::map<std::string, Value> endpoints, const std::vector<Value>& slices) {
  std::vector<std::vector<Value>> content(slices.size());
  for (size_t i = 0; i < slices.size(); ++i) {
    for (const Value& endpoint : slices[i]["endpoints"].items()) {
      const auto stays = endpoints.find(endpoint["targetRef"]["uid"].str());
      if (stays == endpoints.end()) continue;
      content[i].push_back(stays->second);
      endpoints.erase(stays);
    }
  }
  auto next = endpoints.begin();
  const auto fill = [&](std::vector<Value>& slice) {
    while (next != endpoints.end() && slice.size() < kMaxPerSlice) slice.push_back((next++)->second);
  };
  std::vector<size_t> fullest_first(slices.size());
  std::iota(fullest_first.begin(), fullest_first.end(), 0);
  std::ranges::stable_sort(fullest_first, [&](size_t a, size_t b) { return content[a].size() > content[b].size(); });
  for (const size_t i : fullest_first) {
    if (next == endpoints.end()) break;
    const bool changes = content[i].empty() || !std::ranges::equal(content[i], slices[i]["endpoints"].items()) ||
                         slices[i]["metadata"]["labels"] != Labels();
    if (changes) fill(content[i]);
  }
  while (static_cast<size_t>(std::distance(next, endpoints.end())) >= kMaxPerSlice) {
    std::vector<Value> full;
    fill(full);
    Create(ports, std::move(full));
  }
  const auto left = static_cast<size_t>(std::distance(next, endpoints.end()));
  const auto roomy =
      std::ranges::find_if(fullest_first, [&](size_t i) { return content[i].size() + left <= kMaxPerSlice; });
  std::vector<Value> rest;
  fill(roomy == fullest_first.end() ? rest : content[*roomy]);
  if (!rest.empty()) Create(ports, std::move(rest));
  for (size_t i = 0; i < slices.size(); ++i) {
    if (content[i].empty()) {
      Drop(slices[i]);
    } else {
      Update(slices[i], ports, std::move(content[i]));
    }
  }
}

void SlicePlanner::Finish() {
  while (!new_.empty() && !spare_.empty()) {
    Update(spare_.back(), new_.back().ports, std::move(new_.back().endpoints));
    spare_.pop_back();
    new_.pop_back();
  }
  for (Content& content : new_) {
    plan_.writes.push_back(
        Write::Create({kEndpointSlices, std::string(service_.Namespace()), "", ""}, NewSlice(std::move(content))));
  }
  for (const Value& slice : spare_) plan_.writes.push_back(Write::DeleteThis(kEndpointSlices, slice));
}

void SlicePlanner::Update(const Value& slice, const Value& ports, std::vector<Value> endpoints) {
  // An empty list may be stored as none.
  const bool stays_empty = endpoints.empty() && slice["endpoints"].empty();
  Value next = slice.With({"metadata", "labels"}, Labels());
  if (!stays_empty) next = next.With("endpoints", Value::Array(std::move(endpoints)));
  if (!ports.empty() || !slice["ports"].empty()) next = next.With("ports", ports);
  if (next != slice) plan_.writes.push_back(Write::Update(client::RefTo(kEndpointSlices, slice), next));
}

Value SlicePlanner::Labels() const {
  constexpr std::string_view kHeadless = "service.kubernetes.io/headless";
  const Value own = service_.Labels().is_null() ? Value::EmptyObject() : service_.Labels();
  const Value labels = own.With("kubernetes.io/service-name", service_.Name()).With(kSliceManagedBy, kSliceManager);
  return service_.IsHeadless() ? labels.With(kHeadless, "") : labels.Without(kHeadless);
}

Value SlicePlanner::NewSlice(Content content) const {
  const Value owner = api::OwnerReference::ToController(service_.object()).ToValue();
  return Obj({{"apiVersion", "discovery.k8s.io/v1"},
              {"kind", "EndpointSlice"},
              {"metadata", Obj({{"generateName", std::string(service_.Name()) + "-"},
                                {"namespace", service_.Namespace()},
                                {"labels", Labels()},
                                {"ownerReferences", api::Arr({owner})}})},
              {"addressType", api::NameOf(family_)},
              {"endpoints", Value::Array(std::move(content.endpoints))},
              {"ports", content.ports}});
}

}  // namespace kp::controllers
