// Calls of a storage driver over its socket (CSI v1), or of the program that registers it.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "reference/base/completion.h"
#include "reference/client/csi/serialize.h"
#include "reference/transport/grpc.h"

namespace kp::client {

class CsiCalls {
 public:
  static constexpr Duration kPatience = 2min;

  // `endpoint` is "unix:///run/csi.sock" or its path alone. kInvalidArgument for other kinds.
  static Result<std::unique_ptr<CsiCalls>> Create(runtime::Env& env, const std::string& endpoint);

  // `method` is "csi.v1.Node/NodePublishVolume"; the messages are those of csi.proto and registration.proto. Errors
  // have the driver's words.
  template <typename Answer, typename Request, typename Done>
  void Call(const std::string& method, const Request& request, Done done, Duration limit = kPatience) {
    channel_->Unary("/" + method, SerializeSorted(request), {}, limit,
                    [done = std::move(done)](const Result<std::string>& reply) mutable {
                      if (!reply.ok()) return done(Result<Answer>(reply.status()));
                      Answer answer;
                      const bool good = answer.ParseFromString(*reply);
                      done(good ? Result<Answer>(std::move(answer)) : Status(Code::kInternal, "an answer is garbled"));
                    });
  }

 private:
  explicit CsiCalls(std::unique_ptr<transport::GrpcChannel> channel) : channel_(std::move(channel)) {}

  std::unique_ptr<transport::GrpcChannel> channel_;
};

// False: the driver may still be at it, so what it was asked for must be asked for again, or undone.
// Source: kubernetes pkg/volume/csi/csi_client.go, isFinalError.
bool IsFinal(const Status& error);

// "rpc error: code = NotFound desc = no such volume", as events and statuses say it.
std::string RpcError(const Status& error);

}  // namespace kp::client
