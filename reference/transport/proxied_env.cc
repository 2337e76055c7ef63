#include "reference/transport/proxied_env.h"

#include <openssl/err.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "reference/base/ipv4.h"
#include "reference/base/strings.h"
#include "reference/base/url_credentials.h"
#include "reference/runtime/env_with_network.h"
#include "reference/transport/handshake.h"
#include "reference/transport/tls_stream.h"

namespace kp::transport {
namespace {

using runtime::Stream;
using Done = Completion<Result<std::unique_ptr<Stream>>>;

// What a proxy may say about why it refuses.
constexpr size_t kLongestAnswer = 64 * 1024;

// An address of IPv6 in network order; "" for anything else.
std::string Ipv6Bytes(const std::string& host) {
  if (host.find(':') == std::string::npos) return "";
  const std::unique_ptr<ASN1_OCTET_STRING, decltype(&ASN1_OCTET_STRING_free)> ip(a2i_IPADDRESS(host.c_str()),
                                                                                 &ASN1_OCTET_STRING_free);
  ERR_clear_error();
  if (ip == nullptr) return "";
  return {reinterpret_cast<const char*>(ASN1_STRING_get0_data(ip.get())),
          static_cast<size_t>(ASN1_STRING_length(ip.get()))};
}

// What is said to a proxy before a connection is that to the server.
class Greeting {
 public:
  virtual ~Greeting() = default;
  virtual std::string First() = 0;
  enum class State : unsigned char { kWaits, kConnected };
  // Takes what it understands from the front of `bytes` and adds to `answer`; the error is the proxy's refusal.
  virtual Result<State> Next(std::string& bytes, std::string& answer) = 0;
};

class Connect final : public Greeting {
 public:
  Connect(std::string target, std::string user) : target_(std::move(target)), user_(std::move(user)) {}

  std::string First() override {
    std::string head = "CONNECT " + target_ + " HTTP/1.1\r\nHost: " + target_ + "\r\nUser-Agent: kubeproof\r\n";
    const std::string end = user_.find(':') == std::string::npos ? ":" : "";  // of a user without a password
    if (!user_.empty()) head += "Proxy-Authorization: Basic " + Base64Encode(user_ + end) + "\r\n";
    return head + "\r\n";
  }
  Result<State> Next(std::string& bytes, std::string&) override {
    const size_t end = bytes.find("\r\n\r\n");
    if (end == std::string::npos) return State::kWaits;
    const std::string line = bytes.substr(0, bytes.find("\r\n"));  // "HTTP/1.1 200 OK"
    const size_t blank = line.find(' ');
    const std::string status = line.starts_with("HTTP/1.") && blank != std::string::npos ? line.substr(blank + 1) : "";
    if (!status.starts_with("2")) {
      return Status(Code::kUnavailable, status.empty() ? "speaks no HTTP" : "refuses: " + status);
    }
    bytes.erase(0, end + 4);
    return State::kConnected;
  }

 private:
  const std::string target_;
  const std::string user_;
};

class Socks final : public Greeting {
 public:
  Socks(const std::string& target, std::string user) : user_(std::move(user)) {
    const std::string host = HostOfAddress(target);
    const auto port = ParseInt(std::string_view(target).substr(target.rfind(':') + 1)).value_or(0);
    request_ = std::string("\5\1\0", 3);  // version 5, connect
    if (const std::optional<uint32_t> ip = ParseIpv4(host)) {
      request_ += '\1';
      for (int shift = 24; shift >= 0; shift -= 8) request_ += static_cast<char>(*ip >> shift);
    } else if (const std::string ip6 = Ipv6Bytes(host); !ip6.empty()) {
      request_ += '\4' + ip6;
    } else {
      request_ += '\3';
      request_ += static_cast<char>(host.size());
      request_ += host;
    }
    request_ += static_cast<char>(port >> 8);
    request_ += static_cast<char>(port);
  }

  // Without a password, or with one as well.
  std::string First() override { return user_.empty() ? std::string("\5\1\0", 3) : std::string("\5\2\0\2", 4); }

  Result<State> Next(std::string& bytes, std::string& answer) override {
    if (step_ == Step::kMethod && bytes.size() >= 2) {
      const char method = bytes[1];
      if (bytes[0] != '\5') return Status(Code::kUnavailable, "does not speak SOCKS 5");
      bytes.erase(0, 2);
      if (method != '\0' && (method != '\2' || user_.empty()))
        return Status(Code::kUnavailable, "requires a user name and password");
      step_ = method == '\2' ? Step::kPassword : Step::kAnswer;
      answer += method == '\2' ? Password() : request_;
    }
    if (step_ == Step::kPassword && bytes.size() >= 2) {
      if (bytes[1] != '\0') return Status(Code::kUnavailable, "rejects the user name and password");
      bytes.erase(0, 2);
      step_ = Step::kAnswer;
      answer += request_;
    }
    if (step_ == Step::kAnswer) return Answer(bytes);
    return State::kWaits;
  }

 private:
  std::string Password() const {
    const size_t colon = std::min(user_.find(':'), user_.size());
    const std::string name = user_.substr(0, colon);
    const std::string password = colon < user_.size() ? user_.substr(colon + 1) : "";
    return std::string("\1") + static_cast<char>(name.size()) + name + static_cast<char>(password.size()) + password;
  }

  // Version, outcome, 0, and the address at the proxy's other side.
  static Result<State> Answer(std::string& bytes) {
    if (bytes.size() < 5) return State::kWaits;
    const auto outcome = static_cast<unsigned char>(bytes[1]);
    if (outcome != 0) return Status(Code::kUnavailable, "refuses: " + Reason(outcome));
    const char kind = bytes[3];
    const size_t address = kind == '\1' ? 4 : kind == '\4' ? 16 : 1 + static_cast<unsigned char>(bytes[4]);
    const size_t size = 4 + address + 2;
    if (bytes.size() < size) return State::kWaits;
    bytes.erase(0, size);
    return State::kConnected;
  }

  static std::string Reason(unsigned char outcome) {
    constexpr std::array<const char*, 8> kReasons = {
        "general failure",    "not allowed by its rules", "network unreachable", "host unreachable",
        "connection refused", "time to live expired",     "unknown command",     "unknown kind of address"};
    return outcome <= kReasons.size() ? kReasons.at(outcome - 1U) : "error " + std::to_string(outcome);
  }

  enum class Step : unsigned char { kMethod, kPassword, kAnswer };
  Step step_ = Step::kMethod;
  const std::string user_;
  std::string request_;
};

// One connection on its way.
class Tunnel final : private runtime::StreamHandler {
 public:
  // Moves the tunnel out of its owner, so that it lives until its last callback has returned.
  using Release = std::function<std::unique_ptr<Tunnel>()>;

  Tunnel(runtime::Env& env, ProxyPlace proxy, const std::string& target, Done done)
      : env_(env), proxy_(std::move(proxy)), done_(std::move(done)), timer_(env) {
    if (proxy_.scheme == "socks5") {
      greeting_ = std::make_unique<Socks>(target, proxy_.user);
    } else {
      greeting_ = std::make_unique<Connect>(target, proxy_.user);
    }
  }

  void Start(const std::shared_ptr<TlsContext>& tls, Duration timeout, Release release) {
    release_ = std::move(release);
    timer_.Start(timeout, [this] { Finish(Status(Code::kUnavailable, "no answer in time")); });
    env_.network().Dial(proxy_.address, timeout, alive_.Wrap([this, tls, timeout](auto stream) {
      if (!stream.ok()) return Finish(stream.status());
      tls->Connect(env_, std::move(*stream), HostOfAddress(proxy_.address), timeout,
                   alive_.Wrap([this, tls](Result<SecureStream> secure) {
                     if (!secure.ok()) return Finish(secure.status());
                     stream_ = std::move(secure->stream);
                     stream_->SetHandler(this);
                     stream_->Write(greeting_->First());
                   }));
    }));
  }

 private:
  void OnData(std::string_view bytes) override {
    waiting_ += bytes;
    std::string answer;
    const Result<Greeting::State> state = greeting_->Next(waiting_, answer);
    if (!answer.empty()) stream_->Write(answer);
    if (!state.ok()) return Finish(state.status());
    if (*state == Greeting::State::kWaits) {
      if (waiting_.size() > kLongestAnswer) Finish(Status(Code::kUnavailable, "its answer is too long"));
      return;
    }
    stream_->SetHandler(nullptr);
    Finish(waiting_.empty() ? std::move(stream_) : MakeStreamWithPrefix(env_, std::move(stream_), std::move(waiting_)));
  }
  void OnClose(const Status&) override { Finish(Status(Code::kUnavailable, "closed the connection")); }

  // The last thing: `done_` may destroy the network.
  void Finish(Result<std::unique_ptr<Stream>> result) {
    const std::unique_ptr<Tunnel> self = release_();
    timer_.Stop();
    alive_.Reset();
    if (stream_) stream_->SetHandler(nullptr);
    if (result.ok()) return done_(std::move(result));
    done_(Status(result.status().code(), "proxy " + proxy_.url + ": " + result.status().message()));
  }

  runtime::Env& env_;
  const ProxyPlace proxy_;
  const Done done_;
  runtime::Timer timer_;
  std::unique_ptr<Greeting> greeting_;
  std::string waiting_;
  std::unique_ptr<Stream> stream_;
  Release release_;
  Alive alive_;
};

class ProxiedNetwork final : public runtime::Network {
 public:
  ProxiedNetwork(runtime::Env& env, ProxyPlace proxy, std::shared_ptr<TlsContext> tls)
      : env_(env), proxy_(std::move(proxy)), tls_(std::move(tls)) {}

  Result<std::unique_ptr<runtime::Listener>> Listen(const std::string& address,
                                                    std::function<void(std::unique_ptr<Stream>)> on_accept) override {
    return env_.network().Listen(address, std::move(on_accept));
  }

  void Dial(const std::string& address, Duration timeout, Done done) override {
    const uint64_t id = ++last_;
    auto& tunnel = tunnels_[id];
    tunnel = std::make_unique<Tunnel>(env_, proxy_, address, std::move(done));
    tunnel->Start(tls_, timeout, [this, id] {
      auto node = tunnels_.extract(id);
      return std::move(node.mapped());
    });
  }

 private:
  runtime::Env& env_;
  const ProxyPlace proxy_;
  const std::shared_ptr<TlsContext> tls_;
  uint64_t last_ = 0;
  std::map<uint64_t, std::unique_ptr<Tunnel>> tunnels_;
};

std::string_view PortOf(std::string_view scheme) {
  if (scheme == "http") return ":80";
  return scheme == "https" ? ":443" : ":1080";
}

}  // namespace

// Source: parseProxyURL, client-go v0.37.4 tools/clientcmd/helpers.go.
Result<ProxyPlace> ParseProxy(std::string_view url) {
  if (HasAtAfterAuthority(url)) return Status(Code::kInvalidArgument, std::string("proxy URL: ") + kEncodeCredentials);
  const size_t colon = url.find("://");
  ProxyPlace place{.scheme = Lower(url.substr(0, colon == std::string_view::npos ? 0 : colon))};
  if (place.scheme != "http" && place.scheme != "https" && place.scheme != "socks5") {
    return Status(Code::kInvalidArgument,
                  "unsupported scheme " + Quote(place.scheme) + ", must be http, https, or socks5");
  }
  std::string_view rest = url.substr(colon + 3);
  rest = rest.substr(0, rest.find_first_of("/?#"));
  const size_t at = rest.rfind('@');
  if (at != std::string_view::npos) {
    place.user = PercentDecode(rest.substr(0, at), false).value_or(std::string(rest.substr(0, at)));
    rest.remove_prefix(at + 1);
  }
  if (rest.empty()) return Status(Code::kInvalidArgument, "no host");
  const size_t port = rest.find(':', rest.find(']') == std::string_view::npos ? 0 : rest.find(']'));
  place.address = std::string(rest) + std::string(port == std::string_view::npos ? PortOf(place.scheme) : "");
  place.url = place.scheme + "://" + std::string(rest);
  return place;
}

Result<std::unique_ptr<runtime::Env>> MakeProxiedEnv(runtime::Env& env, const std::string& url, const TlsOptions& tls) {
  Result<ProxyPlace> proxy = ParseProxy(url);
  if (!proxy.ok()) return proxy.status();
  // The server's name and the user's certificate are for the server.
  TlsOptions own{.ca_pem = tls.ca_pem, .insecure = tls.insecure};
  if (proxy->scheme == "https") own.mode = TlsOptions::Mode::kTls;
  auto context = TlsContext::Client(own);
  if (!context.ok()) return context.status();
  auto network = std::make_unique<ProxiedNetwork>(env, std::move(*proxy), std::move(*context));
  return std::unique_ptr<runtime::Env>(std::make_unique<runtime::EnvWithNetwork>(env, std::move(network)));
}

}  // namespace kp::transport
