#include "bindings/cli/hunt/search_command.h"

#include <algorithm>
#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/counted.h"
#include "reports/literal_text.h"
#include "reports/runs/earlier_run.h"
#include "reports/runs/own_directory.h"

namespace kp::cli {

Result<search::Campaign> BeginSearch(const SearchStart& start) {
  search::CatchInterruptions();
  const std::string path = start.out.empty() ? reports::OwnDirectory() : start.out;
  const Result<search::Ledger> earlier =
      start.resume ? search::LoadLedger(path, start.settings, start.migration) : search::Ledger();
  if (!earlier.ok()) return Status(Code::kInvalidArgument, "--resume: " + earlier.status().message());
  if (Status kept = path.empty() ? Status::Ok() : reports::SetAsideEarlierSearch(path, start.settings, start.resume);
      !kept.ok())
    return kept;
  Result<search::RunDirectory> directory = path.empty() ? search::RunDirectory() : search::RunDirectory::Open(path);
  if (!directory.ok()) return Status(Code::kInvalidArgument, "--out: " + directory.status().message());
  search::Campaign campaign({start.time, *directory, start.settings}, *earlier);
  // Otherwise --resume could continue an older search.
  if (Status saved = campaign.Save(); !saved.ok()) return saved;
  return campaign;
}

int ConcludeSearch(std::string_view command, const search::Campaign& campaign, const Status& status,
                   const search::Terms& terms, reports::RunRecord run) {
  // Ctrl-C also reaches the processes under test, so an error after it means nothing.
  if (!status.ok() && !search::IsInterrupted()) {
    std::fflush(stdout);
    const int code =
        Complain(command, status.message(), status.code() == Code::kInvalidArgument ? kUsage : kEnvironment);
    if (campaign.ledger().findings.empty() && campaign.claim().refutations.empty()) return code;
    run.aborted = status.message();
  }
  search::AddToRun(campaign, terms, run);
  return Conclude(command, std::move(run), {.directory = campaign.directory().path()});
}

void PrintSearchLine(const std::string& line) {
  std::puts(reports::Printable(line).c_str());
  std::fflush(stdout);
}

void AnnounceFinding(const std::string& name) { PrintSearchLine("found: " + name); }

bool HasFailed(const search::Campaign& campaign, const search::Terms& terms) {
  reports::RunRecord run;
  search::AddToRun(campaign, terms, run);
  ApplyTolerance(run);
  return std::ranges::any_of(run.findings, &reports::Finding::fails);
}

std::string CountFindings(const search::Campaign& campaign) {
  return Counted(campaign.ledger().findings.size(), "finding");
}

}  // namespace kp::cli
