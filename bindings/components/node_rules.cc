#include "bindings/components/node_rules.h"

#include "fixtures/host/files/bounded_read.h"

namespace kp::cli {

Result<kubelet::SimRules> ReadNodeRules(runtime::Disk& disk, const std::string& path) {
  if (path.empty()) return kubelet::SimRules();
  const auto text = fixtures::ReadTextFrom(disk, path);
  if (!text.ok()) return Status(Code::kInvalidArgument, "--rules: " + text.status().message());
  auto rules = kubelet::SimRules::Parse(*text);
  if (rules.ok()) return rules;
  return Status(Code::kInvalidArgument, "--rules: " + path + ": " + rules.status().message());
}

}  // namespace kp::cli
