#include "chaos/hunt/operators/trials/faulty_api.h"

#include <algorithm>

#include "chaos/hunt/operators/shipped/permissions.h"
#include "reference/api/codecs/json.h"
#include "reference/client/object_key.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

constexpr Duration kThrottleTime = 1s;
constexpr Duration kLate = 1s;
constexpr size_t kLongestLog = 200;

Value ParsedOrNull(std::string_view body) {
  const Result<Value> parsed = api::ParseJson(body);
  return parsed.ok() ? *parsed : Value();
}

bool IsAboutObjects(const transport::HttpRequest& request, const ApiRequest& parsed) {
  const client::Resource& resource = parsed.ref.resource;
  const bool is_routine = resource.group == "coordination.k8s.io" || resource.group == "events.k8s.io" ||
                          resource.group == "authentication.k8s.io" || resource.group == "authorization.k8s.io" ||
                          (resource.group.empty() && resource.plural == "events");
  return !is_routine && !request.HasQuery("dryRun") && !request.headers.Has("upgrade");
}

std::string PermissionFor(const ApiRequest& request) {
  return PermissionText(request.verb, request.ref.resource.group, request.resource());
}

// Admission also forbids writes, for example in a namespace that is being deleted.
// text of: the API server
bool IsDenial(const ApiRequest& request, int status, const std::string& message) {
  return status == 403 && message.contains(" cannot " + request.verb + " resource ");
}

// "update status of notes default/hello"
std::string LogLine(const ApiRequest& request, int status, const Value& response) {
  const client::ObjectRef& ref = request.ref;
  const Value named = api::Obj({{"metadata", api::Obj({{"namespace", ref.ns}, {"name", ref.name}})}});
  const std::string& name = status >= 300 && ref.name.empty() ? response["details"]["name"].str() : ref.name;
  const Value object = response["metadata"]["name"].empty() ? named.With({"metadata", "name"}, name) : response;
  return request.verb + " " + (ref.subresource.empty() ? "" : ref.subresource + " of ") +
         KeyOf(ref.resource.plural, object) +
         (status < 300 ? "" : " fails: " + std::to_string(status) + " " + response["reason"].str());
}

}  // namespace

FaultyApi::FaultyApi(runtime::Env& env, Mirror& mirror, FaultyApiOptions options)
    : env_(env), mirror_(mirror), options_(std::move(options)), streams_(env, options_.server, options_.answers) {}

Result<std::unique_ptr<FaultyApi>> FaultyApi::Start(runtime::Env& env, Mirror& mirror, FaultyApiOptions options) {
  std::unique_ptr<FaultyApi> api(new FaultyApi(env, mirror, std::move(options)));
  auto client = client::KubeClient::Create(env, api->options_.server);
  if (!client.ok()) return client.status();
  api->client_ = std::move(*client);
  auto door = ApiDoor::Open(env, api->broken_, *api->client_,
                            {.guarded = api->options_.has_tls,
                             .streams_lists = false,
                             .intercept = std::bind_front(&FaultyApi::Intercept, api.get())});
  if (!door.ok()) return door.status();
  api->door_ = std::move(*door);
  return api;
}

void FaultyApi::BeginStep(const std::vector<TimedApiFault>& faults) {
  faults_ = faults;
  ++step_;
  writes_.clear();
  effective_writes_.clear();
  reads_.clear();
  read_in_step_.clear();
  last_read_.clear();
  log_.clear();
  open_writes_ = 0;
  last_write_ = env_.Now();
}

void FaultyApi::BeginLife() {
  paths_.clear();
  watched_.clear();
  last_new_path_.reset();
  open_writes_ = 0;
}

void FaultyApi::HoldEvents() {
  if (!watched_.empty()) Fire(FaultKind::kMissedEvents);
  holding_ = BeginClientFault(env_, broken_, {FaultKind::kMissedEvents});
}

void FaultyApi::ReleaseEvents() {
  if (EndClientFault(std::move(holding_))) Fire(FaultKind::kMissedEvents);
}

void FaultyApi::DelayEvents(bool delay) {
  if (EndClientFault(std::move(delaying_))) Fire(FaultKind::kSlowWatch);
  if (delay) delaying_ = BeginClientFault(env_, broken_, {.kind = FaultKind::kSlowWatch, .amount = kLate});
}

bool FaultyApi::FireAtRest() {
  const auto due = std::ranges::find(faults_, std::string(kAtRest), &TimedApiFault::target);
  if (due == faults_.end()) return false;
  stale_ = true;
  stale_fault_ = *due;
  listed_.clear();
  options_.kill();
  return true;
}

bool FaultyApi::EndStaleReads() {
  stale_ = false;
  const std::vector<runtime::Task> watches = std::exchange(stale_watches_, {});
  for (const runtime::Task& proceed : watches) proceed();
  return !watches.empty();
}

bool FaultyApi::Fire(FaultKind fault, const Write& write, int ordinal) {
  const auto due = std::ranges::find_if(faults_, [&](const TimedApiFault& each) {
    const bool is_here =
        each.target.empty() ? each.write == write.number : each.target == write.target() && each.write == ordinal;
    return each.fault == fault && is_here && !HasFired(each);
  });
  if (due != faults_.end()) NoteFired(*due);
  return due != faults_.end();
}

void FaultyApi::NoteFired(const TimedApiFault& fault) {
  if (fired_.empty()) options_.on_first_fault();
  fired_.push_back(fault);
  log_.push_back("** " + ToText({fault}) + " **");
}

bool FaultyApi::HasFired(const TimedApiFault& fault) const { return std::ranges::count(fired_, fault) > 0; }

Interception FaultyApi::Intercept(const transport::HttpRequest& request) {
  was_called_ = true;
  const ApiRequest parsed = ApiRequestOf(request);
  const client::ObjectRef& ref = parsed.ref;
  const bool is_of_collection = parsed.verb == "list" || parsed.verb == "watch";
  if (!last_new_path_ || (is_of_collection && paths_.insert(parsed.verb + request.path).second))
    last_new_path_ = env_.Now();
  Interception chosen;
  if (env_.Now() < throttled_until_) chosen.faults[FaultKind::kThrottle] = {};
  if (parsed.verb.empty()) return chosen;
  used_.insert(PermissionFor(parsed));
  const Value old = mirror_.Get(ref.resource.plural, client::MakeKey(ref.ns, ref.name));
  const bool is_work = IsAboutObjects(request, parsed) && !IsLock(old);
  if (is_work && request.method == "GET") CountRead(request, parsed, chosen);
  if (is_work && request.method != "GET") {
    writes_.push_back({request.method, request.path});
    InterceptWrite({parsed, old, step_, static_cast<int>(writes_.size())}, chosen);
    return chosen;
  }
  const bool is_event = ref.resource.plural == "events" && request.method != "GET";
  chosen.on_response = [this, parsed, is_event](int status) {
    if (status == 403 && !is_event) ++denied_[PermissionFor(parsed)];
    return true;
  };
  if (is_event) {
    chosen.on_whole = [this, parsed](int status, std::string_view body) {
      const Value event = ParsedOrNull(body);
      if (IsDenial(parsed, status, event["message"].str())) ++denied_[PermissionFor(parsed)];
      if (event["type"] == Value("Warning"))
        mirror_.NoteWarning(event["reason"].str() + ": " + event["message"].str() + event["note"].str());
      return true;
    };
  }
  InterceptRead(request, parsed, chosen);
  if (!chosen.faults.contains(FaultKind::kServerError)) streams_.Intercept(request, parsed, chosen);
  return chosen;
}

// Each informer has a watch of its own, so those of built-in kinds may well catch up first.
void FaultyApi::InterceptRead(const transport::HttpRequest& request, const ApiRequest& parsed, Interception& chosen) {
  const bool watches = parsed.verb == "watch" && !request.HasQuery("sendInitialEvents");
  if (watches) watched_.insert(request.path);
  has_watched_ = has_watched_ || watches;
  if (!stale_) return;
  if (parsed.verb == "list" && request.Query("resourceVersion") == "0" && listed_.insert(request.path).second) {
    chosen.faults[FaultKind::kStaleReads].revision = revision_;
    if (stale_fault_) NoteFired(*std::exchange(stale_fault_, std::nullopt));
  } else if (watches && listed_.contains(request.path) && IsCustomGroup(parsed.ref.resource.group)) {
    chosen.take = [this](const auto&, runtime::Task proceed) { stale_watches_.push_back(std::move(proceed)); };
  }
}

// Two places in an operator's code that read the same object differ in the read before them, whereas a repeated
// reconciliation has the same pairs. The list of an informer names a version, and its library repeats it if it fails.
void FaultyApi::CountRead(const transport::HttpRequest& request, const ApiRequest& parsed, Interception& chosen) {
  if (parsed.verb == "watch" || (parsed.verb == "list" && request.HasQuery("resourceVersion"))) return;
  if (has_watched_ && watched_.empty()) return;  // it is starting again
  const std::string what = request.path + "?" + std::string(request.Query("labelSelector"));
  if (!has_started_) read_at_start_.insert(what);
  if (read_at_start_.contains(what)) return last_read_.clear();
  if (!read_in_step_.emplace(std::exchange(last_read_, what), what).second) return;
  const Write read{parsed, {}, step_, -1};
  reads_.push_back(read.target());
  if (!Fire(FaultKind::kServerError, read, static_cast<int>(std::ranges::count(reads_, read.target())))) return;
  chosen.faults[FaultKind::kServerError] = {};
  log_.push_back(parsed.verb + " " + request.path + " fails");
  last_write_ = env_.Now();
}

void FaultyApi::InterceptWrite(const Write& write, Interception& chosen) {
  last_write_ = env_.Now();
  const int next = static_cast<int>(std::ranges::count(effective_writes_, write.target())) + 1;
  for (const FaultKind fault : {FaultKind::kConflict, FaultKind::kServerError, FaultKind::kLostAnswer}) {
    if (Fire(fault, write, next)) chosen.faults[fault] = {};
  }
  if (Fire(FaultKind::kThrottle, write, next)) {
    throttled_until_ = env_.Now() + kThrottleTime;
    chosen.faults[FaultKind::kThrottle] = {};
  }
  ++open_writes_;
  // The proxy drops the function when the request ends, in whatever way.
  const std::shared_ptr<void> open(nullptr, alive_.Wrap([this](void*) {
    open_writes_ = std::max(open_writes_ - 1, 0);
    last_write_ = env_.Now();
  }));
  chosen.on_whole = [this, write, open](int status, std::string_view body) {
    return OnWritten(write, status, ParsedOrNull(body));
  };
}

bool FaultyApi::OnWritten(const Write& write, int status, const Value& response) {
  const std::string message = status >= 300 ? response["message"].str() : "";
  if (IsDenial(write.request, status, message)) ++denied_[PermissionFor(write.request)];
  // text of: the API server
  if (status == 403 && message.find("attempting to grant RBAC permissions") != std::string::npos)
    ++denied_["grant the permissions of one of its " + write.request.resource()];
  const bool is_effective =
      status >= 200 && status < 300 && mirror_.NoteWrite(write.request, write.old, status, response);
  if (write.step != step_) return true;
  ApiWrite& noted = writes_[static_cast<size_t>(write.number) - 1];
  noted.status = status;
  noted.refusal = message;
  if ((is_effective || status >= 300) && log_.size() < kLongestLog)
    log_.push_back(LogLine(write.request, status, response));
  if (is_effective) effective_writes_.push_back(write.target());
  const int ordinal = is_effective ? static_cast<int>(std::ranges::count(effective_writes_, write.target())) : 0;
  if (!watched_.empty() && Fire(FaultKind::kExpiredWatch, write, ordinal))
    EndClientFault(BeginClientFault(env_, broken_, {FaultKind::kExpiredWatch}));
  const bool stale = Fire(FaultKind::kStaleReads, write, ordinal);
  if (!Fire(FaultKind::kCrash, write, ordinal) && !stale) return true;
  stale_ = stale;
  listed_.clear();
  env_.Post(alive_.Wrap([this] { options_.kill(); }));
  return false;
}

}  // namespace kp::chaos::operators
