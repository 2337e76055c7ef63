#include "chaos/audit/charts/repository/input_errors.h"

#include <algorithm>

#include "chaos/audit/charts/inputs/kustomization.h"
#include "chaos/audit/charts/inputs/paths.h"
#include "fixtures/install/manifests.h"
#include "fixtures/suggestion.h"

namespace kp::chaos::charts {
namespace {

using Paths = std::set<std::string>;

// Helm reads only the first document of some of these, so its success does not show that they are sound.
Paths FilesOfChart(const Source& source) {
  Paths files;
  for (const ValuesLayer& layer : source.values) {
    if (!layer.file.empty() && !layer.is_in_chart) files.insert(layer.file);
  }
  for (const std::string& path : source.paths) {
    std::vector<std::string> charts = LocalDependenciesOf(path);
    charts.push_back(path);
    for (const std::string& chart : charts) {
      for (const char* name : {"Chart.yaml", "Chart.lock", "requirements.yaml", "requirements.lock", "values.yaml"})
        files.insert(Below(chart, name));
    }
  }
  return files;
}

Paths ManifestsOf(const Source& source) {
  Reach reach;
  for (const std::string& path : source.paths) {
    IsDirectory(path) ? reach.Add(path) : void(fixtures::IsManifest(path) && reach.manifests.insert(path).second);
  }
  for (const api::Value& component : source.overlay["components"].items()) reach.Add(component.str());
  return reach.manifests;
}

}  // namespace

std::vector<Status> UnreadablePartsOf(const Declared& declared) {
  if (!declared.unreadable.ok()) return {declared.unreadable};
  const Status& trouble = declared.release.trouble;
  if (declared.is_excluded || trouble.code() == Code::kInvalidArgument) return {};
  std::vector<Status> errors;
  for (const Source& source : declared.sources) {
    const bool is_chart = source.form == Source::Form::kChart;
    for (const std::string& file : is_chart ? FilesOfChart(source) : trouble.ok() ? Paths() : ManifestsOf(source)) {
      if (const Status read = ReadYaml(file).status(); !read.ok()) errors.push_back(read);
    }
  }
  return errors;
}

std::vector<Status> MisspelledKindsIn(const Manifest& manifest) {
  std::vector<Status> errors;
  for (const Entry& entry : manifest.entries) {
    // Each group of Flux has one kind. Other projects share the group of Argo CD.
    const std::string group = entry.group();
    const bool is_meant =
        group == "kustomize.toolkit.fluxcd.io" || group == "helm.toolkit.fluxcd.io" ||
        (group == "argoproj.io" && !fixtures::ClosestName(entry.kind(), {"application", "applicationset"}).empty());
    if (is_meant && !IsDeclaration(entry))
      errors.push_back(ErrorIn(entry, "the API group " + group + " has no kind " + entry.kind()));
  }
  return errors;
}

}  // namespace kp::chaos::charts
