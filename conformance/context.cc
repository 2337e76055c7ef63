#include "conformance/context.h"

#include <algorithm>

#include "conformance/context_truce.h"
#include "conformance/guest/footprint.h"
#include "conformance/guest/obstacles.h"
#include "conformance/guest/pod_writes.h"
#include "conformance/guest/reaction_times.h"
#include "conformance/guest/refusal.h"
#include "conformance/recording_watcher.h"
#include "conformance/test_settings.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/client/refusal.h"

namespace kp::conformance {
namespace {

using api::ApiStatus;
using api::Obj;
using api::Value;
using client::ObjectRef;
using client::Resource;

// Longer than a change of leader and a restart of every component in turn.
constexpr Duration kCallBudget = 60s;
constexpr Duration kFarewell = 10s;  // to a server that may be away
constexpr Duration kRetryPause = 200ms;
constexpr std::string_view kTokenKey = "kubeproof.test/call";

std::vector<const Context*>& LiveContexts() {
  static auto* const contexts = new std::vector<const Context*>;
  return *contexts;
}

std::string NameOf(const Value& object) { return object.At({"metadata", "name"}).str(); }

// The answer to a repeated write may be due to an earlier try that was carried out: one that removes the last
// finalizer takes the object away.
std::string AfterLostAnswer(const ApiStatus& error) {
  return "no response to a write, which may have been applied; the retry returned " + error.ToString();
}

template <typename Result>
void NoteWrite(const Context& t, std::string_view method, const std::string& target, const Value& object,
               const Result& result) {
  Footprint* footprint = t.settings().footprint;
  if (footprint != nullptr && (result.ok() || !IsVerdict(result.error()))) footprint->Wrote(method, target, object);
}

// The response to such a request comes from a pod or a node, which does not know the kubeconfig's user.
bool IsProxied(std::string_view target) {
  const std::string_view path = target.substr(0, target.find('?'));
  return path.ends_with("/proxy") || path.find("/proxy/") != std::string_view::npos;
}

}  // namespace

struct Context::Chore {
  Chore(runtime::Env& env, Duration every, std::function<void()> what)
      : period(every), work(std::move(what)), timer(env) {}
  void Run() {
    work();
    timer.Start(period, [this] { Run(); });
  }
  Duration period;
  std::function<void()> work;
  runtime::Timer timer;
};

Context::Context(fixtures::Cluster& cluster, std::string id, uint64_t seed, const TestSettings& settings)
    : cluster_(cluster),
      id_(std::move(id)),
      random_(Random(seed).Fork("test/" + id_)),
      started_(cluster.env().Now()),
      settings_(std::make_unique<TestSettings>(settings)),
      mark_(settings_->mark) {
  LiveContexts().push_back(this);
}

Context::Context(fixtures::Cluster& cluster, std::string id, uint64_t seed)
    : Context(cluster, std::move(id), seed, {}) {}

Context::~Context() {
  CleanUp();
  std::erase(LiveContexts(), this);
}

const TestSettings& RunningTestSettings() {
  static const auto* const defaults = new TestSettings;
  return LiveContexts().empty() ? *defaults : LiveContexts().back()->settings();
}

const std::string& Context::ns() {
  if (!ns_.empty()) return ns_;
  if (settings_->footprint != nullptr && root_ == this) ns_ = settings_->footprint->TakeSpare();
  if (!ns_.empty()) {
    made_.push_back({client::kNamespaces, "", ns_, ""});
    return ns_;
  }
  const std::string name = UniqueName("kp");
  const Value object = Obj({{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", Obj({{"name", name}})}});
  Must(CreateAt({client::kNamespaces, "", "", ""}, object), "create namespace " + name);
  ns_ = name;
  made_.push_back({client::kNamespaces, "", ns_, ""});
  Eventually("the namespace has its default ServiceAccount", [&] {
    return GetAt({client::kServiceAccounts, ns_, "default", ""}).ok();
  });
  if (!settings_->image.login.empty()) {
    Must(Create(client::kSecrets, settings_->image.PullSecret()), "create the pull secret for the test image");
  }
  return ns_;
}

std::string Context::UniqueName(std::string_view stem) {
  return mark_ + (mark_.empty() ? "" : "-") + std::string(stem) + "-" + random_.NameSuffix(8);
}

void Context::Step(std::string text, reports::Reason reason) { steps_.push_back({Elapsed(), std::move(text), reason}); }

ObjectRef Context::Ref(const Resource& resource, std::string name, std::string subresource) {
  return {resource, resource.namespaced ? ns() : "", std::move(name), std::move(subresource)};
}

// What a test has made has the mark in its name, or in that of its namespace.
void Context::CheckOwn(std::string_view path) {
  if (path.find(mark_) != std::string_view::npos || cluster_.Has("disruption")) return;
  NotApplicable("would change " + std::string(path) +
                ", which does not belong to the test; --allow-disruptive allows it");
}

// Worth another try.
bool Context::IsLost(const ApiStatus& error) const {
  return !once_ && (gate_ ? !IsVerdict(error) : !mark_.empty() && IsPassing(error));
}

// Somebody else's server may be away, and have no time for us. What has no answer is no verdict on it, but where a
// stranger's credentials are the reason.
void Context::CheckAnswer(const ApiResult& result) {
  if (mark_.empty() || result.ok() || identity_client_) return;
  const ApiStatus& error = result.error();
  // The request has been repeated for a minute, so this is no accident that another attempt would avoid.
  const auto give_up = [&](const std::string& why) {
    throw TestEnd{TestEnd::Kind::kInconclusive, why + error.message()};
  };
  if (client::IsUnreachable(error)) give_up("the API server does not respond: ");
  if (error.code() == 429 && error.retry_after_seconds() > 0) give_up("the API server is overloaded: ");
}

// One request, one answer.
Context::ApiResult Context::Await(const Call& call) {
  AwaitTurn();
  ApiResult answer = fixtures::AwaitResponse(cluster_, kCallBudget, call);
  if (answer.ok() && root_ == this) timeline_.Saw(Elapsed(), *answer);
  if (!answer.ok()) CheckRefusal(answer.error());
  return answer;
}

Context::ApiResult Context::Do(const std::string& what, const Call& call) {
  ApiResult result = Await(call);
  const Time deadline = cluster_.env().Now() + kCallBudget;
  while (!result.ok() && IsLost(result.error()) && cluster_.env().Now() < deadline) {
    Step(what + ": " + result.error().ToString() + "; retrying", reports::Reason::kRetried);
    Sleep(kRetryPause);
    result = Await(call);
  }
  // A kubelet may delay the restart of a killed API server or etcd member for minutes.
  if (!result.ok() && IsLost(result.error()) && gate_ && !mark_.empty() && !in_truce_) {
    const Truce truce(*this);
    return Do(what, call);
  }
  CheckAnswer(result);
  return result;
}

Context::ApiResult Context::GetAt(const ObjectRef& ref) {
  return Do("get " + client::PathOf(ref), [&](client::ObjectDone done) { client().Get(ref, std::move(done)); });
}

Context::ApiResult Context::ListAt(const ObjectRef& ref, const client::ListOptions& options) {
  return Do("list " + client::PathOf(ref),
            [&](client::ObjectDone done) { client().List(ref, options, std::move(done)); });
}

Context::ApiResult Context::DeleteAt(const ObjectRef& ref, const client::DeleteOptions& options) {
  CheckOwn(client::PathOf(ref));
  int calls = 0;
  ApiResult result = Do("delete " + client::PathOf(ref), [&](client::ObjectDone done) {
    ++calls;
    client().Delete(ref, options, std::move(done));
  });
  NoteWrite(*this, "DELETE", client::PathOf(ref), {}, result);
  Record(DeletionOf(ref, options), result);
  // An earlier try of ours may have been carried out without an answer.
  if (!result.ok() && result.error().code() == 404 && calls > 1) return Value::EmptyObject();
  return result;
}

Context::ApiResult Context::CreateAt(const ObjectRef& ref, const Value& object, const client::WriteOptions& options) {
  const std::string name = NameOf(object);
  const bool repeats = Repeats() && !name.empty() && ref.subresource.empty();
  const std::string token = repeats ? random_.NameSuffix(12) : "";
  const Value own = Labelled(ref, Pods() != nullptr ? Pods()->Object(ref, object, options) : object);
  const Value body = repeats ? own.With({"metadata", "annotations", kTokenKey}, token) : own;
  int calls = 0;
  ApiResult result = Do("create " + client::PathOf(ref) + "/" + name, [&](client::ObjectDone done) {
    ++calls;
    client().Create(ref, body, options, std::move(done));
  });
  if (!mark_.empty() && !identity_client_ && !result.ok() &&
      LacksPermissionToBind(cluster_, ref, body, result.error())) {
    NotApplicable(MissingPermission(" cannot bind a role that does not exist"));
  }
  if (!mark_.empty() && ref.subresource.empty()) {
    const std::string refusal = result.ok() ? "" : result.error().message();
    creations_.push_back({ref.resource, body, result.ok() ? *result : Value(), refusal, options.dry_run});
  }
  if (!options.dry_run) NoteWrite(*this, "POST", client::PathOf(ref), object, calls > 1 ? ApiResult(object) : result);
  if (!result.ok() && calls > 1 && result.error().code() == 409) {
    // Ours, if it carries our token: an earlier try was carried out and its answer lost.
    ApiResult there = GetAt({ref.resource, ref.ns, name, ""});
    if (there.ok() && there->At({"metadata", "annotations", kTokenKey}).AsString() == token) result = std::move(there);
  }
  Record(WriteOf("POST", ref, own, options), result);
  return result;
}

Context::ApiResult Context::Get(const Resource& resource, const std::string& name, const std::string& subresource) {
  return GetAt(Ref(resource, name, subresource));
}

Context::ApiResult Context::List(const Resource& resource, const client::ListOptions& options) {
  return ListAt(Ref(resource, ""), options);
}

Context::ApiResult Context::Create(const Resource& resource, const Value& object, const client::WriteOptions& options) {
  return CreateAt(Ref(resource, ""), object, options);
}

Context::ApiResult Context::Update(const Resource& resource, const Value& object, const std::string& subresource,
                                   const client::WriteOptions& options) {
  return UpdateAt(Ref(resource, NameOf(object), subresource), object, options);
}

Context::ApiResult Context::UpdateAt(const ObjectRef& ref, const Value& object, const client::WriteOptions& options) {
  if (!options.dry_run) CheckOwn(client::PathOf(ref));
  bool repeats = Repeats() && ref.subresource.empty();
  std::string token = repeats ? random_.NameSuffix(12) : "";
  const Value own = Pods() != nullptr ? Pods()->Object(ref, object, options) : object;
  Value body = repeats ? own.With({"metadata", "annotations", kTokenKey}, token) : own;
  int calls = 0;
  ApiResult result = Do("update " + client::PathOf(ref), [&](client::ObjectDone done) {
    ++calls;
    client().Update(ref, body, options, std::move(done));
  });
  if (!options.dry_run) NoteWrite(*this, "PUT", client::PathOf(ref), object, result);
  Record(WriteOf("PUT", ref, own, options), result);
  if (result.ok() || calls < 2) return result;
  if (gate_ && result.error().code() == 404) Inconclusive(AfterLostAnswer(result.error()));
  if (result.error().code() != 409) return result;
  ApiResult there = GetAt({ref.resource, ref.ns, ref.name, ""});
  if (there.ok() && there->At({"metadata", "annotations", kTokenKey}).AsString() == token) return there;
  return result;
}

Context::ApiResult Context::Patch(const Resource& resource, const std::string& name, client::PatchType type,
                                  const Value& patch, const std::string& subresource,
                                  const client::WriteOptions& options) {
  return PatchAt(Ref(resource, name, subresource), type, patch, options);
}

Context::ApiResult Context::PatchAt(const ObjectRef& ref, client::PatchType type, const Value& patch,
                                    const client::WriteOptions& options) {
  if (!options.dry_run) CheckOwn(client::PathOf(ref));
  const Value body = Pods() != nullptr ? Pods()->Patch(ref, type, patch, options) : patch;
  int calls = 0;
  ApiResult result = Do("patch " + client::PathOf(ref), [&](client::ObjectDone done) {
    ++calls;
    client().Patch(ref, type, body, options, std::move(done));
  });
  if (!options.dry_run) NoteWrite(*this, "PATCH", client::PathOf(ref), patch, result);
  Record(PatchOf(ref, type, body, options), result);
  if (result.ok() || calls < 2) return result;
  if (gate_ && result.error().code() == 404) Inconclusive(AfterLostAnswer(result.error()));
  // Done twice, other patches end where they would; the operations of this kind need not.
  if (type == client::PatchType::kJson) {
    Inconclusive("no response to a JSON patch, which may have been applied: " + result.error().ToString());
  }
  return result;
}

Context::ApiResult Context::Delete(const Resource& resource, const std::string& name,
                                   const client::DeleteOptions& options) {
  return DeleteAt(Ref(resource, name), options);
}

api::ApiResult<transport::HttpResponse> Context::Raw(const std::string& method, const std::string& target,
                                                     const std::string& content_type, const std::string& accept,
                                                     const std::string& body) {
  using Answer = api::ApiResult<transport::HttpResponse>;
  const bool changes = method != "GET" && method != "POST" && target.find("dryRun=All") == std::string::npos;
  if (changes) CheckOwn(target);
  if (settings_->footprint != nullptr && method != "GET" && target.find("dryRun=All") == std::string::npos) {
    const Result<Value> object = api::ParseJson(body);
    settings_->footprint->Wrote(method, target, object.ok() ? *object : Value());
  }
  const std::string sent = Pods() != nullptr ? Pods()->RawBody(method, target, body) : body;
  Time deadline = cluster_.env().Now() + kCallBudget;
  std::optional<Truce> truce;  // as in Do
  for (bool is_repeated = false;; is_repeated = true) {
    AwaitTurn();
    const Answer last = fixtures::AwaitResponse<transport::HttpResponse>(
        cluster_, kCallBudget, [&](auto done) { client().Raw(method, target, content_type, accept, sent, done); });
    const ApiStatus error = !last.ok() ? last.error() : last->status >= 400 ? client::RefusalOf(*last) : ApiStatus();
    if (!error.ok() && IsLost(error) && cluster_.env().Now() >= deadline && gate_ && !mark_.empty() && !in_truce_) {
      truce.emplace(*this);
      deadline = cluster_.env().Now() + kCallBudget;
    }
    if (error.ok() || !IsLost(error) || cluster_.env().Now() >= deadline) {
      if (!error.ok() && !(error.code() == 401 && IsProxied(target))) CheckRefusal(error);
      if (!last.ok()) CheckAnswer(error);
      const bool may_be_own_doing = error.code() == 404 || error.code() == 409;
      if (gate_ && is_repeated && method != "GET" && may_be_own_doing) Inconclusive(AfterLostAnswer(error));
      if (method != "GET") {
        const Result<Value> object = api::ParseJson(sent);
        Record({.method = method, .target = target, .body = object.ok() ? *object : Value(), .flags = content_type},
               error.ok() ? ApiResult(Value()) : ApiResult(error));
      }
      return last;
    }
    Sleep(kRetryPause);
  }
}

std::unique_ptr<Watcher> Context::Watch(const Resource& resource, const client::WatchOptions& options) {
  auto saw = [this](client::EventType type, const Value& object) {
    if (root_ != this) return;
    if (type == client::EventType::kDeleted) timeline_.SawDeleted(Elapsed(), object);
    if (type == client::EventType::kAdded || type == client::EventType::kModified) timeline_.Saw(Elapsed(), object);
  };
  client::WatchOptions from = options;
  // A real server may carry out the test's next write before it starts the watch, and then skips the first states of
  // the object. While there are no objects, a watch from the version of a list is equivalent and misses nothing.
  if (!mark_.empty() && !identity_client_ && options.resource_version.empty() && !options.send_initial_events) {
    const ApiResult list = List(resource, {options.label_selector, options.field_selector});
    if (list.ok() && (*list)["items"].empty()) from.resource_version = (*list)["metadata"]["resourceVersion"].str();
  }
  auto watcher = std::make_unique<RecordingWatcher>(cluster_.env(), client(), Ref(resource, ""), from, std::move(saw));
  watcher->Open(Repeats());
  return watcher;
}

Value Context::Must(ApiResult result, std::string_view what) {
  if (!result.ok()) {
    // A strict client without an answer says nothing about the server's behaviour, only that it is away.
    Fail(std::string(what) + ": " + result.error().ToString());
  }
  return std::move(result).value();
}

Value Context::MustGet(const Resource& resource, const std::string& name) {
  return Must(Get(resource, name), "get " + resource.plural + "/" + name);
}

Value Context::MustCreate(const Resource& resource, const Value& object) {
  Value made = Must(Create(resource, object), "create " + resource.plural + "/" + NameOf(object));
  // A trial deletes its objects itself.
  if (!resource.namespaced && root_ == this) made_.push_back({resource, "", NameOf(made), ""});
  return made;
}

Value Context::MustUpdate(const Resource& resource, const Value& object) {
  return Must(Update(resource, object), "update " + resource.plural + "/" + NameOf(object));
}

Value Context::MustPatch(const Resource& resource, const std::string& name, client::PatchType type,
                         const Value& patch) {
  return Must(Patch(resource, name, type, patch), "patch " + resource.plural + "/" + name);
}

void Context::MustDelete(const Resource& resource, const std::string& name, const client::DeleteOptions& options) {
  Must(Delete(resource, name, options), "delete " + resource.plural + "/" + name);
}

std::vector<Value> Context::MustList(const Resource& resource, const client::ListOptions& options) {
  Value list = Must(List(resource, options), "list " + resource.plural);
  return std::vector<Value>(list["items"].items().begin(), list["items"].items().end());
}

void Context::As(const fixtures::Identity& identity, FunctionRef<void()> calls) {
  auto other = cluster_.ClientAs(identity);
  if (!other.ok()) NotApplicable("cannot act as another user: " + other.status().message());
  std::swap(identity_client_, *other);
  struct Restore {
    std::unique_ptr<client::KubeClient>& now;
    std::unique_ptr<client::KubeClient>& before;
    std::string& user;
    std::string user_before;
    ~Restore() {
      std::swap(now, before);
      user = user_before;
    }
  } restore{identity_client_, *other, user_, std::exchange(user_, identity.user)};
  calls();
}

void Context::KeepContainersAlive() {
  if (gate_) gate_.spare("kubelet");
}

void Context::Every(Duration period, std::function<void()> chore) {
  chores_.push_back(std::make_unique<Chore>(cluster_.env(), period, std::move(chore)));
  chores_.back()->Run();
}

void Context::Sleep(Duration time) {
  cluster_.Pump([] { return false; }, time);
}

// Best effort: what stays behind has names of its own.
void Context::CleanUp() {
  chores_.clear();
  identity_client_.reset();
  Footprint* footprint = root_ == this ? settings_->footprint : nullptr;
  if (footprint != nullptr && HasNamespace() && footprint->Recycle(cluster_, ns_)) {
    std::erase_if(made_,
                  [this](const ObjectRef& ref) { return ref.resource == client::kNamespaces && ref.name == ns_; });
  }
  auto left = std::make_shared<size_t>(made_.size());
  for (const ObjectRef& ref : made_) {
    cluster_.client().Delete(ref, {}, [left](const ApiResult&) { --*left; });
  }
  if (made_.empty()) return;
  if (mark_.empty() && cluster_.backend() == fixtures::Backend::kSim) return Sleep(1ms);
  // The cluster lives on, and what is left there, such as an APIService, can be in the way of other tests.
  cluster_.Pump([&] { return *left == 0; }, kFarewell);
  if (footprint != nullptr) footprint->Vacate(cluster_);
}

}  // namespace kp::conformance
