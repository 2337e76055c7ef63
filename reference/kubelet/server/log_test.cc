// Logs from their file to a reader at the kubelet's port.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/kubelet/server/server.h"
#include "reference/kubelet/simulated/sim_runtime.h"
#include "reference/transport/test_stage.h"

namespace kp::kubelet {
namespace {

using transport::HttpResponse;
using transport::Stage;
using transport::TlsOptions;

constexpr char kLog[] =
    "2025-01-01T00:00:01.5Z stdout F one\n"
    "2025-01-01T00:00:02.5Z stderr P tw\n"
    "2025-01-01T00:00:02.6Z stderr F o\n"
    "2025-01-01T00:00:03.5Z stdout F \n";

std::string Read(const LogOptions& options, size_t piece = 1000) {
  LogText text(options);
  std::string out;
  for (std::string_view rest = kLog; !rest.empty(); rest.remove_prefix(std::min(piece, rest.size()))) {
    out += text.Take(rest.substr(0, piece));
  }
  return out;
}

TEST(LogText, JoinsPartialRecordsHoweverTheFileIsCut) {
  for (size_t piece : {1, 7, 1000}) EXPECT_EQ(Read({}, piece), "one\ntwo\n\n") << piece;
}

TEST(LogText, ShowsTimesSinceWhenAndUpToSomeBytes) {
  EXPECT_EQ(Read({.timestamps = true}),
            "2025-01-01T00:00:01.5Z one\n2025-01-01T00:00:02.5Z two\n2025-01-01T00:00:03.5Z \n");
  EXPECT_EQ(Read({.since = *ParseRfc3339("2025-01-01T00:00:02Z")}), "two\n\n");
  EXPECT_EQ(Read({.since = *ParseRfc3339("2025-01-01T00:00:02.5Z")}), "two\n\n");
  EXPECT_EQ(Read({.since = *ParseRfc3339("2025-01-01T00:00:02.55Z")}), "\n");  // a line is as old as its beginning
  EXPECT_EQ(Read({.timestamps = true, .since = *ParseRfc3339("2025-01-01T00:00:03Z")}), "2025-01-01T00:00:03.5Z \n");
  EXPECT_EQ(Read({.limit_bytes = 6}), "one\ntw");
  EXPECT_EQ(Read({.limit_bytes = 0}), "");
}

// By a full disk, for one.
TEST(LogText, LeavesOutRecordsThatWereCutShort) {
  LogText text({});
  EXPECT_EQ(text.Take("2025\n2025-01-01T00:00:01Z stdout\n2025-01-01T00:00:01Z stdout F\n"), "");
  EXPECT_EQ(text.Take("2025-01-01T00:00:02Z stdout F whole\n"), "whole\n");
}

TEST(LogText, WhatHasNoTimeIsNotTooOld) {
  LogText text({.since = *ParseRfc3339("2025-01-01T00:00:02Z")});
  EXPECT_EQ(text.Take("yesterday stdout F text\n"), "text\n");
}

TEST(LogOptions, AreThoseOfTheQuery) {
  const WallTime now = *ParseRfc3339("2025-01-01T00:10:00Z");
  const auto parse = [&](const char* name, const char* value) {
    transport::HttpRequest request;
    request.query = {{name, value}};
    return LogOptions::Parse(request, now);
  };
  EXPECT_TRUE(parse("follow", "true")->follow);
  EXPECT_TRUE(parse("previous", "1")->previous);
  EXPECT_FALSE(parse("timestamps", "false")->timestamps);
  EXPECT_EQ(parse("tailLines", "7")->tail_lines, 7);
  EXPECT_EQ(parse("sinceSeconds", "60")->since, now - 60s);
  EXPECT_EQ(parse("sinceSeconds", "9000000000000000000")->since, now - 1'000'000'000s);
  EXPECT_FALSE(parse("follow", "true")->since.has_value());
  for (const char* number : {"tailLines", "limitBytes", "sinceSeconds"}) {
    EXPECT_FALSE(parse(number, "-1").ok()) << number;
    EXPECT_FALSE(parse(number, "x").ok()) << number;
  }
}

// Takes what it is sent, as slowly as a test wants.
struct SlowReader final : transport::HttpResponder {
  void Send(int, transport::Headers, std::string) override {}
  void Start(int, transport::Headers) override {}
  void Write(transport::SharedBytes bytes) override { text += *bytes; }
  void End() override { ended = true; }
  size_t BufferedBytes() const override { return buffered; }
  void OnClosed(std::function<void()>) override {}
  bool closed() const override { return gone; }

  std::string text;
  size_t buffered = 0;
  bool ended = false;
  bool gone = false;
};

// A kubelet's server with one container's log, and a client with a certificate for `name`.
class LogServer : public testing::Test, public ServedPods {
 protected:
  static constexpr char kPath[] = "/log";

  void SetUp() override {
    ASSERT_TRUE(stage_.server().disk().MakeDirectories("/").ok());
    auto server = Server::Create(stage_.server(), {.address = stage_.AnyPort(), .tls = stage_.ServerTls()}, *this);
    ASSERT_TRUE(server.ok()) << server.status().ToString();
    server_ = std::move(*server);
    Append(kLog);
  }

  api::ApiResult<ContainerLog> FindLog(const std::string& ns, const std::string& pod, const std::string& container,
                                       bool previous) override {
    if (ns + pod + container != "npc") return api::ApiStatus::NotFound("", "pods", pod);
    if (previous) return api::ApiStatus::BadRequest("no former run");
    return ContainerLog{kPath, [this] { return running_; }};
  }
  api::ApiResult<std::string> FindContainer(const std::string&, const std::string& pod, const std::string&) override {
    return api::ApiStatus::NotFound("", "pods", pod);
  }
  api::ApiResult<std::string> FindSandbox(const std::string&, const std::string& pod) override {
    return api::ApiStatus::NotFound("", "pods", pod);
  }
  const std::string& NodeName() const override { return node_; }
  std::vector<RunningPod> ListRunning() const override { return {}; }
  std::vector<api::Value> ListPods() const override {
    return {api::Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", api::Obj({{"name", "p"}})}})};
  }
  ContainerRuntime& runtime() override { return runtime_; }

  void Append(const std::string& text) {
    auto file = stage_.server().disk().Open(kPath, runtime::Disk::OpenMode::kCreate);
    ASSERT_TRUE(file.ok()) << file.status().ToString();
    ASSERT_TRUE((*file)->Write((*file)->Size(), text).ok());
  }

  // Starts a request; the answer comes to `answer_`.
  void Ask(const std::string& target, const std::string& name = "kube-apiserver-kubelet-client",
           const std::string& method = "GET") {
    answer_.reset();
    TlsOptions tls = stage_.ClientTls(name);
    if (name.empty()) tls.certificate_pem = tls.key_pem = "";
    const std::string address = "10.0.0.2:" + std::to_string(server_->port());
    auto client = transport::HttpClient::Create(stage_.client(), {.endpoints = {address}, .tls = tls, .http2 = false});
    ASSERT_TRUE(client.ok());
    client_ = std::move(*client);
    client_->Send({.method = method, .target = target}, [this](Result<HttpResponse> answer) {
      ASSERT_TRUE(answer.ok()) << answer.status().ToString();
      answer_ = *answer;
    });
  }
  std::string Answer(const std::string& target, const std::string& name = "kube-apiserver-kubelet-client",
                     const std::string& method = "GET") {
    Ask(target, name, method);
    if (!stage_.Until([&] { return answer_.has_value(); })) return "no answer";
    return std::to_string(answer_->status) + " " + answer_->body;
  }

  Stage stage_{{"sim", TlsOptions::Mode::kPassThrough, false}};
  SimRuntime runtime_{stage_.server(), "10.0.0.2"};
  const std::string node_ = "n1";
  bool running_ = true;
  std::unique_ptr<Server> server_;
  std::unique_ptr<transport::HttpClient> client_;
  std::optional<HttpResponse> answer_;
};

TEST_F(LogServer, SendsWhatIsAskedFor) {
  EXPECT_EQ(Answer("/healthz"), "200 ok");
  EXPECT_EQ(Answer("/containerLogs/n/p/c"), "200 one\ntwo\n\n");
  EXPECT_EQ(Answer("/containerLogs/n/p/c?tailLines=1"), "200 \n");
  EXPECT_EQ(Answer("/containerLogs/n/p/c?tailLines=0"), "200 ");
  EXPECT_EQ(Answer("/containerLogs/n/p/c?tailLines=99"), "200 one\ntwo\n\n");
  EXPECT_EQ(Answer("/containerLogs/n/p/c?tailLines=x"), R"(400 tailLines: expected a number from 0, got "x")");
  EXPECT_EQ(Answer("/containerLogs/n/p/c?sinceTime=2025-01-01T00:00:02Z"), "200 two\n\n");
  EXPECT_THAT(Answer("/containerLogs/n/p/c?sinceTime=yesterday"), testing::HasSubstr("sinceTime: "));
  EXPECT_EQ(Answer("/containerLogs/n/p/c?limitBytes=2"), "200 on");
  EXPECT_EQ(Answer("/containerLogs/n/p/c?timestamps=true&tailLines=1"), "200 2025-01-01T00:00:03.5Z \n");
  EXPECT_THAT(Answer("/containerLogs/n/p/c?previous=true"), testing::HasSubstr("no former run"));
  EXPECT_THAT(Answer("/containerLogs/n/other/c"), testing::StartsWith("404 "));
  for (const char* path : {"/none", "/containerLogs/n/p", "/containerLogs/n/p/c/d"})
    EXPECT_THAT(Answer(path), testing::StartsWith("404 ")) << path;
}

TEST_F(LogServer, HasADocumentForEachOfItsReaders) {
  EXPECT_EQ(Answer("/pods"),
            R"(200 {"apiVersion":"v1","items":[{"metadata":{"name":"p"}}],"kind":"PodList","metadata":{}})");
  EXPECT_THAT(Answer("/stats/summary"), testing::HasSubstr(R"("nodeName":"n1")"));
  EXPECT_THAT(Answer("/metrics"), testing::HasSubstr("\nkubelet_node_name{node=\"n1\"} 1\n"));
  for (const char* path : {"/metrics/resource", "/metrics/cadvisor"})
    EXPECT_THAT(Answer(path), testing::HasSubstr("\nnode_cpu_usage_seconds_total 0\n")) << path;
  EXPECT_THAT(Answer("/pods", "kube-apiserver-kubelet-client", "POST"), testing::StartsWith("405 "));
}

TEST_F(LogServer, NeedsAnAddressAndCredentialsOfItsOwn) {
  const std::string taken = "10.0.0.2:" + std::to_string(server_->port());
  EXPECT_FALSE(Server::Create(stage_.server(), {.address = taken, .tls = stage_.ServerTls()}, *this).ok());
  const TlsOptions broken{.mode = TlsOptions::Mode::kTls, .certificate_pem = "none", .key_pem = "none"};
  EXPECT_FALSE(Server::Create(stage_.server(), {.address = stage_.AnyPort(), .tls = broken}, *this).ok());
}

TEST_F(LogServer, FindsTheEndOfALongLog) {
  std::string log;
  for (int line = 0; line < 4000; ++line) log += "2025-01-01T00:00:04Z stdout F line " + std::to_string(line) + "\n";
  Append(log);
  const std::string answer = Answer("/containerLogs/n/p/c?tailLines=3000");
  EXPECT_THAT(answer, testing::StartsWith("200 line 1000\nline 1001\n"));
  EXPECT_THAT(answer, testing::EndsWith("\nline 3999\n"));
}

TEST_F(LogServer, WaitsForASlowReader) {
  const auto reader = std::make_shared<SlowReader>();
  int done = 0;
  LogStream stream(stage_.server(), {kPath, [] { return false; }}, {}, reader, [&] { ++done; });
  reader->buffered = (1 << 20) + 1;
  stream.Start();
  stage_.Until([] { return false; }, 1s);
  EXPECT_EQ(reader->text, "");
  reader->buffered = 1 << 20;
  stage_.Until([] { return false; }, 1s);
  EXPECT_EQ(reader->text, "one\ntwo\n\n");
  EXPECT_TRUE(reader->ended);
  EXPECT_EQ(done, 1);
}

TEST_F(LogServer, GoesOnWithALogThatHasBegunAnew) {
  const auto reader = std::make_shared<SlowReader>();
  LogStream stream(stage_.server(), {kPath, [] { return true; }}, {.follow = true}, reader, [] {});
  stream.Start();
  stage_.Until([] { return false; }, 1s);
  Append("2025-01-01T00:00:05Z stdout F last\n");
  ASSERT_TRUE(stage_.server().disk().Rename(kPath, std::string(kPath) + ".20250101-000005").ok());
  Append("2025-01-01T00:00:06Z stdout F new\n");
  stage_.Until([] { return false; }, 1s);
  EXPECT_EQ(reader->text, "one\ntwo\n\nlast\nnew\n");
}

TEST_F(LogServer, SendsTheLastLinesOfALogThatIsRemovedWithItsPod) {
  const auto reader = std::make_shared<SlowReader>();
  bool runs = true;
  LogStream stream(stage_.server(), {kPath, [&] { return runs; }}, {.follow = true}, reader, [] {});
  stream.Start();
  stage_.Until([] { return false; }, 1s);
  Append("2025-01-01T00:00:05Z stdout F last\n");
  runs = false;
  ASSERT_TRUE(stage_.server().disk().Remove(kPath).ok());
  stage_.Until([] { return false; }, 1s);
  EXPECT_EQ(reader->text, "one\ntwo\n\nlast\n");
  EXPECT_TRUE(reader->ended);
}

TEST_F(LogServer, StopsWhenItsReaderHasGone) {
  const auto reader = std::make_shared<SlowReader>();
  int done = 0;
  LogStream stream(stage_.server(), {kPath, [] { return true; }}, {.follow = true}, reader, [&] { ++done; });
  stream.Start();
  stage_.Until([] { return false; }, 1s);
  EXPECT_EQ(done, 0);
  reader->gone = true;
  stage_.Until([] { return false; }, 1s);
  EXPECT_EQ(done, 1);
  EXPECT_FALSE(reader->ended);
}

TEST_F(LogServer, ALogThatWasTakenAwayIsAtItsEnd) {
  ASSERT_TRUE(stage_.server().disk().Remove(kPath).ok());
  EXPECT_EQ(Answer("/containerLogs/n/p/c"), "200 ");
  EXPECT_EQ(Answer("/containerLogs/n/p/c?follow=true&tailLines=1"), "200 ");
}

TEST_F(LogServer, AnswersItsApiserverAlone) {
  EXPECT_THAT(Answer("/containerLogs/n/p/c", "jane"), testing::StartsWith("403 "));
  EXPECT_THAT(Answer("/healthz", "jane"), testing::StartsWith("403 "));
  EXPECT_THAT(Answer("/healthz", ""), testing::StartsWith("401 ")) << "it has no certificate";
}

TEST_F(LogServer, FollowsUntilTheContainerEnds) {
  Ask("/containerLogs/n/p/c?follow=true&tailLines=0");
  EXPECT_FALSE(stage_.Until([&] { return answer_.has_value(); }, 2s));
  Append("2025-01-01T00:00:04.5Z stdout F more\n");
  EXPECT_FALSE(stage_.Until([&] { return answer_.has_value(); }, 2s));
  Append("2025-01-01T00:00:05.5Z stdout F last\n");
  running_ = false;
  ASSERT_TRUE(stage_.Until([&] { return answer_.has_value(); }));
  EXPECT_EQ(answer_->body, "more\nlast\n");
  running_ = true;
  EXPECT_EQ(Answer("/containerLogs/n/p/c?follow=true&limitBytes=2"), "200 on") << "or as soon as there is enough";
}

}  // namespace
}  // namespace kp::kubelet
