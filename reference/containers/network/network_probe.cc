#include "reference/containers/network/network_probe.h"

#include "reference/base/strings.h"
#include "reference/containers/network/dial_words.h"
#include "reference/transport/grpc.h"

namespace kp::containers {

using api::Value;
using kubelet::ProbeResult;

namespace {

constexpr size_t kLongestBody = 10 * 1024;

ProbeResult Judge(const Result<transport::HttpResponse>& answer) {
  if (!answer.ok()) return {answer.status()};
  const int status = answer->status;
  if (status < 200 || status >= 400) {
    return {Status(Code::kUnknown, "HTTP probe failed with statuscode: " + std::to_string(status))};
  }
  if (status < 300) return {};
  return {Status::Ok(), "Probe terminated redirects, Response body: " + answer->body.substr(0, kLongestBody)};
}

// HealthCheckRequest of grpc.health.v1 has the service's name as field 1, HealthCheckResponse its state.
std::string HealthRequest(const std::string& service) {
  if (service.empty()) return "";
  std::string request = "\x0a";
  size_t size = service.size();
  for (; size > 127; size >>= 7) request += static_cast<char>((size & 127) | 128);
  return request + static_cast<char>(size) + service;
}

// Source: kubernetes pkg/probe/grpc/grpc.go.
Status JudgeHealth(const std::string& address, Duration limit, const Result<std::string>& answer) {
  if (answer.status().code() == Code::kUnimplemented) {
    return {Code::kUnknown, "error: this server does not implement the grpc health protocol (grpc.health.v1.Health): " +
                                answer.status().message()};
  }
  const std::string why = answer.status().message();
  // Upstream goes on trying for all the time that it has.
  if (why.starts_with("dial ")) {
    return {Code::kUnknown, "timeout: failed to connect service " + Quote(address) + " within " +
                                FormatDuration(limit) + ": context deadline exceeded"};
  }
  if (answer.status().code() == Code::kDeadlineExceeded)
    return {Code::kUnknown, "timeout: health rpc did not complete within " + FormatDuration(limit)};
  if (!answer.ok()) return {Code::kUnknown, "error: health rpc probe failed: " + why};
  constexpr const char* kStates[] = {"UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN"};
  const size_t state = answer->size() == 2 && (*answer)[0] == '\x08' ? static_cast<unsigned char>((*answer)[1]) : 0;
  if (state == 1) return Status::Ok();
  return {Code::kUnknown, "service unhealthy (responded with " + Quote(kStates[state < 4 ? state : 0]) + ")"};
}

}  // namespace

void ProbeHttp(runtime::Env& env, const InNetwork& inside, const std::string& pod_address, const Value& get,
               Duration limit, Completion<ProbeResult> done) {
  Perform(env, inside, {.pod_address = pod_address, .get = get, .purpose = "probe", .limit = limit},
          [done = std::move(done)](const Result<transport::HttpResponse>& answer) { done(Judge(answer)); });
}

void CallHook(runtime::Env& env, const InNetwork& inside, const std::string& pod_address, const Value& get,
              Duration limit, Completion<Status> done) {
  Perform(env, inside, {.pod_address = pod_address, .get = get, .purpose = "lifecycle", .limit = limit},
          [done = std::move(done)](const Result<transport::HttpResponse>& answer) { done(answer.status()); });
}

void ProbeGrpc(runtime::Env& env, const InNetwork& inside, const std::string& pod_address, const Value& grpc,
               Duration limit, Completion<Status> done) {
  transport::GrpcChannelOptions options;
  const std::string address = pod_address + ":" + std::to_string(grpc["port"].AsInt());
  options.http.endpoints = {address};
  options.http.dial_timeout = limit;
  auto made = transport::GrpcChannel::Create(env, options);
  if (!made.ok()) return env.Post([done = std::move(done), status = made.status()] { done(status); });
  const std::shared_ptr<transport::GrpcChannel> channel = std::move(*made);
  // It stays until its answer is there, and is on the call stack then.
  const auto answered = [&env, channel, address, limit, done = std::move(done)](const Result<std::string>& answer) {
    env.Post([channel] {});
    done(JudgeHealth(address, limit, answer));
  };
  // A connection that is not made in time ends first, and says so.
  const Duration later = limit + 10ms;
  inside([&] {
    channel->Unary("/grpc.health.v1.Health/Check", HealthRequest(grpc["service"].str()), {}, later, answered);
  });
}

void ProbePort(runtime::Env& env, const std::string& pod_address, const Value& target, Duration limit,
               Completion<Status> done) {
  const std::string& host = target["host"].empty() ? pod_address : target["host"].str();
  const std::string address = host + ":" + std::to_string(target["port"].AsInt());
  env.network().Dial(address, limit, [done = std::move(done)](const Result<std::unique_ptr<runtime::Stream>>& stream) {
    done(stream.ok() ? Status::Ok() : Status(stream.status().code(), DialWords(stream.status())));
  });
}

}  // namespace kp::containers
