// The texts of the Container Network Interface: a network's configuration, what each of its plugins is sent, and their
// result. Source: github.com/containernetworking/cni v1.3.0, SPEC.md and CONVENTIONS.md.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::containers {

// A list of plugins, or a single one, which becomes such a list. `name` is for one that has none; "": it needs one.
Result<api::Value> ParseCniNetwork(std::string_view text, const std::string& name = "");
// The first of the files *.conflist, *.conf and *.json in the folder, by their names.
Result<api::Value> LoadCniNetwork(const std::string& folder);
bool HasCapability(const api::Value& network, std::string_view capability);

// One interface of a pod in a network.
struct CniAttachment {
  std::string name;  // for people: "default/storage"
  std::string interface;
  api::Value network;
  api::Value capabilities = api::Value::EmptyObject();  // for the plugins that declare them
  api::Value result = {};                               // of its last plugin; null until all have succeeded
};

// The input of the plugin at this place of the list. `previous` is the result before it, or null.
api::Value CniRequest(const CniAttachment& attachment, size_t place, const api::Value& previous);

// Of its interface, without their prefix lengths.
std::vector<std::string> AddressesOf(const CniAttachment& attachment);

}  // namespace kp::containers
