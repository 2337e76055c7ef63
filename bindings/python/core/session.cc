#include "bindings/python/core/session.h"

#include <unistd.h>

#include <cerrno>

#include "bindings/python/core/awaited.h"
#include "reference/api/codecs/json.h"

namespace kp::python {
namespace {

constexpr size_t kHead = 2;  // number and method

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

api::Value ValueOfOutcome(const api::Value& outcome) {
  if (outcome[0].AsString() == "ok") return outcome[1];
  const api::View<api::Value> items = outcome.items();
  throw Failure{items[1].str(), std::vector<api::Value>(items.begin() + kHead, items.end())};
}

bool WriteJsonLine(int descriptor, const api::Value& message) {
  const std::string line = api::ToJson(message) + '\n';
  for (size_t sent = 0; sent < line.size();) {
    const ssize_t count = write(descriptor, line.data() + sent, line.size() - sent);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) return false;
    sent += static_cast<size_t>(count);
  }
  return true;
}

std::optional<api::Value> Session::Call(int64_t function, const std::vector<api::Value>& arguments) {
  Request* const request = request_;
  std::optional<api::Value> result = request->caller.Call(function, arguments);
  request_ = request;  // other requests may have begun meanwhile
  if (!result) request->raised = true;
  return result;
}

void Session::Notify(const api::Value& message) const { WriteJsonLine(notifications_, message); }

api::Value Session::Handle(const api::Value& request, Caller& caller) {
  const api::View<api::Value> all = request.items();
  Request own{caller};
  request_ = &own;
  api::Value outcome = OutcomeOf([&] {
    api::Value result = Do(request[1].AsString(), {all.first + kHead, all.size() - kHead});
    if (own.raised) throw Raised();
    return result;
  });
  request_ = nullptr;
  if (request[0].AsInt() == 0 && outcome[0].AsString() == "error") {
    // Whoever waits for what the request should have made gets the error.
    auto failed = std::make_shared<Pending>();
    failed->Resolve([outcome] { return ValueOfOutcome(outcome); });
    Keep(request[kHead].AsInt(), std::move(failed));
  }
  return outcome;
}

api::Value Session::Do(std::string_view method, api::View<api::Value> arguments) {
  const auto found = methods_.find(method);
  if (found == methods_.end()) {
    throw Failure{"Error", {"the kubeproof binary and this Python package have different versions"}};
  }
  return found->second(*this, arguments);
}

}  // namespace kp::python
