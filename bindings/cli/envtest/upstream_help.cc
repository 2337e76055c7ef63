#include "bindings/cli/envtest/upstream_help.h"

#include <algorithm>
#include <vector>

#include "bindings/cli/invocation/command_table.h"

namespace kp::cli {
namespace {

constexpr size_t kTextColumn = 45;

std::string Line(const Flags::Accepted& flag, const CommandRow& command) {
  const FlagRow* known = command.FindFlag(flag.name);
  std::string line = "      --" + flag.name;
  if (!flag.is_switch) line += " " + (known == nullptr || known->value.empty() ? "VALUE" : known->value);
  std::string text = flag.has_effect ? "" : "Accepted and ignored.";
  if (flag.has_effect && known != nullptr) text = known->text;
  if (text.empty()) return line + "\n";
  line.resize(std::max(line.size() + 1, kTextColumn), ' ');
  return line + text + "\n";
}

}  // namespace

bool WantsHelp(int argc, char** argv) {
  return std::any_of(argv + 1, argv + argc,
                     [](std::string_view word) { return word == "--help" || word == "-help" || word == "-h"; });
}

std::string UpstreamHelp(std::string_view program, const Flags& flags, std::string_view command) {
  const std::string name(program);
  std::string text = "usage: " + name + " [flags]\n";
  text += "This is kubeproof, which replaces " + name + " in tests. It accepts these flags:\n\n";
  for (const Flags::Accepted& flag : flags.all()) text += Line(flag, *FindCommand(command));
  return text;
}

}  // namespace kp::cli
