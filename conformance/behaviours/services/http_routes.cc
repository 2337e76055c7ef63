// HTTPRoutes: which pod gets a request, and what filters make of it.
#include <map>

#include "conformance/behaviour.h"
#include "conformance/behaviours/services/gateway_api.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::conformance::gateway_api {
namespace {

std::string When(const std::string& match, const std::string& service) {
  return "{matches: [{" + match + "}], " + To(service) + "}";
}

std::string Prefix(const std::string& path) { return "path: {type: PathPrefix, value: " + path + "}"; }

// A route of one app, which gets its requests through a filter.
Entrance OpenFiltered(Context& t, const std::string& filter, const std::string& prefix = "/") {
  CreateApps(t, {"web"});
  Entrance entrance = Open(t);
  CreateRoute(t, "web", "{matches: [{" + Prefix(prefix) + "}], filters: [{" + filter + "}], " + To("web") + "}");
  return entrance;
}

transport::HttpResponse AwaitStatus(Context& t, const Entrance& entrance, const std::string& target, int status) {
  transport::HttpResponse last;
  t.Eventually(target + " is answered with " + std::to_string(status), [&] {
    const auto response = entrance.Ask(t, {kHost, target});
    if (response.ok()) last = *response;
    return last.status == status;
  });
  return last;
}

}  // namespace

BEHAVIOUR("services/httproute/exact-path-then-longest-prefix") {
  CreateApps(t, {"short", "long", "exact"});
  const Entrance entrance = Open(t);
  CreateRoute(t, "web",
              Join({When(Prefix("/cart"), "short"), When(Prefix("/cart/pay/"), "long"),
                    When("path: {type: Exact, value: /cart/pay}", "exact")},
                   ", "));
  ExpectRoutes(t, entrance,
               {{{kHost, "/cart"}, "short"},
                {{kHost, "/cart/payment"}, "short"},
                {{kHost, "/cart/pay?by=card"}, "exact"},
                {{kHost, "/cart/pay/"}, "long"},
                {{kHost, "/cart/pay/card"}, "long"},
                {{kHost, "/cartoon"}, "404"},
                {{kHost, "/CART"}, "404"}});
}

BEHAVIOUR("services/httproute/all-headers-of-a-match-must-fit") {
  CreateApps(t, {"one", "two"});
  const Entrance entrance = Open(t);
  CreateRoute(t, "web",
              When("headers: [{name: Tier, value: gold}]", "one") + ", " +
                  When("headers: [{name: tier, value: gold}, {name: zone, value: east}]", "two"));
  ExpectRoutes(t, entrance,
               {{{kHost, "/", "GET", {{"tier", "gold"}}}, "one"},
                {{kHost, "/", "GET", {{"tier", "gold"}, {"zone", "east"}}}, "two"},
                {{kHost, "/", "GET", {{"zone", "east"}}}, "404"},
                {{kHost, "/", "GET", {{"tier", "GOLD"}}}, "404"}});
}

BEHAVIOUR("services/httproute/method-then-headers-then-query") {
  CreateApps(t, {"method", "header", "query"});
  const Entrance entrance = Open(t);
  CreateRoute(t, "web",
              Join({When("queryParams: [{name: item, value: a b}]", "query"),
                    When("headers: [{name: tier, value: gold}]", "header"), When("method: DELETE", "method")},
                   ", "));
  ExpectRoutes(t, entrance,
               {{{kHost, "/?x=1&item=a%20b"}, "query"},
                {{kHost, "/?item=a%20b", "GET", {{"tier", "gold"}}}, "header"},
                {{kHost, "/?item=a%20b", "DELETE", {{"tier", "gold"}}}, "method"},
                {{kHost, "/?Item=a%20b"}, "404"}});
}

BEHAVIOUR("services/httproute/older-route-wins-a-tie") {
  CreateApps(t, {"old", "new"});
  const Entrance entrance = Open(t);
  CreateRoute(t, "z-old", "{" + To("old") + "}");
  t.Sleep(1100ms);  // creation times are whole seconds
  CreateRoute(t, "a-new", "{" + To("new") + "}, " + When(Prefix("/new"), "new"));
  ExpectRoutes(t, entrance, {{{kHost, "/new"}, "new"}, {{kHost}, "old"}});
  t.MustDelete(kRoutes, "z-old");
  ExpectRoutes(t, entrance, {{{kHost}, "new"}});
}

BEHAVIOUR("services/httproute/weights-divide-the-requests") {
  CreateApps(t, {"most", "some", "none"});
  const Entrance entrance = Open(t);
  const std::string weighted =
      "{backendRefs: [{name: none, port: 80, weight: 0}, {name: most, port: 80, weight: 4}, {name: some, port: 80}]}";
  CreateRoute(t, "web", Join({weighted, When(Prefix("/most"), "most"), When(Prefix("/some"), "some")}, ", "));
  ExpectRoutes(t, entrance, {{{kHost, "/most"}, "most"}, {{kHost, "/some"}, "some"}});
  std::map<std::string, int> counts;
  t.Once([&] {
    for (int i = 0; i < 300; ++i) ++counts[Visit(t, entrance, {kHost})];
  });
  // 60 are expected, and the bounds are more than six standard deviations away.
  t.Expect(counts["some"] > 15 && counts["some"] < 110,
           "a fifth of 300 requests go to the lesser weight, not " + std::to_string(counts["some"]));
  t.ExpectEq(counts["most"] + counts["some"], 300, "the requests that reach a backend with a weight");
}

BEHAVIOUR("services/httproute/invalid-backend-gets-500") {
  const Entrance entrance = Open(t);
  const Value odd = CreateRoute(t, "odd", When(Prefix("/odd"), "web, group: example.com, kind: Bucket"));
  const Value route = CreateRoute(t, "web", "{" + To("web") + "}");
  AwaitRoute(t, odd, "ResolvedRefs False InvalidKind");
  AwaitRoute(t, route, "ResolvedRefs False BackendNotFound");
  AwaitRoute(t, route, "Accepted True Accepted");
  ExpectRoutes(t, entrance, {{{kHost}, "500"}});
  CreateApps(t, {"web"});
  AwaitRoute(t, route, "ResolvedRefs True ResolvedRefs");
  ExpectRoutes(t, entrance, {{{kHost}, "web"}, {{kHost, "/odd"}, "500"}});
}

BEHAVIOUR("services/httproute/filter-changes-request-headers") {
  const Entrance entrance = OpenFiltered(t,
                                         "type: RequestHeaderModifier, requestHeaderModifier: {remove: [Secret], "
                                         "set: [{name: Tier, value: gold}], add: [{name: Zone, value: east}]}");
  const std::string head =
      ReceivedHead(t, entrance, {kHost, "", "GET", {{"tier", "lead"}, {"zone", "west"}, {"secret", "word"}}});
  ExpectLine(t, head, "tier: gold");
  const auto has = [&head](const char* text) { return head.find(text) != std::string::npos; };
  t.Expect(has("west") && has("east") && !has("lead") && !has("secret"), "the pod receives " + Quote(head));
}

BEHAVIOUR("services/httproute/filter-changes-response-headers") {
  const Entrance entrance = OpenFiltered(t,
                                         "type: ResponseHeaderModifier, responseHeaderModifier: "
                                         "{remove: [Content-Type], add: [{name: Zone, value: east}]}");
  const transport::Headers headers = AwaitStatus(t, entrance, "/", 200).headers;
  t.ExpectEq(headers.Get("zone"), "east", "the added header");
  t.Expect(!headers.Has("content-type"), "the removed header is absent");
}

BEHAVIOUR("services/httproute/filter-redirects") {
  const Entrance entrance = Open(t);
  const auto redirect = [](const std::string& prefix, const std::string& to) {
    return "{matches: [{" + Prefix(prefix) + "}], filters: [{type: RequestRedirect, requestRedirect: {" + to + "}}]}";
  };
  CreateRoute(
      t, "web",
      redirect("/moved", "hostname: example.org, statusCode: 301") + ", " + redirect("/login", "scheme: https"));
  const auto location = [&](const std::string& target, int status) {
    return std::string(AwaitStatus(t, entrance, target, status).headers.Get("location"));
  };
  t.ExpectEq(location("/moved/a", 301), "http://example.org:18080/moved/a", "another host, at the listener's port");
  t.ExpectEq(location("/login", 302), "https://shop.example.com/login", "another scheme, at its own port");
}

BEHAVIOUR("services/httproute/filter-rewrites-host-and-prefix") {
  const Entrance entrance = OpenFiltered(t,
                                         "type: URLRewrite, urlRewrite: {hostname: inner.example.org, "
                                         "path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}",
                                         "/api/v1");
  const std::string head = Lower(Trim(AwaitStatus(t, entrance, "/api/v1/request?item=1", 200).body)) + "\r\n";
  ExpectLine(t, head, "get /request?item=1 http/1.1");
  ExpectLine(t, head, "host: inner.example.org");
}

BEHAVIOUR("services/httproute/status-keeps-the-parents-of-other-controllers") {
  Open(t);
  const Value route = CreateRoute(t, "web", "{}", "parentRefs: [{name: edge}, {name: alien}]");
  const Value own = AwaitRoute(t, route, "Accepted True Accepted");
  const Value foreign = *api::ParseYaml("{parentRef: {name: alien}, controllerName: example.com/nobody}");
  t.Must(t.Patch(kRoutes, "web", client::PatchType::kMerge, Obj({{"status", Obj({{"parents", Arr({own, foreign})}})}}),
                 "status"),
         "another controller reports on its parent");
  ChangeSpec(t, kRoutes, "web", "parentRefs: [{name: alien}]");
  t.EventuallyObject(kRoutes, "web", "only the other controller's entry is left",
                     [&foreign](const Value& now) { return now["status"]["parents"] == Arr({foreign}); });
}

}  // namespace kp::conformance::gateway_api
