// The file in which a repository without Flux, Argo CD or helmfile states its releases.
#include <algorithm>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/repository/declared.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/suggestion.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using Words = std::vector<std::string>;

Status Bad(std::string why) { return {Code::kInvalidArgument, std::move(why)}; }

Status CheckKeys(const Value& map, const Words& texts, const Words& lists) {
  if (!map.is_object()) return Bad("expected a mapping");
  Words known = texts;
  known.insert(known.end(), lists.begin(), lists.end());
  for (const auto& [key, value] : map.members()) {
    const std::string name(key.text());
    if (std::ranges::count(known, name) == 0)
      return Bad("unknown key " + Quote(name) + fixtures::DidYouMean(name, known));
    const bool is_list = std::ranges::count(lists, name) > 0;
    if (is_list ? !value.is_array() : !value.is_string())
      return Bad(name + ": expected a " + (is_list ? "list" : "string"));
  }
  return Status::Ok();
}

Result<Source> SourceOf(const Value& entry, const std::string& directory) {
  if (entry["path"].empty() == entry["chart"].empty()) return Bad("expected either path or chart");
  if (entry["chart"].empty() != entry["repository"].empty()) return Bad("chart and repository belong together");
  const std::string path = Below(directory, entry["path"].str());
  if (!Exists(path)) return Bad(path + ": no such file or directory");
  Source source = !entry["path"].empty()
                      ? SourceAt(path)
                      : Source{.form = Source::Form::kChart,
                               .remote = {{entry["repository"].str(), entry["chart"].str(), entry["version"].str()}}};
  for (const Value& values : entry["values"].items()) {
    if (!values.is_object() && !values.is_string()) return Bad("values: expected the names of files, or mappings");
    source.values.push_back(values.is_object() ? ValuesLayer{.content = values}
                                               : ValuesLayer{.file = Below(directory, values.str())});
  }
  if (source.form != Source::Form::kChart && (!source.values.empty() || entry["apply"] == Value("helm")))
    return Bad("values and apply: helm need a chart");
  return source;
}

Result<Declared> DeclaredOf(const Value& entry, const std::string& file) {
  const Words texts = {"name", "cluster", "namespace", "path", "chart", "repository", "version", "apply"};
  if (Status valid = CheckKeys(entry, texts, {"values", "needs"}); !valid.ok()) return valid;
  const std::string name = entry["name"].str();
  if (name.empty()) return Bad("it needs a name");
  const auto source = SourceOf(entry, ParentOf(file));
  if (!source.ok()) return source.status();
  const bool is_chart = source->form == Source::Form::kChart;
  const auto method = entry.Has("apply") ? MethodNamed(entry["apply"].AsString())
                      : is_chart         ? Deployment::Method::kHelm
                                         : Deployment::Method::kUnstated;
  if (!method) return Bad("apply: expected helm, client-side or server-side");
  Declared declared{
      {.title = name,
       .current = {.path = entry["path"].empty() ? "" : Below(ParentOf(file), entry["path"].str())},
       .deployment = {Deployment::Tool::kFile, *method, name, std::string(entry["namespace"].AsString("default"))},
       .cluster = std::string(entry["cluster"].AsString("default")),
       .id = "release/" + name,
       .declaration = {api::Obj({{"kind", "release"}, {"metadata", api::Obj({{"name", name}})}}), file}},
      {*source}};
  for (const Value& need : entry["needs"].items()) declared.release.needs.push_back("release/" + Spelled(need));
  return declared;
}

Result<ReleasesFile> Parse(const std::string& path) {
  const auto text = fixtures::ReadText(path);
  const auto documents = text.ok() ? api::ParseYamlDocuments(*text) : text.status();
  if (!documents.ok()) return documents.status();
  if (documents->size() > 1) return Bad("expected one document");
  const Value document = documents->empty() ? Value::EmptyObject() : documents->front();
  if (Status valid = CheckKeys(document, {}, {"releases", "exclude"}); !valid.ok()) return valid;
  ReleasesFile file;
  for (const Value& pattern : document["exclude"].items()) {
    if (!pattern.is_string() || pattern.empty()) return Bad("exclude: expected paths or patterns");
    file.excluded.push_back(Below(ParentOf(path), pattern.str()));
  }
  for (const Value& entry : document["releases"].items()) {
    const auto declared = DeclaredOf(entry, path);
    const auto is_same = [&](const Declared& other) {
      return other.release.id == declared->release.id && other.release.cluster == declared->release.cluster;
    };
    const std::string place = "release " + std::to_string(file.releases.size() + 1) + ": ";
    if (!declared.ok()) return Bad(place + declared.status().message());
    if (std::ranges::any_of(file.releases, is_same))
      return Bad(place + "its cluster has another release with this name");
    file.releases.push_back(*declared);
  }
  return file;
}

}  // namespace

std::optional<Deployment::Method> MethodNamed(std::string_view name) {
  using enum Deployment::Method;
  if (name == "helm") return kHelm;
  if (name == "client-side") return kClientSide;
  return name == "server-side" ? std::optional(kServerSide) : std::nullopt;
}

Result<ReleasesFile> ReadReleasesFile(const std::string& path) {
  auto file = Parse(path);
  return file.ok() ? file : Bad(path + ": " + file.status().message());
}

}  // namespace kp::chaos::charts
