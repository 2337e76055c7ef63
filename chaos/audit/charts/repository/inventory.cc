// tidy: allow-file file, because these are the user's manifests
#include "chaos/audit/charts/repository/inventory.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include "chaos/audit/charts/inputs/chart_source.h"
#include "chaos/audit/charts/inputs/paths.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/install/helm.h"
#include "fixtures/install/kustomize.h"
#include "fixtures/install/manifests.h"
#include "reference/base/wildcards.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using fixtures::IsChart;
using fixtures::KustomizationFile;

bool IsHelmfile(const std::string& path) {
  return std::ranges::count(std::array{"helmfile.yaml", "helmfile.yml", "helmfile.yaml.gotmpl", "helmfile.d"},
                            FileName(path)) > 0;
}

bool IsTemplateFile(const std::string& path) {
  const std::string name = FileName(path);
  return name.ends_with(".jsonnet") || name.find(".yaml.") != std::string::npos ||
         name.find(".yml.") != std::string::npos;
}

// Such directories have copies of other projects, and manifests that are incomplete or wrong on purpose.
bool IsForTests(const std::string& directory) {
  return std::ranges::count(std::array{"testdata", "tests", "e2e", "fixtures", "vendor", "node_modules"},
                            FileName(directory)) > 0;
}

class Search {
 public:
  Search(const std::vector<std::string>& excluded, const std::string& ns, Inventory& inventory)
      : excluded_(excluded), ns_(ns), found_(inventory) {}

  void Visit(const std::string& path) {
    if (!visited_.insert(fixtures::Absolute(path)).second) return;
    if (IsExcluded(path, excluded_)) return void(found_.skipped[path] = "it is excluded");
    if (MetadataOf(path)["type"] == Value("library")) return AddUsers(path);
    if (IsChart(path)) return void(found_.charts.insert(path));
    if (IsHelmfile(path)) return void(found_.helmfiles.insert(path));
    std::error_code error;
    // Reading a directory that cannot be listed gives the reason.
    if (const std::filesystem::directory_iterator listing(path, error); error)
      return found_.files.push_back(ReadLooseFile(path, ns_));
    const std::string kustomization = KustomizationFile(path);
    if (!kustomization.empty()) found_.kustomizations.insert(path);
    for (const std::string& child : ChildrenOf(path)) {
      if (child != kustomization) VisitChild(child);
    }
  }

 private:
  void VisitChild(const std::string& path) {
    std::error_code error;
    const std::string name = FileName(path);
    const bool is_directory = IsDirectory(path);
    if (name == ".git" || name.starts_with(".kubeproof-") || (is_directory && Exists(path + "/audit.sarif"))) return;
    if (!is_directory && !fixtures::IsManifest(path) && !IsHelmfile(path)) {
      if (IsTemplateFile(path)) found_.skipped[path] = "its name does not end with .yaml, .yml or .json";
    } else if (name.starts_with('.')) {
      if (!fixtures::ManifestsBelow(path).empty()) found_.skipped[path] = "it is hidden; name it to audit it";
    } else if (is_directory ? std::filesystem::is_symlink(path, error) : std::filesystem::is_other(path, error)) {
      found_.skipped[path] = is_directory ? "it is a link to a directory" : "it is not a regular file";
    } else if (is_directory && IsForTests(path) && !IsChart(path) && KustomizationFile(path).empty()) {
      if (!fixtures::ManifestsBelow(path).empty())
        found_.skipped[path] = "it has tests or other projects; name it to audit it";
    } else {
      Visit(path);
    }
  }

  // A library cannot be installed, so it stands for the charts beside it that use it.
  void AddUsers(const std::string& library) {
    const Value name = MetadataOf(library)["name"];
    const auto is_it = [&](const Value& dependency) { return dependency["name"] == name; };
    found_.skipped[library] = "it is a library chart";
    for (const std::string& sibling : ChildrenOf(ParentOf(library))) {
      const Value metadata = MetadataOf(sibling);
      if (metadata["type"] != Value("library") && std::ranges::any_of(metadata["dependencies"].items(), is_it))
        Visit(sibling);
    }
  }

  const std::vector<std::string>& excluded_;
  const std::string& ns_;
  Inventory& found_;
  std::set<std::string> visited_;
};

}  // namespace

bool IsExcluded(const std::string& path, const std::vector<std::string>& patterns) {
  return std::ranges::any_of(patterns, [&](const std::string& pattern) {
    return MatchesWildcards(fixtures::Absolute(pattern), fixtures::Absolute(path)) ||
           MatchesWildcards(fixtures::Absolute(pattern) + "/*", fixtures::Absolute(path));
  });
}

std::string ChartAround(const std::string& file) {
  const std::string name = FileName(file);
  const bool is_own = name.starts_with("values") || name.starts_with("Chart.") || name.starts_with("requirements.");
  std::string outermost;
  std::string inside;
  for (std::string path = ParentOf(file);; inside = FileName(fixtures::Absolute(path)), path = ParentOf(path)) {
    const bool has_it = !outermost.empty() ? inside == "charts" && ParentOf(ParentOf(outermost)) == path
                        : inside.empty()   ? is_own
                                           : inside == "templates" || inside == "ci" || inside == "crds" ||
                                               (inside == "charts" && name.ends_with(".tgz"));
    if (has_it && IsChart(path)) outermost = path;
    if (fixtures::Absolute(path) == fixtures::Absolute(ParentOf(path)) || Exists(path + "/.git")) return outermost;
  }
}

Result<Inventory> TakeInventory(const std::vector<std::string>& paths, const std::vector<std::string>& excluded,
                                const std::string& ns) {
  Inventory inventory;
  Search search(excluded, ns, inventory);
  for (const std::string& given : paths) {
    const std::string path = Tidy(given);
    if (path != "-" && !Exists(path)) return Status(Code::kInvalidArgument, given + ": no such file or directory");
    const std::string chart = path == "-" || IsChart(path) ? "" : ChartAround(path);
    const std::string meant = !chart.empty()                              ? chart
                              : KustomizationFile(ParentOf(path)) == path ? ParentOf(path)
                                                                          : path;
    inventory.named.insert(meant);
    search.Visit(meant);
    const std::string name = FileName(path);
    if (!chart.empty() && ParentOf(path) == chart && name.starts_with("values") && name != "values.yaml" &&
        (name.ends_with(".yaml") || name.ends_with(".yml")))
      inventory.values[chart].insert(path);
  }
  return inventory;
}

}  // namespace kp::chaos::charts
