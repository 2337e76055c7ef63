#include "reference/proxy/userspace.h"

namespace kp::proxy {
namespace {

constexpr Duration kPatience = 5s;

}  // namespace

UserspaceBackend::UserspaceBackend(runtime::Env& env, std::unique_ptr<NodeSockets> node, IpFamily family)
    : env_(env), node_(std::move(node)), family_(family), random_(env.random().Fork("proxy")) {}

void UserspaceBackend::Replace(const Rules& rules, Completion<Status> done) {
  rules_ = rules;
  // The rules choose the endpoint when a client connects. A frontend without endpoints has no socket, so that clients
  // are refused.
  std::erase_if(listeners_, [&](const auto& entry) {
    const auto target = rules_.targets.find(entry.first);
    return target == rules_.targets.end() || !target->second.HasEndpoints();
  });
  Status first;
  for (const auto& [frontend, target] : rules_.targets) {
    if (!target.HasEndpoints() || frontend.protocol != Protocol::kTcp || listeners_.contains(frontend)) continue;
    if (Status served = Serve(frontend); !served.ok() && first.ok()) first = served;
  }
  env_.Post([done = std::move(done), first] { done(first); });
}

void UserspaceBackend::Change(const RuleBook& book, const Difference&, Completion<Status> done) {
  Replace(OfFamily(book.All(), family_), std::move(done));
}

Status UserspaceBackend::Serve(const Frontend& frontend) {
  if (Status held = node_->Hold(frontend.address); !held.ok()) return held;
  Result<std::unique_ptr<runtime::Listener>> listener = Status(Code::kUnavailable, "no way into the node's network");
  node_->Inside([&] {
    listener = env_.network().Listen(frontend.address.WithPort(frontend.port),
                                     alive_.Wrap([this, frontend](std::unique_ptr<runtime::Stream> client) {
                                       OnClient(frontend, std::move(client));
                                     }));
  });
  if (!listener.ok()) return listener.status();
  listeners_[frontend] = std::move(*listener);
  return Status::Ok();
}

void UserspaceBackend::OnClient(const Frontend& frontend, std::unique_ptr<runtime::Stream> client) {
  const Ip address = api::ParseHostIp(client->PeerAddress()).value_or(Ip());
  const Way way = Route(rules_, address, frontend, static_cast<uint32_t>(random_.Next()));
  if (way.kind != Way::Kind::kForward) return;
  auto held = std::make_shared<std::unique_ptr<runtime::Stream>>(std::move(client));
  const auto join = [this, held](Result<std::unique_ptr<runtime::Stream>> server) {
    if (!server.ok()) return held->reset();
    const uint64_t id = ++last_connection_;
    // Posted: the splice must outlive its call.
    const auto end = [this, id] { env_.Post(alive_.Wrap([this, id] { connections_.erase(id); })); };
    auto& connection = connections_[id];
    connection = std::make_unique<transport::Splice>(std::move(*held), std::move(*server), end,
                                                     transport::Splice::OnBreak::kReset);
    connection->Start();
  };
  node_->Inside([&] { env_.network().Dial(Text(way.endpoint), kPatience, alive_.Wrap(join)); });
}

}  // namespace kp::proxy
