#include "chaos/experiments/interop/translation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::chaos::interop {
namespace {

using api::Value;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr std::string_view kOnePod = "mode: one, selector: {labelSelectors: {app: web}}";

std::string Mesh(const std::string& kind, const std::string& spec) {
  return "{apiVersion: chaos-mesh.org/v1alpha1, kind: " + kind + ", metadata: {name: x, namespace: shop}, spec: {" +
         spec + "}}\n";
}

std::string OfOnePod(const std::string& kind, const std::string& spec) {
  return Mesh(kind, std::string(kOnePod) + ", duration: 9s, " + spec);
}

// `variables` are "A=1 B=2".
std::string Engine(const std::string& name, std::string_view variables, const std::string& more = "") {
  std::vector<std::string> env;
  for (const std::string_view each : Split(variables, ' ')) {
    if (!each.empty())
      env.push_back("{name: " +
                    Join({std::string(Split(each, '=')[0]), "'" + std::string(each.substr(each.find('=') + 1)) + "'"},
                         ", value: ") +
                    "}");
  }
  return "{apiVersion: litmuschaos.io/v1alpha1, kind: ChaosEngine, metadata: {name: x, namespace: shop}, spec: "
         "{appinfo: "
         "{applabel: app=web}, experiments: [{name: " +
         name + ", spec: {components: {env: [" + Join(env, ", ") + "]}, " + more + "}}]}}\n";
}

// What is read is a valid experiment.
Translation Read(const std::string& text) {
  const auto translation = Translate(text);
  CHECK(translation.ok() && translation->has_value()) << text << translation.status().message();
  const auto experiment = Experiment::FromValue((*translation)->experiment);
  CHECK(experiment.ok()) << text << experiment.status().message();
  CHECK(experiment->idle_fields.empty()) << text << experiment->idle_fields.front().text;
  return **translation;
}

// Of each fault, without these fields.
std::string FaultsOf(const std::string& text, std::initializer_list<const char*> without) {
  Value faults = Value::EmptyArray();
  const Translation translation = Read(text);
  for (Value fault : translation.experiment["spec"]["faults"].items()) {
    for (const char* key : without) fault = fault.Without(key);
    faults = faults.Append(fault);
  }
  return api::ToJson(faults);
}

std::string Json(std::string_view yaml) { return api::ToJson(*api::ParseYaml(yaml)); }

using Cases = std::vector<std::pair<std::string, std::string>>;

TEST(Translation, LeavesExperimentsAlone) {
  EXPECT_FALSE(Translate("{apiVersion: chaos.kubeproof/v1, kind: Experiment}")->has_value());
}

TEST(Translation, HasTheFaultsOfChaosMesh) {
  for (const auto& [text, faults] : Cases{
           {OfOnePod("PodChaos", "action: pod-failure"), "[{fault: fail-pods}]"},
           {OfOnePod("PodChaos", "action: pod-kill"), "[{fault: delete-pods, gracePeriod: 0s}]"},
           {OfOnePod("PodChaos", "action: pod-kill, gracePeriod: 5"), "[{fault: delete-pods, gracePeriod: 5s}]"},
           {OfOnePod("NetworkChaos", "action: partition, direction: both"), "[{fault: partition}]"},
           {OfOnePod("NetworkChaos", "action: partition, direction: from, externalTargets: ['10.0.0.0/8:22']"),
            "[{fault: partition, direction: in, peer: 10.0.0.0/8, port: 22}]"},
           {OfOnePod("NetworkChaos", "action: partition, target: {mode: all, selector: {labelSelectors: {app: db}}}"),
            "[{fault: partition, direction: out, peers: {namespace: shop, selector: app=db, count: all}}]"},
           {OfOnePod("NetworkChaos", "action: netem, delay: {latency: 90ms}, loss: {loss: '12.5'}"),
            "[{fault: delay, amount: 90ms, direction: out, draw: together-1},"
            " {fault: loss, probability: 0.125, direction: out, draw: together-1}]"},
           {OfOnePod("NetworkChaos", "action: bandwidth, bandwidth: {rate: 1mbit}"),
            "[{fault: bandwidth, size: 125000, direction: out}]"},
           {OfOnePod("NetworkChaos", "action: bandwidth, bandwidth: {rate: 2kbps}"),
            "[{fault: bandwidth, size: 2000, direction: out}]"},
           {OfOnePod("StressChaos", "stressors: {cpu: {workers: 4, load: 50}}"), "[{fault: cpu, size: 2}]"},
           {OfOnePod("StressChaos", "stressors: {memory: {workers: 2, size: 2MB}}"),
            "[{fault: memory, size: 2000000}]"},
           {OfOnePod("StressChaos", "stressors: {memory: {workers: 1, size: 2KiB}}"), "[{fault: memory, size: 2048}]"},
           {OfOnePod("StressChaos", "stressors: {memory: {workers: 1, size: 25%}}"), "[{fault: memory, size: 25%}]"},
           {OfOnePod("StressChaos", "stressors: {cpu: {workers: 1, options: ['--cpu 2', '--hdd 1']}}"),
            "[{fault: cpu, size: 2, draw: together-1}, {fault: io-load, folder: /, draw: together-1}]"},
           {OfOnePod("StressChaos", "stressngStressors: --cpu=4 --cpu-load 25"), "[{fault: cpu, size: 1}]"},
           {OfOnePod("NetworkChaos", "action: partition, direction: both, externalTargets: ['db.test:443']"),
            "[{fault: partition, peer: db.test, port: 443}]"},
           {OfOnePod("DNSChaos", "action: error, patterns: ['db.*']"),
            "[{fault: wrong-dns, answer: SERVFAIL, host: db.*}]"},
           {OfOnePod("TimeChaos", "timeOffset: -2s"), "[{fault: clock-skew, amount: -2s}]"},
           {OfOnePod("IOChaos",
                     "action: fault, errno: 28, volumePath: /v, path: /v/a/**/*, percent: 50, methods: [WRITE]"),
            "[{fault: io-error, error: ENOSPC, folder: /v/a, probability: 0.5, calls: [write]}]"},
           {OfOnePod("HTTPChaos", "target: Request, port: 80, path: /a, abort: true"),
            "[{fault: http-abort, port: 80, path: /a}]"},
           {OfOnePod("HTTPChaos", "target: Response, port: 80, replace: {code: 503, body: bm8=}"),
            "[{fault: http-rewrite, port: 80, status: 503, body: 'no'}]"}}) {
    EXPECT_EQ(FaultsOf(text, {"objects", "count", "at", "for"}), Json(faults)) << text;
  }
}

TEST(Translation, HasTheTargetsOfChaosMesh) {
  for (const auto& [spec, faults] :
       Cases{{"mode: fixed, value: '2', selector: {namespaces: [a]}", "[{count: 2, objects: {namespace: a}}]"},
             {"mode: fixed-percent, value: 50, selector: {labelSelectors: {a: b}, expressionSelectors: "
              "[{key: c, operator: NotIn, values: [d, e]}, {key: f, operator: DoesNotExist}]}",
              "[{count: 50%, objects: {namespace: shop, selector: 'a=b,c notin (d,e),!f'}}]"},
             {"mode: all, selector: {pods: {a: [b, c]}}", "[{count: all, objects: {namespace: a, names: [b, c]}}]"}}) {
    EXPECT_EQ(FaultsOf(Mesh("PodChaos", "action: pod-kill, " + spec), {"fault", "gracePeriod", "at"}), Json(faults));
  }
  EXPECT_THAT(FaultsOf(OfOnePod("TimeChaos", "timeOffset: 1s"), {}), HasSubstr(R"("container":".first")"));
  EXPECT_THAT(FaultsOf(OfOnePod("PodChaos", "action: container-kill, containerNames: [db]"), {}),
              HasSubstr(R"("container":"db")"));
}

TEST(Translation, GivesTheStepsOfAWorkflowTheirTimes) {
  const std::string pods = std::string(kOnePod);
  const std::string text = Mesh(
      "Workflow",
      "entry: all, templates: [{name: all, templateType: Serial, children: [both, rest, again]},"
      "{name: both, templateType: Parallel, children: [fail, rest]}, {name: rest, templateType: Suspend, deadline: 2s},"
      "{name: fail, templateType: PodChaos, deadline: 5s, podChaos: {action: pod-failure, " +
          pods +
          "}},"
          "{name: again, templateType: Schedule, deadline: 7s, schedule: {schedule: '@every 3s', type: PodChaos, "
          "podChaos: {action: pod-kill, " +
          pods + "}}}]");
  EXPECT_EQ(FaultsOf(text, {"objects", "count", "gracePeriod"}),
            Json("[{fault: fail-pods, at: 0s, for: 5s}, {fault: delete-pods, at: 10s}, {fault: delete-pods, at: 13s, "
                 "optional: true}]"));
}

TEST(Translation, HasTheFaultsOfLitmus) {
  for (const auto& [text, faults] :
       Cases{{Engine("pod-delete", "RAMP_TIME=2 TOTAL_CHAOS_DURATION=10 FORCE=false PODS_AFFECTED_PERC=50"),
              "[{fault: delete-pods, at: 2s, count: 50%}, {fault: delete-pods, at: 7s, count: 50%, optional: true}]"},
             {Engine("pod-delete", "CHAOS_INTERVAL=20"), "[{fault: delete-pods, gracePeriod: 0s, at: 0s, count: 1}]"},
             {Engine("pod-memory-hog", "MEMORY_CONSUMPTION=2"),
              "[{fault: memory, size: 2097152, at: 0s, for: 1m0s, count: 1}]"},
             {Engine("pod-network-latency", "TOTAL_CHAOS_DURATION=5 DESTINATION_IPS=10.0.0.1 TARGET_PODS=a,b"),
              "[{fault: delay, amount: 2000ms, peer: 10.0.0.1, at: 0s, for: 5s, count: all}]"},
             {Engine("pod-http-status-code", "STATUS_CODE=500 TOXICITY=25 TOTAL_CHAOS_DURATION=5"),
              "[{fault: http-rewrite, status: 500, port: 80, probability: 0.25, at: 0s, for: 5s, count: 1}]"},
             {Engine("disk-fill", ""), "[{fault: full-disk, folder: /, size: 80%, at: 0s, for: 1m0s, count: 1}]"},
             {Engine("disk-fill", "EPHEMERAL_STORAGE_MEBIBYTES=1"),
              "[{fault: full-disk, folder: /, size: 1048576, at: 0s, for: 1m0s, count: 1}]"},
             {Engine("node-memory-hog", "MEMORY_CONSUMPTION_PERCENTAGE=0 MEMORY_CONSUMPTION_MEBIBYTES=0"),
              "[{fault: memory, size: 30%, at: 0s, for: 2m0s, count: 1}]"},
             {Engine("node-memory-hog", "MEMORY_CONSUMPTION_PERCENTAGE=0 MEMORY_CONSUMPTION_MEBIBYTES=1"),
              "[{fault: memory, size: 1048576, at: 0s, for: 2m0s, count: 1}]"},
             {Engine("pod-dns-spoof", R"(SPOOF_MAP={"a.test":"b.test"})"),
              "[{fault: wrong-dns, host: a.test, answer: b.test, at: 0s, for: 1m0s, count: 1}]"},
             {Engine("kubelet-service-kill", "TARGET_NODE=a TOTAL_CHAOS_DURATION=5"),
              "[{fault: kill, component: kubelet, at: 0s, for: 5s, count: 1}]"}}) {
    EXPECT_EQ(FaultsOf(text, {"objects"}), Json(faults)) << text;
  }
  EXPECT_THAT(FaultsOf(Engine("node-drain", "TARGET_NODE=a"), {}),
              HasSubstr(R"("objects":{"kind":"Node","names":["a"]})"));
}

TEST(Translation, EndsAStressAtItsTimeout) {
  const auto lasts = [](const std::string& timeout) {
    return FaultsOf(OfOnePod("StressChaos", "stressngStressors: --cpu 1 --timeout " + timeout),
                    {"fault", "size", "objects", "count", "at"});
  };
  EXPECT_EQ(lasts("5"), Json("[{for: 5s}]"));
  EXPECT_EQ(lasts("1m"), Json("[{for: 9s}]"));
}

TEST(Translation, TakesTargetsOnlyWhereAnEngineNamesNone) {
  const auto bare = [](const std::string& name, std::string_view variables = "") {
    std::string text = Engine(name, variables);
    return text.erase(text.find("applabel"), std::string_view("applabel: app=web").size());
  };
  const auto objects = [](const std::string& text, const GivenTargets& given) {
    const auto read = Translate(text, given);
    return read.ok() ? api::ToJson((*read)->experiment["spec"]["faults"][0]["objects"]) : read.status().message();
  };
  EXPECT_EQ(objects(bare("pod-delete"), {.pods = "a=b"}), Json("{namespace: shop, selector: a=b}"));
  EXPECT_EQ(objects(bare("pod-delete"), {.pods = "c:a/x=b"}), Json("{namespace: c, selector: a/x=b}"));
  EXPECT_EQ(objects(bare("node-drain"), {.nodes = "a=b"}), Json("{kind: Node, selector: a=b}"));
  EXPECT_THAT(objects(bare("pod-delete"), {}), HasSubstr("or the flag --pods"));
  EXPECT_THAT(objects(bare("pod-delete"), {.pods = "shop:"}), HasSubstr("--pods: expected labels"));
  EXPECT_THAT(objects(bare("node-io-stress"), {.pods = "a=b"}), HasSubstr("--pods: no fault hits pods"));
  EXPECT_THAT(objects(Engine("pod-delete", ""), {.pods = "a=b"}), HasSubstr("names its own pods"));
  EXPECT_THAT(objects(bare("pod-delete", "TARGET_PODS=a"), {.pods = "a=b"}), HasSubstr("names its own pods"));
  EXPECT_THAT(objects(bare("node-drain", "TARGET_NODE=a"), {.nodes = "a=b"}), HasSubstr("names its own nodes"));
  EXPECT_THAT(objects(OfOnePod("PodChaos", "action: pod-kill"), {.pods = "a=b"}), HasSubstr("names its own targets"));
}

TEST(Translation, HasTheProbesOfLitmus) {
  const std::string probe =
      "probe: [{name: open, type: httpProbe, mode: Continuous, runProperties: {attempt: 3, interval: 2s}, "
      "httpProbe/inputs: {url: 'http://web.shop.svc:8080/a', method: {get: {criteria: ==, responseCode: '200'}}}}]";
  EXPECT_EQ(api::ToJson(Read(Engine("pod-delete", "", probe)).experiment["spec"]["steadyState"][1]),
            Json("{name: open, path: '/api/v1/namespaces/shop/services/web:8080/proxy/a', mayFailFor: 4s}"));
}

TEST(Translation, ShowsWhatDiffers) {
  EXPECT_THAT(
      Read(OfOnePod("NetworkChaos", "action: delay, delay: {latency: 1s, jitter: 0ms, correlation: '0'}")).differences,
      ElementsAre());
  EXPECT_THAT(Read(OfOnePod("NetworkChaos", "action: delay, delay: {latency: 1s, jitter: 5ms}")).differences,
              ElementsAre("NetworkChaos x: spec.delay.jitter: has no effect: each packet is 1s late"));
}

std::string Replaced(std::string text, std::string_view old, std::string_view with) {
  return text.replace(text.find(old), old.size(), with);
}

TEST(Translation, ShowsWhatDiffersInCombinationsAndMechanisms) {
  for (const auto& [text, difference] : Cases{
           {Replaced(Engine("pod-delete", ""), "app=web", "'a=x,b=y'"), "applabel: pods must have all of these labels"},
           {Replaced(Engine("pod-delete", ""), "app=web", "'a!=x,a!=y'"),
            "applabel: pods must have all of these labels"},
           {Replaced(Engine("pod-delete", ""), "appinfo: {applabel: app=web}",
                     "selectors: {workloads: [{namespace: a, labels: 'a=x,b=y'}]}"),
            "labels: pods must have all of these labels"},
           {Replaced(Engine("pod-delete", ""), "app=web", "web"), "not as names of workloads"},
           {Engine("pod-network-partition", ""), "also drops the kubelet's probes"},
           {Engine("pod-network-latency", "DESTINATION_IPS=10.0.0.1 DESTINATION_PORTS=80"), "is hit once for each"},
           {Engine("pod-network-rate-limit", "DESTINATION_PORTS=80,81"), "not to their sum"},
           {OfOnePod("NetworkChaos",
                     "action: bandwidth, bandwidth: {rate: 1mbit}, externalTargets: [10.0.0.1, 10.0.0.2]"),
            "not to their sum"},
           {Engine("node-memory-hog", ""), "allocatable"},
           {Engine("docker-service-kill", "TARGET_NODE=a"), "containerd or CRI-O"}}) {
    EXPECT_THAT(Join(Read(text).differences, "\n"), HasSubstr(difference)) << text;
  }
}

TEST(Translation, SelectsPodsWithEitherValueOfALabel) {
  EXPECT_THAT(FaultsOf(Replaced(Engine("pod-delete", ""), "app=web", "'a=x,a=y'"), {}), HasSubstr("a in (x,y)"));
}

TEST(Translation, LeavesAMissingNamespaceToTheContext) {
  for (const std::string& text : {Engine("pod-delete", ""), OfOnePod("PodChaos", "action: pod-kill")}) {
    const auto without = Experiment::FromValue(Read(Replaced(text, ", namespace: shop", "")).experiment);
    EXPECT_EQ(without->ns, kNamespaceOfContext);
    EXPECT_EQ(without->InNamespace("team")->faults[0].object->ns, "team");
    EXPECT_EQ(without->InNamespace("team")->steady_state[0].object["metadata"]["namespace"], Value("team"));
    EXPECT_EQ(Experiment::FromValue(Read(text).experiment)->InNamespace("team")->faults[0].object->ns, "shop");
  }
}

TEST(Translation, NeedsAnEffectOnOnlyOneOfSeveralNames) {
  EXPECT_EQ(FaultsOf(OfOnePod("DNSChaos", "action: error, patterns: [a.test, b.test]"),
                     {"fault", "answer", "draw", "objects", "count", "at", "for"}),
            Json("[{host: a.test, optional: true}, {host: b.test, optional: true}]"));
}

TEST(Translation, RefusesByName) {
  for (const auto& [text, refusal] :
       Cases{{Mesh("JVMChaos", "a: b"), "JVMChaos x: kind: \"JVMChaos\" has no counterpart"},
             {OfOnePod("PodChaos", "action: pod-kill, gracePeriode: 1"), "spec.gracePeriode: is not known"},
             {Mesh("PodChaos", "action: pod-kill, mode: all, selector: {labelSelector: {a: b}}"),
              "spec.selector.labelSelector: is not known"},
             {Mesh("PodChaos", "action: pod-kill, mode: all, selector: {labelSelectors: a=b}"),
              "spec.selector.labelSelectors: expected a mapping"},
             {Mesh("PodChaos", "action: pod-kill, mode: all, selector: {namespaces: a}"),
              "spec.selector.namespaces: expected a list"},
             {Mesh("PodChaos", "action: pod-kill, mode: all, selector: {labelSelectors: {v: 1.10}}"),
              "spec.selector.labelSelectors.v: expected a string"},
             {Mesh("PodChaos", "action: pod-kill, mode: all, selector: {nodes: [a]}"), "spec.selector.nodes: pods are"},
             {Mesh("PodChaos", "action: pod-failure, " + std::string(kOnePod)), "spec.duration: is required"},
             {OfOnePod("NetworkChaos", "action: delay, delay: {latency: 1s}, loss: {loss: '1'}"),
              "spec.loss: is not known"},
             {OfOnePod("NetworkChaos", "action: loss, loss: {loss: '0'}"), "spec.loss.loss: expected a percentage"},
             {OfOnePod("NetworkChaos", "action: partition, target: {mode: all}"), "spec.target.selector: is required"},
             {OfOnePod("NetworkChaos", "action: partition, externalTargets: [db]"),
              "spec.externalTargets[0]: \"db\" is no"},
             {Mesh("Workflow", "entry: a, templates: [{name: a, templateType: Serial, children: [a]}]"),
              "spec.templates[0].children[0]: \"a\" contains itself"},
             {Engine("node-restart", ""), "spec.experiments[0].name: \"node-restart\" has no counterpart"},
             {Engine("pod-cpu-hog", "CPU_LOAD=0"), "env.CPU_LOAD: 0 is no load at all"},
             {Engine("pod-network-loss", "DESTINATION_IPS=,"), "env.DESTINATION_IPS: names nothing"},
             {Engine("pod-network-loss", "DESTINATION_HOSTS=db.shop.svc.cluster.local"), "is a Service"},
             {Engine("node-io-stress", "TARGET_NODES=,"), "env.TARGET_NODES: names nothing"},
             {Engine("pod-dns-spoof", ""), "env.SPOOF_MAP: expected a map"},
             {OfOnePod("StressChaos", "stressngStressors: --fork 2"), "the option --fork of stress-ng"},
             {OfOnePod("StressChaos", "stressngStressors: --cpu 0"), "--cpu needs a number from 1"},
             {Engine("pod-delete", "FORSE=true"), "components.env.FORSE: is not known"},
             {Engine("pod-delete", "CHAOS_INTERVAL=5-10"), "env.CHAOS_INTERVAL: expected a whole number"},
             {Engine("pod-delete", "SEQUENCE=serial PODS_AFFECTED_PERC=100"), "env.SEQUENCE: all targets"},
             {Engine("pod-delete", "", "probe: [{type: cmdProbe}]"),
              "probe[0].type: the command would run on this machine"}}) {
    EXPECT_THAT(Translate(text).status().message(), HasSubstr(refusal)) << text;
  }
}

TEST(Translation, AddsTheFaultsToAnExperimentInTheSameFile) {
  const Value experiment = Read(OfOnePod("PodChaos", "action: pod-failure") +
                                "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n---\n"
                                "{apiVersion: chaos.kubeproof/v1, kind: Experiment, metadata: {name: own}, "
                                "spec: {steadyState: [{name: up, path: /readyz}]}}")
                               .experiment;
  EXPECT_EQ(experiment["metadata"]["name"], Value("own"));
  EXPECT_EQ(api::ToJson(experiment["spec"]["steadyState"]), Json("[{name: up, path: /readyz}]"));
  EXPECT_EQ(experiment["spec"]["objects"].size(), 1U);
  EXPECT_EQ(experiment["spec"]["faults"].size(), 1U);
}

}  // namespace
}  // namespace kp::chaos::interop
