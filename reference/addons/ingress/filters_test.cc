#include "reference/addons/ingress/filters.h"

#include <gtest/gtest.h>

namespace kp::ingress {
namespace {

std::string WithPrefix(const std::string& target, const std::string& prefix, const std::string& replacement) {
  Request request{.method = "GET", .target = target};
  return ChangePath({.is_of_prefix = true, .replacement = replacement}, target, Resolve(request)->path, prefix);
}

TEST(ChangePath, ReplacesWholeElements) {
  EXPECT_EQ(WithPrefix("/old/a?b=/c", "/old", "/new/"), "/new/a?b=/c");
  EXPECT_EQ(WithPrefix("/old", "/old", "/new"), "/new");
  EXPECT_EQ(WithPrefix("/old/", "/old", "/new"), "/new/");
  EXPECT_EQ(WithPrefix("/old?a", "/old", ""), "/?a");
  EXPECT_EQ(WithPrefix("/old/a", "/old", "/"), "/a");
  EXPECT_EQ(WithPrefix("/a", "", "/new"), "/new/a");
}

TEST(ChangePath, KeepsTheEscapesOfTheRest) { EXPECT_EQ(WithPrefix("/%6Fld/a%2Fb", "/old", "/new"), "/new/a%2Fb"); }

TEST(ChangePath, StaysBelowTheNewPrefix) {
  EXPECT_EQ(WithPrefix("/old/../old/a%20b", "/old", "/new"), "/new/a%20b");
  EXPECT_EQ(WithPrefix("/old/%2e%2e/old/a", "/old", "/new"), "/new/a");
  EXPECT_EQ(WithPrefix("/old%2Fa", "/old", "/new"), "/new/a");
}

TEST(LocationOf, LeavesOutThePortOfTheScheme) {
  const Redirect origin{"http", "a.x", 8080};
  EXPECT_EQ(LocationOf({}, origin, "/p?q"), "http://a.x:8080/p?q");
  EXPECT_EQ(LocationOf({.scheme = "http"}, origin, "/"), "http://a.x/");
  EXPECT_EQ(LocationOf({.scheme = "https", .port = 80}, origin, "/"), "https://a.x:80/");
  EXPECT_EQ(LocationOf({.host = "b.x", .port = 80}, origin, "/"), "http://b.x/");
}

bool Allows(const std::string& allowed, const std::string& origin) {
  wire::Headers headers{{"access-control-allow-origin", "*"}};
  CorsHeaders({.origins = {allowed}}, {.method = "GET", .headers = {{"origin", origin}}}).ApplyTo(headers);
  return headers.Has("access-control-allow-origin");
}

TEST(CorsHeaders, AllowOnlyTheSchemeHostAndPortOfAnOrigin) {
  EXPECT_TRUE(Allows("https://*.shop.x", "https://a.b.shop.x"));
  EXPECT_TRUE(Allows("https://shop.x:443", "https://shop.x"));
  EXPECT_TRUE(Allows("*", "http://any.x:1"));
  for (const char* origin : {"https://shop.x", "https://ashop.x", "http://a.shop.x", "https://a.shop.x:8443"}) {
    EXPECT_FALSE(Allows("https://*.shop.x", origin)) << origin;
  }
  EXPECT_FALSE(Allows("https://*", "https://shop.x:8443"));
}

TEST(CorsHeaders, NameWhatAPreflightAsksForInPlaceOfAWildcard) {
  const Request request{.method = "OPTIONS",
                        .headers = {{"origin", "http://a.x"}, {"access-control-request-method", "PUT"}}};
  const Cors cors{.origins = {"*"}, .methods = "*", .headers = "*", .exposed = "*", .credentials = true};
  const wire::Headers set = CorsHeaders(cors, request).set;
  EXPECT_EQ(set.Get("access-control-allow-origin"), "http://a.x");
  EXPECT_EQ(set.Get("access-control-allow-methods"), "PUT");
  EXPECT_FALSE(set.Has("access-control-allow-headers") || set.Has("access-control-expose-headers"));
}

}  // namespace
}  // namespace kp::ingress
