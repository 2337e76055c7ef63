#include "chaos/hunt/kubernetes/comparison.h"

#include <algorithm>
#include <optional>

#include "chaos/hunt/kubernetes/played_servers.h"
#include "chaos/hunt/kubernetes/scenario.h"
#include "chaos/hunt/kubernetes/states.h"
#include "properties/requests/difference.h"
#include "properties/requests/fields/comparable.h"
#include "reference/api/codecs/json.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"

namespace kp::hunt {
namespace {

using api::Value;

// The Job controller collects events for a second.
constexpr Duration kPauseUntilRest = 1s;

// "Job task", or "the Pods of a ReplicaSet". A controller may choose freely among the pods that it has or had.
std::string SubjectOf(const Value& object, const std::set<std::string>& ever_owned) {
  const std::string kind = object["kind"].str();
  const Value& labels = object["metadata"]["labels"];
  if (labels.Has(kOwnerLabel)) return Replaced(Named(object), labels[kOwnerLabel].str(), kOwnNamespace).str();
  const bool is_generated = object["metadata"].Has("generateName") || labels.Has("pod-template-hash") ||
                            kind == "ControllerRevision" || kind == "VolumeAttachment";
  if (!is_generated && (kind != "Pod" || !ever_owned.contains(object["metadata"]["uid"].str()))) return Named(object);
  const Value& owner = object["metadata"]["ownerReferences"][0]["kind"];
  return "the " + kind + "s " + (owner.is_null() ? "without an owner" : "of a " + owner.str());
}

std::map<std::string, Value> PropertiesOf(const Value& object) {
  const std::string_view kind = object["kind"].AsString();
  std::map<std::string, Value> properties = {{"deletion", api::MetadataView(object).IsBeingDeleted()},
                                             {"owners", object["metadata"]["ownerReferences"].size()}};
  if (kind == "Pod") {
    properties["status.phase"] = object["status"]["phase"];
    properties["readiness"] = api::PodView(object).IsReady();
    return properties;
  }
  for (const char* field : {"replicas", "readyReplicas", "updatedReplicas", "availableReplicas", "active", "succeeded",
                            "failed", "desiredNumberScheduled", "numberReady"}) {
    properties[std::string("status.") + field] = object["status"][field].AsInt();
  }
  if (kind == "Job") {
    for (const char* type : {"Complete", "Failed", "Suspended"}) {
      properties[std::string("condition ") + type] = api::HasCondition(object, type, "True");
    }
  }
  if (kind == "Endpoints") {
    for (const char* field : {"addresses", "notReadyAddresses"}) {
      size_t count = 0;
      for (const Value& subset : object["subsets"].items()) count += subset[field].size();
      properties[field] = count;
    }
  }
  return properties;
}

bool WaitsForBackoff(const std::string& topic) {
  return topic.starts_with("Pod") || topic.starts_with("DaemonSet") || topic == "Job status.active";
}

std::string Listed(const std::multiset<std::string>& values) {
  return values.empty() ? "none" : Join({values.begin(), values.end()}, ", ");
}

struct Difference {
  std::string topic;
  std::string actual;  // a clause
  std::string expected;
  bool has_messages = false;  // of refusals, whose names and addresses differ in each play

  // `other_play` ends the sentence, as in "without the fault".
  Symptom AsSymptom(std::string signature, const std::string& other_play, std::optional<size_t> step = {}) const {
    return {.signature = std::move(signature),
            .sentence = actual + ", but it is " + expected + " " + other_play + ".",
            .step = step,
            .values = has_messages ? topic : actual + " " + expected};
  }
};

std::optional<Difference> CompareStatusCodes(const Reply& reply, const Reply& other) {
  if (other.status == reply.status) return std::nullopt;
  if (reply.request.starts_with("DELETE") && reply.status < 300 && other.status < 300) return std::nullopt;  // 200, 202
  const auto text = [](const Reply& each) {
    return std::to_string(each.status) + (each.message.empty() ? "" : " (" + each.message + ")");
  };
  const std::string codes = std::to_string(reply.status) + " " + std::to_string(other.status);
  const std::string field = Gist(reply.field.empty() ? other.field : reply.field);
  return Difference{std::string(Trim(reply.request + " " + codes + " " + field)),
                    "The " + reply.request + " gets the status " + text(reply), text(other), true};
}

Value ComparableContent(const Reply& reply) {
  if (reply.ns.empty())
    return api::Obj(
        {{"", reply.content}, {"warning", reply.warnings["count"]}, {"webhook calls", reply.warnings["echoes"]}});
  requests::Answer answer{.status = reply.status, .body = api::ToJson(reply.content)};
  answer.headers.Set("content-type", "application/json");
  return ComparableContent(
      {.content = requests::ComparableAnswer(answer, reply.ns, {})["body"], .warnings = reply.warnings});
}

std::optional<Difference> CompareContents(const Reply& reply, const Reply& other) {
  if (reply.headers != other.headers) {
    return Difference{"headers of " + std::to_string(reply.status),
                      "In the response to the " + reply.request + ", the set of headers is " + reply.headers,
                      other.headers};
  }
  if (reply.content == other.content && reply.warnings == other.warnings) return std::nullopt;
  const auto differences = requests::Compare(ComparableContent(reply), ComparableContent(other));
  if (differences.empty()) return std::nullopt;
  const auto& [at, values] = differences.front();
  const std::string field = requests::WithoutIndexes(at);
  return Difference{reply.request.substr(reply.request.find(' ') + 1) + " " + field.substr(0, field.find(".fieldsV1")),
                    "In the response to the " + reply.request + ", " + at + " is " + api::ToJson(values[0]),
                    api::ToJson(values[1])};
}

Difference Described(const StateDifference& difference) {
  const std::string when = "After step " + std::to_string(difference.step) + ", ";
  const auto& [step, topic, subject, actual, expected] = difference;
  // text of: a signature, which is the same in all releases
  if (topic.starts_with("Event ")) {
    const auto text = [](const Value& is) { return is.AsBool() ? "reported" : "missing"; };
    return {topic, when + "the event " + topic.substr(topic.find(' ') + 1) + " is " + text(actual), text(expected)};
  }
  return {topic, when + "the " + topic.substr(topic.find(' ') + 1) + " of " + subject + " is " + api::ToJson(actual),
          api::ToJson(expected)};
}

// Whether the value sets a timer that may fire during a later step than the one that has started it.
bool HasRacingTimer(const Value& value, Duration pause) {
  constexpr int64_t kNever = 600;
  const auto races = [pause](const api::Member& member) {
    const std::string_view name = member.key.text();
    const int64_t seconds = member.value.AsInt();
    const bool repeats = name == "minReadySeconds";  // for each pod of a rollout
    const bool fires_once =
        name.ends_with("DeadlineSeconds") || name.starts_with("ttlSeconds") || name == "tolerationSeconds";
    if (!repeats && !fires_once) return HasRacingTimer(member.value, pause);
    return seconds > 0 && seconds < kNever && (repeats || seconds > 2 || pause < kPauseForTimers);
  };
  return std::ranges::any_of(value.members(), races) ||
         std::ranges::any_of(value.items(), [pause](const Value& item) { return HasRacingTimer(item, pause); });
}

// An object that only one side has differs in all topics, so those named "count" come first.
std::optional<Difference> CompareTopics(Facts::Topics actual, Facts::Topics expected, bool is_backing_off) {
  for (const auto& [topic, subjects] : expected) {
    for (const auto& [subject, values] : subjects) actual[topic][subject];
  }
  for (const bool counts : {true, false}) {
    for (const auto& [topic, subjects] : actual) {
      // text of: a signature, which is the same in all releases
      if (topic.ends_with(" count") != counts || (is_backing_off && WaitsForBackoff(topic))) continue;
      for (const auto& [subject, values] : subjects) {
        const std::multiset<std::string>& others = expected[topic][subject];
        if (values == others) continue;
        const std::string what = "For " + subject + ", the " + topic.substr(topic.find(' ') + 1) + " is ";
        if (!counts) return Difference{topic, what + Listed(values), Listed(others)};
        return Difference{topic, what + std::to_string(values.size()), std::to_string(others.size())};
      }
    }
  }
  return std::nullopt;
}

Value WarningsOf(const Response& response, const std::string& ns) {
  std::set<std::string> echoes;  // validating webhooks are called in parallel
  size_t count = 0;
  for (const std::string_view warning : response.raw.headers.All("warning")) {
    const size_t echo = warning.find(kWebhookEcho);
    if (echo == std::string_view::npos) {
      ++count;
    } else {
      echoes.emplace(warning.substr(echo, warning.rfind('"') - echo));
    }
  }
  if (count == 0 && echoes.empty()) return {};
  return Replaced(api::Obj({{"count", count}, {"echoes", Join({echoes.begin(), echoes.end()}, "; ")}}), ns,
                  kOwnNamespace);
}

// Controllers write the status and most of the metadata of a stored object, sooner or later.
Value ContentOf(const Response& response) {
  const Value& body = response.body;
  if (body.Has("rows")) return api::Obj({{"rows", body["rows"].size()}, {"columns", body["columnDefinitions"].size()}});
  if (body.Has("items")) return api::Obj({{"items", body["items"].size()}});
  Value metadata = api::Obj({{"labels", body["metadata"]["labels"].Without("kubernetes.io/legacy-token-last-used")}});
  const std::string_view kind = body["kind"].AsString();
  Value content = kind == "Secret" && body["data"].Has("ca.crt") ? body.Without("data") : body;
  for (const char* own : {"token", "podCIDR", "podCIDRs"}) content = content.Without({"spec", own});
  content = content.Without({"spec", "claimRef", "resourceVersion"});
  // The hunt does not watch these, so only a response shows what their controllers have done.
  const bool is_unwatched = body["apiVersion"].AsString().find(".test/") != std::string_view::npos ||
                            (!body["metadata"].Has("namespace") && kind != "Node" && kind != "PersistentVolume");
  if (response.status != 201 && kind != "Scale" && !is_unwatched)
    return content.Without("status").With("metadata", metadata);
  Value conditions;
  for (const Value& each : body["status"]["conditions"].items()) {
    conditions = conditions.With(each["type"].AsString(), each["status"].str() + " " + each["reason"].str());
  }
  if (!conditions.is_null()) content = content.With({"status", "conditions"}, conditions);
  if (body["status"].Has("certificate")) content = content.With({"status", "certificate"}, "issued");
  for (const char* field : {"annotations", "finalizers", "generation", "deletionTimestamp"}) {
    metadata = metadata.With(field, body["metadata"][field]);
  }
  for (const char* own : {"reason", "error", "evaluationError", "token"}) content = content.Without({"status", own});
  const Value extra = body["status"]["userInfo"]["extra"].Without("authentication.kubernetes.io/credential-id");
  if (body["status"].Has("userInfo")) content = content.With({"status", "userInfo", "extra"}, extra.size());
  return content.With("metadata", metadata);
}

}  // namespace

Reply ReplyOf(const std::string& request, const Response& response, const std::string& ns) {
  const Value& body = response.body;
  Reply reply{request, response.status, body["details"]["causes"][0]["field"].str()};
  if (!response.ok()) {
    reply.message = body["message"].str();
    ReplaceIn(reply.message, ns, kOwnNamespace);
    reply.content = api::Obj({{"reason", body["reason"]}});
  }
  std::map<std::string, std::set<std::string>> reasons;  // by field
  for (const Value& cause : body["details"]["causes"].items()) {
    std::string field = cause["field"].str();
    ReplaceIn(field, ns, kOwnNamespace);
    reasons[field].insert(cause["reason"].str());
  }
  for (const auto& [field, all] : reasons) {
    reply.content = reply.content.With({"causes", field}, Join({all.begin(), all.end()}, ", "));
  }
  reply.headers = response.raw.headers.Get("content-type");
  for (const std::string name : {"audit-id", "cache-control", "retry-after"}) {
    if (response.raw.headers.Has(name)) reply.headers += ", " + name;
  }
  if (!response.ok()) return reply;
  reply.warnings = WarningsOf(response, ns);
  reply.content = request.starts_with("DELETE")
                      ? api::Obj({{"kind", body["kind"]}, {"finalizers", body["metadata"]["finalizers"].size()}})
                      : ContentOf(response);
  reply.ns = ns;
  return reply;
}

Facts FactsOf(const Observation& seen) {
  std::set<std::string> ever_owned;
  for (const Change& change : seen.changes) {
    const Value& metadata = change.after["metadata"];
    if (metadata.Has("ownerReferences")) ever_owned.insert(metadata["uid"].str());
  }
  Facts facts;
  for (const auto& [uid, object] : seen.objects) {
    const std::string kind = object["kind"].str();
    const std::string subject = SubjectOf(object, ever_owned);
    // How endpoints are spread over slices is not promised.
    for (const Value& endpoint : object["endpoints"].items()) {
      facts.end_state[kind + " endpoint conditions"][subject].insert(api::ToJson(endpoint["conditions"]));
    }
    if (kind == "EndpointSlice" || object["metadata"]["name"].AsString() == "kube-root-ca.crt") continue;
    facts.end_state[kind + " count"][subject].emplace();
    for (const auto& [name, value] : PropertiesOf(object)) {
      facts.end_state[kind + " " + name][subject].insert(api::ToJson(value));
    }
  }
  const size_t last_step = seen.changes_before_step.empty() ? 0 : seen.changes_before_step.back();
  for (size_t i = 0; i < seen.changes.size(); ++i) {
    const Change& change = seen.changes[i];
    const Value& object = change.after.is_null() ? change.before : change.after;
    if (object["kind"].AsString() != "Pod") continue;
    const api::PodView pod(object);
    const std::string_view owner = object["metadata"]["ownerReferences"][0]["kind"].AsString();
    facts.is_backing_off |= (owner == "Job" || owner == "DaemonSet") && pod.Phase() == "Failed";
    if (change.before.is_null()) {
      facts.creations["Pod creation count"][SubjectOf(object, ever_owned)].emplace();
    } else if (i >= last_step && api::PodView(change.before).IsReady() && !pod.IsReady()) {
      facts.outages["Pod readiness loss count"][SubjectOf(object, ever_owned)].emplace();
    }
  }
  return facts;
}

bool IsComparable(const Trial& trial) {
  if (trial.OnlyAsks() || trial.conditions.pace == Pace::kClock) return trial.conditions.fault.empty();
  for (const Subject& subject : trial.objects) {
    const std::string_view kind = subject.manifest["kind"].AsString();
    if (kind == "CronJob" || kind == "HorizontalPodAutoscaler") return false;
    // A controller manager that starts deletes the Endpoints that have no Service.
    if (kind == "Endpoints" && !trial.conditions.fault.empty()) return false;
    // A round does not wait for the deletion of a namespace.
    if (kind == "Namespace" && !trial.conditions.fault.empty()) return false;
    if (HasRacingTimer(subject.Edited(), trial.conditions.pause)) return false;
  }
  const auto races = [&trial](const Step& step) {
    return step.races || (!step.IsDryRun() && HasRacingTimer(step.body, trial.conditions.pause));
  };
  if (std::ranges::any_of(trial.steps, races)) return false;
  if (trial.Has(Verb::kSilenceNode)) return false;
  const Conditions& conditions = trial.conditions;
  if (conditions.pause < kPauseUntilRest) return false;
  if (conditions.fault.empty()) return true;
  if (conditions.fault == "stale-server") return false;  // a controller acts on the past once more
  const auto first = trial.steps.begin() + static_cast<ptrdiff_t>(std::min(conditions.from, trial.steps.size()));
  return std::count_if(first, trial.steps.end(), [](const Step& step) { return step.verb != Verb::kWait; }) <= 1;
}

Symptoms FindDifferences(const Trial& trial, const Facts& facts, const Facts& baseline,
                         const std::string& other_server) {
  Symptoms symptoms;
  const std::string& fault = trial.conditions.fault;
  const auto add = [&](const std::optional<Difference>& difference, std::optional<size_t> step = std::nullopt) {
    if (!difference) return false;
    symptoms.push_back(fault.empty() ? difference->AsSymptom("differs/" + difference->topic, "on " + other_server, step)
                                     : difference->AsSymptom("recovers/" + difference->topic + " after " + fault,
                                                             "without the fault"));
    return true;
  };
  for (const auto& [step, reply] : facts.replies) {
    const auto other = baseline.replies.find(step);
    if (other == baseline.replies.end()) continue;
    const bool changes_nothing = step < trial.steps.size() && trial.steps[step].IsDryRun();
    const bool has_diverged = add(CompareStatusCodes(reply, other->second), step) ||
                              (fault.empty() && add(CompareContents(reply, other->second), step) && trial.OnlyAsks());
    if (has_diverged && !changes_nothing) return symptoms;
  }
  for (const StateDifference& each : CompareStates(facts.states, baseline.states)) add(Described(each), each.step);
  std::ranges::stable_sort(symptoms, {}, &Symptom::step);
  if (facts.is_unfinished || baseline.is_unfinished) return symptoms;
  const bool is_backing_off = facts.is_backing_off || baseline.is_backing_off;
  if (add(CompareTopics(facts.end_state, baseline.end_state, is_backing_off))) return symptoms;
  // Other faults may make a controller create a pod twice, or skip a step.
  if (!fault.empty() && !trial.conditions.Restarts()) return symptoms;
  if (add(CompareTopics(facts.creations, baseline.creations, is_backing_off))) return symptoms;
  if (trial.conditions.Restarts()) add(CompareTopics(facts.outages, baseline.outages, is_backing_off));
  return symptoms;
}

}  // namespace kp::hunt
