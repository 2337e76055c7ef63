#include <gtest/gtest.h>

#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

// Status and text.
std::string Ask(TestServer& t, const std::string& target) {
  const auto reply = t.Do("GET", target);
  return std::to_string(reply->status) + " " + reply->body;
}

// https://kubernetes.io/docs/reference/using-api/health-checks/
TEST(Health, ReportsEachCheckToThoseWhoAsk) {
  TestServer t;
  const std::string own = "[+]poststarthook/rbac/bootstrap-roles ok\n";
  EXPECT_EQ(Ask(t, "/readyz"), "200 ok");
  EXPECT_EQ(Ask(t, "/readyz?verbose"),
            "200 [+]ping ok\n[+]etcd ok\n[+]informer-sync ok\n" + own + "readyz check passed\n");
  EXPECT_EQ(Ask(t, "/livez?verbose"), "200 [+]ping ok\n[+]etcd ok\n" + own + "livez check passed\n");
  EXPECT_EQ(Ask(t, "/healthz?verbose&exclude=etcd&exclude=a"),
            "200 [+]ping ok\n[+]etcd excluded: ok\n" + own +
                "warn: some health checks cannot be excluded: no matches for \"a\"\nhealthz check passed\n");
}

TEST(Health, SaysWhichCheckFails) {
  TestServer t;
  t.store->failure = Status(Code::kUnavailable, "connection lost");
  EXPECT_EQ(Ask(t, "/livez"),
            "500 [+]ping ok\n[-]etcd failed: reason withheld\n[+]poststarthook/rbac/bootstrap-roles ok\n"
            "livez check failed\n");
  EXPECT_EQ(Ask(t, "/livez?exclude=etcd"), "200 ok");
  EXPECT_EQ(Ask(t, "/livez/etcd"), "500 internal server error: connection lost\n");
  EXPECT_EQ(Ask(t, "/livez/ping"), "200 ok");
}

TEST(Health, CountsTheResultsOfEachCheck) {
  TestServer t;
  Ask(t, "/livez");
  t.store->failure = Status(Code::kUnavailable, "connection lost");
  Ask(t, "/livez");
  const std::string page = Ask(t, "/metrics/slis");
  for (const char* sample : {R"(kubernetes_healthcheck{name="etcd",type="livez"} 0)",
                             R"(kubernetes_healthchecks_total{name="etcd",status="error",type="livez"} 1)",
                             R"(kubernetes_healthchecks_total{name="ping",status="success",type="livez"} 2)"}) {
    EXPECT_NE(page.find(sample), std::string::npos) << sample << page;
  }
}

TEST(Health, ChecksHavePathsOfTheirOwn) {
  TestServer t;
  EXPECT_EQ(Ask(t, "/readyz/informer-sync"), "200 ok");
  EXPECT_EQ(Ask(t, "/readyz/poststarthook/rbac/bootstrap-roles"), "200 ok");
  for (const char* none : {"/livez/informer-sync", "/livez/other", "/livezz"}) {
    EXPECT_TRUE(Ask(t, none).starts_with("404 ")) << none;
  }
}

}  // namespace
}  // namespace kp::apiserver
