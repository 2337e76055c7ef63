#include "chaos/hunt/kubernetes/player.h"

#include "chaos/hunt/kubernetes/disturbances.h"
#include "chaos/hunt/kubernetes/real_node.h"
#include "reference/api/codecs/json.h"
#include "reference/api/schema.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"

namespace kp::hunt {
namespace {

using api::MetadataView;
using api::Obj;
using api::Value;

constexpr Duration kPromptly = 10s;
constexpr char kDefinition[] = "CustomResourceDefinition";
constexpr const char* kExpectedWarnings[] = {"deprecated", "unknown field", "ValidatingAdmissionPolicy"};

// The conditions of a built-in kind are merged with those that it has.
Request PatchOf(const std::string& path, const Value& patch, std::string subresource = "") {
  if (subresource.empty() && patch.Has("status")) subresource = "status";
  if (subresource.empty()) return {"PATCH", path, patch, kMergePatch};
  const bool is_custom = path.find(".test/") != std::string::npos;
  return {"PATCH", path + "/" + subresource, patch, is_custom ? kMergePatch : "application/strategic-merge-patch+json"};
}

// A warning that begins with the path of a field that the object sets is advice about the value.
bool IsAdvice(std::string_view warning, Value object) {
  const size_t begin = warning.find('"') + 1;
  std::string path(warning.substr(begin, warning.find_first_of(": ", begin) - begin));
  ReplaceIn(path, "[", ".");
  ReplaceIn(path, "]", "");
  for (const std::string_view part : Split(path, '.'))
    object = object.is_array() ? Value(object[static_cast<size_t>(ParseInt(part).value_or(0))]) : Value(object[part]);
  return !object.is_null();
}

void MakeDryRun(requests::Request& request) {
  if (request.method == "GET") return;
  request.query.emplace_back("dryRun", "All");
  request.query.emplace_back("fieldManager", "probe");
  if (request.method == "DELETE") request.body = {};  // its options would replace those of the query
}

}  // namespace

Player::Player(Arena& arena, const Trial& trial) : arena_(arena), trial_(trial), ns_(arena.OpenNamespace(trial)) {
  const auto calls_webhook = [](const Value& value) {
    return api::ToJson(value).find(kWebhookAddress) != std::string::npos;
  };
  for (const Subject& subject : trial.objects) {
    if (calls_webhook(subject.Edited())) webhooks_ = arena.Webhooks();
    const bool is_autoscaler = subject.manifest["kind"].AsString() == "HorizontalPodAutoscaler";
    if (is_autoscaler && trial.conditions.pace == Pace::kClock) arena.ServeMetrics();
  }
  for (const Step& step : trial.steps) {
    if (step.verb == Verb::kPatch && calls_webhook(step.body)) webhooks_ = arena.Webhooks();
  }
}

Value Player::Resolved(const Value& value) const {
  std::string text = api::ToJson(value);
  bool is_changed = ReplaceIn(text, kOwnNamespace, ns_);
  is_changed |= ReplaceIn(text, kLastToken, token_);
  for (auto each = created_.rbegin(); each != created_.rend() && text.find(kUidOf) != std::string::npos; ++each) {
    is_changed |= ReplaceIn(text, std::string(kUidOf) + std::to_string(each->first), MetadataView(each->second).Uid());
  }
  if (webhooks_ != nullptr && ReplaceIn(text, kWebhookAddress, webhooks_->Address())) {
    ReplaceIn(text, kWebhookAuthority, webhooks_->CaBundle());
    is_changed = true;
  }
  const Value resolved = is_changed ? *api::ParseJson(text) : value;
  return arena_.options().real_containers ? ForRealNode(resolved) : resolved;
}

void Player::Send(const Request& request, const std::function<void(const Response&)>& done) {
  arena_.calls().Send(request, [this, request, done](const Response& response) {
    const std::string& method = request.method;
    const bool has_dry_run = request.body.is_object() && request.target.find('?') == std::string::npos;
    if (const std::string kind = has_dry_run ? KindAt(request) : ""; !kind.empty() && method != "DELETE") {
      Request again = request;
      again.target += "?dryRun=All";
      CheckAnswer(again, response, method + " " + kind, step_);
    }
    CheckStatusCode(method, response);
    responses_.Note(request, response);
    if (done) done(response);
  });
}

void Player::CheckStatusCode(const std::string& method, const Response& response) {
  examined_.insert("status-code/" + method + " ");
  const std::string message = response.body["message"].str();
  // An eviction gets a 500 by design if several disruption budgets select the pod. 503 and 504 mean overload.
  if (response.status != 500 || message.find("PodDisruptionBudget") != std::string::npos) return;
  const std::string gist = Gist(message);
  symptoms_.push_back({.signature = "status-code/" + method + " " + gist.substr(0, gist.find(':')),
                       .sentence = "A " + method + " got the status 500: " + message,
                       .refusal = message});
}

std::string Player::KindAt(const Request& request) const {
  if (request.body.Has("kind")) return request.body["kind"].str();
  if (request.target.find("/pods/") != std::string::npos) return "Pod";
  return paths_.contains(request.target) ? paths_.at(request.target) : "";
}

std::function<void(const Response&)> Player::Recording(const std::string& request) {
  return [this, request, step = step_](const Response& response) { Record(step, request, response); };
}

void Player::Record(size_t step, const std::string& request, const Response& response) {
  Value& content = (replies_[step] = ReplyOf(request, response, ns_)).content;
  if (webhooks_ == nullptr || (!content.Has("webhooks") && !content["spec"].Has("conversion"))) return;
  content =
      Replaced(Replaced(content, webhooks_->Address(), kWebhookAddress), webhooks_->CaBundle(), kWebhookAuthority);
}

bool Player::PerformStep() {
  if (IsClosed()) return false;
  arena_.MarkStep(ns_);
  if (!HasSteps()) return false;
  step_ = next_++;
  // The steps of a race are performed with the first one, and then pass their turns, so that a fault keeps its place.
  if (step_ > 0 && trial_.steps[step_ - 1].races) return false;
  const Step& step = trial_.steps[step_];
  Perform(step);
  while (trial_.steps[step_].races && step_ + 1 < trial_.steps.size()) Perform(trial_.steps[++step_]);
  if (step.races) return true;
  return step.verb != Verb::kWait && !step.IsDryRun();
}

void Player::PerformDryRuns() {
  while (HasSteps() && trial_.steps[next_].IsDryRun()) PerformStep();
}

void Player::NoteOwnWrites(const Step& step) {
  const bool is_request = step.verb == Verb::kRequest && !step.IsDryRun() && step.body["method"] != Value("GET");
  if (!is_request && step.verb != Verb::kCreate && step.verb != Verb::kPatch && step.verb != Verb::kPatchPod) return;
  const Value object = step.NamesObject() ? trial_.objects[step.target].Edited() : Obj({{"kind", "Pod"}});
  const std::string kind = object["kind"].str();
  const Value& body = is_request ? step.body["body"] : step.body;
  if (step.verb == Verb::kCreate) return arena_.NoteOwnWrite(ns_, kind + " " + object["metadata"]["name"].str());
  if (body["metadata"].Has("name")) arena_.NoteOwnWrite(ns_, kind + " " + body["metadata"]["name"].str());
  if (is_request ? step.body["path"].AsString().ends_with("/status") : body.Has("status"))
    arena_.NoteOwnStatus(ns_, kind);
  if (api::ToJson(body).find("controller\":true") != std::string::npos) arena_.NoteOwnWrite(ns_, "controller");
}

void Player::PatchNode(const std::string& node, const Value& patch) {
  const std::string futile = "step " + std::to_string(step_) + " does not change the node: ";
  if (patch.is_null()) malformed_step_ = futile + "it has no body";
  Send(PatchOf("/api/v1/nodes/" + node, Resolved(patch)), [this, futile](const Response& response) {
    // text of: the API server
    if (response.warning.find("unknown field") != std::string::npos) malformed_step_ = futile + response.warning;
    if (response.status == 400 || response.status == 422) malformed_step_ = futile + response.body["message"].str();
  });
}

void Player::Perform(const Step& step) {
  if (step.verb == Verb::kWait) return;
  NoteOwnWrites(step);
  if (step.verb == Verb::kSilenceNode) return arena_.SilenceNode(ns_);
  if (step.verb == Verb::kSyncPods) return SyncPods();
  if (step.verb == Verb::kDisturb) return Disturb(step);
  if (step.verb == Verb::kWriteBackAll) return WriteBackAll();
  const std::string node = NodeName(ns_, step.target % static_cast<size_t>(std::max<int64_t>(trial_.nodes, 1)));
  if (step.verb == Verb::kPatchNode) return PatchNode(node, step.body);
  if (step.verb == Verb::kDeleteNode) return Send({"DELETE", "/api/v1/nodes/" + node});
  if (step.verb == Verb::kAddNode) return arena_.kubelets().Register(node);
  step.NamesObject() ? ActOnObject(step) : ActOnPod(step);
}

void Player::Disturb(const Step& step) {
  const std::vector<Value> made = MadeByControllers(seen(), own_);
  if (made.empty()) return;
  const Value& object = made[step.target % made.size()];
  const std::string path = *arena_.calls().CollectionOf(object, object["metadata"]["namespace"].str()) + "/" +
                           object["metadata"]["name"].str();
  ReleaseDependents(object["metadata"]["uid"].str());
  if (step.body != Value("Deleted")) arena_.NoteOwnKind(ns_, object);
  Send(Disturbance(path, object, step.body.AsString()));
}

void Player::SyncPods() {
  for (const Value& pod : seen().OfKind("Pod")) arena_.kubelets().Sync(pod);
}

void Player::EndSteps() {
  if (IsClosed()) return;
  arena_.MarkStep(ns_);
  if (!trial_.slow_kubelets) return;
  arena_.kubelets().Hurry(ns_);
  SyncPods();
}

// The oracle `status-code` applies only in trials without probes or sequences, because Kubernetes answers some of their
// wrong requests with a 500.
void Player::SendOwnRequest(const Step& step, const Value& object, const std::string& collection) {
  const api::GroupVersionKind kind = api::GroupVersionKind::Of(object);
  const requests::Subject subject{kind.group, kind.version, collection.substr(collection.rfind('/') + 1), kind.kind,
                                  ns_};
  Dialogue& dialogue = dialogues_.try_emplace(step.target, Dialogue{subject}).first->second;
  requests::Request request = *requests::RequestOf(Resolved(step.body));
  const bool is_shared = collection.find("/namespaces/") == std::string::npos;
  if (step.verb == Verb::kProbe) {
    MakeDryRun(request);
    if (is_shared && request.path.empty())
      request.query.emplace_back("labelSelector", std::string(kOwnerLabel) + "=" + ns_);
  }
  const bool is_own = !is_shared || (request.path + "/").starts_with("/" + ns_ + "/");
  if (!step.IsDryRun() && request.method != "GET" && !is_own) return;
  if (!step.IsDryRun() && (request.path.ends_with("/binding") || kind.kind == "Binding"))
    arena_.NoteOwnKind(ns_, Obj({{"kind", "Binding"}}));
  const requests::Call call = dialogue.memory.Resolve(request);
  const Request sent{call.method,
                     collection + call.target.substr(subject.Collection().size()),
                     request.body.is_null() ? Value() : Value(call.body),
                     call.content_type,
                     call.accept,
                     Resolved(step.user)};
  const size_t slash = request.path.find('/', 1);
  const std::string what =
      request.method + " " + kind.kind + (slash == std::string::npos ? "" : request.path.substr(slash));
  const bool is_plain = step.IsDryRun() || has_probes_ || !trial_.OnlyAsks();
  arena_.calls().Send(sent, [=, this, &dialogue, &step, index = step_](const Response& response) {
    Record(index, what, response);
    responses_.Note(sent, response);
    Reply& reply = replies_[index];
    if (!has_probes_ && !trial_.OnlyAsks()) CheckStatusCode(sent.method, response);
    if (step.IsDryRun()) CheckAnswer(sent, response, what, index);
    if (!step.IsDryRun() && response.body["status"].Has("token")) token_ = response.body["status"]["token"].str();
    if (is_plain || !response.ok()) return;
    const Value parsed = requests::Parse(response.raw);
    dialogue.memory.Learn(request, parsed);
    reply.content = request.IsWatch() ? dialogue.form.OfEvents(response.raw.body) : dialogue.form.Of(parsed)["body"];
    // The default field manager is the user agent, which in the simulator is the user's name.
    reply.content = Replaced(reply.content, "kubernetes-admin", "kubeproof");
    reply.ns.clear();
  });
}

// kube-apiserver survives a panic in a handler, and only resets the stream. A request that merely took too long, or met
// a server that was down, says nothing.
void Player::CheckAnswer(const Request& dry_run, const Response& response, const std::string& what, size_t step) {
  examined_.insert("answers/" + what + " ");
  if (response.status != 0) return;
  runtime::Env& env = arena_.cluster().env();
  arena_.calls().Send(dry_run, [=, this, &env, sent = env.Now()](const Response& again) {
    if (again.status != 0 || env.Now() - sent > kPromptly) return;
    arena_.calls().Send({"GET", "/version"}, [=, this](const Response& other) {
      if (!other.ok()) return;
      unanswered_.push_back({"answers/" + what, "The API server aborts a " + what + " without a response.", step});
    });
  });
}

void Player::ActOnObject(const Step& step) {
  const Subject& subject = trial_.objects[step.target];
  const bool is_request = step.verb == Verb::kRequest || step.verb == Verb::kProbe;
  const Value object =
      Resolved(is_request ? Obj({{"apiVersion", subject.manifest["apiVersion"]}, {"kind", subject.manifest["kind"]}})
                          : subject.Edited());
  const bool is_neighbour = subject.manifest["metadata"]["namespace"].AsString().ends_with(kNeighbour);
  const std::optional<std::string> collection =
      arena_.calls().CollectionOf(object, is_neighbour ? ns_ + std::string(kNeighbour) : ns_);
  if (!collection) {
    if (unserved_kind_.empty()) unserved_kind_ = object["kind"].str() + " in " + object["apiVersion"].str();
    return;
  }
  arena_.NoteOwnKind(ns_, object);
  if (step.verb == Verb::kCreate) return Create(step.target, object, *collection);
  // An apply may drop a finalizer, such as `orphan`, or name an owner that is gone.
  if (step.verb == Verb::kRequest && !step.IsDryRun() && created_.contains(step.target)) {
    const std::string uid = created_[step.target]["metadata"]["uid"].str();
    if (step.body["body"]["metadata"].Has("ownerReferences")) protected_.erase(uid);
    if (!protected_.contains(uid)) ReleaseDependents(uid);
  }
  if (is_request) return SendOwnRequest(step, object, *collection);
  if (step.verb == Verb::kList) {
    const bool is_shared = collection->find("/namespaces/") == std::string::npos;
    return CheckList(Examiner(), *collection, object, is_shared ? std::string(kOwnerLabel) + "=" + ns_ : "");
  }
  const auto created = created_.find(step.target);
  if (created == created_.end()) return;
  if (step.verb == Verb::kWriteBack && has_new_schema_ && collection->find(".test/") != std::string::npos) return;
  if (step.verb == Verb::kWriteBack) return WriteBack(object);
  const std::string uid(MetadataView(created->second).Uid());
  const std::string path = *collection + "/" + object["metadata"]["name"].str();
  if (step.verb == Verb::kPatch) {
    if (step.body["metadata"].Has("ownerReferences")) protected_.erase(uid);
    if (step.body["metadata"].Has("finalizers") || step.body["metadata"].Has("ownerReferences"))
      ReleaseDependents(uid);  // it may replace the finalizer `orphan`
    return Send(PatchOf(path, Resolved(step.body), step.subresource), Recording("PATCH " + object["kind"].str()));
  }
  protected_.erase(uid);
  is_namespace_deleted_ |= object["kind"].AsString() == "Namespace";
  if (step.body["propagationPolicy"].AsString() != "Orphan") ReleaseDependents(uid);
  Send({"DELETE", path, step.body}, Recording("DELETE " + object["kind"].str()));
}

void Player::ActOnPod(const Step& step) {
  const std::vector<Value> pods = seen().Pods();
  ++pod_steps_;
  podless_steps_ += pods.empty() ? 1 : 0;
  if (pods.empty()) return;
  const Value& pod = pods[step.target % pods.size()];
  if (step.verb == Verb::kReportPod) return arena_.kubelets().Report(pod, step.body.AsString());
  if (step.verb == Verb::kPatchPod) return Send(PatchOf(PathOfPod(pod), step.body, step.subresource));
  if (step.verb == Verb::kDeletePod) return Send({"DELETE", PathOfPod(pod), step.body});
  const Value metadata = Obj({{"name", pod["metadata"]["name"]}});
  Send({"POST", PathOfPod(pod) + "/eviction",
        Obj({{"apiVersion", "policy/v1"}, {"kind", "Eviction"}, {"metadata", metadata}})},
       Recording("POST Eviction"));
}

void Player::Create(size_t index, const Value& object, const std::string& collection) {
  const std::string kind = object["kind"].str();
  const std::string path = collection + "/" + object["metadata"]["name"].str();
  if (path == "/api/v1/namespaces/" + ns_) {  // it exists already
    created_[index] = object;
    return Send(PatchOf(path, object), Recording("PATCH " + kind));
  }
  // Other cluster-scoped objects would affect all trials.
  const bool is_real = collection.find("/namespaces/") != std::string::npos || kind == kDefinition ||
                       object["metadata"]["labels"][kOwnerLabel].AsString() == ns_;
  const auto record = Recording("POST " + kind);
  Send({"POST", collection + (is_real ? "" : "?dryRun=All"), object}, [=, this](const Response& response) {
    record(response);
    // The CRD of a custom resource may have been edited.
    const bool is_plain = trial_.objects[index].edits.empty() && collection.find(".test/") == std::string::npos;
    // An older release does not know all fields of a sample, and the trial may have an admission policy that warns.
    const bool is_expected = std::ranges::any_of(
        kExpectedWarnings, [&response](const char* part) { return response.warning.find(part) != std::string::npos; });
    if (is_plain) examined_.insert("response/warning for " + kind + " ");
    examined_.insert("verbs/" + kind + " ");
    if (is_plain && !response.warning.empty() && !is_expected && !IsAdvice(response.warning, object)) {
      symptoms_.push_back({"response/warning for " + kind, Named(object) + " caused the warning " + response.warning});
    }
    if (response.ok() && is_real) {
      paths_[path] = kind;
      OnCreated(index, response.body);
    }
    if (response.status != 403 && response.status != 405 && response.status != 422) return;
    const Request apply{"PATCH", path + "?dryRun=All&fieldManager=hunt", object, "application/apply-patch+yaml"};
    Send(apply, [=, this](const Response& applied) {
      if (applied.status != 201) return;
      // The state of the cluster may have changed, and a dry run does not check everything.
      Send({"POST", collection + "?dryRun=All", object}, [=, this](const Response& again) {
        if (again.status != response.status) return;
        const std::string field = again.body["details"]["causes"][0]["field"].str();
        symptoms_.push_back(
            {"verbs/apply " + std::to_string(again.status) + " " + kind + " " + Gist(field),
             "Server-side apply creates " + Named(object) + ", which a POST refuses: " + again.body["message"].str()});
      });
    });
  });
}

void Player::OnCreated(size_t index, const Value& object) {
  created_[index] = object;
  const MetadataView view(object);
  own_.emplace(view.Uid());
  const std::vector<api::OwnerReference> owners = view.OwnerReferences();
  const bool has_lost_owner = std::ranges::any_of(owners, [this](const api::OwnerReference& owner) {
    return !protected_.contains(owner.uid) || MetadataView(protected_.at(owner.uid)).Name() != owner.name;
  });
  // Controllers may delete pods, finished Jobs, endpoints, tokens and released volumes.
  const bool may_go = view.Kind() == "Pod" || view.Kind() == "Job" || view.Kind().starts_with("Endpoint") ||
                      view.Kind() == "ReplicaSet" || view.Kind() == "ControllerRevision" ||
                      view.Kind().starts_with("PersistentVolume") ||
                      object["type"].AsString() == "kubernetes.io/service-account-token";
  // A deletion that races with the creation may already have hit the new object.
  const bool is_raced = trial_.steps[step_].races || (step_ > 0 && trial_.steps[step_ - 1].races);
  if (!has_lost_owner && !may_go && !is_raced) protected_[std::string(view.Uid())] = object;
}

void Player::ReleaseDependents(const std::string& owner) {
  std::vector<std::string> dependents;
  for (const auto& [uid, object] : protected_) {
    for (const api::OwnerReference& reference : MetadataView(object).OwnerReferences()) {
      if (reference.uid == owner) dependents.push_back(uid);
    }
  }
  for (const std::string& uid : dependents) {
    if (protected_.erase(uid) > 0) ReleaseDependents(uid);
  }
}

void Player::WriteBack(const Value& object) {
  const std::string ns =
      object["metadata"]["namespace"].AsString().ends_with(kNeighbour) ? ns_ + std::string(kNeighbour) : ns_;
  for (const std::string& version : arena_.calls().VersionsOf(object)) {
    const std::string path =
        *arena_.calls().CollectionOf(object.With("apiVersion", version), ns) + "/" + object["metadata"]["name"].str();
    CompareEmptyWrites(Examiner(), path, object.With("apiVersion", version));
  }
}

void Player::WriteBackAll() {
  std::set<std::string> kinds;
  for (const auto& [uid, object] : seen().objects) {
    if (object["metadata"]["name"].AsString() != requests::kPublishedName &&
        (own_.contains(uid) || kinds.insert(object["kind"].str()).second))
      WriteBack(object);
  }
}

Examination Player::Examiner() {
  return {[this](const Request& request, const std::function<void(const Response&)>& done) { Send(request, done); },
          [this](const Symptom& symptom) { symptoms_.push_back(symptom); },
          [this](const std::string& rule) { examined_.insert(rule); }};
}

Value Player::PendingPod() const {
  for (const Value& object : seen().OfKind("Pod")) {
    const api::PodView pod(object);
    const bool is_rejected = pod.Condition("PodScheduled")["reason"].AsString() == "Unschedulable";
    if (is_rejected && pod.NodeName().empty() && !pod.IsBeingDeleted() && pod.ControllerUid().empty()) return object;
  }
  return {};
}

void Player::CopyPendingPod() {
  const Value pod = PendingPod();
  if (pod.is_null() || IsClosed()) return;
  copied_ = pod["metadata"]["uid"].str();
  const Value metadata = Obj({{"name", "copy"}, {"labels", pod["metadata"]["labels"]}});
  Send({"POST", "/api/v1/namespaces/" + ns_ + "/pods", pod.With("metadata", metadata).Without("status")},
       [this](const Response& response) { copy_ = response.body["metadata"]["uid"].str(); });
}

void Player::Close() {
  if (IsClosed()) return;
  last_seen_ = seen();
  const Value release = Obj({{"metadata", Obj({{"finalizers", nullptr}})}});
  for (const auto& [path, kind] : paths_) {
    // The finalizer of a CRD removes its custom resources.
    if (!path.starts_with("/apis/apiextensions")) arena_.calls().Send({"PATCH", path, release, kMergePatch});
    arena_.calls().Send({"DELETE", path, Obj({{"propagationPolicy", "Background"}})});
  }
  arena_.CloseNamespace(ns_);
}

}  // namespace kp::hunt
