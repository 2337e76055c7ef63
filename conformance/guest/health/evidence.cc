// text of: the components of Kubernetes
#include "conformance/guest/health/evidence.h"

#include <algorithm>
#include <functional>

#include "conformance/guest/health/node_pods.h"
#include "fixtures/host/secrets/sources.h"
#include "reference/api/selectors/selector.h"
#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::conformance::health {
namespace {

using api::Value;
using Lines = std::vector<std::string>;
using LogOf = std::function<Lines(const std::string& container)>;

constexpr size_t kIdDigits = 64;
constexpr size_t kShownIdDigits = 8;
constexpr size_t kLongestMessage = 600;
constexpr size_t kShortestCause = 40;
constexpr size_t kMostLogLines = 3;
constexpr size_t kMostWarnings = 2;
constexpr Duration kLogBudget = 4s;
constexpr Duration kRecentLog = 3min;
constexpr Duration kStartUp = 10s;

// The formats of klog, CoreDNS, logrus and zap.
bool ReportsError(std::string_view line) {
  const bool is_of_klog = line.size() > 5 && (line[0] == 'E' || line[0] == 'F') && ParseInt(line.substr(1, 4));
  const auto has = [&](std::string_view words) { return line.find(words) != std::string_view::npos; };
  return is_of_klog || has("[ERROR]") || has("[FATAL]") || has("level=error") || has("level=fatal") ||
         has(R"("level":"error")") || has(R"("level":"fatal")") || line.starts_with("panic:");
}

// An ID says nothing to a reader, and the end of the chain repeats the host of a URL.
bool QuotesName(std::string_view link) {
  const std::vector<std::string_view> parts = Split(link, '"');
  return parts.size() >= 3 && parts[1].find("://") == std::string_view::npos &&
         parts[1].find_first_not_of("0123456789abcdef") != std::string_view::npos;
}

// An error that still matters after the start-up is logged again.
Duration WindowOfErrors(Examination& exam, const Value& pod, const std::string& container) {
  const std::optional<Duration> age = exam.AgeOf(StatusOf(pod, container)["state"]["running"]["startedAt"]);
  return age ? std::min(*age - kStartUp, kRecentLog) : kRecentLog;
}

struct LogQuery {
  std::string container;
  bool only_errors = false;
};

std::vector<std::string> LastLogLines(Examination& exam, const Value& pod, const LogQuery& query) {
  const int64_t seconds = std::chrono::floor<std::chrono::seconds>(WindowOfErrors(exam, pod, query.container)).count();
  if (query.only_errors && seconds < 1) return {};
  const std::string path = client::PathOf(client::RefTo(client::kPods, pod, "log")) + "?container=" + query.container +
                           "&tailLines=50" + (query.only_errors ? "&sinceSeconds=" + std::to_string(seconds) : "");
  const Response log = exam.CallAll({{.target = path}}, 1, kLogBudget).front();
  if (!log.ok() || log->AsString().starts_with("unable to retrieve container logs")) return {};
  std::vector<std::string> lines;
  for (const std::string_view line : Split(log->AsString(), '\n')) {
    if (!Trim(line).empty() &&
        (!query.only_errors || (ReportsError(line) && line.find(kUnknownName) == std::string_view::npos)))
      lines.push_back(Condense(line));
  }
  lines.erase(lines.begin(), lines.end() - static_cast<std::ptrdiff_t>(std::min(lines.size(), kMostLogLines)));
  return lines;
}

std::string ReasonAndMessage(const Value& state) {
  const std::string message = Condense(state["message"].AsString());
  return state["reason"].str() + (state["reason"].empty() || message.empty() ? "" : ": ") + message;
}

void AddContainer(const Value& status, const LogOf& log_of, Evidence& evidence) {
  const Value& state = status["state"];
  const bool has_ended = state.Has("terminated");
  if (status["ready"].AsBool() || (has_ended && state["terminated"]["exitCode"].AsInt() == 0)) return;
  const Value& ended = has_ended ? state["terminated"] : status["lastState"]["terminated"];
  const std::string reason = state["waiting"]["reason"].str();
  if (reason == "ContainerCreating" || reason == "PodInitializing") return;
  std::string line = "container " + status["name"].str() +
                     (state.Has("running") ? " runs, but is not ready"
                      : has_ended          ? " has ended"
                                           : " is in " + reason);
  if (!ended.is_null()) {
    line += "; after " + CountOf(status["restartCount"].AsInt(), "restart") + ", its last exit code is " +
            std::to_string(ended["exitCode"].AsInt()) + " (" + ReasonAndMessage(ended) + ")";
  }
  evidence.lines.push_back(line);
  std::vector<std::string> log;
  if (state.Has("running") || !ended.is_null()) log = log_of(status["name"].str());
  for (const std::string& each : log) evidence.lines.push_back("log: " + each);
  if (!evidence.cause.empty() || state.Has("running")) return;
  const std::string words = ended["reason"] == Value("OOMKilled") ? "OOMKilled"
                            : !ended["message"].empty()           ? RootCause(ended["message"].AsString())
                            : !log.empty()                        ? log.back()
                                                                  : RootCause(state["waiting"]["message"].AsString());
  evidence.cause = reason + (reason.empty() || words.empty() ? "" : ": ") + words;
}

std::vector<Value> WarningsOf(Examination& exam, const Value& pod) {
  std::vector<Value> warnings = EventsOf(exam, pod["metadata"]["namespace"].str(), NameOf(pod));
  std::erase_if(warnings, [&](const Value& event) {
    const bool is_of_earlier_pod = event["involvedObject"]["uid"] != pod["metadata"]["uid"] &&
                                   !pod["metadata"]["annotations"].Has("kubernetes.io/config.mirror");
    return event["type"] != Value("Warning") || event["reason"] == Value("BackOff") || is_of_earlier_pod;
  });
  return warnings;
}

Evidence Describe(const Value& pod, const std::vector<Value>& warnings, const LogOf& log_of) {
  const std::string ns = pod["metadata"]["namespace"].str();
  const std::string node = pod["spec"]["nodeName"].str();
  Evidence evidence{ReasonAndMessage(pod["status"]),
                    {"Pod " + ns + "/" + NameOf(pod) + (node.empty() ? "" : " on " + node) + " is " +
                     (pod["metadata"].Has("deletionTimestamp") ? "Terminating" : pod["status"]["phase"].str())}};
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Value& status : pod["status"][list].items()) AddContainer(status, log_of, evidence);
  }
  std::vector<Value> reasons;
  for (auto event = warnings.rbegin(); event != warnings.rend() && reasons.size() < kMostWarnings; ++event) {
    if (std::ranges::count(reasons, (*event)["reason"]) > 0) continue;
    reasons.push_back((*event)["reason"]);
    evidence.lines.push_back("Event " + ReasonAndMessage(*event));
  }
  if (evidence.cause.empty()) evidence.cause = RootCause(LatestWarning(warnings));
  return evidence;
}

// In a pod's status and in an Event, these are the only fields with free text.
Value WithoutMessages(const Value& given) {
  Value value = given.is_array() ? Value::EmptyArray() : given;
  for (const Value& item : given.items()) value = value.Append(WithoutMessages(item));
  for (const api::Member& member : given.members()) {
    const std::string_view key = member.key.text();
    value = key == "message" ? value.Without(key) : value.With(key, WithoutMessages(member.value));
  }
  return value;
}

}  // namespace

std::string Condense(std::string_view message) {
  std::string text(Trim(message));
  std::ranges::replace(text, '\n', ' ');
  for (size_t at = 0; (at = text.find("rpc error: code = ", at)) != std::string::npos;) {
    const size_t end = text.find(" desc = ", at);
    if (end == std::string::npos) break;
    text.erase(at, end + std::string_view(" desc = ").size() - at);
  }
  for (size_t at = 0; at < text.size();) {
    const size_t end = std::min(text.find_first_not_of("0123456789abcdef", at), text.size());
    if (end - at == kIdDigits) text.erase(at + kShownIdDigits, kIdDigits - kShownIdDigits);
    at = (end - at == kIdDigits ? at + kShownIdDigits : end) + 1;
  }
  std::string_view rest = text;
  (void)ConsumePrefix(rest, "Internal error occurred: ");
  if (rest.size() <= kLongestMessage) return std::string(rest);
  return std::string(rest.substr(0, kLongestMessage / 2)) + " ... " +
         std::string(rest.substr(rest.size() - kLongestMessage / 2));
}

std::string RootCause(std::string_view message) {
  std::string text = Condense(message);
  // The kubelet joins several errors into a list.
  if (text.ends_with("\"]")) text.erase(text.find_last_not_of(":\"] ") + 1);
  const size_t colon =
      text.size() <= kShortestCause ? std::string::npos : text.rfind(": ", text.size() - kShortestCause);
  if (colon == std::string::npos) return text;
  std::string subjects;
  std::string cause = text.substr(colon + 2);
  for (size_t at = 0, end = 0; at < colon; at = end + 2) {
    end = text.find(": ", at);
    const std::string link = text.substr(at, end - at);
    const bool is_lookup = link.starts_with("lookup ");
    if (is_lookup || (subjects.empty() && QuotesName(link))) subjects += link + ": ";
    // The link of a lookup names the server, so its socket adds only a random port.
    if (is_lookup && cause.starts_with("read udp ") && cause.find(": ") != std::string::npos) {
      cause.erase(0, cause.find(": ") + 2);
    }
  }
  return subjects + cause;
}

std::string WithoutObjectName(std::string_view message) {
  constexpr std::string_view kForbidden = "\" is forbidden: ";
  const size_t at = message.find(kForbidden);
  return std::string(at == std::string_view::npos ? message : message.substr(at + kForbidden.size()));
}

const Value& TimeOfEvent(const Value& event) {
  if (event["series"].Has("lastObservedTime")) return event["series"]["lastObservedTime"];
  return event["lastTimestamp"].is_null() ? event["eventTime"] : event["lastTimestamp"];
}

std::vector<Value> EventsOf(Examination& exam, const std::string& ns, const std::string& name) {
  const std::string path = client::PathOf({client::kEvents, ns, "", ""}) + "?fieldSelector=involvedObject.name%3D";
  const Value list = ReadDirectly(exam.cluster(), path + name);
  std::vector<Value> events(list["items"].items().begin(), list["items"].items().end());
  std::ranges::stable_sort(events, {}, [](const Value& event) { return TimeOfEvent(event).str(); });
  return events;
}

std::string LatestWarning(const std::vector<Value>& events) {
  const auto found = std::find_if(events.rbegin(), events.rend(),
                                  [](const Value& event) { return event["type"] == Value("Warning"); });
  return found == events.rend() ? "" : (*found)["message"].str();
}

fixtures::PrivateText RecentErrorsOf(Examination& exam, const Value& pod) {
  const LogQuery errors{.container = pod["spec"]["containers"][0]["name"].str(), .only_errors = true};
  return fixtures::PrivateText(Join(LastLogLines(exam, pod, errors), "\n"));
}

Evidence EvidenceOfPod(Examination& exam, const Value& pod) {
  const std::vector<Value> warnings = WarningsOf(exam, pod);
  Evidence whole =
      Describe(pod, warnings, [&](const std::string& container) { return LastLogLines(exam, pod, {container}); });
  if (pod["metadata"]["namespace"].AsString() == exam.site().ns) {
    // Admission may have added containers.
    for (std::string& line : whole.lines) line = fixtures::RedactedExcerpt(line);
    return {fixtures::RedactedExcerpt(whole.cause), whole.lines};
  }
  std::vector<Value> reasons(warnings.size());
  std::ranges::transform(warnings, reasons.begin(), WithoutMessages);
  Evidence shown = Describe(WithoutMessages(pod), reasons, [](const std::string&) { return Lines(); });
  if (shown.cause.empty() && !reasons.empty()) shown.cause = reasons.back()["reason"].str();
  if (whole.lines != shown.lines || whole.cause != shown.cause) {
    const fixtures::PrivateText text(Join(whole.lines, "\n") + "\ncause: " + whole.cause + "\n");
    shown.lines.push_back("its log and messages: " + text.Reference("pod.log"));
  }
  return shown;
}

Backends BackendsOf(Examination& exam, const std::string& ns, const std::string& service) {
  const std::string name = "the Service " + ns + "/" + service;
  const Response object =
      CallDirectly(exam.cluster(), {.target = client::PathOf({client::kServices, ns, service, ""})});
  if (object.status().IsNotFound()) return {.is_known = true, .evidence = {name + " does not exist", {}}};
  if (!object.ok() || (*object)["spec"]["type"] == Value("ExternalName")) return {};
  const Value slices = ReadDirectly(exam.cluster(), client::PathOf({client::kEndpointSlices, ns, "", ""}) +
                                                        "?labelSelector=kubernetes.io/service-name%3D" + service);
  Backends backends{.is_known = !slices.is_null()};
  for (const Value& slice : slices["items"].items()) {
    for (const Value& endpoint : slice["endpoints"].items()) {
      if (endpoint["conditions"]["ready"].AsBool(true)) backends.ready.push_back(endpoint["addresses"][0].str());
    }
  }
  if (!backends.is_known || !backends.ready.empty()) return backends;
  backends.evidence.cause = name + " has no ready endpoint";
  const Value& selector = (*object)["spec"]["selector"];
  if (selector.empty()) return backends;
  const std::string labels = api::Selector::FromLabels(selector).ToString();
  const Value pods = ReadDirectly(
      exam.cluster(), client::PathOf({client::kPods, ns, "", ""}) + "?limit=1&labelSelector=" + PercentEncode(labels));
  if (!pods["items"].empty()) backends.evidence.lines = EvidenceOfPod(exam, pods["items"][0]).lines;
  if (pods.is_object() && pods["items"].empty()) backends.evidence.lines = {"no pod has its labels " + labels};
  return backends;
}

}  // namespace kp::conformance::health
