#include "chaos/experiments/interop/chaos_mesh_faults.h"

#include <algorithm>
#include <cstring>
#include <map>

#include "chaos/experiments/interop/stress_ng.h"
#include "reference/api/quantity.h"
#include "reference/base/strings.h"

namespace kp::chaos::interop {

using api::Obj;
using api::Value;

namespace {

// The faults of one object.
struct MeshFaults {
  std::vector<Value> faults;
  bool is_over_at_once = false;
  bool hits_container = false;           // else whole pods
  std::vector<Value> to_target = {};     // of the packets of the pods in spec.target
  std::optional<Duration> longest = {};  // they end after this, whatever the duration is
};

std::string RequirementOf(const Field& expression) {
  const std::string key = expression["key"].Required();
  const std::string relation = expression["operator"].Required();
  if (relation == "Exists") return key;
  if (relation == "DoesNotExist") return "!" + key;
  if (relation != "In" && relation != "NotIn")
    expression["operator"].Refuse("expected In, NotIn, Exists or DoesNotExist");
  std::vector<std::string> values;
  for (const Field& value : expression["values"].Items()) values.push_back(value.Word());
  if (values.empty()) expression["values"].Refuse("is required");
  return key + " " + Lower(relation) + " (" + Join(values, ",") + ")";
}

Value CountOf(const Field& spec) {
  const std::string mode = spec["mode"].Required();
  if (mode == "all") return "all";
  if (mode == "fixed" || mode == "fixed-percent") spec["value"].Required();
  if (mode == "fixed") return spec["value"].Integer(1, 1, 1'000'000);
  if (mode == "fixed-percent") {
    const int64_t percent = spec["value"].Integer(1, 1, 100);
    if (percent < 100) spec["value"].Differs("the number of pods is rounded down, not up, but is at least 1");
    return std::to_string(percent) + "%";
  }
  if (mode != "one" && !mode.empty())
    spec["mode"].Refuse("expected one, all, fixed or fixed-percent, got " + Quote(mode));
  spec.WithoutEffect({"value"}, "the mode does not use it");
  return 1;
}

Targets MeshTargets(const Field& spec, const std::string& ns) {
  const Field selector = spec["selector"];
  Targets targets{.ns = ns, .count = CountOf(spec)};
  if (!selector.given()) selector.Refuse("is required");
  for (const char* key : {"fieldSelectors", "annotationSelectors", "nodes", "nodeSelectors", "podPhaseSelectors"}) {
    selector[key].RefuseIfGiven("pods are selected by namespace, labels and names only");
  }
  const Field pods = selector["pods"];
  if (pods.given()) {
    selector.WithoutEffect({"namespaces", "labelSelectors", "expressionSelectors"}, "the pods are named");
    if (pods.Keys().size() > 1) pods.Refuse("a fault can target pods in only one namespace");
    for (const std::string& key : pods.Keys()) {
      targets.ns = key;
      for (const Field& name : pods[key].Items()) targets.names.push_back(name.Required());
    }
    if (targets.names.empty()) pods.Refuse("names no pod");
    return targets;
  }
  const std::vector<Field> namespaces = selector["namespaces"].Items();
  if (namespaces.size() > 1) selector["namespaces"].Refuse("a fault can target pods in only one namespace");
  if (!namespaces.empty()) targets.ns = namespaces.front().Required();
  std::vector<std::string> parts;
  const Field labels = selector["labelSelectors"];
  for (const std::string& key : labels.Keys()) parts.push_back(key + "=" + labels[key].Word());
  for (const Field& expression : selector["expressionSelectors"].Items()) parts.push_back(RequirementOf(expression));
  targets.selector = Join(parts, ",");
  return targets;
}

void RefuseAction(const Field& spec) {
  if (spec["action"].given()) spec["action"].Refuse("no fault corresponds to " + Quote(spec["action"].Text()));
}

MeshFaults PodChaos(const Field& spec) {
  const std::string action = spec["action"].Required();
  if (action == "pod-kill") {
    const int64_t grace = spec["gracePeriod"].Integer(0, 0, 86'400);
    return {{Obj({{"fault", "delete-pods"}, {"gracePeriod", std::to_string(grace) + "s"}})}, true};
  }
  spec.WithoutEffect({"gracePeriod"}, "only pod-kill takes this field");
  if (action == "container-kill") {
    if (!spec["containerNames"].given()) spec["containerNames"].Refuse("is required");
    return {{Obj({{"fault", "kill"}})}, true, true};
  }
  if (action != "pod-failure") RefuseAction(spec);
  return {{Obj({{"fault", "fail-pods"}})}};
}

void NoteCorrelation(const Field& spec) {
  if (spec["correlation"].Text("0") != "0") spec["correlation"].Differs("each packet is chosen independently");
}

// Of loss, duplicate, corrupt and reorder, whose percentage has the name of its parent.
Value ByChance(const Field& parent, const std::string& name) {
  NoteCorrelation(parent[name]);
  parent[name][name].Required();
  return Obj({{"fault", name}, {"probability", parent[name][name].Share(1)}});
}

Value MeshDelay(const Field& delay) {
  delay["latency"].Required();
  const std::string latency = FormatDuration(delay["latency"].Time().value_or(1s));
  const Result<Duration> jitter = ParseDuration(delay["jitter"].Text("0s"));
  if (!jitter.ok()) delay["jitter"].Refuse("expected a time like 10ms");
  if (jitter.ok() && *jitter != Duration(0))
    delay["jitter"].Differs("has no effect: each packet is " + latency + " late");
  NoteCorrelation(delay);
  delay["reorder"].RefuseIfGiven("no fault here sends some packets at once and delays the others");
  return Obj({{"fault", "delay"}, {"amount", latency}});
}

std::vector<Value> PacketFaults(const Field& spec) {
  const std::string action = spec["action"].Required();
  const auto has = [&](const char* name) { return action == name || (action == "netem" && spec[name].given()); };
  std::vector<Value> faults;
  if (action == "partition") faults.push_back(Obj({{"fault", "partition"}}));
  if (has("delay")) faults.push_back(MeshDelay(spec["delay"]));
  for (const char* name : {"loss", "duplicate", "corrupt"}) {
    if (has(name)) faults.push_back(ByChance(spec, name));
  }
  if (action == "bandwidth" || (action == "netem" && spec["rate"].given())) {
    const Field limit = spec[action == "netem" ? "rate" : "bandwidth"];
    faults.push_back(Obj({{"fault", "bandwidth"}, {"size", RateOf(limit["rate"], "")}}));
    limit["rate"].Differs("packets beyond it are dropped, not queued");
    limit.WithoutEffect({"limit", "buffer", "peakrate", "minburst"}, "there is no queue");
  }
  if (faults.empty()) RefuseAction(spec);
  return faults;
}

MeshFaults NetworkChaos(const Field& spec) {
  spec["targetDevice"].RefuseUnless("eth0", "faults hit all network devices of a pod");
  spec["device"].RefuseUnless("eth0", "faults hit all network devices of a pod");
  const std::string direction = spec["direction"].Text("to");
  const bool is_partition = spec["action"].Text() == "partition";
  if (direction != "to" && !(is_partition && (direction == "from" || direction == "both"))) {
    spec["direction"].Refuse(is_partition ? "expected to, from or both"
                                          : "only a partition supports a direction other than to");
  }
  MeshFaults all;
  for (Value fault : PacketFaults(spec)) {
    // Duplicates are of packets that leave.
    if (direction != "both" && fault["fault"].AsString() != "duplicate") {
      fault = fault.With("direction", direction == "to" ? "out" : "in");
    }
    const std::vector<Field> peers = spec["externalTargets"].Items();
    if (peers.empty() && !spec["target"].given()) all.faults.push_back(fault);
    if (spec["target"].given()) all.to_target.push_back(fault);
    for (const Field& peer : peers) all.faults.push_back(WithPeer(fault, peer, peer.Text()));
    if (peers.size() + (spec["target"].given() ? 1 : 0) > 1) NoteSeparateQueues(spec["externalTargets"], fault);
  }
  return all;
}

// "256MB", "1GiB" and "25%".
Value MeshSize(const Field& size) {
  std::string text = size.Required();
  if (text.ends_with('%')) {
    size.Differs("it is a share of the container's limit");
    return text;
  }
  if (text.ends_with('B') || text.ends_with('b')) text.pop_back();
  if (text.ends_with('K')) text.back() = 'k';
  if (text.ends_with('m') || text.ends_with('g')) text.back() = text.ends_with('m') ? 'M' : 'G';
  const auto bytes = api::Quantity::Of(Value(text));
  if (bytes.ok() && bytes->Value() > 0) return bytes->Value();
  if (size.given()) size.Refuse("expected a number of bytes like 256MB, got " + Quote(size.Text()));
  return 1;
}

MeshFaults StressChaos(const Field& spec) {
  StressNg stress;
  MeshFaults all{.hits_container = true};
  if (const Field cpu = spec["stressors"]["cpu"]; cpu.given()) {
    cpu["workers"].Required();
    stress.cpu_workers = cpu["workers"].Integer(1, 1, kMostWorkers);
    stress.cpu_load = cpu["load"].Integer(100, 1, 100);
    stress.Read(cpu["options"], cpu["options"].Items());
    if (stress.cpu_workers * stress.cpu_load % 100 != 0) cpu["load"].Differs("it is rounded up to whole CPUs");
  }
  const Field own_options = spec["stressngStressors"];
  if (own_options.given() && spec["stressors"].given()) own_options.Refuse("use either this field or stressors");
  if (own_options.given()) stress.Read(own_options, {own_options});
  all.faults = stress.Faults();
  all.longest = stress.timeout;
  if (const Field memory = spec["stressors"]["memory"]; memory.given()) {
    if (memory["workers"].Integer(1, 1, kMostWorkers) > 1) memory["workers"].Differs("one process takes all of it");
    memory["options"].RefuseIfGiven("specify only the size");
    memory["oomScoreAdj"].RefuseUnless("0", "the process that takes the memory gets no score of its own");
    all.faults.push_back(Obj({{"fault", "memory"}, {"size", MeshSize(memory["size"])}}));
  }
  if (all.faults.empty()) spec["stressors"].Refuse("needs cpu or memory");
  return all;
}

MeshFaults DnsChaos(const Field& spec) {
  const std::string action = spec["action"].Required();
  if (action != "error" && action != "random") RefuseAction(spec);
  // An address for documentation, where nobody answers.
  const Value fault = Obj({{"fault", "wrong-dns"}, {"answer", action == "random" ? "192.0.2.1" : "SERVFAIL"}});
  if (action == "random") spec["action"].Differs("the wrong address is always 192.0.2.1");
  MeshFaults all;
  for (const Field& pattern : spec["patterns"].Items()) {
    if (pattern.Required().find('[') != std::string::npos) pattern.Refuse("* and ? are the only wildcards");
    all.faults.push_back(fault.With("host", pattern.Text()));
  }
  if (all.faults.empty()) all.faults = {fault};
  return all;
}

MeshFaults TimeChaos(const Field& spec) {
  for (const Field& clock : spec["clockIds"].Items())
    clock.RefuseUnless("CLOCK_REALTIME", "only the wall clock is shifted");
  const Result<Duration> offset = ParseDuration(spec["timeOffset"].Required());
  if (spec["timeOffset"].given() && !offset.ok()) spec["timeOffset"].Refuse("expected a time like -10m");
  return {{Obj({{"fault", "clock-skew"}, {"amount", FormatDuration(offset.ok() ? *offset : 1s)}})}, false, true};
}

// The volume, or a folder in it with all that is below.
std::string IoFolder(const Field& spec) {
  const std::string volume = spec["volumePath"].Required();
  std::string path = spec["path"].Text(volume);
  if (path.ends_with("/**/*")) path.resize(path.size() - std::strlen("/**/*"));
  const bool is_pattern = path.find_first_of("*?[") != std::string::npos;
  if (is_pattern || (path != volume && path == spec["path"].Text())) {
    spec["path"].Refuse("faults affect whole directories: expected DIRECTORY/**/*");
  }
  return path;
}

MeshFaults IoChaos(const Field& spec) {
  static const std::map<int64_t, std::string_view> kErrors = {
      {1, "EPERM"},   {2, "ENOENT"},  {5, "EIO"},     {12, "ENOMEM"}, {13, "EACCES"}, {16, "EBUSY"},
      {17, "EEXIST"}, {22, "EINVAL"}, {24, "EMFILE"}, {28, "ENOSPC"}, {30, "EROFS"}};
  const std::string action = spec["action"].Required();
  Value fault = Obj({{"folder", IoFolder(spec)}, {"probability", spec["percent"].Share(1)}});
  if (action == "latency") {
    spec["delay"].Required();
    fault = fault.With("fault", "io-delay").With("amount", FormatDuration(spec["delay"].Time().value_or(1s)));
  } else if (action == "fault") {
    const auto error = kErrors.find(spec["errno"].Integer(0, 0, 4095));
    if (error == kErrors.end()) spec["errno"].Refuse("expected one of 1, 2, 5, 12, 13, 16, 17, 22, 24, 28 and 30");
    fault = fault.With("fault", "io-error").With("error", error == kErrors.end() ? "" : error->second);
  } else {
    RefuseAction(spec);
    for (const char* key : {"attr", "mistake"}) spec[key].Skip();
  }
  for (const Field& method : spec["methods"].Items()) {
    const std::string name = Lower(method.Text());
    if (name != "open" && name != "read" && name != "write" && name != "fsync") {
      method.Refuse("expected open, read, write or fsync");
    }
    fault = fault.With("calls", fault["calls"].Append(name == "fsync" ? "sync" : name));
  }
  if (!fault.Has("calls")) spec["methods"].Differs("only open, read, write and fsync are hit");
  return {{fault}, false, true};
}

MeshFaults HttpChaos(const Field& spec) {
  for (const char* key : {"code", "request_headers", "response_headers"}) {
    spec[key].RefuseIfGiven("requests are selected by port, path and method only");
  }
  spec["tls"].RefuseIfGiven("only HTTP without TLS is changed");
  spec["patch"].RefuseIfGiven("responses can be replaced, and not patched");
  const std::string target = spec["target"].Required();
  if (target != "Request" && target != "Response") spec["target"].Refuse("expected Request or Response");
  spec["port"].Required();
  Value fault = Obj({{"port", spec["port"].Integer(1, 1, 65535)}});
  for (const char* key : {"path", "method"}) {
    if (spec[key].given()) fault = fault.With(key, spec[key].Text());
  }
  const Field replace = spec["replace"];
  const bool aborts = spec["abort"].Boolean(false);
  if ((aborts ? 1 : 0) + (spec["delay"].given() ? 1 : 0) + (replace.given() ? 1 : 0) != 1) {
    spec.Refuse("needs exactly one of abort, delay and replace");
  }
  if (!replace.given()) {
    if (target == "Response") spec["target"].Differs("the fault comes before the server has seen the request");
    if (aborts) return {{fault.With("fault", "http-abort")}};
    return {{fault.With("fault", "http-delay").With("amount", FormatDuration(spec["delay"].Time().value_or(1s)))}};
  }
  if (target != "Response") replace.Refuse("only responses are changed");
  if (replace["code"].given()) fault = fault.With("status", replace["code"].Integer(500, 200, 599));
  for (const std::string& name : replace["headers"].Keys()) {
    fault = fault.With({"headers", name}, replace["headers"][name].Text());
  }
  const std::optional<std::string> body = Base64Decode(replace["body"].Text());
  if (!body) replace["body"].Refuse("expected base64");
  if (body && !body->empty()) fault = fault.With("body", *body);
  return {{fault.With("fault", "http-rewrite")}};
}

}  // namespace

Duration ReadMeshFault(const Field& kind, const Field& spec, const MeshPlace& place, Draft& draft) {
  static const std::map<std::string, MeshFaults (*)(const Field&)> kKinds = {
      {"PodChaos", PodChaos},   {"NetworkChaos", NetworkChaos}, {"StressChaos", StressChaos}, {"DNSChaos", DnsChaos},
      {"TimeChaos", TimeChaos}, {"IOChaos", IoChaos},           {"HTTPChaos", HttpChaos}};
  const auto reader = kKinds.find(kind.Text());
  if (reader == kKinds.end()) {
    kind.Refuse(Quote(kind.Text()) + " has no counterpart here");
    spec.Skip();
    return {};
  }
  spec["remoteCluster"].RefuseIfGiven("name the cluster with --kubeconfig");
  MeshFaults read = reader->second(spec);
  if (!read.to_target.empty()) {
    const Targets peers = MeshTargets(spec["target"], place.ns);
    for (const Value& fault : read.to_target) read.faults.push_back(WithPeers(fault, peers));
  }
  Targets targets = MeshTargets(spec, place.ns);
  const std::vector<Field> containers = spec["containerNames"].Items();
  if (read.hits_container) targets.container = containers.empty() ? kFirstContainer : containers.front().Required();
  if (read.hits_container && containers.size() > 1)
    spec["containerNames"].Refuse("a fault can target only one container");
  if (!read.hits_container) spec["containerNames"].RefuseIfGiven("this fault hits whole pods");
  std::optional<Duration> lasts = place.deadline;
  if (read.is_over_at_once || lasts) {
    spec.WithoutEffect({"duration"}, lasts ? "the deadline takes precedence" : "this fault is instantaneous");
  } else {
    lasts = spec["duration"].Time();
    if (!lasts) spec["duration"].Refuse("is required: every fault must end automatically");
  }
  const std::optional<Duration> moment = read.hits_container ? std::optional(kOneKill) : std::nullopt;
  const bool ends_early = lasts && read.longest && *read.longest < *lasts;
  draft.AddFaults(read.faults, targets, place.at, read.is_over_at_once ? moment : ends_early ? read.longest : lasts);
  draft.ExpectReady(targets);
  return lasts.value_or(Duration(0));
}

}  // namespace kp::chaos::interop
