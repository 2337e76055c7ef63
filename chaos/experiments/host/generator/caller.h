// The clients of the traffic generator, one for each kind of protocol.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/experiments/runner/traffic/generator_settings.h"
#include "fixtures/host/secrets/redaction.h"
#include "reference/runtime/env.h"
#include "reference/transport/secure.h"

namespace kp::chaos {

// The content of the Secrets that are mounted in the pod.
struct TrafficCredentials {
  std::map<std::string, std::string> headers;
  std::map<std::string, std::string> environment;
  transport::TlsOptions tls;

  static Result<TrafficCredentials> Read(const std::string& directory);
  // Servers and commands may quote credentials in their errors.
  fixtures::Redaction ToRedaction() const;
};

struct CallResult {
  std::string error;  // "" for a success
  Duration latency{};
  int status = 0;            // of the HTTP response, if there was one
  bool is_redirect = false;  // a success that shows nothing
  std::string location;
  bool is_cut = false;      // the connection was closed while the server was processing the request
  bool is_unknown = false;  // the response to a query says nothing about the workload
  bool timed_out = false;
  int64_t bytes = 0;  // of the body
};

// One request. Destroying it cancels it.
class TrafficCall {
 public:
  explicit TrafficCall(runtime::Env& env) : env_(env), sent_(env.Now()) {}
  virtual ~TrafficCall() = default;

  virtual void Expire(Duration timeout) {
    End({.error = "no response within " + FormatDuration(timeout), .timed_out = true});
  }
  const std::optional<CallResult>& result() const { return result_; }
  Time sent() const { return sent_; }

 protected:
  // The first result counts.
  void End(CallResult result) {
    if (result_) return;
    if (result.latency == Duration(0)) result.latency = env_.Now() - sent_;
    result_ = std::move(result);
  }

  runtime::Env& env_;

 private:
  const Time sent_;
  std::optional<CallResult> result_;
};

// It must outlive its calls.
class TrafficCaller {
 public:
  virtual ~TrafficCaller() = default;
  // `client` chooses whose persistent connections are used. Without it, the call has a new connection.
  virtual std::unique_ptr<TrafficCall> Start(const std::string& address, std::optional<int64_t> client) = 0;
  // Closes the connections to all other addresses, once their calls have ended.
  virtual void KeepOnly(const std::vector<std::string>&) {}
};

// For HTTP and gRPC. kInvalidArgument if the certificates cannot be read.
Result<std::unique_ptr<TrafficCaller>> MakeHttpCaller(runtime::Env& env, const GeneratorSettings& settings,
                                                      const TrafficRequest& request,
                                                      const TrafficCredentials& credentials);
std::unique_ptr<TrafficCaller> MakeTcpCaller(runtime::Env& env, Duration timeout);

enum class CommandNetwork : unsigned char { kOfPod, kNone };
std::unique_ptr<TrafficCaller> MakeCommandCaller(runtime::Env& env, const GeneratorSettings& settings,
                                                 const TrafficCredentials& credentials, CommandNetwork network);

}  // namespace kp::chaos
