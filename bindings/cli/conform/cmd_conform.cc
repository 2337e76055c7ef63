// kubeproof conform: turns the command line into a selection, hosts and a plan, and chooses what to do with them.
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "bindings/cli/commands.h"
#include "bindings/cli/conform/conform_options.h"
#include "bindings/cli/conform/conform_run.h"
#include "bindings/cli/conform/determinism.h"
#include "bindings/cli/judging_flags.h"
#include "bindings/cli/up/rootless.h"
#include "conformance/engine/baseline.h"
#include "conformance/engine/clean_up.h"
#include "conformance/engine/cluster_role.h"
#include "conformance/engine/conform_plan.h"
#include "conformance/engine/kept_worlds.h"
#include "conformance/engine/python_tests.h"
#include "conformance/test_image.h"
#include "fixtures/backends/cluster/waiting.h"
#include "fixtures/user/files/bounded_read.h"
#include "fixtures/user/images/docker_config.h"
#include "reference/base/strings.h"
#include "reference/containers/host_features.h"
#include "reference/containers/registry/reference.h"
#include "reference/runtime/posix/heap.h"
#include "reports/literal_text.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

using conformance::Entry;
using fixtures::Backend;
using reports::RunRecord;

int Complain(ExitCode code, const std::string& message) {
  std::fprintf(stderr, "kubeproof conform: %s\n", message.c_str());
  return code;
}

Status NeedsItsFile(const reports::TestResult& result) {
  return {Code::kInvalidArgument,
          reports::Printable(result.id + " is the test " + result.test + "; name its file with --tests")};
}

// `conform list` shows the behaviours of the latest session of pytest, too.
Status CheckNamedTests(const ConformOptions& options) {
  const std::optional<RunRecord> session =
      options.selection.ids.empty() ? std::nullopt : ReadLatestRun(kLatestOfPython);
  if (!session || !options.tests.empty()) return Status::Ok();
  for (const reports::TestResult& result : session->results) {
    const bool is_named = std::ranges::count(options.selection.ids, result.id) > 0;
    if (is_named && !conformance::BuiltinCatalogue().entries.contains(result.id)) return NeedsItsFile(result);
  }
  return Status::Ok();
}

Result<std::vector<const Entry*>> SelectEntries(ConformOptions& options, const PythonTests& python) {
  if (Status named = CheckNamedTests(options); !named.ok()) return named;
  if (!options.rerun_from.empty()) {
    Result<RunRecord> earlier = ReadRun(options.rerun_from);
    if (!earlier.ok()) return earlier.error();
    std::set<std::string> failed;
    for (const reports::TestResult& result : earlier->results) {
      if (!IsUnsettled(result)) continue;
      if (IsPythonTest(result.test) && options.tests.empty()) return NeedsItsFile(result);
      failed.insert(result.id);
    }
    if (failed.empty()) return Status(Code::kInvalidArgument, "no behaviour failed in " + options.rerun_from);
    options.selection.rerun = failed;
  }
  for (const auto& [flag, patterns] : {std::pair("skip", options.selection.skip), {"only", options.selection.focus}}) {
    for (const std::string& pattern : patterns) {
      const auto matches = [&pattern](const auto& entry) { return conformance::MatchesAnywhere(pattern, entry.first); };
      if (std::ranges::any_of(python.catalogue().entries, matches)) continue;
      const std::string problem = "--" + std::string(flag) + " " + pattern + " matches no behaviour";
      if (flag == std::string_view("only")) return Status(Code::kInvalidArgument, problem);
      std::fprintf(stderr, "kubeproof conform: warning: %s\n", problem.c_str());
    }
  }
  conformance::Selection selection = options.selection;
  const bool is_chosen = !selection.ids.empty() || !selection.areas.empty() || !selection.focus.empty();
  if (options.shape.faults && options.backends[0] == Backend::kRemote && !is_chosen) {
    for (const auto& [id, entry] : conformance::BuiltinCatalogue().entries) {
      if (conformance::IsGenerated(id)) selection.ids.push_back(id);
    }
  }
  for (const PythonTests::Test& test : python.tests()) {
    if (selection.quick) selection.quick->insert(test.entry.id);
  }
  Result<std::vector<const Entry*>> entries = conformance::Select(python.catalogue(), selection);
  const auto is_selected = [&](const auto& test) {
    return std::ranges::count(*entries, test.entry.id, &Entry::id) > 0;
  };
  // Another shard, or the earlier run, may have checked them.
  const bool is_part = selection.shard.count > 1 || !options.rerun_from.empty();
  if (entries.ok() && !options.tests.empty() && !is_part && std::ranges::none_of(python.tests(), is_selected))
    return Status(Code::kInvalidArgument, "no test of --tests is selected");
  return entries;
}

// `worlds` narrows the selection to its behaviours.
Status ReadWorlds(ConformOptions& options, std::vector<KeptWorld>& worlds) {
  runtime::posix::PosixEnv env({.name = "kubeproof"});
  const Result<std::string> text = ReadTextFrom(env.disk(), options.worlds);
  if (!text.ok()) return text.status();
  Result<std::vector<KeptWorld>> parsed = ParseWorlds(*text);
  if (!parsed.ok()) return {Code::kInvalidArgument, options.worlds + ": " + parsed.status().message()};
  worlds = std::move(*parsed);
  for (const KeptWorld& world : worlds) options.selection.ids.push_back(world.id);
  return {};
}

std::unique_ptr<BackendHost> MakeHostOfProcesses(const ClusterShape& shape) {
  if (shape.etcd.given()) return MakeStoreHost(shape);
  return shape.etcd_binary.empty() || shape.stock.given() ? MakeProcessHost(shape) : MakeEtcdHost(shape);
}

std::vector<std::unique_ptr<BackendHost>> MakeHosts(const ConformOptions& options) {
  std::vector<std::unique_ptr<BackendHost>> hosts;
  for (Backend backend : options.backends) {
    switch (backend) {
      case Backend::kSim: hosts.push_back(MakeSimHost(options.shape)); break;
      case Backend::kProcess: hosts.push_back(MakeHostOfProcesses(options.shape)); break;
      case Backend::kRemote: hosts.push_back(MakeRemoteHost(options.shape)); break;
    }
    if (options.shape.upgrade_to != 0) hosts.back() = MakeUpgradeHost(options.shape, std::move(hosts.back()));
  }
  return hosts;
}

// For this process and its workers.
Status ChooseImage(const ClusterShape& shape) {
  if (!shape.image.empty()) {
    conformance::UseTestImage(shape.image);
    conformance::AllowPullsOfTestImage();
  }
  const auto image = containers::ParseImageReference(conformance::TestImage());
  if (!image.ok()) return {Code::kInvalidArgument, "--image " + Quote(shape.image) + ": " + image.status().message()};
  if (shape.docker_config.empty()) return Status::Ok();
  const auto login = PullSecretFor(*image, shape.docker_config);
  if (!login.ok()) return login.status();
  if (login->empty()) return {Code::kInvalidArgument, shape.docker_config + " has no credentials for " + image->host};
  conformance::UseTestImageLogin(*login);
  return Status::Ok();
}

int RemoveRuns(const ConformOptions& options) {
  const Watchdog watchdog({options.timeout, {}, {kEnvironment, "objects of tests may be left\n"}});
  const fixtures::Waiting waiting("the clean-up");
  const auto removed = RemoveRun(options.shape, options.clean_up == kAllRuns ? "" : options.clean_up);
  if (!removed.ok()) return Complain(kEnvironment, removed.status().message());
  std::puts(removed->c_str());
  return kNothingToJudge;
}

void PrintList(const std::vector<const Entry*>& entries) {
  for (const Entry* entry : entries) {
    std::printf("%-6s %s\n", std::string(conformance::LevelName(entry->level)).c_str(), entry->id.c_str());
  }
}

api::Value PlanValue(const Plan& plan, const std::string& experiment) {
  std::vector<api::Value> items;
  std::vector<api::Value> tests;
  std::vector<api::Value> left_out;
  for (size_t index = 0; index < plan.size(); ++index) {
    const reports::TestResult test = conformance::ResultOf(plan.At(index).job);
    const std::string seed = std::to_string(test.seed);
    items.emplace_back(test.id + " (" + test.backend + ", seed " + seed + ")");
    const api::Value entry =
        api::Obj({{"id", test.id}, {"test", test.test}, {"backend", test.backend}, {"seed", seed}});
    tests.push_back(experiment.empty() ? entry : entry.With("experiment", experiment));
  }
  for (const reports::TestResult& result : plan.settled) {
    left_out.push_back(api::Obj({{"id", result.id},
                                 {"backend", result.backend},
                                 {"outcome", std::string(reports::OutcomeName(result.outcome))},
                                 {"message", result.message}}));
  }
  return api::Obj({{"action", "run these tests"},
                   {"items", api::Value::Array(std::move(items))},
                   {"tests", api::Value::Array(std::move(tests))},
                   {"left_out", api::Value::Array(std::move(left_out))}});
}

void PrintDryRun(const Plan& plan) {
  for (size_t index = 0; index < plan.size(); ++index) {
    const PlannedJob planned = plan.At(index);
    std::printf("would run       %-8s seed %-4llu %s\n", planned.job.backend.c_str(),
                static_cast<unsigned long long>(planned.job.seed), planned.job.behaviour.name().c_str());
  }
  for (const reports::TestResult& result : plan.settled) {
    std::printf("%-15s %-8s           %s: %s\n", std::string(reports::OutcomeName(result.outcome)).c_str(),
                result.backend.c_str(), result.id.c_str(), result.message.c_str());
  }
  std::printf("dry run: %zu tests would run; nothing was checked\n", plan.size());
}

// Settles what a user's cluster rules out, as far as that shows without creating anything.
Status Preview(BackendHost& host, Plan& plan) {
  host.Expect(EntriesOf(plan, host));
  if (Status seen = host.Preview(); !seen.ok()) return seen;
  SettleWhatLacks(plan, host, plan.settled, [] { return false; });
  std::fprintf(stderr, "%s\n%s\n", host.Remarks().c_str(), host.DescribeLeftOut(plan.settled).c_str());
  return Status::Ok();
}

int PrintClusterRole(const ConformOptions& options, const std::vector<const Entry*>& entries) {
  const Result<std::string> role = ClusterRoleFor(entries, options.shape);
  if (!role.ok()) return Complain(kEnvironment, "--print-rbac: " + role.status().message());
  std::fputs(role->c_str(), stdout);
  return kNothingToJudge;
}

// Without namespaces where they are impossible, in which case the error is why there are none.
Status ChooseContainers(ClusterShape& shape, const Status& no_own_root) {
  const Status able = no_own_root.ok() ? containers::CanRunContainers() : no_own_root;
  shape.traced = !able.ok() && containers::CanTraceContainers().ok();
  return shape.traced ? Status::Ok() : able;
}

Result<Plan> LookAndPlan(const ConformOptions& options, const PythonTests& python,
                         const std::vector<const Entry*>& entries, const std::vector<KeptWorld>& worlds,
                         std::vector<std::unique_ptr<BackendHost>>& hosts) {
  for (const auto& host : hosts) {
    const fixtures::Waiting waiting(host->backend() == Backend::kRemote
                                        ? "the API server to answer the survey of the cluster"
                                        : "the first look at the cluster or its binaries");
    if (Status seen = host->Look(); !seen.ok())
      return Status(seen.code(), std::string(host->name()) + ": " + seen.message());
    if (!host->Introduction().empty()) std::fprintf(stderr, "%s\n", host->Introduction().c_str());
  }
  const std::vector<conformance::Behaviour>& behaviours = conformance::RegisteredBehaviours();
  if (!options.worlds.empty()) return PlanWorlds(worlds, entries, behaviours, hosts);
  std::vector<const Entry*> builtin = entries;
  std::erase_if(builtin,
                [](const Entry* entry) { return !conformance::BuiltinCatalogue().entries.contains(entry->id); });
  Plan plan = MakePlan(builtin, behaviours, hosts, {options.seed, options.seeds});
  python.AddToPlan(entries, options.shape, {options.seed, options.seeds}, hosts, plan);
  return plan;
}

int RunSelection(const ConformOptions& options, const PythonTests& python, const std::vector<const Entry*>& entries,
                 const std::vector<KeptWorld>& worlds) {
  // These two modes use only the simulator, which a timer can always stop.
  const bool compares_transcripts = !options.dry_run && (options.transcripts || options.check_determinism);
  // It outlives the hosts, because stopping their clusters also takes time.
  Watchdog watchdog({compares_transcripts ? Duration(0) : options.timeout, kBeyondTimeout, {kEnvironment}});
  std::vector<std::unique_ptr<BackendHost>> hosts = MakeHosts(options);
  const auto make_plan = [&] { return LookAndPlan(options, python, entries, worlds, hosts); };
  if (!options.dry_run && !compares_transcripts)
    return CheckBehaviours(options, python.catalogue(), entries, hosts, make_plan, watchdog);
  Result<Plan> plan = make_plan();
  if (!plan.ok()) return Complain(kEnvironment, plan.status().message());
  if (options.dry_run) {
    const Status seen = options.backends[0] == Backend::kRemote ? Preview(*hosts[0], *plan) : Status::Ok();
    if (!seen.ok()) return Complain(kEnvironment, seen.message());
    if (IsJsonWanted()) {
      AddToPlanIfJsonIsWanted(PlanValue(*plan, options.shape.experiment));
    } else {
      PrintDryRun(*plan);
    }
    return kNothingToJudge;
  }
  return options.transcripts ? PrintTranscripts(*plan, options) : CheckDeterminism(*plan, options);
}

}  // namespace

int RunConform(int argc, char** argv) {
  Result<ConformOptions> parsed = ParseConformOptions(argc, argv);
  if (!parsed.ok()) return Complain(kUsage, parsed.error().message());
  ConformOptions& options = *parsed;
  // Workers fork and restore this heap. That takes less time if it is in huge pages.
  if (std::ranges::count(options.backends, Backend::kSim) > 0 || options.print_rbac)
    runtime::posix::GrowHeapInLargeSteps();
  if (Status chosen = ChooseImage(options.shape); !chosen.ok()) return Complain(kUsage, chosen.message());
  std::vector<KeptWorld> worlds;
  if (!options.worlds.empty()) {
    if (Status status = ReadWorlds(options, worlds); !status.ok()) return Complain(kUsage, status.message());
  }
  PythonTests python;
  if (!options.tests.empty() && !options.print_rbac && options.clean_up.empty()) {
    const Status found = python.Collect(options.tests);
    if (!found.ok())
      return Complain(found.code() == Code::kInvalidArgument ? kUsage : kEnvironment, "--tests: " + found.message());
  }
  const Result<std::vector<const Entry*>> entries = SelectEntries(options, python);
  if (!entries.ok()) return Complain(kUsage, entries.error().message());
  if (options.list) {
    PrintList(*entries);
    return kNothingToJudge;
  }
  if (options.print_rbac) return PrintClusterRole(options, *entries);
  if (!options.clean_up.empty()) return RemoveRuns(options);
  if (options.shape.real_containers) {
    if (options.shape.stock.given() && geteuid() != 0) {
      return Complain(kEnvironment, "with --kubernetes, real containers need root");
    }
    Status no_own_root;
    if (geteuid() != 0) {
      const auto ended = AsOwnRoot([&](const std::string&) { return RunConform(argc, argv); });
      if (ended.ok()) return *ended;
      no_own_root = ended.status();
    }
    if (Status chosen = ChooseContainers(options.shape, no_own_root); !chosen.ok())
      return Complain(kEnvironment, "--real-containers: " + chosen.message());
  }
  return RunSelection(options, python, *entries, worlds);
}

}  // namespace kp::cli
