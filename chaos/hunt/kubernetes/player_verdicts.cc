// Which oracles judge a trial, and what it has shown.
#include <algorithm>

#include "chaos/hunt/kubernetes/oracles.h"
#include "chaos/hunt/kubernetes/player.h"
#include "chaos/hunt/kubernetes/rules.h"
#include "chaos/hunt/kubernetes/states.h"
#include "reference/api/codecs/json.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"

namespace kp::hunt {
namespace {

using api::MetadataView;
using api::Value;

constexpr int kRepeatedRefusals = 3;

// These rules need to know the node that a pod has got.
bool IsAboutPlacement(const std::string& signature) {
  return std::ranges::any_of(std::array{"anti-affinity", "capacity", "exclusive host port"},
                             [&](const char* rule) { return signature.starts_with(std::string("invariant/") + rule); });
}

bool IsAboutContent(const std::string& signature) {
  return signature.starts_with("response/version") || signature.starts_with("response/message");
}

// A stored object gets the defaults of the current schema and release when it is read.
bool HasNewDefaults(const Trial& trial) { return trial.ChangesSchema() || trial.conditions.fault == "upgrade"; }

bool HasForeignNode(const Observation& seen) {
  return std::ranges::any_of(seen.changes, [&seen](const Change& change) {
    const Value& node = change.after["spec"]["nodeName"];
    const auto is_own = [&node](const Change& each) { return each.after["metadata"]["name"] == node; };
    return change.before["kind"] == Value("Pod") && !change.before["spec"].Has("nodeName") && !node.is_null() &&
           std::ranges::none_of(seen.node_changes, is_own);
  });
}

}  // namespace

Symptoms Player::Certain() const {
  // Its own webhooks and policies may cause any warning, change or status code.
  if ((has_probes_ && trial_.OnlyAsks()) || has_policy_) return unanswered_;
  Symptoms symptoms = symptoms_;
  std::ranges::copy(unanswered_, std::back_inserter(symptoms));
  if (trial_.OnlyAsks()) return symptoms;
  std::ranges::copy(ForbiddenChanges(seen()), std::back_inserter(symptoms));
  if (!has_new_schema_) std::ranges::copy(RepeatedRefusals(seen(), kRepeatedRefusals), std::back_inserter(symptoms));
  for (const Change& change : seen().changes) {
    const bool is_deleted = change.after.is_null() || MetadataView(change.after).IsBeingDeleted();
    const bool is_torn_down =
        is_namespace_deleted_ && !change.before["metadata"]["namespace"].AsString().ends_with(kNeighbour);
    if (!is_deleted || is_torn_down || !protected_.contains(change.before["metadata"]["uid"].str())) continue;
    symptoms.push_back({"bystander/" + change.before["kind"].str(),
                        Named(change.before) + " was deleted, although no request asked for that."});
  }
  return symptoms;
}

Symptoms Player::Final(Exemptions& exemptions) const {
  if (exemptions.Ask("all: the trial was ended, because it looped", IsClosed()) ||
      exemptions.Ask("all but alive and answers: an admission policy", has_policy_))
    return {};
  Symptoms responses = responses_.Judge(seen());
  if (exemptions.Ask("response: a CRD or the release has changed", HasNewDefaults(trial_)))
    std::erase_if(responses, [](const Symptom& each) { return each.signature.starts_with("response/version"); });
  if (trial_.OnlyAsks() || exemptions.Ask("invariants: the namespace was deleted", is_namespace_deleted_))
    return responses;
  Symptoms symptoms = BrokenInvariants(seen(), trial_.conditions.MisleadsControllers(), exemptions);
  for (const Symptoms& more : {ExceededLimits(seen(), trial_.conditions.fault == "stale-server", exemptions),
                               InvalidHistories(seen(), exemptions),
                               WrongConditions(seen(), !trial_.conditions.fault.empty(), exemptions), responses})
    std::ranges::copy(more, std::back_inserter(symptoms));
  return symptoms;
}

Symptoms Player::Unfinished() const {
  if (trial_.OnlyAsks() || has_policy_ || has_new_schema_ || IsClosed()) return {};
  if (is_namespace_deleted_) return UnfinishedTeardown(seen());
  Symptoms symptoms = UnfinishedWork(seen());
  const auto& objects = seen().objects;
  if (objects.contains(copied_) && objects.contains(copy_) && objects.at(copy_)["spec"].Has("nodeName") &&
      !objects.at(copied_)["spec"].Has("nodeName")) {
    symptoms.push_back({"converges/Pod pending",
                        Named(objects.at(copied_)) + " stays pending, although a new copy of it gets a node."});
  }
  return symptoms;
}

Symptoms Player::HiddenWork() const {
  return HiddenSymptoms([this](Exemptions& exemptions) { return UnfinishedWork(seen(), exemptions); });
}

std::string Player::BlindSpot(const std::string& signature) const {
  const std::string oracle = signature.substr(0, signature.find('/'));
  const auto is = [&oracle](std::initializer_list<std::string_view> names) {
    return std::ranges::count(names, oracle) > 0;
  };
  const bool is_about_rest = is({"converges", "resync"});
  const bool is_about_history = is({"invariant", "history"});
  if (is({"alive"})) return "";
  // If the oracle had judged such a response, it would have objected.
  for (const auto& [step, reply] : replies_) {
    const std::string method = reply.request.substr(0, reply.request.find(' ') + 1);
    const bool has_failed = is({"answers"}) ? reply.status == 0 : is({"status-code"}) && reply.status == 500;
    if (has_failed && signature.starts_with(oracle + "/" + method) && reply.request != "POST Eviction") {
      return "the " + reply.request + " of step " + std::to_string(step) + " got " +
             (reply.status == 0 ? "no response" : "the status 500") + ", but the oracle does not judge that request";
    }
  }
  const bool has_refusal = std::ranges::any_of(
      replies_, [this](const auto& each) { return each.second.IsRefusal() && !trial_.steps[each.first].IsDryRun(); });
  const auto unmet_need = [&] { return has_refusal ? "" : UnmetNeed(signature); };
  if (is({"answers", "differs"})) return unmet_need();
  if (IsUnknownRule(signature)) return "the oracle " + oracle + " has no rule with this signature";
  if (IsClosed()) return "the trial was ended, because its objects never stopped changing";
  if (is({"recovers"})) return unmet_need();
  if (has_policy_) return "the trial has an admission policy";
  if (signature.starts_with("response/version") && HasNewDefaults(trial_)) return "a CRD or the release has changed";
  if (IsAboutContent(signature)) return UnmetNeed(signature);
  if (trial_.OnlyAsks() && (has_probes_ || is_about_rest || is_about_history || is({"final", "refused", "bystander"})))
    return has_probes_ ? "the trial has probes, but no nodes" : "the trial only sends requests, and has no nodes";
  if (has_new_schema_ && (is_about_rest || is({"refused"}))) return "the trial changes a CRD";
  const bool is_about_teardown =
      signature == "converges/Namespace deletion" || signature.starts_with("converges/endless");
  if (is_namespace_deleted_ && (is_about_history || (is({"converges"}) && !is_about_teardown)))
    return "the trial deletes its namespace";
  const auto is_pending = [](const Value& pod) {
    return !pod["spec"].Has("nodeName") && !MetadataView(pod).IsBeingDeleted();
  };
  if (signature == "converges/Pod pending" && copy_.empty() && std::ranges::any_of(seen().OfKind("Pod"), is_pending))
    return "it needs a pending pod that the trial itself has created, and no resync";
  if (IsAboutPlacement(signature) && HasForeignNode(seen()))
    return "a pod has got a node that is not one of the trial's";
  if (IsAboutPlacement(signature) && trial_.nodes == 0) return "the trial has no nodes";
  const bool is_about_status = is({"final"}) || signature.starts_with("invariant/Job status");
  const std::string kind = signature.substr(oracle.size() + 1, signature.find(' ') - oracle.size() - 1);
  if (is_about_status && seen().own_statuses.contains(kind)) return "the trial has written the status of a " + kind;
  if (const std::string last = signature.substr(signature.rfind(' ') + 1);
      signature.starts_with("invariant/condition") && seen().own_statuses.contains(last))
    return "the trial has written the status of a " + last;
  return unmet_need();
}

std::string Player::UnmetNeed(const std::string& signature) const {
  const auto is_of_pod = [](const Change& change) { return change.after["kind"] == Value("Pod"); };
  if (IsAboutPlacement(signature) && std::ranges::none_of(seen().changes, is_of_pod)) return "the trial has no pods";
  if (signature == "converges/Namespace deletion" && !is_namespace_deleted_)
    return "the trial does not delete its namespace";
  if (const std::string missing = MissingSubject(signature, seen()); !missing.empty())
    return "the trial has no " + missing;
  const auto begins = [&signature](std::string_view start) { return signature.starts_with(start); };
  if (std::ranges::any_of(std::array{"round-trip/", "response/list "}, begins) &&
      std::ranges::none_of(examined_, begins))
    return "no step has listed or written back what the signature names";
  const auto was_examined = [this](const std::string& rule) {
    return std::ranges::any_of(examined_, [&rule](const std::string& each) { return (rule + " ").starts_with(each); });
  };
  if (begins("status-code/") && !was_examined(signature)) return "the oracle has judged no request with this method";
  if (begins("answers/") && !was_examined(signature)) return "the oracle has judged no such request";
  if (begins("response/warning ") && !was_examined(signature))
    return "no step has created such an object without edits";
  // The signature is "verbs/apply STATUS KIND FIELD".
  if (const std::vector<std::string_view> words = Split(signature, ' ');
      begins("verbs/") && (words.size() < 3 || !was_examined("verbs/" + std::string(words[2]))))
    return "no step has created such an object";
  if (IsAboutContent(signature) && std::ranges::none_of(responses_.Judged(seen()), begins))
    return begins("response/version") ? "no version of such an object was seen twice" : "there was no such message";
  return "";
}

std::string Player::Futility() const {
  const auto has_pods_at_once = [](const Subject& subject) {
    const std::string_view kind = subject.manifest["kind"].AsString();
    return kind != "CronJob" && api::ToJson(subject.manifest).find("\"containers\"") != std::string::npos;
  };
  if (pod_steps_ > 0 && pod_steps_ == podless_steps_ && std::ranges::any_of(trial_.objects, has_pods_at_once))
    return "none of its steps for pods found a pod";
  return malformed_step_;
}

Facts Player::facts() const {
  Facts facts = trial_.OnlyAsks() || trial_.conditions.pace == Pace::kClock ? Facts() : FactsOf(seen());
  facts.replies = replies_;
  facts.is_unfinished = IsClosed() || !Unfinished().empty();
  return facts;
}

std::vector<Value> Player::States() const {
  return trial_.OnlyAsks() ? std::vector<Value>() : StatesOf(seen(), ns_, trial_.steps.size(), trial_.conditions.pace);
}

}  // namespace kp::hunt
