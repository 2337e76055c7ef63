// HTTP requests at a fixed rate through the API server's proxy, which every backend has, and the outage that they see.
#include <algorithm>
#include <map>
#include <optional>

#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "bindings/python/core/pod_streams.h"
#include "chaos/experiments/host/generator/steady_load.h"
#include "reference/api/codecs/json.h"
#include "reference/client/exec_call.h"

namespace kp::python {
namespace {

constexpr size_t kMostErrorBytes = 4096;
constexpr size_t kMostDistinctErrors = 20;

class ProxiedRequest final : public chaos::TrafficCall, private transport::HttpStreamHandler {
 public:
  ProxiedRequest(fixtures::Cluster& cluster, const std::string& target) : TrafficCall(cluster.env()) {
    call_ = client::Relay(cluster.client(), {.target = target, .timeout = Duration::zero()}, this);
  }

 private:
  void OnHeaders(int status, const transport::Headers&) override { status_ = status; }
  void OnData(std::string_view bytes) override {
    if (status_ >= 400 && body_.size() < kMostErrorBytes) body_ += bytes;
  }
  void OnEnd(const Status& status) override {
    if (!status.ok()) return End({.error = "the connection failed: " + status.message()});
    if (status_ < 400) return End({});
    const Result<api::Value> body = api::ParseJson(body_);
    const bool is_status = body.ok() && (*body)["kind"].AsString() == "Status";
    End({.error = "HTTP status " + std::to_string(status_) + (is_status ? ": " + (*body)["message"].str() : "")});
  }

  int status_ = 0;
  std::string body_;
  std::unique_ptr<transport::HttpCall> call_;
};

// It is ready once it has been stopped and every request has its result.
class Traffic : public Awaited {
 public:
  Traffic(HeldCluster held, const std::string& target, Duration period, Duration timeout)
      : held_(std::move(held)),
        period_(period),
        load_(held_->cluster().env(),
              {.rate = 1 / Seconds(period),
               .timeout = timeout,
               .delay = period,
               .start = [this, target](int64_t) { return std::make_unique<ProxiedRequest>(held_->cluster(), target); },
               .on_result =
                   [this](Duration at, const chaos::CallResult& result) {
                     Record(at, result.error);
                     if (ready()) Notify();
                   }}) {}

  bool ready() const override { return load_.is_drained(); }
  api::Value Take() override {
    std::vector<api::Value> errors;
    errors.reserve(errors_.size());
    for (const auto& [error, count] : errors_) errors.push_back(api::Arr({error, count}));
    return api::Obj({{"requests", requests_},
                     {"failures", failures_},
                     {"longestOutage", Seconds(longest_outage_)},
                     {"errors", api::Value::Array(std::move(errors))}});
  }
  void Stop() { load_.Stop(); }

 private:
  // An outage lasts from a failed request to the next successful one.
  void Record(Duration sent, const std::string& error) {
    ++requests_;
    if (error.empty()) {
      if (failing_since_) longest_outage_ = std::max(longest_outage_, sent - *failing_since_);
      failing_since_.reset();
      return;
    }
    ++failures_;
    const Duration since = failing_since_.value_or(sent);
    failing_since_ = since;
    longest_outage_ = std::max(longest_outage_, sent - since + period_);
    ++errors_[errors_.size() < kMostDistinctErrors || errors_.contains(error) ? error : "other errors"];
  }

  const HeldCluster held_;
  const Duration period_;
  int64_t requests_ = 0;
  int64_t failures_ = 0;
  std::optional<Duration> failing_since_;
  Duration longest_outage_{};
  std::map<std::string, int64_t> errors_;
  chaos::SteadyLoad load_;
};

api::Value StartTraffic(Session& session, int64_t number, const HeldCluster& held, const std::string& target,
                        double period, double timeout) {
  const Duration pause = std::max<Duration>(FromSeconds(period), 1ms);
  session.Keep(number, std::make_shared<Traffic>(held, target, pause, FromSeconds(timeout)));
  return nullptr;
}

api::Value CountTraffic(Session&, const std::shared_ptr<Traffic>& traffic) { return traffic->Take(); }

api::Value StopTraffic(Session&, const std::shared_ptr<Traffic>& traffic) {
  traffic->Stop();
  return nullptr;
}

}  // namespace

void AddTraffic(Methods& methods) {
  methods["traffic"] = MethodOf(StartTraffic);
  methods["traffic.counts"] = MethodOf(CountTraffic);
  methods["traffic.stop"] = MethodOf(StopTraffic);
}

}  // namespace kp::python
