// What an HTTP/2 server makes of one connection, whose other side is a session in the test's hands.
#include <gtest/gtest.h>

#include "reference/transport/server_connection.h"
#include "reference/transport/test_stage.h"
#include "reference/transport/test_stream.h"
#include "reference/wire/test_http2.h"

namespace kp::transport {
namespace {

class Http2Server : public testing::Test {
 protected:
  // Answers that are still held speak to their connection.
  ~Http2Server() override {
    if (connection) connection->Shutdown();
  }

  // `said`: how much of the client's first bytes was read before.
  void Connect(HttpServerOptions options = {}, size_t said = 0) {
    const auto handler = [this](HttpRequest request, std::shared_ptr<HttpResponder> responder) {
      requests.push_back(std::move(request));
      held.push_back(std::move(responder));
    };
    auto context = std::make_shared<ServerContext>(
        ServerContext{stage.server(), std::move(options), handler, {}, [this](uint64_t id) { gone.push_back(id); }});
    const std::string first = client.Output();
    connection = MakeHttp2ServerConnection(std::move(context), 7,
                                           {.stream = other.Connect(), .alpn = "", .peer = {.address = "peer"}},
                                           first.substr(0, said));
    other.handler->OnData(first.substr(said));
    Exchange();
  }

  // Carries bytes both ways until there are none.
  void Exchange() {
    for (int i = 0; i < 1000; ++i) {
      const std::string bytes = client.Output();
      if (!bytes.empty() && other.handler != nullptr) other.handler->OnData(bytes);
      stage.world()->RunFor(1us);
      if (bytes.empty() && other.received.empty()) return;
      EXPECT_TRUE(client.session.Receive(std::exchange(other.received, {}), Time()).ok());
    }
    FAIL() << "the sides never fall silent";
  }

  int32_t Request(const std::string& method = "GET", const std::string& target = "/", Headers headers = {}) {
    return *client.session.SubmitRequest(
        {.method = method, .target = target, .scheme = "http", .authority = "h:1", .headers = std::move(headers)},
        true);
  }
  // A request whose body is not whole yet.
  int32_t Begin(Headers headers = {}) {
    return *client.session.SubmitRequest(
        {.method = "PUT", .target = "/", .scheme = "http", .authority = "h:1", .headers = std::move(headers)}, false);
  }
  // "200 a=b: body"
  std::string AnswerOf(int32_t id) {
    Exchange();
    std::string text = std::to_string(client.heads[id].status);
    for (const auto& [name, value] : client.heads[id].headers.fields())
      text.append(" ").append(name).append("=") += value;
    return text + ": " + client.bodies[id] + (client.ended[id] ? "" : " (cut)");
  }

  Stage stage{{"sim", TlsOptions::Mode::kNone, true}};
  OtherSide other;
  wire::Side client{wire::Http2Session::Role::kClient};
  std::vector<HttpRequest> requests;
  std::vector<std::shared_ptr<HttpResponder>> held;
  std::vector<uint64_t> gone;
  std::shared_ptr<ServerConnection> connection;
};

TEST_F(Http2Server, HandsOutWholeRequests) {
  const int32_t id = Begin({{"a", "b"}});
  client.session.SubmitData(id, wire::Share("one "));
  Connect({}, 10);
  EXPECT_TRUE(requests.empty());
  client.session.SubmitData(id, wire::Share("two"));
  client.session.SubmitTrailers(id, std::make_shared<Headers>(Headers{{"c", "d"}}));
  Exchange();
  Request("GET", "/p?q=1", {{"host", "given"}});
  Exchange();
  ASSERT_EQ(requests.size(), 2u);
  EXPECT_EQ(requests[0].method, "PUT");
  EXPECT_EQ(requests[0].body, "one two");
  EXPECT_EQ(requests[0].headers.Get("a"), "b");
  EXPECT_EQ(requests[0].headers.Get("host"), "h:1");
  EXPECT_EQ(requests[0].peer.address, "peer");
  EXPECT_EQ(requests[1].path, "/p");
  EXPECT_EQ(requests[1].target, "/p?q=1");
  EXPECT_EQ(requests[1].Query("q"), "1");
  EXPECT_EQ(requests[1].headers.All("host"), std::vector<std::string_view>{"given"});
}

TEST_F(Http2Server, EachRequestHasOneAnswer) {
  Connect();
  for (int i = 0; i < 5; ++i) Request(i == 1 || i == 4 ? "HEAD" : "GET");
  Exchange();
  ASSERT_EQ(held.size(), 5u);
  for (int i = 0; i < 2; ++i) {
    held[i]->Send(200, {{"a", "b"}}, "body");
    held[i]->Send(500, {}, "again");
    held[i]->Start(500, {});
  }
  held[2]->Send(204, {}, "x");
  for (int i = 3; i < 5; ++i) {
    held[i]->Write(wire::Share("early"));
    held[i]->End();
    held[i]->Start(200, {});
    held[i]->Start(500, {});
    held[i]->Send(500, {}, "x");
    for (const char* piece : {"one", "", "two"}) held[i]->Write(wire::Share(piece));
    held[i]->End();
    held[i]->Write(wire::Share("late"));
    held[i]->End();
  }
  EXPECT_EQ(AnswerOf(1), "200 a=b content-length=4: body");
  EXPECT_EQ(AnswerOf(3), "200 a=b content-length=4: ");
  EXPECT_EQ(AnswerOf(5), "204: ");
  EXPECT_EQ(AnswerOf(7), "200: onetwo");
  EXPECT_EQ(AnswerOf(9), "200: ");
  for (int32_t id : {1, 3, 5, 7, 9}) EXPECT_EQ(client.closed.at(id), 0u) << id;
}

TEST_F(Http2Server, RefusesWhatNoHandlerShouldSee) {
  Connect({.max_body = 10, .max_header_bytes = 500});
  const std::string text = " content-type=text/plain; charset=utf-8 content-length=3: ";
  EXPECT_EQ(AnswerOf(Request("GET", "/", {{"a", std::string(500, 'x')}})), "431" + text + "431");
  EXPECT_EQ(AnswerOf(Request("GET", "/%zz")), "400" + text + "400");
  EXPECT_EQ(AnswerOf(Begin({{"content-length", "11"}})), "413" + text + "413");
  const int32_t long_one = Begin();
  client.session.SubmitData(long_one, wire::Share("0123456789"));
  Exchange();
  EXPECT_FALSE(client.heads.contains(long_one));
  client.session.SubmitData(long_one, wire::Share("x"));
  EXPECT_EQ(AnswerOf(long_one), "413" + text + "413");
  client.session.SubmitData(long_one, wire::Share("more"));
  client.session.SubmitEnd(long_one);
  Exchange();
  EXPECT_TRUE(requests.empty());
  const int32_t right = Begin({{"content-length", "10"}});
  client.session.SubmitData(right, wire::Share("0123456789"));
  client.session.SubmitEnd(right);
  Exchange();
  EXPECT_EQ(requests.size(), 1u);
}

// Each may be within its limit, and they may be many.
TEST_F(Http2Server, UnfinishedBodiesHaveALimitInAll) {
  Connect();
  const auto part = wire::Share(std::string(3 << 20, 'x'));
  for (int i = 0; i < 11; ++i) {
    const int32_t id = Begin();
    client.session.SubmitData(id, part);
    client.session.SubmitEnd(id);
    Exchange();
    ASSERT_EQ(requests.size(), 1u) << i << ": what was handed out counts no more";
    held.back()->Send(204, {}, "");
    requests.clear();
  }
  std::vector<int32_t> unfinished;
  for (int i = 0; i < 22; ++i) {
    unfinished.push_back(Begin());
    client.session.SubmitData(unfinished.back(), part);
    Exchange();
    EXPECT_EQ(client.heads.contains(unfinished.back()), i == 21) << i;
  }
  EXPECT_EQ(client.heads[unfinished.back()].status, 503);
  for (int32_t id : unfinished) client.session.Reset(id, wire::kHttp2Cancel);
  const int32_t id = Begin();
  client.session.SubmitData(id, part);
  client.session.SubmitEnd(id);
  Exchange();
  EXPECT_EQ(requests.size(), 1u);
}

TEST_F(Http2Server, SendsAsMuchAsTheStreamTakes) {
  Connect();
  const int32_t id = Request();
  Exchange();
  other.takes_more = false;
  held[0]->Send(200, {}, std::string(1 << 20, 'x'));
  Exchange();
  EXPECT_GT(held[0]->BufferedBytes(), 500'000u);
  const size_t before = client.bodies[id].size();
  EXPECT_GT(before, 0u);
  other.handler->OnWritable();
  Exchange();
  EXPECT_GT(client.bodies[id].size(), before);
  EXPECT_LT(client.bodies[id].size(), size_t{1} << 20);
  other.takes_more = true;
  other.handler->OnWritable();
  Exchange();
  EXPECT_EQ(client.bodies[id].size(), size_t{1} << 20);
  EXPECT_EQ(held[0]->BufferedBytes(), 0u);
}

TEST_F(Http2Server, KnowsWhenItIsIdleAndSinceWhen) {
  Connect();
  EXPECT_TRUE(connection->idle());
  stage.world()->RunFor(10s);
  const Time asked = stage.server().Now();
  Request();
  other.handler->OnData(client.Output());
  EXPECT_FALSE(connection->idle());
  EXPECT_EQ(connection->last_activity(), asked);
  stage.world()->RunFor(10s);
  const Time answered = stage.server().Now();
  held[0]->Send(204, {}, "");
  stage.world()->RunFor(1ms);
  EXPECT_GE(connection->last_activity(), answered);
  EXPECT_TRUE(connection->idle());
}

TEST_F(Http2Server, APeerThatLeavesIsToldOfOnce) {
  Connect();
  const int32_t reset = Request();
  Request();
  Request();
  Exchange();
  std::string told;
  for (int i = 0; i < 3; ++i) held[i]->OnClosed([&told, i] { told += std::to_string(i); });
  held[2]->Send(204, {}, "");
  client.session.Reset(reset, wire::kHttp2Cancel);
  Exchange();
  EXPECT_EQ(told, "0");
  EXPECT_TRUE(held[0]->closed());
  EXPECT_FALSE(held[1]->closed());
  held[0]->Send(200, {}, "nobody");
  other.handler->OnClose({});
  EXPECT_EQ(told, "01") << "the third was answered";
  EXPECT_TRUE(held[1]->closed());
  EXPECT_FALSE(held[2]->closed());
  EXPECT_EQ(gone, std::vector<uint64_t>{7});
  held[1]->OnClosed([&] { told += "again"; });
  EXPECT_EQ(told, "01");
  stage.world()->RunFor(1ms);
  EXPECT_EQ(told, "01again");
}

TEST_F(Http2Server, AnAnswerThatIsDroppedIsAReset) {
  Connect();
  const int32_t id = Request();
  Exchange();
  held.clear();
  Exchange();
  EXPECT_EQ(client.closed.at(id), wire::kHttp2InternalError);
  EXPECT_TRUE(connection->idle());
  EXPECT_FALSE(other.closed);
}

TEST_F(Http2Server, ShutdownSaysGoodbye) {
  Connect();
  Request();
  Exchange();
  int told = 0;
  held[0]->OnClosed([&] { ++told; });
  connection->Shutdown();
  EXPECT_TRUE(other.closed);
  EXPECT_EQ(other.handler, nullptr);
  EXPECT_TRUE(held[0]->closed());
  Exchange();
  EXPECT_EQ(client.goaway, wire::kHttp2NoError);
  EXPECT_EQ(told, 0);
  EXPECT_TRUE(gone.empty()) << "the server knows";
}

TEST_F(Http2Server, EndsWithTheSession) {
  Connect();
  client.session.Goaway(wire::kHttp2NoError);
  Exchange();
  EXPECT_TRUE(other.closed);
  EXPECT_EQ(gone, std::vector<uint64_t>{7});
}

}  // namespace
}  // namespace kp::transport
