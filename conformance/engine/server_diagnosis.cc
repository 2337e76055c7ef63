#include "conformance/engine/server_diagnosis.h"

#include "conformance/guest/health/api_server.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/client/refusal.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::conformance {

std::string DiagnoseApiServer(const client::KubeClientOptions& options) {
  runtime::posix::PosixEnv env({.name = "kubeproof"});
  const auto client = client::KubeClient::Create(env, options);
  if (!client.ok()) return "";
  const auto get = [&](const char* target) {
    return fixtures::AwaitResponse<transport::HttpResponse>(
        env, 10s, [&](auto done) { (*client)->Raw("GET", target, "", "*/*", "", done); });
  };
  const auto ready = get("/readyz?verbose");
  if (!ready.ok()) {
    // text of: OpenSSL
    if (ready.error().message().find("certificate: certificate has expired") == std::string::npos) return "";
    return "the API server's certificate or its CA has expired; the time here is " + FormatRfc3339(env.Wall());
  }
  const std::vector<std::string> failing = health::FailingItems(ready->body);
  if (ready->status == 500 && !failing.empty()) {
    return "the API server is not ready: /readyz fails for " + health::Enumerate(failing);
  }
  // Only a Status shows that the error is the API server's, and not that of a proxy.
  const auto list = get("/api/v1/namespaces?limit=1");
  if (!list.ok() || list->status < 500 || list->body.find("\"Status\"") == std::string::npos) return "";
  return "the API server fails to read objects: " + client::RefusalOf(*list).message();
}

}  // namespace kp::conformance
