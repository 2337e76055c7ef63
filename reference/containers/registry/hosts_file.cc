#define TOML_EXCEPTIONS 0
#include "reference/containers/registry/hosts_file.h"

#include <toml++/toml.h>

#include <algorithm>

#include "reference/base/strings.h"
#include "reference/base/url_credentials.h"

namespace kp::containers {
namespace {

Status Wrong(const std::string& field, const std::string& wanted) {
  return {Code::kInvalidArgument, field + ": expected " + wanted};
}

// One text, or several.
Result<std::vector<std::string>> TextsOf(const std::string& field, const toml::node& node) {
  if (const auto* one = node.as_string()) return std::vector<std::string>{one->get()};
  std::vector<std::string> texts;
  const toml::array* several = node.as_array();
  if (several == nullptr) return Wrong(field, "a string or a list of strings");
  for (const toml::node& each : *several) {
    const auto* text = each.as_string();
    if (text == nullptr) return Wrong(field, "a string or a list of strings");
    texts.push_back(text->get());
  }
  return texts;
}

Status TakeCapabilities(const toml::node& node, RegistryHost& host) {
  const auto names = TextsOf("capabilities", node);
  if (!names.ok()) return names.status();
  if (names->empty()) return Status::Ok();
  host.pulls = host.resolves = host.pushes = false;
  for (const std::string& name : *names) {
    const std::string capability = Lower(name);
    host.pulls |= capability == "pull";
    host.resolves |= capability == "resolve";
    host.pushes |= capability == "push";
    const bool known =
        capability == "pull" || capability == "resolve" || capability == "push" || capability == "referrers";
    if (!known) return Wrong("capabilities", "pull, resolve, push or referrers, got " + Quote(name));
  }
  return Status::Ok();
}

// A file, files, or pairs of a certificate's and its key's. A registry is shown the first one.
Status TakeClient(const toml::node& node, RegistryHost& host) {
  const toml::array* list = node.as_array();
  const bool pairs = list != nullptr && !list->empty() && list->front().is_array();
  const auto files = TextsOf("client", pairs ? list->front() : node);
  if (!files.ok()) return files.status();
  if (pairs && files->size() != 2) return Wrong("client", "pairs of files");
  if (files->empty()) return Status::Ok();
  host.certificate_file = files->front();
  if (pairs) host.key_file = files->back();
  return Status::Ok();
}

Status TakeHeaders(const toml::node& node, RegistryHost& host) {
  const toml::table* headers = node.as_table();
  if (headers == nullptr) return Wrong("header", "a table");
  for (const auto& [name, value] : *headers) {
    const auto texts = TextsOf("header " + std::string(name.str()), value);
    if (!texts.ok()) return texts.status();
    for (const std::string& text : *texts) host.headers.Add(Lower(name.str()), text);
  }
  return Status::Ok();
}

Status TakeFlag(const std::string& field, const toml::node& node, bool& flag) {
  const auto* value = node.as_boolean();
  if (value == nullptr) return Wrong(field, "true or false");
  flag = value->get();
  return Status::Ok();
}

Status TakeTimeout(const toml::node& node, RegistryHost& host) {
  const auto time = ParseDuration(node.value_or(std::string()));
  if (!time.ok()) return Wrong("dial_timeout", "a time such as \"1s\"");
  host.dial_timeout = *time;
  return Status::Ok();
}

Status Take(const std::string& field, const toml::node& node, RegistryHost& host) {
  if (field == "capabilities") return TakeCapabilities(node, host);
  if (field == "client") return TakeClient(node, host);
  if (field == "header") return TakeHeaders(node, host);
  if (field == "skip_verify") return TakeFlag(field, node, host.unverified);
  if (field == "dial_timeout") return TakeTimeout(node, host);
  if (field != "ca") return Status::Ok();  // unknown ones are for others
  auto files = TextsOf(field, node);
  if (files.ok()) host.ca_files = std::move(*files);
  return files.status();
}

// "mirror.example/team" is https://mirror.example/team/v2, but for one that says where its API is.
Result<Url> ApiOf(const std::string& server, bool as_it_is) {
  if (HasUnencodedCredentials(server)) return Wrong(Quote(RedactedUrl(server)), "the address of a server");
  auto url = Url::Parse(server.starts_with("http") ? server : "https://" + server);
  if (!url.ok()) return url;
  url->host.erase(0, url->host.rfind('@') + 1);  // credentials come from the Docker configuration; npos + 1 is 0
  if (url->host.empty()) return Wrong(Quote(RedactedUrl(server)), "the address of a server");
  std::string& path = url->target;
  path.resize(std::min(path.find('?'), path.size()));
  while (path.ends_with("/")) path.pop_back();
  if (!as_it_is && !path.ends_with("/v2")) path += "/v2";
  return url;
}

Result<RegistryHost> HostOf(const std::string& server, const toml::table& table, const std::string& folder) {
  RegistryHost host;
  for (const auto& [field, node] : table) {
    if (Status taken = Take(std::string(field.str()), node, host); !taken.ok()) return taken;
  }
  const auto place = [&folder](std::string& path) {
    if (!path.empty() && !path.starts_with("/")) path = folder + "/" + path;
  };
  std::ranges::for_each(host.ca_files, place);
  place(host.certificate_file);
  place(host.key_file);
  if (server.empty()) {
    host.pulls = host.resolves = host.pushes = true;
    return host;
  }
  bool as_it_is = false;
  if (const toml::node* node = table.get("override_path")) {
    if (Status taken = TakeFlag("override_path", *node, as_it_is); !taken.ok()) return taken;
  }
  const auto api = ApiOf(server, as_it_is);
  if (!api.ok()) return api.status();
  host.api = *api;
  return host;
}

struct Mirror {
  toml::source_position place;  // in the file, which gives the order
  std::string server;
  const toml::table* table;
};

Result<std::vector<Mirror>> MirrorsIn(const toml::table& file) {
  std::vector<Mirror> mirrors;
  const toml::node* hosts = file.get("host");
  if (hosts == nullptr) return mirrors;
  if (!hosts->is_table()) return Wrong("host", "tables, as [host.\"https://mirror.example\"]");
  for (const auto& [server, node] : *hosts->as_table()) {
    if (!node.is_table()) return Wrong("host." + std::string(server.str()), "a table");
    mirrors.push_back({server.source().begin, std::string(server.str()), node.as_table()});
  }
  std::ranges::sort(mirrors, [](const Mirror& a, const Mirror& b) { return a.place < b.place; });
  return mirrors;
}

}  // namespace

Result<std::vector<RegistryHost>> ParseHostsFile(std::string_view text, const std::string& folder) {
  const toml::parse_result file = toml::parse(text);
  if (!file) {
    const toml::parse_error& error = file.error();
    return Status(Code::kInvalidArgument,
                  "line " + std::to_string(error.source().begin.line) + ": " + std::string(error.description()));
  }
  auto mirrors = MirrorsIn(file.table());
  if (!mirrors.ok()) return mirrors.status();
  // The registry itself, or what takes its place, is the last one.
  const std::string server = file.table()["server"].value_or(std::string());
  mirrors->push_back({{}, server, &file.table()});
  std::vector<RegistryHost> hosts;
  for (const Mirror& mirror : *mirrors) {
    auto host = HostOf(mirror.server, *mirror.table, folder);
    if (!host.ok()) return host.status();
    hosts.push_back(std::move(*host));
  }
  return hosts;
}

}  // namespace kp::containers
