#include "chaos/operators/faulty_api.h"

#include <algorithm>

#include "chaos/api/relayed_request.h"
#include "reference/api/codecs/json.h"

namespace kp::chaos {
namespace {

constexpr Duration kThrottleTime = 1s;
constexpr Duration kLate = 1s;

}  // namespace

Result<std::unique_ptr<FaultyApi>> FaultyApi::Start(runtime::Env& env, const client::KubeClientOptions& server,
                                                    runtime::Task kill) {
  std::unique_ptr<FaultyApi> api(new FaultyApi(env, std::move(kill)));
  auto client = client::KubeClient::Create(env, server);
  if (!client.ok()) return client.status();
  api->client_ = std::move(*client);
  const auto intercept = [api = api.get()](const transport::HttpRequest& request) { return api->Intercept(request); };
  auto door = ApiDoor::Open(env, api->broken_, *api->client_, {.streams_lists = false, .intercept = intercept});
  if (!door.ok()) return door.status();
  api->door_ = std::move(*door);
  return api;
}

void FaultyApi::BeginStep(const std::vector<TimedApiFault>& faults, const std::string& revision) {
  faults_ = faults;
  revision_ = revision;
  writes_.clear();
  last_write_ = env_.Now();
}

void FaultyApi::HoldEvents() { holding_ = broken_.Begin({FaultKind::kMissedEvents}, ""); }

void FaultyApi::ReleaseEvents() { broken_.End(holding_); }

void FaultyApi::DelayEvents(bool delay) {
  broken_.End(delaying_);
  if (delay) delaying_ = broken_.Begin({.kind = FaultKind::kSlowWatch, .amount = kLate}, "");
}

bool FaultyApi::IsDue(FaultKind fault, size_t write) const {
  return std::ranges::any_of(faults_, [&](const TimedApiFault& each) {
    return each.fault == fault && static_cast<size_t>(each.write) == write;
  });
}

Interception FaultyApi::Intercept(const transport::HttpRequest& request) {
  const bool reads = request.method == "GET";
  if (!last_new_path_ || (reads && paths_.insert(request.path).second)) last_new_path_ = env_.Now();
  Interception chosen;
  if (IsWrite(request)) {
    writes_.push_back({request.method, request.path});
    last_write_ = env_.Now();
    const size_t write = writes_.size();
    for (const FaultKind fault : {FaultKind::kConflict, FaultKind::kLostAnswer}) {
      if (IsDue(fault, write)) chosen.faults[fault] = {};
    }
    if (IsDue(FaultKind::kThrottle, write)) throttled_until_ = env_.Now() + kThrottleTime;
    chosen.on_response = [this, write](int status) { return OnWritten(write, status); };
    chosen.on_invalid = [this, write](std::string_view body) {
      const Result<api::Value> status = api::ParseJson(body);
      if (status.ok() && write <= writes_.size()) writes_[write - 1].refusal = (*status)["message"].str();
    };
  }
  const bool watches = request.Query("watch") == "true" || request.Query("watch") == "1";
  const bool lists_cached = reads && !watches && request.Query("resourceVersion") == "0";
  if (env_.Now() < throttled_until_) {
    chosen.faults[FaultKind::kThrottle] = {};
  } else if (stale_ && lists_cached && listed_.insert(request.path).second) {
    chosen.faults[FaultKind::kStaleReads].revision = revision_;
  }
  fired_ = fired_ || !chosen.faults.empty();
  return chosen;
}

bool FaultyApi::OnWritten(size_t write, int status) {
  if (write <= writes_.size()) writes_[write - 1].status = status;
  if (IsDue(FaultKind::kLostAnswer, write)) return true;
  if (IsDue(FaultKind::kExpiredWatch, write)) {
    fired_ = true;
    broken_.End(broken_.Begin({FaultKind::kExpiredWatch}, ""));
  }
  const bool stale = IsDue(FaultKind::kStaleReads, write);
  if (!stale && !IsDue(FaultKind::kCrash, write)) return true;
  fired_ = true;
  stale_ = stale;
  listed_.clear();
  env_.Post(alive_.Wrap([this] { kill_(); }));
  return false;
}

}  // namespace kp::chaos
