#include "chaos/audit/charts/repository/loose_files.h"

#include <algorithm>
#include <array>
#include <map>

#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/inputs/stand_ins.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/install/manifests.h"
#include "reference/api/schema.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using Files = std::vector<const LooseFile*>;

bool IsBuiltInKind(const Value& kind) {
  return std::ranges::any_of(api::BuiltinRegistry().kinds(),
                             [&](const api::Kind* each) { return each->served && each->gvk.kind == kind.AsString(); });
}

// Many tools write their settings in the form of an object. The group of a CRD has a dot.
bool IsOfAnotherTool(const Entry& entry) {
  const std::string group = entry.group();
  if (group.find('.') == std::string::npos) {
    const bool is_of_kubernetes =
        entry.object["apiVersion"] == Value("v1") ||
        std::ranges::count(std::array{"apps", "autoscaling", "batch", "extensions", "policy"}, group) > 0;
    return !IsBuiltInKind(entry.object["kind"]) && (!is_of_kubernetes || !entry.object.Has("metadata"));
  }
  constexpr std::array kTools = {"audit.k8s.io",   "backstage.io",   "eksctl.io",   "k3d.io",    "kind.x-k8s.io",
                                 "kpt.dev",        "kubeadm.k8s.io", "kops.k8s.io", "kuttl.dev", "chainsaw.kyverno.io",
                                 "cli.kyverno.io", "config.k8s.io"};
  const bool is_local = entry.object["metadata"]["annotations"]["config.kubernetes.io/local-config"] == Value("true");
  const api::Message& metadata = *api::BuiltinKind("", "v1", "Pod").message->FindField("metadata")->message;
  const auto is_unknown = [&](const api::Member& each) { return metadata.FindField(each.key.text()) == nullptr; };
  // A single unknown key is a typo.
  const bool has_own_metadata =
      entry.is_custom() && std::ranges::count_if(entry.object["metadata"].members(), is_unknown) > 1;
  return is_local || has_own_metadata || (entry.is_custom() && !entry.object.Has("metadata")) ||
         std::ranges::any_of(
             kTools, [&](std::string_view tool) { return group == tool || group.ends_with("." + std::string(tool)); });
}

void AddObject(const Value& document, const std::string& ns, LooseFile& file) {
  const Value object = Decrypted(document);
  const Value& own = object["metadata"]["namespace"];
  Entry entry{object, file.path == "-" ? "" : file.path, own.empty() ? ns : own.str()};
  const bool is_meant = IsBuiltInKind(object["kind"]);
  if (object["kind"].empty() || object["apiVersion"].empty() || HasStandIn(object["kind"])) {
    const bool lacks_one =
        object["kind"].empty() ? object.Has("apiVersion") : object["apiVersion"].empty() && object.Has("spec");
    if (object.Has("metadata") && (is_meant || lacks_one))
      file.error = {Code::kInvalidArgument, file.path + ": an object needs an apiVersion and a kind"};
  } else if (IsOfAnotherTool(entry)) {
    file.why_none = "it has the settings of another tool";
  } else if (!object.Has("metadata")) {
    file.error = {Code::kInvalidArgument, file.path + ": a " + entry.kind() + " has no metadata"};
  } else {
    entry.object = fixtures::WithoutServerFields(object);
    entry.has_stand_ins = object != document;
    file.entries.push_back(entry);
  }
}

bool Conflict(const Files& files) {
  std::map<std::string, std::pair<const LooseFile*, const Value*>> seen;
  for (const LooseFile* file : files) {
    for (const Entry& entry : file->entries) {
      const auto [first, is_new] =
          seen.emplace(entry.group() + "/" + entry.ns + "/" + entry.ToString(), std::pair(file, &entry.object));
      if (!is_new && !entry.name().empty() && first->second.first != file && *first->second.second != entry.object)
        return true;
    }
  }
  return false;
}

void Divide(const std::string& directory, const Files& files, bool is_top, std::vector<FileGroup>& groups) {
  if (files.empty()) return;
  if (!Conflict(files)) return groups.push_back({directory, files});
  Files own;
  std::map<std::string, Files> below;
  for (const LooseFile* file : files) {
    const std::string path = Relative(file->path, directory);
    const size_t slash = path.find('/');
    (slash == std::string::npos ? own : below[Below(directory, path.substr(0, slash))]).push_back(file);
  }
  Files together;
  for (const LooseFile* file : own) {
    const bool stands_alone = !is_top && std::ranges::any_of(own, [&](const LooseFile* other) {
      return Conflict({file, other});
    });
    stands_alone ? groups.push_back({file->path, {file}}) : together.push_back(file);
  }
  if (!together.empty()) groups.push_back({directory, together});
  for (const auto& [path, some] : below) Divide(path, some, false, groups);
}

}  // namespace

LooseFile ReadLooseFile(const std::string& path, const std::string& ns) {
  LooseFile file{.path = path, .why_none = "it has no Kubernetes object"};
  const Result<std::string> text = fixtures::ReadText(path == "-" ? "/dev/stdin" : path);
  const auto objects = text.ok() ? fixtures::ObjectsIn(*text) : text.status();
  if (!objects.ok()) {
    file.error = {Code::kInvalidArgument, (text.ok() ? path + ": " : "") + objects.status().message()};
    file.is_unreadable = true;
    return file;
  }
  for (const Value& object : *objects) AddObject(object, ns, file);
  const auto is_no_object = [](const Value& each) { return each["kind"].empty() || each["apiVersion"].empty(); };
  if (!file.entries.empty() && file.error.ok() && std::ranges::any_of(*objects, is_no_object))
    file.error = {Code::kInvalidArgument, path + ": each document of a manifest needs an apiVersion and a kind"};
  if (!file.error.ok()) file.entries.clear();
  return file;
}

std::vector<FileGroup> Grouped(const std::string& directory, const Files& files) {
  std::vector<FileGroup> groups;
  Divide(directory, files, true, groups);
  return groups;
}

}  // namespace kp::chaos::charts
