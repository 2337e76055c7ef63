// tidy: allow-file file, because these are the user's manifests
#include "chaos/hunt/operators/shipped/shipped_operator.h"

#include <algorithm>
#include <filesystem>

#include "fixtures/install/helm.h"
#include "fixtures/install/kustomize.h"
#include "fixtures/install/manifests.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

namespace fs = std::filesystem;
using api::Value;
using Objects = std::vector<Value>;

Status BadInstall(std::string message) { return {Code::kInvalidArgument, std::move(message)}; }

bool Exists(const fs::path& path) {
  std::error_code error;
  return fs::exists(path, error);
}

bool IsKustomization(const std::string& path) { return !fixtures::KustomizationFile(path).empty(); }

Result<Objects> ObjectsOf(const std::string& path, const ShippedSource& source) {
  if (!Exists(path)) return BadInstall("no such file or directory");
  if (fixtures::IsChart(path)) {
    const auto text = fixtures::RenderChart({path, source.values}, {.release = "operator", .ns = "default"});
    return text.ok() ? fixtures::ObjectsIn(*text) : text.status();
  }
  if (!source.may_download && !fixtures::HasOnlyLocalParts(path))
    return BadInstall("it has a resource that is not a local file, and a dry run downloads nothing");
  // The Makefile of kubebuilder downloads its own kustomize.
  return IsKustomization(path) ? fixtures::Kustomize(path, "bin/kustomize") : fixtures::ObjectsBelow(path);
}

// The program of such a Job would not run, and a hook of a deletion or an upgrade is no part of an installation.
bool IsUnusableHook(const Value& object) {
  const std::string hook = object["metadata"]["annotations"]["helm.sh/hook"].str();
  const bool runs = object["kind"] == Value("Job") || object["kind"] == Value("Pod");
  return !hook.empty() && (runs || hook.find("install") == std::string::npos);
}

int Likelihood(const Value& workload, const Value& container, const std::string& program) {
  const std::string names = workload["metadata"]["name"].str() + " " + container["name"].str();
  const auto has = [&](const char* word) { return names.find(word) != std::string::npos; };
  const Value& annotations = workload["spec"]["template"]["metadata"]["annotations"];
  int score = has("operator") || has("controller") || has("manager") ? 2 : 0;
  for (const char* other : {"proxy", "webhook", "admission", "sidecar", "exporter"}) score -= has(other) ? 2 : 0;
  if (annotations["kubectl.kubernetes.io/default-container"] == container["name"]) ++score;
  if (container["name"] == Value("manager")) ++score;
  if (!program.empty() && fs::path(container["command"][0].str()).filename() == fs::path(program).filename())
    score += 4;
  return score;
}

Value WithoutDescriptionsIn(const Value& schema) {
  if (!schema.is_object()) return schema;
  Value plain = schema.Without("description");
  for (const char* key : {"items", "additionalProperties"}) {
    if (schema[key].is_object()) plain = plain.With(key, WithoutDescriptionsIn(schema[key]));
  }
  std::vector<api::Member> properties;
  for (const auto& [name, each] : schema["properties"].members())
    properties.push_back({name, WithoutDescriptionsIn(each)});
  return properties.empty() ? plain : plain.With("properties", Value::Object(std::move(properties)));
}

}  // namespace

std::string ShippedOperator::ns() const {
  const Value& given = workload["metadata"]["namespace"];
  return given.empty() ? "default" : given.str();
}

std::string ShippedOperator::service_account() const {
  const Value& spec = workload["spec"]["template"]["spec"];
  return std::string(spec["serviceAccountName"].AsString(spec["serviceAccount"].AsString("default")));
}

Value ContainerNamed(const Value& pod_spec, const std::string& name) {
  for (const Value& container : pod_spec["containers"].items()) {
    if (container["name"].AsString() == name) return container;
  }
  return {};
}

Value WithoutDescriptions(const Value& definition) {
  std::vector<Value> versions;
  for (const Value& version : definition["spec"]["versions"].items()) {
    const Value& schema = version["schema"]["openAPIV3Schema"];
    versions.push_back(schema.is_null() ? version
                                        : version.With({"schema", "openAPIV3Schema"}, WithoutDescriptionsIn(schema)));
  }
  return versions.empty() ? definition : definition.With({"spec", "versions"}, Value::Array(std::move(versions)));
}

Result<ShippedOperator> FindOperatorIn(Objects objects, const ShippedSource& source) {
  ShippedOperator shipped{Join(source.paths, ",")};
  for (const Value& object : objects) {
    if (IsUnusableHook(object)) shipped.hooks.push_back(object["kind"].str() + "/" + object["metadata"]["name"].str());
  }
  std::erase_if(objects, [](const Value& object) { return object["kind"].empty() || IsUnusableHook(object); });
  std::vector<std::string> all;
  std::vector<std::string> best;
  int best_score = 0;
  for (Value& object : objects) {
    if (object["kind"] == Value("CustomResourceDefinition")) object = WithoutDescriptions(object);
    if (object["kind"] != Value("Deployment") && object["kind"] != Value("StatefulSet")) continue;
    const std::string name = object["metadata"]["name"].str();
    for (const Value& container : object["spec"]["template"]["spec"]["containers"].items()) {
      all.push_back(name + "/" + container["name"].str());
      if (!source.workload.empty() && source.workload != name && source.workload != all.back()) continue;
      const int score = Likelihood(object, container, source.program);
      if (best.empty() || score > best_score) {
        best.clear();
        best_score = score;
        shipped.workload = object;
        shipped.container = container["name"].str();
      }
      if (score == best_score) best.push_back(all.back());
    }
  }
  if (all.empty()) return BadInstall(shipped.source + " has no Deployment; for CRDs alone, use --crds");
  if (best.size() != 1) {
    return BadInstall("name the operator's Deployment with --deployment; " + shipped.source + " has " +
                      Join(all, ", "));
  }
  shipped.objects = std::move(objects);
  return shipped;
}

Result<ShippedOperator> ReadShippedOperator(const ShippedSource& source) {
  Objects all;
  for (const std::string& path : source.paths) {
    const Result<Objects> objects = ObjectsOf(path, source);
    if (!objects.ok()) {
      const Code code = objects.status().code() == Code::kUnavailable ? Code::kUnavailable : Code::kInvalidArgument;
      return Status(code, path + ": " + objects.status().message());
    }
    all.insert(all.end(), objects->begin(), objects->end());
  }
  return FindOperatorIn(std::move(all), source);
}

std::vector<std::string> UsualInstallPaths() {
  std::vector<std::string> paths;
  for (const char* path : {"config/default", "config/installation"}) {
    if (IsKustomization(path)) paths.emplace_back(path);
  }
  if (Exists("dist/install.yaml")) paths.emplace_back("dist/install.yaml");
  return paths;
}

}  // namespace kp::chaos::operators
