// The folder of a run: results.json, junit.xml, report.html, summary.md; runs/latest points to the newest.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reports/results.h"
#include "reports/run_files.h"

namespace kp::reports {

// Names in runs/ of the newest run of the conformance tests, and of behaviours that are tested in Python.
inline constexpr std::string_view kLatest = "latest";
inline constexpr std::string_view kLatestOfPython = "latest-python";

// Creates the directory, and returns its path. That is `wanted`, or else the one that the run owns (see
// own_directory.h), or else runs/TIME, which `latest` then points to unless it is empty.
Result<std::string> MakeRunFolder(const std::string& wanted, WallTime started, std::string_view latest = kLatest);

// For a command that has a results.json or a report.html of its own format.
struct OwnFiles {
  std::string fields;        // a JSON object, whose members are added to results.json
  bool has_page = false;     // report.html is left as it is
  std::string summary = {};  // replaces the usual text of summary.md
};
Status WriteRun(const std::string& folder, const RunRecord& run, const OwnFiles& own = {});
// The file in which WriteRun saves the counterexample of a result that has one.
std::string CounterexampleName(const TestResult& result);

// A recorded run and what its checkers said, as reports/run_files.h has it. Makes the folder when it is missing.
Status WriteRecordedRun(const std::string& folder, const history::Recording& recording,
                        const std::vector<Judgement>& judgements);

// Of a folder or of a results.json.
Result<RunRecord> ReadRun(const std::string& path);
// What `latest` points to; nothing when there is no run.
std::optional<RunRecord> ReadLatestRun(std::string_view latest = kLatest);

}  // namespace kp::reports
