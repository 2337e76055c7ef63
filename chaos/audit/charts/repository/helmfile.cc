// tidy: allow-file file, because helmfile needs a program in place of Helm
// The releases of a helmfile, from the output of `helmfile build`.
#include <sys/stat.h>

#include <algorithm>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/repository/declared.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/processes/program_output.h"
#include "fixtures/install/manifests.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;

// helmfile can list them only once it has been given one, and its files may be templates.
std::set<std::string> EnvironmentsIn(const std::string& text) {
  std::set<std::string> names;
  size_t indent = std::string::npos;
  bool is_inside = false;
  for (const std::string_view line : Split(text, '\n')) {
    const size_t depth = line.find_first_not_of(' ');
    if (depth == std::string::npos || line[depth] == '#' || line[depth] == '{') continue;
    if (depth == 0) is_inside = line.starts_with("environments:");
    indent = depth == 0 ? std::string::npos : std::min(indent, depth);
    if (is_inside && depth == indent) names.emplace(line.substr(depth, line.find(':') - depth));
  }
  return names;
}

// The files that it names, such as bases and values, and those that these name.
void AddNamedFiles(const std::string& file, std::set<std::string>& files, int depth = 0) {
  constexpr int kDeepest = 3;
  if (!files.insert(fixtures::Absolute(file)).second || depth == kDeepest) return;
  const std::string text = TextOf(file);
  for (const std::string_view line : Split(text, '\n')) {
    std::string word(Trim(line).substr(Trim(line).rfind(' ') + 1));
    std::erase_if(word, [](char c) { return c == '"' || c == '\'' || c == '[' || c == ']'; });
    const std::string path = Below(ParentOf(file), word);
    if (word.find('.') != std::string::npos && !IsDirectory(path) && Exists(path))
      AddNamedFiles(path, files, depth + 1);
  }
}

std::set<std::string> NamedFilesOf(const std::string& path) {
  std::set<std::string> named;
  for (const std::string& file : IsDirectory(path) ? FilesBelow(path) : std::vector{path}) AddNamedFiles(file, named);
  return named;
}

Source SourceOf(const Value& release, const Value& state, const std::string& directory) {
  const std::string chart = release["chart"].str();
  const std::string local = chart.starts_with('/') ? chart : Below(directory, chart);
  if (Exists(local)) return SourceAt(local);
  RemoteChart remote{chart, "", Spelled(release["version"])};
  for (const Value& repository : state["repositories"].items()) {
    const std::string prefix = repository["name"].str() + "/";
    if (!chart.starts_with(prefix)) continue;
    const std::string url = repository["url"].str();
    remote.repository = repository["oci"].AsBool() && !url.starts_with("oci://") ? "oci://" + url : url;
    remote.name = chart.substr(prefix.size());
  }
  return {.form = Source::Form::kChart, .remote = remote};
}

bool IsEnabled(const Value& release, const Value& state) {
  if (release["condition"] == Value("true")) return release["installed"].AsBool(true);
  Value condition = release["condition"].empty() ? Value(true) : state["renderedvalues"];
  const std::string path = release["condition"].str();
  for (const std::string_view key : path.empty() ? std::vector<std::string_view>() : Split(path, '.'))
    condition = condition[key];
  return release["installed"].AsBool(true) && condition.AsBool();
}

void AddValues(const Value& release, const std::string& directory, Declared& declared) {
  Source& source = declared.sources.front();
  for (const char* list : {"values", "secrets"}) {
    for (const Value& values : release[list].items()) {
      if (values.is_object()) source.values.push_back({.content = Decrypted(values)});
      if (values.Has("sops")) declared.release.doubt = "some of its values are encrypted";
    }
  }
  for (const Value& each : release["set"].items()) {
    std::vector<std::string> items;
    for (const Value& item : each["values"].items()) items.push_back(Spelled(item));
    if (each.Has("file")) {
      source.flags.push_back("--set-file=" + each["name"].str() + "=" + Below(directory, each["file"].str()));
    } else if (!items.empty() || !each["value"].empty()) {
      source.settings.push_back(
          Setting(each["name"].str(), items.empty() ? Spelled(each["value"]) : "{" + Join(items, ",") + "}"));
    }
  }
  if (release["skipSchemaValidation"].AsBool()) source.flags.emplace_back("--skip-schema-validation");
  for (const Value& each : release["setString"].items())
    source.flags.push_back("--set-string=" + Setting(each["name"].str(), Spelled(each["value"])));
  for (const char* field : {"jsonPatches", "strategicMergePatches", "transformers", "dependencies", "postRenderer"}) {
    if (!release[field].empty()) declared.release.doubt = "its " + std::string(field) + " were not applied";
  }
}

Declared DeclaredOf(const Value& release, const Value& state, const std::string& file, const Release& model) {
  const std::string name = release["name"].str();
  const std::string ns(release["namespace"].AsString(state["namespace"].AsString("default")));
  Declared declared{model, {SourceOf(release, state, ParentOf(file))}};
  const bool is_chart = declared.sources.front().form == Source::Form::kChart;
  declared.release.title = ns + "/" + name;
  declared.release.id = "release/" + ns + "/" + name;
  declared.release.declaration = {api::Obj({{"kind", "release"}, {"metadata", api::Obj({{"name", name}})}}), file};
  declared.release.deployment = {.tool = Deployment::Tool::kHelmfile,
                                 .method = is_chart ? Deployment::Method::kHelm : Deployment::Method::kUnstated,
                                 .release = name,
                                 .ns = ns};
  if (!release["kubeContext"].empty()) declared.release.cluster += "/" + release["kubeContext"].str();
  for (const Value& need : release["needs"].items()) {
    const std::vector<std::string_view> parts = Split(need.AsString(), '/');
    declared.release.needs.push_back("release/" + std::string(parts.size() > 1 ? parts[parts.size() - 2] : ns) + "/" +
                                     std::string(parts.back()));
  }
  AddValues(release, ParentOf(file), declared);
  return declared;
}

// helmfile would log in to registries and pull their charts, which this Helm only pretends to do.
Result<std::string> WriteIdleHelm(const std::string& directory) {
  const std::string path = directory + "/helm";
  const Status written = fixtures::WriteFile(path, R"(#!/bin/sh
[ "$1" != version ] || exec helm "$@"
while [ $# -gt 1 ]; do
  [ "$1" != --destination ] || { mkdir -p "$2/chart" && echo '{apiVersion: v2, name: chart, version: 1.0.0}' > "$2/chart/Chart.yaml"; }
  shift
done
)");
  chmod(path.c_str(), 0700);
  return written.ok() ? Result<std::string>(path) : written;
}

// `helmfile build` runs some hooks, and asks the stores of secrets.
std::string WhyUnsafe(const std::set<std::string>& files) {
  for (const std::string& file : files) {
    const std::string text = TextOf(file);
    const auto has = [&](std::string_view word) { return text.find(word) != std::string::npos; };
    if (has("hooks:") && has("events:") && (has("prepare") || has("cleanup")))
      return "helmfile would run the hooks of " + FileName(file);
    if (has("ref+") || has("fetchSecretValue") || has("expandSecretRefs"))
      return "helmfile would fetch the secrets of " + FileName(file);
  }
  return "";
}

Result<std::vector<Declared>> Build(const std::string& path, const std::string& environment, const Release& model,
                                    const std::string& scratch, std::set<std::string>& files) {
  const auto helm = WriteIdleHelm(scratch);
  if (!helm.ok()) return Status(Code::kNotFound, helm.status().message());
  const auto text =
      fixtures::OutputOrErrorOf({"helmfile", "--file", fixtures::Absolute(path), "--environment", environment,
                                 "--helm-binary", *helm, "--quiet", "build", "--embed-values"},
                                {{"HELMFILE_DISABLE_INSECURE_FEATURES", "true"},
                                 {"HELMFILE_DISABLE_HOOKS", "true"},
                                 {"HELMFILE_CACHE_HOME", scratch + "/cache"},
                                 {"HELMFILE_UPGRADE_NOTICE_DISABLED", "true"}});
  if (text.status().code() == Code::kNotFound) return Status(Code::kNotFound, "it needs helmfile in the PATH");
  if (!text.ok()) {
    // The names of templates end with .gotmpl. Other errors may be due to the variables, the plugins or the functions
    // that helmfile lacks here.
    const bool is_malformed = std::ranges::any_of(
        NamedFilesOf(path), [](const std::string& file) { return fixtures::IsManifest(file) && !ReadYaml(file).ok(); });
    return Status(is_malformed ? Code::kInvalidArgument : Code::kNotFound,
                  "helmfile fails: " + std::string(Trim(text.status().message())));
  }
  constexpr std::string_view kStart = "#  Source: ";
  std::vector<Declared> all;
  for (size_t at = text->find(kStart); at != std::string::npos; at = text->find("\n" + std::string(kStart), at + 1)) {
    const size_t begin = text->find(kStart, at) + kStart.size();
    const std::string source = text->substr(begin, text->find('\n', begin) - begin);
    const std::string file = path.starts_with('/') ? source : Relative(source, ".");
    const auto state = api::ParseYaml(std::string_view(*text).substr(at, text->find("\n---\n", at) - at));
    if (!state.ok()) return Status(Code::kNotFound, "cannot read the output of helmfile: " + state.status().message());
    files.insert(source);
    for (const Value& release : (*state)["releases"].items()) {
      if (IsEnabled(release, *state)) all.push_back(DeclaredOf(release, *state, file, model));
    }
  }
  return all;
}

}  // namespace

std::vector<Declared> ReadHelmfile(const std::string& path, const Tree& tree, const std::string& scratch,
                                   std::set<std::string>& files) {
  const std::set<std::string> named = NamedFilesOf(path);
  std::set<std::string> near = named;
  for (const std::string& file : FilesBelow(ParentOf(path))) {
    if (fixtures::IsManifest(file) || file.ends_with(".gotmpl")) near.insert(file);
  }
  const std::string why_unsafe = WhyUnsafe(near);
  std::set<std::string> environments;
  for (const std::string& file : named) environments.merge(EnvironmentsIn(TextOf(file)));
  if (environments.empty()) environments = {"default"};
  std::vector<Declared> all;
  for (const std::string& environment : environments) {
    const std::string directory = Relative(ParentOf(path), tree.roots.front());
    const Release model{
        .title = FileName(path),
        .deployment = {.tool = Deployment::Tool::kHelmfile},
        .cluster = (directory == "." ? "" : directory + "/") + environment,
        .id = "helmfile",
        .declaration = {api::Obj({{"kind", "helmfile"}, {"metadata", api::Obj({{"name", environment}})}}), path}};
    auto built = why_unsafe.empty() ? Build(path, environment, model, NewDirectoryIn(scratch), files)
                                    : Status(Code::kNotFound, why_unsafe);
    built.ok() ? void(std::ranges::move(*built, std::back_inserter(all)))
               : all.push_back(Declared{model}.Fails(built.status()));
  }
  const auto is_of_values = [](const std::string& file) {
    return TextOf(file).find("apiVersion:") == std::string::npos && !FileName(file).starts_with("helmfile.");
  };
  std::ranges::copy_if(named, std::inserter(files, files.end()), is_of_values);
  return all;
}

}  // namespace kp::chaos::charts
