// One client of a history, written as sequential code. It injects faults into its own connection.
#pragma once

#include "conformance/histories/connection.h"
#include "conformance/histories/run.h"
#include "properties/history/outcome.h"

namespace kp::conformance::histories {

using Answer = api::ApiResult<api::Value>;

struct Request {
  std::function<void(client::KubeClient&, client::ObjectDone)> send;
  bool may_be_cut = true;
};

struct WatchPlan {
  Duration duration;
  std::function<bool()> is_over = nullptr;
  size_t most_events = SIZE_MAX;  // the connection is cut after these
  Duration unread = {};           // for this long, the events stay in the socket
};

class Client {
 public:
  Client(Run& run, int index);

  int index() const { return index_; }
  Random& random() { return random_; }
  template <typename Items>
  auto Pick(const Items& items) {
    return items[random_.Below(std::size(items))];
  }
  // A text that no other call returns in this history.
  std::string NewToken() { return "c" + std::to_string(index_) + "-" + std::to_string(++tokens_); }

  // True for the plan's duration, and for some time longer while an outcome is missing.
  bool GoesOn();
  // Divides the plan's duration into rounds, and waits for the beginning of one.
  void AwaitRound(int round, int rounds);
  // Call it before each request. Clients send in simultaneous bursts, because requests that are spread evenly within
  // kMostRequestsPerSecond would hardly ever overlap.
  void AwaitTurn();
  Time Now() { return run_.cluster_.env().Now(); }

  // Sends the request once. Now and then, the connection is dropped before or after, or the request is abandoned.
  Answer Send(const Request& request);
  // Returns {events, expired}, as the checkers read it.
  api::Value Watch(const client::ObjectRef& ref, const client::WatchOptions& options, const WatchPlan& plan);
  // Drops the connection. The next one may lead to another API server.
  void Reconnect();
  // The next request goes to this one of the addresses.
  void ConnectTo(size_t address);

  // An operation of the history begins with Invoke, and ends with one of the next three.
  void Invoke(std::string function, const std::string& key, api::Value input);
  void Succeed(api::Value output, const std::string& outcome);
  // For a refusal that the history is about. It has changed nothing.
  void Refused(const api::ApiStatus& error, const std::string& outcome);
  void Fail(const api::ApiStatus& error, history::Effect effect);
  void Count(const std::string& outcome) { ++run_.t_.exploration().outcomes[outcome]; }

 private:
  client::KubeClient& Kube();
  void Complete(history::EventType type, api::Value output, std::string error);
  void NoteError(const api::ApiStatus& error);
  void SleepUntil(Duration elapsed);

  Run& run_;
  const int index_;
  Random random_;
  size_t server_;
  std::unique_ptr<Connection> connection_;  // null until it is needed
  std::unique_ptr<Connection> abandoned_;   // its request goes on
  Duration latency_ = 5ms;                  // of the last request
  int turns_ = 0;                           // that are left in this burst
  int tokens_ = 0;
  history::Event call_;
};

}  // namespace kp::conformance::histories
