// Faults: single ones, as in fixtures/injection/faults/fault.h, and recurring ones with drawn targets, as in `kubeproof
// run`.
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "chaos/faults/fault_interval.h"
#include "chaos/faults/injector.h"
#include "fixtures/injection/faults/fault_port.h"
#include "fixtures/injection/faults/fault_table.h"
#include "reference/api/codecs/json.h"

namespace kp::python {
namespace {

struct Faults : Object {
  HeldCluster held;
  fixtures::FaultPort* port = nullptr;
  std::unique_ptr<chaos::Injector> injector;
};

struct Interval : Object {
  explicit Interval(const chaos::FaultInterval& of) : interval(of) {}
  chaos::FaultInterval interval;
};

chaos::FaultSpec ParseOne(const std::string& fault) {
  const std::vector<chaos::FaultSpec> parsed = Must(chaos::ParseFaults(fault));
  if (parsed.size() != 1) Raise({Code::kInvalidArgument, "expected one fault, such as \"kill:leader\""});
  return parsed[0];
}

const fixtures::FaultInfo& Named(const std::string& name) {
  const fixtures::FaultInfo* info = FindFault(name, fixtures::Scope::kProcess);
  if (info == nullptr) Raise({Code::kInvalidArgument, "no fault " + name});
  return *info;
}

// [name, seconds from one beginning to the next, seconds that it lasts or 0]
api::Value FaultNamed(Session&, const std::string& fault) {
  const chaos::FaultSpec spec = ParseOne(fault);
  return api::Arr({spec.name(), Seconds(spec.every), Seconds(spec.duration())});
}

api::Value MakeInterval(Session& session, int64_t number, double every, double lasts, uint64_t seed) {
  const chaos::FaultInterval interval(FromSeconds(every), FromSeconds(lasts), Random(seed));
  session.Keep(number, std::make_shared<Interval>(interval));
  return nullptr;
}

api::Value NextInterval(Session&, const std::shared_ptr<Interval>& interval) {
  return Seconds(interval->interval.Next());
}

api::Value MakeFaults(Session& session, int64_t number, const HeldCluster& held) {
  auto faults = std::make_shared<Faults>();
  faults->held = held;
  faults->port = held->cluster().faults();
  if (faults->port == nullptr)
    Raise({Code::kUnimplemented,
           "fault injection is not allowed in this cluster; a remote cluster needs --kubeproof-allow-disruptive"});
  session.Keep(number, std::move(faults));
  return nullptr;
}

api::Value Processes(Session&, const std::shared_ptr<Faults>& faults) {
  const std::vector<std::string> names = faults->port->Processes();
  return api::Value::Array({names.begin(), names.end()});
}

api::Value Running(Session&, const std::shared_ptr<Faults>& faults, const std::string& process) {
  return faults->port->Running(process);
}

using Step = Status (fixtures::FaultPort::*)(const fixtures::Fault&);

// It acts between two events of the cluster, so that the shortest pump carries it out before Python continues.
api::Value Do(Session& session, const Faults& faults, Step step, const fixtures::Fault& fault) {
  Must((faults.port->*step)(fault));
  Pump(
      session, *faults.held, [] { return false; }, Duration::zero());
  return nullptr;
}

api::Value Start(Session& session, const std::shared_ptr<Faults>& faults, const std::string& kind,
                 const std::string& process, const std::string& peer, double seconds, double probability) {
  return Do(session, *faults, &fixtures::FaultPort::Begin,
            {.kind = Named(kind).kind,
             .process = process,
             .peer = peer,
             .probability = probability,
             .amount = FromSeconds(seconds)});
}

api::Value Stop(Session& session, const std::shared_ptr<Faults>& faults, const std::string& kind,
                const std::string& process, const std::string& peer, double seconds, double probability) {
  return Do(session, *faults, &fixtures::FaultPort::End,
            {.kind = Named(kind).kind,
             .process = process,
             .peer = peer,
             .probability = probability,
             .amount = FromSeconds(seconds)});
}

api::Value DrawBy(Session&, const std::shared_ptr<Faults>& faults, uint64_t seed) {
  faults->injector = std::make_unique<chaos::Injector>(faults->held->cluster(), seed);
  return nullptr;
}

chaos::Injector& InjectorOf(Faults& faults) {
  if (!faults.injector) faults.injector = std::make_unique<chaos::Injector>(faults.held->cluster(), 1);
  return *faults.injector;
}

// Its process, "" when there is none.
api::Value Leader(Session& session, int64_t number, const std::shared_ptr<Faults>& faults) {
  auto pending = std::make_shared<Pending>();
  session.Keep(number, pending);
  InjectorOf(*faults).FindLeader(
      Into<std::string>(pending, [](const std::string& leader) { return api::Value(leader); }));
  return nullptr;
}

// [what it hit, as JSON, ""] or [null, why it had no effect]
api::Value Begin(Session& session, int64_t number, const std::shared_ptr<Faults>& faults, const std::string& fault) {
  const chaos::FaultSpec spec = ParseOne(fault);
  Must(chaos::CheckFaults({spec}, faults->held->cluster()));
  auto pending = std::make_shared<Pending>();
  session.Keep(number, pending);
  InjectorOf(*faults).Begin(
      spec, Into<Result<chaos::ResolvedFault>>(pending, [](const Result<chaos::ResolvedFault>& resolved) {
        return resolved.ok() ? api::Arr({api::ToJson(resolved->ToValue()), ""})
                             : api::Arr({nullptr, resolved.status().message()});
      }));
  return nullptr;
}

api::Value End(Session&, const std::shared_ptr<Faults>& faults, const std::string& name) {
  const fixtures::FaultInfo* info = FindFault(name, fixtures::Scope::kProcess);
  return info != nullptr && faults->injector && faults->injector->End(info->kind);
}

api::Value HealAll(Session&, const std::shared_ptr<Faults>& faults) {
  faults->injector ? faults->injector->HealAll() : faults->port->HealAll();
  return nullptr;
}

api::Value Effects(Session&, const std::shared_ptr<Faults>& faults) {
  std::vector<api::Value> effects;
  for (const auto& [name, count] : faults->port->Effects()) effects.push_back(api::Arr({name, count}));
  return api::Value::Array(std::move(effects));
}

}  // namespace

void AddFaults(Methods& methods) {
  methods["fault_named"] = MethodOf(FaultNamed);
  methods["interval"] = MethodOf(MakeInterval);
  methods["interval.next"] = MethodOf(NextInterval);
  methods["faults"] = MethodOf(MakeFaults);
  methods["faults.processes"] = MethodOf(Processes);
  methods["faults.running"] = MethodOf(Running);
  methods["faults.start"] = MethodOf(Start);
  methods["faults.stop"] = MethodOf(Stop);
  methods["faults.draw_by"] = MethodOf(DrawBy);
  methods["faults.leader"] = MethodOf(Leader);
  methods["faults.begin"] = MethodOf(Begin);
  methods["faults.end"] = MethodOf(End);
  methods["faults.heal_all"] = MethodOf(HealAll);
  methods["faults.effects"] = MethodOf(Effects);
}

}  // namespace kp::python
