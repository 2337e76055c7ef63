#include "chaos/audit/workloads/pod_evidence.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <span>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "fixtures/backends/awaited_call.h"
#include "fixtures/host/secrets/private_text.h"
#include "fixtures/host/secrets/sources.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reports/literal_text.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

constexpr size_t kMostEvents = 2;
constexpr size_t kMostLogLines = 4;

std::string FetchLog(fixtures::Cluster& cluster, const Value& pod, const std::string& query) {
  const std::string target = client::PathOf(client::RefTo(client::kPods, pod)) + "/log?tailLines=1000&" + query;
  const auto log = AwaitCall(cluster, [&](const client::ObjectDone& done) {
    cluster.client().Raw("GET", target, "", "*/*", "", [done](const auto& response) {
      done(Value(response.ok() && response->status == 200 ? response->body : ""));
    });
  });
  return log.ok() ? log->str() : "";
}

// text of: the application's log; the guess only chooses a line to show
bool ReportsError(std::string_view line) {
  const std::string text = Lower(line);
  return std::ranges::any_of(std::array{"error", "fatal", "panic", "exception", "emerg"},
                             [&](const char* word) { return text.find(word) != std::string::npos; });
}

bool WasKilled(const Value& terminated) {
  return terminated["exitCode"].AsInt() == 128 + 9 && terminated["reason"].AsString() != "OOMKilled";
}

std::string StateOf(const Value& status) {
  const Value& ended = status["state"].Has("terminated") ? status["state"] : status["lastState"];
  const Value& last = ended["terminated"];
  if (last.is_null()) return "";
  const std::string end = WasKilled(last) ? "was last killed, by a fault or by the kubelet"
                                          : "last exited with code " + std::to_string(last["exitCode"].AsInt()) + " (" +
                                                last["reason"].str() + ")";
  return "; " + status["name"].str() + " has " + std::to_string(status["restartCount"].AsInt()) + " restarts, and " +
         end;
}

std::vector<Value> StatusesOf(const Value& pod) {
  std::vector<Value> statuses;
  std::ranges::copy_if(pod["status"]["initContainerStatuses"].items(), std::back_inserter(statuses),
                       [](const Value& each) { return each["state"]["terminated"]["exitCode"] != Value(0); });
  std::ranges::copy(pod["status"]["containerStatuses"].items(), std::back_inserter(statuses));
  return statuses;
}

void AddEvents(const Value& pod, std::vector<Value> events, std::vector<std::string>& lines) {
  std::erase_if(events, [&](const Value& event) {
    return event["involvedObject"]["uid"] != pod["metadata"]["uid"] || event["type"].AsString() != "Warning";
  });
  // The other probes fail while the container restarts, which would bury the reason for that.
  std::ranges::stable_sort(events, {}, [](const Value& event) {
    return std::pair(event["message"].AsString().starts_with("Liveness"), event["lastTimestamp"].str());
  });
  for (const Value& event : std::span(events).last(std::min(events.size(), kMostEvents)))
    lines.push_back("  Event " + event["reason"].str() + ": " + reports::PrintableProse(event["message"].str()));
}

// A container that ended by the audit's SIGKILL says nothing about the failure, whereas one that exited does.
void AddLog(fixtures::Cluster& cluster, const Value& pod, const Value& status, Duration age,
            std::vector<std::string>& lines) {
  const Value& last = status["lastState"]["terminated"];
  const bool is_previous = status["state"].Has("running") && !last.is_null() && !WasKilled(last);
  const std::string name = status["name"].str();
  const std::string log = FetchLog(
      cluster, pod,
      "container=" + name + "&sinceSeconds=" + std::to_string(age / 1s + 2) + (is_previous ? "&previous=true" : ""));
  for (const std::string& line : LastDistinctLines(log, kMostLogLines))
    lines.push_back((is_previous ? "  previous log of " : "  log of ") + name + ": " + line);
}

}  // namespace

std::vector<std::string> LastDistinctLines(std::string_view log, size_t most) {
  std::vector<std::string_view> all = Split(log, '\n');
  std::ranges::reverse(all);
  std::set<std::string> shapes = {""};
  std::vector<std::string> lines;
  bool has_error = false;
  for (const std::string_view line : all) {
    std::string shape(line);
    std::erase_if(shape, [](unsigned char c) { return std::isalpha(c) == 0; });
    const bool is_wanted = lines.size() < most || (!has_error && ReportsError(line));
    if (!is_wanted || !shapes.insert(shape).second) continue;
    lines.emplace_back(Trim(line));
    has_error |= ReportsError(line);
  }
  std::ranges::reverse(lines);
  return lines;
}

std::vector<std::string> EvidenceOfPod(fixtures::Cluster& cluster, const Value& pod, const std::vector<Value>& events,
                                       Duration age) {
  const std::string why = WhyPodIsNotReady(pod);
  const std::string node = pod["spec"]["nodeName"].str();
  std::string state = pod["metadata"]["name"].str() + (node.empty() ? "" : " on " + node) + ": " +
                      (why.empty() ? "the pod is ready" : reports::PrintableProse(why));
  for (const Value& status : StatusesOf(pod)) state += StateOf(status);
  std::vector<std::string> lines = {state};
  AddEvents(pod, events, lines);
  for (const Value& status : StatusesOf(pod)) AddLog(cluster, pod, status, age, lines);
  fixtures::Redaction settings;
  fixtures::HideSettingsIn(pod["spec"], settings);
  const std::string whole = Join(lines, "\n");
  for (std::string& line : lines) line = fixtures::RedactedExcerpt(line, settings);
  if (Join(lines, "\n") != whole)
    lines.push_back("  without redaction: " + fixtures::PrivateText(whole).Reference("pod.log"));
  for (std::string& line : lines) line = reports::Printable(line);
  return lines;
}

}  // namespace kp::chaos::audit
