// A traffic pod for the duration of a block in a test. Its session must be a process of its own, because its calls
// block.
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "chaos/experiments/host/experiment_file.h"
#include "chaos/experiments/host/guarded_traffic.h"
#include "chaos/experiments/runner/traffic/objective.h"
#include "fixtures/host/environment/user_network.h"
#include "fixtures/host/secrets/redaction.h"

namespace kp::python {
namespace {

constexpr Duration kLongestTraffic = 1h;
constexpr Duration kStopPollInterval = 250ms;

// Python gets the same exception whether the request, the cluster or the application is at fault.
[[noreturn]] void RaiseError(const Status& status) { throw Failure{"Error", {fixtures::Redacted(status.message())}}; }

class PodTraffic : public Object {
 public:
  PodTraffic(const HeldCluster& held, const chaos::Ground& user, const chaos::TrafficRoute& route)
      : held_(held),
        traffic_(held->cluster(), user, route, 2 * chaos::kTrafficPodStartTime + kLongestTraffic, {}),
        poll_(held->cluster().env()) {}

  // Returns the request that is sent, once the baseline has been measured.
  std::string Start(const std::string& name) {
    const auto variable = [](const std::string& variable_name) { return fixtures::Variable(variable_name.c_str()); };
    if (const Status started = traffic_.Start(name, {}, variable); !started.ok()) {
      (void)traffic_.Remove();  // the first error is the cause, and `chaos clean` finds what is left
      RaiseError(started);
    }
    start_ = held_->cluster().env().Now();
    EndIfOver();
    return traffic_.pod().request().ToString();
  }

  // Removes the pod, and returns {"traffic": its figures, "doubts": why they are no evidence}.
  api::Value End() {
    poll_.Stop();
    if (!early_end_.ok()) RaiseError(early_end_);
    const Time end = held_->cluster().env().Now();
    Status status = traffic_.pod().AwaitResults();
    if (Status removed = traffic_.Remove(); status.ok()) status = removed;
    if (!status.ok()) RaiseError(status);
    const chaos::Measurement measured = traffic_.pod().Between(start_, end);
    reports::Claim claim;
    chaos::JudgeMeasurement(measured, traffic_.pod().spec(), claim);
    std::vector<api::Value> doubts;
    for (const std::string& doubt : claim.doubts) doubts.emplace_back(fixtures::Redacted(doubt));
    return api::Obj({{"traffic", measured.ToValue().With("error", fixtures::Redacted(measured.error))},
                     {"doubts", api::Value::Array(std::move(doubts))}});
  }

 private:
  void EndIfOver() {
    if (!traffic_.stopped_by().empty()) {
      early_end_ = {Code::kAborted, "the traffic was stopped " + traffic_.stopped_by()};
    } else if (held_->cluster().env().Now() - start_ > kLongestTraffic) {
      early_end_ = {Code::kAborted, "traffic ends after " + FormatDuration(kLongestTraffic)};
    }
    if (early_end_.ok()) return poll_.Start(kStopPollInterval, [this] { EndIfOver(); });
    traffic_.RemoveInBackground();
  }

  HeldCluster held_;
  chaos::GuardedTraffic traffic_;
  Time start_{};
  Status early_end_;
  runtime::Timer poll_;
};

// `source` is an experiment with one entry in `traffic`. The guard connects with `kubeconfig` and `context`.
api::Value StartPodTraffic(Session& session, int64_t number, const HeldCluster& held, const api::Value& source,
                           const std::string& kubeconfig, const std::string& context) {
  chaos::HideSecretsOfExperiment(source);
  const chaos::Experiment experiment = Must(chaos::Experiment::FromValue(source));
  const Result<chaos::TrafficRoute> route = chaos::FindRoute(held->cluster(), experiment.traffic.at(0));
  if (!route.ok()) RaiseError(route.status());
  const auto traffic =
      std::make_shared<PodTraffic>(held, chaos::Ground{.kubeconfig = kubeconfig, .context = context}, *route);
  const std::string request = traffic->Start(experiment.name);
  session.Keep(number, traffic);
  return fixtures::Redacted(request);
}

api::Value EndPodTraffic(Session&, const std::shared_ptr<PodTraffic>& traffic) { return traffic->End(); }

}  // namespace

void AddPodTraffic(Methods& methods) {
  methods["pod_traffic"] = MethodOf(StartPodTraffic);
  methods["pod_traffic.end"] = MethodOf(EndPodTraffic);
}

}  // namespace kp::python
