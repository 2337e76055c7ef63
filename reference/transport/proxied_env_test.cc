#include "reference/transport/proxied_env.h"

#include <gtest/gtest.h>

#include <optional>
#include <vector>

#include "reference/base/strings.h"
#include "reference/transport/splice.h"
#include "reference/transport/test_stage.h"

namespace kp::transport {
namespace {

// Answers as it is told to, step by step, and then leads to the server.
class TestProxy {
 public:
  struct Step {
    std::string end;  // of what it waits for
    std::string answer;
  };

  TestProxy(Stage& stage, const TlsOptions& tls, std::string server, std::vector<Step> steps)
      : env_(stage.server()), tls_(*TlsContext::Server(tls)), server_(std::move(server)), steps_(std::move(steps)) {
    listener_ = std::move(*env_.network().Listen(stage.AnyPort(), [this](std::unique_ptr<runtime::Stream> stream) {
      tls_->Accept(env_, std::move(stream), 10s, [this](Result<SecureStream> secure) {
        ASSERT_TRUE(secure.ok()) << secure.status().ToString();
        sessions_.push_back(std::make_unique<Session>(*this, std::move(secure->stream)));
      });
    }));
  }

  std::string Address() const { return listener_->Address(); }
  const std::string& heard() const { return sessions_.back()->heard; }
  size_t connections() const { return sessions_.size(); }

 private:
  struct Session : runtime::StreamHandler {
    Session(TestProxy& owner, std::unique_ptr<runtime::Stream> accepted) : proxy(owner), stream(std::move(accepted)) {
      stream->SetHandler(this);
    }
    void OnData(std::string_view bytes) override {
      heard += bytes;
      if (step == proxy.steps_.size() || !heard.ends_with(proxy.steps_[step].end)) return;
      stream->Write(proxy.steps_[step++].answer);
      if (step < proxy.steps_.size()) return;
      stream->SetHandler(nullptr);
      proxy.env_.network().Dial(proxy.server_, 10s, [this](Result<std::unique_ptr<runtime::Stream>> there) {
        ASSERT_TRUE(there.ok());
        splice.emplace(std::move(stream), std::move(*there), [] {});
        splice->Start();
      });
    }
    void OnClose(const Status&) override {}
    TestProxy& proxy;
    std::unique_ptr<runtime::Stream> stream;
    std::string heard;
    size_t step = 0;
    std::optional<Splice> splice;
  };

  runtime::Env& env_;
  const std::shared_ptr<TlsContext> tls_;
  const std::string server_;
  const std::vector<Step> steps_;
  std::vector<std::unique_ptr<Session>> sessions_;
  std::unique_ptr<runtime::Listener> listener_;
};

class ProxiedEnvTest : public testing::Test {
 protected:
  void SetUp() override {
    server =
        std::move(*HttpServer::Create(stage.server(), {.tls = stage.ServerTls()},
                                      [](const HttpRequest& request, const std::shared_ptr<HttpResponder>& responder) {
                                        responder->Send(200, {}, "hello " + request.peer.common_name);
                                      }));
    ASSERT_TRUE(server->Listen(stage.AnyPort()).ok());
  }

  // The server's answer, or why there is none.
  std::string Get(const std::string& url) {
    const TlsOptions tls = stage.ClientTls();
    auto env = MakeProxiedEnv(stage.client(), url, tls);
    if (!env.ok()) return env.status().message();
    auto client = std::move(*HttpClient::Create(**env, {.endpoints = {server->Address()}, .tls = tls}));
    std::optional<Result<HttpResponse>> answer;
    client->Send({.target = "/"}, [&](Result<HttpResponse> got) { answer = std::move(got); });
    EXPECT_TRUE(stage.Until([&] { return answer.has_value(); }));
    return answer->ok() ? (*answer)->body : answer->status().message();
  }

  Stage stage{{"sim", TlsOptions::Mode::kTls, true}};
  std::unique_ptr<HttpServer> server;
};

TEST_F(ProxiedEnvTest, AsksAnHttpProxyToConnect) {
  TestProxy proxy(stage, {}, server->Address(),
                  {{"\r\n\r\n", "HTTP/1.1 200 Connection established\r\nVia: a\r\n\r\n"}});
  EXPECT_EQ(Get("http://jane:a%40b@" + proxy.Address()), "hello jane");
  EXPECT_TRUE(proxy.heard().starts_with("CONNECT " + server->Address() + " HTTP/1.1\r\nHost: "));
  EXPECT_NE(proxy.heard().find("\r\nProxy-Authorization: Basic " + Base64Encode("jane:a@b") + "\r\n"),
            proxy.heard().npos);
  EXPECT_EQ(Get("http://jane@" + proxy.Address()), "hello jane");
  EXPECT_NE(proxy.heard().find(" Basic " + Base64Encode("jane:") + "\r\n"), proxy.heard().npos);
}

TEST_F(ProxiedEnvTest, SpeaksTlsWithAnHttpsProxy) {
  TlsOptions tls = stage.ServerTls();
  tls.ca_pem.clear();
  TestProxy proxy(stage, tls, server->Address(), {{"\r\n\r\n", "HTTP/1.0 200 OK\r\n\r\n"}});
  EXPECT_EQ(Get("https://" + proxy.Address()), "hello jane");
}

// 10.0.0.2 is where the stage's server is.
TEST_F(ProxiedEnvTest, AsksASocksProxyInItsOwnWay) {
  const std::string connected("\5\0\0\1\0\0\0\0\0\0", 10);
  const auto port = static_cast<uint16_t>(*ParseInt(server->Address().substr(server->Address().rfind(':') + 1)));
  const std::string request =
      std::string("\5\1\0\1\12\0\0\2", 8) + static_cast<char>(port >> 8) + static_cast<char>(port);
  TestProxy open(stage, {}, server->Address(),
                 {{std::string("\5\1\0", 3), std::string("\5\0", 2)}, {request, connected}});
  EXPECT_EQ(Get("socks5://" + open.Address()), "hello jane");
  TestProxy guarded(
      stage, {}, server->Address(),
      {{std::string("\5\2\0\2", 4), "\5\2"}, {"\1\4jane\6secret", std::string("\1\0", 2)}, {request, connected}});
  EXPECT_EQ(Get("socks5://jane:secret@" + guarded.Address()), "hello jane");
}

TEST_F(ProxiedEnvTest, GivesASocksProxyAnAddressOfIpv6AsSuch) {
  const std::string request =
      std::string("\5\1\0\4\x20\1\x0d\xb8", 8) + std::string(11, '\0') + "\2" + "\1\xbb";  // port 443
  TestProxy proxy(
      stage, {}, server->Address(),
      {{std::string("\5\1\0", 3), std::string("\5\0", 2)}, {request, std::string("\5\0\0\1\0\0\0\0\0\0", 10)}});
  const auto env = MakeProxiedEnv(stage.client(), "socks5://" + proxy.Address(), {});
  ASSERT_TRUE(env.ok());
  std::optional<Status> dialled;
  (*env)->network().Dial("[2001:db8::2]:443", 5s, [&](const auto& stream) { dialled = stream.status(); });
  EXPECT_TRUE(stage.Until([&] { return dialled.has_value(); }));
  EXPECT_EQ(dialled, Status::Ok());
}

TEST_F(ProxiedEnvTest, SaysWhatTheProxyHasAgainstIt) {
  const auto refusal = [&](const std::string& scheme, const std::string& end, const std::string& answer) {
    TestProxy proxy(stage, {}, server->Address(), {{end, answer}, {"never", ""}});
    const std::string said = Get(scheme + "://u:p@" + proxy.Address());
    const std::string prefix = "proxy " + scheme + "://" + proxy.Address() + ": ";
    const size_t at = said.find(prefix);
    return at == std::string::npos ? said : said.substr(at + prefix.size());
  };
  EXPECT_EQ(refusal("http", "\r\n\r\n", "HTTP/1.1 407 Proxy Authentication Required\r\n\r\n"),
            "refuses: 407 Proxy Authentication Required");
  EXPECT_EQ(refusal("http", "\r\n\r\n", "220 mail\r\n\r\n"), "speaks no HTTP");
  EXPECT_EQ(refusal("socks5", "\2", "HTTP/1.1 400 Bad Request"), "does not speak SOCKS 5");
  EXPECT_EQ(refusal("socks5", "\2", "\5\xff"), "requires a user name and password");
  EXPECT_EQ(refusal("socks5", "\2", std::string("\5\0\5\2\0\1\0", 7)), "refuses: not allowed by its rules");
}

TEST(ParseProxy, TakesWhatKubectlTakes) {
  EXPECT_EQ(ParseProxy("http://proxy")->address, "proxy:80");
  EXPECT_EQ(ParseProxy("https://proxy/")->address, "proxy:443");
  EXPECT_EQ(ParseProxy("socks5://[::1]")->address, "[::1]:1080");
  EXPECT_EQ(ParseProxy("http://jane:secret@proxy:3128")->url, "http://proxy:3128");
  EXPECT_EQ(ParseProxy("ftp://proxy").status().message(), "unsupported scheme \"ftp\", must be http, https, or socks5");
  EXPECT_EQ(ParseProxy("proxy:3128").status().message(), "unsupported scheme \"\", must be http, https, or socks5");
  EXPECT_EQ(ParseProxy("http://").status().message(), "no host");
  EXPECT_EQ(ParseProxy("http://jane:a%2Fb@proxy")->user, "jane:a/b");
  EXPECT_EQ(ParseProxy("http://jane:p@ss/word@proxy").status().code(), Code::kInvalidArgument);
}

}  // namespace
}  // namespace kp::transport
