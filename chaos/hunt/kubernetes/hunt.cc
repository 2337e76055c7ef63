#include "chaos/hunt/kubernetes/hunt.h"

#include "chaos/hunt/kubernetes/search.h"
#include "fixtures/counted.h"
#include "reference/base/strings.h"

namespace kp::hunt {
namespace {

void AddEvidence(const HuntOptions& options, const Progress& progress, bool is_resumed, search::Campaign& campaign) {
  const int64_t trials = int64_t{progress.trials} + progress.model_trials;
  campaign.Count({.tried = trials, .effective = trials - progress.lost});
  reports::Claim& claim = campaign.claim();
  // A checkpoint of an earlier release, or of a spread hunt, counts its findings but does not describe them.
  if (const int64_t earlier = progress.findings - std::ssize(campaign.ledger().findings); earlier > 0)
    claim.Refute(Counted(earlier, "finding") + " from before --resume, in " + campaign.directory().path());
  const auto needs = [&](const std::string& what, int count) {
    // The seeds of a spread hunt are judged in small parts, one of which may have no such round.
    if (options.independent_rounds && count == 0) return claim.Limit("0 " + what);
    return claim.Needs(what, {.count = count, .why = "the hunt was too short"});
  };
  if (options.peer) needs("trials were compared", progress.compared);
  if (options.arena.has_upgrade()) needs("rounds had an upgrade", progress.upgrades);
  if (!progress.idle.empty()) {
    const std::string idle = "this run had no trial on which a controller acted for " + Join(progress.idle, ", ");
    const bool showed_nothing =
        progress.idle.size() == options.scenarios->size() && !options.independent_rounds && !is_resumed;
    showed_nothing ? claim.Doubt(idle) : claim.Limit(idle);
  }
  const int64_t models = std::ssize(options.models);
  if (models > 0 && progress.model_trials == 0) claim.Limit("no trial of a model had a verdict");
  if (progress.model_tests < models) {
    claim.Limit(std::to_string(models - progress.model_tests) + " of " + std::to_string(models) +
                " models were not reached (continue with --resume)");
  }
  if (progress.faults == 0 && progress.faulted_models == 0)
    claim.Limit(options.with_faults ? "no fault had an effect" : "--no-faults left out the faults");
  if (progress.unconfirmed > 0) claim.Limit("unconfirmed suspicions: " + std::to_string(progress.unconfirmed));
  if (progress.unexamined > 0) claim.Limit("unexamined suspicions: " + std::to_string(progress.unexamined));
  if (options.skips_known) claim.Limit("--skip-known ignored the symptoms of known findings");
}

}  // namespace

std::string SummaryOf(const Progress& progress) {
  return Counted(progress.findings, "finding") + " in " + std::to_string(progress.trials) + " trials; " +
         std::to_string(progress.faults) + " of " + std::to_string(progress.rounds) +
         " rounds had an effective fault, " + std::to_string(progress.states) + " states were reached, and " +
         std::to_string(progress.unconfirmed) + " suspicions were not confirmed; " + std::to_string(progress.faulted) +
         " trials met a fault";
}

Status Hunt(const HuntOptions& options, const HuntObserver& observer, Checkpoint& state, search::Campaign& campaign) {
  const Progress& progress = state.progress;
  const bool is_resumed = progress.rounds > 0 || progress.model_tests > 0;
  Status status;
  if (!options.models.empty()) {
    status = SearchWithModels(options, observer, state, campaign);
    observer.on_result("models: " + std::to_string(progress.model_trials) + " trials in " +
                       std::to_string(progress.model_tests) + " tests, " + std::to_string(progress.faulted_models) +
                       " of which met a fault");
  }
  if (status.ok() && options.scenarios) status = SearchWithTrials(options, observer, state, campaign);
  if (progress.trials > 0) observer.on_result(progress.server + ": " + SummaryOf(progress));
  AddEvidence(options, progress, is_resumed, campaign);
  return status;
}

}  // namespace kp::hunt
