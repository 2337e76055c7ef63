// Files of the volumes that are made from objects and fields.
#include "reference/api/views/pod.h"
#include "reference/api/views/volume.h"
#include "reference/base/strings.h"
#include "reference/kubelet/sources/pod_sources.h"
#include "reference/kubelet/volumes/volume_places.h"

namespace kp::kubelet {

using api::ContainerView;
using api::PodView;
using api::Value;
using api::VolumeProjectionView;

namespace {

constexpr int64_t kDefaultMode = 0644;
constexpr unsigned kForItsUser = 0600;

// Whom all containers run as, when they say so and agree. Ephemeral containers do not count.
// Source: kubernetes pkg/volume/util/util.go, FsUserFrom.
std::optional<int64_t> UserOfAll(const PodView& pod) {
  std::optional<int64_t> user;
  for (const api::View<Value>& list : {pod.InitContainers(), pod.Containers()}) {
    for (ContainerView container : list) {
      const Value& own = container.SecurityContext()["runAsUser"];
      const Value& runs_as = own.is_null() ? pod.SecurityContext()["runAsUser"] : own;
      if (runs_as.is_null() || user.value_or(runs_as.AsInt()) != runs_as.AsInt()) return std::nullopt;
      user = runs_as.AsInt();
    }
  }
  return user;
}

class Files {
 public:
  Files(const Value& pod, const PodSources& sources, const NodeFacts& node, int64_t mode)
      : pod_(pod), sources_(sources), node_(node), mode_(mode) {}

  // All entries, or those that `items` names, under the paths given there.
  Status AddObject(std::string_view kind, const Value& source) {
    auto entries = sources_.Entries(kind, source);
    if (!entries.ok()) return entries.status();
    const Value& items = source["items"];
    for (const Value& item : items.items()) {
      auto entry = entries->find(item["key"].str());
      if (entry != entries->end()) {
        Add(item["path"].str(), entry->second, item["mode"]);
      } else if (!source["optional"].AsBool()) {
        const char* words = kind == "secret" ? "references non-existent secret key: "
                                             : "configmap references non-existent config key: ";
        return {Code::kNotFound, words + item["key"].str()};
      }
    }
    for (const auto& [key, content] : *entries) {
      if (items.empty()) Add(key, content, Value());
    }
    return Status::Ok();
  }

  Status AddFields(const Value& source) {
    for (const Value& item : source["items"].items()) {
      const bool field = item.Has("fieldRef");
      Add(item["path"].str(),
          field ? FieldOf(pod_, item["fieldRef"]["fieldPath"].AsString(), node_)
                : ResourceOf(pod_, Value(), item["resourceFieldRef"], node_),
          item["mode"]);
    }
    return Status::Ok();
  }

  Status AddProjected(const std::string& volume, const Value& projected, const PodCredentials& credentials) {
    size_t place = 0;
    for (VolumeProjectionView source : projected["sources"].items()) {
      const auto credential = credentials.find({volume, place++});
      Status added;
      if (!source.ConfigMap().is_null()) added = AddObject("configmap", source.ConfigMap());
      if (!source.Secret().is_null()) added = AddObject("secret", source.Secret());
      if (!source.DownwardApi().is_null()) added = AddFields(source.DownwardApi());
      if (!source.ClusterTrustBundle().is_null()) added = AddRoots(source.ClusterTrustBundle());
      if (!source.PodCertificate().is_null()) {
        added = credential == credentials.end() ? Status(Code::kUnavailable, "credential bundle is not issued yet")
                                                : AddCredential(source.PodCertificate(), credential->second);
      }
      const Value& token = source.ServiceAccountToken();
      auto read = sources_.tokens.find(token["audience"].str());
      if (!token.is_null() && read != sources_.tokens.end()) AddPrivate(token["path"].str(), read->second);
      if (!added.ok()) return added;
    }
    return Status::Ok();
  }

  VolumeFiles Take() { return std::move(files_); }

 private:
  void Add(const std::string& path, std::string content, const Value& mode) {
    files_[path] = {std::move(content), static_cast<unsigned>(mode.AsInt(mode_))};
  }

  Status AddRoots(const Value& source) {
    auto roots = RootsOf(source, sources_.trust_bundles);
    if (roots.ok()) AddPrivate(source["path"].str(), std::move(*roots));
    return roots.status();
  }

  Status AddCredential(const Value& source, const Result<wire::Credential>& credential) {
    if (!credential.ok()) return credential.status();
    const std::string& key = credential->key_pem;
    const std::string& certificates = credential->certificate_pem;
    for (const auto& [field, content] : {std::pair("credentialBundlePath", key + certificates),
                                         std::pair("keyPath", key), std::pair("certificateChainPath", certificates)}) {
      const std::string path = source[field].str();
      if (!path.empty()) AddPrivate(path, content);
    }
    return Status::Ok();
  }

  // Others than the pod's user and its group have no business with it.
  // Source: kubernetes pkg/volume/projected/projected.go, collectData.
  void AddPrivate(const std::string& path, std::string content) {
    const std::optional<int64_t> user = UserOfAll(PodView(pod_));
    const bool owned = user || GroupOfVolumes(pod_);
    files_[path] = {
        .content = std::move(content), .mode = owned ? kForItsUser : static_cast<unsigned>(mode_), .user = user};
  }

  const Value& pod_;
  const PodSources& sources_;
  const NodeFacts& node_;
  int64_t mode_;
  VolumeFiles files_;
};

}  // namespace

Result<std::optional<VolumeFiles>> FilesOf(const Value& pod, const Value& volume, const PodSources& sources,
                                           const NodeFacts& node, const PodCredentials& credentials) {
  for (std::string_view kind : {"configMap", "secret", "downwardAPI", "projected"}) {
    const Value& source = volume[kind];
    if (source.is_null()) continue;
    Files files(pod, sources, node, source["defaultMode"].AsInt(kDefaultMode));
    Status added = kind == "projected"     ? files.AddProjected(volume["name"].str(), source, credentials)
                   : kind == "downwardAPI" ? files.AddFields(source)
                                           : files.AddObject(Lower(kind), source);
    if (!added.ok()) return added;
    return std::optional<VolumeFiles>(files.Take());
  }
  return std::optional<VolumeFiles>();
}

}  // namespace kp::kubelet
