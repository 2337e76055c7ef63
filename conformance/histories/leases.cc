// A history of candidates that compete for one Lease. None takes over a Lease that has expired, so no clock matters.
#include "conformance/behaviour.h"
#include "conformance/histories/client.h"

namespace kp::conformance::histories {
namespace {

using api::Obj;
using api::Value;

// Replaces the version of the Lease that the candidate has seen. Returns the new Lease, or null.
Value Replace(Run& run, Client& c, const std::string& function, const Value& holder, const Value& lease) {
  c.AwaitTurn();
  c.Invoke(function, run.KeyOf(client::kLeases, "leader"), holder);
  const Answer answer = c.Send({[&](client::KubeClient& kube, client::ObjectDone done) {
    kube.Update(client::RefTo(client::kLeases, lease), lease, {}, std::move(done));
  }});
  if (answer.ok()) {
    c.Succeed(lease["spec"]["leaseTransitions"], function);
    return *answer;
  }
  if (answer.error().IsConflict()) {
    c.Succeed(false, function + ": Conflict");
  } else {
    c.Fail(answer.error(), history::Effect::kWrites);
  }
  return {};
}

// A candidate that got no response learns from a later read whether it holds the Lease.
void Compete(Run& run, Client& c) {
  c.AwaitTurn();
  const Answer read = c.Send({[&](client::KubeClient& kube, client::ObjectDone done) {
    kube.Get({client::kLeases, run.ns(), "leader", ""}, std::move(done));
  }});
  if (!read.ok()) return;
  Value lease = *read;
  const std::string candidate = "candidate-" + std::to_string(c.index()) + "_";
  if (lease["spec"]["holderIdentity"].empty()) {
    const Value holder = candidate + c.NewToken();
    const int64_t transitions = lease["spec"]["leaseTransitions"].AsInt() + 1;
    lease = Replace(run, c, "acquire", holder,
                    lease.With({"spec", "holderIdentity"}, holder).With({"spec", "leaseTransitions"}, transitions));
  }
  const Value holder = lease["spec"]["holderIdentity"];
  if (holder.AsString().starts_with(candidate) && c.random().Chance(0.8))
    Replace(run, c, "release", holder, lease.Without({"spec", "holderIdentity"}));
}

BEHAVIOUR("histories/leases/have-one-holder-at-a-time") {
  Run run(t, {.outcomes = {"acquire", "acquire: Conflict", "release"}});
  run.setup().MustCreate(
      client::kLeases, Obj({{"metadata", Obj({{"name", "leader"}})}, {"spec", Obj({{"leaseDurationSeconds", 3600}})}}));
  run.Record([&](Client& c) {
    while (c.GoesOn()) Compete(run, c);
  });
  run.Judge({{"linearizable:fenced-mutex",
              {"Of the candidates that update one version of a Lease, only one succeeds and becomes the leader.",
               "concepts/architecture/leases/#leader-election"}}});
}

}  // namespace
}  // namespace kp::conformance::histories
