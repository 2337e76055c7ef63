#include "reference/containers/network/cni_network.h"

#include <algorithm>

#include "reference/api/cidr.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::containers {

using api::Value;

namespace {

Status Invalid(std::string message) { return {Code::kInvalidArgument, std::move(message)}; }

// Plugins make paths of a network's name, and the runtime makes one of a plugin's type.
bool IsPlainName(std::string_view name) {
  constexpr std::string_view kFirst = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  return name.find_first_of(kFirst) == 0 &&
         name.find_first_not_of(std::string(kFirst) + "_.-") == std::string_view::npos;
}

// A runtime uses the highest version that it supports among cniVersion and cniVersions.
// Source: NetworkConfFromBytes in libcni.
Result<std::string> ChooseCniVersion(const Value& network) {
  const Value& listed = network["cniVersions"];
  if (!listed.is_null() && !listed.is_array()) return Invalid("cniVersions: expected a list");
  const Value offered = listed.Append(network["cniVersion"]);
  for (const char* version : {"1.0.0", "0.4.0", "0.3.1", "0.3.0", "0.2.0", "0.1.0"}) {
    if (std::ranges::count(offered.items(), Value(version)) > 0) return std::string(version);
  }
  // ADD and DEL also work with later versions, whose other verbs are not called.
  return std::string(network["cniVersion"].AsString(listed[0].AsString()));
}

}  // namespace

Result<Value> ParseCniNetwork(std::string_view text, const std::string& name) {
  const Result<Value> parsed = api::ParseJson(text);
  if (!parsed.ok()) return parsed;
  if (!parsed->is_object()) return Invalid("expected a JSON object");
  const Value plugins = parsed->Has("plugins") ? (*parsed)["plugins"] : api::Arr({*parsed});
  const std::string own = (*parsed)["name"].empty() ? name : (*parsed)["name"].str();
  if (!IsPlainName(own)) return Invalid("name: expected letters, digits, '_', '.' and '-', got " + Quote(own));
  if (!plugins.is_array() || plugins.empty()) return Invalid("plugins: expected a list of at least one");
  for (const Value& plugin : plugins.items()) {
    const std::string_view type = plugin["type"].AsString();
    if (!IsPlainName(type)) return Invalid("type: expected the name of a plugin, got " + Quote(type));
  }
  const Result<std::string> version = ChooseCniVersion(*parsed);
  if (!version.ok()) return version.status();
  return api::Obj({{"cniVersion", *version}, {"name", own}, {"plugins", plugins}});
}

Result<Value> LoadCniNetwork(const std::string& folder) {
  for (const std::string& name : NamesIn(folder)) {
    if (!name.ends_with(".conflist") && !name.ends_with(".conf") && !name.ends_with(".json")) continue;
    const Result<std::string> text = ReadFile(folder + "/" + name);
    if (!text.ok()) return text.status();
    const Result<Value> network = ParseCniNetwork(*text);
    return network.ok() ? network : Invalid(folder + "/" + name + ": " + network.status().message());
  }
  return Status(Code::kNotFound, "no CNI configuration (*.conflist, *.conf or *.json) in " + folder);
}

bool HasCapability(const Value& network, std::string_view capability) {
  return std::ranges::any_of(network["plugins"].items(),
                             [capability](const Value& plugin) { return plugin["capabilities"][capability].AsBool(); });
}

Value CniRequest(const CniAttachment& attachment, size_t place, const Value& previous) {
  const Value& network = attachment.network;
  const Value& plugin = network["plugins"][place];
  Value request = plugin.Without("capabilities").Without("prevResult").Without("runtimeConfig");
  request = request.With("cniVersion", network["cniVersion"]).With("name", network["name"]);
  for (const api::Member& offered : attachment.capabilities.members()) {
    const std::string_view name = offered.key.text();
    if (plugin["capabilities"][name].AsBool()) request = request.With({"runtimeConfig", name}, offered.value);
  }
  return previous.is_null() ? request : request.With("prevResult", previous);
}

std::vector<std::string> AddressesOf(const CniAttachment& attachment) {
  const Value& result = attachment.result;
  std::vector<std::string> addresses;
  const auto add = [&addresses](std::string_view text) {
    if (const auto address = api::Ip::Parse(text.substr(0, text.find('/')))) addresses.push_back(address->ToString());
  };
  for (const Value& ip : result["ips"].items()) {
    const Value& link = result["interfaces"][static_cast<size_t>(ip["interface"].AsInt(INT32_MAX))];
    const bool is_own = link.is_null() || (link["name"].AsString() == attachment.interface && !link["sandbox"].empty());
    if (is_own) add(ip["address"].AsString());
  }
  // Before version 0.3.0.
  for (const char* family : {"ip4", "ip6"}) add(result[family]["ip"].AsString());
  return addresses;
}

}  // namespace kp::containers
