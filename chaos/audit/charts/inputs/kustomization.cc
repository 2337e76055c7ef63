#include "chaos/audit/charts/inputs/kustomization.h"

#include <algorithm>
#include <array>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/inputs/result_or.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/processes/program_output.h"
#include "fixtures/install/helm.h"
#include "fixtures/install/kustomize.h"
#include "fixtures/install/manifests.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

using api::Value;

constexpr std::string_view kOrigin = "config.kubernetes.io/origin";

Value WithoutOrigin(const Value& object) {
  const Value annotations = object["metadata"]["annotations"].Without(kOrigin);
  return annotations.empty() ? object.Without({"metadata", "annotations"})
                             : object.With({"metadata", "annotations"}, annotations);
}

// Many fields name files, and generators write them as KEY=FILE.
void AddNamedFiles(const Value& value, const std::string& directory, Reach& reach) {
  const std::string text = value.str();
  const std::string path = Below(directory, text.substr(text.find('=') + 1));
  if (!text.empty() && text.find('\n') == std::string::npos && !IsDirectory(path) && Exists(path)) reach.Add(path);
  for (const Value& item : value.items()) AddNamedFiles(item, directory, reach);
  for (const auto& [key, member] : value.members()) AddNamedFiles(member, directory, reach);
}

bool IsUrl(const std::string& resource) {
  return resource.find("://") != std::string::npos || resource.starts_with("git@") ||
         resource.starts_with("github.com/");
}

// A URL may have a password.
std::string WithoutLogin(std::string url) {
  const size_t host = url.find("://") + 3;
  const size_t at = url.substr(0, url.find('/', host)).rfind('@');
  return at == std::string::npos || url.find("://") == std::string::npos ? url : url.erase(host, at + 1 - host);
}

void AddParts(const Value& kustomization, const std::string& directory, Reach& reach) {
  for (const char* list : {"resources", "bases", "components", "generators", "transformers"}) {
    for (const Value& part : kustomization[list].items()) {
      const std::string path = Below(directory, part.str());
      if (IsUrl(part.str()) && part.str().find('\n') == std::string::npos) reach.remote = WithoutLogin(part.str());
      if (!fixtures::KustomizationFile(path).empty()) reach.Add(path);
      if (Exists(path) && !IsDirectory(path)) reach.manifests.insert(path);
      if (!std::string_view(list).ends_with("ors") && !std::string_view(list).ends_with("ers")) continue;
      const Value plugin = Exists(path) ? YamlOf(path) : Or(api::ParseYaml(part.str()));
      reach.has_plugins |= plugin.Has("apiVersion") && plugin["apiVersion"] != Value("builtin");
      AddNamedFiles(plugin, directory, reach);
    }
  }
  for (const char* list : {"patches", "patchesStrategicMerge", "patchesJson6902"}) {
    for (const Value& patch : kustomization[list].items()) {
      const std::string path = Below(directory, std::string(patch["path"].AsString(patch.AsString())));
      if (Exists(path) && !IsDirectory(path)) reach.manifests.insert(path);
    }
  }
  for (const Value& chart : kustomization["helmCharts"].items()) {
    const std::string home =
        Below(directory, std::string(kustomization["helmGlobals"]["chartHome"].AsString("charts")));
    const std::string versioned = Below(home, chart["name"].str() + "-" + chart["version"].str());
    const std::string local = Exists(versioned) ? versioned : Below(home, chart["name"].str());
    reach.has_charts = true;
    Exists(local) ? reach.Add(local) : void(reach.remote = WithoutLogin(chart["repo"].str()));
  }
  AddNamedFiles(kustomization, directory, reach);
}

// Flux accepts a kustomization whose resources are all commented out.
bool HasContent(const Value& kustomization) {
  const Value rest = kustomization.Without("apiVersion").Without("kind").Without("metadata").Without("namespace");
  return !kustomization.is_object() ||
         std::ranges::any_of(rest.members(), [](const api::Member& each) { return !each.value.empty(); });
}

// Flux and Argo CD change the directory's own kustomization, so an image or a prefix replaces the one that is there.
Value Edited(Value kustomization, const Value& overlay, const std::string& directory) {
  for (const auto& [key, value] : overlay.members()) {
    std::vector<Value> items(kustomization.Get(key).items().begin(), kustomization.Get(key).items().end());
    for (const Value& item : value.items()) {
      std::erase_if(items, [&](const Value& old) { return item.Has("name") && old["name"] == item["name"]; });
      items.push_back(item.is_string() ? Value(Relative(item.str(), directory)) : item);
    }
    kustomization =
        kustomization.With(key.text(), value.is_array() ? Value::Array(items) : Merged(kustomization.Get(key), value));
  }
  return kustomization;
}

// Flux allows files outside the directory, and Argo CD is usually told to.
Result<std::string> RunKustomize(const std::string& directory, bool has_charts) {
  for (std::vector<std::string> command : fixtures::KustomizeCommands(directory)) {
    command.emplace_back("--load-restrictor=LoadRestrictionsNone");
    if (has_charts) command.emplace_back("--enable-helm");
    const auto text = fixtures::OutputOrErrorOf(command, {{"GIT_TERMINAL_PROMPT", "0"}});
    if (text.status().code() != Code::kNotFound) return text;
  }
  return Status(Code::kUnavailable, "a kustomization needs kustomize or kubectl in the PATH");
}

// text of: kustomize, which repeats the path of each kustomization that encloses the cause
std::string CauseOf(const std::string& error, const std::string& mirror) {
  constexpr std::string_view kLayer = "accumulation of path '";
  const size_t start = Lower("\n" + error).find("\nerror: ");
  std::string cause = start == std::string::npos ? error : error.substr(start + 7);
  if (const size_t layer = cause.rfind(kLayer); layer != std::string::npos)
    cause.erase(0, cause.find("': ", layer) + 3);
  for (const std::string& prefix : {mirror, fixtures::Absolute(".") + "/"}) {
    for (size_t at = 0; !prefix.empty() && (at = cause.find(prefix, at)) != std::string::npos;)
      cause.erase(at, prefix.size());
  }
  return std::string(Trim(cause));
}

}  // namespace

void Reach::Add(const std::string& path) {
  const std::string file = fixtures::KustomizationFile(path);
  if (!file.empty()) {
    manifests.insert(file);
    if (files.insert(fixtures::Absolute(file)).second) AddParts(YamlOf(file), path, *this);
  } else if (!IsDirectory(path)) {
    files.insert(fixtures::Absolute(path));
  } else {
    for (const std::string& each : FilesBelow(path)) files.insert(fixtures::Absolute(each));
  }
}

// The enclosing kustomization also asks for the origin of each object.
Result<Manifest> BuildKustomization(const std::vector<std::string>& resources, const Value& overlay,
                                    const std::string& ns, const Fetching& fetching) {
  Reach reach;
  for (const std::string& resource : resources) reach.Add(resource);
  for (const Value& component : overlay["components"].items()) reach.Add(component.str());
  if (reach.has_plugins) return Status(Code::kNotFound, "it needs a plugin of kustomize");
  if (!reach.remote.empty() && fetching.is_offline)
    return Status(Code::kNotFound, reach.remote + " cannot be fetched: " + fetching.forbidder() + " forbids it");
  const std::string outer = fixtures::Absolute(NewDirectoryIn(fetching.scratch));
  // kustomize would put the charts that it fetches among the user's files.
  const std::string own = resources.size() == 1 ? fixtures::KustomizationFile(resources.front()) : "";
  const bool edits = !own.empty() && std::ranges::any_of(std::array{"namePrefix", "nameSuffix", "images", "components"},
                                                         [&](const char* key) { return overlay.Has(key); });
  if (!own.empty() && !edits && !HasContent(YamlOf(own))) return Manifest();
  const std::string mirror =
      edits || (reach.has_charts && !reach.remote.empty()) ? NewDirectoryIn(fetching.scratch) : "";
  for (const std::string& file : mirror.empty() ? std::set<std::string>() : reach.files) Copy(file, mirror + file);
  if (edits)
    (void)fixtures::WriteFile(mirror + fixtures::Absolute(own),
                              api::ToYaml(Edited(YamlOf(own), overlay, resources.front())));
  Value wrapper =
      (edits ? Value() : overlay.Without("components")).With("buildMetadata", api::Arr({"originAnnotations"}));
  const auto add = [&](std::string_view list, const std::string& path) {
    wrapper = wrapper.With(list, wrapper[list].Append(Relative(mirror + fixtures::Absolute(path), outer)));
  };
  for (const std::string& resource : resources) add("resources", resource);
  for (const Value& component : edits ? api::View<Value>() : overlay["components"].items())
    add("components", component.str());
  if (Status written = fixtures::WriteFile(outer + "/kustomization.yaml", api::ToYaml(wrapper)); !written.ok())
    return Status(Code::kUnavailable, written.message());
  const auto text = RunKustomize(outer, reach.has_charts);
  if (text.status().code() == Code::kUnavailable) return text.status();
  if (!text.ok() && !reach.remote.empty())
    return Status(Code::kNotFound, "kustomize fails, perhaps because " + reach.remote + " cannot be fetched");
  const auto objects = text.ok() ? fixtures::ObjectsIn(*text) : text.status();
  if (!objects.ok())
    return Status(Code::kInvalidArgument, "kustomize fails: " + CauseOf(objects.status().message(), mirror));
  Manifest manifest;
  const std::string& first = resources.front();
  for (const Value& object : *objects) {
    const Value origin = Or(api::ParseYaml(object["metadata"]["annotations"][kOrigin].AsString()));
    std::string source = Below(outer, std::string(origin["path"].AsString(origin["configuredIn"].AsString())));
    if (source.starts_with(mirror)) source.erase(0, mirror.size());
    const std::string file = reach.files.contains(source) ? source
                             : IsDirectory(first)         ? fixtures::KustomizationFile(first)
                                                          : first;
    const Value& own = object["metadata"]["namespace"];
    manifest.entries.push_back(
        {WithoutOrigin(object), first.starts_with('/') ? file : Relative(file, "."), own.empty() ? ns : own.str()});
  }
  return manifest;
}

}  // namespace kp::chaos::charts
