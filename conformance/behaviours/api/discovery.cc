// What the server says about itself: groups, resources, schemas, version, health.
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "reference/base/strings.h"

namespace kp::conformance {

namespace {

std::set<std::string> Texts(const Value& list) {
  std::set<std::string> out;
  for (const Value& item : list.items()) out.insert(item.str());
  return out;
}

const Value& Named(const Value& list, std::string_view key, std::string_view name) {
  for (const Value& item : list.items()) {
    if (item[key].AsString() == name) return item;
  }
  static const auto* null = new Value();
  return *null;
}

constexpr const char* kAggregated =
    "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json";

}  // namespace

BEHAVIOUR("api/discovery/lists-versions-groups-and-resources") {
  t.Cite("14abc6ad6d 64babdaa76 a32399100d a486389321");
  Value core = MustSend(t, "GET", "/api", 200).body;
  t.ExpectEq(core["kind"], "APIVersions", "kind of /api");
  t.Expect(Texts(core["versions"]).contains("v1"), "/api names v1");
  t.Cite("14abc6ad6d 64babdaa76 85c1a9964c c804edb89e");
  Value groups = MustSend(t, "GET", "/apis", 200).body;
  t.ExpectEq(groups["kind"], "APIGroupList", "kind of /apis");
  t.Cite("1fe3b0fc49 583ffc08b6 61fba996c5 7281b058a2 85c1a9964c ba744dff83 c804edb89e db40e7f693 e2186dd4e0");
  for (const char* group : {"apps", "rbac.authorization.k8s.io", "coordination.k8s.io", "discovery.k8s.io"}) {
    const Value& found = Named(groups["groups"], "name", group);
    std::string version = std::string(group) + "/v1";
    t.ExpectEq(found["preferredVersion"]["groupVersion"], version, "preferred version of " + std::string(group));
    t.ExpectEq(MustSend(t, "GET", "/apis/" + std::string(group), 200).body["name"], group, "the group's document");
  }
  t.Cite("2b0613f344 30b2118faf 5ff4546f49 9019e4bf35 ba744dff83 bee173ca2d f9b96737b7");
  Value list = MustSend(t, "GET", "/api/v1", 200).body;
  t.ExpectEq(list["kind"], "APIResourceList", "kind of /api/v1");
  t.Cite(
      "0f0367d786 2b0613f344 30b2118faf 5ff4546f49 9019e4bf35 ba744dff83 bee173ca2d c16bb8fc52 e479e0de77 f9b96737b7");
  const Value& pods = Named(list["resources"], "name", "pods");
  t.ExpectEq(pods["kind"], "Pod", "the kind of pods");
  t.Cite("2b0613f344 30b2118faf 5ff4546f49 9019e4bf35 ba744dff83 bee173ca2d f9b96737b7");
  t.ExpectEq(pods["namespaced"], true, "pods are namespaced");
  t.Cite("2720b2a595 2b0613f344 30b2118faf 393330dc1a 5ff4546f49 9019e4bf35 ba744dff83 bee173ca2d f9b96737b7");
  t.ExpectEq(pods["singularName"], "pod", "their singular name");
  t.Cite("2720b2a595 2b0613f344 30b2118faf 5d9d958ece 5ff4546f49 9019e4bf35 ba744dff83 bee173ca2d f9b96737b7");
  t.Expect(Texts(pods["shortNames"]).contains("po"), "their short name");
  t.Cite("19ad8e50d8 2b0613f344 30b2118faf 5ff4546f49 9019e4bf35 ba744dff83 bee173ca2d f9b96737b7");
  t.Expect(Texts(pods["categories"]).contains("all"), "their category");
  t.Cite("2b0613f344 30b2118faf 5ff4546f49 9019e4bf35 ba744dff83 bee173ca2d f9b96737b7");
  t.ExpectEq(Named(list["resources"], "name", "nodes")["namespaced"], false, "nodes are not namespaced");
  t.Expect(Texts(Named(list["resources"], "name", "pods/status")["verbs"]).contains("patch"), "pods/status");
  t.Cite("85c1a9964c 9019e4bf35 d87dc2473f");
  Value apps = MustSend(t, "GET", "/apis/apps/v1", 200).body;
  const Value& scale = Named(apps["resources"], "name", "deployments/scale");
  t.ExpectEq(scale["kind"], "Scale", "the kind of deployments/scale");
  t.Cite("166c32dfde ed7c55552a");
  t.ExpectEq(scale["group"], "autoscaling", "its group");
}

BEHAVIOUR("api/discovery/aggregated-in-two-documents") {
  t.Cite("14abc6ad6d 9019e4bf35 a2cc408df4");
  for (const char* path : {"/api", "/apis"}) {
    Exchange answer = MustSend(t, "GET", path, 200, {.accept = kAggregated});
    t.ExpectEq(answer.body["kind"], "APIGroupDiscoveryList", "the kind");
    t.ExpectEq(answer.body["apiVersion"], "apidiscovery.k8s.io/v2", "its version");
    t.Expect(answer.headers.Get("content-type").find("as=APIGroupDiscoveryList") != std::string_view::npos,
             "the content type names the form");
    t.Expect(!answer.headers.Get("etag").empty(), "the document has an etag");
  }
  t.EndCitation();
  Value groups = MustSend(t, "GET", "/apis", 200, {.accept = kAggregated}).body;
  const Value* apps = nullptr;
  for (const Value& group : groups["items"].items()) {
    if (NameOf(group) == "apps") apps = &group;
  }
  t.Cite("52af8cac3d");
  if (!apps) t.Fail("no group apps");
  const Value& version = (*apps)["versions"][0];
  t.ExpectEq(version["version"], "v1", "the version of apps");
  const Value& deployments = Named(version["resources"], "resource", "deployments");
  t.ExpectEq(deployments["responseKind"]["kind"], "Deployment", "the kind of deployments");
  t.EndCitation();
  t.ExpectEq(deployments["scope"], "Namespaced", "their scope");
  t.Expect(!Named(deployments["subresources"], "subresource", "scale").is_null(), "their subresource scale");
}

BEHAVIOUR("api/discovery/openapi-index-leads-to-schemas") {
  t.Cite("2240ea8179 5b14978178 5ed2a6dc63 e86a1c9599");
  Value index = MustSend(t, "GET", "/openapi/v3", 200).body;
  for (const char* path : {"api/v1", "apis/apps/v1"}) {
    std::string url = index["paths"][path]["serverRelativeURL"].str();
    std::string stem = "/openapi/v3/" + std::string(path) + "?hash=";
    t.Expect(url.starts_with(stem) && url.size() > stem.size(), "the index has " + std::string(path));
    Value document = MustSend(t, "GET", url, 200).body;
    t.Expect(document["openapi"].AsString().starts_with("3."), "the version of OpenAPI");
    bool core = std::string_view(path) == "api/v1";
    std::string schema = core ? "io.k8s.api.core.v1.Pod" : "io.k8s.api.apps.v1.Deployment";
    const Value& found = document["components"]["schemas"][schema];
    t.Expect(found["properties"].Has("spec"), "the schema " + schema);
    const Value& gvk = found["x-kubernetes-group-version-kind"][0];
    t.ExpectEq(gvk["kind"], core ? "Pod" : "Deployment", "the kind that the schema describes");
  }
}

BEHAVIOUR("api/server/health") {
  t.Cite("008a6af104 7915a1aa5a 8c97de7eda 9808f0a4e6");
  for (const char* path : {"/healthz", "/livez", "/readyz", "/livez/ping", "/readyz/ping"}) {
    t.ExpectEq(MustSend(t, "GET", path, 200, {.accept = "*/*"}).text, "ok", path);
  }
  t.Cite("7915a1aa5a");
  std::string verbose = MustSend(t, "GET", "/readyz?verbose", 200, {.accept = "*/*"}).text;
  t.Expect(verbose.find("[+]ping ok\n") != std::string::npos, "the list of checks: " + verbose);
  t.EndCitation();
  t.Expect(verbose.find("readyz check passed") != std::string::npos, "the summary: " + verbose);
  t.Cite("25ec075a76");
  std::string fewer = MustSend(t, "GET", "/readyz?verbose&exclude=ping", 200, {.accept = "*/*"}).text;
  t.Expect(fewer.find("[+]ping ok\n") == std::string::npos, "an excluded check: " + fewer);
  t.EndCitation();
  MustSend(t, "GET", "/livez/no-such-check", 404, {.accept = "*/*"});
}

BEHAVIOUR("api/server/health-checks-are-published-as-metrics") {
  // The two requests may reach different API servers.
  t.Eventually("/metrics/slis has the result of the check ping", [&] {
    (void)Send(t, "GET", "/livez", {.accept = "*/*"});
    const Exchange page = Send(t, "GET", "/metrics/slis", {.accept = "*/*"});
    if (page.status == 403) t.NotApplicable("the metrics of the API server cannot be read");
    const auto has = [&](std::string_view sample) { return page.text.find(sample) != std::string::npos; };
    return has(R"(kubernetes_healthcheck{name="ping",type="livez"} 1)") &&
           has(R"(kubernetes_healthchecks_total{name="ping",status="success",type="livez"})");
  });
}

BEHAVIOUR("api/discovery/openapi-omits-empty-parameter-lists") {
  const Value document = MustSend(t, "GET", "/openapi/v3/apis/coordination.k8s.io/v1", 200).body;
  t.Expect(!document["paths"].empty(), "the document has paths");
  for (const api::Member& path : document["paths"].members()) {
    const std::string what = "no empty list of parameters in " + std::string(path.key.text());
    for (const api::Member& part : path.value.members()) {
      t.Expect(part.value != Value::EmptyArray() && part.value["parameters"] != Value::EmptyArray(), what);
    }
  }
}

BEHAVIOUR("api/server/version") {
  Value version = MustSend(t, "GET", "/version", 200).body;
  t.Cite("a5378dddf3");
  t.ExpectEq(version["major"], "1", "major");
  t.Cite("6cc0543d85");
  std::string minor = version["minor"].str();
  // Some vendors append a sign, as "32+".
  while (!minor.empty() && minor.back() == '+') minor.pop_back();
  t.Expect(ParseInt(minor).value_or(0) >= 20, "minor is a number: " + minor);
  std::string prefix = "v1." + minor + ".";
  t.Expect(version["gitVersion"].AsString().starts_with(prefix), "gitVersion fits: " + version["gitVersion"].str());
}

}  // namespace kp::conformance
