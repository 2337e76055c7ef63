// The command line of `hunt operator`.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/invocation/stock_flags.h"
#include "chaos/hunt/operators/search/hunt_changes.h"
#include "chaos/hunt/operators/search/hunt_operator.h"

namespace kp::cli {

namespace operators = chaos::operators;

inline constexpr char kUsualHuntDirectory[] = "runs/hunt";

struct HuntOperatorFlags {
  std::string definitions;
  std::vector<std::string> objects;
  std::vector<std::string> samples;
  operators::ShippedSource install;
  std::string upgrade_from;
  std::vector<std::string> old_install;
  std::string ready;
  std::string answers;
  std::string pod_rules;
  std::vector<std::string> stand_ins;
  std::vector<std::string> allowed_hosts;
  std::string accept;
  std::string duration;
  int seed = 1;
  int nodes = 1;  // the default of earlier releases, which is part of the settings of their hunts
  std::string patience = "20s";
  std::vector<std::string> only;
  std::string plan;
  std::string shard;
  std::string log;
  std::string out;
  bool resume = false;
  bool list = false;
  bool dry_run = false;
  bool generate = false;
  StockFlags stock;
  operators::ChangeSelection changes;
  operators::FaultSelection faults;
  operators::OperatorHunt hunt;  // without what is read from files
  Duration time{};
  std::vector<std::string> arguments;  // all words after "hunt operator"

  // All samples run without faults, which shows how far the operator gets.
  bool IsSurvey() const { return plan == "none" && hunt.scenario.empty() && objects.empty(); }
  bool IsReplay() const { return (!plan.empty() && !IsSurvey()) || !changes.change.empty(); }
};

// `argc` ends before the "--". Errors are usage errors.
Status ParseHuntOperatorFlags(int argc, char** argv, HuntOperatorFlags& wanted);

// Reads the manifests, the samples and the other files into `wanted.hunt`, whose command is set. kUnavailable means
// that a program is missing.
Status ReadHuntInputs(HuntOperatorFlags& wanted);

// Everything that decides which trials there are. The operator's binary is not part of it.
std::string SettingsOf(const HuntOperatorFlags& wanted);

}  // namespace kp::cli
