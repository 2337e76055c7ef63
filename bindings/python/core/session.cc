#include "bindings/python/core/session.h"

#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>

#include "bindings/python/core/awaited.h"
#include "reference/api/codecs/json.h"
#include "reference/base/check.h"

namespace kp::python {
namespace {

constexpr size_t kHead = 2;  // number and method

// It may come after the request that it is about.
bool IsLate(std::string_view method) { return method == "return" || method == "raise" || method == "stop"; }

// Python has ended: nobody needs what is here, nor its orderly end.
[[noreturn]] void End() { std::_Exit(EXIT_SUCCESS); }

}  // namespace

api::Value OutcomeOf(const std::function<api::Value()>& work) {
  try {
    return api::Arr({"ok", work()});
  } catch (const Failure& failure) {
    std::vector<api::Value> outcome = {"error", failure.name};
    outcome.insert(outcome.end(), failure.arguments.begin(), failure.arguments.end());
    return api::Value::Array(std::move(outcome));
  } catch (const Raised&) {
    return api::Arr({"raised"});
  }
}

void Session::Serve() {
  for (;;) Handle(Read());
}

std::optional<api::Value> Session::Call(int64_t function, const std::vector<api::Value>& arguments) {
  std::vector<api::Value> call = {"call", function};
  call.insert(call.end(), arguments.begin(), arguments.end());
  Write(api::Arr({number_, api::Value::Array(std::move(call))}));
  for (;;) {
    const api::Value message = Read();
    const std::string_view method = message[1].AsString();
    if (method == "return") return message[2];
    if (IsLate(method)) {
      raised_ = true;
      return std::nullopt;
    }
    Handle(message);
  }
}

// While a request is under way, Python sends nothing but that it does not wait.
bool Session::IsStopped() const {
  pollfd socket{.fd = socket_, .events = POLLIN, .revents = 0};
  return raised_ || !input_.empty() || poll(&socket, 1, 0) > 0;
}

void Session::Handle(const api::Value& request) {
  const std::string_view method = request[1].AsString();
  if (IsLate(method)) return;
  const api::View<api::Value> all = request.items();
  const int64_t outer_number = std::exchange(number_, request[0].AsInt());
  const bool outer_raised = std::exchange(raised_, false);
  const api::Value outcome = OutcomeOf([&] {
    api::Value result = Do(method, {all.first + kHead, all.size() - kHead});
    if (raised_) throw Raised();
    return result;
  });
  if (number_ != 0) {
    Write(api::Arr({number_, outcome}));
  } else if (outcome[0].AsString() != "ok") {
    // Whoever waits for what the request should have made gets the error.
    auto failed = std::make_shared<Pending>();
    failed->Resolve([outcome]() -> api::Value {
      const api::View<api::Value> items = outcome.items();
      throw Failure{items[1].str(), std::vector<api::Value>(items.begin() + kHead, items.end())};
    });
    Keep(request[kHead].AsInt(), std::move(failed));
  }
  number_ = outer_number;
  raised_ = outer_raised;
}

api::Value Session::Do(std::string_view method, api::View<api::Value> arguments) {
  const auto found = methods_.find(method);
  if (found == methods_.end()) {
    throw Failure{"Error", {"the program kubeproof and this Python package are of different versions"}};
  }
  return found->second(*this, arguments);
}

api::Value Session::Read() {
  size_t end = input_.find('\n');
  while (end == std::string::npos) {
    char chunk[1 << 16];
    const ssize_t count = read(socket_, chunk, sizeof chunk);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) End();
    const size_t before = input_.size();
    input_.append(chunk, static_cast<size_t>(count));
    end = input_.find('\n', before);
  }
  const Result<api::Value> message = api::ParseJson(std::string_view(input_).substr(0, end));
  CHECK(message.ok() && message->size() >= kHead) << "not a message: " << input_.substr(0, end);
  input_.erase(0, end + 1);
  return *message;
}

void Session::Write(const api::Value& message) const {
  const std::string line = api::ToJson(message) + '\n';
  for (size_t sent = 0; sent < line.size();) {
    const ssize_t count = write(socket_, line.data() + sent, line.size() - sent);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) End();
    sent += static_cast<size_t>(count);
  }
}

}  // namespace kp::python
