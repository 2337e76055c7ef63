// A routing table as the configuration of nginx. Source: the documentation of nginx 1.22.
#include <algorithm>
#include <cctype>
#include <csignal>

#include "reference/addons/ingress/external_proxy.h"
#include "reference/base/strings.h"

namespace kp::ingress {
namespace {

constexpr char kNginxConfig[] = "nginx.conf";
// nginx rejects a whole configuration for one word of more than 4 KiB.
constexpr size_t kMaxNginxPattern = 4000;

// Only root can change the user, and in a user namespace there may be no other.
constexpr char kNginxSettings[] = R"(daemon off;
user root;
events { worker_connections 8000; }
worker_rlimit_nofile 8192;
worker_shutdown_timeout 10m;
http {
  access_log off;
  client_body_temp_path temp;
  fastcgi_temp_path temp;
  proxy_temp_path temp;
  scgi_temp_path temp;
  uwsgi_temp_path temp;
  client_max_body_size 0;
  large_client_header_buffers 4 16k;
  underscores_in_headers on;
  ssl_protocols TLSv1.2 TLSv1.3;
  proxy_http_version 1.1;
  proxy_buffering off;
  proxy_buffer_size 16k;
  proxy_buffers 4 16k;
  proxy_request_buffering off;
  proxy_redirect off;
  proxy_connect_timeout 2s;
  proxy_next_upstream error timeout;
  proxy_next_upstream_tries 4;
  map $http_upgrade $upgrade { default $http_upgrade; ~*h2 ""; }
  map $upgrade $connection_option { default upgrade; "" ""; }
  map $http_host $authority { default $http_host; "" $host; }
  proxy_set_header Host $authority;
  proxy_set_header Upgrade $upgrade;
  proxy_set_header Connection $connection_option;
  proxy_set_header Forwarded "";
  proxy_set_header X-Forwarded-For $remote_addr;
  proxy_set_header X-Forwarded-Host $authority;
  proxy_set_header X-Forwarded-Port $server_port;
  proxy_set_header X-Forwarded-Proto $scheme;
  proxy_set_header X-Real-IP $remote_addr;
)";

constexpr char kNginxLocation[] = R"(    location / {
      if ($backend = unmatched) { return 404; }
      if ($backend = unavailable) { return 503; }
      proxy_pass http://$backend;
    }
)";

// As a regular expression that means nothing to the syntax of the configuration.
std::string Literal(std::string_view text) {
  std::string pattern;
  for (const char c : text) {
    const bool is_plain = std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '/' || c == '-';
    pattern += is_plain ? std::string(1, c) : "\\x" + HexEncode({&c, 1});
  }
  return pattern;
}

std::string HostPattern(std::string_view host) {
  if (host.empty()) return "^[^/]*";
  return ConsumePrefix(host, "*") ? "^[^.\\x2f]+" + Literal(host) : "^" + Literal(host);
}

// nginx takes the first expression that matches, so they are in the order of Table::Route.
std::string BackendMap(const Table& table, const ByName<std::string>& upstreams) {
  std::string lines[6];
  for (const auto& [host, site] : table.sites) {
    const std::string of_host = HostPattern(host);
    const auto line = [&](const std::string& of_path, const std::string& backend) {
      const std::string pattern = of_host + of_path;
      return pattern.size() > kMaxNginxPattern ? "" : "    ~" + pattern + " " + upstreams.at(backend) + ";\n";
    };
    std::string& paths = lines[RankOfHost(host)];
    for (const auto& [path, backend] : site.exact) paths += line(Literal(path) + "\\z", backend);
    std::for_each(site.prefixes.rbegin(), site.prefixes.rend(),
                  [&](const auto& prefix) { paths += line(Literal(prefix.first) + "(?:/|\\z)", prefix.second); });
    if (!site.fallback.empty()) lines[3 + RankOfHost(host)] += line("/", site.fallback);
  }
  return "  map $host$uri $backend {\n    default unmatched;\n" + Join({std::begin(lines), std::end(lines)}, "") +
         "  }\n";
}

std::string Upstream(const std::string& name, const std::vector<std::string>& addresses) {
  std::string text = "  upstream " + name + " {\n";
  for (const std::string& address : addresses) text += "    server " + address + " max_fails=0;\n";
  return text + "    keepalive 64;\n  }\n";
}

std::string TlsServer(const std::string& heading, const std::string& file) {
  return "  server {\n" + heading + "    ssl_certificate " + file + ";\n    ssl_certificate_key " + file + ";\n" +
         kNginxLocation + "  }\n";
}

ByName<std::string> NginxFiles(const Table& table, const ExternalSetup& setup) {
  std::string config = kNginxSettings;
  ByName<std::string> upstreams;
  for (const auto& [key, addresses] : table.backends) {
    const std::string name = addresses.empty() ? "unavailable" : "backend-" + std::to_string(upstreams.size());
    if (!addresses.empty()) config += Upstream(name, addresses);
    upstreams[key] = name;
  }
  config += BackendMap(table, upstreams);
  ByName<std::string> files;
  const std::string* for_all = table.CertificateFor("");
  files["default.pem"] = PemOf(for_all == nullptr ? setup.fallback : table.certificates.at(*for_all));
  const std::string listen = "    listen " + setup.https.address;
  config +=
      TlsServer("    listen " + setup.http.address + ";\n" + listen + " ssl http2 default_server;\n", "default.pem");
  // As expressions, for the wildcards of nginx cover any number of labels. Precise hosts must come first.
  for (const size_t rank : {0U, 1U}) {
    for (const auto& [host, key] : table.certificate_of) {
      if (RankOfHost(host) != rank) continue;
      const std::string file = "host-" + std::to_string(files.size()) + ".pem";
      files[file] = PemOf(table.certificates.at(key));
      config += TlsServer(listen + ";\n    server_name ~" + HostPattern(host) + "\\z;\n", file);
    }
  }
  files[kNginxConfig] = config + "}\n";
  return files;
}

// The variable NGINX names inherited sockets, as in an upgrade of the binary. A master process that is killed leaves
// its worker behind, so it gets SIGTERM when its parent dies.
Launch NginxLaunch(const ExternalSetup& setup, int number) {
  const std::string sockets = "NGINX=" + std::to_string(setup.http.fd) + ";" + std::to_string(setup.https.fd) + ";";
  const std::string pid_file = "nginx-" + std::to_string(number) + ".pid";
  return {{"/usr/bin/env", sockets, "/usr/bin/setpriv", "--pdeathsig", "TERM", kNginx.program, "-e", "stderr", "-p",
           setup.folder, "-c", kNginxConfig, "-g", "error_log stderr; pid " + pid_file + ";"},
          pid_file};
}

}  // namespace

const ExternalProxy kNginx{"nginx",    "nginx",    "kubeproof.dev/nginx", "/usr/sbin/nginx", "nginx-light", SIGQUIT,
                           NginxFiles, NginxLaunch};

}  // namespace kp::ingress
