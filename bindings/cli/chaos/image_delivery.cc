#include "bindings/cli/chaos/image_delivery.h"

#include <unistd.h>

#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/experiments/install/agent_image.h"
#include "fixtures/host/processes/own_process.h"
#include "fixtures/host/processes/program_output.h"
#include "fixtures/images/image_export.h"
#include "fixtures/injection/disks/guarded_folder.h"
#include "fixtures/rootless/own_root.h"
#include "reference/base/architecture.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::cli {
namespace {

int CannotDeliver(std::string_view command, const Status& status) {
  return Complain(command, status.message(), kEnvironment);
}

// Builds the image in a store of its own, and pushes it or writes it to `archive`.
int BuildAndSend(std::string_view command, const ImageDelivery& image, const std::string& directory,
                 const std::string& archive) {
  const auto login = image.pushes() ? fixtures::RegistryLogin(image.name, image.docker_config) : std::string();
  if (!login.ok()) return Complain(command, login.status().message(), kUsage);
  const auto send = [&]() -> int {
    const fixtures::ImageSource source{directory + "/images", image.name};
    containers::ImageStore store(source.store);
    const Status built = chaos::BuildAgentImage(store, image.name, image.layer);
    if (!built.ok()) return CannotDeliver(command, built);
    const auto sent = image.pushes()
                          ? fixtures::PushImage(source, {image.name, *login, image.ca_file, image.host_folders})
                          : fixtures::ExportImage(source, image.name, archive);
    if (sent.status().code() == Code::kInvalidArgument) return Complain(command, sent.status().message(), kUsage);
    if (!sent.ok()) return CannotDeliver(command, sent.status());
    std::printf("%s %s for %s\n", image.pushes() ? "pushed" : "built", sent->c_str(), kPlatform);
    std::fflush(stdout);
    return kPass;
  };
  // The files of the image belong to root.
  if (geteuid() != 0) {
    if (const auto code = fixtures::AmongOwnUsers(send); code.ok()) return *code;
  }
  // PushImage and ExportImage install signal handlers, which must not outlast them.
  const fixtures::ProcessEnd end = fixtures::InOwnProcess(send);
  return end.signal.empty() ? end.code : kAborted;
}

}  // namespace

void ImageDelivery::AddTo(Flags& flags) {
  flags.Boolean("build", &build);
  flags.Text("load", &load);
  flags.Text("docker-config", &docker_config);
  flags.Text("ca-file", &ca_file);
  flags.Text("hosts-dir", &host_folders);
}

Status ImageDelivery::Check(const std::string& flag, const std::string& without_registry) const {
  const auto invalid = [](const std::string& why) { return Status(Code::kInvalidArgument, why); };
  const auto parsed = containers::ParseImageName(name);
  if (!parsed.ok()) return invalid(flag + ": " + parsed.status().message());
  if (build && !parsed->digest.empty()) return invalid(flag + ": a digest needs --build=false");
  if (!build && !(archive.empty() && load.empty()))
    return invalid("--archive and --load cannot be used with --build=false");
  if (archive == "-") return invalid("--archive must name a file");
  if (pushes() && !name.starts_with(parsed->host + "/")) {
    return invalid(flag + " names no registry to push to. Without a registry, add " + without_registry);
  }
  return Status::Ok();
}

int DeliverImage(std::string_view command, const ImageDelivery& image) {
  const auto directory = fixtures::GuardedFolder::Make("/proc/self/exe");
  if (!directory.ok()) return CannotDeliver(command, directory.status());
  const std::string archive = image.archive.empty() ? (*directory)->path() + "/kubeproof.tar" : image.archive;
  if (const int code = BuildAndSend(command, image, (*directory)->path(), archive); code != kPass || image.pushes())
    return code;
  if (image.load.empty()) {
    std::printf("load it on every node, for example with: kind load image-archive %s\n", archive.c_str());
    return kPass;
  }
  const auto loaded = fixtures::OutputOf({"/bin/sh", "-c", image.load + " \"$1\"", "sh", archive}, {});
  return loaded.ok() ? kPass : Complain(command, "--load: " + loaded.status().message(), kEnvironment);
}

Result<std::string> OwnBinaryDigest() {
  const auto binary = containers::ReadFile("/proc/self/exe");
  if (!binary.ok()) return binary.status();
  return HexEncode(Sha256(*binary));
}

}  // namespace kp::cli
