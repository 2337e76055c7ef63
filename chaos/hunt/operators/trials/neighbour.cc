#include "chaos/hunt/operators/trials/neighbour.h"

#include <algorithm>

namespace kp::chaos::operators {
namespace {

using api::Obj;
using api::Value;

constexpr char kNamespace[] = "neighbour";
// The sample's name is a prefix of the copy's, which shows an operator that matches names too loosely.
constexpr char kSuffix[] = "-b";

bool Selects(const Value& service, const Value& pod) {
  return service["metadata"]["namespace"] == pod["metadata"]["namespace"] &&
         HasLabels(pod, service["spec"]["selector"]);
}

}  // namespace

Neighbour::Neighbour(OperatorCluster& cluster, const Scenario& scenario, Place place)
    : cluster_(cluster), scenario_(scenario), place_(place) {
  for (const char* plural : {"pods", "services"}) {
    for (const auto& [key, object] : cluster.place().mirror().All(plural))
      earlier_.insert(object["metadata"]["uid"].str());
  }
}

Status Neighbour::Create() {
  const Value& sample = scenario_.main();
  const Value ns = cluster_.Get(sample)["metadata"]["namespace"];
  if (place_ == Place::kSameNamespace) {
    main_ = sample.With({"metadata", "name"}, sample["metadata"]["name"].str() + kSuffix);
    return cluster_.Apply(main_, OperatorCluster::Role::kSupporting);
  }
  if (ns.empty()) return {Code::kInvalidArgument, "the sample has no namespace"};
  main_ = sample.With({"metadata", "namespace"}, kNamespace);
  for (const Value& object : scenario_.steps.front().objects) {
    if (cluster_.Get(object)["metadata"]["namespace"] != ns) continue;
    Status applied =
        cluster_.Apply(object.With({"metadata", "namespace"}, kNamespace), OperatorCluster::Role::kSupporting);
    if (!applied.ok()) return applied;
  }
  return Status::Ok();
}

Status Neighbour::Delete() {
  const Value whole = Obj({{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", Obj({{"name", kNamespace}})}});
  return cluster_.Delete(place_ == Place::kSameNamespace ? main_ : whole).status();
}

bool Neighbour::HasCausedWork(const std::vector<std::string>& writes) const {
  const Result<client::ObjectRef> own = cluster_.place().world().RefTo(main_);
  return own.ok() && std::ranges::any_of(writes, [&](const std::string& write) {
           return !(write + "/").contains("-" + own->resource.plural + "/");
         });
}

Findings Neighbour::SharedSelectors() const {
  const Mirror& mirror = cluster_.place().mirror();
  const auto is_new = [this](const Value& object) { return !earlier_.contains(object["metadata"]["uid"].str()); };
  const auto has_own_service = [&](const Value& pod) {
    return std::ranges::any_of(mirror.All("services"),
                               [&](const auto& each) { return is_new(each.second) && Selects(each.second, pod); });
  };
  // The operator may as well have replaced the pods of the sample.
  const std::string name = main_["metadata"]["name"].str();
  Findings findings;
  for (const auto& [key, service] : mirror.All("services")) {
    const bool selects_copy = std::ranges::any_of(mirror.All("pods"), [&](const auto& each) {
      return is_new(each.second) && each.first.contains(name) && Selects(service, each.second) &&
             has_own_service(each.second);
    });
    if (selects_copy && !is_new(service) && !mirror.IsForeign(service)) {
      findings.push_back(AboutObject(rule::kSelectsForeign, KeyOf("services", service),
                                     "also selects the pods of the " + main_["kind"].str() + " " + name));
    }
  }
  return findings;
}

}  // namespace kp::chaos::operators
