#include "reference/apiserver/fairness/fairness.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "reference/apiserver/fairness/flow_defaults.h"
#include "reference/apiserver/fairness/flow_rules.h"
#include "reference/apiserver/fairness/level_condition.h"
#include "reference/base/random.h"

namespace kp::apiserver {

using api::ApiStatus;
using api::Value;

namespace {

constexpr std::string_view kGroup = "flowcontrol.apiserver.k8s.io";
// A quarter of the time that a request may take.
constexpr Duration kPatience = 15s;
// After a change of the levels, until all that belongs to it has come.
constexpr Duration kSettled = 500ms;
// Source: k8s.io/apiserver pkg/util/flowcontrol/request/config.go.
constexpr int kObjectsPerSeat = 100;
constexpr int kMostSeats = 10;
constexpr size_t kMostMatched = 512;

WatchCache& CacheOf(Storage& storage, std::string_view kind) {
  return storage.Cache(api::BuiltinKind(kGroup, "v1", kind));
}

// Those of the cluster; before they are there, the ones that it will get.
std::vector<Value> ObjectsOf(Storage& storage, std::string_view kind) {
  std::vector<Value> objects;
  for (const auto& [name, entry] : CacheOf(storage, kind).objects()) objects.push_back(entry.object);
  if (!objects.empty()) return objects;
  for (const Value& object : DefaultFlows()) {
    if (object["kind"].AsString() == kind) objects.push_back(object);
  }
  return objects;
}

ApiStatus TooMany() { return ApiStatus::TooManyRequests("Too many requests, please try again later.", 1); }

}  // namespace

Fairness::Fairness(runtime::Env& env, Storage& storage, size_t seats)
    : env_(env), storage_(storage), seats_(static_cast<int>(seats)) {
  for (const char* kind : {"FlowSchema", "PriorityLevelConfiguration"}) {
    CacheOf(storage, kind).AddObserver([this](const CacheEvent*) {
      if (std::exchange(changed_, true)) return;
      env_.After(kSettled, alive_.Wrap([this] { TellOfMissingLevels(); }));
    });
  }
}

// Source: presyncFlowSchemaStatus in k8s.io/apiserver pkg/util/flowcontrol/apf_controller.go.
void Fairness::TellOfMissingLevels() {
  if (changed_) Learn();
  for (const Value& schema : schemas_) {
    const std::string name = schema["metadata"]["name"].str();
    const bool is_there = level_uids_.contains(schema["spec"]["priorityLevelConfiguration"]["name"].AsString());
    const auto decide = [this, is_there](const Value& current) -> api::ApiResult<Decision> {
      if (current.is_null()) return Decision::Keep(current);
      return Decision::Write(WithLevelCondition(current, is_there, env_.Wall()));
    };
    if (schema["metadata"]["uid"].empty() || WithLevelCondition(schema, is_there, {}) == schema) continue;
    storage_.Modify({&api::BuiltinKind(kGroup, "v1", "FlowSchema"), "", name}, decide, {},
                    [](const api::ApiResult<Outcome>&) {});
  }
}

void Fairness::Learn() {
  changed_ = false;
  matched_.clear();
  schemas_ = ObjectsOf(storage_, "FlowSchema");
  std::ranges::stable_sort(schemas_, {}, [](const Value& schema) {
    return std::tuple(schema["spec"]["matchingPrecedence"].AsInt(), schema["metadata"]["name"].str());
  });
  const std::vector<Value> levels = ObjectsOf(storage_, "PriorityLevelConfiguration");
  level_uids_.clear();
  for (const Value& level : levels) level_uids_[level["metadata"]["name"].str()] = level["metadata"]["uid"].str();
  seats_.Configure(levels);
}

// The first that is about the request and has a level.
const Value* Fairness::SchemaFor(const Call& call) {
  if (changed_) Learn();
  const RequestInfo& info = call.info;
  key_.assign(info.is_resource ? "r" : "p");
  const auto add = [this](const std::string& text) {
    const auto size = static_cast<uint32_t>(text.size());
    key_.append(reinterpret_cast<const char*>(&size), sizeof size).append(text);
  };
  for (const std::string* text : {&info.verb, &info.group, info.is_resource ? &info.resource : &info.path,
                                  &info.subresource, &info.ns, &call.user.name})
    add(*text);
  for (const std::string& group : call.user.groups) add(group);
  if (const auto known = matched_.find(key_); known != matched_.end()) return known->second;
  if (matched_.size() >= kMostMatched) matched_.clear();
  const auto found = std::ranges::find_if(schemas_, [&](const Value& schema) {
    return level_uids_.contains(schema["spec"]["priorityLevelConfiguration"]["name"].AsString()) &&
           IsInFlow(schema, call.user, call.info);
  });
  return matched_[key_] = found == schemas_.end() ? nullptr : &*found;
}

// Lists take as many as they have to read.
int Fairness::SeatsFor(const Call& call) const {
  if (call.info.verb != "list" || !call.info.is_resource || !call.info.authorized_name.empty()) return 1;
  const api::Kind* kind = api::BuiltinRegistry().FindResource({call.info.group, call.info.version}, call.info.resource);
  if (kind == nullptr || kind->storage.empty()) return 1;
  const auto objects = static_cast<int>(storage_.Cache(*kind).objects().size());
  return std::clamp((objects + kObjectsPerSeat - 1) / kObjectsPerSeat, 1, kMostSeats);
}

void Fairness::Admit(const SharedCall& call, runtime::Task then) {
  const Value* schema = IsStream(call->info) ? nullptr : SchemaFor(*call);
  if (schema == nullptr) return then();
  const std::string level = (*schema)["spec"]["priorityLevelConfiguration"]["name"].str();
  call->flow_schema = (*schema)["metadata"]["uid"].str();
  call->priority_level = level_uids_[level];
  Guest guest{call, level, SeatsFor(*call), std::move(then), &counts_[{(*schema)["metadata"]["name"].str(), level}]};
  const uint64_t flow = StableHash(DistinguisherOf(*schema, call->user, call->info),
                                   StableHash((*schema)["metadata"]["name"].AsString(), 0));
  const uint64_t number = ++last_;
  switch (seats_.Ask(level, flow, guest.seats, number)) {
    case Seats::Turn::kNow: return Start(guest);
    case Seats::Turn::kNever: return call->Answer(TooMany());
    case Seats::Turn::kLater: break;
  }
  ++guest.counts->queued_requests;
  guest.counts->queued_seats += guest.seats;
  waiting_.emplace(number, std::move(guest));
  env_.After(kPatience, alive_.Wrap([this, number] { GiveUp(number); }));
}

// Source: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/#metrics
void Fairness::WriteMetrics(metrics::Page& page) const {
  page.Gauge("apiserver_flowcontrol_nominal_limit_seats", "The seats that belong to each priority level.");
  for (const auto& [level, uid] : level_uids_)
    page.Add(seats_.NominalOf(level), metrics::Labels({{"priority_level", level}}));
  const auto add = [&](int64_t Counts::*amount) {
    for (const auto& [flow, counts] : counts_) {
      page.Add(counts.*amount, metrics::Labels({{"flow_schema", flow.first}, {"priority_level", flow.second}}));
    }
  };
  page.Gauge("apiserver_flowcontrol_current_executing_requests", "Requests that are being served.");
  add(&Counts::executing_requests);
  page.Gauge("apiserver_flowcontrol_current_executing_seats", "The seats that these requests occupy.");
  add(&Counts::executing_seats);
  page.Gauge("apiserver_flowcontrol_current_inqueue_requests", "Requests that are queued.");
  add(&Counts::queued_requests);
  page.Gauge("apiserver_flowcontrol_current_inqueue_seats", "The seats that queued requests wait for.");
  add(&Counts::queued_seats);
  page.Counter("apiserver_flowcontrol_dispatched_requests_total", "Requests that have begun to execute.");
  add(&Counts::dispatched);
}

Fairness::Guest Fairness::Dequeue(uint64_t number) {
  Guest guest = std::move(waiting_.extract(number).mapped());
  --guest.counts->queued_requests;
  guest.counts->queued_seats -= guest.seats;
  return guest;
}

void Fairness::GiveUp(uint64_t number) {
  if (!seats_.Withdraw(number)) return;
  Dequeue(number).call->Answer(TooMany());
}

void Fairness::Start(const Guest& guest) {
  ++guest.counts->dispatched;
  ++guest.counts->executing_requests;
  guest.counts->executing_seats += guest.seats;
  // A watch counts while it begins.
  if (guest.call->info.verb == "watch") {
    guest.then();
    return Leave(guest.level, guest.seats, *guest.counts);
  }
  guest.call->on_answered = alive_.Wrap([this, level = guest.level, seats = guest.seats, counts = guest.counts,
                                         next = std::move(guest.call->on_answered)](int code) {
    if (next) next(code);
    Leave(level, seats, *counts);
  });
  guest.then();
}

void Fairness::Leave(const std::string& level, int seats, Counts& counts) {
  --counts.executing_requests;
  counts.executing_seats -= seats;
  seats_.Return(level, seats);
  if (waiting_.empty()) return;
  // Not from inside the answer to another request.
  env_.Post(alive_.Wrap([this] {
    while (const uint64_t number = seats_.TakeNext()) Start(Dequeue(number));
  }));
}

}  // namespace kp::apiserver
