// Histories of values that the API server hands out. Only creations that it has acknowledged count.
#include "conformance/behaviour.h"
#include "conformance/histories/client.h"

namespace kp::conformance::histories {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr int kRounds = 5;

// A field of Services whose values come from a range that the whole cluster shares.
struct Range {
  const char* field;
  Value (*spec)(const Value& wanted);  // null lets the server choose
  Value (*value)(const Value& spec);
  Rule rule;
};

// Creates an object, and records the value that it got under `key`.
Answer Generate(Client& c, const std::string& key, const Value& input, const Request& request,
                const std::function<Value(const Value&)>& value_of) {
  c.Invoke("generate", key, input);
  Answer answer = c.Send(request);
  if (answer.ok()) {
    c.Succeed(value_of(*answer), key);
  } else if (answer.error().IsInvalid() || answer.error().IsAlreadyExists()) {
    c.Refused(answer.error(), key + " refused");
  } else {
    c.Fail(answer.error(), history::Effect::kWrites);
  }
  return answer;
}

Value Service(const Range& range, const std::string& name, const Value& wanted) {
  return Obj({{"metadata", Obj({{"name", name}})}, {"spec", range.spec(wanted)}});
}

// Values that were free a moment ago.
std::vector<Value> FreeValues(Context& setup, const Range& range) {
  std::vector<Value> values;
  const auto name = [](int round) { return "sample-" + std::to_string(round); };
  for (int round = 0; round < kRounds; ++round)
    values.push_back(range.value(setup.MustCreate(client::kServices, Service(range, name(round), {}))["spec"]));
  for (int round = 0; round < kRounds; ++round) setup.MustDelete(client::kServices, name(round));
  return values;
}

// In each round, all clients ask for the same free value, two let the server choose, and all ask for a value that is
// taken. That stores at most 15 Services, which leaves room in small ranges.
void CheckRange(Context& t, const Range& range) {
  Run run(t, {.duration = 2s, .outcomes = {range.field, std::string(range.field) + " refused"}});
  const std::vector<Value> free = FreeValues(run.setup(), range);
  std::vector<Value> taken;
  const auto allocate = [&](Client& c, const Value& wanted) {
    const Value service = Service(range, c.NewToken(), wanted);
    // If an API server gave up a creation that the store then accepted, it might hand out the values again, also to
    // other people's Services.
    const Request request{.send =
                              [&](client::KubeClient& kube, client::ObjectDone done) {
                                kube.Create({client::kServices, run.ns(), "", ""}, service, {}, std::move(done));
                              },
                          .may_be_cut = false};
    const Answer answer =
        Generate(c, range.field, wanted, request, [&](const Value& stored) { return range.value(stored["spec"]); });
    if (answer.ok()) taken.push_back(range.value((*answer)["spec"]));
  };
  run.Record([&](Client& c) {
    for (int round = 0; round < kRounds && c.GoesOn(); ++round) {
      c.AwaitRound(round, kRounds);
      c.AwaitTurn();
      allocate(c, free[static_cast<size_t>(round)]);
      c.AwaitTurn();
      if ((c.index() + round) % 3 == 0) allocate(c, {});
      c.AwaitTurn();
      if (!taken.empty()) allocate(c, c.random().Chance(0.6) ? Value(taken.back()) : c.Pick(taken));
    }
  });
  run.Judge({{"unique-ids", range.rule}});
}

BEHAVIOUR("histories/allocations/cluster-ips-are-unique") {
  CheckRange(t, {.field = "clusterIP",
                 .spec =
                     [](const Value& ip) {
                       return Obj({{"clusterIP", ip}, {"ports", Arr({Obj({{"port", 80}})})}});
                     },
                 .value = [](const Value& spec) { return spec["clusterIP"]; },
                 .rule = {"No two Services of a cluster have the same cluster IP.",
                          "concepts/services-networking/cluster-ip-allocation/#how-service-clusterips-are-allocated"}});
}

BEHAVIOUR("histories/allocations/node-ports-are-unique") {
  const auto spec = [](const Value& port) {
    return Obj({{"type", "NodePort"}, {"ports", Arr({Obj({{"port", 80}, {"nodePort", port}})})}});
  };
  CheckRange(t, {.field = "nodePort",
                 .spec = spec,
                 .value = [](const Value& stored) { return stored["ports"][0]["nodePort"]; },
                 .rule = {"A Service gets a node port that is free, or its creation fails.",
                          "concepts/services-networking/service/#nodeport-custom-port"}});
}

// A generated name may be used again after a deletion, so those objects stay. The others keep reusing two names.
BEHAVIOUR("histories/allocations/generated-names-and-uids-are-unique") {
  Run run(t, {.duration = 2s, .outcomes = {"name", "uid", "name reused"}});
  run.setup().MustCreate(client::kConfigMaps, Obj({{"metadata", Obj({{"name", "sample"}})}}));
  const auto create = [&](Client& c, const char* field, const Value& metadata) {
    const auto send = [&](client::KubeClient& kube, client::ObjectDone done) {
      kube.Create({client::kConfigMaps, run.ns(), "", ""}, Obj({{"metadata", metadata}}), {}, std::move(done));
    };
    c.AwaitTurn();
    return Generate(c, field, metadata, {send}, [&](const Value& stored) { return stored["metadata"][field]; }).ok();
  };
  std::map<std::string, int> creations;
  run.Record([&](Client& c) {
    while (c.GoesOn()) {
      if (c.random().Chance(0.5)) create(c, "name", Obj({{"generateName", "generated-"}}));
      const std::string name = c.random().Chance(0.5) ? "a" : "b";
      if (create(c, "uid", Obj({{"name", name}})) && ++creations[name] > 1) c.Count("name reused");
      c.AwaitTurn();
      (void)c.Send({[&](client::KubeClient& kube, client::ObjectDone done) {
        kube.Delete({client::kConfigMaps, run.ns(), name, ""}, {}, std::move(done));
      }});
    }
  });
  run.Judge({{"unique-ids",
              {"No two objects of a resource in one namespace have the same name, and no UID is ever used twice.",
               "concepts/overview/working-with-objects/names/"}}});
}

}  // namespace
}  // namespace kp::conformance::histories
