#include "reference/addons/dns/server.h"

#include "reference/addons/dns/stream_frames.h"

namespace kp::dns {
namespace {

constexpr Duration kIdleTime = 10s;
constexpr size_t kMostSessions = 1000;

}  // namespace

// A client's stream: any number of questions, answered as the answers come.
class Server::Session : public runtime::StreamHandler {
 public:
  Session(Server& server, uint64_t id, std::unique_ptr<runtime::Stream> stream)
      : server_(server), id_(id), stream_(std::move(stream)), idle_(server.env_) {
    stream_->SetHandler(this);
    Rest();
  }

  void OnData(std::string_view bytes) override {
    buffer_ += bytes;
    Rest();
    std::string query;
    while (TakeFrame(buffer_, query)) {
      server_.Serve(query, Transport::kTcp, alive_.Wrap([this](const std::string& answer) {
        if (!answer.empty()) stream_->Write(Framed(answer));
      }));
    }
  }
  void OnClose(const Status&) override { End(); }

 private:
  void Rest() {
    idle_.Start(kIdleTime, [this] { End(); });
  }
  // It is on the call stack.
  void End() {
    server_.env_.Post(server_.alive_.Wrap([&server = server_, id = id_] { server.sessions_.erase(id); }));
  }

  Server& server_;
  uint64_t id_;
  std::unique_ptr<runtime::Stream> stream_;
  std::string buffer_;
  runtime::Timer idle_;
  Alive alive_;
};

Result<std::unique_ptr<Server>> Server::Create(runtime::Env& env, runtime::Datagrams* datagrams,
                                               const ServerOptions& options) {
  auto domain = Name::Parse(options.domain);
  if (!domain.ok()) return domain.status();
  auto client = client::KubeClient::Create(env, options.client);
  if (!client.ok()) return client.status();
  return std::unique_ptr<Server>(new Server(env, datagrams, std::move(*client), std::move(*domain), options));
}

Server::Server(runtime::Env& env, runtime::Datagrams* datagrams, std::unique_ptr<client::KubeClient> client,
               Name domain, const ServerOptions& options)
    : env_(env),
      datagrams_(datagrams),
      client_(std::move(client)),
      names_(env, *client_, std::move(domain)),
      forwarder_(env, datagrams, options.resolvers),
      on_forwarded_(options.on_forwarded) {}

Server::~Server() = default;

Status Server::Listen(const std::string& address) {
  auto listener = env_.network().Listen(address, [this](auto stream) { Accept(std::move(stream)); });
  if (!listener.ok()) return listener.status();
  listeners_.push_back(std::move(*listener));
  if (datagrams_ == nullptr) return Status::Ok();
  // The same port for both, whichever it is.
  const size_t at = sockets_.size();
  auto socket = datagrams_->Bind(listeners_.back()->Address(), [this, at](const auto& from, std::string_view query) {
    Serve(query, Transport::kUdp, alive_.Wrap([this, at, from](const std::string& answer) {
      if (!answer.empty()) sockets_[at]->Send(from, answer);
    }));
  });
  if (!socket.ok()) return socket.status();
  sockets_.push_back(std::move(*socket));
  return Status::Ok();
}

void Server::Accept(std::unique_ptr<runtime::Stream> stream) {
  if (sessions_.size() >= kMostSessions) return;  // closes it; the client asks again
  const uint64_t id = ++last_session_;
  sessions_[id] = std::make_unique<Session>(*this, id, std::move(stream));
}

void Server::Serve(std::string_view query, Transport transport, Answered answered) {
  const auto count = [this, transport, type = TypeLabelOf(query), began = env_.Now()](std::string answer) {
    stats_.Count(type, transport, answer, env_.Now() - began);
    return answer;
  };
  const ResponderState state{names_.ready(), forwarder_.available(), turn_++};
  Reply reply = Respond(names_.zone(), state, query, transport);
  if (reply.query.empty()) return answered(count(std::move(reply.bytes)));
  const std::string asked = reply.query;
  forwarder_.Ask(
      std::move(reply.query), transport,
      alive_.Wrap([this, asked, count, alias = std::move(reply.alias), transport,
                   answered = std::move(answered)](const Result<std::string>& answer) {
        if (!answer.ok()) {
          env_.Log(runtime::Severity::kDebug, "dns", "forwarding: " + answer.status().message());
        }
        if (answer.ok() && on_forwarded_) {
          if (const Result<Message> message = Decode(*answer); message.ok()) on_forwarded_(*message);
        }
        if (alias) return answered(count(Combine(*alias, answer, transport)));
        answered(count(answer.ok() ? *answer : Failure(asked, Rcode::kServerFailure, answer.status().message())));
      }));
}

}  // namespace kp::dns
