#include "chaos/hunt/kubernetes/trial.h"

#include <algorithm>

#include "fixtures/injection/faults/fault_table.h"
#include "properties/requests/request.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/base/strings.h"

namespace kp::hunt {
namespace {

using api::Value;

constexpr int64_t kMostNodes = 4;

// In the order of Verb.
const std::vector<std::string> kVerbNames = {"wait",        "create",    "patch",      "delete",        "write-back",
                                             "request",     "probe",     "list",       "report-pod",    "patch-pod",
                                             "delete-pod",  "evict-pod", "patch-node", "silence-node",  "sync-pods",
                                             "delete-node", "add-node",  "disturb",    "write-back-all"};
const std::vector<std::string> kDisturbances = {"Deleted", "Unlabelled", "Orphaned", "Emptied"};
const std::vector<std::string> kPodReports = {"Ready", "Unready", "Succeeded", "Failed", "Restarted", "Disrupted"};

Status Malformed(const std::string& message) { return {Code::kInvalidArgument, message}; }

Status CheckKeys(const Value& value, const std::string& path, const std::vector<std::string>& known) {
  if (!value.is_object()) return Malformed(path + ": expected a mapping with the keys " + Join(known, ", "));
  for (const api::Member& member : value.members()) {
    if (std::ranges::find(known, member.key.text()) != known.end()) continue;
    return Malformed(path + ": unknown key " + Quote(member.key.text()) + "; expected " + Join(known, ", "));
  }
  return Status::Ok();
}

bool IsIndex(const Value& value) { return value.is_null() || (value.is_int() && value.AsInt() >= 0); }

Status ParseFault(const Value& value, size_t steps, Conditions& conditions) {
  const Status keys = CheckKeys(value, "trial.fault", {"name", "component", "resource", "from", "until"});
  if (!keys.ok()) return keys;
  conditions.fault = value["name"].str();
  conditions.component = value["component"].str();
  conditions.resource = value["resource"].str();
  conditions.from = static_cast<size_t>(value["from"].AsInt());
  conditions.until = static_cast<size_t>(value["until"].AsInt());
  if (!conditions.Crashes() && !conditions.NeedsSpare() && !conditions.Restarts() &&
      FindFault(conditions.fault, fixtures::Scope::kApi) == nullptr) {
    return Malformed(
        "trial.fault.name: expected crash, failover, stale-server, restart, upgrade or a fault of the API, such as "
        "stale-reads");
  }
  std::vector<std::string> components = {"controller-manager", "scheduler"};
  if (conditions.Restarts()) components = {"control-plane"};
  if (conditions.fault == "restart") components.emplace_back("kubelet");
  if (std::ranges::count(components, conditions.component) == 0) {
    return Malformed("trial.fault.component: expected " + Join(components, " or "));
  }
  if (!IsIndex(value["from"]) || !IsIndex(value["until"]) || conditions.from > conditions.until ||
      conditions.until >= steps) {
    return Malformed("trial.fault: from and until must be indexes of steps, in this order");
  }
  return Status::Ok();
}

}  // namespace

Result<Step> ParseStep(const Value& value, const std::string& path, size_t objects) {
  if (Status keys = CheckKeys(value, path, {"verb", "target", "body", "user", "subresource", "races"}); !keys.ok())
    return keys;
  const auto name = std::ranges::find(kVerbNames, value["verb"].AsString());
  if (name == kVerbNames.end()) return Malformed(path + ".verb: expected one of " + Join(kVerbNames, ", "));
  const Step step{static_cast<Verb>(name - kVerbNames.begin()),
                  static_cast<size_t>(value["target"].AsInt()),
                  value["body"],
                  value["user"],
                  value["subresource"].str(),
                  value["races"].AsBool()};
  if (value.Has("races") && !value["races"].is_bool()) return Malformed(path + ".races: expected true or false");
  if (!IsIndex(value["target"]) || (step.NamesObject() && step.target >= objects)) {
    return Malformed(path + ".target: expected the index of an object or a pod, counted from 0");
  }
  if (step.verb == Verb::kReportPod && std::ranges::find(kPodReports, step.body.AsString()) == kPodReports.end()) {
    return Malformed(path + ".body: expected one of " + Join(kPodReports, ", "));
  }
  if (step.verb == Verb::kDisturb && std::ranges::count(kDisturbances, step.body.AsString()) == 0)
    return Malformed(path + ".body: expected one of " + Join(kDisturbances, ", "));
  const bool is_name =
      !step.subresource.empty() && std::ranges::all_of(step.subresource, [](char c) { return c >= 'a' && c <= 'z'; });
  if (value.Has("subresource") && (!is_name || (step.verb != Verb::kPatch && step.verb != Verb::kPatchPod)))
    return Malformed(path + ".subresource: expected a name such as scale, in a patch or a patch-pod");
  const bool is_request = step.verb == Verb::kRequest || step.verb == Verb::kProbe;
  if (value.Has("user")) {
    if (Status keys = CheckKeys(step.user, path + ".user", {"name", "groups", "as", "token"}); !keys.ok()) return keys;
    if (!is_request || step.user["name"].AsString().empty() == step.user["token"].AsString().empty()) {
      return Malformed(path + ".user: expected either a name or a token, in a request or a probe");
    }
  }
  if (!is_request) return step;
  const Result<requests::Request> request = requests::RequestOf(step.body);
  return request.ok() ? Result<Step>(step) : Malformed(path + ".body: " + request.status().message());
}

std::string NodeName(const std::string& ns, size_t index) {
  return index == 0 ? ns : ns + "-node" + std::to_string(index);
}

std::string FirstNamespace(std::string_view ns) {
  return std::string(ns.substr(0, ns.size() - (ns.ends_with(kNeighbour) ? kNeighbour.size() : 0)));
}

Value Subject::Edited() const {
  Value edited = manifest;
  for (const Value& edit : edits) edited = api::ApplyMergePatch(edited, edit);
  return edited;
}

bool Trial::Has(Verb verb) const { return std::ranges::count(steps, verb, &Step::verb) > 0; }

bool Trial::HasNeighbour() const {
  return std::ranges::any_of(objects, [](const Subject& subject) {
    return subject.manifest["metadata"]["namespace"].AsString().ends_with(kNeighbour);
  });
}

bool Trial::HasPolicy() const {
  return std::ranges::any_of(
      objects, [](const Subject& subject) { return subject.manifest["kind"].AsString().ends_with("PolicyBinding"); });
}

bool Trial::ChangesSchema() const {
  return std::ranges::any_of(steps, [this](const Step& step) {
    return (step.verb == Verb::kPatch || step.verb == Verb::kRequest) &&
           objects[step.target].manifest["kind"] == Value("CustomResourceDefinition");
  });
}

bool Trial::OnlyAsks() const {
  if (nodes == 0 && Has(Verb::kProbe)) return true;
  return nodes == 0 && Has(Verb::kRequest) && std::ranges::all_of(steps, [](const Step& step) {
           return step.verb == Verb::kRequest || step.verb <= Verb::kCreate;
         });
}

Trial Trial::WithoutFault() const {
  Trial calm = *this;
  calm.conditions = {.fault = "", .pause = conditions.pause, .pace = conditions.pace, .resyncs = conditions.resyncs};
  return calm;
}

Value ToValue(const Trial& trial) {
  Value objects = Value::EmptyArray();
  for (const Subject& subject : trial.objects) {
    const Value entry = api::Obj({{"manifest", subject.manifest}});
    objects = objects.Append(subject.edits.empty() ? entry : entry.With("edits", Value::Array(subject.edits)));
  }
  Value steps = Value::EmptyArray();
  for (const Step& step : trial.steps) {
    Value entry = api::Obj({{"verb", kVerbNames[static_cast<size_t>(step.verb)]}});
    if (step.target > 0 || (step.verb != Verb::kWait && step.verb < Verb::kPatchNode))
      entry = entry.With("target", step.target);
    if (!step.user.is_null()) entry = entry.With("user", step.user);
    if (step.races) entry = entry.With("races", true);
    if (!step.subresource.empty()) entry = entry.With("subresource", step.subresource);
    steps = steps.Append(step.body.is_null() ? entry : entry.With("body", step.body));
  }
  const Conditions& conditions = trial.conditions;
  Value value = api::Obj({{"objects", objects},
                          {"steps", steps},
                          {"pause", FormatDuration(conditions.pause)},
                          {"nodeCapacity", trial.node_capacity}});
  if (trial.real_containers) value = value.With("realContainers", true);
  if (trial.nodes != 1) value = value.With("nodes", trial.nodes);
  if (trial.slow_kubelets) value = value.With("slowKubelets", true);
  if (conditions.pace == Pace::kClock) value = value.With("byClock", true);
  if (conditions.resyncs) value = value.With("resync", true);
  if (conditions.fault.empty()) return value;
  return value.With("fault", api::Obj({{"name", conditions.fault},
                                       {"component", conditions.component},
                                       {"resource", conditions.resource},
                                       {"from", conditions.from},
                                       {"until", conditions.until}}));
}

Result<Trial> ParseTrial(const Value& value) {
  const Status keys = CheckKeys(value, "trial",
                                {"objects", "steps", "pause", "nodeCapacity", "nodes", "realContainers", "slowKubelets",
                                 "byClock", "fault", "relation", "resync"});
  if (!keys.ok()) return keys;
  Trial trial;
  for (const Value& entry : value["objects"].items()) {
    const std::string path = "trial.objects[" + std::to_string(trial.objects.size()) + "]";
    if (Status own = CheckKeys(entry, path, {"manifest", "edits"}); !own.ok()) return own;
    const Value& manifest = entry["manifest"];
    if (manifest["apiVersion"].empty() || manifest["kind"].empty() || manifest["metadata"]["name"].empty()) {
      return Malformed(path + ".manifest: apiVersion, kind and metadata.name are required");
    }
    if (entry.Has("edits") && !entry["edits"].is_array()) return Malformed(path + ".edits: expected a list");
    const api::View<Value> edits = entry["edits"].items();
    trial.objects.push_back({manifest, std::vector<Value>(edits.begin(), edits.end())});
  }
  for (const Value& entry : value["steps"].items()) {
    const auto step = ParseStep(entry, "trial.steps[" + std::to_string(trial.steps.size()) + "]", trial.objects.size());
    if (!step.ok()) return step.status();
    trial.steps.push_back(*step);
  }
  // Earlier releases wrote such a finding if a new namespace was enough to show its symptom.
  if (value["steps"] == api::Arr({}) && value["objects"] == api::Arr({})) trial.steps.push_back({Verb::kWait});
  if (trial.steps.empty()) return Malformed("trial.steps: expected a list of at least one step");
  if (value.Has("pause")) {
    const Result<Duration> pause = ParseDuration(value["pause"].AsString());
    if (!pause.ok() || *pause < 0s || *pause > 1min) return Malformed("trial.pause: expected a duration of at most 1m");
    trial.conditions.pause = *pause;
  }
  if (!IsIndex(value["nodeCapacity"])) return Malformed("trial.nodeCapacity: expected a number of pods");
  trial.node_capacity = value["nodeCapacity"].AsInt(trial.node_capacity);
  trial.nodes = value["nodes"].AsInt(trial.nodes);
  if (!IsIndex(value["nodes"]) || trial.nodes > kMostNodes) {
    return Malformed("trial.nodes: expected a number from 0 to " + std::to_string(kMostNodes));
  }
  for (const std::string key : {"realContainers", "slowKubelets", "byClock", "resync"}) {
    if (value.Has(key) && !value[key].is_bool()) return Malformed("trial." + key + ": expected true or false");
  }
  if (value["byClock"].AsBool()) trial.conditions.pace = Pace::kClock;
  trial.conditions.resyncs = value["resync"].AsBool();
  // Earlier releases have written a `relation` for the oracle `related`. It has no effect.
  trial.slow_kubelets = value["slowKubelets"].AsBool();
  trial.real_containers = value["realContainers"].AsBool();
  const Status fault = value.Has("fault") ? ParseFault(value["fault"], trial.steps.size(), trial.conditions) : Status();
  if (trial.conditions.resyncs && (trial.conditions.NeedsSpare() || trial.conditions.fault == "upgrade"))
    return Malformed("trial.resync: cannot be combined with the fault " + trial.conditions.fault);
  return fault.ok() ? Result<Trial>(trial) : fault;
}

bool ReplaceIn(std::string& text, std::string_view from, std::string_view to) {
  size_t place = text.find(from);
  if (place == std::string::npos) return false;
  for (; place != std::string::npos; place = text.find(from, place + to.size())) text.replace(place, from.size(), to);
  return true;
}

Value Replaced(const Value& value, std::string_view from, std::string_view to) {
  std::string text = api::ToJson(value);
  return ReplaceIn(text, from, to) ? *api::ParseJson(text) : value;
}

}  // namespace kp::hunt
