// Ingresses: which pod answers a request from outside. Each pod's page is its name.
#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/connections.h"
#include "conformance/behaviours/services/visits.h"
#include "conformance/guest/add_ons.h"
#include "conformance/guest/obstacles.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kIngressClasses;
using client::kIngresses;
using fixtures::IngressRequest;
using fixtures::SiteCertificate;

namespace {

constexpr char kIngressName[] = "site";

// Each test has its own domain, because one controller may serve all Ingresses of a cluster at one address.
std::string DomainOf(Context& t) { return t.ns() + ".example.com"; }
std::string SiteOf(Context& t) { return "shop." + DomainOf(t); }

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
  return t.EventuallyObject(
      kIngresses, name, "the Ingress has an address",
      [](const Value& ingress) {
        return !ingress.At({"status", "loadBalancer", "ingress"}).empty();
      },
      IsRemote(t) ? Duration(4min) : Duration(30s));
}

// An address that only pods can reach is no fault of the cluster. One that nobody can reach is.
void AwaitReach(Context& t, const Value& ingress) {
  const auto answers = [&] { return fixtures::AskIngress(t.cluster(), ingress, {SiteOf(t)}).ok(); };
  const std::string address = fixtures::HttpAddressOf(ingress);
  t.Eventually(
      "the Ingress answers at " + address,
      [&] {
        if (answers()) return true;
        if (GetFromPod(t, address).empty()) return false;
        if (!answers()) t.NotApplicable("pods reach the Ingress at " + address + ", but this machine does not");
        return true;
      },
      3min);
}

// The Ingress with its address.
Value Expose(Context& t, const Value& ingress) {
  if (!IsRemote(t)) return AwaitAddress(t, NameOf(t.MustCreate(kIngresses, ingress)));
  const Value usual = UsualIngressClass(t.MustList(kIngressClasses));
  t.Expect(!usual.is_null(), "the cluster has a default IngressClass, or a single one");
  t.MustCreate(kIngresses, ingress.With({"spec", "ingressClassName"}, NameOf(usual)));
  const Value served = AwaitAddress(t, NameOf(ingress));
  AwaitReach(t, served);
  return served;
}

Value ExposeWeb(Context& t) { return Expose(t, IngressWith(Arr({WholeHost(SiteOf(t), "web")}))); }

Value TlsEntry(std::string_view host, std::string_view secret) {
  return Obj({{"hosts", Arr({host})}, {"secretName", secret}});
}

// One app, behind an Ingress with the Secret "tls".
Value ExposeSecurely(Context& t, const SiteCertificate& site) {
  CreateApps(t, {"web"});
  t.MustCreate(client::kSecrets, TlsSecret("tls", site));
  return Expose(
      t, IngressWith(Arr({WholeHost(SiteOf(t), "web")})).With({"spec", "tls"}, Arr({TlsEntry(SiteOf(t), "tls")})));
}

// The Deployment and the Service "web". Returns when all of its pods answer.
Value ExposeReplicas(Context& t, size_t replicas) {
  t.KeepContainersAlive();
  const Value deployment = Deployment("web", static_cast<int>(replicas), Web());
  t.MustCreate(client::kDeployments, deployment.With({"spec", "template", "spec"}, Server("web")["spec"]));
  t.MustCreate(client::kServices, Service("web", Web()));
  Value ingress = ExposeWeb(t);
  t.Eventually("each pod gets some of the requests", [&] {
    std::set<std::string> pods;
    for (int i = 0; i < 50 && pods.size() < replicas; ++i) {
      const std::string answer = Visit(t, ingress, {SiteOf(t)});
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
  const std::string host = SiteOf(t);
  CreateApps(t, {"web"});
  const Value paths = Arr({PathRule("Exact", "/cart", "web"), PathRule("Exact", "/help/", "web")});
  t.Cite("5ae3afbfdd 62c9b261ce 8df594cc03 bbffdcd300 cff16d75d3");
  ExpectRoutes(t, Expose(t, IngressWith(Arr({HostRule(host, paths)}))),
               {{{host, "/cart"}, "web"},
                {{host, "/cart?item=1"}, "web"},
                {{host, "/help/"}, "web"},
                {{host, "/cart/"}, "404"},
                {{host, "/cart/1"}, "404"},
                {{host, "/CART"}, "404"},
                {{host, "/help"}, "404"},
                {{host, "/other"}, "404"}});
}

BEHAVIOUR("services/ingress/prefix-matches-whole-path-elements") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"web"});
  const Value paths = Arr({PathRule("Prefix", "/cart", "web"), PathRule("Prefix", "/help/pay/", "web")});
  t.Cite(
      "394d6fa564 3bb3528e24 40a09a51e5 427623eb8f 4c231d43c5 5ae3afbfdd 62c9b261ce 7435738f67 8848456d21 8df594cc03 "
      "a98015f419 bd3e96091b c652031809 cdcca5aa23 dcaa8fdf73 ec182699c9");
  ExpectRoutes(t, Expose(t, IngressWith(Arr({HostRule(host, paths)}))),
               {{{host, "/cart"}, "web"},
                {{host, "/cart/"}, "web"},
                {{host, "/cart/1/2"}, "web"},
                {{host, "/help/pay"}, "web"},
                {{host, "/help/pay/"}, "web"},
                {{host, "/cartoon"}, "404"},
                {{host, "/CART"}, "404"},
                {{host, "/help"}, "404"}});
}

BEHAVIOUR("services/ingress/longest-path-wins-then-exact") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"short", "long", "exact"});
  const Value paths = Arr({PathRule("Prefix", "/", "short"), PathRule("Prefix", "/cart/pay", "long"),
                           PathRule("Exact", "/cart/pay", "exact"), PathRule("Prefix", "/cart", "short")});
  t.Cite(
      "18ff4caa01 1f44335403 284bdccc03 55356fd9ed 68a253b9b3 7756fc547f 7cf1409cf1 821a06c08b 8e101ad308 b35da670c0 "
      "c3efe64358 d558298558 f808a75844");
  ExpectRoutes(t, Expose(t, IngressWith(Arr({HostRule(host, paths)}))),
               {{{host, "/cart/1"}, "short"},
                {{host, "/cart/pay/card"}, "long"},
                {{host, "/cart/pay/"}, "long"},
                {{host, "/cart/pay"}, "exact"},
                {{host, "/other"}, "short"}});
}

BEHAVIOUR("services/ingress/implementation-specific-path-matches-itself") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"web"});
  const Value paths = Arr({PathRule("ImplementationSpecific", "/cart", "web")});
  t.Cite("5ae3afbfdd 8df594cc03");
  ExpectRoutes(t, Expose(t, IngressWith(Arr({HostRule(host, paths)}))),
               {{{host, "/cart"}, "web"}, {{host, "/other"}, "404"}});
}

BEHAVIOUR("services/ingress/routes-by-host") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"shop", "blog", "any"});
  const Value rules = Arr({HostRule("", Arr({PathRule("Prefix", "/any", "any")})), WholeHost(host, "shop"),
                           WholeHost("blog." + DomainOf(t), "blog")});
  t.Cite(
      "36f70bf400 5ec65944a2 6e184c23c5 95e4c76867 964df76e44 c8f2d05ac0 cc2beb9e93 ecd5b207e9 f5ac0a586e f97ffa6cd4 "
      "fa71a28f87 95efde4f8f");
  ExpectRoutes(t, Expose(t, IngressWith(rules)),
               {{{host}, "shop"},
                {{"blog." + DomainOf(t)}, "blog"},
                {{"Blog." + t.ns() + ".Example.COM:8080"}, "blog"},
                {{"other." + DomainOf(t), "/any"}, "any"},
                {{"other." + DomainOf(t)}, "404"},
                {{"www.shop." + DomainOf(t)}, "404"}});
}

BEHAVIOUR("services/ingress/wildcard-covers-one-label") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"wild", "shop"});
  t.Cite("203081a480 36e6e62846 93b5f1aa5f ca9316582b dc5c92ebfe fa5e4fbfe7");
  ExpectRoutes(t, Expose(t, IngressWith(Arr({WholeHost("*." + DomainOf(t), "wild"), WholeHost(host, "shop")}))),
               {{{"blog." + DomainOf(t)}, "wild"},
                {{host}, "shop"},
                {{"www.blog." + DomainOf(t)}, "404"},
                {{DomainOf(t)}, "404"}});
}

BEHAVIOUR("services/ingress/default-backend-gets-the-rest") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"rest", "cart"});
  const Value ingress = Expose(t, IngressTo("rest"));
  t.Cite("200b9222af 835da8ba95");
  ExpectRoutes(t, ingress, {{{host, "/cart"}, "rest"}, {{"192.0.2.1"}, "rest"}});
  t.Cite("835da8ba95");
  const Value rules = Arr({HostRule(host, Arr({PathRule("Prefix", "/cart", "cart")}))});
  t.MustPatch(kIngresses, kIngressName, client::PatchType::kMerge, IngressWith(rules));
  t.Cite("643a3efa67 835da8ba95 d0c874bd98 fb387ae905");
  ExpectRoutes(t, ingress,
               {{{host, "/cart"}, "cart"}, {{host, "/other"}, "rest"}, {{"blog." + DomainOf(t), "/cart"}, "rest"}});
}

BEHAVIOUR("services/ingress/follows-changes-and-deletion") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"old", "new"});
  const Value ingress = Expose(t, IngressWith(Arr({WholeHost(host, "old")})));
  const Value other =
      Expose(t, IngressWith(Arr({WholeHost("blog." + DomainOf(t), "old")})).With({"metadata", "name"}, "other"));
  ExpectRoutes(t, ingress, {{{host}, "old"}});
  ExpectRoutes(t, other, {{{"blog." + DomainOf(t)}, "old"}});
  t.MustPatch(kIngresses, kIngressName, client::PatchType::kMerge, IngressWith(Arr({WholeHost(host, "new")})));
  t.Cite("2da12abacc");
  ExpectRoutes(t, ingress, {{{host}, "new"}});
  t.EndCitation();
  t.MustDelete(kIngresses, kIngressName);
  // Its address may go with it.
  t.Eventually("the deleted Ingress leads to no pod", [&] { return Visit(t, ingress, {host}) != "new"; });
  ExpectRoutes(t, other, {{{host}, "404"}, {{"blog." + DomainOf(t)}, "old"}});
}

BEHAVIOUR("services/ingress/finds-the-port-by-name-or-number") {
  const std::string host = SiteOf(t);
  t.KeepContainersAlive();
  const Value containers = Arr({Container("a", {"http", "--port=8001"})});
  t.MustCreate(client::kPods, Pod("web", Web()).With({"spec", "containers"}, containers));
  const auto to = [](std::string_view path, const Value& port) {
    return PathRule("Prefix", path, "").With("backend", BackendTo("web", port));
  };
  const Value paths = Arr({to("/name", Obj({{"name", "page"}})), to("/number", Obj({{"number", 81}})),
                           to("/target", Obj({{"number", 8001}}))});
  const Value ingress = Expose(t, IngressWith(Arr({HostRule(host, paths)})));
  t.Step("the Service comes after the Ingress");
  const Value ports = Arr({Obj({{"name", "other"}, {"port", 80}, {"targetPort", 8000}}),
                           Obj({{"name", "page"}, {"port", 81}, {"targetPort", 8001}})});
  t.MustCreate(client::kServices, Service("web", Web()).With({"spec", "ports"}, ports));
  t.Cite("50ab63b74e 712662c490 a2b6ea8ee3 c113a0bbbd");
  ExpectRoutes(t, ingress, {{{host, "/name"}, "web"}, {{host, "/number"}, "web"}});
  t.Expect(Visit(t, ingress, {host, "/target"}) != "web", "a number is a port of the Service, not of the pod");
}

BEHAVIOUR("services/ingress/passes-requests-and-responses-on") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"web"});
  const Value ingress = ExposeWeb(t);
  for (const std::string method : {"GET", "POST", "PUT", "PATCH", "DELETE"}) {
    const std::string head = ReceivedHead(t, ingress, {host, "?q=a%20b", method, {{"user-agent", "visitor/1"}}});
    for (const std::string& line :
         {Lower(method) + " /request?q=a%20b http/1.1", "host: " + host, std::string("user-agent: visitor/1")}) {
      ExpectLine(t, head, line);
    }
  }
  std::string received;
  bool has_answered = false;
  const auto is_complete = [&] {
    const auto response = fixtures::AskIngress(t.cluster(), ingress, {host, "/status/418"});
    received = response.ok() ? "status " + std::to_string(response->status) : "no response";
    has_answered = response.ok() && response->status / 10 != 50;
    for (const char* name : {"content-length", "content-type", "date", "server"}) {
      if (response.ok() && !response->headers.Has(name)) received += ", without the header " + std::string(name);
    }
    return received == "status 418";
  };
  try {
    t.Eventually("the pod's status 418, with the headers Content-Length, Content-Type, Date and Server", is_complete);
  } catch (TestEnd& end) {
    if (has_answered && end.IsTimeout()) end.reason = reports::Reason::kWrongAnswer;
    end.message += std::string(kReceived) + received;
    throw;
  }
}

BEHAVIOUR("services/ingress/sets-forwarded-headers") {
  const std::string host = SiteOf(t);
  const SiteCertificate site = CertificateOf(t, host);
  const Value ingress = ExposeSecurely(t, site);
  const std::string plain =
      ReceivedHead(t, ingress, {host, "", "GET", {{"x-forwarded-for", "192.0.2.9"}, {"x-forwarded-proto", "https"}}});
  ExpectLine(t, plain, "x-forwarded-proto: http");
  ExpectLine(t, plain, "x-forwarded-host: " + host);
  t.Expect(plain.find("\nx-forwarded-for: 1") != std::string::npos, "the pod learns the client's address");
  t.Expect(plain.find("192.0.2.9") == std::string::npos, "a client cannot claim another address");
  ExpectLine(t, ReceivedHead(t, ingress, {.host = host, .target = "", .ca_pem = site.ca_pem}),
             "x-forwarded-proto: https");
}

BEHAVIOUR("services/ingress/spreads-requests-over-all-pods") { ExposeReplicas(t, 4); }

BEHAVIOUR("services/ingress/uses-only-ready-pods") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"web"});
  t.MustCreate(client::kPods, WithProbe(Pod("unready", Web(), {"http"}), "readinessProbe", "false", 1));
  AwaitPhase(t, "unready", "Running");
  AwaitEndpoints(t, 2);
  const Value ingress = ExposeWeb(t);
  ExpectRoutes(t, ingress, {{{host}, "web"}});
  t.Always(
      "the pod that is not ready gets no request", [&] { return Visit(t, ingress, {host}) != "unready"; }, 500ms);
}

BEHAVIOUR("services/ingress/passes-over-a-pod-that-refuses") {
  const std::string host = SiteOf(t);
  t.Once([&] {
    CreateApps(t, {"web"});
    t.MustCreate(client::kPods, Pod("deaf", Web()));
    AwaitReadyPod(t, "deaf");
    const Value ingress = ExposeWeb(t);
    t.Eventually("both pods are ready endpoints", [&] {
      const std::vector<Value> endpoints = t.MustList(client::kEndpoints);
      return endpoints.size() == 1 && endpoints[0]["subsets"][0]["addresses"].size() == 2;
    });
    ExpectRoutes(t, ingress, {{{host}, "web"}});
    for (int i = 0; i < 20; ++i) t.ExpectEq(Visit(t, ingress, {host, "/", "POST"}), "web", "who answers a POST");
  });
}

BEHAVIOUR("services/ingress/loses-no-request-in-a-rollout") {
  const std::string host = SiteOf(t);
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
        const std::string answer = Visit(t, ingress, {host});
        t.Expect(answer.starts_with("web-"), "a pod answers each request, not " + answer);
        t.Sleep(2ms);
      }
    }
  });
}

BEHAVIOUR("services/ingress/chooses-the-certificate-by-server-name") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"web"});
  const SiteCertificate shop = CertificateOf(t, host);
  const SiteCertificate wild = CertificateOf(t, "*." + DomainOf(t));
  t.MustCreate(client::kSecrets, TlsSecret("shop", shop));
  t.MustCreate(client::kSecrets, TlsSecret("wild", wild));
  const std::string blog = "blog." + DomainOf(t);
  const Value tls = Arr({TlsEntry("*." + DomainOf(t), "wild"), TlsEntry(host, "shop")});
  const Value rules = Arr({WholeHost("*." + DomainOf(t), "web"), WholeHost(host, "web")});
  const Value ingress = Expose(t, IngressWith(rules).With({"spec", "tls"}, tls));
  const std::vector<Routed> secure = {{{.host = host, .ca_pem = shop.ca_pem}, "web"},
                                      {{.host = blog, .ca_pem = wild.ca_pem}, "web"}};
  t.Cite("2fcf5c44bb 64082ddcdf 9ae9a8e3ce cc2beb9e93 f97ffa6cd4");
  ExpectRoutes(t, ingress, secure);
  t.EndCitation();
  if (IsRemote(t)) return;  // Kubernetes does not say what a missing Secret leads to
  t.Step("add a host whose Secret is missing");
  const Value more = IngressTo("web").With({"spec", "tls"}, Arr({TlsEntry("example.org", "missing"), tls[0], tls[1]}));
  t.MustPatch(kIngresses, kIngressName, client::PatchType::kMerge, more);
  ExpectRoutes(t, ingress, {{{"example.org"}, "web"}, secure[0], secure[1]});
}

BEHAVIOUR("services/ingress/balances-each-secure-host") {
  const std::string host = SiteOf(t);
  const std::string blog = "blog." + DomainOf(t);
  const SiteCertificate site = CertificateOf(t, host);
  CreateApps(t, {"web", "blog"});
  t.MustCreate(client::kPods, Server("second"));
  t.MustCreate(client::kSecrets, TlsSecret("tls", site));
  const Value rules = Arr({WholeHost(host, "web"), WholeHost(blog, "blog")});
  t.Cite("dc10da1c65 517347ec19");
  const Value ingress = Expose(t, IngressWith(rules).With({"spec", "tls"}, Arr({TlsEntry(host, "tls")})));
  ExpectRoutes(t, ingress, {{{blog}, "blog"}});
  for (const char* pod : {"web", "second"}) ExpectRoutes(t, ingress, {{{.host = host, .ca_pem = site.ca_pem}, pod}});
}

BEHAVIOUR("services/ingress/takes-up-a-renewed-certificate") {
  const std::string host = SiteOf(t);
  const SiteCertificate first = CertificateOf(t, host);
  const Value ingress = ExposeSecurely(t, first);
  t.Cite("118b0528e3");
  ExpectRoutes(t, ingress, {{{.host = host, .ca_pem = first.ca_pem}, "web"}});
  const SiteCertificate second = CertificateOf(t, host);
  t.MustPatch(client::kSecrets, "tls", client::PatchType::kMerge, TlsSecret("tls", second));
  ExpectRoutes(t, ingress, {{{.host = host, .ca_pem = second.ca_pem}, "web"}});
}

BEHAVIOUR("services/ingress/speaks-http2") {
  const std::string host = SiteOf(t);
  const SiteCertificate site = CertificateOf(t, host);
  const Value ingress = ExposeSecurely(t, site);
  const transport::Headers cookies = {{"cookie", "a=1"}, {"cookie", "b=2"}};
  ExpectRoutes(t, ingress, {{{.host = host, .http2 = true}, "web"}});
  const std::string head = ReceivedHead(t, ingress, {host, "", "GET", cookies, site.ca_pem, true});
  ExpectLine(t, head, "host: " + host);
  ExpectLine(t, head, "cookie: a=1; b=2");
}

BEHAVIOUR("services/ingress/leaves-other-classes-alone") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"web"});
  t.Cite("ac1dfbaf85");
  const std::string other = NameOf(
      t.MustCreate(kIngressClasses, Named(t.UniqueName("other")).With({"spec", "controller"}, "example.com/nobody")));
  t.EndCitation();
  const auto of_host = [&t](const std::string& name) {
    return IngressWith(Arr({WholeHost(name + "." + DomainOf(t), "web")})).With({"metadata", "name"}, name);
  };
  t.MustCreate(kIngresses, of_host("other").With({"spec", "ingressClassName"}, other));
  t.MustCreate(kIngresses, of_host("unknown").With({"spec", "ingressClassName"}, "no-such-class"));
  t.MustCreate(kIngresses, WithClassAnnotation(of_host("annotated"), other));
  const Value ingress = Expose(t, of_host("shop"));
  t.Cite("0a8d5a25d2 14dddbf361 ba83841959");
  ExpectRoutes(t, ingress,
               {{{host}, "web"},
                {{"other." + DomainOf(t)}, "404"},
                {{"unknown." + DomainOf(t)}, "404"},
                {{"annotated." + DomainOf(t)}, "404"}});
  for (const char* name : {"other", "unknown", "annotated"}) {
    t.Expect(t.MustGet(kIngresses, name).At({"status", "loadBalancer", "ingress"}).empty(),
             std::string(name) + " has no address");
  }
}

BEHAVIOUR("services/ingress/has-an-address-while-it-is-served") {
  const std::string host = SiteOf(t);
  CreateApps(t, {"web"});
  t.Cite("09a1d9bbf5 3a3aba98e4 b189beb01c d97946209f");
  const Value ingress = ExposeWeb(t);
  ExpectRoutes(t, ingress, {{{host}, "web"}});
  t.EndCitation();
  t.MustPatch(kIngresses, kIngressName, client::PatchType::kMerge,
              Obj({{"spec", Obj({{"ingressClassName", "no-such-class"}})}}));
  t.EventuallyObject(kIngresses, kIngressName, "with another class it loses the address", [](const Value& now) {
    return now.At({"status", "loadBalancer", "ingress"}).empty();
  });
  ExpectRoutes(t, ingress, {{{host}, "404"}});
}

BEHAVIOUR("services/ingress/gets-the-default-class") {
  t.Cite("0185fa7011 83a6cb6f78 e8ae1178ca");
  t.ExpectEq(ClassGivenTo(t, IngressTo("web")), Value(), "the class while none is the default");
  t.Cite("0185fa7011 94f69e9dc1 d37b90e1c5 e8ae1178ca");
  AwaitDefaultClass(t, CreateDefaultClass(t, "default"));
  t.Cite("94f69e9dc1");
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
  t.ExpectInvalid(t.Create(kIngresses, annotated.With({"spec", "ingressClassName"}, "b"), {.dry_run = true}),
                  "annotations.kubernetes.io/ingress.class");
  const Exchange alone = MustSend(t, "POST", PathTo(t, kIngresses) + "?dryRun=All", 201,
                                  {.content_type = "application/json", .body = api::ToJson(annotated)});
  t.ExpectSays(alone.headers.Get("warning"), "is deprecated");
}

}  // namespace kp::conformance
