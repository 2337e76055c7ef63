#include "bindings/cli/stock/stock_release.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>

#include "bindings/cli/program_output.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::cli {
namespace {

std::string ReleaseCache() {
  const char* cache = getenv("XDG_CACHE_HOME");
  if (cache != nullptr && *cache == '/') return std::string(cache) + "/kubeproof/kubernetes";
  const char* home = getenv("HOME");
  return home != nullptr && *home == '/' ? std::string(home) + "/.cache/kubeproof/kubernetes" : "";
}

// Returns the directory of the binaries.
Result<std::string> InstallRelease(const std::string& version) {
  const std::string advice =
      "; or download and unpack the server binaries (https://kubernetes.io/releases/download/), and pass their "
      "directory";
  if (ReleaseCache().empty()) return Status(Code::kUnavailable, "set HOME or XDG_CACHE_HOME for the cache" + advice);
  const std::string prefix = ReleaseCache() + "/" + version;
  const std::string mark = prefix + "/complete";
  if (access(mark.c_str(), F_OK) == 0) return prefix + "/bin";
  if (Status made = containers::MakeFolders(ReleaseCache()); !made.ok()) return made;
  // Parallel tests ask for the same release at once.
  const containers::Fd lock(open((ReleaseCache() + "/lock").c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0644));
  if (!lock || flock(lock.get(), LOCK_EX) != 0) return containers::SystemError("lock " + ReleaseCache());
  if (access(mark.c_str(), F_OK) == 0) return prefix + "/bin";
  if (!OutputOf({"micromamba", "--version"}, {}).ok()) {
    return Status(Code::kUnavailable, "Kubernetes " + version + " is not in " + ReleaseCache() +
                                          ": install micromamba, which gets it from conda-forge" + advice);
  }
  std::fprintf(stderr, "kubeproof: installing Kubernetes %s into %s\n", version.c_str(), prefix.c_str());
  (void)containers::RemoveTree(prefix);  // of an interrupted installation
  const Result<std::string> installed = OutputOf({"micromamba", "create", "--quiet", "--yes", "--prefix", prefix,
                                                  "--channel", "conda-forge", "kubernetes-server=" + version},
                                                 {});
  if (installed.ok()) {
    const Status marked = containers::WriteFile(mark, "");
    return marked.ok() ? Result<std::string>(prefix + "/bin") : marked;
  }
  (void)containers::RemoveTree(prefix);
  return Status(Code::kUnavailable, "micromamba could not install Kubernetes " + version +
                                        ": choose a version that `micromamba search kubernetes-server` lists" + advice);
}

Result<std::string> DirectoryOfRelease(const std::string& wanted) {
  const std::string version = VersionNamedBy(wanted);
  std::error_code error;
  if (std::filesystem::is_directory(wanted, error)) return std::filesystem::canonical(wanted, error).string();
  if (version.empty()) {
    return Status(Code::kNotFound, Quote(wanted) + " is neither a directory nor a version such as 1.34.3");
  }
  const auto supported = fixtures::ParseStockVersion("Kubernetes v" + version);
  return supported.ok() ? InstallRelease(version) : supported.status();
}

}  // namespace

std::string VersionNamedBy(std::string_view text) {
  ConsumePrefix(text, "v");
  const std::vector<std::string_view> parts = Split(text, '.');
  const auto is_number = [](std::string_view part) {
    return !part.empty() && part.find_first_not_of("0123456789") == std::string_view::npos;
  };
  const bool is_version = (parts.size() == 2 || parts.size() == 3) && parts[0] == "1";
  return is_version && std::ranges::all_of(parts, is_number) ? std::string(text) : "";
}

Result<fixtures::StockRelease> FindStockRelease(const std::string& wanted,
                                                const fixtures::StockComponents& components) {
  const Result<std::string> directory = DirectoryOfRelease(wanted);
  if (!directory.ok()) return directory.status();
  fixtures::StockRelease release{.directory = *directory};
  for (const fixtures::StockComponent component : components) {
    const std::string binary = release.PathOf(component);
    if (access(binary.c_str(), X_OK) != 0) {
      return Status(Code::kNotFound, *directory + " has no executable " + std::string(BinaryOf(component)) +
                                         "; --stock chooses the components that are taken from there");
    }
    const Result<std::string> output = OutputOf({binary, "--version"}, {});
    if (!output.ok()) return output.status();
    const auto own = fixtures::ParseStockVersion(*output);
    if (!own.ok()) return Status(own.status().code(), binary + ": " + own.status().message());
    if (!release.version.empty() && own->minor != release.minor) {
      return Status(Code::kFailedPrecondition,
                    binary + " is " + own->version + ", but the binaries beside it are " + release.version);
    }
    if (release.version.empty()) release.version = own->version;
    release.minor = own->minor;
    release.versions[component] = own->version;
  }
  return release;
}

}  // namespace kp::cli
