#include "reference/addons/balancer/request_head.h"

#include <gtest/gtest.h>

namespace kp::balancer {
namespace {

std::string Outcome(std::string_view received) {
  const Result<std::optional<RequestHead>> read = ReadRequestHead(received);
  if (!read.ok()) return read.status().message();
  const RequestHead head = read->value_or(RequestHead{"incomplete", ""});
  return head.path + "|" + head.forwarded;
}

TEST(RequestHead, EndsTheConnectionAfterOneRequest) {
  EXPECT_EQ(Outcome("POST /a?b HTTP/1.1\r\nCONNECTION: keep-alive\r\nHost: h\r\n\r\nbody"),
            "/a|POST /a?b HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\nbody");
  EXPECT_EQ(Outcome("GET / HTTP/1.0\r\n\r\n"), "/|GET / HTTP/1.0\r\nConnection: close\r\n\r\n");
  EXPECT_EQ(Outcome("GET / HTTP/1.1\r\nUpgrade: h2c\r\n\r\n"), "/|GET / HTTP/1.1\r\nConnection: close\r\n\r\n");
}

TEST(RequestHead, LeavesUpgradesAlone) {
  const std::string request = "GET /s HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n";
  EXPECT_EQ(Outcome(request), "/s|" + request);
}

TEST(RequestHead, WaitsForTheRest) {
  const std::string request = "GET / HTTP/1.1\r\nHost: h\r\n\r\n";
  for (size_t size = 0; size < request.size(); ++size) EXPECT_EQ(Outcome(request.substr(0, size)), "incomplete|");
}

TEST(RequestHead, RefusesOtherProtocolsAndEndlessHeads) {
  for (const char* other : {"\x16\x03\x01", "PRI * HTTP/2.0\r\n", "PING\r\n"}) {
    EXPECT_EQ(Outcome(other), "uri-hash needs HTTP/1 without TLS");
  }
  EXPECT_EQ(Outcome("GET /" + std::string(70'000, 'a')), "the head of the request is too long");
}

}  // namespace
}  // namespace kp::balancer
