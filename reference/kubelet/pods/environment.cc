#include "reference/kubelet/pods/environment.h"

#include <optional>

#include "reference/api/views/container.h"
#include "reference/api/views/environment.h"
#include "reference/base/strings.h"
#include "reference/kubelet/pods/env_file.h"
#include "reference/kubelet/pods/service_environment.h"

namespace kp::kubelet {

using api::ContainerView;
using api::EnvFromView;
using api::EnvVarView;
using api::Value;

namespace {

Result<std::optional<std::string>> ValueFromFile(const Value& reference, const PodSources& sources) {
  const auto file = sources.volume_files.find({reference["volumeName"].str(), reference["path"].str()});
  const std::string key = reference["key"].str();
  const auto value = file == sources.volume_files.end() ? std::nullopt : ValueInFile(file->second, key);
  if (!value) return Status(Code::kInvalidArgument, "couldn't parse env file");
  if (!value->empty()) return value;
  if (reference["optional"].AsBool()) return std::optional<std::string>();
  return Status(Code::kNotFound,
                "environment variable key " + Quote(key) + " not found in file " + Quote(reference["path"].str()));
}

// Of a variable with a source; nothing for an entry that may be absent and is.
Result<std::optional<std::string>> ValueFrom(const EnvVarView& variable, const Value& pod, const Value& container,
                                             const PodSources& sources, const NodeFacts& node) {
  if (const Value& field = variable.FieldRef(); !field.is_null())
    return std::optional(FieldOf(pod, field["fieldPath"].AsString(), node));
  if (const Value& resource = variable.ResourceFieldRef(); !resource.is_null())
    return std::optional(ResourceOf(pod, container, resource, node));
  if (const Value& file = variable.FileKeyRef(); !file.is_null()) return ValueFromFile(file, sources);
  if (const Value& secret = variable.SecretKeyRef(); !secret.is_null())
    return sources.Entry("secret", secret, secret["key"].AsString());
  return sources.Entry("configmap", variable.ConfigMapKeyRef(), variable.ConfigMapKeyRef()["key"].AsString());
}

}  // namespace

Variables ByName(const Environment& environment) {
  Variables variables;
  for (const auto& [name, value] : environment) variables[name] = value;
  return variables;
}

std::string Expand(std::string_view text, const Variables& variables, std::set<std::string>* missing) {
  std::string expanded;
  while (!text.empty()) {
    if (ConsumePrefix(text, "$$")) {
      expanded += '$';
      continue;
    }
    const size_t end = text.starts_with("$(") ? text.find(')') : std::string_view::npos;
    if (end != std::string_view::npos) {
      const std::string_view name = text.substr(2, end - 2);
      auto found = variables.find(name);
      expanded += found != variables.end() ? found->second : std::string(text.substr(0, end + 1));
      if (missing != nullptr && (found == variables.end() || found->second.empty())) missing->emplace(name);
      text.remove_prefix(end + 1);
      continue;
    }
    expanded += text.front();
    text.remove_prefix(1);
  }
  return expanded;
}

Result<Environment> EnvironmentOf(const Value& pod, const Value& container, const PodSources& sources,
                                  const NodeFacts& node) {
  Environment environment = ServiceEnvironment(pod, sources.services);
  Variables known = ByName(environment);
  const auto add = [&](const std::string& name, const std::string& value) {
    known[name] = value;
    environment.emplace_back(name, value);
  };
  const ContainerView spec(container);
  for (EnvFromView source : spec.EnvFrom()) {
    const bool secret = !source.SecretRef().is_null();
    auto entries = sources.Entries(secret ? "secret" : "configmap", secret ? source.SecretRef() : source.ConfigMapRef(),
                                   PodSources::Binary::kLeaveOut);
    if (!entries.ok()) return entries.status();
    for (const auto& [key, value] : *entries) add(std::string(source.Prefix()) + key, value);
  }
  for (EnvVarView variable : spec.Env()) {
    const std::string name(variable.Name());
    if (!variable.HasSource()) {
      add(name, Expand(variable.Literal(), known));
      continue;
    }
    auto value = ValueFrom(variable, pod, container, sources, node);
    if (!value.ok()) return value.status();
    if (value->has_value()) add(name, **value);
  }
  return environment;
}

Value WithVariables(const Value& probe, const Value& container) {
  if (!probe.Has("exec")) return probe;
  Variables known;
  for (EnvVarView variable : ContainerView(container).Env()) known[std::string(variable.Name())] = variable.Literal();
  std::vector<Value> words;
  for (const Value& word : probe["exec"]["command"].items()) words.emplace_back(Expand(word.AsString(), known));
  return probe.With({"exec", "command"}, Value::Array(std::move(words)));
}

}  // namespace kp::kubelet
