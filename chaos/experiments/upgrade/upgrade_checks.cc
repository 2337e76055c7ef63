#include "chaos/experiments/upgrade/upgrade_checks.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "fixtures/backends/cluster/await.h"
#include "fixtures/host/secrets/sources.h"
#include "fixtures/install/applier.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

constexpr char kTestName[] = "the test";
constexpr char kTestFails[] = "test-fails";
constexpr Duration kBetweenLooksAtTest = 20ms;
constexpr Duration kBetweenAttempts = 500ms;
// Of a request that gets no verdict: a server that has just started may not know its webhooks or definitions yet.
constexpr int kMostAttempts = 20;
constexpr size_t kShownLines = 30;

std::string LastLines(std::string_view text) {
  const std::vector<std::string_view> lines = Split(Trim(text), '\n');
  return Join({lines.end() - static_cast<ptrdiff_t>(std::min(lines.size(), kShownLines)), lines.end()}, "\n");
}

}  // namespace

UpgradeChecks::UpgradeChecks(fixtures::Cluster& cluster, const RunParts& run, TestCommand test)
    : cluster_(cluster), run_(run), test_(std::move(test)), next_(cluster.env()) {}

Status UpgradeChecks::Prepare() {
  fixtures::Applier applier(cluster_);
  for (const api::Value& object : run_.experiment.objects) {
    auto ref = applier.RefTo(object);
    if (!ref.ok()) return ref.status();
    const std::string space = ref->ns.empty() || ref->ns == "default" ? "" : ref->ns + "/";
    const std::string name = object["kind"].str() + " " + space + std::exchange(ref->name, "");
    manifests_.push_back({name, *ref, object});
  }
  const fixtures::Pending<std::vector<Breakage>> broken;
  Check("before the upgrade", {}, broken);
  while (!broken.result() && !run_.is_stopped()) broken.Await(cluster_, 200ms);
  if (!broken.result()) {
    alive_.Reset();
    next_.Stop();
    return {Code::kAborted, "stopped"};
  }
  accepted_ = unanswered_ = passed_tests_ = 0;
  for (const Breakage& each : *broken.result()) {
    if (each.what == kTestName) {
      run_.say({.text = each.what + ": " + each.why, .detail = each.detail, .ok = false});
      return {Code::kFailedPrecondition, each.what + " " + each.why};
    }
    // Such as a Service, whose node port is taken by itself.
    run_.say({.text = each.what + " is not checked again, because a second one " + each.why});
    unchecked_.push_back(each.what);
    std::erase_if(manifests_, [&](const Manifest& manifest) { return manifest.name == each.what; });
  }
  return Status::Ok();
}

void UpgradeChecks::AddEvidence(reports::Claim& claim) const {
  if (!manifests_.empty())
    claim.Needs("checks found that an object is still accepted",
                {.count = accepted_, .one = "check found that an object is still accepted"});
  if (!test_.words.empty())
    claim.Needs("runs of the test passed", {.count = passed_tests_, .one = "run of the test passed"});
  if (!unchecked_.empty()) claim.Limit("these objects were not checked after the steps: " + Join(unchecked_, ", "));
  if (unanswered_ > 0)
    claim.Limit("the API server did not answer " + std::to_string(unanswered_) + " of the checks of objects");
}

void UpgradeChecks::Begin(const std::string& step, const std::set<std::string>& skipped, Done done) {
  step_ = step;
  skipped_ = skipped;
  done_ = std::move(done);
}

void UpgradeChecks::Check(const std::string& step, const std::set<std::string>& skipped, Done done) {
  Begin(step, skipped, std::move(done));
  TryManifest(0, 1);
}

void UpgradeChecks::Test(const std::string& step, const std::set<std::string>& skipped, Done done) {
  Begin(step, skipped, std::move(done));
  StartTest();
}

// An update would not do: it may keep values that a new object must not have. The server validates an object before it
// finds that its name is taken.
void UpgradeChecks::TryManifest(size_t index, int attempts) {
  while (index < manifests_.size() && skipped_.contains(manifests_[index].name)) ++index;
  if (index == manifests_.size()) return StartTest();
  const Manifest& manifest = manifests_[index];
  const auto on_answer = [this, index, attempts](const api::ApiResult<api::Value>& made) {
    const int code = made.ok() ? 201 : made.error().code();
    const bool is_accepted = code == 201 || code == 409;
    const bool is_invalid = code == 400 || code == 422;
    if (!is_accepted && !is_invalid && attempts < kMostAttempts) {
      return next_.Start(kBetweenAttempts, [this, index, attempts] { TryManifest(index, attempts + 1); });
    }
    // Without a server nobody can tell, and the steady state says whether there has to be one.
    if (!is_accepted && !client::IsUnreachable(made.error())) {
      broken_.push_back(
          {manifests_[index].name, "would be refused: " + made.error().message(), cluster_.env().Now(), "", "refused"});
    }
    accepted_ += is_accepted ? 1 : 0;
    unanswered_ += !is_accepted && client::IsUnreachable(made.error()) ? 1 : 0;
    TryManifest(index + 1, 1);
  };
  cluster_.client().Create(manifest.collection, manifest.object, {.dry_run = true, .field_validation = "Strict"},
                           alive_.Wrap(on_answer));
}

void UpgradeChecks::StartTest() {
  if (test_.words.empty() || skipped_.contains(kTestName)) return Finish();
  std::vector<std::string> words = {"KUBECONFIG=" + run_.kubeconfig, "KUBEPROOF_UPGRADE_STEP=" + step_};
  words.insert(words.end(), test_.words.begin(), test_.words.end());
  started_ = cluster_.env().Now();
  (void)cluster_.env().disk().Remove(test_.log);  // the first test finds none
  auto child = fixtures::ChildProcess::Start("/usr/bin/env", words, {.output_file = test_.log});
  if (!child.ok()) {
    broken_.push_back({kTestName, child.status().message(), started_, "", kTestFails});
    return Finish();
  }
  child_ = *std::move(child);
  AwaitTest();
}

void UpgradeChecks::AwaitTest() {
  if (child_->Running() && !run_.is_stopped()) return next_.Start(kBetweenLooksAtTest, [this] { AwaitTest(); });
  if (child_->Running()) {
    broken_.push_back({kTestName, "was stopped", started_, "", kTestFails});
  } else if (child_->ExitCode() == 0) {
    ++passed_tests_;
    run_.say({.text = "the test passes"});
    run_.timeline.Add(cluster_.env().Now(), kTestName, kHolds);
  } else {
    const Result<std::string> output = cluster_.env().disk().ReadAll(test_.log);
    broken_.push_back({kTestName, "exits with " + std::to_string(child_->ExitCode()), started_,
                       output.ok() ? LastLines(fixtures::RedactedExcerpt(*output)) : "", kTestFails});
    run_.timeline.Add(cluster_.env().Now(), kTestName, kFails, broken_.back().why);
  }
  child_.reset();
  Finish();
}

void UpgradeChecks::Finish() {
  next_.Start(Duration(0), [this] { std::exchange(done_, nullptr)(std::exchange(broken_, {})); });
}

}  // namespace kp::chaos
