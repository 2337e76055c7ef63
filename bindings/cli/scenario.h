// Common problems of clusters: the cause, the commands that show it, the fix, and the recovery. Kept as YAML in
// fixtures/scenarios.
//
//   about: a container exits soon after every start and enters CrashLoopBackOff
//   source: RM-3.3-05
//   missing: X is not served yet       # why it is not available; then there are no steps
//   needs: real containers             # optional
//   cause:                             # then symptom, fix, recovery
//   - apply: TEXT                      # manifests
//   - run: kubectl get pods            # repeated until its output has the text
//     shows: CrashLoopBackOff
//     as: NAME                         # {NAME} stands for the output from here on
//   - stop: scheduler-0                # a process of the cluster; or start
#pragma once

#include <map>
#include <string>
#include <vector>

#include "fixtures/processes/process_cluster.h"

namespace kp::cli {

struct ScenarioStep {
  std::string apply;
  std::string run;
  std::string shows;
  std::string as;
  std::string stop;
  std::string start;
};

struct Scenario {
  std::string name;
  std::string about;
  std::string missing;
  bool needs_real_containers = false;
  std::vector<std::pair<std::string, std::vector<ScenarioStep>>> parts;  // in order: "cause", "symptom", ...
};

// By name. Those in the binary: their validity is a test.
const std::map<std::string, Scenario>& Scenarios();
// kInvalidArgument names what is wrong.
Result<Scenario> ParseScenario(std::string name, std::string_view text);

// Plays it, and prints each command with its output. kDeadlineExceeded: a command never printed what it should.
Status Play(const Scenario& scenario, fixtures::ProcessCluster& cluster);

}  // namespace kp::cli
