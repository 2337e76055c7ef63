#include "conformance/histories/client.h"

#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/cluster/waiting.h"

namespace kp::conformance::histories {
namespace {

using api::Obj;
using api::Value;
using history::EventType;

constexpr int kBurst = 3;  // requests of one client, one directly after the other
constexpr int kMostStretch = 3;
constexpr double kFaultRate = 0.025;  // of each of the three faults
constexpr Duration kAnswerTime = 60s;

class Listener final : public client::KubeWatchHandler {
 public:
  explicit Listener(size_t most_events) : most_events_(most_events) {}

  void OnEvent(client::EventType type, Value object) override {
    constexpr const char* kNames[] = {"ADDED", "MODIFIED", "DELETED", "BOOKMARK"};
    if (IsOver()) return;
    if (type == client::EventType::kError) return OnEnd(api::ApiStatus::FromValue(object));
    events.push_back(Obj({{"type", kNames[static_cast<size_t>(type)]}, {"object", std::move(object)}}));
  }
  void OnEnd(const api::ApiStatus& status) override {
    if (!IsOver()) end = status;
  }
  bool IsCut() const { return events.size() >= most_events_; }
  bool IsOver() const { return end || IsCut(); }

  std::vector<Value> events;
  std::optional<api::ApiStatus> end;

 private:
  const size_t most_events_;
};

}  // namespace

Client::Client(Run& run, int index)
    : run_(run),
      index_(index),
      random_(StableHash(run.t_.id() + "#" + std::to_string(index), run.t_.generation().seed)),
      server_(static_cast<size_t>(index) % run.addresses()) {}

bool Client::GoesOn() {
  if (fixtures::is_out_of_time) return false;
  const Duration duration = run_.plan_.duration;
  return run_.Elapsed() < duration || (run_.Elapsed() < kMostStretch * duration && !run_.MissingOutcomes().empty());
}

void Client::SleepUntil(Duration elapsed) {
  run_.cluster_.Pump([] { return false; }, std::max(elapsed - run_.Elapsed(), Duration(0)));
}

void Client::AwaitRound(int round, int rounds) {
  SleepUntil(run_.plan_.duration * round / rounds);
  turns_ = 0;
}

// No client sends more than one burst in a beat.
void Client::AwaitTurn() {
  if (turns_ == 0) {
    const Duration beat =
        Duration(run_.t_.UnderFaults() ? 2s : 1s) * run_.plan_.clients * kBurst / kMostRequestsPerSecond;
    const Duration lag = random_.Chance(0.5) ? Duration(0) : Duration(random_.Between(0, Duration(3ms).count()));
    SleepUntil((run_.Elapsed() / beat + 1) * beat + lag);
    turns_ = kBurst;
  }
  --turns_;
}

client::KubeClient& Client::Kube() {
  if (run_.servers_.addresses.empty()) return run_.cluster_.client();
  if (!connection_) connection_ = std::make_unique<Connection>(run_.cluster_.env(), run_.servers_.addresses[server_]);
  return connection_->client();
}

void Client::Reconnect() {
  if (!connection_) return;
  connection_.reset();
  server_ = random_.Below(run_.servers_.addresses.size());
}

void Client::ConnectTo(size_t address) {
  connection_.reset();
  server_ = address;
}

void Client::NoteError(const api::ApiStatus& error) {
  if (error.code() >= 500) Reconnect();
  const bool is_expected = error.IsNotFound() || error.code() == 409 || error.IsExpired();
  if (!is_expected) run_.last_error_ = error;
}

Answer Client::Send(const Request& request) {
  if (connection_ && random_.Chance(kFaultRate)) {
    Count("fault: connection dropped between requests");
    Reconnect();
  }
  const Time began = Now();
  const fixtures::Pending<Answer> pending;
  request.send(Kube(), pending);
  if (connection_ && request.may_be_cut && random_.Chance(2 * kFaultRate) &&
      !pending.Await(run_.cluster_, Duration(random_.Between(0, latency_.count())))) {
    const bool abandons = random_.Chance(0.5);
    Count(abandons ? "fault: request abandoned" : "fault: connection dropped during a request");
    if (abandons) abandoned_ = std::move(connection_);
    Reconnect();
    return client::Unreachable({Code::kAborted, "the client did not wait for the response"});
  }
  Answer answer =
      pending.Await(run_.cluster_, kAnswerTime).value_or(client::Unreachable({Code::kDeadlineExceeded, "no response"}));
  latency_ = Now() - began;
  if (connection_ && (answer.ok() || !client::IsUnreachable(answer.error()))) {
    call_.node = run_.servers_.addresses[server_].servers[0];
    Count("answered by " + call_.node);
  }
  if (!answer.ok()) NoteError(answer.error());
  return answer;
}

Value Client::Watch(const client::ObjectRef& ref, const client::WatchOptions& options, const WatchPlan& plan) {
  Listener listener(plan.most_events);
  const auto is_over = [&] { return listener.IsOver() || (plan.is_over && plan.is_over()); };
  std::unique_ptr<client::KubeWatch> watch = Kube().Watch(ref, options, &listener);
  if (connection_) call_.node = run_.servers_.addresses[server_].servers[0];
  if (connection_ && plan.unread > Duration(0) && !run_.cluster_.Pump(is_over, 4 * latency_)) {
    Count("fault: watch read late");
    connection_->PauseReading(true);
    run_.cluster_.Pump(is_over, plan.unread);
    connection_->PauseReading(false);
  }
  run_.cluster_.Pump(is_over, plan.duration);
  watch.reset();
  if (connection_ && listener.IsCut()) Count("fault: watch cut");
  if (listener.end && !listener.end->ok()) NoteError(*listener.end);
  Reconnect();
  return Obj(
      {{"events", Value::Array(std::move(listener.events))}, {"expired", listener.end && listener.end->IsExpired()}});
}

void Client::Invoke(std::string function, const std::string& key, Value input) {
  call_ = {.process = index_, .function = std::move(function), .key = key, .value = std::move(input)};
  call_.time = run_.Elapsed().count();
  run_.events_.push_back(call_);
}

void Client::Complete(EventType type, Value output, std::string error) {
  history::Event& event = run_.events_.emplace_back(call_);
  event.type = type;
  event.value = std::move(output);
  event.error = std::move(error);
  event.time = run_.Elapsed().count();
}

void Client::Succeed(Value output, const std::string& outcome) {
  Count(outcome);
  ++run_.t_.exploration().trials;
  Complete(EventType::kOk, std::move(output), "");
}

void Client::Refused(const api::ApiStatus& error, const std::string& outcome) {
  Count(outcome);
  ++run_.t_.exploration().trials;
  Complete(EventType::kFail, call_.value, error.ToString());
}

void Client::Fail(const api::ApiStatus& error, history::Effect effect) {
  const EventType type = history::OutcomeOf(error, effect);
  Count(type == EventType::kInfo ? "indeterminate" : "failed");
  ++run_.t_.exploration().without_verdict;
  Complete(type, call_.value, error.ToString());
}

}  // namespace kp::conformance::histories
