// A release as a repository declares it, before anything is rendered.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "chaos/audit/charts/inputs/chart_source.h"
#include "chaos/audit/charts/inputs/provided.h"
#include "chaos/audit/charts/inputs/release.h"
#include "chaos/audit/charts/inputs/stand_ins.h"
#include "chaos/audit/charts/repository/tree.h"

namespace kp::chaos::charts {

// One of the sets of values that Helm merges.
struct ValuesLayer {
  std::string file = {};
  api::Value content = {};   // if there is no file
  bool is_in_chart = false;  // the path of the file is relative to the chart
  bool is_optional = false;
};

struct Source {
  enum class Form : unsigned char { kChart, kKustomization, kFiles };

  Form form = Form::kFiles;
  std::vector<std::string> paths = {};  // a chart unless it is remote, the resources of a kustomization, or files
  std::optional<RemoteChart> remote = {};
  std::vector<ValuesLayer> values = {};
  std::vector<std::string> settings = {};       // the values of --set
  std::vector<std::string> flags = {};          // of Helm
  std::string release = {};                     // if it differs from that of the deployment
  api::Value overlay = {};                      // the fields of a kustomization around the resources
  std::vector<api::Value> post_renderers = {};  // such overlays for the output of a chart
  std::vector<std::string> ignored = {};        // the files that the declaration excludes
};

struct Declared {
  Release release;  // without its versions
  std::vector<Source> sources = {};
  std::optional<Variables> variables = {};
  // It refers to an object that its cluster does not have so far.
  bool lacks_input = false;
  bool is_excluded = false;
  // The first text that the declaration needs and that cannot be parsed.
  Status unreadable = {};

  Declared& NotAtHand(std::string why) { return Fails({Code::kNotFound, std::move(why)}); }
  void Unreadable(const Status& error) {
    if (unreadable.ok()) unreadable = error;
    NotAtHand("its input cannot be read");
  }
  Declared& Fails(Status status) {
    if (release.trouble.ok()) release.trouble = std::move(status);
    return *this;
  }
};

// What the reader of a declaration may use.
struct Context {
  const Tree& tree;
  const Manifest& cluster;  // the objects that it has so far
  // Those of the whole repository, or null as long as the cluster may get more.
  const Manifest* repository;
  const Fetching& fetching;

  // The repository's object counts only if no other one has its kind and name. Null if there is none.
  const Entry* Find(std::string_view kind, const std::string& ns, const std::string& name) const;
};

// Whether it is a Kustomization or a HelmRelease of Flux, or an Application or an ApplicationSet of Argo CD.
bool IsDeclaration(const Entry& entry);
std::vector<Declared> ReadDeclaration(const Entry& entry, const Context& context);

Declared ReadFluxKustomization(const Entry& entry, const Context& context);
Declared ReadHelmRelease(const Entry& entry, const Context& context);
Declared ReadApplication(const Entry& entry, const Context& context);
std::vector<Declared> ReadApplicationSet(const Entry& entry, const Context& context);
// Asks the user's helmfile for the releases of each environment. `files` gets those that it has read.
std::vector<Declared> ReadHelmfile(const std::string& path, const Tree& tree, const std::string& scratch,
                                   std::set<std::string>& files);

inline constexpr char kReleasesFile[] = ".kubeproof-releases.yaml";
struct ReleasesFile {
  std::vector<Declared> releases;
  std::vector<std::string> excluded;
};
Result<ReleasesFile> ReadReleasesFile(const std::string& path);
std::optional<Deployment::Method> MethodNamed(std::string_view name);

// The source that a directory or a file is by its content. Of a plain directory, it has the files at any depth.
Source SourceAt(const std::string& path);
// The value of a key of a ConfigMap or a Secret.
std::optional<std::string> DataOf(const Entry& entry, const std::string& key);
// Escapes a value for Helm's --set.
std::string Setting(const std::string& key, const std::string& value);
// An input error that names the object and its file.
Status ErrorIn(const Entry& entry, const std::string& what);
// The text of a scalar.
std::string Spelled(const api::Value& value);

}  // namespace kp::chaos::charts
