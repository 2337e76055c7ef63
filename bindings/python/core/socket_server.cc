#include "bindings/python/core/socket_server.h"

#include <poll.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/base/check.h"

namespace kp::python {
namespace {

// It may come after the request that it is about.
bool IsLate(std::string_view method) { return method == "return" || method == "raise" || method == "stop"; }

// Python has ended: nobody needs what is here, nor its orderly end.
[[noreturn]] void EndProcess() { std::_Exit(EXIT_SUCCESS); }

class SocketServer : public Caller {
 public:
  SocketServer(Session& session, int socket) : session_(session), socket_(socket) {}

  [[noreturn]] void Serve() {
    for (;;) Handle(Read());
  }

 private:
  std::optional<api::Value> Call(int64_t function, const std::vector<api::Value>& arguments) override {
    std::vector<api::Value> call = {"call", function};
    call.insert(call.end(), arguments.begin(), arguments.end());
    Write(api::Value::Array(std::move(call)));
    for (;;) {
      const api::Value message = Read();
      const std::string_view method = message[1].AsString();
      if (method == "return") return message[2];
      if (IsLate(method)) return std::nullopt;
      Handle(message);
    }
  }

  // While a request is in progress, Python sends nothing but that it does not wait.
  bool IsStopped() override {
    pollfd socket{.fd = socket_, .events = POLLIN, .revents = 0};
    return !input_.empty() || poll(&socket, 1, 0) > 0;
  }

  void Handle(const api::Value& request) {
    if (IsLate(request[1].AsString())) return;
    const int64_t outer = std::exchange(number_, request[0].AsInt());
    const api::Value outcome = session_.Handle(request, *this);
    if (number_ != 0) Write(outcome);
    number_ = outer;
  }

  api::Value Read() {
    size_t end = input_.find('\n');
    while (end == std::string::npos) {
      while (!session_.loops().empty() && !session_.loops().Turn().WaitOr(socket_)) continue;
      const ssize_t count = read(socket_, chunk_.data(), chunk_.size());
      if (count < 0 && errno == EINTR) continue;
      if (count <= 0) EndProcess();
      const size_t before = input_.size();
      input_.append(chunk_.data(), static_cast<size_t>(count));
      end = input_.find('\n', before);
    }
    const Result<api::Value> message = api::ParseJson(std::string_view(input_).substr(0, end));
    CHECK(message.ok() && message->size() >= 2) << "not a message: " << input_.substr(0, end);
    input_.erase(0, end + 1);
    return *message;
  }

  void Write(const api::Value& outcome) const {
    if (!WriteJsonLine(socket_, api::Arr({number_, outcome}))) EndProcess();
  }

  Session& session_;
  int socket_;
  std::array<char, size_t{1} << 16> chunk_{};
  std::string input_;
  int64_t number_ = 0;  // of the request in progress
};

}  // namespace

void ServeSocket(Session& session, int socket) { SocketServer(session, socket).Serve(); }

}  // namespace kp::python
