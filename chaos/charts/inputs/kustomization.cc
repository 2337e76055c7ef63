// tidy: allow-file file, because these are the user's manifests
#include "chaos/charts/inputs/kustomization.h"

#include <filesystem>

#include "chaos/charts/inputs/result_or.h"
#include "fixtures/disks/guarded_folder.h"
#include "fixtures/user/files/whole_file.h"
#include "fixtures/user/manifests/manifests.h"
#include "fixtures/user/processes/program_output.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos::charts {
namespace {

namespace fs = std::filesystem;
using api::Value;

constexpr std::string_view kOrigin = "config.kubernetes.io/origin";

Result<std::string> Build(const std::string& directory) {
  using Command = std::vector<std::string>;
  for (const Command& command :
       {Command{"kustomize", "build", directory}, Command{"kubectl", "kustomize", directory}}) {
    Result<std::string> text = cli::OutputOf(command, {{"KUBECONFIG", "/dev/null"}});
    if (text.ok()) return text;
    if (text.status().code() != Code::kNotFound) return Status(Code::kInvalidArgument, text.status().message());
  }
  return Status(Code::kUnavailable, "a kustomization needs kustomize or kubectl in the PATH");
}

Value WithoutOrigin(const Value& object) {
  const Value annotations = object["metadata"]["annotations"].Without(kOrigin);
  return annotations.empty() ? object.Without({"metadata", "annotations"})
                             : object.With({"metadata", "annotations"}, annotations);
}

}  // namespace

std::string KustomizationFile(const std::string& directory) {
  for (const char* name : {"kustomization.yaml", "kustomization.yml", "Kustomization"}) {
    const fs::path file = (fs::path(directory) / name).lexically_normal();
    if (std::error_code error; fs::is_regular_file(file, error)) return file;
  }
  return "";
}

std::vector<std::string> PartsOf(const std::string& directory) {
  const auto text = cli::ReadText(KustomizationFile(directory));
  const auto kustomization = text.ok() ? api::ParseYaml(*text) : text.status();
  std::vector<std::string> parts;
  if (!kustomization.ok()) return parts;
  for (const char* list : {"resources", "bases", "components"}) {
    for (const Value& part : (*kustomization)[list].items())
      parts.push_back(cli::Absolute(fs::path(directory) / part.str()));
  }
  return parts;
}

// A kustomization around the user's asks for the origin of each object.
Result<Manifest> BuildKustomization(const std::string& directory, const std::string& ns) {
  const auto scratch = fixtures::GuardedFolder::Make("/proc/self/exe");
  if (!scratch.ok()) return scratch.status();
  std::error_code error;
  const fs::path outer = fs::canonical((*scratch)->path(), error);
  const fs::path inner = fs::canonical(directory, error);
  const Value wrapper = api::Obj({{"resources", api::Arr({inner.lexically_relative(outer).string()})},
                                  {"buildMetadata", api::Arr({"originAnnotations"})}});
  if (Status written = cli::WriteFile(outer / "kustomization.yaml", api::ToYaml(wrapper)); !written.ok())
    return written;
  const auto text = Build(outer);
  const auto objects = text.ok() ? cli::ObjectsIn(*text) : text.status();
  if (!objects.ok()) return Status(objects.status().code(), directory + ": " + objects.status().message());
  Manifest manifest;
  for (const Value& object : *objects) {
    const Value origin = Or(api::ParseYaml(object["metadata"]["annotations"][kOrigin].AsString()));
    const fs::path source = (outer / origin["path"].AsString(origin["configuredIn"].AsString())).lexically_normal();
    const bool is_local = fs::is_regular_file(source, error);
    const Value& own = object["metadata"]["namespace"];
    manifest.entries.push_back({WithoutOrigin(object),
                                is_local ? (directory / source.lexically_relative(inner)).lexically_normal().string()
                                         : KustomizationFile(directory),
                                own.empty() ? ns : own.str()});
  }
  return manifest;
}

}  // namespace kp::chaos::charts
