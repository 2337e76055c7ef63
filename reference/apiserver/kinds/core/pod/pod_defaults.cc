// Source: kubernetes pkg/apis/core/v1/defaults.go SetDefaults_PodSpec, SetDefaults_Container, SetDefaults_Volume,
// SetDefaults_Pod; pkg/apis/core/v1/conversion.go Convert_v1_PodSpec_To_core_PodSpec.
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include "reference/api/policy/quota_use.h"

namespace kp::apiserver {

using api::Value;

namespace {

// `list` with each item changed; itself when all stay as they are.
template <typename F>
Value Mapped(const Value& list, F&& change) {
  std::vector<Value> items;
  bool changed = false;
  for (const Value& item : list.items()) {
    items.push_back(change(item));
    changed |= !items.back().SameNode(item);
  }
  return changed ? Value::Array(std::move(items)) : list;
}

template <typename F>
Value WithContainers(Value spec, F&& change) {
  for (std::string_view list : {"initContainers", "containers", "ephemeralContainers"}) {
    if (!spec[list].empty()) spec = spec.With(list, Mapped(spec[list], change));
  }
  return spec;
}

// "latest" for neither tag nor digest; beside a digest the tag still counts.
bool MovesWithTime(std::string_view image) {
  const size_t digest = image.find('@');
  const std::string_view name = image.substr(0, digest);
  const size_t colon = name.rfind(':');
  const bool tagged = colon != std::string_view::npos && name.find('/', colon) == std::string_view::npos;
  return tagged ? name.substr(colon + 1) == "latest" : digest == std::string_view::npos;
}

// Whether the text can be a reference to an image. Only the registry's name and the tag may have capitals.
bool IsImageName(std::string_view image) {
  constexpr size_t kLongest = 255;
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:@[]";
  const size_t slash = image.find('/');
  std::string_view repository = slash == std::string_view::npos ? image : image.substr(slash + 1);
  repository = repository.substr(0, repository.find_first_of(":@"));
  return image.find_first_not_of(kAllowed) == std::string_view::npos && repository.size() <= kLongest &&
         std::ranges::none_of(repository, [](char c) { return c >= 'A' && c <= 'Z'; });
}

const char* PullPolicyOf(const Value& image) {
  return IsImageName(image.AsString()) && MovesWithTime(image.AsString()) ? "Always" : "IfNotPresent";
}

Value DefaultVolume(const Value& volume) {
  if (volume.size() == (volume.Has("name") ? 1U : 0U)) return volume.With("emptyDir", Value::EmptyObject());
  const Value& image = volume["image"];
  if (image["reference"].empty() || !image["pullPolicy"].empty()) return volume;
  return volume.With({"image", "pullPolicy"}, PullPolicyOf(image["reference"]));
}

// What a pod needs as a whole, where it says only the most that it may use.
Value WithOwnRequests(const Value& spec) {
  const Value& limits = spec["resources"]["limits"];
  if (limits.empty()) return spec;
  Value out = spec;
  const auto add = [&](std::string_view name, const Value& amount) {
    const bool counts = name == "cpu" || name == "memory" || name.starts_with("hugepages-");
    if (counts && !out["resources"]["requests"].Has(name)) out = out.With({"resources", "requests", name}, amount);
  };
  for (const auto& [name, amount] : api::ContainersUse(spec, "requests")) add(name, amount.ToString());
  for (const api::Member& limit : limits.members()) add(limit.key.text(), limit.value);
  return out;
}

}  // namespace

Value DefaultPodSpec(const Value& spec) {
  Value out = spec;
  if (out.Has("overhead") && out["overhead"].empty()) out = out.Without("overhead");
  if (!out["volumes"].empty()) out = out.With("volumes", Mapped(out["volumes"], DefaultVolume));
  // The older name of a field is kept beside it.
  const Value& account = out["serviceAccountName"].empty() ? out["serviceAccount"] : out["serviceAccountName"];
  if (!account.empty()) out = out.With("serviceAccountName", account).With("serviceAccount", account);
  return WithContainers(out, [](const Value& container) {
    Value c = container;
    if (c["imagePullPolicy"].empty() && !c["image"].empty()) c = c.With("imagePullPolicy", PullPolicyOf(c["image"]));
    if (!c.Has("resources")) c = c.With("resources", Value::EmptyObject());
    return c;
  });
}

Value DefaultOfPodOnly(const Value& spec) {
  if (!spec.is_object()) return spec;
  const Value out = spec.Has("enableServiceLinks") ? spec : spec.With("enableServiceLinks", true);
  if (!out["hostNetwork"].AsBool()) return out;
  return WithContainers(out, [](const Value& container) {
    if (container["ports"].empty()) return container;
    return container.With("ports", Mapped(container["ports"], [](const Value& port) {
                            return port["hostPort"].AsInt() ? port : port.With("hostPort", port["containerPort"]);
                          }));
  });
}

Value WithRequestsFromLimits(const Value& spec) {
  return WithOwnRequests(WithContainers(spec, [](const Value& container) {
    Value c = container;
    for (const api::Member& limit : container["resources"]["limits"].members()) {
      if (c["resources"]["requests"].Has(limit.key.text())) continue;
      c = c.With({"resources", "requests", limit.key.text()}, limit.value);
    }
    return c;
  }));
}

}  // namespace kp::apiserver
