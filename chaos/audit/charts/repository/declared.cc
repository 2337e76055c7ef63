#include "chaos/audit/charts/repository/declared.h"

#include "chaos/audit/charts/inputs/paths.h"
#include "fixtures/install/kustomize.h"
#include "fixtures/install/manifests.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {

using api::Value;

const Entry* Context::Find(std::string_view kind, const std::string& ns, const std::string& name) const {
  if (const Entry* found = cluster.Find(kind, ns, name); found != nullptr || repository == nullptr) return found;
  std::vector<const Entry*> named = repository->OfKind(kind);
  std::erase_if(named, [&](const Entry* each) { return each->name() != name; });
  std::erase_if(named, [&, first = named.empty() ? nullptr : named.front()](const Entry* each) {
    return each != first && each->object.Without("metadata") == first->object.Without("metadata");
  });
  return named.size() == 1 ? named.front() : nullptr;
}

bool IsDeclaration(const Entry& entry) {
  const std::string group = entry.group();
  return (group == "kustomize.toolkit.fluxcd.io" && entry.kind() == "Kustomization") ||
         (group == "helm.toolkit.fluxcd.io" && entry.kind() == "HelmRelease") ||
         (group == "argoproj.io" && (entry.kind() == "Application" || entry.kind() == "ApplicationSet"));
}

std::vector<Declared> ReadDeclaration(const Entry& entry, const Context& context) {
  const std::string kind = entry.kind();
  if (kind == "ApplicationSet") return ReadApplicationSet(entry, context);
  if (kind == "Application") return {ReadApplication(entry, context)};
  return {kind == "HelmRelease" ? ReadHelmRelease(entry, context) : ReadFluxKustomization(entry, context)};
}

Source SourceAt(const std::string& path) {
  if (fixtures::IsChart(path)) return {Source::Form::kChart, {path}};
  if (!fixtures::KustomizationFile(path).empty()) return {Source::Form::kKustomization, {path}};
  Source source;
  for (const auto& file : fixtures::ManifestsBelow(path)) source.paths.push_back(Tidy(file));
  return source;
}

std::optional<std::string> DataOf(const Entry& entry, const std::string& key) {
  const Value& data = entry.object["data"];
  if (entry.object["stringData"].Has(key)) return Spelled(entry.object["stringData"][key]);
  if (!data.Has(key)) return std::nullopt;
  return entry.kind() == "Secret" ? Base64Decode(data[key].AsString()).value_or(kStandIn) : Spelled(data[key]);
}

// Source: argo-cd, util/helm/cmd.go. A list keeps its commas.
std::string Setting(const std::string& key, const std::string& value) {
  std::string escaped;
  const bool is_list = value.starts_with('{') && value.ends_with('}');
  for (const char c : value) escaped += c == ',' && !is_list && !escaped.ends_with('\\') ? "\\," : std::string(1, c);
  return key + "=" + escaped;
}

Status ErrorIn(const Entry& entry, const std::string& what) {
  return {Code::kInvalidArgument, (entry.file.empty() ? "" : entry.file + ": ") + entry.ToString() + ": " + what};
}

std::string Spelled(const Value& value) {
  return value.is_string() || value.is_null() ? value.str() : api::ToJson(value);
}

}  // namespace kp::chaos::charts
