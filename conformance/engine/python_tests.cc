#include "conformance/engine/python_tests.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <map>

#include "conformance/engine/job_order.h"
#include "conformance/note.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/json.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reference/runtime/subprocess/subprocess.h"
#include "reports/literal_text.h"
#include "reports/render.h"

namespace kp::conformance {
namespace {

using conformance::Entry;
using conformance::Job;
using fixtures::Backend;
using reports::Outcome;
using reports::TestResult;

constexpr size_t kShownPytestOutput = 4000;
// Source: pytest.ExitCode.
constexpr int kPytestUsageError = 4;
constexpr int kPytestFoundNoTests = 5;

// A file that the user's other processes can open. It may hold credentials, and is gone even if this process is killed.
class MemoryFile {
 public:
  explicit MemoryFile(std::string_view text) : fd_(memfd_create("kubeproof", MFD_CLOEXEC)) {
    CHECK(fd_ && write(fd_.get(), text.data(), text.size()) == std::ssize(text)) << "memfd: " << std::strerror(errno);
  }
  int fd() const { return fd_.get(); }
  std::string path() const { return "/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(fd()); }
  std::string Text() const {
    const Result<std::string> text = containers::ReadFile(path());
    return text.ok() ? *text : "";
  }

 private:
  containers::Fd fd_;
};

struct PytestEnd {
  int exit_code = -1;
  std::string answer;  // "" if the plugin gave none
  std::string output;  // its last part
};

PytestEnd AskPytest(const std::vector<std::string>& arguments, const api::Value& request,
                    const std::map<std::string, std::string>& environment = {}) {
  const MemoryFile exchange(api::ToJson(request));
  const MemoryFile output("");
  std::vector<std::string> command = {"/proc/self/exe"};
  if (!ActiveMutant().empty()) command.insert(command.end(), {"--mutant", ActiveMutant()});
  command.insert(command.end(), {"python", "-m", "pytest", "-q", "-p", "no:cacheprovider", "-p",
                                 "kubeproof.pytest_conform", "--kubeproof-exchange=" + exchange.path()});
  command.insert(command.end(), arguments.begin(), arguments.end());
  auto pytest = runtime::Subprocess::Start(command, {.output = output.fd(),
                                                     .errors = output.fd(),
                                                     .environment = environment,
                                                     .dies_with_parent = true,
                                                     .unblocks_signals = true});
  if (!pytest.ok()) return {.output = pytest.status().message()};
  PytestEnd end{pytest->Wait(), exchange.Text(), output.Text()};
  if (end.answer == api::ToJson(request)) end.answer.clear();
  if (end.output.size() > kShownPytestOutput) end.output.erase(0, end.output.size() - kShownPytestOutput);
  end.output = reports::PrintableLines(Trim(end.output));
  return end;
}

void AddToCatalogue(const reports::BehaviourNote& note, Catalogue& catalogue) {
  if (catalogue.entries.contains(note.id)) return;
  catalogue.entries.emplace(note.id, EntryOf(note));
  for (const reports::SourceNote& source : note.sources) {
    catalogue.sources.try_emplace(source.id, Source{source.id, source.words, source.page});
  }
}

class PythonHost : public BackendHost {
 public:
  PythonHost(const PythonTests& tests, const BackendHost& underlying, const std::string& directory)
      : BackendHost(underlying.backend(), underlying.shape()),
        tests_(tests),
        underlying_(underlying),
        directory_(fixtures::Absolute(directory)) {}

  Capabilities Offers(const Entry&) const override { return {}; }
  Schedule MakeSchedule(const ScheduleRequest& request) override {
    Schedule schedule = InPlanOrder(request, *this);
    // Tests that are written for pytest may use the same cluster-scoped names.
    if (backend() != Backend::kSim) schedule.pool.workers = 1;
    return schedule;
  }

  JobReport Run(const Job& job, const Entry& entry) override {
    TestResult result = ResultOf(job);
    const ClusterFacts cluster = underlying_.Facts();
    if (cluster.is_blocked(entry)) {
      result.message = "not run, because the cluster is broken";
      return result;
    }
    const PytestEnd end = RunPytest(job, cluster);
    const Result<reports::RunRecord> answer = reports::ParseJson(end.answer);
    if (!answer.ok() || answer->results.size() != 1) {
      result.outcome = Outcome::kInconclusive;
      result.message =
          "pytest ended with exit code " + std::to_string(end.exit_code) + " and without a result\n" + end.output;
      return result;
    }
    const TestResult& own = answer->results.front();
    result.outcome = own.outcome;
    result.message = own.message;
    result.steps = own.steps;
    result.news = own.news;
    return result;
  }

 private:
  PytestEnd RunPytest(const Job& job, const ClusterFacts& cluster) const {
    const Result<std::string> access = cluster.is_external ? cluster.kubeconfig() : Result<std::string>(std::string());
    if (!access.ok()) return {.output = access.status().message()};
    const MemoryFile kubeconfig(*access);
    std::vector<std::string> arguments = {"--kubeproof-backend=" + job.backend, "--kubeproof-report=" + directory_,
                                          "--kubeproof-seed=" + std::to_string(job.seed)};
    std::map<std::string, std::string> environment;
    if (cluster.is_external) {
      environment["KUBECONFIG"] = kubeconfig.path();  // for a test with a client of its own
      arguments.push_back("--kubeproof-kubeconfig=" + kubeconfig.path());
      if (shape_.image.is_named) arguments.push_back("--kubeproof-image=" + shape_.image.name);
      if (shape_.allow_disruptive) arguments.emplace_back("--kubeproof-allow-disruptive");
    } else if (backend() == Backend::kProcess) {
      if (shape_.stock.given()) arguments.push_back("--kubeproof-kubernetes=" + shape_.stock.kubernetes);
      if (!shape_.stock.names.empty()) arguments.push_back("--kubeproof-stock=" + Join(shape_.stock.names, ","));
      if (shape_.real_containers) arguments.emplace_back("--kubeproof-real-containers");
    }
    arguments.insert(arguments.end(), tests_.paths().begin(), tests_.paths().end());
    const api::Value request = api::Obj({{"test", job.behaviour.variant},
                                         {"file", job.behaviour.file},
                                         {"survey", api::Arr({cluster.is_external ? cluster.server : "",
                                                              underlying_.settings().mark, cluster.lack_of_nodes})},
                                         {"namespace_labels", shape_.namespace_labels},
                                         {"pod_patch", shape_.pod_patch},
                                         {"image_login", shape_.image.login}});
    return AskPytest(arguments, request, environment);
  }

  const PythonTests& tests_;
  const BackendHost& underlying_;
  const std::string directory_;
};

}  // namespace

Status PythonTests::Collect(const std::vector<std::string>& paths) {
  paths_ = paths;
  std::vector<std::string> arguments = {"--collect-only", "-q"};
  arguments.insert(arguments.end(), paths.begin(), paths.end());
  const PytestEnd end = AskPytest(arguments, api::Value::EmptyObject());
  if (end.exit_code == kPytestFoundNoTests) return {Code::kInvalidArgument, "no test found in " + Join(paths, ", ")};
  const Result<api::Value> answer = api::ParseJson(end.answer);
  if (!answer.ok() && end.exit_code != kPytestUsageError)
    return {Code::kUnavailable, "pytest cannot run: " + end.output};
  if (!answer.ok() || end.exit_code != 0) return {Code::kInvalidArgument, "pytest cannot collect them:\n" + end.output};
  const Result<reports::RunRecord> notes = reports::ParseJson(api::ToJson((*answer)["notes"]));
  if (!notes.ok())
    return {Code::kUnavailable, "the Python package does not match this binary: " + notes.status().message()};
  Catalogue& catalogue = catalogue_.emplace(BuiltinCatalogue());
  for (const reports::BehaviourNote& note : notes->behaviours) AddToCatalogue(note, catalogue);
  for (const api::Value& listed : (*answer)["tests"].items()) {
    Test& test = tests_.emplace_back(Test{{.id = listed["id"].str()}, listed["name"].str(), listed["file"].str()});
    test.entry.untested = listed["skipped"].str();
    for (const api::Value& backend : listed["backends"].items()) test.entry.runs_on.push_back(backend.str());
  }
  return Status::Ok();
}

void PythonTests::AddToPlan(const std::vector<const Entry*>& entries, const std::string& directory, SeedRange seeds,
                            Hosts& hosts, Plan& plan) const {
  if (tests_.empty()) return;
  Hosts own;
  for (const auto& host : hosts) own.push_back(std::make_unique<PythonHost>(*this, *host, directory));
  for (const Test& test : tests_) {
    if (std::ranges::count(entries, test.entry.id, &Entry::id) == 0) continue;
    std::vector<Behaviour> bodies;
    if (test.entry.untested.empty()) bodies.push_back({.id = test.entry.id, .variant = test.name, .file = test.file});
    Plan part = MakePlan({&test.entry}, bodies, own, seeds);
    for (TestResult& settled : part.settled) {
      settled.test = test.name;
      const Job job{.behaviour = {.id = test.entry.id, .variant = test.name},
                    .backend = settled.backend,
                    .seed = settled.seed,
                    .settings = own.front()->settings()};
      settled.recipe = own.front()->shape().replay_command(job);
    }
    std::ranges::move(part.jobs, std::back_inserter(plan.jobs));
    std::ranges::move(part.settled, std::back_inserter(plan.settled));
  }
  std::ranges::move(own, std::back_inserter(hosts));
}

bool IsPythonTest(std::string_view name) { return name.find("::") != std::string_view::npos; }

void AddPythonEvidence(const reports::RunRecord& run, reports::Claim& claim) {
  reports::Amount tests{.one = "test in Python had a verdict"};
  std::vector<const TestResult*> inconclusive;
  for (const TestResult& result : run.results) {
    if (!IsPythonTest(result.test)) continue;
    ++tests.of;
    if (result.outcome == Outcome::kInconclusive) inconclusive.push_back(&result);
    tests.count += result.outcome == Outcome::kPass || result.outcome == Outcome::kFail ||
                   result.outcome == Outcome::kExpectedFailure;
  }
  if (tests.of > 0) claim.Needs("tests in Python had a verdict", tests);
  if (inconclusive.empty()) return;
  const std::string others =
      inconclusive.size() == 1 ? "" : " and " + std::to_string(inconclusive.size() - 1) + " more";
  claim.Doubt(inconclusive.front()->test + others + " had no verdict: " + inconclusive.front()->message);
}

}  // namespace kp::conformance
