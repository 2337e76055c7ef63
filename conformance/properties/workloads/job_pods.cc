#include "conformance/properties/workloads/job_pods.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::conformance::workloads {

Value Ended(Trial& t, const Value& codes, const Value& restarts) {
  const std::string time = FormatRfc3339(t.cluster().env().Wall() - 1h);
  Value status;
  for (const api::Member& code : codes.members()) {
    const char* list = code.key.text() == "init" ? "initContainerStatuses" : "containerStatuses";
    const Value state = Obj({{"terminated", Obj({{"exitCode", code.value}, {"finishedAt", time}})}});
    status = status.With(
        list, status[list].Append(Obj({{"name", code.key.text()}, {"state", state}, {"restartCount", restarts}})));
  }
  return status;
}

Objects ContainerStatuses(const Value& pod) {
  Objects all;
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Value& status : pod["status"][list].items()) all.push_back(status);
  }
  return all;
}

std::string ActionOnFailure(const Value& spec, const Value& pod) {
  for (const Value& rule : spec["podFailurePolicy"]["rules"].items()) {
    const Value& codes = rule["onExitCodes"];
    for (const Value& status : codes.is_null() ? Objects() : ContainerStatuses(pod)) {
      const Value& code = status["state"]["terminated"]["exitCode"];
      if (code.AsInt() == 0 || (codes.Has("containerName") && codes["containerName"] != status["name"])) continue;
      const bool is_listed = std::ranges::count(codes["values"].items(), code) > 0;
      if (is_listed == (codes["operator"] == Value("In"))) return rule["action"].str();
    }
    for (const Value& pattern : rule["onPodConditions"].items()) {
      if (HasCondition(pod, pattern["type"].AsString(), pattern["status"].AsString("True")))
        return rule["action"].str();
    }
  }
  return "Count";
}

std::string IndexInEnvironment(const Value& pod, std::string_view container) {
  for (const Value& variable : ContainerOf(pod, container)["env"].items()) {
    if (variable["name"] != Value("JOB_COMPLETION_INDEX")) continue;
    // It has the form metadata.labels['KEY'].
    const std::vector<std::string_view> path = Split(variable["valueFrom"]["fieldRef"]["fieldPath"].AsString(), '\'');
    if (path.size() != 3) return variable["value"].str();
    return pod["metadata"][path[0] == "metadata.labels[" ? "labels" : "annotations"][path[1]].str();
  }
  return "missing";
}

}  // namespace kp::conformance::workloads
