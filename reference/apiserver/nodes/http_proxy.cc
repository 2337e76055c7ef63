#include "reference/apiserver/nodes/http_proxy.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "reference/api/cidr.h"
#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/nodes/page_links.h"
#include "reference/apiserver/rest/media.h"
#include "reference/base/ipv4.h"
#include "reference/base/strings.h"
#include "reference/transport/http.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;
using TlsMode = transport::TlsOptions::Mode;

namespace {

// What follows ".../proxy", as it was written.
std::string_view TargetBehind(const Call& call) {
  std::string_view rest = call.request.target;
  // /api/v1/namespaces/NAMESPACE/pods/NAME/proxy or /api/v1/nodes/NAME/proxy
  const int segments = call.kind->namespaced ? 7 : 5;
  for (int segment = 0; segment < segments; ++segment) {
    const size_t end = rest.find_first_of("/?", 1);
    rest = end == std::string_view::npos ? "" : rest.substr(end);
  }
  return rest;
}

// Where links on the page lead from is its folder: without the last slash that would be the wrong one.
// Source: proxyRedirectsforRootPath of k8s.io/apimachinery pkg/util/proxy/upgradeaware.go.
bool LacksSlash(const Call& call) {
  const std::string& method = call.request.method;
  return !TargetBehind(call).starts_with('/') && (method == "GET" || method == "HEAD");
}

void SendToRoot(Call& call) {
  const std::string& target = call.request.target;
  const size_t end = std::min(target.find('?'), target.size());
  call.AnswerBytes(301, {{"location", target.substr(0, end) + "/" + target.substr(end)}}, "");
}

ApiStatus NoEndpoints(const ProxyName& wanted) {
  return ApiStatus::ServiceUnavailable("no endpoints available for service " + Quote(wanted.name));
}

// Those who write Endpoints must not be able to point the server at any address.
// Source: isValidAddress of kubernetes, pkg/registry/core/service/storage/storage.go.
bool IsAddressOfPod(const WatchCache& pods, const std::string& ns, const Value& address) {
  const Value& target = address["targetRef"];
  const WatchCache::Entry* pod = pods.Find(ns + "/" + target["name"].str());
  if (pod == nullptr || target["namespace"].AsString() != ns) return false;
  return std::ranges::any_of(pod->object["status"]["podIPs"].items(),
                             [&](const Value& own) { return own["ip"] == address["ip"]; });
}

Value WithPodsOnly(const WatchCache& pods, const std::string& ns, const Value& endpoints) {
  std::vector<Value> subsets;
  for (const Value& subset : endpoints["subsets"].items()) {
    std::vector<Value> addresses;
    for (const Value& address : subset["addresses"].items()) {
      if (IsAddressOfPod(pods, ns, address)) addresses.push_back(address);
    }
    subsets.push_back(subset.With("addresses", Value::Array(std::move(addresses))));
  }
  return endpoints.With("subsets", Value::Array(std::move(subsets)));
}

// The page of a pod on its way to a client.
class Page : public Relay {
 public:
  Page(SharedCall call, std::unique_ptr<transport::HttpClient> server, PageSource source)
      : Relay(std::move(call), std::move(server)), source_(std::move(source)) {}

  void OnHeaders(int status, const transport::Headers& headers) override {
    started_ = true;
    transport::Headers passed = PassedOn(headers);
    for (const char* side : {"credentials", "headers", "methods", "origin"}) {
      passed.Remove(std::string("access-control-allow-") + side);
    }
    if (const std::string location(passed.Get("location")); !location.empty()) {
      passed.Set("location", LinkThrough(source_, location));
    } else if (MediaTypeOf(passed.Get("content-type")) == "text/html" && passed.Get("content-encoding").empty()) {
      links_.emplace(source_);
    }
    Begin(status, std::move(passed));
  }
  void OnData(std::string_view bytes) override { links_ ? PassSome(links_->Feed(bytes)) : Pass(bytes); }
  // An answer that breaks off is reset, so that the client does not take it for whole.
  void OnEnd(const Status& status) override {
    if (!started_) {
      call_->Answer(ApiStatus::ServiceUnavailable("error trying to reach service: " + status.message()));
    } else if (status.ok()) {
      if (links_) PassSome(links_->End());
      call_->responder->End();
    } else if (call_->audit != nullptr) {
      call_->audit->Abort();
    }
    Finish();
  }

 private:
  void PassSome(const std::string& bytes) {
    if (!bytes.empty()) Pass(bytes);
  }

  const PageSource source_;
  std::optional<PageLinks> links_;  // of a page that has some
  bool started_ = false;
};

}  // namespace

ApiResult<ProxyName> ProxyName::Parse(std::string_view text) {
  const std::vector<std::string_view> parts = Split(text, ':');
  const bool scheme = parts.size() == 3;
  if (parts.size() > 3 || parts[scheme ? 1 : 0].empty() ||
      (scheme && !parts[0].empty() && parts[0] != "http" && parts[0] != "https")) {
    return ApiStatus::BadRequest("invalid proxy request " + Quote(text));
  }
  ProxyName out{.tls = scheme && parts[0] == "https", .name = std::string(parts[scheme ? 1 : 0]), .port = {}};
  if (parts.size() > 1) out.port = parts.back();
  return out;
}

ApiResult<std::string> ProxyAddress(const ProxyName& wanted, const Value& pod) {
  std::string port = wanted.port;
  for (const Value& container : pod["spec"]["containers"].items()) {
    for (const Value& listed : container["ports"].items()) {
      if (port.empty()) port = std::to_string(listed["containerPort"].AsInt());
    }
  }
  const std::string address = pod["status"]["podIP"].str();
  if (address.empty()) return ApiStatus::BadRequest("pod " + Quote(wanted.name) + " has no address yet");
  if (!IsProxyable(address)) return ApiStatus::BadRequest("address not allowed");
  if (port.empty()) port = wanted.tls ? "443" : "80";
  if (!ParseInt(port)) return ApiStatus::BadRequest("invalid port " + Quote(port));
  return address + ":" + port;
}

ApiResult<std::string> NodeProxyAddress(const ProxyName& wanted, const Value& node) {
  if (!ParseInt(wanted.port)) return ApiStatus::BadRequest("invalid port " + Quote(wanted.port));
  for (const Value& address : node["status"]["addresses"].items()) {
    if (address["type"].AsString() != "InternalIP") continue;
    if (!IsProxyable(address["address"].AsString())) break;
    return address["address"].str() + ":" + wanted.port;
  }
  return ApiStatus::BadRequest("address not allowed");
}

bool IsProxyable(std::string_view ip) {
  const std::optional<uint32_t> number = ParseIpv4(ip);
  if (!number) return false;
  const uint32_t first = *number >> 24;
  return *number != 0 && first != 127 && *number >> 16 != 0xa9fe && first < 224;  // 169.254.0.0/16: a link's
}

ApiResult<std::string> ProxyAddress(const ProxyName& wanted, const Value& service, const Value& endpoints,
                                    uint64_t choice) {
  std::string name = wanted.port;
  if (const auto number = ParseInt(wanted.port)) {
    const auto ports = service["spec"]["ports"].items();
    const auto* port = std::ranges::find(ports, Value(*number), [](const Value& each) { return each["port"]; });
    if (port == ports.end()) {
      return ApiStatus::ServiceUnavailable("no service port " + wanted.port + " found for service " +
                                           Quote(wanted.name));
    }
    name = (*port)["name"].str();
  }
  std::vector<std::string> found;
  for (const Value& subset : endpoints["subsets"].items()) {
    for (const Value& port : subset["ports"].items()) {
      if (port["name"].AsString() != name) continue;
      for (const Value& address : subset["addresses"].items()) {
        const std::optional<api::Ip> ip = api::Ip::Parse(address["ip"].AsString());
        if (ip) found.push_back(ip->WithPort(static_cast<uint16_t>(port["port"].AsInt())));
      }
    }
  }
  if (found.empty()) return NoEndpoints(wanted);
  return found[choice % found.size()];
}

HttpProxy::HttpProxy(runtime::Env& env, Storage& storage, const Kubelets& kubelets,
                     std::function<void(const runtime::Task&)> visit)
    : env_(env),
      storage_(storage),
      kubelets_(kubelets),
      visit_(std::move(visit)),
      random_(env.random().Fork("apiserver/proxy")),
      relays_(env) {}

bool HttpProxy::Knows(const RequestInfo& info) {
  return info.group.empty() && info.subresource == "proxy" &&
         (info.resource == "pods" || info.resource == "services" || info.resource == "nodes");
}

ApiResult<std::string> HttpProxy::AddressOf(const Call& call, const ProxyName& wanted) {
  const bool node = call.info.resource == "nodes";
  const std::string key = node ? wanted.name : call.info.ns + "/" + wanted.name;
  const WatchCache::Entry* object = storage_.Cache(*call.kind).Find(key);
  if (object == nullptr) return ApiStatus::NotFound("", call.info.resource, wanted.name);
  if (node) return NodeProxyAddress(wanted, object->object);
  if (call.info.resource == "pods") return ProxyAddress(wanted, object->object);
  const WatchCache::Entry* endpoints = storage_.Cache(api::BuiltinKind("", "v1", "Endpoints")).Find(key);
  if (endpoints == nullptr) return NoEndpoints(wanted);
  const WatchCache& pods = storage_.Cache(api::BuiltinKind("", "v1", "Pod"));
  return ProxyAddress(wanted, object->object, WithPodsOnly(pods, call.info.ns, endpoints->object), random_.Next());
}

bool HttpProxy::IsKubelet(const Call& call, const ProxyName& wanted) const {
  if (call.info.resource != "nodes") return false;
  // A bundled kubelet also serves the standard port, although its Node reports another one.
  if (wanted.port == "10250") return true;
  const ApiResult<std::string> kubelet = kubelets_.AddressOf(wanted.name);
  return wanted.port.empty() || (kubelet.ok() && kubelet->ends_with(":" + wanted.port));
}

// Source: ResourceLocation of kubernetes, pkg/registry/core/{node,pod}/strategy.go.
void HttpProxy::Serve(const SharedCall& call) {
  const ApiResult<ProxyName> wanted = ProxyName::Parse(call->info.name);
  if (!wanted.ok()) return call->Answer(wanted.error());
  const bool kubelet = IsKubelet(*call, *wanted);
  if (kubelet && !kubelets_.enabled()) {
    return call->Answer(ApiStatus::ServiceUnavailable("this apiserver has no client certificate for kubelets"));
  }
  const ApiResult<std::string> address = kubelet ? kubelets_.AddressOf(wanted->name) : AddressOf(*call, *wanted);
  if (!address.ok()) return call->Answer(address.error());
  if (LacksSlash(*call)) return SendToRoot(*call);
  transport::HttpClientOptions options{.endpoints = {*address}, .tls = {}, .http2 = false};
  if (kubelet) options.tls = kubelets_.tls();
  // The certificate of a pod is nobody's whom we know.
  else if (wanted->tls)
    options.tls = {.mode = kubelets_.enabled() ? kubelets_.tls().mode : TlsMode::kTls, .insecure = true};
  auto server = transport::HttpClient::Create(env_, options);
  if (!server.ok()) return call->Answer(ApiStatus::InternalError(server.status().message()));
  const transport::HttpRequest& request = call->request;
  const std::string behind(TargetBehind(*call));
  const PageSource source{.prefix = request.target.substr(0, request.target.size() - behind.size()),
                          .address = *address,
                          .asked_host = std::string(request.headers.Get("host"))};
  transport::Headers headers = PassedOn(request.headers);
  // Links on a compressed page could not be followed.
  if (headers.Get("accept").find("text/html") != std::string_view::npos) headers.Remove("accept-encoding");
  const runtime::Task start = [&] {
    relays_.Start(std::make_unique<Page>(call, std::move(*server), source),
                  {.method = request.method,
                   .target = (behind.starts_with('/') ? "" : "/") + behind,
                   .headers = std::move(headers),
                   .body = request.body});
  };
  // A pod is reached from the network of the pods; the connection stays where it is made.
  kubelet ? kubelets_.Reach(*address, start) : visit_(start);
}

}  // namespace kp::apiserver
