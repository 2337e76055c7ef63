#include "reference/containers/network/network_selection.h"

#include <set>

#include "reference/api/codecs/json.h"
#include "reference/api/names.h"
#include "reference/base/strings.h"

namespace kp::containers {

using api::Value;

namespace {

constexpr size_t kLongestInterface = 15;

Status Invalid(const std::string& why) {
  return {Code::kInvalidArgument, "annotation k8s.v1.cni.cncf.io/networks: " + why};
}

// "namespace/name@interface", as its JSON would say it.
Value ItemOf(std::string_view text) {
  Value item = Value::EmptyObject();
  if (const size_t slash = text.find('/'); slash != std::string_view::npos) {
    item = item.With("namespace", Trim(text.substr(0, slash)));
    text.remove_prefix(slash + 1);
  }
  const size_t at = text.find('@');
  if (at != std::string_view::npos) item = item.With("interface", Trim(text.substr(at + 1)));
  return item.With("name", Trim(text.substr(0, at)));
}

Result<Value> ItemsOf(std::string_view annotation) {
  if (annotation.find_first_of("[{\"") != std::string_view::npos) return api::ParseJson(annotation);
  Value items = Value::EmptyArray();
  if (Trim(annotation).empty()) return items;
  for (const std::string_view text : Split(annotation, ',')) items = items.Append(ItemOf(text));
  return items;
}

}  // namespace

Result<std::vector<NetworkSelection>> ParseNetworkSelections(std::string_view annotation, const std::string& ns) {
  const Result<Value> items = ItemsOf(annotation);
  if (!items.ok()) return Invalid(items.status().message());
  if (!items->is_array()) return Invalid("expected a list");
  std::vector<NetworkSelection> selections;
  std::set<std::string> interfaces = {"lo", kFirstInterface};
  for (const Value& item : items->items()) {
    NetworkSelection selection{item["namespace"].str(), item["name"].str(), item["interface"].str(), item};
    if (selection.ns.empty()) selection.ns = ns;
    if (selection.interface.empty()) selection.interface = "net" + std::to_string(selections.size() + 1);
    if (!api::CheckDns1123Label(selection.ns).empty() || !api::CheckDns1123Subdomain(selection.name).empty()) {
      return Invalid(Quote(selection.ns + "/" + selection.name) + " is not the name of a network");
    }
    const std::string& link = selection.interface;
    if (link.size() > kLongestInterface || link.find_first_of(std::string_view("/: \t\n\0", 6)) != std::string::npos) {
      return Invalid(Quote(link) + " is not the name of an interface");
    }
    if (!interfaces.insert(link).second) return Invalid("the pod has an interface " + Quote(link) + " already");
    if (item.Has("default-route")) return Invalid("default-route is not supported");
    selections.push_back(std::move(selection));
  }
  return selections;
}

Result<CniAttachment> AttachmentOf(const NetworkSelection& selection, const Value& definition) {
  const std::string name = selection.ns + "/" + selection.name;
  const auto wrong = [&name](const std::string& why) {
    return Status(Code::kInvalidArgument, "network " + name + ": " + why);
  };
  const Value& config = definition["spec"]["config"];
  if (config.empty()) return wrong("spec.config is empty");
  const Result<Value> network = ParseCniNetwork(config.AsString(), selection.name);
  if (!network.ok()) return wrong("spec.config: " + network.status().message());
  CniAttachment attachment{.name = name, .interface = selection.interface, .network = *network};
  for (const char* capability : {"ips", "mac", "portMappings", "bandwidth"}) {
    const Value& wish = selection.wishes[capability];
    if (wish.is_null()) continue;
    if (!HasCapability(*network, capability))
      return wrong("none of its plugins has the capability " + Quote(capability));
    attachment.capabilities = attachment.capabilities.With(capability, wish);
  }
  Value plugins = Value::EmptyArray();
  for (Value plugin : (*network)["plugins"].items()) {
    for (const api::Member& argument : selection.wishes["cni-args"].members()) {
      plugin = plugin.With({"args", "cni", argument.key.text()}, argument.value);
    }
    plugins = plugins.Append(plugin);
  }
  attachment.network = network->With("plugins", plugins);
  return attachment;
}

Value StatusOf(const CniAttachment& attachment) {
  const Value& dns = attachment.result["dns"];
  Value status = api::Obj({{"name", attachment.name},
                           {"interface", attachment.interface},
                           {"dns", dns.is_null() ? Value::EmptyObject() : dns}});
  Value ips = Value::EmptyArray();
  for (const std::string& address : AddressesOf(attachment)) ips = ips.Append(address);
  if (!ips.empty()) status = status.With("ips", ips);
  for (const Value& link : attachment.result["interfaces"].items()) {
    const bool is_own = link["name"].AsString() == attachment.interface && !link["sandbox"].empty();
    if (is_own && !link["mac"].empty()) status = status.With("mac", link["mac"]);
  }
  return attachment.interface == kFirstInterface ? status.With("default", true) : status;
}

}  // namespace kp::containers
