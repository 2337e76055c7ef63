#include "reference/client/kubeconfig.h"

#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reference/base/url_credentials.h"
#include "reference/client/server_place.h"
#include "reference/transport/proxied_env.h"
#include "reference/wire/certificates.h"

namespace kp::client {
namespace {

using api::Obj;
using api::Value;

Status Bad(const std::string& what) { return {Code::kInvalidArgument, "kubeconfig: " + what}; }

// The entry of a named list: clusters[].cluster, users[].user, contexts[].context.
Result<Value> Find(const Value& config, std::string_view list, std::string_view entry, std::string_view name) {
  std::vector<std::string> others;
  for (const Value& item : config[list].items()) {
    if (item["name"].AsString() == name) return item[entry];
    others.push_back(Quote(item["name"].AsString()));
  }
  const std::string hint = entry == "context" && !others.empty() ? "; it has " + Join(others, ", ") : "";
  return Bad("no " + std::string(entry) + " named " + Quote(name) + hint);
}

// `KEY-data` in base64, or the file that `KEY` names; "" when neither is given.
Result<std::string> Material(const Value& entry, const std::string& key, const KubeconfigFiles& files) {
  const Value& data = entry[key + "-data"];
  if (!data.empty()) {
    std::string text = data.str();
    std::erase_if(text, [](char c) { return c == '\n' || c == '\r'; });  // of a text that was broken into lines
    auto bytes = Base64Decode(text);
    if (!bytes) return Bad(key + "-data is not base64");
    return *bytes;
  }
  if (entry[key].empty()) return std::string();
  if (!files.read) return Bad(key + " names a file, which cannot be read here");
  auto read = files.read(entry[key].str());
  if (!read.ok()) return Bad(key + ": " + read.status().message());
  return *read;
}

// "https://127.0.0.1:6443/" -> host and port, and whether TLS is on.
Status ParseServer(std::string_view url, KubeClientOptions& options) {
  if (url.find('@') < url.find('/', AuthorityStart(url)) || HasUnencodedCredentials(url)) {
    return Bad("server " + Quote(RedactedUrl(url)) + " contains credentials, which belong in a user entry");
  }
  std::string_view rest = url.substr(0, url.find_first_of("?#"));
  const bool tls = ConsumePrefix(rest, "https://");
  // A bare address is one without TLS, to kubectl as well.
  const bool plain = ConsumePrefix(rest, "http://") || rest.find("://") == std::string_view::npos;
  if ((!tls && !plain) || rest.empty())
    return Bad("server " + Quote(RedactedUrl(url)) + " is not an http or https URL");
  while (rest.ends_with("/")) rest.remove_suffix(1);
  const ServerPlace place = PlaceOfServer(rest);
  const size_t bracket = place.address.find(']');  // of "[::1]:6443"
  const bool has_port = place.address.find(':', bracket == std::string::npos ? 0 : bracket) != std::string::npos;
  options.servers = {place.address + (has_port ? "" : tls ? ":443" : ":80") + place.path};
  options.tls.mode = tls ? transport::TlsOptions::Mode::kTls : transport::TlsOptions::Mode::kNone;
  // Plain servers, such as `kubectl proxy`, speak HTTP/1.1 as long as nothing else was agreed upon.
  options.http2 = tls;
  return Status::Ok();
}

// A file is as new as whoever renews it; the token beside it may be old.
Status ReadToken(const Value& user, const KubeconfigFiles& files, std::string& token) {
  token = user["token"].str();
  if (user["tokenFile"].empty() || !files.read) return Status::Ok();
  const Result<std::string> read = files.read(user["tokenFile"].str());
  if (read.ok()) token = Trim(*read);
  return read.ok() || !token.empty() ? Status::Ok() : Bad("tokenFile: " + read.status().message());
}

bool HasCredentials(const KubeClientOptions& options) {
  return !options.bearer_token.empty() || !options.password.empty() || !options.tls.certificate_pem.empty();
}

// What kubectl has got from an identity provider, and renews. Source: client-go v0.37.4 plugin/pkg/client/auth. What
// cannot be had from it is missed only where the file has no other credentials.
Status ReadProvider(const Value& provider, KubeClientOptions& options) {
  std::string& token = options.bearer_token;
  if (provider.is_null() || !token.empty()) return Status::Ok();
  const bool is_known = provider["name"].AsString() == "oidc";
  if (is_known) token = provider["config"]["id-token"].str();
  if (HasCredentials(options)) return Status::Ok();
  if (!is_known) {
    return Bad("no auth provider " + Quote(provider["name"].AsString()) + ": kubectl uses an exec plugin instead");
  }
  return Bad("the auth provider oidc has no id-token yet: log in with kubectl");
}

// Whom the user acts as. Source: client-go v0.37.4 tools/clientcmd/validation.go, validateAuthInfo.
Status ReadImpersonation(const Value& user, KubeClientOptions& options) {
  options.impersonate_user = user["as"].str();
  options.impersonate_uid = user["as-uid"].str();
  for (const Value& group : user["as-groups"].items()) options.impersonate_groups.push_back(group.str());
  for (const api::Member& extra : user["as-user-extra"].members()) {
    for (const Value& value : extra.value.items()) {
      options.impersonate_extra.emplace_back(extra.key.text(), value.str());
    }
  }
  const bool more =
      !options.impersonate_uid.empty() || !options.impersonate_groups.empty() || !options.impersonate_extra.empty();
  if (options.impersonate_user.empty() && more) return Bad("as-uid, as-groups and as-user-extra require `as`");
  return Status::Ok();
}

// Only where the file has no other credentials, and the server could be shown them.
Status AskProgram(const Value& user, const Value& cluster, const KubeconfigFiles& files, KubeClientOptions& options) {
  const Value& exec = user["exec"];
  const bool is_open = options.tls.mode == transport::TlsOptions::Mode::kNone;
  if (exec.is_null() || is_open || HasCredentials(options)) return Status::Ok();
  if (!files.run) return Bad("the user has a program for credentials, which cannot be run here");
  const std::string& ca = options.tls.ca_pem;  // wherever it stands
  const Value told = ca.empty() ? cluster : cluster.With("certificate-authority-data", Base64Encode(ca));
  const Result<CredentialProgram> program = CredentialProgramOf(exec, told, files.terminal);
  if (!program.ok()) return Bad(program.status().message());
  const Result<std::string> printed = files.run(*program);
  if (!printed.ok()) {
    const std::string hint = exec["installHint"].str();
    const bool missing = printed.status().code() == Code::kNotFound && !hint.empty();
    return Bad("exec plugin: " + printed.status().message() + (missing ? "\n" + hint : ""));
  }
  const Status taken = TakeCredentials(exec, *printed, options);
  return taken.ok() ? taken : Bad(taken.message());
}

Status ReadCluster(const Value& cluster, const KubeconfigFiles& files, KubeClientOptions& options) {
  if (Status server = ParseServer(cluster["server"].AsString(), options); !server.ok()) return server;
  options.tls.insecure = cluster["insecure-skip-tls-verify"].AsBool();
  options.tls.server_name = cluster["tls-server-name"].str();
  Result<std::string> authority = Material(cluster, "certificate-authority", files);
  if (!authority.ok()) return authority.status();
  options.tls.ca_pem = *authority;
  options.proxy = cluster["proxy-url"].str();
  const std::string whose = options.proxy.empty() ? "the environment's proxy " : "proxy-url ";
  if (options.proxy.empty() && files.proxy) options.proxy = files.proxy(cluster["server"].AsString());
  if (options.proxy.empty()) return Status::Ok();
  const auto proxy = transport::ParseProxy(options.proxy);
  return proxy.ok() ? Status::Ok() : Bad(whose + Quote(RedactedUrl(options.proxy)) + ": " + proxy.status().message());
}

Status ReadUser(const Value& user, const Value& cluster, const KubeconfigFiles& files, KubeClientOptions& options) {
  for (const auto& [key, to] :
       {std::pair{"client-certificate", &options.tls.certificate_pem}, {"client-key", &options.tls.key_pem}}) {
    Result<std::string> material = Material(user, key, files);
    if (!material.ok()) return material.status();
    *to = *material;
  }
  if (!options.tls.certificate_pem.empty() && options.tls.key_pem.empty()) {
    return Bad("client-certificate requires client-key");
  }
  if (!user["username"].empty()) options.password = user["username"].str() + ":" + user["password"].str();
  if (Status read = ReadImpersonation(user, options); !read.ok()) return read;
  if (Status token = ReadToken(user, files, options.bearer_token); !token.ok()) return token;
  if (Status provided = ReadProvider(user["auth-provider"], options); !provided.ok()) return provided;
  return AskProgram(user, cluster, files, options);
}

constexpr std::string_view kLists[] = {"clusters", "users", "contexts"};

Result<Value> ReadConfig(std::string_view text) {
  if (Trim(text).empty()) return Value::EmptyObject();
  Result<Value> config = api::ParseYaml(text);
  if (!config.ok()) return Bad(config.status().message());
  if (!config->is_object()) return Bad("expected a mapping");
  return config;
}

// What is left of each list without the names that `other` has in it.
Value WithoutNamesOf(Value config, const Value& other) {
  for (std::string_view list : kLists) {
    std::vector<Value> left;
    for (const Value& item : config[list].items()) {
      const bool named = Find(other, list, "name", item["name"].AsString()).ok();
      if (!named) left.push_back(item);
    }
    config = config.With(list, Value::Array(std::move(left)));
  }
  return config;
}

Value WithItemsOf(Value config, const Value& added) {
  for (std::string_view list : kLists) {
    const auto there = config[list].items();
    std::vector<Value> items(there.begin(), there.end());
    for (const Value& item : added[list].items()) items.push_back(item);
    config = config.With(list, Value::Array(std::move(items)));
  }
  return config;
}

// What names a file does so from the folder of its kubeconfig.
Value Located(Value item, const std::string& folder) {
  const std::string_view cluster = "cluster";
  const std::string_view user = "user";
  for (const auto& [entry, key] : {std::pair{cluster, "certificate-authority"},
                                   {user, "client-certificate"},
                                   {user, "client-key"},
                                   {user, "tokenFile"}}) {
    const std::string name = item[entry][key].str();
    if (!name.empty() && !name.starts_with("/")) item = item.With({entry, key}, folder + name);
  }
  // A program without a folder is looked for as a shell does.
  const std::string program = item[user]["exec"]["command"].str();
  const bool has_folder = program.find('/') != std::string::npos && !program.starts_with("/");
  return has_folder ? item.With({user, "exec", "command"}, folder + program) : item;
}

Result<Value> ReadLocated(const KubeconfigFile& file) {
  Result<Value> config = ReadConfig(file.text);
  if (!config.ok()) return Status(config.error().code(), file.path + ": " + config.error().message());
  const std::string folder = file.path.substr(0, file.path.rfind('/') + 1);
  for (std::string_view list : kLists) {
    std::vector<Value> items;
    for (const Value& item : (*config)[list].items()) items.push_back(Located(item, folder));
    config = config->With(list, Value::Array(std::move(items)));
  }
  return config;
}

}  // namespace

Result<KubeClientOptions> ParseKubeconfig(std::string_view text, const KubeconfigFiles& files,
                                          const std::string& context_name) {
  Result<Value> config = api::ParseYaml(text);
  if (!config.ok()) return Bad(config.status().message());
  std::string name = context_name.empty() ? (*config)["current-context"].str() : context_name;
  if (name.empty()) return Bad("no current-context");
  Result<Value> context = Find(*config, "contexts", "context", name);
  if (!context.ok()) return context.status();
  Result<Value> cluster = Find(*config, "clusters", "cluster", (*context)["cluster"].AsString());
  if (!cluster.ok()) return cluster.status();
  // Whoever is nobody needs no entry.
  const std::string_view named = (*context)["user"].AsString();
  Result<Value> user = named.empty() ? Result<Value>(Value()) : Find(*config, "users", "user", named);
  if (!user.ok()) return user.status();
  KubeClientOptions options;
  if (Status read = ReadCluster(*cluster, files, options); !read.ok()) return read;
  if (Status read = ReadUser(*user, *cluster, files, options); !read.ok()) return read;
  const bool verifies = options.tls.mode == transport::TlsOptions::Mode::kTls && !options.tls.insecure;
  if (verifies && options.tls.ca_pem.empty() && files.authorities) options.tls.ca_pem = files.authorities();
  return options;
}

std::string FormatKubeconfig(const std::string& name, const std::string& server, const KubeClientOptions& options) {
  Value cluster = Obj({{"server", server}});
  if (!options.tls.ca_pem.empty()) {
    cluster = cluster.With("certificate-authority-data", Base64Encode(options.tls.ca_pem));
  }
  Value user = Value::EmptyObject();
  if (!options.tls.certificate_pem.empty()) {
    user = user.With("client-certificate-data", Base64Encode(options.tls.certificate_pem))
               .With("client-key-data", Base64Encode(wire::TraditionalKey(options.tls.key_pem)));
  }
  if (!options.bearer_token.empty()) user = user.With("token", options.bearer_token);
  Value config =
      Obj({{"apiVersion", "v1"},
           {"kind", "Config"},
           {"current-context", name},
           {"clusters", api::Arr({Obj({{"name", name}, {"cluster", cluster}})})},
           {"users", api::Arr({Obj({{"name", name}, {"user", user}})})},
           {"contexts", api::Arr({Obj({{"name", name}, {"context", Obj({{"cluster", name}, {"user", name}})}})})}});
  return api::ToYaml(config);
}

Result<std::string> JoinKubeconfigs(const std::vector<KubeconfigFile>& files) {
  Value joined = Value::EmptyObject();
  for (const KubeconfigFile& file : files) {
    const Result<Value> config = ReadLocated(file);
    if (!config.ok()) return config.error();
    joined = WithItemsOf(joined, WithoutNamesOf(*config, joined));
    const Value& current = (*config)["current-context"];
    if (joined["current-context"].empty() && !current.empty()) joined = joined.With("current-context", current);
  }
  return api::ToYaml(joined);
}

std::string NamespaceOf(std::string_view text) {
  const Result<Value> config = api::ParseYaml(text);
  if (!config.ok()) return "default";
  const Result<Value> context = Find(*config, "contexts", "context", (*config)["current-context"].AsString());
  return context.ok() && !(*context)["namespace"].empty() ? (*context)["namespace"].str() : "default";
}

Result<std::string> MergeKubeconfig(std::string_view config, std::string_view added) {
  const Result<Value> before = ReadConfig(config);
  const Result<Value> entry = ReadConfig(added);
  if (!before.ok()) return before.status();
  if (!entry.ok()) return entry.status();
  Value merged = WithItemsOf(WithoutNamesOf(*before, *entry), *entry);
  for (const char* key : {"apiVersion", "kind", "current-context"}) merged = merged.With(key, (*entry)[key]);
  return api::ToYaml(merged);
}

}  // namespace kp::client
