// The beginning and the end of the commands that search for bugs.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "chaos/hunt/search/campaign.h"
#include "chaos/hunt/search/search_claim.h"
#include "reports/results.h"

namespace kp::cli {

struct SearchStart {
  std::string out;  // as given by --out, or "" for the directory that the run owns
  std::optional<Duration> time = std::nullopt;
  std::string settings = {};  // see search::CampaignOptions
  bool resume = false;
  search::Migration migration = nullptr;
};

// Opens the directory, loads the ledger for --resume, and lets Ctrl-C end the search. Errors are usage errors.
Result<search::Campaign> BeginSearch(const SearchStart& start);

// Writes the reports, prints the verdict and returns the exit code. `status` is the driver's. An error is a usage error
// (kInvalidArgument) or one of the environment, unless there are findings or the search was interrupted.
int ConcludeSearch(std::string_view command, const search::Campaign& campaign, const Status& status,
                   const search::Terms& terms, reports::RunRecord run);

// These print one line while the search goes on.
void PrintSearchLine(const std::string& line);
void AnnounceFinding(const std::string& name);

// Whether the search has a finding that neither --accept nor --baseline tolerates.
bool HasFailed(const search::Campaign& campaign, const search::Terms& terms);

// "1 finding" or "3 findings".
std::string CountFindings(const search::Campaign& campaign);

}  // namespace kp::cli
