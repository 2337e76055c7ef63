// The page from which runs are chosen: `kubeproof report serve`.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reports/results.h"

namespace kp::reports {

struct RunFile {
  std::string path;  // in the run's folder
  uint64_t size = 0;
};

struct RunEntry {
  std::string path;          // below the folder that is served
  std::string title;         // "pod-loss", "register", "conformance"
  std::string kind;          // "experiment", "workload"; "" if the title says it
  std::optional<bool> good;  // nothing: no verdict
  std::string verdict;       // in words: "3 of 212 behaviours did not pass"
  std::string backend;
  std::string server;
  std::string started;  // RFC 3339
  std::string mutant;
  bool has_record = false;  // its results.json is a RunRecord, from which a page can be rendered
  // The worst outcome of each test that ran, by its name and backend.
  std::map<std::pair<std::string, std::string>, Outcome> tests;
  std::vector<RunFile> files;
};

// What a run's own files say of it: the whole of results.json or verdicts.json, and the beginning of the history. Each
// may be empty.
RunEntry DescribeRun(std::string_view results, std::string_view verdicts, std::string_view history);

// `runs` are ordered from the newest to the oldest.
std::string RenderRunIndex(const std::string& folder, const std::vector<RunEntry>& runs);

}  // namespace kp::reports
