#include "bindings/cli/help/completion.h"

#include <algorithm>
#include <cctype>

#include "bindings/cli/invocation/command_table.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

using Candidates = std::vector<Candidate>;

// Keeps the candidates that begin with `typed`, and puts `before` in front of each.
Candidates Matching(Candidates candidates, std::string_view typed, std::string_view before = "") {
  std::erase_if(candidates, [&](const Candidate& candidate) { return !candidate.word.starts_with(typed); });
  for (Candidate& candidate : candidates) candidate.word.insert(0, before);
  return candidates;
}

// The literal words of a value such as "sim|process" or "bridge|ptp|DIR".
Candidates Choices(std::string_view value) {
  const auto is_literal = [](unsigned char c) { return std::islower(c) || std::isdigit(c) || c == '-'; };
  Candidates choices;
  for (const std::string_view choice : Split(value, '|')) {
    if (!choice.empty() && std::ranges::all_of(choice, is_literal)) choices.push_back({std::string(choice), ""});
  }
  return choices;
}

Candidates CommandNames(std::string_view parent) {
  Candidates candidates;
  for (const CommandRow* command : CommandsBelow(parent))
    candidates.push_back({LastWordOf(*command), command->summary});
  return candidates;
}

// Completes the last item of a list, or its last part if items look like "kill:leader:every=5s".
Candidates ValuesOf(const FlagRow& flag, std::string_view typed) {
  size_t item = typed.rfind(',') + 1;  // 0 without a comma
  Candidates values = flag.values.empty() ? Choices(flag.value) : KnownValues(flag.values);
  if (typed.find(':', item) != typed.npos) {
    item = typed.rfind(':') + 1;
    values = KnownValues(flag.values + ":");
  }
  return Matching(std::move(values), typed.substr(item), typed.substr(0, item));
}

Candidates FlagNames(const CommandRow& command) {
  Candidates candidates;
  for (const FlagRow& flag : command.flags) {
    if (!flag.hidden) candidates.push_back({WithDashes(flag.name), flag.text.substr(0, flag.text.find(". "))});
  }
  candidates.push_back({"--help", "Show all flags and details."});
  return candidates;
}

// `arguments` follow the name of the command, and the last one is being typed.
Candidates Arguments(const CommandRow& command, const std::vector<std::string>& arguments) {
  if (std::find(arguments.begin(), arguments.end() - 1, "--") != arguments.end() - 1) return {};  // another program's
  const std::string& typed = arguments.back();
  const size_t equals = typed.find('=');
  const bool inside = typed.starts_with("--") && equals != std::string::npos;  // --flag=VALUE
  const std::string named = inside ? typed.substr(0, equals) : arguments.size() > 1 ? arguments.end()[-2] : "";
  if (named.starts_with('-')) {
    const FlagRow* flag = command.FindFlag(named.substr(named.starts_with("--") ? 2 : 1));
    if (inside && flag == nullptr) return {};
    if (inside) return Matching(ValuesOf(*flag, typed.substr(equals + 1)), "", named + "=");
    if (flag != nullptr && !flag->value.empty()) return ValuesOf(*flag, typed);
  }
  if (typed.starts_with('-')) return Matching(FlagNames(command), typed);
  const Candidates below = arguments.size() == 1 ? CommandNames(command.name) : Candidates();
  if (!below.empty()) return Matching(below, typed);
  const bool takes_flags_only = command.usage.empty() || command.usage.front().starts_with("[flags]");
  return takes_flags_only && typed.empty() ? FlagNames(command) : Matching(KnownValues(command.arguments), typed);
}

}  // namespace

std::vector<Candidate> Complete(const std::vector<std::string>& words) {
  if (words.empty()) return {};
  if (words[0] == "--mutant" && words.size() > 1) {
    if (words.size() == 2) return Matching(KnownValues("mutants"), words[1]);
    return Complete({words.begin() + 2, words.end()});
  }
  if (words.size() == 1 && words[0].starts_with('-')) {
    return Matching({{"--mutant", "Enable a deliberate bug."}, {"--help", ""}, {"--version", ""}}, words[0]);
  }
  if (words.size() == 1) return Matching(CommandNames(""), words[0]);
  const bool is_help = words[0] == "help" && !words[1].starts_with('-');
  CommandCall call = FindCall({words.begin() + (is_help ? 1 : 0), words.end() - 1});
  if (is_help) {
    const std::string parent = call.command == nullptr ? "" : call.command->name;
    return call.arguments.empty() ? Matching(CommandNames(parent), words.back()) : Candidates();
  }
  call.arguments.push_back(words.back());
  return call.command == nullptr ? Candidates() : Arguments(*call.command, call.arguments);
}

}  // namespace kp::cli
