#include "reference/addons/ingress/translate.h"

#include <gmock/gmock.h>

#include "reference/addons/ingress/certificates.h"
#include "reference/addons/ingress/external_proxy.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"

namespace kp::ingress {
namespace {

using api::Value;
using testing::ElementsAre;
using testing::HasSubstr;

class TranslateTest : public testing::Test {
 protected:
  static Value Object(const std::string& name, const std::string& rest) {
    return *api::ParseYaml("{metadata: {namespace: shop, name: " + name + "}, " + rest + "}");
  }
  static std::string To(const std::string& service, const std::string& port = "number: 80") {
    return "{service: {name: " + service + ", port: {" + port + "}}}";
  }
  static std::string Rule(const std::string& host, const std::string& path, const std::string& service) {
    return "{host: '" + host + "', http: {paths: [{pathType: Prefix, path: '" + path + "', backend: " + To(service) +
           "}]}}";
  }

  void AddIngress(const std::string& name, const std::string& spec) {
    ingresses_.push_back(Object(name, "spec: {" + spec + "}"));
  }
  void AddService(const std::string& name, const std::string& spec) {
    services_["shop/" + name] = Object(name, "spec: {" + spec + "}");
  }
  void AddSlice(const std::string& name, const std::string& rest) {
    slices_["shop/" + name] = Object(name, rest).With({"metadata", "labels", "kubernetes.io/service-name"}, "web");
  }

  Translation Translated() const { return Translate(ingresses_, services_, slices_, secrets_); }
  std::string Route(const std::string& host, const std::string& path) const {
    const Table table = Translated().table;
    const std::string* backend = table.Route(host, path);
    return backend == nullptr ? "none" : *backend;
  }
  std::vector<std::string> Problems(const std::string& reason) const {
    std::vector<std::string> found;
    for (const Problem& problem : Translated().problems) {
      if (problem.reason == reason) found.push_back(problem.ingress + ": " + problem.message);
    }
    return found;
  }

  std::vector<Value> ingresses_;
  Objects services_;
  Objects slices_;
  ByName<Result<wire::Credential>> secrets_;
};

TEST_F(TranslateTest, TriesThePreciseHostThenItsWildcardThenAllHosts) {
  AddIngress("a", "rules: [" + Rule("a.x", "/a", "precise") + ", " + Rule("*.x", "/a/b", "wild") + ", " +
                      Rule("*.x", "/b", "wild") + ", " + Rule("", "/", "all") + "]");
  EXPECT_EQ(Route("a.x", "/a/b"), "shop/precise:80");
  EXPECT_EQ(Route("a.x", "/b"), "shop/wild:80");
  EXPECT_EQ(Route("a.x", "/c"), "shop/all:80");
  EXPECT_EQ(Route(".x", "/b"), "shop/all:80");
}

TEST_F(TranslateTest, GivesAPathToTheOlderIngress) {
  AddIngress("old", "rules: [" + Rule("x", "/a", "old") + "]");
  AddIngress("new", "rules: [" + Rule("x", "/a/", "new") + ", " + Rule("x", "/b", "new") + "]");
  EXPECT_EQ(Route("x", "/a"), "shop/old:80");
  EXPECT_EQ(Route("x", "/b"), "shop/new:80");
  EXPECT_THAT(Problems("Conflict"), ElementsAre("shop/new: Ingress shop/old already has x/a/"));
}

TEST_F(TranslateTest, PrefersThePrefixWithASlashWithinOneIngress) {
  AddIngress("a", "rules: [" + Rule("x", "/a", "short") + ", " + Rule("x", "/a/", "long") + ", " +
                      Rule("x", "/a", "short") + "]");
  EXPECT_EQ(Route("x", "/a"), "shop/long:80");
  EXPECT_THAT(Problems("Conflict"), ElementsAre());
}

TEST_F(TranslateTest, KeepsADefaultBackendToItsHostsIfAnotherOneIsForAll) {
  AddIngress("a", "defaultBackend: " + To("own") + ", rules: [" + Rule("x", "/a", "a") + "]");
  EXPECT_EQ(Route("y", "/"), "shop/own:80");
  AddIngress("b", "defaultBackend: " + To("all"));
  AddIngress("c", "defaultBackend: " + To("late"));
  EXPECT_EQ(Route("x", "/"), "shop/own:80");
  EXPECT_EQ(Route("y", "/"), "shop/all:80");
  EXPECT_THAT(Problems("Conflict"), ElementsAre("shop/c: an older Ingress has the default backend for all hosts"));
}

TEST_F(TranslateTest, CollectsReadyEndpointsOfAllSlicesOnce) {
  AddIngress("a", "defaultBackend: " + To("web"));
  AddService("web", "ports: [{name: dns, port: 80, protocol: UDP}, {name: page, port: 80}]");
  const std::string ports = "ports: [{name: dns, port: 53}, {name: page, port: 8080}], ";
  AddSlice("a", ports +
                    "addressType: IPv4, endpoints: [{addresses: [10.0.0.1]}, {addresses: [10.0.0.2], conditions: "
                    "{ready: false}}]");
  AddSlice("b", ports + "addressType: IPv4, endpoints: [{addresses: [10.0.0.1]}]");
  AddSlice("c", ports + "addressType: IPv6, endpoints: [{addresses: ['fd00::1']}]");
  AddSlice("d", ports + "addressType: FQDN, endpoints: [{addresses: [web.example.com]}]");
  EXPECT_THAT(Translated().table.backends.at("shop/web:80"), ElementsAre("10.0.0.1:8080", "[fd00::1]:8080"));
}

TEST_F(TranslateTest, SaysWhyABackendIsUnusable) {
  AddService("web", "ports: [{port: 80}]");
  AddService("away", "type: ExternalName, ports: [{port: 80}]");
  AddIngress("a", "defaultBackend: " + To("gone"));
  AddIngress("b", "defaultBackend: " + To("web", "name: page"));
  AddIngress("c", "defaultBackend: " + To("away"));
  AddIngress("d", "defaultBackend: {resource: {kind: Bucket, name: files}}");
  EXPECT_THAT(Problems("BadBackend"), ElementsAre(HasSubstr("does not exist"), HasSubstr("has no TCP port page"),
                                                  HasSubstr("ExternalName"), HasSubstr("only Services")));
  EXPECT_TRUE(Translated().services.contains("shop/gone"));
}

TEST_F(TranslateTest, UsesACertificateWithoutHostsForAllOthers) {
  AddIngress("a",
             "tls: [{hosts: [x], secretName: x}, {secretName: all}, {hosts: [y], secretName: bad}, {hosts: [z], "
             "secretName: unread}]");
  secrets_.emplace("shop/x", wire::Credential{});
  secrets_.emplace("shop/all", wire::Credential{});
  secrets_.emplace("shop/bad", CredentialOf(Value()));
  const Table table = Translated().table;
  EXPECT_EQ(*table.CertificateFor("x"), "shop/x");
  EXPECT_EQ(*table.CertificateFor("y"), "shop/all");
  EXPECT_THAT(Problems("BadCertificate"), ElementsAre("shop/a: Secret \"bad\": not found"));
}

TEST_F(TranslateTest, KeepsPathsOutOfTheSyntaxOfHaproxy) {
  AddIngress("a", "rules: [" + Rule("x", "/a } #b", "web") + "]");
  const std::string config = kHaproxy.files(Translated().table, {}).at("haproxy.cfg");
  EXPECT_THAT(config, HasSubstr("-m beg " + HexEncode("/a } #b/") + " }\n"));
}

TEST_F(TranslateTest, KeepsPathsOutOfTheSyntaxOfNginx) {
  AddIngress("a",
             "rules: [" + Rule("x", "/a; } $b", "web") + ", " + Rule("x", "/" + std::string(5000, 'z'), "web") + "]");
  const std::string config = kNginx.files(Translated().table, {}).at("nginx.conf");
  EXPECT_THAT(config, HasSubstr(R"(~^x/a\x3b\x20\x7d\x20\x24b(?:/|\z) unavailable;)"));
  EXPECT_THAT(config, testing::Not(HasSubstr("zzz")));
}

TEST(IngressesOf, TakesOneWithoutAClassOnlyWhileItsClassIsTheDefault) {
  const Objects ingresses = {
      {"a/new", *api::ParseYaml("metadata: {name: new, creationTimestamp: '2025-01-02T00:00:00Z'}")},
      {"a/old", *api::ParseYaml("metadata: {name: old, creationTimestamp: '2025-01-01T00:00:00Z', annotations: "
                                "{kubernetes.io/ingress.class: own}}")}};
  Objects classes = {{"own", *api::ParseYaml("{metadata: {name: own}, spec: {controller: a/b}}")}};
  EXPECT_THAT(IngressesOf("a/b", ingresses, classes), ElementsAre(ingresses.at("a/old")));
  classes.at("own") =
      classes.at("own").With({"metadata", "annotations", "ingressclass.kubernetes.io/is-default-class"}, "true");
  EXPECT_THAT(IngressesOf("a/b", ingresses, classes), ElementsAre(ingresses.at("a/old"), ingresses.at("a/new")));
}

TEST(CredentialOf, RejectsWhatNoHandshakeCouldUse) {
  const wire::Credential one = MakeFallbackCredential(WallTime(480000h));
  const auto read = [](const std::string& certificate, const std::string& key) {
    return CredentialOf(
               api::Obj({{"data", api::Obj({{"tls.crt", Base64Encode(certificate)}, {"tls.key", Base64Encode(key)}})}}))
        .status();
  };
  EXPECT_TRUE(read(one.certificate_pem, one.key_pem).ok());
  EXPECT_THAT(read(one.certificate_pem, "").message(), HasSubstr("tls.key"));
  EXPECT_THAT(read("text", one.key_pem).message(), HasSubstr("PEM"));
  EXPECT_THAT(read(one.certificate_pem, wire::MakeKey()).message(), HasSubstr("does not match"));
}

}  // namespace
}  // namespace kp::ingress
