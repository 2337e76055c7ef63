#include "reference/wire/http1.h"

#include <gtest/gtest.h>

#include <vector>

namespace kp::wire {
namespace {

struct Message {
  Http1Head head;
  std::string body;
  bool complete = false;
};

class Collector : public Http1Events {
 public:
  void OnHead(Http1Head head) override { messages.push_back({std::move(head), "", false}); }
  void OnBody(std::string_view bytes) override { messages.back().body += bytes; }
  void OnMessageEnd() override { messages.back().complete = true; }
  std::vector<Message> messages;
};

// Feeds everything, `step` bytes at a time, over message ends.
void FeedAll(Http1Parser& parser, std::string_view bytes, size_t step) {
  while (!bytes.empty() && parser.error() == Http1Error::kNone) {
    bytes.remove_prefix(parser.Feed(bytes.substr(0, step)));
  }
}

TEST(Http1, ReadsPipelinedRequestsHoweverTheyAreCut) {
  const std::string bytes =
      "POST /a?x=1 HTTP/1.1\r\nHost: h\r\nContent-Length: 5\r\nX-A: b\r\n\r\nhello"
      "GET /b HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
  for (size_t step = 1; step < bytes.size(); ++step) {
    Collector seen;
    Http1Parser parser(Http1Parser::Role::kServer, {}, &seen);
    FeedAll(parser, bytes, step);
    ASSERT_EQ(seen.messages.size(), 2u) << step;
    EXPECT_EQ(seen.messages[0].head.target, "/a?x=1");
    EXPECT_EQ(seen.messages[0].head.headers.Get("x-a"), "b");
    EXPECT_EQ(seen.messages[0].body, "hello");
    EXPECT_TRUE(seen.messages[0].head.keep_alive);
    EXPECT_TRUE(seen.messages[1].complete);
    EXPECT_FALSE(seen.messages[1].head.keep_alive);
  }
}

TEST(Http1, StopsBehindEachMessage) {
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kServer, {}, &seen);
  const std::string one = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";
  EXPECT_EQ(parser.Feed(one + one), one.size());
  EXPECT_EQ(seen.messages.size(), 1u);
}

TEST(Http1, ReadsItsOwnChunks) {
  std::string bytes = Http1ResponseHead(200, {{"transfer-encoding", "chunked"}});
  AppendHttp1Chunk("watch ", &bytes);
  AppendHttp1Chunk("", &bytes);
  AppendHttp1Chunk(std::string(300, 'x'), &bytes);
  bytes += kHttp1LastChunk;
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kClient, {}, &seen);
  FeedAll(parser, bytes, 7);
  ASSERT_EQ(seen.messages.size(), 1u);
  EXPECT_TRUE(seen.messages[0].complete);
  EXPECT_EQ(seen.messages[0].body, "watch " + std::string(300, 'x'));
}

TEST(Http1, BodyWithoutLengthEndsWithTheConnection) {
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kClient, {}, &seen);
  FeedAll(parser, "HTTP/1.0 200 OK\r\n\r\nall of it", 100);
  EXPECT_FALSE(seen.messages[0].complete);
  EXPECT_TRUE(parser.FeedEnd());
  EXPECT_EQ(seen.messages[0].body, "all of it");
}

TEST(Http1, AnswerToHeadHasNoBody) {
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kClient, {}, &seen);
  parser.ExpectNoBody();
  FeedAll(parser, "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n", 1000);
  ASSERT_EQ(seen.messages.size(), 2u);
  EXPECT_TRUE(seen.messages[0].complete);
}

// As a server that begins with "go on" has it.
TEST(Http1, InterimResponseIsNotTheAnswerToHead) {
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kClient, {}, &seen);
  parser.ExpectNoBody();
  FeedAll(parser, "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\n", 1000);
  ASSERT_EQ(seen.messages.size(), 2u);
  EXPECT_TRUE(seen.messages[1].complete);
}

TEST(Http1, HeadSaysWhatTheClientWants) {
  struct {
    std::string bytes;
    std::string wishes;
  } const cases[] = {
      {"GET / HTTP/1.1\r\nHost: h\r\n\r\n", "GET keep"},
      {"GET / HTTP/1.0\r\n\r\n", "GET old"},
      {"GET / HTTP/1.0\r\nConnection: keep-alive\r\nExpect: 100-continue\r\n\r\n", "GET keep old"},
      {"PUT / HTTP/1.1\r\nHost: h\r\nExpect: 100-Continue\r\nContent-Length: 5\r\n\r\nhello", "PUT keep expect 5"},
      {"GET / HTTP/1.1\r\nHost: h\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n\r\n", "GET keep upgrade"},
  };
  for (const auto& [bytes, expected] : cases) {
    Collector seen;
    Http1Parser parser(Http1Parser::Role::kServer, {}, &seen);
    FeedAll(parser, bytes, 1000);
    ASSERT_EQ(seen.messages.size(), 1u) << bytes;
    const Http1Head& head = seen.messages[0].head;
    std::string wishes = head.method;
    if (head.keep_alive) wishes += " keep";
    if (head.http10) wishes += " old";
    if (head.expect_continue) wishes += " expect";
    if (head.upgrade) wishes += " upgrade";
    if (head.content_length > 0) wishes += " " + std::to_string(head.content_length);
    EXPECT_EQ(wishes, expected) << bytes;
    EXPECT_TRUE(seen.messages[0].complete) << bytes;
    if (!head.keep_alive) continue;
    FeedAll(parser, "GET / HTTP/1.1\r\nHost: h\r\n\r\n", 1000);
    EXPECT_EQ(seen.messages.size(), 2u) << "behind " << bytes;
  }
}

TEST(Http1, RefusesMalformedResponses) {
  for (const char* bytes : {"SSH-2.0", "HTTP/2.0 200 OK\r\n", "HTTP/1.1 20 OK\r\n", "HTTP/1.1 2000 OK\r\n",
                            "HTTP/1.1\r\n", "HTTP/1.1 -20\r\n", "HTTP/1.1 099\r\n"}) {
    Collector seen;
    Http1Parser parser(Http1Parser::Role::kClient, {}, &seen);
    FeedAll(parser, bytes, 1000);
    EXPECT_EQ(parser.error(), Http1Error::kMalformed) << bytes;
  }
}

// RFC 9112 sections 2.2 and 5.2.
TEST(Http1, ReadsBareLineFeedsAndContinuedLines) {
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kClient, {}, &seen);
  FeedAll(parser, "\r\nHTTP/1.1 304\nA: b \n\t c\nContent-Length: 10\n\nHTTP/1.1 204 \r\n\r\n", 3);
  ASSERT_EQ(seen.messages.size(), 2u);
  EXPECT_EQ(seen.messages[0].head.headers.Get("a"), "b c");
  EXPECT_TRUE(seen.messages[1].complete);
}

TEST(Http1, JoinsTheContinuedLinesOfEachHeader) {
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kClient, {}, &seen);
  FeedAll(parser, "HTTP/1.1 204\nA: b\n c\n d\nE: f\nG: h\n i\n\nHTTP/1.1 204\nJ: k\n\n", 5);
  ASSERT_EQ(seen.messages.size(), 2u);
  EXPECT_EQ(seen.messages[0].head.headers.fields(), Headers({{"a", "b c d"}, {"e", "f"}, {"g", "h i"}}).fields());
  EXPECT_EQ(seen.messages[1].head.headers.fields(), Headers({{"j", "k"}}).fields());
}

TEST(Http1, TrailersAreNoHeadersOfTheNextRequest) {
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kServer, {}, &seen);
  FeedAll(parser,
          "POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\nX-Sum: 1\r\n\r\n"
          "GET / HTTP/1.1\r\nHost: h\r\n\r\n",
          1000);
  ASSERT_EQ(seen.messages.size(), 2u);
  const std::vector<Headers::Field> fields = {{"host", "h"}};
  EXPECT_EQ(seen.messages[1].head.headers.fields(), fields);
}

TEST(Http1, NothingIsNoEnd) {
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kClient, {}, &seen);
  EXPECT_TRUE(parser.FeedEnd()) << "between two messages";
  FeedAll(parser, "HTTP/1.1 200 OK\r\n\r\nall", 1000);
  EXPECT_EQ(parser.Feed(""), 0u);
  EXPECT_FALSE(seen.messages[0].complete);
  Http1Parser cut(Http1Parser::Role::kClient, {}, &seen);
  FeedAll(cut, "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nab", 1000);
  EXPECT_FALSE(cut.FeedEnd()) << "three bytes are missing";
}

TEST(Http1, ReadsNoMoreAfterAnError) {
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kServer, {}, &seen);
  parser.Feed("\x16");
  EXPECT_EQ(parser.error(), Http1Error::kMalformed);
  EXPECT_EQ(parser.Feed("GET / HTTP/1.1\r\nHost: h\r\n\r\n"), 0u);
  EXPECT_FALSE(parser.FeedEnd());
  EXPECT_TRUE(seen.messages.empty());
}

// Names count with the four bytes around them, so that very many empty fields are too many, too.
TEST(Http1, HeadersAreCountedToTheByte) {
  const std::string request = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";  // 1 + 4 + 4 + 1
  std::string fields = "GET / HTTP/1.1\r\n";
  for (int i = 0; i < 300; ++i) fields += "a:\r\n";
  const struct {
    std::string bytes;
    size_t limit;
    Http1Error error;
  } cases[] = {
      {request, 10, Http1Error::kNone},
      {request, 9, Http1Error::kHeadersTooLarge},
      {fields, 1400, Http1Error::kHeadersTooLarge},
      {"GET /" + std::string(200'000, 'a'), 190'000, Http1Error::kHeadersTooLarge},
      {"GET /" + std::string(200'000, 'a') + " HTTP/1.1\r\n", 1 << 20, Http1Error::kNone},
  };
  for (const auto& [bytes, limit, error] : cases) {
    Collector seen;
    Http1Parser parser(Http1Parser::Role::kServer, {.header_bytes = limit}, &seen);
    FeedAll(parser, bytes, 1000);
    EXPECT_EQ(parser.error(), error) << bytes.substr(0, 100);
  }
}

TEST(Http1, EachErrorHasItsAnswer) {
  EXPECT_EQ(Http1ErrorStatus(Http1Error::kMalformed), 400);
  EXPECT_EQ(Http1ErrorStatus(Http1Error::kBodyTooLarge), 413);
  EXPECT_EQ(Http1ErrorStatus(Http1Error::kHeadersTooLarge), 431);
  EXPECT_EQ(Http1ResponseHead(299, {}), "HTTP/1.1 299 Status\r\n\r\n");
}

TEST(Http1, RefusesWhatIsMalformedOrTooLarge) {
  struct Case {
    std::string bytes;
    Http1Error error;
  };
  const Case cases[] = {
      {"\x16\x03\x01 GET", Http1Error::kMalformed},
      {"GET / HTTP/1.1\r\n\r\n", Http1Error::kMalformed},  // no host
      {"GET / HTTP/1.1\r\nHost: h\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n", Http1Error::kMalformed},
      {"POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n", Http1Error::kMalformed},
      {"POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n", Http1Error::kMalformed},
      {"POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nab\r\n", Http1Error::kMalformed},
      {"POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: gzip, chunked\r\n\r\n", Http1Error::kMalformed},
      {"POST / HTTP/1.1\r\nHost: h\r\nContent-Length: +1\r\n\r\n", Http1Error::kMalformed},
      {"POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 99999999999999999999\r\n\r\n", Http1Error::kMalformed},
      {"POST / HTTP/1.1\r\nHost: h\r\nContent-Length : 1\r\n\r\n", Http1Error::kMalformed},
      {"GET / HTTP/1.1\r\n Host: h\r\n\r\n", Http1Error::kMalformed},
      {"GET / HTTP/1.1\r\nHost: h\rA: b\r\n\r\n", Http1Error::kMalformed},
      {"GET /a b HTTP/1.1\r\nHost: h\r\n\r\n", Http1Error::kMalformed},
      {"GET / HTTP/2.0\r\nHost: h\r\n\r\n", Http1Error::kMalformed},
      {"GET /\r\nHost: h\r\n\r\n", Http1Error::kMalformed},
      {"GET /" + std::string(2000, 'a') + " HTTP/1.1\r\nHost: h\r\n\r\n", Http1Error::kHeadersTooLarge},
      {"GET / HTTP/1.1\r\nHost: h\r\nA: " + std::string(2000, 'a') + "\r\n\r\n", Http1Error::kHeadersTooLarge},
      {"POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 101\r\n\r\n", Http1Error::kBodyTooLarge},
      {"POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n65\r\n" + std::string(101, 'a'),
       Http1Error::kBodyTooLarge},
  };
  for (const Case& c : cases) {
    Collector seen;
    Http1Parser parser(Http1Parser::Role::kServer, {.header_bytes = 1000, .body_bytes = 100}, &seen);
    FeedAll(parser, c.bytes, 64);
    EXPECT_EQ(parser.error(), c.error) << c.bytes;
  }
}

// A connection that is kept may carry any number of messages.
TEST(Http1, LimitsAreThoseOfOneMessage) {
  const std::string one = "POST / HTTP/1.1\r\nHost: h\r\nContent-Length: 60\r\n\r\n" + std::string(60, 'a');
  const std::string chunked =
      "POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n3c\r\n" + std::string(60, 'a') + "\r\n0\r\n\r\n";
  Collector seen;
  Http1Parser parser(Http1Parser::Role::kServer, {.header_bytes = 60, .body_bytes = 60}, &seen);
  FeedAll(parser, one + chunked + one + chunked, 1000);
  EXPECT_EQ(parser.error(), Http1Error::kNone);
  ASSERT_EQ(seen.messages.size(), 4u);
  for (const Message& message : seen.messages) EXPECT_EQ(message.body, std::string(60, 'a'));
}

TEST(Http1, LineBreakInAValueCannotEndTheHeader) {
  const std::string head = Http1ResponseHead(200, {{"location", "/a\r\nset-cookie: evil"}});
  EXPECT_EQ(head, "HTTP/1.1 200 OK\r\nlocation: /a  set-cookie: evil\r\n\r\n");
  EXPECT_EQ(Http1RequestHead("GET", "/", {{"a", std::string("b\0c\nd", 5)}}), "GET / HTTP/1.1\r\na: b c d\r\n\r\n");
}

TEST(Headers, MayStandSeveralTimes) {
  Headers headers{{"a", "1"}, {"b", "2"}, {"a", "3"}};
  EXPECT_EQ(headers.Get("a"), "1");
  EXPECT_EQ(headers.All("a"), (std::vector<std::string_view>{"1", "3"}));
  EXPECT_EQ(headers.Get("c"), "");
  EXPECT_FALSE(headers.Has("c"));
  headers.Set("a", "4");
  EXPECT_EQ(headers.All("a"), std::vector<std::string_view>{"4"});
  headers.Remove("b");
  EXPECT_EQ(headers.fields().size(), 1u);
}

TEST(Headers, ValuesStayValidWhileOthersChange) {
  Headers headers{{"a", "first"}};
  const std::string_view first = headers.Get("a");
  for (size_t size = 0; size < 700; size += 7) headers.Add("b", std::string(size, 'x'));
  headers.Set("a", first.substr(1));
  headers.Insert(0, "c", headers.Get("a"));
  const Headers moved = std::move(headers);
  EXPECT_EQ(first, "first");
  EXPECT_EQ(moved.fields().front(), Headers::Field("c", "irst"));
  EXPECT_EQ(moved.All("b").back(), std::string(693, 'x'));
}

TEST(Headers, ACopyHasItsOwnTexts) {
  Headers original{{"a", "1"}};
  Headers copy;
  copy = original;
  EXPECT_NE(copy.Get("a").data(), original.Get("a").data());
  original.SetValue(0, "2");
  EXPECT_EQ(original.Get("a"), "2");
  EXPECT_EQ(copy.Get("a"), "1");
}

TEST(ParseTarget, DecodesPathAndQuery) {
  auto target = ParseTarget("/api/v1/na%20me?labelSelector=a%3Db%2Cc&watch=True&empty&x=1+2");
  ASSERT_TRUE(target.ok());
  EXPECT_EQ(target->path, "/api/v1/na me");
  const std::vector<std::pair<std::string, std::string>> query = {
      {"labelSelector", "a=b,c"}, {"watch", "True"}, {"empty", ""}, {"x", "1 2"}};
  EXPECT_EQ(target->query, query);
  EXPECT_EQ(ParseTarget("http://h:1/p?q=1")->path, "/p");
  EXPECT_EQ(ParseTarget("https://h")->path, "/");
  EXPECT_EQ(ParseTarget("*")->path, "*");
  EXPECT_EQ(ParseTarget("/?a=1&&b=")->query.size(), 2u);
  for (const char* bad : {"", "?a=1", "/?%zz", "/?a=%zz"}) EXPECT_FALSE(ParseTarget(bad).ok()) << bad;
  EXPECT_FALSE(ParseTarget("/%zz").ok());
  EXPECT_FALSE(ParseTarget("relative").ok());
}

}  // namespace
}  // namespace kp::wire
