// Ingresses: which pod answers a request from outside. Each pod's page is its name.
#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/connections.h"
#include "conformance/behaviours/services/visits.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kIngressClasses;
using client::kIngresses;
using fixtures::IngressRequest;
using fixtures::SiteCertificate;

namespace {

constexpr char kSite[] = "shop.example.com";
constexpr char kIngressName[] = "site";

Value BackendTo(std::string_view service, const Value& port = Obj({{"number", 80}})) {
  return Obj({{"service", Obj({{"name", service}, {"port", port}})}});
}

Value PathRule(std::string_view type, std::string_view path, std::string_view service) {
  return Obj({{"pathType", type}, {"path", path}, {"backend", BackendTo(service)}});
}

Value HostRule(std::string_view host, const Value& paths) {
  return Obj({{"host", host}, {"http", Obj({{"paths", paths}})}});
}
Value WholeHost(std::string_view host, std::string_view service) {
  return HostRule(host, Arr({PathRule("Prefix", "/", service)}));
}

Value IngressWith(const Value& rules) { return Named(kIngressName).With({"spec", "rules"}, rules); }
Value IngressTo(std::string_view service) {
  return Named(kIngressName).With({"spec", "defaultBackend"}, BackendTo(service));
}

Value AwaitAddress(Context& t, const std::string& name = kIngressName) {
  return t.EventuallyObject(kIngresses, name, "the Ingress has an address", [](const Value& ingress) {
    return !ingress.At({"status", "loadBalancer", "ingress"}).empty();
  });
}

// The Ingress with its address.
Value Expose(Context& t, const Value& ingress) {
  t.MustCreate(kIngresses, ingress);
  return AwaitAddress(t, NameOf(ingress));
}

Value TlsEntry(std::string_view host, std::string_view secret) {
  return Obj({{"hosts", Arr({host})}, {"secretName", secret}});
}

// One app, behind an Ingress with the Secret "tls".
Value ExposeSecurely(Context& t, const SiteCertificate& site) {
  CreateApps(t, {"web"});
  t.MustCreate(client::kSecrets, TlsSecret("tls", site));
  return Expose(t, IngressWith(Arr({WholeHost(kSite, "web")})).With({"spec", "tls"}, Arr({TlsEntry(kSite, "tls")})));
}

// The Deployment and the Service "web". Returns when all of its pods answer.
Value ExposeReplicas(Context& t, size_t replicas) {
  t.KeepContainersAlive();
  const Value deployment = Deployment("web", static_cast<int>(replicas), Web());
  t.MustCreate(client::kDeployments, deployment.With({"spec", "template", "spec"}, Server("web")["spec"]));
  t.MustCreate(client::kServices, Service("web", Web()));
  Value ingress = Expose(t, IngressTo("web"));
  t.Eventually("each pod gets some of the requests", [&] {
    std::set<std::string> pods;
    for (int i = 0; i < 50 && pods.size() < replicas; ++i) {
      const std::string answer = Visit(t, ingress, {kSite});
      if (!answer.starts_with("web-")) return false;
      pods.insert(answer);
    }
    return pods.size() == replicas;
  });
  return ingress;
}

void AwaitEndpoints(Context& t, size_t count) {
  t.Eventually("the EndpointSlices have all pods", [&] {
    size_t found = 0;
    for (const Value& slice : t.MustList(client::kEndpointSlices)) found += slice["endpoints"].size();
    return found == count;
  });
}

Value CreateDefaultClass(Context& t, std::string_view stem) {
  const Value marked = Named(t.UniqueName(stem))
                           .With({"metadata", "annotations", "ingressclass.kubernetes.io/is-default-class"}, "true");
  return t.MustCreate(kIngressClasses, marked.With({"spec", "controller"}, "example.com/nobody"));
}

Value ClassGivenTo(Context& t, const Value& ingress) {
  return t.Must(t.Create(kIngresses, ingress, {.dry_run = true}), "create an Ingress").At({"spec", "ingressClassName"});
}

void AwaitDefaultClass(Context& t, const Value& wanted) {
  t.Eventually("an Ingress without a class gets " + NameOf(wanted),
               [&] { return ClassGivenTo(t, IngressTo("web")).str() == NameOf(wanted); });
}

Value WithClassAnnotation(const Value& ingress, std::string_view name) {
  return ingress.With({"metadata", "annotations", "kubernetes.io/ingress.class"}, name);
}

}  // namespace

BEHAVIOUR("services/ingress/exact-path-matches-only-itself") {
  CreateApps(t, {"web"});
  const Value paths = Arr({PathRule("Exact", "/cart", "web"), PathRule("Exact", "/help/", "web")});
  ExpectRoutes(t, Expose(t, IngressWith(Arr({HostRule(kSite, paths)}))),
               {{{kSite, "/cart"}, "web"},
                {{kSite, "/cart?item=1"}, "web"},
                {{kSite, "/help/"}, "web"},
                {{kSite, "/cart/"}, "404"},
                {{kSite, "/cart/1"}, "404"},
                {{kSite, "/CART"}, "404"},
                {{kSite, "/help"}, "404"},
                {{kSite, "/other"}, "404"}});
}

BEHAVIOUR("services/ingress/prefix-matches-whole-path-elements") {
  CreateApps(t, {"web"});
  const Value paths = Arr({PathRule("Prefix", "/cart", "web"), PathRule("Prefix", "/help/pay/", "web")});
  ExpectRoutes(t, Expose(t, IngressWith(Arr({HostRule(kSite, paths)}))),
               {{{kSite, "/cart"}, "web"},
                {{kSite, "/cart/"}, "web"},
                {{kSite, "/cart/1/2"}, "web"},
                {{kSite, "/help/pay"}, "web"},
                {{kSite, "/help/pay/"}, "web"},
                {{kSite, "/cartoon"}, "404"},
                {{kSite, "/CART"}, "404"},
                {{kSite, "/help"}, "404"}});
}

BEHAVIOUR("services/ingress/longest-path-wins-then-exact") {
  CreateApps(t, {"short", "long", "exact"});
  const Value paths = Arr({PathRule("Prefix", "/", "short"), PathRule("Prefix", "/cart/pay", "long"),
                           PathRule("Exact", "/cart/pay", "exact"), PathRule("Prefix", "/cart", "short")});
  ExpectRoutes(t, Expose(t, IngressWith(Arr({HostRule(kSite, paths)}))),
               {{{kSite, "/cart/1"}, "short"},
                {{kSite, "/cart/pay/card"}, "long"},
                {{kSite, "/cart/pay/"}, "long"},
                {{kSite, "/cart/pay"}, "exact"},
                {{kSite, "/other"}, "short"}});
}

BEHAVIOUR("services/ingress/implementation-specific-path-matches-itself") {
  CreateApps(t, {"web"});
  const Value paths = Arr({PathRule("ImplementationSpecific", "/cart", "web")});
  ExpectRoutes(t, Expose(t, IngressWith(Arr({HostRule(kSite, paths)}))),
               {{{kSite, "/cart"}, "web"}, {{kSite, "/other"}, "404"}});
}

BEHAVIOUR("services/ingress/routes-by-host") {
  CreateApps(t, {"shop", "blog", "any"});
  const Value rules = Arr({HostRule("", Arr({PathRule("Prefix", "/any", "any")})), WholeHost(kSite, "shop"),
                           WholeHost("blog.example.com", "blog")});
  ExpectRoutes(t, Expose(t, IngressWith(rules)),
               {{{kSite}, "shop"},
                {{"blog.example.com"}, "blog"},
                {{"Blog.Example.COM:8080"}, "blog"},
                {{"other.example.com", "/any"}, "any"},
                {{"other.example.com"}, "404"},
                {{"www.shop.example.com"}, "404"}});
}

BEHAVIOUR("services/ingress/wildcard-covers-one-label") {
  CreateApps(t, {"wild", "shop"});
  ExpectRoutes(
      t, Expose(t, IngressWith(Arr({WholeHost("*.example.com", "wild"), WholeHost(kSite, "shop")}))),
      {{{"blog.example.com"}, "wild"}, {{kSite}, "shop"}, {{"www.blog.example.com"}, "404"}, {{"example.com"}, "404"}});
}

BEHAVIOUR("services/ingress/default-backend-gets-the-rest") {
  CreateApps(t, {"rest", "cart"});
  const Value ingress = Expose(t, IngressTo("rest"));
  ExpectRoutes(t, ingress, {{{kSite, "/cart"}, "rest"}, {{"192.0.2.1"}, "rest"}});
  const Value rules = Arr({HostRule(kSite, Arr({PathRule("Prefix", "/cart", "cart")}))});
  t.MustPatch(kIngresses, kIngressName, client::PatchType::kMerge, IngressWith(rules));
  ExpectRoutes(t, ingress,
               {{{kSite, "/cart"}, "cart"}, {{kSite, "/other"}, "rest"}, {{"blog.example.com", "/cart"}, "rest"}});
}

BEHAVIOUR("services/ingress/follows-changes-and-deletion") {
  CreateApps(t, {"old", "new"});
  const Value ingress = Expose(t, IngressWith(Arr({WholeHost(kSite, "old")})));
  Expose(t, IngressWith(Arr({WholeHost("blog.example.com", "old")})).With({"metadata", "name"}, "other"));
  ExpectRoutes(t, ingress, {{{kSite}, "old"}, {{"blog.example.com"}, "old"}});
  t.MustPatch(kIngresses, kIngressName, client::PatchType::kMerge, IngressWith(Arr({WholeHost(kSite, "new")})));
  ExpectRoutes(t, ingress, {{{kSite}, "new"}});
  t.MustDelete(kIngresses, kIngressName);
  ExpectRoutes(t, ingress, {{{kSite}, "404"}, {{"blog.example.com"}, "old"}});
}

BEHAVIOUR("services/ingress/finds-the-port-by-name-or-number") {
  t.KeepContainersAlive();
  const Value containers = Arr({Container("a", {"http", "--port=8001"})});
  t.MustCreate(client::kPods, Pod("web", Web()).With({"spec", "containers"}, containers));
  const auto to = [](std::string_view path, const Value& port) {
    return PathRule("Prefix", path, "").With("backend", BackendTo("web", port));
  };
  const Value paths = Arr({to("/name", Obj({{"name", "page"}})), to("/number", Obj({{"number", 81}})),
                           to("/target", Obj({{"number", 8001}}))});
  const Value ingress = Expose(t, IngressWith(Arr({HostRule(kSite, paths)})));
  t.Step("the Service comes after the Ingress");
  const Value ports = Arr({Obj({{"name", "other"}, {"port", 80}, {"targetPort", 8000}}),
                           Obj({{"name", "page"}, {"port", 81}, {"targetPort", 8001}})});
  t.MustCreate(client::kServices, Service("web", Web()).With({"spec", "ports"}, ports));
  ExpectRoutes(t, ingress, {{{kSite, "/name"}, "web"}, {{kSite, "/number"}, "web"}});
  t.Expect(Visit(t, ingress, {kSite, "/target"}) != "web", "a number is a port of the Service, not of the pod");
}

BEHAVIOUR("services/ingress/passes-requests-and-responses-on") {
  CreateApps(t, {"web"});
  const Value ingress = Expose(t, IngressTo("web"));
  for (const std::string method : {"GET", "POST", "PUT", "PATCH", "DELETE"}) {
    const std::string head = ReceivedHead(t, ingress, {kSite, "?q=a%20b", method, {{"user-agent", "visitor/1"}}});
    for (const std::string& line : {Lower(method) + " /request?q=a%20b http/1.1", std::string("host: ") + kSite,
                                    std::string("user-agent: visitor/1")}) {
      ExpectLine(t, head, line);
    }
  }
  t.Eventually("the response has the pod's status, and the headers Content-Length, Content-Type, Date and Server", [&] {
    const auto response = fixtures::AskIngress(t.cluster(), ingress, {kSite, "/status/418"});
    const auto has = [&](const char* name) { return response->headers.Has(name); };
    return response.ok() && response->status == 418 && has("content-length") && has("content-type") && has("date") &&
           has("server");
  });
}

BEHAVIOUR("services/ingress/sets-forwarded-headers") {
  const SiteCertificate site = CertificateOf(t, kSite);
  const Value ingress = ExposeSecurely(t, site);
  const std::string plain =
      ReceivedHead(t, ingress, {kSite, "", "GET", {{"x-forwarded-for", "192.0.2.9"}, {"x-forwarded-proto", "https"}}});
  ExpectLine(t, plain, "x-forwarded-proto: http");
  ExpectLine(t, plain, std::string("x-forwarded-host: ") + kSite);
  t.Expect(plain.find("\nx-forwarded-for: 1") != std::string::npos, "the pod learns the client's address");
  t.Expect(plain.find("192.0.2.9") == std::string::npos, "a client cannot claim another address");
  ExpectLine(t, ReceivedHead(t, ingress, {.host = kSite, .target = "", .ca_pem = site.ca_pem}),
             "x-forwarded-proto: https");
}

BEHAVIOUR("services/ingress/spreads-requests-over-all-pods") { ExposeReplicas(t, 4); }

BEHAVIOUR("services/ingress/uses-only-ready-pods") {
  CreateApps(t, {"web"});
  t.MustCreate(client::kPods, WithProbe(Pod("unready", Web(), {"http"}), "readinessProbe", "false", 1));
  AwaitPhase(t, "unready", "Running");
  AwaitEndpoints(t, 2);
  const Value ingress = Expose(t, IngressTo("web"));
  ExpectRoutes(t, ingress, {{{kSite}, "web"}});
  t.Always(
      "the pod that is not ready gets no request", [&] { return Visit(t, ingress, {kSite}) != "unready"; }, 500ms);
}

BEHAVIOUR("services/ingress/passes-over-a-pod-that-refuses") {
  t.Once([&] {
    CreateApps(t, {"web"});
    t.MustCreate(client::kPods, Pod("deaf", Web()));
    AwaitReadyPod(t, "deaf");
    const Value ingress = Expose(t, IngressTo("web"));
    t.Eventually("both pods are ready endpoints", [&] {
      const std::vector<Value> endpoints = t.MustList(client::kEndpoints);
      return endpoints.size() == 1 && endpoints[0]["subsets"][0]["addresses"].size() == 2;
    });
    ExpectRoutes(t, ingress, {{{kSite}, "web"}});
    for (int i = 0; i < 20; ++i) t.ExpectEq(Visit(t, ingress, {kSite, "/", "POST"}), "web", "who answers a POST");
  });
}

BEHAVIOUR("services/ingress/loses-no-request-in-a-rollout") {
  t.Once([&] {
    const Value ingress = ExposeReplicas(t, 3);
    std::set<std::string> old;
    for (const Value& pod : t.MustList(client::kPods)) old.insert(NameOf(pod));
    t.MustPatch(client::kDeployments, "web", client::PatchType::kMerge,
                Obj({}).With({"spec", "template", "metadata", "labels", "version"}, "2"));
    const auto is_old = [&old](const Value& pod) { return old.contains(NameOf(pod)); };
    const Time deadline = t.cluster().env().Now() + 2min;
    while (std::ranges::any_of(t.MustList(client::kPods), is_old)) {
      t.Expect(t.cluster().env().Now() < deadline, "the old pods go");
      for (int i = 0; i < 20; ++i) {
        const std::string answer = Visit(t, ingress, {kSite});
        t.Expect(answer.starts_with("web-"), "a pod answers each request, not " + answer);
        t.Sleep(2ms);
      }
    }
  });
}

BEHAVIOUR("services/ingress/chooses-the-certificate-by-server-name") {
  CreateApps(t, {"web"});
  const SiteCertificate shop = CertificateOf(t, kSite);
  const SiteCertificate wild = CertificateOf(t, "*.example.com");
  t.MustCreate(client::kSecrets, TlsSecret("shop", shop));
  t.MustCreate(client::kSecrets, TlsSecret("wild", wild));
  const Value tls =
      Arr({TlsEntry("example.org", "missing"), TlsEntry("*.example.com", "wild"), TlsEntry(kSite, "shop")});
  ExpectRoutes(t, Expose(t, IngressTo("web").With({"spec", "tls"}, tls)),
               {{{.host = kSite, .ca_pem = shop.ca_pem}, "web"},
                {{.host = "blog.example.com", .ca_pem = wild.ca_pem}, "web"},
                {{"example.org"}, "web"}});
}

BEHAVIOUR("services/ingress/takes-up-a-renewed-certificate") {
  const SiteCertificate first = CertificateOf(t, kSite);
  const Value ingress = ExposeSecurely(t, first);
  ExpectRoutes(t, ingress, {{{.host = kSite, .ca_pem = first.ca_pem}, "web"}});
  const SiteCertificate second = CertificateOf(t, kSite);
  t.MustPatch(client::kSecrets, "tls", client::PatchType::kMerge, TlsSecret("tls", second));
  ExpectRoutes(t, ingress, {{{.host = kSite, .ca_pem = second.ca_pem}, "web"}});
}

BEHAVIOUR("services/ingress/speaks-http2") {
  const SiteCertificate site = CertificateOf(t, kSite);
  const Value ingress = ExposeSecurely(t, site);
  const transport::Headers cookies = {{"cookie", "a=1"}, {"cookie", "b=2"}};
  ExpectRoutes(t, ingress, {{{.host = kSite, .http2 = true}, "web"}});
  const std::string head = ReceivedHead(t, ingress, {kSite, "", "GET", cookies, site.ca_pem, true});
  ExpectLine(t, head, std::string("host: ") + kSite);
  ExpectLine(t, head, "cookie: a=1; b=2");
}

BEHAVIOUR("services/ingress/leaves-other-classes-alone") {
  CreateApps(t, {"web"});
  const std::string other = NameOf(
      t.MustCreate(kIngressClasses, Named(t.UniqueName("other")).With({"spec", "controller"}, "example.com/nobody")));
  const auto of_host = [](const std::string& name) {
    return IngressWith(Arr({WholeHost(name + ".example.com", "web")})).With({"metadata", "name"}, name);
  };
  t.MustCreate(kIngresses, of_host("other").With({"spec", "ingressClassName"}, other));
  t.MustCreate(kIngresses, of_host("unknown").With({"spec", "ingressClassName"}, "no-such-class"));
  t.MustCreate(kIngresses, WithClassAnnotation(of_host("annotated"), other));
  const Value ingress = Expose(t, of_host("shop"));
  ExpectRoutes(t, ingress,
               {{{kSite}, "web"},
                {{"other.example.com"}, "404"},
                {{"unknown.example.com"}, "404"},
                {{"annotated.example.com"}, "404"}});
  for (const char* name : {"other", "unknown", "annotated"}) {
    t.Expect(t.MustGet(kIngresses, name).At({"status", "loadBalancer", "ingress"}).empty(),
             std::string(name) + " has no address");
  }
}

BEHAVIOUR("services/ingress/has-an-address-while-it-is-served") {
  CreateApps(t, {"web"});
  const Value ingress = Expose(t, IngressTo("web"));
  ExpectRoutes(t, ingress, {{{kSite}, "web"}});
  t.MustPatch(kIngresses, kIngressName, client::PatchType::kMerge,
              Obj({{"spec", Obj({{"ingressClassName", "no-such-class"}})}}));
  t.EventuallyObject(kIngresses, kIngressName, "with another class it loses the address", [](const Value& now) {
    return now.At({"status", "loadBalancer", "ingress"}).empty();
  });
  ExpectRoutes(t, ingress, {{{kSite}, "404"}});
}

BEHAVIOUR("services/ingress/gets-the-default-class") {
  t.ExpectEq(ClassGivenTo(t, IngressTo("web")), Value(), "the class while none is the default");
  AwaitDefaultClass(t, CreateDefaultClass(t, "default"));
  t.ExpectEq(ClassGivenTo(t, IngressTo("web").With({"spec", "ingressClassName"}, "own")), "own",
             "the class of one that names it");
  t.ExpectEq(ClassGivenTo(t, WithClassAnnotation(IngressTo("web"), "own")), Value(),
             "the class of one with the annotation");
}

BEHAVIOUR("services/ingress/gets-the-newest-default-class") {
  const Value older = CreateDefaultClass(t, "a");
  t.Sleep(1100ms);  // times of creation are whole seconds
  const Value newer = CreateDefaultClass(t, "b");
  if (SecondsBetween(older.At({"metadata", "creationTimestamp"}), newer.At({"metadata", "creationTimestamp"})) <= 0) {
    t.Inconclusive("the clock of the API server went back");
  }
  AwaitDefaultClass(t, newer);
}

BEHAVIOUR("services/ingress/class-annotation-must-agree-with-the-field") {
  const Value annotated = WithClassAnnotation(IngressTo("web"), "a");
  t.ExpectEq(ClassGivenTo(t, annotated.With({"spec", "ingressClassName"}, "a")), "a", "the class where both agree");
  t.ExpectError(t.Create(kIngresses, annotated.With({"spec", "ingressClassName"}, "b"), {.dry_run = true}), 422,
                "Invalid", "kubernetes.io/ingress.class");
  const Exchange alone = MustSend(t, "POST", PathTo(t, kIngresses) + "?dryRun=All", 201,
                                  {.content_type = "application/json", .body = api::ToJson(annotated)});
  t.Expect(alone.headers.Get("warning").find("is deprecated") != std::string_view::npos,
           "the annotation alone gets a warning");
}

}  // namespace kp::conformance
