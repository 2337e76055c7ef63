#include "reference/addons/dns/forwarder.h"

#include <algorithm>

#include "reference/addons/dns/address.h"
#include "reference/addons/dns/stream_frames.h"
#include "reference/base/strings.h"

namespace kp::dns {
namespace {

constexpr Duration kPatience = 2s;  // with one resolver; clients wait 5 s
constexpr size_t kMostPending = 10000;
constexpr size_t kRounds = 2;  // through all resolvers

std::string WithId(std::string message, uint16_t id) {
  message[0] = static_cast<char>(id >> 8);
  message[1] = static_cast<char>(id & 0xff);
  return message;
}

// Whether it answers what was asked, and not something that a stranger wants to be believed.
bool Answers(const Result<Message>& told, std::string_view query) {
  const Result<Message> asked = Decode(query);
  return told.ok() && asked.ok() && told->response && !told->questions.empty() &&
         told->questions[0].type == asked->questions[0].type &&
         told->questions[0].name.Lower() == asked->questions[0].name.Lower();
}

}  // namespace

class Forwarder::Exchange : public runtime::StreamHandler {
 public:
  Exchange(runtime::Env& env, const std::string& address, const std::string& query,
           std::function<void(Result<std::string>)> done)
      : done_(std::move(done)) {
    env.network().Dial(address, kPatience, alive_.Wrap([this, query](Result<std::unique_ptr<runtime::Stream>> stream) {
      if (!stream.ok()) return done_(stream.status());
      stream_ = std::move(*stream);
      stream_->SetHandler(this);
      stream_->Write(Framed(query));
    }));
  }

  void OnData(std::string_view bytes) override {
    buffer_ += bytes;
    std::string message;
    if (TakeFrame(buffer_, message)) done_(std::move(message));
  }
  void OnClose(const Status&) override { done_(Status(Code::kUnavailable, "closed without an answer")); }

 private:
  std::function<void(Result<std::string>)> done_;
  std::unique_ptr<runtime::Stream> stream_;
  std::string buffer_;
  Alive alive_;
};

Forwarder::Forwarder(runtime::Env& env, runtime::Datagrams* datagrams, std::vector<std::string> resolvers)
    : env_(env), datagrams_(datagrams), resolvers_(std::move(resolvers)), random_(env.random().Fork("dns/forwarder")) {}

Forwarder::~Forwarder() {
  for (auto& [id, pending] : pending_) env_.Cancel(pending.timer);
}

void Forwarder::Ask(std::string query, Transport transport, Completion<Result<std::string>> done) {
  if (pending_.size() >= kMostPending) {
    return env_.Post([done = std::move(done)] { done(Status(Code::kResourceExhausted, "too many questions")); });
  }
  // Not to be guessed: whoever knows it can answer in the resolver's place.
  uint16_t id = 0;
  do {
    id = static_cast<uint16_t>(random_.Below(65536));
  } while (pending_.contains(id));
  Pending& pending = pending_[id];
  pending.query = std::move(query);
  pending.transport = datagrams_ == nullptr ? Transport::kTcp : transport;
  pending.done = std::move(done);
  Try(id);
}

void Forwarder::Try(uint16_t id) {
  Pending& pending = pending_.at(id);
  env_.Cancel(pending.timer);
  if (pending.next >= kRounds * resolvers_.size()) {
    return Finish(id, Status(Code::kDeadlineExceeded, "none of " + Join(resolvers_, ", ") + " answers"));
  }
  const std::string& resolver = resolvers_[pending.next++ % resolvers_.size()];
  pending.timer = env_.After(kPatience, [this, id] { Try(id); });
  const std::string query = WithId(pending.query, id);
  if (pending.transport == Transport::kTcp) {
    pending.exchange = std::make_unique<Exchange>(env_, resolver, query, [this, id](const Result<std::string>& answer) {
      // The exchange is on the call stack.
      env_.Post(alive_.Wrap([this, id, answer] {
        if (!pending_.contains(id)) return;
        if (answer.ok() && Answers(Decode(*answer), pending_.at(id).query)) return Finish(id, answer);
        Try(id);
      }));
    });
    return;
  }
  if (socket_ == nullptr) {
    const std::string any = resolver.starts_with('[') ? "[::]:0" : "0.0.0.0:0";
    auto bound = datagrams_->Bind(any, [this](const auto& from, auto bytes) { OnPacket(from, bytes); });
    if (!bound.ok()) return env_.Log(runtime::Severity::kWarning, "dns", bound.status().message());
    socket_ = std::move(*bound);
  }
  const auto address = datagrams_->AddressOf(resolver);
  if (!address.ok()) return;  // the next one is asked when the time is up
  pending.asked = *address;
  socket_->Send(*address, query);
}

void Forwarder::OnPacket(const runtime::PacketAddress& from, std::string_view bytes) {
  const Result<Message> told = Decode(bytes);
  auto pending = told.ok() ? pending_.find(told->id) : pending_.end();
  if (pending == pending_.end() || from != pending->second.asked || !Answers(told, pending->second.query)) return;
  Finish(told->id, std::string(bytes));
}

void Forwarder::Finish(uint16_t id, Result<std::string> answer) {
  auto pending = pending_.extract(id);
  env_.Cancel(pending.mapped().timer);
  if (answer.ok()) answer = WithId(std::move(*answer), U16At(pending.mapped().query, 0));
  pending.mapped().done(std::move(answer));
}

std::vector<std::string> ResolversIn(std::string_view resolv_conf, const std::vector<std::string>& own) {
  constexpr size_t kMost = 3;  // as the C library
  std::vector<std::string> resolvers;
  for (std::string_view line : Split(resolv_conf, '\n')) {
    if (!ConsumePrefix(line, "nameserver")) continue;
    const std::string address(Trim(line));
    const std::string bytes = ParseAddress(address);
    if (bytes.empty() || resolvers.size() >= kMost) continue;
    std::string resolver = (bytes.size() == 4 ? address : "[" + address + "]") + ":53";
    if (std::find(own.begin(), own.end(), resolver) == own.end()) resolvers.push_back(std::move(resolver));
  }
  return resolvers;
}

}  // namespace kp::dns
