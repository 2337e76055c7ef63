// Flux's Kustomizations and HelmReleases. Source: the specifications of kustomize-controller, helm-controller,
// source-controller and source-watcher in fluxcd.
#include <algorithm>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/repository/declared.h"
#include "chaos/audit/charts/repository/loose_files.h"
#include "fixtures/install/kustomize.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;

Declared Begin(const Entry& entry, Deployment::Method method) {
  const Value& spec = entry.object["spec"];
  Declared declared{{.title = entry.name(), .id = KeyOf(entry.kind(), entry.ns, entry.name()), .declaration = entry}};
  declared.release.deployment = {.tool = Deployment::Tool::kFlux,
                                 .method = method,
                                 .release = entry.name(),
                                 .ns = spec["targetNamespace"].empty() ? entry.ns : spec["targetNamespace"].str()};
  for (const Value& need : spec["dependsOn"].items())
    declared.release.needs.push_back(
        KeyOf(entry.kind(), need["namespace"].AsString(entry.ns), need["name"].AsString()));
  if (spec.Has("kubeConfig")) declared.release.cluster = spec["kubeConfig"]["secretRef"]["name"].AsString(entry.name());
  if (spec["suspend"].AsBool()) declared.NotAtHand("it is suspended");
  return declared;
}

const Entry* Follow(const Value& reference, const std::string& ns, const Context& context) {
  return context.Find(reference["kind"].AsString(), std::string(reference["namespace"].AsString(ns)),
                      reference["name"].str());
}

// An ArtifactGenerator copies parts of its sources. Of the copies that have the path, the most specific one counts.
Result<std::string> LocateInArtifact(const std::string& name, const std::string& path, const Context& context) {
  Result<std::string> found = Status(Code::kNotFound, "its source is the artifact " + name);
  for (const Entry* generator : context.cluster.OfKind("ArtifactGenerator")) {
    for (const Value& artifact : generator->object["spec"]["artifacts"].items()) {
      for (const Value& copy : artifact["name"].str() == name ? artifact["copy"].items() : api::View<Value>()) {
        const auto inside = [](const std::string& text) {
          return Below("/", text.substr(std::min(text.find('/'), text.size())));
        };
        const std::string from = copy["from"].str().substr(0, copy["from"].str().find('*'));
        const std::string to = inside(copy["to"].str());
        if (!IsInside(Below("/", path), to)) continue;
        const auto place = context.tree.Locate("", Below(inside(from), Relative(Below("/", path), to)), "");
        if (place.ok()) found = place;
      }
    }
  }
  return found;
}

Result<std::string> Locate(const Value& reference, const std::string& ns, const std::string& path,
                           const Context& context, Declared& declared) {
  if (reference["kind"] == Value("ExternalArtifact")) return LocateInArtifact(reference["name"].str(), path, context);
  const Entry* source = Follow(reference, ns, context);
  // The source with this name is the one from which Flux was bootstrapped.
  const bool is_own = reference["name"] == Value("flux-system");
  declared.lacks_input |= source == nullptr && !is_own;
  if (source == nullptr && !is_own && Below(".", path) == ".")
    return Status(Code::kNotFound, "its source " + reference["name"].str() + " is defined elsewhere");
  const Value spec = source == nullptr ? Value() : source->object["spec"];
  const Value& ref = spec["ref"];
  const std::string revision(
      ref["commit"].AsString(ref["semver"].AsString(ref["tag"].AsString(ref["branch"].AsString()))));
  const bool has_parts = spec.Has("include") || reference["kind"] != Value("GitRepository");
  const auto place = context.tree.Locate(spec["url"].str(), path, revision);
  if (!place.ok() && is_own) return context.tree.Locate("", path, "").ok() ? context.tree.Locate("", path, "") : place;
  return !place.ok() && has_parts ? Status(Code::kNotFound, place.status().message()) : place;
}

// The last line that matches decides, as in .gitignore.
bool IsIgnored(const std::string& path, const std::string& lines) {
  bool is_ignored = false;
  for (std::string_view line : Split(lines, '\n')) {
    line = Trim(line);
    const bool is_exception = ConsumePrefix(line, "!");
    if (line.ends_with('/')) line.remove_suffix(1);
    if (line.empty() || line.starts_with('#')) continue;
    const std::string pattern = line.find('/') == std::string_view::npos
                                    ? "**/" + std::string(line)
                                    : std::string(line.substr(line.starts_with('/') ? 1 : 0));
    if (MatchesGlob(pattern, path) || MatchesGlob(pattern + "/**", path)) is_ignored = !is_exception;
  }
  return is_ignored;
}

// Source: fluxcd/pkg, kustomize/kustomize_generator.go. Flux also fails for valid YAML that is no manifest, which is
// left out here.
void AddResources(const std::string& directory, const std::function<bool(const std::string&)>& is_ignored,
                  std::vector<std::string>& resources) {
  if (const std::string file = fixtures::KustomizationFile(directory); !file.empty())
    return is_ignored(file) ? void() : resources.push_back(directory);
  for (const std::string& child : ChildrenOf(directory)) {
    if (FileName(child).starts_with('.') || fixtures::IsChart(child)) continue;
    if (IsDirectory(child)) AddResources(child, is_ignored, resources);
    if ((!child.ends_with(".yaml") && !child.ends_with(".yml")) || is_ignored(child)) continue;
    const LooseFile file = ReadLooseFile(child, "default");
    if (!file.entries.empty() || !file.error.ok()) resources.push_back(child);
  }
}

Value OverlayOf(const Value& spec, const std::string& directory) {
  Value overlay = Value::EmptyObject();
  for (const char* field : {"patches", "images", "namePrefix", "nameSuffix"}) {
    if (!spec[field].empty()) overlay = overlay.With(field, spec[field]);
  }
  for (const char* older : {"patchesStrategicMerge", "patchesJson6902"}) {
    for (const Value& each : spec[older].items()) {
      const Value patch =
          each.Has("patch") ? each.With("patch", api::ToYaml(each["patch"])) : api::Obj({{"patch", api::ToYaml(each)}});
      overlay = overlay.With("patches", overlay["patches"].Append(patch));
    }
  }
  for (const Value& component : spec["components"].items()) {
    const std::string path = Below(directory, component.str());
    if (Exists(path) || !spec["ignoreMissingComponents"].AsBool())
      overlay = overlay.With("components", overlay["components"].Append(path));
  }
  return spec["targetNamespace"].empty() ? overlay : overlay.With("namespace", spec["targetNamespace"]);
}

Variables VariablesOf(const Entry& entry, const Context& context, Declared& declared) {
  const Value& post_build = entry.object["spec"]["postBuild"];
  Variables variables;
  for (const Value& reference : post_build["substituteFrom"].items()) {
    const Entry* source = Follow(reference, entry.ns, context);
    variables.is_incomplete |= source == nullptr;
    for (const char* field : {"data", "stringData"}) {
      for (const auto& [key, value] : source == nullptr ? api::View<api::Member>() : source->object[field].members())
        variables.values[std::string(key.text())] = *DataOf(*source, std::string(key.text()));
    }
  }
  for (const auto& [key, value] : post_build["substitute"].members())
    variables.values[std::string(key.text())] = Spelled(value);
  for (auto& [key, value] : variables.values) std::erase(value, '\n');
  declared.lacks_input |= variables.is_incomplete;
  return variables;
}

void AddChart(const Value& chart, const std::string& ns, const Context& context, Declared& declared) {
  Source& source = declared.sources.front();
  const Value& reference = chart["sourceRef"];
  const bool is_remote = reference["kind"] == Value("HelmRepository");
  if (is_remote) {
    const Entry* repository = Follow(reference, ns, context);
    declared.lacks_input |= repository == nullptr;
    if (repository == nullptr) return void(declared.NotAtHand("its HelmRepository is defined elsewhere"));
    const Value& spec = repository->object["spec"];
    source.remote = {spec["url"].str(), chart["chart"].str(), Spelled(chart["version"]), spec["insecure"].AsBool()};
  } else if (const auto place = Locate(reference, ns, chart["chart"].str(), context, declared); place.ok()) {
    source.paths = {*place};
  } else {
    return void(declared.Fails(place.status()));
  }
  for (const Value& file : chart["valuesFiles"].items()) {
    const std::string path =
        is_remote ? file.str()
                  : Below(source.paths.front(), Relative(Below("/", file.str()), Below("/", chart["chart"].str())));
    source.values.push_back(
        {.file = path, .is_in_chart = is_remote, .is_optional = chart["ignoreMissingValuesFiles"].AsBool()});
  }
}

void AddReferencedChart(const Entry& entry, const Context& context, Declared& declared) {
  const Value& reference = entry.object["spec"]["chartRef"];
  const Entry* chart = Follow(reference, entry.ns, context);
  declared.lacks_input |= chart == nullptr;
  if (chart == nullptr) return void(declared.NotAtHand("its " + reference["kind"].str() + " is defined elsewhere"));
  const Value& spec = chart->object["spec"];
  if (chart->kind() == "HelmChart") return AddChart(spec, chart->ns, context, declared);
  const std::string digest = spec["ref"]["digest"].str();
  const std::string version = Spelled(spec["ref"].Has("semver") ? spec["ref"]["semver"] : spec["ref"]["tag"]);
  declared.sources.front().remote = {spec["url"].str() + (digest.empty() || !version.empty() ? "" : "@" + digest), "",
                                     version == "latest" ? "" : version, spec["insecure"].AsBool()};
}

// Helm merges the documents of a values file.
Result<Value> ValuesIn(const std::string& text) {
  const auto documents = api::ParseYamlDocuments(text);
  if (!documents.ok())
    return Status(Code::kInvalidArgument, "its values are not valid YAML: " + documents.status().message());
  Value values;
  for (const Value& document : *documents) {
    if (!document.is_object()) return Status(Code::kInvalidArgument, "its values are not a mapping");
    values = Merged(values, document);
  }
  return values;
}

void AddValues(const Entry& entry, const Context& context, Declared& declared) {
  Source& source = declared.sources.front();
  for (const Value& reference : entry.object["spec"]["valuesFrom"].items()) {
    const Entry* holder = Follow(reference, entry.ns, context);
    const auto text =
        holder == nullptr ? std::nullopt : DataOf(*holder, std::string(reference["valuesKey"].AsString("values.yaml")));
    declared.lacks_input |= holder == nullptr;
    const bool is_document = text && reference["targetPath"].empty();
    const Result<Value> parsed = is_document ? ValuesIn(*text) : Value();
    // A stand-in for encrypted or substituted text may be the cause.
    if (!parsed.ok() && !HasStandIn(*text)) declared.Unreadable(ErrorIn(*holder, parsed.status().message()));
    const Value values = parsed.ok() ? Decrypted(*parsed) : Value();
    if (!reference["targetPath"].empty()) {
      source.settings.push_back(Setting(reference["targetPath"].str(), text.value_or(kStandIn)));
    } else if (values.is_object()) {
      source.values.push_back({.content = values});
    }
    if (!text || HasStandIn(*text) || HasStandIn(values))
      declared.release.doubt =
          "the values of the " + reference["kind"].str() + " " + reference["name"].str() + " are not known";
  }
  if (!entry.object["spec"]["values"].empty()) source.values.push_back({.content = entry.object["spec"]["values"]});
  if (entry.has_stand_ins) declared.release.doubt = "some of its values are variables that are set elsewhere";
}

}  // namespace

Declared ReadFluxKustomization(const Entry& entry, const Context& context) {
  const Value& spec = entry.object["spec"];
  Declared declared = Begin(entry, Deployment::Method::kServerSide);
  Deployment& deployment = declared.release.deployment;
  deployment.prunes = spec["prune"].AsBool();
  deployment.forces = spec["force"].AsBool();
  deployment.needs_namespaces = true;
  const auto place = Locate(spec["sourceRef"], entry.ns, spec["path"].str(), context, declared);
  if (!place.ok()) return declared.Fails(place.status());
  Source source{.form = Source::Form::kKustomization, .overlay = OverlayOf(spec, *place)};
  const Entry* repository = Follow(spec["sourceRef"], entry.ns, context);
  const std::string& root = context.tree.roots.front();
  const std::string ignored = TextOf(root + "/.sourceignore") + "\n" +
                              (repository == nullptr ? "" : repository->object["spec"]["ignore"].str());
  AddResources(
      *place, [&](const std::string& path) { return IsIgnored(Relative(path, root), ignored); }, source.paths);
  declared.release.current.path = *place;
  if (!source.paths.empty()) declared.sources = {source};
  if (spec.Has("postBuild")) declared.variables = VariablesOf(entry, context, declared);
  return declared;
}

Declared ReadHelmRelease(const Entry& entry, const Context& context) {
  constexpr size_t kLongestName = 53;
  const Value& spec = entry.object["spec"];
  Declared declared = Begin(entry, Deployment::Method::kHelm);
  Deployment& deployment = declared.release.deployment;
  const std::string prefix = spec["targetNamespace"].empty() ? "" : spec["targetNamespace"].str() + "-";
  deployment.release = spec["releaseName"].AsString(prefix + entry.name());
  if (deployment.release.size() > kLongestName)
    deployment.release = deployment.release.substr(0, 40) + "-" + HexEncode(Sha256(deployment.release)).substr(0, 12);
  deployment.skips_crds = spec["install"]["crds"] == Value("Skip") || spec["install"]["skipCRDs"].AsBool();
  deployment.upgrades_crds = spec["upgrade"]["crds"] != Value("Skip");
  declared.release.title = deployment.ns + "/" + entry.name();
  declared.sources = {{.form = Source::Form::kChart}};
  spec.Has("chartRef") ? AddReferencedChart(entry, context, declared)
                       : AddChart(spec["chart"]["spec"], entry.ns, context, declared);
  AddValues(entry, context, declared);
  for (const auto& [field, flag] : {std::pair("disableSchemaValidation", "--skip-schema-validation"),
                                    {"disableHooks", "--no-hooks"},
                                    {"disableOpenAPIValidation", "--disable-openapi-validation"}}) {
    if (spec["install"][field].AsBool()) declared.sources.front().flags.emplace_back(flag);
  }
  for (const Value& renderer : spec["postRenderers"].items())
    declared.sources.front().post_renderers.push_back(OverlayOf(renderer["kustomize"], ""));
  // Helm 4 takes post-renderers only as plugins.
  deployment.is_for_helm = !spec["postRenderers"].empty();
  if (deployment.is_for_helm) deployment.method = Deployment::Method::kUnstated;
  return declared;
}

}  // namespace kp::chaos::charts
