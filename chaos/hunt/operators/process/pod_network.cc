// tidy: allow-file socket, because Env has no datagrams
#include "chaos/hunt/operators/process/pod_network.h"

#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>

#include "reference/addons/dns/message.h"
#include "reference/base/strings.h"
#include "reference/containers/network/network_visit.h"

namespace kp::chaos::operators {
namespace {

constexpr int kDnsPort = 53;
constexpr Duration kPodDialTimeout = 5s;
// A client of another protocol may wait for a greeting.
constexpr Duration kScriptedIdleTime = 2s;

int PortIn(const std::string& address) {
  return static_cast<int>(ParseInt(address.substr(address.rfind(':') + 1)).value_or(0));
}

std::string ContentOf(const transport::HttpRequest& request) {
  std::string content;
  for (const auto& [name, value] : request.headers.fields()) content += Lower(name) + ": " + std::string(value) + "\n";
  return content + request.body;
}

}  // namespace

PodNetwork::PodNetwork(runtime::posix::PosixEnv& env, const PodAnswers& answers, PodNetworkOptions options)
    : env_(env), answers_(answers), options_(std::move(options)), names_(BindLoopback(SOCK_DGRAM)) {
  watches_.emplace_back(names_.first.get(), env_.loop().Watch(names_.first.get(), POLLIN, this));
}

PodNetwork::~PodNetwork() {
  for (const auto& [descriptor, token] : watches_) env_.loop().Unwatch(descriptor, token);
}

int PodNetwork::Route(const SocketTarget& target) {
  if (target.is_stream) {
    for (const AllowedHost& host : options_.allowed_hosts) {
      if (host.port == target.port && std::ranges::contains(host.addresses, target.host))
        return PortInto(host.socket, "");
    }
    if (!options_.is_in_cluster(target.host)) return 0;
    return options_.network.empty() ? ScriptedPort(target.port)
                                    : PortInto(target.host + ":" + std::to_string(target.port), options_.network);
  }
  sockaddr_in server{.sin_family = AF_INET, .sin_port = htons(kDnsPort)};
  if (target.port != kDnsPort || inet_pton(AF_INET, target.host.c_str(), &server.sin_addr) != 1) return 0;
  if (options_.is_confined) return names_.second;
  if (!upstream_) {
    upstream_.Reset(socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    watches_.emplace_back(upstream_.get(), env_.loop().Watch(upstream_.get(), POLLIN, this));
  }
  return connect(upstream_.get(), reinterpret_cast<sockaddr*>(&server), sizeof server) == 0 ? names_.second : 0;
}

int PodNetwork::ScriptedPort(int port) {
  std::unique_ptr<transport::HttpServer>& server = servers_[port];
  if (server) return PortIn(server->Address());
  const std::string connection = "a connection to port " + std::to_string(port);
  unscripted_.insert(connection);
  silent_ports_.insert(port);
  const auto respond = [this, port, connection](const transport::HttpRequest& request,
                                                const std::shared_ptr<transport::HttpResponder>& responder) {
    const std::string place = request.method + " :" + std::to_string(port);
    const std::optional<PodAnswer> answer =
        answers_.Find(PodAnswer::Kind::kHttp, place + request.target, ContentOf(request));
    unscripted_.erase(connection);
    silent_ports_.erase(port);
    if (!answer) unscripted_.insert("http: " + place + request.path);
    const std::string body = answer ? answer->text : "{}";
    const bool is_json = body.starts_with('{') || body.starts_with('[');
    responder->Send(answer ? answer->code : 200, {{"content-type", is_json ? "application/json" : "text/plain"}}, body);
  };
  auto created = transport::HttpServer::Create(
      env_, {.idle_timeout = kScriptedIdleTime, .handshake_timeout = kScriptedIdleTime}, respond);
  if (!created.ok() || !(*created)->Listen("127.0.0.1:0").ok()) return 0;
  server = std::move(*created);
  return PortIn(server->Address());
}

std::string PodNetwork::AllowedAddressOf(const std::string& name) const {
  for (const AllowedHost& host : options_.allowed_hosts) {
    for (const std::string& address : host.addresses) {
      if (host.name == name && !address.contains(':')) return address;
    }
  }
  return "";
}

int PodNetwork::PortInto(const std::string& address, const std::string& network) {
  std::unique_ptr<runtime::Listener>& listener = listeners_[address];
  if (listener) return PortIn(listener->Address());
  auto opened =
      env_.network().Listen("127.0.0.1:0", [this, address, network](std::unique_ptr<runtime::Stream> accepted) {
        const auto client = std::make_shared<std::unique_ptr<runtime::Stream>>(std::move(accepted));
        const containers::NetworkVisit visit(network);
        if (!visit.status().ok()) return;
        env_.network().Dial(
            address, kPodDialTimeout, alive_.Wrap([this, client](Result<std::unique_ptr<runtime::Stream>> pod) {
              if (!pod.ok()) return;
              splices_.push_back(std::make_unique<transport::Splice>(std::move(*client), std::move(*pod), [] {}));
              splices_.back()->Start();
            }));
      });
  if (!opened.ok()) return 0;
  listener = std::move(*opened);
  return PortIn(listener->Address());
}

void PodNetwork::OnReady(uint32_t) {
  std::string bytes(dns::kLargestMessage, '\0');
  std::string asker(sizeof(sockaddr_in), '\0');
  socklen_t length = sizeof(sockaddr_in);
  ssize_t size =
      recvfrom(names_.first.get(), bytes.data(), bytes.size(), 0, reinterpret_cast<sockaddr*>(asker.data()), &length);
  if (size > 0) return Answer(bytes.substr(0, static_cast<size_t>(size)), asker);
  size = upstream_ ? recv(upstream_.get(), bytes.data(), bytes.size(), 0) : 0;
  const auto waiting = askers_.extract(size > 0 ? bytes.substr(0, 2) : "");
  if (waiting.empty()) return;
  sendto(names_.first.get(), bytes.data(), static_cast<size_t>(size), 0,
         reinterpret_cast<const sockaddr*>(waiting.mapped().data()), length);
}

void PodNetwork::Answer(const std::string& query, const std::string& asker) {
  Result<dns::Message> message = dns::Decode(query);
  if (!message.ok() || message->questions.size() != 1) return;
  const dns::Question question = message->questions.front();
  const std::string name = question.name.Lower().Text();
  const std::string allowed = AllowedAddressOf(name);
  const std::string address = allowed.empty() ? options_.resolve(name) : allowed;
  const bool is_of_cluster = !address.empty() || (name + ".").find(".svc.") != std::string::npos;
  if (!is_of_cluster && upstream_) {
    askers_[query.substr(0, 2)] = asker;
    send(upstream_.get(), query.data(), query.size(), 0);
    return;
  }
  message->response = message->authoritative = message->recursion_available = true;
  message->edns.reset();
  if (address.empty()) message->rcode = dns::Rcode::kNameError;
  std::string data(sizeof(in_addr), '\0');
  if (question.type == dns::Type::kA && inet_pton(AF_INET, address.c_str(), data.data()) == 1)
    message->answers.push_back({question.name, dns::Type::kA, 0, data});
  const std::string response = dns::Encode(*message);
  sendto(names_.first.get(), response.data(), response.size(), 0, reinterpret_cast<const sockaddr*>(asker.data()),
         sizeof(sockaddr_in));
}

}  // namespace kp::chaos::operators
