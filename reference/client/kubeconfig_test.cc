#include "reference/client/kubeconfig.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"
#include "reference/wire/certificates.h"

namespace kp::client {
namespace {

TEST(Kubeconfig, WhatIsFormattedIsReadBack) {
  KubeClientOptions options;
  options.tls.ca_pem = "CA";
  options.tls.certificate_pem = "CERT";
  options.tls.key_pem = "KEY";
  auto read = ParseKubeconfig(FormatKubeconfig("kubeproof", "https://127.0.0.1:6443", options), {});
  ASSERT_TRUE(read.ok()) << read.status().ToString();
  EXPECT_EQ(read->servers, std::vector<std::string>{"127.0.0.1:6443"});
  EXPECT_EQ(read->tls.ca_pem, "CA");
  EXPECT_EQ(read->tls.certificate_pem, "CERT");
  EXPECT_EQ(read->tls.key_pem, "KEY");
  EXPECT_EQ(read->tls.mode, transport::TlsOptions::Mode::kTls);
}

TEST(Kubeconfig, KeysAreWrittenInTheFormThatJavaReads) {
  const std::string key = wire::MakeKey();
  ASSERT_TRUE(key.starts_with("-----BEGIN PRIVATE KEY-----"));
  KubeClientOptions options;
  options.tls.certificate_pem = "CERT";
  options.tls.key_pem = key;
  const auto read = ParseKubeconfig(FormatKubeconfig("a", "https://h:1", options), {});
  EXPECT_TRUE(read->tls.key_pem.starts_with("-----BEGIN EC PRIVATE KEY-----")) << read->tls.key_pem;
  EXPECT_EQ(*wire::PublicKeyOf(read->tls.key_pem), *wire::PublicKeyOf(key));
}

TEST(Kubeconfig, PlainServersAreAskedInHttp1) {
  EXPECT_FALSE(ParseKubeconfig(FormatKubeconfig("a", "http://127.0.0.1:8001", {}), {})->http2);
  EXPECT_TRUE(ParseKubeconfig(FormatKubeconfig("a", "https://127.0.0.1:8001", {}), {})->http2);
}

// A file with one cluster and one user, with these fields.
std::string Config(const std::string& cluster, const std::string& user = "") {
  return "current-context: a\ncontexts: [{name: a, context: {cluster: a, user: a}}]\nclusters: [{name: a, cluster: {" +
         cluster + "}}]\nusers: [{name: a, user: {" + user + "}}]\n";
}

TEST(Kubeconfig, ErrorsNameWhatIsWrong) {
  const std::string server = "server: 'https://h:1'";
  for (const auto& [text, error] :
       {std::pair<std::string, std::string>("kind: Config", "no current-context"),
        {"current-context: x", "no context named \"x\""},
        {"current-context: a\ncontexts: [{name: a, context: {cluster: b}}]", "no cluster named \"b\""},
        {"current-context: a\ncontexts: [{name: a, context: {cluster: b, user: c}}]\nclusters: [{name: b}]",
         "no user named \"c\""},
        {Config("server: 'ftp://h:1'"), "server \"ftp://h:1\" is not an http or https URL"},
        {Config(server + ", certificate-authority-data: '!'"), "certificate-authority-data is not base64"},
        {Config("server: 'https://a:b/c@h'"),
         "server \"https://***@h\" contains credentials, which belong in a user entry"},
        {Config(server + ", proxy-url: 'ftp://a:b@p'"),
         "proxy-url \"ftp://***@p\": unsupported scheme \"ftp\", must be http, https, or socks5"},
        {Config(server + ", proxy-url: x"), "proxy-url \"x\": unsupported scheme \"\", must be http, https, or socks5"},
        {Config(server, "client-certificate-data: eA=="), "client-certificate requires client-key"},
        {Config(server, "as-groups: [dev]"), "as-uid, as-groups and as-user-extra require `as`"},
        {Config(server, "auth-provider: {name: gcp}"), "no auth provider \"gcp\": kubectl uses an exec plugin instead"},
        {Config(server, "auth-provider: {name: oidc}"),
         "the auth provider oidc has no id-token yet: log in with kubectl"},
        {Config(server, "client-key: k.pem"), "client-key names a file, which cannot be read here"}}) {
    EXPECT_EQ(ParseKubeconfig(text, {}).status().message(), "kubeconfig: " + error);
  }
  EXPECT_FALSE(ParseKubeconfig("a: [", {}).ok());
}

TEST(Kubeconfig, ServersHaveThePortOfTheirScheme) {
  for (const auto& [url, address] : {std::pair("https://h", "h:443"),
                                     {"http://h/", "h:80"},
                                     {"https://10.0.0.1:6443/", "10.0.0.1:6443"},
                                     {"https://h/clusters/a/", "h:443/clusters/a"},
                                     {"https://[::1]", "[::1]:443"},
                                     {"https://[::1]:6443/a?b", "[::1]:6443/a"},
                                     {"h:8080", "h:8080"}}) {
    EXPECT_EQ(ParseKubeconfig(Config("server: '" + std::string(url) + "'"), {})->servers,
              std::vector<std::string>{address});
  }
}

TEST(Kubeconfig, SaysHowTheServerIsKnown) {
  const auto read =
      ParseKubeconfig(Config("server: 'https://h:1', insecure-skip-tls-verify: true, tls-server-name: other"), {});
  EXPECT_TRUE(read->tls.insecure);
  EXPECT_EQ(read->tls.server_name, "other");
  EXPECT_FALSE(ParseKubeconfig(Config("server: 'https://h:1'"), {})->tls.insecure);
}

TEST(Kubeconfig, ConnectionsMayNeedAProxy) {
  const KubeconfigFiles files{
      .proxy = [](std::string_view server) { return "http://proxy-to-" + std::string(server); }};
  EXPECT_EQ(ParseKubeconfig(Config("server: 'https://h', proxy-url: 'socks5://p:1'"), files)->proxy, "socks5://p:1");
  EXPECT_EQ(ParseKubeconfig(Config("server: 'https://h'"), files)->proxy, "http://proxy-to-https://h");
  EXPECT_EQ(ParseKubeconfig(Config("server: 'https://h'"), {})->proxy, "");
  const KubeconfigFiles wrong{.proxy = [](std::string_view) { return std::string("ftp://p"); }};
  EXPECT_EQ(ParseKubeconfig(Config("server: 'https://h'"), wrong).status().message(),
            "kubeconfig: the environment's proxy \"ftp://p\": unsupported scheme \"ftp\", must be http, https, or "
            "socks5");
}

TEST(Kubeconfig, ServersWithoutAnAuthorityHaveThoseOfTheMachine) {
  const KubeconfigFiles files{.authorities = [] { return std::string("theirs"); }};
  EXPECT_EQ(ParseKubeconfig(Config("server: 'https://h'"), files)->tls.ca_pem, "theirs");
  EXPECT_EQ(ParseKubeconfig(Config("server: 'https://h', certificate-authority-data: \"b3\\nVy\\r\\ncw==\""), files)
                ->tls.ca_pem,
            "ours");
  EXPECT_EQ(ParseKubeconfig(Config("server: 'https://h', insecure-skip-tls-verify: true"), files)->tls.ca_pem, "");
}

TEST(Kubeconfig, UsersComeInOtherWaysToo) {
  const std::string server = "server: 'https://h'";
  EXPECT_EQ(ParseKubeconfig(Config(server, "username: jane, password: secret"), {})->password, "jane:secret");
  EXPECT_EQ(ParseKubeconfig(Config(server, "auth-provider: {name: oidc, config: {id-token: t}}"), {})->bearer_token,
            "t");
  EXPECT_EQ(ParseKubeconfig(Config(server, "auth-provider: {name: gcp}, username: jane"), {})->password, "jane:");
  const auto nobody = ParseKubeconfig(
      "current-context: a\ncontexts: [{name: a, context: {cluster: a}}]\nclusters: [{name: a, cluster: {server: h}}]",
      {});
  ASSERT_TRUE(nobody.ok()) << nobody.status().message();
  EXPECT_EQ(nobody->servers[0], "h:80");
}

TEST(Kubeconfig, ATokenMayStandInAFile) {
  const KubeconfigFiles files{[](const std::string& path) -> Result<std::string> {
    if (path == "missing") return Status(Code::kNotFound, "no such file");
    return "of " + path + "\n";
  }};
  const auto token = [&](const std::string& user) {
    const auto read = ParseKubeconfig(Config("server: 'https://h:1'", user), files);
    return read.ok() ? read->bearer_token : read.status().message();
  };
  EXPECT_EQ(token("tokenFile: f"), "of f");
  EXPECT_EQ(token("token: t, tokenFile: f"), "of f") << "which somebody may renew";
  EXPECT_EQ(token("token: t, tokenFile: missing"), "t");
  EXPECT_EQ(token("tokenFile: missing"), "kubeconfig: tokenFile: no such file");
  EXPECT_EQ(token("client-key: missing"), "kubeconfig: client-key: no such file");
  EXPECT_EQ(ParseKubeconfig(Config("server: 'https://h:1'", "token: t, tokenFile: f"), {})->bearer_token, "t")
      << "where no file can be read";
}

TEST(Kubeconfig, FilesAreReadThroughTheCaller) {
  std::string text =
      "current-context: a\n"
      "contexts: [{name: a, context: {cluster: a, user: a}}]\n"
      "clusters: [{name: a, cluster: {server: 'https://h:1', certificate-authority: ca.pem}}]\n"
      "users: [{name: a, user: {token: t}}]\n";
  KubeconfigFiles files{[](const std::string& path) -> Result<std::string> { return "content of " + path; }};
  auto read = ParseKubeconfig(text, files);
  ASSERT_TRUE(read.ok()) << read.status().ToString();
  EXPECT_EQ(read->tls.ca_pem, "content of ca.pem");
  EXPECT_EQ(read->bearer_token, "t");
  EXPECT_FALSE(ParseKubeconfig(text, {}).ok());
}

TEST(Kubeconfig, SeveralAreReadAsOne) {
  const std::string first =
      "contexts: [{name: a, context: {cluster: c, user: u, namespace: n}}]\n"
      "users: [{name: u, user: {client-certificate: u.crt, client-key: /keys/u.key, tokenFile: ../u, exec: "
      "{command: ./login}}}]\n";
  const std::string second =
      "current-context: a\n"
      "contexts: [{name: a, context: {cluster: other, user: other}}]\n"
      "clusters: [{name: c, cluster: {server: 'https://h:1', certificate-authority: ca.crt}}]\n"
      "users: [{name: o, user: {exec: {command: login}}}]\n";
  const Result<std::string> joined =
      JoinKubeconfigs({{"mine/config", first}, {"empty", ""}, {"/etc/theirs", second}, {"x", "current-context: b"}});
  ASSERT_TRUE(joined.ok()) << joined.error().message();
  const api::Value read = *api::ParseYaml(*joined);
  EXPECT_EQ(read["current-context"], api::Value("a"));
  ASSERT_EQ(read["contexts"].size(), 1U);
  EXPECT_EQ(read["contexts"][0]["context"]["cluster"], api::Value("c"));
  EXPECT_EQ(read["clusters"][0]["cluster"]["certificate-authority"], api::Value("/etc/ca.crt"));
  const api::Value& user = read["users"][0]["user"];
  EXPECT_EQ(user["client-certificate"], api::Value("mine/u.crt"));
  EXPECT_EQ(user["client-key"], api::Value("/keys/u.key"));
  EXPECT_EQ(user["tokenFile"], api::Value("mine/../u"));
  EXPECT_EQ(user["exec"]["command"], api::Value("mine/./login"));
  EXPECT_EQ(read["users"][1]["user"]["exec"]["command"], api::Value("login")) << "of $PATH";
  EXPECT_EQ(JoinKubeconfigs({{"f", "- a"}}).status().message(), "f: kubeconfig: expected a mapping");
}

TEST(Kubeconfig, ContextsMayNameANamespace) {
  EXPECT_EQ(NamespaceOf(Config("server: 'https://h:1'")), "default");
  EXPECT_EQ(NamespaceOf("current-context: b\ncontexts: [{name: a}, {name: b, context: {namespace: shop}}]"), "shop");
  EXPECT_EQ(NamespaceOf(""), "default");
}

// "CURRENT: clusters / users / contexts".
std::string Names(std::string_view config) {
  const api::Value read = *api::ParseYaml(config);
  std::string text = read["current-context"].str() + ":";
  for (const char* list : {"clusters", "users", "contexts"}) {
    for (const api::Value& item : read[list].items()) text += " " + item["name"].str();
    text += list == std::string_view("contexts") ? "" : " /";
  }
  return text;
}

TEST(Kubeconfig, HoldsNothingThatIsNotKnown) {
  KubeClientOptions options;
  options.bearer_token = "t";
  const api::Value config = *api::ParseYaml(FormatKubeconfig("a", "http://h:1", options));
  using api::Arr;
  using api::Obj;
  EXPECT_EQ(config,
            Obj({{"apiVersion", "v1"},
                 {"kind", "Config"},
                 {"current-context", "a"},
                 {"clusters", Arr({Obj({{"name", "a"}, {"cluster", Obj({{"server", "http://h:1"}})}})})},
                 {"users", Arr({Obj({{"name", "a"}, {"user", Obj({{"token", "t"}})}})})},
                 {"contexts", Arr({Obj({{"name", "a"}, {"context", Obj({{"cluster", "a"}, {"user", "a"}})}})})}}));
  EXPECT_EQ(*api::ParseYaml(*MergeKubeconfig("", FormatKubeconfig("a", "http://h:1", options))), config);
}

TEST(Kubeconfig, AClusterJoinsThoseOfTheFile) {
  const std::string other = FormatKubeconfig("other", "https://h:1", {});
  const std::string own = FormatKubeconfig("own", "https://h:2", {});
  const std::string both = *MergeKubeconfig(other, own);
  EXPECT_EQ(Names(both), "own: other own / other own / other own");
  EXPECT_EQ(*MergeKubeconfig(both, own), both) << "once";
  EXPECT_EQ(Names(*MergeKubeconfig("", own)), "own: own / own / own");
  EXPECT_FALSE(MergeKubeconfig("- a list", own).ok());
  EXPECT_FALSE(MergeKubeconfig(own, "- a list").ok());
}

}  // namespace
}  // namespace kp::client
