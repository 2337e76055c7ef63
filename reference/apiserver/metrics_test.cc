#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "reference/apiserver/test_server.h"
#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

using testing::HasSubstr;

constexpr char kSecrets[] = "/api/v1/namespaces/default/secrets";

std::string Labels(const std::string& verb) {
  const std::string scope = verb == "POST" || verb == "GET" ? "resource" : "namespace";
  return R"(component="apiserver",dry_run="",group="",resource="secrets",scope=")" + scope +
         R"(",subresource="",verb=")" + verb + R"(",version="v1"})";
}

std::string Total(const std::string& verb, int code) {
  return "apiserver_request_total{code=\"" + std::to_string(code) + "\"," + Labels(verb);
}

// https://prometheus.io/docs/instrumenting/exposition_formats/#comments-help-text-and-type-information
TEST(Metrics, AreDescribedBeforeTheirValues) {
  TestServer t;
  t.Do("GET", kSecrets);  // metrics without samples are left out
  const auto reply = t.Do("GET", "/metrics");
  EXPECT_TRUE(reply->headers.Get("content-type").starts_with("text/plain; version=0.0.4"));
  std::set<std::string> helped;
  std::set<std::string> typed;
  for (const std::string_view line : Split(reply->body, '\n')) {
    if (line.empty()) continue;
    const std::vector<std::string_view> words = Split(line, ' ');
    if (words[0] == "#") {
      const std::string name(words[2]);
      EXPECT_TRUE((words[1] == "HELP" ? helped : typed).insert(name).second) << name << " is described twice";
      continue;
    }
    std::string_view name = line.substr(0, line.find_first_of("{ "));
    for (std::string_view part : {"_sum", "_count", "_bucket"}) {
      if (name.ends_with(part)) name.remove_suffix(part.size());
    }
    EXPECT_TRUE(helped.contains(std::string(name)) && typed.contains(std::string(name))) << line;
  }
  EXPECT_GE(typed.size(), 5U);
}

TEST(Metrics, CountRequestsByWhatTheyAskedForAndTheirAnswer) {
  TestServer t;
  t.Do("POST", kSecrets, R"({"metadata":{"name":"a"}})");
  t.Do("POST", kSecrets, R"({"metadata":{"name":"a"}})");
  t.Do("GET", kSecrets);
  t.Do("GET", std::string(kSecrets) + "?resourceVersion=99999");
  t.env.Run(3s);  // the version may still come
  t.Do("GET", std::string(kSecrets) + "/of-any-name");
  t.Do("GET", "/api/v1/namespaces/default/whatever");
  t.Do("GET", std::string(kSecrets) + "/a/whatever");
  const std::string text = t.Do("GET", "/metrics")->body;
  for (const auto& [verb, code] : {std::pair("POST", 201), {"POST", 409}, {"LIST", 200}, {"LIST", 504}, {"GET", 404}}) {
    EXPECT_THAT(text, HasSubstr(Total(verb, code) + " 1\n"));
  }
  EXPECT_THAT(text, HasSubstr("apiserver_request_duration_seconds_count{" + Labels("POST") + " 2\n"));
  EXPECT_THAT(text, HasSubstr("apiserver_request_duration_seconds_sum{" + Labels("LIST") + " 3\n"));
  EXPECT_THAT(text, Not(HasSubstr("whatever"))) << "what is not served has no series";
}

TEST(Metrics, HaveNothingOfWhatIsNotStored) {
  TestServer t;
  const std::string text = t.Do("GET", "/metrics")->body;
  for (const char* none : {"", "bindings", "scales", "deleteoptions", "tokenreviews"}) {
    EXPECT_THAT(text, Not(HasSubstr("{resource=\"" + std::string(none) + "\"}")));
  }
}

TEST(Metrics, TellOfWatchesAndObjects) {
  TestServer t;
  const auto line = [&](const std::string& name) {
    const std::string text = t.Do("GET", "/metrics")->body;
    const size_t at = text.find(name + R"({resource="secrets"})");
    return at == std::string::npos ? ""
                                   : text.substr(at + name.size() + 21, text.find('\n', at) - at - name.size() - 21);
  };
  EXPECT_EQ(line("apiserver_storage_objects"), "0");
  EXPECT_EQ(line("apiserver_registered_watchers"), "0");
  t.Do("POST", kSecrets, R"({"metadata":{"name":"a"}})");
  const auto watch = t.Do("GET", std::string(kSecrets) + "?watch=true");
  EXPECT_THAT(t.Do("GET", "/metrics")->body, HasSubstr(Total("WATCH", 200) + " 1\n"));
  EXPECT_EQ(line("apiserver_storage_objects"), "1");
  EXPECT_EQ(line("apiserver_registered_watchers"), "1");
  EXPECT_EQ(line("apiserver_store_watches"), "1");
  EXPECT_THAT(t.Do("GET", "/metrics")->body, Not(HasSubstr("duration_seconds_count{" + Labels("WATCH"))))
      << "a watch takes as long as its client likes";
  watch->Disconnect();
  t.env.Run();
  EXPECT_EQ(line("apiserver_registered_watchers"), "0");
}

}  // namespace
}  // namespace kp::apiserver
