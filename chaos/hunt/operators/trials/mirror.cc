#include "chaos/hunt/operators/trials/mirror.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/readiness.h"
#include "chaos/hunt/operators/oracles/updates.h"
#include "reference/api/codecs/json.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {

using api::Value;

namespace {

std::string UidOf(const Value& object) { return object["metadata"]["uid"].str(); }
int64_t RevisionOf(const Value& object) { return ParseInt(object["metadata"]["resourceVersion"].str()).value_or(0); }

std::string ImagesOf(const Value& pod) {
  std::vector<std::string> images;
  for (const Value& container : pod["spec"]["containers"].items()) images.push_back(container["image"].str());
  return Join(images, ", ");
}

}  // namespace

bool IsRunning(const Value& pod) {
  return pod["status"]["phase"] == Value("Running") && WhyUnready("pods", false, pod).empty();
}

bool HasLabels(const Value& pod, const Value& selector) {
  return !selector.empty() && std::ranges::all_of(selector.members(), [&](const api::Member& label) {
    return pod["metadata"]["labels"].Get(label.key) == label.value;
  });
}

bool IsLock(const Value& object) {
  return object["metadata"]["annotations"].Has("control-plane.alpha.kubernetes.io/leader");
}

bool IsCustomGroup(const std::string& group) {
  for (const char* built_in : {"networking", "rbac.authorization", "admissionregistration", "storage", "scheduling",
                               "discovery", "certificates", "resource", "apiregistration", "node"}) {
    if (group == std::string(built_in) + ".k8s.io") return false;
  }
  return group.find('.') != std::string::npos;
}

Mirror::Mirror(runtime::Env& env, client::KubeClient& client, OnChange on_change)
    : env_(env), client_(client), on_change_(std::move(on_change)) {
  for (const char* plural : {"pods", "persistentvolumeclaims", "services", "secrets", "configmaps"})
    Watch({"", "v1", plural});
  for (const char* plural : {"deployments", "statefulsets"}) Watch({"apps", "v1", plural});
}

void Mirror::Watch(client::Resource resource) {
  std::unique_ptr<client::Informer>& informer = informers_[resource.QualifiedName()];
  if (informer) return;
  informer = std::make_unique<client::Informer>(env_, client_, resource, client::InformerOptions{.max_backoff = 500ms});
  informer->AddHandler(std::bind_front(&Mirror::OnObject, this, resource.plural));
  informer->Start();
  by_plural_.emplace(resource.plural, informer.get());
}

bool Mirror::is_synced() const {
  return std::ranges::all_of(informers_, [](const auto& each) { return each.second->synced(); });
}

const client::Informer::Objects& Mirror::All(const std::string& plural) const {
  static const client::Informer::Objects kNone;
  return by_plural_.contains(plural) ? by_plural_.at(plural)->objects() : kNone;
}

const Value& Mirror::Get(const std::string& plural, const std::string& key) const {
  static const Value kNone;
  const auto found = All(plural).find(key);
  return found == All(plural).end() ? kNone : found->second;
}

void Mirror::OnObject(const std::string& plural, const Value& old, const Value& now) {
  ++version_;
  last_change_ = KeyOf(plural, now.is_null() ? old : now);
  const std::string uid = UidOf(old);
  if (!old.is_null() && uid != UidOf(now) && settled_.contains(uid)) {
    const bool is_of_job = old["metadata"]["ownerReferences"][0]["kind"] == Value("Job");
    const bool matters = tracked_.contains(uid) || ((plural == "pods" || plural == kClaims) && !foreign_.contains(uid));
    if (matters && !is_of_job) ++history_.replaced[KeyOf(plural, old)];
  }
  // An object whose content the operator has written is its own, although the user has named it.
  const auto given = now.is_null() ? supporting_.find(uid) : supporting_.end();
  if (given != supporting_.end() && given->second["data"] == old["data"] && !old["data"].empty())
    history_.lost.insert(KeyOf(plural, old));
  if (plural == "pods" && now["metadata"]["ownerReferences"][0]["kind"] == Value("Job") && !IsForeign(now))
    history_.had_job_pods = true;
  const bool is_custom = IsCustomGroup(api::GroupVersionKind::Of(now).group);
  if (const auto wrong = is_custom && uid == UidOf(now) ? CheckUpdate(old, now) : std::nullopt) {
    const Finding finding{.rule = wrong->rule,
                          .object = KeyOf(plural, now),
                          .field = wrong->field,
                          .message = wrong->field + " " + wrong->change};
    history_.wrong_updates.emplace(reports::Identity(finding), finding);
  }
  on_change_(plural, now.is_null() ? old : now);
}

void Mirror::BeginOperator() {
  for (const auto& [name, informer] : informers_) {
    for (const auto& [key, object] : informer->objects()) installed_.insert(UidOf(object));
  }
  foreign_ = installed_;
}

void Mirror::BeginStep() {
  ++version_;
  history_.warnings.clear();
  history_.wrong_updates.clear();
  history_.creations.clear();
  history_.lost.clear();
  for (const auto& [name, informer] : informers_) {
    for (const auto& [key, object] : informer->objects()) settled_.insert(UidOf(object));
  }
}

void Mirror::NoteGiven(const client::Resource& resource, const Value& object) {
  ++version_;
  Watch(resource);
  tracked_.insert(UidOf(object));
  history_.given.insert(KeyOf(resource.plural, object));
  if (object["kind"].AsString() == main_kind_) main_.insert(UidOf(object));
}

std::string Mirror::JudgeMain(const std::string& key, const Value& object, Observation& seen) const {
  constexpr size_t kLongestStatus = 600;
  const bool is_derived = ready_->empty() || object["metadata"].Has("deletionTimestamp");
  std::string why = is_derived ? WhyUnready("", true, object) : ready_->WhyUnmet(object);
  seen.is_finished = IsFinished(object["status"]);
  if (why.empty()) return why;
  seen.unmet = key + " " + why;
  seen.has_failed = !WhyFailed(object["status"]).empty();
  seen.status = api::ToJson(object["status"]);
  if (seen.status.size() > kLongestStatus)
    seen.status = seen.status.substr(0, seen.status.rfind('"', kLongestStatus)) + "...";
  return why;
}

void Mirror::NoteSupporting(const Value& object) {
  foreign_.insert(UidOf(object));
  supporting_.emplace(UidOf(object), object);
}

void Mirror::NoteWarning(const std::string& text) {
  ++version_;
  history_.warnings.insert(text);
}

bool Mirror::NoteWrite(const ApiRequest& request, const Value& old, int status, const Value& response) {
  const std::string& plural = request.ref.resource.plural;
  const bool deletes = request.verb == "delete" || request.ref.subresource == "eviction";
  const bool is_whole = request.ref.subresource.empty() || request.ref.subresource == "status";
  const Value& object = is_whole && !UidOf(response).empty() ? response : old;
  const std::string uid = UidOf(object);
  // An operator fills in the certificates of its own installation at any time.
  const bool is_of_installation = installed_.contains(uid) || (plural.ends_with("webhookconfigurations") &&
                                                               status != 201 && !created_.contains(uid));
  if (IsLock(object) || request.ref.subresource == "token" || is_of_installation) return false;
  if (uid.empty() || plural == "customresourcedefinitions") return true;
  ++version_;
  Watch(request.ref.resource);
  const std::string key = KeyOf(plural, object);
  history_.written.insert(key);
  if (deletes) {
    const bool is_first = deleted_.insert(uid).second;
    history_.deleted[key] += is_first ? 1 : 0;
    return is_first;
  }
  tracked_.insert(uid);
  if (status == 201 && is_whole) {
    created_.emplace(uid, object);
    history_.created.insert(key);
    ++history_.creations[key];
  }
  const int64_t known = std::max(versions_[uid], RevisionOf(old));
  versions_[uid] = std::max(known, RevisionOf(response));
  return versions_[uid] > known;
}

Observation Mirror::Observe() {
  Observation seen = history_;
  for (const auto& [name, informer] : informers_) {
    const std::string& plural = informer->resource().plural;
    const bool custom = IsCustomGroup(informer->resource().group);
    for (const auto& [place, object] : informer->objects()) {
      const std::string uid = UidOf(object);
      const bool is_tracked = tracked_.contains(uid);
      if (!is_tracked && (foreign_.contains(uid) || (plural != "pods" && plural != kClaims))) continue;
      const std::string why =
          main_.contains(uid) ? JudgeMain(KeyOf(plural, object), object, seen) : WhyUnready(plural, custom, object);
      if (plural == "pods" && !foreign_.contains(uid) && IsRunning(object))
        seen.running.emplace(KeyOf(plural, object), ImagesOf(object));
      if (!why.empty() && !foreign_.contains(uid)) seen.unready.emplace(plural + " " + place, why);
      if (!is_tracked && plural == "pods") continue;
      Flattened& flat = flattened_[uid];
      if (flat.resource_version != object["metadata"]["resourceVersion"].AsString()) {
        flat = {object["metadata"]["resourceVersion"].str(), {}};
        // Operators keep notes in the annotations of their custom resources, such as a count of errors.
        const bool is_given = history_.given.contains(KeyOf(plural, object));
        AddTo(flat.state, plural, custom, is_given ? object.Without({"metadata", "annotations"}) : object);
      }
      for (const auto& [key, objects] : flat.state) {
        std::vector<Fields>& same = seen.state[key];
        same.insert(std::ranges::upper_bound(same, objects[0]), objects[0]);
      }
    }
  }
  return seen;
}

std::vector<Value> Mirror::Created() const {
  std::vector<Value> objects;
  for (const auto& [name, informer] : informers_) {
    for (const auto& [place, object] : informer->objects()) {
      const auto first = created_.find(UidOf(object));
      if (first == created_.end()) continue;
      objects.push_back(object.With("apiVersion", first->second["apiVersion"]).With("kind", first->second["kind"]));
    }
  }
  return objects;
}

std::pair<int, int> Mirror::Pods() const {
  std::pair<int, int> counts;
  for (const auto& [key, pod] : All("pods")) {
    if (foreign_.contains(UidOf(pod))) continue;
    ++counts.first;
    counts.second += WhyUnready("pods", false, pod).empty() ? 1 : 0;
  }
  return counts;
}

}  // namespace kp::chaos::operators
