#include "chaos/experiments/runner/traffic/traffic_log.h"

#include <algorithm>
#include <cmath>

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"

namespace kp::chaos {

using api::Obj;
using api::Value;

namespace {

constexpr double kBucketRatio = 1.02;

int64_t BucketOf(Duration latency) {
  return std::llround(std::log(std::max(Seconds(latency) * 1e6, 1.0)) / std::log(kBucketRatio));
}

TrafficBatch BatchOf(const Value& line) {
  const auto duration = [&](const char* key) { return std::chrono::milliseconds(line[key].AsInt()); };
  const std::string results = line["results"].str();
  return {.from = duration("fromMs"),
          .to = duration("toMs"),
          .results = results,
          .error = reports::Printable(line["error"].str()),
          .slowest = duration("slowestMs"),
          .pause = duration("pauseMs"),
          .redirects = line["redirects"].AsInt(),
          .requests = line["requests"].AsInt(std::ssize(results)),
          .failed = line["failed"].AsInt(std::ranges::count(results, 'x')),
          .cut = line["cut"].AsInt(),
          .rejected = line["rejected"].AsInt(),
          .latencies = Latencies::FromValue(line["latencies"]),
          .is_too_old = !line.Has("bytes"),
          .timed_out = line["timedOut"].AsBool(),
          .bytes = line["bytes"].AsInt(),
          .load = static_cast<double>(line["loadPercent"].AsInt()) / 100};
}

}  // namespace

Latencies Latencies::FromValue(const Value& value) {
  Latencies latencies;
  for (size_t i = 0; i + 1 < value.size(); i += 2) latencies.counts_[value[i].AsInt()] += value[i + 1].AsInt();
  return latencies;
}

Value Latencies::ToValue() const {
  std::vector<Value> pairs;
  for (const auto& [bucket, count] : counts_) pairs.insert(pairs.end(), {bucket, count});
  return Value::Array(std::move(pairs));
}

void Latencies::Add(Duration latency) { ++counts_[BucketOf(latency)]; }

void Latencies::Add(const Latencies& other) {
  for (const auto& [bucket, count] : other.counts_) counts_[bucket] += count;
}

Duration Latencies::Percentile(int percent) const {
  int64_t total = 0;
  for (const auto& [bucket, count] : counts_) total += count;
  int64_t seen = 0;
  for (const auto& [bucket, count] : counts_) {
    seen += count;
    if (100 * seen >= percent * total) return std::chrono::microseconds(std::llround(std::pow(kBucketRatio, bucket)));
  }
  return {};
}

int64_t Latencies::CountAbove(Duration limit) const {
  int64_t above = 0;
  for (auto each = counts_.upper_bound(BucketOf(limit)); each != counts_.end(); ++each) above += each->second;
  return above;
}

std::string TrafficBatch::ToLine() const {
  return api::ToJson(Obj({{"fromMs", Millis(from)},
                          {"toMs", Millis(to)},
                          {"results", results},
                          {"error", error},
                          {"timedOut", timed_out},
                          {"slowestMs", Millis(slowest)},
                          {"pauseMs", Millis(pause)},
                          {"redirects", redirects},
                          {"requests", requests},
                          {"failed", failed},
                          {"cut", cut},
                          {"rejected", rejected},
                          {"bytes", bytes},
                          {"loadPercent", static_cast<int64_t>(load * 100)},
                          {"latencies", latencies.ToValue()}}));
}

std::string TrafficLog::LineOf(const TrafficRequest& chosen) {
  TrafficRequest shown = chosen;
  shown.body.clear();
  return api::ToJson(Obj({{"request", shown.ToValue()}}));
}

std::string TrafficLog::LineOfRefusal(const std::string& why) { return api::ToJson(Obj({{"refusal", why}})); }

TrafficLog TrafficLog::Parse(std::string_view text) {
  TrafficLog log;
  for (const std::string_view written : Split(text, '\n')) {
    const auto line = api::ParseJson(written);
    if (!line.ok()) continue;
    if (line->Has("request")) log.request = TrafficRequest::FromValue((*line)["request"]);
    if (line->Has("refusal")) log.refusal = reports::Printable((*line)["refusal"].str());
    if (!(*line)["results"].AsString().empty()) log.batches.push_back(BatchOf(*line));
  }
  return log;
}

Value Measurement::ToValue() const {
  return Obj({{"requests", requests},
              {"failed", failed},
              {"outageMs", Millis(outage)},
              {"fullOutageMs", Millis(full_outage)},
              {"slowestMs", Millis(slowest)},
              {"p50Ms", Seconds(latencies.Percentile(50)) * 1000},
              {"p99Ms", Seconds(latencies.Percentile(99)) * 1000}});
}

Measurement Measure(std::span<const TrafficBatch> batches) {
  Measurement sum;
  std::optional<Duration> since_failure;
  Duration since_success{};
  for (const TrafficBatch& batch : batches) {
    sum.requests += batch.requests;
    sum.failed += batch.failed;
    sum.slowest = std::max(sum.slowest, batch.slowest);
    sum.pause = std::max(sum.pause, batch.pause);
    sum.redirects += batch.redirects;
    sum.cut += batch.cut;
    sum.rejected += batch.rejected;
    sum.bytes += batch.bytes;
    sum.load = std::max(sum.load, batch.load);
    sum.latencies.Add(batch.latencies);
    if (sum.error.empty()) {
      sum.error = batch.error;
      sum.timed_out = batch.timed_out;
    }
    const Duration period = std::max<Duration>((batch.to - batch.from) / std::ssize(batch.results), 1ms);
    for (const char result : batch.results) {
      if (since_failure) *since_failure += period;
      since_success = result == 'x' ? since_success + period : Duration(0);
      if (result == '.') continue;
      sum.outage += since_failure && *since_failure <= 1s ? *since_failure : period;
      since_failure = 0s;
      sum.full_outage = std::max(sum.full_outage, since_success);
    }
  }
  return sum;
}

}  // namespace kp::chaos
