#include "reference/apiserver/rest/request_info.h"

#include <gtest/gtest.h>

#include "reference/apiserver/test_request.h"
#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

struct Case {
  const char* method;
  const char* path;
  const char* query;
  const char* read;  // verb group/version ns resource/name/subresource
};

std::string Describe(const RequestInfo& info) {
  if (!info.is_resource) return info.verb + " " + info.path;
  return info.verb + " " + info.group + "/" + info.version + " " + info.ns + " " + info.resource + "/" + info.name +
         "/" + info.subresource;
}

TEST(RequestInfo, ReadsPathsAsUpstreamDoes) {
  const Case cases[] = {
      {"GET", "/version", "", "get /version"},
      {"GET", "/version/", "", "get /version"},
      {"GET", "/", "", "get /"},
      {"GET", "/api", "", "get /api"},
      {"GET", "/api/v1", "", "get /api/v1"},
      {"GET", "/apis/apps/v1", "", "get /apis/apps/v1"},
      {"GET", "/api/v1/namespaces", "", "list /v1  namespaces//"},
      {"GET", "/api/v1/namespaces/n", "", "get /v1 n namespaces/n/"},
      {"PUT", "/api/v1/namespaces/n/finalize", "", "update /v1 n namespaces/n/finalize"},
      {"GET", "/api/v1/namespaces/n/status", "", "get /v1 n namespaces/n/status"},
      {"GET", "/api/v1/namespaces/n/pods", "", "list /v1 n pods//"},
      {"GET", "/api/v1/namespaces/n/pods", "watch=true", "watch /v1 n pods//"},
      {"GET", "/api/v1/namespaces/n/pods", "watch=True", "watch /v1 n pods//"},
      {"GET", "/api/v1/namespaces/n/pods", "watch=1", "watch /v1 n pods//"},
      {"GET", "/api/v1/namespaces/n/pods", "watch=false", "list /v1 n pods//"},
      {"GET", "/api/v1/watch/pods", "", "watch /v1  pods//"},
      {"GET", "/api/v1/watch/namespaces/n/pods/p", "", "watch /v1 n pods/p/"},
      {"POST", "/api/v1/namespaces/n/pods", "", "create /v1 n pods//"},
      {"POST", "/api/v1/namespaces/n/pods/p/binding", "", "create /v1 n pods/p/binding"},
      {"DELETE", "/api/v1/namespaces/n/pods", "", "deletecollection /v1 n pods//"},
      {"DELETE", "/api/v1/namespaces/n/pods/p", "", "delete /v1 n pods/p/"},
      {"PATCH", "/apis/apps/v1/namespaces/n/deployments/d/scale", "", "patch apps/v1 n deployments/d/scale"},
      {"GET", "/apis/apps/v1/deployments", "", "list apps/v1  deployments//"},
      {"GET", "/api/v1/nodes/n1", "", "get /v1  nodes/n1/"},
      {"HEAD", "/api/v1/nodes/n1", "", "get /v1  nodes/n1/"},
      {"HEAD", "/api/v1/nodes", "", "list /v1  nodes//"},
      {"GET", "/version//", "", "get /version"},
      {"GET", "/apis/apps", "", "get /apis/apps"},
      {"GET", "/other/v1/pods", "", "get /other/v1/pods"},
      {"GET", "/api/v1/namespaces/n/pods", "watch=0", "list /v1 n pods//"},
      {"GET", "/api/v1/namespaces/n/status/a", "", "get /v1 n status/a/"},
      {"GET", "/api/v1/watch", "", "list /v1  watch//"},
      {"HEAD", "/api/v1/watch/pods", "", "watch /v1  pods//"},
      {"POST", "/api/v1/watch/pods", "", "create /v1  pods//"},
      {"OPTIONS", "/api/v1/pods", "", "options /v1  pods//"},
  };
  for (const Case& c : cases) {
    transport::HttpRequest request{.method = c.method, .path = c.path};
    const std::vector<std::string_view> pair = Split(c.query, '=');
    if (pair.size() == 2) request.query.emplace_back(pair[0], pair[1]);
    EXPECT_EQ(Describe(ParseRequestInfo(request)), c.read) << c.method << " " << c.path;
  }
}

TEST(RequestInfo, KeepsWhatFollowsASubresource) {
  const std::string proxy = "/api/v1/namespaces/n/pods/p/proxy";
  EXPECT_EQ(ParseRequestInfo(RequestOf("GET", proxy)).rest, "");
  EXPECT_EQ(ParseRequestInfo(RequestOf("GET", proxy + "/x")).rest, "x");
  EXPECT_EQ(ParseRequestInfo(RequestOf("GET", proxy + "/x/y/z")).rest, "x/y/z");
}

TEST(RequestInfo, FieldSelectorByNameIsAuthorizedAsThatName) {
  const struct {
    const char* method;
    const char* target;
    const char* name;
  } cases[] = {
      {"GET", "secrets?fieldSelector=type=Opaque,metadata.name=x", "x"},
      {"GET", "secrets?fieldSelector=+metadata.name==x+", "x"},
      {"GET", "secrets?fieldSelector=metadata.name=,metadata.name=x", "x"},
      {"GET", "secrets?fieldSelector=metadata.name!=x", ""},
      {"GET", "secrets?fieldSelector=metadata.name=x&watch=true", "x"},
      {"DELETE", "secrets?fieldSelector=metadata.name=x", ""},
      {"POST", "secrets?fieldSelector=metadata.name=x", ""},
      {"GET", "secrets/y?fieldSelector=metadata.name=x", "y"},
  };
  for (const auto& c : cases) {
    const RequestInfo info = ParseRequestInfo(RequestOf(c.method, std::string("/api/v1/namespaces/n/") + c.target));
    EXPECT_EQ(info.authorized_name, c.name) << c.method << " " << c.target;
  }
}

TEST(RequestInfo, NumbersOfTheQueryAreNumbers) {
  const transport::HttpRequest request = RequestOf("GET", "/?limit=5&none=&timeoutSeconds=5s");
  EXPECT_EQ(*QueryNumber(request, "limit"), 5);
  EXPECT_EQ(*QueryNumber(request, "none"), std::nullopt);
  EXPECT_EQ(*QueryNumber(request, "other"), std::nullopt);
  EXPECT_EQ(QueryNumber(request, "timeoutSeconds").error().code(), 400);
}

}  // namespace
}  // namespace kp::apiserver
