// Against registries of a simulated network: where they send us, and what they hear of us.
#include "reference/containers/registry/fetch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <optional>

#include "reference/containers/images/byte_sink.h"
#include "reference/containers/registry/retry.h"
#include "reference/runtime/sim/test_peer.h"
#include "reference/runtime/sim/world.h"
#include "reference/wire/certificates.h"

namespace kp::containers {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr char kRegistry[] = "10.0.0.1";
constexpr char kOther[] = "10.0.0.2";
constexpr char kSecure[] = "10.0.0.3";  // speaks TLS alone

struct Answer {
  int status = 200;
  transport::Headers headers;
  std::string body;
};

class FetcherTest : public testing::Test {
 protected:
  FetcherTest() {
    Serve(kRegistry, ":80", {});
    Serve(kOther, ":80", {});
    const WallTime start = client_.Wall() - 1h;
    const wire::Credential authority = wire::MakeAuthority("test", start, start + 24h);
    wire::CertificateRequest request;
    request.common_name = "registry";
    request.names = {kSecure};
    request.server = true;
    request.not_before = start;
    request.not_after = start + 24h;
    const wire::Credential own = *wire::MakeCertificate(authority, request);
    tls_.tls.mode = transport::TlsOptions::Mode::kTls;
    tls_.tls.certificate_pem = own.certificate_pem;
    tls_.tls.key_pem = own.key_pem;
    Serve(kSecure, ":443", tls_);
    options_.ca_pem = authority.certificate_pem;
  }
  void Serve(const std::string& host, const std::string& port, const transport::HttpServerOptions& options,
             const std::string& process = "") {
    const auto answer = [this](const transport::HttpRequest& request, const auto& responder) {
      const std::string place = std::string(request.headers.Get("host")) + request.target;
      const std::string authorization(request.headers.Get("authorization"));
      asked_.push_back(authorization.empty() ? place : place + " " + authorization);
      accept_ = request.headers.Get("accept");
      const auto challenge = challenges_.find(place);
      if (challenge != challenges_.end() && (authorization.empty() || authorization == expired_)) {
        return responder->Send(401, {{"www-authenticate", challenge->second}}, "");
      }
      const Answer known = before_.empty() ? answers_[place] : before_.front();
      if (!before_.empty()) before_.erase(before_.begin());
      responder->Send(known.status, known.headers, known.body);
    };
    auto server = transport::HttpServer::Create(world_.Spawn(process.empty() ? host : process, host), options, answer);
    ASSERT_TRUE(server.ok()) << server.status().ToString();
    ASSERT_EQ((*server)->Listen(host + port), Status::Ok());
    servers_.push_back(std::move(*server));
  }

  // What came, or why nothing did.
  std::string Get(const std::string& url, const std::string& accept = "", std::optional<int64_t> size = {}) {
    asked_.clear();
    if (fetcher_ == nullptr) fetcher_ = std::make_unique<Fetcher>(client_, options_);
    std::string text;
    std::optional<Status> ended;
    fetcher_->Fetch(
        {"GET", *Url::Parse(url), {{"accept", accept}}, "", elsewhere_, size},
        [&](std::string_view bytes) {
          text += bytes;
          return refusal_;
        },
        [&](const Status& status) { ended = status; });
    (void)world_.RunUntil([&] { return ended.has_value(); }, 10min);
    code_ = ended ? ended->code() : Code::kInternal;
    return !ended ? "no end" : ended->ok() ? text : ended->message();
  }

  runtime::sim::World world_{{}};
  runtime::Env& client_ = world_.Spawn("kubelet", "10.0.0.9");
  transport::HttpServerOptions tls_;  // with a certificate for kSecure
  std::vector<std::unique_ptr<transport::HttpServer>> servers_;
  std::map<std::string, Answer> answers_;          // by host and target
  std::vector<Answer> before_;                     // come first, whatever is asked for
  std::map<std::string, std::string> challenges_;  // for who does not say who he is
  std::string expired_;                            // an authorization that is none any more
  std::vector<std::string> asked_;                 // host, target and authorization of each request
  std::string accept_;                             // of the last one
  FetchOptions options_;
  bool elsewhere_ = false;  // what is asked for is not the registry's own
  std::unique_ptr<Fetcher> fetcher_;
  Status refusal_;
  Code code_ = Code::kOk;
};

TEST(Url, IsOneOfTheWebs) {
  const Url plain = *Url::Parse("http://r.example:5000/v2/?a=b");
  EXPECT_FALSE(plain.secure);
  EXPECT_EQ(plain.host, "r.example:5000");
  EXPECT_EQ(plain.target, "/v2/?a=b");
  const Url secure = *Url::Parse("https://r.example");
  EXPECT_TRUE(secure.secure);
  EXPECT_EQ(secure.host + " " + secure.target, "r.example /");
  EXPECT_EQ(Url::Parse("ftp://r.example").status().message(),
            "\"ftp://r.example\" is not the address of a registry: expected http:// or https://");
}

// RFC 3986, 5.4.
TEST(Url, LeadsToOthers) {
  const Url from = *Url::Parse("https://r.example:5000/v2/web/blobs/x?a=b");
  for (const auto& [location, url] : {std::pair("http://S.example/y#part", "http S.example /y"),
                                      {"HTTPS://s.example?z", "https s.example /?z"},
                                      {"//s.example/y", "https s.example /y"},
                                      {"/y?z=http://s", "https r.example:5000 /y?z=http://s"},
                                      {"y", "https r.example:5000 /v2/web/blobs/y"},
                                      {"../../y", "https r.example:5000 /v2/y"},
                                      {"./../../../../y", "https r.example:5000 /y"},
                                      {"?z", "https r.example:5000 /v2/web/blobs/x?z"}}) {
    const auto next = from.Resolve(location);
    ASSERT_EQ(next.status(), Status::Ok()) << location;
    EXPECT_EQ((next->secure ? "https " : "http ") + next->host + " " + next->target, url) << location;
  }
  EXPECT_FALSE(from.Resolve("ftp://r.example").ok());
  EXPECT_FALSE(from.Resolve("").ok());
}

TEST(Retry, WaitsAsLongAsTheRegistryWants) {
  EXPECT_EQ(WaitBeforeRetry(429, false, 1, "7"), 7s);
  EXPECT_EQ(WaitBeforeRetry(503, true, 4, "0"), 0s);
  EXPECT_EQ(WaitBeforeRetry(429, true, 1, "3600"), std::nullopt) << "a kubelet has more to do";
  EXPECT_EQ(WaitBeforeRetry(429, true, 1, ""), 200ms);
  EXPECT_EQ(WaitBeforeRetry(408, true, 4, "Fri, 07 Nov 2025 23:59:59 GMT"), 1600ms);
  EXPECT_EQ(WaitBeforeRetry(500, false, 1, ""), std::nullopt) << "it may have been done";
  EXPECT_EQ(WaitBeforeRetry(500, true, 5, ""), std::nullopt);
  for (const int status : {200, 400, 401, 404, 501}) EXPECT_EQ(WaitBeforeRetry(status, true, 1, ""), std::nullopt);
}

TEST_F(FetcherTest, FollowsTheRegistryWhereverItLeads) {
  answers_["10.0.0.1/b"].body = "content";
  answers_["10.0.0.2:80/b"].body = "other content";
  for (const int status : {301, 302, 303, 307, 308}) {
    answers_["10.0.0.1/a"] = {status, {{"location", "/b"}}, "moved"};
    EXPECT_EQ(Get("http://10.0.0.1/a", "text/plain"), "content") << status;
    EXPECT_EQ(accept_, "text/plain");
    answers_["10.0.0.1/a"] = {status, {{"location", "http://10.0.0.2:80/b"}}, "moved"};
    EXPECT_EQ(Get("http://10.0.0.1/a"), "other content") << status;
  }
  answers_["10.0.0.1/a"] = {302, {}, ""};
  EXPECT_THAT(Get("http://10.0.0.1/a"), HasSubstr("is not the address of a registry"));
}

TEST_F(FetcherTest, GoesRoundInCirclesForAWhile) {
  answers_["10.0.0.1/a"] = {302, {{"location", "/a"}}, ""};
  for (int time = 0; time < 2; ++time) {
    EXPECT_EQ(Get("http://10.0.0.1/a"), "10.0.0.1 sends us round in circles");
    EXPECT_EQ(asked_.size(), 11U);
  }
}

TEST_F(FetcherTest, TellsTheRegistryAloneWhoWeAre) {
  options_.login = Login{"u", "p"};
  answers_["10.0.0.1/a"] = {302, {{"location", "http://10.0.0.1/b"}}, ""};
  answers_["10.0.0.1/b"] = {302, {{"location", "http://10.0.0.2/c"}}, ""};
  answers_["10.0.0.2/c"].body = "content";
  challenges_ = {{"10.0.0.1/a", "Basic realm=\"r\""}, {"10.0.0.1/d", "Basic realm=\"r\""}};
  EXPECT_EQ(Get("http://10.0.0.1/a"), "content");
  EXPECT_THAT(asked_, ElementsAre("10.0.0.1/a", "10.0.0.1/a Basic dTpw", "10.0.0.1/b Basic dTpw", "10.0.0.2/c"));
  EXPECT_EQ(Get("http://10.0.0.1/a"), "content");
  EXPECT_EQ(asked_.size(), 3U) << "it has asked before";
  // Somebody else sends us back: on whose behalf would we speak?
  answers_["10.0.0.2/c"] = {302, {{"location", "http://10.0.0.1/d"}}, ""};
  EXPECT_EQ(Get("http://10.0.0.1/a"), "10.0.0.1/d: authorization failed");
  EXPECT_EQ(code_, Code::kPermissionDenied);
}

// Source: the distribution project's token authentication.
TEST_F(FetcherTest, GetsATokenForItsRepository) {
  options_.login = Login{"u", "p"};
  for (const auto& [realm, target] :
       {std::pair("http://10.0.0.2/token", "10.0.0.2/token?"), {"http://10.0.0.2/token?x=1", "10.0.0.2/token?x=1&"}}) {
    fetcher_.reset();
    challenges_["10.0.0.1/a"] =
        "Bearer realm=\"" + std::string(realm) + "\",service=\"the registry\",scope=\"repository:web:pull\"";
    const std::string full = target + std::string("service=the%20registry&scope=repository%3Aweb%3Apull");
    answers_[full].body = R"({"token":"t"})";
    answers_["10.0.0.1/a"].body = "content";
    EXPECT_EQ(Get("http://10.0.0.1/a"), "content");
    EXPECT_THAT(asked_, ElementsAre("10.0.0.1/a", full + " Basic dTpw", "10.0.0.1/a Bearer t"));
    expired_ = "Bearer t";
    answers_[full].body = R"({"token":"t2"})";
    EXPECT_EQ(Get("http://10.0.0.1/a"), "content") << "by another token";
    expired_ = "Bearer t2";
    EXPECT_EQ(Get("http://10.0.0.1/a"), "10.0.0.1/a: authorization failed") << "one is enough for a request";
    expired_.clear();
    for (const auto& [status, reason] : {std::pair(401, "authorization failed"),
                                         {403, "authorization failed"},
                                         {404, "authorization failed"},
                                         {500, "status 500"}}) {
      answers_[full].status = status;
      fetcher_.reset();
      const std::string words = Get("http://10.0.0.1/a");
      EXPECT_TRUE(words.starts_with("no token for 10.0.0.1: ")) << words;
      EXPECT_TRUE(words.ends_with(reason)) << words;
    }
  }
  challenges_["10.0.0.1/a"] = "Bearer realm=\"nowhere\"";
  EXPECT_THAT(Get("http://10.0.0.1/a"), HasSubstr("is not the address of a registry"));
}

// What a challenge leaves out is not asked for, and the repository is named in any case.
TEST_F(FetcherTest, AsksForATokenInItsOwnWords) {
  answers_["10.0.0.1/a"].body = "content";
  answers_["10.0.0.2/token"] = {307, {{"location", "http://10.0.0.2/new"}}, ""};
  answers_["10.0.0.2/new"].body = R"({"access_token":"t","expires_in":60,"issued_at":"2025-01-01T00:00:00Z"})";
  challenges_["10.0.0.1/a"] = "Bearer realm=\"http://10.0.0.2/token\"";
  EXPECT_EQ(Get("http://10.0.0.1/a"), "content");
  EXPECT_THAT(asked_, ElementsAre("10.0.0.1/a", "10.0.0.2/token", "10.0.0.2/new", "10.0.0.1/a Bearer t"));
  fetcher_.reset();
  options_.scope = "repository:web:pull";
  const std::string scopes = "10.0.0.2/token?scope=repository%3Aweb%3Apull&scope=other";
  answers_[scopes].body = R"({"token":"t"})";
  challenges_["10.0.0.1/a"] = "Bearer realm=\"http://10.0.0.2/token\",scope=\"repository:web:pull other\"";
  EXPECT_EQ(Get("http://10.0.0.1/a"), "content");
  EXPECT_EQ(asked_.at(1), scopes);
}

TEST_F(FetcherTest, AsksAgainWhenARegistryIsBusy) {
  answers_["10.0.0.1/a"].body = "content";
  before_ = {{429, {{"retry-after", "20"}}, ""}, {503, {}, "<html>"}};
  const Time start = world_.Now();
  EXPECT_EQ(Get("http://10.0.0.1/a"), "content");
  EXPECT_GE(world_.Now() - start, 20s);
  EXPECT_EQ(asked_.size(), 3U);
  before_.assign(5, {502, {}, ""});
  EXPECT_EQ(Get("http://10.0.0.1/a"), "10.0.0.1/a: status 502");
  EXPECT_EQ(asked_.size(), 5U);
  before_ = {{429, {{"retry-after", "3600"}}, R"({"errors":[{"message":"too many pulls"}]})"}};
  EXPECT_EQ(Get("http://10.0.0.1/a"), "10.0.0.1/a: status 429: too many pulls");
}

// Of content that a digest names. Storages that do not know ranges send all again.
TEST_F(FetcherTest, GoesOnWhereAConnectionBroke) {
  std::vector<std::unique_ptr<runtime::sim::TestPeer>> peers;
  std::vector<std::string> answers;
  std::string ranges;
  const auto listener = world_.env(kRegistry).network().Listen("10.0.0.1:5000", [&](auto stream) {
    peers.push_back(std::make_unique<runtime::sim::TestPeer>(std::move(stream)));
    const size_t peer = peers.size() - 1;
    world_.Schedule(1s, [&, peer] {
      const std::string& asked = peers[peer]->received;
      const size_t range = asked.find("range: ");
      ranges +=
          range == std::string::npos ? "all " : asked.substr(range + 7, asked.find('\r', range) - range - 7) + " ";
      peers[peer]->stream->Write(answers.at(peer));
    });
    world_.Schedule(2s, [&, peer] { peers[peer]->stream.reset(); });
  });
  ASSERT_TRUE(listener.ok());
  const std::string whole = "HTTP/1.1 200 OK\r\ncontent-length: 10\r\n\r\n";
  const std::string rest = "HTTP/1.1 206 Partial Content\r\ncontent-range: bytes 7-9/10\r\ncontent-length: 3\r\n\r\n";
  answers = {whole + "0123", whole + "0123456", rest + "789"};
  EXPECT_EQ(Get("http://10.0.0.1:5000/a", "", 10), "0123456789");
  EXPECT_EQ(ranges, "all bytes=4- bytes=7- ");
  fetcher_.reset();
  answers.insert(answers.end(), 6, "HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: 4\r\n\r\n0123");
  EXPECT_EQ(Get("http://10.0.0.1:5000/a", "", 10), "10.0.0.1:5000 sent 4 of 10 bytes");
  EXPECT_EQ(peers.size(), 9U);
}

// Nobody asks for that, but some storages keep files so.
TEST_F(FetcherTest, UnpacksWhatWasCompressedForTheWay) {
  const std::string content = std::string(200000, 'x') + "end";
  std::string packed;
  GzipWriter writer([&](std::string_view bytes) {
    packed += bytes;
    return Status::Ok();
  });
  ASSERT_TRUE(writer.Add(content).ok() && writer.Finish().ok());
  answers_["10.0.0.1/a"] = {200, {{"content-encoding", "gzip"}}, packed};
  const auto size = static_cast<int64_t>(content.size());
  EXPECT_EQ(Get("http://10.0.0.1/a"), content);
  EXPECT_EQ(Get("http://10.0.0.1/a", "", size), content);
  before_ = {{200, {{"content-encoding", "gzip"}}, packed.substr(0, packed.size() / 2)}};
  EXPECT_EQ(Get("http://10.0.0.1/a", "", size), content) << "the rest is asked for as a whole";
  answers_["10.0.0.1/a"].headers = {{"content-encoding", "br"}};
  EXPECT_EQ(Get("http://10.0.0.1/a", "", size), "unsupported Content-Encoding: br");
  answers_["10.0.0.1/a"] = {200, {{"content-encoding", "identity"}}, content};
  EXPECT_EQ(Get("http://10.0.0.1/a", "", size), content);
}

TEST_F(FetcherTest, AsksAgainWhereNoAnswerCame) {
  std::vector<std::unique_ptr<runtime::sim::TestPeer>> peers;
  const auto listener = world_.env(kRegistry).network().Listen("10.0.0.1:5000", [&](auto stream) {
    peers.push_back(std::make_unique<runtime::sim::TestPeer>(std::move(stream)));
    world_.Schedule(1s, [&, peer = peers.back().get(), answers = peers.size() == 3] {
      if (answers) peer->stream->Write("HTTP/1.1 200 OK\r\ncontent-length: 7\r\n\r\ncontent");
      if (!answers) peer->stream.reset();
    });
  });
  ASSERT_TRUE(listener.ok());
  EXPECT_EQ(Get("http://10.0.0.1:5000/a"), "content");
  EXPECT_EQ(peers.size(), 3U);
  fetcher_.reset();
  EXPECT_THAT(Get("http://10.0.0.1:5000/a"), testing::StartsWith("connection lost: "));
  EXPECT_EQ(peers.size(), 8U) << "not for ever";
}

TEST_F(FetcherTest, GoesByTheProxyOfTheServer) {
  std::unique_ptr<runtime::sim::TestPeer> proxy;
  const auto listener = world_.env(kOther).network().Listen("10.0.0.2:3128", [&](auto stream) {
    proxy = std::make_unique<runtime::sim::TestPeer>(std::move(stream));
    world_.Schedule(2s, [&] { proxy->stream->Write("HTTP/1.1 200 OK\r\ncontent-length: 7\r\n\r\ncontent"); });
  });
  ASSERT_TRUE(listener.ok());
  options_.proxy = [](std::string_view server) {
    return server == "http://r.example:80" ? "http://10.0.0.2:3128" : "";
  };
  EXPECT_EQ(Get("http://r.example/a"), "content");
  EXPECT_THAT(proxy->received, testing::StartsWith("GET http://r.example/a HTTP/1.1\r\n"));
  EXPECT_THAT(proxy->received, HasSubstr("host: r.example\r\n"));
  answers_["10.0.0.1/a"].body = "other";
  EXPECT_EQ(Get("http://10.0.0.1/a"), "other") << "directly";
}

// Only registries of this machine are asked in cleartext. What Go's and nginx' servers say to that:
TEST_F(FetcherTest, SpeaksTlsWhereTheRegistryWantsIt) {
  Serve(kSecure, ":80", {}, "in the clear");
  options_.ca_pem.clear();
  options_.login = Login{"u", "p"};
  answers_["10.0.0.3/b"].body = "content";
  for (const char* complaint : {"Client sent an HTTP request to an HTTPS server.\n",
                                "<html><center>The plain HTTP request was sent to HTTPS port</center></html>"}) {
    fetcher_.reset();
    before_ = {{400, {}, complaint}};
    EXPECT_EQ(Get("http://10.0.0.3/b"), "content") << "from port 443, though nobody vouches for it";
    const uint64_t dials = world_.counters().dials;
    EXPECT_EQ(Get("http://10.0.0.3/b"), "content");
    EXPECT_EQ(world_.counters().dials, dials) << "it remembers that";
  }
  fetcher_.reset();
  before_ = {{400, {}, R"({"errors":[{"message":"invalid tag name"}]})"}};
  EXPECT_EQ(Get("http://10.0.0.3/b"), "10.0.0.3/b: status 400: invalid tag name");
}

// As for layers that an image has from somebody else.
TEST_F(FetcherTest, BelievesOnlyTheRegistryItselfWithoutACertificate) {
  Serve(kSecure, ":80", {}, "in the clear");
  Serve(kOther, ":443", tls_, "another");
  options_.ca_pem.clear();
  before_ = {{400, {}, "Client sent an HTTP request to an HTTPS server.\n"}};
  EXPECT_EQ(Get("http://" + std::string(kSecure) + "/a"), "");
  elsewhere_ = true;
  EXPECT_THAT(Get("https://" + std::string(kOther) + "/layer"), testing::HasSubstr("certificate"));
  EXPECT_TRUE(asked_.empty());
}

TEST_F(FetcherTest, TriesPort443IfPort80IsClosed) {
  options_.tries_port_443 = true;
  answers_["10.0.0.3/a"].body = "content";
  EXPECT_EQ(Get("http://10.0.0.3/a"), "content");
}

TEST_F(FetcherTest, NamesBothPortsIfNeitherCanBeUsed) {
  options_.tries_port_443 = true;
  options_.on_unverified = [](const std::string&) {};
  options_.ca_pem = wire::MakeAuthority("other", client_.Wall() - 1h, client_.Wall() + 1h).certificate_pem;
  EXPECT_THAT(Get("http://10.0.0.3/a"), testing::ContainsRegex("10.0.0.3:80.*10.0.0.3:443.*certificate"));
  EXPECT_TRUE(asked_.empty());
}

TEST_F(FetcherTest, SaysWhatTheRegistryHasToSay) {
  const std::string reason = R"({"errors":[{"message":"not yours"},{"message":"second"}]})";
  const std::string limit = R"({"errors":[{"code":"TOOMANYREQUESTS","message":"You have reached your limit."}]})";
  const std::string unknown = R"({"errors":[{"code":"NAME_UNKNOWN","message":"name unknown","detail":{}}]})";
  const std::tuple<int, std::string, Code, const char*> cases[] = {
      {404, reason, Code::kNotFound, "10.0.0.1/a: not found"},
      {500, reason, Code::kUnavailable, "10.0.0.1/a: status 500: not yours"},
      {500, "<html>", Code::kUnavailable, "10.0.0.1/a: status 500"},
      {420, limit, Code::kUnavailable, "10.0.0.1/a: status 420: toomanyrequests: You have reached your limit."},
      {400, unknown, Code::kUnavailable, "10.0.0.1/a: status 400: name unknown"},
      {500, R"({"errors":[{"message":"a\nb"}]})", Code::kUnavailable, "10.0.0.1/a: status 500"},
      {403, reason, Code::kPermissionDenied,
       "10.0.0.1/a: authorization failed: not yours (no login was given: imagePullSecrets)"},
  };
  for (const auto& [status, body, code, words] : cases) {
    answers_["10.0.0.1/a"] = {status, {}, body};
    EXPECT_EQ(Get("http://10.0.0.1/a"), words);
    EXPECT_EQ(code_, code) << words;
  }
  challenges_["10.0.0.1/a"] = "Basic realm=\"r\"";
  EXPECT_EQ(Get("http://10.0.0.1/a"), "10.0.0.1 asks for a login, and none was given: imagePullSecrets");
  challenges_["10.0.0.1/a"] = "Negotiate";
  EXPECT_EQ(Get("http://10.0.0.1/a"), "the registry asks for a login of an unknown kind: negotiate");
}

TEST_F(FetcherTest, ASecureRegistryLeadsToNoOpenOne) {
  answers_["10.0.0.3/a"].body = "content";
  EXPECT_EQ(Get("https://10.0.0.3/a"), "content");
  answers_["10.0.0.3/a"] = {302, {{"location", "http://10.0.0.1/a"}}, ""};
  EXPECT_EQ(Get("https://10.0.0.3/a"), "10.0.0.3 sends us to cleartext");
  answers_["10.0.0.1/a"].body = "content";
  EXPECT_EQ(Get("https://10.0.0.3/a", "", 7), "content") << "which is known by its digest";
  challenges_["10.0.0.3/a"] = "Bearer realm=\"http://10.0.0.1/token\"";
  EXPECT_EQ(Get("https://10.0.0.3/a"), "10.0.0.3 requests the credentials in cleartext");
  EXPECT_EQ(asked_.size(), 1U);
  challenges_.clear();
  answers_["10.0.0.3/a"] = {302, {{"location", "http://10.0.0.3/b"}}, ""};
  answers_["10.0.0.3/b"].body = "content";
  EXPECT_EQ(Get("https://10.0.0.3/a"), "content") << "behind a proxy it does not know better";
}

TEST_F(FetcherTest, KeepsItsConnection) {
  answers_["10.0.0.1/a"].body = "content";
  EXPECT_EQ(Get("http://10.0.0.1/a"), "content");
  const uint64_t dials = world_.counters().dials;
  EXPECT_EQ(Get("http://10.0.0.1/a"), "content");
  EXPECT_EQ(world_.counters().dials, dials);
}

TEST_F(FetcherTest, WhoTakesItMayEndIt) {
  answers_["10.0.0.1/a"].body = std::string(1 << 20, 'x');
  refusal_ = Status(Code::kResourceExhausted, "the disk is full");
  EXPECT_EQ(Get("http://10.0.0.1/a"), "the disk is full");
}

TEST_F(FetcherTest, WaitsForMoreWhileSomethingComes) {
  std::unique_ptr<runtime::sim::TestPeer> registry;
  const std::string silence = "10.0.0.1:5000 sent nothing more for 30s";
  const auto listener = world_.env(kRegistry).network().Listen(
      "10.0.0.1:5000", [&](auto stream) { registry = std::make_unique<runtime::sim::TestPeer>(std::move(stream)); });
  ASSERT_TRUE(listener.ok());
  world_.Schedule(1s, [&] { registry->stream->Write("HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\n"); });
  Time start = world_.Now();
  EXPECT_EQ(Get("http://10.0.0.1:5000/a"), silence);
  EXPECT_LT(world_.Now() - start, 32s);
  fetcher_.reset();
  world_.Schedule(1s, [&] { registry->stream->Write("HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\n"); });
  for (int i = 1; i <= 4; ++i) world_.Schedule(i * 25s, [&] { registry->stream->Write("more"); });
  start = world_.Now();
  EXPECT_EQ(Get("http://10.0.0.1:5000/a"), silence);
  EXPECT_EQ(code_, Code::kDeadlineExceeded);
  EXPECT_GE(world_.Now() - start, 130s);
  EXPECT_LT(world_.Now() - start, 131s);
}

}  // namespace
}  // namespace kp::containers
