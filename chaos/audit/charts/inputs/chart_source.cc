// tidy: allow-file file, because these are the user's charts
#include "chaos/audit/charts/inputs/chart_source.h"

#include <algorithm>
#include <filesystem>

#include "chaos/audit/charts/inputs/paths.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/sources.h"
#include "fixtures/install/helm.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;

constexpr int kDeepestDependency = 8;

bool IsExact(const std::string& version) {
  const std::string release = version.substr(0, version.find_first_of("-+"));
  return std::ranges::count(release, '.') == 2 && release.find_first_not_of("v0123456789.") == std::string::npos &&
         version.find(' ') == std::string::npos;
}

std::string PlaceIn(const std::string& cache, const RemoteChart& chart, const std::string& version) {
  return cache + "/" + HexEncode(Sha256(chart.repository + " " + chart.name + " " + version)).substr(0, 32);
}

Result<std::string> Pull(const RemoteChart& chart, const std::string& directory) {
  std::string url = chart.repository;
  while (url.ends_with('/')) url.pop_back();
  std::vector<std::string> words = {"pull", "--untar", "--untardir=" + directory};
  if (!chart.version.empty()) words.push_back("--version=" + chart.version);
  if (chart.uses_plain_http) words.emplace_back("--plain-http");
  const bool has_index = url.find("://") != std::string::npos && !url.starts_with("oci://") && !chart.name.empty();
  if (has_index) words.push_back("--repo=" + url);
  words.insert(words.end(), {"--", has_index ? chart.name : chart.name.empty() ? url : url + "/" + chart.name});
  if (const auto pulled = fixtures::RunHelm(words); !pulled.ok()) return pulled.status();
  for (const std::string& child : ChildrenOf(directory)) {
    if (fixtures::IsChart(child) && IsDirectory(child)) return child;
  }
  return Status(Code::kNotFound, "Helm has unpacked no chart");
}

// Charts with apiVersion v1 have files of their own.
Value DependenciesOf(const std::string& chart) {
  const Value own = MetadataOf(chart)["dependencies"];
  return own.is_null() ? YamlOf(chart + "/requirements.yaml")["dependencies"] : own;
}

std::string LockedVersion(const std::string& chart, const Value& dependency) {
  for (const char* file : {"/Chart.lock", "/requirements.lock"}) {
    const Value lock = YamlOf(chart + file);
    for (const Value& each : lock["dependencies"].items()) {
      if (each["name"] == dependency["name"] && !IsExact(dependency["version"].str())) return each["version"].str();
    }
  }
  return dependency["version"].str();
}

// The directory or the archive in charts/, or "". An empty `version` matches any.
std::string Vendored(const std::string& chart, const std::string& name, const std::string& version = "") {
  for (const std::string& child : ChildrenOf(chart + "/charts")) {
    std::string_view rest = std::string_view(child).substr(child.rfind('/') + 1);
    const bool is_archive = ConsumePrefix(rest, name + "-") && rest.ends_with(".tgz") &&
                            rest.find_first_of("0123456789") <= (rest.starts_with('v') ? 1U : 0U);
    if (is_archive ? version.empty() || rest == version + ".tgz"
                   : version.empty() && (MetadataOf(child)["name"].str() == name || FileName(child) == name + ".tgz"))
      return child;
  }
  return "";
}

std::string LocalPathOf(const std::string& chart, const Value& dependency) {
  std::string_view url = dependency["repository"].AsString();
  if (!ConsumePrefix(url, "file://")) return "";
  return url.starts_with('/') ? std::string(url) : Below(chart, std::string(url));
}

Result<std::string> Find(const std::string& chart, const Value& dependency, const std::string& twin,
                         const Fetching& fetching) {
  const std::string name = dependency["name"].str();
  if (const std::string local = LocalPathOf(chart, dependency); !local.empty())
    return fixtures::IsChart(local) ? Result<std::string>(local) : Status(Code::kNotFound, local + " is no chart");
  const std::string version = LockedVersion(chart, dependency);
  const bool may_be_any = !IsExact(version) && DependenciesOf(chart) == DependenciesOf(twin);
  if (std::string own = twin.empty() ? "" : Vendored(twin, name, may_be_any ? "" : version); !own.empty()) return own;
  std::string_view repository = dependency["repository"].AsString();
  if (repository.empty()) return Status(Code::kNotFound, "it has no repository");
  if (!ConsumePrefix(repository, "@")) ConsumePrefix(repository, "alias:");
  return Fetch({std::string(repository), name, version}, fetching);
}

bool IsComplete(const std::string& chart) {
  const Value dependencies = DependenciesOf(chart);
  return std::ranges::none_of(dependencies.items(),
                              [&](const Value& each) { return Vendored(chart, each["name"].str()).empty(); });
}

void AddDependencies(const std::string& chart, const std::string& copy, const std::string& twin,
                     const Fetching& fetching, int depth, std::vector<std::string>& lacking) {
  const Value dependencies = depth > kDeepestDependency ? Value() : DependenciesOf(chart);
  for (const Value& dependency : dependencies.items()) {
    const std::string name = dependency["name"].str();
    if (!Vendored(copy, name).empty()) continue;
    const auto found = Find(chart, dependency, twin, fetching);
    const std::string place = copy + "/charts/" + FileName(found.ok() && !IsDirectory(*found) ? *found : name);
    if (found.ok()) {
      Copy(*found, place);
      if (IsDirectory(*found)) AddDependencies(*found, place, "", fetching, depth + 1, lacking);
      continue;
    }
    lacking.push_back("its dependency " + name + " is missing in charts/, and " + found.status().message());
    const std::string version = LockedVersion(chart, dependency);
    std::error_code error;
    std::filesystem::create_directories(place, error);
    const Value empty =
        api::Obj({{"apiVersion", "v2"}, {"name", name}, {"version", IsExact(version) ? version : "0.0.0"}});
    (void)fixtures::WriteFile(place + "/Chart.yaml", api::ToYaml(empty));
  }
}

void AddLocalDependencies(const std::string& chart, std::vector<std::string>& found) {
  const Value dependencies = DependenciesOf(chart);
  for (const Value& dependency : dependencies.items()) {
    const std::string path = LocalPathOf(chart, dependency);
    if (path.empty() || std::ranges::count(found, path) > 0) continue;
    found.push_back(path);
    AddLocalDependencies(path, found);
  }
}

}  // namespace

std::string RemoteChart::ToString() const {
  return (name.empty() ? repository : name) + (version.empty() ? "" : " " + version) +
         (name.empty() ? "" : " of " + repository);
}

Value MetadataOf(const std::string& chart) { return YamlOf(chart + "/Chart.yaml"); }

std::vector<std::string> LocalDependenciesOf(const std::string& chart) {
  std::vector<std::string> found;
  AddLocalDependencies(chart, found);
  return found;
}

Result<std::string> Fetch(const RemoteChart& chart, const Fetching& fetching) {
  fixtures::HideMarkedCredentialsIn(chart.repository);
  const std::string cache = fetching.cache.empty() ? fetching.scratch : fetching.cache;
  const std::string wanted = PlaceIn(cache, chart, chart.version);
  if (IsExact(chart.version) && fixtures::IsChart(wanted)) return wanted;
  const std::string temporary = fetching.is_offline ? "" : NewDirectoryIn(cache);
  const auto pulled = fetching.is_offline ? Status(Code::kNotFound, "") : Pull(chart, temporary);
  std::error_code error;
  if (pulled.ok()) {
    const std::string exact =
        IsExact(chart.version) ? wanted : PlaceIn(cache, chart, MetadataOf(*pulled)["version"].str());
    // Another audit may have been faster.
    std::filesystem::rename(*pulled, exact, error);
    if (exact != wanted) (void)fixtures::WriteFile(wanted + ".resolved", FileName(exact));
  }
  if (!temporary.empty() && IsDirectory(temporary)) std::filesystem::remove_all(temporary, error);
  for (const std::string& place : {wanted, Below(cache, TextOf(wanted + ".resolved"))}) {
    if (fixtures::IsChart(place)) return place;
  }
  // text of: Helm
  if (pulled.status().message().find("dial tcp") != std::string::npos || fetching.is_offline) {
    const std::string host(Split(chart.repository + "//", '/')[2]);
    return Status(Code::kNotFound, fetching.is_offline
                                       ? fetching.forbidder() + " forbids fetching charts"
                                       : "Helm cannot reach " + host.substr(host.rfind('@') + 1) + " to fetch a chart");
  }
  const std::string why = pulled.ok() ? "cannot write to " + cache : pulled.status().message();
  return Status(Code::kNotFound, "the chart " + chart.ToString() + " cannot be fetched: " + why);
}

CompleteChart Complete(const std::string& chart, const std::string& twin, const Fetching& fetching) {
  if (!IsDirectory(chart) || IsComplete(chart)) return {chart};
  CompleteChart complete{NewDirectoryIn(fetching.scratch) + "/chart"};
  Copy(chart, complete.path);
  AddDependencies(chart, complete.path, twin, fetching, 0, complete.lacking);
  return complete;
}

}  // namespace kp::chaos::charts
