#include "reference/apiserver/audit/trail.h"

#include <algorithm>
#include <string>
#include <utility>

#include "reference/api/ip_address.h"
#include "reference/apiserver/auth/user_info.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiStatus;
using api::Obj;
using api::Value;

namespace {

constexpr size_t kLongestAgent = 1024;

std::string HostOf(const std::string& address) {
  std::string host = address.substr(0, address.rfind(':'));
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  return host;
}

// What proxies say, and at last where the connection comes from.
// Source: SourceIPs, k8s.io/apimachinery pkg/util/net/http.go.
Value SourceAddresses(const transport::HttpRequest& request) {
  std::vector<Value> found;
  const auto add = [&found](std::string_view text, bool is_new) {
    const auto address = api::IpAddress::Parse(Trim(text));
    if (address && is_new) found.emplace_back(address->ToString());
  };
  for (std::string_view part : Split(request.headers.Get("x-forwarded-for"), ',')) add(part, true);
  const std::string real(request.headers.Get("x-real-ip"));
  add(real, std::ranges::find(found, Value(real)) == found.end());
  const std::string peer = HostOf(request.peer.address);
  add(peer, found.empty() || found.back() != Value(peer));
  return Value::Array(std::move(found));
}

Value ReferenceOf(const RequestInfo& info) {
  Value reference = Value::EmptyObject();
  for (const auto& [name, text] : {std::pair("resource", &info.resource),
                                   {"namespace", &info.ns},
                                   {"name", &info.authorized_name},
                                   {"apiGroup", &info.group},
                                   {"apiVersion", &info.version},
                                   {"subresource", &info.subresource}}) {
    if (!text->empty()) reference = reference.With(name, *text);
  }
  return reference;
}

Value EventOf(const Call& call, const User* user, WallTime now) {
  std::string agent(call.request.headers.Get("user-agent"));
  if (agent.size() > kLongestAgent) agent = agent.substr(0, kLongestAgent) + "...TRUNCATED";
  Value event = Obj({{"apiVersion", "audit.k8s.io/v1"},
                     {"kind", "Event"},
                     {"auditID", call.audit_id},
                     {"requestURI", call.request.target},
                     {"verb", call.info.verb},
                     {"user", user == nullptr ? Value::EmptyObject() : UserInfo(*user)},
                     {"requestReceivedTimestamp", FormatRfc3339Micro(now)}});
  if (const Value addresses = SourceAddresses(call.request); !addresses.empty()) {
    event = event.With("sourceIPs", addresses);
  }
  if (!agent.empty()) event = event.With("userAgent", agent);
  return call.info.is_resource ? event.With("objectRef", ReferenceOf(call.info)) : event;
}

}  // namespace

Result<std::shared_ptr<AuditTrail>> AuditTrail::Open(runtime::Env& env, const AuditOptions& options) {
  for (const std::string& complaint : options.complaints) env.Log(runtime::Severity::kWarning, "audit", complaint);
  if (!options.policy || (!options.file && !options.webhook)) return std::shared_ptr<AuditTrail>();
  std::shared_ptr<AuditTrail> trail(new AuditTrail(env, *options.policy));
  if (options.file) {
    auto log = MakeAuditLog(env, *options.file);
    if (!log.ok()) return log.status();
    trail->sinks_.push_back(std::move(*log));
  }
  if (options.webhook) {
    auto webhook = MakeAuditWebhook(env, *options.webhook);
    if (!webhook.ok()) return webhook.status();
    trail->sinks_.push_back(std::move(*webhook));
  }
  return trail;
}

bool AuditTrail::Publish(const Value& event, AuditStage stage) {
  const Value time =
      stage == AuditStage::kRequestReceived ? event["requestReceivedTimestamp"] : FormatRfc3339Micro(env_.Wall());
  const Value whole = event.With("stage", NameOf(stage)).With("stageTimestamp", time);
  bool taken = true;
  for (const auto& sink : sinks_) taken = sink->Take(whole) && taken;
  return taken;
}

void AuditTrail::Record(Call& call, const User* user, AuditRecord::Course course) {
  AuditExtent extent = policy_.ExtentOf(user, call.info);
  if (extent.level == AuditLevel::kNone) return;
  auto publish = [weak = weak_from_this()](const Value& event, AuditStage stage) {
    const std::shared_ptr<AuditTrail> trail = weak.lock();
    return trail == nullptr || trail->Publish(event, stage);
  };
  // Only a webhook keeps anybody waiting, and it is the last of the sinks.
  auto await = [weak = weak_from_this()](const std::function<void(bool)>& then) {
    if (const std::shared_ptr<AuditTrail> trail = weak.lock()) trail->sinks_.back()->AfterLast(then);
  };
  call.audit = std::make_shared<AuditRecord>(std::move(extent), course, EventOf(call, user, env_.Wall()),
                                             std::move(publish), std::move(await));
}

void AuditTrail::Begin(const SharedCall& call, const runtime::Task& then) {
  using Course = AuditRecord::Course;
  const bool lasts = call->info.verb == "watch" || IsStream(call->info);
  Record(*call, &call->user, lasts ? Course::kLasting : Course::kUsual);
  if (call->audit == nullptr) return then();
  call->audit->Receive([call, then](bool goes_on) {
    goes_on ? then() : call->Answer(ApiStatus::InternalError("failed to store audit event"));
  });
}

void AuditTrail::Refuse(Call& call) { Record(call, nullptr, AuditRecord::Course::kRefused); }

}  // namespace kp::apiserver
