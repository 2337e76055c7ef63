#include "chaos/experiments/runner/traffic/traffic_pod.h"

#include <algorithm>
#include <utility>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/faults/rounded_text.h"
#include "chaos/experiments/runner/traffic/objective.h"
#include "fixtures/backends/awaited_call.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

constexpr Duration kLogTime = 20s;
// The error of TrafficPod::started_.
constexpr Duration kClockSlack = 600ms;
// In batches, each of which is a second.
constexpr size_t kWarmUpBatches = 10;
constexpr size_t kBaselineBatches = 4;
constexpr size_t kNoisyBaselineBatches = 12;
constexpr size_t kLastBatches = 3;
// A median that exceeds the baseline's by both of these is no noise of a busy node.
constexpr int kSlowdownFactor = 3;
constexpr Duration kSlowdown = 200ms;

}  // namespace

TrafficPod::TrafficPod(fixtures::Cluster& cluster, TrafficRoute route, TrafficPlacement placement,
                       std::function<bool()> is_stopped)
    : cluster_(cluster),
      route_(std::move(route)),
      placement_(std::move(placement)),
      manifest_(TrafficPodManifest(route_, placement_)),
      is_stopped_(std::move(is_stopped)) {}

client::ObjectRef TrafficPod::ref() const { return client::RefTo(client::kPods, manifest_); }

Status TrafficPod::Start(const std::vector<Objective>& objectives, const ReadVariable& read) {
  if (Status launched = Launch(read); !launched.ok()) return launched;
  request_ = log_.request.value_or(route_.requests.front());
  return MeasureBaseline(objectives);
}

Status TrafficPod::Launch(const ReadVariable& read) {
  if (Status created = Create(read); !created.ok()) return created;
  const Status chosen = Await(kTrafficPodStartTime, [&] { return !log_.refusal.empty() || !log_.batches.empty(); });
  if (!chosen.ok()) return chosen;
  // text of: the log of a traffic pod, whose release may be another one; wire_text_test.cc fixes the words
  if (log_.refusal == kSucceedsOffline) {
    return {
        Code::kFailedPrecondition,
        log_.refusal + ", so it cannot see an outage; it must call the workload, and exit with an error if that fails"};
  }
  if (!log_.refusal.empty()) {
    return {Code::kFailedPrecondition,
            "no request works without any fault (" + log_.refusal +
                "); check the port, the path, credentials and NetworkPolicies, or run a client's command"};
  }
  if (!log_.batches.front().is_too_old) return Status::Ok();
  return {Code::kFailedPrecondition,
          "the image " + spec().image + " is too old; `kubeproof chaos agent install` builds a new one"};
}

Status TrafficPod::Create(const ReadVariable& read) {
  const auto create = [&](const client::Resource& resource, const Value& object) {
    return CreateObject(cluster_, {resource, spec().ns, "", ""}, object);
  };
  const auto headers = HeadersFromVariables(spec().header_variables, read);
  const auto pod = headers.ok() ? create(client::kPods, manifest_) : headers.status();
  if (!pod.ok()) return pod.status();
  for (const Value& object : DependentsOf(*pod, route_, placement_, *headers)) {
    const auto made = create(object["kind"].AsString() == "Secret" ? client::kSecrets : client::kServices, object);
    if (!made.ok()) return made.status();
  }
  return Status::Ok();
}

Status TrafficPod::MeasureBaseline(const std::vector<Objective>& objectives) {
  // The network of a new pod may need a moment, so the baseline begins with the first second that has a success.
  size_t first = 0;
  const auto so_far = [&] { return Measure(std::span(log_.batches).subspan(first)); };
  const Status measured = Await(kTrafficPodStartTime, [&] {
    const auto& batches = log_.batches;
    first = static_cast<size_t>(std::ranges::find(batches, 0, &TrafficBatch::failed) - batches.begin());
    if (first >= kWarmUpBatches) first = 0;
    return batches.size() >= first + (so_far().failed == 0 ? kBaselineBatches : kNoisyBaselineBatches);
  });
  if (!measured.ok()) return measured;
  baseline_ = so_far();
  const std::string of_all = " of " + std::to_string(baseline_.requests) + " ";
  if (baseline_.redirects > 0) {
    return {Code::kFailedPrecondition,
            std::to_string(baseline_.redirects) + of_all +
                "responses are redirects, which do not show that the workload works; choose another path"};
  }
  for (const Objective& objective : objectives) {
    if (const std::string why = WhyMissedAlready(objective, baseline_, spec().unit()); !why.empty())
      return {Code::kFailedPrecondition, why};
  }
  if (!objectives.empty() || baseline_.failed <= std::max<int64_t>(1, baseline_.requests / 100)) return Status::Ok();
  const char* advice = baseline_.failed < baseline_.requests
                           ? "the workload is overloaded, or its pods do not all give the same response"
                           : "check the port, the path, credentials and NetworkPolicies";
  return {Code::kFailedPrecondition, std::to_string(baseline_.failed) + of_all + spec().unit() +
                                         " failed without any fault (" + baseline_.error + "); " + advice};
}

// Results appear in order, so a request that hangs holds back all later ones.
Time TrafficPod::known_until() const { return started_ + log_.batches.back().to - kClockSlack; }

Measurement TrafficPod::Latest(size_t seconds) const {
  return Measure(std::span(log_.batches).last(std::min(seconds, log_.batches.size())));
}

std::vector<Time> TrafficPod::FailureTimes(Time from) const {
  std::vector<Time> times;
  for (const TrafficBatch& batch : BatchesBetween(from - baseline_.slowest, Time::max())) {
    for (int64_t i = 0; i < std::ssize(batch.results); ++i) {
      if (batch.results[static_cast<size_t>(i)] != '.')
        times.push_back(started_ + batch.from + (batch.to - batch.from) * i / std::ssize(batch.results));
    }
  }
  return times;
}

Status TrafficPod::AwaitResults() {
  const Time since = cluster_.env().Now();
  return Await(spec().timeout + kLogTime, [&] { return known_until() >= since; });
}

Status TrafficPod::AwaitRecovery(Duration timeout, const TrafficRecovery& recovery) {
  const Time since = cluster_.env().Now();
  const Duration usual = baseline_.latencies.Percentile(50);
  std::optional<Duration> slow;
  const Status recovered = Await(timeout + spec().timeout + kLogTime, [&] {
    slow.reset();
    if (log_.batches.size() < recovery.calm_seconds || known_until() < since) return false;
    const Measurement last = Latest(recovery.calm_seconds);
    if (last.failed * baseline_.requests > 2 * baseline_.failed * last.requests) return false;
    const Duration median = last.latencies.Percentile(50);
    if (recovery.compares_latency && median > std::max(kSlowdownFactor * usual, usual + kSlowdown)) slow = median;
    return !slow;
  });
  if (recovered.code() != Code::kDeadlineExceeded || !slow) return recovered;
  return {recovered.code(), spec().unit() + " stayed slow after the faults, with a median of " + RoundedText(*slow) +
                                " instead of " + RoundedText(usual)};
}

Measurement TrafficPod::Between(Time from, Time to) const {
  Measurement measured = Measure(BatchesBetween(from - baseline_.slowest, to));
  measured.left_its_node =
      !route_.unbalanced.empty() && route_.service["spec"]["internalTrafficPolicy"].AsString() == "Local";
  return measured;
}

Measurement TrafficPod::UntilRecovery(Time from, Time recovered) const {
  const Time now = cluster_.env().Now();
  while (recovered < now && Measure(BatchesBetween(recovered + 1s, now)).failed > baseline_.failed) recovered += 1s;
  return Between(from, recovered);
}

std::span<const TrafficBatch> TrafficPod::BatchesBetween(Time from, Time to) const {
  const auto& all = log_.batches;
  const auto first = std::ranges::find_if(all, [&](const TrafficBatch& each) { return started_ + each.to >= from; });
  const auto is_later = [&](const TrafficBatch& each) { return started_ + each.from - kClockSlack > to; };
  return {first, std::find_if(first, all.end(), is_later)};
}

std::vector<reports::TimelineEntry> TrafficPod::TimelineSince(Time from, Time origin) const {
  std::vector<reports::TimelineEntry> entries;
  for (const TrafficBatch& batch : BatchesBetween(from, Time::max())) {
    std::string detail = std::to_string(batch.failed) + " failed";
    const Duration p99 = batch.latencies.Percentile(99);
    if (batch.failed < batch.requests) detail += ", p99 " + std::to_string(Millis(p99 + 999us)) + " ms";
    if (batch.failed > 0) detail += ": " + batch.error;
    entries.push_back({std::max(started_ + batch.from - origin, Duration(0)), "traffic " + spec().name,
                       std::to_string(batch.requests) + " " + spec().unit(), detail});
  }
  return entries;
}

Status TrafficPod::ReadLog() {
  refresh_.Reset();
  is_refreshing_ = false;
  const auto pod = FetchObject(cluster_, ref());
  if (pod.status().code() == Code::kNotFound) return {Code::kAborted, "it was deleted"};
  if (!pod.ok()) return pod.status();
  node_ = (*pod)["spec"]["nodeName"].str();
  const auto containers = [](const Value& each) {
    return each["spec"]["containers"].size() + each["spec"]["initContainers"].size();
  };
  is_in_mesh_ =
      containers(*pod) > containers(manifest_) || (*pod)["metadata"]["annotations"].Has("ambient.istio.io/redirection");
  if (const std::string why = WhyPodIsNotReady(*pod); !why.empty()) {
    return {api::PodView(*pod).HasEnded() ? Code::kAborted : Code::kUnavailable, why};
  }
  const auto response = AwaitCall(cluster_, [this](const client::ObjectDone& done) { RequestLog(done); });
  return response.ok() ? TakeLog(*response) : response.status();
}

void TrafficPod::Refresh() {
  if (std::exchange(is_refreshing_, true)) return;
  RequestLog(refresh_.Wrap([this](const api::ApiResult<Value>& response) {
    is_refreshing_ = false;
    // A failure shows in known_until().
    if (response.ok()) (void)TakeLog(*response);
  }));
}

// The response is a pair of the HTTP status and the body.
void TrafficPod::RequestLog(const client::ObjectDone& done) {
  cluster_.client().Raw("GET", client::PathOf(ref()) + "/log?container=traffic", "", "*/*", "",
                        [done](const auto& answer) {
                          if (!answer.ok()) return done(answer.error());
                          done(api::Arr({answer->status, answer->body}));
                        });
}

Status TrafficPod::TakeLog(const Value& response) {
  if (response[0].AsInt() != 200) return {Code::kUnavailable, "its log cannot be read: " + response[1].str()};
  const Time now = cluster_.env().Now();
  TrafficLog log = TrafficLog::Parse(response[1].AsString());
  if (log.batches.size() < log_.batches.size() || (!log.batches.empty() && log.batches.front().from != 0s)) {
    return {Code::kAborted, "its log was truncated"};
  }
  if (!log.batches.empty()) started_ = std::min(started_, now - log.batches.back().to);
  log_ = std::move(log);
  return Status::Ok();
}

Status TrafficPod::Await(Duration timeout, const std::function<bool()>& done) {
  Status read;
  std::optional<Time> grown;
  const bool ended = PollCluster(cluster_, timeout, [&] {
    if (is_stopped_()) return true;
    const size_t known = log_.batches.size();
    read = ReadLog();
    if (log_.batches.size() > known) grown = cluster_.env().Now();
    return is_stopped_() || read.code() == Code::kAborted || (read.ok() && done());
  });
  if (is_stopped_()) return {Code::kAborted, "the run was stopped"};
  if (!read.ok()) return {Code::kUnavailable, "the traffic pod: " + read.message()};
  if (ended) return Status::Ok();
  if (!grown || cluster_.env().Now() - *grown > kLogTime + spec().timeout)
    return {Code::kUnavailable, "the traffic pod reports no results"};
  return {Code::kDeadlineExceeded,
          spec().unit() + " kept failing after the faults (" + Latest(kLastBatches).error + ")"};
}

}  // namespace kp::chaos
