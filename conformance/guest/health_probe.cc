#include "conformance/guest/health_probe.h"

#include <algorithm>
#include <map>

#include "conformance/guest/image_probe.h"
#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

// Why a container of the pod lacks its image; "" if none does.
std::string ImageTrouble(const api::Value& pod) {
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const api::Value& status : pod["status"][list].items()) {
      const std::string reason = status["state"]["waiting"]["reason"].str();
      if (reason.find("Image") != std::string::npos) return reason + " for " + status["image"].str();
    }
  }
  return "";
}

// What the cluster itself says about the probe, in parentheses.
std::string DetailOf(const HealthProbe& probe) {
  std::string detail = probe.warning;
  const std::string scheduler = probe.last["spec"]["schedulerName"].str();
  if (probe.component == "scheduler" && !scheduler.empty() && scheduler != "default-scheduler") {
    detail = "admission has given it to the scheduler " + scheduler;
  }
  if (const api::Value& gates = probe.last["spec"]["schedulingGates"]; !gates.empty()) {
    detail = "nobody has removed the scheduling gate " + gates[0]["name"].str() + ", which admission added";
  }
  if (probe.component == "nodes") detail = api::ConditionOf(probe.last, "Ready")["message"].str();
  if (probe.component == "aggregated-api") detail = api::ConditionOf(probe.last, "Available")["message"].str();
  if (probe.subject == kNamespaceSubject) {
    for (const api::Value& condition : api::ConditionsOf(probe.last)) {
      if (condition["status"] == api::Value("True")) detail = condition["message"].str();
    }
  }
  if (probe.component == "kubelet" && detail.empty() && probe.last["status"]["containerStatuses"].empty()) {
    detail = "its kubelet reports no status for them";
  }
  return detail.empty() ? "" : " (" + detail + ")";
}

std::string ProbeName(const HealthProbe& probe) {
  if (probe.component == "scheduler") return "the scheduler";
  return probe.component == "controllers" ? "the " + probe.subject + " controller" : probe.subject;
}

// The parts that were not checked, with the first reason.
struct Unchecked {
  std::vector<std::string> names;
  std::string reason;

  void Add(const HealthProbe& probe, const std::string& why) {
    names.push_back(ProbeName(probe));
    if (reason.empty()) reason = why;
  }
  void AddTo(std::vector<std::string>& clauses) const {
    constexpr size_t kMostNames = 3;
    if (names.empty()) return;
    std::vector<std::string> shown = names;
    shown.resize(std::min(names.size(), kMostNames));
    const std::string more =
        names.size() > kMostNames ? " and " + std::to_string(names.size() - kMostNames) + " more" : "";
    clauses.push_back("the health check left out " + Join(shown, ", ") + more + ": " + reason);
  }
};

Outage OutageOf(const std::string& component, const std::vector<std::string>& subjects,
                const std::map<std::string, size_t>& working, Duration waited) {
  using enum Outage::Blocks;
  const std::string list = Join(subjects, ", ");
  const std::string within = " within " + FormatDuration(waited);
  const Outage::Blocks of_nodes = working.contains("kubelet") ? kSome : kPods;
  if (component == "controllers" && !working.contains(component)) {
    return {"controller-manager", "the controller manager does not work: none of its controllers reacted" + within,
            kAll};
  }
  if (component == "controllers") {
    const bool has_no_accounts = std::ranges::find(subjects, "ServiceAccount") != subjects.end();
    return {component, "these controllers did not do their work" + within + ": " + list,
            has_no_accounts ? kAll : kSome};
  }
  if (component == "api-server") return {component, "the API server cannot create " + subjects.front(), kPods};
  if (component == "aggregated-api") {
    return {component, "these aggregated APIs are not available, which keeps namespaces from being deleted: " + list};
  }
  if (component == "scheduler") {
    return {component, "the scheduler does not work: it did not process a new pod" + within + list, kPods};
  }
  if (component == "nodes") {
    return {component, "these nodes are not ready: " + list + "; repair or cordon them", of_nodes};
  }
  return {component, "these nodes did not start pods" + within + ": " + list, of_nodes};
}

}  // namespace

bool ProbeContainerRuns(const api::Value& pod) {
  return std::ranges::any_of(pod["status"]["containerStatuses"].items(), [](const api::Value& status) {
    return status["name"] == api::Value("c") && !status["state"]["running"].is_null();
  });
}

bool WasHandled(const api::Value& pod) {
  if (RuntimeHasFailed(pod)) return false;
  return pod["status"]["phase"] != api::Value("Pending") || !ImageTrouble(pod).empty();
}

HealthReport JudgeProbes(const std::vector<HealthProbe>& probes, Duration waited) {
  using enum HealthProbe::State;
  HealthReport report;
  std::map<std::string, std::vector<std::string>> failed;
  std::map<std::string, size_t> working;
  Unchecked prevented;
  Unchecked inapplicable;
  const bool lacks_api = std::ranges::any_of(
      probes, [](const HealthProbe& probe) { return probe.component == "aggregated-api" && probe.is_open(); });
  for (const HealthProbe& probe : probes) {
    if (probe.state == kUncreated && probe.is_server_error) {
      failed["api-server"].push_back(probe.collection.substr(probe.collection.rfind('/') + 1) + ": " + probe.error);
    } else if (probe.state == kUncreated || probe.state == kRefused) {
      prevented.Add(probe, probe.error);
    } else if (probe.state == kWaiting && probe.is_pulling) {
      prevented.Add(probe, "an image is still being pulled");
    } else if (probe.state == kWaiting) {
      if (probe.subject == kNamespaceSubject && lacks_api) continue;
      failed[probe.component].push_back(probe.subject + DetailOf(probe));
    } else {
      ++working[probe.component];
    }
    if (probe.component != "kubelet" || probe.state != kDone) continue;
    const api::Value& status = probe.last["status"];
    if (ProbeContainerRuns(probe.last)) {
      ++report.nodes;
    } else if (probe.last.is_null() || status["reason"].AsString().starts_with("OutOf")) {
      inapplicable.Add(probe, probe.last.is_null() ? "the pod was deleted" : "there is no room for a pod");
    } else {
      const std::string trouble = ImageTrouble(probe.last) + status["message"].str();
      prevented.Add(probe, trouble.empty() ? "the test image does not run there" : trouble);
    }
  }
  for (const auto& [component, subjects] : failed) {
    report.outages.push_back(OutageOf(component, subjects, working, waited));
  }
  prevented.AddTo(report.gaps);
  inapplicable.AddTo(report.limits);
  return report;
}

}  // namespace kp::conformance
