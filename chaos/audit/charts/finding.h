// The steps in the life of a release, and what an audit observes in them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"
#include "reports/finding.h"

namespace kp::chaos::charts {

// In the order of the report.
enum class Step : unsigned char {
  kInstall,
  kReady,
  kReapply,
  kUpgrade,
  kRollback,
  kRollout,
  kDrain,
  kNodeLoss,
  kUninstall,
  kExplore
};

std::string NameOf(Step step);
// Without kExplore, which is no part of a life.
std::vector<Step> AllSteps();
// Parses the values of --only. The result always has kInstall and kReady, on which the other steps depend.
Result<std::set<Step>> ParseSteps(const std::vector<std::string>& names);

// The check of a finding is the name of its step.
using reports::Finding;
using reports::Findings;
using reports::Severity;

// Returns the finding with the value that its field should have, and the one that it has. Neither may be a secret.
Finding WithValues(Finding finding, std::string expected, std::string actual);
void Append(Findings& findings, const Findings& more);
// The rules of the findings, each with a sentence about it.
const std::map<std::string, std::string>& FindingKinds();

struct StepReport {
  enum class State : unsigned char { kRan, kNotApplicable, kUndecided };
  State state = State::kUndecided;
  std::string text;  // what was observed, or why nothing was
};

// A reference to something that no audited file creates, and that may exist all the same.
struct Unresolved {
  std::string key;    // see KeyOf
  Finding if_broken;  // its evidence has a hint, if there is one
};

// The observations of one or more lives of a release.
struct LifeReport {
  Status error;  // of the input or of the environment; nothing else counts then
  std::string server;
  std::map<Step, StepReport> steps;
  Findings findings;
  std::set<std::string> assumptions;
  std::vector<Unresolved> unresolved;
  std::vector<std::string> effects;  // of the upgrade, as clauses such as "restarts 2 pods of Deployment/web"
  size_t workloads = 0;              // that became ready
  size_t validated = 0;              // objects
  size_t unvalidated = 0;
  std::string why_not_audited;       // nothing else counts then, apart from risks
  std::set<std::string> namespaces;  // that the objects state; they stay in the process of the life
  bool is_unrendered = false;        // Helm has refused the chart with its values
  bool lacks_earlier = false;        // the earlier version cannot be installed

  // Leaves out a failure that its step has reported already, and a risk that any step has.
  void Add(const Finding& finding);
  void Merge(const LifeReport& other);
  api::Value ToValue() const;
  static LifeReport FromValue(const api::Value& value);
};

}  // namespace kp::chaos::charts
