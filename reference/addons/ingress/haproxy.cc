// A routing table as the configuration of HAProxy. Source: HAProxy 2.6 configuration manual.
#include <algorithm>
#include <csignal>
#include <vector>

#include "reference/addons/ingress/external_proxy.h"
#include "reference/base/strings.h"

namespace kp::ingress {
namespace {

constexpr char kHaproxyConfig[] = "haproxy.cfg";
constexpr char kHaproxySocket[] = "stats.sock";

// HAProxy's own HTTP client is not used, and loading the system's authorities for it would be most of a reload.
constexpr char kHaproxySettings[] = R"(  nbthread 1
  httpclient.ssl.verify none
  maxconn 4000
  no strict-limits
  expose-experimental-directives
defaults
  mode http
  balance roundrobin
  timeout connect 2s
  timeout client 75s
  timeout server 60s
  timeout tunnel 1h
  retries 3
  option redispatch 1
  retry-on conn-failure empty-response
  option idle-close-on-response
backend unmatched
  http-request return status 404 content-type text/plain string "404 Not Found\n"
frontend web
  http-request normalize-uri percent-decode-unreserved
  http-request normalize-uri path-merge-slashes
  http-request normalize-uri path-strip-dot
  http-request normalize-uri path-strip-dotdot full
  http-request set-var(txn.host) req.hdr(host),field(1,:),lower,rtrim(.)
  http-request set-var(txn.path) path,url_dec,hex
  http-request set-var(txn.folder) path,url_dec,concat(/),hex
  http-request del-header forwarded
  http-request set-header x-forwarded-for %[src]
  http-request set-header x-real-ip %[src]
  http-request set-header x-forwarded-host %[req.hdr(host)]
  http-request set-header x-forwarded-port %[dst_port]
  http-request set-header x-forwarded-proto %[ssl_fc,iif(https,http)]
  default_backend unmatched
)";

// Names of objects and ports have no underscores.
std::string HaproxyName(std::string key) {
  key[key.find('/')] = '_';
  return key;
}

std::string HostCondition(std::string_view host) {
  if (host.empty()) return "TRUE";
  if (!ConsumePrefix(host, "*")) return "{ var(txn.host) -m str " + std::string(host) + " }";
  std::string pattern = "^[^.]+";
  for (const char c : host) pattern += c == '.' ? "[.]" : std::string(1, c);
  return "{ var(txn.host) -m reg " + pattern + "$ }";
}

// HAProxy takes the first rule that matches, so they are in the order of Table::Route. Paths may have any characters,
// and are compared in hexadecimal.
std::string RoutingRules(const Table& table) {
  std::string paths[3];
  std::string fallbacks[3];
  for (const auto& [host, site] : table.sites) {
    const size_t rank = RankOfHost(host);
    const std::string of_host = HostCondition(host);
    const auto rule = [&of_host](const std::string& backend, const std::string& of_path) {
      return "  use_backend " + HaproxyName(backend) + " if " + of_host + of_path + "\n";
    };
    for (const auto& [path, backend] : site.exact) {
      paths[rank] += rule(backend, " { var(txn.path) -i -m str " + HexEncode(path) + " }");
    }
    std::for_each(site.prefixes.rbegin(), site.prefixes.rend(), [&](const auto& prefix) {
      paths[rank] += rule(prefix.second, " { var(txn.folder) -i -m beg " + HexEncode(prefix.first + "/") + " }");
    });
    if (!site.fallback.empty()) fallbacks[rank] += rule(site.fallback, "");
  }
  return paths[0] + paths[1] + paths[2] + fallbacks[0] + fallbacks[1] + fallbacks[2];
}

std::string BackendSections(const Table& table) {
  std::string text;
  for (const auto& [key, addresses] : table.backends) {
    text += "backend " + HaproxyName(key) + "\n";
    text += "  http-request disable-l7-retry unless { method GET HEAD PUT DELETE OPTIONS TRACE }\n";
    int number = 0;
    for (const std::string& address : addresses)
      text += "  server endpoint-" + std::to_string(++number) + " " + address + "\n";
  }
  return text;
}

ByName<std::string> HaproxyFiles(const Table& table, const ExternalSetup& setup) {
  ByName<std::string> files;
  const std::string* for_all = table.CertificateFor("");
  files["default.pem"] = PemOf(for_all == nullptr ? setup.fallback : table.certificates.at(*for_all));
  std::string list = "default.pem !*\n";  // the first one is the default, and serves no name by itself
  for (const auto& [host, key] : table.certificate_of) {
    if (host.empty()) continue;
    const std::string file = "host-" + std::to_string(files.size()) + ".pem";
    files[file] = PemOf(table.certificates.at(key));
    list.append(file).append(" ").append(host).append("\n");
  }
  files["certificates"] = list;
  files[kHaproxyConfig] = std::string("global\n  stats socket unix@") + kHaproxySocket + " level user\n" +
                          kHaproxySettings + "  bind fd@" + std::to_string(setup.http.fd) + "\n  bind fd@" +
                          std::to_string(setup.https.fd) + " ssl crt-list certificates alpn h2,http/1.1\n" +
                          RoutingRules(table) + BackendSections(table);
  return files;
}

Launch HaproxyLaunch(const ExternalSetup& setup, int) {
  return {{kHaproxy.program, "-db", "-C", setup.folder, "-f", kHaproxyConfig}, kHaproxySocket};
}

}  // namespace

const ExternalProxy kHaproxy{"haproxy",           "HAProxy",    "kubeproof.dev/haproxy",
                             "/usr/sbin/haproxy", "haproxy",    SIGUSR1,
                             HaproxyFiles,        HaproxyLaunch};

}  // namespace kp::ingress
