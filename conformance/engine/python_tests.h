// A user's tests in Python, which a run checks beside the catalogue. Each runs in a pytest process of its own, with the
// plugin bindings/python/kubeproof/pytest_conform.py, so it has the same outcome as under pytest.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "conformance/catalogue.h"
#include "conformance/engine/conform_plan.h"

namespace kp::conformance {

class PythonTests {
 public:
  struct Test {
    Entry entry;       // with the backends of this test; `untested` if pytest has skipped its whole file
    std::string name;  // pytest's node ID
    std::string file;
  };

  // Asks pytest for the tests of these files and directories. kInvalidArgument means that they have a mistake or no
  // test, and any other error that pytest cannot run.
  Status Collect(const std::vector<std::string>& paths);

  // The built-in catalogue, and the behaviours of the tests.
  const Catalogue& catalogue() const { return catalogue_ ? *catalogue_ : BuiltinCatalogue(); }
  const std::deque<Test>& tests() const { return tests_; }
  const std::vector<std::string>& paths() const { return paths_; }

  // Adds the jobs of the tests whose behaviours are among `entries`. They get hosts of their own, which are appended to
  // `hosts`. The plan and the hosts refer to this object. `directory` is that of the run's report.
  void AddToPlan(const std::vector<const Entry*>& entries, const std::string& directory, SeedRange seeds, Hosts& hosts,
                 Plan& plan) const;

 private:
  std::vector<std::string> paths_;
  std::deque<Test> tests_;
  std::optional<Catalogue> catalogue_;
};

// Whether this is the `test` of a result of Python.
bool IsPythonTest(std::string_view name);

// A few inconclusive tests of the catalogue do not prevent a pass. One of the user's own does, as under pytest.
void AddPythonEvidence(const reports::RunRecord& run, reports::Claim& claim);

}  // namespace kp::conformance
