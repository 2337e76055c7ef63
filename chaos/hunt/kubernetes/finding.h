// A confirmed symptom with the trial that shows it, as a directory of files and as an entry of the track record.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "chaos/hunt/kubernetes/symptom.h"
#include "chaos/hunt/kubernetes/trial.h"
#include "reports/finding.h"

namespace kp::hunt {

struct Reproducer {
  Symptom symptom;
  Trial trial;
  std::string server = {};
  std::string timeline = {};
  std::map<std::string, std::string> logs = {};  // by file name
  Symptoms companions = {};                      // all symptoms that the trial has shown
  // Only an entry of the track record has these.
  std::string name = {};
  std::string upstream = {};  // the address of its report; "" if none was found
  // Many other bugs have its signature, so only a trial with the same fault counts as this one.
  bool only_under_fault = false;
};

// Its rule is the oracle, and its field the rest of the group. Its evidence says whether the track record has it.
reports::Finding FindingOf(const Reproducer& reproducer);

// Writes finding.yaml, which `--replay` reads, report.md, the manifests, the timeline and the logs.
Status WriteFinding(const std::string& directory, const Reproducer& finding, const std::string& replay_command);
// Returns kInvalidArgument with the part that is wrong.
Result<Reproducer> ParseFinding(std::string_view yaml);

// The steps as a shell script for kubectl. What kubectl cannot do is a comment.
std::string AsScript(const Trial& trial);

// The track record: chaos/hunt/kubernetes/known.
const std::vector<Reproducer>& KnownFindings();
// Returns the entry with a symptom of the same group, which needs a fault only if this one does, or null.
const Reproducer* MatchKnown(const Reproducer& finding);
// Returns true if --skip-known accepts the symptom in a trial with this fault. The track record accepts the groups of
// its symptoms under any fault, except for the entries with `only_under_fault`.
bool IsKnownSymptom(const Symptom& symptom, std::string_view fault = "");

}  // namespace kp::hunt
