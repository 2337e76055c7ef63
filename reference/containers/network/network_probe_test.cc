#include "reference/containers/network/network_probe.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <optional>

#include "reference/runtime/sim/world.h"
#include "reference/transport/grpc.h"
#include "reference/wire/certificates.h"

namespace kp::containers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::ElementsAre;

constexpr char kPod[] = "10.0.0.2";

// A pod that redirects some of its pages.
class NetworkProbe : public testing::Test {
 protected:
  NetworkProbe() {
    const auto answer = [this](const transport::HttpRequest& request, const auto& responder) {
      asked_.push_back(std::string(request.headers.Get("host")) + request.target);
      headers_ = request.headers;
      if (request.target == "/silent") return silent_.push_back(responder);
      if (request.target == "/slow") {
        return (void)world_.Schedule(600ms, [responder] { responder->Send(302, {{"location", "/slow"}}, ""); });
      }
      const auto moved = moved_.find(request.target);
      if (moved != moved_.end()) return responder->Send(302, {{"location", moved->second}}, "moved");
      responder->Send(request.path == "/missing" ? 404 : 200, {}, "here");
    };
    server_ = std::move(*transport::HttpServer::Create(world_.Spawn("pod", kPod), {}, answer));
    for (const char* port : {":80", ":8080"}) EXPECT_TRUE(server_->Listen(kPod + std::string(port)).ok());
  }

  // "good", a warning or why it failed.
  std::string Probe(const Value& get) {
    std::optional<kubelet::ProbeResult> result;
    ProbeHttp(node_, inside_, kPod, get.With("port", 80), 1s, [&](const auto& judged) { result = judged; });
    (void)world_.RunUntil([&] { return result.has_value(); }, 5s);
    if (!result) return "no answer";
    if (!result->status.ok()) return result->status.message();
    return result->warning.empty() ? "good" : result->warning;
  }
  Status Hook(int port, const std::string& path) {
    std::optional<Status> result;
    CallHook(node_, inside_, kPod, Obj({{"port", port}, {"path", path}}), 1s, [&](const Status& s) { result = s; });
    (void)world_.RunUntil([&] { return result.has_value(); }, 5s);
    return result.value_or(Status(Code::kInternal, "no answer"));
  }

  runtime::sim::World world_{{}};
  runtime::Env& node_ = world_.Spawn("node", "10.0.0.1");
  const InNetwork inside_ = [](const std::function<void()>& open) { open(); };
  std::unique_ptr<transport::HttpServer> server_;
  std::map<std::string, std::string> moved_;  // by the target that is asked for
  std::vector<std::string> asked_;            // host and target of each request
  transport::Headers headers_;                // of the last one
  std::vector<std::shared_ptr<transport::HttpResponder>> silent_;
};

TEST_F(NetworkProbe, FollowsRedirectsOfTheSameHost) {
  const std::pair<const char*, const char*> places[] = {
      {"/c?d=e", "10.0.0.2:80/c?d=e"},
      {"c#part", "10.0.0.2:80/a/c"},
      {"../c", "10.0.0.2:80/c"},
      {"?d", "10.0.0.2:80/a/b?d"},
      {"//10.0.0.2/c", "10.0.0.2:80/c"},
      {"http://10.0.0.2:8080/c", "10.0.0.2:8080/c"},
      {"HTTP://10.0.0.2?d", "10.0.0.2:80/?d"},
  };
  for (const auto& [location, asked] : places) {
    asked_.clear();
    moved_["/a/b"] = location;
    EXPECT_EQ(Probe(Obj({{"path", "/a/b"}})), "good") << location;
    EXPECT_THAT(asked_, ElementsAre("10.0.0.2:80/a/b", asked)) << location;
  }
}

TEST_F(NetworkProbe, JudgesTheAnswerInTheEnd) {
  moved_["/a"] = "/missing";
  EXPECT_EQ(Probe(Obj({{"path", "a"}})), "HTTP probe failed with statuscode: 404");
  moved_["/a"] = "/a";
  asked_.clear();
  EXPECT_EQ(Probe(Obj({{"path", "/a"}})), "Get \"/a\": stopped after 10 redirects");
  EXPECT_EQ(asked_.size(), 10U);
}

TEST_F(NetworkProbe, WarnsOfRedirectsToOtherHosts) {
  for (const char* location : {"http://10.0.0.3/", "//10.0.0.3/", "app://10.0.0.2/", ""}) {
    asked_.clear();
    moved_["/a"] = location;
    EXPECT_EQ(Probe(Obj({{"path", "/a"}})), "Probe terminated redirects, Response body: moved") << location;
    EXPECT_EQ(asked_.size(), 1U) << location;
  }
}

TEST_F(NetworkProbe, SendsHeadersAsThePodSays) {
  EXPECT_EQ(Probe(Obj({{"path", "/"}})), "good");
  EXPECT_THAT(std::string(headers_.Get("user-agent")), testing::StartsWith("kube-probe/1."));
  EXPECT_EQ(headers_.Get("accept"), "*/*");
  const Value get = Obj(
      {{"path", "/a"},
       {"httpHeaders", Arr({Obj({{"name", "Host"}, {"value", "web"}}), Obj({{"name", "User-Agent"}, {"value", "me"}}),
                            Obj({{"name", "Accept"}, {"value", ""}})})}});
  moved_["/a"] = "/b";
  moved_["/b"] = "http://10.0.0.2/c";
  asked_.clear();
  EXPECT_EQ(Probe(get), "good");
  EXPECT_THAT(asked_, ElementsAre("web/a", "web/b", "10.0.0.2:80/c"));
  EXPECT_EQ(headers_.Get("user-agent"), "me");
  EXPECT_FALSE(headers_.Has("accept"));
}

TEST_F(NetworkProbe, AHealthServiceMustSayThatItServes) {
  transport::GrpcServices services;
  services.unary["/grpc.health.v1.Health/Check"] = [](const auto&, std::string_view request, auto reply) {
    if (request.empty()) return reply(std::string("\x08\x01"));
    if (request == "\x0a\x04idle") return reply(std::string("\x08\x02"));
    reply(Status(Code::kNotFound, "unknown service"));
  };
  const auto health = std::move(*transport::GrpcServer::Create(world_.Spawn("health", "10.0.0.3"), {}, services));
  const auto none = std::move(*transport::GrpcServer::Create(world_.Spawn("none", "10.0.0.4"), {}, {}));
  ASSERT_TRUE(health->Listen("10.0.0.3:9").ok() && none->Listen("10.0.0.4:9").ok());
  const auto ask = [this](const char* pod, const char* service) {
    std::optional<Status> result;
    const Value grpc = Obj({{"port", 9}, {"service", service}});
    ProbeGrpc(node_, inside_, pod, grpc, 1s, [&](const Status& status) { result = status; });
    (void)world_.RunUntil([&] { return result.has_value(); }, 5s);
    return result ? result->message() : "no answer";
  };
  EXPECT_EQ(ask("10.0.0.3", ""), "");
  EXPECT_EQ(ask("10.0.0.3", "idle"), "service unhealthy (responded with \"NOT_SERVING\")");
  EXPECT_EQ(ask("10.0.0.3", "other"), "error: health rpc probe failed: unknown service");
  EXPECT_THAT(ask("10.0.0.4", ""), testing::StartsWith("error: this server does not implement the grpc health"));
  EXPECT_EQ(ask("10.0.0.5", ""),
            "timeout: failed to connect service \"10.0.0.5:9\" within 1s: context deadline exceeded");
}

TEST_F(NetworkProbe, AllItsRequestsHaveOneTime) {
  for (const auto& [path, requests] : {std::pair("/silent", 1U), {"/slow", 2U}}) {
    asked_.clear();
    const Time start = world_.Now();
    EXPECT_THAT(Probe(Obj({{"path", path}})), testing::EndsWith(": context deadline exceeded (Client.Timeout exceeded "
                                                                "while awaiting headers)"));
    EXPECT_GE(world_.Now() - start, 1s);
    EXPECT_LT(world_.Now() - start, 1100ms);
    EXPECT_EQ(asked_.size(), requests);
  }
}

// Its certificate is nobody's business.
TEST_F(NetworkProbe, APodMaySpeakTls) {
  const WallTime start = node_.Wall() - 1h;
  wire::CertificateRequest about;
  about.common_name = "anybody";
  about.server = true;
  about.not_before = start;
  about.not_after = start + 24h;
  const wire::Credential own = *wire::MakeCertificate(wire::MakeAuthority("test", start, start + 24h), about);
  transport::HttpServerOptions options;
  options.tls.mode = transport::TlsOptions::Mode::kTls;
  options.tls.certificate_pem = own.certificate_pem;
  options.tls.key_pem = own.key_pem;
  std::string asked;
  const auto answer = [&](const transport::HttpRequest& request, const auto& responder) {
    asked = std::string(request.headers.Get("host")) + request.target;
    responder->Send(200, {}, "");
  };
  const auto server = std::move(*transport::HttpServer::Create(world_.env("pod"), options, answer));
  ASSERT_EQ(server->Listen(kPod + std::string(":443")), Status::Ok());
  moved_["/a"] = "https://10.0.0.2/b";
  EXPECT_EQ(Probe(Obj({{"path", "/a"}})), "good");
  EXPECT_EQ(asked, "10.0.0.2:443/b");
  std::optional<kubelet::ProbeResult> result;
  ProbeHttp(node_, inside_, "10.0.0.9", Obj({{"scheme", "HTTPS"}, {"host", kPod}, {"port", 443}, {"path", "/c"}}), 1s,
            [&](const auto& judged) { result = judged; });
  (void)world_.RunUntil([&] { return result.has_value(); }, 5s);
  ASSERT_TRUE(result.has_value());
  EXPECT_EQ(result->status, Status::Ok());
  EXPECT_EQ(asked, "10.0.0.2:443/c");
}

TEST_F(NetworkProbe, HooksTakeAnyAnswer) {
  EXPECT_TRUE(Hook(80, "/missing").ok());
  EXPECT_THAT(std::string(headers_.Get("user-agent")), testing::StartsWith("kube-lifecycle/1."));
  EXPECT_EQ(Hook(81, "/").message(), "Get \"http://10.0.0.2:81/\": dial tcp 10.0.0.2:81: connect: connection refused");
}

TEST_F(NetworkProbe, HooksAskNoOtherHost) {
  moved_["/a"] = "http://10.0.0.3/";
  EXPECT_EQ(Hook(80, "/a"), Status::Ok());
  EXPECT_EQ(asked_.size(), 1U);
}

}  // namespace
}  // namespace kp::containers
