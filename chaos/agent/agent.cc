#include "chaos/agent/agent.h"

#include <utility>

#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

constexpr Duration kLookOften = 50ms;  // while there is a fault
constexpr Duration kLook = 500ms;
constexpr Duration kSignOfLife = 10s;
constexpr Duration kRetry = 1s;

}  // namespace

Agent::Agent(runtime::Env& env, std::unique_ptr<client::KubeClient> client, std::unique_ptr<Injectors> injectors,
             std::string node)
    : env_(env),
      client_(std::move(client)),
      injectors_(std::move(injectors)),
      node_(std::move(node)),
      orders_(env, *client_, client::kConfigMaps,
              {.ns = kAgentNamespace, .label_selector = kOrderLabel, .max_backoff = kRetry}),
      next_(env) {
  std::map<Means, Status> abilities;
  for (const NodeFaultInfo& fault : NodeFaults()) {
    const Means means = fault.mechanism.means;
    if (!abilities.contains(means)) abilities[means] = CanBreakHost(means, injectors_->place());
    const Status& able = abilities[means];
    if (!able.ok()) report_.lacks[std::string(fault.name)] = able.message();
  }
  orders_.AddHandler([this](const Value& old, const Value& now) { OnOrder(old, now); });
  Begin();
}

// What an earlier agent had begun is over, and not begun again.
void Agent::Begin() {
  client_->Get(AgentRef(node_), alive_.Wrap([this](const api::ApiResult<Value>& lease) {
    if (!lease.ok() && lease.error().code() != 404) return next_.Start(kRetry, [this] { Begin(); });
    if (lease.ok()) {
      for (const auto& [order, fault] : ToAgentReport(*lease).faults) {
        report_.faults[order] =
            fault.is_over() ? fault : FaultReport{FaultState::kFailed, "the agent was restarted meanwhile"};
      }
    }
    orders_.Start();
    Look();
  }));
}

void Agent::OnOrder(const Value& old, const Value& now) {
  const std::string name = (now.is_null() ? old : now)["metadata"]["name"].str();
  renewed_[name] = env_.Now();
  const auto fault = now.is_null() ? Result<NodeFault>(Status(Code::kNotFound, "")) : OrderFor(node_, now);
  if (fault.status().code() == Code::kNotFound) {
    injectors_->End(name);
  } else if (!report_.faults.contains(name)) {
    if (fault.ok()) injectors_->Begin(name, *fault);
    report_.faults[name] = fault.ok() ? FaultReport() : FaultReport{FaultState::kFailed, fault.status().message()};
  }
  next_.Start(Duration(0), [this] { Look(); });
}

void Agent::Look() {
  for (const auto& [order, fault] : injectors_->Look()) {
    report_.faults[order] = fault;
    if (env_.Now() - renewed_[order] > kForgetOrder) injectors_->End(order);
  }
  if (orders_.synced()) {
    std::erase_if(report_.faults, [this](const auto& fault) {
      const bool is_gone = orders_.Get(std::string(kAgentNamespace) + "/" + fault.first).is_null();
      if (!is_gone || !fault.second.is_over()) return false;
      injectors_->Forget(fault.first);
      renewed_.erase(fault.first);
      return true;
    });
  }
  const bool is_news = report_.faults != told_.faults;
  if (!telling_ && env_.Now() >= retry_at_ && (is_news || env_.Now() - told_at_ >= kSignOfLife || told_at_ == Time()))
    Report();
  next_.Start(injectors_->idle() ? kLook : kLookOften, [this] { Look(); });
}

void Agent::Report() {
  telling_ = true;
  told_ = report_;
  client_->Patch(AgentRef(node_), client::PatchType::kMerge, ToLease(node_, report_, env_.Wall()), {},
                 alive_.Wrap([this](const api::ApiResult<Value>& lease) {
                   if (!lease.ok() && lease.error().code() == 404) return Create();
                   OnReported(lease.ok() ? api::ApiStatus() : lease.error());
                 }));
}

void Agent::Create() {
  client_->Create(AgentRef(""), ToLease(node_, report_, env_.Wall()), {},
                  alive_.Wrap([this](const api::ApiResult<Value>& lease) {
                    OnReported(lease.ok() ? api::ApiStatus() : lease.error());
                  }));
}

void Agent::OnReported(const api::ApiStatus& status) {
  telling_ = false;
  told_at_ = status.ok() ? env_.Now() : Time();
  if (status.ok()) return;
  retry_at_ = env_.Now() + kRetry;
  env_.Log(runtime::Severity::kWarning, "agent", "cannot report: " + status.message());
}

}  // namespace kp::chaos
