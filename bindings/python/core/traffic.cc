// HTTP requests at a fixed rate through the API server's proxy, which every backend has, and the outage that they see.
#include <algorithm>
#include <deque>
#include <map>
#include <optional>

#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "bindings/python/core/pod_streams.h"
#include "reference/api/codecs/json.h"
#include "reference/client/exec_call.h"

namespace kp::python {
namespace {

constexpr size_t kMostErrorBytes = 4096;
constexpr size_t kMostDistinctErrors = 20;

class ProxiedRequest final : private transport::HttpStreamHandler {
 public:
  // `done` must not destroy the request within the call.
  ProxiedRequest(fixtures::Cluster& cluster, const std::string& target, Duration timeout, runtime::Task done)
      : sent_(cluster.env().Now()), done_(std::move(done)), timer_(cluster.env()) {
    call_ = client::Relay(cluster.client(), {.target = target, .timeout = Duration::zero()}, this);
    timer_.Start(timeout, [this, timeout] {
      call_.reset();
      End("no response within " + FormatDuration(timeout));
    });
  }

  Time sent() const { return sent_; }
  // Empty for a success, and nothing while the request is in flight.
  const std::optional<std::string>& error() const { return error_; }

 private:
  void OnHeaders(int status, const transport::Headers&) override { status_ = status; }
  void OnData(std::string_view bytes) override {
    if (status_ >= 400 && body_.size() < kMostErrorBytes) body_ += bytes;
  }
  void OnEnd(const Status& status) override {
    if (!status.ok()) return End("the connection failed: " + status.message());
    if (status_ < 400) return End("");
    const Result<api::Value> body = api::ParseJson(body_);
    const bool is_status = body.ok() && (*body)["kind"].AsString() == "Status";
    End("HTTP status " + std::to_string(status_) + (is_status ? ": " + (*body)["message"].str() : ""));
  }
  void End(std::string error) {
    timer_.Stop();
    error_ = std::move(error);
    done_();
  }

  const Time sent_;
  const runtime::Task done_;
  int status_ = 0;
  std::string body_;
  std::optional<std::string> error_;
  std::unique_ptr<transport::HttpCall> call_;
  runtime::Timer timer_;
};

// It sends whether or not earlier requests have returned, and counts the results in the order of sending. It is ready
// once it has been stopped and every request has its result.
class Traffic : public Awaited {
 public:
  Traffic(HeldCluster held, std::string target, Duration period, Duration timeout)
      : held_(std::move(held)),
        env_(held_->cluster().env()),
        target_(std::move(target)),
        period_(period),
        timeout_(timeout),
        start_(env_.Now()),
        next_(env_) {
    ScheduleNext();
  }

  bool ready() const override { return !next_.pending() && open_.empty(); }
  api::Value Take() override {
    std::vector<api::Value> errors;
    errors.reserve(errors_.size());
    for (const auto& [error, count] : errors_) errors.push_back(api::Arr({error, count}));
    return api::Obj({{"requests", requests_},
                     {"failures", failures_},
                     {"longestOutage", Seconds(longest_outage_)},
                     {"errors", api::Value::Array(std::move(errors))}});
  }
  void Stop() { next_.Stop(); }

 private:
  void ScheduleNext() {
    next_.Start(period_ - (env_.Now() - start_) % period_, [this] {
      open_.emplace_back(held_->cluster(), target_, timeout_, [this] { env_.Post(alive_.Wrap([this] { Count(); })); });
      ScheduleNext();
    });
  }

  void Count() {
    for (; !open_.empty() && open_.front().error(); open_.pop_front()) {
      Record(open_.front().sent(), open_.front().error().value_or(""));
    }
    if (ready()) Notify();
  }

  // An outage lasts from a failed request to the next successful one.
  void Record(Time sent, const std::string& error) {
    ++requests_;
    if (error.empty()) {
      if (failing_since_) longest_outage_ = std::max(longest_outage_, sent - *failing_since_);
      failing_since_.reset();
      return;
    }
    ++failures_;
    const Time since = failing_since_.value_or(sent);
    failing_since_ = since;
    longest_outage_ = std::max(longest_outage_, sent - since + period_);
    ++errors_[errors_.size() < kMostDistinctErrors || errors_.contains(error) ? error : "other errors"];
  }

  const HeldCluster held_;
  runtime::Env& env_;
  const std::string target_;
  const Duration period_;
  const Duration timeout_;
  const Time start_;
  int64_t requests_ = 0;
  int64_t failures_ = 0;
  std::optional<Time> failing_since_;
  Duration longest_outage_{};
  std::map<std::string, int64_t> errors_;
  std::deque<ProxiedRequest> open_;  // all since the oldest request without a result
  runtime::Timer next_;
  Alive alive_;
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
