// APIs that other servers have: a test plays one of them.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/api/own_server.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/exchange.h"
#include "fixtures/servers/audit_receiver.h"
#include "fixtures/servers/extension_server.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/client/socket.h"

namespace kp::conformance {

using client::kAPIServices;
using client::kConfigMaps;
using client::kCustomResourceDefinitions;
using client::kEndpointSlices;
using client::kServices;
using client::PatchType;

namespace {

transport::HttpHandler Always(int status, const transport::Headers& headers, const std::string& body) {
  return [=](const transport::HttpRequest&, const std::shared_ptr<transport::HttpResponder>& responder) {
    responder->Send(status, headers, body);
  };
}

std::string Joined(const std::vector<std::string_view>& texts) {
  std::string all;
  for (const std::string_view text : texts) all += (all.empty() ? "" : " ") + std::string(text);
  return all;
}

// The names in an APIGroupList or an APIGroupDiscoveryList, in their order.
std::vector<std::string> GroupsIn(const Value& list) {
  std::vector<std::string> names;
  for (const Value& group : list["groups"].items()) names.push_back(group["name"].str());
  for (const Value& group : list["items"].items()) names.push_back(group["metadata"]["name"].str());
  return names;
}

size_t PlaceOf(Context& t, const std::vector<std::string>& names, const std::string& name) {
  const auto found = std::ranges::find(names, name);
  if (found == names.end()) t.Fail(name + " is not listed");
  return static_cast<size_t>(found - names.begin());
}

const ExchangeOptions kDiscovery{.accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList"};

Value DiscoveredVersion(Context& t, const std::string& group) {
  const Value list = MustSend(t, "GET", "/apis", 200, kDiscovery).body;
  for (const Value& item : list["items"].items()) {
    if (item["metadata"]["name"] == Value(group)) return item["versions"][0];
  }
  return {};
}

Value AwaitFreshness(Context& t, const std::string& group, const std::string& freshness) {
  Value found;
  t.Eventually("discovery calls the API " + freshness, [&] {
    found = DiscoveredVersion(t, group);
    return found["freshness"] == Value(freshness);
  });
  return found;
}

}  // namespace

BEHAVIOUR("api/aggregation/passes-requests-on") {
  OwnServer dreams(t);
  const std::string path = dreams.path() + "/namespaces/" + t.ns() + "/dreams";
  dreams.Serve(path, Always(207, {{"x-of", "dreams"}, {"content-type", "text/plain"}}, "as it is"));
  dreams.Install();
  t.Cite("0e1a23bcdd 1542f29fa9 229af2410b 4358a4c786 6d7d6fb95c ba4c45ce3e baf088e0a8 c4c31fa0ab");
  t.Once([&] {
    for (const char* method : {"GET", "POST", "PUT", "PATCH", "DELETE"}) {
      t.Step(method);
      const ExchangeOptions options{.content_type = "application/json", .body = method[0] == 'P' ? "{\"a\": 1}" : ""};
      // Kubernetes sorts the parameters.
      const Exchange answer = MustSend(t, method, path + "?labelSelector=a%3Db&limit=7", 207, options);
      t.ExpectEq(answer.text, "as it is", "body");
      t.ExpectEq(answer.headers.Get("x-of"), "dreams", "a header of the answer");
      t.ExpectEq(dreams.Last(path).method, method, "method");
      t.ExpectEq(dreams.Last(path).target, path + "?labelSelector=a%3Db&limit=7", "path and query");
      t.ExpectEq(dreams.Last(path).body, options.body, "body of the request");
    }
  });
}

BEHAVIOUR("api/aggregation/names-the-user") {
  OwnServer dreams(t);
  const std::string path = dreams.path() + "/namespaces/" + t.ns() + "/dreams";
  dreams.Serve(path, Always(200, {}, "{}"));
  dreams.Install();
  const std::string user = NewUser(t);
  Grant(t, user, "dreamer", Arr({Rule({"list"}, {dreams.group()}, {"dreams"})}));
  t.Cite("c48a33d5c1");
  t.Eventually("the user may list dreams", [&] {
    int status = 0;
    t.As({.user = user, .groups = {"dreamers", "sleepers"}}, [&] { status = Send(t, "GET", path).status; });
    return status == 200;
  });
  t.Cite("a7eafb952f c48a33d5c1 d5e1c5bdbe");
  const transport::HttpRequest& request = dreams.Last(path);
  t.ExpectEq(request.headers.Get("x-remote-user"), user, "X-Remote-User");
  t.ExpectEq(Joined(request.headers.All("x-remote-group")), "dreamers sleepers system:authenticated", "X-Remote-Group");
  t.Cite("7d7a0bce54 c48a33d5c1");
  t.Expect(!request.peer.common_name.empty(), "the API server shows a certificate of the authority in kube-system");
  t.Cite("c48a33d5c1");
  t.Expect(!request.headers.Has("authorization") && !request.headers.Has("impersonate-user"),
           "the user's own credentials stay with the API server");
  t.Step("ask for what the user may not have");
  t.As({.user = user}, [&] { MustSend(t, "GET", path + "/one", 403); });
}

BEHAVIOUR("api/aggregation/passes-a-stream-on-as-it-comes") {
  OwnServer dreams(t);
  const std::string path = dreams.path() + "/dreams";
  std::shared_ptr<transport::HttpResponder> stream;
  dreams.Serve(path, [&](const transport::HttpRequest&, const std::shared_ptr<transport::HttpResponder>& responder) {
    responder->Start(200, {{"content-type", "application/json"}});
    stream = responder;
  });
  dreams.Install();
  const client::Resource resource{dreams.group(), "v1", "dreams", false};
  t.Cite("380dfb06d1");
  t.Once([&] {
    // With a version, so that no list comes first, which this server would never end.
    auto watch = t.Watch(resource, {.resource_version = "1"});
    t.Eventually("the server behind is asked", [&] { return stream != nullptr; });
    for (size_t i = 1; i <= 2; ++i) {
      const Value event = Obj({{"type", "ADDED"}, {"object", Named("dream-" + std::to_string(i))}});
      stream->Write(std::make_shared<const std::string>(api::ToJson(event) + "\n"));
      t.Eventually("event " + std::to_string(i) + " arrives before the stream ends",
                   [&] { return watch->events().size() == i; });
    }
    t.ExpectEq(NameOf(watch->events()[1].object), "dream-2", "name in the event");
    stream->End();
    t.Eventually("the watch ends with the stream", [&] { return watch->ended(); });
  });
  t.EndCitation();
  stream.reset();
}

BEHAVIOUR("api/audit/answers-that-break-off-are-panics") {
  const auto receiver = fixtures::AuditReceiver::Start(t.cluster());
  if (!receiver.ok()) t.NotApplicable(receiver.status().message());
  OwnServer dreams(t);
  const std::string path = dreams.path() + "/dreams";
  std::shared_ptr<transport::HttpResponder> stream;
  dreams.Serve(path, [&](const transport::HttpRequest&, const std::shared_ptr<transport::HttpResponder>& responder) {
    responder->Start(200, {{"content-type", "application/json"}});
    responder->Write(
        std::make_shared<const std::string>(api::ToJson(Obj({{"type", "ADDED"}, {"object", Named("a")}})) + "\n"));
    stream = responder;
  });
  dreams.Install();
  t.Once([&] {
    t.As({.user = "recorded", .groups = {"system:masters", std::string(fixtures::AuditReceiver::kMetadata)}}, [&] {
      auto watch = t.Watch({dreams.group(), "v1", "dreams", false});
      t.Eventually("the answer has begun", [&] { return !watch->events().empty(); });
      stream = nullptr;
      std::vector<Value> events;
      t.Eventually("three events arrive", [&] {
        events = (*receiver)->EventsOf(dreams.Last(path).headers.Get("audit-id"));
        return events.size() == 3;
      });
      t.ExpectEq(events[2]["stage"], "Panic", "the last stage");
      t.ExpectEq(events[2]["responseStatus"]["code"], 500, "its code");
    });
  });
}

BEHAVIOUR("api/aggregation/passes-upgrades-on") {
  OwnServer dreams(t);
  const std::string path = dreams.path() + "/dreams/one/listen";
  std::shared_ptr<transport::HttpResponder> socket;
  dreams.Serve(path, [&](const transport::HttpRequest&, const std::shared_ptr<transport::HttpResponder>& responder) {
    socket = fixtures::TakeSocket(t.cluster(), *responder);
    if (socket) socket->Write(std::make_shared<const std::string>("hello"));
  });
  dreams.Install();
  // The user's name depends on the kubeconfig.
  const std::string plain = dreams.path() + "/dreams";
  dreams.Serve(plain, Always(200, {}, "{}"));
  MustSend(t, "GET", plain, 200);
  const std::string user(dreams.Last(plain).headers.Get("x-remote-user"));
  t.Expect(!user.empty(), "a plain request names its user");
  t.Once([&] {
    client::Socket client(t.cluster().env(), t.cluster().client(), path, "");
    t.Eventually("the server behind speaks", [&] { return !client.messages().empty(); });
    t.ExpectEq(client.messages()[0], "hello", "message");
    t.ExpectEq(dreams.Last(path).headers.Get("x-remote-user"), user, "X-Remote-User");
  });
  socket.reset();
}

BEHAVIOUR("api/aggregation/says-why-it-is-unavailable") {
  OwnServer dreams(t);
  t.MustCreate(kAPIServices, dreams.ApiService());
  dreams.AwaitCondition("False", "ServiceNotFound");
  t.Step("a Service with another port");
  const Value ports = Arr({Obj({{"name", "https"}, {"port", dreams.port() == 443 ? 444 : 443}})});
  t.MustCreate(kServices, Named(OwnServer::kService).With("spec", Obj({{"ports", ports}})));
  dreams.AwaitCondition("False", "ServicePortError");
  t.Step("the right port, and no server");
  const Value port = Obj({{"name", "https"}, {"port", dreams.port()}, {"targetPort", 1}, {"protocol", "TCP"}});
  t.MustPatch(kServices, OwnServer::kService, PatchType::kMerge, Obj({{"spec", Obj({{"ports", Arr({port})}})}}));
  dreams.AwaitCondition("False", "EndpointsNotFound");
  const Value slice = Named("s")
                          .With({"metadata", "labels"}, Obj({{"kubernetes.io/service-name", OwnServer::kService}}))
                          .With("addressType", "IPv4")
                          .With("endpoints", Value::EmptyArray())
                          .With("ports", Arr({Obj({{"name", "https"}, {"port", 443}})}));
  t.MustCreate(kEndpointSlices, slice);
  t.MustCreate(client::kEndpoints, Named(OwnServer::kService));  // which releases before 1.34 read instead
  dreams.AwaitCondition("False", "MissingEndpoints");
  t.Step("a server that answers");
  const Value spec = dreams.ServiceSpec();
  t.MustPatch(kServices, OwnServer::kService, PatchType::kMerge,
              Obj({{"spec", spec.Has("ports") ? spec : spec.With("clusterIP", "").With("clusterIPs", nullptr)}}));
  dreams.AwaitCondition("True", "Passed");
  t.Step("a server that does not know the group");
  dreams.Serve(dreams.path(), Always(404, {}, ""));
  t.MustPatch(kAPIServices, dreams.name(), PatchType::kMerge, Obj({{"spec", Obj({{"versionPriority", 11}})}}));
  dreams.AwaitCondition("False", "FailedDiscoveryCheck");
}

BEHAVIOUR("api/aggregation/an-unavailable-one-harms-itself-alone") {
  OwnServer dreams(t);
  dreams.Serve(dreams.path() + "/dreams", Always(200, {}, "{}"));
  dreams.Install();
  MustSend(t, "GET", dreams.path() + "/dreams", 200);
  t.Step("the server behind goes");
  dreams.server().Close();
  t.MustPatch(kAPIServices, dreams.name(), PatchType::kMerge, Obj({{"spec", Obj({{"versionPriority", 11}})}}));
  dreams.AwaitCondition("False", "FailedDiscoveryCheck");
  t.Once([&] {
    t.Eventually("the API answers 503 \"service unavailable\"",
                 [&] { return MustSend(t, "GET", dreams.path() + "/dreams", 503).text == "service unavailable\n"; });
    t.MustCreate(kConfigMaps, ConfigMap("a"));
    MustSend(t, "GET", "/apis/apps/v1", 200);
  });
  AwaitFreshness(t, dreams.group(), "Stale");
  t.Step("it comes back");
  t.Expect(dreams.server().Open().ok(), "the same port is free");
  dreams.AwaitCondition("True", "Passed");
  MustSend(t, "GET", dreams.path() + "/dreams", 200);
}

BEHAVIOUR("namespaces/delete/waits-for-unavailable-apis") {
  OwnServer dreams(t);
  t.MustCreate(kAPIServices, dreams.ApiService());
  dreams.AwaitCondition("False", "ServiceNotFound");
  t.Once([&] { t.Sleep(5s); });  // until controllers know of it
  const std::string ns = t.UniqueName("waits");
  t.MustCreate(client::kNamespaces, Named(ns));
  t.MustDelete(client::kNamespaces, ns);
  t.EventuallyObject(client::kNamespaces, ns, "its condition names the API", [&](const Value& now) {
    const Value& failure = ConditionOf(now, "NamespaceDeletionDiscoveryFailure");
    return failure["status"] == Value("True") && failure["reason"] == Value("DiscoveryFailed") &&
           t.Says(failure["message"].AsString(), dreams.group());
  });
  t.Always("the namespace stays", [&] { return t.Get(client::kNamespaces, ns).ok(); });
  t.Step("the API gets its Service");
  dreams.MakeService();
  dreams.AwaitCondition("True", "Passed");
  t.EventuallyGone(client::kNamespaces, ns);
}

BEHAVIOUR("api/aggregation/verifies-the-server-behind") {
  OwnServer dreams(t);
  OwnServer other(t);
  const std::string path = dreams.path() + "/dreams";
  dreams.Serve(path, Always(200, {}, "{}"));
  dreams.MakeService();
  const Value api = dreams.ApiService();
  t.MustCreate(kAPIServices, api.With({"spec", "caBundle"}, Base64Encode(other.server().ca_pem())));
  // The availability check of older releases accepts any certificate.
  t.EventuallyObject(kAPIServices, dreams.name(), "its server was checked", [](const Value& now) {
    const std::string reason = ConditionOf(now, "Available")["reason"].str();
    return reason == "FailedDiscoveryCheck" || reason == "Passed";
  });
  t.Cite("82e87105da");
  t.Once([&] {
    t.Eventually("the API is known", [&] { return Send(t, "GET", path).status != 404; });
    t.Always("requests get 503", [&] { return Send(t, "GET", path).status == 503; });
  });
  t.Cite("8d6f49838d");
  t.MustPatch(kAPIServices, dreams.name(), PatchType::kMerge,
              Obj({{"spec", Obj({{"caBundle", nullptr}, {"insecureSkipTLSVerify", true}})}}));
  dreams.AwaitCondition("True", "Passed");
  t.Eventually("requests reach the server", [&] { return Send(t, "GET", path).status == 200; });
}

BEHAVIOUR("api/aggregation/is-in-all-documents") {
  OwnServer dreams(t);
  const std::string path = dreams.path() + "/dreams";
  const std::string key = dreams.path().substr(1);
  const Value link = Obj({{"serverRelativeURL", "/openapi/v3/" + key + "?hash=1"}});
  const Value response = Obj({{"description", "OK"}, {"schema", Obj({{"$ref", "#/definitions/test.Dream"}})}});
  const Value reference = Value::EmptyObject().With({"get", "responses", "200"}, response);
  const transport::Headers json{{"content-type", "application/json"}};
  dreams.Serve("/openapi/v3", Always(200, json, api::ToJson(Obj({{"paths", Obj({{key, link}})}}))));
  dreams.Serve("/openapi/v3/" + key, Always(200, json, "{\"openapi\": \"3.0.0\"}"));
  dreams.Serve("/openapi/v2",
               Always(200, json,
                      api::ToJson(Obj({{"swagger", "2.0"},
                                       {"paths", Obj({{path, reference}, {"/version/", Value()}})},
                                       {"definitions", Obj({{"test.Dream", Obj({{"type", "object"}})}})}}))));
  dreams.Install();
  t.Step("the lists of groups and resources");
  t.Cite("19af302f6c da41f737ed");
  PlaceOf(t, GroupsIn(MustSend(t, "GET", "/apis", 200).body), dreams.group());
  t.ExpectEq(MustSend(t, "GET", "/apis/" + dreams.group(), 200).body.At({"preferredVersion", "version"}), "v1",
             "preferred");
  t.EndCitation();
  const Value found = AwaitFreshness(t, dreams.group(), "Current");
  const Value& resource = found["resources"][0];
  t.ExpectEq(resource["resource"], "dreams", "resource");
  // Kubernetes leaves out the group and the version, as the server's own document does.
  t.ExpectEq(resource["responseKind"]["kind"], "Dream", "its kind");
  t.ExpectEq(resource["subresources"][0]["subresource"], "status", "subresource");
  t.Step("OpenAPI");
  t.Cite("431efc8b1c");
  t.Eventually("the index of OpenAPI 3 has the group", [&] {
    return MustSend(t, "GET", "/openapi/v3", 200).body["paths"][key]["serverRelativeURL"] == link["serverRelativeURL"];
  });
  t.ExpectEq(MustSend(t, "GET", link["serverRelativeURL"].str(), 200).body["openapi"], "3.0.0", "its document");
  t.Cite("5ed2a6dc63 8ee5731ff4");
  t.Eventually("the document of OpenAPI 2 has its paths and what they use", [&] {
    const Value whole = MustSend(t, "GET", "/openapi/v2", 200).body;
    return whole["paths"][path] == reference && whole["definitions"].Has("test.Dream") &&
           whole["paths"].Has("/apis/apps/v1/deployments");
  });
  t.EndCitation();
  t.Step("the APIService goes");
  t.MustDelete(kAPIServices, dreams.name());
  t.Eventually("the group is in no list any more", [&] {
    const std::vector<std::string> names = GroupsIn(MustSend(t, "GET", "/apis", 200).body);
    return std::ranges::count(names, dreams.group()) == 0 && DiscoveredVersion(t, dreams.group()).is_null() &&
           !MustSend(t, "GET", "/openapi/v3", 200).body["paths"].Has(key);
  });
  t.Eventually("its path answers 404", [&] { return Send(t, "GET", dreams.path()).status == 404; });
}

BEHAVIOUR("api/aggregation/priorities-give-the-order") {
  const std::string stem = t.UniqueName("order");
  const auto make = [&](const std::string& group, const std::string& version, int place, int version_place) {
    const std::string name = stem + "-" + group + ".example.com";
    t.MustCreate(kAPIServices, Named(version + "." + name)
                                   .With("spec", Obj({{"group", name},
                                                      {"version", version},
                                                      {"groupPriorityMinimum", place},
                                                      {"versionPriority", version_place}})));
    return name;
  };
  const std::string low = make("a", "v1", 10, 1);
  const std::string high = make("b", "v1", 20, 1);
  const std::string same = make("c", "v1", 20, 1);
  make("c", "v2", 20, 1);
  make("c", "v1beta1", 5, 9);
  std::vector<std::string> names;
  t.Eventually("all are listed", [&] {
    names = GroupsIn(MustSend(t, "GET", "/apis", 200).body);
    return std::ranges::count(names, same) == 1 && std::ranges::count(names, low) == 1;
  });
  t.ExpectEq(names[0], "apiregistration.k8s.io", "the first group");
  t.Expect(PlaceOf(t, names, "apps") < PlaceOf(t, names, "batch"), "built-in groups have an order, too");
  t.Expect(PlaceOf(t, names, high) < PlaceOf(t, names, same), "equal groups go by their names");
  t.Cite("421c274f9a 6208ad5242 c7aada1d38 d5c89a3e69");
  t.Expect(PlaceOf(t, names, same) < PlaceOf(t, names, low), "the higher is in front");
  t.Cite("266fc33c5b 583ffc08b6 61fba996c5 9a4aa08c50 bf49de0c8d ce1d934e11 d32b3dca41 db40e7f693");
  t.Eventually("the version with the highest place is preferred, and equal ones go by their names", [&] {
    std::string versions;
    const Value group = MustSend(t, "GET", "/apis/" + same, 200).body;
    for (const Value& version : group["versions"].items()) versions += version["version"].str() + " ";
    return versions == "v1beta1 v2 v1 " && group["preferredVersion"]["version"] == Value("v1beta1");
  });
}

BEHAVIOUR("api/aggregation/lists-what-the-server-has-itself") {
  for (const char* name : {"v1.", "v1.apps", "v2.autoscaling"}) {
    const Value api = t.MustGet(kAPIServices, name);
    const Value& condition = ConditionOf(api, "Available");
    t.ExpectEq(condition["status"], "True", "Available");
    t.ExpectEq(condition["reason"], "Local", "reason");
    t.Cite("639490a52c bef0c29845");
    t.ExpectEq(api["metadata"]["labels"]["kube-aggregator.kubernetes.io/automanaged"], "onstart", "label");
    t.EndCitation();
  }
  t.Step("define a kind");
  const std::string group = t.UniqueName("own") + ".example.com";
  const Value schema = Obj({{"openAPIV3Schema", Obj({{"type", "object"}})}});
  const Value version = Obj({{"name", "v1"}, {"served", true}, {"storage", true}, {"schema", schema}});
  const Value names = Obj({{"plural", "dreams"}, {"kind", "Dream"}});
  t.MustCreate(
      kCustomResourceDefinitions,
      Named("dreams." + group)
          .With("spec", Obj({{"group", group}, {"scope", "Cluster"}, {"names", names}, {"versions", Arr({version})}})));
  const auto is_managed = [](const Value& api) {
    return api["metadata"]["labels"]["kube-aggregator.kubernetes.io/automanaged"] == Value("true");
  };
  t.Cite("639490a52c bef0c29845");
  const Value made = t.EventuallyObject(kAPIServices, "v1." + group, "it has a label", is_managed);
  t.EndCitation();
  t.Step("delete its APIService, which returns");
  t.Cite("98ae5b0abb");
  t.MustDelete(kAPIServices, "v1." + group);
  t.EventuallyObject(kAPIServices, "v1." + group, "it is another one",
                     [&](const Value& api) { return UidOf(api) != UidOf(made); });
  t.EndCitation();
  t.Step("delete the definition");
  t.Cite("8d3b829f09");
  t.MustDelete(kCustomResourceDefinitions, "dreams." + group);
  t.EventuallyGone(kAPIServices, "v1." + group);
}

BEHAVIOUR("api/aggregation/a-metrics-server-takes-the-place-of-the-own-one") {
  OwnServer metrics(t, "metrics.k8s.io");
  const auto names = [&] {
    const Exchange answer = Send(t, "GET", "/apis/metrics.k8s.io/v1beta1/nodes");
    const auto items = answer.body["items"].items();
    return answer.status == 200 ? NamesOf(std::vector<Value>(items.begin(), items.end())) : std::string("none");
  };
  t.Eventually("nodes have metrics", [&] { return names().find("node-1") != std::string::npos; });
  const std::string path = "/apis/metrics.k8s.io/v1beta1";
  metrics.Serve(path, Always(200, {}, "{\"resources\": []}"));
  metrics.Serve(path + "/nodes", Always(200, {}, api::ToJson(Obj({{"items", Arr({Named("another")})}}))));
  metrics.MakeService();
  const std::string name = "v1beta1.metrics.k8s.io";
  t.MustCreate(kAPIServices,
               metrics.ApiService().With({"metadata", "name"}, name).With({"spec", "version"}, "v1beta1"));
  t.Eventually("the one that was installed answers", [&] { return names() == "another"; });
  t.MustDelete(kAPIServices, name);
  t.Eventually("the own one answers again", [&] { return names().find("node-1") != std::string::npos; });
}

BEHAVIOUR("api/aggregation/has-a-status-of-its-own") {
  OwnServer dreams(t);
  t.MustCreate(kAPIServices, dreams.ApiService());
  dreams.AwaitCondition("False", "ServiceNotFound");
  const auto with_own = [&](int priority, const std::string& subresource) {
    const Value conditions = Arr({Obj({{"type", "Own"}, {"status", "True"}})});
    const Value patch =
        Obj({{"spec", Obj({{"versionPriority", priority}})}, {"status", Obj({{"conditions", conditions}})}});
    return t.Must(t.Patch(kAPIServices, dreams.name(), PatchType::kMerge, patch, subresource), "patch it");
  };
  t.Expect(ConditionOf(with_own(20, ""), "Own").is_null(), "a write to the object leaves the status alone");
  const Value written = with_own(30, "status");
  t.ExpectEq(ConditionOf(written, "Own")["status"], "True", "the condition");
  t.ExpectEq(written["spec"]["versionPriority"], 20, "versionPriority");
}

}  // namespace kp::conformance
