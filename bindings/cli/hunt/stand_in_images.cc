#include "bindings/cli/hunt/stand_in_images.h"

#include "bindings/cli/image/system_image.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/base/strings.h"
#include "reference/containers/host_features.h"
#include "reference/containers/images/image_archive.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/runtime/process_images.h"

namespace kp::cli {
namespace {

Status ChooseRuntime(chaos::operators::HuntedOperator& hunted) {
  const Status able = containers::CanRunContainers();
  hunted.is_traced = !able.ok();
  if (able.ok() || containers::CanTraceContainers().ok()) return Status::Ok();
  return {Code::kUnavailable, "this machine can neither run nor trace containers: it lacks " + able.message()};
}

}  // namespace

Status CheckStandIns(const std::vector<std::string>& stand_ins) {
  for (const std::string& text : stand_ins) {
    const size_t equals = text.find('=');
    if (equals == 0 || equals == std::string::npos || Trim(text.substr(equals + 1)).empty() || text.find(' ') < equals)
      return {Code::kInvalidArgument,
              "--stand-in: expected IMAGE=PROGRAM, such as redis=redis-server, not " + Quote(text)};
  }
  return Status::Ok();
}

Result<std::unique_ptr<fixtures::GuardedFolder>> PrepareContainers(const std::vector<std::string>& stand_ins,
                                                                   chaos::operators::HuntedOperator& hunted) {
  hunted.has_stand_ins = !stand_ins.empty();
  hunted.has_real_containers = hunted.has_real_containers || hunted.has_stand_ins;
  if (Status chosen = hunted.has_real_containers ? ChooseRuntime(hunted) : Status::Ok(); !chosen.ok()) return chosen;
  if (stand_ins.empty()) return std::unique_ptr<fixtures::GuardedFolder>();
  auto directory = fixtures::GuardedFolder::Make(hunted.program);
  if (!directory.ok()) return directory;
  const std::string path = (*directory)->path() + "/images";
  containers::ImageStore store(path);
  std::string aliases;
  for (const std::string& text : stand_ins) {
    const std::string pattern = text.substr(0, text.find('='));
    std::string archive;
    if (const std::optional<int> code = BuildStandInImage(text.substr(pattern.size() + 1), archive))
      return Status(*code == kUsage ? Code::kInvalidArgument : Code::kUnavailable, "--stand-in: cannot build " + text);
    const std::string name = "kubeproof/stand-in:" + std::to_string(&text - stand_ins.data());
    if (const auto names = containers::ImportImages(store, archive, name); !names.ok())
      return Status(Code::kUnavailable, "--stand-in: " + names.status().message());
    aliases += pattern + " " + name + "\n";
  }
  if (Status written = containers::WriteFile(path + "/" + containers::kAliasesFile, aliases); !written.ok())
    return written;
  hunted.image_stores.push_back(path);
  return directory;
}

}  // namespace kp::cli
