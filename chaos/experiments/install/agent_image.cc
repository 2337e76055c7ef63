// tidy: allow-file file, because the binary is copied outside of any cluster
#include "chaos/experiments/install/agent_image.h"

#include <link.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "reference/api/codecs/json.h"
#include "reference/base/architecture.h"
#include "reference/containers/images/tar.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos {

using api::Arr;
using api::Obj;
using containers::TarEntry;

namespace {

std::vector<std::string> LoadedLibraries() {
  std::vector<std::string> paths;
  const auto add = [](dl_phdr_info* object, size_t, void* found) {
    // The binary and the vDSO have no path here.
    if (std::strchr(object->dlpi_name, '/') != nullptr) {
      static_cast<std::vector<std::string>*>(found)->emplace_back(object->dlpi_name);
    }
    return 0;
  };
  dl_iterate_phdr(add, &paths);
  return paths;
}

Result<std::string> AgentLayer() {
  const auto binary = containers::ReadFile("/proc/self/exe");
  if (!binary.ok()) return binary.status();
  containers::TarWriter layer;
  layer.Add({.name = "tmp", .type = TarEntry::Type::kFolder, .mode = 01777});
  layer.Add({.name = "usr/local/bin/kubeproof", .mode = 0755}, *binary);
  const std::string loader = DynamicLoaderOf(*binary);
  for (const std::string& path : LoadedLibraries()) {
    const auto library = containers::ReadFile(path);
    if (!library.ok()) return library.status();
    const std::string name = path == loader ? path.substr(1) : "usr/lib" + path.substr(path.rfind('/'));
    layer.Add({.name = name, .mode = 0755}, *library);
  }
  return layer.Finish();
}

}  // namespace

Status BuildAgentImage(containers::ImageStore& store, const std::string& name, std::string_view more_files) {
  const auto archive = AgentLayer();
  if (!archive.ok()) return archive.status();
  api::Value layers;
  for (const std::string_view files : {std::string_view(*archive), more_files}) {
    if (files.empty()) continue;
    containers::TextSource source(files);
    const auto layer = store.AddLayer(source, "");
    if (!layer.ok()) return layer.status();
    layers = layers.Append(*layer);
  }
  const api::Value config = Obj({{"Entrypoint", Arr({"kubeproof"})},
                                 {"Env", Arr({"PATH=/usr/local/bin", "LD_LIBRARY_PATH=/usr/lib"})},
                                 {"User", "65532"}});
  return store.AddImage(name, api::ToJson(Obj({{"architecture", kArchitecture},
                                               {"os", "linux"},
                                               {"config", config},
                                               {"rootfs", Obj({{"type", "layers"}, {"diff_ids", layers}})}})));
}

Status CopyOwnBinary(const std::string& directory) {
  const auto binary = containers::ReadFile("/proc/self/exe");
  if (!binary.ok()) return binary.status();
  const std::string loader = DynamicLoaderOf(*binary);
  for (const std::string& path : LoadedLibraries()) {
    const auto library = containers::ReadFile(path);
    const std::string name = path == loader ? "/ld.so" : path.substr(path.rfind('/'));
    Status copied = library.ok() ? containers::WriteFile(directory + name, *library, 0755) : library.status();
    if (!copied.ok()) return copied;
  }
  // A pod's command is the same for every image, so a static binary stands in for its own loader.
  if (loader.empty() && symlink("kubeproof", (directory + "/ld.so").c_str()) != 0 && errno != EEXIST)
    return containers::SystemError("create " + directory + "/ld.so");
  return containers::WriteFile(directory + "/kubeproof", *binary, 0755);
}

std::string DynamicLoaderOf(std::string_view file) {
  Elf64_Ehdr header;
  if (file.size() < sizeof header || !file.starts_with(ELFMAG) || file[EI_CLASS] != ELFCLASS64) return "";
  std::memcpy(&header, file.data(), sizeof header);
  if (header.e_phoff > file.size() || header.e_phnum > (file.size() - header.e_phoff) / sizeof(Elf64_Phdr)) return "";
  for (size_t i = 0; i < header.e_phnum; ++i) {
    Elf64_Phdr segment;
    std::memcpy(&segment, file.data() + header.e_phoff + i * sizeof segment, sizeof segment);
    if (segment.p_type != PT_INTERP || segment.p_offset >= file.size()) continue;
    const std::string_view path = file.substr(segment.p_offset, segment.p_filesz);
    return std::string(path.substr(0, path.find('\0')));
  }
  return "";
}

}  // namespace kp::chaos
