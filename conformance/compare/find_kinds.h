// What `--kind` or a manifest names, as each of two servers knows it.
#pragma once

#include <string>
#include <string_view>

#include "properties/requests/servers.h"
#include "properties/requests/subject.h"

namespace kp::conformance {

struct WantedKinds {
  // "configmaps" of both, or "configmaps=things.example.com" of one each; "": the manifest's, or ConfigMaps.
  std::string kinds;
  api::Value manifest;
  requests::Both<std::string> namespaces;
};

// kNotFound when a server has no such kind, kInvalidArgument when it is none that lives in namespaces; the message
// names the server.
Result<requests::Both<requests::Subject>> FindKinds(requests::Servers& servers, const WantedKinds& wanted);

// "v1.37.2" of each; "" where a server does not say.
requests::Both<std::string> VersionsOf(requests::Servers& servers);

}  // namespace kp::conformance
