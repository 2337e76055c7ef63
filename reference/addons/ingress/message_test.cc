#include "reference/addons/ingress/message.h"

#include <gmock/gmock.h>

namespace kp::ingress {
namespace {

std::string Resolved(const std::string& target, const wire::Headers& headers = {{"host", "x"}}) {
  Request request{.method = "GET", .target = target, .headers = headers};
  const auto destination = Resolve(request);
  return destination.ok() ? destination->host + " " + destination->path : destination.status().message();
}

TEST(Resolve, NormalizesThePath) {
  EXPECT_EQ(Resolved("/?a=/../%"), "x /");
  EXPECT_EQ(Resolved("/a//b/./c/"), "x /a/b/c/");
  EXPECT_EQ(Resolved("/public/%2e%2e%2Fadmin"), "x /admin");
  EXPECT_EQ(Resolved("/a/b/.."), "x /a/");
  EXPECT_EQ(Resolved("/.well-known/a%20b"), "x /.well-known/a b");
}

TEST(Resolve, FindsTheHost) {
  EXPECT_EQ(Resolved("/", {{"host", "Shop.Example.:8080"}}), "shop.example /");
  EXPECT_EQ(Resolved("/", {{"host", "[fd00::1]"}}), "[fd00::1] /");
  EXPECT_EQ(Resolved("http://other:1?q"), "other /");
  EXPECT_EQ(Resolved("/", {}), " /");
}

TEST(Resolve, RejectsBadRequests) {
  EXPECT_EQ(Resolved("/.."), "malformed path");
  EXPECT_EQ(Resolved("/%zz"), "malformed path");
  EXPECT_EQ(Resolved("x:443"), "malformed request target");
  EXPECT_EQ(Resolved("/a#/../b"), "malformed request target");
  EXPECT_EQ(Resolved("/", {{"host", "x"}, {"host", "y"}}), "more than one Host header");
  EXPECT_EQ(Resolved("/", {{"host", "x/y"}}), "malformed host");
  EXPECT_EQ(Resolved("/", {{"host", "x:y"}}), "malformed host");
}

TEST(HeadForBackend, DropsHopByHopHeadersButNeverTheFraming) {
  Request request{.method = "POST", .target = "/a?b", .length = 3};
  request.headers = {{"host", "x:8443"},         {"connection", "Private, content-length, host"},
                     {"private", "1"},           {"content-length", "3"},
                     {"expect", "100-continue"}, {"forwarded", "for=a"},
                     {"accept", "*/*"}};
  ASSERT_TRUE(Resolve(request).ok());
  EXPECT_EQ(
      HeadForBackend(request, {"10.0.0.7", true}),
      "POST /a?b HTTP/1.1\r\nhost: x:8443\r\naccept: */*\r\ncontent-length: 3\r\nx-forwarded-for: 10.0.0.7\r\n"
      "x-forwarded-host: x:8443\r\nx-forwarded-port: 8443\r\nx-forwarded-proto: https\r\nx-real-ip: 10.0.0.7\r\n\r\n");
}

TEST(HeadForBackend, AsksForNoUpgradeToHttp2) {
  Request request{.method = "GET", .target = "/", .headers = {{"upgrade", "websocket, H2C"}}, .upgrade = true};
  ASSERT_TRUE(Resolve(request).ok());
  EXPECT_THAT(HeadForBackend(request, {}), testing::Not(testing::HasSubstr("upgrade")));
}

TEST(HttpDate, IsThatOfTheRfc) {
  EXPECT_EQ(HttpDate(*ParseRfc3339("1994-11-06T08:49:37Z")), "Sun, 06 Nov 1994 08:49:37 GMT");
}

}  // namespace
}  // namespace kp::ingress
