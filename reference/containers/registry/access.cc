#include "reference/containers/registry/access.h"

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/base/strings.h"
#include "reference/containers/registry/hosts_file.h"
#include "reference/runtime/joined_files.h"

namespace kp::containers {

using api::Value;

namespace {

using Hosts = std::vector<RegistryHost>;

// As images have it in their names.
std::string RegistryOf(const ImageReference& image) {
  return image.host == "registry-1.docker.io" ? "docker.io" : image.host;
}

// "r.example:5000" is r.example_5000_, where a colon has another meaning.
std::vector<std::string> FoldersOf(const std::string& registry) {
  const size_t colon = registry.rfind(':');
  std::vector<std::string> folders = {registry, "_default"};
  if (colon != std::string::npos)
    folders.insert(folders.begin(), registry.substr(0, colon) + "_" + registry.substr(colon + 1) + "_");
  return folders;
}

// Docker's way to say it: authorities are in NAME.crt, a client's certificate and key in NAME.cert and NAME.key.
Hosts HostsByFiles(runtime::Disk& disk, const std::string& folder) {
  RegistryHost host;
  const auto names = disk.List(folder);
  for (const std::string& name : names.ok() ? *names : std::vector<std::string>()) {
    const std::string path = folder + "/" + name;
    if (name.ends_with(".crt")) host.ca_files.push_back(path);
    if (!name.ends_with(".cert") || !host.certificate_file.empty()) continue;
    host.certificate_file = path;
    const std::string key = path.substr(0, path.size() - 4) + "key";
    if (disk.Exists(key)) host.key_file = key;
  }
  return {host};
}

// The first folder that is there counts alone.
Result<Hosts> HostsOf(runtime::Disk& disk, const ImageReference& image, const std::string& folders) {
  for (const std::string_view root : Split(folders, ':')) {
    for (const std::string& name : FoldersOf(RegistryOf(image))) {
      const std::string folder = std::string(root) + "/" + name;
      if (root.empty() || !disk.Exists(folder)) continue;
      const std::string path = folder + "/hosts.toml";
      if (!disk.Exists(path)) return HostsByFiles(disk, folder);
      const auto text = api::PlainText(disk.ReadAll(path), path);
      if (!text.ok()) return text.status();
      const auto hosts = ParseHostsFile(*text, folder);
      if (!hosts.ok()) return Status(hosts.status().code(), path + ": " + hosts.status().message());
      return hosts;
    }
  }
  return Hosts(1);
}

Status AddPem(runtime::Disk& disk, const std::string& path, std::string& pem) {
  const auto text = api::PemText(runtime::ReadFileOrFolder(disk, path), path);
  if (!text.ok()) return {text.status().code(), "certificates: " + text.status().message()};
  pem += *text + "\n";
  return Status::Ok();
}

Status CheckNamedAuthorities(runtime::Disk& disk, const std::string& path) {
  std::string pem;
  if (Status read = AddPem(disk, path, pem); !read.ok()) return {Code::kInvalidArgument, read.message()};
  if (pem.find("CERTIFICATE-----") != std::string::npos) return Status::Ok();
  return {Code::kInvalidArgument, path + " contains no certificate in PEM format"};
}

Status TakeCertificates(runtime::Disk& disk, const RegistryHost& host, const std::string& ca_file, bool secure,
                        FetchOptions& options) {
  options.unverified = host.unverified;
  Status taken;
  for (const std::string& path : host.ca_files) {
    if (taken.ok()) taken = AddPem(disk, path, options.ca_pem);
  }
  // A registry in cleartext, or with authorities of its own, can do without those of all, but may send us to others for
  // its blobs.
  const bool needs_all = secure && !host.unverified && host.ca_files.empty();
  if (taken.ok() && (needs_all || disk.Exists(ca_file))) {
    taken = AddPem(disk, ca_file, options.ca_pem);
    if (taken.code() == Code::kNotFound)
      taken = {taken.code(), taken.message() + "; install ca-certificates, or let $SSL_CERT_FILE name yours"};
  }
  if (!taken.ok() || host.certificate_file.empty()) return taken;
  taken = AddPem(disk, host.certificate_file, options.certificate_pem);
  return taken.ok() ? AddPem(disk, host.key_file.empty() ? host.certificate_file : host.key_file, options.key_pem)
                    : taken;
}

Result<RegistryServer> ServerOf(runtime::Disk& disk, const RegistryHost& host, const ImageReference& image,
                                const AccessFiles& files) {
  RegistryServer server = OwnServerOf(image, {});
  if (host.api) {
    server.api = *host.api;
    server.options.tries_port_443 = false;
    server.images_of = host.api->host == image.host ? "" : RegistryOf(image);
  }
  server.pulls = host.pulls;
  server.resolves = host.resolves;
  server.pushes = host.pushes;
  server.options.headers = host.headers;
  server.options.proxy = files.proxy;
  if (host.dial_timeout) server.options.dial_timeout = *host.dial_timeout;
  server.options.on_unverified = files.on_unverified;
  const Status taken = TakeCertificates(disk, host, files.ca_file, server.api.secure, server.options);
  if (!taken.ok()) return taken;
  return server;
}

}  // namespace

Result<std::vector<std::vector<RegistryServer>>> AccessTo(runtime::Env& env, const ImageReference& image,
                                                          const std::string& docker_config, const AccessFiles& files) {
  std::vector<Login> logins;
  if (!docker_config.empty()) {
    const auto parsed = api::ParseJson(docker_config);
    if (!parsed.ok()) return Status(Code::kInvalidArgument, "logins: " + parsed.status().message());
    logins = parsed->is_array()
                 ? LoginsFor(std::vector<Value>(parsed->items().begin(), parsed->items().end()), image.Name())
                 : DockerLoginsFor(*parsed, image.Name());
  }
  if (files.on_unverified) {
    if (Status checked = CheckNamedAuthorities(env.disk(), files.ca_file); !checked.ok()) return checked;
  }
  const auto hosts = HostsOf(env.disk(), image, files.host_folders);
  if (!hosts.ok()) return hosts.status();
  std::vector<RegistryServer> servers;
  for (const RegistryHost& host : *hosts) {
    auto server = ServerOf(env.disk(), host, image, files);
    if (!server.ok()) return server.status();
    servers.push_back(std::move(*server));
  }
  std::vector<std::vector<RegistryServer>> ways;
  for (const Login& login : logins) {
    ways.push_back(servers);
    // Mirrors, too, are told who we are, as containerd does it.
    for (RegistryServer& server : ways.back()) server.options.login = login;
  }
  if (ways.empty()) ways.push_back(std::move(servers));
  return ways;
}

}  // namespace kp::containers
