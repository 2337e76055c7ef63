#include "properties/requests/fields/sweep.h"

#include <algorithm>
#include <map>

#include "properties/requests/fields/comparable.h"
#include "properties/requests/fields/samples.h"
#include "properties/requests/normal_form.h"
#include "properties/requests/player.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/base/wildcards.h"

namespace kp::requests {
namespace {

using api::Value;

constexpr int kConflictRetries = 5;
// Controllers are done when nothing has changed for a number of polls, which is larger while the clusters differ.
constexpr Duration kPollInterval = 500ms;
constexpr int kSteadyPollsIfEqual = 6;
constexpr int kSteadyPollsIfDifferent = 40;
constexpr int kMostPolls = 240;

struct DependentKind {
  std::string_view kind;
  std::string_view group_version;
  std::string_view plural;
};
constexpr DependentKind kDependentKinds[] = {
    {"Pod", "/api/v1", "pods"},
    {"PersistentVolumeClaim", "/api/v1", "persistentvolumeclaims"},
    {"ReplicaSet", "/apis/apps/v1", "replicasets"},
    {"ControllerRevision", "/apis/apps/v1", "controllerrevisions"},
    {"Job", "/apis/batch/v1", "jobs"},
    {"EndpointSlice", "/apis/discovery.k8s.io/v1", "endpointslices"},
};

// An object with what the servers say about its kind.
struct Sample {
  Value object;
  std::string collection;  // with the placeholder for the namespace
  bool namespaced = false;
  bool has_status = false;
  std::vector<Value> documents;  // OpenAPI
  Both<bool> stored = {false, false};

  std::string name() const { return object["metadata"]["name"].str(); }
  std::string path() const { return collection + "/" + PercentEncode(name()); }
  std::string title() const { return object["kind"].str() + " " + name(); }
  Trial TrialOf(std::string phase, FieldChange change = {}) const {
    return {object["kind"].str(), name(), std::move(phase), std::move(change)};
  }
};

std::string GroupVersionPath(const Value& object) {
  const std::string version = object["apiVersion"].str();
  return (version.find('/') == std::string::npos ? "/api/" : "/apis/") + version;
}

bool Succeeded(const Answer& answer) { return answer.status / 100 == 2; }
Value BodyOf(const Answer& answer) { return Succeeded(answer) ? Parse(answer)["body"] : Value(); }

class Sweep {
 public:
  Sweep(Servers& servers, const SweepOptions& options) : servers_(servers), options_(options) {}

  SweepResult Run() {
    CreateNamespaces();
    for (const Value& object : options_.objects) {
      if (GoesOn()) Discover(object);
    }
    for (const Sample& sample : samples_) {
      if (GoesOn() && options_.phases.contains("create")) SendCreations(sample);
      options_.on_progress();
    }
    if (options_.phases != std::set<std::string>{"create"}) StoreAndUpdate();
    DeleteAll();
    return std::move(result_);
  }

 private:
  bool GoesOn() const { return result_.broken.empty() && !options_.stopped(); }

  Call CallFor(size_t side, const std::string& method, const std::string& target, const Value& body = {}) const {
    const auto resolved = [&](std::string text) {
      const std::string& ns = options_.namespaces[side];
      for (size_t at = 0; (at = text.find(kNamespacePlaceholder, at)) != std::string::npos; at += ns.size()) {
        text.replace(at, kNamespacePlaceholder.size(), ns);
      }
      return text;
    };
    if (body.is_null()) return {method, resolved(target), "", "application/json", ""};
    return {method, resolved(target), "application/json", "application/json", resolved(api::ToJson(body))};
  }

  // A missing answer ends the comparison, unless the server answers the next request: then a handler has crashed.
  Both<Answer> Ask(const std::string& method, const std::string& target, const Both<Value>& bodies = {}) {
    const Both<Answer> answers =
        servers_.Ask({CallFor(0, method, target, bodies[0]), CallFor(1, method, target, bodies[1])});
    if (answers[0].status != 0 && answers[1].status != 0) return answers;
    const Both<Answer> again = servers_.Ask({CallFor(0, "GET", "/version"), CallFor(1, "GET", "/version")});
    for (size_t side : {0, 1}) {
      if (again[side].status == 0) result_.broken = servers_.Name(side) + ": " + again[side].body;
    }
    return answers;
  }

  Both<Value> Get(const std::string& target) {
    const Both<Answer> answers = Ask("GET", target);
    return {BodyOf(answers[0]), BodyOf(answers[1])};
  }

  const Both<Value>& Document(const std::string& target) {
    const auto known = documents_.find(target);
    return known != documents_.end() ? known->second : documents_[target] = Get(target);
  }

  void CreateNamespaces() {
    const Value labels = Value::EmptyObject().With(kComparisonLabel, "");
    const Value ns = api::Obj({{"metadata", api::Obj({{"name", kNamespacePlaceholder}, {"labels", labels}})}});
    const Both<Answer> answers = Ask("POST", "/api/v1/namespaces", {ns, ns});
    for (size_t side : {0, 1}) {
      made_namespace_[side] = Succeeded(answers[side]);
      if (made_namespace_[side] || !result_.broken.empty()) continue;
      result_.broken = servers_.Name(side) + ": cannot create a namespace: " + Refusal(answers[side]);
    }
    // Pods need it. Its controller may be slow or absent, or may have been first.
    const Value account = api::Obj({{"metadata", api::Obj({{"name", "default"}})}});
    if (GoesOn()) Ask("POST", InNamespace("/api/v1", "serviceaccounts"), {account, account});
  }

  static std::string InNamespace(std::string_view group_version, std::string_view plural) {
    return std::string(group_version) + "/namespaces/" + std::string(kNamespacePlaceholder) + "/" + std::string(plural);
  }

  void Discover(const Value& object) {
    const std::string prefix = GroupVersionPath(object);
    const Both<Value>& lists = Document(prefix);
    Sample sample{.object = object.Without({"metadata", "namespace"})};
    Both<Value> resources;
    for (size_t side : {0, 1}) {
      for (const Value& resource : lists[side]["resources"].items()) {
        const bool subresource = resource["name"].AsString().find('/') != std::string_view::npos;
        if (!subresource && resource["kind"] == object["kind"]) resources[side] = resource;
      }
    }
    if (!GoesOn()) return;
    if (resources[0].is_null() && resources[1].is_null()) {
      return result_.notes.push_back(sample.title() + ": neither server has this kind in " +
                                     object["apiVersion"].str());
    }
    if (resources[0].is_null() || resources[1].is_null()) {
      return result_.agreement.AddMissingKind(sample.TrialOf("create"), resources[0].is_null() ? 1 : 0);
    }
    const std::string plural = resources[0]["name"].str();
    const auto is_status = [&](const Value& resource) { return resource["name"] == Value(plural + "/status"); };
    sample.namespaced = resources[0]["namespaced"].AsBool();
    sample.has_status = std::ranges::any_of(lists[0]["resources"].items(), is_status);
    sample.collection = sample.namespaced ? InNamespace(prefix, plural) : prefix + "/" + plural;
    const Both<Value>& documents = Document("/openapi/v3" + prefix);
    sample.documents = {documents[0], documents[1]};
    result_.kinds.insert(object["kind"].str());
    samples_.push_back(std::move(sample));
  }

  // The unchanged object comes first. `in_status` selects the changes of the status, or all others.
  std::vector<FieldChange> ChangesOf(const Sample& sample, const Value& object, bool in_status) {
    std::vector<FieldChange> changes = {FieldChange()};
    for (FieldChange& change : FieldChangesOf(object, sample.documents)) {
      const bool is_status = sample.has_status && change.path.front() == FieldChange::Step("status");
      if (is_status == in_status && MatchesWildcards(options_.field, change.Field()))
        changes.push_back(std::move(change));
    }
    if (changes.size() > 1) result_.is_field_known = true;
    return changes;
  }

  void Judge(const Trial& trial, const Both<Answer>& answers, const Value& sent, const std::set<std::string>& ignored) {
    if (!result_.broken.empty()) return;
    const Both<Value> comparable = {ComparableAnswer(answers[0], options_.namespaces[0], sent),
                                    ComparableAnswer(answers[1], options_.namespaces[1], sent)};
    result_.agreement.Add(trial, comparable, ignored);
    if (!trial.change.path.empty()) ++result_.changes[trial.phase];
  }

  static Value AsNew(const Sample& sample) {
    return sample.has_status ? sample.object.Without("status") : sample.object;
  }

  void SendCreations(const Sample& sample) {
    const Value object = AsNew(sample);
    for (const FieldChange& change : ChangesOf(sample, object, false)) {
      if (!GoesOn()) return;
      const Value sent = change.ApplyTo(object);
      const Both<Answer> answers = Ask("POST", sample.collection + "?dryRun=All", {sent, sent});
      Judge(sample.TrialOf("create", change), answers, sent, {});
      if (change.path.empty() && !Succeeded(answers[0]) && !Succeeded(answers[1])) {
        return result_.notes.push_back(sample.title() + ": both servers refuse it unchanged: " + Refusal(answers[0]));
      }
    }
  }

  void StoreAndUpdate() {
    size_t unstored = 0;
    for (Sample& sample : samples_) {
      const bool may_store = sample.namespaced || options_.store_cluster_scoped;
      if (may_store && GoesOn()) Store(sample);
      if (!may_store) ++unstored;
    }
    if (unstored > 0) {
      result_.notes.push_back("cluster-scoped objects (" + std::to_string(unstored) +
                              ") were only sent as new objects; --allow-disruptive also stores and updates them");
    }
    if (options_.phases.contains("controllers")) CompareControllers();
    for (const Sample& sample : samples_) {
      const bool stored = sample.stored[0] && sample.stored[1];
      if (stored && options_.phases.contains("update")) SendUpdates(sample, "update");
      if (stored && sample.has_status && options_.phases.contains("status")) SendUpdates(sample, "status");
      options_.on_progress();
    }
  }

  void Store(Sample& sample) {
    Value object = AsNew(sample);
    if (!sample.namespaced) object = object.With({"metadata", "labels", kComparisonLabel}, "");
    const Both<Answer> answers = Ask("POST", sample.collection, {object, object});
    for (size_t side : {0, 1}) {
      sample.stored[side] = Succeeded(answers[side]);
      if (sample.stored[side]) continue;
      result_.notes.push_back(sample.title() + " was not updated, because " + servers_.Name(side) +
                              " did not store it: " + Refusal(answers[side]));
    }
  }

  // The results of the stored samples, in their order.
  std::vector<Both<Value>> ControllerResults() {
    Both<std::vector<Value>> others;
    for (const DependentKind& kind : kDependentKinds) {
      const Both<Value> lists = Get(InNamespace(kind.group_version, kind.plural));
      for (size_t side : {0, 1}) {
        for (const Value& item : lists[side]["items"].items()) others[side].push_back(item.With("kind", kind.kind));
      }
    }
    std::vector<Both<Value>> results;
    for (const Sample& sample : samples_) {
      if (!IsControlled(sample) || !GoesOn()) continue;
      const Both<Value> objects = Get(sample.path());
      results.push_back({ControllerResult(objects[0], options_.namespaces[0], others[0]),
                         ControllerResult(objects[1], options_.namespaces[1], others[1])});
    }
    return results;
  }

  static bool IsControlled(const Sample& sample) { return sample.stored[0] && sample.stored[1] && sample.has_status; }

  void CompareControllers() {
    std::vector<Both<Value>> results;
    for (int polls = 0, steady = 0; polls < kMostPolls && GoesOn(); ++polls) {
      std::vector<Both<Value>> now = ControllerResults();
      steady = now == results ? steady + 1 : 0;
      results = std::move(now);
      const bool equal = std::ranges::all_of(results, [](const Both<Value>& each) { return each[0] == each[1]; });
      if (results.empty() || steady >= (equal ? kSteadyPollsIfEqual : kSteadyPollsIfDifferent)) break;
      servers_.Rest(kPollInterval);
    }
    if (!GoesOn()) return;
    auto result = results.begin();
    for (const Sample& sample : samples_) {
      if (IsControlled(sample)) result_.agreement.AddControllers(sample.TrialOf("controllers"), *result++);
    }
  }

  // What an update starts from on each server.
  struct Stored {
    Both<Value> objects;
    std::set<std::string> differences;  // the places where they differ already, which says nothing about a change
  };

  Stored Read(const Sample& sample, const std::string& phase) {
    const Both<Answer> answers = Ask("GET", sample.path());
    Stored stored;
    Both<Value> comparable;
    for (size_t side : {0, 1}) {
      stored.objects[side] = BodyOf(answers[side]).Without({"metadata", "managedFields"});
      comparable[side] = ComparableAnswer(answers[side], options_.namespaces[side], {})["body"];
      if (phase != "status" || !Succeeded(answers[side])) continue;
      const Value& status = sample.object["status"];
      stored.objects[side] = stored.objects[side].With("status", status.is_null() ? Value::EmptyObject() : status);
      comparable[side] = comparable[side].Without("status");
    }
    for (const Difference& difference : Compare(comparable[0], comparable[1])) stored.differences.insert(difference.at);
    return stored;
  }

  void SendUpdates(const Sample& sample, const std::string& phase) {
    if (!GoesOn()) return;
    const std::string target = sample.path() + (phase == "status" ? "/status" : "") + "?dryRun=All";
    Stored stored = Read(sample, phase);
    for (const FieldChange& change : ChangesOf(sample, stored.objects[0], phase == "status")) {
      Both<Answer> answers;
      // A controller may have written the object since it was read.
      for (int tries = 0; tries < kConflictRetries && GoesOn(); ++tries) {
        if (stored.objects[0].is_null() || stored.objects[1].is_null()) {
          return result_.notes.push_back(sample.title() + " was deleted by a controller during the " + phase +
                                         " phase");
        }
        answers = Ask("PUT", target, {change.ApplyTo(stored.objects[0]), change.ApplyTo(stored.objects[1])});
        const auto is_stale = [](const Answer& answer) { return answer.status == 409 || answer.status == 404; };
        if (std::ranges::none_of(answers, is_stale)) break;
        Stored fresh = Read(sample, phase);
        if (fresh.objects == stored.objects) break;
        stored = std::move(fresh);
      }
      if (!GoesOn()) return;
      Judge(sample.TrialOf(phase, change), answers, {}, stored.differences);
    }
  }

  void Delete(size_t side, const std::string& path) {
    Both<Call> calls;
    calls[1 - side].method.clear();
    calls[side] = CallFor(side, "DELETE", path);
    const Answer answer = servers_.Ask(calls)[side];
    if (Succeeded(answer) || answer.status == 404 || answer.status == 409) return;
    result_.left.push_back(calls[side].target + " may be left on " + servers_.Name(side) + ": " + Refusal(answer));
  }

  void DeleteAll() {
    for (size_t side : {0, 1}) {
      for (const Sample& sample : samples_) {
        if (sample.stored[side] && !sample.namespaced) Delete(side, sample.path());
      }
      if (!made_namespace_[side]) continue;
      // A namespace deletes its pods before its Jobs. A Job with backoffLimitPerIndex keeps a deleted pod until it has
      // created a replacement, which a terminating namespace forbids.
      for (const std::string_view kind : {"CronJob", "Job"}) {
        for (const Sample& sample : samples_) {
          if (!sample.stored[side] || sample.object["kind"].AsString() != kind) continue;
          Delete(side, sample.path() + "?propagationPolicy=Background");
        }
      }
      Delete(side, "/api/v1/namespaces/" + std::string(kNamespacePlaceholder));
    }
  }

  Servers& servers_;
  const SweepOptions& options_;
  std::map<std::string, Both<Value>> documents_;
  std::vector<Sample> samples_;
  Both<bool> made_namespace_ = {false, false};
  SweepResult result_;
};

}  // namespace

SweepResult SweepFields(Servers& servers, const SweepOptions& options) { return Sweep(servers, options).Run(); }

}  // namespace kp::requests
