#include "bindings/cli/image_export.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <optional>

#include "fixtures/cluster/bundled_images.h"
#include "fixtures/user/docker_config.h"
#include "fixtures/user/user_network.h"
#include "reference/containers/images/image_layout.h"
#include "reference/containers/registry/access.h"
#include "reference/containers/registry/pusher.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::cli {
namespace {

using containers::Fd;
using containers::ImageLayout;
using containers::ImageStore;
using containers::SystemError;

// The image as files, for as long as this lives.
class Unfolded {
 public:
  Unfolded() = default;
  ~Unfolded() { (void)containers::RemoveTree(folder_); }
  Unfolded(const Unfolded&) = delete;
  Unfolded& operator=(const Unfolded&) = delete;

  Status Write(const ImageSource& source, const std::string& name) {
    folder_ = "/var/tmp/kubeproof-export-XXXXXX";
    if (mkdtemp(folder_.data()) == nullptr) return SystemError("make " + folder_);
    const ImageStore users(source.store);
    const Status known = users.Find(source.image).status();
    if (known.code() != Code::kNotFound) return Take(users, source.image, name);
    const std::string bundled = folder_ + "/bundled";
    if (Status added = fixtures::AddBundledImages(bundled); !added.ok()) return added;
    return Take(ImageStore(bundled), source.image, name);
  }
  const ImageLayout& layout() const { return layout_; }

 private:
  Status Take(const ImageStore& store, const std::string& image, const std::string& name) {
    auto layout = containers::WriteLayout(store, image, name, folder_ + "/layout");
    if (layout.ok()) layout_ = std::move(*layout);
    return layout.status();
  }

  std::string folder_;
  ImageLayout layout_;
};

// A device, or a link such as /dev/stdout, was there before: it stays.
void RemoveFile(const std::string& path) {
  struct stat found {};
  if (lstat(path.c_str(), &found) == 0 && S_ISREG(found.st_mode)) unlink(path.c_str());
}

}  // namespace

Result<std::string> ExportImage(const ImageSource& source, const std::string& name, const std::string& file) {
  const bool to_output = file == "-";
  if (to_output && isatty(STDOUT_FILENO) != 0) {
    return Status(Code::kInvalidArgument,
                  "not writing an archive to a terminal: name a file, or pipe the output into a program");
  }
  const std::string& chosen = name.empty() ? source.image : name;
  // A signal, or a reader that ends early, leaves no files behind.
  runtime::posix::PosixEnv env({.name = "image"});
  env.HandleSignals([](int) {});
  Unfolded image;
  if (Status written = image.Write(source, chosen); !written.ok()) return written;
  if (to_output) {
    const Status written = WriteArchive(image.layout(), STDOUT_FILENO);
    return written.ok() ? containers::NormalizeImageName(chosen) : written;
  }
  const Fd archive(open(file.c_str(), O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, 0644));
  if (!archive) return SystemError("write " + file);
  if (Status written = WriteArchive(image.layout(), archive.get()); !written.ok()) {
    RemoveFile(file);
    return Status(written.code(), file + ": " + written.message());
  }
  return containers::NormalizeImageName(chosen);
}

Result<std::string> LoginForPush(const std::string& target, const std::string& docker_config) {
  const auto reference = containers::ParseImageReference(target);
  if (!reference.ok()) return Status(Code::kInvalidArgument, target + ": " + reference.status().message());
  return DockerLoginFor(*reference, docker_config);
}

Result<std::string> PushImage(const ImageSource& source, const PushTarget& target) {
  const auto reference = containers::ParseImageReference(target.name);
  if (!reference.ok()) return reference.status();
  runtime::posix::PosixEnv env({.name = "image"});
  env.HandleSignals([&env](int) { env.Stop(); });
  const std::string ca_file = target.ca_file.empty() ? Authorities(env.disk()) : target.ca_file;
  auto access = AccessTo(env, *reference, target.login, {ca_file, target.host_folders, UserProxy});
  if (!access.ok()) return access.status();
  for (containers::RegistryServer& server : access->front()) server.options.login_from = "--docker-config";
  Unfolded image;
  if (Status written = image.Write(source, target.name); !written.ok()) return written;
  containers::Pusher pusher(env, *reference, image.layout(), access->front());
  std::optional<Status> outcome;
  pusher.Start([&](const Status& status) {
    outcome = status;
    env.Stop();
  });
  env.Run();
  if (!outcome) return Status(Code::kAborted, "interrupted");
  if (!outcome->ok()) return *outcome;
  return *containers::NormalizeImageName(target.name) + "@" + image.layout().manifest.digest;
}

}  // namespace kp::cli
