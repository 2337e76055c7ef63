// Source: kubernetes pkg/api/pod/warnings.go warningsForPodSpecAndMeta, warningsForOverlappingVirtualPaths.
#include <map>
#include <string>

#include "reference/apiserver/kinds/core/pod/pod_warnings.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

// A port as Go prints its struct.
std::string Described(const Value& port) {
  return "{Name:" + port["name"].str() + " HostPort:" + std::to_string(port["hostPort"].AsInt()) +
         " ContainerPort:" + std::to_string(port["containerPort"].AsInt()) + " Protocol:" + port["protocol"].str() +
         " HostIP:" + port["hostIP"].str() + "}";
}

// How two definitions of the same port of a pod get into each other's way, or "".
std::string_view Conflict(const Value& port, const Value& other) {
  const int64_t host = port["hostPort"].AsInt();
  const bool same_host = host == other["hostPort"].AsInt();
  if (same_host && port["hostIP"] == other["hostIP"]) return "duplicate";
  if (host == 0 || other["hostPort"].AsInt() == 0) return "overlapping";
  return same_host && port["hostIP"].empty() != other["hostIP"].empty() ? "dangerously ambiguous" : "";
}

struct File {
  std::string path;  // "" is none
  std::string source;
  std::string Described() const { return source.empty() ? Quote(path) : Quote(path) + " (" + source + ")"; }
};

// The files that one part of a volume names, itself described by `source`.
std::vector<File> FilesOf(const Value& items, const std::string& source) {
  std::vector<File> files;
  for (const Value& item : items.items()) {
    std::string path = item["path"].str();
    while (path.ends_with('/')) path.pop_back();
    files.push_back({std::move(path), source});
  }
  return files;
}

std::vector<File> FilesOfProjection(const Value& source) {
  if (source["configMap"].is_object()) {
    return FilesOf(source["configMap"]["items"], "ConfigMap " + Quote(source["configMap"]["name"].AsString()));
  }
  if (source["secret"].is_object()) {
    return FilesOf(source["secret"]["items"], "Secret " + Quote(source["secret"]["name"].AsString()));
  }
  if (source["downwardAPI"].is_object()) return FilesOf(source["downwardAPI"]["items"], "DownwardAPI");
  if (source["serviceAccountToken"].is_object()) {
    return FilesOf(api::Arr({source["serviceAccountToken"]}), "ServiceAccountToken");
  }
  const Value& bundle = source["clusterTrustBundle"];
  if (!bundle.is_object()) return {};
  const Value& name = bundle["name"].is_null() ? bundle["signerName"] : bundle["name"];
  return FilesOf(api::Arr({bundle}), "ClusterTrustBundle " + Quote(name.AsString()));
}

// One is the other, or a folder that it is in.
bool Overlap(const std::string& a, const std::string& b) {
  return !a.empty() && !b.empty() && ((a + "/").starts_with(b + "/") || (b + "/").starts_with(a + "/"));
}

void WarnOfOverlaps(const std::vector<File>& files, const std::string& volume, Warnings& out) {
  for (size_t i = 0; i < files.size(); ++i) {
    for (size_t j = 0; j < i; ++j) {
      if (!Overlap(files[i].path, files[j].path)) continue;
      out.texts.push_back(volume + ": overlapping paths: " + files[i].Described() + " with " + files[j].Described());
    }
  }
}

}  // namespace

void WarnOfPorts(const Checked& spec, Warnings& out) {
  std::vector<Checked> ports;
  std::map<std::string_view, size_t> names;
  for (const char* list : {"initContainers", "containers", "ephemeralContainers"}) {
    for (const Checked& container : spec[list]) {
      for (const Checked& port : container["ports"]) ports.push_back(port);
    }
  }
  for (size_t i = 0; i < ports.size(); ++i) {
    const Checked& port = ports[i];
    if (!port["hostIP"].empty() && port["hostPort"].number() == 0) {
      out.Say(port, "hostIP set without hostPort: " + Described(port.value()));
    }
    for (size_t j = 0; j < i; ++j) {
      const Value& other = ports[j].value();
      if (port["containerPort"].value() != other["containerPort"]) continue;
      if (port["protocol"].value() != other["protocol"]) continue;
      const std::string_view conflict = Conflict(port.value(), other);
      if (!conflict.empty()) out.Say(port, std::string(conflict) + " port definition with " + ports[j].path());
    }
    const std::string_view name = port["name"].text();
    if (name.empty()) continue;
    const auto [first, is_new] = names.emplace(name, i);
    if (is_new) continue;
    const std::string other = ports[first->second].path();
    out.Say(port, "duplicate port name " + Quote(name) + " with " + other +
                      ", services and probes that select ports by name will use " + other);
  }
}

void WarnOfFiles(const Checked& volumes, Warnings& out) {
  for (const Value& volume : volumes.value().items()) {
    const std::string name = "volume " + Quote(volume["name"].AsString());
    const auto warn = [&](const std::vector<File>& files, const std::string& kind) {
      WarnOfOverlaps(files, name + " (" + kind + ")", out);
    };
    const Value& config = volume["configMap"];
    if (!config.is_null()) warn(FilesOf(config["items"], ""), "ConfigMap " + Quote(config["name"].AsString()));
    const Value& secret = volume["secret"];
    if (!secret.is_null()) warn(FilesOf(secret["items"], ""), "Secret " + Quote(secret["secretName"].AsString()));
    if (volume.Has("downwardAPI")) warn(FilesOf(volume["downwardAPI"]["items"], ""), "DownwardAPI");
    std::vector<File> projected;
    for (const Value& source : volume["projected"]["sources"].items()) {
      if (source.empty()) out.texts.push_back(name + " (Projected) has no sources provided");
      for (File& file : FilesOfProjection(source)) projected.push_back(std::move(file));
    }
    warn(projected, "Projected");
  }
}

}  // namespace kp::apiserver
