#include "chaos/experiments/interop/litmus_faults.h"

#include <algorithm>
#include <map>

#include "chaos/agent/host/host_names.h"
#include "reference/api/codecs/json.h"
#include "reference/api/ip_address.h"
#include "reference/base/strings.h"

namespace kp::chaos::interop {

using api::Obj;
using api::Value;

namespace {

constexpr int64_t kMostSeconds = int64_t{7} * 86'400;
constexpr int64_t kMebibyte = 1 << 20;

using Faults = std::vector<Value>;

enum class Hits : unsigned char { kPods, kAllPods, kContainer, kOneNode, kNodes };

struct LitmusFault {
  Faults (*read)(const Field& variables);
  Hits hits = Hits::kPods;
  int64_t seconds = 60;  // TOTAL_CHAOS_DURATION
  int64_t interval = 0;  // CHAOS_INTERVAL, of one that is over at once and comes again
};

// A list of nothing must not mean all.
std::vector<std::string> PartsOf(const Field& list) {
  std::vector<std::string> parts = Listed(list.Text());
  if (parts.empty()) list.RefuseIfGiven("names nothing");
  return parts;
}

Faults PodDelete(const Field& env) {
  env["RANDOMNESS"].RefuseUnless("false", "the interval cannot be randomized");
  env["POD_TERMINATION_ORDER"].RefuseUnless("random", "pods are deleted at the same time");
  env["INTER_POD_KILL_INTERVAL_SECONDS"].RefuseUnless("0", "pods are deleted at the same time");
  const Value fault = Obj({{"fault", "delete-pods"}});
  return {env["FORCE"].Boolean(true) ? fault.With("gracePeriod", "0s") : fault};
}

Faults ContainerKill(const Field& env) {
  env["SIGNAL"].RefuseUnless("SIGKILL", "containers are killed with SIGKILL");
  return {Obj({{"fault", "kill"}})};
}

Faults BusyCpus(const Field& cores, const Field& load) {
  if (load.Text() == "0") {
    load.Refuse("0 is no load at all, also in Litmus: give a percentage");
    return {};
  }
  const int64_t percent = cores.Integer(1, 1, 4096) * load.Integer(100, 1, 100);
  if (percent % 100 != 0) load.Differs("it is rounded up to whole CPUs");
  return {Obj({{"fault", "cpu"}, {"size", (percent + 99) / 100}})};
}

Faults PodCpuHog(const Field& env) { return BusyCpus(env["CPU_CORES"], env["CPU_LOAD"]); }

Faults NodeCpuHog(const Field& env) {
  env["NODE_CPU_CORE"].Required();
  return BusyCpus(env["NODE_CPU_CORE"], env["CPU_LOAD"]);
}

Value SizeOf(const Field& mebibytes) { return mebibytes.Integer(500, 1, kMebibyte * 16) * kMebibyte; }

Faults UsedMemory(const Field& env, const Value& size) {
  if (env["NUMBER_OF_WORKERS"].Integer(1, 1, 4096) > 1)
    env["NUMBER_OF_WORKERS"].Differs("one process takes the memory, once");
  return {Obj({{"fault", "memory"}, {"size", size}})};
}

Faults PodMemoryHog(const Field& env) { return UsedMemory(env, SizeOf(env["MEMORY_CONSUMPTION"])); }

// 0 stands for a variable that is not set, and the percentage comes first.
Faults NodeMemoryHog(const Field& env) {
  constexpr int64_t kDefaultPercent = 30;
  const int64_t percent = env["MEMORY_CONSUMPTION_PERCENTAGE"].Integer(0, 0, 100);
  const Field mebibytes = env["MEMORY_CONSUMPTION_MEBIBYTES"];
  const bool has_bytes = mebibytes.Text("0") != "0";
  if (percent == 0 && has_bytes) return UsedMemory(env, SizeOf(mebibytes));
  if (has_bytes) mebibytes.Differs("has no effect: there is a percentage");
  if (percent == 0) mebibytes.Differs("without a size, 30% of the node's capacity is taken");
  return UsedMemory(env, std::to_string(percent == 0 ? kDefaultPercent : percent) + "%");
}

Faults DiskFill(const Field& env) {
  env.WithoutEffect({"DATA_BLOCK_SIZE"}, "the space is allocated all at once");
  const Value fault = Obj({{"fault", "full-disk"}, {"folder", "/"}});
  const Field mebibytes = env["EPHEMERAL_STORAGE_MEBIBYTES"];
  constexpr char kUnseen[] =
      "this much additional space is allocated to an unlinked file, which does not cause an eviction";
  if (mebibytes.Text("0") == "0") {
    env["FILL_PERCENTAGE"].Differs(kUnseen);
    return {fault.With("size", std::to_string(env["FILL_PERCENTAGE"].Integer(80, 1, 100)) + "%")};
  }
  mebibytes.Differs(kUnseen);
  env.WithoutEffect({"FILL_PERCENTAGE"}, "EPHEMERAL_STORAGE_MEBIBYTES counts, also for a container with a limit");
  return {fault.With("size", SizeOf(mebibytes))};
}

Value BusyDisk(const Field& env, const std::string& folder) {
  env.WithoutEffect({"FILESYSTEM_UTILIZATION_PERCENTAGE", "FILESYSTEM_UTILIZATION_BYTES", "NUMBER_OF_WORKERS"},
                    "one process overwrites one small file");
  return Obj({{"fault", "io-load"}, {"folder", folder}});
}

Faults PodIoStress(const Field& env) { return {BusyDisk(env, env["VOLUME_MOUNT_PATH"].Text("/"))}; }

Faults NodeIoStress(const Field& env) {
  env.WithoutEffect({"CPU", "VM_WORKERS"}, "only the disk is kept busy");
  return {BusyDisk(env, "/var/lib")};
}

// One for each peer and each port that is named: Litmus hits a packet that has any of them.
Faults OfPackets(const Field& env, const Value& fault) {
  env["NETWORK_INTERFACE"].RefuseUnless("eth0", "faults hit all network devices of a pod");
  if (env["CORRELATION"].Text("0") != "0") env["CORRELATION"].Differs("each packet is chosen independently");
  Faults faults;
  const auto add = [&](const Field& field, const Value& narrowed) {
    if (std::ranges::find(faults, narrowed) != faults.end()) return;
    faults.push_back(narrowed);
    if (faults.size() == 2) NoteSeparateQueues(field, fault);
  };
  for (const char* key : {"DESTINATION_IPS", "DESTINATION_HOSTS"}) {
    for (const std::string& peer : PartsOf(env[key])) add(env[key], WithPeer(fault, env[key], peer));
  }
  for (const char* key : {"SOURCE_PORTS", "DESTINATION_PORTS"}) {
    for (const std::string& text : PartsOf(env[key])) {
      const int64_t port = ParseInt(text).value_or(0);
      if (port < 1 || port > 65535) env[key].Refuse("expected the ports to target; ports cannot be excluded");
      env[key].Differs("the port may be at either end of a connection");
      add(env[key], fault.With("port", port));
    }
  }
  return faults.empty() ? Faults{fault} : faults;
}

Faults NetworkLatency(const Field& env) {
  const std::string latency = std::to_string(env["NETWORK_LATENCY"].Integer(2000, 1, 600'000)) + "ms";
  if (env["JITTER"].Integer(0, 0, 600'000) > 0)
    env["JITTER"].Differs("has no effect: each packet is " + latency + " late");
  return OfPackets(env, Obj({{"fault", "delay"}, {"amount", latency}}));
}

Faults NetworkLoss(const Field& env) {
  const double share = env["NETWORK_PACKET_LOSS_PERCENTAGE"].Share(1);
  return OfPackets(env, Obj({{"fault", "loss"}, {"direction", "out"}, {"probability", share}}));
}

Faults NetworkCorruption(const Field& env) {
  return OfPackets(env,
                   Obj({{"fault", "corrupt"}, {"probability", env["NETWORK_PACKET_CORRUPTION_PERCENTAGE"].Share(1)}}));
}

Faults NetworkDuplication(const Field& env) {
  const double share = env["NETWORK_PACKET_DUPLICATION_PERCENTAGE"].Share(1);
  return OfPackets(env, Obj({{"fault", "duplicate"}, {"probability", share}}));
}

Faults NetworkRateLimit(const Field& env) {
  const int64_t rate = RateOf(env["NETWORK_BANDWIDTH"], "1mbit");
  env["NETWORK_BANDWIDTH"].Differs("packets beyond it are dropped, not queued");
  env.WithoutEffect({"BURST", "LIMIT", "MIN_BURST", "PEAK_RATE"}, "there is no queue");
  return OfPackets(env, Obj({{"fault", "bandwidth"}, {"direction", "out"}, {"size", rate}}));
}

Faults NetworkPartition(const Field& env) {
  env["POLICY_TYPES"].RefuseUnless("all", "a partition drops packets, whoever has opened their connection");
  for (const char* key : {"DESTINATION_IPS", "DESTINATION_HOSTS", "POD_SELECTOR", "NAMESPACE_SELECTOR", "PORTS"}) {
    env[key].RefuseIfGiven("this partition cuts the pods off from everything");
  }
  return {Obj({{"fault", "partition"}})};
}

Faults DnsError(const Field& env) {
  const std::string scheme = env["MATCH_SCHEME"].Text("exact");
  if (scheme != "exact" && scheme != "substring") env["MATCH_SCHEME"].Refuse("expected exact or substring");
  const Value fault = Obj({{"fault", "wrong-dns"}, {"answer", "NXDOMAIN"}});
  const auto hosts = api::ParseJson(env["TARGET_HOSTNAMES"].Text("[]"));
  const auto is_name = [](const Value& host) { return !host.AsString().empty(); };
  if (!hosts.ok() || !hosts->is_array() || !std::ranges::all_of(hosts->items(), is_name)) {
    env["TARGET_HOSTNAMES"].Refuse("expected a list of names in JSON");
    return {};
  }
  Faults faults;
  for (const Value& host : hosts->items()) {
    faults.push_back(fault.With("host", scheme == "exact" ? host.str() : "*" + host.str() + "*"));
  }
  return faults.empty() ? Faults{fault} : faults;
}

Faults DnsSpoof(const Field& env) {
  const Field field = env["SPOOF_MAP"];
  const auto map = api::ParseJson(field.Text("{}"));
  const Value hosts = map.ok() ? *map : Value();
  Faults faults;
  for (const auto& [host, other] : hosts.members()) {
    const bool is_name = IsHostName(other.AsString());
    if (is_name) field.Differs("each node looks the other name up once, when the fault begins");
    if (host.text().empty() || (!is_name && api::AddressBytes(other.AsString()).empty())) {
      field.Refuse("expected an address or the full name of a host for " + Quote(host.text()));
    }
    faults.push_back(Obj({{"fault", "wrong-dns"}, {"host", host.text()}, {"answer", other}}));
  }
  if (faults.empty()) field.Refuse("expected a map of names in JSON");
  return faults;
}

Value OfRequests(const Field& env, const char* name) {
  env["NETWORK_INTERFACE"].RefuseUnless("eth0", "faults hit all network devices of a pod");
  env.WithoutEffect({"PROXY_PORT"}, "the proxy takes a free port");
  env.WithoutEffect({"CHAOS_INTERVAL"}, "the fault is injected once");
  return Obj({{"fault", name},
              {"port", env["TARGET_SERVICE_PORT"].Integer(80, 1, 65535)},
              {"probability", env["TOXICITY"].Share(1)}});
}

Faults HttpLatency(const Field& env) {
  return {
      OfRequests(env, "http-delay").With("amount", std::to_string(env["LATENCY"].Integer(2000, 1, 600'000)) + "ms")};
}

Faults HttpResetPeer(const Field& env) {
  env["RESET_TIMEOUT"].RefuseUnless("0", "connections are reset at once");
  return {OfRequests(env, "http-abort")};
}

Value WithBody(const Field& env, const Value& fault) {
  env["CONTENT_ENCODING"].RefuseIfGiven("the body is sent as it is");
  return fault.With("body", env["RESPONSE_BODY"].Required())
      .With({"headers", "Content-Type"}, env["CONTENT_TYPE"].Text("text/plain"));
}

Faults HttpModifyBody(const Field& env) { return {WithBody(env, OfRequests(env, "http-rewrite"))}; }

Faults HttpStatusCode(const Field& env) {
  if (!env["STATUS_CODE"].given()) env["STATUS_CODE"].Differs("it is 500, not a random code");
  const Value fault = OfRequests(env, "http-rewrite").With("status", env["STATUS_CODE"].Integer(500, 200, 599));
  const bool changes_body = env["MODIFY_RESPONSE_BODY"].Boolean(true);
  if (changes_body && env["RESPONSE_BODY"].given()) return {WithBody(env, fault)};
  if (changes_body) env["MODIFY_RESPONSE_BODY"].Differs("without RESPONSE_BODY, the body is unchanged");
  env.WithoutEffect({"RESPONSE_BODY", "CONTENT_TYPE", "CONTENT_ENCODING"}, "the body is unchanged");
  return {fault};
}

Faults HttpModifyHeader(const Field& env) {
  env["HEADER_MODE"].RefuseUnless("response", "only responses are changed");
  const auto headers = api::ParseJson(env["HEADERS_MAP"].Text());
  if (headers.ok() && headers->is_object() && !headers->empty())
    return {OfRequests(env, "http-rewrite").With("headers", *headers)};
  env["HEADERS_MAP"].Refuse("expected headers in JSON");
  return {OfRequests(env, "http-rewrite")};
}

Faults NodeTaint(const Field& env) {
  const std::string taint = env["TAINTS"].Required();
  const size_t colon = taint.find(':');
  const std::string effect = colon == std::string::npos ? "NoExecute" : taint.substr(colon + 1);
  if (effect != "NoExecute" && effect != "NoSchedule" && effect != "PreferNoSchedule") {
    env["TAINTS"].Refuse("expected one taint, as KEY=VALUE:EFFECT");
  }
  env["TAINTS"].Differs("the key is chaos.kubeproof/taint, so tolerations of another key do not count");
  return {Obj({{"fault", "taint"}, {"effect", effect}})};
}

Faults NodeDrain(const Field&) { return {Obj({{"fault", "drain"}})}; }
Faults KubeletKill(const Field&) { return {Obj({{"fault", "kill"}, {"component", "kubelet"}})}; }
Faults RuntimeKill(const Field&) { return {Obj({{"fault", "kill"}, {"component", "runtime"}})}; }

const std::map<std::string, LitmusFault>& LitmusFaults() {
  static const std::map<std::string, LitmusFault> kFaults = {
      {"pod-delete", {PodDelete, Hits::kPods, 15, 5}},
      {"container-kill", {ContainerKill, Hits::kContainer, 20, 10}},
      {"pod-cpu-hog", {PodCpuHog, Hits::kContainer}},
      {"pod-cpu-hog-exec", {PodCpuHog, Hits::kContainer}},
      {"pod-memory-hog", {PodMemoryHog, Hits::kContainer}},
      {"pod-memory-hog-exec", {PodMemoryHog, Hits::kContainer}},
      {"pod-io-stress", {PodIoStress, Hits::kContainer, 120}},
      {"pod-network-latency", {NetworkLatency}},
      {"pod-network-loss", {NetworkLoss}},
      {"pod-network-corruption", {NetworkCorruption}},
      {"pod-network-duplication", {NetworkDuplication}},
      {"pod-network-rate-limit", {NetworkRateLimit}},
      {"pod-network-partition", {NetworkPartition, Hits::kAllPods}},
      {"pod-dns-error", {DnsError}},
      {"pod-dns-spoof", {DnsSpoof}},
      {"disk-fill", {DiskFill, Hits::kContainer}},
      {"pod-http-latency", {HttpLatency}},
      {"pod-http-reset-peer", {HttpResetPeer}},
      {"pod-http-status-code", {HttpStatusCode}},
      {"pod-http-modify-body", {HttpModifyBody}},
      {"pod-http-modify-header", {HttpModifyHeader}},
      {"node-drain", {NodeDrain, Hits::kOneNode}},
      {"node-taint", {NodeTaint, Hits::kOneNode}},
      {"kubelet-service-kill", {KubeletKill, Hits::kOneNode}},
      {"docker-service-kill", {RuntimeKill, Hits::kOneNode, 90}},
      {"node-io-stress", {NodeIoStress, Hits::kNodes, 120}},
      {"node-cpu-hog", {NodeCpuHog, Hits::kNodes}},
      {"node-memory-hog", {NodeMemoryHog, Hits::kNodes, 120}}};
  return kFaults;
}

// The differences of an experiment's mechanism, which none of its variables shows.
void NoteMechanism(const Field& name) {
  static const std::map<std::string, std::string> kDifferences = {
      {"pod-network-partition", "unlike a NetworkPolicy, it also drops the kubelet's probes, so pods may restart"},
      {"node-memory-hog",
       "the size is not capped at the node's allocatable memory, and nodes with protected pods are spared"},
      {"disk-fill", "it is refused if less than 15% of the node's disk would stay free"},
      {"docker-service-kill", "it kills the node's container runtime, also if that is containerd or CRI-O"},
      {"kubelet-service-kill", "the kubelet is killed with SIGKILL, and does not shut down"},
      {"node-drain", "protected pods and pods without an owner are not evicted"},
      {"node-taint", "the taint is not set if it would evict a protected pod or a pod without an owner"},
      {"pod-http-latency", "only HTTP/1 without TLS is delayed"},
      {"pod-http-reset-peer", "only HTTP/1 without TLS is reset"}};
  if (const auto found = kDifferences.find(name.Text()); found != kDifferences.end()) name.Differs(found->second);
}

Value AffectedOf(const Field& percentage) {
  const int64_t percent = percentage.Integer(0, 0, 100);
  return percent == 0 ? Value(1) : Value(std::to_string(percent) + "%");
}

Targets LitmusNodes(const Field& env, Hits hits, const std::string& given) {
  const Field named = env[hits == Hits::kOneNode ? "TARGET_NODE" : "TARGET_NODES"];
  Targets nodes{.are_nodes = true, .names = PartsOf(named)};
  if (!given.empty() && (named.given() || env["NODE_LABEL"].given())) {
    named.Refuse("the engine names its own nodes: leave --nodes out");
  }
  if (!nodes.names.empty()) {
    env.WithoutEffect({"NODE_LABEL", "NODES_AFFECTED_PERC"}, "the nodes are named");
    if (hits == Hits::kNodes && nodes.names.size() > 1) nodes.count = "all";
    return nodes;
  }
  nodes.selector = env["NODE_LABEL"].Text(given);
  if (hits == Hits::kNodes) nodes.count = AffectedOf(env["NODES_AFFECTED_PERC"]);
  if (hits == Hits::kOneNode && nodes.selector.empty()) named.Refuse("is required, or NODE_LABEL, or the flag --nodes");
  return nodes;
}

Targets LitmusPods(const Field& env, Hits hits, const LitmusPlace& place) {
  Targets pods = place.application.value_or(Targets{.ns = place.ns});
  if (hits == Hits::kAllPods) {
    pods.count = "all";
  } else if (env["TARGET_PODS"].given()) {
    pods.names = PartsOf(env["TARGET_PODS"]);
  }
  if (!place.application && pods.names.empty())
    env["TARGET_PODS"].Refuse("is required, or spec.appinfo, or the flag --pods");
  if (!pods.names.empty()) {
    env.WithoutEffect({"PODS_AFFECTED_PERC"}, "the pods are named");
    if (pods.names.size() > 1) pods.count = "all";
  } else if (hits != Hits::kAllPods) {
    pods.count = AffectedOf(env["PODS_AFFECTED_PERC"]);
  }
  env["NODE_LABEL"].RefuseIfGiven("pods are selected by namespace, labels and names only");
  if (hits != Hits::kContainer) {
    env.WithoutEffect({"TARGET_CONTAINER"}, "this fault hits whole pods");
    return pods;
  }
  const std::string container = env["TARGET_CONTAINER"].Text(kFirstContainer);
  if (Listed(container).size() > 1) env["TARGET_CONTAINER"].Refuse("a fault can target one container or all of them");
  pods.container = container == "all" ? "" : container;
  return pods;
}

}  // namespace

Duration ReadLitmusFault(const Field& name, const Field& env, const LitmusPlace& place, Draft& draft) {
  const auto found = LitmusFaults().find(name.Required());
  if (found == LitmusFaults().end()) {
    name.RefuseIfGiven(Quote(name.Text()) + " has no counterpart here");
    return {};
  }
  const LitmusFault& known = found->second;
  NoteMechanism(name);
  const Faults faults = known.read(env);
  const bool on_nodes = known.hits == Hits::kOneNode || known.hits == Hits::kNodes;
  if (!on_nodes && !draft.given.pods.empty())
    env["TARGET_PODS"].RefuseIfGiven("the engine names its own pods: leave --pods out");
  const Targets targets =
      on_nodes ? LitmusNodes(env, known.hits, draft.given.nodes) : LitmusPods(env, known.hits, place);
  (on_nodes ? draft.unused.nodes : draft.unused.pods).clear();
  const std::string sequence = Lower(env["SEQUENCE"].Text("parallel"));
  if (sequence != "parallel" && (sequence != "serial" || targets.count != Value(1))) {
    env["SEQUENCE"].Refuse("all targets are hit at the same time");
  }
  env.WithoutEffect({"LIB", "LIB_IMAGE", "LIB_IMAGE_PULL_POLICY", "TC_IMAGE", "STRESS_IMAGE", "CONTAINER_RUNTIME",
                     "SOCKET_PATH", "SET_HELPER_DATA", "INSTANCE_ID", "CHAOS_INJECT_COMMAND", "CHAOS_KILL_COMMAND"},
                    "there are no helper pods");
  env.WithoutEffect({"DEFAULT_HEALTH_CHECK"}, "the steady state is always checked");
  const Duration ramp = std::chrono::seconds(env["RAMP_TIME"].Integer(0, 0, kMostSeconds));
  const Duration lasts = std::chrono::seconds(env["TOTAL_CHAOS_DURATION"].Integer(known.seconds, 1, kMostSeconds));
  if (known.interval == 0) {
    draft.AddFaults(faults, targets, place.at + ramp, lasts);
  } else {
    const Duration interval = std::chrono::seconds(env["CHAOS_INTERVAL"].Integer(known.interval, 1, kMostSeconds));
    if (interval < lasts) env["CHAOS_INTERVAL"].Differs("the next round does not wait until the pods are ready again");
    const std::optional<Duration> moment = known.hits == Hits::kContainer ? std::optional(kOneKill) : std::nullopt;
    for (Duration next{}; next < lasts && !draft.is_full(); next += interval) {
      draft.AddFaults(faults, targets, place.at + ramp + next, moment);
      draft.is_repeating = true;
    }
    draft.is_repeating = false;
    if (draft.is_full()) env["CHAOS_INTERVAL"].Refuse("produces too many faults");
  }
  draft.ExpectReady(targets);
  env.RefuseRest();
  return ramp + lasts + ramp;
}

}  // namespace kp::chaos::interop
