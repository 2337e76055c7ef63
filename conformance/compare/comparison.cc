#include "conformance/compare/comparison.h"

#include "conformance/compare/api_servers.h"
#include "conformance/compare/comparison_claim.h"
#include "conformance/compare/field_report.h"
#include "conformance/compare/find_kinds.h"
#include "conformance/compare/side_by_side.h"
#include "fixtures/backends/kubeconfig/kubeconfig_files.h"
#include "properties/requests/draw.h"
#include "properties/requests/namespace_removal.h"
#include "reference/base/strings.h"
#include "reports/history_claim.h"
#include "reports/verdict.h"

namespace kp::conformance {
namespace {

using api::Value;
using requests::Both;

// The inputs that both modes share.
struct ComparisonSetup {
  const ComparisonOptions& options;
  reports::Acceptance& accepted;
  ComparisonObserver& observer;
  requests::Servers& servers;
  Both<std::string> namespaces;
};

struct ComparisonOutcome {
  reports::Claim claim;
  reports::Findings differences;
  Value details = Value::EmptyObject();
  Both<std::string> versions;
  std::string broken;  // why a server could not be compared to the end
  bool is_stopped = false;
};

Result<std::unique_ptr<ApiServers>> ConnectBoth(runtime::posix::PosixEnv& env, const Both<ComparedServer>& wanted) {
  Both<ApiServer> servers;
  for (size_t side : {0, 1}) {
    const ComparedServer& server = wanted[side];
    const auto log_in = [&] { return fixtures::ReadKubeconfig(env.disk(), server.kubeconfig, server.context); };
    Result<client::KubeClientOptions> read = log_in();
    if (!read.ok()) return Status(read.status().code(), AboutFile(server.kubeconfig, read.status()));
    servers[side] = {server.name, *std::move(read), log_in};
  }
  return ApiServers::Create(env, std::move(servers));
}

void AwaitNamespaces(const ComparisonSetup& setup) {
  Both<std::string> kept;
  for (size_t side : {0, 1}) kept[side] = setup.options.servers[side].is_temporary ? "" : setup.namespaces[side];
  const Both<std::string> left =
      requests::AwaitRemoval(setup.servers, kept, [&] { return setup.observer.IsStopped(); });
  for (size_t side : {0, 1}) {
    if (left[side].empty()) continue;
    setup.observer.OnLeftOver("warning: namespace " + kept[side] + " is left on " + setup.servers.Name(side) + ": " +
                              left[side]);
  }
}

Result<ComparisonOutcome> CompareFields(const ComparisonSetup& setup) {
  ComparisonObserver& observer = setup.observer;
  requests::SweepOptions options = setup.options.fields;
  options.namespaces = setup.namespaces;
  options.stopped = [&] { return observer.IsStopped(); };
  options.on_progress = [&] { observer.OnProgress(); };
  observer.OnPlanned(2 * static_cast<int>(options.objects.size()));
  FieldReport report{.servers = {setup.servers.Name(0), setup.servers.Name(1)},
                     .versions = VersionsOf(setup.servers),
                     .sweep = requests::SweepFields(setup.servers, options),
                     .command_of = [&](const requests::Trial& trial) { return observer.DescribeRepetition(trial); }};
  const requests::SweepResult& sweep = report.sweep;
  // A stop during the wait for the namespaces ends only the wait.
  ComparisonOutcome outcome{.versions = report.versions, .broken = sweep.broken, .is_stopped = observer.IsStopped()};
  for (requests::DifferenceGroup& group : sweep.agreement.groups()) {
    const std::string reason = ExplainSignature(setup.options.known, setup.accepted, DifferenceWith(group.signature));
    if (reason.empty()) {
      outcome.differences.push_back(
          DifferenceWith(group.signature, ShowGroup(group), report.command_of(group.examples.front().trial)));
      report.differences.push_back(std::move(group));
    } else {
      report.known[reason] += group.examples.size();
    }
  }
  outcome.claim = ClaimOf(report, options);
  outcome.details = ToValue(report);

  const requests::AgreementFigures& figures = sweep.agreement.figures();
  const bool has_compared = figures.requests > 0 || figures.controllers.total > 0;
  const bool has_ended = outcome.is_stopped || !sweep.broken.empty() || !outcome.differences.empty();
  const bool is_field_unknown = !has_ended && options.field != "*" && figures.requests > 0 && !sweep.is_field_known;
  const bool has_summary = !is_field_unknown && (has_compared || sweep.broken.empty());
  observer.OnCompared(has_summary ? ShowFieldReport(report) : "", is_field_unknown ? Value() : outcome.details);
  for (const std::string& left : sweep.left) observer.OnLeftOver(left);
  if (sweep.left.empty() && sweep.broken.empty()) AwaitNamespaces(setup);
  if (is_field_unknown)
    return Status(Code::kInvalidArgument,
                  Quote(options.field) + " matches no field in the selected objects and phases");
  if (!has_ended && !has_compared) return Status(Code::kUnavailable, "nothing could be compared");
  return outcome;
}

requests::Tally PlaySequences(const ComparisonSetup& setup, requests::Player& player, bool is_same_kind, int seeds) {
  if (Status begun = player.Begin(); !begun.ok()) return {.broken = begun.message()};
  const SequenceOptions& wanted = setup.options.sequences;
  const auto draw = [&](uint64_t seed) {
    const requests::Sequence whole =
        wanted.sequence.empty()
            ? requests::Draw(seed, {wanted.steps, is_same_kind, player.collected(), wanted.manifest})
            : wanted.sequence;
    requests::Sequence some;
    for (size_t index : wanted.only) some.push_back(whole.at(index));
    return wanted.only.empty() ? whole : some;
  };
  ComparisonObserver& observer = setup.observer;
  observer.OnPlanned(seeds);
  return requests::Compare(player, {.seed = static_cast<uint64_t>(wanted.seed),
                                    .seeds = seeds,
                                    .draw = draw,
                                    .stopped = [&] { return observer.IsStopped(); },
                                    .on_finding = [&](const auto& found) { observer.OnDifference(found.signature); },
                                    .on_sequence = [&](const requests::Tally&) { observer.OnProgress(); }});
}

Result<ComparisonOutcome> CompareSequences(const ComparisonSetup& setup) {
  const SequenceOptions& wanted = setup.options.sequences;
  ComparisonObserver& observer = setup.observer;
  const bool is_chosen = !wanted.only.empty() || !wanted.sequence.empty();
  const SequencePlan plan{.sequences = is_chosen ? 1 : wanted.seeds, .is_chosen = is_chosen};
  const auto subjects = FindKinds(setup.servers, {wanted.kinds, wanted.manifest, setup.namespaces});
  if (observer.IsStopped()) return ComparisonOutcome{.claim = ClaimOf(requests::Tally(), plan), .is_stopped = true};
  if (!subjects.ok()) return Status(Code::kUnavailable, subjects.status().message());
  const Comparison comparison{{setup.servers.Name(0), setup.servers.Name(1)}, VersionsOf(setup.servers), *subjects};
  requests::Player player(setup.servers, *subjects, [&](const requests::Exchange& exchange) {
    return ExplainExchange(setup.options.known, setup.accepted, exchange);
  });
  const requests::Tally tally = PlaySequences(setup, player, (*subjects)[0].SameKind((*subjects)[1]), plan.sequences);
  const Both<std::string> left = player.End();

  const auto command_of = [&](const requests::Reproducer& found) { return observer.DescribeRepetition(found); };
  ComparisonOutcome outcome{.claim = ClaimOf(tally, plan),
                            .details = ToValue(tally, comparison, command_of),
                            .versions = comparison.versions,
                            .broken = tally.broken,
                            .is_stopped = observer.IsStopped()};
  for (const requests::Reproducer& found : tally.findings)
    outcome.differences.push_back(DifferenceWith(found.signature, ShowFinding(found, comparison), command_of(found)));
  observer.OnCompared(tally.broken.empty() || tally.sequences > 0 ? ShowSummary(tally, comparison) : "",
                      outcome.details);
  for (size_t side : {0, 1}) {
    if (left[side].empty()) continue;
    observer.OnLeftOver("namespace " + setup.namespaces[side] + " may be left on " + setup.servers.Name(side) + ": " +
                        left[side] + "; `kubectl delete namespace -l " + std::string(requests::kComparisonLabel) +
                        "` removes it");
  }
  return outcome;
}

// Adds the differences to a record that has its claim and its one result.
void AddDifferences(reports::RunRecord& run, reports::Findings differences) {
  reports::TestResult& result = run.results.back();
  reports::Claim refuted = run.claim;
  for (reports::Finding& finding : differences) {
    finding.result = result.id;
    refuted.Refute(finding.message);
  }
  run.findings = std::move(differences);
  result.message.clear();
  reports::Settle(result, refuted);
}

}  // namespace

Result<ComparisonResult> CompareServers(runtime::posix::PosixEnv& env, const ComparisonOptions& options,
                                        reports::Acceptance& accepted, reports::RunRecord run,
                                        ComparisonObserver& observer) {
  const auto servers = ConnectBoth(env, options.servers);
  if (!servers.ok()) return Status(Code::kUnavailable, servers.status().message());
  // The namespaces differ, because both servers may belong to one cluster.
  const std::string ns = "kubeproof-compare-" + env.random().NameSuffix(6);
  const ComparisonSetup setup{options, accepted, observer, **servers, {ns + "-1", ns + "-2"}};
  const bool changes_fields = !options.fields.objects.empty();
  Result<ComparisonOutcome> outcome = changes_fields ? CompareFields(setup) : CompareSequences(setup);
  if (!outcome.ok()) return outcome.status();

  if (outcome->is_stopped) {
    run.aborted = "interrupted";
    outcome->claim.Doubt("the run ended early: interrupted");
  } else if (!outcome->broken.empty() && outcome->differences.empty()) {
    return Status(Code::kUnavailable, outcome->broken);
  }
  const auto name = [&](size_t side) {
    return std::string(Trim(options.servers[side].name + " " + outcome->versions[side]));
  };
  run.server = name(0) + " and " + name(1);
  reports::AddOnlyResult(run,
                         {.id = changes_fields ? "compare/fields" : "compare/sequences",
                          .backend = "remote",
                          .seed = static_cast<uint64_t>(options.sequences.seed),
                          .recipe = run.command},
                         std::move(outcome->claim));
  AddDifferences(run, std::move(outcome->differences));
  return ComparisonResult{std::move(run), outcome->details};
}

std::string AboutFile(const std::string& file, const Status& status) {
  return status.message().find(file) != std::string::npos ? status.message() : file + ": " + status.message();
}

}  // namespace kp::conformance
