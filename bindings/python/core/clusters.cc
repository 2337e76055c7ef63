// Clusters: how they are made, and how time passes in them.
#include <algorithm>
#include <chrono>

#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "chaos/api/component_doors.h"
#include "chaos/api/forwarded_api.h"
#include "chaos/experiments/host/experiment_cluster.h"
#include "fixtures/backends/cluster/default_storage.h"
#include "fixtures/backends/start_cluster.h"
#include "fixtures/control/controlled_cluster.h"
#include "fixtures/control/line_server.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/client/kubeconfig.h"

namespace kp::python {
namespace {

api::Value NowOf(const Held& held) { return Seconds(held.cluster().env().Now().time_since_epoch()); }

// Many requests run only the loop of their own cluster, so each loop regularly gives the others a turn.
void ShareTurns(BackgroundLoops& loops, runtime::posix::EventLoop& own) {
  own.After(100ms, [&loops, &own] {
    loops.TurnOthers(&own);
    ShareTurns(loops, own);
  });
}

// The back end, and the cluster's time.
api::Value KeepCluster(Session& session, int64_t number, std::unique_ptr<fixtures::Cluster> cluster,
                       std::shared_ptr<chaos::BrokenApi> api = std::make_shared<chaos::BrokenApi>()) {
  const auto held = std::make_shared<Held>(std::move(cluster), std::move(api));
  if (auto* real = dynamic_cast<runtime::posix::PosixEnv*>(&held->cluster().env())) {
    session.loops().Add({held, &real->loop()});
    ShareTurns(session.loops(), real->loop());
  }
  session.Keep(number, held);
  return api::Arr({BackendName(held->cluster().backend()), NowOf(*held)});
}

api::Value Simulate(Session& session, int64_t number, uint64_t seed, int members, int apiservers, int nodes,
                    int managers, bool store_only, bool tls, bool api_faults) {
  fixtures::SimClusterOptions options{
      .seed = seed,
      .members = members,
      .apiservers = apiservers,
      .nodes = store_only ? 0 : nodes,
      .managers = managers,
      .store_only = store_only,
      .tls = tls,
  };
  Must(fixtures::CheckSizes(options));
  const auto api = std::make_shared<chaos::BrokenApi>();
  if (api_faults) options.way_to_api = chaos::ThroughDoors(api, /*guarded=*/false);
  auto cluster = fixtures::StartCluster(options);
  if (!cluster.ok()) Raise({Code::kUnknown, cluster.status().message()});
  if (!store_only) Must(fixtures::OfferStorage(**cluster));
  return KeepCluster(session, number, *std::move(cluster), api);
}

// The bytes that a function of Python's returns with an empty error, or its error about `what`.
Result<std::string> BytesFrom(Session& session, int64_t function, const std::string& what,
                              const std::vector<api::Value>& arguments) {
  const std::optional<api::Value> result = session.Call(function, arguments);
  if (!result) throw Raised();
  if (!(*result)[1].empty()) return Status(Code::kInvalidArgument, what + ": " + (*result)[1].str());
  return ArgumentOf<Bytes>(session, (*result)[0]).text;
}

// `kubeconfigs` are pairs of path and bytes; `read` returns a file that they name, `run` the output of a login program.
api::Value Connect(Session& session, int64_t number, const std::vector<api::Value>& kubeconfigs,
                   const std::string& context, int64_t read, int64_t run, const std::vector<std::string>& endpoints) {
  std::vector<client::KubeconfigFile> parts;
  for (const api::Value& file : kubeconfigs) {
    const std::string path = file[0].str();
    parts.push_back({path, Must(api::PlainText(ArgumentOf<Bytes>(session, file[1]).text, path))});
  }
  const client::KubeconfigFiles files{
      .read = [&](const std::string& path) { return api::PemText(BytesFrom(session, read, path, {path}), path); },
      .run =
          [&](const client::CredentialProgram& program) {
            const std::vector<api::Value> command(program.command.begin(), program.command.end());
            std::vector<api::Member> environment;
            for (const auto& [name, value] : program.environment) environment.push_back({api::Key(name), value});
            return BytesFrom(session, run, program.command[0],
                             {api::Value::Array(command), api::Value::Object(std::move(environment))});
          }};
  fixtures::RemoteClusterOptions options;
  options.client = Must(client::ParseKubeconfig(Must(client::JoinKubeconfigs(parts)), files, context));
  options.nodes = 0;  // counted
  options.capabilities = {"identities", "apiserver"};
  options.store.endpoints = endpoints;
  return KeepCluster(session, number, Must(fixtures::StartCluster(options)));
}

// Connects as an undo guard does: the core logs in by itself, and logs in again when the credentials expire.
api::Value Reach(Session& session, int64_t number, const std::string& kubeconfig, const std::string& context) {
  return KeepCluster(session, number,
                     Must(chaos::ReachCluster({.kubeconfig = kubeconfig, .context = context})).cluster);
}

api::Value ConnectStore(Session& session, int64_t number, const std::vector<std::string>& endpoints) {
  return KeepCluster(session, number,
                     Must(fixtures::StartCluster(fixtures::ForeignStoreOptions{.endpoints = endpoints})));
}

api::Value ConnectControl(Session& session, int64_t number, const std::string& socket) {
  const std::shared_ptr<fixtures::ControlLine> line = Must(fixtures::ControlLine::Connect(socket));
  api::Value described = KeepCluster(session, number, Must(fixtures::ConnectControlled(socket)),
                                     std::make_shared<chaos::ForwardedApi>(line));
  session.Find<Held>(number)->control = line;
  return described;
}

// Starts the agents of a cluster of `kubeproof up`, unless it has them. Returns whether they are ready.
api::Value StartAgents(Session&, const HeldCluster& held) {
  if (!held->control) Raise({Code::kUnimplemented, "kubeproof has not started this cluster"});
  const api::Value answer = Must(held->control->Ask(api::Obj({{"verb", "agents"}})));
  Must(fixtures::ToStatus(answer));
  return answer["ready"];
}

api::Value RunFor(Session& session, const HeldCluster& held, double seconds) {
  Pump(
      session, *held, [] { return false; }, FromSeconds(seconds));
  return NowOf(*held);
}

api::Value SkipTime(Session&, const HeldCluster& held, double seconds) {
  auto* simulated = dynamic_cast<fixtures::SimCluster*>(&held->cluster());
  if (simulated == nullptr) Raise({Code::kUnimplemented, "only a simulated cluster can skip time"});
  if (seconds < 0) Raise({Code::kInvalidArgument, "the duration must not be negative"});
  constexpr Duration kLongest = 9 * 365 * 24h;
  if (seconds > Seconds(runtime::sim::kEpoch + kLongest - simulated->world().TrueWall())) {
    Raise({Code::kInvalidArgument, "at most 9 years can be skipped: the cluster's certificates expire after 10"});
  }
  simulated->SkipTime(FromSeconds(seconds));
  return nullptr;
}

// What was waited for, as OutcomeOf has it, or null.
api::Value TakenFrom(Session& session, int64_t number, Awaited& awaited) {
  if (!awaited.ready()) return {};
  if (awaited.comes_once()) session.Drop(number);
  return OutcomeOf([&] { return awaited.Take(); });
}

// That, and the cluster's time.
api::Value RunUntil(Session& session, const HeldCluster& held, int64_t number, double seconds) {
  const auto awaited = session.Find<Awaited>(number);
  Pump(
      session, *held, [&] { return awaited->ready(); }, FromSeconds(seconds));
  return api::Arr({TakenFrom(session, number, *awaited), NowOf(*held)});
}

// For code that takes turns with the loop, and must not pump itself: the loop calls the function `wake` of Python's
// with the number `turn` and the same result. It does so in an event of its own, so that the function may end what it
// has waited for. If `wake` is 0, the result is a notification instead.
api::Value WhenReady(Session& session, int64_t number, const HeldCluster& held, double seconds, int64_t wake,
                     int64_t turn) {
  runtime::Env& env = held->cluster().env();
  const auto awaited = session.Find<Awaited>(number);
  const std::function<void()> call = [&session, number, awaited, weak = std::weak_ptr(held), wake, turn] {
    const HeldCluster cluster = weak.lock();
    if (!cluster) return;
    const api::Value outcome = TakenFrom(session, number, *awaited);
    if (wake == 0) return session.Notify(api::Arr({turn, outcome}));
    session.Call(wake, {turn, outcome, NowOf(*cluster)});
  };
  const runtime::TimerId timer = env.After(FromSeconds(seconds), [awaited, turn, call] {
    awaited->Withdraw(turn);
    call();
  });
  awaited->OnReady(turn, [&env, weak = std::weak_ptr(held), timer, call] {
    if (weak.expired()) return;  // the result may come from the loop of another connection
    env.Cancel(timer);
    env.Post(call);
  });
  return nullptr;
}

// The same after a time.
api::Value WhenPassed(Session& session, int64_t turn, const HeldCluster& held, double seconds, int64_t wake) {
  held->cluster().env().After(FromSeconds(seconds), [&session, weak = std::weak_ptr(held), wake, turn] {
    if (const HeldCluster cluster = weak.lock()) session.Call(wake, {turn, nullptr, NowOf(*cluster)});
  });
  return nullptr;
}

api::Value Now(Session&, const HeldCluster& held) { return NowOf(*held); }
api::Value Wall(Session&, const HeldCluster& held) { return Seconds(held->cluster().env().Wall().time_since_epoch()); }
api::Value Nodes(Session&, const HeldCluster& held) { return held->cluster().nodes(); }
api::Value Server(Session&, const HeldCluster& held) { return held->cluster().ServerIdentity(); }
api::Value Recipe(Session&, const HeldCluster& held) { return held->cluster().Recipe(); }
api::Value Has(Session&, const HeldCluster& held, const std::string& capability) {
  return held->cluster().Has(capability);
}

}  // namespace

Duration FromSeconds(double seconds) {
  // Beyond this, nanoseconds do not fit.
  constexpr double kMost = 6.3e9;
  return std::chrono::round<Duration>(std::chrono::duration<double>(std::clamp(seconds, -kMost, kMost)));
}

void TurnRealClusters(Session& session, const Held& held) {
  if (held.cluster().backend() == fixtures::Backend::kSim) session.loops().TurnOthers(nullptr);
}

bool Pump(Session& session, const Held& held, const std::function<bool()>& done, Duration budget) {
  if (budget < Duration::zero()) Raise({Code::kInvalidArgument, "the duration must not be negative"});
  fixtures::Cluster& cluster = held.cluster();
  // Between two slices, Ctrl-C takes effect. A simulated second costs a few milliseconds.
  const Duration slice = cluster.backend() == fixtures::Backend::kSim ? 1s : 100ms;
  for (;;) {
    const Duration now = std::min(slice, budget);
    const bool finished = cluster.Pump([&] { return session.raised() || done(); }, now);
    TurnRealClusters(session, held);
    if (session.IsStopped()) throw Raised();
    budget -= now;
    if (finished || budget <= Duration::zero()) return finished;
  }
}

void AddClusters(Methods& methods) {
  methods["cluster.simulate"] = MethodOf(Simulate);
  methods["cluster.connect"] = MethodOf(Connect);
  methods["cluster.reach"] = MethodOf(Reach);
  methods["cluster.connect_store"] = MethodOf(ConnectStore);
  methods["cluster.connect_control"] = MethodOf(ConnectControl);
  methods["cluster.start_agents"] = MethodOf(StartAgents);
  methods["cluster.run_for"] = MethodOf(RunFor);
  methods["cluster.skip_time"] = MethodOf(SkipTime);
  methods["cluster.run_until"] = MethodOf(RunUntil);
  methods["cluster.when_ready"] = MethodOf(WhenReady);
  methods["cluster.when_passed"] = MethodOf(WhenPassed);
  methods["cluster.now"] = MethodOf(Now);
  methods["cluster.wall"] = MethodOf(Wall);
  methods["cluster.nodes"] = MethodOf(Nodes);
  methods["cluster.server"] = MethodOf(Server);
  methods["cluster.recipe"] = MethodOf(Recipe);
  methods["cluster.has"] = MethodOf(Has);
}

}  // namespace kp::python
