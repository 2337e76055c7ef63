#include "reference/apiserver/rest/documents.h"

#include <set>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/openapi/discovery.h"
#include "reference/api/openapi/openapi_v2.h"
#include "reference/apiserver/rest/encode.h"
#include "reference/apiserver/rest/media.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/random.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

// Source: k8s.io/apimachinery/pkg/version/types.go, Info.
constexpr int kFirstToTellEmulation = 33;

std::string Hash(std::string_view text) {
  const uint64_t hash = StableHash(text);
  return HexEncode(std::string_view(reinterpret_cast<const char*>(&hash), sizeof hash));
}

// "v2" or "v2beta1" when the client takes the aggregated form before the plain one.
std::string AggregatedVersion(std::string_view accept) {
  for (const MediaRange& range : ParseAccept(accept)) {
    if (range.type != "application/json") continue;
    if (range.Parameter("as").empty()) return "";
    if (range.Parameter("g") != "apidiscovery.k8s.io" || range.Parameter("as") != "APIGroupDiscoveryList") continue;
    const std::string version(range.Parameter("v"));
    if (version == "v2" || version == "v2beta1") return version;
  }
  return "";
}

// A 304 without body when the client holds the same document.
void AnswerTagged(Call& call, transport::Headers headers, const std::string& etag, std::string body) {
  headers.Add("etag", "\"" + etag + "\"");
  headers.Add("vary", "Accept");
  const bool known = call.request.headers.Get("if-none-match").find(etag) != std::string_view::npos;
  call.AnswerBytes(known ? 304 : 200, std::move(headers), known ? "" : std::move(body));
}

// An older release that is played is told in all fields: clients look at any of them to learn what they can use.
Value VersionInfo(int release, const std::string& architecture) {
  const Value info = api::Obj({{"major", kKubernetesMajor},
                               {"minor", std::to_string(release)},
                               {"gitVersion", KubernetesVersion(release) + "+kubeproof"},
                               {"gitCommit", "0000000000000000000000000000000000000000"},
                               {"gitTreeState", "clean"},
                               {"buildDate", "2025-01-01T00:00:00Z"},
                               {"goVersion", "none"},
                               {"compiler", "g++"},
                               {"platform", "linux/" + architecture}});
  if (release < kFirstToTellEmulation) return info;
  return info.With("emulationMajor", kKubernetesMajor)
      .With("emulationMinor", std::to_string(release))
      .With("minCompatibilityMajor", kKubernetesMajor)
      .With("minCompatibilityMinor", std::to_string(release - 1));
}

}  // namespace

// Sorted, as upstream's are.
Value Documents::Paths() const {
  std::set<std::string> paths = {"/api",        "/apis",       "/healthz", "/livez",  "/metrics",
                                 "/openapi/v2", "/openapi/v3", "/readyz",  "/version"};
  paths.insert(others_.begin(), others_.end());
  for (const api::GroupVersion& group_version : registry_.group_versions()) {
    if (group_version.group.empty()) paths.insert("/" + api::OpenApiPath(group_version));
  }
  const Value groups = directory_.Groups(api::ApiGroupListDocument(registry_));
  for (const Value& group : groups["groups"].items()) {
    const std::string path = "/apis/" + group["name"].str();
    paths.insert(path);
    for (const Value& version : group["versions"].items()) paths.insert(path + "/" + version["version"].str());
  }
  return api::Obj({{"paths", Value::Array(std::vector<Value>(paths.begin(), paths.end()))}});
}

bool Documents::Serve(Call& call) {
  const std::string& path = call.info.path;
  if (path == "/") {
    call.AnswerValue(200, Paths());
    return true;
  }
  if (path == "/version") {
    call.AnswerValue(200, VersionInfo(registry_.release(), architecture_));
    return true;
  }
  if (path.starts_with("/openapi/")) return ServeOpenApi(call);
  return ServeDiscovery(call);
}

const Documents::Cached& Documents::Kept(const std::string& key, const std::function<std::string()>& make) {
  if (std::exchange(made_of_, directory_.generation()) != directory_.generation()) made_.clear();
  Cached& kept = made_[key];
  if (kept.body.empty()) {
    kept.body = make();
    kept.etag = Hash(kept.body);
  }
  return kept;
}

void Documents::ServeAggregated(Call& call, const std::string& version) {
  const bool is_core = call.info.path == "/api";
  const Cached& document = Kept(call.info.path + version, [&] {
    return api::ToJson(is_core ? api::AggregatedCoreDiscovery(registry_, version)
                               : directory_.Discovery(api::AggregatedGroupsDiscovery(registry_, version)));
  });
  AnswerTagged(call, {{"content-type", api::AggregatedContentType(version)}}, document.etag, document.body);
}

// In the old form; nothing for other paths.
std::optional<Value> Documents::DiscoveryDocument(const std::string& path) const {
  const std::vector<std::string_view> parts = Split(std::string_view(path).substr(1), '/');
  if (path == "/api") return api::ApiVersionsDocument(server_address_);
  if (path == "/apis") return directory_.Groups(api::ApiGroupListDocument(registry_));
  if (parts.size() == 2 && parts[0] == "api") {
    return api::ApiResourceListDocument(registry_, {"", std::string(parts[1])});
  }
  if (parts.size() == 2 && parts[0] == "apis") {
    return directory_.Group(api::ApiGroupListDocument(registry_), parts[1]);
  }
  if (parts.size() == 3 && parts[0] == "apis") {
    return api::ApiResourceListDocument(registry_, {std::string(parts[1]), std::string(parts[2])});
  }
  return std::nullopt;
}

bool Documents::ServeDiscovery(Call& call) {
  const std::string& path = call.info.path;
  if (path == "/api" || path == "/apis") {
    const std::string version = AggregatedVersion(call.request.headers.Get("accept"));
    if (!version.empty()) {
      ServeAggregated(call, version);
      return true;
    }
  }
  std::optional<Value> document = DiscoveryDocument(path);
  if (!document) return false;
  const std::optional<MediaForm> form = Negotiate(call.request, Answer::kStatus);
  if (!form) {
    const std::string_view accept = call.request.headers.Get("accept");
    call.Answer(api::ApiStatus::NotAcceptable(AcceptableTypes(accept, Answer::kStatus)));
    return true;
  }
  // APIVersions names no version of its own in JSON; in protobuf that is how it is found.
  if (form->syntax == Syntax::kProtobuf) document = document->With("apiVersion", "v1");
  const std::string body = Print(*form, *document);
  AnswerTagged(call, {{"content-type", form->ContentType()}}, Hash(body), body);
  return true;
}

// Of the two forms the one that is asked for; JSON unless it is the other.
void Documents::ServeOpenApiV2(Call& call) {
  const bool binary = call.request.headers.Get("accept").find("proto-openapi.spec.v2") != std::string_view::npos;
  const Cached& made = Kept(binary ? "openapi/v2 binary" : "openapi/v2", [&] {
    const Value document = directory_.OpenApi(api::OpenApiV2Document(registry_));
    return binary ? api::EncodeOpenApiV2(document) : api::ToJson(document);
  });
  const std::string type(binary ? api::kOpenApiV2MediaType : "application/json");
  AnswerTagged(call, {{"content-type", type}}, made.etag, made.body);
}

bool Documents::ServeOpenApi(Call& call) {
  std::string_view path = call.info.path;
  if (path == "/openapi/v2") {
    ServeOpenApiV2(call);
    return true;
  }
  if (path == "/openapi/v3") {
    const Cached& index = Kept("openapi/v3", [&] {
      const Result<Value> own = api::ParseJson(openapi_.Index());
      CHECK(own.ok()) << "this server wrote it";
      return api::ToJson(directory_.OpenApiIndex(*own));
    });
    AnswerTagged(call, {{"content-type", "application/json"}}, index.etag, index.body);
    return true;
  }
  const api::OpenApi::Document* document = ConsumePrefix(path, "/openapi/v3/") ? openapi_.Find(path) : nullptr;
  if (!document) return false;
  transport::Headers headers{{"content-type", "application/json"}};
  // The URL of the index holds the hash, so what it names never changes.
  if (const std::string_view hash = call.request.Query("hash"); !hash.empty()) {
    if (hash != document->hash) {
      call.AnswerBytes(301, {{"location", call.info.path + "?hash=" + document->hash}}, "");
      return true;
    }
    headers.Add("cache-control", "public, immutable");
    headers.Add("expires", "Fri, 31 Dec 2100 23:59:59 GMT");
  }
  AnswerTagged(call, std::move(headers), document->hash, document->json);
  return true;
}

}  // namespace kp::apiserver
