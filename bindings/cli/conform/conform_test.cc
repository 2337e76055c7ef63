// The parts of `kubeproof conform` that need no cluster.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "bindings/cli/conform/conform_options.h"
#include "chaos/mutants.h"
#include "conformance/context.h"
#include "conformance/engine/clean_up.h"
#include "conformance/engine/conform_plan.h"
#include "conformance/engine/fault_tally.h"
#include "conformance/engine/job_results.h"
#include "conformance/engine/kept_worlds.h"
#include "conformance/engine/kill_matrix.h"
#include "conformance/engine/left_out.h"
#include "conformance/engine/progress.h"
#include "conformance/engine/sim_host.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "properties/property.h"

namespace kp::cli {
namespace {

using conformance::Behaviour;
using conformance::Entry;
using fixtures::Backend;
using reports::Outcome;
using testing::ElementsAre;
using testing::HasSubstr;

Result<ConformCommand> Parse(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), "conform");
  std::vector<char*> argv;
  for (std::string& argument : arguments) argv.push_back(argument.data());
  return ParseConformCommand(static_cast<int>(argv.size()), argv.data());
}

TEST(ConformOptions, AreTheUsualRunByDefault) {
  const auto options = Parse({});
  ASSERT_TRUE(options.ok());
  EXPECT_THAT(options->backends, ElementsAre(Backend::kSim, Backend::kProcess));
  EXPECT_EQ(options->seed, 1u);
  EXPECT_EQ(options->shape.members, 1);
}

TEST(ConformOptions, FaultsNeedAMajorityToSpare) {
  EXPECT_EQ(Parse({"--faults"})->shape.members, 3);
  EXPECT_EQ(Parse({"--faults", "--members", "5"})->shape.members, 5);
}

TEST(ConformOptions, OneWorldInTenHasTlsUnlessToldOtherwise) {
  EXPECT_EQ(Parse({})->shape.tls, conformance::TlsChoice::kDrawn);
  EXPECT_EQ(Parse({"--tls", "always"})->shape.tls, conformance::TlsChoice::kAlways);
  conformance::ClusterShape shape;
  const Entry entry{.id = "a/b/c"};
  int worlds = 0;
  for (uint64_t seed = 0; seed < 1000; ++seed) {
    worlds += conformance::SimOptions(shape, entry, {.behaviour = {.id = "a/b/c"}, .seed = seed}).tls;
  }
  EXPECT_NEAR(worlds, 100, 30);
  shape.tls = conformance::TlsChoice::kNever;
  EXPECT_FALSE(conformance::SimOptions(shape, entry, {.behaviour = {.id = "a/b/c"}}).tls);
}

TEST(ConformOptions, AKubeconfigMeansRemote) {
  EXPECT_THAT(Parse({"--kubeconfig", "f"})->backends, ElementsAre(Backend::kRemote));
  EXPECT_THAT(Parse({"--context", "c"})->backends, ElementsAre(Backend::kRemote));
}

TEST(ConformOptions, TestsMayTakeLongerElsewhere) {
  EXPECT_EQ(Parse({})->job_timeout, 2min);
  EXPECT_EQ(Parse({"--kubeconfig", "f"})->job_timeout, 10min);
  EXPECT_EQ(Parse({"--slow"})->job_timeout, 15min);
  EXPECT_EQ(Parse({"--kubeconfig", "f", "--slow"})->job_timeout, 15min);
  EXPECT_EQ(Parse({"--kubeconfig", "f", "--job-timeout", "3m"})->job_timeout, 3min);
}

TEST(ConformOptions, OthersAreHeldToWhatUpstreamPromises) {
  const auto profile = [](const std::vector<std::string>& arguments) { return Parse(arguments)->selection.profile; };
  EXPECT_EQ(profile({"--kubeconfig", "f"}), "upstream");
  EXPECT_EQ(profile({"--kubeconfig", "f", "--profile", "roadmap"}), "roadmap");
  EXPECT_EQ(profile({"--kubeconfig", "f", "--id", "a/b/c"}), "") << "named, as the line after `again:` does";
  EXPECT_EQ(profile({}), "");
}

TEST(LeftOut, CountsBehavioursByReason) {
  const auto without = [](const char* id, const reports::Lack& lack) {
    reports::TestResult result{.id = id};
    reports::LeaveOut(result, lack);
    return result;
  };
  EXPECT_EQ(conformance::LeftOut({}), "left out: nothing");
  EXPECT_EQ(conformance::LeftOut({without("a/b/c", {reports::Reason::kCapability, "", "fast-time"}),
                                  without("a/b/d", "came with Kubernetes 1.34"),
                                  without("a/b/d", "came with Kubernetes 1.34"),
                                  without("a/b/e", "came with Kubernetes 1.34")}),
            "left out: 3 behaviours\n"
            "     2  came with Kubernetes 1.34\n"
            "     1  take a long time: add --slow");
}

TEST(CleanUp, KnowsRunsByTheirMark) {
  Random random(1);
  const std::string mark = conformance::DrawMark(random);
  EXPECT_EQ(conformance::MarkIn(mark + "-kp-5h2k9sbd"), mark);
  for (const char* name : {"kubeproof", "kubeproof-system-a", "kubeproof-7x2kfq", "my-kubeproof-7x2kfq-a", "default",
                           "kubeproof-245678-build", "kubeproof-prdcts-a"}) {
    EXPECT_EQ(conformance::MarkIn(name), "") << name;
  }
}

TEST(CleanUp, SparesAClusterThatIsCalledLikeARun) {
  fixtures::SimCluster cluster({.seed = 1, .nodes = 0});
  ASSERT_TRUE(cluster.AwaitReady(30s));
  conformance::Context t(cluster, "clean-up", 1);
  const auto make = [&](const client::Resource& resource, const std::string& name) {
    t.MustCreate(resource, api::Obj({{"metadata", api::Obj({{"name", name}})}}));
  };
  make(client::kNodes, "kubeproof-x7k2qd-worker");
  const api::Value kubelet = api::Obj({{"nodeInfo", api::Obj({{"kubeletVersion", "v1.37.0"}})}});
  t.Must(t.Patch(client::kNodes, "kubeproof-x7k2qd-worker", client::PatchType::kMerge, api::Obj({{"status", kubelet}}),
                 "status"),
         "a kubelet says that it is there");
  make(client::kNamespaces, "kubeproof-x7k2qd-shop");
  make(client::kNamespaces, "kubeproof-b4n5lt-kp-a");
  const api::Value label = api::Obj({{conformance::kRunLabel, "kubeproof-x7k2qd"}});
  t.MustCreate(client::kNamespaces, api::Obj({{"metadata", api::Obj({{"name", "renamed"}, {"labels", label}})}}));
  for (const char* mark : {"kubeproof-x7k2qd", "kubeproof-b4n5lt"}) {
    const auto end = conformance::RemoveEndedRuns(cluster, mark, conformance::kTimeToGo, [] { return false; });
    EXPECT_TRUE(end.ok() && end->left.empty()) << end.status().ToString();
  }
  EXPECT_TRUE(t.Get(client::kNodes, "kubeproof-x7k2qd-worker").ok());
  EXPECT_TRUE(t.MustGet(client::kNamespaces, "kubeproof-x7k2qd-shop")["metadata"]["deletionTimestamp"].is_null());
  EXPECT_FALSE(t.Get(client::kNamespaces, "kubeproof-b4n5lt-kp-a").ok());
  EXPECT_FALSE(t.Get(client::kNamespaces, "renamed").ok()) << "it has the label of a run";
}

TEST(ConformOptions, RerunFailedTakesAFolderOrTheLatest) {
  EXPECT_EQ(Parse({"--rerun-failed"})->rerun_from, "runs/latest");
  EXPECT_EQ(Parse({"--rerun-failed=x"})->rerun_from, "x");
  EXPECT_EQ(Parse({})->rerun_from, "");
}

TEST(ConformOptions, SayInOneLineWhatIsWrong) {
  struct {
    std::vector<std::string> arguments;
    std::string error;
  } cases[] = {
      {{"--colour"}, "unknown flag --colour"},
      {{"--tls", "maybe"}, "--tls: expected drawn, always or never, got \"maybe\""},
      {{"--log-level", "loud"}, "--log-level: expected debug, info, warning or error, got \"loud\""},
      {{"--backend", "moon"}, "--backend: expected sim, process, remote or both, got \"moon\""},
      {{"--context", "c", "--backend", "sim"}, "--context works only with --backend remote"},
      {{"--clean-up"}, "--clean-up works only with --kubeconfig"},
      {{"--kubeconfig", "f", "--clean-up=mine"},
       "--clean-up: expected the name of a run, such as kubeproof-7x2kfq, got \"mine\""},
      {{"--kubeconfig", "f", "--clean-up="},
       "--clean-up: expected the name of a run, such as kubeproof-7x2kfq, got \"\""},
      {{"--backend", "sim", "--kubeconfig", "f"}, "--kubeconfig works only with --backend remote"},
      {{"--kubeconfig", "f", "--faults"},
       "--faults kills, pauses and partitions parts of your cluster; add --allow-disruptive to consent, or --dry-run "
       "to see these faults"},
      {{"--kubeconfig", "f", "--namespace-labels", "a"}, "--namespace-labels: expected KEY=VALUE, got \"a\""},
      {{"--require-add-ons", "ingress"}, "--require-add-ons works only with --kubeconfig"},
      {{"--kubeconfig", "f", "--require-add-ons", "dns"},
       "--require-add-ons: expected some of default-storage-class, ingress, load-balancer, metrics-api, "
       "network-policies, got \"dns\""},
      {{"--fresh-namespaces"}, "--fresh-namespaces works only with --kubeconfig"},
      {{"--namespace-labels", "a=b"}, "--namespace-labels works only with --kubeconfig"},
      {{"--seed", "-1"}, "--seed: expected a number, got \"-1\""},
      {{"--seeds", "0"}, "--seeds: expected at least 1"},
      {{"--shard", "3/2"}, "--shard: shard '3/2' must be I/N with 1 <= I <= N"},
      {{"--timeout", "soon"}, "--timeout: expected a duration such as 90s, got \"soon\""},
      {{"--profile", "mine"}, "--profile: expected roadmap or upstream, got \"mine\""},
      {{"--check-determinism"}, "--check-determinism works only with --backend sim"},
      {{"--etcd-endpoints", "h:1"}, "--etcd-endpoints works only with --area store"},
      {{"--etcd", "/usr/bin/etcd"}, "--etcd works only with --area store"},
      {{"--etcd", "e", "--etcd-endpoints", "h:1"}, "--etcd-endpoints and --etcd cannot be used together"},
      {{"--etcd", "e", "--area", "store", "--backend", "sim"}, "--etcd works only with --backend process"},
      {{"--etcd-endpoints", "h"}, "--etcd-endpoints: expected http(s)://host:port, got \"h\""},
      {{"--etcd-endpoints", "https://h:1,h:2"}, "--etcd-endpoints: cannot mix http and https URLs"},
      {{"--etcd-endpoints", "https://h:1"}, "--etcd-cafile: required for https endpoints"},
      {{"--etcd-endpoints", "h:1", "--etcd-cafile", "f"}, "--etcd-endpoints: expected https:// URLs"},
      {{"--etcd-endpoints", "https://h:1", "--etcd-cafile", "/no"}, "--etcd-cafile: cannot read /no"},
  };
  for (const auto& c : cases) EXPECT_EQ(Parse(c.arguments).status().message(), c.error);
}

class FakeHost : public conformance::BackendHost {
 public:
  FakeHost() : conformance::BackendHost(Backend::kSim, Parse({})->shape) {}
  conformance::Capabilities Offers(const Entry&) const override { return {{"nodes", 3}}; }
  conformance::JobReport Run(const conformance::Job& job, const Entry&) override {
    conformance::JobReport report = conformance::ResultOf(job);
    report.result.outcome = Outcome::kPass;
    report.spare_namespace = "spare";
    report.disturbances = {{Time(1s), Time(2s)}};
    report.lost_recovery = "etcd\nis down";
    return report;
  }
};

conformance::Plan PlanOf(const Entry& entry, const std::vector<Behaviour>& behaviours,
                         conformance::SeedRange seeds = {}) {
  static conformance::Hosts hosts;
  if (hosts.empty()) hosts.push_back(std::make_unique<FakeHost>());
  return conformance::MakePlan({&entry}, behaviours, hosts, seeds);
}

TEST(ConformPlan, IsEveryTestWithEverySeed) {
  const Entry entry{.id = "a/b/c", .runs_on = {"sim"}};
  const conformance::Plan plan =
      PlanOf(entry, {{.id = "a/b/c"}, {.id = "a/b/c", .variant = "again"}, {.id = "a/b/d"}}, {5, 2});
  std::vector<std::string> jobs;
  for (size_t index = 0; index < plan.size(); ++index) {
    const conformance::PlannedJob planned = plan.At(index);
    jobs.push_back(planned.job.behaviour.name() + " " + std::to_string(planned.job.seed));
  }
  EXPECT_THAT(jobs, ElementsAre("a/b/c 5", "a/b/c#again 5", "a/b/c 6", "a/b/c#again 6"));
  EXPECT_EQ(plan.At(2).job.recipe, "kubeproof conform --backend sim --id a/b/c --seed 6");
}

TEST(ConformPlan, SettlesWhatNeedsNoRun) {
  const Entry elsewhere{.id = "a/b/c", .runs_on = {"process"}};
  EXPECT_EQ(PlanOf(elsewhere, {{.id = "a/b/c"}}).settled.at(0).outcome, Outcome::kNotApplicable);
  const Entry demanding{.id = "a/b/c", .needs = {{"nodes", 4}}, .runs_on = {"sim"}};
  EXPECT_EQ(PlanOf(demanding, {{.id = "a/b/c"}}).settled.at(0).message, "needs nodes>=4");
  const Entry untested{.id = "a/b/c", .runs_on = {"sim"}, .untested = "no time"};
  EXPECT_EQ(PlanOf(untested, {}).settled.at(0).outcome, Outcome::kSkipped);
}

TEST(KeptWorlds, AreReadLineByLine) {
  const auto worlds = conformance::ParseWorlds("# why\na/b/c 21  # lost a pod\n\na/b/d 7\n");
  ASSERT_TRUE(worlds.ok()) << worlds.status().ToString();
  ASSERT_EQ(worlds->size(), 2u);
  EXPECT_FALSE(conformance::ParseWorlds("# none\n").ok()) << "it would be all of them";
  EXPECT_EQ((*worlds)[0].id + " " + std::to_string((*worlds)[0].seed), "a/b/c 21");
  for (const char* bad : {"a/b/c", "a/b/c x", "a/b/c -1"}) {
    EXPECT_EQ(conformance::ParseWorlds(std::string("\n") + bad).status().message(),
              "line 2: expected ID SEED, got \"" + std::string(bad) + "\"");
  }
}

TEST(KeptWorlds, RunWithTheirOwnSeedsAlone) {
  static conformance::Hosts hosts;
  if (hosts.empty()) hosts.push_back(std::make_unique<FakeHost>());
  const Entry entry{.id = "a/b/c", .runs_on = {"sim"}};
  const conformance::Plan plan =
      conformance::PlanWorlds({{"a/b/c", 21}, {"a/b/c", 23}, {"a/b/d", 1}}, {&entry}, {{.id = "a/b/c"}}, hosts);
  ASSERT_EQ(plan.jobs.size(), 2u);
  EXPECT_EQ(plan.jobs[0].job.seed, 21u);
  EXPECT_EQ(plan.jobs[1].job.seed, 23u);
}

const conformance::Job kJob{.behaviour = {.id = "a/b/c"}, .backend = "sim", .seed = 4, .recipe = "again"};

TEST(JobResults, AResultCrossesThePipe) {
  FakeHost host;
  const Entry entry;
  const conformance::JobReport ended =
      conformance::ReportOfEnd(kJob, {.kind = fixtures::JobEnd::Kind::kDone,
                                      .output = conformance::RunAndPrint({kJob, &entry, &host}),
                                      .duration = 3ms});
  EXPECT_EQ(ended.spare_namespace, "spare");
  EXPECT_THAT(ended.disturbances, ElementsAre(std::pair(Time(1s), Time(2s))));
  EXPECT_EQ(ended.lost_recovery, "etcd\nis down");
  EXPECT_TRUE(ended.result.timeline.empty());
  EXPECT_FALSE(ended.crashed);
  EXPECT_EQ(ended.result.outcome, Outcome::kPass);
  EXPECT_EQ(ended.result.duration, 3ms);
}

TEST(JobResults, AJobWithoutResultFailedWithItsLastWords) {
  const conformance::JobReport ended = conformance::ReportOfEnd(
      kJob, {.kind = fixtures::JobEnd::Kind::kCrashed, .reason = "SIGSEGV", .stderr_tail = "ouch"});
  EXPECT_TRUE(ended.crashed);
  EXPECT_EQ(ended.result.outcome, Outcome::kFail);
  EXPECT_EQ(ended.result.message, "crashed: SIGSEGV\nouch");
  EXPECT_EQ(ended.result.seed, 4u);
  EXPECT_THAT(conformance::ReportOfEnd(kJob, {.kind = fixtures::JobEnd::Kind::kDone, .output = "{"}).result.message,
              HasSubstr("truncated"));
}

TEST(Progress, CountsJobsAndFailures) {
  const Time start{};
  conformance::Progress progress(false, start);
  progress.Expect(6);
  progress.Ended(false, start + 1s);
  progress.Ended(true, start + 2s);
  EXPECT_EQ(progress.Line(start + 2s), "[2/6] 1 failed, 2s");
}

TEST(FaultTally, CountsTestsThatAFaultBit) {
  conformance::FaultTally tally;
  EXPECT_EQ(tally.Table(), "");
  reports::TestResult result;
  result.timeline = {{{}, std::string(conformance::kFaultsInjected), "kill", "2"},
                     {{}, std::string(conformance::kFaultEffects), "crashes", "1"},
                     {{}, std::string(conformance::kFaultsBit), "kill", "1"}};
  tally.Count(result);
  result.timeline.pop_back();
  tally.Count(result);
  EXPECT_THAT(tally.Table(), HasSubstr("kill                            4 in 100%        1 in  50%"));
  EXPECT_THAT(tally.Table(), HasSubstr("crashes                         2 in 100%"));
}

TEST(Mutants, NameTestsThatExist) {
  for (const chaos::Mutant& mutant : chaos::BuiltinMutants()) {
    for (const std::string& id : mutant.by) {
      EXPECT_TRUE(conformance::BuiltinCatalogue().entries.contains(id)) << mutant.name << ": " << id;
    }
    for (const std::string& id : mutant.properties) {
      EXPECT_NE(properties::FindProperty(id), nullptr) << mutant.name << ": " << id;
    }
    if (mutant.component == "drawn") continue;  // nobody knows yet who notices it
    EXPECT_FALSE(mutant.by.empty() && mutant.properties.empty()) << mutant.name << " names nothing that notices it";
  }
}

TEST(KillMatrix, SurvivesItsFile) {
  conformance::KillMatrix matrix;
  matrix.rows.push_back({"m", "raft", "breaks it", true, true, {"a/b/c"}, {"d/e/f"}, {"g/h/i"}, {"j/k/l"}, 7});
  const auto read = conformance::ParseKillMatrix(conformance::PrintKillMatrixJson(matrix));
  ASSERT_TRUE(read.ok());
  EXPECT_EQ(conformance::PrintKillMatrixJson(*read), conformance::PrintKillMatrixJson(matrix));
  EXPECT_THAT(conformance::Killers(*read), ElementsAre("a/b/c"));
  EXPECT_FALSE(conformance::ParseKillMatrix("[]").ok());
}

TEST(KillMatrix, NamesWhatNoMutantFails) {
  conformance::KillMatrix matrix;
  const std::vector<std::string> all = conformance::Unproven(matrix);
  ASSERT_FALSE(all.empty());
  matrix.rows.push_back({.name = "m", .killed = true, .by = {all[0]}});
  EXPECT_EQ(conformance::Unproven(matrix), std::vector<std::string>(all.begin() + 1, all.end()));
}

TEST(KillMatrix, AMutantIsAsExpectedWhenAllThatIsNamedNoticesAndFaultsAreNeeded) {
  const conformance::MutantRow good{.killed = true, .by = {"a"}};
  EXPECT_TRUE(good.AsExpected());
  EXPECT_FALSE(conformance::MutantRow{}.AsExpected());
  conformance::MutantRow idle = good;
  idle.idle = {"b"};
  EXPECT_FALSE(idle.AsExpected());
  conformance::MutantRow plain = good;
  plain.without_faults = {"a"};
  EXPECT_FALSE(plain.AsExpected());
}

// What the catalogue says of nodes that cannot get the test image.
TEST(RegisteredNodes, AreEnoughWithoutTheTestImage) {
  const auto host = conformance::MakeSimHost({});
  int tests = 0;
  for (const Behaviour& behaviour : conformance::RegisteredBehaviours()) {
    const Entry& entry = conformance::BuiltinCatalogue().entries.find(behaviour.id)->second;
    if (conformance::Needed(entry, "registered-nodes") == 0) continue;
    ++tests;
    const reports::TestResult result =
        host->Run({.behaviour = behaviour, .backend = "sim", .settings = {.image = {.name = "kubeproof/missing:v1"}}},
                  entry)
            .result;
    EXPECT_EQ(result.outcome, Outcome::kPass) << behaviour.name() << ": " << result.message;
  }
  EXPECT_GT(tests, 0);
}

TEST(LeftOut, NamesTheWaysToTheTestImage) {
  EXPECT_THAT(conformance::LeftOut({{.id = "a/b/c", .reason = reports::Reason::kNoImage}}),
              HasSubstr("kubeproof image push"));
  EXPECT_THAT(conformance::LeftOut({{.id = "a/b/c", .reason = reports::Reason::kCapability, .lacking = "dns"}}),
              testing::Not(HasSubstr("image")));
}

}  // namespace
}  // namespace kp::cli
