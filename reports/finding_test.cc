#include "reports/finding.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reports/render.h"
#include "reports/replay_command.h"
#include "reports/run_findings.h"
#include "reports/sarif.h"
#include "reports/terminal.h"

namespace kp::reports {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

Finding WrongPort(const std::string& name = "web") {
  return {.rule = "differs",
          .object = "Service/" + name,
          .field = "spec.ports[http].port",
          .expected = "8080",
          .actual = "80",
          .check = "upgrade",
          .location = {"charts/shop/service.yaml", 7},
          .result = "audit/upgrade"};
}

RunRecord RunWith(Findings findings) {
  RunRecord run{.claim = Claim("it holds").Needs("checks ran", {.count = 2}), .findings = std::move(findings)};
  run.results.push_back({.id = "audit/upgrade", .outcome = Outcome::kFail});
  return run;
}

Acceptance Accepting(std::string_view text, bool allows_patterns = false) {
  return Acceptance::Parse(text, {*ParseRfc3339("2027-07-01T12:00:00Z"), allows_patterns}).value();
}

Verdict Tolerated(RunRecord run, std::string_view accepted, const Findings& baseline = {}) {
  Acceptance acceptance = Accepting(accepted);
  Tolerate(run, acceptance, BaselineEntries(baseline));
  return VerdictOf(run);
}

TEST(Finding, RendersItsValuesAndDerivesASignatureWithoutThem) {
  EXPECT_EQ(Sentence(WrongPort()), "Service/web: spec.ports[http].port is 80, not 8080");
  EXPECT_EQ(Signature(WrongPort()), "differs Service spec.ports[].port");
}

TEST(Finding, RewordingChangesNeitherGroupsNorAcceptanceNorBaselines) {
  Finding reworded = WrongPort();
  reworded.message = "it listens elsewhere";
  EXPECT_EQ(GroupByCause({WrongPort("db"), reworded}).size(), 1);
  EXPECT_TRUE(Tolerated(RunWith({reworded}), Acceptance::EntryFor(WrongPort())).passed());
  EXPECT_TRUE(Tolerated(RunWith({reworded}), "", {WrongPort()}).passed());
}

TEST(Finding, SurvivesResultsJson) {
  Finding full = WrongPort();
  full.evidence = {"one", "two"};
  full.message = full.cause = full.fix = full.patch = full.replay = "text";
  const Findings findings = {full, {.rule = "slow", .severity = Severity::kRisk, .accepted = "known"}};
  EXPECT_EQ(ParseJson(RenderJson(RunWith(findings)))->findings, findings);
}

TEST(Acceptance, NeedsEveryKeyToMatch) {
  for (const std::string key : {"object", "field", "check", "file"}) {
    EXPECT_TRUE(Tolerated(RunWith({WrongPort()}), "- {finding: diff*, reason: r, " + key + ": '*e*'}").passed()) << key;
    EXPECT_TRUE(Tolerated(RunWith({WrongPort()}), "- {finding: diff*, reason: r, " + key + ": x*}").failed()) << key;
  }
  EXPECT_TRUE(Tolerated(RunWith({WrongPort()}), "- {finding: diff, reason: r}").failed());
}

TEST(Acceptance, EndsAfterItsLastDay) {
  EXPECT_TRUE(Tolerated(RunWith({WrongPort()}), "- {finding: differs, reason: r, until: 2027-07-01}").passed());
  const std::string expired = "- {finding: differs, reason: r, until: 2027-06-30}";
  EXPECT_TRUE(Tolerated(RunWith({WrongPort()}), expired).failed());
  EXPECT_THAT(Accepting(expired).Warnings(), ElementsAre("differs was accepted only until 2027-06-30"));
}

TEST(Acceptance, RefusesMistakesAlsoWherePatternsAreAllowed) {
  for (const char* text : {"- finding: a", "- {finding: a, reason: r, until: 2027-02-30}", "finding: a\nreason: r",
                           "- finding: a\n  reason: r\n  objects: b", "- finding: [a\n  reason: r"}) {
    EXPECT_EQ(Acceptance::Parse(text, {.allows_patterns = true}).status().code(), Code::kInvalidArgument) << text;
  }
}

TEST(Acceptance, RefusesAnEntryThatAcceptsEverything) {
  for (const std::string keys : {"finding: '*'", "finding: ' ** '", "finding: '*', until: 2027-07-01",
                                 "finding: '*', object: '*', field: '*', check: '*', file: '**'"}) {
    EXPECT_THAT(Acceptance::Parse("- {reason: r, " + keys + "}", {}).status().message(), HasSubstr("every finding"));
  }
  for (const std::string key : {"object", "field", "check", "file"}) {
    EXPECT_TRUE(Tolerated(RunWith({WrongPort()}), "- {finding: '*', reason: r, " + key + ": '*e*'}").passed()) << key;
  }
}

TEST(Acceptance, WarnsOfAPatternOfEarlierOperatorHuntsThatAcceptsEverything) {
  Acceptance acceptance = Accepting("*\n", true);
  Finding finding = WrongPort();
  acceptance.Mark(finding);
  EXPECT_FALSE(finding.fails());
  EXPECT_THAT(acceptance.Warnings(), ElementsAre(HasSubstr("every finding")));
}

TEST(Acceptance, ReadsThePatternsOfEarlierOperatorHunts) {
  EXPECT_NE(Accepting("# ports\nweb: spec.*is 80\n", true).ReasonFor(WrongPort()), "");
  EXPECT_EQ(Accepting("# ports\nweb: spec.*is 80\n", true).ReasonFor(WrongPort("db")), "");
}

TEST(Tolerate, LeavesWhatNoAcceptedFindingExplains) {
  const std::string web = "- {finding: differs, object: service/web, reason: r}";
  EXPECT_TRUE(Tolerated(RunWith({WrongPort(), WrongPort("db")}), web).failed());
  RunRecord run = RunWith({WrongPort()});
  run.results.push_back({.id = "audit/drain", .outcome = Outcome::kFail});
  EXPECT_TRUE(Tolerated(run, web).failed());
  run = RunWith({WrongPort()});
  EXPECT_TRUE(Tolerated((run.claim.Refute(Sentence(WrongPort())), run), web).passed());
  EXPECT_TRUE(Tolerated((run.claim.Refute("it crashed"), run), web).failed());
}

TEST(Tolerate, ExpectsAResultToFailOnlyIfAllOfItsFindingsAreAccepted) {
  RunRecord run = RunWith({WrongPort("db"), WrongPort()});
  Acceptance one = Accepting("- {finding: differs, object: Service/web, reason: r}");
  Tolerate(run, one, {});
  EXPECT_EQ(run.results[0].outcome, Outcome::kFail);
  Acceptance both = Accepting("- {finding: differs, reason: r}");
  Tolerate(run, both, {});
  EXPECT_EQ(run.results[0].outcome, Outcome::kExpectedFailure);
}

TEST(Tolerate, CreatesNoEvidence) {
  RunRecord run = RunWith({WrongPort()});
  run.claim.Needs("faults had an effect", {.count = 0});
  EXPECT_EQ(Tolerated(run, "- {finding: differs, reason: r}").exit_code(), 4);
}

TEST(Tolerate, LetsNoRunWithAMutantPass) {
  RunRecord run = RunWith({WrongPort()});
  run.mutant = "bind-twice";
  EXPECT_TRUE(Tolerated(run, "- {finding: differs, reason: r}").failed());
  EXPECT_TRUE(Tolerated(run, "", {WrongPort()}).failed());
}

TEST(Tolerate, AcceptsAResultOnlyOnItsOwnBackend) {
  RunRecord run = RunWith({});
  run.results = {{.id = "a/b", .backend = "sim", .outcome = Outcome::kFail},
                 {.id = "a/b", .backend = "process", .outcome = Outcome::kFail}};
  EXPECT_TRUE(Tolerated(run, "- {finding: a/b, check: sim, reason: r}").failed());
  EXPECT_TRUE(Tolerated(run, "- {finding: a/b, reason: r}").passed());
}

TEST(Acceptance, SkipsAnExpiredEntry) {
  const std::string both = "[{finding: differs, reason: old, until: 2027-06-30}, {finding: differs, reason: new}]";
  EXPECT_EQ(Accepting(both).ReasonFor(WrongPort()), "new");
}

TEST(Baseline, HasNoPatterns) {
  EXPECT_TRUE(Tolerated(RunWith({WrongPort("*")}), "", {WrongPort("*")}).passed());
  EXPECT_TRUE(Tolerated(RunWith({WrongPort("web")}), "", {WrongPort("*")}).failed());
  EXPECT_TRUE(Tolerated(RunWith({WrongPort("web")}), "", {WrongPort("WEB")}).failed());
}

TEST(Baseline, ExcusesOnlyTheSameFailure) {
  EXPECT_TRUE(Tolerated(RunWith({WrongPort("db")}), "", {WrongPort()}).failed());
  Finding earlier = WrongPort();
  earlier.accepted = "by an entry that is gone";
  EXPECT_TRUE(Tolerated(RunWith({WrongPort()}), "", {earlier}).failed());
  const Finding vague{.rule = "crash", .message = "SIGSEGV", .result = "audit/upgrade"};
  EXPECT_TRUE(Tolerated(RunWith({vague}), "", {vague}).passed());
  EXPECT_TRUE(
      Tolerated(RunWith({vague}), "", {{.rule = "crash", .message = "SIGBUS", .result = vague.result}}).failed());
}

TEST(Terminal, ShowsCausesWorstFirstAndThenLimits) {
  Finding failure = WrongPort();
  failure.fix = "Use the container's port.";
  failure.patch = "spec:\n  ports: []\n";
  failure.replay = "kubeproof audit shop";
  RunRecord run =
      RunWith({{.rule = "slow", .severity = Severity::kRisk, .message = "it is slow"}, failure, WrongPort("db")});
  run.claim.Limit("not checked: drain");
  EXPECT_EQ(RenderTerminal(run, {}), R"(  FAIL   upgrade: Service/web: spec.ports[http].port is 80, not 8080 [differs]
         at charts/shop/service.yaml:7
         also upgrade: Service/db: spec.ports[http].port is 80, not 8080 [differs]
         fix: Use the container's port.
           spec:
             ports: []
         replay: kubeproof audit shop
  risk   it is slow [slow]
  limit  not checked: drain
)");
}

TEST(Terminal, HasAVerdictLineThatFitsAndShowsTheRestAbove) {
  for (size_t length = 1; length < 300; ++length) {
    RunRecord run{.claim = Claim("it holds").Doubt(std::string(length, 'a')).Doubt(std::string(40, 'b') + "\nc")};
    EXPECT_LE(VerdictLine(VerdictOf(run)).size(), kLongestVerdictLine);
    EXPECT_THAT(RenderTerminal(run, {}), HasSubstr("doubt  " + std::string(length, 'a') + "\n"));
  }
}

TEST(Terminal, WrapsProseButNotCommandsOnAScreen) {
  const Finding finding{.rule = "r",
                        .message = "one two three four five six seven eight",
                        .fix = "Do it.",
                        .replay = "kubeproof one two three four five six"};
  EXPECT_EQ(RenderTerminal({.findings = {finding}}, {.has_colour = true, .columns = 40}),
            "  \033[1;31mFAIL\033[0m   one two three four five six\n"
            "         seven eight [r]\n"
            "         \033[1;36mfix:\033[0m Do it.\n"
            "         replay: kubeproof one two three four five six\n");
}

TEST(Terminal, EscapesControlCharactersOfEveryField) {
  const std::string bad = "\033[2J";
  const Finding finding{bad, Severity::kFailure, bad, bad, bad, bad, bad, {bad, 1}, bad, {bad}, bad, bad, bad, bad};
  const RunRecord run = RunWith({finding});
  EXPECT_EQ((RenderTerminal(run, {}) + VerdictLine(VerdictOf(run))).find('\033'), std::string::npos);
}

TEST(Sarif, HasPathsFromTheRootAndOneResultForEachIdentity) {
  const SarifOptions options{.root = "/repo", .directory = "/repo/deploy"};
  const api::Value sarif = api::ParseJson(RenderSarif({WrongPort(), WrongPort(), {.rule = "a/b"}}, options)).value();
  const api::Value results = sarif["runs"].items()[0]["results"];
  ASSERT_EQ(results.items().size(), 2);
  EXPECT_THAT(api::ToJson(results.items()[0]), HasSubstr(R"("uri":"deploy/charts/shop/service.yaml")"));
  EXPECT_THAT(api::ToJson(results.items()[1]), HasSubstr("logicalLocations"));
}

TEST(ReplayWords, ReadsWhatShellLineWritesAndNothingThatNeedsAShell) {
  const std::vector<std::string> words = {"kubeproof", "it's", "", "a b", "$HOME"};
  EXPECT_EQ(ReplayWords(ShellLine(words) + " --out x --out=y"), words);
  for (const char* line : {"", "sh -c x", "kubeproof a; b", "kubeproof $(b)", "kubeproof 'a", "A=b kubeproof"}) {
    EXPECT_EQ(ReplayWords(line), std::nullopt) << line;
  }
}

}  // namespace
}  // namespace kp::reports
