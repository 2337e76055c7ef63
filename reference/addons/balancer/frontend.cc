#include "reference/addons/balancer/frontend.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "reference/addons/balancer/request_head.h"
#include "reference/transport/splice.h"

namespace kp::balancer {
namespace {

constexpr Duration kDialTimeout = 2s;
constexpr Duration kHeadTimeout = 30s;
constexpr size_t kMaxAttempts = 3;

// Measures the time until the peer's first byte: from our first one, or from the start if the peer speaks first. A peer
// that closes without one counts as slow.
class TimedStream : public runtime::Stream, private runtime::StreamHandler {
 public:
  TimedStream(runtime::Env& env, std::unique_ptr<runtime::Stream> stream, std::function<void(Duration)> on_response)
      : env_(env), stream_(std::move(stream)), on_response_(std::move(on_response)), since_(env.Now()) {}

  void SetHandler(runtime::StreamHandler* handler) override {
    handler_ = handler;
    stream_->SetHandler(handler == nullptr ? nullptr : this);
  }
  bool Write(std::string_view bytes) override {
    if (!std::exchange(has_written_, true)) since_ = env_.Now();
    return stream_->Write(bytes);
  }
  size_t BufferedBytes() const override { return stream_->BufferedBytes(); }
  void PauseReading(bool paused) override { stream_->PauseReading(paused); }
  void Close() override {
    // The client has given up: the answer would have taken longer still.
    if (on_response_ && has_written_) on_response_(env_.Now() - since_);
    stream_->Close();
  }
  std::string PeerAddress() const override { return stream_->PeerAddress(); }
  std::string LocalAddress() const override { return stream_->LocalAddress(); }

 private:
  void OnData(std::string_view bytes) override {
    if (on_response_) std::exchange(on_response_, nullptr)(env_.Now() - since_);
    handler_->OnData(bytes);
  }
  void OnClose(const Status& reason) override {
    if (on_response_) on_response_(std::max(kDialTimeout, env_.Now() - since_));
    handler_->OnClose(reason);
  }
  void OnWritable() override { handler_->OnWritable(); }

  runtime::Env& env_;
  std::unique_ptr<runtime::Stream> stream_;
  std::function<void(Duration)> on_response_;
  runtime::StreamHandler* handler_ = nullptr;
  Time since_;
  bool has_written_ = false;
};

}  // namespace

class Frontend::Connection : private runtime::StreamHandler {
 public:
  Connection(Frontend& frontend, std::unique_ptr<runtime::Stream> stream, uint32_t address, runtime::Task end)
      : frontend_(frontend), stream_(std::move(stream)), end_(std::move(end)), timeout_(frontend.env_) {
    client_.address = address;
  }
  ~Connection() override { Release(); }

  void Start() {
    if (frontend_.picker_.algorithm() != Algorithm::kUriHash) return Dial();
    timeout_.Start(kHeadTimeout, end_);
    stream_->SetHandler(this);
  }

 private:
  void OnData(std::string_view bytes) override {
    received_ += bytes;
    const Result<std::optional<RequestHead>> read = ReadRequestHead(received_);
    if (!read.ok()) {
      stream_->Write("HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n" + read.status().message() + "\n");
      stream_->Close();
      return end_();
    }
    const std::optional<RequestHead>& head = *read;
    if (!head) return;
    timeout_.Stop();
    stream_->SetHandler(nullptr);
    client_.path = head->path;
    received_ = head->forwarded;
    Dial();
  }
  void OnClose(const Status&) override { end_(); }

  void Dial() {
    if (client_.tried.size() < kMaxAttempts) endpoint_ = frontend_.picker_.Pick(client_, frontend_.env_.Now());
    if (!endpoint_) return end_();
    const std::string address = *endpoint_;
    frontend_.gateway_.Inside([&] {
      frontend_.env_.network().Dial(address, kDialTimeout,
                                    alive_.Wrap([this, address](Result<std::unique_ptr<runtime::Stream>> server) {
                                      server.ok() ? Join(address, std::move(*server)) : OnRefused(address);
                                    }));
    });
  }

  // Nothing was sent, so another endpoint can take its place.
  void OnRefused(const std::string& address) {
    frontend_.picker_.RecordResponseTime(address, kDialTimeout, frontend_.env_.Now());
    client_.tried.insert(address);
    Release();
    Dial();
  }

  void Join(const std::string& address, std::unique_ptr<runtime::Stream> server) {
    auto timed = std::make_unique<TimedStream>(frontend_.env_, std::move(server), [this, address](Duration time) {
      frontend_.picker_.RecordResponseTime(address, time, frontend_.env_.Now());
    });
    if (!received_.empty()) timed->Write(std::exchange(received_, {}));
    splice_ = std::make_unique<transport::Splice>(std::move(stream_), std::move(timed), end_,
                                                  transport::Splice::OnBreak::kReset);
    splice_->Start();
  }

  void Release() {
    if (endpoint_) frontend_.picker_.Release(*endpoint_);
    endpoint_.reset();
  }

  Frontend& frontend_;
  std::unique_ptr<runtime::Stream> stream_;  // until the splice has it
  const runtime::Task end_;
  Client client_;
  std::string received_;
  std::optional<std::string> endpoint_;
  std::unique_ptr<transport::Splice> splice_;
  runtime::Timer timeout_;
  Alive alive_;
};

Frontend::Frontend(runtime::Env& env, Gateway& gateway) : env_(env), gateway_(gateway) {}
Frontend::~Frontend() = default;

Result<std::unique_ptr<Frontend>> Frontend::Listen(runtime::Env& env, Gateway& gateway, const std::string& address) {
  std::unique_ptr<Frontend> frontend(new Frontend(env, gateway));
  Result<std::unique_ptr<runtime::Listener>> listener = Status(Code::kUnavailable, "the network is gone");
  gateway.Inside(
      [&] { listener = env.network().Listen(address, std::bind_front(&Frontend::OnClient, frontend.get())); });
  if (!listener.ok()) return listener.status();
  frontend->listener_ = std::move(*listener);
  return frontend;
}

void Frontend::Set(PortPlan plan) {
  plan_ = std::move(plan);
  picker_.Set(plan_.algorithm, plan_.endpoints);
}

void Frontend::OnClient(std::unique_ptr<runtime::Stream> client) {
  const std::string peer = client->PeerAddress();
  const uint32_t address = ParseIpv4(peer.substr(0, peer.rfind(':'))).value_or(0);
  const auto has_client = [address](const Ipv4Range& range) { return range.Contains(address); };
  if (!plan_.allows_all && std::ranges::none_of(plan_.sources, has_client)) return;
  const uint64_t id = ++last_connection_;
  // Posted, because the connection's own code is on the stack.
  const auto end = [this, id] { env_.Post(alive_.Wrap([this, id] { connections_.erase(id); })); };
  std::unique_ptr<Connection>& connection = connections_[id];
  connection = std::make_unique<Connection>(*this, std::move(client), address, end);
  connection->Start();
}

}  // namespace kp::balancer
