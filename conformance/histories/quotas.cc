// A history of concurrent creations that fill a ResourceQuota. Nothing is deleted, and the quota does not change, so
// the quota controller has no reason to count again while admission charges.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/histories/client.h"
#include "properties/checkers/kube/words.h"

namespace kp::conformance::histories {
namespace {

using api::Obj;
using api::Value;
using checkers::kube::NumberOf;
using checkers::kube::VersionOf;

constexpr int kClients = 6;

struct Kind {
  client::Resource resource;
  Value fields;

  std::string Limit() const { return "count/" + resource.QualifiedName(); }
  Value Named(const std::string& name) const { return fields.With({"metadata", "name"}, name); }
};

// Objects that cause no work, and that nobody else adds to a namespace.
std::vector<Kind> CountedKinds() {
  return {{client::kLeases, Value::EmptyObject()},
          {client::kControllerRevisions, Obj({{"revision", 1}, {"data", Obj({{"a", "b"}})}})},
          {client::kEndpointSlices, Obj({{"addressType", "IPv4"}, {"endpoints", Value::EmptyArray()}})}};
}

// Its limit is zero, so a dry run shows whether an API server enforces the quota yet.
Kind ForbiddenKind() { return {client::kPodDisruptionBudgets, Value::EmptyObject()}; }

Value Slim(const Value& object) { return Obj({{"metadata", object["metadata"].Without("managedFields")}}); }

Value CreateQuota(Context& t, Context& setup) {
  Random random(t.generation().seed);
  Value hard = Obj({{ForbiddenKind().Limit(), "0"}});
  for (const Kind& kind : CountedKinds()) {
    setup.Must(setup.Create(kind.resource, kind.Named("sample"), {.dry_run = true}), "create in a dry run");
    hard = hard.With(kind.Limit(), std::to_string(random.Between(5, 30) * (t.UnderFaults() ? 4 : 1)));
  }
  setup.MustCreate(client::kResourceQuotas,
                   Obj({{"metadata", Obj({{"name", "counts"}})}, {"spec", Obj({{"hard", hard}})}}));
  const auto has_usage = [&](const Value& quota) { return quota["status"]["used"].size() == hard.size(); };
  Value quota = setup.EventuallyObject(client::kResourceQuotas, "counts", "the quota has its usage", has_usage);
  setup.Eventually("a dry run that would exceed the quota is forbidden", [&] {
    const Answer answer = setup.Create(ForbiddenKind().resource, ForbiddenKind().Named("probe"), {.dry_run = true});
    return !answer.ok() && answer.error().IsForbidden();
  });
  return quota;
}

Answer Create(Run& run, Client& c, const Kind& kind, const Value& object, const client::WriteOptions& options = {}) {
  return c.Send({[&](client::KubeClient& kube, client::ObjectDone done) {
    kube.Create({kind.resource, run.ns(), "", ""}, object, options, std::move(done));
  }});
}

// Each API server reads quotas from a cache, and so may see a new one late.
void AwaitEnforcement(Run& run, Client& c) {
  for (size_t address = static_cast<size_t>(c.index()) % run.addresses(); address < run.addresses() && c.GoesOn();) {
    c.AwaitTurn();
    c.ConnectTo(address);
    const Answer answer = Create(run, c, ForbiddenKind(), ForbiddenKind().Named("probe"), {.dry_run = true});
    if (!answer.ok() && answer.error().IsForbidden()) address += kClients;
  }
}

// The controller counts from a cache, and so can give back what admission has just charged. Returns "" unless
// that can explain the `counts` of objects, which are by limit.
std::string Recount(Context& setup, const Watcher& watcher, const Value& first, const Value& counts) {
  const Value last = setup.MustGet(client::kResourceQuotas, "counts");
  const auto is_complete = [&] {
    return VersionOf(watcher.events().empty() ? first : watcher.events().back().object) >= VersionOf(last);
  };
  setup.cluster().Pump([&] { return is_complete() || watcher.ended(); }, 10s);
  if (!is_complete()) return "the quota controller may have lowered the usage";
  for (const api::Member& count : counts.members()) {
    const auto used = [&](const Value& quota) { return NumberOf(quota["status"]["used"].Get(count.key)); };
    int64_t most = NumberOf(first["status"]["hard"].Get(count.key));
    int64_t before = used(first);
    for (const WatchRecord& event : watcher.events()) {
      most += std::max<int64_t>(before - used(event.object), 0);
      before = used(event.object);
    }
    if (count.value.AsInt() > most) return "";
  }
  return "the quota controller has lowered the usage";
}

BEHAVIOUR("histories/quotas/concurrent-creations-never-exceed-one") {
  const std::vector<Kind> kinds = CountedKinds();
  Run run(t, {.clients = kClients, .duration = 3s, .outcomes = {"create", "create: Forbidden"}});
  const Value quota = CreateQuota(t, run.setup());
  run.RecordRead("get", run.KeyOf(client::kResourceQuotas, "counts"), Slim(quota).With("status", quota["status"]));
  const auto watcher = run.setup().Watch(
      client::kResourceQuotas,
      {.field_selector = "metadata.name=counts", .resource_version = std::to_string(VersionOf(quota))});
  int waiting = kClients;
  run.Record([&](Client& c) {
    AwaitEnforcement(run, c);
    for (--waiting; c.GoesOn();) {
      c.AwaitTurn();
      if (waiting > 0) continue;
      const Kind kind = c.Pick(kinds);
      const Value object = kind.Named(c.NewToken());
      c.Invoke("create", run.KeyOf(kind.resource, object["metadata"]["name"].str()), object);
      const Answer answer = Create(run, c, kind, object);
      if (answer.ok()) {
        c.Succeed(Slim(*answer), "create");
      } else if (answer.error().IsForbidden()) {
        c.Refused(answer.error(), "create: Forbidden");
      } else {
        c.Fail(answer.error(), history::Effect::kWrites);
      }
    }
  });
  Value counts;
  for (const Kind& kind : kinds) {
    const Value list = run.setup().Must(run.setup().List(kind.resource), "list " + kind.resource.plural);
    std::vector<Value> items;
    for (const Value& item : list["items"].items()) items.push_back(Slim(item));
    counts = counts.With(kind.Limit(), items.size());
    run.RecordRead("list", run.KeyOf(kind.resource),
                   Obj({{"resourceVersion", list["metadata"]["resourceVersion"]}, {"items", Value::Array(items)}}));
  }
  run.Judge({{"kube-quota",
              {"The API server rejects each creation that would take a namespace above a hard limit.",
               "concepts/policy/resource-quotas/#how-kubernetes-resourcequotas-work"}}},
            [&] { return Recount(run.setup(), *watcher, quota, counts); });
}

}  // namespace
}  // namespace kp::conformance::histories
