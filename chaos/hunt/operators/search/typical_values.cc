#include "chaos/hunt/operators/search/typical_values.h"

#include <algorithm>
#include <vector>

#include "chaos/hunt/operators/trials/referents.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

// With so many, Go hardly ever iterates over a map in the same order twice.
constexpr int kKeysOfMap = 9;

// A pod with all of these values starts on the hunt's nodes. referents.h has the objects that they name.
constexpr std::string_view kExamples = R"(
PodSpec:
- affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 7, preference: {matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}}
  automountServiceAccountToken: false
  dnsConfig: {options: [{name: ndots, value: "3"}], searches: [example.invalid]}
  dnsPolicy: Default
  hostAliases: [{ip: 192.0.2.7, hostnames: [example.invalid]}]
  imagePullSecrets: [{name: typical-secret}]
  initContainers: [{name: typical-init, image: example.invalid/init:1}]
  containers: [{name: typical-sidecar, image: example.invalid/sidecar:1}]
  nodeSelector: {kubernetes.io/arch: amd64, topology.kubernetes.io/region: region-1}
  priorityClassName: typical-priority
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {fsGroup: 4321, runAsUser: 4321}
  serviceAccountName: typical-account
  terminationGracePeriodSeconds: 7
  tolerations: [{key: example.invalid/typical, operator: Exists, effect: NoSchedule}]
  topologySpreadConstraints: [{maxSkew: 7, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}]
  volumes: [{name: typical-volume, emptyDir: {sizeLimit: 3Gi}}]
Container:
- args: [--typical]
  env: [{name: TYPICAL_ONE, value: one}, {name: TYPICAL_TWO, value: two}]
  envFrom: [{prefix: TYPICAL_, configMapRef: {name: typical-config}}]
  imagePullPolicy: Always
  lifecycle: {preStop: {exec: {command: ["true", typical]}}}
  livenessProbe: {exec: {command: ["true"]}, periodSeconds: 2, timeoutSeconds: 7}
  ports: [{name: typical, containerPort: 8765}]
  readinessProbe: {exec: {command: ["true"]}, periodSeconds: 2, timeoutSeconds: 7}
  resources: {limits: {cpu: 1700m, memory: 3Gi}, requests: {cpu: 17m, memory: 1700Mi}}
  securityContext: {allowPrivilegeEscalation: false, runAsUser: 4321}
  startupProbe: {exec: {command: ["true"]}, periodSeconds: 2, timeoutSeconds: 7}
  volumeMounts: [{name: typical-volume, mountPath: /typical}]
ObjectMeta:
- annotations: {example.invalid/one: one, example.invalid/two: two}
  labels: {example.invalid/one: one, example.invalid/two: two}
ServiceSpec:
- ports: [{name: typical, port: 8765}]
  sessionAffinity: ClientIP
  type: NodePort
- type: LoadBalancer
  loadBalancerSourceRanges: [192.0.2.0/24]
  externalTrafficPolicy: Local
PersistentVolumeClaimSpec:
- accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 3Gi}}
  storageClassName: typical
  volumeMode: Filesystem
DeploymentSpec:
- strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 2, maxUnavailable: 2}}
StatefulSetSpec:
- podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
PodDisruptionBudgetSpec:
- maxUnavailable: 2
- minAvailable: 1
)";

// By the end of a field's name, in lower case.
constexpr std::pair<std::string_view, std::string_view> kStrings[] = {{"image", "example.invalid/typical:2"},
                                                                      {"pullpolicy", "Always"},
                                                                      {"schedule", "0 0 1 1 *"},
                                                                      {"timeout", "37s"},
                                                                      {"interval", "37s"},
                                                                      {"period", "37s"},
                                                                      {"duration", "37h"},
                                                                      {"host", "example.invalid"},
                                                                      {"hosts", "example.invalid"},
                                                                      {"hostname", "example.invalid"},
                                                                      {"domain", "example.invalid"},
                                                                      {"url", "https://example.invalid"},
                                                                      {"endpoint", "https://example.invalid"},
                                                                      {"path", "/typical"},
                                                                      {"dir", "/typical"},
                                                                      {"level", "debug"},
                                                                      {"cpu", "170m"},
                                                                      {"memory", "3Gi"},
                                                                      {"size", "3Gi"},
                                                                      {"storage", "3Gi"},
                                                                      {"ip", "192.0.2.7"},
                                                                      {"port", "8765"},
                                                                      {"namespace", "default"}};

bool Fits(const Value& value, const Value& schema) {
  const std::string_view type = schema["type"].AsString();
  if (!schema["enum"].empty()) return std::ranges::count(schema["enum"].items(), value) > 0;
  if (type.empty()) return !schema["x-kubernetes-int-or-string"].AsBool() || value.is_int() || value.is_string();
  if (value.is_array())
    return type == "array" &&
           std::ranges::all_of(value.items(), [&](auto& each) { return Fits(each, schema["items"]); });
  if (!value.is_object()) return type == (value.is_bool() ? "boolean" : value.is_int() ? "integer" : "string");
  const auto fits = [&](const api::Member& member) {
    const Value& known = schema["properties"].Get(member.key);
    if (!known.is_null()) return Fits(member.value, known);
    return schema["additionalProperties"].is_object() ? Fits(member.value, schema["additionalProperties"])
                                                      : schema["x-kubernetes-preserve-unknown-fields"].AsBool();
  };
  return type == "object" && std::ranges::all_of(value.members(), fits) &&
         std::ranges::all_of(schema["required"].items(), [&](const Value& name) { return value.Has(name.AsString()); });
}

// "podLabels" and "storageClass" repeat the names "labels" and "storageClassName".
bool RepeatsName(const CustomField& field, std::string_view type, std::string_view name) {
  const std::string own = Lower(field.name);
  const std::string wanted = Lower(name);
  const std::string whole = Lower(field.parent) + own;
  if (name == "type") return type == "ServiceSpec" && whole.ends_with("servicetype");
  // Selectors have labels too, and any program has a strategy.
  if (own.find("match") != std::string::npos || (name == "strategy" && !field.schema.Has("properties"))) return false;
  return own.ends_with(wanted) || (own + "name").ends_with(wanted);
}

// A schema of Kubernetes identifies its type even under another name, such as "sidecars".
bool HasShapeOf(const Value& value, const Value& schema) {
  const Value& object = value.is_array() ? value[0] : value;
  const Value& type = value.is_array() ? schema["items"] : schema;
  return IsKubernetesType(type) && (object.size() > 1 || !object.Has("name")) && object.is_object();
}

// The field of a pod, a container or a Service whose name this one repeats; null if there is none.
const api::Field* BuiltinFieldLike(const std::string& name) {
  constexpr size_t kShortestTelling = 9;  // shorter names, such as "image" and "hostname", mean other things too
  for (const char* type : {"PodSpec", "Container", "ServiceSpec"}) {
    for (const api::Field& field : api::BuiltinRegistry().FindMessage("io.k8s.api.core.v1", type)->fields) {
      if (field.name.size() >= kShortestTelling && Lower(name).ends_with(Lower(field.name))) return &field;
    }
  }
  return nullptr;
}

Value TypicalString(const CustomField& field) {
  const std::string name = Lower(field.name);
  if (field.schema["format"] == Value("date-time")) return "2025-01-02T00:00:00Z";
  if (field.schema["format"] == Value("byte")) return Base64Encode(kTypical);
  if (const std::string_view referent = ReferentFor(field.parent, field.name); !referent.empty()) return referent;
  if (const api::Field* builtin = BuiltinFieldLike(field.name); builtin != nullptr && !builtin->enum_values.empty())
    return builtin->enum_values.front();
  for (const auto& [end, value] : kStrings) {
    if (name.ends_with(end) && (end.size() > 2 || field.name.ends_with("IP") || name == end)) return value;
  }
  return kTypical;
}

// No number is large, because it may be a number of pods.
Value TypicalNumber(const CustomField& field, const Value& current) {
  const std::string name = Lower(field.name);
  const int64_t usual = name.ends_with("nodeport")  ? 30765
                        : name.ends_with("port")    ? 8765
                        : name.ends_with("seconds") ? 37
                                                    : 2;
  const int64_t wanted = std::max(current.is_int() ? current.AsInt() + 1 : usual, field.schema["minimum"].AsInt());
  const int64_t most = field.schema["maximum"].AsInt(wanted);
  return wanted <= most ? wanted : current == Value(most) ? most - 1 : most;
}

}  // namespace

const Value& KubernetesExamples() {
  static const Value kParsed = *api::ParseYaml(kExamples);
  return kParsed;
}

bool IsKubernetesType(const Value& schema) {
  static const std::vector<std::vector<std::string_view>> kFields = {
      {"containers", "restartPolicy", "nodeName"},
      {"image", "livenessProbe", "terminationMessagePath"},
      {"nodeAffinity", "podAffinity"},
      {"effect", "tolerationSeconds"},
      {"maxSkew", "topologyKey"},
      {"emptyDir", "awsElasticBlockStore"},
      {"mountPath", "mountPropagation"},
      {"runAsUser", "seLinuxOptions"},
      {"httpGet", "tcpSocket"},
      {"postStart", "preStop"},
      {"name", "value", "valueFrom"},
      {"configMapRef", "secretRef", "prefix"},
      {"matchExpressions", "matchLabels"},
      {"accessModes", "volumeMode", "dataSource"},
      {"clusterIP", "sessionAffinity"},
      {"nameservers", "searches"},
      {"key", "name", "optional"},
      {"limits", "requests"},
      {"hostnames", "ip"},
      {"medium", "sizeLimit"},
      {"backoffLimit", "completionMode"},
      {"ingressClassName", "defaultBackend"}};
  const auto has = [&](std::string_view name) { return schema["properties"].Has(name); };
  return std::ranges::any_of(kFields, [&](const auto& fields) { return std::ranges::all_of(fields, has); });
}

ExampleValue ExampleFor(const CustomField& field) {
  ExampleValue by_shape;
  for (const auto& [type, examples] : KubernetesExamples().members()) {
    const bool is_of_pod = type.text() == "PodSpec" || type.text() == "Container";
    for (const Value& example : examples.items()) {
      if (type.text() == "PersistentVolumeClaimSpec" && field.schema["properties"].Has("volumeMode"))
        return {Fits(example, field.schema) ? example : Value()};
      for (const auto& [name, value] : example.members()) {
        if (!Fits(value, field.schema)) continue;
        const bool is_distinct = value.is_array() || value.is_object() || value.AsString().starts_with(kTypical);
        if (RepeatsName(field, type.text(), name.text()))
          return {value, std::string(name.text()), is_of_pod && is_distinct};
        if (by_shape.value.is_null() && HasShapeOf(value, field.schema)) by_shape.value = value;
      }
    }
  }
  return by_shape;
}

bool NeedsMoreThanAValue(const CustomField& field) {
  const api::Field* builtin = BuiltinFieldLike(field.name);
  const bool is_text = builtin != nullptr && (builtin->type == api::FieldType::kString || builtin->message != nullptr);
  return is_text && builtin->enum_values.empty() && ReferentFor(field.parent, field.name).empty();
}

Value TypicalScalar(const CustomField& field, const Value& current) {
  const Value& schema = field.schema;
  const Value& usual = current.is_null() ? schema["default"] : current;
  // The first value is often the one that the operator assumes.
  for (size_t i = schema["enum"].size(); i-- > 0;) {
    if (schema["enum"][i] != usual && !schema["enum"][i].empty()) return schema["enum"][i];
  }
  const std::string_view type = schema["type"].AsString();
  if (!schema["enum"].empty()) return {};
  if (type == "boolean") return !usual.AsBool();
  // The pattern of a quantity has its suffixes.
  if (schema["pattern"].AsString().find("KMGTPE") != std::string_view::npos)
    return Lower(field.name).ends_with("cpu") ? "170m" : usual == Value("30Gi") ? "40Gi" : "30Gi";
  if (type == "integer" || type == "number" || schema["x-kubernetes-int-or-string"].AsBool())
    return TypicalNumber(field, usual);
  return type == "string" ? TypicalString(field) : Value();
}

Value TypicalValue(const CustomField& field) {
  const Value& schema = field.schema;
  if (schema.Has("default")) return schema["default"];
  if (const Value example = ExampleFor(field).value; !example.is_null()) return example;
  if (!schema["enum"].empty()) return schema["enum"][0];
  if (const Value scalar = TypicalScalar(field, {}); !scalar.is_null()) return scalar;
  if (schema.Has("items")) return api::Arr({TypicalValue({field.parent, field.name, schema["items"]})});
  Value object = Value::EmptyObject();
  if (const Value& member = schema["additionalProperties"]; member.is_object()) {
    const Value entry = TypicalValue({field.name, "", member});
    for (int i = 2; i <= kKeysOfMap && entry.is_string(); ++i)
      object = object.With(std::string(kTypical) + std::to_string(i), entry);
    return object.With(kTypical, entry);
  }
  for (const auto& [name, member] : schema["properties"].members()) {
    // A reference is useless without its name, which is optional for historical reasons.
    const bool refers = name.text() == "name" && !ReferentFor(field.name, "name").empty();
    // A webhook or the operator often demands these, although the schema does not.
    const bool is_needed = name.text() == "port" || name.text() == "host" || name.text() == "maxReplicas";
    if (refers || is_needed || std::ranges::count(schema["required"].items(), Value(name.text())) > 0)
      object =
          object.With(name.text(), TypicalValue({field.name, std::string(name.text()), member.Without("default")}));
  }
  return object;
}

}  // namespace kp::chaos::operators
