// One request on its way to a backend, and the response on its way back. Bodies are streamed: each side is read only as
// fast as the other takes it.
//
// A request goes to another endpoint if no connection can be made. If a connection breaks before any response, only an
// idempotent request with a small body is sent again.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/addons/ingress/balancer.h"
#include "reference/addons/ingress/message.h"
#include "reference/addons/ingress/table.h"
#include "reference/runtime/env.h"
#include "reference/wire/http1.h"

namespace kp::ingress {

// Connects to an endpoint. kUnimplemented means that no other attempt would succeed either.
using Dialer = std::function<void(const std::string& address, Duration timeout,
                                  Completion<Result<std::unique_ptr<runtime::Stream>>> done)>;

class Mirror;

// What all requests of a proxy share.
struct Routing {
  runtime::Env& env;
  Dialer dial;
  Table table = {};
  Balancer balancer = {};
  // HttpDate of the second in which it was needed last.
  WallTime second = {};
  std::string date = {};
  Random random = env.random().Fork("weights");
  std::map<uint64_t, std::shared_ptr<Mirror>> mirrors = {};
};

struct ResponsePart {
  int status = 0;  // of the first part, which has the headers
  wire::Headers headers = {};
  std::string_view body = {};
  bool last = false;
};

// The client's side of a request. No call may destroy the Forwarding that makes it.
class Downstream {
 public:
  virtual ~Downstream() = default;
  // False asks for no more until Forwarding::ResumeResponse.
  virtual bool Send(ResponsePart part) = 0;
  // The response breaks off, and the client must be able to see that.
  virtual void Abort() = 0;
  // Forwarding::Upload takes more again.
  virtual void ResumeUpload() = 0;
  // The backend has accepted an upgrade, and has sent `first` in the new protocol.
  virtual void Tunnel(const wire::Headers& headers, std::unique_ptr<runtime::Stream> backend,
                      std::string_view first) = 0;
};

// Destroying it cancels the request.
class Forwarding final : private runtime::StreamHandler, private wire::Http1Events {
 public:
  Forwarding(Routing& routing, Downstream& downstream)
      : routing_(routing), downstream_(downstream), timer_(routing.env), deadline_(routing.env) {}

  // May answer at once. Upload must follow, also for a request without a body.
  void Start(Request request, const Client& client);
  // The same for a request that has been routed.
  void Follow(Decision decision, const Request& request);
  // False asks for no more until Downstream::ResumeUpload. After the response has ended, the body is discarded.
  enum class More : unsigned char { kFollows, kNone };
  bool Upload(std::string_view body, More more);
  void ResumeResponse();
  // Answers in the name of the proxy. If a response has begun, it breaks off instead.
  void Refuse(int status, std::string_view why);

 private:
  Decision Route(const Request& request, const Destination& destination, const Client& client);
  void Connect();
  void OnDialed(Result<std::unique_ptr<runtime::Stream>> stream);
  void Adopt(std::unique_ptr<runtime::Stream> stream);
  void Flush();
  void Relay();
  void OnBroken(const std::string& what);
  void Finish();
  void ResumeUpload();
  void Prepare(wire::Headers& headers);
  const std::string& Date();

  void OnData(std::string_view bytes) override;
  void OnClose(const Status& reason) override;
  void OnWritable() override { ResumeUpload(); }
  // These only take notes: the parser must not be replaced from inside of them.
  void OnHead(wire::Http1Head head) override;
  void OnBody(std::string_view bytes) override { body_.append(bytes); }
  void OnMessageEnd() override { complete_ = head_.status != 0 || responding_; }

  Routing& routing_;
  Downstream& downstream_;
  bool finished_ = false;

  // The request.
  std::string backend_;
  std::string request_;  // as it is sent; all of it while it is repeatable, else what has not been written
  size_t written_ = 0;   // of request_, on this connection
  bool repeatable_ = false;
  bool chunked_ = false;
  bool is_head_ = false;
  bool upgrade_ = false;
  bool uploaded_ = false;
  bool upload_paused_ = false;
  std::vector<std::weak_ptr<Mirror>> mirrors_;

  // The attempts.
  Time started_;
  int attempts_ = 0;
  int sends_ = 0;
  int waits_ = 0;
  std::shared_ptr<Endpoint> endpoint_;
  std::unique_ptr<runtime::Stream> stream_;

  // The response.
  std::optional<wire::Http1Parser> parser_;
  wire::Http1Head head_;  // and body_: parsed, and not relayed yet
  std::string body_;
  bool responding_ = false;
  bool keep_alive_ = false;
  bool complete_ = false;
  std::vector<HeaderChanges> changes_;

  bool has_own_timeout_ = false;
  runtime::Timer timer_;
  runtime::Timer deadline_;  // of all attempts and the whole response
  Alive alive_;
};

}  // namespace kp::ingress
