#include "conformance/engine/permission.h"

#include <algorithm>

#include "reference/api/schema.h"
#include "reference/apiserver/rest/request_info.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr char kRbacGroup[] = "rbac.authorization.k8s.io";
constexpr char kCertificatesGroup[] = "certificates.k8s.io";

transport::HttpRequest HttpRequestOf(std::string_view method, std::string_view target) {
  transport::HttpRequest request;
  request.method = method;
  const size_t question = target.find('?');
  request.path = target.substr(0, question);
  if (question == std::string_view::npos) return request;
  for (const std::string_view pair : Split(target.substr(question + 1), '&')) {
    const size_t equals = pair.find('=');
    request.query.emplace_back(pair.substr(0, equals), equals == std::string_view::npos ? "" : pair.substr(equals + 1));
  }
  return request;
}

// The documents below these paths depend on the cluster's APIs.
std::string PathPattern(const std::string& path, std::string_view mark) {
  for (const std::string prefix : {"/api/", "/apis/", "/openapi/"}) {
    if (path.starts_with(prefix)) return prefix + "*";
  }
  const size_t made_up = path.find(mark);
  return made_up == std::string::npos ? path : path.substr(0, made_up) + "*";
}

}  // namespace

std::string Permission::ToString() const {
  if (group == "*" && resource == "*") return verb + " all resources";
  const size_t slash = IsPath() ? std::string::npos : resource.find('/');
  const std::string subresource = slash == std::string::npos ? "" : resource.substr(slash);
  return verb + " " + resource.substr(0, slash) + (group.empty() ? "" : "." + group) + subresource +
         (ns.empty() || ns == kTestNamespace ? "" : " in " + ns);
}

std::string Serialize(const Permission& permission) {
  return Join({permission.verb, permission.group, permission.resource, permission.ns}, "\t");
}

Permission ParsePermission(std::string_view line) {
  std::vector<std::string_view> parts = Split(line, '\t');
  parts.resize(4);
  return {std::string(parts[0]), std::string(parts[1]), std::string(parts[2]), std::string(parts[3])};
}

ApiRequest ParseApiRequest(std::string_view method, std::string_view target, std::string_view mark) {
  const apiserver::RequestInfo info = apiserver::ParseRequestInfo(HttpRequestOf(method, target));
  if (!info.is_resource) {
    std::string_view api = info.path;
    const bool is_discovery = ConsumePrefix(api, "/apis/") || ConsumePrefix(api, "/openapi/v3/apis/");
    return {{info.verb, "", PathPattern(info.path, mark)}, is_discovery ? std::string(api) : ""};
  }
  const auto is_made_up = [&](const std::string& name) { return name.find(mark) != std::string::npos; };
  const std::string resource = is_made_up(info.resource) ? "*" : info.resource;
  return {{info.verb, is_made_up(info.group) ? "*" : info.group,
           resource + (info.subresource.empty() ? "" : "/" + info.subresource),
           is_made_up(info.ns) ? std::string(kTestNamespace) : info.ns},
          api::GroupVersion{info.group, info.version}.ToString() + "/" + info.resource};
}

// Sources: the pages of kubernetes.io on RBAC ("Privilege escalation prevention"), on certificate signing requests
// ("Authorization") and on hardening dynamic resource allocation.
std::vector<Permission> ImpliedBy(const Permission& permission) {
  const auto& [verb, group, resource, ns] = permission;
  // A WebSocket is opened by GET, and since 1.35 needs both verbs.
  const bool is_stream = resource == "pods/exec" || resource == "pods/attach" || resource == "pods/portforward";
  if (is_stream) return {{"create", group, resource, ns}, {"get", group, resource, ns}};
  if (verb != "create" && verb != "update" && verb != "patch") return {};
  if (group == kRbacGroup && resource.ends_with("roles")) return {{"escalate", group, resource, ns}};
  if (group == kRbacGroup && resource == "clusterrolebindings") return {{"bind", group, "clusterroles"}};
  if (group == kRbacGroup) return {{"bind", group, "clusterroles", ns}, {"bind", group, "roles", ns}};
  if (resource == "certificatesigningrequests/approval") return {{"approve", kCertificatesGroup, "signers"}};
  if (group == kCertificatesGroup && resource.ends_with("requests/status")) return {{"sign", group, "signers"}};
  if (resource == "clustertrustbundles") return {{"attest", kCertificatesGroup, "signers"}};
  if (resource == "resourceclaims/status") {
    return {{verb, group, "resourceclaims/binding"}, {"arbitrary-node:" + verb, group, "resourceclaims/driver", ns}};
  }
  return {};
}

}  // namespace kp::conformance
