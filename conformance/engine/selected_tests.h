// The tests that the options of a run select, and the plan that runs them.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "conformance/engine/kept_worlds.h"
#include "conformance/engine/python_tests.h"
#include "conformance/engine/run_options.h"

namespace kp::conformance {

struct SelectedTests {
  Selection selection;  // That of the options, narrowed by their rerun and their worlds.
  std::vector<KeptWorld> worlds;
  std::unique_ptr<PythonTests> python = std::make_unique<PythonTests>();
  std::vector<const Entry*> entries;  // They belong to `python->catalogue()`.
};

// Contacts no cluster. The error is kUnavailable if pytest cannot run, and otherwise kInvalidArgument.
Result<SelectedTests> SelectTests(const ConformOptions& options, ConformObserver& observer);

// The hosts must have surveyed their clusters. Those of the tests in Python are appended to them, and write their
// files to `directory`. The plan refers to `tests` and to the hosts.
Plan PlanTests(const ConformOptions& options, const SelectedTests& tests, const std::string& directory, Hosts& hosts);

}  // namespace kp::conformance
