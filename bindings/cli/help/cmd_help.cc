// kubeproof help: the help of a command, the manual page, and the generated pages of docs/reference.
#include <cstdio>
#include <string>
#include <utility>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/help/help_text.h"
#include "bindings/cli/help/man_page.h"
#include "bindings/cli/help/reference_pages.h"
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
    } else if (const Status written = WriteReportFile(directory + "/" + name + ".md", page()); !written.ok()) {
      return Complain("help", written.message(), kEnvironment);
    }
  }
  return kPass;
}

}  // namespace

int RunHelp(int argc, char** argv) {
  std::string name;
  for (; argc > 1 && argv[1][0] != '-'; --argc, ++argv) {
    const std::string longer = (name.empty() ? "" : name + " ") + argv[1];
    if (FindCommand(longer) != nullptr) {
      name = longer;
    } else if (!CommandsBelow(name).empty()) {
      return Complain("help", UnknownCommand(name, argv[1]), kUsage);
    }
  }
  bool all = false;
  bool man = false;
  std::string markdown;
  std::string directory;
  Flags flags;
  flags.Boolean("all", &all);
  flags.Boolean("man", &man);
  flags.Choice("markdown", {"commands", "faults", "experiment-keys", "all"}, &markdown);
  flags.Text("out", &directory);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return Complain("help", parsed.message(), kUsage);
  if (!markdown.empty()) return WriteReference(markdown, directory);
  if (!directory.empty()) return Complain("help", "--out needs --markdown", kUsage);
  if (man) return PrintPage(ManPage());
  if (all) return PrintPage(AllCommands());
  return PrintPage(name.empty() ? Overview() : HelpText(*FindCommand(name)));
}

}  // namespace kp::cli
