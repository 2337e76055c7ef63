#include "conformance/histories/connection.h"

namespace kp::conformance::histories {

using runtime::Stream;
using Sockets = std::shared_ptr<std::vector<Stream*>>;

// A stream that is listed in `sockets` while it exists.
class Connection::Socket final : public Stream {
 public:
  Socket(std::unique_ptr<Stream> stream, Sockets sockets) : stream_(std::move(stream)), sockets_(std::move(sockets)) {
    sockets_->push_back(this);
  }
  ~Socket() override { std::erase(*sockets_, this); }

  void SetHandler(runtime::StreamHandler* handler) override { stream_->SetHandler(handler); }
  bool Write(std::string_view bytes) override { return stream_->Write(bytes); }
  size_t BufferedBytes() const override { return stream_->BufferedBytes(); }
  void PauseReading(bool paused) override { stream_->PauseReading(paused); }
  void Close() override { stream_->Close(); }
  std::string PeerAddress() const override { return stream_->PeerAddress(); }
  std::string LocalAddress() const override { return stream_->LocalAddress(); }

 private:
  const std::unique_ptr<Stream> stream_;
  const Sockets sockets_;
};

class Connection::Dialler final : public runtime::Network {
 public:
  Dialler(runtime::Network& network, Sockets sockets) : network_(network), sockets_(std::move(sockets)) {}

  Result<std::unique_ptr<runtime::Listener>> Listen(const std::string& address,
                                                    std::function<void(std::unique_ptr<Stream>)> on_accept) override {
    return network_.Listen(address, std::move(on_accept));
  }

  void Dial(const std::string& address, Duration timeout, Completion<Result<std::unique_ptr<Stream>>> done) override {
    network_.Dial(address, timeout, [sockets = sockets_, done = std::move(done)](Result<std::unique_ptr<Stream>> made) {
      if (!made.ok()) return done(made.status());
      done(std::unique_ptr<Stream>(std::make_unique<Socket>(std::move(*made), sockets)));
    });
  }

 private:
  runtime::Network& network_;
  const Sockets sockets_;
};

// The options are those of a client that exists, so they are valid.
Connection::Connection(runtime::Env& env, const client::KubeClientOptions& options)
    : env_(env, std::make_unique<Dialler>(env.network(), sockets_)),
      client_(client::KubeClient::Create(env_, options).value()) {}

void Connection::PauseReading(bool paused) {
  for (Stream* socket : *sockets_) socket->PauseReading(paused);
}

}  // namespace kp::conformance::histories
