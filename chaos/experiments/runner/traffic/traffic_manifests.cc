#include "chaos/experiments/runner/traffic/traffic_manifests.h"

#include <algorithm>
#include <array>

#include "fixtures/backends/cluster/own_images.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::chaos {

using api::Arr;
using api::Obj;
using api::Value;

namespace {

constexpr char kPodDirectory[] = "/kubeproof";

// It meets the restricted Pod Security Standard, and has limits in case the namespace has a quota.
constexpr std::string_view kTrafficPod = R"(
apiVersion: v1
kind: Pod
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  automountServiceAccountToken: false
  nodeSelector: {kubernetes.io/os: linux}
  securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: traffic
    imagePullPolicy: IfNotPresent
    terminationMessagePolicy: FallbackToLogsOnError
    resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 500m, memory: 128Mi}}
    securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
)";

// The kubelet would expand $(NAME), and turn $$ into $.
std::string WithoutDollars(std::string text) {
  constexpr std::string_view kEscaped = "\\u0024";  // in JSON
  for (size_t at = 0; (at = text.find('$', at)) != std::string::npos; at += kEscaped.size())
    text.replace(at, 1, kEscaped);
  return text;
}

Value GeneratorCommand(const GeneratorSettings& settings, Value words) {
  for (const std::string& word :
       {std::string("chaos"), std::string("traffic"), "--address=" + settings.address, "--host=" + settings.host,
        "--rate=" + std::to_string(settings.rate), "--request-timeout=" + FormatDuration(settings.timeout)}) {
    words = words.Append(word);
  }
  return words;
}

Value WithVolume(const Value& spec, const std::string& name, const char* kind, const Value& source) {
  const Value& container = spec["containers"][0];
  const Value mount = Obj({{"name", name}, {"mountPath", std::string(kPodDirectory) + "/" + name}});
  return spec.With("volumes", spec["volumes"].Append(Obj({{"name", name}, {kind, source}})))
      .With("containers", Arr({container.With("volumeMounts", container["volumeMounts"].Append(mount))}));
}

// The name of an image that was loaded into the nodes may belong to somebody else in their registry.
bool IsNeverPulled(const TrafficRoute& route) {
  const Value model = route.pods.empty() ? Value() : route.pods.front();
  return std::ranges::any_of(std::array{"containers", "initContainers"}, [&](const char* list) {
    return std::ranges::any_of(model["spec"][list].items(), [&](const Value& container) {
      return container["image"].AsString() == route.spec.command_image &&
             container["imagePullPolicy"].AsString() == "Never";
    });
  });
}

// An init container copies the generator with its libraries, so that it runs in any image.
Value InImageOfCommand(Value spec, const TrafficRoute& route, const GeneratorSettings& settings) {
  const std::string work = std::string(kPodDirectory) + "/work";
  spec = WithVolume(spec, "work", "emptyDir", Value::EmptyObject());
  const Value& generator = spec["containers"][0];
  const Value copier = generator.With("name", "copy")
                           .Without("env")
                           .With("command", Arr({"kubeproof", "chaos", "traffic", "--copy-to=" + work}));
  const Value loaded = Arr({work + "/ld.so", "--library-path", work, work + "/kubeproof"});
  const Value client = generator.With("image", route.spec.command_image)
                           .With("imagePullPolicy", IsNeverPulled(route) ? "Never" : "IfNotPresent")
                           .With("command", GeneratorCommand(settings, loaded))
                           .With({"securityContext", "readOnlyRootFilesystem"}, false);
  return spec.With("initContainers", Arr({copier})).With("containers", Arr({client}));
}

Value Placed(Value spec, const TrafficRoute& route, const TrafficPlacement& placement) {
  if (route.agent_pod.Has("nodeSelector")) spec = spec.With("nodeSelector", route.agent_pod["nodeSelector"]);
  const Value model = route.pods.empty() ? Value() : route.pods.front();
  for (const char* field : {"tolerations", "imagePullSecrets"}) {
    if (model["spec"].Has(field)) spec = spec.With(field, model["spec"][field]);
  }
  // OpenShift assigns a user from the namespace's range, and rejects all others.
  if (model["metadata"]["annotations"].Has("openshift.io/scc")) spec = spec.Without({"securityContext", "runAsUser"});
  // A requirement of a field takes only one value.
  Value elsewhere;
  for (const std::string& node : placement.avoided_nodes)
    elsewhere = elsewhere.Append(Obj({{"key", "metadata.name"}, {"operator", "NotIn"}, {"values", Arr({node})}}));
  if (elsewhere.is_null()) return spec;
  return spec.With({"affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"},
                   Arr({Obj({{"matchFields", elsewhere}})}));
}

}  // namespace

GeneratorSettings SettingsFor(const TrafficRoute& route, const TrafficPlacement& placement) {
  const TrafficSpec& spec = route.spec;
  const std::string copy = placement.copy + "." + spec.ns + ".svc:" + std::to_string(route.port["port"].AsInt());
  return {.address = route.unbalanced.empty() ? route.address : copy,
          .host = route.host,
          .rate = spec.rate,
          .timeout = spec.timeout,
          .requests = route.requests,
          .headers = spec.headers,
          .connections = spec.connections,
          // The Service's proxy chooses a pod for each connection at random, and every pod should get one.
          .clients = std::clamp<int64_t>(5 * std::ssize(route.pods), 10, 100),
          .server_name = spec.server_name,
          .command = spec.command,
          .tries_offline = spec.protocol == Protocol::kCommand,
          .directory = kPodDirectory};
}

Value TrafficPodManifest(const TrafficRoute& route, const TrafficPlacement& placement) {
  const TrafficSpec& traffic = route.spec;
  const GeneratorSettings settings = SettingsFor(route, placement);
  const Value pod = *api::ParseYaml(kTrafficPod);
  const std::string extras = WithoutDollars(api::ToJson(settings.Extras()));
  Value container = pod["spec"]["containers"][0]
                        .With("image", traffic.image)
                        .With("command", GeneratorCommand(settings, Arr({"kubeproof"})))
                        .With("env", Arr({Obj({{"name", kTrafficVariable}, {"value", extras}})}));
  if (!route.agent_pod.is_null())
    container = container.With("imagePullPolicy", route.agent_pod["containers"][0]["imagePullPolicy"]);
  // Throttling would show as latency of the workload.
  if (traffic.rate > 500 || traffic.protocol == Protocol::kCommand)
    container = container.With({"resources", "limits"}, Obj({{"cpu", "2"}, {"memory", "1Gi"}}));
  Value spec =
      pod["spec"].With("activeDeadlineSeconds", Millis(placement.lifetime) / 1000).With("containers", Arr({container}));
  if (traffic.protocol == Protocol::kCommand) spec = InImageOfCommand(spec, route, settings);
  const std::map<std::string, std::string> secrets = {
      {"headers", traffic.header_secret},
      {"variables", traffic.header_variables.empty() ? "" : placement.name},
      {"tls", traffic.tls_secret},
      {"env", traffic.command_secret}};
  for (const auto& [volume, secret] : secrets) {
    if (!secret.empty()) spec = WithVolume(spec, volume, "secret", Obj({{"secretName", secret}}));
  }
  return pod.With({"metadata", "name"}, placement.name)
      .With({"metadata", "labels"}, TrafficLabels(traffic))
      .With({"metadata", "namespace"}, traffic.ns)
      .With("spec", fixtures::WithoutOwnPulls(Placed(spec, route, placement)));
}

std::vector<Value> DependentsOf(const Value& pod, const TrafficRoute& route, const TrafficPlacement& placement,
                                const std::map<std::string, std::string>& headers) {
  const Value owner =
      Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"name", placement.name}, {"uid", pod["metadata"]["uid"]}});
  const auto owned = [&](const char* kind, const std::string& name) {
    const Value metadata = Obj({{"name", name},
                                {"namespace", route.spec.ns},
                                {"labels", TrafficLabels(route.spec)},
                                {"ownerReferences", Arr({owner})}});
    return Obj({{"apiVersion", "v1"}, {"kind", kind}, {"metadata", metadata}});
  };
  std::vector<Value> objects;
  if (!route.unbalanced.empty()) {
    const Value& original = route.service["spec"];
    const bool has_unready =
        original["publishNotReadyAddresses"].AsBool() && original["clusterIP"].AsString() != "None";
    objects.push_back(owned("Service", placement.copy)
                          .With("spec", Obj({{"selector", original["selector"]},
                                             {"publishNotReadyAddresses", has_unready},
                                             {"ports", Arr({route.port.Without("nodePort")})}})));
  }
  Value data;
  for (const auto& [name, value] : headers) data = data.With(name, Base64Encode(value));
  if (!data.is_null()) objects.push_back(owned("Secret", placement.name).With("data", data));
  return objects;
}

}  // namespace kp::chaos
