#include "reference/addons/ingress/proxy.h"

#include <utility>

#include "reference/base/strings.h"
#include "reference/transport/handshake.h"
#include "reference/transport/tls_stream.h"

namespace kp::ingress {
namespace {

constexpr size_t kMaxConnections = 20000;
// Without a request, or with an incomplete head of one.
constexpr Duration kIdleTimeout = 75s;
constexpr Duration kHandshakeTimeout = 10s;
constexpr size_t kMaxClientHello = 32 * 1024;
constexpr char kTlsHandshakeRecord = 22;
constexpr std::string_view kHttp2Preface = "PRI * HTTP/2.0\r\n";  // its first line
constexpr std::string_view kNeedsTls =
    "HTTP/1.1 400 Bad Request\r\ncontent-type: text/plain\r\nconnection: close\r\n\r\n"
    "400 Bad Request: this port is for HTTPS\n";

}  // namespace

// A connection until its protocol is known: by the TLS handshake, or else by its first bytes.
class Proxy::Greeting final : public ClientConnection, private runtime::StreamHandler {
 public:
  Greeting(Proxy& proxy, uint64_t id, std::unique_ptr<runtime::Stream> stream, Client client)
      : proxy_(proxy),
        env_(proxy.routing_.env),
        id_(id),
        stream_(std::move(stream)),
        client_(std::move(client)),
        since_(env_.Now()) {}

  void Begin(std::string_view) override { stream_->SetHandler(this); }
  std::optional<Time> IdleSince() const override { return stream_ == nullptr ? std::nullopt : std::optional(since_); }
  void Close() override {
    stream_->Close();
    proxy_.Remover(id_)();
  }

 private:
  void OnClose(const Status&) override { Close(); }

  void OnData(std::string_view bytes) override {
    first_.append(bytes);
    if (client_.tls) return ReadClientHello();
    if (first_.starts_with(kHttp2Preface)) return HandOver(ServeHttp2, std::move(stream_), first_);
    if (!kHttp2Preface.starts_with(first_)) HandOver(ServeHttp1, std::move(stream_), first_);
  }

  void ReadClientHello() {
    if (first_[0] != kTlsHandshakeRecord) {
      stream_->Write(kNeedsTls);
      return Close();
    }
    const auto name = proxy_.server_names_.Read(first_);
    if (!name.ok() || (!*name && first_.size() > kMaxClientHello)) return Close();
    if (!*name) return;
    client_.server_name = Lower(**name);
    tls_ = proxy_.certificates_.For(proxy_.routing_.table, Certificate(), env_.Wall());
    tls_->Accept(env_, transport::MakeStreamWithPrefix(env_, std::move(stream_), std::move(first_)), kHandshakeTimeout,
                 alive_.Wrap([this](Result<transport::SecureStream> secure) {
                   if (!secure.ok()) return proxy_.Remover(id_)();
                   HandOver(secure->alpn == "h2" ? ServeHttp2 : ServeHttp1, std::move(secure->stream), "");
                 }));
  }

  const std::string* Certificate() const {
    const Table& table = proxy_.routing_.table;
    if (client_.port.empty()) return table.CertificateFor(client_.server_name);
    const Port* port = Lookup(table.ports, client_.port);
    const Listener* listener = port == nullptr || !port->tls ? nullptr : port->ListenerFor(client_.server_name);
    return listener == nullptr ? nullptr : &listener->certificate;
  }

  // Destroys this.
  void HandOver(decltype(&ServeHttp1) serve, std::unique_ptr<runtime::Stream> stream, std::string_view first) {
    std::unique_ptr<ClientConnection>& place = proxy_.connections_.at(id_);
    const auto self = std::exchange(place, serve(proxy_.routing_, {std::move(stream), client_, proxy_.Remover(id_)}));
    place->Begin(first);
  }

  Proxy& proxy_;
  runtime::Env& env_;
  const uint64_t id_;
  std::unique_ptr<runtime::Stream> stream_;  // null during the handshake
  Client client_;
  const Time since_;
  std::string first_;
  std::shared_ptr<transport::TlsContext> tls_;  // owns the handshake, and may be replaced meanwhile
  Alive alive_;
};

Proxy::Proxy(runtime::Env& env, Dialer dial) : routing_{env, std::move(dial)}, sweep_(env) {
  if (!routing_.dial) routing_.dial = std::bind_front(&runtime::Network::Dial, &env.network());
}

Proxy::~Proxy() = default;

Result<std::string> Proxy::Listen(const std::string& address, Scheme scheme) {
  auto listener = routing_.env.network().Listen(address, [this, scheme](std::unique_ptr<runtime::Stream> stream) {
    OnAccept(std::move(stream), {.tls = scheme == Scheme::kHttps});
  });
  if (!listener.ok()) return listener.status();
  return listeners_.emplace_back(std::move(*listener))->Address();
}

ByName<Status> Proxy::ListenAt(const ByName<Port>& ports) {
  std::erase_if(ports_, [&ports](const auto& open) {
    const Port* wanted = Lookup(ports, open.first.first);
    return wanted == nullptr || wanted->tls != open.first.second;
  });
  ByName<Status> failures;
  for (const auto& [address, port] : ports) {
    if (ports_.contains({address, port.tls})) continue;
    const Client client{.tls = port.tls, .port = address};
    auto listener = routing_.env.network().Listen(
        address, [this, client](std::unique_ptr<runtime::Stream> stream) { OnAccept(std::move(stream), client); });
    if (listener.ok()) {
      ports_[{address, port.tls}] = std::move(*listener);
    } else {
      failures[address] = listener.status();
    }
  }
  return failures;
}

void Proxy::Apply(Table table) {
  routing_.table = std::move(table);
  routing_.balancer.Update(routing_.table);
  certificates_.Update(routing_.table);
  if (std::exchange(has_table_, true)) return;
  for (const auto& [id, connection] : connections_) connection->Begin("");
}

void Proxy::OnAccept(std::unique_ptr<runtime::Stream> stream, Client client) {
  if (connections_.size() >= kMaxConnections) return;
  client.ip = transport::HostOfAddress(stream->PeerAddress());
  const uint64_t id = ++last_id_;
  const auto& connection = connections_[id] =
      std::make_unique<Greeting>(*this, id, std::move(stream), std::move(client));
  if (has_table_) connection->Begin("");
  if (!sweep_.pending()) sweep_.Start(kIdleTimeout, [this] { CloseIdle(); });
}

runtime::Task Proxy::Remover(uint64_t id) {
  return [this, id] { routing_.env.Post(alive_.Wrap([this, id] { connections_.erase(id); })); };
}

void Proxy::CloseIdle() {
  const Time limit = routing_.env.Now() - kIdleTimeout;
  for (const auto& [id, connection] : connections_) {
    const std::optional<Time> since = connection->IdleSince();
    if (since && *since <= limit) connection->Close();
  }
  if (!connections_.empty()) sweep_.Start(kIdleTimeout / 5, [this] { CloseIdle(); });
}

}  // namespace kp::ingress
