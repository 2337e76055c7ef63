// kubeproof help: the help of a command, the manual page, and the generated pages of docs/reference.
#include <algorithm>
#include <cstdio>
#include <string>
#include <utility>

#include "bindings/cli/help/help_text.h"
#include "bindings/cli/help/man_page.h"
#include "bindings/cli/help/reference_pages.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/containers/kernel/files.h"
#include "reports/runs/report_file.h"

namespace kp::cli {
namespace {

constexpr std::pair<const char*, std::string (*)()> kReferencePages[] = {
    {"commands", CommandsPage}, {"faults", FaultsPage}, {"experiment-keys", ExperimentKeysPage}};

int PrintPage(const std::string& text) {
  std::fputs(text.c_str(), stdout);
  return kPass;
}

// Prints the pages if `directory` is empty.
int WriteReference(const std::string& wanted, const std::string& directory) {
  const Status made = directory.empty() ? Status::Ok() : containers::MakeFolders(directory);
  if (!made.ok()) return Complain("help", made.message(), kEnvironment);
  for (const auto& [name, page] : kReferencePages) {
    if (wanted != name && wanted != "all") continue;
    if (directory.empty()) {
      PrintPage(page());
    } else if (const Status written = reports::WriteReportFile(directory + "/" + name + ".md", page()); !written.ok()) {
      return Complain("help", written.message(), kEnvironment);
    }
  }
  return kPass;
}

}  // namespace

int RunHelp(int argc, char** argv) {
  CommandCall call = FindCall({argv + 1, argv + argc});
  const std::string name = call.command == nullptr ? "" : call.command->name;
  const auto first_flag =
      std::ranges::find_if(call.arguments, [](const std::string& word) { return word.starts_with('-'); });
  if (first_flag != call.arguments.begin() && !CommandsBelow(name).empty())
    return Complain("help", UnknownCommand(name, call.arguments.front()), kUsage);
  std::vector<char*> rest = {argv[0]};
  for (auto word = first_flag; word != call.arguments.end(); ++word) rest.push_back(word->data());
  bool all = false;
  bool man = false;
  std::string markdown;
  std::string directory;
  Flags flags;
  flags.Boolean("all", &all);
  flags.Boolean("man", &man);
  flags.Choice("markdown", {"commands", "faults", "experiment-keys", "all"}, &markdown);
  flags.Text("out", &directory);
  if (Status parsed = flags.Parse(static_cast<int>(rest.size()), rest.data()); !parsed.ok())
    return Complain("help", parsed.message(), kUsage);
  if (!markdown.empty()) return WriteReference(markdown, directory);
  if (!directory.empty()) return Complain("help", "--out needs --markdown", kUsage);
  if (man) return PrintPage(ManPage());
  if (all) return PrintPage(AllCommands());
  return PrintPage(name.empty() ? Overview() : HelpText(*call.command));
}

}  // namespace kp::cli
