// Argo CD's Applications. Source: its user guide (Helm, Kustomize, Directory, Multiple Sources, Sync Options, Diffing).
#include <algorithm>
#include <cctype>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/repository/declared.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/install/kustomize.h"
#include "fixtures/install/manifests.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Obj;
using api::Value;
using Words = std::vector<std::string>;

Words TokensOfPointer(std::string_view pointer) {
  Words tokens;
  for (const std::string_view part : Split(pointer.substr(pointer.empty() ? 0 : 1), '/')) {
    std::string& token = tokens.emplace_back();
    for (size_t i = 0; i < part.size(); ++i)
      token += part[i] != '~' ? part[i] : part.substr(++i).starts_with('1') ? '/' : '~';
  }
  return tokens;
}

// Understands paths such as .spec.containers[]?.env and .data["a.b"]. A filter is taken to match everything.
Words TokensOfJq(std::string_view expression) {
  Words tokens;
  for (const std::string_view stage : Split(expression, '|')) {
    std::string_view rest = Trim(stage);
    while (rest.starts_with('.') || rest.starts_with('[') || rest.starts_with('?') || rest.starts_with(']')) {
      const bool is_index = rest.front() == '[';
      rest.remove_prefix(1);
      const bool is_quoted = ConsumePrefix(rest, "\"");
      const size_t end = std::min(rest.find_first_of(is_quoted ? "\"" : ".[]? "), rest.size());
      if (end > 0 || is_index) tokens.emplace_back(end == 0 ? "*" : rest.substr(0, end));
      rest.remove_prefix(std::min(end + (is_quoted ? 1 : 0), rest.size()));
    }
  }
  return tokens;
}

void AddIgnored(const Value& rule, std::vector<IgnoredField>& ignored) {
  const auto add = [&](Words path) {
    const auto any = [](const Value& name) { return name == Value("*") ? "" : name.str(); };
    if (!path.empty())
      ignored.push_back(
          {any(rule["group"]), any(rule["kind"]), rule["name"].str(), rule["namespace"].str(), std::move(path)});
  };
  for (const Value& pointer : rule["jsonPointers"].items()) add(TokensOfPointer(pointer.AsString()));
  for (const Value& expression : rule["jqPathExpressions"].items()) add(TokensOfJq(expression.AsString()));
  // The replicas are the only field that another manager writes during an audit.
  if (!rule["managedFieldsManagers"].empty()) add({"spec", "replicas"});
}

void AddIgnoredEverywhere(const Context& context, Declared& declared) {
  const Entry* settings = context.cluster.Find("ConfigMap", "", "argocd-cm");
  for (const auto& [key, text] : settings == nullptr ? api::View<api::Member>() : settings->object["data"].members()) {
    std::string_view of = key.text();
    if (!ConsumePrefix(of, "resource.customizations.ignoreDifferences.")) continue;
    const size_t kind = of.find('_') + 1;
    const Result<Value> rule = api::ParseYaml(text.AsString());
    if (!rule.ok())
      return declared.Unreadable(ErrorIn(*settings, std::string(key.text()) + ": " + rule.status().message()));
    AddIgnored(rule->With("kind", of == "all" ? "" : of.substr(kind)), declared.release.deployment.ignored);
  }
}

Deployment DeploymentOf(const Entry& entry) {
  const Value& spec = entry.object["spec"];
  const auto has = [&](const char* option) {
    return std::ranges::count(spec["syncPolicy"]["syncOptions"].items(), Value(option)) > 0;
  };
  const std::string ns = spec["destination"]["namespace"].str();
  Deployment deployment{
      .tool = Deployment::Tool::kArgo,
      .method = has("ServerSideApply=true") ? Deployment::Method::kServerSide : Deployment::Method::kClientSide,
      .release = entry.name(),
      .ns = ns.empty() ? "default" : ns,
      .prunes = spec["syncPolicy"]["automated"]["prune"].AsBool() && !has("Prune=false"),

      .replaces = has("Replace=true"),
      .respects_ignored = has("RespectIgnoreDifferences=true")};
  for (const Value& rule : spec["ignoreDifferences"].items()) AddIgnored(rule, deployment.ignored);
  return deployment;
}

// "" is the cluster in which Argo CD runs.
std::string ClusterOf(const Value& destination) {
  std::string_view place =
      destination["name"].empty() ? destination["server"].AsString() : destination["name"].AsString();
  ConsumePrefix(place, "https://");
  return place == "in-cluster" || place.starts_with("kubernetes.default")
             ? ""
             : std::string(place.substr(0, place.find('/')));
}

class Application {
 public:
  Application(const Entry& entry, const Context& context, Declared& declared)
      : entry_(entry), context_(context), declared_(declared) {
    const Value& spec = entry.object["spec"];
    const Value& dry = spec["sourceHydrator"]["drySource"];
    sources_ = !spec["sources"].empty() ? spec["sources"] : api::Arr({dry.is_null() ? spec["source"] : dry});
  }

  void Read() {
    for (const Value& source : sources_.items()) {
      if (source.Has("ref") && source["path"].empty() && source["chart"].empty()) continue;
      if (!source["plugin"].is_null()) declared_.NotAtHand("a plugin of Argo CD renders it");
      const std::string url = source["repoURL"].str();
      if (!source["chart"].empty() || (url.starts_with("oci://") && source.Has("helm"))) {
        const RemoteChart chart{url.find("://") == std::string::npos ? "oci://" + url : url, source["chart"].str(),
                                Spelled(source["targetRevision"])};
        AddChart(source, {.form = Source::Form::kChart, .remote = chart}, "");
      } else if (const auto place = context_.tree.Locate(url, source["path"].str(), Spelled(source["targetRevision"]));
                 place.ok()) {
        AddLocal(source, *place);
      } else {
        declared_.Fails(place.status());
      }
    }
  }

 private:
  void AddLocal(Value source, const std::string& place) {
    for (const std::string& file :
         {std::string("/.argocd-source.yaml"), "/.argocd-source-" + entry_.name() + ".yaml"}) {
      const Result<Value> overrides = ReadYaml(place + file);
      if (!overrides.ok()) return declared_.Unreadable(overrides.status());
      if (overrides->is_object()) source = Merged(source, *overrides);
    }
    if (declared_.release.current.path.empty()) declared_.release.current.path = place;
    const Value& directory = source["directory"];
    const bool is_plain = directory["recurse"].AsBool() || !directory["include"].empty() ||
                          !directory["exclude"].empty() || !directory["jsonnet"].empty();
    Source found = is_plain && source["helm"].empty() && source["kustomize"].empty() ? Source() : SourceAt(place);
    if (found.form == Source::Form::kChart && source["helm"].empty() && !fixtures::KustomizationFile(place).empty())
      found.form = Source::Form::kKustomization;
    if (found.form == Source::Form::kChart)
      return AddChart(source, found, context_.tree.RootOf(source["repoURL"].str(), source["path"].str()));
    if (found.form == Source::Form::kKustomization) found.overlay = OverlayOf(source["kustomize"], place);
    if (found.form == Source::Form::kFiles) SelectFiles(source["directory"], place, found);
    declared_.sources.push_back(found);
  }

  // Argo CD compiles these patterns without a separator, so * also matches a slash.
  void SelectFiles(const Value& directory, const std::string& place, Source& source) {
    const auto matches = [](const std::string& pattern, const std::string& path) {
      return MatchesGlob(pattern, path, Star::kCrossesDirectories);
    };
    source.paths.clear();
    for (const std::string& file : directory["recurse"].AsBool() ? FilesBelow(place) : ChildrenOf(place)) {
      const std::string path = Relative(file, place);
      if ((!directory["include"].empty() && !matches(directory["include"].str(), path)) ||
          matches(directory["exclude"].str(), path) ||
          (fixtures::IsManifest(file) && TextOf(file).contains("+argocd:skip-file-rendering"))) {
        source.ignored.push_back(file);
        continue;
      }
      if (file.ends_with(".jsonnet")) declared_.NotAtHand("it is written in Jsonnet");
      if (file.ends_with(".jsonnet") || fixtures::IsManifest(file)) source.paths.push_back(file);
    }
  }

  static Value ImageOf(const std::string& text) {
    const std::string image = text.substr(text.find('=') + 1);
    const size_t digest = image.find('@');
    const size_t colon = image.substr(0, digest).find(':', image.rfind('/') + 1);
    const std::string name = image.substr(0, std::min(digest, colon));
    Value changed = Obj({{"name", text == image ? name : text.substr(0, text.find('='))}, {"newName", name}});
    if (colon != std::string::npos) changed = changed.With("newTag", image.substr(colon + 1, digest - colon - 1));
    return digest == std::string::npos ? changed : changed.With("digest", image.substr(digest + 1));
  }

  Value OverlayOf(const Value& options, const std::string& place) {
    Value overlay = Value::EmptyObject();
    const auto add = [&](std::string_view list, const Value& item) {
      overlay = overlay.With(list, overlay[list].Append(item));
    };
    for (const char* field : {"namePrefix", "nameSuffix", "namespace", "commonAnnotations"}) {
      if (!options[field].empty()) overlay = overlay.With(field, options[field]);
    }
    if (!options["commonLabels"].empty()) {
      add("labels", Obj({{"pairs", options["commonLabels"]},
                         {"includeSelectors", !options["labelWithoutSelector"].AsBool()},
                         {"includeTemplates", options["labelIncludeTemplates"].AsBool()}}));
    }
    for (const Value& image : options["images"].items()) add("images", ImageOf(image.str()));
    for (const Value& each : options["replicas"].items())
      add("replicas", each.With("count", ParseInt(Spelled(each["count"])).value_or(1)));
    for (const Value& patch : options["patches"].items()) {
      const auto text =
          patch.Has("path") ? fixtures::ReadText(Below(place, patch["path"].str())) : patch["patch"].str();
      text.ok() ? add("patches", patch.Without("path").With("patch", *text))
                : declared_.Unreadable(ErrorIn(entry_, text.status().message()));
    }
    for (const Value& component : options["components"].items()) {
      const std::string path = Below(place, component.str());
      if (Exists(path) || !options["ignoreMissingComponents"].AsBool()) add("components", path);
    }
    return overlay;
  }

  std::string WithBuildEnvironment(std::string text) const {
    for (const auto& [name, value] : {std::pair("NAMESPACE", declared_.release.deployment.ns),
                                      {"NAME", entry_.name()},
                                      {"REVISION_SHORT", kStandIn},
                                      {"REVISION", kStandIn},
                                      {"SOURCE_TARGET_REVISION", kStandIn}}) {
      for (const std::string& variable :
           {"${ARGOCD_APP_" + std::string(name) + "}", "$ARGOCD_APP_" + std::string(name)}) {
        for (size_t at = 0; (at = text.find(variable, at)) != std::string::npos; at += value.size())
          text.replace(at, variable.size(), value);
      }
    }
    return text;
  }

  void AddValuesFile(std::string file, bool is_optional, const std::string& root, Source& chart) {
    if (file.starts_with("secrets") && file.find("://") != std::string::npos)
      file.erase(0, std::max(file.find("://") + 3, file.rfind('?') + 1));
    if (file.find("://") != std::string::npos) return void(declared_.NotAtHand("its values are at a URL"));
    if (file.find("{{") != std::string::npos) return void(declared_.NotAtHand("its values depend on its cluster"));
    std::string path = chart.remote ? file : Below(file.starts_with('/') ? root : chart.paths.front(), file);
    if (file.starts_with('$')) {
      const size_t end = std::min(file.find('/'), file.size());
      const api::View<Value> sources = sources_.items();
      const auto source =
          std::ranges::find(sources, file.substr(1, end - 1), [](const Value& each) { return each["ref"].str(); });
      if (source == sources.end())
        return void(declared_.Fails({Code::kInvalidArgument, "no source has the ref " + file.substr(0, end)}));
      const std::string url = (*source)["repoURL"].str();
      const std::string other =
          context_.tree.RootOf(url, ParentOf(file.substr(end).substr(0, file.substr(end).find('*')) + "x"));
      if (other.empty()) return void(declared_.NotAtHand("its values are in " + NameOfRepository(url)));
      path = Below(other, file.substr(end));
    }
    const bool is_in_chart = chart.remote && !file.starts_with('$');
    if (path.find('*') == std::string::npos || is_in_chart)
      return chart.values.push_back({.file = path, .is_in_chart = is_in_chart, .is_optional = is_optional});
    for (const std::string& each : FilesBelow(ParentOf(path.substr(0, path.find('*')) + "x"))) {
      if (MatchesGlob(path, each)) chart.values.push_back({.file = each});
    }
  }

  void AddChart(const Value& source, Source chart, const std::string& root) {
    const Value& helm = source["helm"];
    for (const Value& file : helm["valueFiles"].items())
      AddValuesFile(WithBuildEnvironment(file.str()), helm["ignoreMissingValueFiles"].AsBool(), root, chart);
    const auto values = helm.Has("valuesObject") ? helm["valuesObject"] : api::ParseYaml(helm["values"].AsString());
    if (!values.ok())
      declared_.Fails({Code::kInvalidArgument, "its values are not valid YAML: " + values.status().message()});
    if (values.ok() && !values->empty()) chart.values.push_back({.content = *values});
    for (const Value& parameter : helm["parameters"].items()) {
      const std::string setting = Setting(parameter["name"].str(), WithBuildEnvironment(Spelled(parameter["value"])));
      parameter["forceString"].AsBool() ? chart.flags.push_back("--set-string=" + setting)
                                        : chart.settings.push_back(setting);
    }
    for (const Value& parameter : chart.remote ? api::View<Value>() : helm["fileParameters"].items())
      chart.flags.push_back("--set-file=" + parameter["name"].str() + "=" +
                            Below(chart.paths.front(), parameter["path"].str()));
    if (helm["skipSchemaValidation"].AsBool()) chart.flags.emplace_back("--skip-schema-validation");
    for (const Value& version : helm["apiVersions"].items()) chart.flags.push_back("--api-versions=" + version.str());
    declared_.release.deployment.skips_crds |= helm["skipCrds"].AsBool();
    chart.release = helm["releaseName"].str();
    declared_.sources.push_back(chart);
  }

  const Entry& entry_;
  const Context& context_;
  Declared& declared_;
  Value sources_;
};

}  // namespace

Declared ReadApplication(const Entry& entry, const Context& context) {
  Declared declared{{.title = entry.name(),
                     .deployment = DeploymentOf(entry),
                     .cluster = ClusterOf(entry.object["spec"]["destination"]),
                     .id = "Application/" + entry.name(),
                     .declaration = entry}};
  if (entry.has_stand_ins) declared.release.doubt = "some of its settings are made elsewhere";
  AddIgnoredEverywhere(context, declared);
  Application(entry, context, declared).Read();
  return declared;
}

}  // namespace kp::chaos::charts
